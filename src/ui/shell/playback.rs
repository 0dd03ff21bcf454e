//! The playback row: step, play, the history slider, time, speed, and skipping ahead. A lesson has a strip
//! with less.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::app::Page;
use super::header::page_menu;
use super::ticks::Ticks;
use super::time_display::{BAR_STEPS, TimeDisplay};
use crate::base::{Duration, VirtualTime};
use crate::scenario::Line;
use crate::ui::driver::{Handle, Service};
use crate::ui::ring::status::status;
use crate::ui::widgets::fields::{chosen_value, options};
use crate::ui::widgets::{PAUSE, PLAY, Slot, popovers};
use ringscope_page::history::bar::share_of;
use ringscope_page::session::pace::Speed;
use ringscope_page::session::{Action, PageSession, lines};
use ringscope_page::shell::view::View;
use ringscope_page::text;

const BACK: &str = "M12.5 5L7 10l5.5 5z";
const FORWARD: &str = "M7.5 5L13 10l-5.5 5z";

pub fn playback(page: &Page) -> Html {
    let (view, driver) = (&page.view, &page.driver);
    let display = TimeDisplay::of(driver);
    html! {
        <section class="playback" aria-label={text!("Playback")}>
            <button type="button" id="back" class="round" aria-label={text!("Back one event")}
                title={text!("Back one event (,)")} disabled={view.history_bar.event.0 <= 1} onclick={driver.performs(Action::StepBack)}>
                { icon(BACK) }
            </button>
            { play_button(view, driver, true) }
            <button type="button" id="step" class="round" aria-label={text!("Forward one event")}
                title={text!("Forward one event, then pause (.)")} onclick={driver.performs(Action::Step)}>{ icon(FORWARD) }</button>
            { slider(view, driver, 0.0, true) }
            <span id="clock" class="clock" translate="no" ref={display.clock.clone()}></span>
            { speed("speed", view, driver) }
            if view.scene.board.is_none() {
                { if view.history_bar.is_at_end { skip(view, driver) } else { to_end(driver) } }
            }
            if *page.layout.presents { { quorums(view) }{ leave(page) } } else if page.is_bare() { { page_menu(page) } }
        </section>
    }
}

/// The strip below the picture of a lesson: a slider over the lesson's own commands, Play, and the status.
pub fn strip(page: &Page) -> Html {
    let (view, driver) = (&page.view, &page.driver);
    let start = view.scene.guide.as_ref().map_or(VirtualTime(0), |it| it.start);
    let has_past = view.history_bar.ends > start;
    let is_running = !driver.ask(PageSession::is_line_over);
    let can_replay = has_past && view.scene.story.is_some() && view.workloads.is_empty();
    let from = share_of(&view.history_bar.knots, start.0 as f64);
    html! {
        <div class="strip" role="group" aria-label={text!("Playback")}>
            // Going back would drop the commands that wait.
            if has_past { { slider(view, driver, from, !is_running) } }
            if has_past || is_running {
                { play_button(view, driver, is_running || can_replay || !view.history_bar.is_at_end) }
            }
            { status(view, None, page.why()) }
            if !page.layout.explains() { { page.fill(Slot::Strip) } }
        </div>
    }
}

fn play_button(view: &View, driver: &Handle, is_enabled: bool) -> Html {
    let is_moving = view.playing && view.moves;
    let is_waiting =
        view.playing || view.scene.guide.is_some() && driver.ask(PageSession::is_line_over);
    let label = if is_moving { text!("Pause") } else { text!("Play") };
    let title = match (is_moving, is_waiting && view.history_bar.is_at_end) {
        (true, _) => text!("Pause (Space)"),
        (false, true) => text!("Play the latest request again (Space)"),
        (false, false) => text!("Play (Space)"),
    };
    html! {
        <button type="button" id="play" class="round play" aria-label={label} {title} disabled={!is_enabled}
            data-plays={is_moving.to_string()} onclick={driver.performs(Action::PlayOrPause)}>{ icon(if is_moving { PAUSE } else { PLAY }) }</button>
    }
}

/// N, R and W, for present mode, which has no menu of the cluster.
pub fn quorums(View { config, .. }: &View) -> Html {
    html! { <b id="quorums" translate="no">{ format!("N {} · R {} · W {}", config.n, config.r, config.w) }</b> }
}

fn icon(path: &'static str) -> Html {
    html! { <svg viewBox="0 0 20 20" aria-hidden="true"><path d={path} /></svg> }
}

/// The position of the cursor in the history, with a tick for each command and important event.
/// `from` is the share of the history at which it begins.
fn slider(view: &View, driver: &Handle, from: f64, is_enabled: bool) -> Html {
    let display = TimeDisplay::of(driver);
    display.follow(&view.history_bar);
    let oninput = move |event: InputEvent| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        display.scrub(input.value_as_number() / BAR_STEPS);
    };
    html! {
        <div class="slider">
            if view.scene.guide.is_none() { <Ticks bar={Rc::clone(&view.history_bar)} /> }
            <input id="scrubber" ref={TimeDisplay::of(driver).slider.clone()} type="range"
                min={((from * BAR_STEPS).ceil() as u32).to_string()} disabled={!is_enabled}
                max={(BAR_STEPS as u32).to_string()} step="1" {oninput}
                aria-label={text!("Position in history")} />
        </div>
    }
}

pub fn speed(id: &'static str, view: &View, driver: &Handle) -> Html {
    let choose = driver.on(|driver, event| {
        let chosen = chosen_value(&event);
        if let Some(speed) = Speed::ALL.into_iter().find(|speed| speed.label() == chosen) {
            driver.perform(Action::SetSpeed(speed));
        }
    });
    let option = |speed: Speed| (speed.label().to_owned(), text::of(speed.label()).to_owned());
    html! {
        <select {id} class="ghost" aria-label={text!("Speed")} title={view.pace.words()} onchange={choose}>
            { options(view.pace.speed.label(), view.pace.choices().into_iter().map(option)) }
        </select>
    }
}

/// The menu that skips a span of time.
fn skip(view: &View, driver: &Handle) -> Html {
    let span = |id: &'static str, label: &'static str, seconds: u64| {
        let onclick = driver.on_click(move |driver| {
            popovers::close_all();
            // An error is possible only at the end of virtual time.
            let span = Some(Duration::from_ms(seconds * 1_000));
            let _ = driver.run(&Line::Run { span, until: None, after: None });
        });
        html! { <button type="button" {id} class="ghost" {onclick}>{ label }</button> }
    };
    html! {
        <details class="popover skip upwards" id="skip">
            <summary title={text!("Let time pass at once, with gossip, hinted handoff and anti-entropy")}>
                { text!("Skip ahead") }
            </summary>
            <div class="sheet menu">
                { span("pass-1s", text!("Skip 1 s"), 1) }
                { span("pass-10s", text!("Skip 10 s"), 10) }
                { span("pass-60s", text!("Skip 1 minute"), 60) }
                // On a narrow page, the speed menu is here instead of in the row.
                <label class="is-narrow-only">{ text!("Speed") }{ speed("speed-there", view, driver) }</label>
            </div>
        </details>
    }
}

/// The button that returns from the past to the end of the branch.
fn to_end(driver: &Handle) -> Html {
    // The command cannot fail, since every branch has an end.
    let onclick = driver.on_click(|driver| drop(driver.run(&lines::go_to_end())));
    html! {
        <button type="button" id="end" class="past" {onclick}
            title={text!("You are viewing the past. Any change starts a new branch.")}>{ text!("Go to end") }</button>
    }
}

pub fn leave(page: &Page) -> Html {
    let presents = page.layout.presents.clone();
    html! {
        <button type="button" class="ghost" id="leave-projector" onclick={move |_| presents.set(false)}>
            { text!("Exit (Esc)") }
        </button>
    }
}
