//! `stamps`: the Lamport clock and the vector clock of each event in a diagram of messages (Lamport 1978;
//! Fidge 1988). Each event ticks.

mod diagram;

use serde_json::{Map, Value, json};

use crate::practice::dice::Dice;
use crate::practice::exercise::{Problem, Rules, Shown, table};
use crate::practice::line::{Entry, check_count, check_distinct, checked_name};
use crate::practice::{Diagnosis, Field, Hotspot, Line, Mistake, Part, Reply, Step, clock};
use ringscope_engine::base::{Error, Result, joined};
use ringscope_page::drawing::picture::{Facts, Sheet};
use ringscope_page::{later, text};

pub(in crate::practice) static RULES: Rules = Rules {
    fields: &[Field::new(
        "events",
        later!("Events of each process: >a sends a, <a receives it, . is local"),
        "P:>a,.,<b Q:.,<a,>b",
    )],
    rule: later!(
        "Each event adds 1 to the Lamport clock of its process, and to its own entry in the vector clock. An event that receives a message first takes the maximum with the clock of the sender, for a vector in each entry."
    ),
    limit: later!("Up to 6 processes with 24 events in all."),
    draw,
    read,
};

#[derive(Clone, PartialEq)]
enum Action {
    Local,
    Send(String),
    Receive(String),
}

struct Event {
    process: usize,
    name: String,
    action: Action,
    /// The places of the previous event of its process, and of the event that has sent its message.
    before: Option<usize>,
    sender: Option<usize>,
    /// 0 until the event is stamped.
    lamport: u32,
    vector: Vec<u32>,
}

/// The Lamport clocks from which an event starts: that of its process, and that of its message.
struct Lamports {
    own: u32,
    carried: Option<u32>,
}

/// Each event has two parts of the answer: its Lamport clock, and its vector clock.
struct Stamps {
    processes: Vec<String>,
    /// Process by process.
    events: Vec<Event>,
    /// The places of the events, in an order in which they can happen.
    order: Vec<usize>,
}

fn draw(line: &mut Line, dice: &mut Dice) -> Result<()> {
    let [processes, events, messages] =
        [[2, 4, 1], [3, 7, 2], [3, 9, 4]][usize::from(dice.level - 1)];
    let mut all = Vec::from_iter((0..events).map(|_| (dice.below(processes), ".".to_owned())));
    for (ends, name) in dice.order(events).chunks(2).zip('a'..).take(messages) {
        let (send, receive) = (ends[0].min(ends[1]), ends[0].max(ends[1]));
        let (sender, _) = all[send];
        all[send] = (sender, format!(">{name}"));
        all[receive] = ((sender + dice.between(1, processes - 1)) % processes, format!("<{name}"));
    }
    let process = |(at, name)| {
        let own = all.iter().filter(|(process, _)| *process == at);
        format!("{name}:{}", joined(own.map(|(_, action)| action), ","))
    };
    line.fill("events", joined((0..processes).zip('P'..).map(process), " "));
    Ok(())
}

fn read(line: &Line) -> Result<Box<dyn Problem>> {
    let (entries, mut events) = (line.entries("events")?, Vec::new());
    check_count(entries.len(), 2..=6, text!("processes"))?;
    check_distinct(entries.iter().map(|it| &*it.name))?;
    for (process, Entry { name, text: actions }) in entries.iter().enumerate() {
        let dot = if name.ends_with(|it: char| it.is_ascii_digit()) { "." } else { "" };
        for (word, number) in actions.split([',', ' ']).filter(|it| !it.is_empty()).zip(1..) {
            let action = match (word.strip_prefix('>'), word.strip_prefix('<')) {
                (Some(message), _) => Action::Send(checked_name(message)?.to_lowercase()),
                (_, Some(message)) => Action::Receive(checked_name(message)?.to_lowercase()),
                _ if word == "." => Action::Local,
                _ => return Err(line.unreadable("events", word)),
            };
            let (name, before) =
                (format!("{name}{dot}{number}"), (number > 1).then(|| events.len() - 1));
            events.push(Event {
                process,
                name,
                action,
                before,
                sender: None,
                lamport: 0,
                vector: Vec::new(),
            });
        }
    }
    check_count(events.len(), 2..=24, text!("events"))?;
    let mut stamps = Stamps {
        processes: entries.into_iter().map(|it| it.name).collect(),
        events,
        order: Vec::new(),
    };
    stamps.connect()?;
    stamps.stamp()?;
    Ok(Box::new(stamps))
}

impl Stamps {
    /// Finds the sender of each message. Several processes may receive one.
    fn connect(&mut self) -> Result<()> {
        for at in 0..self.events.len() {
            let (Action::Send(name) | Action::Receive(name)) = &self.events[at].action else {
                continue;
            };
            let senders = Vec::from_iter(
                (0..self.events.len())
                    .filter(|it| self.events[*it].action == Action::Send(name.clone())),
            );
            self.events[at].sender = match senders[..] {
                [] => {
                    return Err(Error::invalid(text!(
                        "The message {name} is received, but never sent",
                        name
                    )));
                }
                [_, _, ..] => {
                    return Err(Error::invalid(text!(
                        "The message {name} is sent twice: give each message a name of its own",
                        name
                    )));
                }
                [sender] if sender == at => None,
                [sender] if self.events[sender].process == self.events[at].process => {
                    return Err(Error::invalid(text!(
                        "The message {name} must go to another process",
                        name
                    )));
                }
                [sender] => Some(sender),
            };
        }
        Ok(())
    }

    fn stamp(&mut self) -> Result<()> {
        let is_ready = |events: &[Event], it: &Event| {
            it.lamport == 0 && it.causes().all(|at| events[at].lamport > 0)
        };
        while let Some(at) = self.events.iter().position(|it| is_ready(&self.events, it)) {
            let (event, zero) = (&self.events[at], vec![0; self.processes.len()]);
            let lamport = event.causes().map(|it| self.events[it].lamport).max().unwrap_or(0) + 1;
            let vector = clock::ticked(
                &clock::highest(&[self.known(event), vec![&zero]].concat()),
                event.process,
            );
            (self.events[at].lamport, self.events[at].vector) = (lamport, vector);
        }
        if let Some(Event { action: Action::Receive(name), .. }) =
            self.events.iter().find(|it| it.lamport == 0)
        {
            return Err(Error::invalid(text!(
                "The message {name} would be received before it is sent",
                name
            )));
        }
        self.order = (0..self.events.len()).collect();
        self.order.sort_by_key(|it| (self.events[*it].lamport, *it));
        Ok(())
    }

    /// The vector clocks from which an event starts.
    fn known(&self, event: &Event) -> Vec<&[u32]> {
        event.causes().map(|it| &*self.events[it].vector).collect()
    }

    fn lamports(&self, event: &Event) -> Lamports {
        Lamports {
            own: event.before.map_or(0, |it| self.events[it].lamport),
            carried: event.sender.map(|it| self.events[it].lamport),
        }
    }

    fn sentences(&self, event: &Event) -> [String; 2] {
        let (process, lamport) = (&self.processes[event.process], event.lamport);
        let Lamports { own, carried } = self.lamports(event);
        let before = clock::written(
            event.before.map_or(&vec![0; self.processes.len()], |it| &self.events[it].vector),
        );
        let vector = clock::written(&event.vector);
        let Some((sender, carried)) = event.sender.map(|it| &self.events[it]).zip(carried) else {
            return [
                text!(
                    "The clock of {process} is {own}, and each event adds 1. That makes {lamport}.",
                    process,
                    own,
                    lamport
                ),
                text!(
                    "{process} has {before}, and adds 1 to its own entry. That makes {vector}.",
                    process,
                    before,
                    vector
                ),
            ];
        };
        let (name, merged) = (&sender.name, clock::written(&clock::highest(&self.known(event))));
        [
            text!(
                "The clock of {process} is {own}, and the message from {name} has {carried}. The maximum plus 1 is {lamport}.",
                process,
                own,
                name,
                carried,
                lamport
            ),
            text!(
                "{process} has {before}, and the message has {sent}. The maximum of each entry gives {merged}. Then {process} adds 1 to its own: {vector}.",
                process,
                before,
                sent = clock::written(&sender.vector),
                merged,
                vector
            ),
        ]
    }

    fn mistake_in_lamport(&self, event: &Event, reply: &Reply) -> Option<Diagnosis> {
        let Lamports { own, carried } = self.lamports(event);
        let is = |number: u32| reply.is(number.into());
        Some(match carried {
            _ if is(event.lamport - 1) && event.before.is_none() && carried.is_none() => Mistake::NoTick.with(text!("A clock starts at 0, so the first event has 1.")),
            Some(carried) if is(event.lamport - 1) && own.abs_diff(carried) == 1 => Mistake::NoTick.with(text!("First take the maximum of both clocks, and then add 1. You left out one of these steps.")),
            Some(_) if is(own + 1) => Mistake::IgnoredClock.with(text!("You ignored the message. Its clock is higher than that of the receiver.")),
            Some(carried) if is(carried + 1) => Mistake::IgnoredClock.with(text!("You took only the clock of the message. That of the receiver is higher.")),
            _ if is(event.lamport - 1) => Mistake::NoTick.with(text!("The tick is missing: each event adds 1.")),
            Some(carried) if is(own + carried) || is(own + carried + 1) => Mistake::Sum.with(text!("You added the two clocks. Take their maximum instead.")),
            _ if is(event.vector[event.process]) => Mistake::IgnoredClock.with(text!("You counted only the events of this process. An earlier message has raised its clock.")),
            _ => return None,
        })
    }
}

impl Event {
    /// The events that come directly before it.
    fn causes(&self) -> impl Iterator<Item = usize> {
        self.before.into_iter().chain(self.sender)
    }
}

impl Problem for Stamps {
    fn suits(&self, dice: &Dice) -> bool {
        let receipts = Vec::from_iter(
            self.events
                .iter()
                .map(|it| self.lamports(it))
                .filter_map(|it| Some((it.own, it.carried?))),
        );
        let count = |process| self.events.iter().filter(|it| it.process == process).count();
        (0..self.processes.len()).all(|it| count(it) >= dice.level.min(2).into())
            && receipts.iter().any(|(own, carried)| carried > own)
            && (dice.level == 1 || self.events.iter().any(|it| !it.vector.contains(&0)))
            && (dice.level < 3 || receipts.iter().any(|(own, carried)| carried < own))
            && diagram::is_clear(self)
    }

    fn question(&self) -> String {
        text!(
            "Each dot is an event, and each arrow a message. All clocks start at 0, and each event ticks. Give each event its Lamport clock, and its vector clock in the order [{order}].",
            order = self.processes.join(",")
        )
    }

    fn facts(&self) -> Facts {
        let row = |it: &Event| {
            let action = match (&it.action, it.sender) {
                (_, Some(sender)) => {
                    text!("receives the message from {name}", name = self.events[sender].name)
                }
                (Action::Send(_), _) => text!("sends a message").into(),
                _ => text!("local").into(),
            };
            vec![it.name.clone(), self.processes[it.process].clone(), action]
        };
        table(&[text!("Event"), text!("Process"), text!("Action")], self.events.iter().map(row))
    }

    fn parts(&self) -> Vec<Part> {
        let parts = |it: &Event| {
            let (lamport, vector) = (
                Part::number(&it.name, it.lamport.into()),
                Part::clock(&it.name, &self.processes, &it.vector),
            );
            [
                Part { detail: text!("Lamport clock"), ..lamport },
                Part { detail: text!("vector clock"), ..vector },
            ]
        };
        self.events.iter().flat_map(parts).collect()
    }

    fn answer(&self) -> Value {
        let by_process = |value: fn(&Event) -> Value| {
            let of = |process| {
                self.events.iter().filter(|it| it.process == process).map(value).collect()
            };
            Map::from_iter(
                self.processes.iter().enumerate().map(|(at, name)| (name.clone(), of(at))),
            )
        };
        json!({ "lamport": by_process(|it| json!(it.lamport)), "vectors": by_process(|it| json!(it.vector)) })
    }

    fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis> {
        let event = &self.events[part / 2];
        match part % 2 {
            0 => self.mistake_in_lamport(event, reply),
            _ => clock::mistake(
                &self.known(event),
                (event.process, &self.processes[event.process]),
                &reply.clock(&self.processes)?,
            ),
        }
    }

    fn solution(&self) -> Vec<Step> {
        let parts = self.parts();
        let steps = |at: &usize| (2 * at..).zip(self.sentences(&self.events[*at]));
        self.order
            .iter()
            .flat_map(steps)
            .flat_map(|(part, it)| Step::all(part, &parts[part].name(), vec![it]))
            .collect()
    }

    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
        diagram::draw(self, sheet, shown)
    }
}
