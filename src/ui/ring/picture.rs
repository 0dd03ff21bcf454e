//! The ring as an image file, in SVG or PNG.

use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement, Url};
use yew::{Callback, Html};

use crate::base::{Error, Result};
use crate::ui::driver::{Handle, Service};
use crate::ui::platform;
use crate::ui::platform::parts::part;
use crate::ui::ring::RingCanvas;
use crate::ui::widgets::drawing::{SAVE, colours, tool};
use ringscope_page::ring::draw::File;
use ringscope_page::text;

/// The width of the PNG, in pixels.
const WIDTH: u32 = 2000;

/// Saves the current picture as an SVG file. `callback` receives the error, or none.
pub fn save_svg(driver: &Handle, callback: Callback<Option<String>>) {
    callback.emit(save(driver).err().map(|error| error.message));
}

fn save(driver: &Handle) -> Result<()> {
    platform::save_blob("ringscope.svg", &platform::blob(svg(driver)?.as_bytes(), SVG_TYPE)?)
}

part!(SAVE_RING: fn(&Handle) -> Result<()> = save, in share);

pub(crate) fn save_button(driver: &Handle) -> Html {
    let onclick = driver.on_click(|driver| driver.spawn(async |it| SAVE_RING.load().await?(it)));
    tool("save-ring".to_owned(), text!("Save as SVG"), SAVE, None, onclick)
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
    let [width, height] = [WIDTH, WIDTH * image.natural_height() / image.natural_width().max(1)];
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

fn svg(driver: &Handle) -> Result<String> {
    let (canvas, scene) = (RingCanvas::of(driver), &driver.view().scene);
    let layout = &canvas.layout().ok_or(JsValue::NULL).map_err(refused)?;
    Ok(driver.ask(File { scene, layout, sprites: &canvas.sprites(), colours: &colours() }))
}
