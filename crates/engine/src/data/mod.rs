//! DynamoDB's data model: tables, items, attribute values and their notations.
//!
//! A *table* holds *items*. An item is a set of named *attributes*, each with a *value* of one of
//! ten types (Amazon DynamoDB Developer Guide, "Core components of Amazon DynamoDB" and
//! "Supported data types and naming rules in Amazon DynamoDB"):
//!
//! ```text
//!  scalar     S  string     N  number     B  binary     BOOL     NULL
//!  document   L  list       M  map        (of any values, 32 levels deep at most)
//!  set        SS            NS            BS            (of one type, each member once)
//! ```
//!
//! The table's [`TableSchema`] names one attribute, the *partition key*, or two, with a *sort key*:
//! every item must have them, as S, N or B, and no two items have the same [`Key`]. The partition
//! key alone determines the item's position on the ring. Items with the same partition key are
//! ordered by their sort key.
//!
//! ```
//! use ringscope_engine::data::{Item, KeyAttribute, KeyKind, Resolution, TableName, TableSchema};
//!
//! let airports = TableSchema::new(
//!     TableName::new("Airports")?,
//!     KeyAttribute::new("code", KeyKind::S),
//!     None,
//!     Resolution::LastWriterWins,
//! );
//! let item = Item::parse(r#"{"code": "SEA", "elevation": 132.0}"#)?;
//! assert_eq!(airports.key_of(&item)?.to_string(), "SEA");
//! assert_eq!(item.to_dynamodb_json(), r#"{"code":{"S":"SEA"},"elevation":{"N":"132"}}"#);
//! # Ok::<(), ringscope_engine::base::Error>(())
//! ```
//!
//! **Everything is checked on the way in**, whether it comes from a person, a request, or stored
//! bytes. A [`Number`] is in range and in normal form, a [`Set`] is sorted and has each member
//! once, and a [`Key`] has the types and lengths that DynamoDB allows. So the code above never
//! checks again, and equal values are equal structures. The limits of a whole item, its size and
//! its nesting ("Quotas in Amazon DynamoDB"), are checked by [`Item::check_limits`]. Reading JSON
//! calls it; code that builds an item by other means must call it too.
//!
//! **Numbers are our own decimals.** They have 38 digits, and a value that needs more is refused.
//! The crate `decimal-rs` covers DynamoDB's range to the last digit, but silently rounds a 39th
//! digit away, when reading and when adding, so that exactness would need a second reader in front
//! of it; `fastnum` keeps `0.10` and `0.1` apart and has no limits of this shape; `rust_decimal`
//! ends at 28 digits. DynamoDB needs only order, sums and digits, without multiplication or
//! rounding, and that takes less code than an adapter around a library.
//!
//! **Memory decides the shapes.** Every replica holds an item for every version: values take 24
//! bytes, items are sorted slices, and everything that travels in messages is shared.
//!
//! Must not depend on: nodes, versions, the ring, requests in flight.
//!
//! Caveats: DynamoDB publishes the size of a number only approximately, and so is [`Number::size`].
//! Table names shorter than three characters are accepted, which DynamoDB refuses. Plain JSON has
//! no sets and no binaries, so writing it loses these types.

mod index;
mod item;
mod json;
mod key;
mod key_positions;
mod name;
mod number;
pub mod ordered;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod properties;
mod recording;
mod table;
mod units;
mod value;
mod wire;

pub use index::{
    IndexKeyFault, IndexKind, IndexName, IndexSchema, KeyFault, Projected, with_size_limits,
};
pub use item::{Attribute, Item, MAX_ATTRIBUTE_NAME_BYTES, MAX_ITEM_SIZE};
pub use json::{DynamoDbJson, Json, PlainJson};
pub use key::{Key, KeyValue, MAX_PARTITION_KEY_BYTES, MAX_SORT_KEY_BYTES};
pub use key_positions::KeyPositions;
pub use name::TableName;
pub use number::{MAX_DIGITS, Number, NumberFault};
pub use recording::OpenShard;
pub use recording::{Stream, StreamView, VersionRetention};
pub use table::{Expiry, KeyAttribute, KeyKind, Resolution, TableSchema, TableSettings};
pub use units::{HalfUnits, read_units, write_units};
pub use value::{AttributeValue, MAX_NESTING, Set};
