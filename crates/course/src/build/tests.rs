//! The page's side of a run, with a program in Rust in the place of the interpreter.

use std::sync::Arc;

use super::layout::Layout;
use super::link::Link;
use super::playback::{Playback, Subject};
use super::results::{Results, Role};
use super::scene::Fate;
use super::stored::{Programs, draft_key, passed_key};
use super::values::Gist;
use super::words;
use crate::chapters;
use crate::homework::{Assignment, Gradebook, Point, Student, Submission, Task, proof_of_code};
use ringscope_engine::base::{Digest, NodeId};
use ringscope_judge::program::{Action, Call, Input, Insight, Turn};
use ringscope_judge::{self as judge, Interpreter, LevelFile, Report, Search, Verdict};
use ringscope_page::storage::{MemoryTexts, SharedStorage, TextStorage};
use ringscope_page::story::Tone;

const DISK: &str = include_str!("../../../../lessons/levels/build-disk.md");
const LEVEL: &str = include_str!("../../../../lessons/levels/build-versions.md");

/// Sends each put to the replicas without waiting, in line 2. They store it in line 9. A get returns nothing.
struct Careless;

impl Interpreter for Careless {
    fn turn(&self, _: NodeId, _: u64, input: &Input) -> Turn {
        let Input::Call { id, call: Call { name, args } } = input else { return Ok(Vec::new()) };
        let call = Call { name: "store".to_owned(), args: args.clone() };
        let ask = |to: u16| {
            (Action::Ask { id: id * 3 + u32::from(to), to: NodeId(to), call: call.clone() }, 2)
        };
        let mut actions = match name.as_str() {
            "put" => (0..3).map(ask).collect(),
            "store" => vec![(Action::Write { key: "price".into(), value: args[1].clone() }, 9)],
            _ => Vec::new(),
        };
        actions.extend((name != "put").then(|| (Action::Show(Insight::Read("price".into())), 5)));
        actions.push((Action::Return { id: *id, outcome: Ok(None) }, 0));
        Ok(actions)
    }
}

fn file() -> LevelFile {
    LevelFile::parse(LEVEL).unwrap()
}

fn verdict(case: &str) -> Verdict {
    let task = judge::Task::Play(case.replace("; ", "\n"));
    let Report::Verdict(verdict) = Search::new(&file(), &task, Arc::new(Careless)).unwrap().step()
    else {
        panic!()
    };
    verdict
}

fn playback(case: &str) -> Playback {
    let Verdict::Run(replay) = verdict(case) else { panic!() };
    Playback::new(*replay, &file().level, "")
}

const CASE: &str =
    "Ann put price $7 via D; delay call D A 1; drop call D B 1; wait 60ms; Bob get price via A";

#[test]
fn the_stage_and_the_story_show_the_same_turn() {
    let (mut run, level) = (playback(CASE), file().level);
    run.go_to(1);
    let (scene, asked) = (run.scene(&level), &run.turns[1].sentences[0]);
    assert_eq!(
        (&*asked.text, asked.line, &*asked.actors),
        (r#"D asks A, B and C: store("price", "$7")."#, 2, "D")
    );
    let chips = scene.chips.iter().filter(|it| it.fate != Fate::Arrived).map(|it| it.text());
    assert_eq!(
        chips.collect::<Vec<_>>(),
        ["store(price, $7), delayed", "store(price, $7), lost", "store(price, $7)", "put ✓"]
    );
    assert!(!scene.nodes[4].is_involved);
    run.go_to(usize::MAX);
    let scene = run.scene(&level);
    assert_eq!([0, 1, 2].map(|it| scene.rows(NodeId(it), &level).len()), [1, 0, 1]);
    assert_eq!((&*scene.clients[1].note, scene.clients[1].tone), ("reads undefined", Tone::Bad));
}

#[test]
fn no_message_hides_a_node_a_client_or_another_message() {
    for via in file().level.members() {
        let mut run = playback(&format!(
            "Ann put price $7 via {via}; Bob get price via D; Bob get price via E"
        ));
        for (turn, room) in
            (0..run.turns.len()).flat_map(|it| [(it, [640.0, 320.0]), (it, [380.0, 380.0])])
        {
            run.go_to(turn);
            let Layout { nodes, clients, chips } = Layout::of(&run.scene(&file().level), room);
            let all: Vec<_> = nodes.into_iter().chain(clients).chain(chips).collect();
            for (at, area) in all.iter().enumerate() {
                assert!(
                    all[..at].iter().all(|it| it.overlap(area) < 50.0),
                    "via {via}, turn {turn}, {room:?}"
                );
            }
        }
    }
}

#[test]
fn a_student_gets_only_the_moves_of_the_level_and_each_takes_effect() {
    let mut run = playback(CASE);
    run.go_to(1);
    let mut verbs = |subject| {
        run.select(subject);
        let moves = run.moves(&file().level);
        assert!(moves.iter().all(|(_, case)| playback(case).replay.moves == 3));
        moves.iter().map(|it| it.0.verb()).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(verbs(Subject::Node(NodeId(2))), "reboot crash isolate");
    assert_eq!([0, 1, 3].map(|it| verbs(Subject::Message(it))), ["", "", "delay drop duplicate"]);
}

#[test]
fn an_edit_repeats_the_last_counterexample_beside_its_first_run() {
    let mut results = Results::new(file().level);
    results.begin("old");
    assert!(!results.take(Role::Attack, verdict(CASE)) && results.repetition().is_none());
    assert_eq!(
        (results.keeps(0), results.advice("old")[0].0, results.advice("new").len()),
        (Some(false), 2, 0)
    );
    results.begin("new");
    assert!(
        results.repetition().is_some() && results.take(Role::After, verdict("Bob get price via A"))
    );
    let runs: Vec<_> = results.runs.iter().map(|(role, run)| (*role, &*run.code)).collect();
    assert_eq!((runs, results.keeps(0)), (vec![(Role::Before, "old"), (Role::After, "new")], None));
}

#[test]
fn the_cause_is_a_turn_with_a_line() {
    let lost = "Ann put price $7 via D; drop call D A 1; wait 60ms; Bob get price via A";
    for (case, cause) in [
        (
            lost,
            r#"The message from D does not bring "$7" to A in time. The later get hears only from A."#,
        ),
        (
            "Ann put price $7 via D; wait 60ms; Bob get price via A",
            r#"The get hears of "$7" from A, but prefers another answer."#,
        ),
    ] {
        let run = playback(case);
        let (turn, found) = run.cause.clone().unwrap();
        assert_eq!(found.text, cause);
        assert!(found.event < run.turns[turn].end && run.turns[turn - 1].end <= found.event);
    }
}

#[test]
fn only_the_moves_before_the_end_of_a_run_count() {
    let case =
        "Ann put price $7 via D; wait 60ms; Bob get price via A; crash B; Bob get price via A";
    assert_eq!(words::run(&playback(case).replay, &file().level)[0], "Broken without a fault");
}

#[test]
fn a_move_is_shown_at_once() {
    let (mut results, calm) = (Results::new(file().level), "Ann put price $7 via D; wait 60ms");
    results.take(Role::Own, verdict(&format!("{calm}; Bob get price via A")));
    let moved = playback(&format!("{calm}; crash C; Bob get price via A"));
    results.take_moved((*moved.replay).clone(), Vec::new());
    assert!(results.shown().unwrap().scene(&file().level).nodes[2].is_down);
}

#[test]
fn a_value_of_a_client_leads_whatever_surrounds_it() {
    let gist = Gist::of(r#"{"version":2,"id":0.123456789,"value":"$7"}"#, &file().level.values);
    assert_eq!(
        [gist.main, gist.fields.join(", "), gist.short],
        ["$7", "version 2, id 0.123…", "{$7, 2, …}"]
    );
    let gist = Gist::of(r#"{"value":null,"version":3}"#, &file().level.values);
    assert_eq!(
        [gist.main, gist.fields.join(", "), gist.short],
        ["value null", "version 3", "{null, 3}"]
    );
}

#[test]
fn the_story_has_what_a_coordinator_finds_on_its_disk() {
    for (via, found) in [("C", "\"$7\""), ("E", "undefined")] {
        let run = playback(&format!("Ann put price $7 via D; wait 60ms; Bob get price via {via}"));
        let reads = run.turns.iter().flat_map(|it| &it.sentences).filter(|it| it.line == 5);
        let reads: Vec<_> = reads.map(|it| it.text.clone()).collect();
        assert_eq!(reads, [format!("On {via}, disk.get finds price = {found}.")]);
    }
}

#[test]
fn a_link_of_format_1_opens_and_a_cut_one_says_so() {
    let link = Link { code: "// ä".into(), case: Some("rest\n".into()), level: None };
    for fragment in [
        "#code=1.eNqrVkrOT0lVslLS11c4vERJRyk5sRjELUotLonJA_JzUstSc5Ss8kpzcmoBRdoOyg",
        &link.fragment(),
    ] {
        assert_eq!(Link::of_fragment(fragment), Some(Ok(link.clone())));
        assert!(Link::of_fragment(&fragment[..30]).unwrap().is_err());
    }
}

#[test]
fn a_file_of_progress_brings_programs_and_replaces_none() {
    let (mut there, mut here) = (MemoryTexts::default(), MemoryTexts::default());
    there.write("ringscope/build/draft/build-disk", "there").unwrap();
    there.write("ringscope/build/passed/build-disk", "passed").unwrap();
    here.write(&draft_key("build-disk"), "here").unwrap();
    chapters::file::add_to(&mut here, &chapters::file::write(&there)).unwrap();
    assert_eq!(Programs::read(&here, "build-disk").draft.unwrap(), "here");
    assert_eq!(here.read(&passed_key("build-disk")).unwrap(), "passed");
}

fn assignment() -> Assignment {
    let tasks = vec![Task::new("one.md", DISK.into()), Task::new("two.md", LEVEL.into())];
    Assignment { tasks, ..Assignment::default() }
}

#[test]
fn code_earns_its_point_only_by_a_new_verdict() {
    let (mut book, mut work) = (Gradebook::new(assignment()), Submission::new("", "Ada"));
    work.give("one", Point::Proof(0), &proof_of_code("right"));
    work.give("two", Point::Proof(0), "0.1.0\nhangs");
    book.add("early", Ok(work.clone()));
    assert_eq!((book.rows.len(), book.refused.len()), (0, 1));
    while let Some(job) = book.attacks.due(&book.assignment, &work).map(|it| it.job) {
        book.attacks.record(
            &job,
            &if job.code == "right" { Verdict::Passed { runs: 1 } } else { Verdict::Undecided },
        );
    }
    book.add("ada", Ok(work));
    let notes = book.rows[0].notes.join(" ");
    assert!(
        book.rows[0].score() == 1 && notes.contains("Undecided") && notes.contains("0.1.0"),
        "{notes}"
    );
}

#[test]
fn homework_shows_no_solution_of_an_earlier_task_and_long_code_keeps_its_point() {
    let student = |work| {
        Student::new(
            (assignment().into(), Default::default()),
            work,
            None,
            Some(SharedStorage::new(MemoryTexts::default())),
        )
    };
    let mut ada = student(Submission::new("", "Ada"));
    assert_eq!(ada.level(1).unwrap().code, LevelFile::parse(DISK).unwrap().start);
    let code: String = (0..2_000_u32).map(|it| Digest::of(&it.to_be_bytes()).short()).collect();
    ada.give(0, Point::Proof(0), Ok(proof_of_code(&code))).unwrap();
    assert_eq!(ada.level(1).unwrap().code, code);
    let mut elsewhere =
        student(Submission::unpack(&ada.submission.pack_within(4_096).unwrap()).unwrap());
    elsewhere.store(false).unwrap();
    assert_eq!(elsewhere.submission.score, 1);
}
