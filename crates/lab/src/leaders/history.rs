//! The committed versions of each item, and the checks of writes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use ringscope_engine::base::{ClientId, EventSeq, RequestId, VirtualTime};
use ringscope_engine::causality::Stamp;
use ringscope_engine::partition::{News, PartitionId};
use ringscope_engine::protocol::{
    Action, Answer, Cause, ClientRequest, Failure, Guard, Note, Page, Write,
};
use ringscope_engine::sim::{Event, EventKind, World};
use ringscope_engine::storage::{Held, ItemKey, Version};

use crate::coverage::{Coverage, Situation};
use crate::ending::add_to_digest;
use crate::plan::Plan;
use crate::violation::{Invariant, Violation};

pub(super) type Verdict = Result<(), Violation>;

#[derive(Default)]
pub(super) struct History {
    pub(super) items: BTreeMap<ItemKey, Vec<Committed>>,
    /// By number.
    requests: Vec<Asked>,
    /// They are checked at the end, because no write may appear in their past later on.
    pub(super) reads_of_past: Vec<(RequestId, Arc<Page>)>,
    last_returned: BTreeMap<(ClientId, ItemKey), Stamp>,
    elections: BTreeSet<(PartitionId, u64)>,
    now: (VirtualTime, EventSeq),
    pub has_last_failed: bool,
    pub coverage: Coverage,
    /// A digest of the times of all responses.
    pub answers: u64,
}

pub(super) struct Committed {
    pub version: Version,
    pub at: EventSeq,
    pub is_sweep: bool,
    /// Whether it is a tombstone that a replica has collected.
    pub is_collected: bool,
}

pub(super) struct Asked {
    pub request: Arc<ClientRequest>,
    pub at: EventSeq,
    committed: Option<Stamp>,
    /// Once it has a response: whether that leaves the write unknown.
    may_commit: Option<bool>,
}

impl History {
    pub fn new(plan: &Plan) -> Self {
        Self {
            items: (0..Plan::KEYS).map(|key| (plan.key(key), Vec::new())).collect(),
            ..Self::default()
        }
    }

    pub fn request_count(&self) -> u64 {
        self.requests.len() as u64
    }

    pub fn last_returned(&self, client: ClientId, key: &ItemKey) -> Option<Stamp> {
        self.last_returned.get(&(client, key.clone())).copied()
    }

    pub fn asked(&self, request: RequestId) -> &Asked {
        &self.requests[request.0 as usize]
    }

    pub fn demand(
        &self,
        holds: bool,
        invariant: Invariant,
        what: impl FnOnce() -> String,
    ) -> Verdict {
        if holds { Ok(()) } else { Err(Violation { invariant, at: self.now.0, what: what() }) }
    }

    pub fn take(&mut self, event: &Event) -> Verdict {
        self.now = (event.at, event.seq);
        match &event.kind {
            EventKind::Asked { client_request, .. } => {
                let (request, at) = (Arc::clone(client_request), event.seq);
                self.requests.push(Asked { request, at, committed: None, may_commit: None });
                Ok(())
            }
            EventKind::Answered { request, answer, .. } => self.judge(*request, answer),
            EventKind::Noted { note, .. } => self.notice(note),
            _ => Ok(()),
        }
    }

    fn notice(&mut self, note: &Note) -> Verdict {
        covered_by(note).into_iter().for_each(|covered| self.coverage.add(covered));
        match note {
            Note::Applied { request: Some(request), stamp, .. } => self.commit(*request, *stamp),
            Note::Sweeps { key, expired, stamp } => self.sweep(key, *expired, *stamp),
            Note::Collected { key, stamp } => {
                let all = self.items.get_mut(key).into_iter().flatten();
                all.for_each(|it| it.is_collected |= it.version.stamp == *stamp);
                Ok(())
            }
            Note::Partition { partition, news: News::Elected { term, .. } } => {
                let is_first = self.elections.insert((*partition, *term));
                self.demand(is_first, Invariant::OneLeader, || {
                    format!("{partition} has a second leader in term {term}")
                })
            }
            _ => Ok(()),
        }
    }

    fn newest(&self, key: &ItemKey) -> Option<&Version> {
        self.items[key].last().map(|it| &it.version)
    }

    fn push(&mut self, key: &ItemKey, version: Version, is_sweep: bool) -> Verdict {
        let stamp = version.stamp;
        self.demand(
            self.newest(key).is_none_or(|it| it.stamp < stamp),
            Invariant::RealTimeOrder,
            || format!("{stamp} of {key} was committed after a newer version"),
        )?;
        let committed = Committed { version, at: self.now.1, is_sweep, is_collected: false };
        self.items.entry(key.clone()).or_default().push(committed);
        Ok(())
    }

    /// Handles a write that a replica has applied.
    fn commit(&mut self, id: RequestId, stamp: Stamp) -> Verdict {
        if let Some(first) = self.requests[id.0 as usize].committed.replace(stamp) {
            return self.demand(first == stamp, Invariant::DotsUnique, || {
                format!("{id} was committed twice: {first} and {stamp}")
            });
        }
        let (request, may_commit) =
            (Arc::clone(&self.asked(id).request), self.asked(id).may_commit);
        self.coverage.add_if(may_commit.is_some(), Situation::LateCommit);
        self.demand(may_commit != Some(false), Invariant::RegisterLinearizable, || {
            format!("{id} was refused, and then committed")
        })?;
        let found = self.newest(&request.key);
        self.demand(holds(&request.action, found), Invariant::OneConditionWins, || {
            format!("{id} was committed although its condition was false")
        })?;
        let item = match &request.action {
            Action::Write(Write::Update { update, key }, _) => update
                .apply(found.and_then(|it| it.item.as_deref()), key)
                .ok()
                .flatten()
                .map(Arc::new),
            action => action.item().cloned(),
        };
        self.push(&request.key, Version::new(stamp, item), false)
    }

    fn sweep(&mut self, key: &ItemKey, expired: Stamp, stamp: Stamp) -> Verdict {
        if self.items[key].iter().any(|it| it.version.stamp == stamp) {
            return Ok(());
        }
        let is_due =
            self.newest(key).is_some_and(|it| it.stamp == expired && has_expired(it, self.now.0));
        self.demand(is_due, Invariant::OnlyExpiredGoes, || {
            format!("{key} was deleted before it had expired")
        })?;
        self.push(key, Version::new(stamp, None), true)
    }

    fn judge(&mut self, id: RequestId, answer: &Answer) -> Verdict {
        add_to_digest(&mut self.answers, self.now.0.0 ^ id.0 << 40);
        self.has_last_failed = matches!(answer, Answer::Failed(_));
        let is_unknown = matches!(answer, Answer::Failed(it) if it.leaves_write_unknown());
        self.requests[id.0 as usize].may_commit = Some(is_unknown);
        let request = Arc::clone(&self.asked(id).request);
        let (written, read) = match answer {
            Answer::Written { stamp } => (Some(*stamp), None),
            Answer::Changed { stamp, after, .. } => {
                self.check_read(id, after.as_ref(), Some(*stamp))?;
                (Some(*stamp), None)
            }
            Answer::Read { item, stamp } => {
                self.check_read(id, item.as_ref(), *stamp)?;
                (None, *stamp)
            }
            Answer::ConditionFailed { item, stamp } => {
                self.coverage.add(Situation::ConditionFailed);
                self.check_read(id, item.as_ref(), *stamp)?;
                let found = stamp.map(|stamp| Version::new(stamp, item.clone()));
                self.demand(
                    !holds(&request.action, found.as_ref()),
                    Invariant::OneConditionWins,
                    || format!("{id} was refused although its condition held"),
                )?;
                (None, *stamp)
            }
            Answer::Page(page) => return self.check_page(id, page),
            Answer::Failed(failure) => {
                self.coverage.add_if(
                    matches!(failure, Failure::PartitionThrottled(_)),
                    Situation::PartitionThrottled,
                );
                (None, None)
            }
            Answer::Siblings { .. } | Answer::Rejected { .. } | Answer::Transacted(_) => {
                unreachable!("{request} has returned {answer:?}")
            }
        };
        self.last_returned
            .extend(written.or(read).map(|it| ((request.client, request.key.clone()), it)));
        let committed = self.asked(id).committed;
        self.demand(is_unknown || written == committed, Invariant::AcknowledgedSurvives, || {
            format!("the response to {id} says {written:?}, but the log has {committed:?}")
        })
    }

    /// Checks that each item has N replicas, with the last version of its history.
    pub fn check_rest(&self, world: &World) -> Verdict {
        for (key, history) in &self.items {
            let (replicas, newest) = (world.replicas(key), self.newest(key));
            let is_gone = history.last().is_some_and(|it| it.is_collected);
            let content = |version: &Version| (version.stamp, version.item.clone());
            let is_right = |held: Option<&Held>| {
                held.map(Held::newest).map(content) == newest.map(content)
                    || held.is_none() && is_gone
            };
            let is_whole = replicas.len() == usize::from(world.config().n)
                && replicas.iter().all(|it| is_right(it.held.as_ref()));
            self.demand(is_whole, Invariant::AcknowledgedSurvives, || {
                format!("at the end {key} lacks its last committed version")
            })?;
            let expires = world.table(key.table()).is_some_and(|table| table.expiry.is_some());
            let is_left = expires && newest.is_some_and(|it| has_expired(it, world.now()));
            self.demand(!is_left, Invariant::ExpiredIsGone, || {
                format!("{key} has expired, but is still there")
            })?;
        }
        Ok(())
    }
}

fn holds(action: &Action, found: Option<&Version>) -> bool {
    match action {
        Action::Write(_, Some(Guard::Version(condition))) => condition.holds_for(found),
        Action::Write(_, Some(Guard::Attributes(condition))) => {
            condition.holds(found.and_then(|it| it.item.as_deref()))
        }
        _ => true,
    }
}

pub(super) fn has_expired(version: &Version, at: VirtualTime) -> bool {
    Plan::has_expired(version.item.as_ref(), at.0)
}

fn covered_by(note: &Note) -> Option<Situation> {
    Some(match note {
        Note::Partition { news, .. } => match news {
            News::Elected { wait, .. } if wait.0 > 0 => Situation::LeaseAwaited,
            News::Serves { .. } => Situation::Elected,
            News::LeaderIsHealthy { .. } => Situation::ElectionAvoided,
            News::HandsOver { .. } => Situation::LeadershipPassed,
            News::Truncates { .. } => Situation::Truncated,
            News::Copied { .. } => Situation::PartitionCopied,
            News::Moved { .. } => Situation::PartitionMoved,
            News::Split { .. } => Situation::PartitionSplit,
            _ => return None,
        },
        Note::Applied { cause: Cause::Index, .. } => Situation::EntryStored,
        Note::Sweeps { .. } => Situation::Swept,
        Note::Collected { .. } => Situation::Collected,
        Note::Rebuilt => Situation::Rebuilt,
        Note::Leaves => Situation::NodeLeft,
        _ => return None,
    })
}
