//! Build: the map of the levels, and the screen of the open one.
//!
//! | module | contents |
//! |---|---|
//! | `state`, `opening` | the open level; the ways to it, from an address, the course, a file or homework |
//! | `judge`, `attack` | the worker that runs a student's code; the jobs that the buttons give it |
//! | `map`, `head` | the list of levels; the header |
//! | `task` | the first card: story, promises, tips and code |
//! | `result`, `stage`, `story`, `asides` | the second card: the verdict, and the run or another text |

mod asides;
mod attack;
mod head;
pub mod judge;
mod map;
mod opening;
mod result;
mod stage;
mod state;
mod story;
mod task;

use std::rc::Rc;

use yew::prelude::*;

use super::driver::{Handle, Service};
use super::platform::parts::{Later, part};
use super::widgets::frame::{self, Enter, Frame};
use super::widgets::{Draw, Fill, PanelProps, use_panel};
use crate::base::Result;
pub use opening::Assigned;
use ringscope_course::build::playback::Playback;
use ringscope_page::address::Activity;
use ringscope_page::learn::BUILD;
use ringscope_page::text;
use state::{Build, Open};

pub static FRAME: Frame =
    Frame { activity: Activity::Level, tab: BUILD, panel: &PANEL, slots: &SLOTS, opening: &ENTER };

part!(pub PANEL: Draw = |panel| html! { <Panel ..panel.props() /> }, in build);
part!(SLOTS: Fill = head::fill, in build);
part!(ENTER: Enter = |driver| Box::pin(Build::of(driver).follow_address()), in build);
part!(
    pub OPEN_TASK: fn(&Handle, Assigned) -> Later<Result<()>> = |driver, task| Box::pin(Build::of(driver).open_task(task)),
    in build
);

#[component]
fn Panel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let (build, driver) = (Build::of(&panel.driver), &panel.driver);
    let (shown, is_hidden) = (Rc::clone(&build), panel.is_hidden);
    use_effect(move || {
        if !is_hidden {
            shown.take_handover();
        }
    });
    let state = build.store.get();
    match &state.open {
        _ if is_hidden => Html::default(),
        None => map::map(&state, driver),
        Some(open) => html! {
            <div class={classes!("build", open.shows_result.then_some("shows-result"))} key={open.number}>
                { sides(open, driver) }
                { task::card(open, driver) }
                { result::card(open, &state, driver) }
            </div>
        },
    }
}

/// On a narrow screen, the two cards take turns.
fn sides(open: &Open, driver: &Handle) -> Html {
    let side = |id: &'static str, label: &'static str, shows_result: bool| {
        let onclick = on_open(driver, move |it| it.shows_result = shows_result);
        html! { <button type="button" {id} aria-pressed={(open.shows_result == shows_result).to_string()} {onclick}>{ label }</button> }
    };
    html! { <div class="segments build-sides">{ side("show-task", text!("Task and code"), false) }{ side("show-result", text!("Result"), true) }</div> }
}

/// Returns the click handler of a button.
fn on(driver: &Handle, act: impl Fn(&Rc<Build>) + 'static) -> Callback<MouseEvent> {
    driver.on_click(move |driver| act(&Build::of(driver)))
}

fn on_open(driver: &Handle, change: impl Fn(&mut Open) + 'static) -> Callback<MouseEvent> {
    on(driver, move |build| _ = build.change(&change))
}

fn on_run(driver: &Handle, change: impl Fn(&mut Playback) + 'static) -> Callback<MouseEvent> {
    on_open(driver, move |open| open.results.shown_mut().into_iter().for_each(&change))
}

fn problem(text: Option<&String>) -> Html {
    frame::problem("build-problem", text)
}
