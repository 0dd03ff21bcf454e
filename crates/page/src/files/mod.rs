//! Imported files: previews of tables, and recordings of a server.

pub mod preview;
pub mod recording;
