//! Chooses faults for the requests of a run without faults.

use std::collections::BTreeMap;

use super::Options;
use super::journal::{ArrivedRequest, Fault, Journal, is_eventual};
use super::signature::Signature;
use ringscope_engine::base::RandomStream;
use ringscope_engine::data::TableName;
use ringscope_engine::protocol::Action;
use ringscope_engine::sim::{Operation, RequestFault};

/// Limit on the faults in one test that an SDK retries after a wait. In JavaScript, more of them
/// could exceed a test's usual timeout of five seconds.
const MAX_WAITS: usize = 2;

/// A fault to try.
#[derive(Clone)]
pub struct Candidate {
    pub fault: Fault,
    pub signature: Signature,
}

/// Whether an SDK's retry is all that it takes. Such faults are not mixed with others: they seldom
/// fail, and their waits would slow down each run of a reduction.
pub fn is_hidden_by_sdk(fault: RequestFault) -> bool {
    matches!(fault, RequestFault::Throttle | RequestFault::Error | RequestFault::Timeout)
}

/// Returns all faults in the order in which they are tried: one of each signature, and then the
/// others. The seed decides only that order.
pub fn candidates(journal: &Journal, options: &Options) -> Vec<Candidate> {
    let mut all = stale_reads(journal);
    for entry in &journal.entries {
        for kind in RequestFault::ALL.iter().copied().filter(|it| can_matter(*it, entry)) {
            if kind != RequestFault::Unprocessed {
                all.extend(candidate(journal, entry, kind, (entry, entry.source())));
                continue;
            }
            let mut tables: Vec<&TableName> = entry.keys().map(|key| key.table()).collect();
            tables.dedup();
            for first in tables.iter().filter_map(|it| candidate(journal, entry, kind, (entry, it)))
            {
                let fault = Fault { is_of_last_item: true, ..first.fault.clone() };
                all.extend([Candidate { fault, signature: first.signature.clone() }, first]);
            }
        }
    }
    all.retain(|it| options.wants(it.fault.kind));
    let mut all = without_repetitions(all);
    let mut stream = RandomStream::new(options.seed, "shake");
    all.sort_by_cached_key(|it| {
        (
            it.fault.kind == RequestFault::ErrorAfterWrite || it.fault.is_of_last_item,
            stream.next_u64(),
        )
    });
    let mut counts: BTreeMap<String, u32> = BTreeMap::new();
    all.sort_by_cached_key(|it| {
        let count = counts.entry(it.signature.text.clone()).or_default();
        *count += 1;
        (*count > 1, is_hidden_by_sdk(it.fault.kind), *count)
    });
    all
}

/// Keeps, of the equal requests of a known test, the first two and the last. One is enough for a
/// fault that the SDK hides.
fn without_repetitions(all: Vec<Candidate>) -> Vec<Candidate> {
    let mut groups: BTreeMap<_, Vec<Candidate>> = BTreeMap::new();
    for it in all {
        let Fault { kind, is_of_last_item, .. } = it.fault;
        let key = (it.fault.scope().clone(), it.signature.clone(), kind as u8, is_of_last_item);
        groups.entry(key).or_default().push(it);
    }
    for (_, group) in groups.iter_mut().filter(|((scope, ..), _)| !scope.is_whole()) {
        match is_hidden_by_sdk(group[0].fault.kind) {
            true => group.truncate(1),
            false if group.len() > 3 => drop(group.drain(2..group.len() - 1)),
            false => {}
        }
    }
    groups.into_values().flatten().collect()
}

/// Returns the faults of the next run: the first ones of each test, up to a limit for each.
pub fn choose(left: &[Candidate], limit: usize) -> Vec<Fault> {
    let mut chosen: BTreeMap<_, Vec<&Fault>> = BTreeMap::new();
    for Candidate { fault, .. } in left {
        let (others, is_hidden) =
            (chosen.entry(fault.scope()).or_default(), is_hidden_by_sdk(fault.kind));
        let is_known = !fault.scope().is_whole();
        let goes_with = |other: &&Fault| {
            other.request != fault.request
                && is_hidden_by_sdk(other.kind) == is_hidden
                // With one stale copy, it is certain which fault a read has noticed.
                && !(is_known && other.is_stale() && fault.is_stale())
        };
        let limit = if is_known && is_hidden { limit.min(MAX_WAITS) } else { limit };
        if others.len() < limit && others.iter().all(goes_with) {
            others.push(fault);
        }
    }
    chosen.into_values().flatten().cloned().collect()
}

/// `victim`: the request that notices the fault, and its table or index. A test's own request is
/// never a victim.
fn candidate(
    journal: &Journal,
    entry: &ArrivedRequest,
    kind: RequestFault,
    (victim, source): (&ArrivedRequest, &TableName),
) -> Option<Candidate> {
    let request = entry.name.clone().filter(|_| !victim.sender.is_test)?;
    let key = entry.keys().position(|key| key.table().home() == source.home())?;
    let signature = Signature::new(kind, (victim, source), false, &journal.baseline);
    Some(Candidate { fault: Fault { request, kind, key, is_of_last_item: false }, signature })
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
        RequestFault::ShortPage => entry.scanned > u64::from(!entry.is_unbounded),
        RequestFault::StaleRead | RequestFault::StaleIndex => false,
    };
    let needs_retry = !matches!(fault, RequestFault::Unprocessed | RequestFault::ShortPage);
    let can_retry = !(needs_retry && entry.sender.has_fake_timers);
    matters && can_retry && fault.fits(entry.operation) && fault.fits_action(action)
}

/// Returns a fault for the last write before each eventually consistent read of its items.
fn stale_reads(journal: &Journal) -> Vec<Candidate> {
    // By table and position; without a position, the last write of the table.
    let mut last_writes = BTreeMap::new();
    let mut found = BTreeMap::new();
    for entry in journal.entries.iter().filter(|entry| entry.error.is_none()) {
        // Files can run in any order.
        let place = (&entry.period, entry.sender.scope.file());
        for part in &entry.parts {
            for key in part.keys().filter(|_| part.action.is_write()) {
                for position in [None, Some(key.position)] {
                    last_writes.insert((place.clone(), key.table().home(), position), entry);
                }
            }
            let (source, is_index) = (part.key.table(), part.key.is_entry());
            let position = part.item().filter(|_| !is_index).map(|key| key.position);
            let fault = if is_index { RequestFault::StaleIndex } else { RequestFault::StaleRead };
            if is_eventual(part)
                && !journal.baseline.is_check(&entry.sender)
                && let Some(write) = last_writes.get(&(place.clone(), source.home(), position))
                && let Some(candidate) = candidate(journal, write, fault, (entry, source))
            {
                found.entry((&write.name, source.home(), is_index)).or_insert(candidate);
            }
        }
    }
    found.into_values().collect()
}
