//! Texts whose gaps are filled with HTML.

use yew::prelude::*;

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
