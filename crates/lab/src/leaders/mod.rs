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
use ringscope_engine::protocol::{
    Action, ClientRequest, Condition, Freshness, Guard, Overrides, Write,
};
use ringscope_engine::sim::{Command, World};

use self::history::History;
use crate::check::{index_lag, why_not_at_rest};
use crate::ending::{
    End, Purpose, catch_panic, check_snapshot, healing, lost_by, partitions_survive, violation,
};
use crate::plan::{Plan, Step};
use crate::request::{Expected, PlannedRequest, SentContext, TablePart};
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
        let world =
            World::with_trace(plan.config, purpose.mode()).expect("a plan's configuration works");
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
                Step::Ask { client, key, planned } => self.ask(*client, *key, *planned),
                Step::Fault(command) => self.give(command.clone()),
            }
        }
        self.advance_to(self.plan.heal_at)?;
        if self.purpose.checks_snapshot() {
            check_snapshot(&self.world)?;
        }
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
        self.world
            .trace()
            .since(self.next_event)
            .iter()
            .try_for_each(|it| self.history.take(it))?;
        self.next_event = self.world.trace().end();
        if self.purpose != Purpose::Show {
            self.world.take_events(Vec::new());
        }
        Ok(())
    }

    fn ask(&mut self, client: ClientId, number: u8, planned: PlannedRequest) {
        let (plan, key) = (self.plan, self.plan.key(number));
        let put = || Write::Put(plan.item(number, self.history.request_count()));
        let guard = |expected| {
            Some(Guard::Version(match (expected, self.history.last_returned(client, &key)) {
                (Expected::LastReturned, Some(stamp)) => Condition::VersionIs(stamp),
                _ => Condition::Absent,
            }))
        };
        let page = |part, freshness| Action::Page(Arc::new(plan.page(number, part, freshness)));
        let action = match planned {
            PlannedRequest::Get => Action::Get,
            PlannedRequest::GetConsistent => Action::GetConsistent,
            PlannedRequest::Put(_) => Action::Write(put(), None),
            PlannedRequest::Delete(_) => Action::Write(Write::Delete, None),
            PlannedRequest::PutIf(expected) => Action::Write(put(), guard(expected)),
            PlannedRequest::DeleteIf(expected) => Action::Write(Write::Delete, guard(expected)),
            PlannedRequest::Count { again } => plan.count(number, again),
            PlannedRequest::Page { part, consistent } => page(part, Freshness::of(consistent)),
            // Every other one reads the changes since then.
            PlannedRequest::Past { share } => {
                let settled = self.world.settled().0;
                let at = HybridTime::end_of(settled * u64::from(share) / 1_000);
                let stream = Freshness::Between(at, HybridTime::end_of(settled));
                page(
                    TablePart::All { limit: u32::MAX },
                    if share % 2 == 0 { Freshness::AsOf(at) } else { stream },
                )
            }
        };
        let key = match &action {
            Action::Page(page) => page.key().expect("a plan's pages make sense"),
            _ => key,
        };
        let request =
            ClientRequest { client, key, action, overrides: Overrides::default(), context: None };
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
