//! Wire types: the bytes of commands and tables in files. Every later version reads them.
//!
//! The engine has two encodings:
//!
//! | encoding | used by | changes |
//! |---|---|---|
//! | wire | part 1 of snapshots; commands in state files, recordings and links | only as below |
//! | live ([`live_encoding`](super::command::live_encoding), derived `serde`) | digests; part 2 of snapshots | with the types; then raise [`EXACT_TAG`](super::EXACT_TAG) |
//!
//! # Adding to a format
//!
//! | new | step |
//! |---|---|
//! | mode of replication | none: its row in `modes!` stores it by name |
//! | other setting of the cluster | write and read its name in `snapshot/settings.rs` |
//! | field of a table, an index, or their settings | add `field = default` to the end of its `record!` in [`table`] |
//! | command | give its row in `command/mod.rs` the next number |
//! | action of a request | add a variant to the end in `protocol/client/wire.rs` |
//! | optional part of a version | give it the next bit in `snapshot/values.rs` |
//! | field of another type in a command | make the type a `record!`, give the command a new number, and copy the old layout to [`legacy`] |
//!
//! A file without a setting or field gets its default, which must therefore behave as versions
//! before it did. A file with an unknown one is refused.
//!
//! | file | contents |
//! |---|---|
//! | `bytes` | numbers, texts and lists |
//! | `stored` | records and choices, which can grow |
//! | `table`, `modes`, `command` | the present formats |
//! | `legacy` | earlier formats, which are only read |

pub(super) mod bytes;
pub(super) mod command;
pub(super) mod legacy;
pub(super) mod modes;
pub(super) mod stored;
mod table;

pub(super) use stored::Stored;
