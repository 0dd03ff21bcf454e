//! The tables of snapshots in formats 1 and 2.
//!
//! ```text
//!   table       name: text, partition key: attribute, maybe a sort key,
//!               resolution: text (lww, siblings), list of indexes, maybe expiry, about,
//!               recording: 0 none, 1 one, 2 one and a stream
//!   attribute   name: text, type: text (S, N, B)
//!   index       name: text, local: flag, partition key and sort key: lists of attributes,
//!               projection: 0 all, 1 keys only, 2 and a list of names; maybe throughput
//!   expiry      TTL attribute: text, hides expired items: flag
//!   about       created: instant, maybe throughput, deletion protection, infrequent access: flags,
//!               tags: list of two texts each
//!   throughput  provisioned read and write units per second: numbers
//!   recording   since: instant, maybe the days that a restore may go back: number
//!   stream      created, since: instants, maybe until: instant, view: text (as in DynamoDB)
//!   instant     microseconds of virtual time: number
//! ```

use crate::base::Date;
use crate::data::{
    Expiry, IndexKind, IndexName, IndexSchema, KeyAttribute, KeyKind, Projected, Stream,
    StreamView, TableName, TableSchema, TableSettings, VersionRetention,
};
use crate::sim::wire::bytes::Reader;

pub fn read_table(r: &mut Reader<'_>) -> Option<TableSchema> {
    let name = TableName::of_any_region(r.text()?).ok()?;
    let plain = TableSchema::new(name, read_attribute(r)?, r.maybe(read_attribute)?, r.word()?);
    Some(TableSchema {
        indexes: r.list(read_index)?,
        expiry: r.maybe(|r| Some(Expiry { attribute: r.text()?.into(), hides: r.flag()? }))?,
        settings: TableSettings {
            reshardings: Vec::new(),
            created: Date(r.number()?),
            throughput: read_throughput(r)?,
            is_protected: r.flag()?,
            is_infrequent: r.flag()?,
            tags: r.list(|r| Some((r.text()?.into(), r.text()?.into())))?,
            ..TableSettings::default()
        },
        recording: read_recording(r)?,
        ..plain
    })
}

/// Reads a closed stream, which is stored as the stream of its table.
pub fn read_closed_stream(r: &mut Reader<'_>) -> Option<(TableSchema, Stream)> {
    let schema = read_table(r)?;
    let stream = schema.recording?.stream?;
    Some((schema, stream))
}

fn read_recording(r: &mut Reader<'_>) -> Option<Option<VersionRetention>> {
    let kind = r.number::<u8>().filter(|kind| *kind <= 2)?;
    if kind == 0 {
        return Some(None);
    }
    let recording = VersionRetention {
        since: Date(r.number()?),
        days: r.maybe(Reader::number)?,
        ..VersionRetention::default()
    };
    let stream = match kind {
        2 => {
            let (created, since) = (Date(r.number()?), Date(r.number()?));
            let until = r.maybe(|r| Some(Date(r.number()?)))?;
            let view = StreamView::from_name(r.text()?)?;
            Some(Stream { created, label: created, since, until, view })
        }
        _ => None,
    };
    Some(Some(VersionRetention { stream, ..recording }))
}

fn read_attribute(r: &mut Reader<'_>) -> Option<KeyAttribute> {
    let name = r.text()?;
    let kind = match r.text()? {
        "S" => KeyKind::S,
        "N" => KeyKind::N,
        "B" => KeyKind::B,
        _ => return None,
    };
    Some(KeyAttribute::new(name, kind))
}

fn read_index(r: &mut Reader<'_>) -> Option<IndexSchema> {
    Some(IndexSchema {
        name: r.word::<IndexName>()?,
        kind: if r.flag()? { IndexKind::Local } else { IndexKind::Global },
        partition: r.list(read_attribute)?,
        sort: r.list(read_attribute)?,
        projection: match r.number::<u8>()? {
            0 => Projected::All,
            1 => Projected::KeysOnly,
            2 => Projected::Include(r.list(|r| Some(r.text()?.into()))?),
            _ => return None,
        },
        throughput: read_throughput(r)?,
    })
}

fn read_throughput(r: &mut Reader<'_>) -> Option<Option<(u64, u64)>> {
    r.maybe(|r| Some((r.number()?, r.number()?)))
}
