//! The protocol that runs a program: it turns the engine's inputs into calls, and actions into messages,
//! records and alarms.
//!
//! To a program, the disk is synchronous. So the writes of a step are one record, and no message leaves
//! before all earlier records are durable. A crash can then lose only writes that had no effect.
//!
//! Caveat: the program's variables are in the interpreter. So a copy of a running cluster cannot go on,
//! and one interpreter serves one cluster at a time.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use serde::Serialize;

use super::requests::{answer_with, call_of};
use super::{
    Action, Advice, Call, Content, Disk, Input, Interpreter, Line, Outcome, Remark, Stop, TIMEOUT,
    Value,
};
use ringscope_engine::base::{Duration, Error, NodeId, RequestId, VirtualTime};
use ringscope_engine::protocol::{
    self, Address, Answer, Failure, MessageKind, Note, Payload, Protocol, Request,
};
use ringscope_engine::storage::{ItemKey, Version};

const MOST_WAITS: usize = 200;
const MOST_ACTIONS: usize = 20_000;
const MOST_BYTES: usize = 8_000_000;
const MOST_BYTES_AT_ONCE: usize = 100_000;

type Context<'a> = protocol::Context<'a, ProgramNode>;

pub struct Setup {
    pub interpreter: Arc<dyn Interpreter>,
    pub detail: Detail,
    /// Whether the limits on actions hold for each second, and not for a node's life: a run can last hours.
    pub counts_by_second: bool,
}

/// The remarks that the trace gets. Each includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
pub enum Detail {
    Stops,
    Disks,
    All,
    AllWithLines,
}

#[derive(Clone, Debug, Default, Serialize)]
pub struct ProgramNode {
    /// Tells this start from earlier ones, whose answers may still arrive. `None` until the program runs.
    life: Option<u64>,
    /// The functions that have not returned yet, with their names.
    callers: BTreeMap<u32, (Caller, String)>,
    calls: u32,
    waits: BTreeMap<u32, Wait>,
    /// The inputs that are left in this step, each with the request that caused it.
    inputs: VecDeque<(Input, Option<RequestId>)>,
    /// The record of this step, and the messages.
    writes: Option<Vec<(String, Value)>>,
    outbox: Vec<(Outgoing, Line)>,
    /// For each record that is not durable yet, the messages that wait for it.
    held: VecDeque<Vec<(Outgoing, Line)>>,
    /// The second in which the counts have begun, if they go by seconds.
    second: u64,
    actions: usize,
    bytes: usize,
}

/// Names an ask, in its call and in the return.
#[derive(Clone, Copy, Debug, Serialize)]
struct Ticket {
    life: Option<u64>,
    id: u32,
    request: Option<RequestId>,
}

#[derive(Clone, Debug, Serialize)]
pub struct Message(Ticket, Content);

#[derive(Clone, Debug, Serialize)]
enum Caller {
    Client(Request),
    Node(NodeId, Ticket),
}

#[derive(Clone, Debug, Serialize)]
enum Outgoing {
    Response(Request, String, Outcome),
    Message(NodeId, Message),
}

/// An ask or a sleep.
#[derive(Clone, Debug, Serialize)]
struct Wait {
    until: VirtualTime,
    request: Option<RequestId>,
    asked: Option<(NodeId, String)>,
    line: Line,
}

impl Payload for Message {
    fn kind(&self) -> MessageKind {
        match self.1 {
            Content::Call(_) => MessageKind::Call,
            Content::Return(..) => MessageKind::Return,
        }
    }

    fn label(&self) -> Option<&str> {
        let (Content::Call(Call { name, .. }) | Content::Return(name, _)) = &self.1;
        Some(name)
    }
}

impl Protocol for ProgramNode {
    type Message = Message;
    type Record = Vec<(String, Value)>;
    /// `None` until the first record.
    type Disk = Option<Disk>;

    /// The program starts in a step of its own, so that a new cluster's date and trace can be set first.
    fn recover(node: &mut Context<'_>) -> Self {
        node.set_alarm(Some(Duration(0)));
        Self::default()
    }

    fn step(&mut self, input: protocol::Input<Self>, node: &mut Context<'_>) {
        if self.life.is_none() {
            self.start(node);
        }
        match input {
            protocol::Input::Request(request) => {
                self.call(call_of(&request.content), Some(request.id), Caller::Client(request));
            }
            protocol::Input::Message { from, message } => self.receive(from, message),
            protocol::Input::Alarm => self.end_waits(node),
            protocol::Input::Durable(_) => {
                return send_all(self.held.pop_front().unwrap_or_default(), node);
            }
            // A node that is down looks like one that cannot be reached: the ask times out.
            _ => {}
        }
        match self.take_turns(node) {
            Ok(()) => self.end_step(node),
            Err((stop, line)) => {
                remark(node, Detail::Stops, line, || Remark::Stopped(stop));
                node.fail(Error::refused("the program has stopped"));
            }
        }
    }

    fn apply(writes: &Self::Record, disk: &mut Option<Disk>) -> Vec<(ItemKey, Version)> {
        let disk = disk.get_or_insert_default();
        for (key, value) in writes {
            match value {
                Some(value) => disk.insert(key.clone(), value.clone()),
                None => disk.remove(key),
            };
        }
        Vec::new()
    }
}

impl ProgramNode {
    fn start(&mut self, node: &mut Context<'_>) {
        let life = *self.life.insert(node.random().next_u64());
        let wiped = node.was_wiped() && node.disk().is_none();
        // Even an empty record tells the next start that the program has seen the new disk.
        self.writes = wiped.then(Vec::new);
        let disk = node.disk().clone().unwrap_or_default();
        remark(node, Detail::Disks, 0, || Remark::Started(disk.clone()));
        let (nodes, seed) =
            (node.ring().members().len() as u16, [life as u32, (life >> 32) as u32]);
        let lines = setup(node).detail == Detail::AllWithLines;
        self.inputs.push_back((Input::Start { nodes, disk, wiped, seed, lines }, None));
    }

    fn call(&mut self, call: Call, request: Option<RequestId>, caller: Caller) {
        self.calls += 1;
        self.callers.insert(self.calls, (caller, call.name.clone()));
        self.inputs.push_back((Input::Call { id: self.calls, call }, request));
    }

    fn receive(&mut self, from: NodeId, Message(ticket, content): Message) {
        let Ticket { life, id, request } = ticket;
        match content {
            Content::Call(call) => self.call(call, request, Caller::Node(from, ticket)),
            Content::Return(_, outcome) => {
                if life == self.life && self.waits.remove(&id).is_some() {
                    self.inputs.push_back((Input::Resume { id, outcome }, request));
                }
            }
        }
    }

    fn end_waits(&mut self, node: &mut Context<'_>) {
        let now = node.now();
        for (id, wait) in self.waits.extract_if(.., |_, wait| wait.until <= now) {
            let outcome = wait.asked.map_or(Ok(None), |(to, name)| {
                remark(node, Detail::All, wait.line, || Remark::TimedOut(to, name));
                Err(format!("{to} did not answer within {}", TIMEOUT.readable()))
            });
            self.inputs.push_back((Input::Resume { id, outcome }, wait.request));
        }
    }

    fn take_turns(&mut self, node: &mut Context<'_>) -> Result<(), (Stop, Line)> {
        let second = node.now().0 / 1_000_000;
        if setup(node).counts_by_second && second > self.second {
            (self.second, self.actions, self.bytes) = (second, 0, 0);
        }
        while let Some((input, request)) = self.inputs.pop_front() {
            let clock_ms = node.clock().clock_us() / 1_000;
            let actions = setup(node).interpreter.turn(node.id(), clock_ms, &input)?;
            if let Some((name, line)) = self.ask_before_response(&actions, request) {
                remark(node, Detail::All, line, || {
                    Remark::Advised(Advice::NotAwaited(name.into()))
                });
            }
            for (action, line) in actions {
                self.count(&action).map_err(|stop| (stop, line))?;
                self.perform(action, (request, line), node);
            }
        }
        Ok(())
    }

    /// Returns an ask of a turn in which its request also succeeds.
    fn ask_before_response<'a>(
        &self,
        actions: &'a [(Action, Line)],
        request: Option<RequestId>,
    ) -> Option<(&'a str, Line)> {
        let is_own = |id| matches!(self.callers.get(id), Some((Caller::Client(it), _)) if Some(it.id) == request);
        actions
            .iter()
            .find(|it| matches!(&it.0, Action::Return { id, outcome: Ok(_) } if is_own(id)))?;
        actions.iter().find_map(|(action, line)| match action {
            Action::Ask { call, .. } => Some((call.name.as_str(), *line)),
            _ => None,
        })
    }

    fn count(&mut self, action: &Action) -> Result<(), Stop> {
        (self.actions, self.bytes) = (self.actions + 1, self.bytes + action.bytes());
        match action {
            _ if action.bytes() > MOST_BYTES_AT_ONCE => Err(Stop::Size),
            _ if self.actions > MOST_ACTIONS || self.bytes > MOST_BYTES => Err(Stop::Flood),
            Action::Ask { .. } | Action::Sleep { .. } if self.waits.len() >= MOST_WAITS => {
                Err(Stop::Waits)
            }
            _ => Ok(()),
        }
    }

    fn perform(
        &mut self,
        action: Action,
        (request, line): (Option<RequestId>, Line),
        node: &mut Context<'_>,
    ) {
        match action {
            Action::Ask { id, to, call } => {
                let (until, asked) = (node.now() + TIMEOUT, Some((to, call.name.clone())));
                self.waits.insert(id, Wait { until, request, asked, line });
                let ticket = Ticket { life: self.life, id, request };
                self.post(to, Message(ticket, Content::Call(call)), line, node);
            }
            Action::Sleep { id, ms } => {
                let until = node.now() + Duration::from_ms(ms.max(1).into());
                self.waits.insert(id, Wait { until, request, asked: None, line });
            }
            Action::Return { id, outcome } => match self.callers.remove(&id) {
                Some((Caller::Client(request), name)) => {
                    self.outbox.push((Outgoing::Response(request, name, outcome), line));
                }
                Some((Caller::Node(to, ticket), name)) => {
                    self.post(to, Message(ticket, Content::Return(name, outcome)), line, node);
                }
                None => {}
            },
            Action::Show(insight) => remark(node, Detail::All, line, || Remark::Showed(insight)),
            Action::Write { key, value } => {
                remark(node, Detail::Disks, line, || Remark::Wrote(key.clone(), value.clone()));
                self.writes.get_or_insert_default().push((key, value));
            }
            Action::Log(text) => remark(node, Detail::All, line, || Remark::Logged(text)),
            Action::Uncaught(text) => remark(node, Detail::All, line, || Remark::Uncaught(text)),
            Action::Advise(advice) => remark(node, Detail::All, line, || Remark::Advised(advice)),
        }
    }

    /// A message to the node itself needs no network, and arrives in this step.
    fn post(&mut self, to: NodeId, message: Message, line: Line, node: &mut Context<'_>) {
        if to == node.id() {
            remark(node, Detail::All, line, || Remark::Sends(Address::Node(to), message.1.clone()));
            self.receive(to, message);
        } else if node.ring().is_member(to) {
            self.outbox.push((Outgoing::Message(to, message), line));
        }
    }

    fn end_step(&mut self, node: &mut Context<'_>) {
        if let Some(writes) = self.writes.take() {
            node.append(None, writes);
            self.held.push_back(Vec::new());
        }
        match self.held.back_mut() {
            Some(held) => held.append(&mut self.outbox),
            None => send_all(std::mem::take(&mut self.outbox), node),
        }
        node.set_alarm(self.waits.values().map(|wait| wait.until.since(node.now())).min());
    }
}

fn setup<'a>(node: &'a Context<'_>) -> &'a Setup {
    node.setup().expect("a trial gives its cluster the setup")
}

fn remark(node: &mut Context<'_>, detail: Detail, line: Line, remark: impl FnOnce() -> Remark) {
    if detail <= setup(node).detail {
        let text = serde_json::to_string(&(remark(), line)).expect("a remark is JSON");
        node.note(Note::Remark { request: None, text });
    }
}

fn send_all(messages: Vec<(Outgoing, Line)>, node: &mut Context<'_>) {
    for (outgoing, line) in messages {
        match outgoing {
            Outgoing::Message(to, message) => {
                remark(node, Detail::All, line, || {
                    Remark::Sends(Address::Node(to), message.1.clone())
                });
                node.send(to, message.0.request, message);
            }
            Outgoing::Response(request, name, outcome) => {
                let answer = match &outcome {
                    Err(_) => Answer::Failed(Failure::Internal),
                    Ok(_) if request.content.action.is_write() => node.execute(&request, None).0,
                    Ok(value) => answer_with(value.clone()),
                };
                let client = Address::Client(request.content.client);
                remark(node, Detail::All, line, || {
                    Remark::Sends(client, Content::Return(name, outcome))
                });
                node.respond(&request, answer);
            }
        }
    }
}
