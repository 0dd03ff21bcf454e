//! The rows of a CSV file, and their cells.
//!
//! A double quote opens a cell only at its beginning, after blanks at most; elsewhere it is text, as
//! in `1,5" pipe`. Between quotes, a cell may have separators and line ends, and a quote is written
//! twice. A quote that is opened and not closed before the next separator or line end costs only its
//! own row: otherwise all rows up to the next quote would be taken for its cell.
//!
//! The crate `csv-core` is not used here. It tells neither where a stray quote was opened, nor
//! whether an empty cell was quoted. `docs/files.md` promises that an invalid row costs only itself, and
//! that `""` can be an empty string.

use std::borrow::Cow;

/// Finds the end of each row in a text that arrives in pieces.
#[derive(Clone, Copy, Debug, Default)]
pub struct RowEnds {
    /// Up to here, the row has been searched for its end.
    at: usize,
    state: PlaceInRow,
    /// Where the last quote was opened.
    quote: usize,
}

/// The position in a row.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum PlaceInRow {
    /// At the beginning of a cell.
    #[default]
    Begin,
    Plain,
    Quoted,
    /// Right after a quote in a quoted cell: it closes the cell, unless another one follows.
    Closed,
    /// After a closed cell and blanks.
    Spaced,
    /// In a row with a stray quote.
    Stray,
}

/// A row, with its line end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RowEnd {
    pub end: usize,
    /// Whether a quote is opened in it and not closed properly.
    pub is_stray: bool,
}

impl RowEnds {
    /// Returns the end of the row at the beginning of `text`, or `None` if more of the text is
    /// needed. The next call must pass the same text with more of it, or the text after the row.
    pub fn next(&mut self, text: &[u8], separator: u8, is_over: bool) -> Option<RowEnd> {
        while let Some(byte) = text.get(self.at).copied() {
            // Without a line feed after it, a carriage return ends a line too.
            let ends = match (byte, text.get(self.at + 1)) {
                (b'\n', _) => true,
                (b'\r', Some(next)) => *next != b'\n',
                (b'\r', None) if self.state != PlaceInRow::Quoted && !is_over => return None,
                (b'\r', None) => true,
                _ => false,
            };
            self.state = match self.state {
                PlaceInRow::Quoted if byte == b'"' => PlaceInRow::Closed,
                PlaceInRow::Quoted => PlaceInRow::Quoted,
                PlaceInRow::Closed if byte == b'"' => PlaceInRow::Quoted,
                state if ends => return Some(self.end(self.at + 1, state == PlaceInRow::Stray)),
                PlaceInRow::Stray => PlaceInRow::Stray,
                _ if byte == separator => PlaceInRow::Begin,
                PlaceInRow::Closed | PlaceInRow::Spaced if is_blank(byte) => PlaceInRow::Spaced,
                PlaceInRow::Closed | PlaceInRow::Spaced => {
                    match line_end(&text[self.quote..=self.at]) {
                        Some(end) => return Some(self.end(self.quote + end, true)),
                        None => PlaceInRow::Stray,
                    }
                }
                PlaceInRow::Begin if byte == b'"' => {
                    self.quote = self.at;
                    PlaceInRow::Quoted
                }
                PlaceInRow::Begin if is_blank(byte) => PlaceInRow::Begin,
                PlaceInRow::Begin | PlaceInRow::Plain => PlaceInRow::Plain,
            };
            self.at += 1;
        }
        match is_over && !text.is_empty() {
            true if self.state == PlaceInRow::Quoted => Some(self.stray(text)),
            true => Some(self.end(text.len(), self.state == PlaceInRow::Stray)),
            false => None,
        }
    }

    /// Whether the search has come to the inside of a quoted cell.
    pub fn is_quoted(&self) -> bool {
        self.state == PlaceInRow::Quoted
    }

    /// Gives up on the quote that was opened last: its row ends with its line.
    pub fn stray(&mut self, text: &[u8]) -> RowEnd {
        let end = line_end(&text[self.quote..]).map_or(text.len(), |end| self.quote + end);
        self.end(end, true)
    }

    fn end(&mut self, end: usize, is_stray: bool) -> RowEnd {
        *self = Self::default();
        RowEnd { end, is_stray }
    }
}

fn is_blank(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\r')
}

/// Whether a line has no cells: it is empty, or the fence of a Markdown block.
pub fn has_no_cells(line: &str) -> bool {
    matches!(line.trim(), "" | "```")
}

/// Returns the position after the first line end.
pub fn line_end(text: &[u8]) -> Option<usize> {
    let at = text.iter().position(|byte| matches!(byte, b'\n' | b'\r'))?;
    Some(at + if text[at..].starts_with(b"\r\n") { 2 } else { 1 })
}

/// A cell of a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell<'a> {
    pub text: Cow<'a, str>,
    pub is_quoted: bool,
    /// Whether a space comes first, before the quote if there is one.
    pub is_spaced: bool,
}

/// Splits a row without its line end and without stray quotes into its cells.
pub fn cells(row: &str, separator: char) -> Vec<Cell<'_>> {
    let (mut cells, mut rest) = (Vec::new(), Some(row));
    while let Some(text) = rest {
        let begin = text.trim_start_matches(|c| matches!(c, ' ' | '\t') && c != separator);
        let (mut cell, after) = match begin.strip_prefix('"') {
            Some(quoted) => quoted_cell(quoted, separator),
            None => {
                let (text, after) = match text.split_once(separator) {
                    Some((text, after)) => (text, Some(after)),
                    None => (text, None),
                };
                (Cell { text: text.into(), is_quoted: false, is_spaced: false }, after)
            }
        };
        cell.is_spaced = text.starts_with(' ') && separator != ' ';
        cells.push(cell);
        rest = after;
    }
    cells
}

/// Reads a cell whose first quote has been removed. Returns it with the text after its separator.
fn quoted_cell(text: &str, separator: char) -> (Cell<'_>, Option<&str>) {
    let mut from = 0;
    let end = loop {
        match text[from..].find('"').map(|at| from + at) {
            Some(at) if text[at + 1..].starts_with('"') => from = at + 2,
            Some(at) => break at,
            None => break text.len(),
        }
    };
    let content = &text[..end];
    let content = match content.contains('"') {
        true => Cow::Owned(content.replace("\"\"", "\"")),
        false => Cow::Borrowed(content),
    };
    let after = text[end..].split_once(separator).map(|(_, after)| after);
    (Cell { text: content, is_quoted: true, is_spaced: false }, after)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Splits a text that arrives in pieces of any size. Stray rows are marked.
    fn rows(text: &str) -> Vec<String> {
        let in_pieces = |size: usize| {
            let (mut ends, mut found, mut from, mut end) = (RowEnds::default(), Vec::new(), 0, 0);
            while from < text.len() {
                let is_over = end == text.len();
                match ends.next(&text.as_bytes()[from..end], b',', is_over) {
                    Some(row) => {
                        let mark = if row.is_stray { "! " } else { "" };
                        found.push(format!("{mark}{}", &text[from..from + row.end]));
                        from += row.end;
                    }
                    None => end = text.len().min(end + size),
                }
            }
            found
        };
        let whole = in_pieces(usize::MAX >> 1);
        (1..6).for_each(|size| assert_eq!(in_pieces(size), whole, "in pieces of {size}"));
        whole
    }

    #[test]
    fn a_stray_quote_costs_only_its_own_row() {
        for (text, found) in [
            ("a,b\nc,d", &["a,b\n", "c,d"][..]),
            ("a\r\nb\rc\n\nd\r", &["a\r\n", "b\r", "c\n", "\n", "d\r"]),
            ("\"a\nb\",\"c\r\"\r\nd", &["\"a\nb\",\"c\r\"\r\n", "d"]),
            ("a,1.5\" pipe\nb,2\" pipe\n", &["a,1.5\" pipe\n", "b,2\" pipe\n"]),
            ("a, \"b,\nc\" ,d\ne", &["a, \"b,\nc\" ,d\n", "e"]),
            ("a,\"b\"\"\"\nc", &["a,\"b\"\"\"\n", "c"]),
            ("a,\"open\nb,x\nc,y\n", &["! a,\"open\n", "b,x\n", "c,y\n"]),
            ("a,\"open\nb,\"good\"\nc,y\n", &["! a,\"open\n", "b,\"good\"\n", "c,y\n"]),
            ("a,\"5\" pipe,x\nb\n", &["! a,\"5\" pipe,x\n", "b\n"]),
            ("a,\"5\" pipe", &["! a,\"5\" pipe"]),
        ] {
            assert_eq!(rows(text), found, "{text:?}");
        }
    }

    #[test]
    fn rows_are_split_into_cells() {
        for (row, separator, found) in [
            ("a,b,", ',', &["a", "b", ""][..]),
            ("", ',', &[""]),
            ("\"a,b\" , \"say \"\"hi\"\"\",1\" pipe", ',', &["a,b", "say \"hi\"", "1\" pipe"]),
            (" a ;b", ';', &[" a ", "b"]),
            ("a\t\t\"b\t\"", '\t', &["a", "", "b\t"]),
            ("a \"b c\" d", ' ', &["a", "b c", "d"]),
        ] {
            let cells = cells(row, separator);
            let texts: Vec<&str> = cells.iter().map(|cell| &*cell.text).collect();
            assert_eq!(texts, found, "{row:?}");
        }
        assert!(cells("a,\"\"", ',')[1].is_quoted && !cells("a,", ',')[1].is_quoted);
    }
}
