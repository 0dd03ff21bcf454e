//! Workloads: requests that clients generate while virtual time passes.
//!
//! One command starts a workload. From then on its clients send requests at random times, whether
//! or not earlier ones were answered: an *open loop*, like many users who do not know of each
//! other. Gaps between requests are exponential, so that arrivals are a Poisson process: requests
//! come in bursts, and queues form as in real systems. At fixed gaps every request would find the
//! cluster as the previous one left it, in step with its timers.
//!
//! ```text
//!   workload 2s rate=5      ─●──●●───────●─●────●──●●●──┤ w1 ends
//!                             │
//!                             └ random: which client, read or put, which item
//! ```
//!
//! Its random draws come from a stream of its own, so that nothing else changes, and its requests
//! are ordinary ones: the run records only the command. A workload in progress is a [`Running`],
//! which lies in the world's queue as the next action of the workload. So a snapshot contains it,
//! and a replay repeats its requests at the same times.
//!
//! A workload with a span keeps the world busy until it ends. One without a span is background
//! work, and the world counts as idle in spite of its requests.
//!
//! With `keys=stored`, it uses the table's own items: `stored`. Otherwise items are named by number, `k0001`
//! being the most popular one, and lie on the ring where their hashes put them. They are not written
//! before they are read, so reads may find nothing.

mod keys;
mod retries;
mod stored;

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

pub use keys::{Exponent, HotSet, KeyPattern, Keys};
pub use retries::Retries;
pub(super) use retries::{Retry, Retrying};
pub use stored::LATEST;

use super::Limits;
use super::machines::Machines;
use super::network::faults::bare_span;
use crate::base::{
    ClientId, Distribution, Duration, Error, RandomStream, Result, VirtualTime, WorkloadId,
};
use crate::data::{
    AttributeValue, Item, Key, KeyAttribute, KeyKind, MAX_ITEM_SIZE, TableName, TableSchema,
};
use crate::protocol::{Action, ClientRequest, MESSAGE_LIFETIME, Overrides, Write};
use crate::storage::ItemKey;

/// The requests of a workload, and their rate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Workload {
    pub table: TableName,
    /// How long it runs; `None`: until it is stopped.
    pub span: Option<Duration>,
    /// Requests per second of virtual time.
    pub rate: u32,
    /// Percentage of reads; all other requests are puts.
    pub reads: u8,
    /// Number of different items.
    pub items: u32,
    /// The distribution of requests over the items.
    pub keys: Keys,
    /// Size of the value that is put, in bytes.
    pub size: u32,
    /// Number of clients.
    pub clients: u8,
}

impl Workload {
    /// The upper limit of each number. The lower one is 1, but 0 for the share of reads and the
    /// size.
    pub const MAX_RATE: u32 = 100_000;
    pub const MAX_ITEMS: u32 = 1_000_000;
    pub const MAX_CLIENTS: u8 = 64;
    pub const MAX_SIZE: u32 = MAX_ITEM_SIZE as u32 - 1_024;

    /// Returns the default workload for a table.
    pub fn of(table: TableName) -> Self {
        let (keys, span) = (Keys::Uniform, None);
        Self { table, span, rate: 100, reads: 90, items: 1_000, keys, size: 100, clients: 4 }
    }

    /// Refuses numbers that are out of range.
    pub fn check(&self) -> Result<()> {
        Self::check_rate(self.rate)?;
        check_range("reads", self.reads.into(), 0, 100)?;
        check_range("items", self.items, 1, Self::MAX_ITEMS)?;
        check_range("size", self.size, 0, Self::MAX_SIZE)?;
        check_range("clients", self.clients.into(), 1, Self::MAX_CLIENTS.into())?;
        let longest = Limits::END.since(VirtualTime::ZERO);
        if self.span.is_some_and(|span| span == Duration(0) || span > longest) {
            return Err(Error::invalid(format!(
                "the duration of a workload must be longer than 0 and at most {longest}"
            )));
        }
        self.keys.check()
    }

    pub(super) fn check_rate(rate: u32) -> Result<()> {
        check_range("rate", rate, 1, Self::MAX_RATE)
    }

    /// Whether it is so short that it is a rush, if it runs beside another one.
    pub fn is_short(&self) -> bool {
        self.span.is_some_and(|span| span <= Duration::from_ms(10_000))
    }

    /// Returns about how many requests it makes in a span of time.
    pub fn requests_in(&self, span: Duration) -> u64 {
        span.0.saturating_mul(self.rate.into()) / 1_000_000
    }
}

fn check_range(name: &str, value: u32, least: u32, most: u32) -> Result<()> {
    match (least..=most).contains(&value) {
        true => Ok(()),
        false => {
            Err(Error::invalid(format!("{name}={value} is out of range: use {least} to {most}")))
        }
    }
}

impl fmt::Display for Workload {
    /// The arguments of the command, without the table, whose name may need quotes.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { rate, reads, items, keys, size, clients, .. } = self;
        if let Some(span) = self.span {
            write!(f, "{} ", bare_span(span))?;
        }
        write!(f, "rate={rate} reads={reads} ")?;
        match keys {
            Keys::Stored => write!(f, "{keys} clients={clients}"),
            _ => write!(f, "items={items} {keys} size={size} clients={clients}"),
        }
    }
}

/// A workload in progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Running {
    pub id: WorkloadId,
    pub workload: Workload,
    pub since: VirtualTime,
    /// Number of requests so far.
    pub asked: u64,
    stream: RandomStream,
    /// With [`Keys::Stored`]: the keys of the table's items at the start.
    stored: Option<Arc<Vec<Key>>>,
}

impl Running {
    /// Starts a workload at `now`, in a run with this seed.
    pub(super) fn begin(
        id: WorkloadId,
        workload: Workload,
        machines: &Machines,
        (seed, now): (u64, VirtualTime),
    ) -> Self {
        // The start time is part of the stream's name, so that a later workload with the same
        // number does not repeat these requests.
        let stream = RandomStream::new(seed, &format!("workload {id} at {}", now.0));
        let stored = (workload.keys == Keys::Stored)
            .then(|| Arc::new(stored::keys(machines, &workload.table)));
        Self { id, workload, since: now, asked: 0, stream, stored }
    }

    /// Returns when it ends by itself.
    pub fn ends(&self) -> Option<VirtualTime> {
        self.workload.span.map(|span| self.since + span)
    }

    /// Returns about how many requests it still makes in a span that begins now.
    pub(super) fn requests_in(&self, now: VirtualTime, span: Duration) -> u64 {
        let left = self.ends().map_or(span, |ends| ends.since(now).min(span));
        self.workload.requests_in(left)
    }

    /// Draws the time of its next action: a request, or its end.
    pub(super) fn draw_next(&mut self, now: VirtualTime) -> VirtualTime {
        let mean_us = 1_000_000.0 / f64::from(self.workload.rate);
        let gap = Distribution::Exponential { floor_us: 0, mean_us }.sample(&mut self.stream);
        let next = now + gap;
        self.ends().map_or(next, |ends| ends.min(next))
    }

    /// Draws the next request. A table without a schema has the partition key `id`.
    pub(super) fn draw(
        &mut self,
        schema: Option<&TableSchema>,
        machines: &Machines,
    ) -> ClientRequest {
        let Self { id, workload, stream, asked, stored, .. } = self;
        let client = ClientId::of_workload(*id, stream.below(workload.clients.into()) as u8);
        let is_read = stream.below(100) < workload.reads.into();
        let items = stored.as_ref().map_or(workload.items, |keys| keys.len() as u32);
        let number = workload.keys.draw(items, *asked, stream);
        *asked += 1;
        let named = |key| ItemKey::new(workload.table.clone(), key);
        let (key, action) = match (stored, schema) {
            (Some(keys), Some(schema)) => stored::request(
                schema.item_key(keys[number as usize - 1].clone()),
                is_read,
                machines,
            ),
            _ if is_read => (named(numbered_key(schema, number, items)), Action::Get),
            _ => {
                let key = numbered_key(schema, number, items);
                let item = item(schema, &key, *asked, workload.size);
                (named(key), Action::Write(Write::Put(Arc::new(item)), None))
            }
        };
        ClientRequest { client, key, action, overrides: Overrides::default(), context: None }
    }

    /// Whether this state is valid. A loaded snapshot may contain anything.
    pub(super) fn is_sound(&self, now: VirtualTime) -> bool {
        let has_keys = self.stored.as_ref().is_none_or(|keys| !keys.is_empty());
        has_keys && self.workload.check().is_ok() && self.since <= now && self.asked < 1 << 62
    }
}

/// Returns the key of an item, with its name or its number in each of the table's key attributes.
fn numbered_key(schema: Option<&TableSchema>, number: u32, items: u32) -> Key {
    let value = |key: Option<&KeyAttribute>| match key.map_or(KeyKind::S, |it| it.kind) {
        KeyKind::S => AttributeValue::string(item_name(number, items)),
        KeyKind::N => AttributeValue::N(i64::from(number).into()),
        KeyKind::B => AttributeValue::B(item_name(number, items).into_bytes().into()),
    };
    let sort = schema.and_then(|it| it.sort_key.as_ref()).map(|key| value(Some(key)));
    Key::new(value(schema.map(|it| &it.partition_key)), sort).expect("the name of an item is a key")
}

/// Returns the name of an item, such as `k0001`, with as many digits as the last item needs.
fn item_name(number: u32, items: u32) -> String {
    let mut name = String::with_capacity(8);
    name.push('k');
    push_digits(&mut name, number.into(), items.max(1_000).ilog10() + 1);
    name
}

/// Appends a number with at least so many digits. `format!` would be 3% of a put.
fn push_digits(text: &mut String, mut number: u64, least: u32) {
    let (mut digits, mut count) = ([0; 20], 0);
    while number > 0 {
        (digits[count], number, count) = ((number % 10) as u8, number / 10, count + 1);
    }
    let digits = digits[..count.max(least as usize)].iter().rev();
    digits.for_each(|digit| text.push(char::from(b'0' | digit & 15)));
}

/// Returns an item whose value contains the number of the write, padded to the given size.
fn item(schema: Option<&TableSchema>, key: &Key, write: u64, size: u32) -> Item {
    const DOTS: &str = "................................................................";
    let size = size as usize;
    let mut value = String::with_capacity(size);
    value.push_str("write ");
    push_digits(&mut value, write, 1);
    value.push(' ');
    value.truncate(size);
    while value.len() < size {
        value.push_str(&DOTS[..DOTS.len().min(size - value.len())]);
    }
    let partition =
        (schema.map_or("id", |it| &it.partition_key.name), key.partition().clone().into());
    let sort =
        schema.and_then(|it| Some((&*it.sort_key.as_ref()?.name, key.sort()?.clone().into())));
    // The keys come last, so that they win in a table with a key that is called `value`.
    [("value", AttributeValue::string(value)), partition].into_iter().chain(sort).collect()
}

// The memory that the writes of workloads take.
//
// It is an estimate from the workload's numbers alone, and so the same on every computer.

/// Limit on the memory of all running workloads, in bytes. A page can address twice as much.
const MOST_BYTES: u64 = 2_000_000_000;
/// Bytes of an item besides its value, and of its entry in one replica's store.
const ITEM_BYTES: u64 = 200;
const ENTRY_BYTES: u64 = 150;
/// Number of overwritten values that the events of a history keep in memory.
const RECENT_WRITES: u64 = 32_768;

impl Workload {
    /// Returns about how many bytes its first `requests` take, with `n` replicas. `keeps_versions`:
    /// the table has a stream or point-in-time recovery, which keep overwritten values.
    pub(in crate::sim) fn memory(&self, requests: u64, n: u8, keeps_versions: bool) -> u64 {
        let writes_of = |requests: u64| {
            requests.saturating_mul(100_u64.saturating_sub(self.reads.into())) / 100
        };
        let writes = writes_of(requests);
        let items = if keeps_versions { writes } else { writes.min(self.items.into()) };
        let recent = RECENT_WRITES.max(writes_of(self.requests_in(MESSAGE_LIFETIME)));
        let values = writes.min(items.saturating_add(recent));
        let value_bytes = values.saturating_mul(u64::from(self.size) + ITEM_BYTES);
        value_bytes.saturating_add(items.saturating_mul(u64::from(n) * ENTRY_BYTES))
    }

    /// Returns the number of its requests if it has an end, and otherwise that of its first second.
    pub(in crate::sim) fn planned_requests(&self) -> u64 {
        self.requests_in(self.span.unwrap_or(Duration::from_ms(1_000)))
    }
}

/// Refuses workloads that take this many bytes together, if that is too much.
pub(super) fn check_memory(bytes: u64) -> Result<()> {
    if bytes <= MOST_BYTES {
        return Ok(());
    }
    let (tenths, most) = (bytes.div_ceil(100_000_000), MOST_BYTES / 1_000_000_000);
    Err(Error::refused(format!(
        "the writes of workloads would take {}.{} GB of memory, and the limit is {most} GB: reduce \
         size=, items=, rate= or the duration",
        tenths / 10,
        tenths % 10
    )))
}
