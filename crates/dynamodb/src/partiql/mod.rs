//! PartiQL, as far as DynamoDB supports it (Developer Guide, "PartiQL - a SQL-compatible query
//! language for Amazon DynamoDB").
//!
//! ```text
//!  "SELECT city FROM Airports WHERE iata = ?", [{"S": "SEA"}]
//!       │  token, parser, expression, syntax
//!       ▼
//!  Syntax ── clauses and the trees of their expressions
//!       │  translator, program, value, update
//!       ▼
//!  Statement ── table, condition and action, with the parameters filled in
//!       │  keys: which item; alternatives, plan: which ranges of a table or an index
//!       ▼
//!  write: PutItem, UpdateItem, DeleteItem      read: GetItem, Query, Scan, or several of them
//! ```
//!
//! Several statements are a [batch](mod@batch), in which each succeeds or fails alone, or a
//! [transaction](mod@transaction).
//!
//! Conditions and updates become the programs to which [`expression`](ringscope_engine::expression)
//! compiles expressions, so a statement means the same as the equivalent expression. A write
//! becomes the body of the request that a client would send for it, and is handled as that request
//! from then on.
//!
//! **Errors** are DynamoDB's, and come in its order: syntax, then what DynamoDB does not support,
//! then the table, then the keys. Where DynamoDB's message is not known, it is ours.
//!
//! Must not depend on: the code that runs operations.
//!
//! Caveats: DynamoDB has other messages for some syntax errors. The grammar lacks the parts of
//! PartiQL that DynamoDB parses only to refuse them, such as joins, `CASE` and nested statements,
//! so these are syntax errors. So is `ON CONFLICT DO NOTHING`.

mod alternatives;
mod batch;
mod expression;
mod keys;
mod parser;
mod plan;
mod program;
mod read;
mod statement;
mod syntax;
#[cfg(test)]
mod tests;
mod token;
mod transaction;
mod translator;
mod tree;
mod update;
mod value;
mod write;

pub(super) use batch::batch;
pub(super) use transaction::transaction;

use statement::{Statement, Verb};
use syntax::Syntax;
use write::Options;

use super::error::Result;
use super::input::Input;
use super::output::object;
use super::{Output, Work, table};
use crate::error::ApiError;
use crate::scalars::{base64, binary};
use ringscope_engine::base::{ClientId, Digest, DigestChain};
use ringscope_engine::data::{AttributeValue, Item};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{Command, World};

/// ExecuteStatement.
pub(super) fn execute(input: Input<'_>, world: &World) -> Result<Box<dyn Work>> {
    let (text, parameters) = (input.required("Statement"), input.values("Parameters")?);
    let statement = parse_alone(text, &parameters, world)?;
    if let Verb::Select { .. } = statement.verb {
        return read::select(&statement, digest(text, &parameters), input, world);
    }
    let options = Options {
        consistent: false,
        capacity: input.text("ReturnConsumedCapacity"),
        on_failure: input.text("ReturnValuesOnConditionCheckFailure"),
    };
    let on_item = write::changed_item(&statement, world)?;
    Ok(converted(write::write(&statement, on_item, options, world)?, |written| {
        let written = written?;
        let items = written.get("Item").cloned().into_iter().collect();
        Ok(object([
            ("Items", Some(Output::List(items))),
            ("ConsumedCapacity", written.get("ConsumedCapacity").cloned()),
        ]))
    }))
}

/// Parses a statement outside of a transaction.
fn parse_alone(text: &str, parameters: &[AttributeValue], world: &World) -> Result<Statement> {
    let syntax = Syntax::parse(text)?;
    // An index that no statement can read is reported before all but syntax errors.
    if let Some((name, index)) = syntax.selected_index()
        && let Ok(schema) = table(&name, world)
    {
        read::check_index(&index, schema)?;
    }
    let statement = syntax.translate(parameters)?;
    statement.check_alone()?;
    Ok(statement)
}

/// The operation that carries out a statement, and the conversion of its response or error.
struct Converted<F>(Box<dyn Work>, F);

fn converted(
    work: Box<dyn Work>,
    convert: impl Fn(Result<Output>) -> Result<Output> + Send + 'static,
) -> Box<dyn Work> {
    Box::new(Converted(work, convert))
}

impl<F: Fn(Result<Output>) -> Result<Output> + Send> Work for Converted<F> {
    fn commands(&self, client: ClientId) -> Vec<Command> {
        self.0.commands(client)
    }

    fn finish(&self, answers: &[Answer], world: &World) -> Result<Output> {
        self.1(self.0.finish(answers, world))
    }
}

/// The position at which a SELECT continues: the content of a `NextToken`.
///
/// ```text
///  digest of the statement and its parameters · number of completed reads · key of the item after
///  which the next read continues, if it has begun
/// ```
struct Next {
    /// How many of the statement's reads are complete.
    pub reads: usize,
    /// The `ExclusiveStartKey` of the next read.
    pub after: Option<Item>,
}

/// Returns a digest that identifies a statement with its parameters.
fn digest(statement: &str, parameters: &[AttributeValue]) -> Digest {
    let mut chain = DigestChain::default();
    chain.push(statement.as_bytes());
    parameters.iter().for_each(|value| chain.push(value.to_dynamodb_json().as_bytes()));
    chain.value()
}

impl Next {
    /// Returns the token for a statement's next page.
    pub fn token(&self, statement: Digest) -> String {
        let after = self.after.as_ref().map_or(String::new(), Item::to_dynamodb_json);
        base64(format!("{statement} {} {after}", self.reads).as_bytes())
    }

    /// Parses a token, which must belong to this statement.
    pub fn of(token: &str, statement: Digest) -> Result<Self> {
        let invalid = || ApiError::validation("Invalid NextToken");
        let bytes = binary(token).ok_or_else(invalid)?;
        let text = std::str::from_utf8(&bytes).map_err(|_| invalid())?;
        let mut parts = text.splitn(3, ' ');
        let (Some(digest), Some(reads), Some(after)) = (parts.next(), parts.next(), parts.next())
        else {
            return Err(invalid());
        };
        if digest != statement.to_string() {
            return Err(ApiError::validation("NextToken does not match request"));
        }
        let after = (!after.is_empty()).then(|| Item::from_dynamodb_json(after));
        Ok(Self {
            reads: reads.parse().map_err(|_| invalid())?,
            after: after.transpose().map_err(|_| invalid())?,
        })
    }
}
