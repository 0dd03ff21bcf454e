//! The judge without JavaScript. `tests/e2e/attack.test.mjs` has the real programs.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex};

use crate::history::History;
use crate::program::{Action, Call, Content, Disk, Input, Remark, Turn};
use crate::promises::Check;
use crate::*;
use ringscope_engine::base::{Digest, NodeId};

fn names() -> Vec<&'static str> {
    let lines = include_str!("../../../lessons/index.txt").lines();
    let names: Vec<_> =
        lines.filter_map(|it| it.strip_prefix("levels/build-")?.split('.').next()).collect();
    assert!(names.len() >= 10);
    names
}

fn text(name: &str) -> String {
    std::fs::read_to_string(format!(
        "{}/../../lessons/levels/build-{name}.md",
        env!("CARGO_MANIFEST_DIR")
    ))
    .unwrap()
}

fn file(name: &str) -> LevelFile {
    LevelFile::parse(&text(name)).unwrap()
}

/// A program for the level Ring: it passes each request on to the first replica.
#[derive(Default)]
struct Forwarder {
    awaits_puts: bool,
    first_key: String,
    disks: Mutex<BTreeMap<NodeId, Disk>>,
}

impl Interpreter for Forwarder {
    fn turn(&self, node: NodeId, _: u64, input: &Input) -> Turn {
        let mut disks = self.disks.lock().unwrap();
        let actions = match input.clone() {
            Input::Start { disk, .. } => {
                disks.insert(node, disk);
                Vec::new()
            }
            Input::Resume { id, outcome } => vec![Action::Return { id, outcome }],
            Input::Call { id, call: Call { name, args } } => {
                let (key, disk) = (args[0].clone().unwrap(), disks.get_mut(&node).unwrap());
                let done = |value| Action::Return { id, outcome: Ok(value) };
                let to = ring(5, &self.first_key, key.trim_matches('"')).next().unwrap();
                let ask = |name: &str| Action::Ask {
                    id,
                    to,
                    call: Call { name: name.into(), args: args.clone() },
                };
                match name.as_str() {
                    "put" if self.awaits_puts => vec![ask("store")],
                    "put" => vec![ask("store"), done(None)],
                    "get" => vec![ask("load")],
                    "load" => vec![done(disk.get(&key).cloned())],
                    _ => {
                        disk.insert(key.clone(), args[1].clone().unwrap());
                        // The answer comes first, and still has to wait for the disk.
                        vec![done(None), Action::Write { key, value: args[1].clone() }]
                    }
                }
            }
        };
        Ok(actions.into_iter().map(|action| (action, 0)).collect())
    }
}

fn judge(file: &LevelFile, awaits_puts: bool, task: Task) -> Verdict {
    let program = Arc::new(Forwarder {
        awaits_puts,
        first_key: file.level.keys[0].clone(),
        ..Forwarder::default()
    });
    let mut search = Search::new(file, &task, program).unwrap();
    loop {
        if let Report::Verdict(verdict) = search.step() {
            return verdict;
        }
    }
}

fn play(level: &str, case: &str) -> Replay {
    let Verdict::Run(replay) = judge(&file(level), true, Task::Play(case.replace("; ", "\n")))
    else {
        panic!()
    };
    *replay
}

#[test]
fn a_right_program_passes_and_a_wrong_one_gets_a_short_run_without_stored_attacks() {
    let file = LevelFile { attacks: Vec::new(), ..file("ring") };
    assert!(matches!(judge(&file, true, Task::FULL), Verdict::Passed { runs: 2_000.. }));
    let Verdict::Run(found) = judge(&file, false, Task::FULL) else { panic!("it has passed") };
    assert_eq!((found.moves, found.operations.len()), (1, 2), "{}", found.case);
    assert_eq!(found.breach, Some(Breach::Stale { get: 1, write: 0 }));
    assert_eq!(judge(&file, false, Task::Play(found.case.clone())), Verdict::Run(found.clone()));

    let after = |earlier: &str| {
        judge(&file, false, Task::Attack { earlier: vec![earlier.into()], runs: RUNS })
    };
    assert_eq!(after("Bob get lunch via A"), Verdict::Run(found), "earlier cases shift no draw");
    let own = "Ann put lunch curry via E\n  delay call E A 1\nBob get lunch via A\n";
    assert!(matches!(after(own), Verdict::Run(it) if it.case == own));
}

#[test]
fn an_acknowledged_write_survives_a_reboot_at_once() {
    for seed in 0..20 {
        let case = format!(
            "Ann put lunch soup via B; reboot A at return A B 1; Bob get lunch via C; seed {seed}"
        );
        let replay = play("ring", &case);
        assert_eq!((replay.moves, replay.operations[1].value()), (1, Some("\"soup\"")));
    }
}

#[test]
fn an_answer_for_an_earlier_start_is_ignored() {
    let case = "Ann get price via B; delay call B A 1; meanwhile 10ms; reboot B; Bob get price via B; drop call B A 1";
    let replay = play("clocks", case);
    assert_eq!(
        (replay.moves, &replay.operations[1].response),
        (3, &Response::Threw),
        "{}",
        replay.case
    );
}

#[test]
fn an_answer_is_demanded_only_while_few_nodes_are_troubled() {
    for (case, is_demanded) in [
        ("crash A; Bob get lunch via B", true),
        ("Bob get lunch via B; drop return A B 1", true),
        ("crash E; restart E; isolate A; Bob get lunch via B", true),
        ("crash A; isolate E; Bob get lunch via B", false),
        ("isolate B; Bob get lunch via B", false),
        ("Bob get lunch via B; reboot B at call B A 1", false),
    ] {
        let replay = play("copies", case);
        assert!(!replay.operations[0].has_succeeded(), "{case}");
        assert_eq!(
            replay.breach,
            is_demanded.then_some(Breach::Unavailable { request: 0 }),
            "{case}"
        );
    }
}

#[test]
fn a_wiped_node_is_troubled_until_a_rest_ends_and_a_second_wipe_needs_one() {
    let replay = play("wipe", "wipe E; Bob get price via A; rest; Bob get price via A");
    assert_eq!(replay.operations.iter().map(|it| it.troubled.len()).collect::<Vec<_>>(), [1, 0]);
    let wipes = |between| {
        let all = ["A", "B", "C", "D", "E"].map(|node| format!("wipe {node}; {between}")).concat();
        play("wipe", &format!("Ann put price $7 via A; {all}Bob get price via A")).breach
    };
    assert_eq!([wipes("").is_some(), wipes("rest; ").is_some()], [false, true]);
}

#[test]
fn a_long_delay_troubles_its_nodes_and_a_rest_waits_for_it() {
    let delayed = |span| {
        let case = format!("Ann put lunch soup via D\ndelay call D A 1\nrest\ndelays {span}");
        let level = Level { has_rests: true, ..(*file("ring").level).clone() };
        let file = LevelFile { level: level.into(), ..file("ring") };
        let Verdict::Run(replay) = judge(&file, true, Task::Play(case + "\nBob get lunch via A"))
        else {
            panic!()
        };
        let rest = replay.events.iter().find(|it| it.1 == replay::Event::Rest).unwrap().0;
        (replay.operations[0].troubled.clone(), rest.0 / 1_000_000)
    };
    assert_eq!([delayed("50ms"), delayed("9s")], [(vec![], 0), (vec![NodeId(0)], 9)]);
}

/// A program whose only work is a timer of 10 ms. A request returns the node's clock as an error.
struct Ticker(AtomicU32);

impl Interpreter for Ticker {
    fn turn(&self, _: NodeId, clock_ms: u64, input: &Input) -> Turn {
        let id = self.0.fetch_add(1, Ordering::Relaxed);
        let action = match *input {
            Input::Call { id, .. } => Action::Return { id, outcome: Err(clock_ms.to_string()) },
            _ => Action::Sleep { id, ms: 10 },
        };
        Ok(vec![(action, 0)])
    }
}

#[test]
fn hours_pass_on_the_clock_at_the_cost_of_some_hundred_timer_events() {
    let ticker = Arc::new(Ticker(0.into()));
    let task = Task::Play("wait 6h\nBob get lunch via A".into());
    let Report::Verdict(Verdict::Run(replay)) =
        Search::new(&file("ring"), &task, ticker.clone()).unwrap().step()
    else {
        panic!()
    };
    let answer = &replay.messages.last().unwrap().content;
    assert_eq!(*answer, Content::Return("get".into(), Err("21610001".into())));
    assert_eq!(replay.moves, 0);
    assert!(ticker.0.load(Ordering::Relaxed) < 2_000);
}

#[test]
fn a_level_in_an_assignment_of_version_0_5_keeps_its_runs() {
    let text = include_str!("../../../tests/compatibility/0.5.0/level.md");
    let level = LevelFile::parse(&LevelFile::with_search_before_0_7(text)).unwrap().level;
    let cases: String = (0..100).map(|seed| wide::case(&level, seed).notation(&level)).collect();
    assert_eq!(Digest::of(cases.as_bytes()).short(), "e326a75b");
    for line in ["delays 60ms", "wait 11s"] {
        assert!(Case::parse(line, &level).unwrap_err().what.starts_with("this level has no"));
    }
}

#[test]
fn a_new_function_gets_a_shell_unless_the_code_has_it() {
    let (level, own) = (file("remove"), "const remove = 1;\n");
    assert_eq!(
        level.beginning(Some("// remove")),
        "// remove\n\nasync function remove(key) {\n}\n"
    );
    assert_eq!(level.beginning(Some(own)), own);
}

#[test]
fn a_duplicate_arrives_on_time_and_again_later() {
    let replay = play(
        "copies",
        "Ann put lunch soup via B; duplicate call B A 1; wait 60ms; Bob get lunch via A",
    );
    let writes = replay
        .events
        .iter()
        .filter(|it| matches!(it.1, replay::Event::Remark(_, Remark::Wrote(..), _)));
    assert_eq!(writes.map(|it| it.0.0).collect::<Vec<_>>(), [2_000, 52_000]);
}

/// Reads operations such as `0 put soup 1 2`: client, verb, value, beginning and end. `fail` is a put that failed.
fn breach(promise: &str, operations: &str, writes: &[(u64, u16, Option<&str>)]) -> Option<Breach> {
    let promises = promise.split(", ").map(|it| (String::new(), it.parse().unwrap())).collect();
    let level = &Level { promises, ..Level::default() };
    let operation = |text: &str| {
        let [client, verb, value, began, ended] = text.split(' ').collect::<Vec<_>>()[..] else {
            panic!()
        };
        let place = level.values.iter().position(|it| it == value);
        let json = match level.has_siblings() {
            true => {
                serde_json::json!({ "values": value.split('+').collect::<Vec<_>>() }).to_string()
            }
            false => format!("{value:?}"),
        };
        let (verb, value, response) = match verb {
            "get" => (Verb::Get, None, Response::Returned((value != "-").then_some(json))),
            "fail" => (Verb::Put, place, Response::Threw),
            verb => (Verb::named(verb).unwrap(), place, Response::Returned(None)),
        };
        let request =
            Request { client: client.parse().unwrap(), verb, key: 0, value, via: NodeId(0) };
        Operation {
            request,
            response,
            began: began.parse().unwrap(),
            ended: ended.parse().unwrap(),
            troubled: Vec::new(),
        }
    };
    let wrote = |&(at, node, json): &(u64, u16, Option<&str>)| {
        (at, NodeId(node), Remark::Wrote("k".into(), json.map(str::to_owned)), 0)
    };
    let (operations, remarks) =
        (operations.split(", ").map(operation).collect(), writes.iter().map(wrote).collect());
    Check { level, history: &History { operations, remarks, ..History::default() } }
        .breach()
        .map(|it| it.0)
}

#[test]
fn each_promise_forbids_no_more_than_it_says() {
    use Breach::{Disagreement, Doubled, Invented, Lost, Reordered, Returned, Stale, Unreplaced};
    const SIBLINGS: &str = "kept, replaced, once";
    let flicker = "0 fail soup 1 2, 1 get soup 3 4, 1 get - 5 6";
    let tie = "0 put soup 1 4, 1 put pasta 2 3, 1 get soup 5 6, 1 get pasta 7 8";
    let chain = |read| {
        format!(
            "0 put soup 1 2, 0 get soup 3 4, 0 put pasta 5 6, 1 get pasta 7 8, 1 fail curry 9 10, 0 get {read} 11 12"
        )
    };
    let again = "0 put soup 1 2, 0 get soup 3 4, 0 put pasta 5 6, 0 get pasta 7 8, 0 put soup 9 10";
    let twins = "0 put soup 1 2, 1 put soup 3 4";
    for (promise, operations, expected) in [
        ("fresh", &*format!("{again}, 1 get soup 11 12"), None),
        ("linearizable", &format!("{again}, 1 get pasta 11 12"), Some(Stale { get: 5, write: 4 })),
        (
            "linearizable",
            "0 fail soup 1 2, 1 get soup 3 4, 0 put pasta 5 6, 1 get soup 7 8",
            Some(Returned { get: 3, write: 2 }),
        ),
        (SIBLINGS, &format!("{again}, 1 get soup 11 12"), None),
        (SIBLINGS, &format!("{again}, 1 get pasta 11 12"), Some(Lost { get: 5, put: 4 })),
        (
            SIBLINGS,
            &format!("{again}, 1 get soup+soup 11 12"),
            Some(Unreplaced { get: 5, old: 0, new: 4 }),
        ),
        (SIBLINGS, &format!("{twins}, 1 get soup+soup 5 6"), None),
        (SIBLINGS, &format!("{twins}, 1 get soup 5 6, 1 put pasta 7 8, 0 get pasta 9 10"), None),
        // Only the second get tells that the first one has not returned the failed put.
        (
            SIBLINGS,
            "0 put soup 1 2, 1 fail soup 3 4, 0 get soup 5 6, 0 put pasta 7 8, 0 get pasta+soup 9 10",
            None,
        ),
        (SIBLINGS, &format!("{twins}, 1 get soup+soup+soup 5 6"), Some(Doubled { get: 2, put: 0 })),
        ("kept, replaced", "0 put soup 1 2, 1 get soup+soup 3 4", None),
        ("fresh", flicker, None),
        ("agreement", flicker, None),
        ("linearizable", flicker, Some(Reordered { get: 2, other: 1 })),
        ("fresh", tie, None),
        ("agreement", tie, Some(Disagreement { get: 3, other: 2 })),
        ("linearizable", "0 fail soup 1 2, 0 put pasta 3 4, 1 get soup 5 6", None),
        ("fresh", "1 get soup 1 2, 0 put soup 3 4", Some(Invented { get: 0 })),
        ("fresh", "0 put soup 1 2, 0 remove - 3 4, 1 get - 5 6", None),
        (
            "fresh",
            "0 put soup 1 2, 0 remove - 3 4, 1 get soup 5 6",
            Some(Stale { get: 2, write: 1 }),
        ),
        ("kept", "0 put soup 1 2, 0 put pasta 3 4, 1 get pasta 5 6", Some(Lost { get: 2, put: 0 })),
        ("kept", &chain("curry"), None),
        ("kept", &chain("pasta"), None),
        ("replaced", &chain("soup+curry"), Some(Unreplaced { get: 5, old: 0, new: 4 })),
    ] {
        assert_eq!(breach(promise, operations, &[]), expected, "{promise}: {operations}");
    }
}

#[test]
fn copies_are_counted_in_favour_of_the_program() {
    let holds = |promise, writes: &[_]| breach(promise, "0 put soup 1 10", writes).is_none();
    let (soup, inside) = (Some("1:soup"), Some("x7soupq"));
    assert!(holds("at most 1 copy", &[(2, 0, soup), (4, 1, inside)]));
    assert!(!holds("at most 1 copy", &[(2, 0, soup), (4, 0, None), (6, 1, soup)]));
    assert!(holds(
        "at least 2 copies",
        &[(2, 0, soup), (4, 1, inside), (20, 1, None), (21, 1, soup)]
    ));
    assert!(!holds(
        "at least 2 copies",
        &[(2, 0, soup), (4, 1, soup), (20, 1, None), (21, 2, soup)]
    ));
    assert!(!holds("at least 2 copies", &[(2, 0, soup), (12, 1, soup)]));
}

#[test]
fn each_case_keeps_the_rules_of_its_level_and_can_be_read_again() {
    let smallest =
        "nodes: 1\nclients: Ann\nkeys: one\nvalues: only\nsearch: wide\noverlap: yes\nrest: yes";
    let smallest = format!(
        "# One\n```rules\n{smallest}\n```\n```promises\nUp => available with 0 troubled\n```\n```js solution\n;\n```"
    );
    for file in names().into_iter().map(file).chain([LevelFile::parse(&smallest).unwrap()]) {
        let level = &*file.level;
        let stored = file.attacks.iter().flat_map(|it| it.variants(level));
        for case in (0..2_000)
            .map(|seed| wide::case(level, seed))
            .chain(stored)
            .chain([Case::example(level)])
        {
            assert_eq!(Case::parse(&case.notation(level), level).as_ref(), Ok(&case));
        }
    }
}

#[test]
fn each_level_begins_with_the_solution_before_it() {
    for pair in names().windows(2) {
        let (before, level) = (file(&pair[0].replace("wipe", "remove")).solution, file(pair[1]));
        assert_eq!(level.beginning(None), level.beginning(Some(&before)));
        assert_eq!(level.start == before, pair[1] != "carts");
    }
}

#[test]
fn a_mistake_in_a_level_is_named_with_its_line() {
    for (old, new, expected) in [
        ("overwrite: no", "overwrite: never", "write yes or no"),
        ("=> fresh", "=> frisch", "unknown promise"),
        ("crash A", "wipe A", "has no move wipe"),
        ("drop call B A 1", "drop call B Q 1", "has no node Q"),
        ("Bob get lunch via C", "Bob put lunch pasta via C", "no second write"),
        ("```tips", "```hints", "unknown block"),
        ("delay: 9s", "delay: 2h", "from 50ms to"),
        ("crash A", "delays 10s", "no delays of more than 9s"),
    ] {
        let text = text("copies").replacen(old, new, 1);
        let mistake = LevelFile::parse(&text).unwrap_err().remove(0);
        assert!(mistake.what.contains(expected), "{mistake}");
        assert!(text.lines().nth(mistake.line - 1).unwrap().contains(new), "{mistake}");
    }
    let silent = text("copies").replace("available with 1 troubled", "fresh");
    assert!(LevelFile::parse(&silent).unwrap_err()[0].what.contains("demands answers"));
    let saved =
        format!("\u{FEFF}{}", text("copies").replace('\n', " \r\n").replace("rules", "RULES"));
    assert_eq!(LevelFile::parse(&saved).unwrap().attacks, file("copies").attacks);
}
