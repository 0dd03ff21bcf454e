//! Computes the height of each event in the trace.
//!
//! Time runs downwards. The distance between two events grows with the time between them, so that
//! the slope of an arrow shows its latency. There are two limits: labels in one column never
//! overlap, and long periods without events are compressed.
//!
//! ```text
//!   y │ •  one instant: its events share a height, and their labels are stacked
//!     │ •  a little later
//!     │
//!     │ •  later
//!     ┊    a long time without events: never higher than `LONGEST`
//!     │ •
//! ```
//!
//! The height is therefore a monotone, piecewise linear function of time. New events are appended
//! and do not move those above. A change of filter or scale requires a new layout.

use super::absences::Absences;
use super::arrows::Arrows;
use super::filter::Filter;
use super::labels::{self, Column};
use super::lanes::lane_of;
use ringscope_engine::base::{EventSeq, RequestId, VirtualTime};
use ringscope_engine::protocol::Address;
use ringscope_engine::sim::{Event, EventKind};
use ringscope_engine::travel::Events;

/// Height of a label, in CSS pixels.
pub const LABEL: f64 = 17.0;
/// Largest number of labels per column for one instant. The last one gives the number of hidden
/// labels.
pub const STACK: u8 = 4;
/// Smallest distance between two different instants.
const SMALLEST_GAP: f64 = 2.0;
/// Largest height of a period without events.
pub const LONGEST: f64 = 110.0;
/// Number of events dropped from the trace after which the rest gets a new layout.
const FORGOTTEN: u64 = 100_000;
/// Height of the first event.
pub const TOP: f64 = 14.0;
/// The slot of an event without a label.
pub const NO_LABEL: u8 = u8::MAX;

/// The position of a visible event.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Row {
    pub at: VirtualTime,
    pub y: f64,
    /// The event's number, relative to the first event of the layout.
    offset: u32,
    /// The position of its label in the stack. Labels from [`STACK`] on are hidden.
    pub slot: u8,
}

/// The heights of the trace's events.
#[derive(Default)]
pub struct Layout {
    filter: Filter,
    /// Height of one microsecond.
    per_us: f64,
    /// The first event of the layout.
    base: EventSeq,
    /// The next event to add.
    next: EventSeq,
    /// The last event, and the last sent message. If the trace no longer contains them, its past
    /// has changed.
    newest: [Option<Event>; 2],
    rows: Vec<Row>,
    pub arrows: Arrows,
    pub lives: Absences,
    /// The lower edge of the last label in each column.
    reach: Vec<f64>,
    /// The number of labels at the last instant, for columns that have any.
    stacks: Vec<(usize, u8)>,
    /// One bit per request, by request id. Set for writes.
    writes: Vec<u64>,
    /// Clients in the visible events, by client id.
    clients: Vec<Address>,
}

impl Layout {
    /// Creates an empty layout. `per_us` is the height of one microsecond.
    pub fn new(filter: Filter, per_us: f64) -> Self {
        Self { filter, per_us, ..Self::default() }
    }

    /// Adds new events. Returns false if the trace has another past than the layout, or has dropped
    /// many events. A new layout is needed then.
    pub fn take_in(&mut self, events: &Events) -> bool {
        let first = events.first().unwrap_or_default();
        if self.rows.is_empty() && self.newest[0].is_none() {
            (self.base, self.next) = (first, first);
        }
        let is_unchanged = |event: &Event| events.get(event.seq) == Some(event);
        let forgotten = first.0.saturating_sub(self.base.0);
        if first < self.base
            || forgotten > FORGOTTEN
            || !self.newest.iter().flatten().all(is_unchanged)
        {
            return false;
        }
        let mut newest = [None, None];
        for event in events.since(self.next) {
            self.push(event);
            newest[0] = Some(event);
            if matches!(event.kind, EventKind::Sent { .. }) {
                newest[1] = Some(event);
            }
        }
        for (old, new) in self.newest.iter_mut().zip(newest) {
            if let Some(event) = new {
                *old = Some(event.clone());
            }
        }
        self.next = events.end().max(self.next);
        true
    }

    fn push(&mut self, event: &Event) {
        self.lives.observe(event);
        if let EventKind::Asked { request, client_request } = &event.kind {
            self.begin(*request, client_request.action.is_write());
        }
        let is_write = event.kind.request().is_none_or(|request| self.is_write(request));
        if !self.filter.shows(&event.kind, is_write) {
            return;
        }
        self.add_client(&event.kind);
        let column = labels::column(&event.kind).map(Column::index);
        let y = self.make_room(event.at, column);
        let slot = column.map_or(NO_LABEL, |column| self.stack(column, y));
        let offset = (event.seq.0 - self.base.0) as u32;
        self.arrows.observe(event, self.rows.len() as u32);
        self.rows.push(Row { at: event.at, y, offset, slot });
    }

    fn begin(&mut self, request: RequestId, is_write: bool) {
        let (word, bit) = ((request.0 / 64) as usize, request.0 % 64);
        if self.writes.len() <= word {
            self.writes.resize(word + 1, 0);
        }
        self.writes[word] |= u64::from(is_write) << bit;
    }

    /// Adds lanes for the clients of an event.
    fn add_client(&mut self, kind: &EventKind) {
        let participant = match kind {
            EventKind::Asked { client_request, .. } => Some(Address::Client(client_request.client)),
            EventKind::Sent { from, .. } => Some(*from),
            EventKind::Delivered { to, .. } => Some(*to),
            _ => None,
        };
        if let Some(client @ Address::Client(_)) = participant.map(lane_of)
            && let Err(index) = self.clients.binary_search(&client)
        {
            self.clients.insert(index, client);
        }
    }

    /// Whether a request is a write. False if its start is not in the layout.
    pub fn is_write(&self, request: RequestId) -> bool {
        self.writes
            .get((request.0 / 64) as usize)
            .is_some_and(|word| word >> (request.0 % 64) & 1 == 1)
    }

    /// Returns the height for an event, with room for a label in this column.
    fn make_room(&mut self, at: VirtualTime, column: Option<usize>) -> f64 {
        let room = column.map_or(0.0, |column| self.reach.get(column).copied().unwrap_or(0.0));
        let Some(last) = self.rows.last().copied() else { return TOP };
        if last.at < at {
            let largest = self.stacks.iter().map(|(_, count)| *count).max().unwrap_or(0);
            let stacked = f64::from(largest.min(STACK).saturating_sub(1)) * LABEL;
            self.stacks.clear();
            let gap = self.proportional(last.at, at).max(SMALLEST_GAP).max(stacked);
            return (last.y + gap).max(room);
        }
        let is_first =
            column.is_some_and(|column| self.stacks.iter().all(|(other, _)| *other != column));
        if !is_first || room <= last.y {
            return last.y;
        }
        // Its other events had no label here. Move the whole instant down, to make room.
        for row in self.rows.iter_mut().rev().take_while(|row| row.at == at) {
            row.y = room;
        }
        for (column, count) in &self.stacks {
            self.reach[*column] = room + f64::from((*count).min(STACK)) * LABEL;
        }
        room
    }

    /// Takes the next slot in a column for the last instant.
    fn stack(&mut self, column: usize, y: f64) -> u8 {
        let at = match self.stacks.iter().position(|(other, _)| *other == column) {
            Some(at) => at,
            None => {
                self.stacks.push((column, 0));
                self.stacks.len() - 1
            }
        };
        let count = &mut self.stacks[at].1;
        let slot = *count;
        *count = count.saturating_add(1).min(NO_LABEL - 1);
        if self.reach.len() <= column {
            self.reach.resize(column + 1, 0.0);
        }
        self.reach[column] = y + f64::from((*count).min(STACK)) * LABEL;
        slot
    }

    fn proportional(&self, from: VirtualTime, to: VirtualTime) -> f64 {
        (to.since(from).0 as f64 * self.per_us).min(LONGEST)
    }

    /// Number of visible events, and of all events.
    pub fn counts(&self) -> (usize, usize) {
        (self.rows.len(), (self.next.0 - self.base.0) as usize)
    }

    pub fn clients(&self) -> &[Address] {
        &self.clients
    }

    pub fn filter(&self) -> &Filter {
        &self.filter
    }

    pub fn per_us(&self) -> f64 {
        self.per_us
    }

    pub fn height(&self) -> f64 {
        let lowest = self.reach.iter().copied().fold(0.0, f64::max);
        self.rows.last().map_or(TOP, |row| row.y).max(lowest)
    }

    /// The height of a time in microseconds.
    pub fn height_at(&self, us: f64) -> f64 {
        let next = self.rows.partition_point(|row| row.at.0 as f64 <= us);
        let Some(before) = next.checked_sub(1).map(|at| self.rows[at]) else {
            return self.rows.first().map_or(TOP, |row| row.y.min(TOP));
        };
        let passed = us - before.at.0 as f64;
        match self.rows.get(next) {
            Some(after) => {
                let span = after.at.since(before.at).0 as f64;
                before.y + (after.y - before.y) * passed / span
            }
            None => before.y + (passed * self.per_us).min(LONGEST),
        }
    }

    /// The time at a height, in microseconds. Where several times share the height, it is the
    /// earliest. Limited to the times of the first and the last event.
    pub fn time_at(&self, y: f64) -> f64 {
        let next = self.rows.partition_point(|row| row.y < y);
        let after = self.rows.get(next).or(self.rows.last()).map_or(0.0, |row| row.at.0 as f64);
        let Some(before) = next.checked_sub(1).map(|at| self.rows[at]) else { return after };
        match self.rows.get(next) {
            Some(row) => {
                let from = before.at.0 as f64;
                from + (after - from) * (y - before.y) / (row.y - before.y)
            }
            None => after,
        }
    }

    /// As [`Self::time_at`], but also returns times after the last event, where [`Self::height_at`]
    /// draws the time cursor.
    pub fn instant_at(&self, y: f64) -> f64 {
        match self.rows.last() {
            Some(last) if y > last.y => last.at.0 as f64 + (y - last.y) / self.per_us,
            _ => self.time_at(y),
        }
    }

    /// The rows between two heights, including those whose labels reach into the range from above.
    pub fn rows_between(&self, top: f64, bottom: f64) -> &[Row] {
        let from = self.rows.partition_point(|row| row.y < top - f64::from(STACK) * LABEL);
        let to = self.rows.partition_point(|row| row.y <= bottom);
        // One further row on each side: the range may begin or end in a period without events.
        &self.rows[from.saturating_sub(1)..(to + 1).min(self.rows.len())]
    }

    /// Whether the time between two neighbouring rows is compressed.
    pub fn is_cut(&self, before: &Row, after: &Row) -> bool {
        after.at.since(before.at).0 as f64 * self.per_us > LONGEST
    }

    pub fn seq(&self, row: &Row) -> EventSeq {
        EventSeq(self.base.0 + u64::from(row.offset))
    }

    pub fn row(&self, at: u32) -> Option<&Row> {
        self.rows.get(at as usize)
    }

    pub fn rows(&self) -> &[Row] {
        &self.rows
    }
}

#[cfg(test)]
mod tests;
