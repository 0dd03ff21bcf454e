//! The texts of a game.

use super::{Play, Source};
use crate::session::Choice;
use crate::story::{Status, Tone};
use crate::text;
use crate::text::counts::span;
use crate::text::protocol::message_name;
use ringscope_engine::base::Duration;
use ringscope_lab::challenge::{Game, Outcome, StepState, name_of};
use ringscope_lab::{Hop, Move, Point};

/// `clients` has the names of the clients from number 1 on, if they have any.
pub fn message(hop: Hop, clients: &[String]) -> String {
    let [from, to] = [hop.from, hop.to].map(|address| name_of(address, clients));
    text!("{name} from {from} to {to}", name = message_name(hop.kind), from, to)
}

/// A message of the current turn, with the moves that were made on it.
pub(super) fn in_flight(game: &Game, hop: Hop, delay: Duration) -> String {
    let count =
        |made| game.attack().iter().filter(|it| **it == (Point::Turn(game.turn), made)).count();
    let message = message(hop, &game.arena.program().clients);
    match (count(Move::Drop(hop)), count(Move::Delay(hop))) {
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
pub(super) fn verb(made: Move, delay: Duration) -> String {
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
        Move::Wipe(node) => text!("{node} loses its disk", node),
    }
}

/// The result of a client's step.
pub fn step(command: &str, state: &StepState, attempts: usize) -> String {
    let result = match state {
        StepState::Ahead => "",
        StepState::Waiting => text!("waiting …"),
        StepState::Skipped => text!("skipped"),
        StepState::Read(values) if values.is_empty() => text!("no item"),
        StepState::Read(values) if values.len() == 1 => &values[0].1,
        StepState::Read(values) => {
            &values.iter().map(|(name, it)| format!("{name}: {it}")).collect::<Vec<_>>().join("; ")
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

pub fn score(play: &Play) -> String {
    let (moves, par) = (play.game.attack().len(), play.challenge().solution.len());
    match play.source {
        Source::Adversary => text!("Moves: {moves}", moves),
        _ => text!("Moves: {moves} · par {par}", moves, par),
    }
}

pub fn broken_in(moves: usize) -> String {
    match moves {
        1 => text!("Broken in 1 move").to_owned(),
        _ => text!("Broken in {moves} moves", moves),
    }
}

/// The status above the ring.
pub(super) fn status(play: &Play, choices: &[Choice]) -> Status {
    let (game, challenge) = (&play.game, play.challenge());
    let (turn, moves, par) = (game.turn, game.attack().len(), challenge.solution.len());
    let made = game.attack().iter().filter(|(at, _)| *at == Point::Turn(turn));
    let made: Vec<String> = made.map(|(_, it)| fault(*it, &challenge.program.clients)).collect();
    let has = |messages: bool| {
        choices.iter().flat_map(|it| &it.subject).any(|it| it.message().is_some() == messages)
    };
    let (tone, title) = match (game.is_won, play.source) {
        (Some(true), Source::Adversary) => (Tone::Bad, text!("The fix does not hold").to_owned()),
        (Some(true), _) => (Tone::Good, broken_in(moves)),
        (Some(false), _) => (Tone::Warn, text!("Goal not reached").to_owned()),
        (None, Source::Player) if play.is_running => (Tone::Plain, text!("Turn {turn}", turn)),
        (None, Source::Player) => (Tone::Plain, text!("Turn {turn}: your move", turn)),
        (None, Source::Link) => (Tone::Plain, text!("Turn {turn} of a shared solution", turn)),
        (None, Source::Adversary) => {
            (Tone::Plain, text!("Turn {turn} of the attack on your fix", turn))
        }
    };
    let detail = match (game.is_won, play.source) {
        (Some(_), Source::Adversary) => text!("Step back through this run, or choose another fix."),
        (Some(_), Source::Link) => text!("Can you match or beat that? Play yourself."),
        (Some(true), _) if moves > par => {
            &text!("Par is {par}. Start again for the second star.", par)
        }
        (Some(true), _) => text!("That is par: no shorter solution is known."),
        (Some(false), _) => text!("Undo or start again: both are free."),
        _ if !made.is_empty() => &made.join(". "),
        (_, source) if play.is_running || source != Source::Player => "",
        _ if has(true) && has(false) => {
            text!("Click a message or a node, or deliver the messages.")
        }
        _ if has(true) => text!("Click a message to disturb it, or deliver the messages."),
        _ if has(false) => text!("Click a node, or deliver the messages."),
        _ => text!("No move is left. Deliver the messages, or undo."),
    };
    Status::new(tone, title, detail)
}
