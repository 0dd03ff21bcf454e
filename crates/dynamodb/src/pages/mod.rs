//! Query and Scan: a page of a table or an index.
//!
//! The cluster returns items in order, up to the limit, or up to the item with which they exceed 1
//! MB. As in DynamoDB, both limits count items before the filter. The filter and the projection are
//! applied here, to the answer.

mod query;
mod scan;
mod select;
mod source;
mod start;

pub(super) use query::query;
pub use query::span_of;
pub(super) use scan::scan;
pub(super) use select::check_filter;
pub(super) use source::Source;
pub(super) use start::{check_of_query, start};

use std::sync::Arc;

use super::capacity::{CapacityDetail, Consumed};
use super::error::Result;
use super::input::Input;
use super::output::object;
use super::{Output, Work, page_command, partitions};
use crate::error::unexpected;
use ringscope_engine::base::ClientId;
use ringscope_engine::data::{HalfUnits, Item, TableSchema, read_units};
use ringscope_engine::expression::{Condition, Projection};
use ringscope_engine::protocol::{Answer, Page, PageRequest, Span};
use ringscope_engine::ring::Token;
use ringscope_engine::sim::{Command, World};
use ringscope_engine::storage::ItemKey;

/// A request for a page.
struct Paged {
    schema: TableSchema,
    source: Source,
    request: PageRequest,
    filter: Option<Condition>,
    /// The attributes that the filter sees; `None`: all.
    entry: Option<Projection>,
    /// The attributes to return; `None`: all.
    projection: Option<Projection>,
    only_counts: bool,
    detail: CapacityDetail,
}

/// Returns the maximum number of items that a request reads.
pub(super) fn limit(input: Input<'_>) -> u32 {
    input.integer("Limit").and_then(|limit| u32::try_from(limit).ok()).unwrap_or(u32::MAX)
}

impl Work for Paged {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        Vec::from_iter(page_command(client, self.request.clone()))
    }

    fn finish(&self, answers: &[Answer], _: &World) -> Result<Output> {
        match answers.first() {
            Some(Answer::Page(page)) => Ok(self.response(page)),
            Some(answer) => Err(unexpected(answer)),
            None => Ok(self.response(&Page::default())),
        }
    }
}

impl Paged {
    fn response(&self, page: &Page) -> Output {
        let scanned = page.items.iter().map(|(_, item)| item);
        let is_match = |item: &Arc<Item>| match (&self.filter, &self.entry) {
            (None, _) => true,
            (Some(filter), None) => filter.holds(Some(item)),
            (Some(filter), Some(entry)) => filter.holds(Some(&entry.of(item))),
        };
        let matching: Vec<&Arc<Item>> = scanned.filter(|item| is_match(item)).collect();
        let output = |item: &Arc<Item>| match &self.projection {
            Some(projection) => Output::Item(Arc::new(projection.of(item))),
            None => Output::Item(Arc::clone(item)),
        };
        let items = (!self.only_counts)
            .then(|| Output::List(matching.iter().map(|item| output(item)).collect()));
        let last = page.last.as_ref();
        let last = last.and_then(|last| self.source.start_key(&self.schema, page, last));
        // The size of every item is computed only for a request that wants the capacity.
        let consumed = (self.detail != CapacityDetail::Nothing).then(|| self.consumed(page));
        let capacity = consumed.and_then(|it| self.detail.describe(&self.schema.name, &it));
        object([
            ("Items", items),
            ("Count", Some(Output::Integer(matching.len() as u64))),
            ("ScannedCount", Some(Output::Integer(page.items.len() as u64))),
            ("LastEvaluatedKey", last.map(|key| Output::Item(Arc::new(key)))),
            ("ConsumedCapacity", capacity),
        ])
    }

    fn consumed(&self, page: &Page) -> Consumed {
        let units = |bytes: usize| read_units(bytes, self.request.is_consistent());
        let all = self.units(page, Item::size);
        let Some(index) = self.source.index() else {
            return Consumed::of_table(all);
        };
        let of_index = |table, units| Consumed {
            indexes: vec![(index.name.as_str().into(), !index.is_global(), units)],
            ..Consumed::of_table(table)
        };
        let projected = match index.is_global() {
            true => None,
            false => self.source.projected(&self.schema),
        };
        let Some(names) = projected else { return of_index(0, all) };
        // A local index is read in its table, but charged by the size of its entries. Attributes
        // that it lacks are fetched from the table, and charged for each item separately.
        let is_fetched = !self.only_counts
            && self.projection.as_ref().is_none_or(|projection| {
                projection.paths().iter().any(|path| !names.contains(&path.top()))
            });
        let entry = Projection::of_attributes(names);
        let items = || page.items.iter().map(|(_, item)| item);
        let fetched = if is_fetched { items().map(|item| units(item.size())).sum() } else { 0 };
        of_index(fetched, self.units(page, |item| entry.of(item).size()))
    }

    /// Returns the cost of reading a page. `size`: that of an item, or of its entry in an index.
    fn units(&self, page: &Page, size: impl Fn(&Item) -> usize) -> HalfUnits {
        let partitions = partitions::count(&self.schema, self.source.global());
        let sizes = page.items.iter().map(|(key, item)| (key.position, size(item)));
        units_of(&self.request, page.last.as_ref(), sizes, partitions)
    }
}

/// Returns the cost of reading these items for a request. `last`: the last of them, if more may
/// follow.
pub(super) fn units_of(
    request: &PageRequest,
    last: Option<&ItemKey>,
    sizes: impl Iterator<Item = (Token, usize)>,
    partitions: u32,
) -> HalfUnits {
    let consistent = request.is_consistent();
    let Span::Segment { number, of } = request.span else {
        return read_units(sizes.map(|(_, size)| size).sum(), consistent);
    };
    let (first, end) = Span::arc(number, of);
    let from = request.after.as_ref().map_or(first, |after| after.position);
    let to = last.map_or(end, |last| last.position);
    partitions::scan_units((from, to), sizes, partitions, consistent)
}
