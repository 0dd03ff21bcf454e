//! A whole CSV file as rows of texts, for a sheet that is changed and written back.

use super::rows::cells;
use super::{Dialect, RowEnds, write_field};
use crate::HEAD;

/// Returns all rows that are not empty, whatever the file's separator.
pub fn read_cells(mut text: &str) -> Vec<Vec<String>> {
    let head = &text[..text.floor_char_boundary(HEAD)];
    let separator = Dialect::of(head, head == text, None).separator;
    let mut rows = Vec::new();
    while let Some(found) = RowEnds::default().next(text.as_bytes(), separator as u8, true) {
        let cells = cells(text[..found.end].trim_end_matches(['\r', '\n']), separator);
        if cells.iter().any(|it| !it.text.trim().is_empty()) {
            rows.push(cells.into_iter().map(|it| it.text.into_owned()).collect());
        }
        text = &text[found.end..];
    }
    rows
}

/// Writes a row with commas, and changes no text.
pub fn write_cells(cells: &[String], out: &mut String) {
    for (at, cell) in cells.iter().enumerate() {
        out.push_str(if at > 0 { "," } else { "" });
        if !cell.is_empty() {
            write_field(cell, out);
        }
    }
    out.push('\n');
}
