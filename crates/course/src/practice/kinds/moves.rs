//! `moves`: the node that receives each key when a node joins or leaves.

use serde_json::{Map, Value, json};

use super::on_ring::{
    self, KEYS, Key, LIMIT, MOST_NODES, MOST_TOKENS, N, OnRing, POSITIONS, Shape, TOKENS,
};
use super::replicas::marks;
use crate::practice::dice::Dice;
use crate::practice::exercise::{Problem, Rules, Shown};
use crate::practice::line::{check_count, checked_name, whole};
use crate::practice::{Choice, Diagnosis, Field, Hotspot, Line, Mistake, Part, Reply, Step};
use ringscope_engine::base::{Error, NodeId, Result, joined, quoted};
use ringscope_engine::ring::{PreferenceLists, Ring, Vnode, Zone};
use ringscope_page::drawing::picture::{Facts, Ink, Sheet};
use ringscope_page::given_ring::{RingNames, is_word_for_node};
use ringscope_page::text::counts;
use ringscope_page::{later, text};

pub(in crate::practice) static RULES: Rules = Rules {
    fields: &[
        POSITIONS,
        TOKENS,
        N,
        KEYS,
        Field::new("change", later!("Change, such as: remove B, or: add E at=55"), "remove B"),
    ],
    rule: later!(
        "Find a key's replicas clockwise, before and after the change. Only a node that is new among them receives the key."
    ),
    limit: LIMIT,
    draw,
    read,
};

struct Change {
    node: NodeId,
    /// The positions of a node that joins. Empty if the node leaves.
    at: Vec<u32>,
    names: RingNames,
    after: PreferenceLists,
}

struct Moves {
    on: OnRing,
    keys: Vec<Key>,
    change: Change,
}

fn draw(line: &mut Line, dice: &mut Dice) -> Result<()> {
    let shape = Shape {
        nodes: dice.by_level([[3, 4], [4, 5], [4, 4]]),
        doubles: if dice.level == 3 { 2 } else { 0 },
        n: dice.by_level([[1, 1], [2, 2], [2, 3]]),
        is_round: dice.level == 1,
    };
    on_ring::fill_ring(line, dice, shape)?;
    let on = OnRing::read(line)?;
    let (count, token) = (on.positions.count(), dice.below(on.ring().vnodes().len()));
    let change = if dice.says_yes() && on.nodes.count() > on.lists.n() {
        format!("remove {}", on.names().node(on.ring().vnodes()[token].node))
    } else {
        let [from, to] = <[_; 2]>::from(on.ring().range(token)).map(|it| on.positions.of(it));
        let (at, mut names) = (
            (from + (to + count - from) % count * dice.between(4, 7) as u32 / 10) % count,
            on.names().clone(),
        );
        if on.ring().vnodes().len() == count as usize {
            return Err(Error::invalid(text!("Each position has a token, so no node can join")));
        }
        let node = names.add(on.nodes.name_at(at).as_deref(), at);
        format!("add {} at={at}", names.node(node))
    };
    line.fill("change", change);
    let (change, count) = (Change::read(line, &on)?, dice.by_level([[3, 3], [4, 4], [5, 5]]));
    on_ring::fill_keys(line, "keys", dice, count, &change.at)
}

fn read(line: &Line) -> Result<Box<dyn Problem>> {
    let on = OnRing::read(line)?;
    Ok(Box::new(Moves { keys: on.keys(line.get("keys"))?, change: Change::read(line, &on)?, on }))
}

/// Parts the words after `add` into the new node's name, if it has one, and its positions.
fn name_and_positions<'a>(words: &'a [&'a str]) -> Result<(Option<String>, &'a [&'a str])> {
    let is_number = |word: &str| word.parse::<u32>().is_ok();
    Ok(match words {
        ["at", at @ ..] | at @ ([] | [_]) => (None, at),
        [name, number, "at", at @ ..] if is_number(number) => {
            (Some(format!("{} {number}", checked_name(name)?)), at)
        }
        [node, rest @ ..] if is_word_for_node(node) => return name_and_positions(rest),
        [name, "at", at @ ..] | [name, at @ ..] => (Some(checked_name(name)?.to_owned()), at),
    })
}

impl Change {
    /// Reads `remove B`, `add E at=55`, `add E at 55,70`, `add at=55` or `add node 55`.
    fn read(line: &Line, on: &OnRing) -> Result<Self> {
        let text = line.get("change");
        let words =
            Vec::from_iter(text.split([' ', ',', '=', ':', '@']).filter(|it| !it.is_empty()));
        let (mut names, mut vnodes) = (on.names().clone(), on.ring().vnodes().to_vec());
        let (node, at) = match &words[..] {
            [verb, name @ ..] if verb.eq_ignore_ascii_case("remove") && !name.is_empty() => {
                (on.nodes.find(&name.join(" "))?, Vec::new())
            }
            [verb, rest @ ..] if verb.eq_ignore_ascii_case("add") => {
                let (name, at) = name_and_positions(rest)?;
                let position =
                    |word: &&str| whole(text!("Position"), word, 0..=on.positions.count() - 1);
                let at = at.iter().map(position).collect::<Result<Vec<u32>>>()?;
                let first = *at.first().ok_or_else(|| line.unreadable("change", text))?;
                let name = name.or_else(|| on.nodes.name_at(first));
                if let Some(name) = name.as_ref().filter(|it| names.find(it).is_some()) {
                    return Err(Error::invalid(text!("{name} is on the ring already", name)));
                }
                (names.add(name.as_deref(), first), at)
            }
            _ => return Err(line.unreadable("change", text)),
        };
        vnodes.retain(|it| it.node != node);
        for position in &at {
            let token = on.positions.wrapping_token(*position);
            if vnodes.iter().any(|it| it.token == token) {
                return Err(Error::invalid(text!(
                    "The position {position} has a token already",
                    position
                )));
            }
            vnodes.push(Vnode { token, node });
        }
        let ring = Ring::new(vnodes, vec![Zone(0); on.nodes.count() + usize::from(!at.is_empty())]);
        check_count(ring.node_count(), 2..=MOST_NODES, text!("nodes"))?;
        check_count(ring.vnodes().len(), 1..=MOST_TOKENS, text!("tokens"))?;
        if ring.members().len() < on.lists.n() {
            return Err(Error::invalid(text!(
                "After the change, fewer nodes than replicas would be left"
            )));
        }
        Ok(Self { node, at, names, after: PreferenceLists::new(ring, on.lists.n()) })
    }

    fn is_join(&self) -> bool {
        !self.at.is_empty()
    }
}

impl Moves {
    /// Returns the replica that a key loses, and the one that it gets.
    fn swap(&self, key: &Key) -> Option<[NodeId; 2]> {
        let (before, after) = (self.on.lists.at(key.token), self.change.after.at(key.token));
        Some([
            *before.iter().find(|it| !after.contains(it))?,
            *after.iter().find(|it| !before.contains(it))?,
        ])
    }

    fn members(&self) -> &[NodeId] {
        self.change.after.members()
    }
}

impl Problem for Moves {
    fn suits(&self, dice: &Dice) -> bool {
        let moved = Vec::from_iter(self.keys.iter().filter(|it| self.swap(it).is_some()));
        let keeps_first =
            |key: &&Key| self.on.lists.at(key.token)[0] == self.change.after.at(key.token)[0];
        (1..self.keys.len()).contains(&moved.len())
            && (dice.level == 1 || moved.len() > 1 && moved.iter().any(keeps_first))
    }

    fn question(&self) -> String {
        let Change { node, at, names, .. } = &self.change;
        let (node, at) =
            (names.node(*node), counts::list(&Vec::from_iter(at.iter().map(u32::to_string))));
        let change = if at.is_empty() {
            text!("{node} leaves.", node)
        } else {
            text!("{node} joins at {at}.", node, at)
        };
        format!(
            "{} {change} {}",
            self.on.introduction(),
            text!("Which node receives a copy of each key, if any does?")
        )
    }

    fn facts(&self) -> Facts {
        self.on.facts(&self.keys)
    }

    fn parts(&self) -> Vec<Part> {
        let part = |key: &Key| {
            let choice = Choice {
                options: self.change.names.nodes(self.members()),
                count: Some(1),
                none: Some(text!("none")),
            };
            let right =
                self.swap(key).and_then(|[_, new]| self.members().iter().position(|it| *it == new));
            Part::of_choice(key.label(), choice, Vec::from_iter(right))
        };
        self.keys.iter().map(part).collect()
    }

    fn answer(&self) -> Value {
        let receives = |key: &Key| {
            json!(Vec::from_iter(self.swap(key).map(|it| self.change.names.node(it[1]))))
        };
        json!({ "receives": Map::from_iter(self.keys.iter().map(|it| (it.name.clone(), receives(it)))) })
    }

    fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis> {
        let (key, Change { node: changed, names, after, .. }) = (&self.keys[part], &self.change);
        let (before, after, changing) =
            (self.on.lists.at(key.token), after.at(key.token), names.node(*changed));
        let (name, chosen) = (&key.name, reply.chosen().first().map(|it| self.members()[*it]));
        Some(match (chosen, self.swap(key)) {
            (Some(node), _) if before.contains(&node) => Mistake::NodeTwice.with(text!(
                "{node} has a copy of {name} already, so it receives none.",
                node = names.node(node),
                name
            )),
            (Some(_), None) if !self.change.is_join() => Mistake::NeedlessMove.with(text!(
                "{changing} had no copy of {name}, so that key stays where it is.",
                changing,
                name
            )),
            (Some(node), _) if node == self.on.lists.ring().walk(key.token).last()?.node => {
                Mistake::CounterClockwise.with(text!(
                    "{node} comes before {key}: you went counter-clockwise.",
                    node = names.node(node),
                    key = name
                ))
            }
            (Some(node), _) => Mistake::WrongNode.with(text!(
                "Clockwise from {name}, the search ends before it comes to {node}.",
                name,
                node = names.node(node)
            )),
            (None, _) => {
                let list = if self.change.is_join() { after } else { before };
                let place = list.iter().position(|it| it == changed)? + 1;
                match self.change.is_join() {
                    true => Mistake::MissedMove.with(text!(
                        "{changing} becomes replica {place} of the key {name}, so it needs a copy.",
                        changing,
                        place,
                        name
                    )),
                    false => Mistake::MissedMove.with(text!(
                        "{changing} was replica {place} of the key {name}, so another node must take its place.",
                        changing,
                        place,
                        name
                    )),
                }
            }
        })
    }

    fn solution(&self) -> Vec<Step> {
        let names = &self.change.names;
        let steps = |(part, key): (usize, &Key)| {
            let (position, [before, after]) = (
                key.position,
                [&self.on.lists, &self.change.after].map(|it| names.all(it.at(key.token))),
            );
            let last = match self.swap(key).map(|it| it.map(|it| names.node(it))) {
                Some([old, new]) => text!(
                    "After the change, it is on {after}. So {new} receives it, in the place of {old}.",
                    after,
                    new,
                    old
                ),
                None => {
                    text!("After the change, it is still on {after}. No node receives it.", after)
                }
            };
            Step::all(
                part,
                &key.title(),
                vec![
                    text!(
                        "Before the change, the search from {position} puts it on {before}.",
                        position,
                        before
                    ),
                    last,
                ],
            )
        };
        self.keys.iter().enumerate().flat_map(steps).collect()
    }

    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
        let (mut textbook, Change { node, names, after, .. }) =
            (self.on.textbook(&self.keys, shown), &self.change);
        let is_before = shown.step.is_some_and(|it| it.stage == 0);
        let tokens_in = |ring: &Ring| {
            Vec::from_iter(ring.vnodes().iter().copied().filter(|it| it.node == *node))
        };
        textbook.names = names;
        if is_before {
            textbook.gone = tokens_in(after.ring());
        } else {
            (textbook.ring, textbook.gone, textbook.newcomer) =
                (after.ring(), tokens_in(self.on.ring()), Some(*node));
        }
        let changed = [tokens_in(after.ring()), tokens_in(self.on.ring())].concat();
        let mark = if self.change.is_join() { text!("joins") } else { text!("leaves") };
        textbook.marks =
            changed.iter().map(|it| (it.token.turn(), mark.to_owned(), Ink::Plain)).collect();
        if let Some(key) = shown.step.map(|it| &self.keys[it.part]) {
            let search = textbook.ring.walk_to_owners(key.token, after.n());
            textbook.search = search.last().map(|it| [key.token, it.vnode.token]);
            textbook.marks = marks(&search, names);
        }
        on_ring::draw(&textbook, sheet)
    }

    fn commands(&self) -> Vec<String> {
        let Change { node, at, .. } = &self.change;
        let change = if at.is_empty() {
            format!("remove {node}")
        } else {
            format!("add {node} at={}", quoted(&joined(at, ",")))
        };
        [
            vec![self.on.cluster("r=quorum w=quorum")],
            self.on.puts(&self.keys),
            vec![change, "run".into()],
        ]
        .concat()
    }
}
