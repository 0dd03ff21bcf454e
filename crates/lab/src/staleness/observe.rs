//! The observation: writes and reads in a running cluster.

use std::sync::Arc;

use super::{Reads, items, table, without_repair};
use ringscope_engine::base::{ClientId, Duration, RandomStream, RequestId};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::Item;
use ringscope_engine::protocol::{Action, Answer, Write};
use ringscope_engine::sim::{ClusterConfig, Command, Event, EventKind, TraceMode, World};
use ringscope_engine::storage::ItemKey;

/// Number of clients. Each sends its requests to the nodes in turn, so a random one of them sends
/// its next request to a random node.
const CLIENTS: u64 = 16;

/// Writes this many times, one write after the other, and reads the item once after each of the
/// delays. Returns the reads for each delay.
///
/// # Panics
/// If the configuration is not valid ([`ClusterConfig::check`]), or the delays are not ascending.
pub fn observe(config: &ClusterConfig, delays: &[Duration], writes: u32) -> Vec<Reads> {
    let mut observer = Observer::new(config, delays);
    observer.write(writes);
    observer.seen
}

/// An observation in progress.
pub struct Observer {
    world: World,
    stream: RandomStream,
    items: Vec<ItemKey>,
    /// The item that every write writes. Only its version matters.
    value: Arc<Item>,
    delays: Vec<Duration>,
    /// Number of writes so far.
    written: usize,
    /// The reads so far, for each delay.
    pub seen: Vec<Reads>,
    /// A buffer that is used again.
    events: Vec<Event>,
}

impl Observer {
    /// # Panics
    /// As [`observe`].
    pub fn new(config: &ClusterConfig, delays: &[Duration]) -> Self {
        assert!(delays.is_sorted(), "delays begin with the shortest one: {delays:?}");
        let config = without_repair(config);
        let mut world =
            World::with_trace(config, TraceMode::Answers).expect("a valid configuration");
        world.apply(Command::DefineTable(table())).expect("there is no such table yet");
        Self {
            world,
            stream: RandomStream::new(config.seed, "observed staleness"),
            items: items(),
            value: Arc::default(),
            delays: delays.to_vec(),
            written: 0,
            seen: vec![Reads::default(); delays.len()],
            events: Vec::new(),
        }
    }

    /// Writes this many more times.
    pub fn write(&mut self, writes: u32) {
        for _ in 0..writes {
            self.read_after_write();
            self.written += 1;
        }
    }

    /// Writes an item, and reads it after each of the delays. A write that fails does not count.
    fn read_after_write(&mut self) {
        let item = self.items[self.written % self.items.len()].clone();
        let write = self.send(&item, Action::Write(Write::Put(Arc::clone(&self.value)), None));
        while self.world.awaits(write) && self.world.step() {}
        let acknowledged = self.world.now();
        let mut reads = Vec::with_capacity(self.delays.len());
        for at in 0..self.delays.len() {
            self.world.run_until(acknowledged + self.delays[at]);
            reads.push(self.send(&item, Action::Get));
        }
        self.world.run_until_idle();
        self.events = self.world.take_events(std::mem::take(&mut self.events));
        let Some(Answer::Written { stamp: written }) = self.answer(write) else { return };
        let written = *written;
        for (at, read) in reads.into_iter().enumerate() {
            let outcome = self.outcome(read, written);
            self.seen[at].add(outcome);
        }
    }

    fn outcome(&self, read: RequestId, written: Stamp) -> Reads {
        match self.answer(read) {
            Some(Answer::Read { stamp, .. }) => {
                Reads { fresh: u64::from(*stamp >= Some(written)), total: 1 }
            }
            _ => Reads::default(),
        }
    }

    fn send(&mut self, item: &ItemKey, action: Action) -> RequestId {
        let client = ClientId(self.stream.below(CLIENTS) as u16);
        let begun = self.world.apply(Command::plain_request(client, item.clone(), action));
        begun.expect("the request is valid").expect("a request has a number")
    }

    fn answer(&self, of: RequestId) -> Option<&Answer> {
        self.events.iter().find_map(|event| match &event.kind {
            EventKind::Answered { request, answer, .. } if *request == of => Some(answer),
            _ => None,
        })
    }
}
