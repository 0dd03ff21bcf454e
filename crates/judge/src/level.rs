//! The rules of a level: its cluster, its clients, the adversary's moves, and the promises.

use std::str::FromStr;

use serde::{Deserialize, Serialize};

use ringscope_engine::base::{Duration, Error, NodeId, Result, named};
use ringscope_engine::ring::Token;
use ringscope_lab::adversary::{MoveKind, Rules};

/// The time that a delay adds to a message, unless its run has another. A longer delay troubles nodes.
pub const DELAY: Duration = Duration::from_ms(50);
/// The length of a rest, in which all nodes run and reach each other.
pub const REST: Duration = Duration::from_ms(3_000);
/// In a longer wait, the nodes can be paused if the program has timers. They run for this last part of it.
pub const LONG_WAIT: Duration = Duration::from_ms(1_000);
/// The number of replicas of a key.
const REPLICAS: usize = 3;
/// The values of a level that names none. A run writes each value once, so long histories need many.
pub(crate) const DISHES: [&str; 36] = [
    "soup",
    "pasta",
    "salad",
    "curry",
    "pizza",
    "sushi",
    "tacos",
    "ramen",
    "stew",
    "paella",
    "risotto",
    "falafel",
    "quiche",
    "omelette",
    "burger",
    "goulash",
    "dumplings",
    "lasagne",
    "chili",
    "pancakes",
    "gnocchi",
    "polenta",
    "biryani",
    "burrito",
    "fondue",
    "hummus",
    "kebab",
    "moussaka",
    "noodles",
    "pierogi",
    "porridge",
    "ravioli",
    "samosa",
    "tagine",
    "tempura",
    "waffles",
];
/// The number of these that the plain search has.
pub(crate) const FEW_DISHES: usize = 6;

named! {
    /// A request of a client, and the function of the program that handles it.
    Verb:
    Put = "put",
    Get = "get",
    Remove = "remove"
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Level {
    pub nodes: u16,
    pub clients: Vec<String>,
    pub keys: Vec<String>,
    /// Each put of a run writes another one of these, unless the level `repeats` them.
    pub values: Vec<String>,
    pub has_removes: bool,
    pub has_rests: bool,
    /// Whether a request can begin before the previous one has ended.
    pub overlaps: bool,
    /// Whether a key can be written more than once.
    pub overwrites: bool,
    pub repeats: bool,
    /// Whether runs vary in length and timing. The plain search never changes, because grades depend on it.
    pub is_wide: bool,
    pub longest_delay: Duration,
    pub longest_wait: Duration,
    pub rules: Rules,
    /// Each with its words for the student.
    pub promises: Vec<(String, Promise)>,
}

/// A property of every run. `docs/build.md` defines each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Promise {
    Fresh,
    Agreement,
    Linearizable,
    Kept { only_after_rest: bool },
    Replaced,
    Once,
    Available { troubled: usize },
    AvailableWithFirstReplica,
    AtMostCopies { copies: usize, only_without_faults: bool },
    AtLeastCopies(usize),
}

impl Default for Level {
    fn default() -> Self {
        let list = |text: &str| text.split(' ').map(str::to_owned).collect();
        let kinds = vec![MoveKind::Delay, MoveKind::Drop];
        Self {
            nodes: 5,
            clients: list("Ann Bob"),
            keys: list("lunch dinner"),
            values: DISHES[..FEW_DISHES].iter().map(|it| (*it).to_owned()).collect(),
            has_removes: false,
            has_rests: false,
            overlaps: false,
            overwrites: true,
            repeats: false,
            is_wide: false,
            longest_delay: DELAY,
            longest_wait: Duration::from_ms(10_000),
            rules: Rules { kinds, moves: 16, wipes: u8::MAX, delay: Some(DELAY) },
            promises: Vec::new(),
        }
    }
}

impl Level {
    pub fn members(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.nodes).map(NodeId)
    }

    /// Returns the replicas of the key at this place.
    pub fn replicas(&self, key: usize) -> Vec<NodeId> {
        ring(self.nodes, &self.keys[0], &self.keys[key]).take(REPLICAS).collect()
    }

    /// Whether a get returns siblings with a context, which its client passes to the next put.
    pub fn has_siblings(&self) -> bool {
        let is_of_siblings =
            |it| matches!(it, Promise::Kept { .. } | Promise::Replaced | Promise::Once);
        self.promises.iter().any(|(_, it)| is_of_siblings(*it))
    }

    /// The largest number of requests and rests in a run.
    pub fn most_steps(&self) -> usize {
        if self.is_wide { 100 } else { 24 }
    }

    pub fn counts_copies(&self) -> bool {
        let counts = |it| matches!(it, Promise::AtMostCopies { .. } | Promise::AtLeastCopies(_));
        self.promises.iter().any(|(_, it)| counts(*it))
    }
}

/// Returns all nodes in the order of a key's preference list.
///
/// The nodes have equal token ranges, in alphabetical order. That of A begins at a level's first key,
/// so its replicas are A, B and C in every level, and stored attacks can name them.
pub fn ring(nodes: u16, first_key: &str, key: &str) -> impl Iterator<Item = NodeId> + use<> {
    let [origin, token] = [first_key, key].map(|it| Token::of_bytes(it.as_bytes()).0);
    let first = (((token.wrapping_sub(origin) >> 64) * u128::from(nodes)) >> 64) as u16;
    (0..nodes).map(move |place| NodeId((first + place) % nodes))
}

impl FromStr for Promise {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let text = text.to_ascii_lowercase();
        let number =
            |it: &str| it.parse().map_err(|_| Error::invalid(format!("{it:?} is not a number")));
        Ok(match text.split_whitespace().collect::<Vec<_>>()[..] {
            ["fresh"] => Self::Fresh,
            ["agreement"] => Self::Agreement,
            ["linearizable"] => Self::Linearizable,
            ["kept"] => Self::Kept { only_after_rest: false },
            ["kept", "after", "a", "rest"] => Self::Kept { only_after_rest: true },
            ["replaced"] => Self::Replaced,
            ["once"] => Self::Once,
            ["available", "with", count, "troubled"] => {
                Self::Available { troubled: number(count)? }
            }
            ["available", "with", "replica", "1"] => Self::AvailableWithFirstReplica,
            ["at", "least", count, "copy" | "copies"] => Self::AtLeastCopies(number(count)?),
            ["at", "most", count, "copy" | "copies", ref when @ ..]
                if matches!(when, [] | ["without", "faults"]) =>
            {
                Self::AtMostCopies { copies: number(count)?, only_without_faults: !when.is_empty() }
            }
            _ => {
                return Err(Error::invalid(format!(
                    "unknown promise {text:?}: choose fresh, agreement, linearizable, kept, kept \
                     after a rest, replaced, once, available with 1 troubled, available with \
                     replica 1, at least 2 copies, at most 3 copies, or at most 3 copies without faults"
                )));
            }
        })
    }
}
