//! The card beside the ring: the view that is shown, and its code, which loads when it is first shown.

mod choice;
pub mod keys;
pub mod picture;
pub mod trace;

use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;
use yewdux::{Dispatch, Store};

use super::driver::{Access, Service};
use super::platform;
use super::platform::parts::{Part, part};
use super::widgets::{self, Draw, PanelContext, PanelProps, use_panel};
use crate::base::{Date, NodeId, VirtualTime};
use crate::ui::driver::{Handle, Routine};
use picture::figure;
use ringscope_page::drawing::paths::translate;
use ringscope_page::session::{PageSession, lines};
use ringscope_page::shell::view::View;
use ringscope_page::views::timeline::layout::height_in;
use ringscope_page::views::{self as pictures, Fitting, Kind};

part!(EVENTS: Draw = |panel| html! { <trace::Everything ..panel.props() /> }, in view_events);

macro_rules! parts {
    ($($(#[$doc:meta])* $kind:ident $module:ident in $file:ident: $label:expr,)+) => {
        #[allow(non_upper_case_globals, reason = "each has the name of its view")]
        mod parts {
            use super::{Draw, Kind, figure, part, pictures};
            $(part!(pub $kind: Draw = |it| figure(it, Kind::$kind, pictures::$module::draw), in $file);)+
        }

        /// The code of a view, unless it is there from the start.
        pub fn part_of(kind: Kind) -> Option<&'static Part<Draw>> {
            match kind {
                Kind::Request => None,
                $(Kind::$kind => Some(&parts::$kind),)+
                Kind::Events => Some(&EVENTS),
            }
        }
    };
}

ringscope_page::with_views!(parts);

/// The views of the first minute. They load when the line is idle.
pub static PRELOADED: [&Part<Draw>; 2] = [&parts::Item, &EVENTS];

/// The view that is shown beside the ring.
pub struct Views {
    driver: Access,
    /// The element around the view.
    diagram: NodeRef,
    choice: Dispatch<ViewChoice>,
}

#[derive(Clone, PartialEq)]
struct ViewChoice {
    /// Until the user, the address or a lesson has chosen a view, it follows what happens.
    kind: Option<Kind>,
    /// The cursor in a table's past, with the number of its cluster.
    instant: Option<(u64, Date)>,
}

impl Store for ViewChoice {
    fn new(_: &yewdux::Context) -> Self {
        Self { kind: Kind::of_query(&platform::query()).and_then(Result::ok), instant: None }
    }

    fn should_notify(&self, old: &Self) -> bool {
        self != old
    }
}

impl Service for Views {
    fn new(driver: Access) -> Self {
        Self { choice: driver.store(), driver, diagram: NodeRef::default() }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for Views {
    fn before_view(&self) {
        self.driver.session_mut().shows_waiting = self.chosen().is_some_and(Kind::shows_waiting);
    }

    fn paint(&self, session: &PageSession) {
        place_cursor(&self.diagram, session.cursor_us());
    }
}

impl Views {
    pub fn shown(&self, view: &View) -> Kind {
        // Without a request or an item in focus, their views give way.
        let chosen = self.chosen().filter(|it| !it.is_empty(&view.scene));
        chosen.unwrap_or_else(|| self.driver.ask(Fitting(&view.scene))).in_protocol(&view.scene)
    }

    pub fn chosen(&self) -> Option<Kind> {
        self.choice.get().kind
    }

    /// The cursor that the view Table history shares with the tab Backups. None at the present.
    pub fn instant(&self) -> Option<Date> {
        let (cluster, at) = self.choice.get().instant?;
        (cluster == self.driver.session().cluster()).then_some(at)
    }

    pub fn choose_instant(&self, at: Option<Date>) {
        let instant = at.map(|at| (self.driver.session().cluster(), at));
        self.choice.reduce_mut(|it| it.instant = instant);
    }

    /// Shows a view. With none, the view follows what happens again.
    pub fn choose(&self, kind: Option<Kind>) {
        self.choice.reduce_mut(|it| it.kind = kind);
    }
}

/// `on_node` is the click handler of nodes.
pub fn timeline(panel: &PanelContext, on_node: &Callback<NodeId>) -> Html {
    let shown = Views::of(&panel.driver).shown(&panel.view);
    html! { <>{ choice::head(panel, shown) }{ body(panel, shown, on_node) }</> }
}

/// A view without the choice of others, on the screen of a lesson or a challenge. It fetches its own code.
#[autoprops]
#[component]
pub fn Alone(kind: &Kind, panel: &PanelProps, #[prop_or_default] class: &Classes) -> Html {
    let panel = &use_panel(panel);
    let (kind, driver) = (kind.in_protocol(&panel.view.scene), panel.driver.clone());
    use_effect_with(kind, move |kind| {
        part_of(*kind).into_iter().for_each(|part| driver.fetch(part));
    });
    html! { <div class={classes!("time-pane", class.clone())}>{ body(panel, kind, &Callback::noop()) }</div> }
}

/// A view without the choice of others.
pub fn body(panel: &PanelContext, kind: Kind, on_node: &Callback<NodeId>) -> Html {
    let view = &panel.view;
    html! {
        <div class="time-body" ref={Views::of(&panel.driver).diagram.clone()}>
            if let Some(part) = part_of(kind.in_protocol(&view.scene)) {
                { widgets::draw(part, panel) }
            } else {
                { picture::request(panel, on_node) }
            }
        </div>
    }
}

/// Moves the time cursor of a diagram. `now_us` is in microseconds of virtual time. Changes nothing
/// but the cursor, so that it can run in every frame.
pub fn place_cursor(root: &NodeRef, now_us: f64) {
    let Some(root) = root.cast::<web_sys::Element>() else { return };
    let Ok(Some(cursor)) = root.query_selector(".timeline-cursor") else { return };
    let Some(y) = cursor.get_attribute("data-knots").and_then(|knots| height_in(&knots, now_us))
    else {
        return;
    };
    // If this fails, only the cursor is wrong.
    let _ = cursor.set_attribute("transform", &translate(0.0, y));
}

/// Moves the time cursor.
pub fn travel_to(driver: &Handle, at: VirtualTime) {
    // An error is shown in the command history.
    let _ = driver.run(&lines::go_to(&format!("{}us", at.0)));
}
