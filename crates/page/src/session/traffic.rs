//! The playback of traffic: workloads on nodes that have a capacity. It is played in real time, because
//! queues fill and drain over seconds.

use super::PageSession;
use super::pace::Speed;
use crate::item::is_running;
use ringscope_engine::base::NodeId;
use ringscope_engine::sim::{QueueStatus, World};

/// The time over which the speed of a device is averaged, in milliseconds.
const AVERAGED_MS: f64 = 2_000.0;

/// Returns the nodes that have a capacity, with their queues.
pub(crate) fn queues(world: &World) -> impl Iterator<Item = (NodeId, QueueStatus)> {
    let members = world.preference_lists().members().iter();
    members.filter_map(|node| Some((*node, world.queue(*node)?)))
}

pub fn has_capacity(world: &World) -> bool {
    queues(world).next().is_some()
}

/// Whether nodes with a capacity get the requests of a workload, or still work them off.
pub fn is_flowing(world: &World) -> bool {
    let has_backlog = |(node, queue): (NodeId, QueueStatus)| {
        queue.waiting >= QueueStatus::LONG && is_running(world, node)
    };
    world.has_workload() && has_capacity(world) || queues(world).any(has_backlog)
}

impl PageSession {
    /// Lets time pass evenly, and notes how much of it the device has managed.
    pub(super) fn advance_traffic(&mut self, elapsed_ms: f64, time_left: &mut dyn FnMut() -> bool) {
        let (from_us, wanted_us) = (self.cursor_us, self.pace.virtual_us(elapsed_ms));
        self.cursor_us += wanted_us;
        self.catch_up(time_left);
        if wanted_us > 0.0 {
            let share = ((self.cursor_us - from_us) / wanted_us).clamp(0.0, 1.0);
            self.kept_up += (share - self.kept_up) * (elapsed_ms / AVERAGED_MS).min(1.0);
        }
    }

    /// The share of the chosen speed at which traffic is played, in tens of percent, if the device is too slow.
    pub fn slowed_to(&self) -> Option<u8> {
        let is_slowed = self.playing && self.pace.speed != Speed::Max && self.kept_up < 0.8;
        is_slowed.then(|| ((self.kept_up * 10.0).round() as u8).max(1) * 10)
    }
}
