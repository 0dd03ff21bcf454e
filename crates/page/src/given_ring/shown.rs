//! A ring's names on the page: in its own texts, and beside those of the engine.

use std::rc::Rc;

use super::RingNames;
use super::names::join_names;
use crate::text;
use crate::text::names::{Applied, Names};
use ringscope_engine::base::{Error, NodeId, Result, joined};
use ringscope_engine::ring::Zone;

impl Names for RingNames {
    fn of_nodes(&self) -> &[String] {
        &self.nodes
    }

    fn of_zone(&self, zone: Zone) -> Option<&str> {
        self.given_zone(zone)
    }
}

impl RingNames {
    /// Lets the page's texts use these names: see [`text::names`].
    pub fn apply(self: &Rc<Self>) -> Applied {
        text::names::apply(Rc::<Self>::clone(self))
    }

    /// Whether a node or a zone has another name than in commands.
    pub fn are_own(&self) -> bool {
        self.renamed().next().is_some() || self.zones.iter().any(|it| !it.is_empty())
    }

    /// Reads names that are separated by spaces or commas. Without given names, they are letters.
    ///
    /// # Errors
    /// If no node has one of them.
    pub fn read_nodes(&self, typed: &str) -> Result<Vec<NodeId>> {
        let words = Vec::from_iter(typed.split([' ', ',']).filter(|it| !it.is_empty()));
        if self.nodes.is_empty() {
            return words.into_iter().map(str::parse).collect();
        }
        let node = |name: &String| {
            self.find(name).ok_or_else(|| {
                let names = self.nodes.join(", ");
                Error::invalid(text!("There is no node {name}: choose among {names}", name, names))
            })
        };
        join_names(&words, |it| self.find(it).is_some()).iter().map(node).collect()
    }

    /// Says which node each letter stands for, among the first `count` nodes. None if all names are letters.
    pub fn legend(&self, count: usize) -> Option<String> {
        let letters = self.meanings(&|node| node.index() < count)?;
        Some(text!("Commands and events use letters: {letters}.", letters))
    }

    /// Adds the meaning of its letters to a sentence of the engine, such as an error. The sentence itself
    /// stays, because a letter in it may also be a key or an article.
    pub fn explained(&self, sentence: String) -> String {
        let has = |node: NodeId| {
            let letter = node.to_string();
            sentence.split(|it: char| !it.is_alphanumeric()).any(|word| word == letter)
        };
        match self.meanings(&has) {
            Some(letters) => text!("{sentence} (letters of nodes: {letters})", sentence, letters),
            None => sentence,
        }
    }

    fn meanings(&self, is_wanted: &dyn Fn(NodeId) -> bool) -> Option<String> {
        let meaning = |(node, name): (NodeId, &String)| {
            text!("{letter} means {name}", letter = node.to_string(), name)
        };
        let wanted = self.renamed().filter(|(node, _)| is_wanted(*node));
        Some(joined(wanted.map(meaning), ", ")).filter(|it| !it.is_empty())
    }
}
