//! The inside of `<ring-figure>`. The element itself is in `www/figure`. All figures of a page share this
//! module and its memory, and each has its own driver.

mod frame;
pub mod ring;

use wasm_bindgen::prelude::{JsError, wasm_bindgen};
use web_sys::Element;

use super::driver::{Driver, Handle, Service};
use super::platform::parts::{Later, part};
use super::{platform, views};
use crate::base::Result;
use crate::ui::driver::{Access, DriverProvider, DriverProviderProps, Routine, large_store};
use frame::Frame;
use gloo::render::{AnimationFrame, request_animation_frame};
use ringscope_page::figure::{Control, Figure, Play, Player, Subject};
use ringscope_page::session::PageSession;
use ringscope_page::session::on_demand::Code;
use ringscope_page::text::{self, language};
use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::{NodeRef, html};
use yewdux::Dispatch;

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
    if figure.controls.contains(&Control::Traffic) && platform::wants_less_motion() {
        figure.play = Play::Off;
    }
    Driver::fetch_code(&Code::missing(figure.script.commands())).await;
    let kind = if let Subject::View(kind) = figure.subject { Some(kind) } else { None };
    if let Some(part) = kind.and_then(views::part_of) {
        part.load().await?;
    }
    let (player, session) = Driver::with_protocol(|| Player::new(figure.clone())).await?;
    let driver = Handle::new(session);
    let playback = Playback::of(&driver);
    playback.begin(player);
    views::Views::of(&driver).choose(kind);
    // `www/translated.js` changes prototypes, which is no guest's business in another page.
    let _ = root.set_attribute("translate", "no");
    let props =
        yew::props!(DriverProviderProps { driver: driver.clone(), children: html! { <Frame /> } });
    let app = yew::Renderer::<DriverProvider>::with_root_and_props(root, props).render();
    Ok(MountedFigure {
        driver,
        set_seen: Box::new(move |is_seen| playback.set_seen(is_seen)),
        remove: Box::new(move || app.destroy()),
    })
}

/// Time for the engine in one frame, and the most that one frame advances by, in milliseconds.
const SLICE_MS: f64 = 6.0;
const LONGEST_FRAME_MS: f64 = 100.0;

/// The player as it was at its last visible change.
#[derive(Default)]
struct ShownPlayer(Option<Player>);

large_store!(ShownPlayer);

/// The animation frames of a figure. They also pass while a caption is read, when the driver would rest.
struct Playback {
    driver: Access,
    player: OnceCell<RefCell<Player>>,
    shown: Dispatch<ShownPlayer>,
    pub slider: NodeRef,
    is_seen: Cell<bool>,
    requested: Cell<Option<AnimationFrame>>,
}

impl Service for Playback {
    fn new(driver: Access) -> Self {
        driver.set_seen(false);
        let (player, slider, is_seen, requested) = Default::default();
        Self { shown: driver.store(), driver, player, slider, is_seen, requested }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for Playback {
    fn paint(&self, _: &PageSession) {
        if let Some(slider) = self.slider.cast::<HtmlInputElement>() {
            slider.set_value_as_number(self.player().borrow().position_ms);
        }
    }
}

impl Playback {
    pub fn begin(&self, player: Player) {
        self.player.get_or_init(|| player.into());
        self.show();
    }

    fn show(&self) {
        self.shown.set(ShownPlayer(Some(self.player().borrow().clone())));
    }

    fn player(&self) -> &RefCell<Player> {
        self.player.get().expect("a figure begins before it is drawn")
    }

    pub fn set_seen(self: &Rc<Self>, is_seen: bool) {
        self.is_seen.set(is_seen);
        self.request_frame(None);
    }

    /// Carries out the reader's use of a control.
    pub fn change(self: &Rc<Self>, change: &dyn Fn(&mut Player, &mut PageSession)) {
        change(&mut self.player().borrow_mut(), &mut self.driver.session_mut());
        self.show();
        self.set_seen(true);
    }

    fn request_frame(self: &Rc<Self>, last_ms: Option<f64>) {
        let (this, is_due) =
            (Rc::clone(self), self.is_seen.get() && self.player().borrow().is_playing);
        self.requested.set(is_due.then(|| {
            request_animation_frame(move |now_ms| {
                this.play((now_ms - last_ms.unwrap_or(now_ms)).min(LONGEST_FRAME_MS));
                this.request_frame(Some(now_ms));
            })
        }));
    }

    fn play(&self, elapsed_ms: f64) {
        let end_ms = platform::clock_ms() + SLICE_MS;
        let time_left = &mut || platform::clock_ms() < end_ms;
        let play =
            |session: &mut _| self.player().borrow_mut().frame(elapsed_ms, session, time_left);
        if self.driver.backstage(play) { self.show() } else { self.driver.paint() }
    }
}
