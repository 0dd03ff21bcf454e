//! The header: the cluster's settings in one chip, and actions for the whole page.

use yew::prelude::*;

use super::app::Page;
use super::layout::{Layout, Overlay};
use super::parts::MENU;
use super::playback::{leave, quorums};
use crate::protocol::Capability;
use crate::ui::driver::Handle;
use crate::ui::host::controls;
use crate::ui::platform::parts::Part;
use crate::ui::widgets::Slot;
use crate::ui::widgets::links::logo;
use crate::ui::{cluster, history, saving, widgets};
use ringscope_page::address::{Destination, Panel, Tab};
use ringscope_page::cluster::network_name;
use ringscope_page::learn::{LESSONS, PRACTICE};
use ringscope_page::session::{Action, Live};
use ringscope_page::{data, text};

pub fn header(page: &Page) -> Html {
    html! {
        <header class="head">
            <h1>{ logo(&page.driver) }</h1>
            { cluster_chip(page) }
            { saving::status(&page.driver) }
            <span class="grow"></span>
            { ways_back(page) }
            if let Some(live) = page.view.live { { live_state(page, live) } }
            if let Some(snapshots) = history::IN_HEADER.get().filter(|_| page.layout.shows(Panel::Snapshots)) {
                { snapshots(&page.panel(false)) }
            }
            { page_menu(page) }
        </header>
    }
}

/// The ways back to a lesson and to an exercise, from the other tabs of the playground.
pub fn ways_back(page: &Page) -> Html {
    let button = |(tab, id, label): (Tab, &'static str, &'static str)| {
        let open = page.driver.open_in(tab).filter(|it| it.title().is_some());
        let open = open.filter(|_| page.layout.tab() != Some(tab) && !page.layout.is_task())?;
        let onclick = page.driver.on_click(move |driver| {
            driver.open(Destination::Tab(tab));
            open.clone().switch_screen();
        });
        Some(html! { <button type="button" class="ghost" {id} {onclick}>{ label }</button> })
    };
    let ways = [
        (LESSONS, "to-lesson", text!("Back to the lesson")),
        (PRACTICE, "to-exercise", text!("Back to the exercise")),
    ];
    ways.into_iter().filter_map(button).collect()
}

/// The header of the course, a lesson, a challenge, or their map. Frames and present mode have it too.
pub fn task_header(page: &Page) -> Html {
    html! {
        <header class="head task-head">
            if !page.is_bare() && page.layout.open_activity().is_none() { { logo(&page.driver) } }
            { page.fill(Slot::Header) }
            if page.layout.is_homework() { <h1>{ text!("Homework") }</h1><span class="grow"></span> }
            if page.layout.is_course() {
                <h1>{ text!("Course") }</h1>
                <span class="grow"></span>
                if saving::has_work(&page.driver) {
                    <button type="button" class="ghost is-roomy" onclick={page.driver.on_click(to_own)}>{ text!("Back to my cluster") }</button>
                }
                <button type="button" class="ghost" id="open-glossary" onclick={page.layout.opens(Overlay::Glossary)}>{ text!("Glossary") }</button>
            }
            if *page.layout.presents {
                if page.layout.is_lesson() { { quorums(&page.view) } }
                { leave(page) }
            } else {
                { controls::full_screen() }
                { page_menu(page) }
            }
        </header>
    }
}

fn to_own(driver: &Handle) {
    driver.perform(Action::ReturnToOwn);
    driver.open(Destination::Tab(data::ITEM));
}

/// Whether the page shows the present of the cluster that serves it, and the way back there.
fn live_state(page: &Page, live: Live) -> Html {
    let (label, title) = match live {
        Live::Here => (text!("Live"), text!("Commands go to the cluster of this server.")),
        Live::Elsewhere => {
            (text!("Go live"), text!("Return to the present of the server's cluster"))
        }
        Live::Lost => {
            (text!("Connecting…"), text!("The connection to the server's cluster is lost."))
        }
    };
    let onclick = page.driver.performs(Action::GoLive);
    let class = classes!("ghost", "live", (live == Live::Here).then_some("is-on"));
    html! { <button type="button" id="live" {class} {title} {onclick}>{ label }</button> }
}

/// The Share button and the menu "More". In a page without a header, they are beside the playback
/// controls.
pub fn page_menu(page: &Page) -> Html {
    html! {
        <>
            if page.layout.can_share() && !page.layout.is_task() { { share(&page.layout) } }
            { more(&MENU, MENU.get().map(|menu| menu(page)), &page.driver) }
        </>
    }
}

/// The menu "More". It has contents once its part has loaded.
pub fn more<T: Copy>(part: &'static Part<T>, contents: Option<Html>, driver: &Handle) -> Html {
    html! {
        <details class="popover more" id="more" ontoggle={fetch(part, driver)}>
            <summary aria-label={text!("More")} title={text!("More")}>{ "⋯" }</summary>
            <div class="sheet menu">{ contents.unwrap_or_else(|| widgets::missing(part, driver)) }</div>
        </details>
    }
}

/// Returns a handler that fetches the code of a popover when it opens.
fn fetch<T: Copy>(part: &'static Part<T>, driver: &Handle) -> Callback<Event> {
    driver.on(move |driver, _| driver.fetch(part))
}

fn share(layout: &Layout) -> Html {
    html! { <button type="button" class="ghost" id="share" onclick={layout.opens_share()}>{ text!("Share") }</button> }
}

/// The chip `5 nodes · N 3 · R 2 · W 2 · LAN`, which opens the cluster's settings.
fn cluster_chip(page: &Page) -> Html {
    let (view, config) = (&page.view, &page.view.config);
    let count = view.scene.seats().count();
    let nodes = if count == 1 { text!("node") } else { text!("nodes") };
    html! {
        <details class="popover chip" id="cluster-chip" ontoggle={fetch(&cluster::MENU, &page.driver)}>
            <summary title={text!("Cluster settings")}>
                <span><b>{ count }</b>{ " " }{ nodes }</span>
                <span>{ "N " }<b>{ config.n }</b></span>
                if config.modes.has(Capability::Log) {
                    <span><b>{ text!("Leaders") }</b></span>
                } else {
                    <span>{ "R " }<b>{ config.r }</b></span>
                    <span>{ "W " }<b>{ config.w }</b></span>
                }
                <span>{ network_name(view.network) }</span>
            </summary>
            <div class="sheet">{ widgets::draw(&cluster::MENU, &page.panel(false)) }</div>
        </details>
    }
}
