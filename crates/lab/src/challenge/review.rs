//! Checks what the file of a challenge claims: its par, and which fixes hold.

use std::rc::Rc;

use super::{Arena, Challenge, Defence, File, Game, Remedy, Verdict, notation};
use crate::adversary::{Exhaustive, Rules};
use ringscope_engine::base::Result;

/// The proof of a par gets this many times the runs of a fix.
const PROOF: u64 = 15;

/// Whether a claim is true, and a sentence about it.
pub type Claim = (bool, String);

/// Checks one claim after the other.
pub type Review = Box<dyn Iterator<Item = Claim>>;

/// Reviews a file, with this many runs against each fix.
pub fn review(file: File, runs: u64) -> Review {
    let or_error = |claim: Result<Claim>| claim.unwrap_or_else(|error| (false, error.message));
    match file {
        File::Game(it) => Box::new((0..=it.fixes.len()).map(move |at| {
            or_error(match at.checked_sub(1) {
                None => Arena::new(Rc::clone(&it), None).map(|arena| par(&arena, runs)),
                Some(at) => fix(&it, at, runs),
            })
        })),
        File::Puzzle(it) => Box::new((0..it.tasks.len()).map(move |at| {
            let (is_true, words) = or_error(it.tasks[at].review());
            (is_true, format!("task {}: {words}", at + 1))
        })),
    }
}

fn fix(challenge: &Rc<Challenge>, at: usize, runs: u64) -> Result<Claim> {
    let arena = Arena::new(Rc::clone(challenge), Some(&Remedy::Listed(at)))?;
    let (fix, verdict) = (&challenge.fixes[at], Defence::new(arena, runs).verdict());
    let result = match &verdict {
        Verdict::Survived => format!("survived {runs} runs"),
        Verdict::Unavailable => "requests fail".to_owned(),
        Verdict::Slow(span) => format!("a request takes {span}"),
        Verdict::Broken(attack) if attack.is_empty() => "broken without a move".to_owned(),
        Verdict::Broken(it) => format!("broken by {}", notation(it, &challenge.program.clients)),
    };
    Ok((fix.holds == (verdict == Verdict::Survived), format!("{}: {result}", fix.label)))
}

/// Checks the solution, and searches for a shorter one, or for any if it does not win.
fn par(arena: &Arena, runs: u64) -> Claim {
    let Challenge { solution, rules, program, .. } = &*arena.challenge;
    let wins = Game::to_end(arena, solution).is_won == Some(true);
    let moves = if wins { (solution.len() as u8).saturating_sub(1) } else { rules.moves };
    let mut all =
        Exhaustive::new(arena.clone(), Rules { moves, ..rules.clone() }, (PROOF * runs) as usize);
    let mut found = all.by_ref().flatten().next().map(|run| run.attack);
    if !wins
        && found.is_none()
        && let Verdict::Broken(it) = Defence::new(arena.clone(), runs).verdict()
    {
        found = Some(it);
    }
    let par = solution.len();
    match (wins, found.map(|attack| notation(&attack, &program.clients))) {
        (_, Some(moves)) if moves.is_empty() => {
            (false, "the goal is reached without a move".into())
        }
        (true, Some(moves)) => (false, format!("there is a shorter solution: {moves}")),
        (false, Some(moves)) => {
            (false, format!("the solution does not win, but this does: {moves}"))
        }
        (false, None) => (false, "the solution does not win, and none was found".into()),
        (true, None) if all.moves() == moves => (true, format!("par {par}: no shorter run wins")),
        (true, None) => (true, format!("par {par}: the best known")),
    }
}
