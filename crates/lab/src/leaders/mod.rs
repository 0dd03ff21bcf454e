//! Runs of a cluster with leaders.
//!
//! The first replica that applies a write shows when it was committed. From these events the checker
//! builds the history of each item, and computes its contents itself. Every response has to fit that
//! history at a time between its request and itself, so the history is the proof of linearizability.
//!
//! | file | contents |
//! |---|---|
//! | `history` | the committed versions of each item, and the checks of writes |
//! | `reads` | the checks of gets, pages, streams and reads of the past |
//!
//! Plans keep clocks within `margin`, and lose no majority of a partition's disks. Nothing else is
//! exempt.

mod history;
mod reads;

use std::sync::Arc;

use ringscope_engine::base::{ClientId, Duration, EventSeq, VirtualTime};
use ringscope_engine::causality::HybridTime;
use ringscope_engine::protocol::Freshness;
use ringscope_engine::sim::{Command, World};

use self::history::History;
use crate::check::{index_lag, why_not_at_rest};
use crate::ending::{
    End, Purpose, catch_panic, check_snapshot, healing, lost_by, partitions_survive, violation,
};
use crate::plan::{Plan, Step};
use crate::request::{PlannedRequest, SentContext};
use crate::violation::{Invariant, Violation};

/// Attempts of a request after healing. Timeouts are so short that some fail without any fault.
const ATTEMPTS: u32 = 20;

pub(super) struct LeaderRun<'a> {
    plan: &'a Plan,
    purpose: Purpose,
    world: World,
    next_event: EventSeq,
    history: History,
}

impl<'a> LeaderRun<'a> {
    pub fn new(plan: &'a Plan, purpose: Purpose) -> Self {
        let world = purpose.world(plan);
        Self { plan, purpose, world, next_event: EventSeq(0), history: History::new(plan) }
    }

    pub fn run_to_end(mut self) -> End {
        let verdict = catch_panic(&mut self, Self::carry_out, |run| &run.world);
        End {
            verdict,
            coverage: self.history.coverage,
            answers: self.history.answers,
            world: self.world,
        }
    }

    fn carry_out(&mut self) -> Result<(), Violation> {
        self.give(Command::DefineTable(self.plan.schema()));
        self.give(Plan::recover());
        for (at, step) in &self.plan.steps {
            self.advance_to(*at)?;
            match step {
                Step::Ask { client, key, planned, .. } => self.ask(*client, *key, *planned),
                Step::Fault(command) => self.give(command.clone()),
            }
        }
        self.advance_to(self.plan.heal_at)?;
        check_snapshot(&self.world, self.purpose)?;
        healing(&self.world).into_iter().for_each(|command| self.give(command));
        // Items expire within seconds, and tombstones are collected within a minute.
        let rest = Duration::from_ms(if self.plan.waits_for_collection { 60_000 } else { 7_000 });
        self.advance_to(self.world.now() + self.plan.longest_delay() + rest)?;
        self.settle()?;
        self.history.check_rest(&self.world)?;
        if let Some(why) = index_lag(&self.world) {
            return Err(violation(&self.world, Invariant::IndexEqualsTable, why));
        }
        for key in 0..Plan::KEYS {
            self.insist(key, PlannedRequest::GetConsistent)?;
            self.insist(key, PlannedRequest::Put(SentContext::Nothing))?;
        }
        self.insist(0, PlannedRequest::Past { share: 1 })?;
        self.history.check_reads_of_past()
    }

    /// Carries out a command, if it is possible now and leaves each partition a majority.
    fn give(&mut self, command: Command) {
        if lost_by(&command).is_none_or(|node| partitions_survive(&self.world, node)) {
            let _ = self.world.apply(command);
        }
    }

    fn advance_to(&mut self, at: VirtualTime) -> Result<(), Violation> {
        self.world.run_until(at);
        let events = self.purpose.events(&mut self.world, &mut self.next_event, Vec::new());
        events.iter().try_for_each(|event| self.history.take(event))
    }

    fn ask(&mut self, client: ClientId, key: u8, planned: PlannedRequest) {
        // Every other read of the past reads the changes since then.
        let past = |share: u16| {
            let settled = self.world.settled().0;
            let at = HybridTime::end_of(settled * u64::from(share) / 1_000);
            match share % 2 {
                0 => Freshness::AsOf(at),
                _ => Freshness::Between(at, HybridTime::end_of(settled)),
            }
        };
        let number = self.history.request_count();
        let last = self.history.last_returned(client, &self.plan.key(key));
        let request = self.plan.request((client, key, planned), number, last, past);
        self.world.apply(Command::Request(Arc::new(request))).expect("every request is possible");
    }

    /// Demands that a request succeeds, after all faults have ended.
    fn insist(&mut self, key: u8, planned: PlannedRequest) -> Result<(), Violation> {
        for _ in 0..ATTEMPTS {
            self.ask(ClientId(0), key, planned);
            while self.world.outstanding_count() > 0 && self.world.step() {}
            self.advance_to(self.world.now())?;
            if !self.history.has_last_failed {
                return Ok(());
            }
            self.advance_to(self.world.now() + Duration::from_ms(1_000))?;
        }
        Err(violation(
            &self.world,
            Invariant::Convergence,
            format!("{planned:?} of {} fails after healing", Plan::name(key)),
        ))
    }

    fn settle(&mut self) -> Result<(), Violation> {
        let end = self.world.now() + self.plan.patience();
        while let Some(why) = why_not_at_rest(&self.world) {
            if self.world.now() >= end {
                return Err(violation(&self.world, Invariant::Convergence, why));
            }
            self.advance_to(self.world.now() + Duration::from_ms(2_000))?;
        }
        Ok(())
    }
}
