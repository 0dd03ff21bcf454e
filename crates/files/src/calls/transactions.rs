//! Transactions as requests, in which each part is an operation of its own.

use std::sync::Arc;

use super::{Writer, expressions, key_output, object, of_table, placeholders};
use ringscope_dynamodb::Output;
use ringscope_engine::expression::PlaceholderWriter;
use ringscope_engine::protocol::{Part, Transaction, Write};

impl Writer {
    /// Returns the request for a transaction, or `None` if DynamoDB has no such request.
    pub(super) fn transaction_request(
        &self,
        transaction: &Transaction,
    ) -> Option<(&'static str, Output)> {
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
