//! Campaigns: many random runs with faults, each checked against the promises of its configuration.
//! At the end of a run all faults are healed, the cluster comes to rest, and the replicas must
//! agree.
//!
//! ```text
//!   seed ──▶ Plan: the configuration, the requests, the faults
//!              │ run
//!              ▼
//!           World ──events──▶ Checker      safety: each response
//!              │ heal, wait
//!              ▼
//!           at rest ─────────▶ Checker     the replicas agree; no acknowledged write is lost
//!              │
//!              ▼
//!           Outcome: verdict, coverage ──shrink──▶ a short plan ──▶ a scenario file
//! ```
//!
//! The same seed gives the same plan, and the same plan the same outcome, natively and in wasm32. A
//! plan does not fix the context of a write, but describes it, for example as "that of the client's
//! last read". So the remaining steps still make sense when others are removed, which makes
//! shrinking possible. The scenario file of a plan has the actual contexts.
//!
//! [`Invariant`] lists what is checked, and when it is promised.
//!
//! Must not depend on: threads, files, real time, the page.
//!
//! Caveats: plans have no requests with their own N, R or W, because the checker knows only the
//! promises of the cluster's configuration. For the same reason the configuration does not change
//! while faults are active.

pub mod adversary;
mod bank;
#[doc(hidden)] // For the page and the command line.
pub mod challenge;
mod check;
pub mod compare;
mod coverage;
mod ending;
mod find;
mod generate;
mod leaders;
mod plan;
mod request;
mod restore;
mod run;
#[doc(hidden)] // For the tests of the endpoint.
pub mod serial;
mod shrink;
mod staleness;
mod text;
mod violation;

// For the page and the command line. These change with them.
#[doc(hidden)]
pub use {
    adversary::{Attack, Hop, Move, MoveKind, Point, Rules},
    find::{Advice, Runs, Systematic},
};

#[cfg(test)]
mod forgotten;
#[cfg(test)]
mod mutations;
#[cfg(test)]
#[path = "../../../tests/sweep/mod.rs"]
mod sweep;

pub use coverage::{Coverage, Situation, Tally};
pub use find::{
    Alternative, Anomaly, CLIENTS, FAULTS, Finding, Incident, REQUESTS, Reduction,
    RequestInIncident, Search,
};
pub use plan::{Bounds, Plan, Step};
pub use request::{Begin, Expected, PlannedRequest, SentContext, TablePart};
pub use run::{Outcome, run};
pub use shrink::shrink;
pub use staleness::{Observer, Prediction, Predictor, Reads, observe, predict};
pub use text::to_scenario;
pub use violation::{Invariant, Violation};
