//! The tables in templates of CloudFormation: those of SAM, CDK and the Serverless Framework too.
//!
//! ```text
//!   text ──yaml──▶ JSON ──resolve──▶ properties of a table ──properties──▶ requests of the API
//! ```
//!
//! A cluster of its own checks the requests of each table, so that errors are those of DynamoDB.

mod budget;
mod dotenv;
mod properties;
mod resolve;
mod serverless;
mod stack;
mod variables;
mod yaml;

use std::collections::BTreeSet;
use std::path::PathBuf;

use clap::Args;
use serde_json::Value;

use super::say_left_out;
use super::seeds::Defined;
use super::source::Source;
use super::table::Table;
use super::target::Target;
use properties::{REPLICA, TABLES};
use resolve::Resolver;
use ringscope_engine::base::{Error, Result};
use ringscope_files::{Description, unwrapped};
use serverless::Seed;
use stack::Stack;

/// The values that templates get from outside.
#[derive(Args, Clone, Default)]
pub struct Parameters {
    /// Value of a template's parameter, instead of its default. NAME can also be a pseudo parameter
    /// such as AWS::StackName, an export, or the logical ID of a table, which then gets this name.
    /// STACK/NAME holds only for one stack.
    #[arg(long = "parameter", value_name = "NAME=VALUE", value_parser = name_and_value)]
    given: Vec<(String, String)>,
}

fn name_and_value(text: &str) -> std::result::Result<(String, String), &'static str> {
    let (name, value) = text.split_once('=').ok_or("write it as in Stage=dev")?;
    Ok((name.to_owned(), value.to_owned()))
}

fn parse(source: &Source) -> Result<Value> {
    let text = source.text(budget::MAX_BYTES)?;
    // Not all of JSON is valid YAML, but YAML has the better messages.
    let file = serde_json::from_str(unwrapped(&text)).or_else(|_| yaml::read(&text));
    file.map_err(|error| error.about(&source.name))
}

/// The tables of some templates.
#[derive(Default)]
pub struct Templates {
    /// Whether any file is a template.
    pub are_there: bool,
    tables: Vec<Table>,
    pub defined: Defined,
    /// The files that were read as a template, or as a part of one.
    read: BTreeSet<PathBuf>,
    /// Why each of the other tables cannot be created.
    refused: Vec<Error>,
}

impl Templates {
    /// Reads the templates in groups of files. They are replaced by a group with the seeds that they name.
    pub fn take_from(groups: &mut Vec<Vec<Source>>, parameters: &Parameters) -> Result<Self> {
        let (mut all, mut seeds) = (Self::default(), Vec::new());
        let mut unknown: BTreeSet<&str> =
            parameters.given.iter().map(|(name, _)| &**name).collect();
        let sources =
            groups.iter_mut().flat_map(|files| files.extract_if(.., |it| it.content.is_template()));
        let stacks = sources.map(|it| Ok((Stack::new(parse(&it)?, &it.path), it)));
        let mut stacks = stacks.collect::<Result<Vec<_>>>()?;
        // The parts of a `serverless.yml` look like templates of their own.
        stacks.sort_by_key(|it| (it.0.file.get("service").is_none(), it.0.is_stale));
        for (stack, source) in &stacks {
            if !all.read.insert(source.identity()) {
                continue;
            }
            let mut resolver =
                Resolver::new(stack, &parameters.given, all.names().map(str::to_owned).collect());
            let merged = stack.is_serverless().then(|| resolver.merged_resources()).transpose();
            let merged = merged.map_err(|error| error.about(&source.name))?;
            resolver.template = merged.as_ref().unwrap_or(&stack.file);
            all.add_definitions(&source.name, &stack.file);
            all.add(&source.name, &mut resolver);
            seeds.extend(resolver.seeds().map_err(|error| error.about(&source.name))?);
            say_left_out(&source.name, &resolver.left_out);
            unknown.retain(|name| !resolver.knows(name));
            all.read.extend(resolver.included.into_keys());
        }
        for name in unknown {
            notice!("--parameter {name} has no effect: no template has this name");
        }
        let seeds = all.open_seeds(seeds);
        groups.iter_mut().for_each(|files| {
            files.retain(|it| it.table.is_some() || !all.read.contains(&it.identity()))
        });
        groups.insert(0, seeds);
        groups.retain(|files| !files.is_empty());
        Ok(all)
    }

    fn open_seeds(&mut self, seeds: Vec<Seed>) -> Vec<Source> {
        let mut opened = Vec::new();
        for Seed { table, file, has_buffers } in seeds {
            let missing = || {
                Error::not_found(format!(
                    "{} is a seed of {table}, which no template defines",
                    file.display()
                ))
            };
            let table = self.defined.named(&table).ok_or_else(missing);
            match table.and_then(|table| Ok(Source::open(&file)?.of_table(&table))) {
                Ok(source) => opened.push(source.with_buffers(has_buffers)),
                Err(error) => self.refused.push(Error::invalid(format!(
                    "{error}. --parameter opt:seed=none loads no seeds"
                ))),
            }
        }
        self.read.extend(opened.iter().map(Source::identity));
        opened
    }

    /// Adds the tables of a list of CreateTable requests.
    fn add_definitions(&mut self, file: &str, list: &Value) {
        let list = [list, &list["tables"], &list["Tables"]].into_iter().find_map(Value::as_array);
        for (number, request) in (1..).zip(list.into_iter().flatten()) {
            let place = format!("{file}: table {number}");
            match Description::read(&request.to_string()) {
                Ok(Description { schema, is_named: true, left_out }) => {
                    say_left_out(
                        &place,
                        left_out.into_iter().chain(request.get("data").map(|_| "data")),
                    );
                    self.keep(
                        &schema.name.to_string(),
                        schema.into(),
                        &place,
                        "remove one of them",
                    );
                }
                Ok(_) => self.refused.push(Error::invalid("it has no TableName").about(place)),
                Err(error) => self.refused.push(error.about(place)),
            }
        }
    }

    /// Adds a table, unless an earlier one has its name. `remedy`: what the user can do about that.
    fn keep(&mut self, id: &str, table: Table, place: &str, remedy: &str) {
        let name = &table.schema.name;
        match self.tables.iter().find(|it| it.schema.name == *name) {
            Some(earlier) if earlier.schema == table.schema => {
                notice!("{place} is the table {name} once more")
            }
            Some(_) => self.refused.push(Error::invalid(format!(
                "{place}: another table is called {name} too: {remedy}"
            ))),
            None => {
                self.defined.0.push((table.schema.clone(), id.to_owned()));
                self.tables.push(table);
            }
        }
    }

    fn add(&mut self, file: &str, resolver: &mut Resolver<'_>) {
        self.are_there = true;
        let mut others = BTreeSet::new();
        for (id, resource) in resolver.resources() {
            // `Fn::ForEach` and `Fn::Transform` have no type.
            let kind = resource["Type"].as_str().unwrap_or(id);
            if !TABLES.contains(&kind) {
                others
                    .extend(Some(kind).filter(|it| ![REPLICA, "AWS::CDK::Metadata"].contains(it)));
                continue;
            }
            let (place, table) = (format!("{file}: {id}"), properties::table(id, resolver));
            let left_out = std::mem::take(&mut resolver.left_out);
            match table {
                Ok(Some(table))
                    if resolver.stack.is_stale
                        && self
                            .names()
                            .any(|it| [id, table.schema.name.as_str()].contains(&it)) =>
                {
                    notice!(
                        "{place} is left out: manifest.json lacks this stack, and another one has the table"
                    );
                }
                Ok(Some(table)) => {
                    say_left_out(&place, left_out);
                    let (name, option) = (
                        table.schema.name.as_str(),
                        format!("--parameter {}/{id}=NAME", resolver.stack.name),
                    );
                    if resource["Properties"]["TableName"].is_null()
                        && name == resolver.default_name(id)
                    {
                        match name == id {
                            true => notice!(
                                "{place} has no TableName, and is named by this logical ID. --parameter {id}=NAME chooses another name"
                            ),
                            false => notice!(
                                "{place} has no TableName, and is named {name}. {option} chooses another name"
                            ),
                        }
                    }
                    self.keep(id, table, &place, &format!("add {option}"));
                }
                Ok(None) => notice!("{place} is left out, because its condition is false"),
                Err(error) => self.refused.push(error.about(&place)),
            }
        }
        say_left_out(file, others);
    }

    fn names(&self) -> impl Iterator<Item = &str> {
        self.tables.iter().map(|it| it.schema.name.as_str())
    }

    /// Creates the missing tables, or only the `wanted` one. Returns the number of refused tables.
    ///
    /// # Errors
    /// If no table is left, although one `is_needed`.
    pub fn create(
        &self,
        wanted: Option<&str>,
        is_needed: bool,
        out: &mut dyn Target,
    ) -> Result<usize> {
        let is_wanted = |table: &&Table| wanted.is_none_or(|it| it == table.schema.name.as_str());
        let tables: Vec<&Table> = self.tables.iter().filter(is_wanted).collect();
        let refused = if wanted.is_some() && !tables.is_empty() { &[] } else { &self.refused[..] };
        refused.iter().for_each(|error| notice!("{error}"));
        if tables.is_empty() && is_needed {
            let names: Vec<&str> = self.names().collect();
            return Err(Error::not_found(match names.is_empty() {
                true => "there is no table that can be imported".to_owned(),
                false => format!("--table must be one of {}", names.join(", ")),
            }));
        }
        for table in tables {
            match out.existing(table.schema.name.as_str())? {
                Some(it) => notice!("table {} exists already, and stays as it is", it.name),
                None => out.create(table)?,
            }
        }
        Ok(refused.len())
    }
}
