//! `--kinesis`: the changes of a table with a Kinesis destination are appended to a file.
//!
//! The changes are those that a stream would have, so each acknowledged one is delivered, whichever
//! nodes fail. The positions are in `STATE.kinesis`, beside the state file. A position is stored
//! after its records, so a killed server may deliver some twice, as AWS may.

use std::collections::BTreeMap;
use std::fs::{self, OpenOptions};
use std::io::Write;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::engine::Engine;
use super::lifecycle::bare;
use super::state::StatePath;
use crate::output::cannot;
use ringscope_dynamodb::{KinesisDestination, KinesisRecords, WorldAccess, retain_versions};
use ringscope_engine::base::{Date, Duration, Error, Result};
use ringscope_engine::data::TableName;
use ringscope_engine::sim::World;
use ringscope_engine::stream::{Log, Position};

/// The time between two deliveries of a table's changes.
const INTERVAL: Duration = Duration::from_ms(200);

/// The deliveries of a cluster.
#[derive(Default)]
pub struct Kinesis {
    /// `None` if nothing is delivered.
    folder: Option<PathBuf>,
    place: Option<StatePath>,
    /// By the names of their tables.
    deliveries: BTreeMap<String, Delivery>,
}

/// A table with an active destination.
#[derive(Serialize, Deserialize)]
struct Delivery {
    /// When the table was created, and the ARN of the data stream.
    route: (Date, String),
    /// The position up to which all changes are delivered.
    next: Date,
    #[serde(default)]
    within: u128,
    #[serde(skip)]
    tried_at: Date,
    /// Whether the latest attempt to write failed. Only the first failure in a row is printed.
    #[serde(skip)]
    is_failing: bool,
}

impl Kinesis {
    /// `folder` gets the records. The positions are kept beside the state file, if there is one.
    ///
    /// # Errors
    /// If the folder cannot be created, or the positions cannot be read.
    pub fn new(folder: Option<&Path>, state: Option<&Path>) -> Result<Self> {
        let Some(folder) = folder else { return Ok(Self::default()) };
        fs::create_dir_all(folder).map_err(|error| cannot("create", folder, error))?;
        let place = state.map(|state| StatePath::with_suffix(state, ".kinesis"));
        let stored = place.as_ref().map(|it| it.load_json("positions in Kinesis data streams"));
        let deliveries = stored.transpose()?.unwrap_or_default();
        Ok(Self { folder: Some(folder.to_owned()), place, deliveries })
    }

    pub fn is_active(&self) -> bool {
        !self.deliveries.is_empty()
    }

    /// Forgets all positions, because another cluster takes the place of this one.
    pub fn forget(&mut self) {
        if !std::mem::take(&mut self.deliveries).is_empty() {
            self.keep();
        }
    }

    /// Appends the new records of the tables that are due.
    fn deliver(&mut self, world: &World, is_due: &dyn Fn(&str, &Delivery) -> bool) {
        let Some(folder) = &self.folder else { return };
        let mut has_delivered = false;
        for (table, delivery) in self.deliveries.iter_mut().filter(|(table, it)| is_due(table, it))
        {
            let schema = TableName::new(table).ok().and_then(|name| world.table(&name));
            let Some((schema, destination)) =
                schema.zip(schema.and_then(KinesisDestination::active))
            else {
                continue;
            };
            let Some(log) = world.changes_of(&schema.name) else { continue };
            let delivered = Position { date: delivery.next, within: delivery.within };
            let lines = KinesisRecords::lines_of((schema, &destination), log.after(delivered));
            delivery.tried_at = world.date();
            let appended = append(folder, &delivery.route.1, &lines);
            match &appended {
                Ok(()) => {
                    Position { date: delivery.next, within: delivery.within } =
                        delivered.max(log.end());
                    has_delivered |= !lines.is_empty();
                }
                Err(_) if delivery.is_failing => {}
                Err(why) => notice!("changes of {table} are not delivered: {why}"),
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
fn append(folder: &Path, arn: &str, lines: &str) -> Result<()> {
    if lines.is_empty() {
        return Ok(());
    }
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '-');
    let name = arn.split_once(":stream/").map(|(_, name)| name);
    let name = name.filter(|name| !name.is_empty() && name.chars().all(is_allowed));
    let name = name.ok_or_else(|| {
        Error::invalid(format!("{arn:?} is not the ARN of a Kinesis data stream"))
    })?;
    let path = folder.join(format!("{name}.jsonl"));
    let file = OpenOptions::new().create(true).append(true).open(&path);
    let written = file.and_then(|mut file| file.write_all(lines.as_bytes()));
    written.map_err(|error| cannot("write", &path, error))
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
                notice!("changes cannot be delivered to Kinesis: {error}");
            }
        }
        let deliveries = &mut self.kinesis.deliveries;
        let before = deliveries.len();
        deliveries.retain(|table, delivery| routes.get(table) == Some(&delivery.route));
        routes.retain(|table, _| !deliveries.contains_key(table));
        if routes.is_empty() && deliveries.len() == before {
            return;
        }
        for (table, route) in routes {
            let log = TableName::new(&table).ok().and_then(|name| self.world().changes_of(&name));
            let Position { date: next, within } = log.map(Log::end).unwrap_or_default();
            let delivery =
                Delivery { route, next, within, tried_at: self.world().date(), is_failing: false };
            self.kinesis.deliveries.insert(table, delivery);
        }
        self.kinesis.keep();
    }

    /// Delivers the changes of the tables whose turn has come.
    pub(super) fn go_on_with_deliveries(&mut self) {
        if let Some(world) = &self.world {
            self.kinesis.deliver(world, &|_, it| world.date().since(it.tried_at) >= INTERVAL);
        }
    }

    /// Delivers the changes of a table before a request that may end their delivery, or change their
    /// format.
    pub(super) fn deliver_before(&mut self, operation: &str, body: &str) {
        if operation == "DeleteTable" || operation.ends_with("KinesisStreamingDestination") {
            let body: serde_json::Value = serde_json::from_str(body).unwrap_or_default();
            let table = body["TableName"].as_str().map(bare);
            if table.is_some_and(|table| self.kinesis.deliveries.contains_key(&table)) {
                self.deliver_all();
            }
        }
    }

    /// Lets all requests end, and delivers their changes.
    pub(super) fn deliver_all(&mut self) {
        if self.kinesis.is_active() {
            self.settle();
            self.world.iter().for_each(|world| self.kinesis.deliver(world, &|_, _| true));
        }
    }
}
