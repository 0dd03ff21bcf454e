//! Session guarantees: each client reads its own writes, and never an older version than before
//! (Terry et al. 1994, "Session guarantees for weakly consistent replicated data").

use std::collections::BTreeMap;
use std::fmt;

use super::Requests;
use ringscope_engine::base::{ClientId, EventSeq, RequestId};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::Resolution;
use ringscope_engine::protocol::Answer;
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::History;

/// A read that returned an older version than the same client had written or read before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SessionFault {
    pub client: ClientId,
    pub read: RequestId,
    pub before: RequestId,
    /// Whether that was a write. If so, the client did not read its own write; else its reads went
    /// back in time.
    pub is_own_write: bool,
}

impl fmt::Display for SessionFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { client, read, before, .. } = self;
        match self.is_own_write {
            true => write!(f, "Read {read} of {client} did not return its own write {before}."),
            false => {
                write!(
                    f,
                    "Read {read} of {client} returned an older version than its read {before}."
                )
            }
        }
    }
}

/// A successful read or write of one item.
#[derive(Clone, Copy, Debug)]
pub struct SessionStep<'a> {
    pub request: RequestId,
    pub client: ClientId,
    pub key: &'a ItemKey,
    pub is_write: bool,
    pub began: EventSeq,
    pub ended: EventSeq,
    /// The version that it wrote or returned.
    pub stamp: Stamp,
}

/// Returns the reads that returned an older version than their client knew when they began. Takes
/// the steps, and returns the reads, in the order of their responses.
pub fn session_faults<'a>(
    steps: impl IntoIterator<Item = SessionStep<'a>>,
) -> impl Iterator<Item = SessionFault> {
    // For each response, the step with the newest version that its client knew from then on.
    let mut all: BTreeMap<(ClientId, &ItemKey), Vec<SessionStep>> = BTreeMap::new();
    steps.into_iter().filter_map(move |step| {
        let SessionStep { request, client, key, is_write, began, ended, stamp } = step;
        let known = all.entry((client, key)).or_default();
        let before = known[..known.partition_point(|it| it.ended < began)].last();
        let fault = before.filter(|before| !is_write && before.stamp > stamp).map(|before| {
            let (before, is_own_write) = (before.request, before.is_write);
            SessionFault { client, read: request, before, is_own_write }
        });
        let newest = known.last().filter(|newest| newest.stamp >= stamp);
        known.push(SessionStep { ended, ..*newest.unwrap_or(&step) });
        fault
    })
}

/// Returns the reads of a run that broke a guarantee, in the order of their responses.
pub fn faults(
    history: &History,
    requests: &Requests,
    is_wanted: impl Fn(&ItemKey) -> bool,
) -> Vec<SessionFault> {
    let world = history.world();
    let is_checked = |key: &ItemKey| {
        let table = world.table(key.table());
        // The stamps of different regions say nothing about the order of writes.
        is_wanted(key)
            && table.is_some_and(|it| it.resolution == Resolution::LastWriterWins)
            && world.global_table(key.table()).is_none()
    };
    let mut steps: Vec<SessionStep> = requests
        .iter()
        .filter(|(_, begun)| is_checked(&begun.client_request.key))
        .filter_map(|(request, begun)| {
            let (ended, answer) = begun.answer.as_ref()?;
            let stamp = match answer {
                Answer::Written { stamp } | Answer::Changed { stamp, .. } => *stamp,
                // Nothing says how old it is that there is no item.
                Answer::Read { stamp, .. } => (*stamp)?,
                _ => return None,
            };
            Some(SessionStep {
                request: *request,
                client: begun.client_request.client,
                key: &begun.client_request.key,
                is_write: begun.client_request.action.is_write(),
                began: begun.began,
                ended: *ended,
                stamp,
            })
        })
        .collect();
    steps.sort_by_key(|step| step.ended);
    session_faults(steps).collect()
}
