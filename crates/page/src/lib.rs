//! Ringscope's page without a browser. An action goes in, and a view comes out:
//!
//! ```text
//!   Action, or a command ──▶ PageSession: the cluster, the cursor in virtual time, the selection
//!                              │ each animation frame advances virtual time
//!                              ├──▶ View: what all components show until the next event
//!                              └──▶ Query: a view that one feature asks for
//! ```
//!
//! The browser half, `src/ui`, has a folder of the same name for each feature.
//!
//! | feature | contents |
//! |---|---|
//! | [`ring`] | the scene on the ring with its items and values, the status, and suggested steps |
//! | [`views`] | the pictures beside the ring: one for each mechanism, and the trace of all events |
//! | [`inspector`] | facts about the selected node, item, message or request |
//! | [`why`] | the explanation of a result, in the reader's words |
//! | [`learn`] | the tabs of the place Learn; the crate `ringscope-course` has their contents |
//! | [`data`] | the place Data: requests to tables, SDK code, backups |
//! | [`cluster`] | the place Cluster: faults, hints, suspicions, changes of ownership |
//! | [`load`] | the place Load: activity, comparisons, the search for an anomaly |
//! | [`history`] | the place History: the run and its branches, snapshots |
//! | [`files`] | previews of imported files, and recordings |
//! | [`share`] | a run as a link, and a link as a run |
//! | [`saving`] | the reader's work as bytes, after each change, and these bytes as a session |
//! | [`figure`] | one picture in another page, with its script and its controls |
//! | [`host`] | messages to and from a page that embeds this one |
//!
//! | below the features | contents |
//! |---|---|
//! | [`session`] | the page's cluster with its cursor, actions, playback and the command history |
//! | [`story`] | the course of one request, assembled from its events |
//! | [`item`] | the versions of one item, and the requests about it |
//! | [`item_loader`] | writes sample data and the rows of files by quorum puts |
//! | [`address`] | the parameters of the page's address, and tabs |
//! | [`given_ring`] | a numbered ring with the names that a lecturer gives it |
//! | [`help`] | the section of the manual for each screen |
//! | [`set_aside`] | texts that another one has displaced from an editor |
//! | [`drawing`] | the drawing kit |
//! | [`mod@text`] | texts in the user's language |
//! | [`storage`] | texts by key, as localStorage keeps them |
//!
//! [`shell`] is above the features: it lists the places, and assembles the view.
//!
//! This crate serves `src/ui` and some subcommands, and changes with them. Must not depend on: the browser, the course.

pub mod address;
pub mod cluster;
pub mod data;
pub mod drawing;
pub mod figure;
pub mod files;
pub mod given_ring;
pub mod help;
pub mod history;
pub mod host;
pub mod inspector;
pub mod item;
pub mod item_loader;
pub mod learn;
pub mod load;
pub mod ring;
pub mod saving;
pub mod session;
pub mod set_aside;
pub mod share;
pub mod shell;
pub mod storage;
pub mod story;
#[cfg(test)]
#[path = "../../../tests/sweep/mod.rs"]
mod sweep;
pub mod text;
pub mod views;
pub mod why;
