//! The drawing kit in the page: its elements, charts, and the button that saves a drawing.

use yew::prelude::*;
use yew::virtual_dom::VTag;
use yew_autoprops::autoprops;

use super::hooks::use_size;
use crate::base::{Result, tenths};
use crate::ui::driver::{Handle, use_driver};
use crate::ui::platform;
use crate::ui::platform::parts::part;
use ringscope_page::drawing::element::Element;
use ringscope_page::drawing::picture::{Facts, Picture};
use ringscope_page::drawing::svg;
use ringscope_page::text;

pub fn element(Element { tag, attributes, text, children }: Element) -> Html {
    let mut node = VTag::new(tag);
    attributes.into_iter().for_each(|(name, value)| node.add_attribute(name, value));
    text.into_iter().for_each(|text| node.add_child(text.into()));
    children.into_iter().for_each(|child| node.add_child(element(child)));
    node.into()
}

/// The content of a picture as a table.
pub fn facts(Facts { columns, rows }: &Facts) -> Html {
    let row = |cells: &Vec<String>| {
        // The last cell of a short row takes the remaining columns.
        let span = |at: usize| (at + 1 == cells.len()).then(|| (columns.len() - at).to_string());
        html! { <tr>{ for cells.iter().enumerate().map(|(at, cell)| html! { <td colspan={span(at)}>{ cell }</td> }) }</tr> }
    };
    html! {
        <table translate="no">
            <thead><tr>{ for columns.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
            <tbody>{ for rows.iter().map(row) }</tbody>
        </table>
    }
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

/// The icon of a button that saves a drawing.
pub const SAVE: &str = "M10 3v10M6 9l4 4l4 -4M4 16h12";

/// A small button with an icon, beside the title of a drawing.
pub fn tool(
    id: String,
    label: &'static str,
    icon: &'static str,
    is_pressed: Option<bool>,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button type="button" class="figure-tool" {id} title={label} aria-label={label} {onclick}
            aria-pressed={is_pressed.map(|it| it.to_string())}>
            <svg viewBox="0 0 20 20" aria-hidden="true"><path d={icon} /></svg>
        </button>
    }
}

/// The content of a file: pictures, and their width.
pub type Saved = (Vec<Picture>, f64);

// The request timeline is in the main file, but the writer need not be.
part!(SAVE_DRAWING: fn(&str, Saved) -> Result<()> = save, in view_events);

fn save(name: &str, (pictures, width): Saved) -> Result<()> {
    let file = svg::stacked(&pictures, width, &colours());
    platform::save_file(&format!("ringscope-{name}.svg"), file.as_bytes())
}

/// Returns a click handler that saves `ringscope-NAME.svg` in the colours of the current theme.
pub fn on_save(
    name: &'static str,
    driver: &Handle,
    content: Callback<(), Saved>,
) -> Callback<MouseEvent> {
    driver.on_click(move |driver| {
        let content = content.emit(());
        driver.spawn(async move |_| SAVE_DRAWING.load().await?(name, content));
    })
}

pub fn save_button(name: &'static str, driver: &Handle, content: Callback<(), Saved>) -> Html {
    tool(format!("save-{name}"), text!("Save as SVG"), SAVE, None, on_save(name, driver, content))
}

/// A picture as wide as its panel, below its title. An empty one takes no room.
#[autoprops]
#[component]
pub fn Chart(
    /// Part of the name of its file.
    name: &'static str,
    /// Draws the chart in a width.
    draw: &Callback<f64, Picture>,
) -> Html {
    let driver = &use_driver();
    let room = use_node_ref();
    let width = f64::from(use_size(&room)[0].max(200));
    let (picture, draw) = (draw.emit(width), draw.clone());
    let save = save_button(name, driver, (move |()| (vec![draw.emit(width)], width)).into());
    html! {
        <figure ref={room} class="chart" hidden={picture.is_empty()}>
            <figcaption>{ &picture.title }{ save }</figcaption>
            <svg width={tenths(width)} height={tenths(picture.height)} role="img"
                aria-label={Vec::from_iter(picture.texts()).join(" ")}>
                { element(svg::elements(&picture.shapes)) }
            </svg>
        </figure>
    }
}
