//! Messages to the page that embeds this one. `src/ui/host` describes the protocol.

use serde::Serialize;

use crate::session::transcript::Outcome;
use crate::session::{PageSession, Response};
use ringscope_engine::base::{Error, NodeId, Result};
use ringscope_scenario::{self as scenario, Line};

/// The version of the message format, in the field `ringscope` of every message.
pub const VERSION: u32 = 1;

/// The sender adds [`VERSION`], and to an answer or a response the id of its question.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "type", rename_all = "lowercase")]
pub enum Message {
    /// The page can receive messages.
    Ready { version: &'static str },
    /// The height of the content, and that at which the page is still whole, in CSS pixels.
    Resize { height: f64, least: f64 },
    /// The reader pressed Page Up or Page Down.
    Key { key: String },
    State {
        /// Virtual time in milliseconds.
        now: f64,
        playing: bool,
        /// The number of open requests.
        running: usize,
        up: Vec<String>,
        down: Vec<String>,
        /// The last result in words.
        answer: Option<String>,
    },
    /// A goal of a lesson was reached, or is no longer reached. Goals are numbered from 1.
    Goal { lesson: String, goal: usize, goals: usize, reached: bool },
    /// The result of a command.
    Answer { outcome: CommandOutcome, text: String },
    /// The response to a request of DynamoDB's API.
    Response { status: u16, body: String },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum CommandOutcome {
    Done,
    Failed,
    Refused,
}

impl Message {
    pub const READY: Self = Self::Ready { version: env!("CARGO_PKG_VERSION") };

    pub fn state(session: &PageSession) -> Self {
        let world = session.world();
        let (mut up, mut down) = (Vec::new(), Vec::new());
        for (number, role) in (0..).zip(world.standings()) {
            let node = NodeId(number);
            if !role.is_over() {
                let list = if world.is_up(node) { &mut up } else { &mut down };
                list.push(node.to_string());
            }
        }
        Self::State {
            now: session.cursor_us().floor() / 1_000.0,
            playing: session.playing,
            running: world.outstanding_count(),
            up,
            down,
            answer: session.stories().find(|it| it.answer.is_some()).map(|it| it.words()),
        }
    }

    pub fn answer(result: Result<Outcome>) -> Self {
        let (outcome, text) = match result {
            Ok(Outcome::Done(text)) => (CommandOutcome::Done, text),
            Ok(Outcome::Failed(text)) => (CommandOutcome::Failed, text),
            Ok(Outcome::Pending | Outcome::Happened(..)) => (CommandOutcome::Done, String::new()),
            Err(error) => (CommandOutcome::Refused, error.message),
        };
        Self::Answer { outcome, text }
    }

    pub fn response(Response { status, body }: Response) -> Self {
        Self::Response { status, body }
    }
}

/// Checks whether the host page may run a command.
///
/// # Errors
/// If the command is invalid, or uses snapshots, which belong to the user.
pub fn permit(line: &str) -> Result<()> {
    match scenario::parse(line)?.0 {
        Line::Snapshot(_) | Line::Snapshots { .. } | Line::Restore { table: None, .. } => Err(
            Error::refused("a page that embeds the simulator cannot take or restore its snapshots"),
        ),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::tests::session;
    use serde_json::{Value, json};

    fn read(message: &Message) -> Value {
        serde_json::to_value(message).unwrap()
    }

    #[test]
    fn the_state_message_describes_the_cluster() {
        let mut session = session();
        assert_eq!(read(&Message::state(&session))["answer"], Value::Null);
        session.act("crash B").unwrap();
        session.act_and_wait("put T k '{}'").unwrap();
        session.act("get T k").unwrap();
        let state = read(&Message::state(&session));
        assert_eq!(state["type"], "state");
        assert_eq!(state["up"], Value::from(vec!["A", "C", "D", "E"]));
        assert_eq!((&state["down"][0], &state["running"]), (&"B".into(), &1.into()));
        assert!(state["answer"].as_str().unwrap().starts_with("Write succeeded"), "{state}");
        assert!(state["now"].as_f64().unwrap() > 0.0);
    }

    #[test]
    fn commands_and_requests_are_answered() {
        let failed = Message::answer(Ok(Outcome::Failed("1 of 2".to_owned())));
        assert_eq!(read(&failed), json!({"type": "answer", "outcome": "failed", "text": "1 of 2"}));
        let refused = Message::answer(Err(Error::refused("no")));
        assert_eq!(read(&refused), json!({"type": "answer", "outcome": "refused", "text": "no"}));
        let response = Message::response(Response { status: 200, body: "{}".to_owned() });
        assert_eq!(read(&response), json!({"type": "response", "status": 200, "body": "{}"}));
    }

    #[test]
    fn the_host_page_can_command_the_cluster_but_not_use_snapshots() {
        for line in ["crash B", "put T k '{}'", "cluster nodes=3", "restore daily as=T2", "undo"] {
            assert!(permit(line).is_ok(), "{line}");
        }
        for line in
            ["snapshot mine", "restore mine", "snapshots every=1s", "snapshots off", "launch"]
        {
            assert!(permit(line).is_err(), "{line}");
        }
    }
}
