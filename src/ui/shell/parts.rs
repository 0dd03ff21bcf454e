//! Which code loads when: that of a visible panel at once, most other code when the line is idle, and
//! the rest when it is first used.

use yew::prelude::*;

use super::app::Page;
use super::layout::{Drawer, Layout, Overlay};
use super::{dialogs, menu};
use crate::ui::driver::{Driver, Handle, Service};
use crate::ui::platform::parts::{Part, part};
use crate::ui::views::{self, Views};
use crate::ui::widgets::{self, Draw, PlacePanels, TabPanel};
use crate::ui::{
    build, challenges, cluster, data, files, history, homework, inspector, lessons, load, platform,
    practice, ring, saving, share, why,
};
use ringscope_page::address::Tab;
use ringscope_page::learn::{
    ASSIGN, BUILD, CHALLENGES, COURSE, GRADE, HOMEWORK, LESSONS, PRACTICE,
};
use ringscope_page::session::on_demand::Code;
use ringscope_page::shell::places::place_of;
use ringscope_page::shell::view::View;

/// The panels of the five places, in the order of `ringscope_page::shell::places::PLACES`.
static PLACES: [&PlacePanels; 5] =
    [&LEARN, &data::PANELS, &cluster::PANELS, &load::PANELS, &history::PANELS];

/// The only place with the tabs of several features.
static LEARN: PlacePanels = PlacePanels {
    tabs: &[
        TabPanel::new(LESSONS, &lessons::LESSONS),
        TabPanel::new(CHALLENGES, &challenges::PANEL).on_demand(),
        TabPanel::new(HOMEWORK, &homework::TASKS).on_demand(),
        TabPanel::new(ASSIGN, &homework::AUTHOR).on_demand(),
        TabPanel::new(GRADE, &homework::GRADES).on_demand(),
        TabPanel::new(COURSE, &lessons::course::PANEL),
        TabPanel::new(BUILD, &build::PANEL).on_demand(),
        TabPanel::new(PRACTICE, &practice::PANEL).on_demand(),
    ],
    // A lesson has its own strip.
    result: |_| Html::default(),
};

part!(HELP: Draw = dialogs::help, in share);
part!(GLOSSARY: Draw = dialogs::terms, in share);
part!(pub MENU: fn(&Page) -> Html = menu::page_menu, in share);
part!(pub DOOR_MENU: fn() -> Html = menu::door_menu, in share);

/// Longest time that a visible panel has the line to itself, in milliseconds.
pub const PATIENCE_MS: u32 = 2_000;
/// The same for a lesson or a challenge, whose first step needs none of the preloaded code.
const TASK_PATIENCE_MS: u32 = 5_000;

type Panel = &'static Part<Draw>;

/// Returns the panels of a tab's place.
pub fn panels_beside(tab: Tab) -> &'static PlacePanels {
    PLACES[place_of(tab)]
}

pub fn of_tab(tab: Tab) -> Panel {
    let found = panels_beside(tab).tabs.iter().find(|it| it.tab == tab);
    found.expect("each tab has a panel").panel
}

pub fn of_drawer(drawer: Drawer) -> Panel {
    match drawer {
        Drawer::Inspector => &inspector::INSPECTOR,
        Drawer::Commands => &history::TRANSCRIPT,
        Drawer::Why => &why::PANEL,
    }
}

pub fn of_dialog(overlay: Overlay) -> Panel {
    match overlay {
        Overlay::Share => &share::DIALOG,
        Overlay::Figure => &share::FIGURE_DIALOG,
        Overlay::Import => &files::IMPORT,
        Overlay::Export => &files::EXPORT,
        Overlay::Help => &HELP,
        Overlay::Glossary => &GLOSSARY,
        Overlay::Lesson => &lessons::EDITOR,
    }
}

/// Returns the panels that load when the line is idle.
fn preloaded() -> impl Iterator<Item = Panel> {
    let tabs = PLACES.iter().flat_map(|place| place.tabs).filter(|it| it.is_preloaded);
    let first = [&inspector::INSPECTOR, &cluster::MENU, &share::DIALOG, &HELP];
    first
        .into_iter()
        .chain(tabs.map(|it: &TabPanel| it.panel))
        .chain([&load::BAR, &history::TRANSCRIPT, &history::IN_HEADER])
        .chain(views::PRELOADED)
}

/// Fetches the code of the visible panels, and then the preloaded code.
#[hook]
pub fn use_parts(driver: &Handle, layout: &Layout, view: &View) {
    let shown = (
        layout.tab(),
        layout.shown_drawer(),
        *layout.overlay,
        layout.shows_view().then(|| Views::of(driver).shown(view)),
    );
    let visible = move || {
        let (tab, drawer, overlay, view) = shown;
        let panels = [
            tab.map(of_tab),
            drawer.map(of_drawer),
            overlay.map(of_dialog),
            view.and_then(views::part_of),
        ];
        panels.into_iter().flatten()
    };
    let handle = driver.clone();
    use_effect_with(shown, move |_| visible().for_each(|panel| handle.fetch(panel)));
    let is_line_idle = visible().all(|panel| panel.get().is_some() || panel.has_failed());
    let patience = match layout.is_task() {
        true => Some(TASK_PATIENCE_MS),
        false => (!is_line_idle).then_some(PATIENCE_MS),
    };
    use_preload(driver, patience);
}

/// Fetches the preloaded code: after some milliseconds, or else as soon as the page is idle.
#[hook]
pub fn use_preload(driver: &Handle, patience: Option<u32>) {
    let handle = driver.clone();
    use_effect_with(patience, move |patience| match *patience {
        None => platform::when_idle(move || preload(&handle)),
        Some(ms) => platform::after(ms, move || preload(&handle)),
    });
    // The service worker, and scripts that drive the page, wait for this attribute.
    let are_loaded = MENU.get().is_some()
        && saving::CODE.get().is_some()
        && preloaded().all(|panel| panel.get().is_some());
    use_effect_with(are_loaded, |&are_loaded| {
        platform::set_root("data-parts", if are_loaded { "loaded" } else { "loading" });
    });
}

fn preload(driver: &Handle) {
    fetch_once(&saving::CODE, driver);
    fetch_once(&MENU, driver);
    fetch_once(&ring::MESSAGE_MENU, driver);
    fetch_once(&widgets::terms::MARKED, driver);
    // A stored snapshot may have leaders, and is restored without waiting.
    wasm_bindgen_futures::spawn_local(Driver::fetch_code(&[Code::Language, Code::Protocols]));
    preloaded().for_each(|panel| fetch_once(panel, driver));
}

/// Fetches a part. After a failure, the user decides when to try again.
fn fetch_once<T: Copy>(part: &'static Part<T>, driver: &Handle) {
    if !part.has_failed() {
        driver.fetch(part);
    }
}
