//! Item keys, in the order of the ring.

use std::cmp::Ordering;
use std::fmt;
use std::sync::{Arc, LazyLock};

use serde::{Deserialize, Serialize, Serializer};

use crate::base::{Error, Region, SortedMap, hash_bytes};
use crate::data::ordered::decode_all;
use crate::data::{Key, KeyValue, TableName, TableSchema};
use crate::ring::{Positions, Token};

/// The full name of an item (table and key) and its position on the ring. Ordered by position
/// first, and items with the same partition key by their sort keys.
///
/// Only the name is serialised; the rest is computed from it. If the table has placed the key on a
/// numbered ring, that follows the table's name: `Keys#55/100`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "(String, Key)")]
pub struct ItemKey {
    pub position: Token,
    /// The first bytes of the sort key. Thousands of index entries may share a position, and most
    /// comparisons between them need only these bytes.
    sort_head: u64,
    id: Arc<(TableName, Key, Option<Pin>)>,
}

/// The position that a table gives a key, and the number of positions.
type Pin = (u32, Positions);

impl ItemKey {
    /// The name of an item whose key is hashed. [`TableSchema::item_key`] is right for every table.
    pub fn new(table: TableName, key: Key) -> Self {
        Self::pinned(table, key, None)
    }

    fn pinned(table: TableName, key: Key, pin: Option<Pin>) -> Self {
        let hash = Token::of_item(table.as_str(), &key.hash_bytes());
        // Keys at one position keep their hashes within it, which tell them apart.
        let position = pin.map_or(hash, |(position, of)| of.place_in(position, hash));
        let sort_head = key.sort().map_or(0, head);
        Self { position, sort_head, id: Arc::new((table, key, pin)) }
    }

    /// The same item, where its table places it. `schema` is that of its table, in any region.
    pub(crate) fn placed_by(self, schema: Option<&TableSchema>) -> Self {
        let pin = schema.filter(|_| !self.is_entry()).and_then(|it| it.pin(self.key()));
        match pin == self.id.2 {
            true => self,
            false => Self::pinned(self.table().clone(), self.key().clone(), pin),
        }
    }

    /// The same item, where its table among these places it.
    pub(crate) fn placed_in(self, tables: &SortedMap<TableName, TableSchema>) -> Self {
        let schema = tables.get(self.table().home());
        self.placed_by(schema)
    }

    /// Another item with the same partition key.
    pub(crate) fn with_key(&self, key: Key) -> Self {
        Self::pinned(self.table().clone(), key, self.id.2)
    }

    /// The smallest possible name at a position: the lower bound of a range that begins there.
    pub(crate) fn first_at(position: Token) -> Self {
        static LEAST: LazyLock<Arc<(TableName, Key, Option<Pin>)>> = LazyLock::new(|| {
            let table = TableName::new("-").expect("the least character of a name");
            Arc::new((table, Key::from_text("\0").expect("a short key"), None))
        });
        Self { position, sort_head: 0, id: Arc::clone(&LEAST) }
    }

    pub fn table(&self) -> &TableName {
        &self.id.0
    }

    pub fn key(&self) -> &Key {
        &self.id.1
    }

    /// The same item in the replica table of a region; `None`: in the home's table.
    pub fn in_region(&self, region: Option<Region>) -> Self {
        match self.table().region() == region {
            true => self.clone(),
            false => Self::pinned(self.table().in_region(region), self.key().clone(), self.id.2),
        }
    }

    /// Whether both items have the same table and partition key, and so the same position.
    pub fn is_beside(&self, other: &ItemKey) -> bool {
        self.table() == other.table() && self.key().partition() == other.key().partition()
    }

    /// Whether this names an entry of an index, not an item of a table.
    pub fn is_entry(&self) -> bool {
        self.table().as_str().contains('/')
    }

    /// The name without its table, in readable form. For an index entry, all values in its key:
    /// `Seattle+WA/132/SEA`.
    pub fn in_table(&self) -> String {
        match self.key().sort().filter(|_| self.is_entry()).and_then(values_in) {
            Some(values) => {
                let key = self.key().partition();
                let partition = values_in(key).unwrap_or_else(|| vec![key.clone()]);
                format!("{}/{}", joined(&partition, "+"), joined(&values, "/"))
            }
            None => self.key().to_string(),
        }
    }

    /// The partition key alone, in the same form: `Seattle+WA`.
    pub fn partition_text(&self) -> String {
        let key = self.key().partition();
        match values_in(key).filter(|_| self.is_entry()) {
            Some(values) => joined(&values, "+"),
            None if self.key().sort().is_none() => self.key().to_string(),
            None => joined(std::slice::from_ref(key), ""),
        }
    }

    /// Hash of the sort key, which tells apart the items at one position; 0 without a sort key.
    pub fn sort_hash(&self) -> u64 {
        self.id.1.sort().map_or(0, |sort| hash_bytes(&sort.bytes()))
    }
}

impl Ord for ItemKey {
    /// Written by hand because a store spends most of its time here: positions nearly always
    /// differ, and then the names are not compared. Nor are they for two copies of one key, with
    /// which most searches end.
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        match self.position.0.cmp(&other.position.0) {
            Ordering::Equal if Arc::ptr_eq(&self.id, &other.id) => Ordering::Equal,
            Ordering::Equal => {
                // Two names with the same hash are those of one partition key. So only their sort
                // keys differ, of which thousands may begin alike in an index.
                let by_sort_key = || self.key().sort().cmp(&other.key().sort());
                let by_head = self.sort_head.cmp(&other.sort_head);
                by_head.then_with(by_sort_key).then_with(|| self.id.cmp(&other.id))
            }
            unequal => unequal,
        }
    }
}

impl PartialOrd for ItemKey {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Serialize for ItemKey {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &*self.id {
            (table, key, None) => (table, key).serialize(serializer),
            (table, key, Some((at, of))) => {
                (format!("{table}#{at}/{of}"), key).serialize(serializer)
            }
        }
    }
}

impl TryFrom<(String, Key)> for ItemKey {
    type Error = Error;

    fn try_from((mut name, key): (String, Key)) -> Result<Self, Error> {
        let read = |text: String| {
            let (position, of) = text[1..].split_once('/')?;
            let of: Positions = of.parse().ok()?;
            Some((position.parse().ok().filter(|it| *it < of.count())?, of))
        };
        let pin = name.find('#').map(|at| read(name.split_off(at)));
        let pin = pin.map(|it| it.ok_or_else(|| Error::invalid("a key's position is damaged")));
        Ok(Self::pinned(name.try_into()?, key, pin.transpose()?))
    }
}

impl TableSchema {
    /// Returns the full name of this table's item with a key.
    pub fn item_key(&self, key: Key) -> ItemKey {
        let pin = self.pin(&key);
        ItemKey::pinned(self.name.clone(), key, pin)
    }

    fn pin(&self, key: &Key) -> Option<Pin> {
        let rule = self.key_positions.as_ref()?;
        Some((rule.of(key.partition())?, rule.positions))
    }
}

impl From<(TableName, Key)> for ItemKey {
    fn from((table, key): (TableName, Key)) -> Self {
        Self::new(table, key)
    }
}

impl From<ItemKey> for (TableName, Key) {
    fn from(key: ItemKey) -> Self {
        let (table, key, _) = Arc::unwrap_or_clone(key.id);
        (table, key)
    }
}

/// The first bytes of a value, as a number that is in the order of the values.
fn head(value: &KeyValue) -> u64 {
    let mut head = [0; 8];
    let mut take = |bytes: &[u8]| {
        let length = bytes.len().min(head.len());
        head[..length].copy_from_slice(&bytes[..length]);
    };
    match value {
        KeyValue::S(text) => take(text.as_bytes()),
        KeyValue::N(number) => take(&number.to_ordered_bytes()),
        KeyValue::B(bytes) => take(bytes),
    }
    u64::from_be_bytes(head)
}

/// Decodes the values packed into one part of an index entry's key.
fn values_in(part: &KeyValue) -> Option<Vec<KeyValue>> {
    match part {
        KeyValue::B(bytes) => decode_all(bytes),
        _ => None,
    }
}

/// Joins values with a separator. A backslash escapes each `/`, `+` and `\` inside a value.
fn joined(values: &[KeyValue], sign: &str) -> String {
    let escaped = |value: &KeyValue| {
        let text = value.to_string();
        match text.contains(['/', '+', '\\']) {
            true => text.replace('\\', "\\\\").replace('/', "\\/").replace('+', "\\+"),
            false => text,
        }
    };
    values.iter().map(escaped).collect::<Vec<_>>().join(sign)
}

impl fmt::Display for ItemKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.table(), self.in_table())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::AttributeValue;

    #[test]
    fn items_with_the_same_partition_key_are_in_the_order_of_their_sort_keys() {
        let number = |text: &str| AttributeValue::N(text.parse().expect("a number"));
        let binary = |bytes: &[u8]| AttributeValue::B(bytes.into());
        let table = TableName::new("T").expect("a letter");
        let key = |sort| ItemKey::new(table.clone(), Key::new("p".into(), sort).expect("short"));
        let texts = ["\0", "a", "a\0", "a\0b", "ab", "common prefix 1", "common prefix 2", "é"];
        let numbers = ["-1E100", "-20", "-3", "0", "1E-9", "3", "3.5", "20", "123456789012345678"];
        let binaries = [&[0][..], &[0, 0], &[1], &[1, 255, 0], &[255; 8], &[255; 9]];
        for sorts in [
            texts.map(AttributeValue::from).to_vec(),
            numbers.map(number).to_vec(),
            binaries.map(binary).to_vec(),
        ] {
            let all = [None].into_iter().chain(sorts.into_iter().map(Some));
            let keys: Vec<ItemKey> = all.map(key).collect();
            assert!(keys.is_sorted_by(|one, next| one < next), "{keys:?}");
            assert!(ItemKey::first_at(keys[0].position) < keys[0]);
        }
    }
}
