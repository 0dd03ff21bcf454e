//! The map of the course: its chapters with the reader's progress, and Continue.

use yew::prelude::*;

use super::lecturers::{ShareChapter, tools};
use super::{Index, open, progress_file};
use crate::ui::driver::{Handle, Service};
use crate::ui::host::controls;
use crate::ui::lessons::Lessons;
use crate::ui::lessons::list::open_tab;
use crate::ui::widgets::stars::stars;
use crate::ui::widgets::{PanelProps, use_panel};
use crate::ui::{platform, practice};
use ringscope_course::chapters::progress::{self, Progress, Standing};
use ringscope_course::chapters::{Chapter, Course};
use ringscope_course::lessons::Listed;
use ringscope_course::lessons::index::Kind;
use ringscope_page::address::chapter_of_query;
use ringscope_page::learn::{CHALLENGES, PRACTICE};
use ringscope_page::{data, text};

/// The map on a screen of its own.
#[component]
pub fn Screen(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let (driver, lessons) = (panel.driver.clone(), Lessons::of(&panel.driver));
    use_effect_with(panel.is_hidden, move |is_hidden| {
        if !is_hidden {
            Index::prefetch(&driver);
        }
    });
    let is_hidden = panel.is_hidden;
    use_effect(move || {
        if !is_hidden && let Some(id) = lessons.lesson_focus() {
            platform::focus(&id);
        }
    });
    html! { if !is_hidden { { map(&panel.driver) } } }
}

pub fn map(driver: &Handle) -> Html {
    let fetched = driver.get::<Index>().fetched.as_ref().map(|it| it.1.clone());
    match fetched {
        None => html! { <p class="hint">{ text!("Loading lessons…") }</p> },
        Some(Err(error)) => html! {
            <div class="problem" role="alert">
                <p>{ error.message }</p>
                <button onclick={driver.on_click(Index::prefetch)}>{ text!("Try again") }</button>
            </div>
        },
        Some(Ok(course)) => chapters(&course, driver),
    }
}

fn chapters(course: &Course, driver: &Handle) -> Html {
    let storage = platform::text_storage();
    let (progress, wanted) = (Progress::read(&*storage), chapter_of_query(&platform::query()));
    let linked = wanted.as_ref().and_then(|name| course.chapter(name));
    // A course page that embeds one chapter has the others elsewhere.
    let alone = linked.filter(|_| controls::is_embedded());
    let entries: Vec<&Listed> = match linked {
        Some(chapter) => chapter.entries.iter().collect(),
        None => course.entries().collect(),
    };
    let (next, last) = (progress.next(&entries), progress::last(&*storage));
    let is_open = |chapter: &Chapter| match linked {
        Some(linked) => linked == chapter,
        // The focus returns to the card that was opened last.
        None => {
            chapter.entries.iter().any(|it| Some(it) == next || Some(it.name()) == last.as_deref())
        }
    };
    let shown =
        (1..).zip(&course.chapters).filter(|(_, it)| alone.is_none_or(|alone| alone == *it));
    let language = course.lessons().next().map_or("en", Listed::language);
    let map = Map { progress: &progress, next, driver, is_alone: alone.is_some(), language };
    let is_new = entries.iter().all(|it| progress.standing(it) == Standing::New);
    html! {
        <div class="course">
            <div class="course-head">
                <h3 id="course-title" tabindex="-1">{ text!("From one server to Dynamo") }</h3>
                <div class="buttons">
                    if alone.is_none() { <button type="button" id="open-practice" onclick={open_tab(PRACTICE, driver)}>{ PRACTICE.label() }</button> }
                    { map.continue_button(is_new) }
                </div>
            </div>
            if let Some(name) = wanted.filter(|_| linked.is_none()) {
                <p class="notice" role="status">{ text!("There is no chapter “{name}”.", name) }</p>
            }
            if Lessons::of(driver).is_loading() { <p class="aloud" role="status">{ text!("Loading …") }</p> }
            { controls::unsaved(&platform::query()) }
            { for shown.map(|(number, chapter)| map.chapter(number, chapter, is_open(chapter))) }
            <div class="buttons">
                { progress_file::buttons(driver) }
                <span class="grow"></span>
                if alone.is_none() { { other_ways(driver) } }
            </div>
            { progress_file::outcome(driver) }
            if alone.is_none() { { tools(driver) } }
        </div>
    }
}

fn other_ways(driver: &Handle) -> Html {
    html! {
        <>
            <button type="button" class="link" id="open-challenges" onclick={open_tab(CHALLENGES, driver)}>{ text!("All challenges") }</button>
            <button type="button" class="link" id="open-playground" onclick={open_tab(data::ITEM, driver)}>{ text!("Playground") }</button>
        </>
    }
}

struct Map<'a> {
    progress: &'a Progress<'a>,
    next: Option<&'a Listed>,
    driver: &'a Handle,
    /// Whether it has only one chapter.
    is_alone: bool,
    /// That of the index.
    language: &'a str,
}

impl Map<'_> {
    fn opens(&self, entry: &Listed) -> Callback<MouseEvent> {
        let entry = entry.clone();
        self.driver.on_click(move |driver| open(&entry, driver))
    }

    fn continue_button(&self, is_new: bool) -> Html {
        let Some(next) = self.next else {
            let done = if self.is_alone { text!("Chapter done") } else { text!("All done") };
            return html! { <p id="course-done">{ "✓ " }{ done }</p> };
        };
        let label = match is_new {
            true => text!("Start: {title}", title = next.title),
            false => text!("Continue: {title}", title = next.title),
        };
        html! { <button type="button" class="primary" id="course-next" onclick={self.opens(next)}>{ label }</button> }
    }

    fn chapter(&self, number: usize, chapter: &Chapter, is_open: bool) -> Html {
        let count = chapter.entries.len();
        let done = chapter
            .entries
            .iter()
            .filter(|it| self.progress.standing(it) == Standing::Done)
            .count();
        html! {
            <details class="chapter" id={format!("chapter-{}", chapter.name)} open={is_open}>
                <summary>
                    <span class={classes!("number", (done == count).then_some("is-done"))} aria-hidden="true">
                        if done == count { { "✓" } } else { { number } }
                    </span>
                    <b lang={self.language.to_owned()}>{ chapter.title.clone() }</b>
                    <span class="asks" lang={self.language.to_owned()}>{ chapter.question.clone() }</span>
                    <span class="share-done" role="img" aria-label={text!("{done} of {count} done", done, count)}>
                        <i style={format!("inline-size:{}%", 100 * done / count)} />
                    </span>
                </summary>
                <ol class="unmarked">{ for chapter.entries.iter().map(|entry| self.card(entry)) }</ol>
                { self.exercises(chapter) }
                if !self.is_alone { <ShareChapter name={chapter.name.clone()} /> }
            </details>
        }
    }

    fn exercises(&self, chapter: &Chapter) -> Html {
        let button = |kind: ringscope_course::practice::Kind| {
            let onclick = self.driver.on_click(move |driver| practice::open(kind.name(), driver));
            html! { <button type="button" class="link to-practice" {onclick}>{ kind.title() }</button> }
        };
        html! {
            if chapter.exercises().next().is_some() {
                <p class="chapter-exercises"><span class="hint">{ PRACTICE.label() }{ ":" }</span>{ for chapter.exercises().map(button) }</p>
            }
        }
    }

    fn card(&self, entry: &Listed) -> Html {
        let (prefix, kind) = match entry.kind {
            Kind::Section if text::language() == "en" => ("read", text!("Essay").to_owned()),
            Kind::Section => ("read", text!("Essay · in English").to_owned()),
            Kind::Lesson => ("lesson", text!("Lesson").to_owned()),
            Kind::Level { is_optional: false } => ("write", text!("Level").to_owned()),
            Kind::Level { is_optional: true } => ("write", text!("Level · optional").to_owned()),
            Kind::Challenge(it) => {
                ("solve", text!("Challenge · {difficulty}", difficulty = it.label()))
            }
        };
        let is_next = Some(entry) == self.next;
        let language = if entry.kind == Kind::Section { self.language } else { entry.language() };
        let mark = |class: &'static str, sign: &'static str, words: &'static str| {
            html! { <span {class} role="img" aria-label={words}>{ sign }</span> }
        };
        let mark = match (self.progress.standing(entry), entry.kind) {
            (Standing::Done, Kind::Challenge(_)) => stars(self.progress.stars(entry)),
            (Standing::Done, _) => mark("is-done", "✓", text!("done")),
            _ if is_next => mark("is-due", "→", text!("next")),
            (Standing::Begun, _) => html! { <span class="is-begun">{ text!("begun") }</span> },
            (Standing::New, _) => Html::default(),
        };
        html! {
            <li>
                <button type="button" id={format!("{prefix}-{}", entry.name())} class={is_next.then_some("is-next")}
                    title={entry.about.clone()} onclick={self.opens(entry)}>
                    <small>{ kind }</small>
                    <b lang={language.to_owned()}>{ entry.title.clone() }</b>
                    { mark }
                </button>
            </li>
        }
    }
}
