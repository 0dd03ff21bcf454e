//! The layout of the page: available tabs, open parts, and present mode.

use crate::ui::widgets::PresentMode;
use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent};
use yew::prelude::*;

use super::activities;
use super::keys::KEYS_OFF;
use super::view_card::{ViewCard, use_view_card};
use super::width::{PanelWidth, use_panel_width};
use crate::ui::driver::{Handle, OpenActivity};
use crate::ui::load::WantedAnomaly;
use crate::ui::widgets::hooks::use_flag;
use crate::ui::{challenges, homework, platform};
use ringscope_page::address::{
    Address, Destination, Panel, Place, Tab, chapter_of_query, explores, with_tab,
};
use ringscope_page::learn;
use ringscope_page::load::traffic::is_flowing;
use ringscope_page::session::PageSession;
use ringscope_page::shell::places::{PLACES, opens_of_fragment, place_of};
use ringscope_page::shell::view::View;
use ringscope_page::views::Kind;
use ringscope_page::{data, load};

/// A dialog over the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overlay {
    Share,
    Figure,
    Import,
    Export,
    Help,
    Glossary,
    /// The editor of lessons.
    Lesson,
}

/// A panel over the open tab. The tab keeps its state below it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Drawer {
    Inspector,
    Commands,
    Why,
}

/// The open place, and the open tab of each place.
type Open = (Place, [Tab; PLACES.len()]);

/// The current layout, and the functions that change it.
#[derive(Clone, PartialEq)]
pub struct Layout {
    pub address: Rc<Address>,
    pub presents: UseStateHandle<bool>,
    pub mistakes: UseStateHandle<Vec<String>>,
    open: UseStateHandle<Open>,
    pub drawer: UseStateHandle<Option<Drawer>>,
    pub overlay: UseStateHandle<Option<Overlay>>,
    pub view: ViewCard,
    pub width: PanelWidth,
    driver: Handle,
}

impl Layout {
    pub fn shows(&self, panel: Panel) -> bool {
        let is_tool = matches!(panel, Panel::Trace | Panel::Inspect | Panel::Console);
        self.address.panels.contains(&panel) && !(is_tool && self.is_task())
    }

    /// Whether the view is on the screen: beside the ring, or instead of it.
    pub fn shows_view(&self) -> bool {
        self.shows(Panel::Trace)
            && !self.explains()
            && match self.has_room_for_view() {
                true => self.view.is_open(self.has_side()),
                false => *self.view.replaces_ring,
            }
    }

    /// Whether the view can have a card of its own. A wide tab covers that, and so does any in present mode.
    pub fn has_room_for_view(&self) -> bool {
        let is_covered = self.has_wide_tab() || self.has_roomy_panel() == Some(true);
        self.view.has_room && !(is_covered || *self.presents && self.has_side())
    }

    pub fn tabs_of(&self, place: Place) -> Vec<Tab> {
        place.tabs_among(&self.address.panels)
    }

    /// The places that have at least one tab.
    pub fn places(&self) -> Vec<Place> {
        PLACES.into_iter().filter(|place| !self.tabs_of(*place).is_empty()).collect()
    }

    /// The open tab. None if the page has no tabs. Present mode has one only for a lesson, a challenge
    /// or traffic.
    pub fn tab(&self) -> Option<Tab> {
        let places = self.places();
        let place = if places.contains(&self.open.0) { self.open.0 } else { *places.first()? };
        match self.tab_of(place)? {
            // A lesson covers the course, and leads back to it.
            learn::COURSE if self.driver.open_in(learn::LESSONS).is_some() => Some(learn::LESSONS),
            tab if self.driver.open_in(tab).is_some() => Some(tab),
            load::WORKLOAD if self.driver.ask(|it: &PageSession| is_flowing(it.world())) => {
                Some(load::WORKLOAD)
            }
            _ if *self.presents => None,
            // The other tabs of Learn lead to solutions.
            _ if place == learn::PLACE && homework::is_under_way() => Some(learn::HOMEWORK),
            tab => Some(tab),
        }
    }

    /// The lesson, challenge, level or exercise that is on the screen.
    pub fn open_activity(&self) -> Option<Rc<dyn OpenActivity>> {
        self.driver.open_in(self.tab()?)
    }

    /// Whether a challenge, or their map, has the page to itself.
    pub fn is_game(&self) -> bool {
        self.tab() == Some(learn::CHALLENGES)
            && !challenges::PANEL.has_failed()
            && self.open_activity().is_none_or(|it| it.has_own_screen())
    }

    /// Whether Build or Practice has the page to itself. They draw their own cards, and no ring.
    pub fn has_own_cards(&self) -> bool {
        let tab = self.tab().filter(|it| [learn::BUILD, learn::PRACTICE].contains(it));
        tab.and_then(activities::of_tab).is_some_and(|it| !it.panel.has_failed())
    }

    /// Whether a lesson has the page to itself.
    pub fn is_lesson(&self) -> bool {
        self.tab() == Some(learn::LESSONS)
            && self.open_activity().is_some_and(|it| it.has_own_screen())
    }

    /// Whether the map of the course has the page to itself.
    pub fn is_course(&self) -> bool {
        self.tab() == Some(learn::COURSE)
    }

    /// Whether a student's list of tasks has the page to itself, or the lecturer's form for it.
    pub fn is_homework(&self) -> bool {
        self.tab().is_some_and(|it| [learn::HOMEWORK, learn::ASSIGN].contains(&it))
    }

    /// Whether the page is the screen of the course, homework, a lesson, a game, Build or Practice, and not the playground.
    pub fn is_task(&self) -> bool {
        self.is_course()
            || self.is_homework()
            || self.is_lesson()
            || self.is_game()
            || self.has_own_cards()
    }

    /// The tab that opens with a place: the one that was open there last.
    fn tab_of(&self, place: Place) -> Option<Tab> {
        let tabs = self.tabs_of(place);
        let last = self.open.1[place_of(place.tabs[0])];
        if tabs.contains(&last) { Some(last) } else { tabs.first().copied() }
    }

    pub fn open_place(&self, place: Place) {
        if let Some(tab) = self.tab_of(place) {
            self.open_tab(tab);
        }
    }

    /// Opens a tab, and writes it into the address.
    pub fn open_tab(&self, tab: Tab) {
        if self.tabs_of(PLACES[place_of(tab)]).contains(&tab) {
            self.open.set(opened(*self.open, tab));
            self.drawer.set(None);
            platform::set_fragment(|fragment| with_tab(fragment, tab));
        }
    }

    /// Opens anything that an address can name.
    pub fn open(&self, destination: Destination) {
        match destination {
            Destination::Tab(tab) => {
                self.overlay.set(None);
                self.open_tab(tab);
            }
            Destination::Find(anomaly) => {
                self.driver.store().set(WantedAnomaly(Some(anomaly)));
                self.open_tab(load::FIND);
            }
            Destination::Door if platform::parent().is_some() => self.open_tab(learn::COURSE),
            Destination::Door => super::door::show(),
            Destination::ChallengeOfCourse => challenges::open_for_course(&self.driver),
            Destination::LessonEditor => self.overlay.set(Some(Overlay::Lesson)),
            Destination::Timeline => self.view.show(),
            Destination::Ring => self.view.replaces_ring.set(false),
            Destination::Inspector if self.shows(Panel::Inspect) => {
                self.drawer.set(Some(Drawer::Inspector))
            }
            Destination::Inspector => {}
            Destination::Why => self.drawer.set(Some(Drawer::Why)),
            Destination::Share if self.shows(Panel::Share) => {
                self.overlay.set(Some(Overlay::Share))
            }
            Destination::Share | Destination::Files => self.overlay.set(Some(Overlay::Import)),
        }
    }

    /// Opens the command bar.
    pub fn open_commands(&self) {
        if self.shows(Panel::Console) {
            self.drawer.set(Some(Drawer::Commands));
        }
    }

    /// Whether an explanation covers the panel. The view Item is in the place of the ring then.
    pub fn explains(&self) -> bool {
        *self.drawer == Some(Drawer::Why)
    }

    /// The open drawer. Without tabs, the card shows only the inspector.
    pub fn shown_drawer(&self) -> Option<Drawer> {
        match self.tab() {
            _ if self.explains() => Some(Drawer::Why),
            _ if self.is_task() => None,
            None if !*self.presents => self.shows(Panel::Inspect).then_some(Drawer::Inspector),
            _ => *self.drawer,
        }
    }

    /// Whether the open tab takes the place of the timeline.
    pub fn has_wide_tab(&self) -> bool {
        self.tab().is_some_and(|tab| tab.is_wide) && !self.explains()
    }

    /// Whether the panel takes most of the page. None if the reader cannot choose that.
    pub fn has_roomy_panel(&self) -> Option<bool> {
        let tab = self
            .tab()
            .filter(|tab| !(tab.is_wide || self.is_task() || *self.presents || self.explains()))?;
        Some(self.width.is_roomy(tab))
    }

    /// Whether there is a card beside the ring and the timeline.
    pub fn has_side(&self) -> bool {
        self.tab().is_some() || self.shown_drawer().is_some()
    }

    /// Returns the click handler of a button that opens a dialog.
    pub fn opens(&self, overlay: Overlay) -> Callback<MouseEvent> {
        let state = self.overlay.clone();
        Callback::from(move |_| state.set(Some(overlay)))
    }

    /// Returns the click handler of Share. Without links, its dialog has only the files.
    pub fn opens_share(&self) -> Callback<MouseEvent> {
        self.opens(if self.shows(Panel::Share) { Overlay::Share } else { Overlay::Import })
    }

    /// Whether files can be imported and exported, or the simulation shared.
    pub fn can_share(&self) -> bool {
        self.shows(Panel::Share) || self.shows(Panel::Files)
    }
}

fn opened((_, mut tabs): Open, tab: Tab) -> Open {
    tabs[place_of(tab)] = tab;
    (PLACES[place_of(tab)], tabs)
}

/// Returns the tab that is open at first: the one named by the address. Otherwise it is the lessons,
/// or the items in Explore, in a frame, and on a server with tables.
fn first_tab(
    address: &Address,
    destination: Option<&Result<Destination, String>>,
    view: &View,
) -> Tab {
    let is_serving = view.live.is_some() && !view.tables.is_empty();
    match destination {
        Some(Ok(Destination::Tab(tab))) => *tab,
        Some(Ok(Destination::Find(_))) => load::FIND,
        _ if let Some(frame) = activities::named() => frame.tab,
        _ if chapter_of_query(&platform::query()).is_some() => learn::COURSE,
        _ if homework::is_awaited() => learn::HOMEWORK,
        _ if address.embed || is_serving || explores(&platform::fragment()) => data::ITEM,
        _ => learn::LESSONS,
    }
}

#[hook]
pub fn use_layout(driver: &Handle, messages: &[String]) -> Layout {
    let address = use_memo((), |()| Address::of_query(&platform::query()));
    let destination = use_memo((), |()| opens_of_fragment(&platform::fragment()));
    let open = use_state(|| {
        let first = PLACES.map(|place| place.tabs[0]);
        opened(
            (learn::PLACE, first),
            first_tab(&address, destination.as_ref().as_ref(), &driver.view()),
        )
    });
    let view = use_memo((), |()| Kind::of_query(&platform::query()));
    let mistakes = use_state(|| {
        let in_fragment =
            destination.iter().filter_map(|destination| destination.as_ref().err().cloned());
        let messages = messages.iter().cloned().chain((*view).clone().and_then(Result::err));
        address.mistakes.iter().cloned().chain(in_fragment).chain(messages).collect::<Vec<String>>()
    });
    let presents = use_flag(address.projector);
    let view = use_view_card(matches!(*view, Some(Ok(_))));
    let (drawer, overlay) = (use_state(|| None::<Drawer>), use_state(|| None::<Overlay>));
    let width = use_panel_width();
    let layout = Layout {
        address,
        presents,
        mistakes,
        open,
        drawer,
        overlay,
        view,
        width,
        driver: driver.clone(),
    };
    use_address(&layout);
    use_present_keys(&layout);
    layout
}

/// Returns a function that gives the layout of the latest rendering, for callbacks that outlive this one.
#[hook]
pub fn use_latest(layout: &Layout) -> Rc<dyn Fn() -> Layout> {
    let latest = use_memo((), |()| Cell::new(None));
    latest.set(Some(layout.clone()));
    Rc::new(move || {
        let layout: Layout = latest.take().expect("each rendering sets it");
        latest.set(Some(layout.clone()));
        layout
    })
}

/// Reacts to changes of the address.
#[hook]
fn use_address(layout: &Layout) {
    let layout = use_latest(layout);
    use_effect_with((), move |()| {
        platform::mark_root("data-embed", layout().address.embed);
        if let Some(Ok(destination)) = opens_of_fragment(&platform::fragment())
            && !matches!(destination, Destination::Tab(_))
        {
            layout().open(destination);
        }
        let follow = move |_: &Event| match opens_of_fragment(&platform::fragment()) {
            Some(Ok(destination)) => layout().open(destination),
            Some(Err(mistake)) => layout().mistakes.set(vec![mistake]),
            None => {}
        };
        let fragment = EventListener::new(&platform::window(), "hashchange", follow);
        move || drop(fragment)
    });
}

/// `p` starts and ends present mode. Escape closes an explanation, or the drawer of present mode, or else
/// ends that.
#[hook]
fn use_present_keys(layout: &Layout) {
    let Layout { presents, drawer, driver, .. } = layout.clone();
    use_effect_with((*presents, *drawer), move |&(is_on, open)| {
        if PresentMode::is_on(&driver) != is_on {
            PresentMode::set(&driver, is_on);
            drawer.set(None);
        }
        let keys = EventListener::new(&platform::window(), "keydown", move |event| {
            let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
            if open.is_some_and(|it| is_on || it == Drawer::Why) && event.key() == "Escape" {
                return drawer.set(None);
            }
            if event.alt_key() || event.ctrl_key() || event.meta_key() || is_typing(event) {
                return;
            }
            match (event.key().as_str(), is_on) {
                ("p", _) if !platform::is_root_marked(KEYS_OFF) => presents.set(!is_on),
                ("Escape", true) => presents.set(false),
                _ => {}
            }
        });
        move || drop(keys)
    });
}

/// Whether a key belongs to a field or, in a frame, to the host page.
fn is_typing(event: &KeyboardEvent) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<HtmlElement>().ok());
    target.is_some_and(|element| match element.tag_name().as_str() {
        "INPUT" if is_choice(&element) => false,
        "INPUT" | "TEXTAREA" | "SELECT" => true,
        name => name == "BODY" && platform::parent().is_some(),
    })
}

/// Whether an element is an answer to a question.
pub fn is_choice(element: &web_sys::Element) -> bool {
    element.matches(".answer input").unwrap_or(false)
}
