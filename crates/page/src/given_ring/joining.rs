//! The names of nodes that join a running cluster. No name is given twice, not even that of a node that has left.

use super::RingNames;
use super::nodes::LONGEST_NAME;
use crate::text;
use ringscope_engine::base::{Error, NodeId, Result, joined};

/// The lists of Own ring and of a figure are separated by these, and commands quote with them.
const SEPARATORS: [char; 6] = [',', ';', ':', '=', '\'', '"'];

impl RingNames {
    /// Returns the names of just the first `count` nodes. Those without one get their letters.
    pub fn of_first(&self, count: usize) -> Self {
        let nodes = (0..count).map(|it| self.node(NodeId(it as u16))).collect();
        Self { nodes, ..self.clone() }
    }

    /// The number of nodes that have a name.
    pub fn count(&self) -> usize {
        self.nodes.len()
    }

    /// Reads the name for one more node. None if the text is empty.
    ///
    /// # Errors
    /// If the name is taken, too long, or has a separator.
    pub fn read_new(&self, typed: &str) -> Result<Option<String>> {
        let name = joined(typed.split_whitespace(), " ");
        let mistake = if name.chars().count() > LONGEST_NAME {
            text!(
                "The name {name} is too long: a name can have up to {most} characters",
                name,
                most = LONGEST_NAME
            )
        } else if name.contains(SEPARATORS) {
            text!("A name cannot contain any of {signs}", signs = joined(SEPARATORS, " "))
        } else if self.find(&name).is_some() {
            text!("The name {name} is or was in use: choose another one", name)
        } else {
            return Ok(Some(name).filter(|it| !it.is_empty()));
        };
        Err(Error::invalid(mistake))
    }

    /// Names a node that has joined without a name. Among nodes that are named by their positions, it gets a
    /// letter if its own is unknown.
    pub fn add_unnamed(&mut self, position: Option<u32>) {
        if self.are_positions && position.is_none() {
            let mut letters = (self.nodes.len() as u16..).map(|it| NodeId(it).to_string());
            self.nodes.extend(letters.find(|it| self.find(it).is_none()));
        } else {
            self.add(None, position.unwrap_or_default());
        }
    }

    /// Returns a position as a name: `21`, or `21b` if another node has had that position.
    pub(super) fn position_name(&self, position: u32) -> String {
        let later = (1..).map(|it| format!("{position}{}", NodeId(it)).to_ascii_lowercase());
        let mut names = [position.to_string()].into_iter().chain(later);
        names.find(|it| self.find(it).is_none()).expect("some name is free")
    }
}
