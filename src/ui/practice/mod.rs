//! Practice: the map of the skills, and exercises on a screen of their own or in a lesson.
//!
//! | module | contents |
//! |---|---|
//! | `state` | the open round, its address, and the reader's place in it |
//! | `map`, `head`, `own`, `summary` | the skills; the header; Own numbers; the end of mixed exercises |
//! | `card`, `parts` | one exercise with its picture; the rows of its answer |
//! | `block` | an exercise in a lesson |

mod block;
mod card;
mod head;
mod map;
mod own;
mod parts;
mod state;
mod summary;

use super::widgets::hooks::use_part;
use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::driver::{Handle, Service, use_driver};
use super::platform::parts::part;
use super::widgets::frame::{Enter, Frame};
use super::widgets::{self, Draw, Fill, PanelProps, use_panel};
use ringscope_page::address::{Activity, Destination};
use ringscope_page::learn::PRACTICE;
use state::{Practice, State};

pub use card::{Act, Card, Posed};

pub static FRAME: Frame = Frame {
    activity: Activity::Exercise,
    tab: PRACTICE,
    panel: &PANEL,
    slots: &SLOTS,
    opening: &ENTER,
};

part!(pub PANEL: Draw = |panel| html! { <Panel ..panel.props() /> }, in practice);
part!(SLOTS: Fill = head::fill, in practice);
part!(ENTER: Enter = |driver| Box::pin(Practice::of(driver).enter()), in practice);
part!(CHOOSE: fn(&Handle, &str) = |driver, line| Practice::of(driver).choose(Some(line)), in practice);
part!(BLOCK: fn(&str) -> Html = |line| html! { <block::Block key={line} line={line.to_owned()} /> }, in practice);

/// Opens the exercises of a line. If their code cannot be fetched, the tab says so.
pub fn open(line: &'static str, driver: &Handle) {
    let driver = driver.clone();
    wasm_bindgen_futures::spawn_local(async move {
        FRAME.enter(&driver).await;
        match CHOOSE.load().await {
            Ok(choose) => choose(&driver, line),
            Err(_) => driver.open(Destination::Tab(PRACTICE)),
        }
    });
}

/// Draws an exercise within a lesson, and first fetches its code.
pub fn block(line: &str) -> Html {
    html! { <Awaited line={line.to_owned()} /> }
}

/// It follows its code by itself, since the lesson around it does not change when that arrives.
#[autoprops]
#[component]
fn Awaited(line: &String) -> Html {
    let driver = &use_driver();
    match use_part(&BLOCK, !BLOCK.has_failed()) {
        Some(draw) => draw(line),
        None => html! { <div>{ widgets::missing(&BLOCK, driver) }</div> },
    }
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let (practice, driver) = (Practice::of(&panel.driver), &panel.driver);
    let shown = Rc::clone(&practice);
    use_effect_with(panel.is_hidden, move |is_hidden| {
        if !is_hidden {
            wasm_bindgen_futures::spawn_local(shown.enter());
        }
    });
    let state = driver.get::<State>();
    let act = driver.on(|driver, act| Practice::of(driver).act(act));
    match &state.round {
        _ if panel.is_hidden => Html::default(),
        None => map::map(state.problem.as_ref(), driver),
        Some(_) if let Some(line) = &state.own => {
            html! { <own::OwnNumbers line={line.clone()} /> }
        }
        Some(round) if round.attempt().is_none() => summary::summary(round, driver),
        Some(round) => {
            html! { <Card posed={Rc::clone(round) as Rc<dyn Posed>} {act} is_alone=true /> }
        }
    }
}

/// Returns the click handler of a button.
fn on(driver: &Handle, act: impl Fn(&Rc<Practice>) + 'static) -> Callback<MouseEvent> {
    driver.on_click(move |driver| act(&Practice::of(driver)))
}

/// Returns a seed for the next exercise.
pub fn seed() -> u64 {
    (js_sys::Math::random() * f64::from(u32::MAX)) as u64
}
