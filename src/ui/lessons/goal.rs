//! A goal: whether it is reached, and links to the events that decided it.

use ringscope_page::session::PageSession;
use yew::prelude::*;

use super::on;
use super::prose::{with_events, with_terms};
use crate::ui::driver::Handle;
use crate::ui::lessons::Lessons;
use crate::ui::widgets::terms::Terms;
use ringscope_course::lessons::progress::Point;
use ringscope_course::lessons::{LessonProgress, Shown};
use ringscope_page::text;

/// The task of a goal, with its state.
pub fn aim(open: &LessonProgress, number: usize, terms: &Terms) -> Html {
    let (mark, state, class) = match &open.goals[number] {
        Shown::Open => (None, text!("not reached yet"), ""),
        Shown::Reached(_) => (Some("✓"), text!("reached"), "is-reached"),
        Shown::Spoiled(..) => (Some("✗"), text!("no longer possible"), "is-spoiled"),
    };
    html! {
        <p class={classes!("aim", class)}>
            if let Some(mark) = mark { <span aria-hidden="true">{ mark }</span> }
            <b>{ text!("Goal") }<span class="aloud">{ ", " }{ state }</span>{ ": " }</b>
            { with_terms(&open.sheet.goals[number].words, terms) }
        </p>
    }
}

pub fn goal(open: &LessonProgress, number: usize, terms: &Terms, driver: &Handle) -> Html {
    let (view, aim) = (&open.sheet.goals[number], aim(open, number, terms));
    let class = match &open.goals[number] {
        Shown::Open => "",
        Shown::Reached(_) => "is-reached",
        Shown::Spoiled(..) => "is-spoiled",
    };
    let restart = |why: &'static str| {
        html! {
            <p class="because" role="status">
                { why }{ " " }
                <button type="button" class="link" onclick={on(driver, Lessons::restart_step)}>{ text!("Restart this step") }</button>
            </p>
        }
    };
    let explanation = match &open.goals[number] {
        Shown::Open if driver.ask(|session: &PageSession| open.has_used_all_buttons(session)) => {
            restart(text!("The order of the actions matters."))
        }
        Shown::Open if open.kept.goals[number] => {
            html! { <p class="hint">{ text!("You reached this goal earlier.") }</p> }
        }
        Shown::Open => Html::default(),
        Shown::Reached(points) => {
            let event = |at: usize| link(open, points, at, driver);
            html! { <p class="because">{ with_events(&view.because, &event, Some(terms)) }</p> }
        }
        Shown::Spoiled(spoil, point) => {
            let event = |at: usize| match at == *spoil {
                true => link(open, std::slice::from_ref(point), 0, driver),
                false => Html::default(),
            };
            html! {
                <>
                    <p class="because">{ with_events(&view.instead, &event, Some(terms)) }</p>
                    { restart(text!("The goal can no longer be reached.")) }
                </>
            }
        }
    };
    html! { <section class={classes!("goal", class)} id={format!("goal-{}", number + 1)}>{ aim }{ explanation }</section> }
}

/// Shows the time of one of a goal's events, as a link that jumps there.
pub fn link(open: &LessonProgress, points: &[Point], at: usize, driver: &Handle) -> Html {
    let Some(point) = points.get(at).cloned() else { return Html::default() };
    let (time, title) = (open.time_of(&point, points), point.words.clone());
    html! {
        <button type="button" class="link event" {title} onclick={on(driver, move |it| it.go_to(&point))}>{ time }</button>
    }
}
