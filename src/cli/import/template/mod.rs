//! The tables in templates of CloudFormation: those of SAM, CDK and the Serverless Framework too.
//!
//! ```text
//!   text ──yaml──▶ JSON ──resolve──▶ properties of a table ──properties──▶ requests of the API
//! ```
//!
//! A cluster of its own checks the requests of each table, so that errors are those of DynamoDB.

mod budget;
mod properties;
mod resolve;
mod yaml;

use std::collections::BTreeSet;

use clap::Args;
use serde_json::Value;

use super::say_left_out;
use super::source::Source;
use super::table::Table;
use super::target::Target;
use crate::base::{Error, Result};
use crate::files::unwrapped;
use properties::{REPLICA, TABLES};
use resolve::Resolver;

/// The values that templates get from outside.
#[derive(Args, Clone, Default)]
pub struct Parameters {
    /// Value of a template's parameter, instead of its default. NAME can also be a pseudo parameter
    /// such as AWS::StackName, an export, or the logical ID of a table, which then gets this name.
    #[arg(long = "parameter", value_name = "NAME=VALUE", value_parser = name_and_value)]
    given: Vec<(String, String)>,
}

fn name_and_value(text: &str) -> std::result::Result<(String, String), &'static str> {
    let (name, value) = text.split_once('=').ok_or("write it as in Stage=dev")?;
    Ok((name.to_owned(), value.to_owned()))
}

/// The tables of some templates.
#[derive(Default)]
pub struct Templates {
    /// Whether any file is a template.
    pub are_there: bool,
    tables: Vec<Table>,
    /// Why each of the other tables cannot be created.
    refused: Vec<Error>,
}

impl Templates {
    /// Removes the templates from lists of files, and reads them.
    pub fn take_from<'a>(
        lists: impl IntoIterator<Item = &'a mut Vec<Source>>,
        parameters: &Parameters,
    ) -> Result<Self> {
        let mut all = Self::default();
        let mut unknown: BTreeSet<&str> =
            parameters.given.iter().map(|(name, _)| &**name).collect();
        let take = |files: &'a mut Vec<Source>| files.extract_if(.., |it| it.content.is_template());
        for source in lists.into_iter().flat_map(take) {
            let text = source.text(budget::MAX_BYTES)?;
            // Not all of JSON is valid YAML, but YAML has the better messages.
            let file = serde_json::from_str(unwrapped(&text)).or_else(|_| yaml::read(&text));
            let file: Value = file.map_err(|error| error.about(&source.name))?;
            let mut resolver = Resolver::new(&file, &parameters.given);
            all.add(&source.name, &mut resolver);
            unknown.retain(|name| !resolver.knows(name));
        }
        for name in unknown {
            notice!("--parameter {name} has no effect: no template has this name");
        }
        Ok(all)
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
                Ok(Some(table)) => {
                    say_left_out(&place, left_out);
                    if table.schema.name.as_str() == id
                        && resource["Properties"]["TableName"].is_null()
                    {
                        notice!(
                            "{place} has no TableName, and is named by this logical ID. \
                             --parameter {id}=NAME chooses another name"
                        );
                    }
                    self.tables.push(table);
                }
                Ok(None) => notice!("{place} is left out, because its condition is false"),
                Err(error) => self.refused.push(error.about(&place)),
            }
        }
        say_left_out(file, others);
    }

    pub fn names(&self) -> impl Iterator<Item = &str> {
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
