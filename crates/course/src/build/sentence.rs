//! One sentence of a run's story.

use super::values::{call, value};
use ringscope_engine::base::{NodeId, joined};
use ringscope_judge::Verb;
use ringscope_judge::program::{Call, Line, Value};
use ringscope_page::drawing::labels::shortened;
use ringscope_page::story::Tone;
use ringscope_page::text;
use ringscope_page::text::counts::all;

#[derive(Clone, Debug, PartialEq)]
pub struct Sentence {
    pub text: String,
    pub line: Line,
    pub tone: Tone,
    /// The nodes that run the line.
    pub actors: String,
    /// Whether it belongs into an outline of the run: a request, a result, a fault, a log, an error, what
    /// becomes of a value, and the answers from which the wrong result is made.
    pub is_main: bool,
    /// A few words for the boxes of its actors.
    pub news: Option<String>,
}

/// A sentence without its list of nodes.
#[derive(PartialEq)]
pub(super) enum Fact<'a> {
    Asks(NodeId, &'a Call),
    Returns(&'a str, &'a Result<Option<String>, String>),
    /// A function that has no result returns.
    Ends(&'a str),
    /// A call has brought a new value, and ends without a change of the disk.
    Ignores(&'a Call),
    Hears(NodeId),
    HearsLater(NodeId, &'a str),
    /// A coordinator reads a key from its own disk.
    Reads(&'a str, Option<&'a str>),
    /// The answers that `atLeast` gives, with their function, and whether that has a result.
    Gathers(&'a str, &'a [(NodeId, Value)], bool),
    Sets(&'a str, &'a str),
    /// A write replaces this value by that of an earlier put.
    Reverts(Option<&'a str>),
    /// A key, its value, and the client whose get has caused the write.
    Writes(&'a str, Option<&'a str>, Option<&'a str>),
    /// A write of the value that the disk has already.
    Rewrites(&'a str),
    Misses(NodeId, &'a str),
    Cut(NodeId),
    Down(NodeId),
    Other(String, Tone),
}

pub(super) fn sentence(
    (fact, line, mut nodes): (Fact<'_>, Line, Vec<NodeId>),
    is_decisive: bool,
) -> Sentence {
    nodes.sort();
    let actors = match fact {
        Fact::Asks(node, _) | Fact::Misses(node, _) => node.to_string(),
        _ => joined(&nodes, " "),
    };
    let tone = match fact {
        Fact::Other(_, tone) => tone,
        Fact::Returns(_, Err(_)) => Tone::Bad,
        Fact::Cut(_) | Fact::Down(_) | Fact::Reverts(_) => Tone::Warn,
        _ => Tone::Plain,
    };
    let is_main = match fact {
        Fact::Other(..)
        | Fact::Reads(..)
        | Fact::Sets(..)
        | Fact::Writes(..)
        | Fact::Ignores(_) => true,
        Fact::Gathers(_, answers, has_result) => has_result || answers.len() == 1,
        Fact::Returns(name, Ok(_)) => is_decisive && name != Verb::Get.name(),
        Fact::Hears(_) | Fact::HearsLater(..) | Fact::Misses(..) => is_decisive,
        _ => tone != Tone::Plain,
    };
    let news = match fact {
        Fact::Ignores(_) => Some(text!("disk unchanged").to_owned()),
        Fact::Sets(name, json) => Some(format!("{name} = {}", value(Some(json)))),
        _ => None,
    };
    Sentence { text: words(fact, &all(&nodes)), line, tone, actors, is_main, news }
}

fn words(fact: Fact<'_>, nodes: &str) -> String {
    match fact {
        Fact::Asks(node, it) => text!("{node} asks {nodes}: {call}.", node, nodes, call = call(it)),
        Fact::Ends(name) => text!("On {nodes}, {name} returns.", nodes, name),
        Fact::Ignores(it) => {
            text!("On {nodes}, {call} leaves the disk as it is.", nodes, call = call(it))
        }
        Fact::Returns(name, Ok(json)) => {
            text!(
                "On {nodes}, {name} returns {value}.",
                nodes,
                name,
                value = value(json.as_deref())
            )
        }
        Fact::Returns(name, Err(error)) => {
            text!("On {nodes}, {name} throws: {error}.", nodes, name, error = shortened(error, 200))
        }
        Fact::Hears(node) => text!("{node} hears from {nodes}.", node, nodes),
        Fact::HearsLater(node, name) => {
            text!(
                "{node} goes on before it has the answer to {name} from {nodes}.",
                node,
                name,
                nodes
            )
        }
        Fact::Reads(key, json) => text!(
            "On {nodes}, disk.get finds {key} = {value}.",
            nodes,
            key = shortened(key, 40),
            value = value(json)
        ),
        Fact::Gathers(name, answers, has_result) => {
            let senders = all(&answers.iter().map(|it| it.0).collect::<Vec<_>>());
            let values = joined(answers.iter().map(|it| value(it.1.as_deref())), ", ");
            match has_result {
                true => text!(
                    "On {nodes}, atLeast gives what {name} had returned on {senders}: [{values}].",
                    nodes,
                    name,
                    senders,
                    values
                ),
                false => text!(
                    "On {nodes}, atLeast stops waiting, since {name} has ended on {senders}.",
                    nodes,
                    name,
                    senders
                ),
            }
        }
        Fact::Sets(name, json) => text!(
            "On {nodes}, the node’s own variable {name} is now {value}.",
            nodes,
            name,
            value = value(Some(json))
        ),
        Fact::Reverts(json) => {
            text!(
                "On {nodes}, this replaces {value}, which was put later.",
                nodes,
                value = value(json)
            )
        }
        Fact::Rewrites(key) => {
            text!("Disk of {nodes}: {key} stays the same.", nodes, key = shortened(key, 40))
        }
        Fact::Writes(key, None, _) => {
            text!("Disk of {nodes}: {key} is deleted.", nodes, key = shortened(key, 40))
        }
        Fact::Writes(key, json, Some(client)) => text!(
            "{client}’s get writes to the disk of {nodes}: {key} = {value}.",
            client,
            nodes,
            key = shortened(key, 40),
            value = value(json)
        ),
        Fact::Writes(key, json, None) => {
            text!(
                "Disk of {nodes}: {key} = {value}.",
                nodes,
                key = shortened(key, 40),
                value = value(json)
            )
        }
        Fact::Misses(node, name) => {
            text!("{node} stops waiting for {name} on {nodes}.", node, name, nodes)
        }
        Fact::Cut(node) => text!("{node} cannot reach {nodes}.", node, nodes),
        Fact::Down(node) => text!("{node} is down, and misses a message.", node),
        Fact::Other(text, _) => text,
    }
}
