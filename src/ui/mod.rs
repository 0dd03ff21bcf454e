//! The browser half of the page: components, and the state that needs a browser. The other half is the
//! crate `ringscope-page`, with the same folders for features.
//!
//! ```text
//!   component ── action or command ──▶ Driver ──▶ PageSession
//!       ▲                                │ each animation frame advances virtual time
//!       ├────────── View, Query ◀────────┤ after an event: virtual DOM, SVG
//!       └────────── stores ◀─────────────┘ in each frame: a Routine paints, or proceeds
//! ```
//!
//! | module | contents |
//! |---|---|
//! | [`shell`] | the start, the door, the layout, the header and the playback row; lists the features |
//! | [`ring`], [`views`], [`inspector`], [`why`] | the pictures, the details of the selection, and the explanation of a result |
//! | [`lessons`], [`data`], [`cluster`], [`load`], [`history`] | the five places, each with its tabs |
//! | [`challenges`], [`build`], [`practice`], [`homework`] | more tabs of Learn |
//! | [`side_by_side`] | a dialog that plays two runs of a comparison |
//! | [`figure`] | one picture in another page |
//! | [`files`], [`share`] | import and export; links, and the run that the page opens with |
//! | [`saving`] | the reader's clusters in the browser's database |
//! | [`host`], [`live`] | the page in a frame; the page of `ringscope serve` |
//! | [`widgets`] | small components that several features use |
//! | [`driver`] | animation frames, the stores, and the way from components to the session |
//! | [`platform`] | the browser's APIs, and code that loads later |

pub mod build;
pub mod challenges;
pub mod cluster;
pub mod data;
pub mod driver;
pub mod figure;
pub mod files;
pub mod history;
pub mod homework;
pub mod host;
pub mod inspector;
pub mod lessons;
pub mod live;
pub mod load;
pub mod platform;
pub mod practice;
pub mod ring;
pub mod saving;
pub mod share;
pub mod shell;
pub mod side_by_side;
#[cfg(test)]
mod testing;
pub mod views;
pub mod why;
pub mod widgets;
