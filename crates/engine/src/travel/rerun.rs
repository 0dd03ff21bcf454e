//! A run that is repeated with other commands.
//!
//! A history places each command by a count of steps, which only fits the same run. After a change,
//! commands keep their virtual times instead. One that is refused now is skipped.

use super::{Branch, Timeline};
use crate::base::{EventSeq, RequestId, VirtualTime};
use crate::sim::Command;

#[derive(Clone, Debug, PartialEq)]
struct Planned {
    /// The number of the original command.
    number: usize,
    /// `None` if no step came between the command before and this one.
    at: Option<VirtualTime>,
    begins_line: bool,
    command: Command,
}

/// The changed commands of a run up to the response to one request, and the progress in them.
#[derive(Clone, Debug, PartialEq)]
pub struct Rerun {
    first: usize,
    /// The next one last.
    planned: Vec<Planned>,
    /// The number of that request's command.
    awaited: usize,
    /// The command of an earlier request, which has to end before that one begins.
    earlier: Option<usize>,
    /// The requests so far, each with the number of its original command.
    requests: Vec<(usize, RequestId)>,
}

impl Rerun {
    /// Plans the commands of a branch from number `first` up to the event `end`. `change` returns the
    /// commands that replace one. `None` if a command names a message, whose number would change.
    pub fn new(
        branch: &Branch,
        [first, awaited]: [usize; 2],
        end: EventSeq,
        change: &dyn Fn(usize, Command) -> Vec<Command>,
    ) -> Option<Self> {
        let (run, mut planned) = (branch.run(), Vec::new());
        let mut before = run.get(first).map(|step| (step.at, step.happenings))?;
        for (number, step) in (first..).zip(run.since(first).take_while(|it| it.after <= end)) {
            let place = (step.at, step.happenings);
            for command in change(number, step.command) {
                use Command::{Delay, Drop, Duplicate};
                if matches!(command, Drop(_) | Delay { .. } | Duplicate(_)) {
                    return None;
                }
                let at = (std::mem::replace(&mut before, place) != place).then_some(step.at);
                let begins_line = branch.lines.binary_search(&number).is_ok();
                planned.push(Planned { number, at, begins_line, command });
            }
        }
        planned.reverse();
        Some(Self { first, planned, awaited, earlier: None, requests: Vec::new() })
    }

    /// Lets the awaited request begin only after that of this command has ended, even if that takes longer now.
    pub fn after(self, earlier: Option<usize>) -> Self {
        Self { earlier, ..self }
    }

    /// The number of the command before which it begins.
    pub fn first(&self) -> usize {
        self.first
    }

    /// Returns the request that has taken the place of a command's request.
    pub fn request_of(&self, number: usize) -> Option<RequestId> {
        self.requests.iter().find(|it| it.0 == number).map(|it| it.1)
    }

    /// Takes at most so many steps. Returns whether the awaited request has ended, or was refused.
    pub fn advance(&mut self, timeline: &mut dyn Timeline, mut most: u64) -> bool {
        loop {
            let awaited = self.request_of(self.awaited);
            let is_open = match awaited {
                Some(request) => timeline.world().awaits(request),
                None => !self.planned.is_empty(),
            };
            if !is_open || most == 0 {
                return !is_open;
            }
            let next_step = timeline.next_at();
            let earlier = self.earlier.and_then(|it| self.request_of(it));
            let is_held = earlier.is_some_and(|it| timeline.world().awaits(it));
            let is_due = |it: &mut Planned| {
                !(is_held && it.number == self.awaited)
                    && it.at.zip(next_step).is_none_or(|(at, step)| at < step)
            };
            match self.planned.pop_if(is_due) {
                Some(Planned { number, at, begins_line, command }) => {
                    if let Some(at) = at.filter(|at| *at >= timeline.world().now()) {
                        timeline.run_until(at);
                    }
                    let request = timeline.carry_out(command, begins_line).ok().flatten();
                    self.requests.extend(request.map(|it| (number, it)));
                }
                None if timeline.step() => most -= 1,
                None => return true,
            }
        }
    }
}
