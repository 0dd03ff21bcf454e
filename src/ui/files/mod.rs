//! Import and export. Only the drop zone is in the main file: the rest loads when it is first used.

mod drop_zone;
mod entries;
mod export_dialog;
mod folder;
mod import_columns;
mod import_dialog;
mod import_form;
pub mod script;
mod state;

pub use drop_zone::{DropZone, files_of};
pub use state::{Rows, open_rows};

use super::platform::parts::part;
use super::widgets::Draw;

part!(pub IMPORT: Draw = import_dialog::import, in files);
part!(pub EXPORT: Draw = export_dialog::export, in files);
