//! The digest of a run's results: the response to each request among its commands.
//!
//! Links of every later version are compared with it, so the text that it is computed from is part of
//! the link format. That text has a line for each request, with no times, ids or stamps:
//!
//! ```text
//!   put Airports {"S":"SEA"} => written
//!   get Airports {"S":"SEA"} => read {"iata":{"S":"SEA"}}
//!   get Airports {"S":"JFK"} => failed quorum
//! ```
//!
//! Requests of the loader, of workloads and of schedules are left out: their number depends on timing.
//! A request that is open at the cursor counts with the response that it is going to get, since another
//! version may have answered it by then.

use std::sync::Arc;

use super::{DigestPrefix, prefix};
use crate::item_loader::Loader;
use ringscope_engine::base::{Digest, EventSeq, RequestId};
use ringscope_engine::data::{AttributeValue, Item};
use ringscope_engine::protocol::{Action, Answer, ClientRequest, Failure, Transacted, Verdict};
use ringscope_engine::sim::{Command, Event, EventKind, World};
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::History;

/// Largest number of simulation steps after the last command in which open requests can be answered.
const MAX_STEPS_AHEAD: u32 = 200_000;

/// Returns the digest of the results of the commands before the cursor.
pub(super) fn digest(history: &History) -> DigestPrefix {
    prefix(Digest::of(text(history).as_bytes()))
}

/// Returns the text from which the digest is computed.
pub(super) fn text(history: &History) -> String {
    let (events, end) = (history.events(), history.moment().events);
    let first_kept = events.first().unwrap_or(end);
    let (mut early, mut late) = (Requests::default(), Requests::default());
    for step in history.world().run().iter() {
        if let Command::Request(request) | Command::RequestVia(_, request) = &step.command
            && request.client != Loader::CLIENT
        {
            let requests = if step.after < first_kept { &mut early } else { &mut late };
            requests.add(step.after, request);
        }
    }
    if early.is_open() {
        early.repeat(history);
    }
    if let Some(&(first, _)) = late.lines.first() {
        events.since(first).take_while(|event| event.seq < end).for_each(|event| late.see(event));
    }
    if late.is_open() {
        late.finish(history.world().clone());
    }
    early.lines.into_iter().chain(late.lines).map(|(_, line)| line + "\n").collect()
}

/// Requests, and the responses that were seen so far.
#[derive(Default)]
struct Requests {
    /// The first event of each request, and its line.
    lines: Vec<(EventSeq, String)>,
    /// The number of requests whose first event was seen.
    begun: usize,
    /// The requests without a response, each with the index of its line.
    waiting: Vec<(RequestId, usize)>,
}

impl Requests {
    fn add(&mut self, first: EventSeq, request: &ClientRequest) {
        self.lines.push((first, request_text(request)));
    }

    fn is_open(&self) -> bool {
        self.begun < self.lines.len() || !self.waiting.is_empty()
    }

    fn see(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Asked { request, .. }
                if self.lines.get(self.begun).is_some_and(|(first, _)| *first <= event.seq) =>
            {
                self.waiting.push((*request, self.begun));
                self.begun += 1;
            }
            EventKind::Answered { request, answer, .. } => {
                if let Some(at) = self.waiting.iter().position(|(id, _)| id == request) {
                    let line = &mut self.lines[self.waiting.swap_remove(at).1].1;
                    *line += " => ";
                    *line += &answer_text(answer);
                }
            }
            _ => {}
        }
    }

    fn see_new(&mut self, world: &mut World) {
        world.take_events(Vec::new()).iter().for_each(|event| self.see(event));
    }

    /// Repeats the run from its origin, for requests whose events the history has dropped. It stops at
    /// the last of their responses, so a later load of sample data costs nothing.
    fn repeat(&mut self, history: &History) {
        let mut world = World::restore(&history.origin_snapshot()).expect("it was just written");
        let origin = history.start().happenings;
        for step in history.world().run().iter() {
            while self.is_open() && origin + world.happenings() < step.happenings && world.step() {
                self.see_new(&mut world);
            }
            if !self.is_open() {
                return;
            }
            if world.now() < step.at {
                world.run_until(step.at);
            }
            world.apply(step.command).expect("a recorded command can be repeated");
            self.see_new(&mut world);
        }
        self.finish(world);
    }

    /// Continues a world until the open requests are answered.
    fn finish(&mut self, mut world: World) {
        world.take_events(Vec::new());
        for _ in 0..MAX_STEPS_AHEAD {
            if self.waiting.is_empty() || !world.step() {
                return;
            }
            self.see_new(&mut world);
        }
    }
}

fn request_text(request: &ClientRequest) -> String {
    let key = || key_text(&request.key);
    match &request.action {
        Action::Get | Action::GetConsistent => format!("get {}", key()),
        Action::Write(write, _) => format!("{} {}", write.verb(), key()),
        Action::Page(page) => format!("{} {}", page.verb(), request.key.table()),
        Action::Transact(transaction) => {
            list("transact", transaction.parts.iter().map(|part| key_text(&part.key)))
        }
    }
}

fn key_text(key: &ItemKey) -> String {
    let values = [Some(key.key().partition()), key.key().sort()].into_iter().flatten();
    let values = values.map(|value| AttributeValue::from(value.clone()).to_dynamodb_json());
    list(key.table().as_str(), values)
}

fn answer_text(answer: &Answer) -> String {
    match answer {
        Answer::Written { .. } => "written".to_owned(),
        Answer::Read { item, .. } => list("read", [item_text(item)]),
        Answer::Siblings { items, .. } => {
            let mut items: Vec<String> = items.iter().map(|it| it.1.to_dynamodb_json()).collect();
            items.sort();
            list("siblings", items)
        }
        Answer::Failed(failure) => format!("failed {}", failure_name(*failure)),
        Answer::ConditionFailed { item, .. } => list("condition", [item_text(item)]),
        Answer::Changed { before, after, .. } => list("changed", [before, after].map(item_text)),
        Answer::Rejected { .. } => "rejected".to_owned(),
        Answer::Page(page) => list("page", page.items.iter().map(|it| it.1.to_dynamodb_json())),
        Answer::Transacted(outcome) => transaction_text(outcome),
    }
}

fn transaction_text(outcome: &Transacted) -> String {
    let verdict = |verdict: &Verdict| match verdict {
        Verdict::Nothing => "none".to_owned(),
        Verdict::ConditionFalse(item) => list("condition", [item_text(item)]),
        Verdict::Rejected(_) => "rejected".to_owned(),
        Verdict::Locked => "locked".to_owned(),
        Verdict::Failed(failure) => failure_name(*failure).to_owned(),
    };
    match outcome {
        Transacted::Written { items, .. } => {
            list("changed", items.iter().flat_map(|(before, after)| [before, after].map(item_text)))
        }
        Transacted::Read(items) => list("read", items.iter().map(item_text)),
        Transacted::Cancelled(verdicts) => list("cancelled", verdicts.iter().map(verdict)),
        Transacted::Repeated => "repeated".to_owned(),
        Transacted::UnderWay => "failed in-progress".to_owned(),
        Transacted::OtherRequest => "failed token".to_owned(),
    }
}

/// Returns the kind of a failure. Whether a missing quorum is known at once or after a timeout depends
/// on the timing of the failure detector, so both are one kind.
fn failure_name(failure: Failure) -> &'static str {
    match failure {
        Failure::QuorumImpossible(_) | Failure::TimedOut(_) | Failure::NotProposed(_) => "quorum",
        Failure::NoCoordinator | Failure::NoEntry | Failure::NoAnswer => "unreachable",
        Failure::Overloaded(_) | Failure::QueueFull => "overloaded",
        Failure::Overtaken => "overtaken",
        Failure::NoLeader => "no leader",
        Failure::LeaderChanged => "leader changed",
        Failure::Throttled
        | Failure::IndexThrottled(_)
        | Failure::Busy
        | Failure::PartitionThrottled(_) => "throttled",
        Failure::Internal | Failure::NoResponse | Failure::ConnectionClosed => "rule",
        Failure::Locked => "locked",
    }
}

fn item_text(item: &Option<Arc<Item>>) -> String {
    item.as_ref().map_or_else(|| "null".to_owned(), |item| item.to_dynamodb_json())
}

fn list(head: &str, words: impl IntoIterator<Item = String>) -> String {
    words.into_iter().fold(head.to_owned(), |text, word| text + " " + &word)
}
