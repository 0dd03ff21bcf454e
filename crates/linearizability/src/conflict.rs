//! The few operations of a history that cannot be put in order.
//!
//! 1. A binary search finds the first response after which the history is not linearizable. What
//!    began later is left out, and what ended later has an unknown result.
//! 2. Every other operation is relaxed if that leaves a contradiction: a read is removed, and a write
//!    may take effect at any time, or never. The rest is a set from which no operation can be missing.

use crate::operation::{Budget, Kind, Model, Operation, State};
use crate::search::{Verdict, find_order};

/// Operations that no order explains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    /// The first operation to end whose result no order explains. All that ended before it can be
    /// put in order.
    pub culprit: usize,
    /// The operations that contradict each other, in the order of their beginnings. If any one were
    /// different, the rest could be put in order.
    pub operations: Vec<usize>,
}

/// Finds a small set of operations that contradict each other in a history that is not linearizable.
/// If the budget is used up, the set is larger than necessary.
pub fn find_conflict(
    operations: &[Operation],
    start: State,
    model: &mut dyn Model,
    budget: &mut Budget,
) -> Conflict {
    let mut has_conflict =
        |history: &[Operation]| find_order(history, start, model, budget) == Verdict::NoOrder;
    let mut ends: Vec<(u64, usize)> =
        (0..).zip(operations).filter_map(|(at, it)| Some((it.ended?, at))).collect();
    ends.sort();
    let first = first_true(ends.len() - 1, |at| has_conflict(&until(operations, ends[at].0)));
    let (end, culprit) = ends[first];
    let mut history = until(operations, end);

    let relaxed = |history: &[Operation], these: &[usize]| {
        let mut relaxed = history.to_vec();
        for at in these {
            relaxed[*at] = Operation { began: 0, ended: None, ..relaxed[*at] };
        }
        relaxed
    };
    // Most operations of a long history ended long before, and are relaxed in one step. Reads come
    // first, because writes say more about a conflict.
    let mut strict = Vec::new();
    for reads in [true, false] {
        let is_read = |at: &usize| {
            matches!(operations[*at].kind, Kind::Read(_) | Kind::Other { writes: false })
        };
        let all = ends[..first].iter().map(|(_, at)| *at);
        let these: Vec<usize> = all.filter(|at| is_read(at) == reads).collect();
        let kept = first_true(these.len(), |kept| {
            has_conflict(&relaxed(&history, &these[..these.len() - kept]))
        });
        let (old, new) = these.split_at(these.len() - kept);
        history = relaxed(&history, old);
        strict.extend_from_slice(new);
    }
    let mut size = strict.len().div_ceil(2);
    while size > 0 {
        let mut at = 0;
        while at < strict.len() {
            let end = strict.len().min(at + size);
            let less = relaxed(&history, &strict[at..end]);
            if has_conflict(&less) {
                history = less;
                strict.drain(at..end);
            } else {
                at = end;
            }
        }
        size /= 2;
    }
    let mut found: Vec<usize> = strict.into_iter().chain([culprit]).collect();
    found.sort_by_key(|at| operations[*at].began);
    Conflict { culprit, operations: found }
}

/// The smallest number up to `last` for which a condition holds, if it holds for all larger ones too.
fn first_true(last: usize, mut holds: impl FnMut(usize) -> bool) -> usize {
    let (mut low, mut high) = (0, last);
    while low < high {
        let middle = low.midpoint(high);
        match holds(middle) {
            true => high = middle,
            false => low = middle + 1,
        }
    }
    high
}

/// Returns the history as it stood at a time: later results are unknown.
fn until(operations: &[Operation], time: u64) -> Vec<Operation> {
    let known = |operation: &Operation| match operation.began <= time {
        true => Operation { ended: operation.ended.filter(|ended| *ended <= time), ..*operation },
        // A read without a result does not count.
        false => Operation { ended: None, kind: Kind::Read(State(0)), ..*operation },
    };
    operations.iter().map(known).collect()
}
