//! Histories of clients: operations on registers and texts, each under a key.

use std::collections::BTreeMap;

use crate::call::short;
pub use crate::call::{Action, Call, Value};
use crate::diagram::svg;
use crate::object::Object;
use crate::{Budget, Conflict, Reason, Row, Verdict, diagram, find_conflict, find_order};

/// The verdict on a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The number of keys.
    pub keys: usize,
    /// The keys whose operations have no order, each with a conflict.
    pub conflicts: Vec<KeyConflict>,
    /// The keys for which the time was too short.
    pub undecided: Vec<Option<String>>,
}

/// Operations on one key that contradict each other. They are given by their indices in the history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyConflict {
    pub key: Option<String>,
    pub conflict: Conflict,
    pub reason: Reason,
}

impl Report {
    /// Whether the history is linearizable; `None` if that is not decided.
    pub fn is_linearizable(&self) -> Option<bool> {
        match (self.conflicts.is_empty(), self.undecided.is_empty()) {
            (false, _) => Some(false),
            (true, true) => Some(true),
            (true, false) => None,
        }
    }
}

/// Search steps to explain one conflict. After that, it has more operations than necessary.
const EXPLAINING: u64 = 200_000;

/// Checks the operations on each key. A history is linearizable if and only if they are, key by key
/// (Herlihy and Wing 1990, theorem 1).
pub fn check(calls: &[Call], budget: &mut Budget) -> Report {
    let mut keys: BTreeMap<Option<&str>, Vec<usize>> = BTreeMap::new();
    for (at, call) in calls.iter().enumerate() {
        keys.entry(call.key.as_deref()).or_default().push(at);
    }
    let mut report = Report { keys: keys.len(), conflicts: Vec::new(), undecided: Vec::new() };
    for (key, own) in keys {
        let Object { operations, start, mut model } = Object::of(calls, &own);
        let key = key.map(str::to_owned);
        match find_order(&operations, start, &mut model, budget) {
            Verdict::Order(_) => {}
            Verdict::Undecided => report.undecided.push(key),
            Verdict::NoOrder => {
                let mut limit = Budget::steps(EXPLAINING);
                let mut conflict = find_conflict(&operations, start, &mut model, &mut limit);
                let reason = Reason::of(&conflict, &operations, start).renumbered(|at| own[at]);
                conflict.culprit = own[conflict.culprit];
                conflict.operations.iter_mut().for_each(|at| *at = own[*at]);
                report.conflicts.push(KeyConflict { key, conflict, reason });
            }
        }
    }
    report
}

impl KeyConflict {
    /// Draws the operations, and says in a sentence why they have no order.
    pub fn explain(&self, calls: &[Call]) -> String {
        format!("{}{}\n", diagram(&self.rows(calls)), self.sentence(calls))
    }

    /// Like [`KeyConflict::explain`], as an SVG file.
    pub fn picture(&self, calls: &[Call]) -> String {
        let key = self.key.iter().map(|key| format!("key {}", short(key)));
        svg(&self.rows(calls), &key.chain([self.sentence(calls)]).collect::<Vec<_>>())
    }

    fn rows(&self, calls: &[Call]) -> Vec<Row> {
        let row = |at: &usize| {
            let Call { process, action, began, ended, line, .. } = &calls[*at];
            let columns =
                vec![format!("line {line}"), format!("process {process}"), action.to_string()];
            Row { columns, began: *began, ended: *ended }
        };
        self.conflict.operations.iter().map(row).collect()
    }

    fn sentence(&self, calls: &[Call]) -> String {
        let name =
            |at: usize| format!("the {} in line {}", calls[at].action.noun(), calls[at].line);
        let is_read = |at: usize| matches!(calls[at].action, Action::Read(_));
        self.reason.sentence(name, is_read)
    }
}
