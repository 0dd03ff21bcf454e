//! The names of a ring's nodes and zones. The engine knows only letters and numbers.

use super::nodes::LONGEST_NAME;
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{NodeId, joined};
use ringscope_engine::ring::{Ring, Zone};

/// The most words that have room in a name.
const MOST_WORDS: usize = LONGEST_NAME.div_ceil(2);

/// A node or a zone without a name has that of the engine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RingNames {
    pub(super) nodes: Vec<String>,
    /// A name can be empty.
    pub(super) zones: Vec<String>,
    /// Whether each node is named by its position, as in `4 21 38`.
    pub(super) are_positions: bool,
}

impl RingNames {
    pub fn node(&self, node: NodeId) -> String {
        self.nodes.get(node.index()).cloned().unwrap_or_else(|| node.to_string())
    }

    pub fn nodes(&self, nodes: &[NodeId]) -> Vec<String> {
        nodes.iter().map(|it| self.node(*it)).collect()
    }

    /// Joins the names of nodes as in a sentence.
    pub fn all(&self, nodes: &[NodeId]) -> String {
        counts::list(&self.nodes(nodes))
    }

    /// The name that a zone was given.
    pub fn given_zone(&self, zone: Zone) -> Option<&str> {
        self.zones.get(usize::from(zone.0)).map(String::as_str).filter(|it| !it.is_empty())
    }

    pub fn zone(&self, zone: Zone) -> String {
        let numbered = || text!("zone {number}", number = zone.number());
        self.given_zone(zone).map_or_else(numbered, str::to_owned)
    }

    /// Finds a node by its name, in any letter case.
    pub fn find(&self, name: &str) -> Option<NodeId> {
        (0..).map(NodeId).zip(&self.nodes).find(|it| is_same(it.1, name)).map(|it| it.0)
    }

    /// Returns the nodes whose names are not their letters, each with its name.
    pub fn renamed(&self) -> impl Iterator<Item = (NodeId, &String)> {
        (0..).map(NodeId).zip(&self.nodes).filter(|(node, name)| node.to_string() != **name)
    }

    /// Adds a node. Without a name, it gets one like those of the others: N4 after N3, or its position.
    pub fn add(&mut self, name: Option<&str>, position: u32) -> NodeId {
        let name = match name {
            Some(name) => name.to_owned(),
            None if self.are_positions => self.position_name(position),
            None => self.next_name(),
        };
        self.nodes.push(name);
        NodeId(self.nodes.len() as u16 - 1)
    }

    fn next_name(&self) -> String {
        let last = self.nodes.last().map_or("", String::as_str);
        let stem = last.trim_end_matches(|it: char| it.is_ascii_digit());
        let name = |step: u16| match last[stem.len()..].parse::<u32>() {
            Ok(number) => format!("{stem}{}", u64::from(number) + u64::from(step)),
            Err(_) => NodeId(self.nodes.len() as u16 + step - 1).to_string(),
        };
        (1..).map(name).find(|it| self.find(it).is_none()).expect("some name is free")
    }

    /// Names the nodes that have joined a ring since the names were given.
    pub fn completed(mut self, ring: &Ring) -> Self {
        while (1..ring.node_count()).contains(&self.nodes.len()) {
            let own = ring.vnodes().iter().find(|it| it.node.index() == self.nodes.len());
            self.add(None, own.and_then(|it| it.token.numbered()).map_or(0, |it| it.0));
        }
        self
    }

    /// Writes a change such as `remove N2` or `crash zone=r1` for the engine. `add N4` adds that name.
    pub fn with_letters(&mut self, change: &str) -> String {
        let words = Vec::from_iter(change.split_whitespace());
        let (Some((verb, rest)), false) = (words.split_first(), self.nodes.is_empty()) else {
            return change.to_owned();
        };
        if *verb == "add" {
            let name = joined(rest.iter().take_while(|it| !it.contains('=')), " ");
            let name = Some(&*name).filter(|it| !it.is_empty());
            let position = rest.iter().find_map(|it| it.strip_prefix("at=")?.parse().ok());
            if name.is_none_or(|it| self.find(it).is_none()) {
                self.add(name, position.unwrap_or_default());
            }
        }
        let word = |word: &String| match word.split_once('=') {
            Some(("zone", name))
                if let Some(at) = self.zones.iter().position(|it| is_same(it, name)) =>
            {
                format!("zone={}", at + 1)
            }
            Some(("to", name))
                if *verb == "move"
                    && let Some(node) = self.find(name) =>
            {
                format!("to={node}")
            }
            None if names_nodes(verb)
                && let Some(node) = self.find(word) =>
            {
                node.to_string()
            }
            _ => word.clone(),
        };
        let arguments = join_names(rest, |it| self.find(it.trim_start_matches("to=")).is_some());
        joined([(*verb).to_owned()].into_iter().chain(arguments.iter().map(word)), " ")
    }

    /// The reverse of [`Self::with_letters`].
    pub fn with_names(&self, change: &str) -> String {
        let (verb, rest) = change.split_once(' ').unwrap_or((change, ""));
        let word = |word: &str| {
            let node = word.parse().ok().filter(|_| names_nodes(verb)).map(|it| self.node(it));
            node.unwrap_or_else(|| word.to_owned())
        };
        joined([verb.to_owned()].into_iter().chain(rest.split_whitespace().map(word)), " ")
    }
}

/// Joins the words of each name that has several, and leaves the other words single. The longest name wins.
pub(super) fn join_names(mut words: &[&str], is_name: impl Fn(&str) -> bool) -> Vec<String> {
    let mut pieces = Vec::new();
    while !words.is_empty() {
        let first = |count: usize| words[..count].join(" ");
        let longest = (2..=words.len().min(MOST_WORDS)).rev().find(|it| is_name(&first(*it)));
        let count = longest.unwrap_or(1);
        pieces.push(first(count));
        words = &words[count..];
    }
    pieces
}

/// Whether the plain arguments of a command are nodes, and not positions.
fn names_nodes(verb: &str) -> bool {
    !matches!(verb, "shift" | "move" | "cut" | "vnodes" | "zone")
}

fn is_same(one: &str, other: &str) -> bool {
    one.eq_ignore_ascii_case(other)
}
