//! The columns of an import: the type of each, and its first values as they will be stored.

use super::preview::Preview;
use crate::text;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{AttributeValue, KeyKind, TableSchema};
use ringscope_engine::sim::World;
use ringscope_files::{
    ColumnFacts, FixedTypes, Layout, ReadOptions, SameNumber, StoredTypes, WhyText, newest_items,
    typed_cell,
};

/// Number of attributes of JSON in the preview. CSV shows all columns, because each has a choice.
const MAX_SHOWN: usize = 6;

/// The columns of imported files, with their types in one table.
#[derive(Clone, Debug)]
pub struct Columns {
    pub shown: Vec<Column>,
    /// Sentences about the columns that look numeric, but are strings.
    pub hints: Vec<String>,
    /// Sentences about the values that a column of numbers rejects, makes equal, or may misread.
    pub warnings: Vec<String>,
    options: ReadOptions,
    /// A cell such as `1,234`, if the decimal sign is unknown.
    unclear: Option<Box<str>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    pub name: Box<str>,
    pub kind: ColumnType,
    /// Its values in the first items; empty where an item has none.
    pub cells: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ColumnType {
    /// The values have types of their own, as in JSON.
    OfValues,
    /// The table or its key decides.
    Fixed(KeyKind),
    /// The user decides.
    Chosen(KeyKind),
}

/// Returns the types that an existing table gives to columns.
pub fn fixed_types(schema: &TableSchema, world: &World) -> FixedTypes {
    let items = newest_items(world, &schema.name);
    FixedTypes::of(schema, StoredTypes::of(items.iter().map(|it| &**it)))
}

impl Columns {
    /// `numbers` are the columns that the user wants as numbers, at first [`Preview::numbers`].
    pub fn of(
        preview: &Preview,
        given: &ReadOptions,
        fixed: &FixedTypes,
        numbers: &[Box<str>],
    ) -> Self {
        let (survey, mut options) = (&preview.survey, given.clone());
        survey.complete(&mut options, fixed, numbers);
        let column = |name: &str| Column {
            name: name.into(),
            kind: type_of(name, preview, fixed, &options),
            cells: (survey.preview.iter().map(|item| item.get(name)))
                .map(|value| value.map(|it| stored(name, it, survey.is_csv(), &options)))
                .map(Option::unwrap_or_default)
                .collect(),
        };
        let is_open = |it: &&ColumnFacts| !fixed.decides(&it.name) && !options.is_number(&it.name);
        let of_numbers = preview.columns.iter().filter(|it| options.is_number(&it.name));
        let point = survey.doubtful_point(&options).map(|cell| {
            text!(
                "“{cell}” is read with a decimal point. If the point separates thousands, choose the decimal sign under “Correct how the file is read”.",
                cell
            )
        });
        Self {
            shown: names(preview).into_iter().map(column).collect(),
            hints: preview.columns.iter().filter(is_open).filter_map(hint).collect(),
            warnings: of_numbers
                .filter_map(|it| warning(it, preview, &options))
                .chain(point)
                .collect(),
            unclear: survey.unclear_number(&options).map(Box::from),
            options,
        }
    }

    /// Returns the settings with which the files are imported.
    ///
    /// # Errors
    /// If a number has two meanings, and the user has not chosen the decimal sign.
    pub fn options(&self) -> Result<ReadOptions> {
        match &self.unclear {
            None => Ok(self.options.clone()),
            Some(cell) => Err(Error::invalid(text!(
                "The comma in “{cell}” can be a decimal sign, or separate thousands. Choose the decimal sign under “Correct how the file is read”.",
                cell
            ))),
        }
    }
}

/// Returns the names of the columns, in the order of the first file.
fn names(preview: &Preview) -> Vec<&str> {
    let mut names: Vec<&str> = match preview.abouts.first().map(|about| &about.layout) {
        Some(Layout::Csv { columns, .. }) => columns.iter().map(|name| &**name).collect(),
        _ => Vec::new(),
    };
    let most = if preview.survey.is_csv() { usize::MAX } else { MAX_SHOWN };
    let in_items = preview.survey.preview.iter().flat_map(|item| item.iter().map(|(name, _)| name));
    for name in in_items.chain(preview.columns.iter().map(|it| &*it.name)) {
        if names.len() < most && !names.contains(&name) {
            names.push(name);
        }
    }
    names
}

fn type_of(name: &str, preview: &Preview, fixed: &FixedTypes, options: &ReadOptions) -> ColumnType {
    let has_own_types = preview.columns.iter().all(|it| *it.name != *name)
        || options.documents.iter().any(|it| **it == *name)
        || options.other_types.iter().any(|(other, _)| **other == *name);
    let kind = options.typed.iter().find(|it| *it.name == *name).map_or(KeyKind::S, |it| it.kind);
    match (has_own_types, fixed.decides(name)) {
        (true, _) => ColumnType::OfValues,
        (false, true) => ColumnType::Fixed(kind),
        (false, false) => ColumnType::Chosen(kind),
    }
}

/// Returns a value of the preview as the import will store it.
fn stored(column: &str, value: &AttributeValue, is_csv: bool, options: &ReadOptions) -> String {
    let shown = |value: &AttributeValue| match value {
        AttributeValue::S(text) => text.to_string(),
        value => value.to_json(),
    };
    match value {
        AttributeValue::S(cell) if is_csv => match typed_cell(column, cell, options) {
            Ok(value) => value.as_ref().map(shown).unwrap_or_default(),
            Err(_) => text!("{cell} (rejected)", cell),
        },
        value => shown(value),
    }
}

fn hint(facts: &ColumnFacts) -> Option<String> {
    let column = &facts.name;
    Some(match facts.why_text.as_ref().filter(|_| facts.looks_numeric)? {
        WhyText::NotANumber(cell) => text!(
            "Column {column} is imported as strings, because “{cell}” is not a number.",
            column,
            cell
        ),
        WhyText::Code(cell) => text!(
            "Column {column} is imported as strings, because “{cell}” looks like a code.",
            column,
            cell
        ),
        WhyText::SameNumber(SameNumber { cell, other }) => text!(
            "Column {column} is imported as strings, because “{cell}” and “{other}” would be the same number.",
            column,
            cell,
            other
        ),
        WhyText::Notation { cell, other } => text!(
            "Column {column} is imported as strings, because “{cell}” has another notation than “{other}”.",
            column,
            cell,
            other
        ),
    })
}

fn warning(facts: &ColumnFacts, preview: &Preview, options: &ReadOptions) -> Option<String> {
    let column = &facts.name;
    match facts.why_text.as_ref()? {
        WhyText::NotANumber(cell) => Some(text!(
            "Column {column} is imported as numbers, so rows with a text such as “{cell}” there will be rejected.",
            column,
            cell
        )),
        _ => preview.survey.same_number(column, options).map(|SameNumber { cell, other }| {
            text!(
                "Column {column} is imported as numbers, so “{cell}” and “{other}” become the same value.",
                column,
                cell,
                other
            )
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::super::preview::tests::preview;
    use super::*;
    use ColumnType::{Chosen, Fixed, OfValues};
    use ringscope_engine::data::{Item, KeyAttribute};

    const FILE: &[u8] = b"id;price;runtime;gate\nweb;4,10;3,1;7\napi;1.200,5;3,10;n/a\n";

    fn keyed_by(name: &str, kind: KeyKind) -> FixedTypes {
        FixedTypes { keys: vec![KeyAttribute::new(name, kind)], ..FixedTypes::default() }
    }

    fn columns(file: &[u8], fixed: &FixedTypes, numbers: Option<&[Box<str>]>) -> Columns {
        let given = ReadOptions::default();
        let preview = preview(file, &given);
        Columns::of(&preview, &given, fixed, numbers.unwrap_or(&preview.numbers()))
    }

    fn shown(columns: &Columns) -> Vec<(ColumnType, String)> {
        columns.shown.iter().map(|it| (it.kind, it.cells.join(" "))).collect()
    }

    #[test]
    fn the_preview_shows_the_values_that_will_be_stored() {
        let found = columns(FILE, &keyed_by("id", KeyKind::S), None);
        assert_eq!(
            shown(&found),
            [
                (Fixed(KeyKind::S), "web api".into()),
                (Chosen(KeyKind::N), "4.1 1200.5".into()),
                (Chosen(KeyKind::S), "3,1 3,10".into()),
                (Chosen(KeyKind::S), "7 n/a".into()),
            ]
        );
        let hint = "Column runtime is imported as strings, because “3,1” and “3,10” would be the same number.";
        assert_eq!((found.hints, found.warnings), (vec![hint.to_owned()], Vec::new()));
    }

    #[test]
    fn each_column_has_its_own_choice() {
        let numbers = ["runtime".into(), "gate".into()];
        let found = columns(FILE, &keyed_by("id", KeyKind::S), Some(&numbers));
        assert_eq!(
            shown(&found)[1..],
            [
                (Chosen(KeyKind::S), "4,10 1.200,5".into()),
                (Chosen(KeyKind::N), "3.1 3.1".into()),
                (Chosen(KeyKind::N), "7 n/a (rejected)".into()),
            ]
        );
        assert_eq!(
            found.warnings,
            [
                "Column gate is imported as numbers, so rows with a text such as “n/a” there will be rejected.",
                "Column runtime is imported as numbers, so “3,1” and “3,10” become the same value."
            ]
        );
        let options = found.options().unwrap();
        assert!(options.is_number("gate") && !options.is_number("price"));
    }

    #[test]
    fn versions_are_proposed_as_a_key_of_strings() {
        let key = |file: &[u8]| {
            let found = preview(file, &ReadOptions::default());
            found.proposed_key(found.proposal.partition).unwrap().to_string()
        };
        assert_eq!(key(b"id,x\n4.1,a\n4.10,a\n"), "id");
        assert_eq!(key(b"id,x\n9,a\n10,a\n"), "id:N");
    }

    #[test]
    fn an_existing_table_decides_and_only_real_losses_are_announced() {
        let item = Item::from_json(r#"{"zip":1,"n":"x","open":true}"#).unwrap();
        let fixed = FixedTypes { stored: StoredTypes::of([&item]), ..keyed_by("id", KeyKind::N) };
        let found = columns(b"id,zip,n,open\n7,01067,1.0,TRUE\n007,10115,2,false\n", &fixed, None);
        assert_eq!(
            shown(&found),
            [
                (Fixed(KeyKind::N), "7 7".into()),
                (Fixed(KeyKind::N), "1067 10115".into()),
                (Fixed(KeyKind::S), "1.0 2".into()),
                (OfValues, "true false".into()),
            ]
        );
        let warning = "Column id is imported as numbers, so “7” and “007” become the same value.";
        assert_eq!(found.warnings, [warning]);
    }

    #[test]
    fn all_columns_of_csv_are_shown_and_json_has_no_choice() {
        let none = FixedTypes::default();
        assert_eq!(columns(b"a,b,c,d,e,f,g,h\nx,2,3,4,5,6,7,8\n", &none, None).shown.len(), 8);
        let json = columns(br#"{"id":"4.10","n":1}"#, &none, None);
        assert_eq!(shown(&json), [(OfValues, "4.10".into()), (OfValues, "1".into())]);
    }

    #[test]
    fn a_point_that_may_separate_thousands_is_announced() {
        let warnings = |file: &[u8]| columns(file, &keyed_by("id", KeyKind::S), None).warnings;
        assert!(
            warnings(b"id;n\na;1.990\n")[0].starts_with("“1.990” is read with a decimal point")
        );
        for clear in [&b"id,n\na,1.990\n"[..], b"id;n\na;1.990\nb;2.5\n", b"id;n\na;1.990\nb;2,5\n"]
        {
            assert_eq!(warnings(clear), [""; 0]);
        }
    }

    #[test]
    fn an_unclear_decimal_sign_stops_only_a_column_of_numbers() {
        let (file, fixed) = (b"id;n\na;1,200\n", keyed_by("id", KeyKind::S));
        assert!(columns(file, &fixed, None).options().unwrap_err().message.contains("“1,200”"));
        assert!(columns(file, &fixed, Some(&[])).options().is_ok());
    }
}
