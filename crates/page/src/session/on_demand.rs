//! Commands whose code is large, and that few visits need.
//!
//! The built page is cut into files by which function can call which. So the session calls this code only
//! through a pointer, which the page installs once the file has loaded. Without the feature `parts`,
//! all of it is there from the start.

use std::cell::Cell;
use std::rc::Rc;

use super::{Done, FollowUp, PageSession};
use crate::text;
use ringscope_engine::base::{ClientId, Error, RequestId, Result};
use ringscope_engine::protocol::ReplicationMode;
use ringscope_engine::sim::ProtocolCode;
use ringscope_scenario::{self as scenario, Line};

/// Code that loads when it is first used.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Code {
    /// DynamoDB's API with PartiQL, for `call`.
    Api,
    /// The rest of the language: reports with the linearizability checker, and scheduled commands with the
    /// parser.
    Language,
    /// Explanations, for `why`.
    Why,
    /// The protocols that the main file lacks.
    Protocols,
}

/// Carries out the commands of one [`Code`].
pub type Interpreter = fn(&mut PageSession, &Line, ClientId) -> Result<Done>;

pub const API: Interpreter = |session, line, client| match line {
    Line::Call { operation, input, .. } => {
        let request = session.call(operation, input.as_deref().unwrap_or("{}"), client)?;
        Ok((FollowUp::Done, String::new(), request))
    }
    scheduled => session.apply_or_send(scenario::commands(&session.history, scheduled, client)?),
};

pub const LANGUAGE: Interpreter = |session, line, client| {
    match line {
        _ if scenario::calls_api(line) => return Code::Api.interpret(session, line, client),
        Line::Check { table, key } => {
            let check = scenario::check_run(&session.history, table.as_deref(), key.as_deref())?;
            let report = check.to_string();
            session.checked = Some(Rc::new(check));
            return Ok((FollowUp::Done, report, None));
        }
        Line::Replicas { table, key } | Line::Locate { table, key } | Line::Log { table, key } => {
            session.focus(scenario::item_key(session.world(), table, key)?);
        }
        _ => {}
    }
    match scenario::report(&session.history, line)? {
        Some(report) => Ok((FollowUp::Done, report, None)),
        None => session.apply_or_send(scenario::script_commands(&session.history, line, client)?),
    }
};

pub const WHY: Interpreter = |session, line, _| {
    let request = if let Line::Why(request) = line { request.map(RequestId) } else { None };
    let report = scenario::why::explain(&session.history, request)?.report(&session.history);
    Ok((FollowUp::Done, report, None))
};

const AT_START: [Option<Interpreter>; 3] =
    if cfg!(feature = "parts") { [None; 3] } else { [Some(API), Some(LANGUAGE), Some(WHY)] };

thread_local! {
    static INSTALLED: Cell<[Option<Interpreter>; 3]> = const { Cell::new(AT_START) };
}

impl Code {
    /// Returns the code that a command needs, if it is any of these.
    pub fn of(line: &Line) -> Option<Self> {
        match line {
            Line::Call { .. } => Some(Self::Api),
            Line::Why(_) => Some(Self::Why),
            Line::Cluster { replication: Some(protocol), .. } => {
                ProtocolCode::is_awaited_by(*protocol).then_some(Self::Protocols)
            }
            _ => (scenario::needs_parser(line) || scenario::is_report(line))
                .then_some(Self::Language),
        }
    }

    /// Returns the code that typed commands need, and that is not installed. The rest of the language
    /// comes with the parser.
    pub fn missing<'a>(commands: impl IntoIterator<Item = &'a str>) -> Vec<Self> {
        let calls_api = |text: &str| {
            // In a script, `!` marks a command that must fail.
            let parsed = scenario::parse(text.trim_start_matches(['!', ' ']));
            parsed.is_ok_and(|(line, _)| scenario::calls_api(&line))
        };
        let commands: Vec<&str> = commands.into_iter().collect();
        let mut awaited =
            ReplicationMode::ALL.iter().filter(|it| ProtocolCode::is_awaited_by(**it));
        let api = !Self::Api.is_installed() && commands.iter().any(|it| calls_api(it));
        let protocols = awaited.any(|protocol| {
            commands
                .iter()
                .any(|it| it.contains("replication") && it.contains(&protocol.to_string()))
        });
        let asks_why = |it: &&str| it.split([' ', '!']).find(|it| !it.is_empty()) == Some("why");
        let why = !Self::Why.is_installed() && commands.iter().any(asks_why);
        let all = [(api, Self::Api), (why, Self::Why), (protocols, Self::Protocols)];
        all.into_iter().filter_map(|(is_missing, code)| is_missing.then_some(code)).collect()
    }

    pub fn is_installed(self) -> bool {
        INSTALLED.get().get(self as usize).map_or_else(ProtocolCode::is_installed, Option::is_some)
    }

    pub fn install(self, interpreter: Interpreter) {
        let mut installed = INSTALLED.get();
        installed[self as usize] = Some(interpreter);
        INSTALLED.set(installed);
    }

    pub(super) fn interpret(
        self,
        session: &mut PageSession,
        line: &Line,
        client: ClientId,
    ) -> Result<Done> {
        match INSTALLED.get().get(self as usize).copied().flatten() {
            Some(interpret) => interpret(session, line, client),
            None => Ok((FollowUp::CodeNotLoaded, String::new(), None)),
        }
    }
}

/// The error for code whose file could not be fetched.
pub fn not_loaded() -> Error {
    Error::refused(text!(
        "a part of the page could not be loaded: check the connection and try again"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::opening;

    #[test]
    fn a_command_waits_for_its_code_and_leaves_no_trace_meanwhile() {
        INSTALLED.set([None; 3]);
        let mut session = opening::session();
        let number = session.transcript.next_number();
        assert_eq!(session.run(&Line::Nodes, ClientId(0)), Ok(FollowUp::CodeNotLoaded));
        let put = r#"call PutItem '{"TableName":"Airports","Item":{"iata":{"S":"X"}}}'"#;
        let scheduled = format!("in 1s {}", scenario::quoted(put));
        for command in [put, &scheduled] {
            assert_eq!(Code::missing(["nodes", command]), [Code::Api]);
            assert_eq!(session.act(command), Ok(FollowUp::CodeNotLoaded));
            assert_eq!(session.act_and_wait(command), Err(not_loaded()));
        }
        assert_eq!(session.transcript.next_number(), number);

        for command in ["nodes", "check", "in 1s 'crash B'"] {
            assert_eq!(Code::missing([command]), []);
            assert_eq!(session.act(command), Ok(FollowUp::Done));
        }
        Code::Api.install(API);
        assert_eq!(Code::missing([put]), []);
        assert_eq!(
            [session.act(put), session.act(&scheduled)],
            [Ok(FollowUp::Done), Ok(FollowUp::Done)]
        );
        assert_eq!(session.world().scheduled().len(), 2);
    }
}
