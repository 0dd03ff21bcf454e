//! The drawing kit's elements in the page.

use yew::prelude::*;
use yew::virtual_dom::VTag;

use crate::browser::platform;
use ringscope_page::drawing::element::Element;

pub fn element(Element { tag, attributes, text, children }: Element) -> Html {
    let mut node = VTag::new(tag);
    attributes.into_iter().for_each(|(name, value)| node.add_attribute(name, value));
    text.into_iter().for_each(|text| node.add_child(text.into()));
    children.into_iter().for_each(|child| node.add_child(element(child)));
    node.into()
}

/// Returns a function that gives the value of a variable in the current theme, such as `good` for `--good`.
pub fn colours() -> impl Fn(&str) -> String {
    let root = platform::document().document_element();
    let style = root.and_then(|root| platform::window().get_computed_style(&root).ok()?);
    move |name| {
        let value = style.as_ref().and_then(|it| it.get_property_value(&format!("--{name}")).ok());
        value.unwrap_or_default()
    }
}
