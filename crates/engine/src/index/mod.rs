//! Secondary indexes: the entries that an item has in them, and the updates that follow when it
//! changes.
//!
//! The entries of an index are items of an internal table, `TABLE/INDEX`. So they have a position
//! on the ring, owners, quorums and tombstones like all items, and the same mechanisms keep their
//! replicas equal.
//!
//! ```text
//!  item    Airports/SEA              {code: SEA, state: WA, city: Seattle, …}
//!  entry   Airports/by-state/WA/‹SEA›           at the position of "WA", sorted by what follows
//!          Airports/by-city/‹WA, Seattle›/‹SEA› several attributes are encoded as one key
//! ```
//!
//! **An entry has the stamp of the item version that it was made from.** If a newer version does
//! not have this entry, the entry gets a tombstone with the newer stamp. So updates may arrive
//! repeatedly, in any order, and from any number of replicas: the last writer wins among entries
//! exactly as it does among items.
//!
//! Must not depend on: which node owns what, how updates travel.
//!
//! Caveats: an item is not in the index if one of its key attributes cannot be a key, because it is
//! missing, of another type, empty, or too long. The API decides whether to refuse such an item.

mod entry;

pub use crate::data::ordered::{after, begin, decode, decode_all, encode, encode_all};
pub use entry::{
    EntryKey, Update, base_of, decode_key, entries, entry, entry_key, partition_of, removals,
    updates,
};

use crate::base::Digest;
use crate::data::{IndexSchema, TableName};

/// Returns a number that tells an index from a deleted one with the same name.
pub fn index_definition(index: &IndexSchema, name: &TableName) -> u64 {
    let defined = (name, &index.partition, &index.sort, &index.projection);
    let bytes = postcard::to_vec(&defined).expect("memory suffices");
    let Digest(digest) = Digest::of(&bytes);
    u64::from_le_bytes(digest[..8].try_into().expect("eight bytes of sixteen"))
}
