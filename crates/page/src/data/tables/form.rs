//! The fields of the request form, and the requests that they describe.

use super::Request;
use super::clause::{Clause, PlaceholderWriter, literal};
use super::json::{Object, list, text};
use super::parts::{self, Source};
use crate::later;
use ringscope_engine::base::Result;
use ringscope_engine::data::{Item, KeyAttribute, TableSchema};

/// An operation that the form offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verb {
    Query,
    Scan,
    Get,
    Put,
    Update,
    Delete,
    CreateTable,
    AddIndex,
    DropIndex,
    Expire,
    Describe,
    DeleteTable,
}

/// All operations in the order of [`Verb`], with the name in DynamoDB's API and the label on the
/// page.
pub const VERBS: [(Verb, &str, &str); 12] = [
    (Verb::Query, "Query", "Query"),
    (Verb::Scan, "Scan", "Scan"),
    (Verb::Get, "GetItem", later!("Get item")),
    (Verb::Put, "PutItem", later!("Put item")),
    (Verb::Update, "UpdateItem", later!("Update item")),
    (Verb::Delete, "DeleteItem", later!("Delete item")),
    (Verb::CreateTable, "CreateTable", later!("Create table")),
    (Verb::AddIndex, "UpdateTable", later!("Add index")),
    (Verb::DropIndex, "UpdateTable", later!("Delete index")),
    (Verb::Expire, "UpdateTimeToLive", later!("Enable TTL")),
    (Verb::Describe, "DescribeTable", later!("Describe table")),
    (Verb::DeleteTable, "DeleteTable", later!("Delete table")),
];

impl Verb {
    pub fn operation(self) -> &'static str {
        VERBS[self as usize].1
    }
}

/// Fields of a new index.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IndexRow {
    pub name: String,
    pub is_local: bool,
    pub partition: String,
    pub sort: String,
    pub projection: String,
}

impl Default for IndexRow {
    fn default() -> Self {
        let [name, partition, sort] = [(); 3].map(|()| String::new());
        Self { name, is_local: false, partition, sort, projection: "ALL".to_owned() }
    }
}

/// All fields of the form. Each operation reads only the fields that it needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Form {
    pub verb: Verb,
    pub table: String,
    /// The index to read; empty for the table itself.
    pub index: String,
    /// Values of the partition key's attributes, and conditions on the sort key's.
    pub partition: Vec<String>,
    pub sort: Vec<Clause>,
    /// Filter of a read, or condition of a write.
    pub clauses: Vec<Clause>,
    pub any: bool,
    /// Changes of an update: the action, the path, and a value or expression.
    pub changes: Vec<[String; 3]>,
    pub item: String,
    pub attributes: String,
    pub limit: String,
    pub reverse: bool,
    pub consistent: bool,
    /// `ExclusiveStartKey` as JSON: the last key of the previous page; empty for the first page.
    pub start: String,
    /// Name of the new table, its keys with their types, and its indexes.
    pub new_table: String,
    pub new_key: [String; 2],
    pub indexes: Vec<IndexRow>,
    /// TTL attribute.
    pub expiry: String,
}

impl Default for Form {
    fn default() -> Self {
        let empty = String::new;
        Self {
            verb: Verb::Scan,
            table: "Airports".to_owned(),
            index: empty(),
            partition: vec![empty(); 4],
            sort: vec![Clause { test: "=".to_owned(), ..Clause::default() }; 4],
            clauses: Vec::new(),
            any: false,
            changes: vec![["SET".to_owned(), "visits".to_owned(), "1".to_owned()]],
            item: "{\"iata\": \"DEN\", \"city\": \"Denver\", \"visits\": 1}".to_owned(),
            attributes: empty(),
            limit: "10".to_owned(),
            reverse: false,
            consistent: false,
            start: empty(),
            new_table: "Visits".to_owned(),
            new_key: ["iata S".to_owned(), "at N".to_owned()],
            indexes: Vec::new(),
            expiry: empty(),
        }
    }
}

impl Form {
    /// Returns the requests that the form describes. If there are two, the second must wait until
    /// the first has succeeded.
    ///
    /// # Errors
    /// If a field has an invalid value.
    pub fn requests(&self, schema: Option<&TableSchema>) -> Result<Vec<Request>> {
        let mut object = Object::new();
        let name = if self.verb == Verb::CreateTable { &self.new_table } else { &self.table };
        object.text("TableName", name.trim());
        match self.verb {
            Verb::Query | Verb::Scan => self.read(&mut object, schema)?,
            Verb::Get => {
                self.write_key(&mut object, schema)?;
                let mut placeholders = PlaceholderWriter::default();
                self.write_attributes(&mut object, &mut placeholders);
                object.flag("ConsistentRead", self.consistent);
                placeholders.write(&mut object);
            }
            Verb::Put => {
                let item = Item::parse(&self.item)?;
                object.member("Item", &item.to_dynamodb_json());
                self.write_condition(&mut object, PlaceholderWriter::default())?;
            }
            Verb::Update => self.update(&mut object, schema)?,
            Verb::Delete => {
                self.write_key(&mut object, schema)?;
                self.write_condition(&mut object, PlaceholderWriter::default())?;
            }
            Verb::CreateTable => self.create(&mut object)?,
            Verb::AddIndex => self.add_index(&mut object, schema)?,
            Verb::DropIndex => {
                let drop = Object::new().text("IndexName", &self.index).end();
                let drop = Object::new().member("Delete", &drop).end();
                object.member("GlobalSecondaryIndexUpdates", &list([drop].into_iter()));
            }
            Verb::Expire => return Ok(vec![self.enable_ttl(name)]),
            Verb::DeleteTable | Verb::Describe => {}
        }
        let operation = self.verb.operation().to_owned();
        let mut requests = vec![Request { operation, body: object.end() }];
        if self.verb == Verb::CreateTable && !self.expiry.trim().is_empty() {
            requests.push(self.enable_ttl(name));
        }
        Ok(requests)
    }

    fn read(&self, object: &mut Object, schema: Option<&TableSchema>) -> Result<()> {
        object.some_text("IndexName", &self.index);
        let mut placeholders = PlaceholderWriter::default();
        if let (Verb::Query, Some(schema)) = (self.verb, schema) {
            let condition =
                self.key_condition(&Source::of(schema, &self.index), &mut placeholders)?;
            object.text("KeyConditionExpression", &condition);
        }
        let filter = self.joined_clauses(&mut placeholders)?;
        object.some_text("FilterExpression", &filter);
        self.write_attributes(object, &mut placeholders);
        let limit = self.limit.trim();
        if !limit.is_empty() {
            let is_number = limit.bytes().all(|byte| byte.is_ascii_digit());
            object.member("Limit", &if is_number { limit.to_owned() } else { text(limit) });
        }
        if self.reverse && self.verb == Verb::Query {
            object.member("ScanIndexForward", "false");
        }
        object.flag("ConsistentRead", self.consistent);
        if !self.start.is_empty() {
            object.member("ExclusiveStartKey", &self.start);
        }
        placeholders.write(object);
        Ok(())
    }

    /// Returns the key condition. It contains all partition key attributes, and sort key attributes
    /// up to the first empty field.
    fn key_condition(
        &self,
        source: &Source,
        placeholders: &mut PlaceholderWriter,
    ) -> Result<String> {
        let equal = |value: &String| Clause {
            test: "=".to_owned(),
            value: value.clone(),
            ..Clause::default()
        };
        let partition = source.partition.iter().zip(self.partition.iter().map(equal));
        let sort = self.sort.iter().take_while(|clause| !clause.value.is_empty()).cloned();
        let terms = partition.chain(source.sort.iter().zip(sort)).map(|(key, clause)| {
            let clause = Clause { attribute: key.name.to_string(), ..clause };
            clause.expression(placeholders, Some(key.kind))
        });
        Ok(terms.collect::<Result<Vec<_>>>()?.join(" AND "))
    }

    fn joined_clauses(&self, placeholders: &mut PlaceholderWriter) -> Result<String> {
        let terms: Vec<String> = self
            .clauses
            .iter()
            .filter(|clause| !clause.attribute.trim().is_empty())
            .map(|clause| clause.expression(placeholders, None))
            .collect::<Result<_>>()?;
        Ok(terms.join(if self.any { " OR " } else { " AND " }))
    }

    fn write_attributes(&self, object: &mut Object, placeholders: &mut PlaceholderWriter) {
        let names = self.attributes.split(',').map(str::trim).filter(|name| !name.is_empty());
        let paths: Vec<String> = names.map(|name| placeholders.path(name)).collect();
        object.some_text("ProjectionExpression", &paths.join(", "));
    }

    fn write_condition(
        &self,
        object: &mut Object,
        mut placeholders: PlaceholderWriter,
    ) -> Result<()> {
        let condition = self.joined_clauses(&mut placeholders)?;
        object.some_text("ConditionExpression", &condition);
        placeholders.write(object);
        if !condition.is_empty() {
            object.text("ReturnValuesOnConditionCheckFailure", "ALL_OLD");
        }
        Ok(())
    }

    fn write_key(&self, object: &mut Object, schema: Option<&TableSchema>) -> Result<()> {
        let Some(schema) = schema else { return Ok(()) };
        let texts = self.partition.iter().take(1).chain(self.sort.iter().map(|it| &it.value));
        let mut key = Object::new();
        for (attribute, text) in schema.key_attributes().zip(texts) {
            let value = literal(&attribute.name, text, Some(attribute.kind))?;
            key.member(&attribute.name, &value.to_dynamodb_json());
        }
        object.member("Key", &key.end());
        Ok(())
    }

    fn update(&self, object: &mut Object, schema: Option<&TableSchema>) -> Result<()> {
        self.write_key(object, schema)?;
        let mut placeholders = PlaceholderWriter::default();
        let mut sections = Vec::new();
        for action in ["SET", "REMOVE", "ADD", "DELETE"] {
            let of_action = self
                .changes
                .iter()
                .filter(|[one, path, _]| one == action && !path.trim().is_empty());
            let terms = of_action.map(|[_, path, value]| {
                let path = placeholders.path(path.trim());
                Ok(match action {
                    "SET" => format!("{path} = {}", operand(value, &mut placeholders)?),
                    "REMOVE" => path,
                    _ => format!("{path} {}", operand(value, &mut placeholders)?),
                })
            });
            let terms: Vec<String> = terms.collect::<Result<_>>()?;
            if !terms.is_empty() {
                sections.push(format!("{action} {}", terms.join(", ")));
            }
        }
        object.some_text("UpdateExpression", &sections.join(" "));
        object.text("ReturnValues", "ALL_NEW");
        self.write_condition(object, placeholders)
    }

    fn create(&self, object: &mut Object) -> Result<()> {
        let partition = parts::attributes(&self.new_key[0])?;
        let sort = parts::attributes(&self.new_key[1])?;
        let mut attributes = [&partition[..], &sort].concat();
        let [mut global, mut local] = [Vec::new(), Vec::new()];
        for index in &self.indexes {
            let index_partition = match index.is_local {
                true => partition.clone(),
                false => parts::attributes(&index.partition)?,
            };
            let index_sort = parts::attributes(&index.sort)?;
            let group = if index.is_local { &mut local } else { &mut global };
            group.push(index_object(index, &index_partition, &index_sort));
            attributes.extend(index_partition.into_iter().chain(index_sort));
        }
        object.member("AttributeDefinitions", &parts::definitions(&attributes));
        object.member("KeySchema", &parts::key_schema(&partition, &sort));
        for (name, indexes) in
            [("GlobalSecondaryIndexes", global), ("LocalSecondaryIndexes", local)]
        {
            if !indexes.is_empty() {
                object.member(name, &list(indexes.into_iter()));
            }
        }
        object.text("BillingMode", "PAY_PER_REQUEST");
        Ok(())
    }

    fn add_index(&self, object: &mut Object, schema: Option<&TableSchema>) -> Result<()> {
        let index = self.indexes.first().cloned().unwrap_or_default();
        let (partition, sort) =
            (parts::attributes(&index.partition)?, parts::attributes(&index.sort)?);
        let mut attributes = [&partition[..], &sort].concat();
        if let Some(schema) = schema {
            attributes.push(schema.partition_key.clone());
            attributes.extend(schema.sort_key.clone());
        }
        object.member("AttributeDefinitions", &parts::definitions(&attributes));
        let create = Object::new().member("Create", &index_object(&index, &partition, &sort)).end();
        object.member("GlobalSecondaryIndexUpdates", &list([create].into_iter()));
        Ok(())
    }

    /// Returns the request that enables TTL for a table.
    fn enable_ttl(&self, table: &str) -> Request {
        let specification =
            Object::new().member("Enabled", "true").text("AttributeName", self.expiry.trim()).end();
        let body = Object::new()
            .text("TableName", table.trim())
            .member("TimeToLiveSpecification", &specification)
            .end();
        Request { operation: Verb::Expire.operation().to_owned(), body }
    }
}

/// Returns the right side of a change: a value, or an expression if the text begins with `=`, such
/// as `=visits + 1`.
fn operand(text: &str, placeholders: &mut PlaceholderWriter) -> Result<String> {
    let Some(expression) = text.trim().strip_prefix('=') else {
        return Ok(placeholders.value(&literal("", text, None)?));
    };
    let (mut written, mut word) = (String::new(), String::new());
    for c in expression.trim().chars().chain([' ']) {
        if c.is_alphanumeric() || matches!(c, '_' | '.' | '[' | ']') {
            word.push(c);
            continue;
        }
        let is_function = c == '(' && matches!(&*word, "if_not_exists" | "list_append");
        match word.chars().next() {
            None => {}
            Some(_) if is_function => written += &word,
            Some(first) if first.is_ascii_digit() => {
                written += &placeholders.value(&literal("", &word, None)?);
            }
            Some(_) => written += &placeholders.path(&word),
        }
        word.clear();
        written.push(c);
    }
    Ok(written.trim_end().to_owned())
}

fn index_object(index: &IndexRow, partition: &[KeyAttribute], sort: &[KeyAttribute]) -> String {
    Object::new()
        .text("IndexName", index.name.trim())
        .member("KeySchema", &parts::key_schema(partition, sort))
        .member("Projection", &parts::projection(&index.projection))
        .end()
}
