//! The commands of a run, in little memory.
//!
//! Almost all commands of a long run are requests, and a request is one pointer, which the events
//! share. The largest command, a table's definition, takes 240 bytes. A plain list of steps would
//! take as much for every request, so here all other commands have a box of their own:
//!
//! ```text
//!   RunStep                              in the log: 48 bytes
//!   at · after · happenings · Request    at · after · happenings ──▶ the request
//!   at · after · happenings · Crash B    at · after · happenings ──▶ the command
//! ```

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::base::{EventSeq, VirtualTime, insert_tightly};
use crate::protocol::ClientRequest;
use crate::sim::Command;

/// A command of a run, with its time and its place among the events.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunStep {
    pub at: VirtualTime,
    /// Number of events in the trace before the command.
    pub after: EventSeq,
    /// Number of steps since the run's origin ([`World::step`](crate::sim::World::step)). Not every step
    /// leaves an event.
    pub happenings: u64,
    /// Whether more steps were due at the same time.
    pub mid_instant: bool,
    pub command: Command,
}

/// The commands of a run, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RunLog(Vec<LoggedStep>);

/// A [`RunStep`] in the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoggedStep {
    pub at: VirtualTime,
    pub after: EventSeq,
    pub happenings: u64,
    mid_instant: bool,
    command: LoggedCommand,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum LoggedCommand {
    Request(Arc<ClientRequest>),
    Other(Box<Command>),
}

impl From<RunStep> for LoggedStep {
    fn from(step: RunStep) -> Self {
        let RunStep { at, after, happenings, mid_instant, command } = step;
        let command = match command {
            Command::Request(client_request) => LoggedCommand::Request(client_request),
            other => LoggedCommand::Other(Box::new(other)),
        };
        Self { at, after, happenings, mid_instant, command }
    }
}

impl LoggedStep {
    pub fn command(&self) -> Command {
        match &self.command {
            LoggedCommand::Request(client_request) => Command::Request(Arc::clone(client_request)),
            LoggedCommand::Other(command) => Command::clone(command),
        }
    }

    pub fn is_request(&self) -> bool {
        match &self.command {
            LoggedCommand::Request(_) => true,
            LoggedCommand::Other(command) => command.request().is_some(),
        }
    }

    pub fn defines_table(&self) -> bool {
        match &self.command {
            LoggedCommand::Request(_) => false,
            LoggedCommand::Other(command) => matches!(**command, Command::DefineTable(_)),
        }
    }

    fn step(&self) -> RunStep {
        let Self { at, after, happenings, mid_instant, .. } = *self;
        RunStep { at, after, happenings, mid_instant, command: self.command() }
    }
}

impl RunLog {
    pub const fn new() -> Self {
        Self(Vec::new())
    }

    /// Returns the number of commands.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn push(&mut self, step: RunStep) {
        let end = self.len();
        insert_tightly(&mut self.0, end, step.into());
    }

    /// Returns the step with this number, counted from 0.
    pub fn get(&self, number: usize) -> Option<RunStep> {
        self.0.get(number).map(LoggedStep::step)
    }

    pub fn first(&self) -> Option<RunStep> {
        self.get(0)
    }

    pub fn last(&self) -> Option<RunStep> {
        self.0.last().map(LoggedStep::step)
    }

    /// Returns all steps, oldest first.
    pub fn iter(&self) -> Steps<'_> {
        self.since(0)
    }

    /// Returns the steps from number `from` on; none if there are not as many.
    pub fn since(&self, from: usize) -> Steps<'_> {
        let steps = self.0.get(from..).unwrap_or_default().iter();
        steps.map(LoggedStep::step as fn(&LoggedStep) -> RunStep)
    }

    /// Returns the first `count` steps as a log of their own.
    ///
    /// # Panics
    /// If there are not as many.
    pub(crate) fn up_to(&self, count: usize) -> Self {
        Self(self.0[..count].to_vec())
    }

    /// Returns the steps as they are stored, for callers that need no command or only a few.
    pub fn logged(&self) -> &[LoggedStep] {
        &self.0
    }
}

/// The steps of a [`RunLog`].
pub type Steps<'a> =
    std::iter::Map<std::slice::Iter<'a, LoggedStep>, fn(&'a LoggedStep) -> RunStep>;

impl<'a> IntoIterator for &'a RunLog {
    type Item = RunStep;
    type IntoIter = Steps<'a>;

    fn into_iter(self) -> Steps<'a> {
        self.iter()
    }
}

impl Extend<RunStep> for RunLog {
    fn extend<I: IntoIterator<Item = RunStep>>(&mut self, steps: I) {
        steps.into_iter().for_each(|step| self.push(step));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{ClientId, NodeId};
    use crate::data::{Key, KeyAttribute, KeyKind, Resolution, TableName, TableSchema};
    use crate::protocol::Action;
    use crate::storage::ItemKey;

    fn commands() -> [Command; 3] {
        let table = TableName::new("T").expect("a name");
        let key = KeyAttribute::new("id", KeyKind::S);
        let schema = TableSchema::new(table.clone(), key, None, Resolution::default());
        let key = ItemKey::new(table, Key::from_text("k").expect("a key"));
        [
            Command::DefineTable(schema),
            Command::plain_request(ClientId(0), key, Action::Get),
            Command::Crash(NodeId(1)),
        ]
    }

    #[test]
    fn steps_come_back_as_they_were_logged() {
        let step = |(number, command)| RunStep {
            at: VirtualTime(number * 10),
            after: EventSeq(number * 3),
            happenings: number,
            mid_instant: number == 1,
            command,
        };
        let steps: Vec<RunStep> = (0..).zip(commands()).map(step).collect();
        let mut log = RunLog::new();
        log.extend(steps.clone());
        assert!(log.iter().eq(steps.clone()));
        assert_eq!((log.first(), log.get(1)), (Some(steps[0].clone()), Some(steps[1].clone())));
        assert_eq!((log.last(), log.get(3)), (Some(steps[2].clone()), None));
        assert!(log.since(2).eq([steps[2].clone()]) && log.since(4).next().is_none());
        assert_eq!(log.up_to(2).iter().len(), 2);
        let kinds = log.logged().iter().map(|step| (step.defines_table(), step.is_request()));
        assert!(kinds.eq([(true, false), (false, true), (false, false)]));
    }

    #[test]
    fn a_request_takes_little_memory() {
        assert!(size_of::<LoggedStep>() <= 48);
    }
}
