//! A win: the stars, what each is for, and the ways on.

use yew::prelude::*;

use super::state::{ChallengeState, Challenges, Open};
use super::{goal, on};
use crate::ui::driver::{Handle, Service};
use crate::ui::lessons::course;
use crate::ui::platform;
use crate::ui::share::{CopyBlock, local_notice};
use crate::ui::widgets::stars::stars;
use ringscope_course::challenges::Playing;
use ringscope_course::lessons::Origin;
use ringscope_page::address::{Activity, with_moves};
use ringscope_page::share::own_text;
use ringscope_page::text;

/// `is_final`: whether the fix or the second task has just been won.
pub fn reward(open: &Open, is_final: bool, state: &ChallengeState, driver: &Handle) -> Html {
    let (title, second, third) = match (&open.playing, is_final) {
        (Playing::Game(_), true) => (text!("Broken and fixed"), text!("Par"), text!("Fix")),
        (Playing::Game(_), false) => (text!("You broke it"), text!("Par"), text!("Fix")),
        (Playing::Puzzle(_), _) => {
            (text!("Solved"), text!("Task 1 in par"), text!("Task 2 in par"))
        }
    };
    let reasons = [text!("Goal"), second, third].into_iter().zip(open.stars.stars());
    let next = state.listed.iter().skip_while(|it| it.name() != open.origin.name()).nth(1);
    let (label, onclick) = match next.map(|it| (&it.title, it.name().to_owned())) {
        _ if open.origin.is_task() => (text!("All tasks").into(), on(driver, |it| it.close())),
        _ if state.is_in_course => {
            course::onward(open.origin.name(), |driver| Challenges::of(driver).close(), driver)
        }
        Some((title, name)) => {
            (text!("Next: {title}", title), on(driver, move |it| it.choose(Some(name.clone()))))
        }
        None => (text!("All challenges").into(), on(driver, |it| it.close())),
    };
    html! {
        <div id="challenge-reward" tabindex="-1">
            { stars(open.stars) }
            <h4>{ title }</h4>
            <ul class="challenge-goals unmarked">{ for reasons.map(|(words, is_won)| goal(words, is_won, false)) }</ul>
            <button type="button" id="next-challenge" class={if is_final { "primary" } else { "link" }} {onclick}>{ label }</button>
        </div>
    }
}

/// The links to the lesson and to the player's solution.
pub fn links(open: &Open) -> Html {
    let moves = open.playing.solution().filter(|_| !matches!(open.origin, Origin::File(_)));
    let text =
        if own_text::is_name(open.origin.name()) { platform::fragment() } else { String::new() };
    let link = moves.map(|moves| {
        with_moves(&Activity::Challenge.query("", Some(open.origin.name())), &moves) + &text
    });
    html! {
        <>
            if let Some(lesson) = &open.texts.lesson {
                <a href={Activity::Lesson.query(&platform::query(), Some(lesson))}>{ text!("Open the lesson") }</a>
            }
            if let Some(link) = link {
                <details>
                    <summary>{ text!("Link to your solution") }</summary>
                    { local_notice() }
                    <CopyBlock id="solution-link" name={text!("Link")} rows="2" text={platform::page_address() + &link} />
                </details>
            }
        </>
    }
}
