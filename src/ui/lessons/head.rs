//! The header of a lesson's screen, and its entries in the menu "More".

use std::rc::Rc;

use yew::prelude::*;

use super::prose::words;
use super::state::{Lessons, LessonsState};
use super::{FRAME, on};
use crate::ui::driver::{Handle, OpenActivity};
use crate::ui::host::controls;
use crate::ui::lessons::course::Index;
use crate::ui::platform;
use crate::ui::widgets::frame::{Back, Header};
use crate::ui::widgets::popovers;
use ringscope_course::lessons::progress::needs_playground;
use ringscope_course::lessons::{LessonProgress, Listed, Origin};
use ringscope_page::address::Address;
use ringscope_page::text;

pub fn header(lessons: &LessonsState, open: &LessonProgress, driver: &Handle) -> Html {
    let position = match listed(open, driver) {
        Some(listed) => listed.topic,
        None if open.origin.is_task() => open.origin.name().to_owned(),
        None => String::new(),
    };
    let back = Back {
        id: "all-lessons",
        label: back_label(lessons),
        onclick: on(driver, Lessons::leave_lesson),
    };
    let header = Header {
        back: (!is_alone(open) && !open.is_presented).then_some(back),
        id: "lesson-title",
        title: open.sheet.title.clone(),
        lang: language(open, driver),
        beside: html! { if !is_alone(open) { <span class="hint is-roomy" id="lesson-position">{ position }</span> } },
        tools: html! { if !open.is_presented && !controls::is_embedded() { { switch(open, "ghost is-roomy", driver) } } },
    };
    header.draw()
}

pub fn back_label(lessons: &LessonsState) -> &'static str {
    if lessons.task.is_some() { text!("All tasks") } else { text!("Course") }
}

/// Returns the entry of a lesson that comes with the page.
pub fn listed(open: &LessonProgress, driver: &Handle) -> Option<Listed> {
    let Origin::Own(name) = &open.origin else { return None };
    Index::course(driver)?.lessons().find(|it| it.name() == name).cloned()
}

/// The language of a lesson, if it is known.
pub fn language(open: &LessonProgress, driver: &Handle) -> Option<String> {
    listed(open, driver).map(|it| it.language().to_owned())
}

/// Whether a course page has chosen the lesson, so that the way to the others is only in the menu.
pub fn is_alone(open: &LessonProgress) -> bool {
    controls::is_embedded() && !open.origin.is_task() && FRAME.named().is_some()
}

/// The query of an address that opens the lesson.
pub fn query_of(open: &LessonProgress) -> String {
    match &open.origin {
        Origin::Own(name) | Origin::Address(name) => FRAME.query(Some(name)),
        _ => platform::query(),
    }
}

pub fn menu(lessons: &LessonsState, open: &LessonProgress, driver: &Handle) -> Html {
    let entry = |id: &'static str, label: &'static str, act: fn(&Rc<Lessons>)| {
        let onclick = on(driver, move |lessons| {
            popovers::escape_all();
            act(lessons);
        });
        html! { <button type="button" class="ghost" {id} {onclick}>{ label }</button> }
    };
    let is_own = !open.origin.is_task();
    let is_draft = open.origin.name() == ringscope_course::lessons::origin::DRAFT;
    let edit = if is_draft { text!("Edit the draft") } else { text!("Edit a copy") };
    html! {
        <>
            { controls::start_again(on(driver, Lessons::start_again)) }
            { controls::new_tab(&query_of(open), "button ghost") }
            if !open.is_in_playground {
                { switch(open, if controls::is_embedded() { "ghost" } else { "ghost is-narrow-only" }, driver) }
                if is_alone(open) { { entry("all-lessons", back_label(lessons), Lessons::leave_lesson) } }
            }
            if is_own && !open.is_solution && !open.goals.is_empty() {
                { entry("show-solution", text!("Show solution"), Lessons::show_solution) }
            }
            if is_own { { entry("edit-lesson", edit, |it| it.write_lesson(true)) } }
            if open.lesson.buttons.iter().any(|it| !it.is_empty()) {
                <label class="check"><input type="checkbox" id="show-commands" />{ text!("Show the commands of buttons") }</label>
            }
            { source(open) }
            <hr />
        </>
    }
}

pub fn source(open: &LessonProgress) -> Html {
    html! { <p class="hint source">{ text!("Further reading:") }{ " " }{ words(&open.sheet.source) }</p> }
}

/// The button that leads from the lesson's own screen to the playground, and back. None if the lesson
/// needs the playground, or if the address has hidden all of it.
pub fn switch(open: &LessonProgress, class: &'static str, driver: &Handle) -> Html {
    let has_tools = Address::of_query(&platform::query()).panels.iter().any(|it| it.is_tool());
    let label = match open.is_in_playground {
        true if !needs_playground(&open.lesson) => text!("Back to the lesson"),
        false if has_tools => text!("Open in the playground"),
        _ => return Html::default(),
    };
    let onclick = on(driver, |lessons| {
        popovers::escape_all();
        Rc::clone(lessons).switch_screen();
    });
    html! { <button type="button" class={classes!("switch-screen", class)} {onclick}>{ label }</button> }
}
