//! The commands with tables and modes in format 1, in `postcard`'s encoding.

use serde::Deserialize;

use crate::backup::BackupId;
use crate::base::{ClientId, Date};
use crate::data::{
    Expiry, IndexKind, IndexName, IndexSchema, KeyAttribute, KeyKind, Projected, Resolution,
    Stream, StreamView, TableName, TableSchema, TableSettings, VersionRetention,
};
use crate::protocol::load::Policy;
use crate::protocol::{Interval, Modes, QuorumMode, ReadRepair, Switch, Timestamps};
use crate::sim::{Alteration, Archiving, Command, Source};

type Throughput = Option<(u64, u64)>;
/// Name and type.
type Attribute1 = (Box<str>, KeyKind);
/// The TTL attribute, and whether reads hide expired items.
type Expiry1 = (Box<str>, bool);
/// Created, since, until, and the view.
type Stream1 = (Date, Date, Option<Date>, StreamView);
type Details1 = (Resolution, Vec<Index1>, Option<Expiry1>, Settings1);

#[derive(Deserialize)]
pub struct Table1 {
    name: TableName,
    partition_key: Attribute1,
    sort_key: Option<Attribute1>,
    rest: Rest1,
}

#[derive(Deserialize)]
enum Rest1 {
    LastWriterWins,
    Siblings,
    Detailed(Details1),
    /// With the beginning and the days of its recording.
    Recorded(Details1, Date, Option<u8>),
    Streamed(Details1, Date, Option<u8>, Option<Stream1>),
}

#[derive(Deserialize)]
pub struct Index1 {
    name: IndexName,
    kind: IndexKind,
    partition: Vec<Attribute1>,
    sort: Vec<Attribute1>,
    projection: Projected,
    throughput: Throughput,
}

#[derive(Default, Deserialize)]
pub struct Settings1 {
    created: Date,
    throughput: Throughput,
    is_protected: bool,
    is_infrequent: bool,
    tags: Vec<(Box<str>, Box<str>)>,
}

#[derive(Deserialize)]
pub enum Alteration1 {
    AddIndex(Index1),
    DropIndex(IndexName),
    TimeToLive(Option<Expiry1>),
    Describe(Settings1, Vec<Throughput>),
    PointInTimeRecovery(Option<u8>),
    Stream(Option<StreamView>),
}

#[derive(Deserialize)]
pub enum Archiving1 {
    CreateBackup(ClientId, TableName, Box<str>),
    DeleteBackup(BackupId),
    Restore(ClientId, Source, TableName, Option<Box<Table1>>),
    BackUpDropped(TableName),
    KeepStream(TableName),
}

#[derive(Deserialize)]
pub struct Modes1 {
    quorum: QuorumMode,
    handoff: Switch,
    repair: ReadRepair,
    timestamps: Timestamps,
    gossip: Interval,
    anti_entropy: Interval,
    packed: PackedModes1,
}

/// Collection, balancer and throttling, which share one number:
///
/// ```text
///   bit 3 throttling is off · bits 2 and 1 the balancer's policy · bit 0 collection is off
/// ```
#[derive(Deserialize)]
#[serde(try_from = "u32")]
struct PackedModes1(Switch, Policy, Switch);

impl TryFrom<u32> for PackedModes1 {
    type Error = &'static str;

    fn try_from(bits: u32) -> Result<Self, &'static str> {
        let bits = bits as usize;
        match (Policy::ALL.get(bits >> 1 & 3), Switch::ALL.get(bits >> 3)) {
            (Some(balancer), Some(throttling)) => {
                Ok(Self(Switch::ALL[bits & 1], *balancer, *throttling))
            }
            _ => Err("there are no such modes"),
        }
    }
}

pub fn define_table(stored: Table1) -> Command {
    Command::DefineTable(table(stored))
}

pub fn set_modes(stored: Modes1) -> Command {
    let Modes1 { quorum, handoff, repair, timestamps, gossip, anti_entropy, packed } = stored;
    let PackedModes1(collection, balancer, throttling) = packed;
    Command::SetModes(Modes {
        quorum,
        handoff,
        repair,
        timestamps,
        gossip,
        anti_entropy,
        collection,
        balancer,
        throttling,
        ..Modes::default()
    })
}

pub fn alter((name, stored): (TableName, Alteration1)) -> Command {
    let change = match stored {
        Alteration1::AddIndex(stored) => Alteration::AddIndex(index(stored)),
        Alteration1::DropIndex(name) => Alteration::DropIndex(name),
        Alteration1::TimeToLive(stored) => Alteration::TimeToLive(stored.map(expiry)),
        Alteration1::Describe(stored, units) => Alteration::Describe(settings(stored), units),
        Alteration1::PointInTimeRecovery(days) => Alteration::PointInTimeRecovery(days),
        Alteration1::Stream(view) => Alteration::Stream(view),
    };
    Command::Alter(name, change)
}

pub fn archive(stored: Archiving1) -> Command {
    Command::Archive(match stored {
        Archiving1::CreateBackup(client, table, name) => {
            Archiving::CreateBackup { client, table, name }
        }
        Archiving1::DeleteBackup(backup) => Archiving::DeleteBackup(backup),
        Archiving1::Restore(client, from, name, stored) => {
            let schema = stored.map(|stored| Box::new(table(*stored)));
            Archiving::Restore { client, from, name, schema }
        }
        Archiving1::BackUpDropped(table) => Archiving::BackUpDropped(table),
        Archiving1::KeepStream(table) => Archiving::KeepStream(table),
    })
}

fn table(Table1 { name, partition_key, sort_key, rest }: Table1) -> TableSchema {
    let plain = |resolution| (resolution, Vec::new(), None, Settings1::default());
    let stream =
        |(created, since, until, view)| Stream { created, label: created, since, until, view };
    let (details, recording) = match rest {
        Rest1::LastWriterWins => (plain(Resolution::LastWriterWins), None),
        Rest1::Siblings => (plain(Resolution::Siblings), None),
        Rest1::Detailed(details) => (details, None),
        Rest1::Recorded(details, since, days) => (details, Some((since, days, None))),
        Rest1::Streamed(details, since, days, stored) => {
            (details, Some((since, days, stored.map(stream))))
        }
    };
    let (resolution, indexes, ttl, stored) = details;
    TableSchema {
        indexes: indexes.into_iter().map(index).collect(),
        expiry: ttl.map(expiry),
        settings: settings(stored),
        recording: recording.map(|(since, days, stream)| VersionRetention {
            since,
            days,
            stream,
            is_backed_up: false,
        }),
        ..TableSchema::new(name, attribute(partition_key), sort_key.map(attribute), resolution)
    }
}

fn index(Index1 { name, kind, partition, sort, projection, throughput }: Index1) -> IndexSchema {
    let [partition, sort] = [partition, sort].map(|all| all.into_iter().map(attribute).collect());
    IndexSchema { name, kind, partition, sort, projection, throughput }
}

fn settings(stored: Settings1) -> TableSettings {
    let Settings1 { created, throughput, is_protected, is_infrequent, tags } = stored;
    TableSettings {
        reshardings: Vec::new(),
        created,
        throughput,
        is_protected,
        is_infrequent,
        tags,
        ..TableSettings::default()
    }
}

fn attribute((name, kind): Attribute1) -> KeyAttribute {
    KeyAttribute::new(name, kind)
}

fn expiry((attribute, hides): Expiry1) -> Expiry {
    Expiry { attribute, hides }
}
