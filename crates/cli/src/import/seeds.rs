//! Finds the defined table that a file of items is for.

use super::source::Source;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::TableSchema;
use ringscope_files::{Survey, table_name};

/// The tables of templates and definitions, each with its logical ID.
#[derive(Clone, Default)]
pub struct Defined(pub Vec<(TableSchema, String)>);

impl Defined {
    /// Returns the table with this name. Otherwise, it returns the only one whose name or logical ID is alike.
    pub fn named(&self, name: &str) -> Option<String> {
        // Each round ignores more of the spelling.
        [str::to_owned, letters, core].iter().find_map(|form| {
            let fits = |it: &str| form(it) == form(name) && !form(it).is_empty();
            let has_name = self.0.iter().any(|it| fits(it.0.name.as_str()));
            let mut fitting =
                self.0.iter().filter(|(it, id)| fits(if has_name { it.name.as_str() } else { id }));
            fitting.next().filter(|_| fitting.next().is_none()).map(|it| it.0.name.to_string())
        })
    }

    /// Goes by the name of the file, and with `by_folder` also by that of its folder.
    pub fn of_file(&self, source: &Source, by_folder: bool) -> Option<String> {
        let folder = source.path.parent().and_then(|it| it.file_name()).filter(|_| by_folder);
        let by_stem = || self.named(source.path.file_stem()?.to_str()?);
        by_stem()
            .or_else(|| self.named(&table_name(&source.name)))
            .or_else(|| self.named(folder?.to_str()?))
    }

    /// Returns a doubt if the items of a file that names no table have the key of a defined one.
    ///
    /// # Errors
    /// If that table's name also contains the file's, so that the file is likely meant for it.
    pub fn check_unrelated(&self, file: &str, survey: &Survey) -> Result<Option<Error>> {
        let fits = |table: &&TableSchema| {
            survey
                .preview
                .iter()
                .any(|item| table.key_attributes().all(|it| item.get(&it.name).is_some()))
        };
        let fitting: Vec<_> =
            self.0.iter().map(|it| &it.0).filter(fits).map(|it| &it.name).collect();
        let alike =
            fitting.iter().find(|it| letters(it.as_str()).contains(&core(&table_name(file))));
        let Some(likely) = alike.or(fitting.first()) else { return Ok(None) };
        let doubt = Error::invalid(format!(
            "{file} is named like no table, but its items have the key of {likely}. Write {likely}={file} to choose that table, or {}={file} for a new one",
            table_name(file)
        ));
        if alike.is_some() { Err(doubt) } else { Ok(Some(doubt)) }
    }
}

fn letters(name: &str) -> String {
    name.replace(|it: char| !it.is_alphanumeric(), "").to_lowercase()
}

/// Returns `orders` for `OrdersDynamoDbTableA9B65338` and for `orders-seed`.
fn core(name: &str) -> String {
    let is_hash = |hash: &str| hash.chars().all(|it| matches!(it, '0'..='9' | 'A'..='F'));
    let split = name.split_at_checked(name.len().saturating_sub(8)).filter(|it| is_hash(it.1));
    let name = letters(split.map_or(name, |it| it.0));
    ["data", "seed", "table", "dynamodb"]
        .iter()
        .fold(name.trim_start_matches("seed"), |name, it| name.trim_end_matches(it))
        .to_owned()
}
