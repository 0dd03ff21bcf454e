//! The playground saves itself. Each branch with the reader's work is a *saved cluster*: a checkpoint,
//! and a log of the commands after it.
//!
//! ```text
//!   PageSession ──▶ Saver ── Write: the new end of a log ──▶ the browser's database
//!        ▲                                                          │
//!        └─────────── Reopening ◀── the checkpoint and its log ◀────┘
//! ```
//!
//! A command is appended at once, at a cost that does not depend on the cluster's size. A checkpoint
//! reads all data, so it waits until playback rests.
//!
//! A page writes only under ids of its own, so tabs need no locks. At its first change of a cluster
//! that it has opened, it writes a copy. It then deletes the original, unless another tab has changed
//! that. So concurrent changes become siblings, as in Dynamo, and the reader finds both.
//!
//! | module | contents |
//! |---|---|
//! | `format` | the stored bytes |
//! | `summary` | what the list of saved clusters shows, and the reader's place in each |
//! | `recorder` | keeps the bytes of one branch up to date |
//! | `saver` | decides what to write, and under which id |
//! | `reopening` | makes a session of the bytes again |

mod format;
mod recorder;
mod reopening;
mod saver;
mod summary;

pub use reopening::{Reopened, Reopening};
pub use saver::{Occasion, Saver, Write, Written};
pub use summary::{Listed, Summary};

#[cfg(test)]
mod tests;
