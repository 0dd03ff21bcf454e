//! Events as objects, with the names that commands use, and a description.

use serde::Serialize;

use ringscope_engine::base::{Duration, EventSeq, MessageId, NodeId, VirtualTime};
use ringscope_engine::protocol::{Address, MessageKind};
use ringscope_engine::sim::{Event, EventKind};
use ringscope_syntax::event::{answer_name, type_name, unserved_name};

/// An event. Times are in milliseconds.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct EventObject {
    seq: u64,
    at: f64,
    r#type: &'static str,
    /// The event as the trace shows it.
    text: String,
    routine: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    request: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    client: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    node: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    kind: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    arrives_at: Option<f64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    took: Option<f64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    answer: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    command: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    copy: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    failure: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    cause: Option<&'static str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ahead: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    waited: Option<f64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    first: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    retry: Option<u8>,
}

impl EventObject {
    pub fn of(event: &Event) -> Self {
        let Event { seq: EventSeq(seq), at, kind, .. } = event;
        let object = Self {
            seq: *seq,
            at: at_ms(*at),
            r#type: type_name(kind),
            text: kind.to_string(),
            routine: kind.is_routine(),
            request: kind.request().map(|request| request.to_string()),
            ..Self::default()
        };
        object.with(kind)
    }

    /// Returns the type of the event, such as `sent`.
    pub fn kind(&self) -> &'static str {
        self.r#type
    }

    /// Adds the members that only some types of events have.
    fn with(self, kind: &EventKind) -> Self {
        use EventKind as Kind;
        match kind {
            Kind::Sent { message, kind, from, to, arrives_at, .. }
            | Kind::Delayed { message, kind, from, to, arrives_at, .. } => {
                Self { arrives_at: Some(at_ms(*arrives_at)), ..self }
                    .about(*message, *kind, *from, *to)
            }
            Kind::Delivered { message, kind, from, to, took, .. } => {
                Self { took: Some(ms(*took)), ..self }.about(*message, *kind, *from, *to)
            }
            Kind::Refused { message, kind, from, to, .. }
            | Kind::Lost { message, kind, from, to, .. }
            | Kind::Held { message, kind, from, to, .. } => self.about(*message, *kind, *from, *to),
            Kind::Duplicated { message, copy, kind, from, to, arrives_at, .. } => Self {
                copy: Some(copy.to_string()),
                arrives_at: Some(at_ms(*arrives_at)),
                ..self.about(*message, *kind, *from, *to)
            },
            Kind::Asked { client_request, .. } => {
                let client = Some(client_request.client.to_string());
                Self { client, command: Some(client_request.to_string()), ..self }
            }
            Kind::Answered { client, answer, took, .. } => Self {
                client: Some(client.to_string()),
                answer: Some(answer_name(answer)),
                failure: answer.failure().map(|it| it.cause().name()),
                took: Some(ms(*took)),
                ..self
            },
            Kind::Commanded(command) | Kind::Skipped { command, .. } => {
                Self { command: Some(command.to_string()), ..self }
            }
            Kind::Synced { node, .. }
            | Kind::Noted { node, .. }
            | Kind::Crashed { node, .. }
            | Kind::Restarted { node, .. }
            | Kind::Resumed { node, .. }
            | Kind::ClockSet { node, .. }
            | Kind::Wiped { node, .. }
            | Kind::TornRecordCut { node } => Self { node: Some(NodeId::to_string(node)), ..self },
            Kind::Started(config) => Self { command: Some(config.to_string()), ..self },
            Kind::RuleActed { rule, .. } => Self { command: Some(rule.clone()), ..self },
            Kind::Queued { node, kind, ahead, .. } => {
                Self { ahead: Some(*ahead), ..self }.in_queue(*node, *kind)
            }
            Kind::Served { node, kind, waited, took, .. } => {
                Self { waited: Some(ms(*waited)), took: Some(ms(*took)), ..self }
                    .in_queue(*node, *kind)
            }
            Kind::Unserved { node, kind, waited, why, .. } => {
                Self { waited: Some(ms(*waited)), cause: Some(unserved_name(why)), ..self }
                    .in_queue(*node, *kind)
            }
            Kind::Retried { first, retry, .. } => {
                Self { first: Some(first.to_string()), retry: Some(*retry), ..self }
            }
            Kind::BacksOff { .. }
            | Kind::WorkloadEnded { .. }
            | Kind::Archived { .. }
            | Kind::Replicated(_) => self,
        }
    }

    fn in_queue(self, node: NodeId, kind: MessageKind) -> Self {
        Self { node: Some(node.to_string()), kind: Some(kind.to_string()), ..self }
    }

    fn about(self, message: MessageId, kind: MessageKind, from: Address, to: Address) -> Self {
        Self {
            message: Some(message.to_string()),
            kind: Some(kind.to_string()),
            from: Some(from.to_string()),
            to: Some(to.to_string()),
            ..self
        }
    }
}

fn at_ms(at: VirtualTime) -> f64 {
    at.0 as f64 / 1_000.0
}

fn ms(span: Duration) -> f64 {
    span.0 as f64 / 1_000.0
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_scenario::Session;
    use ringscope_syntax::event::fields;

    #[test]
    fn members_have_the_values_that_the_goals_of_lessons_match() {
        let mut session = Session::default();
        let script = "cluster\ncrash B\nput T k\nrestart B\nclock A skew=1s\nget T k r=3\n\
            set capacity=10 queue=1\nworkload 100ms retries=1\nrun\n---\n";
        session.run_script(script).expect("the lines are valid");
        assert!(session.events().iter().count() > 20);
        for event in session.events().iter() {
            let object = serde_json::to_value(EventObject::of(event)).expect("it is JSON");
            let fields = fields(&event.kind);
            for (name, value) in object.as_object().expect("it is an object") {
                if let Some(value) = value.as_str().filter(|_| name != "text") {
                    assert!(fields.contains(&(name, value.to_owned())), "{name} of {event}");
                }
            }
        }
    }
}
