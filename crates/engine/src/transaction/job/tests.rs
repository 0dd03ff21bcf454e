//! Rare responses to the requests of a transaction.

use super::*;
use crate::base::{Incarnation, NodeId};
use crate::causality::{Dot, HybridTime};
use crate::data::{Key, TableName};
use crate::protocol::{Condition, Token};
use crate::storage::ItemKey;

fn deletion() -> Arc<Transaction> {
    let table = TableName::new("Bank").expect("letters");
    let key = ItemKey::new(table, Key::from_text("anna").expect("short"));
    let part = Part { key, change: Change { condition: None, write: Write::Delete } };
    let token = Some(Token::new("t", b"delete anna"));
    Arc::new(Transaction { parts: vec![part], token })
}

fn deletes_if(condition: Condition) -> Action {
    Action::Write(Write::Delete, Some(Guard::Version(condition)))
}

/// Another request with the same token may have created its own record by the time that the first
/// one's record is to be deleted.
#[test]
fn the_record_of_a_later_request_is_not_deleted() {
    let dot = Dot { node: NodeId(0), incarnation: Incarnation(0), counter: 1 };
    let (transaction, record) = (deletion(), Stamp { time: HybridTime::default(), dot });
    let mut job = Job::new(RequestId(1), Arc::clone(&transaction));
    let mut by = RequestId(100);
    let mut ask = |job: &mut Job| {
        by.0 += 1;
        let request = job.next_request(by, Date::ZERO, VirtualTime(9)).expect("there is more");
        (by, request.action)
    };
    let (begins, _) = ask(&mut job);
    job.on_response(begins, Answer::Written { stamp: record });
    let (locks, _) = ask(&mut job);
    job.on_response(locks, Answer::Failed(Failure::Locked));
    let (ends, action) = ask(&mut job);
    assert_eq!(action, deletes_if(Condition::VersionIs(record)));
    let others = ledger::record(RequestId(2), &transaction, TransactionState::Open, None);
    let refused = Answer::ConditionFailed { item: Some(others), stamp: Some(record) };
    assert_eq!(job.on_response(ends, refused), Next::Over);
}

/// The same for a transaction that recovery found in the ledger, but that had already ended.
#[test]
fn recovery_keeps_the_record_of_a_later_request() {
    let dot = Dot { node: NodeId(0), incarnation: Incarnation(0), counter: 1 };
    let (transaction, stamp) = (deletion(), Stamp { time: HybridTime::default(), dot });
    let left = ledger::record(RequestId(1), &transaction, TransactionState::Open, None);
    let others = ledger::record(RequestId(2), &transaction, TransactionState::Committed, None);
    let mut job = Job::recovered(&left, stamp).expect("it is to be aborted");
    let aborts = job.next_request(RequestId(100), Date::ZERO, VirtualTime(9));
    aborts.expect("that it is aborted is written down");
    let refused = Answer::ConditionFailed { item: Some(others), stamp: Some(stamp) };
    job.on_response(RequestId(100), refused);
    let unlocks = job.next_request(RequestId(101), Date::ZERO, VirtualTime(9));
    let unlocks = unlocks.expect("a lock").action;
    assert!(matches!(unlocks, Action::Write(Write::Unlock { committed: None, .. }, None)));
    job.on_response(RequestId(101), Answer::Changed { stamp, before: None, after: None });
    let ends = job.next_request(RequestId(102), Date::ZERO, VirtualTime(9));
    assert_eq!(ends.expect("the end").action, deletes_if(Condition::Absent));
}

/// Otherwise every later request with this token would be answered "under way" forever.
#[test]
fn a_first_write_with_unknown_outcome_is_repeated() {
    let dot = Dot { node: NodeId(0), incarnation: Incarnation(0), counter: 1 };
    let (transaction, stamp) = (deletion(), Stamp { time: HybridTime::default(), dot });
    let mut job = Job::new(RequestId(1), Arc::clone(&transaction));
    let hear = |job: &mut Job, by, answer| {
        job.next_request(RequestId(by), Date::ZERO, VirtualTime(9)).expect("the record");
        job.on_response(RequestId(by), answer)
    };
    assert_eq!(hear(&mut job, 100, Answer::Failed(Failure::NoAnswer)), Next::Wait);
    job.pause(crate::base::Duration::from_ms(1));
    let nothing_written = Answer::Failed(Failure::Throttled);
    assert_eq!(hear(&mut job, 101, nothing_written.clone()), Next::Wait);
    assert_eq!(job.take_answer(), None);
    let own = ledger::record(RequestId(1), &transaction, TransactionState::Open, None);
    let found = Answer::ConditionFailed { item: Some(own), stamp: Some(stamp) };
    assert_eq!(hear(&mut job, 102, found), Next::GoOn);
    assert_eq!(job.stage, CommitPhase::Locking);
    let mut other = Job::new(RequestId(2), transaction);
    assert_eq!(hear(&mut other, 103, nothing_written), Next::Over);
}

/// A read can give the ledger's record a later stamp. If a successor took that for the time of the commit,
/// a restore to a time between both would have only some of the items.
#[test]
fn each_coordinator_gives_the_items_the_same_time() {
    let dot = Dot { node: NodeId(0), incarnation: Incarnation(0), counter: 1 };
    let at = |clock_us| Stamp { time: HybridTime::new(clock_us, 7), dot };
    let ask = |job: &mut Job| {
        job.next_request(RequestId(9), Date::ZERO, VirtualTime(9)).expect("there is more").action
    };
    let mut first = Job::new(RequestId(1), deletion());
    first.enter(CommitPhase::Committing);
    first.note_time(at(10).time);
    let Action::Write(Write::Put(record), _) = ask(&mut first) else { panic!("it commits") };
    let found = Answer::ConditionFailed { item: Some(Arc::clone(&record)), stamp: Some(at(99)) };
    let (mut unsure, mut repeated) = (first.clone(), Job::new(RequestId(2), deletion()));
    first.on_response(RequestId(9), Answer::Written { stamp: at(11) });
    unsure.on_response(RequestId(9), found.clone());
    ask(&mut repeated);
    repeated.on_response(RequestId(9), found);
    let successor = Job::recovered(&record, at(99)).expect("it is to be finished");
    for mut job in [first, unsure, repeated, successor] {
        let unlock = Write::Unlock { by: RequestId(1), committed: Some(at(10)) };
        assert_eq!(ask(&mut job), Action::Write(unlock, None));
    }
}
