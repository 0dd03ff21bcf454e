//! Whether a run is linearizable, as its clients saw it: `check`.
//!
//! ```text
//!   events ──▶ requests with their responses ──▶ operations on each item ──▶ an order, or a conflict
//!                                                (`item`)                    (`ringscope-linearizability`)
//! ```
//!
//! A write without a response, or with a failure that leaves it unknown, may have taken effect at
//! any time after it began, or never. Items that a read returned, but no known write made, may have
//! been there at any time: those of a restored table, for example, or the result of an update
//! without a response. An item that can expire may be gone at any time.
//!
//! Caveats: items are equal if their attributes are, whichever request wrote them. Of a transaction,
//! each item is checked on its own. Tables that keep siblings are not checked.

mod item;
mod sessions;

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use item::ItemHistory;
use ringscope_engine::base::{ClientId, Error, EventSeq, RequestId, Result, counted};
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::History;
use ringscope_linearizability::{
    Budget, Plain, Reason, Row, Verdict, diagram, find_conflict, find_order,
};

use crate::keys::item_key;
use crate::schema::schema_of;
use ringscope_engine::protocol::{Answer, ClientRequest};
use ringscope_engine::sim::{Command, EventKind};
pub use sessions::{SessionFault, SessionStep, session_faults};

/// Search steps for one check: about a second.
const STEPS: u64 = 1_000_000;
/// Maximum number of items and sessions that the report explains.
const MAX_EXPLAINED: usize = 3;

/// The result of a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunCheck {
    /// The number of requests that were checked, and of the items they are about.
    pub requests: usize,
    pub items: usize,
    /// The items whose requests have no order.
    pub conflicts: Vec<ItemConflict>,
    /// The items for which the search was too long.
    pub undecided: Vec<ItemKey>,
    /// Whether the run is linearizable without its reads that are not strongly consistent. Known
    /// only if it is not linearizable with them.
    pub is_linearizable_without_weak_reads: bool,
    pub sessions: Vec<SessionFault>,
}

/// Requests about an item that cannot be put in order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ItemConflict {
    pub key: ItemKey,
    /// In the order in which they began.
    pub requests: Vec<RequestInConflict>,
    /// The pattern, with the numbers of requests.
    pub reason: Reason,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestInConflict {
    pub request: RequestId,
    pub client: ClientId,
    /// The action, and the item that it read or wrote: `get {"id":"a"}`.
    pub words: String,
    pub is_read: bool,
    pub began: EventSeq,
    /// The event with its response.
    pub ended: Option<EventSeq>,
}

/// Checks the requests up to the cursor: all, or those about one table or item.
///
/// # Errors
/// If there is no such table, or the key is invalid.
pub fn check_run(history: &History, table: Option<&str>, key: Option<&str>) -> Result<RunCheck> {
    let world = history.world();
    let only = match (table, key) {
        (Some(table), Some(key)) => Some(item_key(world, table, key)?),
        _ => None,
    };
    let table = match table.map(|table| schema_of(world, table)).transpose()? {
        Some((schema, true)) => {
            return Err(Error::not_found(format!("there is no table {}", schema.name)));
        }
        found => found.map(|(schema, _)| schema.name),
    };
    let requests = of_run(history);
    let is_wanted = |key: &ItemKey| {
        only.as_ref().is_none_or(|only| only == key)
            && table.as_ref().is_none_or(|table| table == key.table())
    };
    let all = item::histories(history, &requests, is_wanted, true);
    let budget = &mut Budget::steps(STEPS);
    let (mut conflicts, mut undecided) = (Vec::new(), Vec::new());
    let items = all.len();
    let mut numbers: Vec<RequestId> = Vec::new();
    for (key, item) in all {
        numbers.extend(item.requests.iter().flatten());
        match item.find_order(budget) {
            Verdict::Order(_) => {}
            Verdict::Undecided => undecided.push(key),
            Verdict::NoOrder => conflicts.push(item.conflict(key, &requests, budget)),
        }
    }
    numbers.sort();
    numbers.dedup();
    let is_linearizable_without_weak_reads = !conflicts.is_empty()
        && item::histories(history, &requests, is_wanted, false)
            .into_iter()
            .all(|(_, item)| matches!(item.find_order(budget), Verdict::Order(_)));
    Ok(RunCheck {
        requests: numbers.len(),
        items,
        conflicts,
        undecided,
        is_linearizable_without_weak_reads,
        sessions: sessions::faults(history, &requests, is_wanted),
    })
}

impl ItemHistory {
    fn find_order(&self, budget: &mut Budget) -> Verdict {
        find_order(&self.operations, self.start, &mut Plain, budget)
    }

    /// Names the requests that cannot be put in order.
    fn conflict(&self, key: ItemKey, requests: &Requests, budget: &mut Budget) -> ItemConflict {
        let operations = &self.operations;
        let found = find_conflict(operations, self.start, &mut Plain, budget);
        let number = |at: usize| self.requests[at].map_or(0, |request| request.0 as usize);
        let reason = Reason::of(&found, operations, self.start).renumbered(number);
        let involved = found.operations.iter().filter_map(|at| {
            let request = self.requests[*at]?;
            let begun = &requests[&request];
            Some(RequestInConflict {
                request,
                client: begun.client_request.client,
                words: self.words(&begun.client_request, operations[*at].kind),
                is_read: !begun.client_request.action.is_write(),
                began: begun.began,
                ended: begun.answer.as_ref().map(|(seq, _)| *seq),
            })
        });
        ItemConflict { key, requests: involved.collect(), reason }
    }
}

impl RunCheck {
    /// Whether the run is linearizable; `None` if that is not decided.
    pub fn is_linearizable(&self) -> Option<bool> {
        match (self.conflicts.is_empty(), self.undecided.is_empty()) {
            (false, _) => Some(false),
            (true, true) => Some(true),
            (true, false) => None,
        }
    }
}

impl fmt::Display for RunCheck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let verdict = match self.is_linearizable() {
            Some(true) => "linearizable",
            Some(false) => "not linearizable",
            None => "undecided, the search took too long",
        };
        let requests = counted(self.requests, "request");
        writeln!(f, "{verdict}: {requests} about {}", counted(self.items, "item"))?;
        for conflict in self.conflicts.iter().take(MAX_EXPLAINED) {
            conflict.fmt(f)?;
        }
        if self.conflicts.len() > MAX_EXPLAINED {
            let more = counted(self.conflicts.len() - MAX_EXPLAINED, "other item");
            writeln!(f, "The requests about {more} cannot be put in order either.")?;
        }
        if self.is_linearizable_without_weak_reads {
            f.write_str("Writes and strongly consistent reads alone are linearizable.\n")?;
        }
        self.sessions.iter().take(MAX_EXPLAINED).try_for_each(|fault| writeln!(f, "{fault}"))?;
        match self.sessions.len().saturating_sub(MAX_EXPLAINED) {
            0 => Ok(()),
            more => writeln!(f, "{} did the same.", counted(more, "other read")),
        }
    }
}

impl fmt::Display for ItemConflict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let row = |it: &RequestInConflict| Row {
            columns: vec![it.request.to_string(), it.client.to_string(), it.words.clone()],
            began: it.began.0,
            ended: it.ended.map(|ended| ended.0),
        };
        let rows: Vec<Row> = self.requests.iter().map(row).collect();
        write!(f, "{}\n{}", self.key, diagram(&rows))?;
        let is_read = |number: usize| {
            self.requests.iter().any(|it| it.request.0 as usize == number && it.is_read)
        };
        let name = |number: usize| match is_read(number) {
            true => format!("read #{number}"),
            false => format!("write #{number}"),
        };
        writeln!(f, "{}", self.reason.sentence(name, is_read))
    }
}

/// A request, and its response if it has one.
struct Begun {
    pub client_request: Arc<ClientRequest>,
    pub began: EventSeq,
    pub answer: Option<(EventSeq, Answer)>,
}

type Requests = BTreeMap<RequestId, Begun>;

/// Returns the requests of clients up to the cursor, without those about tables that were dropped
/// later. An item of a global table is one item, in whichever region.
fn of_run(history: &History) -> Requests {
    let mut requests = Requests::new();
    history.visit_events(|event| match &event.kind {
        // The parts of a transaction belong to the request for it, and so does replication.
        EventKind::Asked { request, client_request }
            if !matches!(client_request.client, ClientId::TRANSACTIONS | ClientId::REPLICATION) =>
        {
            let key = client_request.key.in_region(None);
            let client_request = Arc::new(ClientRequest { key, ..(**client_request).clone() });
            let begun = Begun { client_request, began: event.seq, answer: None };
            requests.insert(*request, begun);
        }
        EventKind::Answered { request, answer, .. } => {
            if let Some(begun) = requests.get_mut(request) {
                begun.answer = Some((event.seq, answer.clone()));
            }
        }
        EventKind::Commanded(command) => {
            if let Command::DropTable(name) = &**command {
                requests.retain(|_, begun| begun.client_request.key.table() != name);
            }
        }
        _ => {}
    });
    requests
}
