//! The status of a puzzle: what the last move did, and what to do next.

use super::Solving;
use crate::story::{Status, Tone};
use crate::text;
use ringscope_lab::challenge::puzzle::{Attempt, Clocks, Hashes, Replicas, State};

pub fn score(attempt: &Attempt, par: usize) -> String {
    let name = match (&attempt.state, &attempt.task.score) {
        (State::Hashes(_), _) => text!("Messages"),
        (State::Clocks(_), _) => text!("Checks"),
        (State::Design(_), Some((words, _))) => words,
        _ => text!("Moves"),
    };
    let score = attempt.score().map_or("–".to_owned(), |it| it.to_string());
    // The par of a setting would be the answer.
    match attempt.task.score.is_some() && !attempt.is_solved() {
        true => format!("{name}: {score}"),
        false => text!("{name}: {score} · par {par}", name, score, par),
    }
}

pub fn status(solving: &Solving) -> Status {
    let attempt = &solving.attempt;
    if let Some(refusal) = &solving.refusal {
        return Status::new(Tone::Warn, text!("That move is not possible"), refusal);
    }
    if let Some(shared) = &solving.shared {
        let detail = format!(
            "{}. {}",
            score(shared, solving.par()),
            text!("Can you match or beat that? Play yourself.")
        );
        return Status::new(Tone::Plain, text!("A shared solution"), detail);
    }
    if attempt.is_solved() {
        let is_par = attempt.score().is_some_and(|it| it <= solving.par());
        let title =
            if is_par { text!("Solved in par") } else { text!("Solved. Can you reach par?") };
        return Status::new(Tone::Good, title, solving.score());
    }
    match &attempt.state {
        State::Design(_) => design(attempt),
        State::Replicas(it) => replicas(it, attempt.task.item.as_ref().map_or("", |it| &it.1)),
        State::Hashes(it) => hashes(it),
        State::Clocks(it) => clocks(it),
    }
}

fn design(attempt: &Attempt) -> Status {
    let missed = attempt.goals().find(|(_, holds)| !holds).filter(|_| !attempt.moves.is_empty());
    if let Some((words, _)) = missed {
        return Status::new(Tone::Plain, text!("Not solved yet"), text!("Goal: {words}", words));
    }
    let actions = &attempt.task.actions;
    let detail = match &attempt.task.controls[..] {
        [] if actions.iter().all(|it| it.is_on_node()) => text!("Click a node."),
        [] if actions.iter().any(|it| it.is_on_node()) => {
            text!("Click a node, or a button below the ring.")
        }
        [] => text!("Click a button below the ring."),
        controls if controls.iter().any(|it| it.is_ring) => {
            text!("Click the ring where the token should go.")
        }
        _ => text!("Choose values in the task. The cluster runs with them at once."),
    };
    Status::new(Tone::Plain, text!("Your move"), detail)
}

fn replicas(replicas: &Replicas, key: &str) -> Status {
    let (found, place) = (&replicas.all[..replicas.found], replicas.found + 1);
    let (tone, detail) = match (replicas.mistake, found.last()) {
        (Some(node), _) if found.contains(&node) => {
            (Tone::Warn, text!("{node} has a copy already. Skip its arc.", node))
        }
        (Some(node), _) => {
            (Tone::Warn, text!("Not {node}: the arc of another node comes first.", node))
        }
        (None, Some(node)) => (Tone::Plain, text!("Yes, {node}. Go on clockwise.", node)),
        (None, None) => (Tone::Plain, text!("Which node has the arc beside {key}?", key)),
    };
    Status::new(tone, text!("Click the node that is replica {place} of {key}", place, key), detail)
}

fn hashes(hashes: &Hashes) -> Status {
    Status::new(
        Tone::Plain,
        text!("Items to find: {count}", count = hashes.left()),
        text!("Ask B for the hash of one half. Then open a half that differs."),
    )
}

fn clocks(clocks: &Clocks) -> Status {
    let wrong = |part: usize| {
        (0..clocks.answers.len()).find(|it| clocks.verdict(*it).is_some_and(|it| !it[part]))
    };
    match (wrong(0), wrong(1)) {
        (Some(at), _) => Status::new(
            Tone::Warn,
            text!("The clock of v{number} is wrong", number = at + 1),
            text!(
                "Begin with what its writer had read, and count one more write via {node}.",
                node = clocks.node(at)
            ),
        ),
        (_, Some(at)) => Status::new(
            Tone::Warn,
            text!("Is v{number} a sibling?", number = at + 1),
            text!("A version is replaced if the writer of a later one had seen it."),
        ),
        _ => Status::new(
            Tone::Plain,
            text!("Your move"),
            text!("Click a counter to raise it. Mark the siblings, then check."),
        ),
    }
}
