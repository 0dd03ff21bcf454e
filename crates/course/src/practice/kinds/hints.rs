//! `hints`: the nodes that take a write while replicas are down (Dynamo paper, section 4.6).

use serde_json::{Value, json};

use super::on_ring::{self, Key, N, OnRing, POSITIONS, Shape, TOKENS, places};
use crate::practice::dice::Dice;
use crate::practice::exercise::{Problem, Rules, Shown};
use crate::practice::line::check_count;
use crate::practice::{Diagnosis, Field, Hotspot, Line, Mistake, Part, Reply, Step};
use ringscope_engine::base::{Error, NodeId, Result, joined};
use ringscope_page::drawing::picture::{Facts, Ink, Sheet};
use ringscope_page::{later, text};

pub(in crate::practice) static RULES: Rules = Rules {
    fields: &[
        POSITIONS,
        TOKENS,
        Field { example: "3", ..N },
        Field::new("w", later!("Write quorum (W)"), "2"),
        Field::new("key", later!("Key"), "14"),
        Field::new("down", later!("Nodes that are down"), "B C"),
    ],
    rule: later!(
        "The replicas are the first N different nodes at or after the key. For each one that is down, the next further node that is up stores a hint. Hints count towards a sloppy quorum, but not towards a strict one."
    ),
    limit: later!("Up to 10 nodes with 16 tokens in all, and one key."),
    draw,
    read,
};

/// The parts of the answer.
const REPLICAS: usize = 0;
const HINTS: usize = 1;
const STRICT: usize = 2;
const SLOPPY: usize = 3;

struct Hints {
    on: OnRing,
    w: usize,
    key: [Key; 1],
    down: Vec<NodeId>,
    /// The replicas that are up, and the nodes that store hints, both clockwise from the key.
    replicas: Vec<NodeId>,
    hints: Vec<NodeId>,
}

fn draw(line: &mut Line, dice: &mut Dice) -> Result<()> {
    let shape = Shape {
        nodes: dice.by_level([[4, 4], [5, 5], [5, 6]]),
        doubles: usize::from(dice.level == 3),
        n: dice.by_level([[3, 3], [3, 3], [3, 4]]),
        is_round: dice.level == 1,
    };
    on_ring::fill_ring(line, dice, shape)?;
    on_ring::fill_keys(line, "key", dice, 1, &[])?;
    let on = OnRing::read(line)?;
    let (nodes, n) = (on.nodes.count(), on.lists.n());
    let count = dice.between(1, nodes.saturating_sub(2));
    line.fill(
        "down",
        joined(
            dice.some(count, nodes).into_iter().map(|it| on.names().node(NodeId(it as u16))),
            " ",
        ),
    );
    line.fill("w", dice.between(2.min(n), n));
    Ok(())
}

fn read(line: &Line) -> Result<Box<dyn Problem>> {
    let on = OnRing::read(line)?;
    let (mut keys, w) =
        (on.keys(line.get("key"))?, line.number("w", 1..=on.lists.n() as u32)? as usize);
    check_count(keys.len(), 1..=1, text!("keys"))?;
    let named = on.nodes.find_all(&line.list("down"))?;
    let (key, down) = (
        keys.remove(0),
        Vec::from_iter(on.ring().members().iter().copied().filter(|it| named.contains(it))),
    );
    let replicas =
        Vec::from_iter(on.lists.at(key.token).iter().copied().filter(|it| !down.contains(it)));
    if replicas.is_empty() {
        return Err(Error::invalid(text!(
            "All replicas of this key are down. Then the simulator's write fails, but a textbook's may succeed: leave one replica up"
        )));
    }
    let fallbacks = on.lists.fallbacks(key.token).into_iter().filter(|it| !down.contains(it));
    let hints = fallbacks.take(on.lists.n() - replicas.len()).collect();
    Ok(Box::new(Hints { on, w, key: [key], down, replicas, hints }))
}

impl Hints {
    fn owners(&self) -> &[NodeId] {
        self.on.lists.at(self.key[0].token)
    }

    fn votes(&self, part: usize) -> usize {
        self.replicas.len() + if part == SLOPPY { self.hints.len() } else { 0 }
    }

    fn succeeds(&self, part: usize) -> bool {
        self.votes(part) >= self.w
    }

    fn mistake_in_nodes(&self, part: usize, given: &[usize]) -> Option<Diagnosis> {
        let right = if part == HINTS { &self.hints } else { &self.replicas };
        let name = |node: NodeId| self.on.names().node(node);
        let (key, first) = (&self.key[0], self.owners()[0]);
        if self.on.is_on_token(key)
            && !self.down.contains(&first)
            && given.contains(&first.index()) == (part == HINTS)
        {
            let (key, next) = (&key.name, name(first));
            return Some(Mistake::OnToken.with(text!(
                "A token at the very position of {key} counts, so {next} is replica 1.",
                key,
                next
            )));
        }
        let Some(extra) = given.iter().map(|it| NodeId(*it as u16)).find(|it| !right.contains(it))
        else {
            let node = name(*right.iter().find(|it| !given.contains(&it.index()))?);
            return Some(match part {
                HINTS => Mistake::MissingNode.with(text!(
                    "{node} is missing. Each replica that is down gets a hint, even if W is reached without it.",
                    node
                )),
                _ => Mistake::MissingNode.with(text!(
                    "{node} is missing. It is a replica, and a write goes to every replica that is up.",
                    node
                )),
            });
        };
        let (node, is_owner) = (name(extra), self.owners().contains(&extra));
        Some(match part {
            _ if self.down.contains(&extra) => Mistake::DownNode.with(text!("{node} is down, so it stores nothing.", node)),
            HINTS if is_owner => {
                Mistake::NeedlessHint.with(text!("{node} is a replica. It stores the write itself, and no hint.", node))
            }
            HINTS => Mistake::NeedlessHint.with(text!(
                "{node} is not needed. There is one hint for each replica that is down, on the nearest nodes clockwise.",
                node
            )),
            _ => Mistake::WrongNode.with(text!(
                "{node} is not one of the first {n} nodes clockwise, so it is no replica.",
                node,
                n = self.on.lists.n()
            )),
        })
    }
}

impl Problem for Hints {
    fn suits(&self, dice: &Dice) -> bool {
        let first_fallback_is_down = self
            .on
            .lists
            .fallbacks(self.key[0].token)
            .first()
            .is_some_and(|it| self.down.contains(it));
        usize::from(self.succeeds(STRICT)) + usize::from(self.succeeds(SLOPPY))
            == dice.one_of_three()
            && self.replicas.len() < self.on.lists.n()
            && (dice.level < 3 || first_fallback_is_down || self.on.is_on_token(&self.key[0]))
    }

    fn question(&self) -> String {
        let down = text!("Down: {nodes}", nodes = self.on.names().all(&self.down));
        let question = text!(
            "A client writes the key {key} with W = {w}. Which nodes store the write under a sloppy quorum? Does it succeed with each kind of quorum?",
            key = self.key[0].name,
            w = self.w
        );
        format!("{} {down}. {question}", self.on.introduction())
    }

    fn facts(&self) -> Facts {
        self.on.facts(&self.key)
    }

    fn parts(&self) -> Vec<Part> {
        vec![
            Part::set(text!("Replicas that store it"), self.on.options(), places(&self.replicas)),
            Part::set(text!("Nodes that store a hint"), self.on.options(), places(&self.hints)),
            Part::yes_or_no(text!("Succeeds with a strict quorum"), self.succeeds(STRICT)),
            Part::yes_or_no(text!("Succeeds with a sloppy quorum"), self.succeeds(SLOPPY)),
        ]
    }

    fn answer(&self) -> Value {
        let [replicas, hints] = [&self.replicas, &self.hints].map(|it| self.on.names().nodes(it));
        json!({ "replicas": replicas, "hints": hints, "strict": self.succeeds(STRICT), "sloppy": self.succeeds(SLOPPY) })
    }

    fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis> {
        let (votes, w) = (self.votes(part), self.w);
        Some(match (part, reply.is_yes()) {
            (REPLICAS | HINTS, _) => return self.mistake_in_nodes(part, reply.chosen()),
            (STRICT, true) if self.succeeds(SLOPPY) => {
                Mistake::StrictOrSloppy.with(text!("Hints do not count towards a strict quorum."))
            }
            (SLOPPY, false) if !self.succeeds(STRICT) => Mistake::StrictOrSloppy
                .with(text!("In a sloppy quorum, each hint counts as a vote.")),
            (_, true) => Mistake::Votes.with(text!(
                "Too few nodes are up: the write gets {votes} of {w} votes.",
                votes,
                w
            )),
            (_, false) => Mistake::Votes.with(text!(
                "The write gets enough votes: {votes}, with W = {w}.",
                votes,
                w
            )),
        })
    }

    fn solution(&self) -> Vec<Step> {
        let (names, parts, w) = (self.on.names(), self.parts(), self.w);
        let (position, owners, up) =
            (self.key[0].position, names.all(self.owners()), names.all(&self.replicas));
        let missing = self.on.lists.n() - self.replicas.len();
        let hints = match self.hints[..] {
            _ if missing == 0 => text!("All replicas are up, so no hint is needed.").into(),
            [] => text!("No other node is up, so no hint is stored.").into(),
            _ => text!(
                "Each replica that is down needs a hint. After the replicas, the search skips nodes that are down, and finds {nodes}.",
                nodes = names.all(&self.hints)
            ),
        };
        let verdict = |part| match self.succeeds(part) {
            true => text!(
                "Votes: {votes}. That reaches W = {w}, so the write succeeds.",
                votes = self.votes(part),
                w
            ),
            false => text!(
                "Votes: {votes}. That is less than W = {w}, so the write fails.",
                votes = self.votes(part),
                w
            ),
        };
        let sentences = [
            text!(
                "Clockwise from {position}, the replicas are {owners}. The write reaches those that are up: {up}.",
                position,
                owners,
                up
            ),
            hints,
            format!("{} {}", text!("Only replicas count."), verdict(STRICT)),
            format!("{} {}", text!("Replicas and hints count."), verdict(SLOPPY)),
        ];
        (0..)
            .zip(sentences)
            .flat_map(|(part, it)| Step::all(part, &parts[part].label, vec![it]))
            .collect()
    }

    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
        let mut textbook = self.on.textbook(&self.key, shown);
        textbook.down.clone_from(&self.down);
        if let Some(step) = shown.step {
            let hints = if [HINTS, SLOPPY].contains(&step.part) { &self.hints[..] } else { &[] };
            let (mut left, key) = ([self.owners(), hints].concat(), self.key[0].token);
            for vnode in self.on.ring().walk(key) {
                let Some(at) = left.iter().position(|it| *it == vnode.node) else { continue };
                let (words, ink) = match left.remove(at) {
                    node if self.down.contains(&node) => ("✕", Ink::Bad),
                    node if hints.contains(&node) => (text!("hint"), Ink::Warn),
                    _ => ("✓", Ink::Good),
                };
                textbook.marks.push((vnode.token.turn(), words.to_owned(), ink));
                textbook.search = Some([key, vnode.token]);
            }
        }
        on_ring::draw(&textbook, sheet)
    }

    fn commands(&self) -> Vec<String> {
        let mut puts = self.on.puts(&self.key);
        puts[1] += &format!(" via={}", self.replicas[0]);
        // The nodes first have to notice which ones are down.
        puts.splice(1..1, [format!("crash {}", joined(&self.down, " ")), "run 20s".into()]);
        [vec![self.on.cluster(&format!("r=1 w={} quorum=sloppy", self.w))], puts].concat()
    }
}
