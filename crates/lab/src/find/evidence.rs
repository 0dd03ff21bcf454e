//! How each anomaly is recognised in the events of a run.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Anomaly;
use ringscope_engine::base::{ClientId, Duration, EventSeq, NodeId, RequestId, VirtualTime};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::{AttributeValue, Item};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{EventKind, World};
use ringscope_engine::storage::{Held, ItemKey};
use ringscope_scenario::{SessionStep, session_faults};

/// The surprising event of a run, with the numbers of its requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Incident {
    /// The read began this long after the write had been acknowledged.
    StaleRead {
        read: RequestId,
        write: RequestId,
        after: Duration,
    },
    OlderRead {
        read: RequestId,
        before: RequestId,
    },
    /// `is_gone`: no replica has the item any more.
    LostWrite {
        write: RequestId,
        is_gone: bool,
    },
    LostUpdate {
        writes: [RequestId; 2],
    },
    /// The node lacks the newest version.
    Divergence {
        node: NodeId,
    },
}

/// A request that is part of an incident.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RequestInIncident {
    pub request: RequestId,
    pub client: ClientId,
    pub is_write: bool,
    /// The text that it wrote or returned; none if there was no item.
    pub text: Option<String>,
    pub began: VirtualTime,
    pub ended: VirtualTime,
    /// Whether it is a write that was not acknowledged when the anomaly was complete.
    pub is_open: bool,
}

/// The requests that show an anomaly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Evidence {
    pub incident: Incident,
    /// In the order in which they began.
    pub requests: Vec<RequestInIncident>,
}

/// A request that has its response.
#[derive(Clone, Debug)]
struct Done {
    request: RequestId,
    client: ClientId,
    is_write: bool,
    began: (EventSeq, VirtualTime),
    ended: (EventSeq, VirtualTime),
    /// The version that it wrote or returned; none if it failed or found nothing.
    stamp: Option<Stamp>,
    text: Option<String>,
}

impl Evidence {
    /// Looks for an anomaly in a run whose requests are about one item.
    pub fn of(anomaly: Anomaly, world: &World, key: &ItemKey) -> Option<Self> {
        let [done, failed] = &answered(world);
        let (at, incident, requests) = match anomaly {
            Anomaly::StaleRead => stale_read(done)?,
            Anomaly::OlderRead => older_read(done, failed, key)?,
            Anomaly::LostWrite => lost_write(done, failed, world, key)?,
            Anomaly::LostUpdate => lost_update(done)?,
            Anomaly::Divergence => divergence(done, failed, world, key)?,
        };
        let mut requests: Vec<RequestInIncident> =
            requests.into_iter().map(|it| it.shown(at)).collect();
        requests.sort_by_key(|request| request.request);
        Some(Self { incident, requests })
    }
}

/// An incident, with its requests, and the time at which it is complete.
type Found<'a> = Option<(VirtualTime, Incident, Vec<&'a Done>)>;

impl Done {
    fn shown(&self, at: VirtualTime) -> RequestInIncident {
        let Self { request, client, is_write, .. } = *self;
        let (text, began, ended) = (self.text.clone(), self.began.1, self.ended.1.min(at));
        let is_open = is_write && (self.stamp.is_none() || self.ended.1 > at);
        RequestInIncident { request, client, is_write, text, began, ended, is_open }
    }

    fn is_before(&self, other: &Done) -> bool {
        self.ended.0 < other.began.0
    }
}

/// Returns the successful and the failed requests of a run, in the order of their responses.
fn answered(world: &World) -> [Vec<Done>; 2] {
    let mut open = BTreeMap::new();
    let (mut done, mut failed) = (Vec::new(), Vec::new());
    for event in world.trace().events() {
        match &event.kind {
            EventKind::Asked { request, client_request } => {
                open.insert(*request, (event.seq, event.at, client_request));
            }
            EventKind::Answered { request, client, is_write, answer, .. } => {
                let (seq, at, client_request) =
                    open.remove(request).expect("a request begins before its response");
                let (list, stamp, item) = match answer {
                    Answer::Written { stamp } => {
                        (&mut done, Some(*stamp), client_request.action.item())
                    }
                    Answer::Read { stamp, item } => (&mut done, *stamp, item.as_ref()),
                    _ => (&mut failed, None, client_request.action.item()),
                };
                list.push(Done {
                    request: *request,
                    client: *client,
                    is_write: *is_write,
                    began: (seq, at),
                    ended: (event.seq, event.at),
                    stamp,
                    text: item.and_then(|item| text_of(item)),
                });
            }
            _ => {}
        }
    }
    [done, failed]
}

pub fn text_of(item: &Item) -> Option<String> {
    match item.get("text") {
        Some(AttributeValue::S(text)) => Some(text.to_string()),
        _ => None,
    }
}

fn stale_read(done: &[Done]) -> Found<'_> {
    done.iter().filter(|it| !it.is_write).find_map(|read| {
        let missed =
            |write: &&Done| write.is_write && write.is_before(read) && write.stamp > read.stamp;
        let write = done.iter().filter(missed).max_by_key(|write| write.stamp)?;
        let after = read.began.1.since(write.ended.1);
        let incident = Incident::StaleRead { read: read.request, write: write.request, after };
        Some((read.ended.1, incident, vec![write, read]))
    })
}

fn older_read<'a>(done: &'a [Done], failed: &'a [Done], key: &ItemKey) -> Found<'a> {
    let reads = done.iter().filter(|it| !it.is_write);
    let steps = reads.filter_map(|read| {
        Some(SessionStep {
            request: read.request,
            client: read.client,
            key,
            is_write: false,
            began: read.began.0,
            ended: read.ended.0,
            stamp: read.stamp?,
        })
    });
    let fault = session_faults(steps).next()?;
    let find = |request: RequestId| done.iter().find(|it| it.request == request);
    let (before, read) = (find(fault.before)?, find(fault.read)?);
    let incident = Incident::OlderRead { read: read.request, before: before.request };
    let write = done.iter().chain(failed).find(|it| it.is_write && it.text == before.text);
    Some((read.ended.1, incident, write.into_iter().chain([before, read]).collect()))
}

/// Finds a write that no other write overlaps or follows, and that the item does not show in the
/// end.
fn lost_write<'a>(done: &'a [Done], failed: &'a [Done], world: &World, key: &ItemKey) -> Found<'a> {
    let last = done.iter().filter(|it| it.is_write).max_by_key(|write| write.began)?;
    // A failed write may have been stored, and may still replace others.
    let has_failed = failed.iter().any(|it| it.is_write);
    let overlaps = |other: &Done| other.request != last.request && !other.is_before(last);
    if has_failed || done.iter().any(|other| other.is_write && overlaps(other)) {
        return None;
    }
    let replicas = world.replicas(key);
    let newest = replicas.iter().filter_map(|it| it.held.as_ref()).map(Held::stamp).max();
    if newest == last.stamp {
        return None;
    }
    let incident = Incident::LostWrite { write: last.request, is_gone: newest.is_none() };
    let left = done.iter().find(|it| it.is_write && it.stamp == newest && newest.is_some());
    Some((world.now(), incident, left.into_iter().chain([last]).collect()))
}

fn lost_update(done: &[Done]) -> Found<'_> {
    let writes = || done.iter().filter(|it| it.is_write);
    // The read on which a client based its write: its last successful request before that.
    let basis = |write: &Done| {
        let is_before = |it: &&Done| it.client == write.client && it.is_before(write);
        done.iter().rfind(is_before).filter(|it| !it.is_write && it.stamp.is_some())
    };
    writes().find_map(|write| {
        let read = basis(write)?;
        let is_other = |other: &&Done| other.client != write.client && other.ended <= write.ended;
        writes().filter(is_other).find_map(|other| {
            let basis = basis(other).filter(|basis| basis.stamp == read.stamp)?;
            let incident = Incident::LostUpdate { writes: [other.request, write.request] };
            Some((write.ended.1, incident, vec![basis, read, other, write]))
        })
    })
}

fn divergence<'a>(done: &'a [Done], failed: &'a [Done], world: &World, key: &ItemKey) -> Found<'a> {
    let replicas = world.replicas(key);
    let owners = || replicas.iter().filter(|it| it.place.is_some());
    let stamps = || owners().map(|it| it.held.as_ref().map(Held::stamp));
    let newest = stamps().max()?;
    let behind = owners().find(|it| it.held.as_ref().map(Held::stamp) != newest)?;
    let write = done.iter().find(|it| it.is_write && it.stamp == newest);
    let write = write.or_else(|| failed.iter().rfind(|it| it.is_write));
    let incident = Incident::Divergence { node: behind.node };
    Some((world.now(), incident, write.into_iter().collect()))
}
