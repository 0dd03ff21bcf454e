//! Recognises how a CSV file is written: its separator, the lines above its header, and whether it
//! has one.
//!
//! ```text
//! sep=;                                  Excel's note on the separator
//! Customers, as of May;;                 a title
//! id;name;city                           the header
//! 7;Ada;London
//! ```
//!
//! DynamoDB's import takes six separators (API Reference, "CsvOptions"). The right one divides most
//! rows into at least two cells, and into no more than the header has: a row may leave out its last
//! empty cells. A row above the header is narrower than the rest of the table, and at most half
//! of its cells have a value, or it is a sentence.
//!
//! Caveats: a colon or a space is recognised only if it divides every row in the same way, because
//! texts are full of them; one row may differ if the first column is named like a key.
//! A header that has only numbers is taken for data.

use super::rows::{Cell, RowEnds, cells, has_no_cells, line_end};
use crate::options::SEPARATORS;
use ringscope_engine::data::Number;

/// Number of rows that are looked at.
const SAMPLE: usize = 100;
/// Maximum number of rows above the header.
const MAX_ABOVE: usize = 20;

/// How a file is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dialect {
    pub separator: char,
    /// Number of rows above the header that are not empty.
    pub above: usize,
    pub has_header: bool,
    /// Whether the first column only counts the rows, without a name, as in a file of pandas.
    pub has_index: bool,
    /// Whether a space follows every separator, as in `id, name`. It belongs to no cell.
    pub has_spaces: bool,
}

impl Dialect {
    /// Recognises the dialect from the beginning of a text. `known` is the separator, if the user
    /// has named it.
    pub fn of(head: &str, is_whole: bool, known: Option<char>) -> Self {
        let noted = noted_separator(head);
        let rest = match noted {
            Some(_) => &head[line_end(head.as_bytes()).unwrap_or(head.len())..],
            None => head,
        };
        let table = match known.or(noted) {
            Some(separator) => Sample::of(rest, is_whole, separator),
            None => Sample::divided(rest, is_whole),
        };
        let above = table.above();
        let below = &table.rows[above..];
        let has_header = !is_data(below);
        let has_index = has_header && counts_rows(below);
        let above = above + usize::from(noted.is_some());
        let has_spaces = below.len() > 1 && goes_on_after_spaces(below);
        Self { separator: table.separator, above, has_header, has_index, has_spaces }
    }
}

/// Returns the separator in Excel's note `sep=;` on the first line.
fn noted_separator(head: &str) -> Option<char> {
    let line = head.split(['\n', '\r']).next()?.trim_matches('"');
    let is_note = line.get(..4)?.eq_ignore_ascii_case("sep=") && line.len() == 5;
    line.chars().last().filter(|separator| is_note && SEPARATORS.contains(separator))
}

/// The first rows of a file, divided by one separator.
struct Sample<'a> {
    separator: char,
    rows: Vec<Vec<Cell<'a>>>,
}

/// How well a separator divides the rows. Greater is better.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Fit {
    /// How many of a thousand rows fit the header.
    fitting: usize,
    /// How many of a thousand rows have the usual number of cells.
    usual: usize,
}

impl<'a> Sample<'a> {
    fn of(head: &'a str, is_whole: bool, separator: char) -> Self {
        let (mut ends, mut rest, mut rows) = (RowEnds::default(), head, Vec::new());
        while rows.len() < SAMPLE
            && let Some(row) = ends.next(rest.as_bytes(), separator as u8, is_whole)
        {
            let (text, after) = rest.split_at(row.end);
            let text = text.trim_end_matches(['\n', '\r']);
            if !row.is_stray && !has_no_cells(text) {
                rows.push(cells(text, separator));
            }
            rest = after;
        }
        Self { separator, rows }
    }

    /// Divides the rows by the separator that fits best. If none does, the file has one column.
    fn divided(head: &'a str, is_whole: bool) -> Self {
        let mut best: Option<(Fit, Self)> = None;
        for separator in SEPARATORS {
            let sample = Self::of(head, is_whole, separator);
            if let Some(fit) = sample.fit()
                && best.as_ref().is_none_or(|(best, _)| fit > *best)
            {
                best = Some((fit, sample));
            }
        }
        let is_undivided = |sample: &Self| sample.rows.iter().all(|row| row.len() == 1);
        let mut others = [',', '\t', ';', '|'].map(|it| Self::of(head, is_whole, it)).into_iter();
        best.map(|(_, sample)| sample)
            .or_else(|| others.find(is_undivided))
            .unwrap_or_else(|| Self::of(head, is_whole, ','))
    }

    /// Returns `None` if this cannot be the separator.
    fn fit(&self) -> Option<Fit> {
        let count = |width: usize| self.rows.iter().filter(|row| row.len() == width).count();
        let widths = self.rows.iter().map(Vec::len).filter(|width| *width > 1);
        let (usual, width) = widths.map(|width| (count(width), width)).max()?;
        let fitting = match self.separator {
            ':' | ' ' => usual,
            _ => usual.max(self.within_header()),
        };
        let (all, first) = (self.rows.len(), &self.rows[0]);
        let is_possible = match self.separator {
            ':' | ' ' if self.begins_with_key() => usual > 1 && usual + usize::from(all > 3) >= all,
            ':' | ' ' => usual == all && all > 1 && width > 2,
            // In a list of names such as "Doe, John", the commas are text.
            ',' if first.len() == 1 => 2 * fitting >= all && !goes_on_after_spaces(&self.rows),
            // Most rows may have only their first cell.
            _ => 2 * fitting >= all || fitting > 1 && first.len() >= width && !is_sentence(first),
        };
        is_possible.then_some(Fit { fitting: 1000 * fitting / all, usual: 1000 * usual / all })
    }

    /// Counts a header, and the rows below it that are divided into at most as many cells. The header
    /// is the first row, or the widest one if it has only names.
    fn within_header(&self) -> usize {
        let from = |header: usize| {
            let widths = 2..=self.rows[header].len();
            self.rows[header..].iter().filter(|row| widths.contains(&row.len())).count()
        };
        let most = self.rows.iter().map(Vec::len).max();
        let is_name = |cell: &Cell<'_>| is_filled(cell) && !is_number(cell);
        let widest = self.rows.iter().take(MAX_ABOVE + 1).position(|row| Some(row.len()) == most);
        from(0).max(widest.filter(|at| self.rows[*at].iter().all(is_name)).map_or(0, from))
    }

    fn begins_with_key(&self) -> bool {
        let first = self.rows[0][0].text.trim();
        ["id", "key", "pk", "code"].iter().any(|name| name.eq_ignore_ascii_case(first))
    }

    /// Returns the number of rows above the header.
    fn above(&self) -> usize {
        let width = |row: &[Cell<'_>]| row.iter().rposition(is_filled).map_or(0, |at| at + 1);
        let mut widths: Vec<usize> = self.rows.iter().map(|row| width(row)).collect();
        widths.sort();
        let Some(usual) = widths.get(widths.len() / 2).copied() else { return 0 };
        let is_above = |row: &Vec<Cell<'_>>| {
            let filled = row.iter().filter(|cell| is_filled(cell)).count();
            width(row) < usual && (filled <= (usual / 2).max(1) || is_sentence(row))
        };
        let above = self.rows.iter().take_while(|row| is_above(row)).count();
        if above <= MAX_ABOVE && above < self.rows.len() { above } else { 0 }
    }
}

/// Whether a space follows every separator. Before a quoted or an empty cell it may be missing.
fn goes_on_after_spaces(rows: &[Vec<Cell<'_>>]) -> bool {
    let after = || rows.iter().flat_map(|row| row.iter().skip(1));
    let may_follow = |cell: &Cell<'_>| cell.is_spaced || cell.is_quoted || cell.text.is_empty();
    after().any(|cell| cell.is_spaced) && after().all(may_follow)
}

/// Whether a row is a text with a separator in it, such as "Customers, as of May" or "Exported:".
fn is_sentence(row: &[Cell<'_>]) -> bool {
    let goes_on = row.iter().skip(1).any(|cell| cell.is_spaced && !cell.is_quoted);
    goes_on || row[0].text.trim().ends_with(':')
}

fn is_filled(cell: &Cell<'_>) -> bool {
    !cell.text.trim().is_empty()
}

fn is_number(cell: &Cell<'_>) -> bool {
    cell.text.trim().parse::<Number>().is_ok()
}

/// Whether the first row has data instead of names: it begins with a number, like all others, and
/// has no name at all.
fn is_data(rows: &[Vec<Cell<'_>>]) -> bool {
    let [first, others @ ..] = rows else { return false };
    let begins = |row: &Vec<Cell<'_>>| row.first().is_some_and(is_number);
    begins(first) && !others.is_empty() && others.iter().all(begins)
}

/// Whether the first column has no name, and numbers the rows from 0 or 1 on.
fn counts_rows(rows: &[Vec<Cell<'_>>]) -> bool {
    let [header, others @ ..] = rows else { return false };
    let number = |row: &Vec<Cell<'_>>| row[0].text.trim().parse::<usize>().ok();
    let is_unnamed = header.len() > 1 && !is_filled(&header[0]);
    let from = others.first().and_then(number).filter(|from| *from < 2);
    let Some(from) = from.filter(|_| is_unnamed) else { return false };
    others.iter().zip(from..).all(|(row, at)| number(row) == Some(at))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dialect(text: &str) -> (char, usize, bool, bool) {
        let dialect = Dialect::of(text, true, None);
        let Dialect { separator, above, has_header, has_index, .. } = dialect;
        (separator, above, has_header, has_index)
    }

    #[test]
    fn separators_are_found() {
        for (text, separator) in [
            ("id,name\n1,Ada\n", ','),
            ("id;price\na;1,5\nb;2,25\n", ';'),
            ("id;price\na;1,5\n", ';'),
            ("id\tname\na\tx, y\n", '\t'),
            ("id|name|city\na|b|c\n", '|'),
            ("id:name\na:b\n", ':'),
            ("id name city\n1 Ada London\n", ' '),
            ("id name\n1 Ada\noops\n2 Bob\n", ' '),
            ("id,at\na,12:30\nb,13:45\n", ','),
            ("id,tags\na,x;y\nb,x;y\n", ','),
            ("id,name", ','),
            ("", ','),
        ] {
            assert_eq!(dialect(text).0, separator, "{text:?}");
        }
        // Without a separator that fits, the text is one column.
        assert_eq!(dialect("full name\nJohn Doe\nJane Roe\n"), (',', 0, true, false));
        assert_eq!(dialect("name\nDoe, John\nRoe, Jane\n"), ('\t', 0, true, false));
    }

    #[test]
    fn rows_may_leave_out_their_last_cells() {
        let table = "id,name,opened,moved,closed\n1,Mill,1990\n2,Forge,1991\n3,Kiln,1992,2001\n\
                     4,Loft,1993,2004\n5,Yard,1994,2005,2020\n";
        for separator in [',', ';', '\t', '|'] {
            let table = table.replace(',', &separator.to_string());
            assert_eq!(dialect(&table), (separator, 0, true, false));
            assert_eq!(dialect(&format!("Works\n\n{table}")), (separator, 1, true, false));
        }
        for (text, separator) in [
            ("id;x;y;z\na;1,5\nb;2,5;3\nc;3,5\nd;4,5;1;1\ne;1,5;2\n", ';'),
            ("id,x;y;z\na,b;c\nd,e;f\n", ','),
            ("id,note\n1\n2\n3,x\n4\n", ','),
        ] {
            assert_eq!(dialect(text), (separator, 0, true, false), "{text:?}");
        }
    }

    #[test]
    fn spaces_after_separators_are_found() {
        for (text, has_spaces) in [
            ("id, name\n1, Ada\n", true),
            ("id, name, city\n1,\"Smith, John\", Oslo\n2, Ada,\n", true),
            ("id,name\n1, Ada\n2, Bob\n", false),
            ("id,name\n1,\"Ada\"\n", false),
        ] {
            assert_eq!(Dialect::of(text, true, None).has_spaces, has_spaces, "{text:?}");
        }
    }

    #[test]
    fn the_header_is_found() {
        for (text, found) in [
            ("sep=;\nid;name\n1;Ada\n", (';', 1, true, false)),
            ("Customers\n\nid,name,city\n1,Ada,London\n2,Bob,Oslo\n", (',', 1, true, false)),
            ("Customers, as of May\nid,name,city\na,Ada,London\n", (',', 1, true, false)),
            ("Customers,,\nas of May,,\nid,name,city\na,Ada,London\n", (',', 2, true, false)),
            (",id,name\n0,a,Ada\n1,b,Bob\n", (',', 0, true, true)),
            (",id,name\nx,a,Ada\ny,b,Bob\n", (',', 0, true, false)),
            ("1,Ada\n2,Bob\n", (',', 0, false, false)),
            ("country,2019,2020\nNO,1,2\n", (',', 0, true, false)),
            ("id,name,,\n1,Ada,,\n", (',', 0, true, false)),
            ("id,name,city\na,,\nb,,\nc,,\n", (',', 0, true, false)),
        ] {
            assert_eq!(dialect(text), found, "{text:?}");
        }
    }
}
