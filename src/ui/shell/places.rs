//! The card beside the ring: five places, the tabs of the open place, and its result in a strip
//! that stays in view. The inspector opens as a drawer over it.
//!
//! Hidden tabs stay in the document, so that they keep the text typed into them.

use yew::prelude::*;

use super::app::Page;
use super::header::ways_back;
use super::layout::Drawer;
use super::parts;
use crate::ui::history::CommandBar;
use crate::ui::widgets::Slot;
use crate::ui::widgets::hooks::reveal_opened;
use crate::ui::widgets::result_strip::{command_status, strip};
use crate::ui::{data, platform, widgets};
use ringscope_page::address::{Place, Tab};
use ringscope_page::learn::CHALLENGES;
use ringscope_page::session::Action;
use ringscope_page::shell::places::{PLACES, place_of, tabs as all_tabs};
use ringscope_page::text;

pub fn side(page: &Page) -> Html {
    let layout = &page.layout;
    if !layout.has_side() {
        return Html::default();
    }
    let open = layout.tab();
    if let Some(open) = open {
        page.driver.open_place(PLACES[place_of(open)]);
    }
    let drawer = layout.shown_drawer();
    let class = classes!("card", "side-pane", drawer.map(|_| "has-drawer"));
    html! {
        <aside {class} id="panels" aria-label={text!("Panels")}>
            if let Some(open) = open {
                if page.is_bare() { { ways_back(page) } }
                if !layout.is_task() && !layout.explains() { { places(page, open) } }
                if layout.has_roomy_panel() == Some(true) { { layout.width.button(open) } }
                <div class="place" inert={drawer.is_some()}>
                    if PLACES[place_of(open)] == ringscope_page::data::PLACE { { data::head(&page.panel(false)) } }
                    { tabs(page, open) }
                    { for all_tabs().map(|tab| body(page, tab, open)) }
                    // A wide tab shows its result beside the form.
                    if !open.is_wide && !layout.is_task() { { result(page, open) } }
                </div>
            }
            if let Some(drawer) = drawer { { drawer_pane(page, drawer, open.is_some() || *layout.presents || layout.explains()) } }
        </aside>
    }
}

fn places(page: &Page, open: Tab) -> Html {
    let places = page.layout.places();
    let tab = |place: &Place| {
        let (layout, place) = (page.layout.clone(), *place);
        let is_open = PLACES[place_of(open)] == place;
        html! {
            <button type="button" key={place.id} id={format!("place-{}", place.id)} role="tab"
                tabindex={if is_open { "0" } else { "-1" }} aria-selected={is_open.to_string()}
                onclick={move |_| layout.open_place(place)}>
                { place.label() }
            </button>
        }
    };
    let ids = places.iter().map(|place| format!("place-{}", place.id)).collect();
    html! {
        <div class="places" role="tablist" aria-label={text!("Places")} onkeydown={switch_tab(ids)}>
            { for places.iter().map(tab) }
        </div>
    }
}

/// The tabs of the open place, if it has more than one. Those of Learn have links instead.
fn tabs(page: &Page, open: Tab) -> Html {
    let tabs = page.layout.tabs_of(PLACES[place_of(open)]);
    if tabs.len() < 2 || tabs.contains(&CHALLENGES) {
        return Html::default();
    }
    let tab = |tab: &Tab| {
        let (layout, tab) = (page.layout.clone(), *tab);
        let is_open = open == tab;
        html! {
            <button type="button" key={tab.id} id={format!("tab-{}", tab.id)} role="tab"
                tabindex={if is_open { "0" } else { "-1" }} aria-selected={is_open.to_string()}
                aria-controls={format!("panel-{}", tab.id)}
                onclick={move |_| layout.open_tab(tab)}>{ tab.label() }</button>
        }
    };
    let ids = tabs.iter().map(|tab| format!("tab-{}", tab.id)).collect();
    html! {
        <div class="segments" role="tablist" aria-label={PLACES[place_of(open)].label()} onkeydown={switch_tab(ids)}>
            { for tabs.iter().map(tab) }
        </div>
    }
}

/// Handles the keys of a tab list: the arrow keys, Home and End open another tab.
fn switch_tab(ids: Vec<String>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let focused = platform::document().active_element().map(|element| element.id());
        let at = ids.iter().position(|id| Some(id) == focused.as_ref()).unwrap_or(0);
        let to = match event.key().as_str() {
            "ArrowRight" => (at + 1) % ids.len(),
            "ArrowLeft" => (at + ids.len() - 1) % ids.len(),
            "Home" => 0,
            "End" => ids.len() - 1,
            _ => return,
        };
        event.prevent_default();
        platform::click(&ids[to]);
        platform::focus(&ids[to]);
    })
}

fn body(page: &Page, tab: Tab, open: Tab) -> Html {
    let is_hidden = tab != open;
    let content = widgets::draw(parts::of_tab(tab), &page.panel(is_hidden));
    html! {
        <div key={tab.id} id={format!("panel-{}", tab.id)} class="panel" role="tabpanel"
            aria-label={tab.label()} hidden={is_hidden} onclick={reveal_opened}>
            <h2 class="aloud">{ tab.label() }</h2>
            { content }
        </div>
    }
}

/// The result strip of the open place.
fn result(page: &Page, open: Tab) -> Html {
    let panel = page.panel(false);
    match command_status(&panel, PLACES[place_of(open)]) {
        Some(status) => strip(&status, None, Html::default()),
        None => (parts::panels_beside(open).result)(&panel),
    }
}

/// The inspector or the command bar, over the open tab.
fn drawer_pane(page: &Page, drawer: Drawer, has_back: bool) -> Html {
    let state = page.layout.drawer.clone();
    let back = page.driver.on_click(move |driver| {
        driver.perform(Action::Select(None));
        state.set(None);
    });
    let (id, label) = match drawer {
        Drawer::Inspector => ("inspector", text!("Inspector")),
        Drawer::Commands => ("commands", text!("Command bar")),
        Drawer::Why => ("explanation", text!("Explanation")),
    };
    html! {
        <section class="drawer" {id} aria-label={label}>
            if has_back {
                <div class="drawer-head">
                    <button type="button" class="ghost" id="close-drawer" onclick={back}>
                        <span aria-hidden="true">{ "← " }</span>{ text!("Back") }
                    </button>
                    <h2>{ label }</h2>
                </div>
            }
            if drawer != Drawer::Why { { page.fill(Slot::Drawer) } }
            if drawer == Drawer::Commands { <CommandBar ..page.panel(false).props() /> }
            <div class="panel" onclick={reveal_opened}>{ widgets::draw(parts::of_drawer(drawer), &page.panel(false)) }</div>
        </section>
    }
}
