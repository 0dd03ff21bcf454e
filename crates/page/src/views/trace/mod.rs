//! The space-time diagram of the whole run: a lane for each client and node, time downwards, and an
//! arrow from the departure of each message to its arrival.
//!
//! ```text
//!   events ─▶ filter ─▶ layout ─▶ drawing ─▶ picture, and hits
//!             which     heights   a window   shapes       areas to click
//! ```
//!
//! Only the visible window is drawn, so that a long run scrolls as smoothly as a short one. The
//! only work per event is to compute its height, once.
//!
//! Caveat: the heights depend on the filter. An event is further down if more events are shown.

pub mod absences;
pub mod arrows;
pub mod drawing;
pub mod filter;
pub mod hits;
pub mod labels;
pub mod lanes;
pub mod layout;
pub(super) mod messages;
