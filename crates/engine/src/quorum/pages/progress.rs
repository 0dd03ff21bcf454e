//! The progress of a query or scan: the items found so far, and the token ranges that come next.
//!
//! ```text
//!   query   one collection, whose items have the same owners
//!   scan    an arc of the ring:  ├─ range ─┼─ range ─┼── range ──┼─ …  one batch after the other,
//!                                 1 range, then 2, then 4, …          each of several token ranges;
//!                                                                     on a slow network, soon all
//!   search  all token ranges at once, because a part has only the nearest items of its replica
//! ```
//!
//! Parts are large, so the coordinator asks only as many owners of a token range as it needs. It
//! asks further ones only if these fail or are slow.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::base::{NodeId, VirtualTime};
use crate::protocol::{
    Address, ClientRequest, MessageKind, PageEntry, PageProgress, PageRequest, PageResponse,
};
use crate::quorum::coordinator::{MergedItem, Seat, Tally};
use crate::ring::{PreferenceLists, Token};
use crate::storage::{Held, ItemKey};

/// How many replicas are asked at once at most.
const MOST_ASKED: usize = 200;

/// A page that is being put together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Paging {
    /// While there is a round about one of its items, the operation's own request is for that item.
    pub progress: PageProgress,
    /// How many token ranges are asked for at once.
    width: usize,
    /// The replicas that cannot answer, and are not asked again.
    pub given_up: Vec<NodeId>,
    /// The replicas that have been silent for too long, and are not asked again, either.
    pub silent: Vec<NodeId>,
    /// Numbers the current requests for parts, so that responses to earlier ones are ignored.
    pub number: u32,
    /// The token ranges of these requests in order, each as its first and its last position.
    pub ranges: Vec<(Token, Token)>,
    /// The replicas that were asked, each with its token ranges by number.
    pub asked: Vec<(NodeId, Vec<u32>)>,
    pub tally: Tally,
    pub phase: Phase,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) enum Phase {
    /// Waiting for parts. At `patience`, others are asked in the place of the replicas that are
    /// still silent.
    Asking { parts: Vec<(NodeId, PageResponse)>, patience: VirtualTime },
    /// Waiting until these replicas have stored the versions that they lacked.
    Repairing { sent: Vec<(NodeId, Vec<(ItemKey, Held)>)>, gathered: Gathered },
    /// Running rounds about undecided items, one after the other.
    Settling { gathered: Gathered },
}

/// The parts of all replicas, merged.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Gathered {
    /// The items, in the order of the page.
    pub entries: Vec<PageEntry>,
    /// The items that need a round first, the next one last.
    pub undecided: Vec<ItemKey>,
    /// The item up to which all parts are complete; `None` if they are complete to the end of the
    /// ranges.
    pub end: Option<ItemKey>,
}

/// The answers that a token range needs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Needed {
    pub answers: usize,
    /// For a consistent page: how many owners must have each version that it returns.
    pub w: Option<usize>,
    /// Whether fallbacks may answer for owners that are down. Fallbacks have only recent writes,
    /// and no earlier versions.
    pub fallbacks_count: bool,
}

impl Paging {
    /// Returns a page that has asked for nothing yet; `None` if the request is for no page. `own`
    /// is this node.
    pub fn new(own: NodeId, client_request: Arc<ClientRequest>) -> Option<Self> {
        let gathered = Gathered::default();
        Some(Self {
            progress: PageProgress::new(client_request)?,
            width: 1,
            given_up: Vec::new(),
            silent: Vec::new(),
            number: 0,
            ranges: Vec::new(),
            asked: Vec::new(),
            tally: Tally::new(vec![Seat::of_owner(own)], 1),
            phase: Phase::Settling { gathered },
        })
    }

    /// Whether the page is waiting for replicas, and not for a round about one of its items.
    pub fn is_asking(&self) -> bool {
        !matches!(self.phase, Phase::Settling { .. })
    }

    /// Takes the merged parts out of the present phase.
    pub fn take_gathered(&mut self) -> Gathered {
        match &mut self.phase {
            Phase::Repairing { gathered, .. } | Phase::Settling { gathered } => {
                std::mem::take(gathered)
            }
            Phase::Asking { .. } => Gathered::default(),
        }
    }

    /// The kind of message that asks replicas in the present phase.
    pub fn asks_with(&self) -> MessageKind {
        match self.phase {
            Phase::Asking { .. } => MessageKind::Query,
            _ => MessageKind::Repair,
        }
    }

    /// Returns the token ranges to ask for next. `replicas`: how many must answer for each range.
    /// `is_hurried`: there may be no time for many more round trips.
    pub fn next_ranges(
        &self,
        lists: &PreferenceLists,
        replicas: usize,
        is_hurried: bool,
    ) -> Vec<(Token, Token)> {
        let Some(next) = self.progress.next else { return Vec::new() };
        let Some((_, end)) = self.progress.page().arc() else { return vec![(next, next)] };
        let (vnodes, mut first, mut ranges) = (lists.ring().vnodes(), next, Vec::new());
        // As many ranges as may be asked for at once, but at least one.
        let most = self.width.min(MOST_ASKED / replicas.max(1)).max(1);
        while ranges.len() < most || is_hurried || self.progress.page().search().is_some() {
            // The positions after the last token belong to the range of the first one.
            let token = vnodes[lists.ring().successor(first)].token;
            let last = if token < first { Token(u128::MAX) } else { token }.min(end);
            ranges.push((first, last));
            if last == end {
                break;
            }
            first = Token(last.0 + 1);
        }
        ranges
    }

    /// Moves on after the answers for the present ranges, which are complete up to `end`.
    pub fn advance(&mut self, end: Option<ItemKey>) {
        // Many pages are full after the first range. A longer scan soon asks for many ranges at once.
        if end.is_none() {
            self.width = (2 * self.width).min(MOST_ASKED);
        }
        self.progress.advance(end, self.ranges.last().map(|(_, last)| *last));
    }

    /// Returns the number of the range that contains a position.
    fn range_of(&self, position: Token) -> u32 {
        self.ranges.partition_point(|(_, last)| *last < position) as u32
    }

    /// Returns the replicas that were asked about a position.
    pub fn asked_at(&self, position: Token) -> impl Iterator<Item = NodeId> {
        let range = self.range_of(position);
        let asked = self.asked.iter().filter(move |(_, ranges)| ranges.contains(&range));
        asked.map(|(node, _)| *node)
    }

    /// Whether this can be genuine: a snapshot may be damaged or forged.
    pub fn is_sound(
        &self,
        known: impl Fn(Address) -> bool,
        possible: impl Fn(&ClientRequest) -> bool,
    ) -> bool {
        let asked = self.asked.iter().map(|(node, _)| node);
        let (parts, sent) = match &self.phase {
            Phase::Asking { parts, .. } => (&parts[..], &[][..]),
            Phase::Repairing { sent, .. } => (&[][..], &sent[..]),
            Phase::Settling { .. } => (&[][..], &[][..]),
        };
        let others = parts.iter().map(|(node, _)| node).chain(sent.iter().map(|(node, _)| node));
        let mut nodes = asked.chain(&self.given_up).chain(&self.silent).chain(others);
        self.progress.is_sound(&possible)
            && self.width <= MOST_ASKED
            && self.tally.is_sound()
            && self.ranges.is_sorted()
            && nodes.all(|node| known(Address::Node(*node)))
    }
}

/// Drops the items beyond the end of the page, which need no repair.
pub(in crate::quorum) fn cut(
    found: &mut Vec<MergedItem>,
    end: &mut Option<ItemKey>,
    room: u32,
    page: &PageRequest,
) {
    let mut items = 0;
    let fills_page = |found: &MergedItem| {
        items += u32::from(found.held.newest().item.as_ref().is_some_and(|item| page.has(item)));
        items >= room
    };
    if let Some(place) = found.iter().position(fills_page)
        && place + 1 < found.len()
    {
        found.truncate(place + 1);
        *end = found.last().map(|found| found.key.clone());
    }
}
