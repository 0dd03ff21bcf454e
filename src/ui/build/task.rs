//! The card with the level's story, its promises and tips, and the student's code.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::state::{Aside, Author, Build, Open};
use super::{on, on_open};
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::host::controls;
use crate::ui::lessons::markdown;
use crate::ui::platform;
use crate::ui::widgets::code_field::CodeField;
use crate::ui::widgets::draft;
use crate::ui::widgets::goals::goal;
use ringscope_course::build::playback::Subject;
use ringscope_course::build::stored::{draft_key, others_key};
use ringscope_course::build::words;
use ringscope_page::address::Activity;
use ringscope_page::text;

pub const EDITOR: &str = "build-code";

pub fn card(open: &Open, driver: &Handle) -> Html {
    let (level, key) = (&open.file.level, draft_key(&open.name));
    let promises = level.promises.iter().enumerate().map(|(at, (words, _))| {
        let keeps = open.results.keeps(at).filter(|_| open.results.code == open.code);
        goal(words, keeps == Some(true), keeps.is_some())
    });
    let advice = open.results.advice(&open.code);
    html! {
        <section class="card build-task" aria-label={text!("Task and code")}>
            <div class="build-text" id="build-text">
                <details open={!open.has_attacked} class="build-brief">
                    <summary>{ text!("Task") }</summary>
                    <div class="lesson">{ markdown(&open.file.texts.story, driver) }</div>
                    if level.nodes > 1 || level.is_wide {
                        <details class="hint">
                            <summary>{ text!("Faults, and when a node is troubled") }</summary>
                            <p>{ words::faults(level) }</p>
                            if level.nodes > 1 { <p>{ words::troubled(level) }</p> }
                        </details>
                    }
                </details>
                { tips(open, driver) }
            </div>
            <div class="build-promises">
                <b id="build-promises">{ text!("Promises") }</b>
                <ul class="challenge-goals unmarked" aria-labelledby="build-promises">{ for promises }</ul>
            </div>
            { notices(open, driver) }
            // The list of a student's tasks has this warning.
            if !open.origin.is_task() { { controls::forgotten() } }
            <Editor storage_key={key.clone()} code={open.code.clone()} marks={marks(open, &advice)} />
            <ul class="build-advice unmarked" id="build-advice">{ for advice.into_iter().map(advised) }</ul>
            { draft::warning("build-unsaved", &key, "node.js".to_owned()) }
            <div class="steps">
                <button type="button" class="primary" id="attack" title="Ctrl+Enter" onclick={on(driver, Build::attack)}>{ text!("Attack my code") }</button>
                <button type="button" id="run-calm" onclick={on(driver, |it| it.play(None))}>{ text!("Run without faults") }</button>
                { next_tip(open, driver) }
                <span class="grow"></span>
                if draft::is_stored(&key) { <span class="hint is-roomy" id="build-saved">{ "✓ " }{ text!("Saved") }</span> }
            </div>
        </section>
    }
}

#[autoprops]
#[component]
fn Editor(storage_key: &String, code: &String, marks: &String) -> Html {
    let driver = &use_driver();
    let follow = driver.on(|driver, code: Option<String>| {
        let Some(code) = code else { return };
        Build::of(driver).change(|open| {
            let own = std::mem::replace(&mut open.code, code.clone());
            open.replaced = open.replaced.take().or(Some(own)).filter(|it| *it != code);
        });
        platform::set_text(EDITOR, &code);
    });
    draft::use_other_tabs(storage_key.clone(), follow);
    let on_change =
        driver.on(|driver, code| _ = Build::of(driver).change(|open| open.set_code(code)));
    let on_run = driver.on(|driver, ()| Build::of(driver).attack());
    html! {
        <CodeField id={EDITOR} label={text!("Your code")} language="javascript" code={code.clone()} {on_change} {on_run}
            marks={marks.clone()} completions={super::asides::COMPLETIONS} />
    }
}

/// Returns the lines to mark: those with a mistake, and those of the selected message or of the turn.
fn marks(open: &Open, advice: &[(u32, String)]) -> String {
    let mut marks: Vec<(u32, &str, String)> = Vec::new();
    if let Some(run) = open.results.shown().filter(|it| it.code == open.code) {
        if let Some(Subject::Message(at)) = run.selected {
            marks.push((
                run.replay.messages[at].line,
                "step",
                run.replay.messages[at].from.to_string(),
            ));
        } else if let Some(turn) = run.turns.get(run.turn) {
            // The editor scrolls to the first mark.
            let cause = run.cause.as_ref().filter(|it| it.0 == run.turn).map(|it| it.1.line);
            marks.extend(cause.map(|line| (line, "error", "!".to_owned())));
            let others = turn.sentences.iter().filter(|it| Some(it.line) != cause);
            marks.extend(others.map(|it| (it.line, "step", it.actors.clone())));
        }
    }
    marks.extend(advice.iter().map(|(line, _)| (*line, "error", "!".to_owned())));
    serde_json::to_string(&marks).expect("it has only text and numbers")
}

fn advised((line, words): (u32, String)) -> Html {
    let onclick = move |_| platform::select_line(EDITOR, line as usize);
    html! { <li>if line > 0 { <button type="button" class="link" {onclick}>{ text!("Line {line}", line) }</button>{ " " } }{ words }</li> }
}

fn notices(open: &Open, driver: &Handle) -> Html {
    html! {
        <div class="build-notices">
            if matches!(open.author, Author::Other) && !open.origin.is_task() {
                <p id="linked-code">
                    { text!("This code is from a link. Your own code is unchanged.") }{ " " }
                    <button type="button" class="link" id="own-code" onclick={on(driver, Build::open_own)}>{ text!("Open my code") }</button>
                </p>
            }
            { other_version(open) }
            if let Some(code) = open.replaced.clone() {
                <p>
                    { text!("Your code was replaced.") }{ " " }
                    <button type="button" class="link" id="restore-code" onclick={move |_| platform::replace_text(EDITOR, &code)}>{ text!("Undo") }</button>
                </p>
            }
        </div>
    }
}

/// Offers the code from loaded progress. The versions take turns in the editor, so none is lost.
fn other_version(open: &Open) -> Option<Html> {
    let (key, shown) = (others_key(&open.name), open.code.clone());
    let others = draft::others(&key);
    let next = others.texts().iter().find(|it| **it != shown)?.clone();
    let onclick = move |_| {
        draft::change_others(&key, |others| {
            others.remove(&next);
            others.add(&shown);
        });
        platform::replace_text(EDITOR, &next);
    };
    Some(html! {
        <p>
            { text!("Other versions of your code: {count}.", count = others.texts().len()) }{ " " }
            <button type="button" class="link" id="other-code" {onclick}>{ text!("Switch version") }</button>
        </p>
    })
}

/// Returns the tips that can be shown, and the lesson after them. In homework, the last tip would give the
/// solution away.
fn help(open: &Open) -> (&[String], Option<&String>) {
    let tips = &open.file.tips;
    match open.origin.is_task() {
        true => (&tips[..tips.len().saturating_sub(1)], None),
        false => (tips, open.file.texts.lesson.as_ref()),
    }
}

fn tips(open: &Open, driver: &Handle) -> Html {
    let (tips, lesson) = help(open);
    html! {
        <div class="build-tips lesson" aria-live="polite">
            { for tips.iter().take(open.tips).map(|tip| markdown(tip, driver)) }
            if let Some(lesson) = lesson.filter(|_| open.tips > tips.len()) {
                <p><a href={Activity::Lesson.query("", Some(lesson))} target="_blank" rel="noopener">{ text!("A lesson explains this idea, in a new tab.") }</a></p>
            }
        </div>
    }
}

fn next_tip(open: &Open, driver: &Handle) -> Html {
    let (tips, lesson) = help(open);
    let (label, act): (_, fn(&mut Open)) =
        match open.tips < tips.len() + usize::from(lesson.is_some()) {
            true => (text!("Show a tip"), |open| {
                open.tips += 1;
                platform::after(0, || {
                    _ = platform::find("#build-text")
                        .inspect(|it| it.set_scroll_top(it.scroll_height()))
                });
            }),
            false if open.origin.is_task() => return Html::default(),
            false => (text!("Show a solution"), |open| open.show(Aside::Solution)),
        };
    html! { <button type="button" class="link" id="build-tip" onclick={on_open(driver, act)}>{ label }</button> }
}
