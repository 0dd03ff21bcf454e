//! Imports the content of a file into a table, with the reader of the page and the command line.

use std::collections::BTreeSet;

use serde::Serialize;

use super::Cluster;
use crate::config::members;
use ringscope_dynamodb::{ApiError, Call};
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{Item, Json, Resolution, TableName, TableSchema};
use ringscope_engine::sim::World;
use ringscope_files::{
    About, ColumnFacts, Content, FixedTypes, HEAD, Header, ReadOptions, Reader, Row, StoredTypes,
    Survey, newest_items, separator, table_lines,
};

/// Rows that are written at one instant.
const TOGETHER: usize = 500;
/// The scenario language also has tables with shorter names.
const MIN_NAME_LENGTH: usize = 3;
/// Number of rejected rows in the report. The others are only counted.
const MAX_LISTED: usize = 100;

/// Settings of an import; those that are missing are derived from the content.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ImportOptions {
    table: Option<Box<str>>,
    key: Option<Box<str>>,
    sort: Option<Box<str>>,
    /// Whether columns that have only numbers become numbers.
    numbers: bool,
    reading: ReadOptions,
}

/// The result of an import.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportReport {
    pub table: String,
    /// The key attributes of the table, such as `id` or `year:N`.
    pub keys: Vec<String>,
    /// The recognised format.
    pub format: String,
    /// The rows and columns that were skipped; empty if there are none.
    pub skipped: String,
    /// Numbers of items. Those with the same key replace each other.
    pub imported: usize,
    pub deleted: usize,
    pub rejected: usize,
    /// The first rejected rows.
    pub errors: Vec<ImportError>,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ImportError {
    pub line: u64,
    pub message: String,
}

impl ImportOptions {
    /// Reads the options from an object. Its members are called like those of `ringscope import`.
    ///
    /// # Errors
    /// If a member does not exist or has another type. The message names it.
    pub fn read(given: Option<&Json<'_>>) -> Result<Self> {
        let expected = "the options must be an object, such as { table: \"T\" }";
        let members = members(given).ok_or_else(|| Error::invalid(expected))?;
        let mut options = Self::default();
        let reading = &mut options.reading;
        for (name, value) in members {
            match (&**name, value) {
                (_, Json::Null) => {}
                ("table", Json::String(text)) => options.table = Some(text.clone()),
                ("key", Json::String(text)) => options.key = Some(text.clone()),
                ("sort", Json::String(text)) => options.sort = Some(text.clone()),
                ("numbers", Json::Bool(numbers)) => options.numbers = *numbers,
                ("encoding", Json::String(text)) => reading.encoding = Some(text.parse()?),
                ("separator", Json::String(text)) => reading.separator = Some(separator(text)?),
                ("decimal", Json::String(text)) => reading.decimal = Some(text.parse()?),
                ("emptyStrings", Json::Bool(keeps)) => reading.keeps_empty_strings = *keeps,
                ("header", Json::Bool(true)) => reading.header = Header::First,
                ("header", Json::Bool(false)) => reading.header = Header::Absent(Vec::new()),
                ("columns", Json::Array(names)) => {
                    let name = |name: &Json<'_>| match name {
                        Json::String(name) => Ok(name.clone()),
                        other => Err(Error::invalid(format!(
                            "columns has names, not {}",
                            other.described()
                        ))),
                    };
                    reading.header = Header::Absent(names.iter().map(name).collect::<Result<_>>()?);
                }
                (name, value) => {
                    let value = value.described();
                    return Err(Error::invalid(format!(
                        "{name} cannot be {value}: the options are table, key, sort, numbers, encoding, \
                         separator, header, columns, decimal and emptyStrings"
                    )));
                }
            }
        }
        Ok(options)
    }
}

impl Cluster {
    /// Imports the content of a file into a table, which is created if it does not exist. The rows are
    /// written like those of any client.
    ///
    /// # Errors
    /// If the content has no items, or no key fits all of them.
    pub fn import(&mut self, content: &[u8], options: &ImportOptions) -> Result<ImportReport> {
        check_kind(content)?;
        let ImportOptions { table, key, sort, numbers, reading } = options;
        let mut reading = ReadOptions { table: table.clone(), ..reading.clone() };
        let (mut about, mut survey) = survey(content, &reading);
        if survey.items == 0 && !about.tables.is_empty() {
            // The table has another name here than in the file.
            reading.table = None;
            (about, survey) = self::survey(content, &reading);
        }
        if let (None, [_, _, ..]) = (&reading.table, &about.tables[..]) {
            let names: Vec<&str> = about.tables.iter().map(|(name, _)| &**name).collect();
            return Err(Error::invalid(format!(
                "the content has items of the tables {}: choose one with the option table",
                names.join(", ")
            )));
        }
        if survey.items == 0 {
            return Err(Error::invalid(no_items(&survey)));
        }
        let name = table.as_deref().or(about.tables.first().map(|(name, _)| &**name));
        let schema = self.schema(name.unwrap_or("Imported"), (key, sort), &survey)?;
        let stored =
            StoredTypes::of(newest_items(self.world(), &schema.name).iter().map(|it| &**it));
        let columns = if *numbers { survey.columns(&reading) } else { Vec::new() };
        survey.complete(
            &mut reading,
            &FixedTypes::of(&schema, stored),
            &ColumnFacts::numbers(&columns),
        );
        let guess = about.guess.as_ref().map(|guess| format!("; {guess}")).unwrap_or_default();
        let mut report = ImportReport {
            table: schema.name.to_string(),
            keys: schema.key_attributes().map(ToString::to_string).collect(),
            skipped: about.skipped(),
            format: About { above: 0, empty: 0, short: 0, has_index: false, ..about }.to_string()
                + &guess,
            imported: 0,
            deleted: 0,
            rejected: 0,
            errors: Vec::new(),
        };
        let (mut waiting, mut keys) = (Vec::new(), BTreeSet::new());
        let fault = read(content, &reading, |_, rows| {
            for row in rows {
                let key = row.item.as_ref().ok().and_then(|item| schema.key_of(item).ok());
                let key = key.map(|key| key.to_string());
                // Two writes of one key must not overlap: the later row has to win.
                if waiting.len() == TOGETHER || key.as_ref().is_some_and(|key| keys.contains(key)) {
                    self.write(std::mem::take(&mut waiting), &schema, &mut report);
                    keys.clear();
                }
                keys.extend(key);
                waiting.push(row);
            }
        });
        self.write(waiting, &schema, &mut report);
        if let Some(message) = fault {
            report.reject(0, message);
        }
        Ok(report)
    }

    /// Returns the schema of the table, which is created if it does not exist.
    fn schema(
        &mut self,
        name: &str,
        (key, sort): (&Option<Box<str>>, &Option<Box<str>>),
        survey: &Survey,
    ) -> Result<TableSchema> {
        if name.len() < MIN_NAME_LENGTH {
            return Err(Error::invalid(format!(
                "{name:?} is too short for a table of DynamoDB: name another one with the option table"
            )));
        }
        let name = TableName::new(name)?;
        if let Some(schema) = self.world().table(&name) {
            return Ok(schema.clone());
        }
        let proposal = survey.proposal();
        let proposed = |at: usize| proposal.candidates.get(at).cloned();
        let (partition, sort) = match key {
            Some(key) => {
                (Some(proposal.named(key)), sort.as_ref().map(|sort| proposal.named(sort)))
            }
            None => (proposed(proposal.partition), proposal.sort.and_then(proposed)),
        };
        let partition = partition.ok_or_else(|| {
            Error::invalid("no attribute could be the key: name one with the option key")
        })?;
        let schema = TableSchema::new(name, partition, sort, Resolution::default());
        self.command(&table_lines(&schema).join("\n"))?;
        Ok(schema)
    }

    /// Writes rows at one instant.
    fn write(&mut self, rows: Vec<Row>, schema: &TableSchema, report: &mut ImportReport) {
        let mut requests = Vec::new();
        for Row { line, item, is_deleted } in rows {
            match item {
                Ok(item) => requests.push((line, is_deleted, request(schema, &item, is_deleted))),
                Err(message) => report.reject(line, message),
            }
        }
        let calls = requests.iter().map(|(_, is_deleted, body)| {
            let operation = if *is_deleted { "DeleteItem" } else { "PutItem" };
            move |world: &World| Call::parse(operation, body, world)
        });
        for (response, (line, is_deleted, _)) in self.send(calls).into_iter().zip(&requests) {
            match response {
                Ok(_) if *is_deleted => report.deleted += 1,
                Ok(_) => report.imported += 1,
                Err(ApiError { message, .. }) => report.reject(*line, message),
            }
        }
    }
}

impl ImportReport {
    fn reject(&mut self, line: u64, message: String) {
        self.rejected += 1;
        if self.errors.len() < MAX_LISTED {
            self.errors.push(ImportError { line, message });
        }
    }
}

/// Refuses a file that is not a table, and explains what to do with it.
fn check_kind(content: &[u8]) -> Result<()> {
    let why = match Content::of("", &content[..content.len().min(HEAD)]) {
        Content::Snapshot => "this is a snapshot: pass it to restore()",
        Content::Scenario => "this is a scenario: pass its lines to command()",
        Content::Lesson => "this is a lesson, and has no items",
        Content::Model => "this is a data model of NoSQL Workbench: import it in the page",
        Content::Manifest => "this is the manifest of an export: import its data files",
        Content::Other(Some(why)) => return Err(Error::invalid(why)),
        // Also a single column.
        Content::Items | Content::Other(None) => return Ok(()),
    };
    Err(Error::invalid(why))
}

fn no_items(survey: &Survey) -> String {
    let refused = survey.first_refused.as_ref().map(|(line, why)| format!("line {line}: {why}"));
    let why = survey.fault.clone().or(refused);
    why.unwrap_or_else(|| "the content has no items".to_owned())
}

/// Reads the whole content. Returns why the rest of it cannot be read, if that is so.
fn read(
    content: &[u8],
    options: &ReadOptions,
    mut take: impl FnMut(&About, Vec<Row>),
) -> Option<String> {
    let mut reader = Reader::with(options.clone());
    reader.feed(content);
    reader.end();
    loop {
        let batch = reader.batch();
        take(reader.about(), batch.rows);
        if batch.is_last {
            return batch.fault;
        }
    }
}

fn survey(content: &[u8], options: &ReadOptions) -> (About, Survey) {
    let (mut survey, mut last) = (Survey::default(), About::default());
    let fault = read(content, options, |about, rows| {
        survey.add(about, &rows);
        last = about.clone();
    });
    fault.iter().for_each(|fault| survey.fail(fault));
    (last, survey)
}

/// Returns the request that writes an item, or deletes the one with this key.
fn request(schema: &TableSchema, item: &Item, is_deleted: bool) -> String {
    let (table, item) = (&schema.name, item.to_dynamodb_json());
    let member = if is_deleted { "Key" } else { "Item" };
    format!(r#"{{"TableName":"{table}","{member}":{item}}}"#)
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_engine::sim::ClusterConfig;

    fn imported(cluster: &mut Cluster, content: &str, options: &str) -> Result<ImportReport> {
        let options = ImportOptions::read(Some(&Json::read(options).expect("it is JSON")))?;
        cluster.import(content.as_bytes(), &options)
    }

    #[test]
    fn a_table_is_imported_and_what_was_recognised_is_reported() {
        for record in [true, false] {
            let mut cluster = Cluster::new(ClusterConfig::default(), record).expect("it can be");
            let csv = "Prices\n\nid;name;price\na;x;1,5\nb;y;2\n;;\nc\n";
            let report = imported(&mut cluster, csv, r#"{"table":"Prices","numbers":true}"#);
            let report = report.expect("it has items");
            assert_eq!((&*report.table, &report.keys[..]), ("Prices", &["id".to_owned()][..]));
            assert_eq!((report.imported, report.rejected, report.errors[0].line), (2, 1, 7));
            assert!(
                report.format.starts_with("CSV in UTF-8, separator semicolon, header in line 3")
            );
            assert_eq!(report.skipped, "1 row above the header, 1 row without values");
            let found = cluster.command("get Prices a").expect("there is one");
            assert!(found.contains(r#""price":1.5"#), "{found}");

            // The same table again, by what DynamoDB says to have changed.
            let changes = "{\"Keys\":{\"id\":{\"S\":\"a\"}}}\n{\"Keys\":{\"id\":{\"S\":\"d\"}},\"NewImage\":{\"id\":{\"S\":\"d\"}}}\n";
            let report = imported(&mut cluster, changes, r#"{"table":"Prices"}"#).expect("it has");
            assert_eq!((report.imported, report.deleted, report.rejected), (1, 1, 0));
        }
    }

    #[test]
    fn the_last_row_with_a_key_wins() {
        let mut cluster = Cluster::new(ClusterConfig::default(), false).expect("it can be");
        let rows: String = (0..100).map(|at| format!("k{},{}\n", at / 10, at % 10)).collect();
        let report = imported(&mut cluster, &format!("id,n\n{rows}"), r#"{"key":"id"}"#);
        assert_eq!(report.expect("it has items").imported, 100);
        for key in 0..10 {
            let found = cluster.command(&format!("get Imported k{key}")).expect("there is one");
            assert!(found.contains(r#""n":"9""#), "{found}");
        }
    }

    #[test]
    fn a_bad_first_row_is_reported_and_the_others_are_imported() {
        for bad in [r#"{"Item":{"id":{"S":"a"},"name":{}}}"#, r#"{"Item":{}}"#, "oops"] {
            let mut cluster = Cluster::new(ClusterConfig::default(), false).expect("it can be");
            let good = ["b", "c"].map(|id| format!(r#"{{"Item":{{"id":{{"S":"{id}"}}}}}}"#));
            let report = imported(&mut cluster, &format!("{bad}\n{}", good.join("\n")), "{}");
            let report = report.expect(bad);
            assert_eq!((report.imported, report.rejected, report.errors[0].line), (2, 1, 1));
        }
    }

    #[test]
    fn keys_and_tables_can_be_chosen() {
        let mut cluster = Cluster::new(ClusterConfig::default(), true).expect("it can be");
        let json =
            r#"{"Responses":{"One":[{"id":"a"}],"Two":[{"id":"b","n":2},{"id":"b","n":1}]}}"#;
        let several = imported(&mut cluster, json, "{}").expect_err("which one?");
        assert!(several.message.contains("the tables One, Two: choose one"), "{several}");
        let chosen = r#"{"table":"Two","key":"id","sort":"n"}"#;
        let report = imported(&mut cluster, json, chosen).expect("it is there");
        let keys = vec!["id".to_owned(), "n:N".to_owned()];
        assert_eq!((report.keys, report.imported, report.errors), (keys, 2, Vec::new()));

        let csv = "id;price\na;1,5\nb;2\n;3\n";
        let chosen = r#"{"table":"Prices","key":"id","numbers":true}"#;
        let report = imported(&mut cluster, csv, chosen).expect("it has items");
        assert_eq!((report.imported, report.rejected, report.errors[0].line), (2, 1, 4));
    }

    #[test]
    fn other_files_are_refused_with_advice() {
        let mut cluster = Cluster::new(ClusterConfig::default(), false).expect("it can be");
        for (content, options, why) in [
            ("cluster nodes=3\nput T a '{}'\n", "{}", "pass its lines to command()"),
            ("RINGSCOP…", "{}", "pass it to restore()"),
            ("", "{}", "no items"),
            ("{\"a\":true}", "{}", "no attribute could be the key"),
            ("id\na", r#"{"table":"T"}"#, "too short for a table of DynamoDB"),
            ("id\na", r#"{"tabel":"T"}"#, "tabel cannot be a string: the options are table"),
            ("id\na", r#"{"separator":"x"}"#, "unknown separator"),
            ("id\na", r#"{"columns":[1]}"#, "columns has names, not a number"),
            ("id\na", "[]", "the options must be an object"),
        ] {
            let error = imported(&mut cluster, content, options).expect_err(content);
            assert!(error.message.contains(why), "{content}: {error}");
        }
        assert_eq!(cluster.world().tables().count(), 0);
    }
}
