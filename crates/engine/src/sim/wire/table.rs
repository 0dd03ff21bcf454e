//! Tables and their changes, in snapshots since format 3 and in commands since format 2.

use std::sync::Arc;

use super::bytes::{Reader, Writer};
use super::stored::{Stored, choice, record};
use crate::data::{
    Expiry, IndexKind, IndexName, IndexSchema, Key, KeyAttribute, KeyKind, KeyPositions, Projected,
    Resolution, Stream, StreamView, TableName, TableSchema, TableSettings, VersionRetention,
};
use crate::sim::snapshot::values::{read_key, write_key};
use crate::sim::{Alteration, Archiving, Source};

record!(TableSchema {
    name,
    partition_key,
    sort_key,
    resolution,
    indexes,
    expiry,
    settings,
    recording;
    key_positions
});
record!(TableSettings { created, throughput, is_protected, is_infrequent, tags, reshardings = Vec::new(), is_captured = false });
record!(IndexSchema { name, kind, partition, sort, projection, throughput });
record!(KeyAttribute { name, kind });
record!(Expiry { attribute, hides });
record!(VersionRetention { since, days, stream, is_backed_up = false });
record!(Stream { created, since, until, view, label = created });

choice!(KeyKind { 0 => S, 1 => N, 2 => B, });
choice!(Resolution { 0 => LastWriterWins, 1 => Siblings, });
choice!(IndexKind { 0 => Global, 1 => Local, });
choice!(Projected { 0 => All, 1 => KeysOnly, 2 => Include(names), });
choice!(StreamView { 0 => KeysOnly, 1 => NewImage, 2 => OldImage, 3 => NewAndOldImages, });

choice!(Alteration {
    0 => AddIndex(index),
    1 => DropIndex(name),
    2 => TimeToLive(expiry),
    3 => Describe(settings, throughputs),
    4 => PointInTimeRecovery(days),
    5 => Stream(view),
    6 => CloseShards { divides },
});

choice!(Archiving {
    0 => CreateBackup { client, table, name },
    1 => DeleteBackup(backup),
    2 => Restore { client, from, name, schema },
    3 => BackUpDropped(table),
    4 => KeepStream(table),
});

choice!(Source { 0 => Backup(backup), 1 => Instant(table, at), });

impl Stored for Arc<KeyPositions> {
    fn write(&self, w: &mut Writer) {
        w.number(self.positions.count());
        w.flag(self.is_modulo);
        w.list(&self.named, |(value, position), w| {
            let key = Key::new(value.clone().into(), None).expect("it names a partition key");
            write_key(&key, w);
            w.number(*position);
        });
    }

    fn read(r: &mut Reader<'_>) -> Option<Self> {
        let (positions, is_modulo) = (r.number::<u32>()?.try_into().ok()?, r.flag()?);
        let named = r.list(|r| Some((read_key(r, false)?.partition().clone(), r.number()?)))?;
        KeyPositions::new(positions, is_modulo, named).ok().map(Arc::new)
    }
}

impl Stored for TableName {
    fn write(&self, w: &mut Writer) {
        w.text(self.as_str());
    }

    fn read(r: &mut Reader<'_>) -> Option<Self> {
        Self::try_from(r.text()?.to_owned()).ok()
    }
}

impl Stored for IndexName {
    fn write(&self, w: &mut Writer) {
        w.text(self.as_str());
    }

    fn read(r: &mut Reader<'_>) -> Option<Self> {
        r.word()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Date;

    #[test]
    fn every_part_of_a_table_is_read_back() {
        let (key, other) =
            (KeyAttribute::new("id", KeyKind::N), KeyAttribute::new("b", KeyKind::B));
        let name = TableName::new("Music").expect("letters");
        let plain = TableSchema::new(name, key.clone(), None, Resolution::Siblings);
        let index = |name: &str, kind, projection, throughput| IndexSchema {
            name: name.parse().expect(name),
            kind,
            partition: vec![other.clone(), key.clone()],
            sort: vec![other.clone()],
            projection,
            throughput,
        };
        let full = TableSchema {
            sort_key: Some(other.clone()),
            resolution: Resolution::LastWriterWins,
            indexes: vec![
                index("one", IndexKind::Global, Projected::All, Some((1, 70_000))),
                index("two", IndexKind::Local, Projected::KeysOnly, None),
                index("three", IndexKind::Global, Projected::Include(vec!["x".into()]), None),
            ],
            expiry: Some(Expiry { attribute: "gone".into(), hides: true }),
            settings: TableSettings {
                reshardings: Vec::new(),
                is_captured: true,
                created: Date(1 << 40),
                throughput: Some((5, 6)),
                is_protected: true,
                is_infrequent: true,
                tags: vec![("k".into(), "v".into())],
            },
            recording: Some(VersionRetention {
                since: Date(9),
                days: Some(35),
                stream: None,
                is_backed_up: true,
            }),
            ..plain.clone()
        };
        let (created, since, until) = (Date(7), Date(8), Some(Date(1 << 40)));
        let stream =
            Some(Stream { created, label: since, since, until, view: StreamView::OldImage });
        let recording = Some(VersionRetention { stream, ..VersionRetention::default() });
        let streamed = TableSchema { recording, ..plain.clone() };
        for schema in [plain, full, streamed] {
            let mut writer = Writer::default();
            schema.write(&mut writer);
            let mut reader = Reader::new(&writer.bytes);
            assert_eq!(TableSchema::read(&mut reader), Some(schema));
            assert!(reader.is_at_end());
            for end in 0..writer.bytes.len() {
                assert_eq!(TableSchema::read(&mut Reader::new(&writer.bytes[..end])), None);
            }
        }
    }
}
