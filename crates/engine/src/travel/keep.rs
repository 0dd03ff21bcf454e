//! The memory limits of a history: which checkpoints are made, and what is dropped.

use std::sync::Arc;

use super::History;
use super::checkpoints::{Checkpoint, weight};
use super::stretch::StretchId;

const STRETCH: u64 = 2_048;
/// The bytes that may be copied for each simulation step, which adds about a fifth to its time.
const COPIED_PER_STEP: usize = 512;
/// Bytes of a copy beyond these count four times: few such copies fit into the limits.
const SMALL_COPY: usize = 4 << 20;

/// The limits of what a history keeps in memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Keep {
    /// Events of finished stretches, over all branches. Those around the cursor are kept in any
    /// case.
    pub events: usize,
    /// Estimated bytes of checkpoints. With 0, a run has only its first one, and returning to its
    /// past replays it from the start.
    pub checkpoint_bytes: usize,
    /// A stretch ends after the work of this many simulation steps. Replaying it takes a few
    /// milliseconds. The next one begins with a checkpoint, unless so much has changed that copies
    /// would slow the run down.
    pub stretch: u64,
}

impl Keep {
    /// The limits in the page. An event takes about 200 bytes, so all of it stays below 100 MB.
    pub const PAGE: Keep = Keep { events: 200_000, checkpoint_bytes: 48 << 20, stretch: STRETCH };
    /// Keeps every event, for callers that read the whole trace of a scenario.
    pub const ALL_EVENTS: Keep =
        Keep { events: usize::MAX, checkpoint_bytes: 256 << 20, stretch: STRETCH };
    /// The limits for a script that is printed while it runs: about 130 MB, as its events are
    /// packed once they are printed.
    pub const SCRIPT: Keep =
        Keep { events: 1_000_000, checkpoint_bytes: 64 << 20, stretch: STRETCH };
}

impl History {
    /// The events and the estimated bytes of checkpoints that are kept now.
    pub fn kept(&self) -> Keep {
        let ends: usize = self.ends.iter().map(|end| end.bytes).sum();
        let (events, checkpoint_bytes) =
            (self.stretches.event_count(), self.checkpoints.bytes() + ends);
        Keep { events, checkpoint_bytes, ..self.keep }
    }

    /// Makes a checkpoint for the stretch that begins at the cursor, if one is due. The more has
    /// changed, the farther apart they are: copies at a fixed distance could make the time of a run
    /// grow with the square of its writes.
    pub(super) fn add_checkpoint_if_due(&mut self, id: StretchId) {
        if self.keep.checkpoint_bytes == 0 {
            return;
        }
        let (before, _, last) = self.last_checkpoint(&self.branch().stretches);
        let bytes = weight(&self.world, &self.metrics, Some(last));
        let cost = bytes / COPIED_PER_STEP + bytes.saturating_sub(SMALL_COPY) / COPIED_PER_STEP * 3;
        // At the limit, most new ones are soon dropped again.
        let is_full = self.checkpoints.bytes() > self.keep.checkpoint_bytes / 8 * 7;
        let cost = if is_full { 4 * cost } else { cost };
        let here = Some(self.moment());
        let is_marked = self.branch().marks().iter().any(|mark| mark.moment == here);
        if is_marked || self.world.work() - last.work() >= cost as u64 {
            let checkpoint = Arc::new(Checkpoint::of(&mut self.world, &self.metrics));
            self.checkpoints.add(id, checkpoint, Some(before), is_marked);
        }
    }

    /// Drops events and checkpoints until the limits hold.
    pub(super) fn bound(&mut self) {
        while self.stretches.event_count() > self.keep.events
            && let Some(id) = self.farthest_events()
        {
            self.stretches.set_events(id, None);
        }
        let current = self.branch().id;
        while self.keep.checkpoint_bytes > 0
            && self.kept().checkpoint_bytes > self.keep.checkpoint_bytes
        {
            // The last one stays, for short ways back. A fork has the first one of its run again.
            let (last, ..) = self.last_checkpoint(&self.branch().stretches);
            let may_go = |id: StretchId| id != last && self.stretches.get(id).place > 1;
            if let Some(at) = self.ends.iter().position(|end| end.branch != current) {
                self.ends.remove(at);
            } else if let Some(id) = self.checkpoints.least_useful(&may_go) {
                self.checkpoints.remove(id);
            } else {
                return;
            }
        }
    }

    /// Returns the stretch with events that is farthest from the cursor, on another branch if
    /// possible. The stretch that the cursor is in and its neighbours are never returned, and none
    /// with events that the caller still reads ([`History::keep_since`]).
    fn farthest_events(&self) -> Option<StretchId> {
        let here = self.stretch_at_cursor();
        let distance = |id: StretchId| {
            let stretch = self.stretches.get(id);
            if self.branch().stretches.get(stretch.place) != Some(&id) {
                return Some(usize::MAX);
            }
            let was_read = self.unread.is_none() || stretch.events()?.last() < self.unread;
            Some(stretch.place.abs_diff(here)).filter(|distance| was_read && *distance > 1)
        };
        let all = self.stretches.droppable().iter().filter_map(|id| Some((distance(*id)?, *id)));
        all.max().map(|(_, id)| id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{ClientId, Duration, VirtualTime};
    use crate::data::{Item, Key, KeyAttribute, KeyKind, Resolution, TableName, TableSchema};
    use crate::protocol::{Action, Write};
    use crate::sim::{ClusterConfig, Command, Workload, World};
    use crate::storage::ItemKey;
    use crate::travel::Target;

    /// Returns the estimated bytes of all checkpoints of a run of this many puts.
    fn copied(puts: usize) -> usize {
        let keep = Keep { events: 1_000, checkpoint_bytes: usize::MAX, stretch: 100 };
        let mut history = History::new(World::new(ClusterConfig::default()).unwrap(), keep);
        let table = TableName::new("T").unwrap();
        let key = KeyAttribute::new("id", KeyKind::S);
        let schema = TableSchema::new(table.clone(), key, None, Resolution::default());
        history.apply(Command::DefineTable(schema)).unwrap();
        for number in 0..puts {
            let id = format!("k{number}");
            let key = ItemKey::new(table.clone(), Key::from_text(&id).unwrap());
            let item = Arc::new(Item::from_iter([("id", (&*id).into())]));
            let action = Action::Write(Write::Put(item), None);
            history.apply(Command::plain_request(ClientId(0), key, action)).unwrap();
            history.run_while(|world| !world.is_idle());
        }
        history.kept().checkpoint_bytes
    }

    #[test]
    fn checkpoints_copy_in_proportion_to_the_run() {
        let (few, many) = (copied(1_000), copied(4_000));
        assert!(many < 6 * few, "{few} bytes for 1,000 puts, {many} for 4,000");
    }

    #[test]
    fn dropped_events_are_visited_too() {
        let keep = Keep { events: 100, checkpoint_bytes: 1 << 20, stretch: 50 };
        let mut history = History::new(World::new(ClusterConfig::default()).unwrap(), keep);
        history.run_until(VirtualTime(60_000_000));
        let mut next = 0;
        history.visit_events(|event| {
            assert_eq!(event.seq.0, next);
            next += 1;
        });
        assert_eq!(next, history.moment().events.0);
        assert!(history.events().len() < next as usize);
    }

    #[test]
    fn events_that_are_still_read_are_kept_beyond_the_limit() {
        let keep = Keep { events: 100, checkpoint_bytes: 1 << 20, stretch: 50 };
        let mut history = History::new(World::new(ClusterConfig::default()).unwrap(), keep);
        let from = history.moment().events;
        history.keep_since(from);
        history.run_until(VirtualTime(60_000_000));
        let end = history.moment().events;
        assert!(end.0 - from.0 > 500);
        assert_eq!(history.events_since(from).since(from).count() as u64, end.0 - from.0);
        assert!(history.events_since(end).len() < 200);
        history.keep_since(end);
        history.run_until(VirtualTime(120_000_000));
        assert!(history.events().first() > Some(from));
    }

    #[test]
    fn without_room_for_checkpoints_none_is_made() {
        let keep = Keep { events: 100, checkpoint_bytes: 0, stretch: 50 };
        let mut history = History::new(World::new(ClusterConfig::default()).unwrap(), keep);
        let first = history.kept().checkpoint_bytes;
        history.run_until(VirtualTime(60_000_000));
        assert_eq!(history.kept().checkpoint_bytes, first);
        let digest = history.world().state_digest();
        history.go(&Target::At(VirtualTime(30_000_000))).unwrap();
        history.run_until(VirtualTime(60_000_000));
        assert_eq!(history.world().state_digest(), digest);
    }

    #[test]
    fn a_bookmark_keeps_its_checkpoint_when_others_are_dropped() {
        let keep = Keep { events: 10_000, checkpoint_bytes: 1 << 20, stretch: 200 };
        let world = World::new(ClusterConfig::default()).expect("it works");
        let mut history = History::new(world, keep);
        history.run_until(VirtualTime::ZERO + Duration::from_ms(20_000));
        history.mark("here").expect("it is free");
        let marked = history.moment();
        history.run_until(VirtualTime::ZERO + Duration::from_ms(60_000));
        let mut made = history.branch().stretches.clone();
        made.retain(|id| history.checkpoints.get(*id).is_some());
        history.run_until(VirtualTime::ZERO + Duration::from_ms(2_000_000));
        let ids = &history.branch().stretches;
        let at_mark = ids.iter().find(|id| history.stretches.get(**id).start == marked);
        assert!(history.checkpoints.get(*at_mark.expect("one begins here")).is_some());
        assert!(made.iter().any(|id| history.checkpoints.get(*id).is_none()), "none was dropped");
    }

    fn after_workload(keep: Keep, items: u32, size: u32) -> History {
        let mut history = History::new(World::new(ClusterConfig::default()).unwrap(), keep);
        let (span, table) = (Some(Duration::from_ms(3_000)), TableName::new("T").unwrap());
        let workload = Workload { span, rate: 1_000, reads: 0, items, size, ..Workload::of(table) };
        history.apply(Command::StartWorkload(workload)).unwrap();
        history.run_until(VirtualTime(200_000_000));
        history
    }

    #[test]
    fn a_checkpoint_of_an_idle_cluster_shares_its_data() {
        let mut history = after_workload(Keep::ALL_EVENTS, 100_000, 100);
        let mut mark = |name: &str| {
            history.mark(name).unwrap();
            history.run_until(history.moment().at + Duration::from_ms(30_000));
            history.kept().checkpoint_bytes
        };
        let (one, two) = (mark("one"), mark("two"));
        assert!((1..history.world().copy_weight() / 10).contains(&(two - one)), "{one}, {two}");
    }

    #[test]
    fn replaced_items_count_for_the_checkpoints_that_keep_them() {
        let count = |size| {
            let history =
                after_workload(Keep { checkpoint_bytes: 4 << 20, ..Keep::PAGE }, 100, size);
            let ids = history.branch().stretches.iter();
            ids.filter(|id| history.checkpoints.get(**id).is_some()).count()
        };
        let (small, large) = (count(10), count(20_000));
        assert!(small > 2 * large, "{small} checkpoints with small items, {large} with large ones");
    }
}
