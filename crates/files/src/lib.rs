//! Exports and imports: the items of a table as files in DynamoDB's formats, and a session as calls
//! of its SDKs.
//!
//! ```text
//!   world ──newest version of each item──▶ Export ──▶ table.json.gz · table.json · table.csv
//!   file ──pieces──▶ Reader ──▶ rows: a line number, and an item or an error
//!                      │                 └──▶ quorum writes, like those of any client
//!                      └─ decompresses, finds line ends and quotes, holds at most a row and a piece
//!   run ──▶ calls ──▶ AWS CLI (bash) · Python (boto3) · JavaScript (AWS SDK v3)
//! ```
//!
//! **Exported** is the newest version of each item on any node, whether the node is up or down, and
//! also in hints. No client could read that reliably: a scan through the API takes virtual time,
//! changes the run, and may miss its quorum. An export changes nothing, not even the digests, so it
//! is possible at any point of a run. Items are in the order of the ring, as in a scan.
//!
//! **DynamoDB JSON** (Developer Guide, "DynamoDB table export output format" and "Amazon S3 import
//! formats for DynamoDB"): one line `{"Item":{"id":{"S":"a"}}}` per item, plain or compressed with
//! gzip. It keeps every type.
//!
//! **CSV** (the same pages): the first line names the columns, commas separate fields, a field may
//! be in double quotes, and a double quote inside is written twice. Columns of key attributes, the
//! table's and its indexes', have the types of the schema; all others are read as strings. So CSV
//! turns numbers, binaries, booleans, nulls, lists, maps and sets into text, unless they are in
//! keys. [`losses`] lists these attributes, and the user must agree to an export with losses. An
//! empty field means that the item has no such attribute. So does `""`, because many programs write
//! every field in quotes; [`ReadOptions::keeps_empty_strings`] makes it an empty string, as exports
//! mean it.
//!
//! **Imports** accept many other forms that programs and people write. One reader serves the page,
//! its worker and the command line: it recognises the type of a file from its content, never from
//! its name alone, and reports it.
//!
//! | module | what it does |
//! |---|---|
//! | `content` | what a file is: items, a scenario, a lesson, a snapshot, or nothing that is read |
//! | `signature` | what a file is instead of text |
//! | `unpack`, `zstd` | decompress, in pieces |
//! | `encoding` | converts text to UTF-8 |
//! | `csv`, `json` | the rows of a file, in all their forms |
//! | `reader` | items from the pieces of a file, with the settings in `options` |
//! | `survey`, `propose` | what whole files have, and the keys that fit |
//! | `fixed_types`, `stored_types` | the types that a table and its items give to the columns of a CSV |
//! | `manifest` | the data files of an export to S3, of Data Pipeline, or of dynamodump |
//! | `description` | the table in a request for CreateTable, or in the response of DescribeTable |
//! | `model` | data models of NoSQL Workbench |
//! | `lines` | tables and items as lines of a scenario |
//! | `export` | a table as a file |
//! | `calls` | a run as requests of DynamoDB's API, with notes where there is no request |
//! | `script` | requests as programs |
//!
//! Must not depend on: the page, web workers, the file system.
//!
//! Caveats: of a table that keeps siblings, the newest one is exported. A value that a round of
//! consensus has accepted but not chosen is in no store, and so not in a file. If two rows of a
//! file have the same key, the later one is written later; DynamoDB's own import keeps either of
//! them.

mod calls;
mod content;
mod csv;
mod description;
mod encoding;
mod export;
mod fixed_types;
mod json;
mod line_count;
mod lines;
mod manifest;
mod model;
mod options;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod properties;
mod propose;
mod reader;
mod script;
mod signature;
mod stored_types;
mod survey;
#[cfg(test)]
#[path = "../../../tests/sweep/mod.rs"]
mod sweep;
mod unpack;
mod zstd;

pub use calls::{Call, Entry, LOADER, calls};
pub use content::Content;
pub use csv::{ColumnFacts, SameNumber, WhyText, read_cells, typed_cell, write_cells};
pub use description::Description;
pub use encoding::{Encoding, Guess, text_of, text_of_utf8};
pub use export::{
    Export, Loss, formulas, losses, newest_items, typed_attributes, write_for_spreadsheet,
};
pub use fixed_types::FixedTypes;
pub use json::unwrapped;
pub use lines::{delete_line, put_line, table_lines};
pub use manifest::{DataFiles, Manifest, data_files, is_aside};
pub use model::Model;
pub use options::{Decimal, Format, Header, ReadOptions, separator, separator_name};
pub use propose::{Proposal, propose, table_name};
pub use reader::{About, Batch, Layout, Reader, Row};
pub use script::{Program, script};
pub use signature::HEAD;
pub use stored_types::StoredTypes;
pub use survey::Survey;
pub use unpack::{Packing, gzip};
