//! The typical mistakes. A student gets a sentence about their own case, and a lecturer counts their names.

use ringscope_page::{later, text};

/// A mistake in a reply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    pub mistake: Mistake,
    pub sentence: String,
}

macro_rules! mistakes {
    ($($mistake:ident $name:expr,)+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Mistake { $($mistake),+ }

        const NAMES: &[&str] = &[$($name),+];
    };
}

mistakes! {
    CounterClockwise later!("Went counter-clockwise"),
    NearestToken later!("Took the nearest token instead of the next one"),
    OnToken later!("Skipped the token at the key's own position"),
    NodeTwice later!("Counted one node twice"),
    SameZone later!("Put two replicas into one zone"),
    WrongNode later!("Chose a node that the clockwise search does not give"),
    NeedlessMove later!("Moved a key without need"),
    MissedMove later!("Overlooked a key that moves"),
    RoundedUp later!("Rounded the rate up"),
    EvenLoad later!("Assumed an even load"),
    WrongShare later!("Did not use the node's share of the requests"),
    FirstReplicaOnly later!("Counted only the first replica"),
    RangeAfterToken later!("Took the range after a token"),
    GetWithoutKey later!("Chose GetItem without the table's whole key"),
    QueryWithoutKey later!("Chose Query without a value of the partition key"),
    CostlyOperation later!("Chose an operation that reads more than necessary"),
    UpForDown later!("Counted the replicas that must be up"),
    OtherQuorum later!("Confused R and W"),
    OffByOne later!("Miscounted the replicas by one"),
    EqualSum later!("Took R + W = N for enough"),
    Overlap later!("Misjudged whether the quorums overlap"),
    Majority later!("Assumed that a majority decides"),
    LostResponse later!("Used a response that is lost"),
    NewestVersion later!("Misjudged which version is the newest"),
    Repairs later!("Repaired the wrong replicas"),
    MissingNode later!("Left out a node that stores the write"),
    DownNode later!("Chose a node that is down"),
    NeedlessHint later!("Gave a hint to a node that gets none"),
    StrictOrSloppy later!("Confused strict and sloppy quorums"),
    Votes later!("Miscounted the votes"),
    Leaves later!("Sent the wrong leaves"),
    Comparisons later!("Miscounted the comparisons"),
    NoTick later!("Left out the tick"),
    WrongTick later!("Ticked the wrong entry, or too often"),
    Sum later!("Added clocks instead of taking their maximum"),
    IgnoredClock later!("Left a clock out of the maximum"),
    Siblings later!("Named the wrong siblings"),
    IndirectParent later!("Skipped a version between two others"),
    Concurrent later!("Ordered concurrent versions"),
    OlderVersion later!("Misjudged which version is older"),
    UnfitOrder later!("Gave an order that does not fit"),
    MissedOrder later!("Overlooked an order that fits"),
}

impl Mistake {
    pub fn name(self) -> &'static str {
        text::of(NAMES[self as usize])
    }

    pub(super) fn with(self, sentence: impl Into<String>) -> Diagnosis {
        Diagnosis { mistake: self, sentence: sentence.into() }
    }
}
