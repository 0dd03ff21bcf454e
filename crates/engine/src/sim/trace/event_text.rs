//! The text of events, as the trace shows them.

use std::fmt;

use super::response_text::AnswerText;
use crate::base::{Duration, NodeId, RequestId, counted, joined};
use crate::causality::Stamp;
use crate::protocol::{Cause, Note, Vote};
use crate::sim::time::{Clock, Skew};
use crate::sim::{Event, EventKind, Unserved};
use crate::storage::Applied;

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:>12}  {}", self.at.to_string(), self.kind)
    }
}

impl fmt::Display for EventKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Started(config) => config.fmt(f),
            Self::Commanded(command) => command.fmt(f),
            Self::RuleActed { request, rule } => write!(f, "{request} meets the rule: {rule}"),
            Self::Asked { request, client_request } => {
                write!(f, "{request} {}: {client_request}", client_request.client)
            }
            Self::Sent { request, kind, from, to, .. } => {
                write!(f, "{}{from} → {to}: {kind} sent", of(*request))
            }
            Self::Delivered { request, kind, from, to, took, .. } => {
                write!(f, "{}{from} → {to}: {kind}, took {}", of(*request), took.readable())
            }
            Self::Refused { request, kind, from, to, .. } => {
                write!(f, "{}{from} → {to}: {kind} refused, {to} is down", of(*request))
            }
            Self::Synced { node, records } => {
                write!(f, "{node} synced {}", counted(*records, "record"))
            }
            Self::Archived { request, news } => write!(f, "{request} {news}"),
            Self::Replicated(progress) => progress.fmt(f),
            Self::Noted { node, note } => write_note(f, *node, note),
            Self::Answered { request, client, is_write, answer, took } => {
                let (answer, took) = (AnswerText(answer, *is_write), took.readable());
                write!(f, "{request} {client}: {answer}, after {took}")
            }
            Self::Crashed { node, lost_records: 0, survived: survived @ 1.., .. } => {
                let records = counted(*survived, "unsynced record");
                write!(f, "{node} crashed, {records} had reached the disk")
            }
            Self::Crashed { node, lost_records, survived, torn } => {
                write!(f, "{node} crashed, {} lost", counted(*lost_records, "unsynced record"))?;
                match (*torn, *lost_records) {
                    (false, _) => {}
                    (true, 1) => f.write_str(", torn")?,
                    (true, _) => f.write_str(", the first of them torn")?,
                }
                match survived {
                    0 => Ok(()),
                    survived => write!(f, "; {survived} had reached the disk"),
                }
            }
            Self::Restarted { node, incarnation, versions } => write!(
                f,
                "{node} restarted as incarnation {}, {} in its log",
                incarnation.0,
                counted(*versions, "version")
            ),
            Self::Lost { request, kind, from, to, why, .. } => {
                write!(f, "{}{from} → {to}: {kind} {why}", of(*request))
            }
            Self::Duplicated { request, kind, from, to, .. } => {
                write!(f, "{}{from} → {to}: {kind} is duplicated", of(*request))
            }
            Self::Delayed { request, kind, from, to, arrives_at, .. } => {
                write!(f, "{}{from} → {to}: {kind} is delayed until {arrives_at}", of(*request))
            }
            Self::Held { request, kind, from, to, .. } => {
                write!(f, "{}{from} → {to}: {kind} waits, {to} is paused", of(*request))
            }
            Self::Resumed { node, waited } => {
                write!(f, "{node} resumes with {}", counted(*waited, "waiting input"))
            }
            Self::ClockSet { node, clock: Clock { skew, drift_ppm, .. } } => {
                let span = Duration(skew.0.unsigned_abs()).readable();
                match skew {
                    Skew(0) => write!(f, "{node}'s clock is now correct")?,
                    Skew(1..) => write!(f, "{node}'s clock is now {span} ahead")?,
                    _ => write!(f, "{node}'s clock is now {span} behind")?,
                }
                match drift_ppm {
                    0 => Ok(()),
                    1.. => write!(f, ", and gains {drift_ppm} µs per second"),
                    _ => write!(f, ", and loses {} µs per second", drift_ppm.unsigned_abs()),
                }
            }
            Self::Wiped { node, versions } => {
                write!(f, "{node} lost its disk and {} on it", counted(*versions, "version"))
            }
            Self::TornRecordCut { node } => {
                write!(f, "{node} removed a half-written record from the end of its log")
            }
            Self::WorkloadEnded { workload, asked } => {
                write!(f, "{workload} ends after {}", counted(*asked, "request"))
            }
            Self::Queued { node, request, kind, ahead, .. } => {
                write!(f, "{}{node} queues {kind}, {ahead} ahead", of(*request))
            }
            Self::Served { node, request, kind, waited, took } => {
                let (waited, took) = (waited.readable(), took.readable());
                write!(f, "{}{node} serves {kind}: waited {waited}, took {took}", of(*request))
            }
            Self::Unserved { node, request, kind, why: why @ Unserved::QueueFull, .. } => {
                write!(f, "{}{node} refuses {kind}: {why}", of(*request))
            }
            Self::Unserved { node, request, kind, waited, why, .. } => {
                write!(f, "{}{node} drops {kind} after {}: {why}", of(*request), waited.readable())
            }
            Self::BacksOff { request, pause, .. } => {
                write!(f, "{request} will be sent again in {}", pause.readable())
            }
            Self::Retried { request, first, retry, .. } => {
                write!(f, "{request} is retry {retry} of {first}")
            }
            Self::Skipped { command, why } => write!(f, "{command} is skipped: {why}"),
        }
    }
}

fn write_note(f: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::Coordinates { request, owners, needed } => {
            let (owners, votes) = (list(owners), counted(*needed, "vote"));
            write!(f, "{request} {node} coordinates, asks {owners} for {votes}")
        }
        Note::Applied { request, stamp, outcome, cause } => {
            let what = match outcome {
                Applied::Stored => "stores version",
                Applied::Superseded => "has a newer version than",
                Applied::Known => "already has version",
            };
            write!(f, "{}{node} {what} {stamp}{}", of(*request), because(*cause))
        }
        Note::Voted { request, replica, vote, stamp, have, needed } => {
            write!(f, "{request} {node} counts {replica}: ")?;
            match vote {
                Vote::Counted => write!(f, "✓ {have} of {needed}")?,
                Vote::Late => {
                    let votes = counted(*have, "vote");
                    write!(f, "✓ late, {votes} ({needed} needed)")?;
                }
                Vote::Refused => return write!(f, "✗ down, {have} of {needed}"),
                Vote::Overloaded => return write!(f, "✗ overloaded, {have} of {needed}"),
                Vote::TimedOut => return write!(f, "⌛ timed out, {have} of {needed}"),
                Vote::Rebuilding => {
                    return write!(f, "✗ rebuilding after disk loss, {have} of {needed}");
                }
                Vote::Preempted => {
                    return write!(f, "✗ promised a higher ballot, {have} of {needed}");
                }
            }
            match stamp {
                Some(stamp) => write!(f, ", version {stamp}"),
                None => write!(f, ", has no version"),
            }
        }
        Note::Reached { request, have, needed, stale } => {
            let votes = counted(*needed, "vote");
            write!(f, "{request} {node} reaches its quorum: {have} of {votes}")?;
            match stale.is_empty() {
                true => Ok(()),
                false => write!(f, "; stale: {}", list(stale)),
            }
        }
        Note::Missed { request, failure } => {
            write!(f, "{request} {node} cannot reach its quorum: {failure}")
        }
        Note::AsksForParts { request, owners, ranges: 0 } => {
            write!(f, "{request} {node} coordinates, asks {} for the item collection", list(owners))
        }
        Note::AsksForParts { request, owners, ranges } => {
            let (owners, ranges) = (list(owners), counted(*ranges, "token range"));
            write!(f, "{request} {node} asks {owners} for {ranges}")
        }
        Note::ReadsPart { request } => write!(f, "{request} {node} reads its part of the page"),
        Note::ToldPart { request, replica, items, is_all, have, needed } => {
            let versions = counted(*items, "version");
            write!(f, "{request} {node} counts {replica}: ✓ {have} of {needed}, {versions}")?;
            f.write_str(if *is_all { "" } else { ", more follow" })
        }
        Note::Substituted { request, owner, fallback, counts } => {
            write!(f, "{request} {node} asks fallback {fallback} instead of {owner}")?;
            f.write_str(if *counts { ", its vote counts" } else { ", its hint does not count" })
        }
        Note::Surpasses { request, highest: Some(highest) } => {
            write!(f, "{request} {node} chooses a version above {highest}")
        }
        Note::Surpasses { request, highest: None } => {
            write!(f, "{request} {node} chooses the first version: no replica has one")
        }
        Note::Repairs { request, replicas, blocking: true, have, needed } => {
            let (replicas, number) = (list(replicas), counted(*needed, "replica"));
            write!(
                f,
                "{request} {node} repairs {replicas} and waits: {have} of {number} have the version"
            )
        }
        Note::Repairs { request, replicas, .. } => {
            write!(f, "{request} {node} repairs {}", list(replicas))
        }
        Note::Confirmed { request, replica, have, needed } => {
            write!(f, "{request} {node} has repaired {replica}: {have} of {needed}")
        }

        // Consensus rounds.
        Note::Prepares { request, ballot, needed, is_exclusive } => {
            let promises = counted(*needed, "promise");
            write!(f, "{request} {node} prepares ballot {ballot}, needs {promises}")?;
            match is_exclusive {
                true => Ok(()),
                false => f.write_str("; plain writes can miss it"),
            }
        }
        Note::Promised { request, ballot } => {
            write!(f, "{request} {node} promises to refuse ballots below {ballot}")
        }
        Note::Proposes { request, ballot, found: None } => {
            write!(f, "{request} {node} has enough promises: proposes version {ballot}")
        }
        Note::Proposes { request, ballot, found: Some(found) } => {
            write!(f, "{request} {node} has enough promises: proposes {found} again, as {ballot}")
        }
        Note::Accepted { request, stamp } => {
            write!(f, "{}{node} has accepted {stamp}", of(*request))
        }
        Note::AwaitsDecision { request, stamp } => {
            write!(f, "{request} {node} waits to learn whether {stamp} is chosen")
        }
        Note::Decides { key, ballot } => {
            write!(f, "{node} starts a consensus round for {key}, with ballot {ballot}")
        }
        Note::ProposesAgain { key, ballot, found } => {
            write!(f, "{node} has enough promises for {key}: proposes {found} again, as {ballot}")
        }
        Note::FoundChosen { request, found: Some(found) } => {
            write!(f, "{request} {node} proposes nothing: {found} is already chosen")
        }
        Note::FoundChosen { request, found: None } => {
            write!(f, "{request} {node} proposes nothing: no replica has a version")
        }
        Note::Undecided { request, key } => {
            write!(f, "{request} {node} finds {key} undecided, and starts a consensus round for it")
        }
        Note::TriesAgain { request, highest, after } => {
            write!(
                f,
                "{request} {node} is preempted by {highest}, retries after {}",
                after.readable()
            )
        }
        Note::Queued { request, ahead } => {
            write!(
                f,
                "{request} {node} queues the request: {ahead} for the same item is in progress"
            )
        }
        Note::LearnsPromises { peer, count } => {
            write!(f, "{node} learns {} from {peer}", counted(*count, "promise"))
        }
        Note::TurnsToRound { request, replica, .. } if *replica == node => {
            write!(f, "{request} {node} starts a consensus round: it knows of an earlier one")
        }
        Note::TurnsToRound { request, replica, .. } => {
            write!(
                f,
                "{request} {node} starts a consensus round: {replica} knows of an earlier one"
            )
        }
        Note::ConditionFalse { request, found } => {
            write!(
                f,
                "{request} {node} finds that the condition failed: {}",
                describe_version(*found)
            )
        }
        Note::IsLocked { request } => {
            write!(f, "{request} {node} finds the item locked by a transaction")
        }
        Note::CannotChange { request, found } => {
            write!(f, "{request} {node} cannot apply the update: {}", describe_version(*found))
        }

        // Background work.
        Note::KeepsHint { request, owner, stamp } => {
            write!(f, "{}{node} stores a hint for {owner}: version {stamp}", of(*request))
        }
        Note::HandedOver { owner, key, left } if key.is_entry() => {
            write!(f, "{node} has updated index entry {key} on {owner}, ")?;
            write!(f, "{} left", counted(*left, "update"))
        }
        Note::HandedOver { owner, key, left } => {
            write!(f, "{node} has handed {key} over to {owner}, {} left", counted(*left, "hint"))
        }
        Note::Suspects { peer, phi: Some(phi) } => {
            write!(f, "{node} suspects {peer}: no heartbeat, phi is {phi}")
        }
        Note::Suspects { peer, phi: None } => {
            write!(f, "{node} suspects {peer}: connection refused")
        }
        Note::Trusts { peer } => write!(f, "{node} trusts {peer} again: heartbeat received"),
        Note::Exchanged { peer, ranges, differing: 0, .. } => {
            let ranges = counted(*ranges, "token range");
            write!(f, "{node} and {peer} agree on {ranges}")
        }
        Note::Exchanged { peer, ranges, differing, sent, received } => {
            let ranges = counted(*ranges, "token range");
            write!(f, "{node} and {peer} differed in {differing} of {ranges}: ")?;
            write!(f, "{} sent, {received} received", counted(*sent, "item"))
        }
        Note::Rebuilding { ranges } => {
            let ranges = counted(*ranges, "token range");
            write!(f, "{node} has lost its disk: rebuilds {ranges} before it votes in reads")
        }
        Note::Rebuilt => write!(f, "{node} is rebuilt and votes again"),
        Note::Collected { key, stamp } => {
            write!(f, "{node} removes the tombstone {stamp} of {key}: all replicas have it")
        }
        Note::GraceEnded { key, stamp } => {
            write!(f, "{node} removes the tombstone {stamp} of {key}: its grace period is over")
        }
        Note::Remark { text, .. } => write!(f, "{}{node} {text}", of(note.request())),

        // Partitions with leaders.
        Note::Partition { partition, news } => {
            write!(f, "{}{node} {}", of(note.request()), news.describe(*partition))
        }
        Note::DriftExceeded { max_drift } => write!(
            f,
            "{node} drifts by more than the {max_drift} µs per second that leases allow for: strongly \
             consistent reads may be stale"
        ),

        // Changes of the topology.
        Note::InBothLists { request, leaves, joins } => write!(
            f,
            "{request} {node} needs a quorum of the old and of the new replicas: {joins} \
             replaces {leaves}"
        ),
        Note::Reruns { request, epoch } => {
            write!(f, "{request} {node} repeats the request in {epoch}")
        }
        Note::Agreed { epoch, turn } => write!(f, "the nodes agree on {epoch}: {turn}"),
        Note::Follows { epoch, .. } => write!(f, "{node} switches to {epoch}"),
        Note::Waits { epoch, unaware, streaming } => {
            write!(f, "{node} waits")?;
            if !unaware.is_empty() {
                write!(f, " for {} to switch to {epoch}", list(unaware))?;
            }
            if !streaming.is_empty() {
                let and = if unaware.is_empty() { "" } else { " and" };
                write!(f, "{and} for {} to fetch missing data", list(streaming))?;
            }
            Ok(())
        }
        Note::Streams { ranges } => {
            write!(f, "{node} fetches the missing data of {}", counted(*ranges, "token range"))
        }
        Note::Streamed { source, items, ranges_left } => {
            let (items, left) = (counted(*items, "item"), counted(*ranges_left, "token range"));
            write!(f, "{node} received {items} from {source}, {left} left")
        }
        Note::Complete { items } => {
            write!(f, "{node} has fetched all missing data: {}", counted(*items, "item"))
        }
        Note::Dropped { owner, items } => {
            let items = counted(*items, "item");
            write!(f, "{node} drops {items} that {owner} owns now")
        }
        Note::Leaves => write!(f, "{node} has no data left and leaves the cluster"),

        // The load balancer.
        Note::Balanced { step, more: 0 } => write!(f, "{node} balances the load: {step}"),
        Note::Balanced { step, more } => {
            write!(f, "{node} balances the load: {step}; {more} more to do")
        }
        Note::NotBalanced(finding) => write!(f, "{node} checks the load: {finding}"),
        Note::HotKey(hot) => write!(f, "{node} checks the load: {hot}"),

        // Indexes and expired items.
        Note::Queues { entry, stamp, gone, to } => {
            let (to, change) = (list(to), if *gone { "delete" } else { "put" });
            write!(f, "{node} sends {to} an index update: {change} {entry}, version {stamp}")
        }
        Note::Fills { index } => write!(f, "{node} starts to backfill index {index}"),
        Note::Filled { index, items } => {
            let items = counted(*items, "item");
            write!(f, "{node} has backfilled index {index}: {items}")
        }
        Note::Discarded { table, items } => {
            write!(f, "{node} deletes {table} and {} in it", counted(*items, "version"))
        }
        Note::FoundMissing { owner, entries } => {
            write!(f, "{node} finds index entries missing on {owner}: {entries}")
        }
        Note::Sweeps { key, expired, stamp } => {
            write!(f, "{node} deletes expired item {key}: {stamp} replaces {expired}")
        }
        Note::Disowned { entry, stamp } => {
            write!(f, "{node} drops index entry {entry}: version {stamp} no longer exists")
        }
    }
}

fn describe_version(found: Option<Stamp>) -> String {
    found.map_or("no replica has a version".into(), |found| format!("the version is {found}"))
}

/// Formats the request that an event is part of, as a prefix.
fn of(request: Option<RequestId>) -> String {
    request.map_or(String::new(), |request| format!("{request} "))
}

fn because(cause: Cause) -> &'static str {
    match cause {
        Cause::Write => "",
        Cause::Repair => ", by read repair",
        Cause::Handoff => ", by hinted handoff",
        Cause::AntiEntropy => ", by anti-entropy",
        Cause::Stream => ", by streaming",
        Cause::Round => ", by consensus",
        Cause::Index => ", as an index entry",
        Cause::Expiry => ", because the item expired",
    }
}

fn list(nodes: &[NodeId]) -> String {
    joined(nodes, ", ")
}
