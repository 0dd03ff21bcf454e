//! `load`: the work of each node under uniform traffic, from the ring's own shares.

use serde_json::{Map, Value, json};

use super::on_ring::{self, N, OnRing, POSITIONS, Shape, TOKENS};
use crate::practice::answer::decimal;
use crate::practice::dice::Dice;
use crate::practice::exercise::{Problem, Rules, Shown};
use crate::practice::{Diagnosis, Field, Hotspot, Line, Mistake, Part, Reply, Step, Target};
use ringscope_engine::base::{NodeId, Result, joined};
use ringscope_engine::ring::Token;
use ringscope_page::drawing::picture::{Facts, Ink, Sheet};
use ringscope_page::text::counts;
use ringscope_page::{later, text};

pub(in crate::practice) static RULES: Rules = Rules {
    fields: &[
        POSITIONS,
        TOKENS,
        N,
        Field::new("rate", later!("Requests a second"), "200"),
        Field::new("capacity", later!("Operations a second that a node can do"), "150"),
    ],
    rule: later!(
        "A range ends at a token, and is on the first N nodes from there. A node gets the same share of the requests as it has of the positions. The node with the largest share limits the rate."
    ),
    limit: later!("Up to 16 nodes with 16 tokens in all, and 100,000 requests a second."),
    draw,
    read,
};

const MOST: u32 = 100_000;

struct Load {
    on: OnRing,
    rate: u32,
    capacity: u32,
}

/// A token range, and its number of positions.
struct TokenRange {
    from: Token,
    to: Token,
    size: u32,
}

fn draw(line: &mut Line, dice: &mut Dice) -> Result<()> {
    let shape = Shape {
        nodes: dice.by_level([[3, 3], [4, 4], [4, 4]]),
        doubles: dice.by_level([[0, 0], [0, 0], [1, 2]]),
        n: dice.by_level([[1, 1], [2, 2], [2, 2]]),
        is_round: true,
    };
    on_ring::fill_ring(line, dice, shape)?;
    line.fill("rate", dice.pick(&[100, 200, 400, 1_000]));
    let load = Load { on: OnRing::read(line)?, rate: 0, capacity: 0 };
    let (busiest, highest) = (load.held(load.busiest()), 200 * dice.between(1, 5) as u32);
    line.fill("capacity", (busiest * highest).div_ceil(load.on.positions.count()));
    Ok(())
}

fn read(line: &Line) -> Result<Box<dyn Problem>> {
    let (rate, capacity) = (line.number("rate", 1..=MOST)?, line.number("capacity", 1..=MOST)?);
    Ok(Box::new(Load { on: OnRing::read(line)?, rate, capacity }))
}

impl Load {
    fn nodes(&self) -> &[NodeId] {
        self.on.ring().members()
    }

    /// The number of positions in a share of the ring.
    fn positions(&self, share: f64) -> u32 {
        (share * f64::from(self.on.positions.count())).round() as u32
    }

    /// The number of positions for which a node is a replica.
    fn held(&self, node: NodeId) -> u32 {
        self.positions(self.on.lists.shares().all_of(node))
    }

    /// The token ranges for which a node is a replica.
    fn ranges(&self, node: NodeId) -> Vec<TokenRange> {
        let ring = self.on.ring();
        let own = (0..ring.vnodes().len()).filter(|it| self.on.lists.of_range(*it).contains(&node));
        let range = |at| {
            let (from, to) = ring.range(at);
            TokenRange { from, to, size: self.positions(ring.width(at)) }
        };
        own.map(range).collect()
    }

    /// The operations a second for so many positions.
    fn operations(&self, positions: u32) -> f64 {
        f64::from(self.rate) * f64::from(positions) / f64::from(self.on.positions.count())
    }

    fn busiest(&self) -> NodeId {
        self.nodes().iter().copied().max_by_key(|it| self.held(*it)).expect("a ring has nodes")
    }

    /// The highest whole rate at which a node with so many positions is not overloaded.
    fn highest_rate(&self, positions: u32) -> f64 {
        (u64::from(self.capacity) * u64::from(self.on.positions.count())
            / u64::from(positions.max(1))) as f64
    }

    fn steps_of(&self, node: NodeId) -> Vec<String> {
        let (ranges, held, all, rate) =
            (self.ranges(node), self.held(node), self.on.positions.count(), self.rate);
        let ends = counts::list(&Vec::from_iter(ranges.iter().map(|it| it.to.to_string())));
        let (sizes, node) =
            (joined(ranges.iter().map(|it| it.size), " + "), self.on.names().node(node));
        let first = match ranges[..] {
            [TokenRange { from, to, .. }] => text!(
                "{node} stores the range after {from} and up to {to}. It has {held} positions.",
                node,
                from,
                to,
                held
            ),
            _ => text!(
                "{node} is a replica for the ranges that end at {ends}. They have {sizes} = {held} positions.",
                node,
                ends,
                sizes,
                held
            ),
        };
        let past_zero =
            ranges.iter().find(|it| it.from > it.to).map(|TokenRange { from, to, size }| {
                text!(
                    "The range that passes 0 has {all} − {from} + {to} = {size}.",
                    all,
                    from,
                    to,
                    size
                )
            });
        let (first, operations) =
            (joined([first].into_iter().chain(past_zero), " "), decimal(self.operations(held)));
        vec![
            first,
            text!(
                "So {node} gets {rate} × {held} / {all} = {operations} operations a second.",
                node,
                rate,
                held,
                all,
                operations
            ),
        ]
    }

    fn mistake_in_rate(&self, reply: &Reply) -> Option<Diagnosis> {
        let (held, node) = (self.held(self.busiest()), self.on.names().node(self.busiest()));
        let (highest, all) =
            (self.highest_rate(held), f64::from(self.capacity) * self.nodes().len() as f64);
        let even = all / self.on.lists.n() as f64;
        Some(match () {
            () if reply.is(highest + 1.0) => {
                Mistake::RoundedUp.with(text!("At that rate, {node} is just overloaded. Round down.", node))
            }
            () if reply.is(all) || reply.is(even) || reply.is(even.floor()) => {
                Mistake::EvenLoad.with(text!(
                    "That needs an even load. But {node} has the largest share, and is overloaded first.",
                    node
                ))
            }
            () if reply.is(self.capacity.into()) => Mistake::WrongShare.with(text!(
                "That is the capacity of one node. But a node gets only a share of the requests."
            )),
            () if reply.numbers().all(|it| it > highest) => {
                Mistake::WrongShare.with(text!(
                    "At that rate, {node} is overloaded. It has the largest share, so it sets the limit.",
                    node
                ))
            }
            () => return None,
        })
    }
}

impl Problem for Load {
    fn suits(&self, _: &Dice) -> bool {
        let most = self.held(self.busiest());
        self.nodes().iter().filter(|it| self.held(**it) == most).count() == 1
            && most < self.on.positions.count()
            && self.highest_rate(most) != f64::from(self.rate)
    }

    fn question(&self) -> String {
        let Self { rate, capacity, .. } = self;
        let question = text!(
            "Clients send {rate} requests a second, evenly over all positions. Each request is one operation on every replica, and a node can do {capacity} a second. How many operations a second does each node get, rounded to one decimal? What is the highest whole rate that overloads no node?",
            rate,
            capacity
        );
        format!("{} {question}", self.on.introduction())
    }

    fn facts(&self) -> Facts {
        self.on.facts(&[])
    }

    fn parts(&self) -> Vec<Part> {
        let label = |node| text!("Operations of {node}", node = self.on.names().node(node));
        let nodes =
            self.nodes().iter().map(|it| Part::number(label(*it), self.operations(self.held(*it))));
        nodes
            .chain([Part::number(
                text!("Highest rate"),
                self.highest_rate(self.held(self.busiest())),
            )])
            .collect()
    }

    fn answer(&self) -> Value {
        let mut keys = self
            .parts()
            .into_iter()
            .map(|it| serde_json::from_str::<Value>(it.key.typed()).unwrap_or_default());
        let operations = Map::from_iter(self.on.options().into_iter().zip(keys.by_ref()));
        json!({ "operations": operations, "highest_rate": keys.next() })
    }

    fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis> {
        let Some(&node) = self.nodes().get(part) else { return self.mistake_in_rate(reply) };
        let (ring, n) = (self.on.ring(), self.on.lists.n());
        let after =
            (0..ring.vnodes().len()).filter(|it| self.on.lists.of_range(*it).contains(&node));
        let after =
            self.positions(after.map(|it| ring.width((it + n) % ring.vnodes().len())).sum());
        let (first, name) =
            (self.positions(self.on.lists.shares().first[part]), self.on.names().node(node));
        Some(match () {
            () if n > 1 && reply.is(self.operations(first)) => {
                Mistake::FirstReplicaOnly.with(text!(
                    "That counts only the keys of which {name} is replica 1. A request goes to every replica.",
                    name
                ))
            }
            () if reply.is(self.operations(after)) => Mistake::RangeAfterToken.with(text!(
                "You counted the positions after the token of {name}. Its keys come before that token.",
                name
            )),
            () if reply.is(f64::from(self.rate) * n as f64 / self.nodes().len() as f64) => {
                Mistake::EvenLoad.with(text!("That is an even share. But the token ranges have different sizes."))
            }
            () if reply.is(self.held(node).into()) => {
                Mistake::WrongShare.with(text!("That is the number of positions. Multiply their share by the rate."))
            }
            () => return None,
        })
    }

    fn solution(&self) -> Vec<Step> {
        let parts = self.parts();
        let mut steps =
            Vec::from_iter(self.nodes().iter().flat_map(|it| {
                Step::all(it.index(), &parts[it.index()].label, self.steps_of(*it))
            }));
        let (held, all, capacity) =
            (self.held(self.busiest()), self.on.positions.count(), self.capacity);
        let last = text!(
            "{node} has the most positions. It reaches its capacity at {capacity} × {all} / {held} requests a second. Rounded down, that is {rate}.",
            node = self.on.names().node(self.busiest()),
            capacity,
            all,
            held,
            rate = decimal(self.highest_rate(held))
        );
        steps.extend(Step::all(parts.len() - 1, text!("Highest rate"), vec![last]));
        steps
    }

    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
        let mut textbook = self.on.textbook(&[], shown);
        if let Some(step) = shown.step {
            let node = self.nodes().get(step.part).copied().unwrap_or(self.busiest());
            let middle =
                |it: &TokenRange| it.from.turn() + Token(it.from.distance_to(it.to)).turn() / 2.0;
            (textbook.is_coloured, textbook.newcomer) = (false, Some(node));
            textbook.lit =
                self.ranges(node).into_iter().map(|it| ([it.from, it.to], node)).collect();
            textbook.marks = self
                .ranges(node)
                .into_iter()
                .map(|it| (middle(&it), it.size.to_string(), Ink::Accent))
                .collect();
        }
        let part = |Hotspot { area, target }| match target {
            Target::Option(name) => {
                Some(Hotspot { area, target: Target::Part(self.on.names().find(&name)?.index()) })
            }
            Target::Part(_) => None,
        };
        on_ring::draw(&textbook, sheet).into_iter().filter_map(part).collect()
    }

    fn commands(&self) -> Vec<String> {
        let cluster = self.on.cluster(&format!("r=all w=all capacity={}", self.capacity));
        vec![
            cluster,
            format!("workload 10s rate={} reads=100 items=1000", self.rate),
            "run 10s".into(),
        ]
    }
}
