//! Events as fields with names: `type=answered request=#3 client=client answer=written`.
//!
//! The goals of lessons match these fields, so the text of an event is free to change. An event of
//! the JavaScript API has members of the same names and values. `docs/lessons.md` lists all fields.

mod fields;
mod names;
mod vocabulary;

pub use fields::{Fields, fields};
pub use names::{answer_name, type_name};
pub use vocabulary::check_field;
