//! The header of the map and of an exercise, and its entries in the menu "More".

use yew::prelude::*;

use super::state::{Practice, State};
use super::{FRAME, on, seed};
use crate::ui::driver::{Handle, OpenActivity, Service};
use crate::ui::host::controls;
use crate::ui::platform;
use crate::ui::widgets::fields::{chosen_value, options};
use crate::ui::widgets::frame::{Back, Header};
use crate::ui::widgets::{PanelContext, Slot, popovers};
use ringscope_course::practice::skill::IN_A_ROW;
use ringscope_course::practice::{LEVELS, Round};
use ringscope_page::learn::{COURSE, PRACTICE};
use ringscope_page::text;

pub fn fill(slot: Slot, PanelContext { driver, .. }: &PanelContext) -> Html {
    let state = driver.get::<State>();
    match (slot, &state.round) {
        (Slot::Header, None) => {
            let back = Back {
                id: "to-course",
                label: COURSE.label(),
                onclick: on(driver, |it| it.leave_for_course()),
            };
            Header {
                back: Some(back),
                id: "practice-title",
                title: PRACTICE.label().into(),
                ..Header::default()
            }
            .draw()
        }
        (Slot::Header, Some(round)) => {
            let back = Back {
                id: "all-skills",
                label: PRACTICE.label(),
                onclick: on(driver, |it| it.choose(None)),
            };
            // A course page has chosen the exercise.
            let is_alone =
                controls::is_embedded() && FRAME.named().is_some_and(|it| !it.is_empty());
            let (title, tools) =
                (Practice::of(driver).title().unwrap_or_default(), tools(round, driver));
            Header {
                back: (!is_alone).then_some(back),
                id: "practice-title",
                title,
                tools,
                ..Header::default()
            }
            .draw()
        }
        (Slot::Menu, round) => html! {
            <>
                if round.as_ref().is_some_and(|it| it.line.is_some()) {
                    { own_numbers("more-own-numbers", "ghost", driver) }
                    { make_sheet("more-make-sheet", Some("ghost"), driver) }
                }
                { controls::new_tab(&FRAME.query(Some(&state.line)), "button ghost") }
            </>
        },
        _ => Html::default(),
    }
}

fn tools(round: &Round, driver: &Handle) -> Html {
    let (count, streak) = (round.attempts.len(), round.streak());
    if round.line.is_none() {
        let position = round.attempt().map(|it| {
            text!(
                "{number} of {count}: {title}",
                number = round.at + 1,
                count,
                title = it.exercise.kind().title()
            )
        });
        return html! { <span class="hint" id="mixed-position">{ position }</span> };
    }
    let onchange = driver.on(|driver, event: Event| {
        let (practice, level) = (Practice::of(driver), chosen_value(&event).parse().unwrap_or(1));
        practice.change(|round| round.choose_level(level, &mut *platform::text_storage(), seed()));
        practice.leave_whole_line();
    });
    let levels = LEVELS.map(|level| (level.to_string(), text!("Level {level}", level)));
    let levels = round
        .level
        .is_none()
        .then(|| (String::new(), text!("Level").to_owned()))
        .into_iter()
        .chain(levels);
    html! {
        <>
            if round.level.is_some() {
                <span id="streak" role="img" aria-label={text!("Right answers in a row: {streak} of {count}", streak, count = IN_A_ROW)}>
                    { for (0..IN_A_ROW).map(|at| html! { <i class={(at < streak).then_some("on")}></i> }) }
                    <span class="is-roomy">{ text!("in a row") }</span>
                </span>
            }
            <select id="practice-level" aria-label={text!("Level")} {onchange}>
                { options(&round.level.map(|it| it.to_string()).unwrap_or_default(), levels) }
            </select>
            { own_numbers("own-numbers", "ghost is-roomy", driver) }
        </>
    }
}

/// A course page has its own way to set homework.
pub fn make_sheet(id: &'static str, class: Option<&'static str>, driver: &Handle) -> Html {
    let onclick = on(driver, |practice| {
        popovers::escape_all();
        practice.make_sheet();
    });
    html! { if !controls::is_embedded() { <button type="button" {id} {class} {onclick}>{ text!("Make a sheet") }</button> } }
}

fn own_numbers(id: &'static str, class: &'static str, driver: &Handle) -> Html {
    let onclick = on(driver, |practice| {
        popovers::escape_all();
        practice.edit(true);
    });
    html! { <button type="button" {id} {class} {onclick}>{ text!("Own numbers") }</button> }
}
