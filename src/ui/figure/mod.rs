//! The inside of `<ring-figure>`. The element itself is in `www/figure`. All figures of a page share this
//! module and its memory, and each has its own driver.

mod controls;
mod frame;
mod quorum;
mod state;

use wasm_bindgen::prelude::{JsError, wasm_bindgen};
use web_sys::Element;

use super::driver::{Driver, Feature, Handle};
use super::platform::parts::{Later, part};
use super::{platform, views};
use crate::base::Result;
use frame::{Frame, FrameProps};
use ringscope_page::figure::{Figure, Play, Player, Subject};
use ringscope_page::session::on_demand::Code;
use ringscope_page::text::{self, language};
use state::Playback;

part!(MOUNT: fn(Element, String) -> Later<Result<MountedFigure>> = |root, query| Box::pin(mount(root, query)), in figure);

#[wasm_bindgen]
pub struct MountedFigure {
    driver: Handle,
    // Closures keep the code of figures out of the main file.
    set_seen: Box<dyn Fn(bool)>,
    remove: Box<dyn FnOnce()>,
}

#[wasm_bindgen]
impl MountedFigure {
    /// A figure plays only while it is seen.
    #[wasm_bindgen(js_name = setSeen)]
    pub fn set_seen(&self, is_seen: bool) {
        (self.set_seen)(is_seen);
    }

    /// Paints the figure in its current colours and size.
    pub fn repaint(&self) {
        self.driver.resized();
    }

    pub fn remove(self) {
        self.set_seen(false);
        (self.remove)();
    }
}

/// Draws a figure into an element. The query has its attributes and its text.
///
/// # Errors
/// If the figure has a mistake, or its code cannot be fetched.
#[wasm_bindgen(js_name = mountFigure)]
pub async fn mount_figure(
    root: Element,
    query: String,
) -> std::result::Result<MountedFigure, JsError> {
    let mounted = async { MOUNT.load().await?(root, query).await };
    mounted.await.map_err(|error| JsError::new(&error.message))
}

/// Sets the language of all figures.
#[wasm_bindgen(js_name = translateFigures)]
pub fn translate_figures(code: &str, catalogue: &str) {
    language::named(code).into_iter().for_each(|it| text::speak(it.code, Some(catalogue)));
}

async fn mount(root: Element, query: String) -> Result<MountedFigure> {
    let mut figure = Figure::parse(&query)?;
    if figure.play == Play::Loop && platform::wants_less_motion() {
        figure.play = Play::Once;
    }
    Driver::fetch_code(&Code::missing(figure.script.commands())).await;
    let kind = if let Subject::View(kind) = figure.subject { Some(kind) } else { None };
    if let Some(part) = kind.and_then(views::part_of) {
        part.load().await?;
    }
    let (player, session) = Player::new(figure)?;
    let driver = Handle::new(session);
    let playback = Playback::of(&driver);
    playback.begin(player);
    views::Views::of(&driver).choose(kind);
    let app =
        yew::Renderer::<Frame>::with_root_and_props(root, FrameProps { driver: driver.clone() })
            .render();
    Ok(MountedFigure {
        driver,
        set_seen: Box::new(move |is_seen| playback.set_seen(is_seen)),
        remove: Box::new(move || app.destroy()),
    })
}
