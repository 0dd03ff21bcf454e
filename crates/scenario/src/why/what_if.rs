//! What if: the changes of a run that are worth a replay.

use std::sync::Arc;

use super::cause::Cause;
use super::course::Course;
use super::finding::Finding;
use super::inquiry::{Change, Inquiry};
use super::phrase::{Phrase, add_new, phrase};
use super::replay::{Goal, MOST_STEPS, OtherWrite, Replay};
use crate::account::Instant;
use ringscope_engine::base::{Duration, RequestId, Result};
use ringscope_engine::global::RegionFault;
use ringscope_engine::protocol::{Action, ClientRequest, Freshness, Modes};
use ringscope_engine::sim::{Command, GivenCommand, LinkFault, Skew};
use ringscope_engine::travel::{Branch, History, Rerun};

/// The most rows, and the most of them that leave a fault out while a setting could be tried.
const ROWS: usize = 3;
const FAULT_ROWS: usize = 2;

/// One row: a change, and the commands that follow from it.
#[derive(Clone, Debug, PartialEq)]
pub struct WhatIf {
    pub title: Phrase,
    /// Whether it is shown only if none of the rows before it is a cure.
    pub is_last_resort: bool,
    rerun: Rerun,
    goal: Goal,
}

impl Inquiry<'_, '_> {
    /// Returns the rows for a request.
    pub fn what_ifs(&self, branch: &Branch, course: &Course, finding: Finding) -> Vec<WhatIf> {
        let Some(command) = command_at(branch, course.began) else { return Vec::new() };
        let write = self.write.as_ref().map(|it| OtherWrite {
            command: command_at(branch, it.began),
            request: it.request,
            answer: it.answer.map(|(answer, _)| answer.clone()),
        });
        let goal = Goal { finding, took: course.took(), command, write };
        let has_ended = self
            .write
            .as_ref()
            .is_some_and(|it| it.answer.is_some_and(|(_, ended)| ended < course.began));
        let rows = Rows { branch, course, goal, has_ended };
        let mut changed: Vec<WhatIf> =
            self.ideas.iter().filter_map(|it| self.with(&rows, it)).collect();
        changed.dedup();
        let faults = rows.faults(&self.blamed());
        let singly = faults.iter().filter_map(|it| rows.without(it.title.clone(), &it.commands));
        let singly = singly.take(if changed.is_empty() { ROWS } else { FAULT_ROWS });
        let all = Vec::from_iter(faults.iter().flat_map(|it| it.commands.iter().copied()));
        let together = rows.without(phrase!("None of these faults had happened"), &all);
        let together =
            together.filter(|_| faults.len() > 1).map(|it| WhatIf { is_last_resort: true, ..it });
        singly.chain(changed).take(ROWS).chain(together).collect()
    }

    fn with(&self, rows: &Rows, change: &Change) -> Option<WhatIf> {
        let (name, value) = match *change {
            Change::Quorums { r, w } => return rows.with_quorums(r, w),
            Change::Consistent => return rows.with_consistency(),
            Change::Mode(name, value) => (name, value),
        };
        // A mode has to hold for each request of the explanation.
        let starts = self.requests.iter().filter_map(|it| Some(self.past.course(*it)?.began));
        let earliest = starts.fold(rows.course.began, Instant::min);
        let (first, modes) =
            (command_at(rows.branch, earliest)?, self.past.config_at(earliest).modes);
        let set = |mut modes: Modes| modes.set(name, value).ok().map(|_| Command::SetModes(modes));
        set(modes)
            .filter(|it| *it != Command::SetModes(modes) && self.past.world.check(it).is_ok())?;
        let title = match (name, value) {
            ("quorum", "strict") => phrase!("The quorum were strict"),
            ("quorum", _) => phrase!("The quorum were sloppy"),
            ("handoff", _) => phrase!("Hinted handoff were on"),
            ("lease", _) => phrase!("Leaders had leases"),
            ("grace", _) => phrase!("Tombstones waited for every replica"),
            (_, "hlc") => phrase!("Timestamps came from hybrid clocks"),
            _ => phrase!("Timestamps came from a quorum"),
        };
        rows.row(title, first, &|at, it| match it {
            Command::SetModes(modes) => set(modes).into_iter().collect(),
            it => set(modes).filter(|_| at == first).into_iter().chain([it]).collect(),
        })
    }

    /// Returns each command that a step blames, once.
    fn blamed(&self) -> Vec<&GivenCommand> {
        let mut all = Vec::new();
        for cause in self.steps.iter().flat_map(|it| &it.causes) {
            if let Cause::Command(it) = cause {
                add_new(&mut all, &**it);
            }
        }
        all
    }
}

/// The commands that one row leaves out, by their numbers.
struct Omission {
    title: Phrase,
    commands: Vec<usize>,
}

/// Makes the rows for one request.
struct Rows<'a> {
    branch: &'a Branch,
    course: &'a Course<'a>,
    goal: Goal,
    /// Whether the write that its result is about had ended when it began.
    has_ended: bool,
}

impl Rows<'_> {
    fn write(&self) -> Option<usize> {
        self.goal.write.as_ref()?.command
    }

    /// `change` returns the commands in the place of each one from number `first` on.
    fn row(
        &self,
        title: Phrase,
        first: usize,
        change: &dyn Fn(usize, Command) -> Vec<Command>,
    ) -> Option<WhatIf> {
        let command = self.goal.command;
        let rerun = Rerun::new(
            self.branch,
            [first.min(command), command],
            self.course.ended.event,
            change,
        )?;
        let rerun = rerun.after(self.write().filter(|_| self.has_ended));
        Some(WhatIf { title, is_last_resort: false, rerun, goal: self.goal.clone() })
    }

    /// Commands with the same title, such as two settings of one clock, are left out together.
    fn faults(&self, faults: &[&GivenCommand]) -> Vec<Omission> {
        let mut groups: Vec<Omission> = Vec::new();
        for (number, title) in
            faults.iter().filter_map(|it| number_of(self.branch, it).zip(undone(&it.command)))
        {
            match groups.iter_mut().find(|it| it.title == title) {
                Some(group) => group.commands.push(number),
                None => groups.push(Omission { title, commands: vec![number] }),
            }
        }
        groups
    }

    fn without(&self, title: Phrase, numbers: &[usize]) -> Option<WhatIf> {
        self.row(title, *numbers.iter().min()?, &|at, it| match numbers.contains(&at) {
            true => ending(&it).into_iter().collect(),
            false => vec![it],
        })
    }

    fn with_quorums(&self, r: Option<u8>, w: Option<u8>) -> Option<WhatIf> {
        let command = self.goal.command;
        let writer = if self.goal.write.is_some() { self.write() } else { Some(command) };
        let writer = writer.filter(|_| w.is_some());
        let title = match (r, w) {
            (Some(r), Some(w)) => writer.map(|_| phrase!("R = {r} and W = {w}", r, w))?,
            (Some(r), None) => phrase!("R = {r}", r),
            (None, w) => writer.and(w).map(|w| phrase!("W = {w}", w))?,
        };
        self.row(title, writer.unwrap_or(command), &|at, it| {
            vec![with_request(it, |it| {
                if at == command && r.is_some() {
                    (it.overrides.r, it.overrides.n) = (r, None);
                } else if Some(at) == writer {
                    it.overrides.w = w;
                }
            })]
        })
    }

    fn with_consistency(&self) -> Option<WhatIf> {
        let (command, sent) = (self.goal.command, self.course.sent);
        let is_possible = match &sent.action {
            Action::Get => sent.overrides.r.is_none(),
            Action::Page(page) => page.freshness == Freshness::Eventual && page.search().is_none(),
            _ => false,
        };
        is_possible.then_some(())?;
        // The page of the command is changed: that of the event has the table's name in its region.
        let make_consistent = |request: &mut ClientRequest| match &mut request.action {
            Action::Page(page) => Arc::make_mut(page).freshness = Freshness::Consistent,
            action => *action = Action::GetConsistent,
        };
        self.row(phrase!("The read were strongly consistent"), command, &|at, it| match at
            == command
        {
            true => vec![with_request(it, make_consistent)],
            false => vec![it],
        })
    }
}

/// Returns the number of the command that caused the event of an instant. A workload's request has none.
fn command_at(branch: &Branch, instant: Instant) -> Option<usize> {
    branch.run().logged().binary_search_by_key(&instant.event, |it| it.after).ok()
}

/// Returns the number of a command, or of the one that has scheduled it.
fn number_of(branch: &Branch, fault: &GivenCommand) -> Option<usize> {
    let (event, steps) = (fault.event?, branch.run().logged().iter().enumerate());
    let mut earlier = steps.filter(|(_, step)| !step.is_request() && step.after <= event);
    let found = earlier.rfind(|(_, step)| match step.command() {
        Command::Schedule { at, command } => (at, &*command) == (fault.at, &fault.command),
        command => step.after == event && command == fault.command,
    });
    found.map(|(number, _)| number)
}

/// Returns the command that stands for a fault which is left out: one that ends the fault which it
/// would have replaced. The command that ends the fault itself is refused then.
fn ending(fault: &Command) -> Option<Command> {
    match *fault {
        Command::Slow { node, .. } => Some(Command::Slow { node, by: Duration(0) }),
        Command::SetLink { between, oneway, .. } => {
            Some(Command::SetLink { between, fault: LinkFault::default(), oneway })
        }
        Command::SetClock { node, .. } => {
            Some(Command::SetClock { node, skew: Some(Skew(0)), drift_ppm: Some(0) })
        }
        _ => None,
    }
}

/// Returns the title of the row without a command, if that is a fault.
fn undone(command: &Command) -> Option<Phrase> {
    Some(match command {
        Command::Crash(node) => phrase!("{node} had not crashed", node = *node),
        Command::Wipe(node) => phrase!("{node} had kept its disk", node = *node),
        Command::Pause(node) => phrase!("{node} had not been paused", node = *node),
        Command::Slow { node, .. } => phrase!("{node} had not been slow", node = *node),
        Command::SetClock { node, .. } => {
            phrase!("The clock of {node} had been right", node = *node)
        }
        Command::Split(split)
            if split.nodes.len() == 1 && split.from.is_empty() && !split.oneway =>
        {
            phrase!("{node} had not been isolated", node = split.nodes[0])
        }
        Command::Split(split) => {
            phrase!("The partition of {side} had not happened", side = split.nodes.clone())
        }
        Command::SetLink { between: Some((one, other)), .. } => {
            phrase!("The link between {one} and {other} had been sound", one = *one, other = *other)
        }
        Command::SetLink { .. } => phrase!("All links had been sound"),
        Command::Drop(_) => phrase!("The message had not been dropped"),
        Command::Delay { .. } => phrase!("The message had not been delayed"),
        Command::SetRegionFault(region, RegionFault::Isolated | RegionFault::Lag(_)) => {
            phrase!("The region {region} had had no fault", region = region.to_string())
        }
        Command::Fail(_) | Command::Stale(..) => phrase!("There had been no such rule"),
        Command::StartWorkload(_) | Command::StartRetrying(..) => {
            phrase!("There had been no traffic")
        }
        _ => return None,
    })
}

fn with_request(mut command: Command, change: impl FnOnce(&mut ClientRequest)) -> Command {
    if let Command::Request(request) | Command::RequestVia(_, request) = &mut command {
        change(Arc::make_mut(request));
    }
    command
}

impl WhatIf {
    /// Begins the replays of this row. `None` if the history no longer has its branch open.
    pub fn replay(&self, history: &History) -> Option<Replay> {
        let start = history.world_before_command(self.rerun.first())?;
        Some(Replay::new(start, self.rerun.clone(), self.goal.clone()))
    }

    /// Continues a history with this row as a new branch. Returns the request that takes the place of the
    /// explained one.
    ///
    /// # Errors
    /// If the branch is not the one that was explained.
    pub fn open(&self, history: &mut History) -> Result<Option<RequestId>> {
        let mut rerun = self.rerun.clone();
        history.branch_before(rerun.first())?;
        rerun.advance(history, MOST_STEPS);
        Ok(rerun.request_of(self.goal.command))
    }
}
