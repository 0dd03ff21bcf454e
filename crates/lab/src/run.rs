//! Carries out plans.

use crate::leaders::LeaderRun;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::bank::BankRun;
use super::check::{Checker, why_not_at_rest};
use super::ending::{End, Purpose, catch_panic, check_snapshot, healing, lost_by, violation};
use super::{Coverage, Invariant, Plan, PlannedRequest, SentContext, Step, Violation};
use ringscope_engine::base::{ClientId, Duration, EventSeq, VirtualTime};
use ringscope_engine::causality::{Context, HybridTime, Stamp};
use ringscope_engine::data::Resolution;
use ringscope_engine::protocol::{
    Answer, Capability, Freshness, Interval, MESSAGE_LIFETIME, Modes,
};
use ringscope_engine::sim::{Command, Event, EventKind, World};

/// The interval of background work while a run waits for something that takes many seconds.
const SLOW_INTERVAL: Duration = Duration::from_ms(2_000);

/// The result of a plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    pub verdict: Result<(), Violation>,
    pub coverage: Coverage,
    /// A digest of all responses. It is the same for each run of a plan.
    pub answers: u64,
    /// The virtual time that the run took.
    pub took: VirtualTime,
}

/// Carries out a plan and checks it.
///
/// A panic of the engine is reported as a violation, if the build can catch panics (one that aborts
/// cannot).
pub fn run(plan: &Plan) -> Outcome {
    let End { mut verdict, coverage, answers, world } = run_to_end(plan, Purpose::Check);
    if plan.is_repeated && verdict.is_ok() {
        verdict = repeat(plan, answers);
    }
    Outcome { verdict, coverage, answers, took: world.now() }
}

/// Runs the plan twice more, with a full trace. Nothing may differ.
fn repeat(plan: &Plan, answers: u64) -> Result<(), Violation> {
    let mut digests = Vec::new();
    for _ in 0..2 {
        let end = run_to_end(plan, Purpose::Repeat { checks_snapshot: digests.is_empty() });
        end.verdict?;
        digests.push((end.world.trace().digest(), end.world.state_digest()));
        let difference = match () {
            () if end.answers != answers => "the responses differ from the first run",
            () if digests[0] != digests[digests.len() - 1] => {
                "the digests differ from the first run"
            }
            () => continue,
        };
        return Err(violation(&end.world, Invariant::TraceRepeats, difference));
    }
    Ok(())
}

/// Returns the world after a plan, or at the first violation, with a full trace. None if the engine
/// panicked.
pub(super) fn traced(plan: &Plan) -> Option<World> {
    let end = run_to_end(plan, Purpose::Show);
    let has_panicked =
        matches!(&end.verdict, Err(violation) if violation.invariant == Invariant::NoPanic);
    (!has_panicked).then_some(end.world)
}

/// Carries out a plan.
fn run_to_end(plan: &Plan, purpose: Purpose) -> End {
    if plan.has_transfers {
        return BankRun::new(plan, purpose).run_to_end();
    }
    if plan.config.modes.has(Capability::Log) {
        return LeaderRun::new(plan, purpose).run_to_end();
    }
    let mut run = Run::new(plan, purpose);
    let verdict = catch_panic(&mut run, Run::carry_out, |run| &run.world);
    let Run { checker, world, .. } = run;
    End { verdict, coverage: checker.coverage, answers: checker.answers, world }
}

pub(super) struct Run<'a> {
    pub(super) plan: &'a Plan,
    purpose: Purpose,
    pub(super) world: World,
    pub(super) checker: Checker,
    /// The contexts of each client's last two reads of an item, newest first.
    contexts: BTreeMap<(ClientId, u8), [Arc<Context>; 2]>,
    /// The version in the last response that each client got about an item.
    last_returned: BTreeMap<(ClientId, u8), Stamp>,
    /// The client and the item of each request, by request number.
    requests: Vec<(ClientId, u8)>,
    next_event: EventSeq,
    events: Vec<Event>,
    /// The times of scheduled commands.
    scheduled: BTreeSet<VirtualTime>,
}

impl<'a> Run<'a> {
    fn new(plan: &'a Plan, purpose: Purpose) -> Self {
        Self {
            plan,
            purpose,
            world: purpose.world(plan),
            checker: Checker::new(plan),
            contexts: BTreeMap::new(),
            last_returned: BTreeMap::new(),
            requests: Vec::new(),
            next_event: EventSeq::default(),
            events: Vec::new(),
            scheduled: BTreeSet::new(),
        }
    }

    pub(super) fn fails(&self, invariant: Invariant, what: impl Into<String>) -> Violation {
        violation(&self.world, invariant, what)
    }

    fn carry_out(&mut self) -> Result<(), Violation> {
        self.give(Command::DefineTable(self.plan.schema()));
        let mut heal_at = self.plan.heal_at;
        for (at, step) in &self.plan.steps {
            self.advance_to(*at)?;
            match step {
                Step::Ask { client, key, planned, own_quorum } => {
                    self.ask(*client, *key, *planned, *own_quorum)
                }
                Step::Fault(command) => {
                    if let Command::Schedule { at, .. } = command {
                        heal_at = heal_at.max(*at);
                        self.scheduled.insert(*at);
                    }
                    self.begin_fault(command);
                    self.check_events()?;
                }
            }
        }
        self.advance_to(heal_at.max(self.world.now()))?;
        check_snapshot(&self.world, self.purpose)?;
        for command in healing(&self.world) {
            self.give(command);
        }
        if self.plan.expires {
            // Some items expire within seconds, and a delayed message may still bring an expired
            // one. Both must be over before the cluster can be at rest.
            let late = self.plan.longest_delay();
            self.advance_to(self.world.now() + Duration::from_ms(6_000) + late)?;
        } else if self.plan.restores_to.is_some() {
            // A delayed write must not arrive between the backup and the comparison with its table.
            self.advance_to(self.world.now() + self.plan.longest_delay())?;
        }
        self.settle()?;
        self.wait_for_collection()?;
        self.checker.check_rest(&self.world)?;
        self.check_restores()
    }

    /// Runs the world up to and including a time, and checks its events.
    ///
    /// Stops before each scheduled command: if that is a crash, the records left on the disk must
    /// be examined before they change.
    pub(super) fn advance_to(&mut self, at: VirtualTime) -> Result<(), Violation> {
        while let Some(due) = self.scheduled.first().copied().filter(|due| *due < at) {
            self.scheduled.remove(&due);
            self.world.run_until(due);
            self.check_events()?;
        }
        self.world.run_until(at);
        self.check_events()
    }

    fn check_events(&mut self) -> Result<(), Violation> {
        let buffer = std::mem::take(&mut self.events);
        let events = self.purpose.events(&mut self.world, &mut self.next_event, buffer);
        events.iter().try_for_each(|event| self.check_event(event))?;
        self.events = events;
        match self.checker.has_survivors {
            true => self.checker.find_survivors(&self.world),
            false => Ok(()),
        }
    }

    fn check_event(&mut self, event: &Event) -> Result<(), Violation> {
        if let EventKind::Answered { request, answer, .. } = &event.kind {
            let about = || self.requests[request.0 as usize];
            match answer {
                Answer::Siblings { context, .. } => {
                    let [last, older] = self.contexts.entry(about()).or_default();
                    *older = std::mem::replace(last, Arc::clone(context));
                }
                Answer::Written { stamp }
                | Answer::Changed { stamp, .. }
                | Answer::Read { stamp: Some(stamp), .. }
                | Answer::ConditionFailed { stamp: Some(stamp), .. } => {
                    self.last_returned.insert(about(), *stamp);
                }
                _ => {}
            }
        }
        self.checker.take(event)
    }

    /// Carries out a command if it is possible now. Returns whether it was.
    fn give(&mut self, command: Command) -> bool {
        let is_request = matches!(command, Command::Request(_));
        let is_given = self.world.apply(command).is_ok();
        self.checker.given += u64::from(is_given && !is_request);
        is_given
    }

    fn begin_fault(&mut self, command: &Command) {
        let most = usize::from(self.plan.losses);
        if lost_by(command).is_none_or(|node| self.checker.losses_with(node) <= most) {
            self.give(command.clone());
        }
    }

    pub(super) fn ask(
        &mut self,
        client: ClientId,
        key: u8,
        planned: PlannedRequest,
        own_quorum: Option<u8>,
    ) {
        let keeps_siblings = self.plan.resolution == Resolution::Siblings;
        let planned = match planned {
            // Tables with siblings refuse conditions, updates and pages.
            PlannedRequest::PutIf(_) | PlannedRequest::Count { .. } if keeps_siblings => {
                PlannedRequest::Put(SentContext::LastRead)
            }
            PlannedRequest::DeleteIf(_) if keeps_siblings => {
                PlannedRequest::Delete(SentContext::LastRead)
            }
            PlannedRequest::Page { .. } if keeps_siblings => PlannedRequest::Get,
            // Shrinking may have removed the step that switches point-in-time recovery on.
            PlannedRequest::Past { .. } if !self.keeps_past() => PlannedRequest::Get,
            planned => planned,
        };
        let (number, last) = (self.requests.len() as u64, self.last_returned.get(&(client, key)));
        let past = |share| Freshness::AsOf(HybridTime::end_of(self.instant(share).0));
        let mut request = self.plan.request((client, key, planned), number, last.copied(), past);
        if keeps_siblings && let PlannedRequest::Put(sent) | PlannedRequest::Delete(sent) = planned
        {
            request.context = Some(match (sent, self.contexts.get(&(client, key))) {
                (SentContext::LastRead, Some([last, _])) => Arc::clone(last),
                (SentContext::Older, Some([_, older])) => Arc::clone(older),
                _ => Arc::default(),
            });
        }
        match planned {
            PlannedRequest::Get => request.overrides.r = own_quorum,
            PlannedRequest::Put(_) | PlannedRequest::Delete(_) => request.overrides.w = own_quorum,
            _ => {}
        }
        self.requests.push((client, key));
        assert!(self.give(Command::Request(Arc::new(request))), "every request is possible");
    }

    /// Runs the world until it is at rest.
    fn settle(&mut self) -> Result<(), Violation> {
        let exchange = self.world.config().modes.anti_entropy.0.unwrap_or_default();
        let mut slice = exchange.max(self.plan.config.timeout);
        let end = self.world.now() + self.plan.patience() + Duration(40 * slice.0);
        let mut is_slower = false;
        loop {
            self.advance_to(self.world.now() + slice)?;
            let unrest = why_not_at_rest(&self.world);
            let only_lags = unrest.is_none();
            match unrest.or_else(|| self.checker.lag(&self.world)) {
                None => return Ok(()),
                // Index entries that are wrong after the loss of a disk are found slowly. Little
                // else happens until then, so background work and this check run less often.
                Some(_) if only_lags && !is_slower => {
                    (is_slower, slice) = (true, slice.max(SLOW_INTERVAL));
                    self.slow_down();
                }
                Some(why) if self.world.now() >= end => {
                    return Err(self.fails(Invariant::Convergence, why));
                }
                Some(_) => {}
            }
        }
    }

    fn slow_down(&mut self) {
        let (interval, modes) = (Interval(Some(SLOW_INTERVAL)), self.world.config().modes);
        self.give(Command::SetModes(Modes { gossip: interval, anti_entropy: interval, ..modes }));
    }

    /// Waits for tombstones to be collected, with less frequent background work in the meantime.
    fn wait_for_collection(&mut self) -> Result<(), Violation> {
        let modes = self.world.config().modes;
        let has_tombstones = self.world.node_statuses().iter().any(|status| status.tombstones > 0);
        if !self.plan.waits_for_collection || !modes.collection.is_on() || !has_tombstones {
            return Ok(());
        }
        self.slow_down();
        let round = self.plan.config.timeout + MESSAGE_LIFETIME;
        self.advance_to(self.world.now() + Duration(3 * round.0 + 8_000_000))?;
        self.settle()
    }
}
