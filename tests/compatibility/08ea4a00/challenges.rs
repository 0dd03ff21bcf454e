//! The challenges of commit 08ea4a00, with their solutions and their attacks on fixes.
//!
//! Links and submissions name a move by its turn and its message, and a fix by its place. So a protocol
//! that gains a turn would cost students their stars. The moves are played in the file of that commit,
//! which assignments can contain, and in today's challenge of the same name.

use std::fs;
use std::rc::Rc;

use ringscope::lab::adversary::Attack;
use ringscope::lab::challenge::puzzle::{Attempt, Puzzle};
use ringscope::lab::challenge::{Arena, Challenge, File, Game, Remedy, attack_of, notation};

use super::{kept, read};

const FOLDER: &str = "08ea4a00/challenges";

fn assert_moves_win(old: &Challenge, played: &Rc<Challenge>, path: &str) {
    let assert_wins = |attack: &Attack, remedy: Option<Remedy>| {
        let moves = notation(attack, &old.program.clients);
        let attack = attack_of(&moves, &played.program.clients).expect(path);
        let arena = Arena::new(Rc::clone(played), remedy.as_ref()).expect(path);
        let game = Game::to_end(&arena, &attack);
        // A game leaves out the moves that it does not offer.
        assert_eq!((game.is_won, game.attack()), (Some(true), &attack), "{path}: {moves}");
    };
    assert_wins(&old.solution, None);
    assert_eq!(played.solution.len(), old.solution.len(), "the par of {path}");
    for (place, fix) in old.fixes.iter().enumerate() {
        let same = &played.fixes[place];
        assert_eq!((&same.settings, same.holds), (&fix.settings, fix.holds), "{path}");
        if !fix.attack.is_empty() {
            assert_wins(&fix.attack, Some(Remedy::Listed(place)));
        }
    }
}

fn assert_answers_solve(old: &Puzzle, played: &Puzzle, path: &str) {
    assert_eq!(played.tasks.len(), old.tasks.len(), "{path}");
    for (old, task) in old.tasks.iter().zip(&played.tasks) {
        let attempt = |moves: &str| Attempt::new(task, moves).expect(path);
        let solved = attempt(&old.solution);
        assert!(solved.is_solved(), "{path}: {}", old.solution);
        assert_eq!(solved.score(), attempt(&task.solution).score(), "the par of {path}");
        for moves in &old.wrong {
            assert!(!attempt(moves).is_solved(), "{path}: {moves}");
        }
    }
}

#[test]
fn each_solution_and_each_attack_still_wins() {
    let files = fs::read_dir(kept(FOLDER)).expect("it is there");
    let names: Vec<_> = files.map(|file| file.expect("a file").file_name()).collect();
    assert_eq!(names.len(), 35);
    let parse = |path: &str| File::parse(&read(path)).expect(path);
    for name in names {
        let paths =
            [FOLDER, "../../lessons/challenges"].map(|it| format!("{it}/{}", name.display()));
        let old = parse(&paths[0]);
        for path in &paths {
            match (&old, &parse(path)) {
                (File::Game(old), File::Game(played)) => assert_moves_win(old, played, path),
                (File::Puzzle(old), File::Puzzle(played)) => {
                    assert_answers_solve(old, played, path)
                }
                _ => panic!("{path} is now another kind of challenge"),
            }
        }
    }
}
