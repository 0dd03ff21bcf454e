//! The status of a puzzle: what the last move did, and what to do next.

use super::words::without_value;
use super::{Solving, diagram, tree};
use crate::practice::kinds::replicas;
use ringscope_engine::travel::History;
use ringscope_lab::challenge::puzzle::{Attempt, Clocks, Hashes, Replicas, State};
use ringscope_page::given_ring::RingNames;
use ringscope_page::story::{Status, Tone, sentence};
use ringscope_page::text;

/// `is_played`: whether the replay has ended, so that the score gives no verdict away.
pub fn score(attempt: &Attempt, par: usize, is_played: bool) -> String {
    let name = match (&attempt.state, &attempt.task.score) {
        (State::Hashes(_), _) => text!("Messages"),
        (State::Clocks(_), _) => text!("Checks"),
        (State::Design(_), Some((words, _))) => words,
        _ => text!("Moves"),
    };
    let score = attempt.score().filter(|_| is_played || attempt.task.score.is_none());
    let score = score.map_or("–".to_owned(), |it| it.to_string());
    // The par of a setting would be the answer.
    match attempt.task.score.is_some() && !(is_played && attempt.is_solved()) {
        true => format!("{name}: {score}"),
        false => text!("{name}: {score} · par {par}", name, score, par),
    }
}

/// Returns the words of each goal with its value at the cursor, and whether it holds there.
pub fn goals(attempt: &Attempt, at: &History) -> Vec<(String, bool)> {
    let goals = attempt.task.goals.iter().map(|(words, goal)| {
        let (value, holds) = attempt.judge_at(words, goal, at);
        let value = match value.as_str() {
            "up" => text!("up"),
            "down" => text!("down"),
            "gone" => text!("removed"),
            "nothing" => text!("nothing"),
            other => other,
        };
        match words.contains("{}") {
            true => (words.replace("{}", value), holds),
            false => (text!("{words} (now: {value})", words, value), holds),
        }
    });
    goals.collect()
}

/// Names a move. Empty for the opening of a part of a tree, which belongs to the next move.
pub fn move_words(attempt: &Attempt, made: &str) -> String {
    let (task, (name, rest)) = (&attempt.task, made.split_once(' ').unwrap_or((made, "")));
    let labelled = |label: &str, value: &str| match label.contains("{node}") || value.is_empty() {
        true => label.replace("{node}", value),
        false => format!("{label}: {value}"),
    };
    match &attempt.state {
        State::Design(_) if let Some(control) = task.controls.iter().find(|it| it.name == name) => {
            let value = control.values.iter().find(|it| control.choice(it) == made);
            labelled(&control.label, value.map_or(rest, |it| &it.label))
        }
        State::Design(_) => {
            let action = task.actions.iter().find(|it| it.name == name);
            labelled(action.map_or(name, |it| &it.label), rest)
        }
        State::Replicas(_) => text!("Node {node}", node = name),
        State::Hashes(hashes) => tree::move_words(hashes, name, rest.trim().parse().unwrap_or(1)),
        State::Clocks(_) if name == "check" => text!("Check answer").to_owned(),
        State::Clocks(_) => {
            let words: Vec<&str> = rest.split_whitespace().collect();
            let changes = words.chunk_by(|one, other| one == other).map(|same| match same[0] {
                "sibling" => text!("Sibling").to_owned(),
                node => format!("{node} +{}", same.len()),
            });
            labelled(name, &changes.collect::<Vec<_>>().join(", "))
        }
    }
}

pub fn moves(attempt: &Attempt) -> Vec<String> {
    attempt.moves.iter().map(|it| move_words(attempt, it)).filter(|it| !it.is_empty()).collect()
}

fn last_move(solving: &Solving) -> Option<String> {
    let mut made = moves(&solving.attempt);
    let (number, words) = (made.len(), made.pop()?);
    Some(match solving.shared_moves().len() {
        0 => words,
        count => text!("Move {number} of {count}: {words}", number, count, words),
    })
}

/// The status during a replay. The ring adds what is happening.
pub fn replaying(solving: &Solving) -> Status {
    Status::new(Tone::Plain, last_move(solving).unwrap_or_else(|| text!("Replay").into()), "")
}

pub fn status(solving: &Solving) -> Status {
    let attempt = &solving.attempt;
    if let Some(refusal) = &solving.refusal {
        return Status::new(Tone::Warn, text!("That move is not possible"), refusal);
    }
    if solving.shared.is_some() {
        let title = last_move(solving).unwrap_or_else(|| text!("A shared solution").into());
        return match solving.shared_moves().get(moves(attempt).len()) {
            Some(words) => Status::new(Tone::Plain, title, text!("Next move: {words}", words)),
            None if attempt.is_solved() => {
                Status::new(Tone::Good, title, text!("Can you match or beat that? Play yourself."))
            }
            None => Status::new(Tone::Warn, title, text!("Not solved yet")),
        };
    }
    if attempt.is_solved() {
        let is_par = attempt.score().is_some_and(|it| it <= solving.par());
        let title = match is_par {
            true => text!("Solved in par"),
            false if solving.takes_moves() => text!("Solved. Can you reach par?"),
            false => text!("Solved. Start again to reach par"),
        };
        return Status::new(Tone::Good, title, score(attempt, solving.par(), true));
    }
    match &attempt.state {
        State::Design(_) => design(solving),
        State::Replicas(it) => {
            replicas(attempt, it, attempt.task.item.as_ref().map_or("", |it| &it.1))
        }
        State::Hashes(it) => hashes(it, attempt.moves.last()),
        State::Clocks(it) => clocks(it),
    }
}

fn design(solving: &Solving) -> Status {
    let attempt = &solving.attempt;
    if let Some(control) = solving.unset() {
        let words = control.label.replace("{node}", "…");
        return Status::new(
            Tone::Plain,
            text!("Your move"),
            text!("Click a node, and choose “{words}”.", words),
        );
    }
    let missed = goals(attempt, &attempt.history).into_iter().find(|(_, holds)| !holds);
    if let Some((words, _)) = missed.filter(|_| !attempt.moves.is_empty()) {
        let goal = |words: &str| text!("The goal is “{words}”.", words);
        let detail = match without_value(&words) {
            Some((words, value)) => format!("{} {}", goal(words), sentence(&value)),
            None => goal(&words),
        };
        return Status::new(Tone::Warn, text!("Not solved yet"), detail);
    }
    let (moves, settings) = (solving.moves(), solving.controls_of(false));
    let on_nodes = moves.iter().filter(|it| it.subject.is_some()).count();
    let detail = match on_nodes {
        _ if settings.iter().any(|it| it.0.is_ring) => {
            text!("Click the ring where the token should go.")
        }
        0 if attempt.task.score.is_none() => {
            text!("Choose below the picture. Each choice is a move.")
        }
        0 => text!("Choose below the picture, and watch the result."),
        _ if on_nodes == moves.len() + settings.len() => text!("Click a node."),
        _ => text!("Click a node, or a button below the picture."),
    };
    Status::new(Tone::Plain, text!("Your move"), detail)
}

fn replicas(attempt: &Attempt, replicas: &Replicas, key: &str) -> Status {
    let (found, place) = (&replicas.all[..replicas.found], replicas.found + 1);
    let (tone, detail) = match (replicas.mistake, found.last()) {
        (Some(node), _) => {
            let (world, given) = (attempt.world(), [found, &[node]].concat());
            let position = attempt.task.item_in(world).map(|it| it.position).unwrap_or_default();
            let mistake = replicas::mistake(
                world.preference_lists(),
                &RingNames::default(),
                (key, position),
                &given,
            );
            (Tone::Warn, mistake.map(|it| it.sentence).unwrap_or_default())
        }
        (None, Some(node)) => (Tone::Plain, text!("Yes, {node}. Go on clockwise.", node)),
        (None, None) => (Tone::Plain, text!("Which node has the arc beside {key}?", key)),
    };
    Status::new(tone, text!("Click the node that is replica {place} of {key}", place, key), detail)
}

fn hashes(hashes: &Hashes, last: Option<&String>) -> Status {
    let asked = hashes.asked.last().filter(|_| last.is_some_and(|it| it.starts_with("ask")));
    let title = match asked {
        Some(part) => tree::answer(hashes, *part),
        None => text!("Items to find: {count}", count = hashes.left()),
    };
    let detail = match tree::Part::root(hashes).found() {
        Some(key) => text!("Click {key} to send it to B.", key),
        None => text!("Click a ? to ask B for the hash of the items below it.").to_owned(),
    };
    Status::new(Tone::Plain, title, detail)
}

fn clocks(clocks: &Clocks) -> Status {
    let wrong = |part: usize| {
        (0..clocks.answers.len()).find(|it| clocks.verdict(*it).is_some_and(|it| !it[part]))
    };
    match (wrong(0), wrong(1)) {
        (Some(at), _) => Status::new(
            Tone::Warn,
            text!("The clock of v{number} is wrong", number = at + 1),
            diagram::mistake(clocks, at).unwrap_or_else(|| {
                text!(
                    "Begin with what its writer had read, and count one more write via {node}.",
                    node = clocks.node(at)
                )
            }),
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
