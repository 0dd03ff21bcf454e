//! The root component of the page: header, ring, timeline, the card with the five tabs, and
//! playback.

use std::rc::Rc;

use yew::prelude::*;

use super::activities;
use super::dialogs::overlay;
use super::header::{header, task_header};
use super::keys::use_keys;
use super::layout::{Layout, use_latest, use_layout};
use super::notices::notices;
use super::parts::use_parts;
use super::places::side;
use super::playback::{playback, strip};
use super::screen::{skip_link, use_title};
use super::view_card::{self, use_results};
use crate::base::NodeId;
use crate::ui::driver::{Handle, Service, Shell, use_driver};
use crate::ui::files::DropZone;
use crate::ui::host::Host;
use crate::ui::ring::status::status;
use crate::ui::ring::suggestions::{next_steps, present_steps};
use crate::ui::ring::{RingCanvas, RingPicture, picture};
use crate::ui::views::{Alone, timeline};
use crate::ui::widgets::{PanelContext, Slot};
use crate::ui::{challenges, lessons, load, platform, why};
use ringscope_page::address::Panel;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, Shows};
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::views::Kind;

#[derive(Properties, PartialEq)]
pub struct AppProps {
    /// Messages about parts of the address that could not be applied.
    pub messages: Vec<String>,
}

#[component]
pub fn App(props: &AppProps) -> Html {
    let driver = use_driver();
    let view = use_state(|| driver.view());
    let layout = use_layout(&driver, &props.messages);
    use_views(&driver, &view, &layout);
    use_parts(&driver, &layout, &view);
    let room = use_node_ref();
    use_keys(&driver, &layout);
    use_title(&layout);
    use_results(&driver, &layout);
    let (handle, is_board) = (driver.clone(), view.scene.board.is_some());
    let on_node = use_callback((is_board, layout.tab()), move |node: NodeId, (is_board, tab)| {
        let activity = tab.and_then(|tab| handle.open_in(tab));
        match is_board {
            _ if activity.is_some_and(|it| it.takes_click(node)) => {}
            // In a game, a node has a menu in place of the inspector.
            true => handle.perform(Action::Select(Some(Selection::Node(node)))),
            false => handle.select(Some(Selection::Node(node))),
        }
    });
    let page = Page { view: Rc::clone(&view), driver, layout, on_node };
    let has_timeline = page.layout.shows(Panel::Trace) && !view.scene.has_secret();
    let has_view_card = has_timeline && page.layout.has_room_for_view() && page.layout.shows_view();
    let is_task = page.layout.is_task();
    let class = classes!(
        "page",
        is_task.then_some("task"),
        page.layout.is_lesson().then_some("is-lesson"),
        page.layout.is_game().then_some("game"),
        page.layout.explains().then_some("explains"),
        (is_task && page.layout.open_activity().is_none() || page.layout.has_own_cards())
            .then_some("is-map"),
        (!page.layout.has_side()).then_some("without-side"),
        (!(has_view_card || has_timeline && page.layout.has_wide_tab()))
            .then_some("without-timeline"),
        page.layout.has_wide_tab().then_some("has-wide-side"),
        (page.layout.has_roomy_panel() == Some(true)).then_some("has-roomy-panel"),
    );
    html! {
        <>
            { skip_link(&page.layout) }
            if is_task { { task_header(&page) } } else if !page.is_bare() { { header(&page) } }
            <main {class}>
                if page.is_bare() && !is_task { <h1 class="aloud">{ "Ringscope" }</h1> }
                { ring_card(&page, room) }
                if has_view_card {
                    <section class="card time-pane" aria-label={text!("View")}>
                        { timeline(&page.panel(false), &page.on_node) }
                    </section>
                }
                { side(&page) }
                if !is_task { { playback(&page) } }
            </main>
            { notices(&page) }
            { overlay(&page) }
            <DropZone />
        </>
    }
}

/// Starts the driver, and updates the view when something happens.
#[hook]
fn use_views(driver: &Handle, view: &UseStateHandle<Rc<View>>, layout: &Layout) {
    let (handle, view, layout) = (driver.clone(), view.clone(), use_latest(layout));
    use_effect_with((), move |()| {
        let (host, canvas) = (Host::begin(&handle), RingCanvas::of(&handle));
        canvas.connect();
        // Effects can run in a later task than the first rendering, and a part may have loaded in between.
        view.set(handle.view());
        let other = layout.clone();
        handle.start(Shell {
            show: Callback::from(move |new_view| {
                host.iter().for_each(Host::follow);
                view.set(new_view);
            }),
            open: Callback::from(move |destination| layout().open(destination)),
            close_drawer: Callback::from(move |()| other().drawer.set(None)),
        });
        let resized = move || handle.resized();
        let mut listeners = platform::on_appearance_change(resized.clone());
        listeners.extend([platform::on_submit_clicked(), platform::cancel_submits()]);
        let size = platform::on_resize(&canvas.element, resized);
        move || drop((listeners, size))
    });
    // The ring or the timeline may have another scale now, so moving parts are repainted.
    let driver = driver.clone();
    use_effect(move || driver.paint());
}

/// The ring with its status and the suggested steps. On a narrow page, the timeline can replace the
/// ring.
fn ring_card(page: &Page, room: NodeRef) -> Html {
    let (layout, panel) = (&page.layout, page.panel(false));
    let may_choose = layout.shows(Panel::Trace) && !page.view.scene.has_secret();
    let has_diagram = page.view.scene.board.as_ref().is_some_and(|it| it.shows == Shows::Diagram);
    let is_beside = layout.has_room_for_view();
    let has_timeline = may_choose && !is_beside && layout.shows_view();
    let has_item = layout.explains() && page.view.scene.focus.is_some();
    let button = match may_choose {
        _ if layout.explains() => Html::default(),
        true if !is_beside => view_card::button(layout),
        _ if has_diagram || *layout.presents => Html::default(),
        true => {
            html! { <>if layout.shows_view() { { picture::save_button(&page.driver) } }{ view_card::button(layout) }</> }
        }
        false => picture::save_button(&page.driver),
    };
    let is_lesson = layout.is_lesson();
    let has_traffic = page.view.scene.queues.is_some() && !page.view.workloads.is_empty();
    // A challenge keeps its moves while another tab of the playground is open.
    let frame = if is_lesson { &lessons::FRAME } else { &challenges::FRAME };
    html! {
        <section class="card ring-pane" aria-label={text!("Ring")}>
            if !is_lesson { { status(&page.view, (!layout.is_task()).then_some(&page.driver), html! { <>{ page.why() }{ button }</> }) } }
            <div ref={room.clone()} class="ring-room" hidden={has_timeline || has_diagram || has_item}>
                <RingPicture
                    scene={Rc::clone(&page.view.scene)}
                    on_node={page.on_node.clone()}
                    room={room.clone()}
                />
                { frame.fill(Slot::Moves(room.clone()), &panel) }
            </div>
            if has_timeline { <div class="time-pane">{ timeline(&panel, &page.on_node) }</div> }
            if has_item { <Alone kind={Kind::Item} panel={panel.props()} class="is-first" /> }
            if is_lesson || page.view.scene.board.is_some() {
                if !layout.explains() { { frame.fill(Slot::Board, &panel) } }
                if is_lesson { { strip(page) } }
            } else if let Some(bar) = load::BAR.get().filter(|_| has_traffic) {
                { bar(&panel) }
            } else if *layout.presents {
                if layout.tab().is_none() { { present_steps(&panel, send_traffic(page)) } }
            } else {
                { next_steps(&panel, send_traffic(page)) }
            }
        </section>
    }
}

/// The buttons that start traffic. The nodes of a server keep the speed that its application expects.
fn send_traffic(page: &Page) -> Html {
    if page.view.live.is_some() || !page.layout.shows(Panel::Workload) {
        return Html::default();
    }
    let onclick = page.driver.on_click(|driver| {
        driver.spawn(async |driver| {
            load::BAR.load().await?;
            load::SEND.load().await.map(|send| send(driver))
        });
    });
    let overload = page.driver.on_click(|driver| {
        driver.spawn(async |driver| {
            load::BAR.load().await?;
            load::OVERLOAD.load().await.map(|overload| overload(driver))
        });
    });
    html! {
        <>
            <button type="button" id="send-traffic" {onclick}>{ text!("Send traffic") }</button>
            // Present mode has no tab that offers the example.
            if *page.layout.presents {
                <button type="button" id="present-overload" onclick={overload}>{ text!("Overload a node") }</button>
            }
        </>
    }
}

/// The state from which every part of the page is drawn.
#[derive(Clone)]
pub struct Page {
    pub view: Rc<View>,
    pub driver: Handle,
    pub layout: Layout,
    /// The click handler of nodes.
    pub on_node: Callback<NodeId>,
}

impl Page {
    pub fn panel(&self, is_hidden: bool) -> PanelContext {
        PanelContext { view: Rc::clone(&self.view), driver: self.driver.clone(), is_hidden }
    }

    /// The button Why? for the status, unless an explanation is open.
    pub fn why(&self) -> Html {
        let question = self.view.headline.why.filter(|_| !self.layout.explains());
        question.map(|it| why::button("why", it, &self.driver)).unwrap_or_default()
    }

    /// Lets the activity of the open tab fill a slot.
    pub fn fill(&self, slot: Slot) -> Html {
        let frame = self.layout.tab().and_then(activities::of_tab);
        frame.map(|it| it.fill(slot, &self.panel(false))).unwrap_or_default()
    }

    /// Whether the page has no header: in a frame, and in present mode.
    pub fn is_bare(&self) -> bool {
        self.layout.address.embed || *self.layout.presents
    }
}
