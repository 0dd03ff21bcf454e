//! The challenges that come with the page are what they claim, and mistakes in a file are named.

#[path = "../../../../xtask/src/page/translation.rs"]
mod translation;

use std::path::Path;
use std::rc::Rc;

use super::puzzle::{Attempt, Kind, Puzzle};
use super::*;
use crate::sweep::Sweep;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons/challenges");

fn text(path: &str) -> String {
    translation::read_whole(&Path::new(FOLDER).join(path)).expect(path)
}

/// Returns the challenges in a folder, by their names. The English ones are in the folder "".
fn listed(folder: &str) -> Vec<File> {
    let files = std::fs::read_dir(Path::new(FOLDER).join(folder)).unwrap();
    let mut names: Vec<_> =
        files.map(|it| it.unwrap().file_name().into_string().unwrap()).collect();
    names.retain(|name| name.ends_with(".md"));
    names.sort();
    names
        .iter()
        .map(|name| File::parse(&text(&format!("./{folder}/{name}"))).expect(name))
        .collect()
}

fn games(folder: &str) -> Vec<Rc<Challenge>> {
    let game = |file| if let File::Game(it) = file { Some(it) } else { None };
    listed(folder).into_iter().filter_map(game).collect()
}

fn puzzles(folder: &str) -> Vec<Rc<Puzzle>> {
    let puzzle = |file| if let File::Puzzle(it) = file { Some(it) } else { None };
    listed(folder).into_iter().filter_map(puzzle).collect()
}

fn game(path: &str) -> Rc<Challenge> {
    let Ok(File::Game(it)) = File::parse(&text(path)) else { panic!("{path} is no game") };
    it
}

/// Returns the first mistake of a file, or its first claim that is wrong.
fn complaint(text: &str) -> Option<String> {
    match File::parse(text) {
        Ok(file) => review(file, 200).find(|it| !it.0).map(|it| it.1),
        Err(mistakes) => Some(mistakes[0].what.clone()),
    }
}

#[test]
#[ignore = "in the step native-long"]
fn pars_are_proved_and_fixes_hold_or_fail_as_they_say() {
    for challenge in games("") {
        let claims: Vec<Claim> = review(File::Game(Rc::clone(&challenge)), 10_000).collect();
        assert!(claims.iter().all(|it| it.0), "{}: {claims:#?}", challenge.texts.title);
        assert!(claims[0].1.ends_with("no shorter run wins"), "{}", challenge.texts.title);
    }
}

#[test]
fn each_task_has_a_right_answer_that_none_beats_and_a_wrong_one() {
    for puzzle in Sweep::Small.sample(puzzles("")) {
        for task in &puzzle.tasks {
            let (is_true, words) = task.review().unwrap();
            assert!(is_true && !task.wrong.is_empty(), "{}: {words}", puzzle.texts.title);
            assert!(task.kind != Kind::Design || words.ends_with("no answer is better"), "{words}");
        }
    }
}

#[test]
fn a_remembered_path_through_the_hashes_saves_no_message() {
    let Ok(File::Puzzle(puzzle)) = File::parse(&text("twenty-questions.md")) else { panic!() };
    for moves in ["open 3", "send 105", "ask 105", "ask 2, open 2", "ask 0", "ask 1"] {
        assert!(Attempt::new(&puzzle.tasks[0], moves).is_err(), "{moves}");
    }
}

#[test]
fn a_players_own_settings_must_be_safe_available_and_fast() {
    let challenge = game("yesterdays-news.md");
    let own = |settings: &str| Remedy::Settings(settings.to_owned());
    let verdict = |it| {
        Defence::new(Arena::new(Rc::clone(&challenge), Some(&own(it))).unwrap(), 500).verdict()
    };
    assert!(matches!(verdict("w=2"), Verdict::Broken(_)));
    assert_eq!(verdict("r=3"), Verdict::Unavailable);
    assert!(matches!(verdict("r=2 w=2 timestamps=quorum"), Verdict::Slow(_)));
    assert_eq!(verdict("r=2 w=2 repair=off"), Verdict::Survived);
    assert!(challenge.listed(&own("r=2 w=2 repair=off")).is_none());
    assert!(challenge.listed(&own("n=3 w=2 r=2")).unwrap().holds);
}

#[test]
fn the_runs_of_the_page_break_each_tempting_fix_and_the_player_can_replay_that() {
    for challenge in games("") {
        for (at, fix) in challenge.fixes.iter().enumerate().filter(|(_, fix)| !fix.holds) {
            let arena = Arena::new(Rc::clone(&challenge), Some(&Remedy::Listed(at))).unwrap();
            match Defence::new(arena.clone(), 2_000).verdict() {
                Verdict::Broken(attack) => {
                    let clients = &arena.program().clients;
                    let again = attack_of(&notation(&attack, clients), clients).unwrap();
                    assert_eq!(Game::to_end(&arena, &again).is_won, Some(true), "{}", fix.label);
                }
                verdict => assert_eq!(verdict, Verdict::Unavailable, "{}", fix.label),
            }
        }
    }
}

#[test]
fn a_translation_differs_only_in_its_words() {
    let logic = |challenge: &Rc<Challenge>| {
        let mut it = Challenge::clone(challenge);
        let programs =
            it.fixes.iter_mut().flat_map(|fix| &mut fix.program).chain([&mut it.program]);
        programs.flat_map(|program| &mut program.steps).for_each(|step| step.words.clear());
        let fixes = it.fixes.iter_mut().flat_map(|fix| [&mut fix.label, &mut fix.why]);
        let words = it.goals.iter_mut().map(|goal| &mut goal.0).chain(&mut it.tips).chain(fixes);
        words.for_each(String::clear);
        it.texts = Texts::default();
        format!("{it:?}")
    };
    let tasks = |puzzle: &Rc<Puzzle>| {
        let tasks = puzzle.tasks.iter().map(|task| {
            let solved = Attempt::new(task, &task.solution).unwrap();
            (solved.is_solved(), solved.score(), solved.world().state_digest(), task.tips.len())
        });
        format!("{:?}", tasks.collect::<Vec<_>>())
    };
    let [english, german]: [Vec<String>; 2] = ["", "de"]
        .map(|it| games(it).iter().map(logic).chain(puzzles(it).iter().map(tasks)).collect());
    assert_eq!(english, german);
}

#[test]
fn each_challenge_has_a_short_story_and_a_lesson() {
    for file in listed("") {
        let Texts { title, story, lesson, .. } = file.texts();
        assert!(story.split_whitespace().count() <= 60, "{title}");
        assert!(text(&format!("../{}.md", lesson.as_ref().unwrap())).starts_with("# "));
    }
}

#[test]
fn each_puzzle_explains_the_answer_to_its_first_task() {
    for puzzle in [puzzles(""), puzzles("de")].concat() {
        assert!(!puzzle.tasks[0].because.is_empty(), "{}", puzzle.texts.title);
    }
}

#[test]
fn moves_against_the_rules_are_left_out() {
    let arena = Arena::new(game("yesterdays-news.md"), None).unwrap();
    let attack = attack_of("2 drop write A C, 2 wipe C, 9 delay ack A Z", &[]).unwrap();
    let game = Game::to_end(&arena, &attack);
    assert_eq!((game.attack().len(), game.is_won), (0, Some(false)));
}

#[test]
fn mistakes_are_named() {
    let eggs = text("missing-eggs.md");
    let from_windows =
        format!("\u{feff}{}", eggs.replace('\n', "\r\n").replace("moves:", "Moves:"));
    assert_eq!(complaint(&from_windows), None);
    for (right, wrong, expected) in [
        ("```tips", "```hints", "unknown block"),
        ("moves: delay", "moves: flood", "choose among"),
        ("wait: 20ms", "wait: 2h", "up to 60s"),
        ("wait: 20ms", "after: lunch", "no step above"),
        ("=> eggs is ok", "=> ham is ok", "needs a step \"ham\""),
        ("=> eggs is ok", "=> eggs", "not a condition"),
        ("nodes=3", "nodes=50", "up to 12 nodes"),
        ("gossip=off", "gossip=10ms", "too frequent"),
        ("table Carts id", "workload", "a setup can have"),
        ("get Carts c1 via=A", "crash A", "one request"),
        ("wait: 20ms", "and: get Carts c2", "joins writes"),
        ("get Carts c1 via=A", "scan Carts filter='id = 1'", "no filter="),
    ] {
        let complaint = complaint(&eggs.replacen(right, wrong, 1)).expect(wrong);
        assert!(complaint.contains(expected), "{wrong}: {complaint}");
    }
}

#[test]
fn mistakes_in_a_puzzle_are_named() {
    let even = text("even-it-out.md");
    for (right, wrong, expected) in [
        ("```task", "```tips", "begin with a block"),
        ("view: movement", "find: replicas", "needs an item"),
        ("view: movement", "find: clocks", "2 to 8 writes"),
        ("| 2 |", "| 4 |", "last words differ"),
        ("at most 25", "at most 25%", "whole number"),
        ("at most 25", "at most 50", "without a move"),
        ("=> share", "=> shares", "(highest: –%)"),
        ("vnodes 32", "vnodes 64", "better answer: vnodes 32"),
        ("vnodes 32", "vnodes 33", "not a possible move"),
        ("wrong: vnodes 8", "wrong: vnodes 64", "a wrong answer wins"),
        ("\nadd\n", "\nworkload rate=1000\nrun 1h\n", "run 1h: "),
    ] {
        let complaint = complaint(&even.replacen(right, wrong, 1)).expect(wrong);
        assert!(complaint.contains(expected), "{wrong}: {complaint}");
    }
}
