//! The rule behind a read: a guarantee that applies to it, or the reason why none does.

use super::cause::{Cause, setting};
use super::course::Course;
use super::inquiry::{Change, Inquiry};
use super::phrase::phrase;
use crate::account::Quorum;
use ringscope_engine::protocol::{Action, QuorumMode};
use ringscope_engine::sim::{Gap, Lookup};

impl Inquiry<'_, '_> {
    /// Returns the W of a write, or without one that of the cluster.
    pub fn w_of(&self, write: Option<&Course>, read: &Course) -> u8 {
        let config = self.past.config_at(write.unwrap_or(read).began);
        write.and_then(|it| it.sent.overrides.w).unwrap_or(config.w)
    }

    /// Returns whether the settings promise that a request finds a write.
    pub fn promises(&self, read: &Course, write: Option<&Course>) -> Result<(), Gap> {
        let mut guarantees = self.past.guarantees_at(read.ended);
        let modes = self.past.config_at(write.unwrap_or(read).began).modes;
        if modes.quorum == QuorumMode::Sloppy {
            guarantees.config.modes.quorum = modes.quorum;
        }
        let lookup = match (&read.sent.action, read.account.quorum()) {
            (Action::Get, _) => Lookup::Get(read.sent.overrides.r.unwrap_or(guarantees.config.r)),
            (Action::Page(page), _) if !page.is_consistent() => Lookup::OneReplica,
            (_, Quorum::Majority) => Lookup::Round,
            _ => Lookup::Consistent,
        };
        guarantees.finds(lookup, self.w_of(write, read))
    }

    /// Sets the rule that says why a read can miss a write.
    pub fn rule_of_gap(&mut self, gap: Gap) {
        let n = self.past.world.config().n;
        let (lesson, sentence) = match gap {
            Gap::NoOverlap { r, w } => (
                "04-overlap",
                phrase!(
                    "R + W = {sum} is not more than N = {n}, so a read can miss a write.",
                    sum = r + w,
                    n
                ),
            ),
            Gap::SmallRound { votes, w } => (
                "16-consensus",
                phrase!(
                    "A round of consensus waits for {votes} of {n} replicas, so it can miss a write with W = {w}.",
                    votes,
                    n,
                    w
                ),
            ),
            Gap::OneReplica => (
                "eventual-consistency",
                phrase!(
                    "An eventually consistent query or scan asks one replica, so it can miss a write."
                ),
            ),
            Gap::SloppyQuorum => (
                "06-sloppy-quorum",
                phrase!(
                    "A sloppy quorum can count other nodes than the replicas, so R + W > N promises no overlap."
                ),
            ),
            Gap::LoweredW => (
                "04-overlap",
                phrase!(
                    "This request relies on the cluster's W, so it can miss a write with a lower W."
                ),
            ),
            Gap::LostDisks => (
                "04-overlap",
                phrase!(
                    "A write is sure to survive only if fewer than W disks are lost before they are rebuilt."
                ),
            ),
            Gap::RingChange => (
                "12-add-node",
                phrase!("A change of the ring protects only requests with the cluster's R and W."),
            ),
            Gap::GracePeriod => (
                "15-tombstones",
                phrase!(
                    "A replica that misses a delete for longer than the grace period brings the item back."
                ),
            ),
            Gap::Follower => (
                "leader-write",
                phrase!(
                    "A follower can be behind its leader. A strongly consistent read asks the leader."
                ),
            ),
            Gap::NoLease => (
                "leader-failover",
                phrase!("Without leases, a former leader can answer with old data."),
            ),
            Gap::Drift => (
                "leader-failover",
                phrase!("A lease is only safe while clocks run at nearly the same speed."),
            ),
        };
        self.rule(lesson, sentence);
    }

    /// Blames the settings that have let a request miss a write, and proposes others. The first two steps
    /// are about their responses.
    pub fn blame_gap(&mut self, read: &Course, write: &Course) {
        let Err(gap) = self.promises(read, Some(write)) else { return };
        let config = self.past.config_at(read.began);
        let (n, w) = (config.n, self.w_of(Some(write), read));
        let majority = n / 2 + 1;
        let with_w = |w| Change::Quorums { r: None, w: Some(w) };
        let (of_read, of_write, ideas): (Option<Cause>, bool, _) = match gap {
            Gap::NoOverlap { r, .. } => {
                let both = (w < majority)
                    .then_some(Change::Quorums { r: Some(majority), w: Some(majority) });
                let ideas =
                    [Change::Quorums { r: Some(n - w + 1), w: None }].into_iter().chain(both);
                (Some(setting("r", r)), true, ideas.collect())
            }
            Gap::SmallRound { votes, .. } => (None, true, vec![with_w(n - votes + 1)]),
            Gap::LoweredW => (None, true, vec![with_w(config.w)]),
            Gap::OneReplica | Gap::Follower => {
                (Some(setting("consistent", false)), false, vec![Change::Consistent])
            }
            Gap::SloppyQuorum => (None, false, vec![Change::Mode("quorum", "strict")]),
            _ => (None, false, Vec::new()),
        };
        self.steps[0].because(of_read).because(read.sent.overrides.n.map(|n| setting("n", n)));
        if let Some(acknowledgements) = self.steps.get_mut(1).filter(|_| of_write) {
            acknowledgements.because([setting("w", w)]);
        }
        self.ideas.splice(..0, ideas);
        self.rule_of_gap(gap);
    }
}
