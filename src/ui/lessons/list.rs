//! The ways to a lesson beside the course's map, and the way back there.

use yew::prelude::*;

use super::state::{Lessons, LessonsState};
use super::{FRAME, on};
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::lessons::course::Index;
use crate::ui::platform;
use crate::ui::widgets::fields::{chosen_files, typed};
use crate::ui::widgets::hooks::use_text;
use ringscope_course::lessons::Listed;
use ringscope_page::address::{Destination, Tab};
use ringscope_page::text;

/// Returns the click handler of a button that leads to another tab of Learn, and then disappears.
pub fn open_tab(tab: Tab, driver: &Handle) -> Callback<MouseEvent> {
    driver.on_click(move |driver| {
        driver.open(Destination::Tab(tab));
        // A screen that takes the whole page has no places, and begins with the logo.
        platform::after(0, || {
            platform::focus_on(platform::find("#place-learn").or_else(|| platform::find("#logo")));
        });
    })
}

/// Returns the click handler of a button that opens a lesson.
pub fn choose(name: &str, driver: &Handle) -> Callback<MouseEvent> {
    let name = name.to_owned();
    on(driver, move |it| it.choose_lesson(&name))
}

/// Links to the page's own lessons, by their titles.
pub fn links(driver: &Handle) -> Html {
    let Some(course) = Index::course(driver) else { return Html::default() };
    let link = |listed: &Listed| {
        let open = choose(listed.name(), driver);
        let href = FRAME.query(Some(listed.name()));
        let onclick = move |event: MouseEvent| {
            // With one of these keys, the browser opens the link in another tab or window.
            if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
                event.prevent_default();
                open.emit(event);
            }
        };
        html! { <li><a {href} {onclick} lang={listed.language().to_owned()}>{ listed.title.clone() }</a></li> }
    };
    html! {
        <nav class="lesson" id="lesson-links" aria-label={text!("Lessons")}>
            <h4>{ text!("Choose a lesson") }</h4>
            <ol>{ for course.lessons().map(link) }</ol>
        </nav>
    }
}

/// Opens a lesson from a URL or a file, or the editor for a new one.
#[component]
pub fn CustomLesson() -> Html {
    let driver = &use_driver();
    let address = use_text("");
    let (lessons, entered) = (Lessons::of(driver), address.clone());
    let submit = move |_: SubmitEvent| lessons.choose_lesson(&entered);
    let write = on(driver, |it| it.write_lesson(false));
    let lessons = Lessons::of(driver);
    let choose = move |event: Event| {
        if let Some(file) = chosen_files(&event).pop() {
            let lessons = lessons.clone();
            wasm_bindgen_futures::spawn_local(async move { lessons.open_lesson_file(&file).await });
        }
    };
    html! {
        <section class="own-lesson">
            <h4>{ text!("Custom lesson") }</h4>
            <p class="hint">
                { text!("Write a lesson here, or open one: drop its file (Markdown) onto the page, choose the file, or \
                   enter its URL.") }
            </p>
            <button type="button" id="write-lesson" onclick={write}>{ text!("Write a lesson") }</button>
            <form class="own-address field-and-control" onsubmit={submit}>
                <label>{ text!("URL") }
                    <input id="lesson-address" value={(*address).clone()} oninput={typed(&address)}
                        placeholder="https://example.org/quorum.md" spellcheck="false" autocomplete="off"
                        inputmode="url" required=true />
                </label>
                <button id="open-address" type="submit">{ text!("Open") }</button>
            </form>
            <label class="button">
                { text!("Choose a file") }
                <input id="choose-lesson" type="file" accept=".md,.markdown,.txt" onchange={choose} />
            </label>
        </section>
    }
}

/// A button that leads back to the list.
pub fn back(lessons: &LessonsState, driver: &Handle) -> Html {
    let label = super::head::back_label(lessons);
    html! {
        <button type="button" class="link back" id="all-lessons"
            onclick={on(driver, Lessons::leave_lesson)}>{ "← " }{ label }</button>
    }
}
