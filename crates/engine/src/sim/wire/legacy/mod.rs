//! Earlier formats, which are only read. Their layouts never change: a field that a live type gains
//! gets its default here.

#![allow(clippy::needless_update, reason = "later fields get their defaults")]

pub(super) mod command_1;
pub(in crate::sim) mod snapshot_1;
