//! Chooses faults for the requests of a run without faults.

use std::collections::{BTreeMap, BTreeSet};

use super::Options;
use super::journal::{ArrivedRequest, Fault};
use crate::base::RandomStream;
use crate::data::TableName;
use crate::protocol::{Action, ClientRequest};
use crate::sim::{Operation, RequestFault};
use crate::storage::ItemKey;

/// A fault to try.
#[derive(Clone)]
pub struct Candidate {
    pub fault: Fault,
    /// The same for faults that would show the same bug: their effect, and the form of the request.
    pub class: String,
}

impl Candidate {
    /// Whether an SDK's retry is all that it takes. Such faults come last, in runs of their own: they
    /// seldom fail, and their waits would slow down each run of a reduction.
    pub fn is_hidden_by_sdk(&self) -> bool {
        matches!(
            self.fault.kind,
            RequestFault::Throttle | RequestFault::Error | RequestFault::Timeout
        )
    }
}

/// Returns all faults in the order in which they are tried: one of each class, then a second one, and
/// so on.
pub fn candidates(entries: &[ArrivedRequest], options: &Options) -> Vec<Candidate> {
    let mut all = stale_reads(entries);
    for entry in entries {
        let faults = RequestFault::ALL
            .iter()
            .filter(|it| **it != RequestFault::Unprocessed && can_matter(**it, entry));
        all.extend(faults.filter_map(|fault| candidate(entry, *fault, (entry, entry.source()))));
        if can_matter(RequestFault::Unprocessed, entry) {
            let tables: BTreeSet<&TableName> = entry.keys().map(ItemKey::table).collect();
            for first in tables
                .iter()
                .filter_map(|it| candidate(entry, RequestFault::Unprocessed, (entry, it)))
            {
                let fault = Fault { is_of_last_item: true, ..first.fault.clone() };
                all.extend([Candidate { fault, class: first.class.clone() }, first]);
            }
        }
    }
    all.retain(|it| options.wants(it.fault.kind));
    let mut stream = RandomStream::new(options.seed, "shake");
    all.sort_by_cached_key(|it| {
        (
            it.fault.kind == RequestFault::ErrorAfterWrite || it.fault.is_of_last_item,
            stream.next_u64(),
        )
    });
    let mut counts: BTreeMap<String, u32> = BTreeMap::new();
    all.sort_by_cached_key(|it| {
        let count = counts.entry(it.class.clone()).or_default();
        *count += 1;
        (it.is_hidden_by_sdk(), *count)
    });
    all
}

/// `victim`: the request that notices the fault, and its table or index.
fn candidate(
    entry: &ArrivedRequest,
    fault: RequestFault,
    (victim, source): (&ArrivedRequest, &TableName),
) -> Option<Candidate> {
    let effect =
        if fault == RequestFault::ErrorAfterWrite { RequestFault::LostResponse } else { fault };
    let class = format!("{effect} {} {source} {}", victim.operation, victim.expressions);
    let (request, table) = (entry.name.clone()?, source.home().to_owned());
    Some(Candidate { fault: Fault { request, kind: fault, table, is_of_last_item: false }, class })
}

/// Whether a fault changes the outcome of a request in a way that a correct application survives.
fn can_matter(fault: RequestFault, entry: &ArrivedRequest) -> bool {
    let action = &entry.parts[0].action;
    let matters = match fault {
        // SDKs retry neither a cancelled transaction nor single statements of a batch.
        RequestFault::Throttle => {
            !matches!(action, Action::Transact(_))
                && entry.operation != Operation::BatchExecuteStatement
        }
        RequestFault::Error | RequestFault::Timeout | RequestFault::Conflict => true,
        RequestFault::LostResponse | RequestFault::ErrorAfterWrite => {
            action.is_write() && entry.error.is_none()
        }
        RequestFault::Unprocessed => entry.parts.len() > 1,
        RequestFault::ShortPage => entry.scanned > 1,
        RequestFault::StaleRead | RequestFault::StaleIndex => false,
    };
    matters && fault.fits(entry.operation) && fault.fits_action(action)
}

/// Returns a fault for the last write before each eventually consistent read of its items.
fn stale_reads(entries: &[ArrivedRequest]) -> Vec<Candidate> {
    // By table and position; without a position, the last write of the table.
    let mut last_writes = BTreeMap::new();
    let mut found = BTreeMap::new();
    for entry in entries.iter().filter(|entry| entry.error.is_none()) {
        for part in &entry.parts {
            for key in part.keys().filter(|_| part.action.is_write()) {
                for position in [None, Some(key.position)] {
                    last_writes.insert((&entry.period, key.table().home(), position), entry);
                }
            }
            let (source, is_index) = (part.key.table(), part.key.is_entry());
            let position = part.item().filter(|_| !is_index).map(|key| key.position);
            let fault = if is_index { RequestFault::StaleIndex } else { RequestFault::StaleRead };
            if is_eventual(part)
                && let Some(write) = last_writes.get(&(&entry.period, source.home(), position))
                && let Some(candidate) = candidate(write, fault, (entry, source))
            {
                found.entry((&write.name, source.home(), is_index)).or_insert(candidate);
            }
        }
    }
    found.into_values().collect()
}

fn is_eventual(request: &ClientRequest) -> bool {
    match &request.action {
        Action::Page(page) => !page.is_consistent(),
        action => *action == Action::Get,
    }
}
