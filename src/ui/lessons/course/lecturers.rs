//! The parts of the map for lecturers: a chapter as a link, an embed or homework, and their own lessons.

use crate::ui::widgets::hooks::use_part;
use yew::prelude::*;
use yew_autoprops::autoprops;

use crate::ui::driver::{Handle, use_driver};
use crate::ui::lessons::list::{CustomLesson, open_tab};
use crate::ui::platform::parts::part;
use crate::ui::share::{CopyBlock, local_notice};
use crate::ui::widgets::{Handover, manual};
use crate::ui::{platform, widgets};
use ringscope_page::address::Tab;
use ringscope_page::help;
use ringscope_page::learn::{ASSIGN, GRADE, HOMEWORK};
use ringscope_page::share::{Wishes, task_frame, task_link};
use ringscope_page::text;

part!(COPIES: fn(&str) -> Html = copies, in share);

#[autoprops]
#[component]
pub fn ShareChapter(name: &String) -> Html {
    let driver = &use_driver();
    let is_open = use_state_eq(|| false);
    let (setter, was_open) = (is_open.setter(), *is_open);
    let toggle = move |_| setter.set(!was_open);
    let copies = use_part(&COPIES, *is_open);
    let chapter = name.clone();
    let assign = driver.on_click(move |driver| Handover::assign(driver, &chapter));
    html! {
        <>
            <p class="chapter-tools">
                <button type="button" class="link" id={format!("share-{name}")} aria-expanded={is_open.to_string()} onclick={toggle}>
                    { text!("Link or embed") }
                </button>
                <button type="button" class="link" id={format!("assign-{name}")} onclick={assign}>{ text!("Set as homework") }</button>
            </p>
            if *is_open {
                <div class="chapter-copies">{ copies.map_or_else(|| widgets::missing(&COPIES, driver), |it| it(name)) }</div>
            }
        </>
    }
}

fn copies(chapter: &str) -> Html {
    let (page, query) = (platform::page_address(), format!("?chapter={chapter}"));
    let [link, frame] =
        [task_link, task_frame].map(|it| it(&page, &query, &Wishes::default()).unwrap_or_default());
    html! {
        <>
            <CopyBlock id={format!("link-{chapter}")} name={text!("Link")} rows="1" text={link} />
            <CopyBlock id={format!("frame-{chapter}")} name={text!("HTML iframe")} rows="2" text={frame} />
            { local_notice() }
        </>
    }
}

/// The ways to other lessons, and to homework.
pub fn tools(driver: &Handle) -> Html {
    let button = |tab: Tab, label: &'static str| {
        html! { <button type="button" id={format!("open-{}", tab.id)} onclick={open_tab(tab, driver)}>{ label }</button> }
    };
    html! {
        <div class="course-tools">
            <section class="own-lesson">
                <h4>{ text!("Homework and exams") }</h4>
                <div class="buttons">
                    { button(HOMEWORK, text!("Open an assignment")) }
                    { for [ASSIGN, GRADE].map(|tab| button(tab, tab.label())) }
                </div>
                { manual::named(help::TEACHING, text!("Guide for lecturers"), "help") }
            </section>
            <CustomLesson />
        </div>
    }
}
