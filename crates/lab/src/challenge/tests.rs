//! The challenges that come with the page are what they claim, and mistakes in a file are named.

use std::fs::read_to_string;
use std::rc::Rc;

use super::*;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons/challenges");

fn text(path: &str) -> String {
    read_to_string(format!("{FOLDER}/{path}")).expect(path)
}

/// Returns the challenges of a list, whose titles must be theirs.
fn listed(list: &str) -> Vec<Rc<Challenge>> {
    let read = |line: &str| {
        let [path, title, _] = line.split('\t').collect::<Vec<_>>()[..] else { return None };
        let challenge = Challenge::parse(&text(path)).expect(path);
        assert_eq!(challenge.title, title);
        Some(Rc::new(challenge))
    };
    text(list).lines().filter_map(read).collect()
}

#[test]
fn pars_are_proved_and_fixes_hold_or_fail_as_they_say() {
    for challenge in listed("list.txt") {
        let review = review(&challenge, 10_000).unwrap();
        assert!(review.iter().all(|(is_true, _)| *is_true), "{}: {review:#?}", challenge.title);
        assert!(challenge.solution.len() > 3 || review[0].1.ends_with("no shorter run wins"));
    }
}

#[test]
fn the_runs_of_the_page_break_each_tempting_fix_and_the_player_can_replay_that() {
    for challenge in listed("list.txt") {
        for (at, fix) in challenge.fixes.iter().enumerate().filter(|(_, fix)| !fix.holds) {
            let arena = Arena::new(Rc::clone(&challenge), Some(at)).unwrap();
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
        words.chain([&mut it.title, &mut it.story, &mut it.debriefing]).for_each(String::clear);
        format!("{it:?}")
    };
    let [english, german] = ["list.txt", "de/list.txt"].map(listed);
    assert_eq!(english.len(), german.len());
    for (one, other) in english.iter().zip(&german) {
        assert_eq!(logic(one), logic(other));
        assert!(one.story.split_whitespace().count() <= 60, "{}", one.title);
        assert!(text(&format!("../{}.md", one.lesson.as_ref().unwrap())).starts_with("# "));
    }
}

#[test]
fn moves_against_the_rules_are_left_out() {
    let challenge = Rc::new(Challenge::parse(&text("yesterdays-news.md")).unwrap());
    let arena = Arena::new(Rc::clone(&challenge), None).unwrap();
    let attack = attack_of("2 drop write A C, 2 wipe C, 9 delay ack A Z", &[]).unwrap();
    let game = Game::to_end(&arena, &attack);
    assert_eq!((game.attack().len(), game.is_won), (0, Some(false)));
}

#[test]
fn mistakes_are_named() {
    let eggs = text("missing-eggs.md");
    let complaint = |text: &str| match Challenge::parse(text) {
        Ok(it) => Arena::new(Rc::new(it), None).err().map(|error| error.message),
        Err(mistakes) => Some(mistakes[0].what.clone()),
    };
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
    ] {
        let complaint = complaint(&eggs.replacen(right, wrong, 1)).expect(wrong);
        assert!(complaint.contains(expected), "{wrong}: {complaint}");
    }
}
