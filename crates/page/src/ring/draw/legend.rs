//! The pictures of the legend. Each is drawn by the function that draws it on the ring.

use super::boxes;
use crate::drawing::element::Element;
use crate::drawing::geometry::{CENTRE, Rect};
use crate::ring::boxes::Label;
use crate::ring::marks::Mark;
use crate::ring::rows::{Kind, Row};
use crate::ring::shapes::Shape;
use crate::story::Tone;
use crate::text;
use ringscope_engine::protocol::MessageKind;

/// A picture, the area that it takes, and its meaning.
pub struct Key {
    pub element: Element,
    pub area: Rect,
    pub words: &'static str,
}

/// The cards inside the box of a node.
pub fn cards() -> Vec<Key> {
    let version =
        |kind, tone, tag: &str, text: &str| Row { tag: tag.into(), ..Row::new(kind, tone, text) };
    let cards = [
        (
            version(Kind::Version, Tone::Good, "v2", "12"),
            text!("the newest version of the selected item"),
        ),
        (
            version(Kind::Version, Tone::Warn, "v1", "7"),
            text!("an older version, so the replica is stale"),
        ),
        (
            version(Kind::Version, Tone::Good, "r1", "12"),
            text!("the first version after a restore"),
        ),
        (version(Kind::Tombstone, Tone::Good, "v3", "SEA"), text!("a tombstone")),
    ];
    cards.into_iter().map(of_row).collect()
}

/// The badges inside the box of a node.
pub fn badges() -> Vec<Key> {
    let badges = [
        (Kind::TimeToLive, "30 s", text!("time until the item expires")),
        (Kind::Lock, "→ 70", text!("locked by a transaction, with the value after its commit")),
        (Kind::Suspected, text!("suspected"), text!("other nodes take it to be down")),
        (Kind::Hints, "B", text!("hints stored for other nodes")),
        (Kind::Paused, text!("paused"), text!("paused: messages wait until it resumes")),
        (Kind::Disk, text!("disk lost"), text!("disk lost or rebuilding")),
        (Kind::Clock, "+5 s", text!("clock error")),
        (Kind::Slow, "+20 ms", text!("slowed down: added delay")),
    ];
    badges
        .into_iter()
        .map(|(kind, text, words)| of_row((Row::new(kind, Tone::Plain, text), words)))
        .collect()
}

fn of_row((row, words): (Row, &'static str)) -> Key {
    let label = Label::of(vec![row]);
    Key { element: boxes::label(&label), area: label.rect, words }
}

pub fn vote(mark: Mark) -> Key {
    Key {
        element: boxes::vote(mark, CENTRE),
        area: Rect::at(CENTRE).grown(9.0),
        words: mark.words(),
    }
}

pub fn votes() -> Vec<Key> {
    Mark::ALL.into_iter().map(vote).collect()
}

/// The shapes of messages without a label. `is_elastic`: whether ownership has changed, or is changing.
pub fn messages(is_elastic: bool) -> Vec<Key> {
    use MessageKind::{
        Gossip, Handoff, Prepare, Promise, Read, ReadResult, Repair, Reply, Request, StreamPart,
        SyncRoots, Topology, Write, WriteAck,
    };
    let usual = [
        (Request, text!("request from the client, also when forwarded")),
        (Reply, text!("response to the client")),
        (Write, text!("write")),
        (WriteAck, text!("acknowledgement: the write is durable")),
        (Read, text!("read")),
        (ReadResult, text!("read response")),
        (Handoff, text!("hint: sent to a fallback node or the replica")),
        (Repair, text!("read repair")),
        (SyncRoots, text!("anti-entropy: Merkle trees and versions")),
        (Prepare, text!("consensus request: prepare or accept")),
        (Promise, text!("consensus response: promise or accepted")),
        (Gossip, text!("gossip: node heartbeats")),
    ];
    let elastic = [
        (StreamPart, text!("data transfer to a new replica")),
        (Topology, text!("ring update: new token assignment")),
    ];
    let kinds = usual.into_iter().chain(elastic.into_iter().filter(|_| is_elastic));
    let key = |shape: Shape, is_hollow: bool, words| {
        let colour = if shape == Shape::Cross { "bad" } else { "text" };
        let outline =
            Element::area(&shape.outline(CENTRE, 6.0), if is_hollow { "surface" } else { colour });
        Key {
            element: outline.stroke(colour, 2.0).rounded(),
            area: Rect::at(CENTRE).grown(8.0),
            words,
        }
    };
    let refused = key(Shape::Cross, true, text!("connection refused, or message lost"));
    kinds
        .map(|(kind, words)| key(Shape::of_kind(kind), kind.is_reply(), words))
        .chain([refused])
        .collect()
}
