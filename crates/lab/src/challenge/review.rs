//! Checks what the file of a challenge claims: its par, and which fixes hold.

use std::rc::Rc;

use super::{Arena, Challenge, Defence, Game, Verdict, notation};
use crate::adversary::{Exhaustive, Rules};
use ringscope_engine::base::Result;

/// The number of runs for the proof of a par.
const PROOF_RUNS: usize = 300_000;

/// A sentence about each claim, and whether the claim is true.
pub type Review = Vec<(bool, String)>;

/// Reviews a challenge, with this many runs against each fix.
///
/// # Errors
/// If one of its commands is impossible.
pub fn review(challenge: &Rc<Challenge>, runs: u64) -> Result<Review> {
    let mut review = vec![par(&Arena::new(Rc::clone(challenge), None)?, runs)];
    for (at, fix) in challenge.fixes.iter().enumerate() {
        let arena = Arena::new(Rc::clone(challenge), Some(at))?;
        let verdict = Defence::new(arena.clone(), runs).verdict();
        let result = match &verdict {
            Verdict::Survived => format!("survived {runs} runs"),
            Verdict::Unavailable => "requests fail".to_owned(),
            Verdict::Broken(attack) if attack.is_empty() => "broken without a move".to_owned(),
            Verdict::Broken(it) => format!("broken by {}", notation(it, &arena.program().clients)),
        };
        review.push((
            fix.holds == (verdict == Verdict::Survived),
            format!("{}: {result}", fix.label),
        ));
    }
    Ok(review)
}

/// Checks the solution, and searches for a shorter one, or for any if it does not win.
fn par(arena: &Arena, runs: u64) -> (bool, String) {
    let Challenge { solution, rules, program, .. } = &*arena.challenge;
    let wins = Game::to_end(arena, solution).is_won == Some(true);
    let moves = if wins { (solution.len() as u8).saturating_sub(1) } else { rules.moves };
    let mut all = Exhaustive::new(arena.clone(), Rules { moves, ..rules.clone() }, PROOF_RUNS);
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
