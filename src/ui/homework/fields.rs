//! The elements that the three tabs of homework share.

use std::rc::Rc;

use gloo::file::File;
use yew::prelude::*;

use super::state::Homework;
use crate::base::Result;
use crate::ui::driver::{Handle, Service};
use crate::ui::lessons::open_tab;
use crate::ui::widgets::PanelContext;
use crate::ui::widgets::fields::{chosen_files, path_of};
use ringscope_page::address::Tab;
use ringscope_page::learn::LESSONS;
use ringscope_page::text;

type Take = fn(&Rc<Homework>, Vec<(String, File)>);

/// Returns the state, and tells it when a tab is shown.
#[hook]
pub fn use_homework(panel: &PanelContext, tab: Tab) -> Rc<Homework> {
    let homework = Homework::of(&panel.driver);
    let shown = Rc::clone(&homework);
    use_effect_with(panel.is_hidden, move |is_hidden| shown.note_tab(tab, !is_hidden));
    homework
}

/// Returns the click handler of a button, which does its work by [`Homework::spawn`].
pub fn on(
    homework: &Rc<Homework>,
    work: impl AsyncFnOnce(&Rc<Homework>) -> Result<()> + Copy + 'static,
) -> Callback<MouseEvent> {
    let homework = Rc::clone(homework);
    Callback::from(move |_| homework.spawn(work))
}

pub fn back(driver: &Handle) -> Html {
    back_to(LESSONS, text!("Course"), driver)
}

pub fn back_to(tab: Tab, label: &'static str, driver: &Handle) -> Html {
    let onclick = open_tab(tab, driver);
    html! { <div class="lesson-place"><button type="button" class="link back" {onclick}>{ "← " }{ label }</button></div> }
}

pub fn problem(homework: &Homework) -> Html {
    html! { if let Some(problem) = &homework.store.get().problem { <p class="problem" role="alert">{ problem }</p> } }
}

/// A button that chooses files, and passes them on with their names.
pub fn files(id: &'static str, label: &'static str, homework: &Rc<Homework>, take: Take) -> Html {
    html! { <label class="button">{ label }<input {id} type="file" multiple=true onchange={on_files(homework, take)} /></label> }
}

/// A button that chooses a folder of submissions.
pub fn folder(id: &'static str, homework: &Rc<Homework>) -> Html {
    let onchange = on_files(homework, Homework::open_files);
    html! { <label class="button">{ text!("Choose a folder") }<input {id} type="file" webkitdirectory=true {onchange} /></label> }
}

fn on_files(homework: &Rc<Homework>, take: Take) -> Callback<Event> {
    let homework = Rc::clone(homework);
    Callback::from(move |event| {
        take(
            &homework,
            chosen_files(&event).into_iter().map(|file| (path_of(&file), file)).collect(),
        );
    })
}
