//! The map of the levels.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::state::{Build, State};
use super::{on, problem};
use crate::ui::driver::{Handle, Service};
use crate::ui::host::controls;
use crate::ui::lessons::open_tab;
use crate::ui::platform;
use crate::ui::widgets::{draft, frame};
use ringscope_course::build::stored::passed_key;
use ringscope_course::lessons::Listed;
use ringscope_course::lessons::index::Kind;
use ringscope_page::learn::{BUILD, COURSE};
use ringscope_page::text;

fn is_won(level: &Listed) -> bool {
    draft::read(&passed_key(level.name())).is_some()
}

pub fn map(state: &State, driver: &Handle) -> Html {
    let next =
        state.listed.iter().find(|it| it.kind == Kind::Level { is_optional: false } && !is_won(it));
    let open = driver.on(|driver, file| spawn_local(Build::of(driver).open_file(file)));
    html! {
        <div class="task-map">
            { problem(state.problem.as_ref()) }
            { controls::unsaved(&platform::query()) }
            <h3>{ text!("Write your own node, and watch an adversary break it") }</h3>
            <p>{ text!("You need some JavaScript, and no knowledge of databases. Your node grows from 6 lines to a Dynamo of about 40.") }</p>
            <ol class="unmarked">{ for (1..).zip(&state.listed).map(|(number, it)| card(number, it, Some(it) == next, driver)) }</ol>
            <div class="buttons">
                <button type="button" class="link" onclick={open_tab(COURSE, driver)}>{ text!("Course") }</button>
                <span class="grow"></span>
                { frame::file_button("choose-level", text!("Open a level’s file"), open) }
            </div>
        </div>
    }
}

fn card(number: usize, level: &Listed, is_next: bool, driver: &Handle) -> Html {
    let name = level.level().to_owned();
    let id = format!("level-{name}");
    let standing = match level.kind {
        _ if is_won(level) => {
            Some(html! { <small class="is-done">{ "✓ " }{ text!("done") }</small> })
        }
        _ if is_next => None,
        Kind::Level { is_optional: true } => Some(html! { <small>{ text!("Optional") }</small> }),
        _ => Some(Html::default()),
    };
    let onclick = on(driver, move |it| it.choose(name.clone(), BUILD));
    frame::card(id, [format!("{number}. {}", level.title), level.about.clone()], standing, onclick)
}
