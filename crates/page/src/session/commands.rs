//! Commands of the scenario language: carries them out, and adds them to the command history.

use std::rc::Rc;

use super::PageSession;
use super::on_demand::{Code, LANGUAGE};
use super::selection::Selection;
use crate::text;
use ringscope_engine::base::{ClientId, Error, RequestId, Result};
use ringscope_engine::data::TableName;
use ringscope_engine::sim::{Command, World};
use ringscope_scenario::{self as scenario, Line, LineKind, Schedule, Scheduling};

/// The work that remains after a line has run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FollowUp {
    Done,
    /// The code for this command has not loaded: see [`super::on_demand`].
    CodeNotLoaded,
    /// Take a snapshot with this name.
    TakeSnapshot(String),
    /// Restore the snapshot with this name.
    RestoreSnapshot(String),
    /// Take snapshots on this schedule; none turns scheduled snapshots off.
    Schedule(Option<Schedule>),
    /// The command goes to the cluster that the session follows.
    Send(String),
}

/// The result of a line: what remains to be done, its output, and the request that it began.
pub type Done = (FollowUp, String, Option<RequestId>);

impl PageSession {
    /// Runs a typed command, and adds it to the command history with its result.
    ///
    /// # Errors
    /// If the command is invalid or cannot run now. Then only the command history changes.
    pub fn act(&mut self, text: &str) -> Result<FollowUp> {
        let (line, client) = self.parse(text)?;
        self.run_and_log(text, &line, client)
    }

    /// Parses a command. A mistake goes into the command history.
    pub(super) fn parse(&mut self, text: &str) -> Result<(Line, ClientId)> {
        // A typed command can be any line.
        Code::Language.install(LANGUAGE);
        scenario::parse(text).inspect_err(|error| self.transcript.refuse(text, error))
    }

    /// Runs a command that the page itself issues, as [`PageSession::act`] does.
    ///
    /// # Errors
    /// As [`PageSession::act`].
    pub fn run(&mut self, line: &Line, client: ClientId) -> Result<FollowUp> {
        let text = if client.0 == 0 { line.to_string() } else { format!("{client}: {line}") };
        self.end_looking_back();
        self.run_and_log(&text, line, client)
    }

    pub(super) fn run_and_log(
        &mut self,
        text: &str,
        line: &Line,
        client: ClientId,
    ) -> Result<FollowUp> {
        self.check_demo(line);
        let result = match self.carry_out(line, client) {
            Ok((FollowUp::CodeNotLoaded, ..)) => return Ok(FollowUp::CodeNotLoaded),
            // The command history gets it once the cluster has carried it out.
            Ok((FollowUp::Send(_), ..)) => {
                self.following.sent = Some(text.trim().to_owned());
                return Ok(FollowUp::Send(text.to_owned()));
            }
            Ok((act, output, request)) => {
                let number = self.transcript.next_number();
                self.transcript.enter(text, output, request, self.history.branch().id);
                if let Some(response) = self.calls.immediate_response.take() {
                    self.transcript.respond(number, Ok(response));
                }
                Ok(act)
            }
            Err(mut error) => {
                error.message = self.ring_names().explained(error.message);
                self.transcript.refuse(text, &error);
                Err(error)
            }
        };
        self.naming.for_node = None;
        self.catch_up_with_events();
        result
    }

    pub(crate) fn carry_out(&mut self, line: &Line, client: ClientId) -> Result<Done> {
        let follow_up = |act| Ok((act, String::new(), None));
        let takes_time = line.kind() == LineKind::Time || matches!(line, Line::Call { .. });
        if takes_time || matches!(line, Line::Forward(_)) {
            self.check_board()?;
        }
        if takes_time && self.history.is_live() {
            return Ok(sent());
        }
        if let Some(code) = Code::of(line) {
            return code.interpret(self, line, client);
        }
        if line.kind() == LineKind::Time {
            return Ok((FollowUp::Done, self.let_time_pass(line)?, None));
        }
        if let Some(output) = self.travel(line)? {
            return Ok((FollowUp::Done, output, None));
        }
        if let Some(config) = scenario::cluster_config(line) {
            config.layout.check_commas()?;
            if self.history.is_live() {
                return Ok(sent());
            }
            self.replace(World::new(config)?);
            return follow_up(FollowUp::Done);
        }
        match Scheduling::of(line)? {
            Some(Scheduling::Set(schedule)) => {
                let off = text!("snapshot schedule: off");
                let output = schedule.map_or(off.to_owned(), |schedule| schedule.words());
                return Ok((FollowUp::Schedule(schedule), output, None));
            }
            Some(Scheduling::Ask) => {
                return Err(Error::refused(text!(
                    "to list the snapshots, open History → Snapshots"
                )));
            }
            None => {}
        }
        match line {
            Line::Snapshot(name) => follow_up(FollowUp::TakeSnapshot(name.clone())),
            Line::Restore { name, table: None, at: None, .. } => {
                follow_up(FollowUp::RestoreSnapshot(name.clone()))
            }
            Line::Trace(_) => Err(Error::refused(text!(
                "this page always records the full trace; the command is not needed"
            ))),
            Line::Compare { one, other } => {
                let comparison = self.history.compare([one, other])?;
                let description = scenario::comparison(&comparison);
                self.comparison = Some(Rc::new(comparison));
                Ok((FollowUp::Done, description, None))
            }
            _ => self.apply_or_send(scenario::cluster_commands(&self.history, line, client)?),
        }
    }

    /// Applies the commands of one line, unless the line is for the cluster that the session follows.
    pub(super) fn apply_or_send(&mut self, commands: Vec<Command>) -> Result<Done> {
        if self.history.is_live() {
            return Ok(sent());
        }
        let mut request = None;
        self.history.begin_line();
        for command in commands {
            request = self.apply(command)?.or(request);
        }
        Ok((FollowUp::Done, String::new(), request))
    }

    pub(super) fn apply(&mut self, command: Command) -> Result<Option<RequestId>> {
        self.check_board()?;
        let key = match &command {
            Command::Request(request) | Command::RequestVia(_, request) => {
                request.item().map(|_| self.world().key_for(request))
            }
            _ => None,
        };
        // Requests that a backup or a restore sends are not the user's own.
        let is_own = !matches!(command, Command::Archive(_));
        self.store_forecast(&command);
        if let (Some(key), Some(request)) = (&key, command.request())
            && request.action.is_write()
        {
            self.remember_versions(key);
        }
        let branch = self.history.branch().id;
        let table = table_used_by(&command);
        let began = self.apply_and_name(command)?;
        self.requests.table = table.or(self.requests.table.take());
        let is_numbered =
            matches!(self.requests.selected, Some(Selection::Request(_) | Selection::Message(_)));
        if is_numbered && self.history.branch().id != branch {
            // Request and message ids are per branch: on the new branch this one may name another
            // request.
            self.requests.selected = None;
        }
        self.playing |= std::mem::take(&mut self.resumes_on_command);
        if let Some(request) = began.filter(|_| is_own) {
            self.requests.focus_on(request, key);
        }
        self.pace.follow(self.history.world());
        Ok(began)
    }

    /// Runs a `run` or `step` line. Returns why it has stopped early, if it has.
    fn let_time_pass(&mut self, line: &Line) -> Result<String> {
        if let (Some(_), &Line::Run { span: Some(span), .. }) = (&self.demo, line) {
            // A demonstration plays its waits.
            self.line = Some(super::waiting::Until::At(self.world().now() + span));
            (self.lapse, self.line_ms) = (Some(span), 0.0);
            return Ok(String::new());
        }
        let report = scenario::pass_time(&mut self.history, line)?;
        self.cursor_us = self.world().now().0 as f64;
        Ok(report)
    }
}

/// Returns the table that becomes the current one after a command.
pub(super) fn table_used_by(command: &Command) -> Option<TableName> {
    match command {
        Command::Alter(table, _) => Some(table),
        Command::Fill(fill) => Some(&fill.table),
        _ => command.workload().map(|it| &it.table).or(command.request().map(|it| it.key.table())),
    }
    .cloned()
}

/// The result of a command that the followed cluster has to carry out.
fn sent() -> Done {
    (FollowUp::Send(String::new()), String::new(), None)
}
