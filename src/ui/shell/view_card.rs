//! Where the view is shown: on a card of its own if the reader has opened it, or in the place of the ring.

use yew::prelude::*;

use super::layout::Layout;
use crate::ui::driver::{Handle, Service};
use crate::ui::platform;
use crate::ui::views::Views;
use crate::ui::widgets::hooks::use_flag;
use ringscope_page::{text, views};

/// Pages with room for both ring and view: side by side, or one above the other where the page is higher
/// than wide. `www/style/layout.css` and `entrance.css` have the same limits.
const HAS_ROOM: &str = "(min-width: 1200px), (min-width: 761px) and (orientation: portrait)";
/// Those among them in which the view takes nothing from the ring. `www/entrance/frame.js` has the same.
const HAS_ROOM_TO_SPARE: &str = "(min-width: 1600px), (min-width: 761px) and (max-width: 1199.98px) and (orientation: portrait)";
/// The storage key of the reader's choice.
const KEY: &str = "ringscope/view";

#[derive(Clone, PartialEq)]
pub struct ViewCard {
    pub has_room: bool,
    has_room_to_spare: bool,
    is_opened: UseStateHandle<Option<bool>>,
    /// Where there is no room for both, whether the view is shown instead of the ring.
    pub replaces_ring: UseStateHandle<bool>,
}

#[hook]
fn use_media(query: &'static str) -> bool {
    let matches = use_flag(platform::matches_media(query));
    let setter = matches.setter();
    use_effect_with((), move |()| {
        let listener = platform::on_media_change(query, move |matches| setter.set(matches));
        move || drop(listener)
    });
    *matches
}

/// `is_named`: whether the address names a view.
#[hook]
pub fn use_view_card(is_named: bool) -> ViewCard {
    let (has_room, has_room_to_spare) = (use_media(HAS_ROOM), use_media(HAS_ROOM_TO_SPARE));
    let kept = || platform::text_storage().read(KEY).map(|it| it == "open");
    let is_opened = use_state_eq(|| is_named.then_some(true).or_else(kept));
    ViewCard { has_room, has_room_to_spare, is_opened, replaces_ring: use_flag(is_named) }
}

/// Opens the view beside the ring when it is the result of an action, or when a button has chosen it.
#[hook]
pub fn use_results(driver: &Handle, layout: &Layout) {
    let (is_opened, is_task) = (layout.view.is_opened.setter(), layout.is_task());
    let causes = (driver.ask(views::is_result), Views::of(driver).chosen());
    use_effect_with(causes, move |(is_result, chosen)| {
        if (*is_result || chosen.is_some()) && !is_task {
            is_opened.set(Some(true));
        }
    });
}

impl ViewCard {
    /// Whether the view has a card, if there is room for that. A ring without a panel always has the room.
    pub fn is_open(&self, has_panel: bool) -> bool {
        self.is_opened.unwrap_or(self.has_room_to_spare || !has_panel)
    }

    pub fn show(&self) {
        self.is_opened.set(Some(true));
        self.replaces_ring.set(true);
    }
}

/// The button that opens and closes the view's card, or else exchanges the ring and the view.
pub fn button(layout: &Layout) -> Html {
    let (card, has_room, is_shown) =
        (layout.view.clone(), layout.has_room_for_view(), layout.shows_view());
    let (id, label) = match (is_shown, has_room) {
        (true, false) => ("show-ring", text!("Ring")),
        (true, true) => ("hide-timeline", text!("View")),
        (false, _) => ("show-timeline", text!("View")),
    };
    let onclick = move |_| {
        if has_room {
            platform::keep(KEY, if is_shown { "closed" } else { "open" });
            card.is_opened.set(Some(!is_shown));
        } else {
            card.replaces_ring.set(!is_shown);
        }
    };
    html! {
        <button type="button" {id} class="view-switch" {onclick} aria-pressed={has_room.then(|| is_shown.to_string())}
            title={(!is_shown).then(|| text!("Show the timeline, or another view"))}>
            { label }
        </button>
    }
}
