//! A verdict in words: what is broken, and what the likely mistake is.

use super::values::value;
use crate::challenges::words::allowed;
use ringscope_engine::base::{Duration, joined};
use ringscope_engine::protocol::Address;
use ringscope_judge::program::{Advice, Content, Line, Remark, Stop};
use ringscope_judge::replay::{Event, Message};
use ringscope_judge::{
    Breach, DELAY, Level, Operation, Promise, Replay, Request, Response, Verb, Verdict, siblings,
};
use ringscope_lab::MoveKind;
use ringscope_page::drawing::labels::shortened;
use ringscope_page::text;
use ringscope_page::text::counts::{all, grouped, span};

const MOST_ADVICE: usize = 3;
const MINUTE_US: u64 = 60_000_000;
const HOUR_US: u64 = 60 * MINUTE_US;
/// The globals of browsers and of Node that a student may expect.
const MISSING: &str = "AbortController AbortSignal Blob Buffer EventTarget Event Intl TextDecoder TextEncoder \
    URL URLSearchParams WebSocket Worker XMLHttpRequest alert atob btoa document exports fetch global indexedDB \
    localStorage module navigator process require self sessionStorage setImmediate window";

/// Returns a verdict's title and its details.
pub fn verdict(verdict: &Verdict, level: &Level, code: &str) -> [String; 2] {
    match verdict {
        Verdict::Passed { runs } => [
            text!("Your code survived {count} attacks", count = grouped(*runs as usize)),
            text!("That is strong evidence, but no proof.").to_owned(),
        ],
        Verdict::Run(replay) => run(replay, level),
        Verdict::SyntaxError { message, line } => {
            [text!("Syntax error in line {line}", line), syntax_error(message, *line, code)]
        }
        Verdict::Undecided => [
            text!("Undecided").to_owned(),
            text!("The attack took too long. Look for a loop or a timer that does much work.")
                .to_owned(),
        ],
    }
}

pub fn run(replay: &Replay, level: &Level) -> [String; 2] {
    let Some(found) = &replay.breach else {
        let detail = text!("Select a node or a message in the picture to add a fault.");
        return [text!("This run keeps all promises"), detail].map(str::to_owned);
    };
    let title = match replay.moves {
        0 => text!("Broken without a fault").to_owned(),
        1 => text!("Broken in 1 move").to_owned(),
        count => text!("Broken in {count} moves", count),
    };
    [title, breach(found, replay, level)]
}

/// Returns what a get has read; of siblings, only the values.
pub fn read_by(get: &Operation, level: &Level) -> String {
    match siblings(get.value()).filter(|_| level.has_siblings()) {
        Some((values, _)) => value(Some(&format!("[{}]", values.join(",")))),
        None => value(get.value()),
    }
}

fn breach(breach: &Breach, replay: &Replay, level: &Level) -> String {
    let operations = &replay.operations;
    let client = |at: usize| &level.clients[operations[at].request.client];
    let read = |at: usize| read_by(&operations[at], level);
    let written =
        |at: usize| operations[at].request.value.map(|it| format!("\"{}\"", level.values[it]));
    let put_of = |at: usize| written(at).unwrap_or_default();
    match *breach {
        Breach::Unavailable { request } => unavailable(&operations[request], replay, level),
        Breach::Invented { get } => text!(
            "{client} read {read}, but no client has put that under this key.",
            client = client(get),
            read = read(get)
        ),
        Breach::Stale { get, write: put } | Breach::Lost { get, put } => {
            let (client, read) = (client(get), read(get));
            match written(put) {
                Some(value) => {
                    text!("{client} read {read} after {value} was saved.", client, read, value)
                }
                None => text!("{client} read {read} after it was removed.", client, read),
            }
        }
        Breach::Disagreement { get, other } => text!(
            "One get returned {first} and another one {second}, although all puts had ended.",
            first = read(other),
            second = read(get)
        ),
        Breach::Reordered { get, other } if get == other => text!(
            "{client} read {read}. No order of the puts explains that and the earlier gets.",
            client = client(get),
            read = read(get)
        ),
        Breach::Returned { get, write } => match written(write) {
            Some(value) => text!(
                "A get returned {read}. Then {value} was saved, but a later get went back to {read}.",
                read = read(get),
                value
            ),
            None => text!(
                "A get returned {read}. Then the key was removed, but a later get went back to {read}.",
                read = read(get)
            ),
        },
        Breach::Doubled { get, put } => text!(
            "{client} read {read}, which has {value} more often than it was put.",
            client = client(get),
            read = read(get),
            value = put_of(put)
        ),
        Breach::Reordered { get, other } => text!(
            "A get returned {first}, and a later one went back to {second}.",
            first = read(other),
            second = read(get)
        ),
        Breach::Malformed { get } => text!(
            "get returned {read}. In this level, it must return { values: […], context }.",
            read = read(get)
        ),
        Breach::Unreplaced { get, old, new } => text!(
            "{client} read {old} beside {new}. But {writer} had read {seen} before putting {new}, which therefore replaces {old}.",
            client = client(get),
            writer = client(new),
            seen = read(read_before(new, replay).unwrap_or(get)),
            old = put_of(old),
            new = put_of(new)
        ),
        Breach::TooManyCopies { put, ref nodes } => {
            text!(
                "{value} was written to the disks of {nodes}.",
                value = put_of(put),
                nodes = all(nodes)
            )
        }
        Breach::TooFewCopies { put, ref nodes, .. } if nodes.is_empty() => {
            text!("{value} was saved, but is on no disk.", value = put_of(put))
        }
        Breach::TooFewCopies { put, ref nodes, .. } => {
            text!(
                "{value} was saved, but is only on {nodes}.",
                value = put_of(put),
                nodes = all(nodes)
            )
        }
        Breach::Stopped { node, ref stop, .. } => {
            text!("{node} has stopped. {why}", node, why = stopped(stop))
        }
    }
}

/// Returns the get whose context a put has.
pub(super) fn read_before(put: usize, replay: &Replay) -> Option<usize> {
    let Operation { request, began, .. } = &replay.operations[put];
    replay.operations.iter().rposition(|it| {
        (it.request.client, it.request.key, it.request.verb)
            == (request.client, request.key, Verb::Get)
            && it.has_succeeded()
            && it.ended < *began
    })
}

/// A broken run ends with this operation, so its answer is the last one to its client.
fn unavailable(operation: &Operation, replay: &Replay, level: &Level) -> String {
    let Request { client, verb, key, .. } = operation.request;
    let answer = replay
        .messages
        .iter()
        .rfind(|it| matches!(it.to, Address::Client(to) if usize::from(to.0) == client));
    let (client, verb) = (&level.clients[client], verb.name());
    let failure = match (&operation.response, answer.map(|it| &it.content)) {
        (Response::None, _) => {
            text!("{client}’s {verb} got no answer within a second.", client, verb)
        }
        (Response::Threw, Some(Content::Return(_, Err(error)))) => {
            text!(
                "{client}’s {verb} failed: “{error}”.",
                client,
                verb,
                error = shortened(error, 100)
            )
        }
        _ => text!("{client}’s {verb} failed.", client, verb),
    };
    let trouble = match operation.troubled[..] {
        [] if replay.moves == 0 || level.nodes == 1 => return failure,
        [] => text!("No node was troubled.").to_owned(),
        [node] => text!("Only {node} was troubled.", node),
        ref nodes => text!("Only {nodes} were troubled.", nodes = all(nodes)),
    };
    if level.promises.iter().any(|it| it.1 == Promise::AvailableWithFirstReplica) {
        let first = text!("Replica 1 of this key is {node}.", node = level.replicas(key)[0]);
        return format!("{failure} {trouble} {first}");
    }
    format!("{failure} {trouble}")
}

fn stopped(stop: &Stop) -> String {
    let words = match stop {
        Stop::Syntax(error) => return error.clone(),
        Stop::Threw(error) => return exception(error),
        Stop::Steps => text!("It took a million steps without waiting. Is there an endless loop?"),
        Stop::Memory => text!("It needed more than 12 MB of memory."),
        Stop::Recursion => {
            text!("Its calls are nested too deeply. Does a function call itself without end?")
        }
        Stop::Waits => text!(
            "More than 200 calls of ask or sleep were open. Does a function ask a node to run that same function?"
        ),
        Stop::Flood => text!(
            "It made more than 20,000 messages, writes, sleeps and logs, or more than 8 MB of them."
        ),
        Stop::Size => text!("A message, a value on its disk or a log had more than 100 kB."),
    };
    words.to_owned()
}

fn syntax_error(message: &str, line: Line, code: &str) -> String {
    let text = code.lines().nth((line as usize).saturating_sub(1)).unwrap_or_default();
    let has = |word| text.split(|it: char| !it.is_alphanumeric()).any(|it| it == word);
    let is_open =
        |[open, close]: [char; 2]| code.matches(open).count() != code.matches(close).count();
    let advice = if has("import") || has("export") {
        text!("A program is a plain script: write its functions without import and export.")
    } else if text.contains(['“', '”', '„', '‘', '’']) {
        text!("Replace the curly quotes by straight ones.")
    } else if [['{', '}'], ['(', ')'], ['[', ']']].into_iter().any(is_open) {
        text!("A bracket has no partner, here or further up.")
    } else if has("await") {
        text!("await works only inside a function that begins with async.")
    } else {
        text!("Check this line, and the end of the one before it.")
    };
    format!("{advice} ({message})")
}

/// Returns the likely mistakes in a broken run, each once, with its line.
pub fn advice(replay: &Replay) -> Vec<(Line, String)> {
    let mut all: Vec<(Line, String)> = Vec::new();
    if let Some(Breach::Stopped { line: line @ 1.., .. }) = replay.breach {
        all.push((
            line,
            text!("The program stopped in this line, or in a loop after it.").to_owned(),
        ));
    }
    for (_, event) in replay.events.iter().filter(|_| replay.breach.is_some()) {
        let (line, words) = match event {
            Event::Remark(_, Remark::Advised(advice), line) => (*line, advised(advice)),
            Event::Remark(_, Remark::Uncaught(error), line) => (*line, exception(error)),
            Event::Sent(message) => match &replay.messages[*message] {
                // JavaScript's own errors have a name. The program may throw others on purpose.
                Message { content: Content::Return(_, Err(error)), line, .. }
                    if error.contains("Error: ") =>
                {
                    (*line, exception(error))
                }
                _ => continue,
            },
            _ => continue,
        };
        if all.len() < MOST_ADVICE && all.iter().all(|(_, other)| *other != words) {
            all.push((line, words));
        }
    }
    all
}

fn exception(error: &str) -> String {
    let undefined = error.strip_prefix("ReferenceError: ").and_then(|it| it.split(' ').next());
    match undefined.filter(|name| MISSING.split(' ').any(|it| it == *name)) {
        Some(name) => text!(
            "{name} exists in browsers or in Node, but not here. See “What a node can do”.",
            name
        ),
        None if error.contains("call stack size") => stopped(&Stop::Recursion),
        None => shortened(error, 200),
    }
}

fn advised(advice: &Advice) -> String {
    match advice {
        Advice::UnknownFunction(name) => text!(
            "There is no function {name}. Check the spelling, and define it outside of all other functions.",
            name = shortened(name, 40)
        ),
        Advice::UnknownNode(name) => {
            text!("ask needs the name of one node, but got {name}.", name = shortened(name, 40))
        }
        Advice::PropertyOfDisk => {
            text!("This sets a variable. To write to the disk, call disk.set(key, value).")
                .to_owned()
        }
        Advice::UnknownOfDisk(name) => text!(
            "The disk has no “{name}”. Its functions are get, set, delete and keys.",
            name = shortened(name, 40)
        ),
        Advice::Collection(kind) => text!(
            "Messages and disks copy values as JSON, where a {kind} becomes {}. Convert it with [...value] first.",
            kind = shortened(kind, 8)
        ),
        Advice::ShadowedDisk => text!(
            "This variable hides the node’s disk, and a crash loses it. Give it another name."
        )
        .to_owned(),
        Advice::NoReturn(name) if name.is_empty() => text!(
            "atLeast got undefined instead of a promise. Does a function in braces lack its return?"
        )
        .to_owned(),
        Advice::NoReturn(name) => {
            text!("{name} has no return, so its result is undefined.", name = shortened(name, 40))
        }
        Advice::PromiseAsValue => {
            text!("A promise is used in the place of its result. Is an await missing?").to_owned()
        }
        Advice::NotAwaited(name) => {
            text!(
                "The request ends without waiting for {name}. Is an await or a return missing here, or where this function is called?",
                name = shortened(name, 40)
            )
        }
    }
}

/// Says what the adversary can do.
pub fn faults(level: &Level) -> String {
    let has = |kind| level.rules.kinds.contains(&kind);
    let (delay, wait) = (duration(level.longest_delay), duration(level.longest_wait));
    let delays = match level.is_wide {
        true => text!(
            "A message takes 1 ms. Any number of them can be late, by up to {delay}: a call can run long after its ask has failed.",
            delay
        ),
        false => text!("A message takes 1 ms. Any number of them can be delayed, each by 50 ms.")
            .to_owned(),
    };
    let wide = [
        (
            true,
            text!(
                "Up to {wait} can pass between two requests, also while a node is down. Timers can stand still meanwhile, but clocks go on.",
                wait
            ),
        ),
        (
            level.overwrites,
            text!("A key can be written dozens of times, also after a request for it has failed.")
                .to_owned(),
        ),
        (level.has_removes, text!("Clients also call remove.").to_owned()),
        (level.repeats, text!("A value can be put more than once.").to_owned()),
        (level.has_rests, text!("A rest begins when all late messages have arrived.").to_owned()),
        (
            has(MoveKind::Wipe),
            text!("All disks can be wiped in turn, with a rest after each.").to_owned(),
        ),
    ];
    let wide = wide.into_iter().filter(|it| level.is_wide && it.0).map(|it| it.1);
    let first = [allowed(&level.rules.kinds) + "."]
        .into_iter()
        .chain(has(MoveKind::Delay).then_some(delays));
    joined(first.chain(wide), " ")
}

/// Defines a word of the promises.
pub fn troubled(level: &Level) -> String {
    let late = text!("A message that is more than 50 ms late counts as lost.");
    let sentences = [
        Some(text!(
            "A node is troubled if it is down, cut off from the others, or loses a message."
        )),
        (level.longest_delay > DELAY).then_some(late),
        Some(text!(
            "A request has one second to succeed. It may always fail if the node that the client calls is itself down or cut off."
        )),
    ];
    joined(sentences.into_iter().flatten(), " ")
}

/// Writes a time in the largest unit that leaves at least two, or exactly one.
pub fn duration(time: Duration) -> String {
    let fits = |unit: u64| time.0 == unit || time.0 >= 2 * unit;
    let count = |unit: u64| (time.0 + unit / 2) / unit;
    match () {
        () if fits(HOUR_US) => text!("{count} h", count = count(HOUR_US)),
        () if fits(MINUTE_US) => text!("{count} min", count = count(MINUTE_US)),
        () => text::number(span(time)),
    }
}
