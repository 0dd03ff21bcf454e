//! The ledger: an ordinary table that records the state of each transaction.
//!
//! | attribute | content |
//! |---|---|
//! | `id` | the client's token, or the request's number |
//! | `state` | `open`, `committed`, `aborted` |
//! | `request` | the request for which the record was written |
//! | `items` | the keys of the items, for people; `keys`: the same in binary, for recovery |
//! | `digest` | digest of the request that was sent with the token |
//! | `at` | the time at which its items change: microseconds, and a logical part; set by the commit |
//! | `gone` | TTL attribute: when the record expires, set once the transaction has ended |

use std::sync::Arc;

use crate::base::{ClientId, Date, RequestId};
use crate::causality::{HybridTime, Stamp};
use crate::data::{
    AttributeValue, Expiry, Item, Key, KeyAttribute, KeyKind, Number, Resolution, TableName,
    TableSchema,
};
use crate::expiry;
use crate::protocol::{
    Action, ClientRequest, Condition, Freshness, Guard, Overrides, PageRequest, Span, Token,
    Transaction, Write,
};
use crate::storage::ItemKey;

/// How long a token is remembered after its transaction has ended, in seconds.
const REMEMBERED: u64 = 600;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TransactionState {
    Open,
    Committed,
    Aborted,
}

impl TransactionState {
    fn word(self) -> &'static str {
        match self {
            TransactionState::Open => "open",
            TransactionState::Committed => "committed",
            TransactionState::Aborted => "aborted",
        }
    }
}

pub fn schema() -> TableSchema {
    let key = KeyAttribute::new("id", KeyKind::S);
    let expiry = Some(Expiry { attribute: "gone".into(), hides: false });
    TableSchema { expiry, ..TableSchema::new(name(), key, None, Resolution::default()) }
}

pub fn name() -> TableName {
    TableName::new(TableName::LEDGER).expect("it has the characters of a name")
}

fn id(request: RequestId, transaction: &Transaction) -> String {
    match &transaction.token {
        Some(token) => format!("token {}", token.name),
        None => request.to_string(),
    }
}

/// Returns the key of a transaction's record.
pub(super) fn key(request: RequestId, transaction: &Transaction) -> ItemKey {
    let id = Key::from_text(&id(request, transaction)).expect("it is short, and not empty");
    ItemKey::new(name(), id)
}

/// Returns the record of a transaction. `ended`: the date of its last step; the record expires
/// [`REMEMBERED`] seconds later.
pub(super) fn record(
    request: RequestId,
    transaction: &Transaction,
    state: TransactionState,
    ended: Option<Date>,
) -> Arc<Item> {
    let keys: Vec<&ItemKey> = transaction.parts.iter().map(|part| &part.key).collect();
    let words = keys.iter().map(|key| AttributeValue::string(key.to_string())).collect();
    let bytes = postcard::to_vec(&keys).expect("memory suffices");
    let mut attributes = vec![
        ("id", AttributeValue::string(id(request, transaction))),
        ("state", state.word().into()),
        ("request", number(request.0)),
        ("items", AttributeValue::L(words)),
        ("keys", AttributeValue::B(bytes.into())),
    ];
    if let Some(token) = &transaction.token {
        attributes.push(("digest", AttributeValue::B(token.digest.into())));
    }
    if let Some(ended) = ended {
        attributes.push(("gone", number(expiry::unix_s(ended) + REMEMBERED)));
    }
    Arc::new(attributes.into_iter().collect())
}

/// Returns a committed record with the time at which its items change.
pub(super) fn with_time(record: &Item, time: HybridTime) -> Arc<Item> {
    let (mut record, parts) = (record.clone(), [time.clock_us(), time.logical().into()]);
    record.insert("at", AttributeValue::L(parts.map(number).into_iter().collect()));
    Arc::new(record)
}

/// Returns the stamp of the commit, from a version of its record. A read can write the record again,
/// with a later stamp. So the time is in the record, unless that is from before version 0.5.
pub(super) fn commit(record: &Item, version: Stamp) -> Stamp {
    let time = || {
        let AttributeValue::L(parts) = record.get("at")? else { return None };
        let part = |at: usize| parts.get(at)?.to_json().parse::<u64>().ok();
        Some(HybridTime::new(part(0)?, part(1)?.try_into().ok()?))
    };
    Stamp { time: time().unwrap_or(version.time), ..version }
}

/// Returns the state that a record contains.
pub(super) fn state(record: &Item) -> Option<TransactionState> {
    let Some(AttributeValue::S(word)) = record.get("state") else { return None };
    [TransactionState::Open, TransactionState::Committed, TransactionState::Aborted]
        .into_iter()
        .find(|it| it.word() == &**word)
}

/// Whether the record was written for this request.
pub(super) fn is_of(record: &Item, request: RequestId) -> bool {
    record.get("request") == Some(&number(request.0))
}

/// Whether the record was written for the same content: a client may reuse a token by mistake.
pub(super) fn is_about(record: &Item, transaction: &Transaction) -> bool {
    let digest = transaction.token.as_ref().map(|token| AttributeValue::B(token.digest.into()));
    record.get("digest") == digest.as_ref()
}

/// Returns the request for which a record was written.
pub fn named(record: &Item) -> Option<RequestId> {
    let AttributeValue::N(request) = record.get("request")? else { return None };
    request.to_string().parse().ok().map(RequestId)
}

/// Returns the request for which a record was written, and the keys of its items.
pub(super) fn request_and_keys(record: &Item) -> Option<(RequestId, Vec<ItemKey>)> {
    let AttributeValue::B(keys) = record.get("keys")? else { return None };
    Some((named(record)?, postcard::from_bytes(keys).ok()?))
}

/// Returns the token under which a record is stored, if the client sent one.
pub(super) fn token(record: &Item) -> Option<Token> {
    let (Some(AttributeValue::S(id)), Some(AttributeValue::B(digest))) =
        (record.get("id"), record.get("digest"))
    else {
        return None;
    };
    let name = id.strip_prefix("token ")?.into();
    Some(Token { name, digest: (&**digest).try_into().ok()? })
}

/// Returns a write of a record that succeeds only over the version `over`; `None`: only if there is
/// no record yet.
pub(super) fn put(key: ItemKey, record: Arc<Item>, over: Option<Stamp>) -> ClientRequest {
    write(key, Write::Put(record), over)
}

/// Returns a deletion of a record that succeeds only if it has this version. `None`: only if there
/// is no record, so that the record of another transaction is kept.
pub(super) fn delete(key: ItemKey, version: Option<Stamp>) -> ClientRequest {
    write(key, Write::Delete, version)
}

fn write(key: ItemKey, write: Write, over: Option<Stamp>) -> ClientRequest {
    let condition = over.map_or(Condition::Absent, Condition::VersionIs);
    request(key, Action::Write(write, Some(Guard::Version(condition))))
}

/// Returns a request for the records of one segment of the ledger, from the start or after a key.
pub fn page(number: u32, of: u32, after: Option<ItemKey>) -> ClientRequest {
    let all = PageRequest::of_table(name(), Freshness::Consistent);
    let (span, bytes) = (Span::Segment { number, of }, PageRequest::MOST_BYTES);
    let page = PageRequest { span, after, bytes, ..all };
    ClientRequest::of_page(ClientId::TRANSACTIONS, page).expect("a scan of a table makes sense")
}

/// Returns a request of a transaction coordinator, which is a client of the cluster.
pub(super) fn request(key: ItemKey, action: Action) -> ClientRequest {
    let client = ClientId::TRANSACTIONS;
    ClientRequest { client, key, action, overrides: Overrides::default(), context: None }
}

fn number(number: u64) -> AttributeValue {
    AttributeValue::N(Number::from(number as i64))
}
