//! The JavaScript API of a cluster: DynamoDB requests, scenario commands, and time.
//!
//! ```text
//!   www/api/ringscope.js      promises, listeners, errors as classes, types       what people import
//!        │ engine.wasm        src/main.rs: the exports                            thin
//!        ▼
//!   Cluster                   requests at one instant, commands, time, events     here, and native
//!     read · output · event   inputs from bytes, outputs and events as objects    here
//! ```
//!
//! Objects cross between JavaScript and Rust without JSON text. An input arrives as one array of
//! bytes, and becomes the same tree as the text of a request. Reading it member by member through
//! `serde-wasm-bindgen` takes several times as long, and a getter that throws would do so in the
//! middle of our code. An output is converted to objects member by member, and events by
//! `serde-wasm-bindgen`.
//!
//! **A cluster has a record or none.** With a record it is a scenario session: its run has a
//! digest, commands can go back in time, and the input of each request is kept. Without one it is
//! only the world. That is several times as fast, and its memory does not grow with the length of
//! the run.
//!
//! The exports are in a binary of their own: those of a library would be part of the page as well.
//!
//! Must not depend on: the page, promises.
//!
//! Caveats: `serde` does not write outputs, because an attribute may be called `__proto__`, and
//! assigning to that name changes an object's prototype instead of adding a member. If a single
//! command causes more events than [`Keep::PAGE`](ringscope_engine::travel::Keep::PAGE) holds,
//! listeners get only the last ones.

mod cluster;
mod config;
mod event;
mod import;
mod load;
#[cfg(target_arch = "wasm32")]
mod output;
mod read;
#[cfg(test)]
mod tests;

pub use cluster::Cluster;
pub use config::config;
pub use event::EventObject;
pub use import::{ImportError, ImportOptions, ImportReport};
pub use load::LoadObject;
#[cfg(target_arch = "wasm32")]
pub use output::{api_error_to_js, error_to_js, to_js};
pub use read::{requests, value};
