//! ListExports and ListImports.

use std::cmp::Reverse;

use super::super::Output;
use super::super::arn::{arn as table_arn, table_of_arn};
use super::super::error::{ApiError, Result};
use super::super::input::Input;
use super::super::output::object;
use super::S3Tasks;
use super::record::Job;
use crate::uuid::id;
use ringscope_engine::base::{Date, Digest};
use ringscope_engine::sim::World;

/// Default length of a page.
const DEFAULT_PAGE: usize = 10;
/// Fewer digits are refused by SDKs.
const TOKEN_DIGITS: usize = 112;

impl S3Tasks {
    /// Lists exports in reverse order of their ARNs. Those of a table are left out once that is
    /// deleted, even if another one has its name.
    pub(super) fn list_exports(&self, input: Input<'_>, world: &World) -> Result<Output> {
        let now = world.date();
        let table = input.text("TableArn").map(|arn| {
            let name = table_of_arn(arn).filter(|name| table_arn(name) == arn);
            let schema = name.as_ref().and_then(|name| world.table(name));
            schema.map(|schema| id(schema, world))
        });
        let is_wanted =
            |job: &Job| table.as_ref().is_none_or(|table| table.as_deref() == Some(&*job.table_id));
        let mut all: Vec<_> = self.exports.iter().filter(|export| is_wanted(&export.job)).collect();
        all.sort_by_key(|it| Reverse(it.arn()));
        let limit = input.integer("MaxResults");
        let (page, next) = page(&all, |it| &it.job, ("export", input.text("NextToken")), limit)?;
        let page = page.iter().map(|export| export.summary(now)).collect();
        Ok(object([("ExportSummaries", Some(Output::List(page))), ("NextToken", next)]))
    }

    /// Lists imports, the newest first.
    pub(super) fn list_imports(&self, input: Input<'_>, now: Date) -> Result<Output> {
        let table = input.text("TableArn");
        let is_wanted = |job: &Job| table.is_none_or(|table| table_arn(&job.table) == table);
        let imports = self.imports.iter().rev();
        let all: Vec<_> = imports.filter(|import| is_wanted(&import.job)).collect();
        let limit = input.integer("PageSize");
        let (page, next) = page(&all, |it| &it.job, ("import", input.text("NextToken")), limit)?;
        let page = page.iter().map(|import| import.summary(now)).collect();
        Ok(object([("ImportSummaryList", Some(Output::List(page))), ("NextToken", next)]))
    }
}

/// Returns the page that begins after a token, and the token for the next one.
pub(super) fn page<'a, 'j, T>(
    all: &'a [&'j T],
    job: fn(&T) -> &Job,
    (kind, after): (&str, Option<&str>),
    limit: Option<i64>,
) -> Result<(&'a [&'j T], Option<Output>)> {
    let limit = limit.map_or(DEFAULT_PAGE, |limit| limit.unsigned_abs() as usize);
    let token = |one: &T| {
        let digest = Digest::of(format!("{kind}/{}", job(one).id).as_bytes()).to_string();
        digest.repeat(TOKEN_DIGITS.div_ceil(digest.len()))[..TOKEN_DIGITS].to_owned()
    };
    let begin = match after {
        None => 0,
        Some(after) => {
            let invalid = || format!("Provided nextToken is invalid: {after}");
            let at = all.iter().position(|one| token(one) == after);
            at.ok_or_else(|| ApiError::invalid_request(invalid()))? + 1
        }
    };
    let page = &all[begin..all.len().min(begin + limit)];
    let next = page.last().filter(|_| begin + limit < all.len());
    Ok((page, next.map(|last| Output::text(token(last)))))
}
