//! The form for snapshots at regular intervals of virtual time.

use yew::prelude::*;
use yew_autoprops::autoprops;

use crate::base::{Error, Result};
use crate::scenario::Line;
use crate::ui::driver::use_driver;
use crate::ui::widgets::fields::{attempt, problem, typed};
use crate::ui::widgets::hooks::{use_message, use_text};
use ringscope_page::history::snapshots::Scheduled;
use ringscope_page::text;

#[autoprops]
#[component]
pub fn ScheduleForm(schedule: &Option<Scheduled>) -> Html {
    let driver = &use_driver();
    let (every, keep, error) = (use_text("10s"), use_text("5"), use_message());
    let start = attempt(driver, command(&every, &keep), &error);
    let off = Line::Snapshots { switch: Some("off".to_owned()), every: None, keep: None };
    let stop = attempt(driver, Ok(off), &error);
    let words = schedule.as_ref().map(words);
    html! {
        <details class="schedule" id="schedule" open={schedule.is_some()}>
            <summary>{ text!("Scheduled snapshots") }
                if let Some(words) = words { <span class="hint" role="status">{ words }</span> }
            </summary>
            if let Some(why) = schedule.as_ref().and_then(|it| it.paused.as_ref()) {
                <p class="notice" role="alert" id="schedule-paused">
                    { text!("Scheduled snapshots are paused: {why}. Delete a snapshot, then click \
                       Update to continue.", why) }
                </p>
            }
            <form class="pair" onsubmit={start}>
                <label>{ text!("Interval (cluster time)") }
                    <input id="schedule-every" value={(*every).clone()} oninput={typed(&every)}
                        aria-describedby="schedule-problem" />
                </label>
                <label>{ text!("Snapshots to keep") }
                    <input id="schedule-keep" inputmode="numeric" value={(*keep).clone()}
                        oninput={typed(&keep)} aria-describedby="schedule-problem" />
                </label>
                <button id="schedule-start" type="submit">
                    { if schedule.is_some() { text!("Update") } else { text!("Start") } }
                </button>
                if schedule.is_some() {
                    <button id="schedule-stop" type="button" onclick={stop}>
                        { text!("Stop") }
                    </button>
                }
            </form>
            { problem("schedule-problem", error.as_ref()) }
        </details>
    }
}

fn command(every: &str, keep: &str) -> Result<Line> {
    let keep = keep
        .trim()
        .parse()
        .map_err(|_| Error::invalid(text!("Snapshots to keep: enter a whole number")))?;
    Ok(Line::Snapshots { switch: None, every: Some(every.trim().parse()?), keep: Some(keep) })
}

fn words(scheduled: &Scheduled) -> String {
    let Scheduled { schedule, kept, paused } = scheduled;
    match paused {
        Some(_) => text!("paused").to_owned(),
        None => text!(
            "every {every}, {kept} of {keep} saved",
            every = schedule.every,
            kept,
            keep = schedule.keep
        ),
    }
}
