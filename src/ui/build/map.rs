//! The map of the levels.

use yew::prelude::*;

use super::state::{Build, State};
use super::{on, problem};
use crate::ui::driver::{Feature, Handle};
use crate::ui::host::controls;
use crate::ui::lessons::open_tab;
use crate::ui::platform;
use crate::ui::widgets::draft;
use crate::ui::widgets::fields::chosen_files;
use ringscope_page::build::stored::passed_key;
use ringscope_page::lessons::index::Kind;
use ringscope_page::lessons::{BUILD, COURSE, Listed};
use ringscope_page::text;

fn is_won(level: &Listed) -> bool {
    draft::read(&passed_key(level.name())).is_some()
}

pub fn map(state: &State, driver: &Handle) -> Html {
    let next =
        state.listed.iter().find(|it| it.kind == Kind::Level { is_optional: false } && !is_won(it));
    let open = driver.on(|driver, event: Event| {
        if let Some(file) = chosen_files(&event).pop() {
            wasm_bindgen_futures::spawn_local(Build::of(driver).open_file(file));
        }
    });
    html! {
        <div class="build-map">
            { problem(state.problem.as_ref()) }
            { controls::unsaved(&platform::query()) }
            <h3>{ text!("Write your own node, and watch an adversary break it") }</h3>
            <p>{ text!("You need some JavaScript, and no knowledge of databases. Your node grows from 6 lines to a Dynamo of about 40.") }</p>
            <ol class="unmarked">{ for (1..).zip(&state.listed).map(|(number, it)| card(number, it, Some(it) == next, driver)) }</ol>
            <div class="buttons">
                <button type="button" class="link" onclick={open_tab(COURSE, driver)}>{ text!("Course") }</button>
                <span class="grow"></span>
                <label class="button">
                    { text!("Open a level’s file") }
                    <input id="choose-level" type="file" accept=".md,.markdown,.txt" onchange={open} />
                </label>
            </div>
        </div>
    }
}

fn card(number: usize, level: &Listed, is_next: bool, driver: &Handle) -> Html {
    let name = level.level().to_owned();
    let id = format!("level-{name}");
    html! {
        <li>
            <button type="button" {id} class={is_next.then_some("primary")} onclick={on(driver, move |it| it.choose(name.clone(), BUILD))}>
                <b>{ format!("{number}. {}", level.title) }</b>
                <span>{ level.about.clone() }</span>
                if is_won(level) {
                    <small class="is-done">{ "✓ " }{ text!("done") }</small>
                } else if is_next {
                    <b>{ text!("Start here") }{ " →" }</b>
                } else if level.kind == (Kind::Level { is_optional: true }) {
                    <small>{ text!("Optional") }</small>
                }
            </button>
        </li>
    }
}
