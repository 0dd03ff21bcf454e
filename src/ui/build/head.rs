//! The header of the map and of a level, and its entries in the menu "More".

use yew::prelude::*;

use super::state::{Aside, Build, Open, State};
use super::task::EDITOR;
use super::{on, on_open};
use crate::ui::driver::{Handle, Service};
use crate::ui::host::controls;
use crate::ui::platform;
use crate::ui::widgets::frame::{Back, Header};
use crate::ui::widgets::{PanelContext, Slot, popovers};
use ringscope_course::lessons::Origin;
use ringscope_page::address::Activity;
use ringscope_page::learn::{BUILD, GRADE, HOMEWORK};
use ringscope_page::text;

pub fn fill(slot: Slot, PanelContext { driver, .. }: &PanelContext) -> Html {
    let build = Build::of(driver);
    let state = build.store.get();
    match (slot, &state.open) {
        (Slot::Header, None) => {
            Header { id: "build-title", title: BUILD.label().into(), ..Header::default() }.draw()
        }
        (Slot::Header, Some(open)) => header(open, &state, driver),
        (Slot::Menu, Some(open)) => menu(open, driver),
        (Slot::Menu, None) => controls::new_tab(&platform::query(), "button ghost"),
        _ => Html::default(),
    }
}

pub fn way_back(open: &Open) -> &'static str {
    match open.home {
        BUILD => text!("All levels"),
        HOMEWORK => text!("All tasks"),
        home => home.label(),
    }
}

/// Returns a query that opens the level, as far as it has an address.
pub fn query(open: &Open, base: &str) -> String {
    let name =
        matches!(open.origin, Origin::Own(_) | Origin::Address(_)).then(|| open.origin.name());
    Activity::Level.query(base, name)
}

fn header(open: &Open, state: &State, driver: &Handle) -> Html {
    let (label, title, count) = (way_back(open), &open.file.texts.title, state.listed.len());
    let numbered =
        |at: usize| text!("Build {number} of {count}: {title}", number = at + 1, count, title);
    let header = Header {
        back: Some(Back { id: "all-levels", label, onclick: on(driver, Build::close) }),
        id: "build-title",
        title: state.place(&open.origin).map_or(title.clone(), numbered),
        lang: None,
        beside: html! { if open.home == GRADE { <bdi id="graded-student">{ open.origin.name() }</bdi> } },
        tools: asides(open, "ghost is-roomy", driver),
    };
    header.draw()
}

fn asides(open: &Open, class: &'static str, driver: &Handle) -> Html {
    let button = |aside: Aside| {
        let onclick = on_open(driver, move |open| {
            popovers::close_all();
            open.show(aside);
        });
        html! { <button type="button" {class} {onclick}>{ aside.title() }</button> }
    };
    html! { <>{ button(Aside::Api) } if !open.origin.is_task() { { button(Aside::Share) } }</> }
}

fn menu(open: &Open, driver: &Handle) -> Html {
    let (start, code) = (open.file.beginning(None), open.code.clone());
    let reset = on(driver, move |build| {
        popovers::close_all();
        build.change(|open| open.shows_result = false);
        let (build, start) = (build.clone(), start.clone());
        // Only a field on the screen can be typed into, which lets Ctrl+Z undo this.
        platform::after(0, move || {
            let typed = build.read(|it| it.code.clone()).filter(|it| *it != start);
            platform::replace_text(EDITOR, &start);
            build.change(|open| open.replaced = typed.or(open.replaced.take()));
        });
    });
    let save = move |_| drop(platform::save_file("node.js", code.as_bytes()));
    html! {
        <>
            { asides(open, "ghost is-narrow-only", driver) }
            <button type="button" class="ghost" id="reset-code" onclick={reset}>{ text!("Start from the level’s code") }</button>
            <button type="button" class="ghost" id="save-code" onclick={save}>{ text!("Save as a file") }</button>
            { controls::new_tab(&query(open, &platform::query()), "button ghost") }
        </>
    }
}
