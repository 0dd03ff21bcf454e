//! Table schemas: keys, indexes and settings.

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{
    AttributeValue, IndexName, IndexSchema, Item, Key, KeyPositions, KeyValue, TableName,
    VersionRetention,
};
use crate::base::{Date, Error, Result, named, written_by_name};

/// The types that a key attribute can have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum KeyKind {
    /// String.
    S,
    /// Number.
    N,
    /// Binary.
    B,
}

impl KeyKind {
    /// As [`AttributeValue::type_descriptor`].
    pub fn descriptor(self) -> &'static str {
        match self {
            Self::S => "S",
            Self::N => "N",
            Self::B => "B",
        }
    }

    /// The type for messages, such as `S (string)`.
    fn described(self) -> &'static str {
        match self {
            Self::S => "S (string)",
            Self::N => "N (number)",
            Self::B => "B (binary)",
        }
    }
}

/// A key attribute: its name, and the type of its values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyAttribute {
    pub name: Box<str>,
    pub kind: KeyKind,
}

impl KeyAttribute {
    pub fn new(name: impl Into<Box<str>>, kind: KeyKind) -> Self {
        Self { name: name.into(), kind }
    }

    /// Refuses a value of another type.
    fn check(&self, value: &KeyValue, role: &str) -> Result<()> {
        if value.kind() == self.kind {
            return Ok(());
        }
        Err(Error::invalid(format!(
            "the {role} {:?} must be of type {}, but is of type {}",
            self.name,
            self.kind.described(),
            value.kind().described(),
        )))
    }
}

impl fmt::Display for KeyAttribute {
    /// The notation of a declaration: the name alone for a string, `name:N` or `name:B` otherwise.
    /// A name with a colon gets `:S`, so that the notation stays unambiguous.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = match self.kind {
            KeyKind::S if self.name.contains(':') => ":S",
            KeyKind::S => "",
            KeyKind::N => ":N",
            KeyKind::B => ":B",
        };
        write!(f, "{}{kind}", self.name)
    }
}

/// The schema of a table: its primary key, its indexes, and its settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TableSchema {
    pub name: TableName,
    pub partition_key: KeyAttribute,
    pub sort_key: Option<KeyAttribute>,
    pub resolution: Resolution,
    /// The secondary indexes, with distinct names.
    pub indexes: Vec<IndexSchema>,
    pub expiry: Option<Expiry>,
    pub settings: TableSettings,
    /// The old versions that the table keeps, if any.
    pub recording: Option<VersionRetention>,
    /// Where its keys stand on a numbered ring, unless all are hashed.
    pub key_positions: Option<Arc<KeyPositions>>,
}

/// The TTL settings of a table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Expiry {
    /// A number attribute with the time at which its item expires, in seconds since 1970.
    pub attribute: Box<str>,
    /// Whether reads leave out expired items at once. Otherwise, as in DynamoDB, they can be read
    /// until they are deleted in the background.
    pub hides: bool,
}

/// Settings of a table that its nodes do not act on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TableSettings {
    pub created: Date,
    /// Provisioned read and write units per second; `None` with on-demand billing.
    pub throughput: Option<(u64, u64)>,
    /// Whether deletion protection is on.
    pub is_protected: bool,
    /// Whether the table class is "infrequent access".
    pub is_infrequent: bool,
    /// The keys and values of the tags, sorted.
    pub tags: Vec<(Box<str>, Box<str>)>,
    /// The dates at which commands have closed the shards of its streams, each with the number of
    /// shards from then on.
    pub reshardings: Vec<(Date, u8)>,
    /// Whether its changes are kept even without a stream, for a Kinesis destination.
    pub is_captured: bool,
}

impl TableSettings {
    /// Returns the read and write units per second that a request has set as the warm throughput of the
    /// table, or of an index; 0 if it has set none. DynamoDB's API stores them as a tag.
    pub fn warm_throughput(&self, index: Option<&str>) -> (u64, u64) {
        let name = index.map_or("aws:warm".to_owned(), |index| format!("aws:warm/{index}"));
        let tag = self.tags.iter().find(|(key, _)| **key == *name);
        let (reads, writes) = tag.and_then(|(_, units)| units.split_once(' ')).unwrap_or_default();
        (reads.parse().unwrap_or_default(), writes.parse().unwrap_or_default())
    }
}

named! {
    /// The handling of concurrent writes to the same item.
    #[derive(Default)]
    Resolution:
    /// Keeps the version with the highest timestamp, as in DynamoDB.
    #[default]
    LastWriterWins = "lww",
    /// Keeps concurrent versions as siblings, until a write whose context covers them replaces them
    /// (Dynamo paper, section 4.4).
    Siblings = "siblings"
}

written_by_name!(Resolution, "conflict resolution", "lww (last writer wins) or siblings");

impl TableSchema {
    /// A table without indexes and without TTL.
    pub fn new(
        name: TableName,
        partition_key: KeyAttribute,
        sort_key: Option<KeyAttribute>,
        resolution: Resolution,
    ) -> Self {
        let (indexes, expiry, settings) = (Vec::new(), None, TableSettings::default());
        let (recording, key_positions) = (None, None);
        Self {
            name,
            partition_key,
            sort_key,
            resolution,
            indexes,
            expiry,
            settings,
            recording,
            key_positions,
        }
    }

    pub fn index(&self, name: &IndexName) -> Option<&IndexSchema> {
        self.indexes.iter().find(|index| index.name == *name)
    }

    /// The name under which the table's items are stored, or the entries of one of its indexes.
    pub(crate) fn source(&self, index: Option<&IndexSchema>) -> TableName {
        index.map_or_else(|| self.name.clone(), |it| TableName::of_index(&self.name, &it.name))
    }

    /// The attributes of the primary key: the partition key, and the sort key if there is one.
    pub fn key_attributes(&self) -> impl Iterator<Item = &KeyAttribute> {
        std::iter::once(&self.partition_key).chain(&self.sort_key)
    }

    /// The key of an item, from its key attributes.
    pub fn key_of(&self, item: &Item) -> Result<Key> {
        let partition = self.key_value(item, &self.partition_key, "partition key")?;
        let sort = match &self.sort_key {
            Some(attribute) => Some(self.key_value(item, attribute, "sort key")?),
            None => None,
        };
        let key = Key::new(partition.clone(), sort.cloned())?;
        self.check_key(&key)?;
        Ok(key)
    }

    fn key_value<'a>(
        &self,
        item: &'a Item,
        attribute: &KeyAttribute,
        role: &str,
    ) -> Result<&'a AttributeValue> {
        item.get(&attribute.name).ok_or_else(|| {
            Error::invalid(format!(
                "the item lacks the attribute {:?}, the {role} of table {}: add it",
                attribute.name, self.name
            ))
        })
    }

    /// Refuses a key whose parts or types differ from this schema.
    pub fn check_key(&self, key: &Key) -> Result<()> {
        self.partition_key.check(key.partition(), "partition key")?;
        self.key_positions.iter().try_for_each(|rule| rule.check_key(key.partition()))?;
        match (&self.sort_key, key.sort()) {
            (None, None) => Ok(()),
            (Some(attribute), Some(value)) => attribute.check(value, "sort key"),
            (Some(attribute), None) => Err(Error::invalid(format!(
                "the key {key} lacks the sort key {:?}, which table {} needs: add it",
                attribute.name, self.name
            ))),
            (None, Some(_)) => Err(Error::invalid(format!(
                "the key {key} has a sort key, but table {} has none: leave it out",
                self.name
            ))),
        }
    }

    /// Adds the attributes of this key to the item. Fails if the item has other values for them.
    pub fn with_key(&self, mut item: Item, key: &Key) -> Result<Item> {
        self.check_key(key)?;
        put_key_attribute(&mut item, &self.partition_key, key.partition())?;
        if let (Some(attribute), Some(value)) = (&self.sort_key, key.sort()) {
            put_key_attribute(&mut item, attribute, value)?;
        }
        Ok(item)
    }
}

fn put_key_attribute(item: &mut Item, attribute: &KeyAttribute, value: &KeyValue) -> Result<()> {
    let value = AttributeValue::from(value.clone());
    match item.get(&attribute.name) {
        Some(carried) if *carried == value => Ok(()),
        Some(carried) => Err(Error::invalid(format!(
            "attribute {:?} is {} in the item but {} in the key: make them equal, or leave the \
             attribute out of the item",
            attribute.name,
            carried.to_json(),
            value.to_json(),
        ))),
        None => {
            item.insert(attribute.name.clone(), value);
            Ok(())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn schema() -> TableSchema {
        TableSchema::new(
            TableName::new("Flights").expect("letters"),
            KeyAttribute::new("airport", KeyKind::S),
            Some(KeyAttribute::new("number", KeyKind::N)),
            Resolution::default(),
        )
    }

    #[test]
    fn the_entries_of_an_index_have_their_own_name() {
        let table = TableName::new("Flights").expect("letters");
        let index = IndexName::new("by-number").expect("letters");
        let name = TableName::of_index(&table, &index);
        assert_eq!(name.as_str(), "Flights/by-number");
        assert_eq!(name.as_index(), Some((table.clone(), index)));
        assert_eq!(table.as_index(), None);
        let bytes = postcard::to_vec(&name).expect("memory suffices");
        assert_eq!(postcard::from_bytes(&bytes), Ok(name));
    }

    #[test]
    fn the_key_is_read_from_the_item() {
        let item = Item::from_json(r#"{"airport": "SEA", "number": 7, "to": "ZRH"}"#);
        let key = schema().key_of(&item.expect("valid")).expect("has both");
        assert_eq!(key, Key::new("SEA".into(), Some(7.into())).expect("short"));
        for (item, complaint) in [
            (r#"{"number": 7}"#, "lacks the attribute \"airport\""),
            (r#"{"airport": "SEA"}"#, "lacks the attribute \"number\""),
            (r#"{"airport": "SEA", "number": "7"}"#, "must be of type N (number)"),
            (r#"{"airport": ["SEA"], "number": 7}"#, "cannot be of type L"),
            (r#"{"airport": "", "number": 7}"#, "cannot be empty"),
        ] {
            let error = schema().key_of(&Item::from_json(item).expect(item)).expect_err(item);
            assert!(error.message.contains(complaint), "{error}");
        }
    }

    #[test]
    fn the_key_is_added_to_the_item() {
        let key = Key::new("SEA".into(), Some(7.into())).expect("short");
        let with_key = |text: &str| schema().with_key(Item::from_json(text).expect(text), &key);
        let whole = with_key(r#"{"to": "ZRH", "airport": "SEA"}"#).expect("agrees");
        assert_eq!(whole.to_json(), r#"{"airport":"SEA","number":7,"to":"ZRH"}"#);
        assert_eq!(schema().key_of(&whole), Ok(key.clone()));
        let error = with_key(r#"{"airport": "ZRH"}"#).expect_err("differs");
        assert!(error.message.contains(r#""airport" is "ZRH" in the item but "SEA" in the key"#));
    }

    #[test]
    fn keys_of_another_shape_are_refused() {
        let mut without_sort = schema();
        without_sort.sort_key = None;
        let long = Key::new("SEA".into(), Some(7.into())).expect("short");
        let short = Key::from_text("SEA").expect("short");
        assert!(without_sort.check_key(&long).is_err());
        assert!(schema().check_key(&short).is_err());
        assert_eq!(schema().check_key(&long), Ok(()));
        assert_eq!(without_sort.check_key(&short), Ok(()));
    }
}
