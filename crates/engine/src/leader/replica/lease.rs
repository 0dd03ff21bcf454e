//! Leases: a leader may read without asking its followers, because no other leader can have written.
//!
//! ```text
//!   leader A      sends ├────────── lease ──────────┤
//!   follower B       receives ├──────── lease + 2 × margin ────────┤
//!   candidate C           waits for the rest, which B's vote reports ├─┤ serves
//! ```
//!
//! The majority that has granted a lease shares a replica with the one that elects the next leader.
//! Only spans of time are sent, so the skew of a clock does not matter. Its drift does: the margin covers
//! a leader that is slow by `margin` while the others are fast by as much.

use super::state::{Leader, Replica, Role};
use crate::base::{Duration, Mutation, VirtualTime, invariant, mutated};
use crate::leader::context::{Context, Host};
use crate::leader::message::Lease;
use crate::partition::News;

const MILLION: u64 = 1_000_000;

impl Leader {
    /// Returns the end of its lease, by its own clock.
    pub fn lease_end(&self, host: &Host) -> VirtualTime {
        // Leases from before the last change of their length do not count, because a follower that
        // restarts assumes that it has granted one of the present length.
        let counts = |lease: &Lease| {
            lease.since >= host.leases_since || mutated(Mutation::LeaseOutlivesSetting)
        };
        self.reached(|it| {
            if counts(&it.lease) { it.lease.since + it.lease.length } else { VirtualTime::ZERO }
        })
    }
}

impl Replica {
    /// Whether it leads, and has a lease or needs none.
    pub(super) fn has_lease(&self, cx: &Context<'_>) -> bool {
        let (Role::Leader(leader), modes) = (&self.memory.role, &cx.settings.modes) else {
            return false;
        };
        !modes.lease.is_on()
            || cx.time.steady < leader.lease_end(cx.host)
            || mutated(Mutation::LeaseNeverEnds)
    }

    /// Returns the request for a lease that begins now, and grants it itself.
    pub(super) fn ask_for_lease(&mut self, cx: &Context<'_>) -> Lease {
        let length = cx.settings.modes.lease.span();
        let lease = Lease { since: cx.time.steady, length };
        self.grant(length, cx);
        if let Role::Leader(leader) = &mut self.memory.role {
            leader.last_sent = Some(cx.now());
            leader.progress(self.seat).into_iter().for_each(|own| own.lease = lease);
        }
        lease
    }

    pub(super) fn grant(&mut self, length: Duration, cx: &Context<'_>) {
        let drift =
            if mutated(Mutation::NoMargin) { 0 } else { cx.settings.modes.max_drift().into() };
        let span = Duration(length.0.saturating_mul(MILLION + drift).div_ceil(MILLION - drift));
        self.memory.granted_until = self.memory.granted_until.max(cx.time.steady + span);
    }

    /// Assumes that it has just granted a lease: before a crash, or as a part of a larger partition.
    pub(super) fn assume_lease(&mut self, cx: &Context<'_>) {
        self.grant(cx.settings.modes.lease.span(), cx);
    }

    /// Sets the next tick: for a heartbeat, or for the end of the old lease.
    pub(super) fn set_leader_tick(&mut self, cx: &Context<'_>) {
        let Role::Leader(leader) = &self.memory.role else { return };
        let heartbeat = cx.heartbeats(1);
        let pause = match leader.old_lease_ends.since(cx.time.steady) {
            Duration(0) => heartbeat,
            // Its clock may stand still.
            rest => rest.clamp(Duration(heartbeat.0 / 16), heartbeat),
        };
        self.memory.tick = Some(cx.now() + pause);
    }

    /// Begins once the first entry of its term is committed, which waits for the old lease.
    pub(super) fn begin_to_serve(&mut self, cx: &mut Context<'_>) {
        if let Role::Leader(leader) = &mut self.memory.role
            && !leader.is_serving
            && self.applied.index >= leader.reshaped_at
        {
            invariant!(
                cx.time.steady >= leader.old_lease_ends,
                "{} serves in an old lease",
                self.id
            );
            leader.is_serving = true;
            cx.note(self.id, News::Serves { term: self.term });
        }
    }
}
