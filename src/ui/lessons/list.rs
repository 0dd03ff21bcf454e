//! The list of lessons with the reader's progress, and ways to open or write other lessons.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::on;
use super::state::{Lessons, LessonsState};
use crate::browser::driver::{Feature, Handle};
use crate::browser::platform;
use crate::browser::widgets::fields::{chosen_files, typed};
use crate::browser::widgets::hooks::use_text;
use ringscope_page::address::{Destination, Tab, with_lesson};
use ringscope_page::lessons::{ASSIGN, CHALLENGES, GRADE, HOMEWORK, Listed};
use ringscope_page::text;

pub fn list(lessons: &LessonsState, driver: &Handle) -> Html {
    let lessons_html = match &lessons.listed {
        None => html! { <p class="hint">{ text!("Loading lessons…") }</p> },
        Some(Err(problem)) => html! {
            <div class="problem" role="alert">
                <p>{ problem.clone() }</p>
                <button onclick={on(driver, Lessons::list_lessons)}>{ text!("Try again") }</button>
            </div>
        },
        Some(Ok(listed)) => {
            let mut numbers = 1..;
            let topic = |listed: &[Listed]| {
                let cards = listed.iter().zip(&mut numbers);
                let cards = cards.map(|(listed, number)| card(number, listed, driver));
                html! { <><h4 lang={listed[0].language().to_owned()}>{ listed[0].topic.clone() }</h4><ol class="unmarked">{ for cards }</ol></> }
            };
            let topics = listed.chunk_by(|one, next| one.topic == next.topic).map(topic);
            html! { <div class="lesson-list">{ for topics }</div> }
        }
    };
    html! {
        <div class="lesson">
            <button type="button" id="open-challenges" onclick={open_tab(CHALLENGES, driver)}>
                <b>{ text!("Challenges") }{ " →" }</b>
                <span>{ text!("You are the network: break a database, then fix it.") }</span>
            </button>
            <h3 id="lesson-list-title" tabindex="-1">{ text!("Lessons") }</h3>
            <p class="hint">
                { text!("Predict the result, then test it. Each lesson starts a new cluster. Your \
                   current cluster is kept as a branch.") }
                { " " }<a href={platform::essay()} target="_blank">{ text!("Read the essay") }</a>
                if !platform::is_one_file() { { " · " }<a href="lecturers/" target="_blank">{ text!("For lecturers") }</a> }
            </p>
            { lessons_html }
            <CustomLesson driver={driver.clone()} />
            <section class="own-lesson">
                <h4>{ text!("Homework") }</h4>
                <div class="buttons">
                    { tab_button(HOMEWORK, text!("Open an assignment"), driver) }
                    { for [ASSIGN, GRADE].map(|tab| tab_button(tab, tab.label(), driver)) }
                </div>
            </section>
        </div>
    }
}

fn tab_button(tab: Tab, label: &'static str, driver: &Handle) -> Html {
    html! { <button type="button" id={format!("open-{}", tab.id)} onclick={open_tab(tab, driver)}>{ label }</button> }
}

/// Returns the click handler of a button that leads to another tab of Learn, and then disappears.
pub fn open_tab(tab: Tab, driver: &Handle) -> Callback<MouseEvent> {
    driver.on_click(move |driver| {
        driver.open(Destination::Tab(tab));
        platform::focus("place-learn");
    })
}

/// Returns the click handler of a button that opens a lesson.
pub fn choose(name: &str, driver: &Handle) -> Callback<MouseEvent> {
    let name = name.to_owned();
    on(driver, move |it| it.choose_lesson(&name))
}

fn card(number: usize, listed: &Listed, driver: &Handle) -> Html {
    let saved = Lessons::of(driver).kept(listed.name());
    let (reached, goals) = (saved.reached(), saved.goals.len());
    let progress = match (reached, reached == goals) {
        (0, _) if number == 1 => html! { <span class="button primary">{ text!("Start") }</span> },
        (0, _) => Html::default(),
        (_, true) => html! {
            <span class="progress is-whole">{ "✓" }<span class="aloud">{ text!("done") }</span></span>
        },
        _ => {
            html! { <span class="progress">{ text!("{reached} of {goals} goals", reached, goals) }</span> }
        }
    };
    let onclick = choose(listed.name(), driver);
    html! {
        <li key={listed.path.clone()}>
            <button type="button" id={format!("lesson-{}", listed.name())} {onclick}>
                <span class="number">{ number }</span>
                <span class="what" lang={listed.language().to_owned()}>
                    <b>{ listed.title.clone() }</b>
                    <span class="about">{ listed.about.clone() }</span>
                </span>
                { progress }
            </button>
        </li>
    }
}

/// Links to the page's own lessons, by their titles.
pub fn links(lessons: &LessonsState, driver: &Handle) -> Html {
    let Some(Ok(listed)) = &lessons.listed else { return Html::default() };
    let link = |listed: &Listed| {
        let open = choose(listed.name(), driver);
        let href = with_lesson(&platform::query(), Some(listed.name()));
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
            <ol>{ for listed.iter().map(link) }</ol>
        </nav>
    }
}

/// Opens a lesson from a URL or a file, or the editor for a new one.
#[autoprops]
#[component]
pub fn CustomLesson(driver: &Handle) -> Html {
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
