//! A case as text, in levels, links and reports.
//!
//! ```text
//!   Ann put lunch soup via D
//!     drop call D A 2               the second call from D to A for this request
//!     reboot B at return B D 1
//!   crash C                         before the next step
//!   meanwhile 4ms                   the next step begins 4 ms after the previous one began
//!   Bob get lunch via B
//!   wait 60ms
//!   rest
//!   background delay call D A 1     a message for no request
//!   delays 300ms                    the length of all delays
//!   seed 3
//! ```

use super::{Case, Request, Step};
use crate::level::{DELAY, Level, Verb};
use ringscope_engine::base::{Error, NodeId, Result};
use ringscope_engine::protocol::{Address, MessageKind};
use ringscope_lab::adversary::{Hop, Label, Move, Point};
use ringscope_scenario::lesson::Mistake;

impl Case {
    /// # Errors
    /// If a line is not understood, or is against the level's rules.
    pub fn parse(text: &str, level: &Level) -> std::result::Result<Self, Mistake> {
        let mut reader = Reader { level, case: Self::default(), next: Step::default() };
        for (line, text) in (1..).zip(text.lines()) {
            let text = text.split('#').next().unwrap_or_default().to_ascii_lowercase();
            let words: Vec<&str> = text.split_whitespace().collect();
            reader.read(&words).map_err(|error| Mistake { line, what: error.message })?;
        }
        match reader.case.steps.is_empty() {
            true => Err(Mistake { line: 1, what: "an attack needs a request".to_owned() }),
            false => Ok(reader.case),
        }
    }

    pub fn notation(&self, level: &Level) -> String {
        let on_messages = |of: Option<Label>| {
            self.attack.iter().filter_map(move |(point, made)| match point {
                Point::Sent { request, hop: Hop { kind, from, to, .. }, repeat }
                    if *request == of =>
                {
                    let at = if made.hop().is_some() { "" } else { " at" };
                    Some(format!("{}{at} {kind} {from} {to} {}", words(*made), repeat + 1))
                }
                _ => None,
            })
        };
        let mut lines = Vec::new();
        for step in &self.steps {
            let word = if step.overlaps { "meanwhile" } else { "wait" };
            lines.extend(
                (step.overlaps || step.wait.0 > 0).then(|| format!("{word} {}", step.wait)),
            );
            let before = self.attack.iter().filter(|(at, _)| *at == Point::Before(step.label));
            lines.extend(before.map(|(_, made)| words(*made)));
            lines.push(step.request.map_or("rest".to_owned(), |it| {
                let (client, key) = (&level.clients[it.client], &level.keys[it.key]);
                let value = it.value.map(|at| format!(" {}", level.values[at])).unwrap_or_default();
                format!("{client} {} {key}{value} via {}", it.verb.name(), it.via)
            }));
            lines.extend(on_messages(Some(step.label)).map(|line| format!("  {line}")));
        }
        lines.extend(on_messages(None).map(|line| format!("background {line}")));
        lines.extend(self.delay.map(|span| format!("delays {span}")));
        lines.extend((self.seed > 0).then(|| format!("seed {}", self.seed)));
        lines.join("\n") + "\n"
    }
}

fn words(made: Move) -> String {
    made.node().map_or(made.verb().to_owned(), |node| format!("{} {node}", made.verb()))
}

struct Reader<'a> {
    level: &'a Level,
    case: Case,
    /// The timing of the next step.
    next: Step,
}

impl Reader<'_> {
    fn read(&mut self, words: &[&str]) -> Result<()> {
        let label = self.case.steps.len() as Label;
        match *words {
            [] => {}
            [client, verb, key, ref value @ .., "via", via] => {
                let request = self.request(client, verb, key, value, via)?;
                self.step(Some(request))?;
            }
            ["rest"] => allowed(self.level.has_rests, "rests").and_then(|()| self.step(None))?,
            ["seed", seed] => self.case.seed = seed.parse().map_err(|_| unknown())?,
            ["delays", span] => {
                let (span, longest) = (span.parse()?, self.level.longest_delay);
                allowed(self.level.is_wide, &format!("other delays than {DELAY}"))?;
                allowed(span <= longest, &format!("delays of more than {longest}"))?;
                self.case.delay = Some(span).filter(|it| *it != DELAY);
            }
            [word @ ("wait" | "meanwhile"), span] => {
                (self.next.wait, self.next.overlaps) = (span.parse()?, word == "meanwhile");
                allowed(self.level.overlaps || !self.next.overlaps, "requests that overlap")?;
                let longest = self.level.longest_wait;
                allowed(self.next.wait <= longest, &format!("waits of more than {longest}"))?;
            }
            [_] | [_, _] => self.add(Point::Before(label), self.on_node(words)?)?,
            ["background", ref rest @ ..] => self.at_message(None, rest)?,
            _ => self.at_message(Some(label.checked_sub(1).ok_or_else(unknown)?), words)?,
        }
        Ok(())
    }

    fn step(&mut self, request: Option<Request>) -> Result<()> {
        let most = self.level.most_steps();
        allowed(self.case.steps.len() < most, &format!("attacks with more than {most} steps"))?;
        allowed(request.is_some() || !self.next.overlaps, "rests during a request")?;
        self.case.push(Step { request, ..std::mem::take(&mut self.next) });
        Ok(())
    }

    fn request(
        &self,
        client: &str,
        verb: &str,
        key: &str,
        value: &[&str],
        via: &str,
    ) -> Result<Request> {
        let Self { level, case, .. } = self;
        let (client, key) = (place(&level.clients, client)?, place(&level.keys, key)?);
        let (verb, value) = match (verb, value) {
            ("put", [value]) => (Verb::Put, Some(place(&level.values, value)?)),
            ("get", []) => (Verb::Get, None),
            ("remove", []) => {
                allowed(level.has_removes, "removes").map(|()| (Verb::Remove, None))?
            }
            _ => return Err(unknown()),
        };
        let is_new = value.is_none() || case.requests().all(|it| it.value != value);
        allowed(is_new || level.repeats, "second put of the same value")?;
        let overwrites = verb != Verb::Get && case.has_written(key);
        allowed(level.overwrites || !overwrites, "second write of a key")?;
        Ok(Request { client, verb, key, value, via: self.node(via)? })
    }

    fn node(&self, name: &str) -> Result<NodeId> {
        let node: NodeId = name.parse()?;
        allowed(node.0 < self.level.nodes, &format!("node {node}")).map(|()| node)
    }

    fn on_node(&self, words: &[&str]) -> Result<Move> {
        let [verb, node] = words else {
            return (words == ["heal"]).then_some(Move::Heal).ok_or_else(unknown);
        };
        let (_, on) = Move::ON_NODES.iter().find(|it| it.0 == *verb).ok_or_else(unknown)?;
        self.node(node).map(on)
    }

    fn at_message(&mut self, request: Option<Label>, words: &[&str]) -> Result<()> {
        let [what @ .., kind, from, to, ordinal] = words else { return Err(unknown()) };
        let kind =
            [MessageKind::Call, MessageKind::Return].into_iter().find(|it| it.name() == *kind);
        let repeat = ordinal.parse::<u16>().ok().and_then(|it| it.checked_sub(1));
        let (kind, repeat) = kind.zip(repeat).ok_or_else(unknown)?;
        let (from, to) = (Address::Node(self.node(from)?), Address::Node(self.node(to)?));
        let hop = Hop { kind, from, to, twin: 0 };
        let made = match what {
            [on_node @ .., "at"] => self.on_node(on_node)?,
            _ => Move::ON_MESSAGES.iter().find(|it| what == [it.0]).ok_or_else(unknown)?.1(hop),
        };
        self.add(Point::Sent { request, hop, repeat: repeat.into() }, made)
    }

    fn add(&mut self, point: Point, made: Move) -> Result<()> {
        let (rules, attack) = (&self.level.rules, &mut self.case.attack);
        allowed(rules.most(made.kind()) > 0, &format!("move {}", made.verb()))?;
        let too_long = format!("attacks with more than {} moves", rules.moves);
        allowed(attack.len() < rules.moves.into(), &too_long)?;
        let is_moved = attack.iter().any(|(at, it)| *at == point && it.hop().is_some());
        allowed(made.hop().is_none() || !is_moved, "second move on the same message")?;
        attack.push((point, made));
        Ok(())
    }
}

fn place(names: &[String], name: &str) -> Result<usize> {
    let place = names.iter().position(|it| it.eq_ignore_ascii_case(name));
    place.ok_or_else(|| Error::invalid(format!("{name:?} is not among {}", names.join(", "))))
}

fn allowed(is_allowed: bool, what: &str) -> Result<()> {
    if is_allowed { Ok(()) } else { Err(Error::invalid(format!("this level has no {what}"))) }
}

fn unknown() -> Error {
    Error::invalid(
        "write a request such as `Ann put lunch soup via B`, a move on one of its messages below it, \
         such as `drop call B A 1`, or a move on a node, such as `crash C`",
    )
}
