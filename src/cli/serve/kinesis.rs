//! `--kinesis`: the changes of a table with a Kinesis destination are appended to a file.
//!
//! ```text
//!   writes ──▶ the nodes' change logs ──▶ a read since the position ──▶ FOLDER/STREAM.jsonl
//! ```
//!
//! The changes are read as those of a stream are, so each acknowledged one is delivered, whichever
//! nodes fail. The positions are in `STATE.kinesis`, beside the state file. A position is stored
//! after its records, so a killed server may deliver some twice, as AWS may.
//!
//! Caveats:
//! - Each read scans the whole table. It is made only after a write, or while items can expire.
//! - Old versions are kept for a day. So the deletion of an item that expires early in a `run` of
//!   several days is not delivered.
//! - Changes that cannot be read when their table is deleted, or its destination disabled, are lost.

use std::collections::BTreeMap;
use std::fs::{self, OpenOptions};
use std::io::Write;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use tokio::sync::oneshot::Receiver;
use tokio::sync::oneshot::error::TryRecvError;

use super::engine::{Engine, Response};
use super::lifecycle::bare;
use super::state::StatePath;
use crate::api::{KinesisDestination, KinesisRecords, WorldAccess, retain_versions};
use crate::base::{Duration, Error, Result, VirtualTime};
use crate::data::TableName;
use crate::sim::Command;

/// The time between two reads of a table: after writes, and while only expiry can change it.
const AFTER_WRITES: Duration = Duration::from_ms(200);
const AFTER_EXPIRY: Duration = Duration::from_ms(5_000);

/// The deliveries of a cluster.
#[derive(Default)]
pub struct Kinesis {
    /// `None` if nothing is delivered.
    folder: Option<PathBuf>,
    place: Option<StatePath>,
    /// By the names of their tables.
    deliveries: BTreeMap<String, Delivery>,
    /// Whether a write has been answered since `written` was set.
    pub has_written: bool,
    /// A date by which all writes before that were made, to any table.
    written: VirtualTime,
}

/// A table with an active destination.
#[derive(Serialize, Deserialize)]
struct Delivery {
    /// When the table was created, and the ARN of the data stream.
    route: (VirtualTime, String),
    /// All changes before this date are delivered.
    next: VirtualTime,
    #[serde(skip)]
    read_at: VirtualTime,
    #[serde(skip)]
    reading: Option<Receiver<Response>>,
    /// Whether the latest attempt to write failed. Only the first failure in a row is printed.
    #[serde(skip)]
    is_failing: bool,
}

impl Kinesis {
    /// `folder` gets the records. The positions are kept beside the state file, if there is one.
    ///
    /// # Errors
    /// If the folder cannot be created, or the positions cannot be read.
    pub fn new(folder: Option<&Path>, state: Option<&Path>, now: VirtualTime) -> Result<Self> {
        let Some(folder) = folder else { return Ok(Self::default()) };
        let cannot = |error| Error::refused(format!("cannot create {}: {error}", folder.display()));
        fs::create_dir_all(folder).map_err(cannot)?;
        let place = state.map(|state| StatePath::with_suffix(state, ".kinesis"));
        let mut deliveries = BTreeMap::new();
        if let Some(place) = &place
            && let Some((bytes, _)) = place.read()?
        {
            deliveries = serde_json::from_slice(&bytes).map_err(|error| {
                let path = place.path().display();
                Error::damaged(format!("{path} has no positions in Kinesis data streams: {error}"))
            })?;
        }
        Ok(Self {
            folder: Some(folder.to_owned()),
            place,
            deliveries,
            has_written: false,
            written: now,
        })
    }

    pub fn is_active(&self) -> bool {
        !self.deliveries.is_empty()
    }

    fn note_writes(&mut self, date: VirtualTime) {
        if std::mem::take(&mut self.has_written) {
            self.written = date;
        }
    }

    /// Forgets all positions, because another cluster takes the place of this one.
    pub fn forget(&mut self) {
        self.written = VirtualTime::ZERO;
        if !std::mem::take(&mut self.deliveries).is_empty() {
            self.keep();
        }
    }

    /// Appends the records of the reads that have ended. A failed read is repeated later.
    fn collect(&mut self) {
        let Some(folder) = &self.folder else { return };
        let mut has_delivered = false;
        for (table, delivery) in &mut self.deliveries {
            let Some(reading) = &mut delivery.reading else { continue };
            let response = match reading.try_recv() {
                Err(TryRecvError::Empty) => continue,
                response => response.ok().and_then(|response| response.ok()),
            };
            delivery.reading = None;
            let Some(records) = response.and_then(KinesisRecords::of) else { continue };
            let appended = append(folder, &delivery.route.1, &records.lines);
            match &appended {
                Ok(()) => {
                    delivery.next = records.next;
                    has_delivered |= !records.lines.is_empty();
                }
                Err(_) if delivery.is_failing => {}
                Err(why) => eprintln!("ringscope: changes of {table} are not delivered: {why}"),
            }
            delivery.is_failing = appended.is_err();
        }
        if has_delivered {
            self.keep();
        }
    }

    /// Stores the positions.
    fn keep(&self) {
        if let Some(place) = &self.place {
            place.store_json(&self.deliveries);
        }
    }
}

/// Appends lines to the file of a data stream. It is opened each time, so that a test may delete it.
fn append(folder: &Path, arn: &str, lines: &str) -> std::result::Result<(), String> {
    if lines.is_empty() {
        return Ok(());
    }
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '-');
    let name = arn.split_once(":stream/").map(|(_, name)| name);
    let name = name.filter(|name| !name.is_empty() && name.chars().all(is_allowed));
    let name = name.ok_or_else(|| format!("{arn:?} is not the ARN of a Kinesis data stream"))?;
    let path = folder.join(format!("{name}.jsonl"));
    let file = OpenOptions::new().create(true).append(true).open(&path);
    let written = file.and_then(|mut file| file.write_all(lines.as_bytes()));
    written.map_err(|error| format!("cannot write {}: {error}", path.display()))
}

impl Engine {
    /// Begins and ends deliveries, as the tables require it.
    pub(super) fn watch_destinations(&mut self) {
        let (mut routes, mut commands) = (BTreeMap::new(), Vec::new());
        for schema in self.world().tables() {
            let destination = self.kinesis.folder.as_ref().and(KinesisDestination::active(schema));
            commands.push(retain_versions(schema, destination.is_some()));
            let route = destination.map(|destination| (schema.settings.created, destination.arn));
            routes.extend(route.map(|route| (schema.name.to_string(), route)));
        }
        for commands in commands {
            if let Err(error) = commands.into_iter().try_for_each(|it| self.apply(it).map(drop)) {
                eprintln!("ringscope: changes cannot be delivered to Kinesis: {error}");
            }
        }
        let deliveries = &mut self.kinesis.deliveries;
        let before = deliveries.len();
        deliveries.retain(|table, delivery| routes.get(table) == Some(&delivery.route));
        routes.retain(|table, _| !deliveries.contains_key(table));
        if routes.is_empty() && deliveries.len() == before {
            return;
        }
        let next = self.next_microsecond();
        for (table, route) in routes {
            let delivery =
                Delivery { route, next, read_at: next, reading: None, is_failing: false };
            self.kinesis.deliveries.insert(table, delivery);
        }
        self.kinesis.keep();
    }

    /// Sets the date after that of all writes so far, and returns it. In fast mode the date stands
    /// still between requests that follow each other closely.
    fn next_microsecond(&mut self) -> VirtualTime {
        let date = self.world().date() + Duration(1);
        self.apply(Command::SetDate { date, stands: true }).expect("the date can always be set");
        self.pace.begin_anew();
        self.set_date(true);
        date
    }

    /// Begins the reads that are due, and delivers the records of finished reads.
    pub(super) fn go_on_with_deliveries(&mut self) {
        if !self.kinesis.is_active() {
            return;
        }
        self.kinesis.note_writes(self.world().date());
        let (world, written) = (self.world(), self.kinesis.written);
        let is_due = |(table, delivery): &(&String, &Delivery)| {
            let schema = TableName::new(table).ok().and_then(|name| world.table(&name));
            let waited = world.date().since(delivery.read_at);
            written >= delivery.next && waited >= AFTER_WRITES
                || schema.is_some_and(|schema| schema.expiry.is_some()) && waited >= AFTER_EXPIRY
        };
        let due = self.kinesis.deliveries.iter().filter(is_due);
        for table in due.map(|(table, _)| table.clone()).collect::<Vec<_>>() {
            self.read_changes(&table, false);
        }
        self.let_requests_end();
        self.kinesis.collect();
    }

    /// Delivers the changes of a table before a request that may end their delivery, drop their
    /// versions, or change their format.
    pub(super) fn deliver_before(&mut self, operation: &str, body: &str) {
        let is_last = match operation {
            "DeleteTable" | "DisableKinesisStreamingDestination" => true,
            "UpdateContinuousBackups"
            | "UpdateKinesisStreamingDestination"
            | "UpdateTimeToLive" => false,
            _ => return,
        };
        let body: serde_json::Value = serde_json::from_str(body).unwrap_or_default();
        let table = body["TableName"].as_str().map(bare);
        if let Some(table) = table.filter(|table| self.kinesis.deliveries.contains_key(table)) {
            self.deliver(&[table], is_last);
        }
    }

    /// Delivers the changes of all tables that may have been written since their latest read.
    pub(super) fn deliver_all(&mut self) {
        self.kinesis.note_writes(self.world().date());
        let behind =
            self.kinesis.deliveries.iter().filter(|(_, it)| self.kinesis.written >= it.next);
        let tables: Vec<String> = behind.map(|(table, _)| table.clone()).collect();
        if !tables.is_empty() {
            self.deliver(&tables, false);
        }
    }

    /// Lets all requests end, and delivers their changes.
    fn deliver(&mut self, tables: &[String], is_last: bool) {
        self.settle();
        self.kinesis.collect();
        self.next_microsecond();
        tables.iter().for_each(|table| self.read_changes(table, is_last));
        self.settle();
        self.kinesis.collect();
    }

    /// Begins a read, unless one is under way.
    fn read_changes(&mut self, table: &str, is_last: bool) {
        let (world, date) = (self.world(), self.world().date());
        let delivery = self.kinesis.deliveries.get(table).filter(|it| it.reading.is_none());
        let schema = TableName::new(table).ok().and_then(|name| world.table(&name));
        let Some((delivery, schema)) = delivery.zip(schema) else { return };
        let Some(destination) = KinesisDestination::active(schema) else { return };
        let call = KinesisRecords::call((schema, &destination), delivery.next, is_last, world);
        let reading = self.ask(Ok(call)).ok();
        if let Some(delivery) = self.kinesis.deliveries.get_mut(table) {
            (delivery.reading, delivery.read_at) = (reading, date);
        }
    }
}
