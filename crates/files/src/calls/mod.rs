//! Converts a run into requests of DynamoDB's API.
//!
//! Each command about tables or items becomes a request. What only a simulated cluster can do (a
//! crash, a network partition, waiting) becomes a note. Sample data and imported files, which one
//! client writes, become batches.

mod pages;
#[cfg(test)]
mod tests;

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use pages::page_request;
use ringscope_dynamodb::{
    Output, add_index_request, create_request, settings_request, stream_specification, tags_of,
};
use ringscope_engine::base::{ClientId, VirtualTime};
use ringscope_engine::data::{AttributeValue, Item, Key, Resolution, TableName, TableSchema};
use ringscope_engine::expression::{self, PlaceholderWriter};
use ringscope_engine::protocol::{
    Action, ClientRequest, Condition, Guard, Part, Transaction, Write,
};
use ringscope_engine::sim::{Alteration, Archiving, Command, RunLog, Source, World};
use ringscope_engine::storage::ItemKey;
use ringscope_syntax::command_line;

/// The client that writes imported files and sample data.
pub const LOADER: ClientId = ClientId(1);
/// Limits of a batch: writes (API Reference, "BatchWriteItem") and bytes.
const BATCH: usize = 25;
const BATCH_BYTES: usize = 8 << 20;

/// A request of DynamoDB's API.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    pub operation: &'static str,
    pub input: Output,
}

/// An entry of a converted run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entry {
    Call(VirtualTime, Call),
    /// A command for which there is no request, in one line of text.
    Note(VirtualTime, String),
}

/// Converts a run into requests and notes, in order. `world` has the schemas of older tables.
pub fn calls(world: &World, run: &RunLog) -> Vec<Entry> {
    let mut writer = Writer { tables: BTreeMap::new(), entries: Vec::new(), batch: None };
    for schema in world.tables() {
        writer.tables.insert(schema.name.clone(), schema.clone());
    }
    for (schema, items) in world.config().data.tables() {
        writer.define(VirtualTime::default(), &schema);
        for item in &items {
            let key = schema.key_of(item).expect("sample data has its keys");
            let key = schema.item_key(key);
            writer.add_to_batch(VirtualTime::default(), &key, item);
        }
    }
    for step in run {
        writer.step(step.at, &step.command);
    }
    writer.end_batch();
    writer.entries
}

struct Writer {
    tables: BTreeMap<TableName, TableSchema>,
    entries: Vec<Entry>,
    batch: Option<Batch>,
}

/// Writes of the loader that are sent together.
struct Batch {
    at: VirtualTime,
    table: TableName,
    keys: Vec<ItemKey>,
    items: Vec<Arc<Item>>,
    bytes: usize,
}

impl Writer {
    fn step(&mut self, at: VirtualTime, command: &Command) {
        if let Command::Request(client_request) = command
            && let Action::Write(Write::Put(item), None) = &client_request.action
            && client_request.client == LOADER
        {
            return self.add_to_batch(at, &client_request.key, item);
        }
        self.end_batch();
        match command {
            Command::Request(request) | Command::RequestVia(_, request) => {
                self.request(at, request)
            }
            Command::DefineTable(schema) => self.define(at, schema),
            Command::DropTable(name) => self.call(at, "DeleteTable", of_table(name, [])),
            Command::Alter(name, change) => self.alter(at, name, change),
            Command::Archive(archiving) => self.archive(at, archiving),
            other => self.note(at, command_line(other)),
        }
    }

    fn call(&mut self, at: VirtualTime, operation: &'static str, input: Output) {
        self.entries.push(Entry::Call(at, Call { operation, input }));
    }

    fn note(&mut self, at: VirtualTime, words: String) {
        self.entries.push(Entry::Note(at, words));
    }

    fn add_to_batch(&mut self, at: VirtualTime, key: &ItemKey, item: &Arc<Item>) {
        let size = item.size();
        let fits = self.batch.as_ref().is_some_and(|batch| {
            batch.table == *key.table()
                && batch.items.len() < BATCH
                && batch.bytes + size <= BATCH_BYTES
                && !batch.keys.contains(key)
        });
        if !fits {
            self.end_batch();
        }
        let batch = self.batch.get_or_insert_with(|| Batch {
            at,
            table: key.table().clone(),
            keys: Vec::new(),
            items: Vec::new(),
            bytes: 0,
        });
        batch.keys.push(key.clone());
        batch.items.push(Arc::clone(item));
        batch.bytes += size;
    }

    fn end_batch(&mut self) {
        let Some(Batch { at, table, items, .. }) = self.batch.take() else { return };
        if let [item] = &items[..] {
            let input = of_table(&table, [("Item", Output::Item(Arc::clone(item)))]);
            return self.call(at, "PutItem", input);
        }
        let put = |item| object([("PutRequest", object([("Item", Output::Item(item))]))]);
        let puts = Output::List(items.into_iter().map(put).collect());
        let tables = Output::Object(vec![(Cow::Owned(table.to_string()), puts)]);
        self.call(at, "BatchWriteItem", object([("RequestItems", tables)]));
    }

    fn define(&mut self, at: VirtualTime, schema: &TableSchema) {
        if schema.resolution == Resolution::Siblings {
            let name = &schema.name;
            self.note(at, format!("{name} keeps siblings; elsewhere the last writer wins"));
        }
        self.call(at, "CreateTable", create_request(schema));
        if let Some(expiry) = &schema.expiry {
            self.call(at, "UpdateTimeToLive", expire(&schema.name, &expiry.attribute, true));
        }
        if let Some(days @ Some(_)) = schema.recording.map(|recording| recording.days) {
            self.call(at, "UpdateContinuousBackups", recover(&schema.name, days));
        }
        self.tables.insert(schema.name.clone(), schema.clone());
    }

    fn alter(&mut self, at: VirtualTime, name: &TableName, change: &Alteration) {
        let Some(before) = self.tables.get(name).cloned() else { return };
        // Of a table from a snapshot, only the present schema is known, which may have the change
        // already.
        let after = change.of(&before).unwrap_or_else(|_| before.clone());
        match change {
            Alteration::AddIndex(index) if !index.is_global() => {
                let index = &index.name;
                self.note(
                    at,
                    format!("a local index cannot be added to a table: create {name} with {index}"),
                );
            }
            Alteration::AddIndex(index) => {
                self.call(at, "UpdateTable", add_index_request(&after, index));
            }
            Alteration::DropIndex(index) => {
                let index = object([("IndexName", Output::text(index.as_str()))]);
                let update = Output::List(vec![object([("Delete", index)])]);
                let input = of_table(name, [("GlobalSecondaryIndexUpdates", update)]);
                self.call(at, "UpdateTable", input);
            }
            Alteration::TimeToLive(Some(expiry)) => {
                self.call(at, "UpdateTimeToLive", expire(name, &expiry.attribute, true));
            }
            Alteration::TimeToLive(None) => {
                if let Some(expiry) = &before.expiry {
                    self.call(at, "UpdateTimeToLive", expire(name, &expiry.attribute, false));
                }
            }
            Alteration::CloseShards { .. } => {
                self.note(at, format!("the shards of {name} are closed"))
            }
            Alteration::Describe(..) => {
                if let Some(input) = settings_request(&before, &after) {
                    self.call(at, "UpdateTable", input);
                }
                if !tags_of(&after.settings).eq(tags_of(&before.settings)) {
                    self.note(at, format!("the tags of {name} change: TagResource takes its ARN"));
                }
            }
            Alteration::PointInTimeRecovery(days) => {
                self.call(at, "UpdateContinuousBackups", recover(name, *days));
            }
            Alteration::Stream(view) => {
                let input = of_table(name, [("StreamSpecification", stream_specification(*view))]);
                self.call(at, "UpdateTable", input);
            }
        }
        self.tables.insert(name.clone(), after);
    }

    fn archive(&mut self, at: VirtualTime, archiving: &Archiving) {
        match archiving {
            Archiving::CreateBackup { table, name, .. } => {
                let input = of_table(table, [("BackupName", Output::text(&**name))]);
                self.call(at, "CreateBackup", input);
            }
            // DynamoDB does both by itself.
            Archiving::BackUpDropped(_) | Archiving::KeepStream(_) => {}
            Archiving::DeleteBackup(backup) => {
                self.note(at, format!("DeleteBackup of {backup}: takes the ARN it was created with"));
            }
            Archiving::Restore { from: Source::Backup(backup), name, .. } => self.note(
                at,
                format!(
                    "RestoreTableFromBackup of {backup} to {name}: takes the ARN it was created with"
                ),
            ),
            Archiving::Restore { from: Source::Instant(table, instant), name, .. } => self.note(
                at,
                format!(
                    "RestoreTableToPointInTime of {table} to {name}, as it was here at {instant}: \
                     choose the instant there"
                ),
            ),
        }
    }

    fn request(&mut self, at: VirtualTime, client_request: &ClientRequest) {
        let request = match &client_request.action {
            Action::Page(page) => page_request(self.tables.get(&page.table()), page),
            Action::Transact(transaction) => self.transaction_request(transaction),
            _ => self.item_request(client_request),
        };
        match request {
            Some((operation, input)) => self.call(at, operation, input),
            None => self.note(at, format!("no request says: {client_request}")),
        }
    }

    /// Returns the request for an action on one item, or `None` if DynamoDB has no such request.
    fn item_request(&self, client_request: &ClientRequest) -> Option<(&'static str, Output)> {
        let table = client_request.key.table();
        let schema = self.tables.get(table)?;
        let key = || Some(("Key", key_output(schema, client_request.key.key())?));
        let item = |item: &Arc<Item>| Some(("Item", Output::Item(Arc::clone(item))));
        let mut named = PlaceholderWriter::default();
        let absent = |named: &mut PlaceholderWriter| {
            let name = named.name(&schema.partition_key.name);
            ("ConditionExpression", Output::text(format!("attribute_not_exists({name})")))
        };
        let mut members = Vec::new();
        let operation = match &client_request.action {
            Action::Get => {
                members.extend(key());
                "GetItem"
            }
            Action::GetConsistent => {
                members.extend(key());
                members.push(("ConsistentRead", Output::Bool(true)));
                "GetItem"
            }
            Action::Write(write, guard) => {
                members.extend(write.item().map_or_else(key, item));
                let condition = match guard {
                    Some(Guard::Attributes(condition)) => Some(condition),
                    _ => None,
                };
                expressions(write, condition, &mut named, &mut members);
                match guard {
                    Some(Guard::Version(Condition::Absent)) => members.push(absent(&mut named)),
                    Some(Guard::Version(_)) => return None,
                    Some(Guard::ReturnItems) => members.push(("ReturnValues", "ALL_OLD".into())),
                    Some(Guard::Attributes(_)) | None => {}
                }
                operation_of(write)
            }
            Action::Page(_) | Action::Transact(_) => return None,
        };
        members.extend(placeholders(&named));
        Some((operation, of_table(table, members)))
    }

    /// Returns the request for a transaction, or `None` if DynamoDB has no such request.
    fn transaction_request(&self, transaction: &Transaction) -> Option<(&'static str, Output)> {
        let is_write = transaction.is_write();
        let parts = transaction.parts.iter().map(|part| self.part(part, is_write));
        let parts = Output::List(parts.collect::<Option<_>>()?);
        let token = transaction.token.as_ref().map(|token| Output::text(&*token.name));
        let token = token.map(|token| ("ClientRequestToken", token));
        let operation = if is_write { "TransactWriteItems" } else { "TransactGetItems" };
        Some((operation, object([("TransactItems", parts)].into_iter().chain(token))))
    }

    fn part(&self, Part { key, change }: &Part, is_write: bool) -> Option<Output> {
        let schema = self.tables.get(key.table())?;
        let name = match &change.write {
            _ if !is_write => "Get",
            Write::Put(_) => "Put",
            Write::Delete => "Delete",
            Write::Update { .. } => "Update",
            Write::Keep => "ConditionCheck",
            Write::Lock { .. } | Write::Confirm { .. } | Write::Unlock { .. } => return None,
        };
        let mut members = vec![match &change.write {
            Write::Put(item) => ("Item", Output::Item(Arc::clone(item))),
            _ => ("Key", key_output(schema, key.key())?),
        }];
        let mut named = PlaceholderWriter::default();
        expressions(&change.write, change.condition.as_ref(), &mut named, &mut members);
        members.extend(placeholders(&named));
        Some(object([(name, of_table(key.table(), members))]))
    }
}

/// Adds the expressions of a write to a request.
fn expressions(
    write: &Write,
    condition: Option<&expression::Condition>,
    named: &mut PlaceholderWriter,
    members: &mut Vec<(&'static str, Output)>,
) {
    if let Write::Update { update, .. } = write {
        let text = named.update(update);
        // An update without clauses creates the item.
        if !text.is_empty() {
            members.push(("UpdateExpression", Output::text(text)));
        }
    }
    if let Some(condition) = condition {
        members.push(("ConditionExpression", Output::text(named.condition(condition))));
    }
}

fn operation_of(write: &Write) -> &'static str {
    match write {
        Write::Put(_) => "PutItem",
        Write::Delete => "DeleteItem",
        Write::Update { .. } => "UpdateItem",
        // Only coordinators of transactions use these.
        Write::Keep | Write::Lock { .. } | Write::Confirm { .. } | Write::Unlock { .. } => {
            "GetItem"
        }
    }
}

/// Returns what the placeholders in a request's expressions stand for.
pub(super) fn placeholders(
    named: &PlaceholderWriter,
) -> impl Iterator<Item = (&'static str, Output)> {
    let names = named.names().map(|(key, name)| (Cow::Owned(key), Output::text(name)));
    let names = Output::Object(names.collect());
    let values = named.values().map(|(key, value)| (Cow::Owned(key), value_output(value)));
    let values = Output::Object(values.collect());
    let all = [("ExpressionAttributeNames", names), ("ExpressionAttributeValues", values)];
    all.into_iter().filter(|(_, map)| *map != Output::Object(Vec::new()))
}

/// Converts a value to DynamoDB JSON.
fn value_output(value: &AttributeValue) -> Output {
    let list = |values: Vec<Output>| Output::List(values);
    let content = match value {
        AttributeValue::S(text) => Output::text(&**text),
        AttributeValue::N(number) => Output::text(number.to_string()),
        AttributeValue::B(bytes) => Output::Bytes(bytes.clone()),
        AttributeValue::BOOL(value) => Output::Bool(*value),
        AttributeValue::NULL => Output::Bool(true),
        AttributeValue::L(values) => list(values.iter().map(value_output).collect()),
        AttributeValue::M(map) => item_output(map),
        AttributeValue::SS(set) => list(set.iter().map(|text| Output::text(&**text)).collect()),
        AttributeValue::NS(set) => {
            list(set.iter().map(|it| Output::text(it.to_string())).collect())
        }
        AttributeValue::BS(set) => list(set.iter().map(|it| Output::Bytes(it.clone())).collect()),
    };
    object([(value.type_descriptor(), content)])
}

/// Converts an item to DynamoDB JSON, member by member.
pub(super) fn item_output(item: &Item) -> Output {
    let members =
        item.iter().map(|(name, value)| (Cow::Owned(name.to_owned()), value_output(value)));
    Output::Object(members.collect())
}

/// Converts a key to DynamoDB JSON, or returns `None` if the table has other keys.
pub(super) fn key_output(schema: &TableSchema, key: &Key) -> Option<Output> {
    Some(item_output(&schema.with_key(Item::new(), key).ok()?))
}

pub(super) fn object(members: impl IntoIterator<Item = (&'static str, Output)>) -> Output {
    let named = members.into_iter().map(|(name, value)| (Cow::Borrowed(name), value));
    Output::Object(named.collect())
}

/// Returns the input of a request about a table.
pub(super) fn of_table(
    name: &TableName,
    members: impl IntoIterator<Item = (&'static str, Output)>,
) -> Output {
    object([("TableName", Output::text(name.as_str()))].into_iter().chain(members))
}

fn expire(name: &TableName, attribute: &str, enabled: bool) -> Output {
    let specification =
        object([("AttributeName", Output::text(attribute)), ("Enabled", Output::Bool(enabled))]);
    of_table(name, [("TimeToLiveSpecification", specification)])
}

fn recover(name: &TableName, days: Option<u8>) -> Output {
    let mut members = vec![("PointInTimeRecoveryEnabled", Output::Bool(days.is_some()))];
    members.extend(days.map(|days| ("RecoveryPeriodInDays", Output::Integer(days.into()))));
    of_table(name, [("PointInTimeRecoverySpecification", object(members))])
}
