//! The kinds of exercises. A new one is a file with `RULES`, and a row in the list below.
//!
//! `on_ring`, `stage` and `lineage` have what several kinds share.

mod access;
mod clocks;
mod hints;
mod history;
mod lineage;
mod load;
mod merkle;
mod moves;
mod on_ring;
mod order;
mod quorums;
mod read;
pub mod replicas;
mod stage;
mod stamps;

use super::Field;
use super::exercise::Rules;
use ringscope_engine::base::named;
use ringscope_page::{later, text};

/// What a list of kinds shows. It is apart from the rules, so that a lesson does not load their code.
struct Row {
    topic: &'static str,
    title: &'static str,
    about: &'static str,
    lessons: &'static [&'static str],
}

macro_rules! kinds {
    ($($kind:ident $name:literal in $file:ident: $topic:expr, $title:expr, $about:expr, $lessons:expr;)+) => {
        named! { Kind: $($kind = $name),+ }

        impl Kind {
            fn row(self) -> &'static Row {
                const ROWS: &[Row] = &[$(Row { topic: $topic, title: $title, about: $about, lessons: &$lessons }),+];
                &ROWS[self as usize]
            }

            pub(super) fn rules(self) -> &'static Rules {
                match self { $(Self::$kind => &$file::RULES),+ }
            }
        }
    };
}

const PLACEMENT: &str = later!("Placement and load");
const REPAIR: &str = later!("Quorums and repair");
const TIME: &str = later!("Time and order");

kinds! {
    Replicas "replicas" in replicas: PLACEMENT, later!("Replicas of a key"),
        later!("Which nodes store a key?"), ["01-ring", "03-replication", "zones"];
    Moves "moves" in moves: PLACEMENT, later!("Keys that move"),
        later!("A node joins or leaves."), ["01-ring", "02-vnodes", "12-add-node"];
    Load "load" in load: PLACEMENT, later!("The busiest node"),
        later!("How much traffic can this ring take?"), ["13-hot-keys", "queue"];
    Access "access" in access: PLACEMENT, later!("Query or scan"),
        later!("Which key or index finds the items?"), ["14-indexes-lag", "keys-and-cost"];
    Quorums "quorums" in quorums: REPAIR, later!("Choose R and W"),
        later!("Stale reads, and nodes that may fail."), ["04-overlap", "05-stale-read"];
    Read "read" in read: REPAIR, later!("Read and repair"),
        later!("What does a read return, and repair?"), ["08-read-repair"];
    Hints "hints" in hints: REPAIR, later!("Hints"),
        later!("Which nodes take a write while replicas are down?"), ["06-sloppy-quorum", "07-hinted-handoff"];
    Merkle "merkle" in merkle: REPAIR, later!("Merkle trees"),
        later!("Which hashes and items travel?"), ["11-anti-entropy"];
    Stamps "stamps" in stamps: TIME, later!("Stamp the events"),
        later!("Lamport and vector clocks of messages."), ["vector-clocks"];
    Clocks "clocks" in clocks: TIME, later!("Clocks of versions"),
        later!("From writes to vector clocks and siblings."), ["vector-clocks", "09-siblings"];
    Order "order" in order: TIME, later!("Order the versions"),
        later!("From vector clocks back to the writes."), ["vector-clocks", "09-siblings"];
    History "history" in history: TIME, later!("Is it linearizable?"),
        later!("Find an order, or say that there is none."), ["18-not-linearizable"];
}

impl Kind {
    pub fn topic(self) -> &'static str {
        text::of(self.row().topic)
    }

    pub fn title(self) -> &'static str {
        text::of(self.row().title)
    }

    pub fn about(self) -> &'static str {
        text::of(self.row().about)
    }

    /// The lessons that lead to it. The first one explains it best.
    pub fn lessons(self) -> &'static [&'static str] {
        self.row().lessons
    }

    pub fn fields(self) -> &'static [Field] {
        self.rules().fields
    }

    /// The rule that solves it.
    pub fn rule(self) -> &'static str {
        text::of(self.rules().rule)
    }

    /// Says how large an exercise can be.
    pub fn limit(self) -> &'static str {
        text::of(self.rules().limit)
    }
}
