//! The root component of the page: header, ring, timeline, the card with the five tabs, and
//! playback.

use std::rc::Rc;

use gloo::events::EventListener;
use yew::prelude::*;

use super::address::Panel;
use super::driver::{Driver, Handle};
use super::dropping::DropZone;
use super::header::header;
use super::host::Host;
use super::initial_run::InitialRun;
use super::keys::use_keys;
use super::languages::{self, LocalizedApp};
use super::layout::{Layout, use_layout};
use super::notices::notices;
use super::overlays::overlay;
use super::parts::{Parts, Piece, use_parts};
use super::places::Destination;
use super::playback::playback;
use super::popovers::use_popovers;
use super::ring::RingPicture;
use super::selection::Selection;
use super::side::side;
use super::status::status;
use super::steps::{next_steps, present_steps};
use super::timeline::timeline;
use super::view::View;
use super::{browser, late, panic};
use crate::base::NodeId;
use crate::ui::text::text;

/// Mounts the page, with one quorum write in progress or with the run that the address names.
pub fn mount() {
    panic::install();
    let Some(root) = browser::document().get_element_by_id("app") else {
        panic!("index.html has no element with the id app");
    };
    wasm_bindgen_futures::spawn_local(async move {
        languages::begin().await;
        let InitialRun { stage, messages } = InitialRun::of_address().await;
        panic::mirror(&stage);
        let driver = Handle(Rc::new(Driver::new(stage)));
        root.set_inner_html("");
        if let Some(late) = late::loaded() {
            (late.page.keep_up)(&driver);
        }
        yew::Renderer::<LocalizedApp>::with_root_and_props(root, AppProps { driver, messages })
            .render();
    });
}

#[derive(Properties, PartialEq)]
pub struct AppProps {
    pub driver: Handle,
    /// Messages about parts of the address that could not be applied.
    pub messages: Vec<String>,
}

/// The properties of all panels.
#[derive(Clone, Properties, PartialEq)]
pub struct PanelProps {
    pub view: Rc<View>,
    pub driver: Handle,
    /// Whether the panel is hidden, and need not compute its contents.
    #[prop_or_default]
    pub is_hidden: bool,
}

/// The state from which every part of the page is drawn.
#[derive(Clone)]
pub struct Page {
    pub view: Rc<View>,
    pub driver: Handle,
    pub layout: Layout,
    pub parts: Parts,
    /// The click handler of nodes.
    pub on_node: Callback<NodeId>,
}

impl Page {
    pub fn panel(&self, is_hidden: bool) -> PanelProps {
        PanelProps { view: Rc::clone(&self.view), driver: self.driver.clone(), is_hidden }
    }

    /// Whether the page has no header: in a frame, and in present mode.
    pub fn is_bare(&self) -> bool {
        self.layout.address.embed || *self.layout.presents
    }
}

#[component]
pub fn App(props: &AppProps) -> Html {
    let driver = props.driver.clone();
    let view = use_state(|| driver.view());
    let layout = use_layout(&props.messages);
    // A part needs a new view: one from before its code has loaded lacks the inspector's facts.
    let redraw = {
        let (driver, view) = (driver.clone(), view.clone());
        Callback::from(move |()| view.set(driver.view()))
    };
    let parts = use_parts(visible_parts(&layout, &view), redraw);
    use_popovers();
    use_driver(&driver, &view);
    use_keys(&driver, &layout);
    let on_node = use_selecting(&driver, &layout);
    let page = Page { view: Rc::clone(&view), driver, layout, parts, on_node };
    let has_timeline = page.layout.shows(Panel::Trace);
    let class = classes!(
        "page",
        (!page.layout.has_side()).then_some("without-side"),
        (!has_timeline).then_some("without-timeline"),
        page.layout.has_wide_tab().then_some("has-wide-side"),
    );
    html! {
        <>
            if !page.is_bare() { { header(&page) } }
            <main {class}>
                if page.is_bare() { <h1 class="aloud">{ "Ringscope" }</h1> }
                { ring_card(&page) }
                if has_timeline && page.layout.is_wide {
                    <section class="card time-pane" aria-label={text!("Request timeline")}>
                        { timeline(&page) }
                    </section>
                }
                { side(&page) }
                { playback(&page) }
            </main>
            { notices(&page) }
            { overlay(&page) }
            <DropZone driver={page.driver.clone()} />
        </>
    }
}

/// The visible parts whose code loads separately.
fn visible_parts(layout: &Layout, view: &View) -> Vec<Piece> {
    let tab = layout.tab().map(Piece::Tab);
    let drawer = layout.drawer.map(Piece::Drawer);
    let overlay = layout.overlay.map(Piece::Overlay);
    let events = view.shows_all_events.then_some(Piece::AllEvents);
    [tab, drawer, overlay, events].into_iter().flatten().collect()
}

/// Starts the driver, and updates the view when something happens.
#[hook]
fn use_driver(driver: &Handle, view: &UseStateHandle<Rc<View>>) {
    {
        let (driver, view) = (driver.clone(), view.clone());
        use_effect_with((), move |()| {
            let host = Host::begin(&driver);
            driver.start(Callback::from(move |new_view| {
                host.iter().for_each(Host::follow);
                view.set(new_view);
            }));
            let root = browser::document().document_element();
            let _ = root.map(|root| root.set_attribute("data-ready", "true"));
            let handle = Rc::clone(&driver);
            let mut listeners = browser::on_appearance_change(move || handle.resized());
            let handle = Rc::clone(&driver);
            listeners.push(EventListener::new(&browser::window(), "storage", move |_| {
                handle.look_into_store();
            }));
            listeners.push(browser::on_submit_clicked());
            let handle = Rc::clone(&driver);
            listeners.push(EventListener::new(&browser::window(), "pagehide", move |_| {
                if let Some(late) = late::loaded() {
                    handle.read_stage(late.page.keep);
                }
            }));
            let handle = Rc::clone(&driver);
            let size = browser::on_resize(&driver.canvas, move || handle.resized());
            move || drop((listeners, size))
        });
    }
    // The ring or the timeline may have another scale now, so moving parts are repainted.
    let driver = driver.clone();
    use_effect_with(Rc::clone(view), move |_| driver.paint());
}

/// Opens the inspector on selection. Returns the click handler of nodes.
#[hook]
fn use_selecting(driver: &Handle, layout: &Layout) -> Callback<NodeId> {
    // The callbacks outlive this rendering, so they read the layout of the latest one.
    let latest = use_mut_ref(|| layout.clone());
    latest.replace(layout.clone());
    {
        let driver = driver.clone();
        use_effect_with((), move |()| {
            let latest_layout = Rc::clone(&latest);
            let select = Callback::from(move |is_selected: bool| match is_selected {
                true => latest.borrow().inspect(),
                false => latest.borrow().drawer.set(None),
            });
            let open = Callback::from(move |destination: Destination| {
                latest_layout.borrow().clone().open(destination)
            });
            driver.on_select(select, open);
        });
    }
    let driver = driver.clone();
    use_callback((), move |node: NodeId, ()| driver.select(Some(Selection::Node(node))))
}

/// The ring with its status and the suggested steps. On a narrow page, the timeline can replace the
/// ring.
fn ring_card(page: &Page) -> Html {
    let layout = &page.layout;
    let may_choose = !layout.is_wide && layout.shows(Panel::Trace);
    let has_timeline = may_choose && *layout.shows_timeline;
    html! {
        <section class="card ring-pane" aria-label={text!("Ring")}>
            { status(page, may_choose) }
            <div class="ring-room" hidden={has_timeline}>
                <RingPicture
                    scene={Rc::clone(&page.view.scene)}
                    driver={page.driver.clone()}
                    on_node={page.on_node.clone()}
                    canvas={page.driver.canvas.clone()}
                />
            </div>
            if has_timeline { <div class="time-pane">{ timeline(page) }</div> }
            if *layout.presents { { present_steps(page) } } else { { next_steps(page) } }
        </section>
    }
}
