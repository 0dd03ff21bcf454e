//! Ringscope: an interactive simulator of a Dynamo-style database.
//!
//! A [`Cluster`] answers DynamoDB's requests inside your program, with no server, thread or clock. The same
//! seed and the same calls always give the same results. Add it by `cargo add ringscope --git URL`, with the
//! address of its repository.
//!
//! ```
//! use ringscope::{Cluster, sim::ClusterConfig};
//!
//! // Five nodes, N = 3 and R = W = 2. With `true`, it records its run and can go back in time.
//! let mut cluster = Cluster::new(ClusterConfig::default(), true)?;
//! cluster.command("table Seats seat")?;
//!
//! let booking = r#"{
//!     "TableName": "Seats",
//!     "Item": {"seat": {"S": "12A"}},
//!     "ConditionExpression": "attribute_not_exists(seat)"
//! }"#;
//! assert_eq!(cluster.request("PutItem", booking), (200, "{}".into()));
//!
//! let (status, error) = cluster.request("PutItem", booking);
//! assert_eq!(status, 400);
//! assert!(error.contains("ConditionalCheckFailedException"));
//! # Ok::<(), ringscope::base::Error>(())
//! ```
//!
//! # A fault and a stale read
//!
//! [`Cluster::command`] takes the [scenario language](scenario), and returns its output. Here a replica misses a
//! write, and then answers a read alone:
//!
//! ```
//! # use ringscope::{Cluster, sim::ClusterConfig};
//! let mut cluster = Cluster::new(ClusterConfig { nodes: 3, ..ClusterConfig::default() }, true)?;
//! cluster.command(r#"
//!     put Menu lunch '{"dish": "soup"}' w=3
//!     crash C
//!     put Menu lunch '{"dish": "pasta"}'
//!     crash A B
//!     restart C
//! "#)?;
//! assert!(cluster.command("get Menu lunch r=1 via=C")?.contains("soup"));
//!
//! // With R + W > N, each read meets the latest acknowledged write.
//! cluster.command("restart A")?;
//! assert!(cluster.command("get Menu lunch r=2 via=C")?.contains("pasta"));
//! # Ok::<(), ringscope::base::Error>(())
//! ```
//!
//! # Your own protocol
//!
//! Implement [`protocol::Protocol`] for the state of one node, and give it to [`sim::World::with_protocol`]. It gets
//! the network, disks, faults and DynamoDB's API, and [`lab::adversary`] searches for a short run that breaks it.
//! `cargo run --example primary_backup` shows a whole protocol, and finds its bug.
//!
//! | to | use |
//! |---|---|
//! | step through a run, and read each event | [`sim::World`] |
//! | go back in time | [`travel::History`] |
//! | check a history from any database | [`linearizability`] |
//!
//! # Structure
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
//! This package is the page in the browser, and the program's `main`. The crates below it form layers. They are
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
//! | `ringscope-page`, `ringscope-course` | | the playground and the course, without a browser |
//! | `ringscope-cli` | `cli` | the command line, and DynamoDB's protocol over HTTP (native only) |
//! | `ringscope` | `web` | the browser half of the page |
//!
//! Nothing below the page knows that a screen exists. Each crate has a program in its `examples`.
//!
//! The manual is in the repository's folder `docs`, and begins with `README.md`:
//!
//! | for | pages |
//! |---|---|
//! | a first visit | `for-students.md`, `for-lecturers.md`, `for-developers.md`, `alternatives.md` |
//! | applications and their tests | `endpoint.md`, `faults.md`, `dynamodb.md`, `javascript.md` |
//! | courses | `page.md`, `systems.md`, `glossary.md`, `embed.md`, `hosting.md`, `lessons.md`, `challenges.md`, `practice.md`, `build.md`, `homework.md`, `exams.md`, `accessibility.md`, `privacy.md` |
//! | experiments | `model.md`, `scenarios.md`, `lab.md`, `command-line.md`, `files.md` |
//! | reading and changing this code | `architecture.md`, `contributing.md`, `compatibility.md`, `performance.md` |

#[cfg(not(target_arch = "wasm32"))]
pub use ringscope_cli as cli;
#[cfg(target_arch = "wasm32")]
mod ui;

/// The start of the page and of its workers, which the binary calls in a browser as it calls `cli` elsewhere.
#[cfg(target_arch = "wasm32")]
pub mod web {
    pub use crate::ui::files::{Rows, open_rows};
    pub use crate::ui::platform::background::open_task;
    pub use crate::ui::shell::mount;
    pub use ringscope_page::load::background::Work;
}

pub use ringscope_dynamodb as api;
pub use ringscope_engine::{
    backup, base, causality, consensus, data, expiry, expression, global, index, protocol, quorum,
    ring, sim, storage, transaction, travel, vector,
};
pub use ringscope_files as files;
pub use ringscope_js as js;
#[doc(inline)]
pub use ringscope_js::Cluster;
pub use ringscope_lab as lab;
pub use ringscope_linearizability as linearizability;
pub use ringscope_scenario::{self as scenario, lesson};
