//! Small components and hooks that several features use.

pub mod board;
pub mod code_field;
pub mod draft;
pub mod drawing;
pub mod fields;
pub mod frame;
pub mod goals;
mod handover;
pub mod hooks;
pub mod links;
pub mod manual;
pub mod overlap;
mod panel;
pub mod popovers;
mod present_mode;
pub mod rate_slider;
pub mod result_strip;
pub mod roving;
pub mod stars;
pub mod terms;
#[cfg(test)]
mod tests;

pub use handover::Handover;
pub use panel::{
    Draw, Fill, PanelContext, PanelProps, PlacePanels, Slot, TabPanel, draw, missing, use_panel,
};
pub use present_mode::PresentMode;
pub use ringscope_page::story::tone_class;

use yew::prelude::*;

/// The paths of the icons on a button that plays and pauses.
pub const PLAY: &str = "M6.5 4l9 6-9 6z";
pub const PAUSE: &str = "M6 4.5h3v11H6zM11 4.5h3v11h-3z";

/// Fills the gaps of a text with HTML:
/// `with_nodes(text!("Back on branch {name}."), &[("name", html! { <b>{ name }</b> })])`.
pub fn with_nodes(text: &str, values: &[(&str, Html)]) -> Html {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some((before, name, after)) = ringscope_page::text::next_placeholder(rest) {
        parts.push(html! { before.to_owned() });
        parts.extend(values.iter().find(|(other, _)| *other == name).map(|(_, node)| node.clone()));
        rest = after;
    }
    parts.push(html! { rest.to_owned() });
    parts.into_iter().collect()
}
