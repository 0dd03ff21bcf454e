//! CSV as DynamoDB's import from S3 reads it (RFC 4180), and as spreadsheets and databases write it.
//!
//! | module | what it does |
//! |---|---|
//! | `dialect` | recognises the separator and the header |
//! | `rows` | the ends of rows, and their cells |
//! | `number` | numbers with decimal commas and signs between thousands |
//! | `number_column` | whether a column has numbers, or texts that look like numbers |
//! | `console` | the types in the files of AWS's console |
//! | `cells` | a whole file as texts |
//! | here | the names and types of columns, items, and writing |

mod cells;
mod console;
mod dialect;
mod number;
mod number_column;
mod rows;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;

pub use cells::{read_cells, write_cells};
pub use console::document;
pub use dialect::Dialect;
pub use number::{decimal_of, is_ambiguous};
pub use number_column::{ColumnFacts, NumberColumn, SameNumber, WhyText};
pub use rows::{RowEnds, has_no_cells, line_end};

use crate::options::ReadOptions;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{AttributeValue, Item, KeyKind, Number};
use rows::{Cell, cells};

/// Limit on the number of columns.
const MAX_COLUMNS: usize = 10_000;

/// The columns of a file and their types.
pub struct Columns {
    dialect: Dialect,
    columns: Vec<Column>,
    /// Whether each heading has a type, as in `length (N)`.
    pub has_types: bool,
}

struct Column {
    name: Box<str>,
    kind: KeyKind,
    /// The type in its heading, or one of an existing table that no key can have.
    stated: Option<&'static str>,
    has_documents: bool,
    use_of: Use,
}

impl Column {
    fn new(
        name: Box<str>,
        stated: Option<&'static str>,
        use_of: Use,
        options: &ReadOptions,
    ) -> Self {
        let typed = options.typed.iter().find(|key| key.name == name);
        let other = options.other_types.iter().find(|it| it.0 == name);
        let stated = stated.or(other.and_then(|it| console::type_named(&it.1)));
        let kind = match stated {
            Some("N") => KeyKind::N,
            Some("B") => KeyKind::B,
            _ => typed.map_or(KeyKind::S, |key| key.kind),
        };
        let has_documents =
            stated.is_none() && typed.is_none() && options.documents.contains(&name);
        Self { name, kind, stated, has_documents, use_of }
    }
}

/// The use of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Use {
    Named,
    /// The header has no name for it. An empty column, which trailing separators make, has no
    /// effect; the others keep their values.
    Unnamed,
    /// It only counts the rows.
    LeftOut,
}

impl Columns {
    /// Parses the row that names the columns. Columns that `options` gives a type have it, all
    /// others are strings.
    ///
    /// # Errors
    /// If two columns have the same name, or there are too many.
    pub fn read(header: &str, dialect: &Dialect, options: &ReadOptions) -> Result<Self> {
        let cells = cells(header, dialect.separator);
        // A single heading such as `force (N)` has a unit.
        let has_types = cells
            .iter()
            .all(|it| it.text.trim().is_empty() || console::heading(&it.text).is_some());
        let mut columns = Self { dialect: *dialect, columns: Vec::new(), has_types };
        for (at, cell) in cells.iter().enumerate() {
            let (name, stated) = console::heading(&cell.text).filter(|_| has_types).unzip();
            let name = name.unwrap_or(cell.text.trim());
            let use_of = match (name, at) {
                ("", 0) if dialect.has_index => Use::LeftOut,
                ("", _) => Use::Unnamed,
                _ => Use::Named,
            };
            columns.add(name, stated, use_of, options)?;
        }
        Ok(columns)
    }

    /// Returns the columns of a file without a header. `first` is its first row.
    ///
    /// # Errors
    /// As [`Columns::read`].
    pub fn given(
        names: &[Box<str>],
        first: &str,
        dialect: &Dialect,
        options: &ReadOptions,
    ) -> Result<Self> {
        let mut columns = Self { dialect: *dialect, columns: Vec::new(), has_types: false };
        names.iter().try_for_each(|name| columns.add(name.trim(), None, Use::Named, options))?;
        if names.is_empty() {
            let all = cells(first, dialect.separator).len();
            (0..all).try_for_each(|_| columns.add("", None, Use::Unnamed, options))?;
        }
        Ok(columns)
    }

    fn add(
        &mut self,
        name: &str,
        stated: Option<&'static str>,
        use_of: Use,
        options: &ReadOptions,
    ) -> Result<()> {
        let at = self.columns.len() + 1;
        if at > MAX_COLUMNS {
            return Err(Error::invalid(format!("there are more than {MAX_COLUMNS} columns")));
        }
        let name: Box<str> = match use_of {
            Use::Named => name.into(),
            _ => format!("column{at}").into(),
        };
        if self.columns.iter().any(|other| other.name == name && other.stated == stated) {
            return Err(Error::invalid(format!(
                "two columns are called {name:?}: rename one of them"
            )));
        }
        self.columns.push(Column::new(name, stated, use_of, options));
        Ok(())
    }

    /// The names of the columns that have one; of all columns if none has.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let any = self.columns.iter().any(|column| column.use_of == Use::Named);
        let shown = move |column: &&Column| column.use_of == Use::Named || !any;
        self.columns.iter().filter(shown).map(|column| &*column.name)
    }

    /// Parses a row. Returns `None` if all of its cells are empty, and whether it has fewer cells
    /// than there are columns: spreadsheets leave out separators at the end of some rows.
    ///
    /// # Errors
    /// If it has more cells, or only one of several, or a cell is not of its column's type.
    pub fn item(&self, row: &str, options: &ReadOptions) -> Result<(Option<Item>, bool)> {
        let mut cells = cells(row, self.dialect.separator);
        if self.dialect.has_spaces {
            cells.iter_mut().skip(1).filter(|cell| cell.is_spaced && !cell.is_quoted).for_each(
                |cell| {
                    cell.text = cell.text[1..].to_owned().into();
                },
            );
        }
        let (has, needs) = (cells.len(), self.columns.len());
        let is_empty = |cell: &Cell<'_>| {
            cell.text.trim().is_empty() && !(cell.is_quoted && options.keeps_empty_strings)
        };
        if has > 1 && cells.iter().all(is_empty) {
            return Ok((None, false));
        }
        let is_undivided = has == 1 && needs > 1;
        if is_undivided || !cells.iter().skip(needs).all(is_empty) {
            let advice = match is_undivided {
                true => ": if the others are empty, end the line with a separator",
                false => "",
            };
            return Err(Error::invalid(format!(
                "the first line names {needs} columns, but the fields here are {has}{advice}"
            )));
        }
        let mut attributes = Vec::new();
        for (column, cell) in self.columns.iter().zip(cells) {
            let is_absent = match column.kind {
                KeyKind::S => {
                    cell.text.is_empty() && !(cell.is_quoted && options.keeps_empty_strings)
                }
                KeyKind::N | KeyKind::B => cell.text.trim().is_empty(),
            };
            if is_absent || column.use_of == Use::LeftOut {
                continue;
            }
            let value = value(&cell.text, column, options).map_err(|error| {
                Error::invalid(format!("column {:?}: {}", column.name, error.message))
            })?;
            attributes.push((column.name.clone(), value));
        }
        let item = Item::from_attributes(attributes)?;
        item.check_limits()?;
        Ok((Some(item), has < needs))
    }
}

/// Converts a cell that was read as a string, as a reader with these options would. Returns `None` if
/// the item gets no such attribute.
///
/// # Errors
/// If the cell is not of its column's type.
pub fn typed_cell(
    column: &str,
    text: &str,
    options: &ReadOptions,
) -> Result<Option<AttributeValue>> {
    let column = Column::new(column.into(), None, Use::Named, options);
    let is_absent = column.kind != KeyKind::S && text.trim().is_empty();
    (!is_absent).then(|| value(text, &column, options)).transpose()
}

fn value(text: &str, column: &Column, options: &ReadOptions) -> Result<AttributeValue> {
    Ok(match column.kind {
        KeyKind::S if let Some(kind) = column.stated.filter(|it| *it != "S") => {
            console::value(kind, text)?
        }
        KeyKind::S
            if column.has_documents
                && let Some(document) = document(text) =>
        {
            document
        }
        KeyKind::N
            if column.stated.is_some()
                && let Ok(number) = text.trim().parse() =>
        {
            AttributeValue::N(number)
        }
        KeyKind::S => AttributeValue::from(text),
        KeyKind::N => AttributeValue::N(number::number(text, options.decimal)?),
        KeyKind::B => {
            let bytes = BASE64.decode(text.trim());
            let bytes = bytes.map_err(|_| Error::invalid("a binary is written in Base64"))?;
            AttributeValue::B(bytes.into())
        }
    })
}

/// Writes a field, in quotes where it could be misread.
pub fn write_field(text: &str, out: &mut String) {
    let needs_quotes = text.is_empty()
        || text.contains([',', '"', '\n', '\r'])
        || text.starts_with(char::is_whitespace)
        || text.ends_with(char::is_whitespace);
    if !needs_quotes {
        out.push_str(text);
        return;
    }
    out.push('"');
    for (at, piece) in text.split('"').enumerate() {
        out.push_str(if at > 0 { "\"\"" } else { "" });
        out.push_str(piece);
    }
    out.push('"');
}

/// Whether a spreadsheet would take this text for a formula. A number such as `-5` is none.
pub fn is_formula(text: &str) -> bool {
    text.starts_with(['=', '+', '-', '@']) && text.len() > 1 && text.parse::<Number>().is_err()
}

/// Returns a value as the text of a field.
pub fn text_of(value: &AttributeValue) -> String {
    match value {
        AttributeValue::S(text) => text.to_string(),
        AttributeValue::N(number) => number.to_string(),
        AttributeValue::B(bytes) => BASE64.encode(bytes),
        other => other.to_json(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_engine::data::KeyAttribute;

    const DIALECT: Dialect =
        Dialect { separator: ',', above: 0, has_header: true, has_index: false, has_spaces: false };

    fn options() -> ReadOptions {
        let typed = vec![KeyAttribute::new("n", KeyKind::N), KeyAttribute::new("b", KeyKind::B)];
        ReadOptions { typed, ..ReadOptions::default() }
    }

    fn read_by(
        options: &ReadOptions,
        header: &str,
        row: &str,
    ) -> std::result::Result<String, String> {
        let columns = Columns::read(header, &DIALECT, options).map_err(|error| error.message)?;
        let (item, _) = columns.item(row, options).map_err(|error| error.message)?;
        Ok(item.map_or_else(String::new, |item| item.to_dynamodb_json()))
    }

    #[test]
    fn fields_become_attributes() {
        for (header, row, item) in [
            ("id,name", "a,x", r#"{"id":{"S":"a"},"name":{"S":"x"}}"#),
            ("id,name", "a,", r#"{"id":{"S":"a"}}"#),
            ("id,name", "a,\"\"", r#"{"id":{"S":"a"}}"#),
            ("id,n,b", "a,1.50,AAH/", r#"{"b":{"B":"AAH/"},"id":{"S":"a"},"n":{"N":"1.5"}}"#),
            ("id,n,b", "a, ,", r#"{"id":{"S":"a"}}"#),
            ("id,n", "a,\"1,5\"", r#"{"id":{"S":"a"},"n":{"N":"1.5"}}"#),
            (
                "\"i,d\",\"n\"\"\"",
                "\"a\nb\",\"say \"\"hi\"\"\"",
                "{\"i,d\":{\"S\":\"a\\nb\"},\"n\\\"\":{\"S\":\"say \\\"hi\\\"\"}}",
            ),
            ("id", " a ", r#"{"id":{"S":" a "}}"#),
            ("id,x", "a,1.5\" pipe", r#"{"id":{"S":"a"},"x":{"S":"1.5\" pipe"}}"#),
            // Trailing separators, a column without a name, and a row that ends early.
            ("id,x,", "a,b,", r#"{"id":{"S":"a"},"x":{"S":"b"}}"#),
            ("id,x", "a,b,,", r#"{"id":{"S":"a"},"x":{"S":"b"}}"#),
            ("id,,x", "a,b,c", r#"{"column2":{"S":"b"},"id":{"S":"a"},"x":{"S":"c"}}"#),
            ("id,x,y", "a,b", r#"{"id":{"S":"a"},"x":{"S":"b"}}"#),
            ("id,x", ",", ""),
            ("id,x", " ,\"\"", ""),
        ] {
            assert_eq!(read_by(&options(), header, row).as_deref(), Ok(item), "{row}");
        }
    }

    #[test]
    fn quoted_empty_cells_are_empty_strings_if_the_user_says_so() {
        let options = ReadOptions { keeps_empty_strings: true, ..options() };
        let read = |row: &str| read_by(&options, "id,x", row);
        assert_eq!(read("a,\"\"").as_deref(), Ok(r#"{"id":{"S":"a"},"x":{"S":""}}"#));
        assert_eq!(read("a,").as_deref(), Ok(r#"{"id":{"S":"a"}}"#));
    }

    #[test]
    fn mistakes_in_a_file_are_explained() {
        for (header, row, complaint) in [
            ("id,id", "", "two columns are called \"id\""),
            ("id,x", "a", "names 2 columns, but the fields here are 1"),
            ("id,x", "a,b,c", "names 2 columns, but the fields here are 3"),
            ("id,n", "a,ten", "column \"n\": \"ten\" is not a numeric value"),
            ("id,n", "a,\"1,234\"", "1.234 with a decimal comma"),
            ("id,b", "a,!", "column \"b\": a binary is written in Base64"),
        ] {
            let error = read_by(&options(), header, row).expect_err(row);
            assert!(error.contains(complaint), "{row}: {error}");
        }
    }

    #[test]
    fn fields_are_written_so_that_they_are_read_back() {
        for text in ["", "a", " a", "a,b", "\"", "\"\"", "a\r\nb", "Zürich", "'", "\ta"] {
            let mut line = String::new();
            write_field(text, &mut line);
            let found = cells(&line, ',');
            assert_eq!((found.len(), &*found[0].text), (1, text), "{line}");
            assert!(!text.is_empty() || found[0].is_quoted);
        }
    }

    #[test]
    fn formulas_are_told_from_numbers() {
        for text in ["=1+1", "+49 30 1", "-x", "@sum", "-5-3"] {
            assert!(is_formula(text), "{text}");
        }
        for text in ["-5", "+1.5", "a=b", "", "-", "1+1"] {
            assert!(!is_formula(text), "{text}");
        }
    }
}
