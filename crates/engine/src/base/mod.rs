//! Foundations of all other modules: identifiers, virtual time, seeded random streams, digests, and
//! the error type for users.
//!
//! Must not depend on: nodes, messages, tables, the page.

mod date;
mod digest;
mod error;
mod growth;
mod ids;
mod mutation;
pub(crate) mod positions;
mod random;
mod region;
mod sorted_map;
mod time;
mod words;

pub use date::Date;
pub use digest::{Digest, DigestChain};
pub(crate) use digest::{hash_bytes, hash_word};
pub use error::{Error, ErrorKind, Result};
pub(crate) use growth::insert_tightly;
pub use ids::{ClientId, EventSeq, Incarnation, MessageId, NodeId, RequestId, WorkloadId};
pub use mutation::{Mutation, mutated, with_asserted_mutation, with_mutation};
pub(crate) use mutation::{invariant, is_excused};
pub use random::{Distribution, RandomStream};
pub use region::Region;
pub(crate) use sorted_map::SortedMap;
pub(crate) use time::earliest;
pub use time::{Duration, UNIX_EPOCH_S, VirtualTime, format_us};
pub use words::{counted, hundredths, joined, named, quoted, tenths};
pub(crate) use words::{words, written_by_name};
