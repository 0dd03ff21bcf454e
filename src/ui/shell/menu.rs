//! The header's menu: rare commands, language and appearance.

use yew::prelude::*;

use super::app::Page;
use super::languages::LanguageChoice;
use super::layout::{Layout, Overlay};
use super::playback::speed;
use crate::ui::driver::Service;
use crate::ui::host::controls::{self, FirstCluster};
use crate::ui::platform;
use crate::ui::views::Views;
use crate::ui::widgets::Slot;
use crate::ui::widgets::fields::{checkbox, chosen_value};
use crate::ui::widgets::manual;
use crate::ui::widgets::popovers;
use ringscope_page::address::{Panel, explores};
use ringscope_page::help;
use ringscope_page::learn::LESSONS;
use ringscope_page::session::Action;
use ringscope_page::text;

/// Storage key of the reader's theme, which `www/theme.js` reads too.
const THEME: &str = "ringscope/theme";

pub fn page_menu(page: &Page) -> Html {
    let layout = &page.layout;
    let menu = |id: &'static str, label: &'static str, act: Callback<MouseEvent>| {
        let onclick = move |event: MouseEvent| {
            popovers::escape_all();
            act.emit(event);
        };
        html! { <button type="button" {id} class="ghost" {onclick}>{ label }</button> }
    };
    let help = help_item(help::of_tab(layout.tab()));
    if layout.has_own_cards() {
        let present = menu("more-present", text!("Present"), present(layout));
        return html! { <>{ page.fill(Slot::Menu) }{ present }{ help }{ appearance() }{ super::keys::switch() }{ version() }</> };
    }
    let opening = layout.clone();
    let commands = Callback::from(move |_: MouseEvent| opening.open_commands());
    let chip = Callback::from(|_: MouseEvent| popovers::open_by_id("cluster-chip"));
    let has_commands = layout.shows(Panel::Console) && layout.has_side();
    let has_lesson = layout.tab() == Some(LESSONS)
        && layout.open_activity().is_some_and(|it| it.title().is_some());
    html! {
        <>
            if layout.is_task() || has_lesson { { page.fill(Slot::Menu) } }
            if layout.address.embed && !layout.is_task() { { controls::full_screen() } }
            if layout.address.embed && !has_lesson && !(layout.is_game() && layout.open_activity().is_some()) {
                if !layout.is_task() { { controls::start_again(page.driver.on_click(FirstCluster::restore)) } }
                { controls::new_tab(&platform::query(), "button ghost") }
            }
            if layout.is_task() {
                if layout.open_activity().is_some() {
                    { menu("more-present", text!("Present"), present(layout)) }
                    if layout.shows(Panel::Share) { { menu("share", text!("Share"), layout.opens(Overlay::Share)) } }
                }
                if layout.is_lesson() { <label>{ text!("Speed") }{ speed("speed", &page.view, &page.driver) }</label> }
            } else if !page.is_bare() {
                <div class="is-narrow-only">{ menu("more-cluster", text!("Cluster settings"), chip) }</div>
                if page.view.live.is_none() { { menu("more-reset", text!("Reset"), reset(page)) } }
                { menu("more-present", text!("Present"), present(layout)) }
            } else if layout.can_share() {
                <div class="is-narrow-only">{ menu("more-share", text!("Share"), layout.opens_share()) }</div>
            }
            if let Some(tab) = layout.tab().filter(|_| layout.has_roomy_panel() == Some(false)) {
                { menu("widen-panel", text!("Widen the panel"), layout.width.sets(tab, true)) }
            }
            if has_commands { { menu("open-commands", text!("Command bar (/)"), commands) } }
            { menu("open-help", text!("Legend and shortcuts (?)"), layout.opens(Overlay::Help)) }
            { help }
            { appearance() }
            { ring_options(page) }
            if !page.is_bare() && !layout.is_lesson() { { about() } }
            { version() }
        </>
    }
}

pub fn door_menu() -> Html {
    html! { <>{ help_item(help::CONTENTS) }{ appearance() }{ patterns() }{ about() }{ version() }</> }
}

fn help_item(section: &str) -> Html {
    manual::named(section, text!("Help"), "button ghost")
}

fn version() -> Html {
    html! { <p class="hint" id="version" translate="no">{ concat!("Ringscope ", env!("CARGO_PKG_VERSION")) }</p> }
}

fn appearance() -> Html {
    let theme = platform::text_storage().read(THEME).unwrap_or_default();
    let choose = Callback::from(|event: Event| {
        platform::keep(THEME, &chosen_value(&event));
        platform::tell("theme");
    });
    let option = |value: &'static str, label: &'static str| {
        html! { <option {value} selected={theme == value}>{ label }</option> }
    };
    html! {
        <>
            <label>{ text!("Language") }<LanguageChoice /></label>
            <label>{ text!("Theme") }
                <select id="theme" onchange={choose}>
                    { option("", text!("system default")) }
                    { option("light", text!("light")) }
                    { option("dark", text!("dark")) }
                </select>
            </label>
        </>
    }
}

fn ring_options(page: &Page) -> Html {
    let traffic = page.driver.on(|driver, is_on| driver.perform(Action::ShowGossip(is_on)));
    html! {
        <>
            { checkbox("gossip", page.view.shows_gossip, text!("Show background traffic"), traffic) }
            { patterns() }
        </>
    }
}

fn patterns() -> Html {
    let onchange = Callback::from(|is_on| platform::mark_root("data-patterns", is_on));
    checkbox(
        "patterns",
        platform::is_root_marked("data-patterns"),
        text!("Patterns as well as colours"),
        onchange,
    )
}

fn about() -> Html {
    html! {
        <>
            <p class="links"><a href={platform::essay()}>{ text!("How a database survives") }</a>
                if !platform::is_one_file() {
                    <a href="lecturers/">{ text!("For lecturers") }</a>
                    <a href="course/">{ text!("Sample lecture") }</a>
                }
            </p>
            <p class="hint">{ text!("Runs entirely in your browser: no server, no tracking, no cookies. \
               Airport data: vega-datasets, BSD-3-Clause.") }</p>
        </>
    }
}

fn reset(page: &Page) -> Callback<MouseEvent> {
    page.driver.on_click(|driver| {
        driver.perform(if explores(&platform::fragment()) {
            Action::ResetToFlights
        } else {
            Action::Reset
        });
        Views::of(driver).choose(None);
    })
}

fn present(layout: &Layout) -> Callback<MouseEvent> {
    let presents = layout.presents.clone();
    Callback::from(move |_| presents.set(true))
}
