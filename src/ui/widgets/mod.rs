//! Small components and hooks that several features use.

pub mod code_field;
pub mod fields;
pub mod hooks;
pub mod links;
mod panel;
pub mod popovers;
pub mod result_strip;
pub mod reveal;
pub mod roving;
pub mod size;
mod text_nodes;

pub use panel::{Draw, PanelProps, PlacePanels, TabPanel, draw, fetch, missing};
pub use result_strip::tone_class;
pub use text_nodes::with_nodes;

/// The paths of the icons on a button that plays and pauses.
pub const PLAY: &str = "M6.5 4l9 6-9 6z";
pub const PAUSE: &str = "M6 4.5h3v11H6zM11 4.5h3v11h-3z";
