//! The elements that the three tabs of homework share.

use std::rc::Rc;

use gloo::file::{File, FileList};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::state::Homework;
use crate::browser::driver::{Feature, Handle};
use crate::browser::platform;
use crate::browser::widgets::PanelProps;
use ringscope_page::address::{Destination, Tab};
use ringscope_page::lessons::LESSONS;
use ringscope_page::text;

/// Returns the state, and tells it when a tab is shown.
#[hook]
pub fn use_homework(props: &PanelProps, tab: Tab) -> Rc<Homework> {
    let homework = Homework::of(&props.driver);
    let shown = Rc::clone(&homework);
    use_effect_with(props.is_hidden, move |is_hidden| shown.note_tab(tab, !is_hidden));
    homework
}

/// Returns the click handler of a button.
pub fn on(homework: &Rc<Homework>, act: impl Fn(&Rc<Homework>) + 'static) -> Callback<MouseEvent> {
    let homework = Rc::clone(homework);
    Callback::from(move |_| act(&homework))
}

pub fn back(driver: &Handle) -> Html {
    back_to(LESSONS, text!("Lessons"), driver)
}

pub fn back_to(tab: Tab, label: &'static str, driver: &Handle) -> Html {
    let driver = driver.clone();
    let onclick = move |_| {
        driver.open(Destination::Tab(tab));
        platform::focus("place-learn");
    };
    html! { <div class="lesson-place"><button type="button" class="link back" {onclick}>{ "← " }{ label }</button></div> }
}

pub fn problem(homework: &Homework) -> Html {
    html! { if let Some(problem) = &homework.state.borrow().problem { <p class="problem" role="alert">{ problem }</p> } }
}

/// A button that chooses files, and passes them on with their names.
pub fn files(
    id: &'static str,
    label: &'static str,
    homework: &Rc<Homework>,
    take: fn(&Rc<Homework>, Vec<(String, File)>),
) -> Html {
    let homework = Rc::clone(homework);
    let onchange = move |event: Event| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        if let Some(files) = input.files().map(FileList::from) {
            take(&homework, files.iter().map(|file| (file.name(), file.clone())).collect());
        }
        input.set_value("");
    };
    html! { <label class="button">{ label }<input {id} type="file" multiple=true {onchange} /></label> }
}
