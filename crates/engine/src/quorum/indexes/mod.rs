//! Secondary indexes: their entries follow the items of their tables.
//!
//! | file | contents |
//! |---|---|
//! | `updates` | sending the updates that follow from a version |
//! | `check` | comparing indexes with their tables, and repairing both |
//! | `backfill` | filling new indexes, and dropping deleted ones |

mod backfill;
mod check;
mod updates;

pub(super) use backfill::IndexWork;
pub(super) use updates::any;
