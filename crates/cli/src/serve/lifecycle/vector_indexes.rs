//! The phases of a vector index that UpdateTable adds. On AWS its table is ACTIVE again long before
//! the index is, so a client that waits for the table searches too early.
//!
//! ```text
//!   table   UPDATING                │ ACTIVE
//!   index   CREATING                │ CREATING, Backfilling   │ ACTIVE
//!           cannot be deleted yet   │                         │ can be searched
//! ```

use std::collections::BTreeMap;

use serde_json::Value;

use super::{SPAN, TableRequest, member, still_in_use};
use ringscope_dynamodb::{ApiError, ErrorName, Output};
use ringscope_engine::base::Date;

/// The vector indexes that are being created, by table. A table has at most one.
#[derive(Default)]
pub struct NewIndexes(BTreeMap<String, NewIndex>);

struct NewIndex {
    name: String,
    backfills_from: Date,
}

/// Returns the name of the vector index that an UpdateTable request creates or deletes.
fn changed<'a>(body: &'a Value, action: &str) -> Option<&'a str> {
    body["VectorIndexUpdates"][0][action]["IndexName"].as_str()
}

/// Whether an UpdateTable request creates or deletes an index of any kind.
fn changes_indexes(body: &Value) -> bool {
    let lists = ["VectorIndexUpdates", "GlobalSecondaryIndexUpdates"];
    let mut updates = lists.iter().filter_map(|list| body[*list].as_array()).flatten();
    updates.any(|update| update["Create"].is_object() || update["Delete"].is_object())
}

impl NewIndexes {
    /// Refuses a request that has to wait for a new index.
    pub fn admit(&mut self, request: &TableRequest, date: Date) -> Result<(), ApiError> {
        self.0.retain(|_, index| index.backfills_from + SPAN > date);
        let found = request.tables.first().and_then(|table| self.0.get_key_value(table));
        let Some((table, NewIndex { name, backfills_from })) = found else { return Ok(()) };
        let is_backfilling = date >= *backfills_from;
        match &*request.operation {
            "SearchVectors" if request.body["IndexName"] == **name => {
                Err(ApiError::validation(match is_backfilling {
                    true => format!("Cannot search backfilling vector index: {name}"),
                    false => format!("The table does not have the specified index: {name}"),
                }))
            }
            "DeleteTable" => Err(still_in_use(
                "Cannot delete table while indexes are being created, updated, or deleted.",
            )),
            "UpdateTable" if changed(&request.body, "Delete") == Some(name) => match is_backfilling
            {
                true => Ok(()),
                false => Err(still_in_use(&format!(
                    "Index creation is in resource allocation phase. Retry deletion during \
                     backfilling phase or when the index is active. Table: {table} Index: {name}"
                ))),
            },
            "UpdateTable" if changes_indexes(&request.body) => Err(ApiError::new(
                ErrorName::LimitExceeded,
                "Subscriber limit exceeded: Only 1 online index can be created or deleted \
                 simultaneously per table",
            )),
            _ => Ok(()),
        }
    }

    /// Notes the change that an UpdateTable request has made to this table.
    pub fn note(&mut self, table: &str, body: &Value, date: Date) {
        if let Some(name) = changed(body, "Create") {
            let index = NewIndex { name: name.to_owned(), backfills_from: date + SPAN };
            self.0.insert(table.to_owned(), index);
        } else if changed(body, "Delete").is_some() {
            self.0.remove(table);
        }
    }

    /// Puts the phase of a table's new index into the response of DescribeTable.
    pub fn show(&self, table: &str, response: &mut Output, date: Date) {
        let Some(new) = self.0.get(table) else { return };
        let indexes = member(response, "Table").and_then(|table| member(table, "VectorIndexes"));
        let Some(Output::List(indexes)) = indexes else { return };
        let name = Output::text(&new.name);
        let index = indexes.iter_mut().find(|index| index.get("IndexName") == Some(&name));
        let Some(Output::Object(members)) = index else { return };
        members.retain(|(name, _)| name != "IndexStatus");
        members.push(("IndexStatus".into(), "CREATING".into()));
        members.push(("Backfilling".into(), Output::Bool(date >= new.backfills_from)));
    }
}

#[cfg(test)]
mod tests {
    use super::super::{Lifecycle, Stages};
    use super::*;

    const CREATE: &str =
        r#"{"TableName":"Docs","VectorIndexUpdates":[{"Create":{"IndexName":"near"}}]}"#;
    const NEAR: &str = r#"{"TableName":"Docs","IndexName":"near"}"#;

    /// Returns the response after so many seconds, or the message of the error. The cluster itself
    /// would describe an active index.
    fn send(stages: &mut Stages, seconds: u64, operation: &str, body: &str) -> String {
        let date = Date(seconds * 1_000_000);
        let request = match stages.admit(operation, body, date, |_| None) {
            Ok(request) => request,
            Err(response) => return response.expect_err("it is refused").message,
        };
        let object = |members: Vec<(&'static str, Output)>| {
            Output::Object(members.into_iter().map(|(name, it)| (name.into(), it)).collect())
        };
        let index = object(vec![("IndexName", "near".into()), ("IndexStatus", "ACTIVE".into())]);
        let table =
            vec![("TableStatus", "ACTIVE".into()), ("VectorIndexes", Output::List(vec![index]))];
        let mut response = object(vec![("Table", object(table))]);
        stages.note(&request, &mut response, date);
        response.to_json()
    }

    #[test]
    fn an_added_index_can_be_searched_later_than_its_table_is_active() {
        let mut stages = Stages::new(Lifecycle::Aws);
        send(&mut stages, 0, "UpdateTable", CREATE);
        for (seconds, table, index, search) in [
            (1, "UPDATING", r#""CREATING","Backfilling":false"#, "The table does not have"),
            (3, "ACTIVE", r#""CREATING","Backfilling":true"#, "Cannot search backfilling"),
            (4, "ACTIVE", r#""ACTIVE"}"#, "{"),
        ] {
            let described = send(&mut stages, seconds, "DescribeTable", NEAR);
            assert!(described.contains(&format!(r#""TableStatus":"{table}""#)), "{described}");
            assert!(described.contains(&format!(r#""IndexStatus":{index}"#)), "{described}");
            assert!(send(&mut stages, seconds, "SearchVectors", NEAR).starts_with(search));
            let other = NEAR.replace("near", "other");
            assert!(send(&mut stages, seconds, "SearchVectors", &other).starts_with('{'));
        }
    }

    #[test]
    fn an_added_index_blocks_other_changes_until_it_is_deleted() {
        let mut stages = Stages::new(Lifecycle::Aws);
        let mut send = |seconds, operation, body: &str| send(&mut stages, seconds, operation, body);
        let (delete, second) = (CREATE.replace("Create", "Delete"), CREATE.replace("near", "far"));
        send(0, "UpdateTable", CREATE);
        assert!(send(1, "UpdateTable", &delete).ends_with("is active. Table: Docs Index: near"));
        assert!(send(1, "UpdateTable", &second).contains("Only 1 online index"));
        assert!(send(2, "DeleteTable", NEAR).contains("while indexes are being created"));
        assert!(send(2, "UpdateTable", &delete).starts_with('{'));
        assert!(!send(3, "DescribeTable", NEAR).contains("Backfilling"));
    }

    #[test]
    fn the_index_of_a_new_table_is_active_with_it() {
        let mut stages = Stages::new(Lifecycle::Aws);
        send(&mut stages, 0, "CreateTable", NEAR);
        assert!(send(&mut stages, 1, "DescribeTable", NEAR).ends_with(r#""CREATING"}]}}"#));
        assert_eq!(send(&mut stages, 1, "SearchVectors", NEAR), "Requested resource not found");
        assert!(send(&mut stages, 2, "SearchVectors", NEAR).starts_with('{'));
    }
}
