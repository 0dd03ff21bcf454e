//! The reader's choice between a narrow panel and one that takes most of the page.

use std::collections::BTreeMap;

use yew::prelude::*;

use crate::ui::platform;
use ringscope_page::address::Tab;
use ringscope_page::shell::places::{PLACES, place_of};
use ringscope_page::{data, text};

/// The prefix of the storage keys.
const KEY: &str = "ringscope/panel/";

/// The choices of this visit, which hold even if they cannot be stored.
#[derive(Clone, PartialEq)]
pub struct PanelWidth(UseStateHandle<BTreeMap<&'static str, bool>>);

#[hook]
pub fn use_panel_width() -> PanelWidth {
    PanelWidth(use_state(|| {
        let storage = platform::text_storage();
        let names = PLACES.map(|place| place.id).into_iter().chain([data::CODE.id]);
        let stored = |name| Some((name, storage.read(&format!("{KEY}{name}"))? == "wide"));
        names.filter_map(stored).collect()
    }))
}

/// The tabs of a place share one choice. Code has its own.
fn name_of(tab: Tab) -> &'static str {
    if tab == data::CODE { tab.id } else { PLACES[place_of(tab)].id }
}

impl PanelWidth {
    pub fn is_roomy(&self, tab: Tab) -> bool {
        let is_served = || PLACES[place_of(tab)] == data::PLACE && platform::feed().is_some();
        self.0.get(name_of(tab)).copied().unwrap_or_else(|| tab == data::CODE || is_served())
    }

    /// Returns a click handler that widens or narrows the panel of a tab.
    pub fn sets(&self, tab: Tab, is_roomy: bool) -> Callback<MouseEvent> {
        let choices = self.0.clone();
        Callback::from(move |_| {
            let (mut all, name) = ((*choices).clone(), name_of(tab));
            all.insert(name, is_roomy);
            platform::keep(&format!("{KEY}{name}"), if is_roomy { "wide" } else { "narrow" });
            choices.set(all);
            // The button that was pressed is gone.
            let place = format!("place-{}", PLACES[place_of(tab)].id);
            platform::focus(&place);
        })
    }

    /// The button of a wide panel that narrows it. The menu has the one that widens it.
    pub fn button(&self, tab: Tab) -> Html {
        let label = text!("Narrow the panel");
        html! {
            <button type="button" class="icon" id="panel-width" title={label} aria-label={label} onclick={self.sets(tab, false)}>
                <svg viewBox="0 0 20 20" aria-hidden="true"><path d="M16 4v12M3 10h10M9 6l4 4-4 4" /></svg>
            </button>
        }
    }
}
