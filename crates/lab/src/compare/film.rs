//! A run that can be watched afterwards: its cluster at regular times, and the result of each request.

use std::collections::BTreeMap;

use ringscope_engine::base::{Duration, RequestId, VirtualTime};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{Command, Event, EventKind, Verdict, World};
use ringscope_engine::storage::ItemKey;

/// When a run has this many frames, every other one is dropped.
const MOST_FRAMES: usize = 256;
/// A request has waited if it took longer than so many messages.
const USUAL_MESSAGES: u64 = 20;
const SHORTEST_WAIT: Duration = Duration::from_ms(50);

/// The result of a request, from the best to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    Succeeded,
    Waited,
    Stale,
    Failed,
    /// An acknowledged write with a lower timestamp than one that was acknowledged before it was sent.
    Lost,
}

/// A request with a response.
#[derive(Clone, Copy, Debug)]
pub struct Sent {
    pub at: VirtualTime,
    pub is_write: bool,
    pub fate: Fate,
}

pub struct Film {
    /// The cluster at each multiple of `interval`.
    frames: Vec<World>,
    pub interval: Duration,
    pub requests: Vec<Sent>,
    /// The commands, apart from those that define tables, schedule others or start workloads.
    pub commands: Vec<(VirtualTime, String)>,
    /// For each item: its requests that did not succeed at once, and all of them.
    pub items: BTreeMap<ItemKey, (u32, u32)>,
    /// The item of each request without a response.
    open: BTreeMap<RequestId, ItemKey>,
}

impl Film {
    pub(super) fn new() -> Self {
        let (frames, requests, commands, items, open) = Default::default();
        Self { frames, interval: Duration::from_ms(25), requests, commands, items, open }
    }

    /// Returns the last frame up to a time.
    pub fn frame(&self, at: VirtualTime) -> &World {
        &self.frames[(at.0 / self.interval.0).min(self.frames.len() as u64 - 1) as usize]
    }

    /// Takes the frames before a time, until which nothing happens.
    pub(super) fn record_until(&mut self, end: VirtualTime, world: &mut World) {
        while self.next_frame() < end {
            let mut frame = world.bare_copy();
            frame.run_until(self.next_frame());
            self.frames.push(frame);
            if self.frames.len() == MOST_FRAMES {
                self.frames = self.frames.drain(..).step_by(2).collect();
                self.interval = self.interval + self.interval;
            }
        }
    }

    fn next_frame(&self) -> VirtualTime {
        VirtualTime(self.frames.len() as u64 * self.interval.0)
    }

    pub(super) fn observe(&mut self, event: &Event, world: &World) {
        match &event.kind {
            EventKind::Asked { request, client_request } if !client_request.client.is_service() => {
                self.open.insert(*request, client_request.key.clone());
            }
            EventKind::Answered { request, is_write, answer, took, .. } => {
                let Some(key) = self.open.remove(request) else { return };
                let usual =
                    Duration(USUAL_MESSAGES * world.network().typical_us()).max(SHORTEST_WAIT);
                let fate = match (answer, event.verdict()) {
                    (Answer::Written { .. }, Verdict::Outranked { .. }) => Fate::Lost,
                    (Answer::Failed(_), _) => Fate::Failed,
                    (_, verdict) if !is_write && verdict.missed().is_some() => Fate::Stale,
                    _ if *took > usual => Fate::Waited,
                    _ => Fate::Succeeded,
                };
                self.requests.push(Sent {
                    at: VirtualTime(event.at.0 - took.0),
                    is_write: *is_write,
                    fate,
                });
                let (troubled, all) = self.items.entry(key).or_default();
                (*troubled, *all) = (*troubled + u32::from(fate != Fate::Succeeded), *all + 1);
            }
            EventKind::Commanded(command) => match **command {
                Command::DefineTable(_) | Command::Schedule { .. } => {}
                _ if command.workload().is_some() => {}
                _ => self.commands.push((event.at, command.to_string())),
            },
            _ => {}
        }
    }
}
