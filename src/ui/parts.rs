//! Parts of the page whose code loads after the page is usable: most tabs, the inspector, the
//! dialogs, and the trace.
//!
//! The release build uses the feature `parts`. It is split at the functions that [`parts!`]
//! generates, with one file for each part (`xtask/src/page/parts.rs`). Without the feature, all
//! code is in one file.
//!
//! A part loads when the browser is idle, or at once if it is visible. Some load only then. Until
//! then, a text in its place says that it is loading. If its file cannot be fetched, the user can
//! try again.

use std::cell::Cell;
use std::future::Future;
use std::pin::Pin;
use std::thread::LocalKey;

use yew::prelude::*;

use super::app::Page;
use super::layout::{Drawer, Overlay};
use super::places::Tab;
use super::{browser, late, panels};
use crate::ui::text::text;

/// A piece of the page that one of the parts draws.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Piece {
    Tab(Tab),
    Drawer(Drawer),
    Overlay(Overlay),
    /// The popover of the cluster chip in the header.
    ClusterMenu,
    /// The menu "More" in the header.
    PageMenu,
    /// The timeline of all events.
    AllEvents,
}

/// Draws a piece. The last argument says whether it is hidden.
type Draw = fn(Piece, &Page, bool) -> Html;

/// The file of a part could not be fetched. The browser's console shows the reason.
pub struct NotLoaded;

#[cfg(feature = "parts")]
impl From<wasm_split_helpers::SplitLoaderError> for NotLoaded {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> Self {
        NotLoaded
    }
}

#[derive(Clone, Copy)]
enum State {
    Loading,
    Loaded(Draw),
    Failed,
}

type Loading = Pin<Box<dyn Future<Output = Result<Draw, NotLoaded>>>>;

struct Part {
    has: fn(Piece) -> bool,
    load: fn() -> Loading,
    state: &'static LocalKey<Cell<State>>,
}

/// Declares the parts, one per line: `pieces => name(function that draws them)`. The file of a part
/// contains its name.
macro_rules! parts {
    ($($pieces:pat => $name:ident($draw:path)),+ $(,)?) => {
        static PARTS: &[Part] = &[$(Part {
            has: |piece| matches!(piece, $pieces),
            load: || Box::pin($name()),
            state: {
                thread_local!(static STATE: Cell<State> = const { Cell::new(first_state($draw)) });
                &STATE
            },
        }),+];

        $(
            #[cfg(feature = "parts")]
            #[wasm_split_helpers::wasm_split($name, fallible)]
            fn $name() -> Result<Draw, NotLoaded> {
                Ok($draw)
            }

            #[cfg(not(feature = "parts"))]
            async fn $name() -> Result<Draw, NotLoaded> {
                Ok($draw)
            }
        )+
    };
}

parts! {
    Piece::Tab(Tab::Lessons) | Piece::Overlay(Overlay::Lesson) => learn(panels::learn),
    Piece::Tab(Tab::Query | Tab::Code | Tab::Tables) => data(panels::data),
    Piece::Tab(Tab::Nodes | Tab::Faults | Tab::Settings) | Piece::ClusterMenu => cluster(panels::cluster),
    Piece::Tab(Tab::Workload | Tab::Results) => load(panels::load),
    Piece::Tab(Tab::Compare) => compare(panels::compare),
    Piece::Tab(Tab::Find) => find(panels::find),
    Piece::Tab(Tab::Events | Tab::Branches | Tab::Snapshots) => history(panels::history),
    Piece::Drawer(_) => inspect(panels::drawer),
    Piece::Overlay(_) | Piece::PageMenu => share(panels::overlay),
    Piece::AllEvents => trace(panels::all_events),
}

const fn first_state(draw: Draw) -> State {
    if cfg!(feature = "parts") { State::Loading } else { State::Loaded(draw) }
}

impl Part {
    fn is_loaded(&self) -> bool {
        matches!(self.state.get(), State::Loaded(_))
    }

    /// Loads the part if necessary. Calls `changed` after every change of its state.
    fn load(&'static self, changed: impl Fn() + 'static) {
        if self.is_loaded() {
            return;
        }
        self.state.set(State::Loading);
        changed();
        wasm_bindgen_futures::spawn_local(async move {
            // Starts to fetch both files at the same time. The second call below shares this
            // request.
            wasm_bindgen_futures::spawn_local(async { drop(late::load().await) });
            let loaded = (self.load)().await;
            let state = match (loaded, late::load().await) {
                (Ok(draw), Ok(())) => State::Loaded(draw),
                _ => State::Failed,
            };
            self.state.set(state);
            changed();
        });
    }
}

/// Whether a part loads only when it is opened, because most visitors never need it.
fn is_rare(part: &Part) -> bool {
    [Tab::Compare, Tab::Find].into_iter().any(|tab| (part.has)(Piece::Tab(tab)))
}

fn part_of(piece: Piece) -> Option<&'static Part> {
    PARTS.iter().find(|part| (part.has)(piece))
}

/// Draws pieces, and loads the code that they need.
#[derive(Clone)]
pub struct Parts {
    redraw: Callback<()>,
}

/// Loads the parts that are visible now, and most others when the browser is idle. Calls `redraw`
/// when the state of a part changes.
#[hook]
pub fn use_parts(shown: Vec<Piece>, redraw: Callback<()>) -> Parts {
    let parts = Parts { redraw };
    {
        let parts = parts.clone();
        use_effect_with((), move |()| {
            // After a failure, the user decides when to try again.
            let is_wanted =
                |part: &&Part| !matches!(part.state.get(), State::Failed) && !is_rare(part);
            browser::when_idle(move || {
                PARTS.iter().filter(is_wanted).for_each(|part| parts.load(part));
            });
        });
    }
    {
        let parts = parts.clone();
        use_effect_with(shown, move |shown| {
            shown.iter().filter_map(|piece| part_of(*piece)).for_each(|part| parts.load(part));
        });
    }
    // Scripts that drive the page wait for this attribute.
    let are_loaded = PARTS.iter().all(|part| part.is_loaded() || is_rare(part));
    use_effect_with(are_loaded, |&are_loaded| {
        let state = if are_loaded { "loaded" } else { "loading" };
        let root = browser::document().document_element();
        let _ = root.map(|root| root.set_attribute("data-parts", state));
    });
    parts
}

impl Parts {
    fn load(&self, part: &'static Part) {
        let redraw = self.redraw.clone();
        part.load(move || redraw.emit(()));
    }

    /// Draws the piece, or a message while its code is missing.
    pub fn draw(&self, piece: Piece, page: &Page, is_hidden: bool) -> Html {
        let Some(part) = part_of(piece) else { return Html::default() };
        match part.state.get() {
            State::Loaded(draw) => draw(piece, page, is_hidden),
            _ if is_hidden => Html::default(),
            State::Loading => html! { <p class="hint" role="status">{ text!("Loading …") }</p> },
            State::Failed => {
                let parts = self.clone();
                let retry = move |_| parts.load(part);
                html! {
                    <div class="problem" role="alert">
                        <p>
                            { text!("This part of the page could not be loaded. Check the connection and \
                                     try again. If that does not help, reload the page.") }
                        </p>
                        <button type="button" onclick={retry}>{ text!("Try again") }</button>
                    </div>
                }
            }
        }
    }
}
