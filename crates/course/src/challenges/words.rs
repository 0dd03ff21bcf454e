//! The texts of a game.

use super::{Play, Source, turns};
use ringscope_engine::base::{ClientId, Duration, joined};
use ringscope_engine::protocol::Address;
use ringscope_lab::challenge::{Game, Miss, Outcome, StepState, Verdict, name_of};
use ringscope_lab::{Hop, Move, MoveKind, Point};
use ringscope_page::session::Choice;
use ringscope_page::story::{Status, Tone};
use ringscope_page::text;
use ringscope_page::text::counts::span;
use ringscope_page::text::protocol::message_name;

/// The name that a node or a client has in the picture.
pub(super) fn name(address: Address, clients: &[String]) -> String {
    match address {
        Address::Client(ClientId::TRANSACTIONS) => text!("coordinator").to_owned(),
        _ => name_of(address, clients),
    }
}

/// `clients` has the names of the clients from number 1 on, if they have any.
pub fn message(hop: Hop, clients: &[String]) -> String {
    let [from, to] = [hop.from, hop.to].map(|address| name(address, clients));
    text!("{name} from {from} to {to}", name = message_name(hop.kind), from, to)
}

/// A message of the current turn, with the moves that were made on it.
pub(super) fn in_flight(game: &Game, hop: Hop, delay: Duration) -> String {
    let count =
        |made| game.attack().iter().filter(|it| **it == (Point::Turn(game.turn), made)).count();
    let message = message(hop, &game.arena.program().clients);
    match (count(Move::Drop(hop)), count(Move::Delay(hop))) {
        (0, 0) if count(Move::Duplicate(hop)) > 0 => text!("Duplicated: {message}", message),
        (0, 0) => message,
        (0, times) => text!(
            "Delayed by {span}: {message}",
            span = span(Duration(delay.0 * times as u64)),
            message
        ),
        _ => text!("Dropped: {message}", message),
    }
}

/// The label of a move's button.
pub fn verb(made: Move, delay: Duration) -> String {
    String::from(match made {
        Move::Delay(_) => return text!("Delay {span}", span = span(delay)),
        Move::Drop(_) => text!("Drop"),
        Move::Crash(_) => text!("Crash"),
        Move::Restart(_) => text!("Restart"),
        Move::Isolate(_) => text!("Isolate"),
        Move::Heal => text!("Heal network"),
        Move::Pause(_) => text!("Pause"),
        Move::Resume(_) => text!("Resume"),
        Move::ClockAhead(_) => text!("Clock +5 s"),
        Move::ClockBehind(_) => text!("Clock −5 s"),
        Move::Duplicate(_) => text!("Duplicate"),
        Move::Reboot(_) => text!("Reboot"),
        Move::Wipe(_) => text!("Wipe disk"),
    })
}

/// Describes a move that was made.
pub fn fault(made: Move, clients: &[String]) -> String {
    match made {
        Move::Delay(hop) => text!("Delayed: {message}", message = message(hop, clients)),
        Move::Drop(hop) => text!("Dropped: {message}", message = message(hop, clients)),
        Move::Crash(node) => text!("{node} crashes", node),
        Move::Restart(node) => text!("{node} restarts", node),
        Move::Isolate(node) => text!("A network partition isolates {node}", node),
        Move::Heal => text!("The network heals").to_owned(),
        Move::Pause(node) => text!("{node} pauses", node),
        Move::Resume(node) => text!("{node} resumes", node),
        Move::ClockAhead(node) => text!("The clock of {node} is ahead", node),
        Move::ClockBehind(node) => text!("The clock of {node} is behind", node),
        Move::Duplicate(hop) => text!("Duplicated: {message}", message = message(hop, clients)),
        Move::Reboot(node) => text!("{node} reboots", node),
        Move::Wipe(node) => text!("{node} loses its disk", node),
    }
}

/// The result of a client's step.
pub fn step(command: &str, state: &StepState, attempts: usize) -> String {
    let result = match state {
        StepState::Ahead => "",
        StepState::Waiting => text!("waiting …"),
        StepState::Skipped => text!("skipped"),
        StepState::Read(values) if values.is_empty() => text!("not found"),
        StepState::Read(values) if values.len() == 1 => &values[0].1,
        StepState::Read(values) => {
            &joined(values.iter().map(|(name, it)| format!("{name}: {it}")), "; ")
        }
        StepState::Ended(Outcome::Ok) if command.starts_with("delete") => text!("deleted"),
        StepState::Ended(Outcome::Ok) => text!("saved"),
        StepState::Ended(Outcome::Refused) => text!("refused"),
        StepState::Ended(Outcome::Failed) => text!("failed"),
    };
    match attempts {
        0 | 1 => result.to_owned(),
        _ => text!("{result} (attempt {attempts})", result, attempts),
    }
}

/// For clients that wait for nothing: the node that each asks next, or the result of its transaction,
/// which belongs to no single item.
pub(super) fn notes(game: &Game) -> Vec<(ClientId, String)> {
    let program = game.arena.program();
    let note = |client: usize| {
        let own = program.steps.iter().enumerate().filter(|(_, it)| it.client == client);
        let mut own = own.map(|(at, it)| (&it.command, game.step(at).0));
        let open = own.clone().find(|it| matches!(it.1, StepState::Ahead | StepState::Waiting));
        match open.or_else(|| own.next_back())? {
            (command, StepState::Ahead) => {
                let node = command.rsplit(' ').find_map(|it| it.strip_prefix("via="))?;
                Some(text!("will ask {node}", node))
            }
            (command, state) => command.contains('\n').then(|| step(command, &state, 1)),
        }
    };
    (0..program.clients.len()).filter_map(|at| Some((ClientId(at as u16 + 1), note(at)?))).collect()
}

/// Lists the kinds of moves that a game allows.
pub fn allowed(kinds: &[MoveKind]) -> String {
    let words = kinds.iter().map(|kind| match kind {
        MoveKind::Delay => text!("delay a message"),
        MoveKind::Drop => text!("drop a message"),
        MoveKind::Crash => text!("crash or restart a node"),
        MoveKind::Partition => text!("isolate a node"),
        MoveKind::Pause => text!("pause a node"),
        MoveKind::Clock => text!("change a node’s clock"),
        MoveKind::Duplicate => text!("duplicate a message"),
        MoveKind::Reboot => text!("reboot a node"),
        MoveKind::Wipe => text!("wipe a disk"),
    });
    text!("Allowed moves: {moves}", moves = joined(words, " · "))
}

pub fn score(play: &Play) -> String {
    let (moves, par) = (play.game.attack().len(), play.challenge().solution.len());
    let most = play.challenge().rules.moves;
    text!("Moves: {moves} of {most} · par (the fewest known): {par}", moves, most, par)
}

fn broken_in(moves: usize) -> String {
    match moves {
        1 => text!("Broken in 1 move").to_owned(),
        _ => text!("Broken in {moves} moves", moves),
    }
}

/// Divides the words of a goal from the present value in brackets at their end, such as "total: 90".
pub(super) fn without_value(goal: &str) -> Option<(&str, &str)> {
    goal.strip_suffix(')')?.rsplit_once(" (").filter(|(_, value)| value.contains(':'))
}

/// Names the first goal that a game has missed, and says what happened instead.
fn miss(game: &Game) -> [String; 2] {
    let Some((goal, cause)) = game.miss() else { return Default::default() };
    if let (Some((goal, value)), Miss::Stored(_)) = (without_value(&goal), &cause) {
        return [goal.to_owned(), text!("In the end, {value}.", value)];
    }
    let cause = match cause {
        Miss::Stored(it) if it == "converged" => text!("In the end, all replicas agree.").into(),
        Miss::Stored(it) if it == "diverged" => text!("In the end, the replicas differ.").into(),
        Miss::Stored(value) => text!("In the end, the value is “{value}”.", value),
        Miss::Step(at) => {
            let (program, (state, _)) = (game.arena.program(), game.step(at));
            let (client, words) =
                (&program.clients[program.steps[at].client], &program.steps[at].words);
            let result = step(&program.steps[at].command, &state, 1);
            match state {
                StepState::Read(_) => text!("{client} has read “{result}”.", client, result),
                StepState::Ended(_) => text!("{client} was told “{result}”.", client, result),
                // The step before it has decided that.
                _ if at > 0
                    && let (read @ StepState::Read(_), _) = game.step(at - 1) =>
                {
                    let result = step("", &read, 1);
                    text!("{client} has read “{result}”, and skipped a step.", client, result)
                }
                _ => text!("{client} did not take the step “{words}”.", client, words),
            }
        }
    };
    [goal, cause]
}

/// The status above the stage.
pub(super) fn status(play: &Play, choices: &[Choice]) -> Status {
    let (game, turn) = (play.seen(), play.seen().turn);
    if let Some(is_won) = game.is_won {
        return result(play, is_won);
    }
    let title = match play.source {
        Source::Player if play.is_at_rest() => text!("Turn {turn}: your move", turn),
        Source::Player => text!("Turn {turn}", turn),
        Source::Solution => text!("Turn {turn} of the solution", turn),
        Source::Repeat => text!("Turn {turn}, with the fix", turn),
        Source::Adversary => text!("Turn {turn} of the attack on your fix", turn),
    };
    let has = |messages: bool| {
        choices.iter().flat_map(|it| &it.subject).any(|it| it.message().is_some() == messages)
    };
    let made = turns::moves(game, (play.source == Source::Player).then_some(turn));
    let detail = match (has(true), has(false)) {
        _ if play.source != Source::Player || !play.is_at_rest() => &made,
        _ if !made.is_empty() => &text!("{made}. Deliver the messages to go on.", made),
        (true, true) => text!("Deliver the messages, or click a message or a node."),
        (true, false) => text!("Deliver the messages, or click one to disturb it."),
        (false, true) => text!("Deliver the messages, or click a node to disturb it."),
        (false, false) => text!("No move is left. Deliver the messages, or undo."),
    };
    Status::new(Tone::Plain, title, detail)
}

fn result(play: &Play, is_won: bool) -> Status {
    let (game, par) = (play.seen(), play.challenge().solution.len());
    let (moves, made, [goal, cause]) = (game.attack().len(), turns::moves(game, None), miss(game));
    match (play.source, &play.trial) {
        (Source::Adversary, _) => Status::new(Tone::Bad, text!("The fix does not hold"), made),
        (Source::Repeat, _) if is_won => {
            Status::new(Tone::Bad, text!("The attack still works"), made)
        }
        (Source::Repeat, Some(trial)) if trial.before.is_none() => {
            Status::new(Tone::Plain, trial.label(), trial.summary().unwrap_or_default())
        }
        (Source::Repeat, Some(trial)) => {
            let (tone, title) = match (&trial.verdict, trial.holds()) {
                (_, None) => (Tone::Plain, text!("This attack fails. Trying others …")),
                (_, Some(true)) => (Tone::Good, text!("The attack no longer works")),
                (Some(Verdict::Broken(_) | Verdict::Survived), _) => {
                    (Tone::Warn, text!("This attack fails, but another works"))
                }
                _ => (Tone::Warn, text!("This attack fails, but the fix does harm")),
            };
            Status::new(tone, title, cause)
        }
        _ if !is_won => Status::new(
            Tone::Warn,
            text!("Goal not reached"),
            text!("{cause} The goal was “{goal}”.", cause, goal),
        ),
        (Source::Player, _) if moves > par => {
            let advice = text!("Par is {par}. Start again for the second star.", par);
            Status::new(Tone::Good, broken_in(moves), advice)
        }
        _ => {
            let harm = game.goals().map(|it| it.0).filter(|it| without_value(it).is_some());
            Status::new(Tone::Good, broken_in(moves), harm.fold(made, |all, it| all + ". " + &it))
        }
    }
}
