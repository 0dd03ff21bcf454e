//! Chooses the keys of one table, writes its items, and reports those that are refused.

use std::collections::BTreeSet;

use super::columns::choose_types;
use super::source::Source;
use super::table::Table;
use super::target::Change;
use super::{Importer, say_left_out};
use ringscope_engine::base::{Error, Result, joined};
use ringscope_engine::data::{Resolution, TableName, TableSchema};
use ringscope_files::{Description, FixedTypes, ReadOptions, StoredTypes, Survey};

/// Number of refused items that are listed. The others are only counted.
pub const MAX_LISTED: usize = 20;

impl Importer<'_> {
    /// Imports one table. Returns the number of refused items and incomplete files.
    pub(super) fn import_table(
        &mut self,
        sources: &[&Source],
        (table, described): (&str, Option<&Description>),
        mut options: ReadOptions,
        survey: &Survey,
    ) -> Result<usize> {
        let existing = self.out.existing(table)?;
        let is_new = existing.is_none();
        let schema = match (existing, described) {
            (Some(existing), _) => self.check_keys(existing, survey)?,
            (None, Some(described)) if self.options.key.is_none() => {
                say_left_out(&format!("table {table}"), &described.left_out);
                TableSchema { name: table.parse()?, ..described.schema.clone() }
            }
            (None, _) => self.schema(table, survey)?,
        };
        let stored = match !is_new && survey.is_csv() {
            true => self.out.stored_types(table)?,
            false => StoredTypes::default(),
        };
        let fixed = FixedTypes::of(&schema, stored);
        choose_types(&mut options, survey, &fixed, self.options.numbers.as_deref());
        if survey.ends_with_total() {
            notice!("the last row looks like a total, and is read as an item all the same");
        }
        if is_new {
            self.out.create(&Table::from(schema.clone()))?;
        }
        self.out.begin(survey.items);
        let (partition, sort) = (&*schema.partition_key.name, schema.sort_key.as_ref());
        // The survey has compared the keys as texts.
        let has_same_numbers =
            schema.key_attributes().any(|key| survey.same_number(&key.name, &options).is_some());
        let replaced =
            survey.replaced(partition, sort.map(|key| &*key.name)).filter(|_| !has_same_numbers);
        let mut keys = replaced.is_none().then(BTreeSet::new);
        let (mut items, mut refused, mut complaints) = (0, 0, Vec::new());
        let mut faults = Vec::new();
        for source in sources {
            let (_, fault) = source.rows(&options, |_, batch| {
                for row in batch.rows {
                    let (place, is_deleted) =
                        (format!("{}:{}", source.name, row.line), row.is_deleted);
                    items += 1;
                    match row
                        .item
                        .map_err(Error::invalid)
                        .and_then(|it| Ok((schema.key_of(&it)?, it)))
                    {
                        Ok((key, item)) => {
                            if let Some(keys) = keys.as_mut().filter(|_| !is_deleted) {
                                keys.insert(key.to_string());
                            }
                            self.out.write(&schema, Change { place, item, is_deleted })?;
                        }
                        Err(error) => {
                            refused += 1;
                            if complaints.len() < MAX_LISTED {
                                complaints.push(format!("{place}: {error}"));
                            }
                        }
                    }
                }
                Ok(())
            })?;
            faults.extend(fault);
        }
        let by_server = self.out.end(&schema)?;
        refused += by_server.len();
        complaints.extend(by_server);
        complaints.truncate(MAX_LISTED);
        report(&complaints, (refused, items), survey);
        faults.iter().for_each(|fault| notice!("{fault}. The rest of this file was not read"));
        let replaced = replaced.unwrap_or_else(|| {
            (items - refused).saturating_sub(keys.map_or(0, |keys| keys.len()) + survey.deleted)
        });
        if replaced > 0 {
            let advice =
                if sort.is_none() { ": name a sort key with --key and --sort" } else { "" };
            notice!("{replaced} of {items} items replace others with the same key{advice}");
        }
        Ok(refused + faults.len())
    }

    /// Returns an existing table, unless the options name other keys.
    fn check_keys(&self, existing: TableSchema, survey: &Survey) -> Result<TableSchema> {
        let given = self
            .options
            .key
            .iter()
            .chain(&self.options.sort)
            .map(|it| survey.proposal().named(it).name);
        if self.options.key.is_none()
            || given.eq(existing.key_attributes().map(|it| it.name.clone()))
        {
            return Ok(existing);
        }
        Err(Error::refused(format!(
            "table {} exists with the key {}: leave --key out, or name another table",
            existing.name,
            joined(existing.key_attributes(), " and ")
        )))
    }

    /// Returns the schema of the table, with the keys that were given or proposed.
    fn schema(&self, table: &str, survey: &Survey) -> Result<TableSchema> {
        let name = TableName::new(table)?;
        let proposal = survey.proposal();
        let given = |text: &str| proposal.named(text);
        let (partition, sort) = match &self.options.key {
            Some(key) => (given(key), self.options.sort.as_deref().map(given)),
            None if survey.items + survey.refused == 0 => {
                return Err(Error::invalid(format!(
                    "there are no items for table {table}: the file is empty, or has only a header"
                )));
            }
            None => {
                if let (0, Some((line, why))) = (survey.items, &survey.first_refused) {
                    return Err(Error::invalid(format!(
                        "no row is a valid item of table {table}. Line {line}: {why}"
                    )));
                }
                let partition = proposal.candidates.get(proposal.partition).cloned().ok_or_else(|| {
                    let why = survey.first_refused.as_ref().map(|(line, why)| format!(". Line {line}: {why}"));
                    Error::invalid(format!(
                        "no attribute could be the key of table {table}: it has to be in most items, as a \
                         string, number or binary{}",
                        why.unwrap_or_default()
                    ))
                })?;
                let sort = proposal.sort.map(|at| proposal.candidates[at].clone());
                let keys =
                    [Some(&partition), sort.as_ref()].map(|key| key.map(ToString::to_string));
                let keys: Vec<String> = keys.into_iter().flatten().collect();
                notice!("table {table}, proposed key: {}", keys.join(" and "));
                (partition, sort)
            }
        };
        Ok(TableSchema::new(name, partition, sort, Resolution::default()))
    }
}

/// Reports refused items. If none was accepted, the cause is the same for all: one line.
fn report(complaints: &[String], (refused, items): (usize, usize), survey: &Survey) {
    let Some(first) = complaints.first() else { return };
    if refused == items && items > 1 {
        let keys = survey.proposal().candidates;
        let names: Vec<String> = keys.iter().take(MAX_LISTED).map(ToString::to_string).collect();
        let advice = match names.is_empty() {
            true => String::new(),
            false => format!(". Attributes that could be keys: {}", names.join(", ")),
        };
        return notice!("{first}. The other {} items were refused too{advice}", items - 1);
    }
    list(complaints, refused);
    match refused {
        1 => notice!("1 item was refused"),
        _ => notice!("{refused} items were refused"),
    }
}

/// Prints the complaints about the first of the refused items.
pub fn list(complaints: &[String], refused: usize) {
    complaints.iter().for_each(|complaint| notice!("{complaint}"));
    if refused > complaints.len() {
        notice!("{} more items were refused", refused - complaints.len());
    }
}
