//! `--lifecycle aws`: creating, updating and deleting a table takes time, and until then the
//! endpoint refuses what AWS refuses. This finds client code that forgets to wait.
//!
//! ```text
//!   CreateTable ── CREATING ──▶ ACTIVE ── UpdateTable ── UPDATING ──▶ ACTIVE ── DeleteTable ── DELETING ──▶ gone
//!                  no items               no other change                        no items, but still described
//! ```
//!
//! The cluster itself makes each change at once. The state file does not contain these statuses.
//!
//! Without this option, only a table that is being imported is CREATING.

mod vector_indexes;
mod waiting_times;

use std::collections::BTreeMap;

use clap::ValueEnum;
use serde_json::Value;

use ringscope_dynamodb::{ApiError, ErrorName, Output};
use ringscope_engine::base::{Date, Duration};
use vector_indexes::NewIndexes;
use waiting_times::WaitingTimes;

/// Duration of each status, short enough for tests. On AWS it is some seconds, or minutes with
/// indexes.
const SPAN: Duration = Duration::from_ms(2_000);

/// Whether changes of tables take time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Lifecycle {
    /// Tables can be used at once.
    Instant,
    /// Tables are CREATING, UPDATING and DELETING for two seconds each.
    Aws,
}

impl Lifecycle {
    /// Returns how long each change takes.
    pub fn span(self) -> Duration {
        match self {
            Self::Instant => Duration::default(),
            Self::Aws => SPAN,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Status {
    Creating,
    Updating,
    Deleting,
}

impl Status {
    fn word(self) -> &'static str {
        match self {
            Self::Creating => "CREATING",
            Self::Updating => "UPDATING",
            Self::Deleting => "DELETING",
        }
    }

    fn has_items(self) -> bool {
        self == Self::Updating
    }
}

struct Transition {
    status: Status,
    until: Date,
    /// The description of a table before it was updated or deleted.
    before: Option<Output>,
}

/// The tables that are not ACTIVE.
pub struct Stages {
    lifecycle: Lifecycle,
    tables: BTreeMap<String, Transition>,
    new_indexes: NewIndexes,
    waiting_times: WaitingTimes,
}

/// A request: its operation, its body and the tables that it names.
pub struct TableRequest {
    operation: String,
    body: Value,
    tables: Vec<String>,
    /// For UpdateTable: the description of the table before the request.
    before: Option<Output>,
}

impl TableRequest {
    fn of(operation: &str, body: &str, describe: impl FnOnce(&str) -> Option<Output>) -> Self {
        let body: Value = serde_json::from_str(body).unwrap_or_default();
        let mut tables = Vec::new();
        find_tables(&body, &mut tables);
        let updated = tables.first().filter(|_| operation == "UpdateTable");
        let before = updated.and_then(|table| describe(table));
        Self { operation: operation.to_owned(), body, tables, before }
    }

    fn is_about_items(&self) -> bool {
        let operation = &*self.operation;
        matches!(operation, "Query" | "Scan" | "SearchVectors")
            || operation.ends_with("Item")
            || operation.starts_with("Batch")
            || operation.starts_with("Transact")
    }
}

/// Collects the names of tables: in `TableName` and `ResourceArn`, in the names of `RequestItems`,
/// and in each part of `TransactItems`.
fn find_tables(value: &Value, tables: &mut Vec<String>) {
    match value {
        Value::Object(members) => {
            for (name, value) in members {
                match (&**name, value) {
                    ("TableName" | "ResourceArn", Value::String(name)) => tables.push(bare(name)),
                    ("RequestItems", Value::Object(all)) => {
                        tables.extend(all.keys().map(|name| bare(name)));
                    }
                    (
                        "TransactItems" | "Get" | "Put" | "Update" | "Delete" | "ConditionCheck",
                        it,
                    ) => {
                        find_tables(it, tables);
                    }
                    _ => {}
                }
            }
        }
        Value::Array(all) => all.iter().for_each(|one| find_tables(one, tables)),
        _ => {}
    }
}

/// Returns a table's name without the rest of its ARN.
pub fn bare(name: &str) -> String {
    let name = name.split_once(":table/").map_or(name, |(_, name)| name);
    name.split('/').next().unwrap_or(name).to_owned()
}

impl Stages {
    pub fn new(lifecycle: Lifecycle) -> Self {
        let (new_indexes, waiting_times) = Default::default();
        Self { lifecycle, tables: BTreeMap::new(), new_indexes, waiting_times }
    }

    /// Whether requests have to be checked.
    pub fn matter(&self) -> bool {
        self.lifecycle == Lifecycle::Aws || !self.tables.is_empty()
    }

    /// Forgets all tables.
    pub fn clear(&mut self) {
        *self = Self::new(self.lifecycle);
    }

    /// Makes a table CREATING until it is released.
    pub fn hold(&mut self, table: &str) {
        let until = Date(u64::MAX);
        let transition = Transition { status: Status::Creating, until, before: None };
        self.tables.insert(table.to_owned(), transition);
    }

    /// Makes a table ACTIVE, at once or after as long as any other.
    pub fn release(&mut self, table: &str, date: Date) {
        if let Some(transition) = self.tables.get_mut(table) {
            transition.until = date + self.lifecycle.span();
        }
        self.tables.retain(|_, transition| transition.until > date);
    }

    /// Checks a request before it is carried out. `Err` has its final response, which may be an
    /// error or a result. `describe` returns the description of a table, as the cluster has it.
    pub fn admit(
        &mut self,
        operation: &str,
        body: &str,
        date: Date,
        describe: impl FnOnce(&str) -> Option<Output>,
    ) -> Result<TableRequest, Box<Result<Output, ApiError>>> {
        self.tables.retain(|_, transition| transition.until > date);
        let request = TableRequest::of(operation, body, describe);
        self.new_indexes.admit(&request, date).map_err(|error| Box::new(Err(error)))?;
        for table in &request.tables {
            let Some(transition) = self.tables.get(table) else { continue };
            // The cluster no longer has a table that is DELETING.
            if let ("DescribeTable", Status::Deleting, Some(before)) =
                (operation, transition.status, &transition.before)
            {
                let table = ("Table".into(), before.clone());
                return Err(Box::new(Ok(Output::Object(vec![table]))));
            }
            if request.is_about_items() && !transition.status.has_items() {
                let message = "Requested resource not found";
                return Err(Box::new(Err(ApiError::new(ErrorName::ResourceNotFound, message))));
            }
            if changes(operation, transition.status) {
                return Err(Box::new(Err(in_use(operation, table, transition.status))));
            }
        }
        self.waiting_times.admit(&request, date).map_err(|error| Box::new(Err(error)))?;
        Ok(request)
    }

    /// Processes the response to a request: changes of tables begin a status, and descriptions show
    /// it.
    pub fn note(&mut self, request: &TableRequest, response: &mut Output, date: Date) {
        let Some(table) = request.tables.first() else { return };
        if self.lifecycle == Lifecycle::Aws {
            self.waiting_times.note(table, request, date);
        }
        let status = match &*request.operation {
            "CreateTable" => Status::Creating,
            "UpdateTable" => Status::Updating,
            // A global table is deleted in one region only. Its status in the others does not change.
            "DeleteTable" if response.get("TableDescription").is_some_and(is_global) => return,
            "DeleteTable" => Status::Deleting,
            "DescribeTable" => {
                if let Some(transition) = self.tables.get(table) {
                    show(response, transition.status);
                    if let Some((table, before)) =
                        member(response, "Table").zip(transition.before.as_ref())
                    {
                        show_former(table, before);
                    }
                }
                self.new_indexes.show(table, response, date);
                return;
            }
            _ => return,
        };
        if self.lifecycle == Lifecycle::Instant {
            return;
        }
        if status == Status::Updating {
            self.new_indexes.note(table, &request.body, date);
        }
        let described = member(response, "TableDescription");
        let before = match (status, described, &request.before) {
            (Status::Updating, Some(described), Some(before)) => {
                show_former(described, before);
                Some(before.clone())
            }
            (Status::Deleting, Some(described), _) => Some(described.clone()),
            _ => None,
        };
        self.tables.insert(table.clone(), Transition { status, until: date + SPAN, before });
    }
}

fn is_global(description: &Output) -> bool {
    description.get("Replicas").is_some()
}

/// Whether an operation is refused while its table has this status.
fn changes(operation: &str, status: Status) -> bool {
    match operation {
        "UpdateTable" | "DeleteTable" => true,
        "CreateTable"
        | "StartBulkPutItems"
        | "TagResource"
        | "UntagResource"
        | "UpdateTimeToLive"
        | "UpdateContinuousBackups" => status != Status::Updating,
        _ => false,
    }
}

fn in_use(operation: &str, table: &str, status: Status) -> ApiError {
    let what = status.word().to_lowercase().replace("ing", "ed");
    let why = match operation {
        "UpdateTimeToLive" => format!("Table {table} is being {what}"),
        _ => format!("Table is being {what}: {table}"),
    };
    still_in_use(&why)
}

fn still_in_use(why: &str) -> ApiError {
    let message = format!("Attempt to change a resource which is still in use: {why}");
    ApiError::new(ErrorName::ResourceInUse, message)
}

fn member<'a>(object: &'a mut Output, name: &str) -> Option<&'a mut Output> {
    let Output::Object(members) = object else { return None };
    members.iter_mut().find(|(other, _)| other == name).map(|(_, value)| value)
}

/// Puts the status into the description of a table, and into those of a new table's indexes.
fn show(response: &mut Output, status: Status) {
    let Output::Object(members) = response else { return };
    for (name, value) in members {
        match (&**name, value) {
            ("TableStatus", value) => *value = status.word().into(),
            ("IndexStatus", value) if status == Status::Creating => *value = status.word().into(),
            ("Table", table) => show(table, status),
            ("GlobalSecondaryIndexes" | "VectorIndexes", Output::List(indexes)) => {
                indexes.iter_mut().for_each(|index| show(index, status));
            }
            _ => {}
        }
    }
}

// The throughput of a table that is UPDATING: the new units take effect when it is ACTIVE again
// (Developer Guide, "Updating a table").

const UNITS: [&str; 2] = ["ReadCapacityUnits", "WriteCapacityUnits"];

/// Replaces the units in the description of a table, and in those of its global indexes, by those
/// in an earlier description.
fn show_former(table: &mut Output, former: &Output) {
    copy_units(table, former);
    let name = "GlobalSecondaryIndexes";
    let (Some(Output::List(indexes)), Some(Output::List(formers))) =
        (member(table, name), former.get(name))
    else {
        return;
    };
    for index in indexes {
        let is_same = |former: &&Output| former.get("IndexName") == index.get("IndexName");
        if let Some(former) = formers.iter().find(is_same) {
            copy_units(index, former);
        }
    }
}

fn copy_units(to: &mut Output, from: &Output) {
    let name = "ProvisionedThroughput";
    let Some((to, from)) = member(to, name).zip(from.get(name)) else { return };
    for name in UNITS {
        if let Some((to, from)) = member(to, name).zip(from.get(name)) {
            to.clone_from(from);
        }
    }
}
