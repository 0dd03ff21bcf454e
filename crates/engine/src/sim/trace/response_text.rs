//! The text of responses, as the trace shows them.

use std::fmt;

use crate::protocol::Answer;

/// A response, and whether it is that of a write.
pub(in crate::sim) struct AnswerText<'a>(pub &'a Answer, pub bool);

impl fmt::Display for AnswerText<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Answer::Written { stamp } => write!(f, "written as {stamp}"),
            Answer::Read { item: Some(item), stamp: Some(stamp) } => {
                write!(f, "{} (version {stamp})", item.to_json())
            }
            Answer::Read { stamp: Some(stamp), .. } => write!(f, "item deleted (version {stamp})"),
            Answer::Read { .. } => f.write_str("item not found"),
            Answer::Siblings { items, context } if items.is_empty() => {
                write!(f, "item not found; context {context}")
            }
            Answer::Siblings { items, context } => {
                if let [_, _, ..] = items.as_slice() {
                    write!(f, "{} siblings: ", items.len())?;
                }
                for (at, (stamp, item)) in items.iter().enumerate() {
                    let comma = if at > 0 { ", " } else { "" };
                    write!(f, "{comma}{} (version {stamp})", item.to_json())?;
                }
                write!(f, "; context {context}")
            }
            Answer::Failed(failure) if self.1 && failure.leaves_write_unknown() => {
                write!(f, "failed: {failure}; it is unknown whether the write was applied")
            }
            Answer::Failed(failure) => write!(f, "failed: {failure}"),
            Answer::ConditionFailed { item, stamp } => {
                let found = Answer::Read { item: item.clone(), stamp: *stamp };
                write!(f, "condition failed, nothing was written: {}", AnswerText(&found, false))
            }
            Answer::Changed { stamp, before: None, after: Some(after) } => {
                write!(f, "written as {stamp}: {}, a new item", after.to_json())
            }
            Answer::Changed { stamp, before: None, after: None } => {
                write!(f, "written as {stamp}: no item before or after")
            }
            Answer::Changed { stamp, before: Some(before), after } => {
                write!(f, "written as {stamp}: {}", before.to_json())?;
                match after {
                    Some(after) => write!(f, " is now {}", after.to_json()),
                    None => f.write_str(" is deleted"),
                }
            }
            Answer::Rejected { rejection, .. } => write!(f, "not written: {}", rejection.message()),
            Answer::Page(page) => write!(f, "{page}"),
            Answer::Transacted(outcome) => write!(f, "{outcome}"),
        }
    }
}
