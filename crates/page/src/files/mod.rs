//! Imported files: previews of tables, and recordings of a server.

pub mod columns;
pub mod preview;
pub mod recording;
