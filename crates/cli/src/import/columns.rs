//! Chooses the types of the columns of CSV, and reports those that a user may not expect.

use ringscope_files::{ColumnFacts, FixedTypes, ReadOptions, SameNumber, Survey};

/// Completes the options. `numbers` is the value of `--numbers`, which is empty if it names no column.
pub fn choose_types(
    options: &mut ReadOptions,
    survey: &Survey,
    fixed: &FixedTypes,
    numbers: Option<&[String]>,
) {
    let numbers = match numbers {
        Some(names) if survey.is_csv() && !names.is_empty() => named(names, survey, options),
        Some(_) => proposed(&survey.columns(options), fixed),
        None => Vec::new(),
    };
    survey.complete(options, fixed, &numbers);
    for column in options.typed.iter().map(|it| &it.name) {
        if let Some(SameNumber { cell, other }) = survey.same_number(column, options) {
            notice!(
                "column {column} is read as numbers, so {cell:?} and {other:?} become the same value"
            );
        }
    }
    if let Some(cell) = survey.doubtful_point(options) {
        notice!(
            "{cell:?} is read with a decimal point. If the point separates thousands, pass --decimal comma"
        );
    }
    if let Some(attribute) = &fixed.expiry
        && let Some(cell) = survey.first_text_in(attribute)
    {
        notice!(
            "column {attribute} is read as strings, which never expire, because {cell:?} is not a number"
        );
    }
    if !options.documents.is_empty() {
        notice!(
            "columns with lists or maps: {}. Other values have no type in CSV: see --numbers",
            options.documents.join(", ")
        );
    }
}

fn named(names: &[String], survey: &Survey, options: &ReadOptions) -> Vec<Box<str>> {
    let columns = survey.columns(options);
    let find = |name: &String| {
        let name = name.trim();
        let same = columns.iter().find(|it| *it.name == *name);
        let found = same.or_else(|| columns.iter().find(|it| it.name.eq_ignore_ascii_case(name)));
        if found.is_none() {
            notice!("--numbers names {name:?}, but no column with this name has values");
        }
        found.map(|it| it.name.clone())
    };
    names.iter().filter_map(find).collect()
}

fn proposed(columns: &[ColumnFacts], fixed: &FixedTypes) -> Vec<Box<str>> {
    for ColumnFacts { name, why_text, looks_numeric } in columns {
        if let Some(why) = why_text
            && *looks_numeric
            && !fixed.decides(name)
        {
            notice!(
                "column {name} is read as strings, because {why}. To choose the columns, pass --numbers=NAME,NAME"
            );
        }
    }
    ColumnFacts::numbers(columns)
}
