//! Vector indexes and SearchVectors (Developer Guide, "Vector indexes").
//!
//! A vector index names an attribute that has a list of numbers in each item. A search returns the
//! items whose vectors are nearest to a given one.
//!
//! The cluster stores nothing for an index but its definition, a [`VectorIndex`] of its table. A
//! search brings that definition to the replicas, which compare the vectors of the table's own items
//! ([`ringscope_engine::vector`]). So it is exact, while DynamoDB's is approximate, and a new index
//! needs no backfill.
//!
//! | file | contents |
//! |---|---|
//! | `define` | the rules for indexes in CreateTable, UpdateTable and restores |
//! | `describe` | indexes in responses |
//! | `entry` | the attributes that an index has of an item, and their size |
//! | `writes` | the values that writes may give to indexed attributes, and the cost of writes |
//! | `search` | SearchVectors |
//! | `condition` | `SearchConditionExpression` |
//!
//! Caveats:
//! - The replicas do not know the indexes. An update is checked before it is sent, so an invalid
//!   value that it copies from another attribute is stored. The item is then not in the index.
//! - DynamoDB limits a response to 16 MB. This limit is not checked.

mod condition;
mod define;
mod describe;
mod entry;
mod search;
mod writes;

pub(super) use crate::schema::{VectorIndex, has_index, indexes};
pub(super) use define::{change, check_billing, create, restore, updates};
pub(super) use describe::{descriptions, details, table_bytes, update_request};
pub(super) use search::search;
pub(super) use writes::{billed_bytes, check_item, check_update, written_bytes};
