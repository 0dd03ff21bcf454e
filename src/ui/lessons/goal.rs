//! A goal: whether it is reached, and links to the events that decided it.

use yew::prelude::*;

use super::on;
use super::prose::{with_events, words};
use crate::browser::driver::{Feature, Handle};
use crate::browser::lessons::Lessons;
use ringscope_page::lessons::progress::Point;
use ringscope_page::lessons::{LessonProgress, Shown};
use ringscope_page::text;

pub fn goal(open: &LessonProgress, number: usize, driver: &Handle) -> Html {
    let view = &open.sheet.goals[number];
    let (mark, state, class) = match &open.goals[number] {
        Shown::Open => ("○", text!("not reached yet"), ""),
        Shown::Reached(_) => ("✓", text!("reached"), "is-reached"),
        Shown::Spoiled(..) => ("✗", text!("no longer possible"), "is-spoiled"),
    };
    let explanation = match &open.goals[number] {
        Shown::Open if open.has_used_all_buttons(&Lessons::of(driver).driver.session()) => html! {
            <p class="because" role="status">
                { text!("The order of the actions matters.") }{ " " }
                <button type="button" class="link" onclick={on(driver, Lessons::restart_step)}>
                    { text!("Restart this step") }
                </button>
            </p>
        },
        Shown::Open if open.kept.goals[number] => {
            html! { <p class="hint">{ text!("You reached this goal earlier.") }</p> }
        }
        Shown::Open => Html::default(),
        Shown::Reached(points) => {
            let event = |at: usize| points.get(at).map_or(Html::default(), |it| link(it, driver));
            html! { <p class="because">{ with_events(&view.because, &event) }</p> }
        }
        Shown::Spoiled(spoil, point) => {
            let event = |at: usize| match at == *spoil {
                true => link(point, driver),
                false => Html::default(),
            };
            html! {
                <>
                    <p class="because">{ with_events(&view.instead, &event) }</p>
                    <p class="hint">{ text!("Go back to before this event, or restart the lesson.") }</p>
                </>
            }
        }
    };
    html! {
        <section class={classes!("goal", class)} id={format!("goal-{}", number + 1)}>
            <p class="kicker">
                <span aria-hidden="true">{ mark }{ " " }</span>
                { text!("Goal {number}", number = number + 1) }
                <span class="standing">{ " · " }{ state }</span>
            </p>
            <p class="aim">{ words(&view.words) }</p>
            { explanation }
        </section>
    }
}

/// Shows the time of an event, as a link that jumps there.
pub fn link(point: &Point, driver: &Handle) -> Html {
    let to = point.clone();
    html! {
        <button type="button" class="link event" title={point.words.clone()}
            onclick={on(driver, move |it| it.go_to(&to))}>{ text::number(format!("{:#}", point.at)) }</button>
    }
}
