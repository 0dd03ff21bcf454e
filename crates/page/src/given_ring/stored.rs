//! A ring's names as links and saved clusters store them.

use serde::{Deserialize, Serialize};

use super::RingNames;
use ringscope_engine::ring::MOST_NODES;

/// In characters. A name that the page has made, by counting on from another one, can be longer than a typed one.
const LONGEST_STORED: usize = 32;

/// The order and the names of its fields are part of the formats.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct StoredNames {
    nodes: Vec<String>,
    zones: Vec<String>,
    are_positions: bool,
}

impl RingNames {
    /// None if the engine's letters and numbers say the same.
    pub fn stored(&self) -> Option<StoredNames> {
        let Self { nodes, zones, are_positions } = self.clone();
        self.are_own().then_some(StoredNames { nodes, zones, are_positions })
    }
}

impl StoredNames {
    /// None if there are too many names, if one is too long, or if they do not tell the nodes apart.
    pub fn read(&self) -> Option<RingNames> {
        let Self { nodes, zones, are_positions } = self.clone();
        let names = RingNames { nodes, zones, are_positions };
        let fit = |all: &[String]| {
            all.len() <= usize::from(MOST_NODES)
                && all.iter().all(|it| it.chars().count() <= LONGEST_STORED)
        };
        let is_distinct = |(at, name): (usize, &String)| {
            !name.trim().is_empty() && names.find(name).is_some_and(|it| it.index() == at)
        };
        let is_valid = fit(&names.nodes)
            && fit(&names.zones)
            && names.nodes.iter().enumerate().all(is_distinct);
        is_valid.then_some(names)
    }
}
