//! The drawing kit, for the ring, the stage, the views, the charts and their files. Lengths are CSS pixels.
//!
//! ```text
//!   Sheet ──▶ Picture: shapes, facts, offers ──▶ Element ──▶ the page's SVG, or a file
//! ```
//!
//! Elements carry their own colours, so the page and a saved file look the same.
//!
//! Must not depend on: the session, or any feature.

pub mod bars;
pub mod chart;
pub mod clients;
pub mod element;
pub mod geometry;
pub mod graph;
pub mod labels;
pub mod palette;
pub mod paths;
pub mod picture;
pub mod seats;
pub(crate) mod sheet;
pub mod strokes;
pub mod svg;
pub mod tree;
mod widths;
