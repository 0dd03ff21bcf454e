//! DynamoDB's expressions: conditions on items, changes of items, and selections of their parts.
//!
//! | expression | type | purpose |
//! |---|---|---|
//! | `ConditionExpression`, `FilterExpression` | [`Condition`] | is true or false for an item |
//! | `UpdateExpression` | [`Update`] | changes an item |
//! | `KeyConditionExpression` | [`KeyCondition`] | selects a key range of a table or an index |
//! | `ProjectionExpression` | [`Projection`] | selects parts of an item |
//!
//! (Amazon DynamoDB Developer Guide, "Using expressions in DynamoDB".) The legacy parameters that
//! they replaced, `Expected`, `QueryFilter`, `ScanFilter`, `KeyConditions`, `AttributeUpdates` and
//! `AttributesToGet`, are converted to the same types without text.
//!
//! ```
//! use ringscope_engine::data::Item;
//! use ringscope_engine::expression::{Condition, Placeholders, Update};
//!
//! let values = vec![(":low".into(), 1.into()), (":one".into(), 1.into())];
//! let mut placeholders = Placeholders::new(None, Some(values))?;
//! let condition = Condition::parse("stock >= :low AND attribute_not_exists(closed)", &mut placeholders)?;
//! let update = Update::parse("SET stock = stock - :one", &mut placeholders)?;
//! placeholders.unused()?;
//!
//! let item = Item::parse(r#"{"id": "lamp", "stock": 3}"#)?;
//! assert!(condition.holds(Some(&item)));
//! let after = update.apply(Some(&item), &Item::new()).expect("stock is a number");
//! assert_eq!(after, Some(Item::parse(r#"{"id": "lamp", "stock": 2}"#)?));
//! assert_eq!(condition.to_string(), "stock >= 1 AND attribute_not_exists(closed)");
//! # Ok::<(), ringscope_engine::base::Error>(())
//! ```
//!
//! **From text to program.** `winnow` reads tokens. The parser checks the grammar and puts the
//! tokens in postfix order. Then placeholders are replaced by names and values, and DynamoDB's
//! other rules are checked. The result is a list of steps (see [`Step`]), which is evaluated with a
//! stack of operands:
//!
//! ```text
//!  text ──tokens──▶ nodes in postfix order ──names, values, checks──▶ steps ──item──▶ true, false
//! ```
//!
//! **Flat, because requests can nest deeply.** Parsing, checking, evaluating, showing, dropping and
//! reading from stored bytes are loops over lists. So a request with 4,096 parentheses uses memory,
//! but no call stack. Only paths and values are processed recursively, and these have 32 levels at
//! most.
//!
//! **Errors** have DynamoDB's own wording, as far as it is known. They lack the prefix with the
//! parameter's name, such as `Invalid ConditionExpression: `: only the caller knows it. Those of
//! [`Placeholders`], of [`KeyCondition::on`], and of the legacy parameters are complete.
//!
//! **Stored bytes are checked**: programs travel between nodes and are saved in snapshots. A
//! program is refused when it is read if a step lacks an operand, or if it does not leave exactly
//! one result.
//!
//! Must not depend on: tables, versions, nodes, the JSON of requests.
//!
//! Caveats: if a text has several mistakes, DynamoDB may report another one first. The caller must
//! check that an update does not change key attributes ([`Update::paths`]).

mod apply;
mod check;
mod condition;
mod key_condition;
mod legacy;
mod named;
mod parse;
mod path;
mod placeholders;
mod program;
mod projection;
mod reserved;
mod show;
mod token;
mod update;
mod value;

pub use apply::Rejection;
pub use condition::Condition;
pub use key_condition::{Comparison, KeyCondition, KeyRange};
pub use legacy::{LegacyAction, LegacyCondition, LegacyOperator, LegacyUpdate};
pub use named::PlaceholderWriter;
pub use path::{Part, Path};
pub use placeholders::Placeholders;
pub use program::{Comparator, Function, Step};
pub use projection::Projection;
pub use update::{Action, Change, SetValue, Update};

#[cfg(test)]
mod tests;
