//! The turns of a game in words.

use super::words::{fault, name};
use ringscope_engine::protocol::{MessageKind, Note};
use ringscope_engine::sim::EventKind;
use ringscope_lab::challenge::Game;
use ringscope_lab::{Hop, Point};
use ringscope_page::text;
use ringscope_page::text::protocol::message_name;

/// Describes the moves of a turn, or of all turns.
pub fn moves(game: &Game, turn: Option<u16>) -> String {
    let made = game.attack().iter().filter(|(at, _)| turn.is_none_or(|it| *at == Point::Turn(it)));
    made.map(|(_, it)| fault(*it, &game.arena.program().clients)).collect::<Vec<_>>().join(". ")
}

/// Describes the steps that begin in the turn at this place, or else its messages.
pub fn events(game: &Game, at: usize) -> String {
    let (program, turn) = (game.arena.program(), &game.turns[at]);
    let steps = turn.steps.iter().map(|at| &program.steps[*at]);
    let mut sentences: Vec<String> =
        steps.map(|step| format!("{}: {}", program.clients[step.client], step.words)).collect();
    // Like messages from one node, or like responses to it, share a sentence.
    let group = |hop: &Hop| (hop.kind, if hop.kind.is_reply() { hop.to } else { hop.from });
    let mut messages = if sentences.is_empty() { turn.messages.clone() } else { Vec::new() };
    messages.sort_by_key(|it| (group(it), *it));
    for like in messages.chunk_by(|a, b| group(a) == group(b)) {
        let [from, to] = [0, 1].map(|end| {
            let ends = like.iter().map(|hop| name([hop.from, hop.to][end], &program.clients));
            let mut names: Vec<String> = ends.collect();
            names.dedup();
            names.join(", ")
        });
        sentences.push(sentence(like[0].kind, &from, &to));
    }
    // This takes no message, and so has no turn of its own.
    let since = game.turns[at.saturating_sub(1)].at..turn.at;
    if game.world().trace().events().iter().filter(|it| since.contains(&it.at)).any(|it| {
        matches!(
            it.kind,
            EventKind::Noted { note: Note::GraceEnded { .. } | Note::Collected { .. }, .. }
        )
    }) {
        sentences.insert(0, text!("Tombstones are removed").to_owned());
    }
    sentences.join(". ")
}

fn sentence(kind: MessageKind, from: &str, to: &str) -> String {
    use MessageKind::{
        Accept, Accepted, Forward, Prepare, Promise, Read, ReadResult, Reply, Request, Write,
        WriteAck,
    };
    match kind {
        Request | Forward => text!("{from} sends the request to {to}", from, to),
        Write | Accept => text!("{from} sends the write to {to}", from, to),
        Read => text!("{from} asks {to} for the item", from, to),
        Prepare => text!("{from} asks {to} for the right to write", from, to),
        WriteAck | Accepted | Promise | ReadResult => {
            text!("{to} awaits the vote of {from}", to, from)
        }
        Reply => text!("{from} replies to {to}", from, to),
        kind => text!("{from} sends “{name}” to {to}", from, name = message_name(kind), to),
    }
}
