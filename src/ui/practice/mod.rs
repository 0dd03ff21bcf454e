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

use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::driver::{Feature, Handle};
use super::platform::parts::part;
use super::widgets::frame::{Enter, Frame};
use super::widgets::{self, Draw, Fill, PanelProps};
use ringscope_page::address::{Activity, Destination};
use ringscope_page::learn::PRACTICE;
use state::Practice;

pub use card::{Act, Card, Posed};

pub static FRAME: Frame = Frame {
    activity: Activity::Exercise,
    tab: PRACTICE,
    panel: &PANEL,
    slots: &SLOTS,
    opening: &ENTER,
};

part!(pub PANEL: Draw = |props| html! { <Panel ..props.clone() /> }, in practice);
part!(SLOTS: Fill = head::fill, in practice);
part!(ENTER: Enter = |driver| Box::pin(Practice::of(driver).enter()), in practice);
part!(CHOOSE: fn(&Handle, &str) = |driver, line| Practice::of(driver).choose(Some(line)), in practice);
part!(BLOCK: fn(&str) -> Html = |line| html! { <block::Block line={line.to_owned()} /> }, in practice);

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

/// Returns the line with which the reader has clicked Make a sheet, once.
pub fn take_line_for_sheet(driver: &Handle) -> Option<String> {
    Practice::of(driver).state.borrow_mut().for_sheet.take()
}

/// Draws an exercise within a lesson, and first fetches its code.
pub fn block(line: &str, driver: &Handle) -> Html {
    html! { <Awaited line={line.to_owned()} driver={driver.clone()} /> }
}

/// It draws itself again when its code has arrived, since the lesson around it has not changed.
#[autoprops]
#[component]
fn Awaited(line: &String, driver: &Handle) -> Html {
    let redraw = use_force_update();
    let loaded = redraw.clone();
    use_effect_with(BLOCK.get().is_none() && !BLOCK.has_failed(), move |is_awaited| {
        if *is_awaited {
            wasm_bindgen_futures::spawn_local(async move {
                // The part keeps a failure, and `missing` shows it.
                let _ = BLOCK.load().await;
                loaded.force_update();
            });
        }
    });
    match BLOCK.get() {
        Some(draw) => draw(line),
        // The click is that on Try again.
        None => {
            html! { <div onclick={move |_| redraw.force_update()}>{ widgets::missing(&BLOCK, driver) }</div> }
        }
    }
}

#[component]
fn Panel(props: &PanelProps) -> Html {
    let (practice, driver) = (Practice::of(&props.driver), &props.driver);
    let shown = Rc::clone(&practice);
    use_effect_with(props.is_hidden, move |is_hidden| {
        if !is_hidden {
            wasm_bindgen_futures::spawn_local(shown.enter());
        }
    });
    let state = practice.state.borrow();
    let act = driver.on(|driver, act| Practice::of(driver).act(act));
    match &state.round {
        _ if props.is_hidden => Html::default(),
        None => map::map(state.problem.as_ref(), driver),
        Some(_) if let Some(line) = &state.own => {
            html! { <own::OwnNumbers line={line.clone()} driver={driver.clone()} /> }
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
