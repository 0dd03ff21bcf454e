//! Former names and functions, which programs may still use. Each module here is exported again by
//! the module of the same name, or by the root. The engine itself uses none of them.

use std::sync::Arc;

use crate::base::{NodeId, Result};
use crate::data::{Item, Json, MAX_NESTING};
use crate::protocol::{Action, Change, Condition, Guard, Modes, ReplicationMode, Write};
use crate::quorum::anti_entropy::{Forest, MerkleTree};
use crate::ring::PreferenceLists;
use crate::storage::{Ancestor, Origin, RoundMark, Version};

pub mod backup {
    pub use crate::backup::{JobRequest as Ask, NextStep as Next, Response as Heard};
}

pub mod anti_entropy {
    pub use crate::quorum::anti_entropy::*;
}

pub mod balancer {
    pub use crate::protocol::load::*;
    pub use crate::quorum::balancer::*;
}

pub mod coordinator {
    pub use crate::protocol::{
        PageResponse, PageResponse as Part, ReplicaItem, ReplicaItem as Told, Shortfall, Vote,
        in_order,
    };
    pub use crate::quorum::coordinator::{MergedItem as Found, *};
}

pub mod data {
    pub use crate::data::{
        HalfUnits as Halves, TableSettings as TableAbout, VersionRetention as Recording,
        with_size_limits as limited,
    };
}

pub mod expression {
    pub use crate::expression::PlaceholderWriter as Named;
}

pub mod membership {
    pub use crate::protocol::{Heartbeat, Phi, THRESHOLD};
    pub use crate::quorum::membership::*;
}

pub mod node {
    pub use crate::index::index_definition;
    pub use crate::protocol::load::Balancing;
    pub use crate::protocol::{
        Action, Address, Answer, BallotStep, BeforeAndAfter, Body, Cause, Change, ClientRequest,
        Condition, Coordinators, Deadlines, Effect, Effects, EpochBallot, Failure, Freshness,
        Guard, Interval, LocalOrder, MESSAGE_LIFETIME, Message, MessageKind, Millis, ModeChanges,
        Modes, NodeInput as Input, NodeSettings, Note, OpaqueMessage as Parcel, Overrides, Page,
        PageAsk, PageRequest, Part, Payload, Pending, PromiseContent, PromiseContent as Told,
        QuorumMode, ReadRepair, Reading, ReplicationMode, SortRange, Span, Strays, Stream, Switch,
        Sync, Tables, Timestamps, Token, Transacted, Transaction, Verdict, Write,
    };
    pub use crate::quorum::{Node, SavedNode};
}

pub mod ring {
    pub use crate::ring::{
        ActiveChange as Underway, ChangeStage as Stage, OperatorRequest as Wish,
        SearchStep as WalkStep, TopologyChange as Turn,
    };
}

pub mod sim {
    pub use crate::sim::{
        ArchiveProgress as ArchiveNews, ItemHistory as Life, ItemState as Turn,
        NodeRole as Standing, TableHistory as TablePast,
    };
}

pub mod storage {
    pub use crate::storage::{ClusterState as Charter, TransactionMark as Mark};
}

pub mod travel {
    pub use crate::travel::{Bookmark as Mark, QuietPeriod as Pause};
}

/// The variants of version 0.1.
#[doc(hidden)]
#[expect(non_snake_case, non_upper_case_globals, reason = "they were names of variants")]
impl Action {
    pub const Delete: Self = Self::Write(Write::Delete, None);

    pub fn Put(item: Arc<Item>) -> Self {
        Self::Write(Write::Put(item), None)
    }

    pub fn PutIf(item: Arc<Item>, condition: Condition) -> Self {
        Self::Write(Write::Put(item), Some(Guard::Version(condition)))
    }

    pub fn DeleteIf(condition: Condition) -> Self {
        Self::Write(Write::Delete, Some(Guard::Version(condition)))
    }

    pub fn Change(change: Arc<Change>) -> Self {
        let Change { condition, write } = Arc::unwrap_or_clone(change);
        Self::returning_items(condition, write)
    }
}

#[doc(hidden)]
impl Version {
    /// Returns this version with other ancestors, oldest first. It was made from the last one. `None`
    /// if the table does not record its changes.
    pub fn with_ancestors(self, ancestors: Option<Vec<Ancestor>>) -> Self {
        let origin_of = |all: &Vec<Ancestor>| match all.last() {
            Some(ancestor) => Origin::Version(ancestor.stamp),
            None => Origin::Nothing,
        };
        let (origin, ancestors) =
            (ancestors.as_ref().map(origin_of), ancestors.unwrap_or_default());
        let mark = self.mark.as_deref().cloned().unwrap_or_default();
        Self { mark: RoundMark { origin, ancestors, ..mark }.stored(), ..self }
    }
}

#[doc(hidden)]
impl Modes {
    pub fn has_leaders(&self) -> bool {
        self.replication == ReplicationMode::Leader
    }
}

#[doc(hidden)]
impl Item {
    /// Reads a line of an exported table: `{"Item": {…}}`, or the bare item in either notation.
    pub fn of_export(text: &str) -> Result<Self> {
        // DynamoDB JSON takes two levels for each nested value, three for an item with a set, and one
        // for the wrapper.
        match Json::read_within(text, 2 * MAX_NESTING + 4)? {
            Json::Object(mut members) if matches!(&members[..], [(name, Json::Object(_))] if &**name == "Item") => {
                Self::from_parsed(members.remove(0).1, true)
            }
            json => Self::from_parsed(json, false),
        }
    }
}

#[doc(hidden)]
impl Forest {
    /// The ranges that `other` owns too, each with its tree.
    pub fn trees_shared_with(
        &mut self,
        lists: &PreferenceLists,
        other: NodeId,
    ) -> impl Iterator<Item = (u32, &mut MerkleTree)> {
        let (owned, shared) = (self.owned().to_vec(), self.shared_with(lists, other));
        let all = owned.into_iter().zip(Arc::make_mut(&mut self.trees));
        all.filter(move |(range, _)| shared.binary_search(range).is_ok())
    }
}
