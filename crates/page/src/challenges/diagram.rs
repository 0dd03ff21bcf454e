//! The diagram of a puzzle: rows of cards with buttons, and lines between them.

use crate::session::Choice;
use crate::story::Tone;
use crate::text;
use ringscope_engine::base::NodeId;
use ringscope_lab::challenge::puzzle::{Clocks, Hashes, State};

pub struct Card {
    pub row: usize,
    /// The places of the cards above it to which it has lines.
    pub parents: Vec<usize>,
    pub title: String,
    pub detail: String,
    pub tone: Tone,
    /// Each with its state, if it is a switch.
    pub choices: Vec<(Choice, Option<bool>)>,
}

pub fn cards(state: &State) -> Vec<Card> {
    match state {
        State::Hashes(hashes) => tree(hashes),
        State::Clocks(clocks) => versions(clocks),
        State::Design(_) | State::Replicas(_) => Vec::new(),
    }
}

/// Returns the middle of a card across the diagram, in percent.
pub fn middle(cards: &[Card], at: usize) -> usize {
    let in_row = |some: &[Card]| some.iter().filter(|it| it.row == cards[at].row).count();
    (100 * in_row(&cards[..at]) + 50) / in_row(cards)
}

fn tree(hashes: &Hashes) -> Vec<Card> {
    let parts: Vec<usize> =
        [1].into_iter().chain(hashes.path().flat_map(|it| [2 * it, 2 * it + 1])).collect();
    let card = |&part: &usize| {
        let title = match hashes.items(part) {
            all @ [first, .., last] => format!("{}–{} ({})", first.0, last.0, all.len()),
            one => one[0].0.clone(),
        };
        let [own, other] = hashes.hashes(part).map(|it| it.short()[..4].to_owned());
        let (tone, detail) = match (hashes.sent.contains(&part), hashes.differs(part)) {
            (true, true) => (Tone::Good, text!("✓ repaired").to_owned()),
            (true, false) => (Tone::Bad, text!("B had it already").to_owned()),
            _ if part > 1 && !hashes.asked.contains(&part) => {
                (Tone::Plain, format!("A {own} · B ?"))
            }
            (_, true) => (Tone::Warn, format!("A {own} ≠ B {other}")),
            (_, false) => (Tone::Good, format!("A {own} = B {other}")),
        };
        let choices = hashes.verbs(part).into_iter().map(|verb| {
            let label = match verb {
                "ask" => text!("Ask B"),
                "send" => text!("Send"),
                _ => text!("Open"),
            };
            (Choice::new(&format!("{verb} {part}"), label, true), None)
        });
        let parents = Vec::from_iter(parts.iter().position(|it| *it == part / 2));
        Card {
            row: part.ilog2() as usize,
            parents,
            title,
            detail,
            tone,
            choices: choices.collect(),
        }
    };
    parts.iter().map(card).collect()
}

fn versions(clocks: &Clocks) -> Vec<Card> {
    let mut cards: Vec<Card> = Vec::new();
    for (at, answer) in clocks.answers.iter().enumerate() {
        let (name, parents) = (format!("v{}", at + 1), clocks.parents(at));
        let counters = (0..).map(NodeId).zip(answer.clock).map(|(node, count)| {
            (Choice::new(&format!("{name} {node}"), &format!("{node} {count}"), at > 0), None)
        });
        let mark = (
            Choice::new(&format!("{name} sibling"), text!("Sibling"), true),
            Some(answer.is_sibling),
        );
        let (tone, sign) = match clocks.verdict(at) {
            Some([true, true]) => (Tone::Good, " ✓"),
            Some(_) => (Tone::Bad, " ✗"),
            None => (Tone::Plain, ""),
        };
        let read: Vec<String> = parents.iter().map(|it| format!("v{}", it + 1)).collect();
        cards.push(Card {
            row: parents.iter().map(|it| cards[*it].row + 1).max().unwrap_or(0),
            title: text!("{name} via {node}", name, node = clocks.node(at)) + sign,
            detail: if read.is_empty() {
                String::new()
            } else {
                text!("has read {versions}", versions = read.join(", "))
            },
            choices: counters.chain((at > 0).then_some(mark)).collect(),
            parents,
            tone,
        });
    }
    cards
}
