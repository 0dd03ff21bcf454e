//! Virtual time: what is due when, and what the clocks of nodes and the calendar show.

mod clock;
mod date;
mod queue;
mod step;
mod suspension;

pub use clock::{Clock, Skew};
pub use date::Calendar;
pub(super) use queue::EventQueue;
pub(super) use step::ScheduledStep;

use super::{Command, Running};
use crate::base::{NodeId, VirtualTime, WorkloadId, earliest};
use crate::global::Wake;
use crate::protocol::{Address, MESSAGE_LIFETIME};

/// All that will happen without a further command.
#[derive(Clone, Debug, Default)]
pub(super) struct Agenda {
    queue: EventQueue<ScheduledStep>,
    /// Number of steps in the queue that are not background work.
    foreground: usize,
    /// The workloads in the queue, and when they end.
    pub workloads: Vec<(WorkloadId, Option<VirtualTime>)>,
    /// Alarms for the deadlines of nodes and clients.
    pub alarms: Alarms,
    /// Alarms for the background work of nodes.
    pub timers: Alarms,
    /// When background work continues, if it is suspended. The queue has a step for that.
    pub suspended_until: Option<VirtualTime>,
}

/// The next thing to do.
pub(super) enum Due {
    /// [`Agenda::take_step`] returns it. A step is large, and wrapping it here would copy it.
    Step,
    Alarm(Address),
    Timer(Address),
}

impl Agenda {
    /// Continues with the steps of a snapshot.
    pub fn resume(
        steps: Vec<(VirtualTime, ScheduledStep)>,
        alarms: Alarms,
        timers: Alarms,
    ) -> Self {
        let mut agenda = Self { alarms, timers, ..Self::default() };
        for (at, step) in steps {
            if let ScheduledStep::WorkloadDue(running) = &step {
                agenda.workloads.push((running.id, running.ends()));
            } else if step.ends_suspension() {
                agenda.suspended_until.get_or_insert(at);
            }
            agenda.schedule(at, step);
        }
        agenda
    }

    pub fn queue(&self) -> &EventQueue<ScheduledStep> {
        &self.queue
    }

    /// Returns the scheduled steps, in no particular order.
    pub fn steps(&self) -> impl Iterator<Item = &ScheduledStep> {
        self.queue.iter().map(|(_, step)| step)
    }

    /// Returns what is due at `next`, the time of [`Agenda::next_at`], and removes it if it is an alarm
    /// or a timer. Scheduled steps come before alarms, and these before timers. `None` if a retry or a
    /// timer has to wait for the end of a suspension.
    #[inline]
    pub fn take_due(&mut self, next: VirtualTime) -> Option<Due> {
        if self.queue.next_at() == Some(next) {
            let is_retry = |_: &_| self.queue.peek().is_some_and(|(_, step)| step.is_retry());
            let Some(until) = self.suspended_until.filter(is_retry) else { return Some(Due::Step) };
            let step = self.take_step();
            self.schedule(until, step);
            return None;
        }
        if self.alarms.next_at() == Some(next) {
            return self.alarms.pop().map(|(_, who)| Due::Alarm(who));
        }
        let (_, who) = self.timers.pop()?;
        let Some(until) = self.suspended_until else { return Some(Due::Timer(who)) };
        self.timers.set(who, Some(until));
        None
    }

    /// Removes the step that is due. It is read while still in the queue, which saves a copy.
    #[inline]
    pub fn take_step(&mut self) -> ScheduledStep {
        let (_, step) = self.queue.peek().expect("a step is due");
        self.foreground -= usize::from(!step.is_background());
        self.queue.pop().expect("a step is due").1
    }

    /// Removes a step before it is due.
    pub fn take_out(
        &mut self,
        is_it: impl Fn(&ScheduledStep) -> bool,
    ) -> Option<(VirtualTime, ScheduledStep)> {
        let (at, step) = self.queue.take_out(is_it)?;
        self.foreground -= usize::from(!step.is_background());
        Some((at, step))
    }

    /// Clears the alarm and the timer of a node whose process has ended.
    pub fn forget(&mut self, node: NodeId) {
        self.alarms.set(Address::Node(node), None);
        self.timers.set(Address::Node(node), None);
    }

    /// Whether only background work is left.
    pub fn is_idle(&self) -> bool {
        self.foreground == 0 && self.alarms.next_at().is_none()
    }

    pub fn workloads(&self) -> Vec<&Running> {
        if self.workloads.is_empty() {
            return Vec::new();
        }
        let all = self.steps().filter_map(|happening| match happening {
            ScheduledStep::WorkloadDue(running) => Some(&**running),
            _ => None,
        });
        let mut all: Vec<&Running> = all.collect();
        all.sort_by_key(|it| it.id);
        all
    }

    pub fn scheduled(&self) -> Vec<(VirtualTime, &Command)> {
        let due = self.queue.to_sorted().into_iter();
        due.filter_map(|(at, happening)| match happening {
            ScheduledStep::Scheduled(command) => Some((at, &**command)),
            _ => None,
        })
        .collect()
    }

    pub fn next_motion_at(&self) -> Option<VirtualTime> {
        let moves = |happening: &ScheduledStep| match happening {
            ScheduledStep::WorkloadDue(_) | ScheduledStep::FillDue(_) => true,
            // Nothing moves until these are due.
            ScheduledStep::Scheduled(_)
            | ScheduledStep::Continue(_)
            | ScheduledStep::GatewayResponse { .. }
            | ScheduledStep::ScanLedger { .. } => false,
            _ => !happening.is_background(),
        };
        match self.queue.peek()? {
            _ if !self.has_motion() => None,
            (at, happening) if moves(happening) => Some(at),
            _ => {
                let motions = self.queue.iter().filter(|(_, happening)| moves(happening));
                motions.map(|(at, _)| at).min()
            }
        }
    }

    pub fn next_at(&self) -> Option<VirtualTime> {
        earliest([self.queue.next_at(), self.alarms.next_at(), self.timers.next_at()])
    }

    pub fn schedule(&mut self, at: VirtualTime, happening: ScheduledStep) {
        self.foreground += usize::from(!happening.is_background());
        self.queue.push(at, happening);
    }

    /// Whether anything but background work is in progress, or a workload is running.
    pub fn has_motion(&self) -> bool {
        self.foreground > 0 || !self.workloads.is_empty()
    }

    /// Whether new transaction coordinators still have to scan a part of the ledger.
    pub fn awaits_ledger_scan(&self) -> bool {
        self.steps().any(|step| matches!(step, ScheduledStep::ScanLedger { .. }))
    }

    /// Whether a workload without an end is in progress.
    pub fn has_endless_workload(&self) -> bool {
        self.workloads.iter().any(|(_, ends)| ends.is_none())
    }

    pub fn free_workload(&self) -> Option<WorkloadId> {
        WorkloadId::all().find(|id| self.workloads.iter().all(|(taken, _)| taken != id))
    }

    /// Returns the time of the next scheduled command, or of the next write that arrives from a
    /// region with a long lag.
    pub fn next_due(&self, now: VirtualTime) -> Option<VirtualTime> {
        let soon = now + MESSAGE_LIFETIME;
        let is_due = |(at, happening): &(VirtualTime, &ScheduledStep)| match happening {
            ScheduledStep::Scheduled(_)
            | ScheduledStep::WorkloadDue(_)
            | ScheduledStep::FillDue(_)
            | ScheduledStep::RetryDue(_) => true,
            ScheduledStep::Replicate(Wake::Arrival(_)) => *at > soon,
            _ => false,
        };
        self.queue.iter().filter(is_due).map(|(at, _)| at).min()
    }
}

/// At most one alarm for each node and client. They are few, so one list is searched faster than
/// a second one is kept.
#[derive(Clone, Debug, Default)]
pub(super) struct Alarms {
    /// The latest first.
    queue: Vec<(VirtualTime, Address)>,
}

impl Alarms {
    /// Sets, replaces or removes the alarm of `who`.
    pub fn set(&mut self, who: Address, at: Option<VirtualTime>) {
        match self.queue.iter().rposition(|(_, other)| *other == who) {
            Some(place) if Some(self.queue[place].0) == at => return,
            Some(place) => drop(self.queue.remove(place)),
            None => {}
        }
        if let Some(at) = at {
            self.queue.insert(self.queue.partition_point(|it| *it > (at, who)), (at, who));
        }
    }

    pub fn get(&self, who: Address) -> Option<VirtualTime> {
        self.iter().find(|(_, other)| *other == who).map(|(at, _)| at)
    }

    pub fn next_at(&self) -> Option<VirtualTime> {
        self.queue.last().map(|(at, _)| *at)
    }

    /// Removes and returns the earliest alarm. At the same time, clients come before nodes, each by
    /// number.
    pub fn pop(&mut self) -> Option<(VirtualTime, Address)> {
        self.queue.pop()
    }

    /// Returns all alarms, earliest first.
    pub fn iter(&self) -> impl Iterator<Item = (VirtualTime, Address)> {
        self.queue.iter().rev().copied()
    }
}
