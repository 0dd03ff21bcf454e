//! The ring as an image file: ring, messages, status and time in a self-contained SVG or PNG.
//!
//! The SVG is a copy of the page's elements with their computed styles written into each element.
//! Messages, which are painted on a canvas, are added as shapes.
//!
//! Caveat: the file refers to the page's fonts by name, so text looks different where they are
//! missing.

use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlImageElement, Url};
use yew::Callback;

use crate::base::{Error, Result, hundredths, tenths};
use crate::browser::driver::{Feature, Handle};
use crate::browser::platform;
use crate::browser::ring::RingCanvas;
use ringscope_page::drawing::geometry::SCENE;
use ringscope_page::ring::layout::WIDEST_MARGIN;
use ringscope_page::session::Cursor;
use ringscope_page::text;
use ringscope_page::text::counts::time_text;

/// Inherited style properties that affect the ring's elements. Lengths are in units of the image.
const INHERITED: [&str; 16] = [
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-opacity",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "paint-order",
    "font-family",
    "font-size",
    "font-weight",
    "text-anchor",
    "text-decoration-line",
    "visibility",
    "font-variant-numeric",
];

/// Size of the image. It is higher than wide, for the text below the ring.
const WIDTH: usize = 1000;
const HEIGHT: usize = 1150;
/// Number of characters in a line of text.
const LINE: usize = 84;
/// Pixels of the PNG per unit of the image.
const PNG_SCALE: u32 = 2;

/// Saves the current picture as an SVG file. `callback` receives the error, or none.
pub fn save_svg(driver: &Handle, callback: Callback<Option<String>>) {
    let file = svg(driver).and_then(|text| platform::blob(text.as_bytes(), SVG_TYPE));
    let saved = file.and_then(|file| platform::save_blob("ringscope.svg", &file));
    callback.emit(saved.err().map(|error| error.message));
}

/// Saves the current picture as a PNG file. `callback` receives the error, or none.
pub fn save_png(driver: &Handle, callback: Callback<Option<String>>) {
    let text = svg(driver);
    wasm_bindgen_futures::spawn_local(async move {
        let saved = match text {
            Ok(text) => rasterised(&text).await,
            Err(error) => Err(error),
        };
        callback.emit(saved.err().map(|error| error.message));
    });
}

const SVG_TYPE: &str = "image/svg+xml";

fn refused(_: JsValue) -> Error {
    Error::refused(text!(
        "the browser could not create the image; try the other format (SVG or PNG)"
    ))
}

/// Draws the SVG on a canvas, and saves that as a file.
async fn rasterised(svg: &str) -> Result<()> {
    let blob = platform::blob(svg.as_bytes(), SVG_TYPE)?;
    let address = Url::create_object_url_with_blob(&blob).map_err(refused)?;
    let image = HtmlImageElement::new().map_err(refused)?;
    image.set_src(&address);
    let decoded = JsFuture::from(image.decode()).await;
    // An error could only mean that the address is invalid, and it was created above.
    let _ = Url::revoke_object_url(&address);
    decoded.map_err(refused)?;
    let canvas = platform::document().create_element("canvas").map_err(refused)?;
    let canvas: HtmlCanvasElement = canvas.unchecked_into();
    let [width, height] = [WIDTH, HEIGHT].map(|side| side as u32 * PNG_SCALE);
    canvas.set_width(width);
    canvas.set_height(height);
    let context =
        canvas.get_context("2d").map_err(refused)?.ok_or(JsValue::NULL).map_err(refused)?;
    let context: CanvasRenderingContext2d = context.unchecked_into();
    let (width, height) = (f64::from(width), f64::from(height));
    context
        .draw_image_with_html_image_element_and_dw_and_dh(&image, 0.0, 0.0, width, height)
        .map_err(refused)?;
    let save = Closure::once_into_js(|blob: Option<Blob>| {
        if let Some(blob) = blob {
            // This runs after the function has returned, so an error can no longer be reported.
            let _ = platform::save_blob("ringscope.png", &blob);
        }
    });
    canvas.to_blob(save.unchecked_ref()).map_err(refused)
}

/// Builds the whole image.
fn svg(driver: &Handle) -> Result<String> {
    let square = platform::document().query_selector(".ring").map_err(refused)?;
    let square = square.ok_or(JsValue::NULL).map_err(refused)?;
    let style = platform::window().get_computed_style(&square).map_err(refused)?;
    let colour = |name: &str, default: &str| {
        let value = style.as_ref().and_then(|style| style.get_property_value(name).ok());
        value
            .map(|value| value.trim().to_owned())
            .filter(|it| !it.is_empty())
            .unwrap_or(default.into())
    };
    let mut text = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {HEIGHT}\" \
         width=\"{WIDTH}\" height=\"{HEIGHT}\" font-family=\"system-ui, sans-serif\" \
         xml:space=\"preserve\">\
         <rect width=\"100%\" height=\"100%\" fill=\"{}\"/>",
        colour("--surface", "#fff")
    );
    // The names of items may reach out of the square.
    let scale = SCENE / (SCENE + 2.0 * WIDEST_MARGIN);
    let margin = tenths(WIDEST_MARGIN * scale);
    text += &format!("<g transform=\"translate({margin} {margin}) scale({})\">", hundredths(scale));
    for layer in [".ring-ground", ".ring-scene"] {
        let element = square.query_selector(layer).map_err(refused)?;
        text += &copy(&element.ok_or(JsValue::NULL).map_err(refused)?)?;
    }
    text += &RingCanvas::of(driver).messages_as_svg();
    text += "</g>";
    text += &caption(driver, &colour("--text", "#222"), &colour("--muted", "#666"));
    text += "</svg>";
    // XML does not know HTML's names of characters, and cannot contain most control characters.
    let is_forbidden = |it| matches!(it, ..' ' | '\u{fffe}' | '\u{ffff}');
    Ok(text.replace("&nbsp;", "\u{a0}").replace(is_forbidden, " ") + "\n")
}

/// Copies a layer with its computed styles.
fn copy(layer: &Element) -> Result<String> {
    let clone = layer.clone_node_with_deep(true).map_err(refused)?;
    let clone: Element = clone.unchecked_into();
    let [from, to] = [layer, &clone].map(|root| root.query_selector_all("*"));
    let (from, to) = (from.map_err(refused)?, to.map_err(refused)?);
    for at in 0..from.length() {
        let (Some(from), Some(to)) = (from.get(at), to.get(at)) else { continue };
        let (from, to): (Element, Element) = (from.unchecked_into(), to.unchecked_into());
        write_style(&from, &to).map_err(refused)?;
    }
    write_style(layer, &clone).map_err(refused)?;
    for name in ["width", "height"] {
        clone.set_attribute(name, &WIDTH.to_string()).map_err(refused)?;
    }
    clone.set_attribute("overflow", "visible").map_err(refused)?;
    Ok(clone.outer_html())
}

/// Writes the styles of an element that differ from those of its parent, or removes it if it is hidden.
fn write_style(from: &Element, to: &Element) -> std::result::Result<(), JsValue> {
    let computed =
        |element: &Element| platform::window().get_computed_style(element).ok().flatten();
    let parent_style = from.parent_element().and_then(|parent| computed(&parent));
    let (Some(own_style), Some(parent_style)) = (computed(from), parent_style) else {
        return Ok(());
    };
    if own_style.get_property_value("display")? == "none" {
        to.remove();
        return Ok(());
    }
    let mut style = String::new();
    for name in INHERITED {
        let value = own_style.get_property_value(name)?;
        if value != parent_style.get_property_value(name)? {
            style += &format!("{name}:{value};");
        }
    }
    let opacity = own_style.get_property_value("opacity")?;
    // An element that is fading in is drawn with its final opacity.
    if opacity != "1" && own_style.get_property_value("animation-name")? == "none" {
        style += &format!("opacity:{opacity}");
    }
    for name in ["class", "role", "tabindex", "aria-label", "aria-pressed"] {
        to.remove_attribute(name)?;
    }
    match style.is_empty() {
        true => to.remove_attribute("style"),
        false => to.set_attribute("style", &style),
    }
}

/// The request in focus, the status, and the time, below the ring.
fn caption(driver: &Handle, text: &str, muted: &str) -> String {
    let view = driver.view();
    let title = view.scene.story.as_ref().map(|story| story.title());
    let mut lines: Vec<String> = vec![String::new()];
    for word in view.headline.words.split_whitespace() {
        if lines.last().is_some_and(|line| line.chars().count() + word.chars().count() > LINE) {
            lines.push(String::new());
        }
        let line = lines.last_mut().expect("there is a line");
        *line += if line.is_empty() { "" } else { " " };
        *line += word;
    }
    let mut svg = format!(
        "<text x=\"40\" y=\"1035\" font-size=\"26\" font-weight=\"700\" fill=\"{text}\">{}</text>\
         <text x=\"960\" y=\"1035\" font-size=\"22\" text-anchor=\"end\" fill=\"{muted}\">{}</text>",
        escaped(title.as_deref().unwrap_or_default()),
        text!("at {at}", at = time_text(driver.ask(Cursor).shown_us))
    );
    for (at, line) in lines.iter().take(3).enumerate() {
        let y = 1070 + 30 * at;
        svg += &format!(
            "<text x=\"40\" y=\"{y}\" font-size=\"22\" fill=\"{text}\">{}</text>",
            escaped(line)
        );
    }
    svg
}

/// Escapes text for an XML element.
pub(super) fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;")
}
