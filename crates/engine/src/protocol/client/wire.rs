//! The wire type of the action in a stored request. State files, recordings and the `ask` lines of
//! links contain it.
//!
//! The variants keep their order and their fields. A new action gets a new variant at the end.

use std::borrow::Cow;
use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{Action, Condition, Guard, PageRequest, Transaction, Write};
use crate::data::Item;
use crate::expression;

/// An [`Action`] as it is stored. It borrows what it writes, and owns what it has read.
#[derive(Serialize, Deserialize)]
enum WireAction<'a> {
    Put(Cow<'a, Arc<Item>>),
    Get,
    Delete,
    PutIf(Cow<'a, Arc<Item>>, Condition),
    DeleteIf(Condition),
    GetConsistent,
    /// Any write whose answer has the item before and after it.
    Change(Option<Cow<'a, expression::Condition>>, Cow<'a, Write>),
    Page(Cow<'a, Arc<PageRequest>>),
    Transact(Cow<'a, Arc<Transaction>>),
    /// Any other write.
    Other(Cow<'a, Write>, Cow<'a, Option<Guard>>),
}

pub(super) fn serialize<S: Serializer>(action: &Action, serializer: S) -> Result<S::Ok, S::Error> {
    let wire = match action {
        Action::Get => WireAction::Get,
        Action::GetConsistent => WireAction::GetConsistent,
        Action::Page(page) => WireAction::Page(Cow::Borrowed(page)),
        Action::Transact(transaction) => WireAction::Transact(Cow::Borrowed(transaction)),
        Action::Write(write, guard) => match (write, guard) {
            (Write::Put(item), None) => WireAction::Put(Cow::Borrowed(item)),
            (Write::Delete, None) => WireAction::Delete,
            (Write::Put(item), Some(Guard::Version(condition))) => {
                WireAction::PutIf(Cow::Borrowed(item), *condition)
            }
            (Write::Delete, Some(Guard::Version(condition))) => WireAction::DeleteIf(*condition),
            (write, Some(Guard::Attributes(condition))) => {
                WireAction::Change(Some(Cow::Borrowed(condition)), Cow::Borrowed(write))
            }
            (Write::Put(_) | Write::Delete, Some(Guard::ReturnItems)) | (_, None) => {
                WireAction::Change(None, Cow::Borrowed(write))
            }
            _ => WireAction::Other(Cow::Borrowed(write), Cow::Borrowed(guard)),
        },
    };
    wire.serialize(serializer)
}

pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Action, D::Error> {
    Ok(match WireAction::deserialize(deserializer)? {
        WireAction::Get => Action::Get,
        WireAction::GetConsistent => Action::GetConsistent,
        WireAction::Page(page) => Action::Page(page.into_owned()),
        WireAction::Transact(transaction) => Action::Transact(transaction.into_owned()),
        WireAction::Put(item) => Action::Write(Write::Put(item.into_owned()), None),
        WireAction::Delete => Action::Write(Write::Delete, None),
        WireAction::PutIf(item, condition) => {
            Action::Write(Write::Put(item.into_owned()), Some(Guard::Version(condition)))
        }
        WireAction::DeleteIf(condition) => {
            Action::Write(Write::Delete, Some(Guard::Version(condition)))
        }
        WireAction::Change(condition, write) => {
            Action::returning_items(condition.map(Cow::into_owned), write.into_owned())
        }
        WireAction::Other(write, guard) => Action::Write(write.into_owned(), guard.into_owned()),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::causality::Stamp;
    use crate::expression::Placeholders;

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Stored(#[serde(with = "super")] Action);

    #[test]
    fn each_action_is_read_back() {
        let item = || Arc::new(Item::parse(r#"{"a":1}"#).expect("an item"));
        let mut placeholders = Placeholders::new(None, None).expect("none");
        let holds = expression::Condition::parse("attribute_exists(a)", &mut placeholders);
        let holds = holds.expect("a condition");
        let update = expression::Update::parse("REMOVE b", &mut placeholders).expect("an update");
        let writes =
            [Write::Put(item()), Write::Delete, Write::Update { update, key: item() }, Write::Keep];
        let guards = [
            None,
            Some(Guard::Version(Condition::Absent)),
            Some(Guard::Version(Condition::VersionIs(Stamp::at(7)))),
            Some(Guard::Attributes(holds)),
            Some(Guard::ReturnItems),
        ];
        // The first byte is the variant's number.
        let numbers = [[0, 3, 3, 6, 6], [2, 4, 4, 6, 6], [6, 9, 9, 6, 9], [6, 9, 9, 6, 9]];
        for (write, numbers) in writes.iter().zip(numbers) {
            for (guard, number) in guards.iter().zip(numbers) {
                let action = Action::Write(write.clone(), guard.clone());
                let bytes = postcard::to_vec(&Stored(action.clone())).expect("memory suffices");
                assert_eq!(bytes[0], number, "{action:?}");
                assert_eq!(postcard::from_bytes(&bytes), Ok(Stored(action)));
            }
        }
    }
}
