//! Messages to and from the page that embeds this one, as JSON. `src/ui/host` describes the protocol.

use std::fmt::Display;

use serde_json::Value;

use crate::session::transcript::Outcome;
use crate::session::{PageSession, Response};
use ringscope_engine::base::{Error, NodeId, Result};
use ringscope_scenario::{self as scenario, Line};

/// The version of the message format, in the field `ringscope` of every message.
pub const VERSION: u32 = 1;

/// Names of fields, and their values as JSON.
type Fields<'a> = &'a [(&'a str, &'a dyn Display)];

fn message(kind: &str, fields: Fields<'_>) -> String {
    let mut text = format!("{{\"ringscope\":{VERSION},\"type\":\"{kind}\"");
    for (name, value) in fields {
        text += &format!(",\"{name}\":{value}");
    }
    text + "}"
}

fn quoted(text: &str) -> Value {
    Value::from(text)
}

/// The page is ready to receive messages.
pub fn ready() -> String {
    message("ready", &[("version", &quoted(env!("CARGO_PKG_VERSION")))])
}

/// The height of the content changed. `least` is the height at which the page is still whole. Both are in CSS pixels.
pub fn resize(height: f64, least: f64) -> String {
    message("resize", &[("height", &height), ("least", &least)])
}

/// The reader pressed Page Up or Page Down.
pub fn key(name: &str) -> String {
    message("key", &[("key", &quoted(name))])
}

/// The state of the cluster: virtual time in milliseconds, the nodes that are up and down, the
/// number of open requests, and the last answer in words.
pub fn state(session: &PageSession) -> String {
    let world = session.world();
    let (mut up, mut down) = (Vec::new(), Vec::new());
    for (number, role) in (0..).zip(world.standings()) {
        let node = NodeId(number);
        if !role.is_over() {
            let list = if world.is_up(node) { &mut up } else { &mut down };
            list.push(Value::from(node.to_string()));
        }
    }
    let answered = session.stories().find(|story| story.answer.is_some());
    message(
        "state",
        &[
            ("now", &(session.cursor_us().floor() / 1_000.0)),
            ("playing", &session.playing),
            ("running", &world.outstanding_count()),
            ("up", &Value::from(up)),
            ("down", &Value::from(down)),
            ("answer", &answered.map_or(Value::Null, |story| quoted(&story.words()))),
        ],
    )
}

/// A goal of a lesson was reached, or is no longer reached. Goals are numbered from 1.
pub fn goal(lesson: &str, goal: usize, goals: usize, reached: bool) -> String {
    let fields: Fields<'_> =
        &[("lesson", &quoted(lesson)), ("goal", &goal), ("goals", &goals), ("reached", &reached)];
    message("goal", fields)
}

/// The result of a command. The sender adds the command's id.
pub fn answer(outcome: &Outcome) -> String {
    let (word, text) = match outcome {
        Outcome::Done(text) => ("done", text.as_str()),
        Outcome::Failed(text) => ("failed", text.as_str()),
        Outcome::Pending | Outcome::Happened(..) => ("done", ""),
    };
    message("answer", &[("outcome", &quoted(word)), ("text", &quoted(text))])
}

/// The response to an API request. The sender adds the request's id.
pub fn response(response: &Response) -> String {
    let Response { status, body } = response;
    message("response", &[("status", status), ("body", &quoted(body))])
}

/// The command was refused.
pub fn refusal(error: &Error) -> String {
    message("answer", &[("outcome", &quoted("refused")), ("text", &quoted(&error.message))])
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

    fn read(text: &str) -> Value {
        serde_json::from_str(text).expect("a message is JSON")
    }

    #[test]
    fn the_state_message_describes_the_cluster() {
        let mut session = session();
        assert_eq!(read(&state(&session))["answer"], Value::Null);
        session.act("crash B").unwrap();
        session.act_and_wait("put T k '{}'").unwrap();
        session.act("get T k").unwrap();
        let state = read(&state(&session));
        assert_eq!((&state["ringscope"], &state["type"]), (&1.into(), &"state".into()));
        assert_eq!(state["up"], Value::from(vec!["A", "C", "D", "E"]));
        assert_eq!((&state["down"][0], &state["running"]), (&"B".into(), &1.into()));
        assert!(state["answer"].as_str().unwrap().starts_with("Write succeeded"), "{state}");
        assert!(state["now"].as_f64().unwrap() > 0.0);
    }

    #[test]
    fn commands_and_requests_are_answered() {
        let answered = read(&answer(&Outcome::Failed("1 of 2 \"votes\"".to_owned())));
        assert_eq!(
            (&answered["outcome"], &answered["text"]),
            (&"failed".into(), &"1 of 2 \"votes\"".into())
        );
        let answered = read(&response(&Response { status: 200, body: "{\"Count\":1}".to_owned() }));
        assert_eq!(
            (&answered["status"], &answered["body"]),
            (&200.into(), &"{\"Count\":1}".into())
        );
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

    #[test]
    fn goals_name_their_lesson() {
        let reported = read(&goal("05-stale-read", 1, 3, true));
        assert_eq!((&reported["lesson"], &reported["goals"]), (&"05-stale-read".into(), &3.into()));
        assert_eq!(reported["reached"], true);
    }
}
