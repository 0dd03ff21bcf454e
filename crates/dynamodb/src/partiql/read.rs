//! Reads: a SELECT becomes GetItem, Query or Scan, or several of the first two.
//!
//! ```text
//!  WHERE pk = 'a' AND sk = 1            one item
//!  WHERE pk = 'a' AND sk > 1            a page of a collection
//!  WHERE pk = 'a' AND sk IN [1, 3]      two items, one after the other
//!  WHERE x = 1                          a page of the whole table
//! ```
//!
//! All reads of a statement enter at one instant. Their items are counted in order until they reach
//! the limit or 1 MB. The next page begins there, and items read beyond it are not charged.

use std::ops::Bound;
use std::sync::Arc;

use super::keys::{check_key_types, conjuncts, named_key};
use super::plan::plan;
use super::statement::{Column, Statement, Verb};
use super::write::{Options, text, typed_item};
use super::{Next, converted};
use crate::capacity::{CapacityDetail, Consumed};
use crate::error::{ApiError, Result, unexpected};
use crate::input::Input;
use crate::output::object;
use crate::pages::{Source, check_of_query, limit, start, units_of};
use crate::value::MessageStyle;
use crate::{Output, Work, items, page_command, partitions, table, vectors};
use ringscope_engine::base::{ClientId, Digest};
use ringscope_engine::data::{
    HalfUnits, Item, Json, Key, MAX_PARTITION_KEY_BYTES, TableSchema, read_units,
};
use ringscope_engine::expression::{Comparator, Condition, Path, Projection, Step};
use ringscope_engine::protocol::{Action, Answer, PageRequest, Span};
use ringscope_engine::sim::{Command, World};
use ringscope_engine::storage::ItemKey;

/// A SELECT that is being carried out.
struct Selecting {
    schema: TableSchema,
    source: Source,
    /// The reads that earlier pages have not completed.
    reads: Vec<Read>,
    /// How many reads earlier pages have completed.
    done: usize,
    /// Whether a read follows these that DynamoDB refuses. Its error is the next page.
    has_refused_read: bool,
    /// Maximum number of items to evaluate, before the filter.
    limit: usize,
    consistent: bool,
    filter: Option<Condition>,
    columns: Vec<Column>,
    detail: CapacityDetail,
    statement: Digest,
}

enum Read {
    Item(Key),
    Page(PageRequest),
}

/// The result of a read, up to the limit.
struct Found {
    items: Vec<Arc<Item>>,
    /// The key of the item after which more may follow.
    last: Option<Item>,
    /// The units that reading them consumed.
    units: HalfUnits,
}

pub(super) fn select(
    statement: &Statement,
    digest: Digest,
    input: Input<'_>,
    world: &World,
) -> Result<Box<dyn Work>> {
    let (columns, order) = match &statement.verb {
        Verb::Select { columns, order } => (&columns[..], &order[..]),
        _ => (&[][..], &[][..]),
    };
    let consistent = input.flag("ConsistentRead").unwrap_or_default();
    let next = input.text("NextToken").map(|token| Next::of(token, digest)).transpose()?;
    let Next { reads: done, after } = next.unwrap_or(Next { reads: 0, after: None });
    let schema = table(&statement.table, world)?;
    let source = source(statement, columns, consistent, schema)?;
    source.check_filled(schema, world)?;
    let plan = plan(statement, order, schema, &source)?;
    let page =
        |span| PageRequest { reverse: plan.reverse, ..source.first_page(input, schema, span) };
    let parts = plan.parts.get(done..).unwrap_or_default();
    if let Some(Err(error)) = parts.first() {
        return Err(error.clone());
    }
    let reads = parts.iter().map_while(|part| part.as_ref().ok()).map(|part| match &part.key {
        Some(key) => Read::Item(key.clone()),
        None => Read::Page(page(part.span.clone())),
    });
    let mut reads: Vec<Read> = reads.collect();
    continue_after(reads.first_mut(), after, schema, &source)?;
    for read in &reads {
        if let Read::Page(request) = read {
            request
                .key()
                .map_err(|_| ApiError::invalid(items::too_long(MAX_PARTITION_KEY_BYTES)))?;
        }
    }
    Ok(Box::new(Selecting {
        schema: schema.clone(),
        source,
        has_refused_read: reads.len() < parts.len(),
        reads,
        done,
        limit: limit(input) as usize,
        consistent,
        filter: statement.condition.clone(),
        columns: columns.to_vec(),
        detail: CapacityDetail::of(input),
        statement: digest,
    }))
}

/// Refuses an index whose partition or sort key has several attributes.
pub(super) fn check_index(name: &str, schema: &TableSchema) -> Result<()> {
    match schema.indexes.iter().find(|index| index.name.as_str() == name) {
        Some(index) if index.partition.len() > 1 || index.sort.len() > 1 => {
            Err(ApiError::validation(
                "PartiQL statements cannot be executed on tables with multi-attribute HASH keys or \
                 multi-attribute RANGE keys.",
            ))
        }
        _ => Ok(()),
    }
}

/// Returns the table or the index that a statement reads.
fn source(
    statement: &Statement,
    columns: &[Column],
    consistent: bool,
    schema: &TableSchema,
) -> Result<Source> {
    if statement.index.as_deref().is_some_and(|name| vectors::has_index(&schema.settings, name)) {
        return Err(ApiError::validation("Scan operation not supported on this index type"));
    }
    let source = Source::named(schema, statement.index.as_deref())
        .ok_or_else(|| ApiError::validation("The table does not have the specified index"))?;
    if consistent && source.global().is_some() {
        return Err(ApiError::validation(
            "Strongly consistent read is not supported on Global Secondary Indexes",
        ));
    }
    check_projected(statement, columns, schema, &source)?;
    Ok(source)
}

/// Lets the first read continue after the item with which the previous page ended.
fn continue_after(
    read: Option<&mut Read>,
    after: Option<Item>,
    schema: &TableSchema,
    source: &Source,
) -> Result<()> {
    match (read, after) {
        (Some(_), None) => Ok(()),
        (Some(Read::Page(request)), Some(after)) => {
            check_of_query(schema, source, &after)?;
            let begin = start(schema, source, &after)?;
            if let Span::Collection { partition, .. } = &request.span
                && partition != begin.after.key().partition()
            {
                return Err(ApiError::validation("Invalid NextToken"));
            }
            request.after = Some(begin.after);
            request.local = source.local(begin.place);
            Ok(())
        }
        _ => Err(ApiError::validation("Invalid NextToken")),
    }
}

/// Refuses attributes that an index does not project: as columns of a global index, and in a
/// condition that also requires a value of the partition key.
fn check_projected(
    statement: &Statement,
    columns: &[Column],
    schema: &TableSchema,
    source: &Source,
) -> Result<()> {
    let (Some(index), Some(names)) = (source.index(), source.projected(schema)) else {
        return Ok(());
    };
    let missing = |paths: &mut dyn Iterator<Item = &Path>| {
        let mut missing: Vec<String> = Vec::new();
        for top in paths.map(Path::top).filter(|top| !names.contains(top)) {
            if !missing.iter().any(|other| other == top) {
                missing.push(top.to_owned());
            }
        }
        (!missing.is_empty()).then(|| missing.join(", "))
    };
    if index.is_global()
        && let Some(missing) = missing(&mut columns.iter().map(|column| &column.path))
    {
        return Err(ApiError::invalid(format!(
            "Global secondary index {} does not project [{missing}]",
            index.name
        )));
    }
    let Some(condition) = &statement.condition else { return Ok(()) };
    let is_partition_key = |path: &Path| {
        index.partition.iter().any(|key| !path.is_nested() && *key.name == *path.top())
    };
    let names_key = |part: &&[Step]| match part {
        [Step::Path(path), .., Step::Compare(Comparator::Equal) | Step::In(_)] => {
            is_partition_key(path)
        }
        _ => false,
    };
    match missing(&mut condition.paths()) {
        Some(missing) if conjuncts(condition).iter().any(names_key) => {
            Err(ApiError::invalid(format!(
                "Secondary index {} does not project one or more filter attributes: [{missing}]",
                index.name
            )))
        }
        _ => Ok(()),
    }
}

impl Work for Selecting {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        let action = if self.consistent { Action::GetConsistent } else { Action::Get };
        let command = |read: &Read| match read {
            Read::Item(key) => Some(items::request(client, &self.schema.name, key, action.clone())),
            Read::Page(request) => page_command(client, request.clone()),
        };
        self.reads.iter().filter_map(command).collect()
    }

    fn finish(&self, answers: &[Answer], _: &World) -> Result<Output> {
        let projected = self.source.projected(&self.schema).map(Projection::of_attributes);
        let (mut items, mut consumed) = (Vec::new(), Consumed::default());
        let (mut count, mut bytes) = (0, 0);
        let refused = Next { reads: self.done + self.reads.len(), after: None };
        let mut next = self.has_refused_read.then_some(refused);
        for (at, (read, answer)) in self.reads.iter().zip(answers).enumerate() {
            if count >= self.limit || bytes >= PageRequest::MOST_BYTES as usize {
                next = Some(Next { reads: self.done + at, after: None });
                break;
            }
            let found = self.found(read, answer, self.limit - count)?;
            count += found.items.len();
            bytes += found.items.iter().map(|item| item.size()).sum::<usize>();
            consumed.add(self.consumed(&found));
            for item in found.items {
                let visible = match &projected {
                    Some(projected) => Arc::new(projected.of(&item)),
                    None => Arc::clone(&item),
                };
                if self.filter.as_ref().is_none_or(|filter| filter.holds(Some(&visible))) {
                    items.push(Output::Item(match self.columns.is_empty() {
                        true => visible,
                        false => Arc::new(selected_values(&self.columns, &item)),
                    }));
                }
            }
            if found.last.is_some() {
                next = Some(Next { reads: self.done + at, after: found.last });
                break;
            }
        }
        let last = next.as_ref().and_then(|next| next.after.clone());
        Ok(object([
            ("Items", Some(Output::List(items))),
            ("NextToken", next.map(|next| Output::text(next.token(self.statement)))),
            ("LastEvaluatedKey", last.map(|key| Output::Item(Arc::new(key)))),
            ("ConsumedCapacity", self.detail.describe(&self.schema.name, &consumed)),
        ]))
    }
}

impl Selecting {
    /// Returns at most `room` items of an answer.
    fn found(&self, read: &Read, answer: &Answer, room: usize) -> Result<Found> {
        match (read, answer) {
            (_, Answer::Read { item, .. }) => {
                let units = read_units(item.as_ref().map_or(0, |it| it.size()), self.consistent);
                Ok(Found { items: item.iter().cloned().collect(), last: None, units })
            }
            (Read::Page(request), Answer::Page(page)) => {
                let taken = &page.items[..room.min(page.items.len())];
                let is_cut = taken.len() < page.items.len();
                let last =
                    if is_cut { taken.last().map(|(key, _)| key) } else { page.last.as_ref() };
                // A local index is read in its table, but charged by the size of its entries.
                let local = self.source.index().filter(|index| !index.is_global());
                let size = |item: &Item| {
                    local.map_or(item.size(), |index| index.projected(&self.schema, item).size())
                };
                let sizes = taken.iter().map(|(key, item)| (key.position, size(item)));
                let partitions = partitions::count(&self.schema, self.source.global());
                let units = units_of(request, last, sizes, partitions);
                let last = last.filter(|last| !ends(request, last));
                let last = last.and_then(|last| self.source.start_key(&self.schema, page, last));
                let items = taken.iter().map(|(_, item)| Arc::clone(item)).collect();
                Ok(Found { items, last, units })
            }
            (_, answer) => Err(unexpected(answer)),
        }
    }

    /// Returns the capacity consumed by reading these items.
    fn consumed(&self, Found { items, units: all, .. }: &Found) -> Consumed {
        let units = |size| read_units(size, self.consistent);
        let Some(index) = self.source.index() else {
            return Consumed::of_table(*all);
        };
        // Attributes that a local index lacks are fetched from the table, for each item separately.
        let projected = self.source.projected(&self.schema);
        let is_projected = |column: &Column| {
            projected.as_ref().is_none_or(|names| names.contains(&column.path.top()))
        };
        let table = match self.columns.iter().all(is_projected) {
            true => 0,
            false => items.iter().map(|item| units(item.size())).sum(),
        };
        let indexes = vec![(index.name.as_str().into(), !index.is_global(), *all)];
        Consumed { indexes, ..Consumed::of_table(table) }
    }
}

/// Whether a range can contain no item after this one: its sort key is the last value in the range.
fn ends(request: &PageRequest, last: &ItemKey) -> bool {
    let Span::Collection { sort, .. } = &request.span else { return false };
    let bound = if request.reverse { &sort.from } else { &sort.to };
    match (bound, last.key().sort()) {
        (Bound::Included(bound), Some(value)) => request.local.is_none() && bound == value,
        _ => false,
    }
}

/// Returns the values of these columns in an item.
fn selected_values(columns: &[Column], item: &Item) -> Item {
    let value = |column: &Column| Some((column.name.clone(), column.path.find(item)?.clone()));
    columns.iter().filter_map(value).collect()
}

// One item, in a batch.

/// Returns the key that a SELECT in a batch names.
///
/// # Errors
/// If the statement asks for anything but the item with one key.
pub(super) fn one_item(statement: &Statement, schema: &TableSchema) -> Result<Item> {
    let (key, asks_more) = named_key(statement, schema);
    match statement.index.is_some() || asks_more || key.len() < schema.key_attributes().count() {
        true => Err(ApiError::validation(
            "Select statements within BatchExecuteStatement must specify the primary key in the \
             where clause.",
        )),
        false => check_key_types(&key, schema).map(|()| key),
    }
}

pub(super) fn get(
    statement: &Statement,
    key: &Item,
    options: Options<'_>,
    world: &World,
) -> Result<Box<dyn Work>> {
    let mut body = vec![
        ("TableName".into(), text(&statement.table)),
        ("Key".into(), typed_item(key)),
        ("ConsistentRead".into(), Json::Bool(options.consistent)),
    ];
    body.extend(options.capacity.map(|it| ("ReturnConsumedCapacity".into(), text(it))));
    let work = items::get(Input::of(&Json::Object(body), MessageStyle::Old), world)?;
    let columns = match &statement.verb {
        Verb::Select { columns, .. } if !columns.is_empty() => columns.clone(),
        _ => return Ok(work),
    };
    Ok(converted(work, move |mut found| {
        if let Ok(Output::Object(members)) = &mut found {
            for (_, value) in members {
                if let Output::Item(item) = value {
                    *item = Arc::new(selected_values(&columns, item));
                }
            }
        }
        found
    }))
}
