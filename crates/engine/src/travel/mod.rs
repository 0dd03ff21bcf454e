//! The history of a run: jumps to any event or time, bookmarks, and branches.
//!
//! The same commands always give the same events. So only the commands of a run are stored, and
//! every earlier state is computed again when it is needed. To make this fast, a [`History`] keeps
//! *checkpoints*: copies of the world without its trace, one every few milliseconds of work. A
//! jump restores the last checkpoint before its target and replays the rest:
//!
//! ```text
//!   commands     put ┬─ put ───── crash B ──────────┬── get     always kept
//!   checkpoints  ▣───┴───────▣──────────────▣───────┴───▣       some dropped if there are too many
//!   events       ░░░░░░░░░░░░░█████████████████████████████     kept near the cursor, else computed
//!                                            ▲
//!                                            cursor: the state of the world here
//!                                            └─ put ───── …     a command here starts a new branch
//! ```
//!
//! A *stretch* is a part of a run that may begin with one. Branches share the stretches before
//! their fork. Memory stays below the limits in [`Keep`], however long the run is, except for the
//! commands.
//!
//! | module | contents |
//! |---|---|
//! | `history` | the cursor, and how a run is continued or replayed |
//! | `journey` | jumps: to a time, to an event, to before a line |
//! | `branches` | starting, switching, naming and deleting branches |
//! | `stretch`, `checkpoints` | what is stored of a run |
//! | `keep`, `replay` | what is dropped to save memory, and how it is computed again |
//! | `rerun` | the same run with other commands |
//! | [`feed`], `follow` | a branch whose future comes from a cluster elsewhere |
//! | `compare` | the differences between two branches, in data and in responses |
//! | `marks` | bookmarks, and long periods without notable events |
//! | `wait`, `budget`, `timeline` | letting time pass for a command, so that it always ends |
//! | `events` | a window on the trace |
//! | `metrics`, `histogram`, `log_scale` | totals since the start of the run; latencies in columns |
//! | `activity`, `hottest` | rates of the last minute, and the items with the most requests |
//! | `demand`, `overload` | the operations that reach each node; which nodes are overloaded, and why |
//!
//! Must not depend on: the page, files, text commands.
//!
//! Caveats: worlds in a history have a full trace. Sizes in memory are estimates.

mod activity;
mod branches;
mod budget;
mod checkpoints;
mod compare;
mod demand;
mod events;
pub mod feed;
mod follow;
mod histogram;
mod history;
mod hottest;
mod journey;
mod keep;
mod log_scale;
mod marks;
mod metrics;
mod overload;
mod replay;
mod rerun;
mod stretch;
mod summaries;
mod timeline;
mod wait;

pub use activity::{Activity, FailedAttempts, Measured, Percentile, Slot};
pub use branches::{Beginning, Branch, BranchId};
pub use compare::{Comparison, Difference, Side};
pub use demand::Demand;
pub use events::Events;
pub use follow::Followed;
pub use histogram::Histogram;
pub use history::{History, Moment};
pub use journey::Target;
pub use keep::Keep;
pub use log_scale::LogScale;
pub use marks::{Bookmark, MarkKind, QuietPeriod};
pub use metrics::{Metrics, NodeWork, Outcomes};
pub use overload::{OtherNodes, Overload, OverloadCause, Strain};
pub use rerun::Rerun;
pub use summaries::WorkloadSummary;

#[doc(hidden)] // For the scenario language, the endpoint, the page and the JavaScript API.
pub use self::{
    budget::Budget,
    timeline::Timeline,
    wait::{Goal, Wait, Waited},
};
