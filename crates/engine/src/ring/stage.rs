//! The types of an ownership change: epochs, operator requests, stages, and the steps between
//! epochs.

use std::collections::VecDeque;
use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::plan::Change;
use super::{Vnode, Weight};
use crate::base::{NodeId, named, written_by_name};

/// The number of a topology, counted from 1.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Epoch(pub u32);

impl Epoch {
    pub const FIRST: Self = Self(1);

    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl fmt::Display for Epoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "epoch {}", self.0)
    }
}

/// The number of an operator's request, counted from 1 in the order of arrival.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct ChangeId(pub u32);

named! {
    /// The stage of a change. The module doc of `epoch` says what each one guarantees.
    #[derive(PartialOrd, Ord)]
    ChangeStage:
    /// All nodes learn which change is to come.
    Prepare = "prepare",
    /// Old and new owners take writes.
    Write = "write",
    /// Pending owners fetch the data that they lack.
    Stream = "stream",
    /// Reads go to the new owners.
    Read = "read"
}

written_by_name!(ChangeStage);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum OperatorRequest {
    Change(Change),
    /// Cancel the change that is under way.
    Cancel,
}

impl fmt::Display for OperatorRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            OperatorRequest::Change(change) => change.fmt(f),
            OperatorRequest::Cancel => f.write_str("cancel"),
        }
    }
}

/// A change that is under way.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActiveChange {
    pub id: ChangeId,
    pub change: Change,
    pub stage: ChangeStage,
    /// The epoch in which this stage began.
    pub since: Epoch,
    /// The vnodes of the rings ahead: the next step's first, the last step's last.
    pub(super) targets: VecDeque<Arc<[Vnode]>>,
    /// The number of completed steps.
    pub steps_done: u32,
    /// The weights and the vnode count before the change, restored if it is cancelled.
    pub(super) weights: Vec<Weight>,
    pub(super) vnodes: u16,
}

impl ActiveChange {
    /// The number of all steps, completed or not. Each goes through all stages.
    pub fn steps(&self) -> u32 {
        self.steps_done + self.targets.len() as u32
    }

    /// Enters a stage of the current step.
    pub(super) fn staged(&mut self, stage: ChangeStage) -> TopologyChange {
        self.stage = stage;
        let (step, steps) = (self.steps_done + 1, self.steps());
        TopologyChange::Staged { change: self.change.clone(), stage, step, steps }
    }
}

/// The difference between a topology and the one before.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TopologyChange {
    /// The first topology of the cluster.
    Founded,
    /// A change was added to the queue.
    Queued(Change),
    /// A change reached a stage.
    Staged { change: Change, stage: ChangeStage, step: u32, steps: u32 },
    /// A change is complete.
    Done(Change),
    /// A change was cancelled before its end.
    Cancelled(Change),
    /// A removed node holds no data any longer, and has left.
    Left(NodeId),
    /// A request had become impossible when its turn came.
    Refused { request: OperatorRequest, why: String },
    /// The load balancer added a change to the queue, for this reason.
    Planned { change: Change, why: String },
}

impl fmt::Display for TopologyChange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            TopologyChange::Founded => f.write_str("cluster created"),
            TopologyChange::Queued(change) => write!(f, "{change} is queued"),
            TopologyChange::Staged { change, stage, step, steps } => {
                write!(f, "{change}, stage {stage}")?;
                match steps {
                    1 => Ok(()),
                    _ => write!(f, " of step {step} of {steps}"),
                }
            }
            TopologyChange::Done(change) => write!(f, "{change} is done"),
            TopologyChange::Cancelled(change) => write!(f, "{change} is cancelled"),
            TopologyChange::Left(node) => write!(f, "{node} has left"),
            TopologyChange::Refused { request, why } => write!(f, "{request} is refused: {why}"),
            TopologyChange::Planned { why, .. } => write!(f, "the balancer {why}"),
        }
    }
}

/// The difference between a range's two preference lists: one owner replaces another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Swap {
    /// The owner in the present list only: the displaced one, or, once reads have moved, the new
    /// one.
    pub leaves: NodeId,
    /// The owner in the other list only.
    pub joins: NodeId,
}
