//! The search against all orders of small histories, and against itself on large ones.

use crate::history::{Action, Call, check};
use crate::object::Object;
use crate::{
    Budget, Kind, Model, Operation, Plain, Reason, State, Verdict, find_conflict, find_order,
};

/// A generator of test cases (SplitMix64).
struct Dice(u64);

impl Dice {
    fn below(&mut self, end: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut x = self.0;
        x = (x ^ x >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        x = (x ^ x >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        (x ^ x >> 31) % end
    }
}

/// Returns the state after an operation, or `None` if it is impossible.
fn after(model: &mut dyn Model, operation: &Operation, at: usize, state: State) -> Option<State> {
    match operation.kind {
        Kind::Read(seen) => (seen == state).then_some(state),
        Kind::Write(state) => Some(state),
        Kind::Swap { from, to } => (from == state).then_some(to),
        Kind::Other { .. } => model.apply(at, operation.ended.is_some(), state),
    }
}

/// Tries every order.
fn has_order(
    history: &[Operation],
    model: &mut dyn Model,
    left: &mut Vec<usize>,
    state: State,
) -> bool {
    if left.iter().all(|at| history[*at].ended.is_none()) {
        return true;
    }
    let end = left.iter().filter_map(|at| history[*at].ended).min().unwrap_or(u64::MAX);
    (0..left.len()).any(|place| {
        let at = left[place];
        let next =
            (history[at].began <= end).then(|| after(model, &history[at], at, state)).flatten();
        next.is_some_and(|next| {
            left.remove(place);
            let found = has_order(history, model, left, next);
            left.insert(place, at);
            found
        })
    })
}

/// Checks that an order follows real time, has each operation with a known result, and explains it.
fn assert_explains(order: &[usize], history: &[Operation], start: State, model: &mut dyn Model) {
    let mut state = start;
    for (place, at) in order.iter().enumerate() {
        state = after(model, &history[*at], *at, state).expect("each result is explained");
        let began = history[*at].began;
        let is_late = |later: &usize| history[*later].ended.is_some_and(|ended| ended < began);
        assert!(!order[place..].iter().any(is_late), "{order:?} does not follow real time");
    }
    let mut placed = order.to_vec();
    placed.sort();
    placed.dedup();
    assert_eq!(placed.len(), order.len());
    let known = (0..history.len()).filter(|at| history[*at].ended.is_some());
    assert_eq!(known.filter(|at| placed.binary_search(at).is_err()).count(), 0);
}

fn random_call(dice: &mut Dice, values: u64, actions: u64) -> Call {
    let mut value = || Some(dice.below(values)).filter(|it| *it > 0).map(|it| it.to_string());
    let (one, other) = (value(), value());
    let action = match dice.below(actions) {
        0..4 => Action::Read(one),
        4..7 => Action::Write(one),
        7..9 => Action::CompareAndSet { from: one, to: other },
        9 => Action::Mismatch { from: one, to: other },
        10..12 => Action::Append(one.unwrap_or_default()),
        _ => {
            Action::Read(Some(format!("{}{}", one.unwrap_or_default(), other.unwrap_or_default())))
        }
    };
    let began = dice.below(12);
    let ended = began + dice.below(6);
    let ended = (dice.below(5) > 0).then_some(ended);
    Call { process: String::new(), key: None, action, began, ended, line: 0 }
}

#[test]
fn small_histories_get_the_verdict_of_all_orders() {
    let mut dice = Dice(7);
    let mut counts = [0; 2];
    for round in 0..60_000 {
        let length = 2 + dice.below(6);
        let actions = [7, 9, 10, 14][round % 4];
        let values = 2 + dice.below(3);
        let calls: Vec<Call> =
            (0..length).map(|_| random_call(&mut dice, values, actions)).collect();
        let own: Vec<usize> = (0..calls.len()).collect();
        let Object { operations, start, mut model } = Object::of(&calls, &own);
        let expected = has_order(&operations, &mut model, &mut own.clone(), start);
        counts[usize::from(expected)] += 1;
        match find_order(&operations, start, &mut model, &mut Budget::steps(1_000_000)) {
            Verdict::Order(order) => {
                assert!(expected, "{calls:#?}");
                assert_explains(&order, &operations, start, &mut model);
            }
            Verdict::NoOrder => assert!(!expected, "{calls:#?}"),
            Verdict::Undecided => panic!("{calls:#?}"),
        }
    }
    assert!(counts.iter().all(|count| *count > 10_000), "{counts:?}");
}

/// A history of clients on one register that is linearizable: each operation takes effect at a
/// random time between its beginning and its end.
fn linearizable(dice: &mut Dice, clients: u64, length: u64, values: u64) -> Vec<Operation> {
    // By the time at which each takes effect.
    let mut times: Vec<(u64, u64, u64)> = (0..clients)
        .flat_map(|_| {
            let mut now = 0;
            let each = (0..length / clients).map(|_| {
                let began = now + dice.below(20);
                let at = began + dice.below(50);
                now = at + 1 + dice.below(50);
                (at, began, now - 1)
            });
            each.collect::<Vec<_>>()
        })
        .collect();
    times.sort();
    let (mut state, mut unique) = (State(0), 0);
    let mut history = Vec::new();
    for (_, began, ended) in times {
        unique += 1;
        let new = State(if values == 0 { unique } else { dice.below(values) as u32 });
        let kind = match dice.below(10) {
            0..5 => Kind::Read(state),
            5..8 => Kind::Write(new),
            _ => Kind::Swap { from: state, to: new },
        };
        state =
            after(&mut Plain, &Operation { began, ended: None, kind }, 0, state).expect("it fits");
        let is_known = matches!(kind, Kind::Read(_)) || dice.below(20) > 0;
        history.push(Operation { began, ended: is_known.then_some(ended), kind });
    }
    history
}

#[test]
fn large_histories_with_an_order_get_one() {
    let mut dice = Dice(3);
    for (clients, values) in [(1, 3), (5, 3), (5, 0), (20, 5), (20, 0), (100, 0)] {
        let history = linearizable(&mut dice, clients, 4_000, values);
        let verdict = find_order(&history, State(0), &mut Plain, &mut Budget::steps(10_000_000));
        let Verdict::Order(order) = verdict else { panic!("{clients} clients, {values} values") };
        assert_explains(&order, &history, State(0), &mut Plain);
    }
}

/// With unique values, the time is polynomial without an order too.
#[test]
fn a_stale_read_is_found_among_many_operations() {
    let mut dice = Dice(5);
    for clients in [5, 20, 100] {
        let mut history = linearizable(&mut dice, clients, 4_000, 0);
        let last = history.iter().map(|it| it.began).max().expect("there are some");
        let old = history[100..].iter().find_map(|it| match it.kind {
            Kind::Write(state) if it.ended.is_some() => Some(state),
            _ => None,
        });
        let read = Kind::Read(old.expect("there are writes"));
        history.push(Operation { began: last + 500, ended: Some(last + 501), kind: read });
        let budget = &mut Budget::steps(10_000_000);
        assert_eq!(find_order(&history, State(0), &mut Plain, budget), Verdict::NoOrder);
        let conflict = find_conflict(&history, State(0), &mut Plain, budget);
        assert_eq!(conflict.culprit, history.len() - 1);
        assert!(conflict.operations.len() <= 3, "{conflict:?}");
        let reason = Reason::of(&conflict, &history, State(0));
        assert!(
            matches!(reason, Reason::Stale { .. }),
            "{reason:?} {:?}",
            conflict.operations.iter().map(|at| history[*at]).collect::<Vec<_>>()
        );
    }
}

#[test]
fn a_conflict_has_no_needless_operation() {
    let mut dice = Dice(11);
    for _ in 0..2_000 {
        let calls: Vec<Call> = (0..8).map(|_| random_call(&mut dice, 3, 9)).collect();
        let report = check(&calls, &mut Budget::steps(1_000_000));
        let Some(found) = report.conflicts.first() else { continue };
        assert!(found.conflict.operations.contains(&found.conflict.culprit));
        assert!(!found.explain(&calls).is_empty());
        // The operations that ended before the culprit have an order.
        let end = calls[found.conflict.culprit].ended.expect("it has a result");
        let before = calls.iter().filter(|call| call.began < end).map(|call| {
            let ended = call.ended.filter(|ended| *ended < end);
            let is_read = matches!(call.action, Action::Read(_));
            (ended.is_some() || !is_read).then(|| Call { ended, ..call.clone() })
        });
        let before: Vec<Call> = before.flatten().collect();
        assert_eq!(check(&before, &mut Budget::steps(1_000_000)).is_linearizable(), Some(true));
    }
}

/// The operations that only the model knows must not slow down the search for a conflict.
#[test]
fn a_lost_append_is_named_among_many() {
    let mut calls = Vec::new();
    let mut text = String::new();
    for time in 0..400 {
        let began = 3 * time;
        let (action, ended) = match time % 2 {
            0 => {
                text += &format!("{time};");
                (Action::Append(format!("{time};")), Some(began + 4))
            }
            _ => (Action::Read(Some(text.clone())), Some(began + 1)),
        };
        let (process, key) = (String::new(), None);
        calls.push(Call { process, key, action, began, ended, line: 0 });
    }
    calls[301].action =
        Action::Read(Some(text[..text.find("300;").expect("it is there")].to_owned()));
    calls[300].ended = Some(calls[300].began + 1);
    let report = check(&calls, &mut Budget::steps(2_000_000));
    let found = &report.conflicts[0].conflict;
    assert_eq!(found.culprit, 301);
    assert!(found.operations.len() <= 4, "{found:?}");
}
