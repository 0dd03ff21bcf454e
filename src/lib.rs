//! Ringscope: an interactive simulator of a Dynamo-style database.
//!
//! Everything that changes the world is a *command*; everything that happens in it is an *event*:
//!
//! ```text
//!  page · scenario file · JavaScript · HTTP       (input)
//!        │  Command
//!        ▼
//!  World ── virtual time, nodes, network, faults  (simulation)
//!        │  Event (the trace)
//!        ▼
//!  ring picture · golden files · digests          (output)
//! ```
//!
//! This package contains the page and the command line. The crates below them form layers. Each is
//! re-exported here, so that one dependency is enough:
//!
//! | crate | here | contents |
//! |---|---|---|
//! | `ringscope-engine` | [`base`] … [`sim`], [`travel`] | the simulated cluster |
//! | `ringscope-dynamodb` | [`api`] | DynamoDB's operations: requests in JSON as commands, answers as responses |
//! | `ringscope-files` | [`files`] | tables and sessions as files |
//! | `ringscope-syntax`, `ringscope-scenario` | [`scenario`], [`lesson`] | the command language; lessons |
//! | `ringscope-linearizability` | [`linearizability`] | the verdict on a history of concurrent operations |
//! | `ringscope-lab` | [`lab`] | campaigns of seeded runs with faults, and their checks |
//! | `ringscope-judge` | | Build: a student's program as a protocol, and the search for a run that breaks it |
//! | `ringscope-js` | [`js`] | the JavaScript API |
//! | `ringscope-page` | | the page without a browser |
//! | `ringscope` | `cli` | the browser half of the page; the command line and DynamoDB's protocol over HTTP (native only) |
//!
//! Nothing below the page knows that a screen exists. Each crate has a program in its `examples`.
//!
//! The manual is in the repository's folder `docs`, and begins with `README.md`:
//!
//! | for | pages |
//! |---|---|
//! | a first visit | `for-students.md`, `for-lecturers.md`, `for-developers.md` |
//! | applications and their tests | `endpoint.md`, `faults.md`, `dynamodb.md`, `javascript.md` |
//! | courses | `page.md`, `embed.md`, `lessons.md`, `challenges.md`, `build.md`, `homework.md`, `accessibility.md`, `privacy.md` |
//! | experiments | `model.md`, `scenarios.md`, `lab.md`, `command-line.md`, `files.md` |
//! | reading and changing this code | `architecture.md`, `contributing.md`, `compatibility.md`, `performance.md` |

// The name `ui` belongs to the paths of earlier versions.
#[cfg(target_arch = "wasm32")]
#[path = "ui/mod.rs"]
mod browser;
#[cfg(not(target_arch = "wasm32"))]
pub mod cli;
mod compat;

#[doc(hidden)]
pub use compat::{transfer, ui};

pub use ringscope_dynamodb as api;
#[doc(hidden)]
pub use ringscope_engine::{anti_entropy, balancer, coordinator, membership, node};
pub use ringscope_engine::{
    backup, base, causality, consensus, data, expiry, expression, global, index, protocol, quorum,
    ring, sim, storage, transaction, travel, vector,
};
pub use ringscope_files as files;
pub use ringscope_js as js;
pub use ringscope_lab as lab;
pub use ringscope_linearizability as linearizability;
pub use ringscope_scenario::{self as scenario, lesson};
