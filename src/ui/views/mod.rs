//! The request timeline: the choice of a request, or of all events, and the diagram.

pub mod timeline;
pub mod trace;

use std::cell::Cell;

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::driver::{Access, Feature};
use super::platform::parts::part;
use super::widgets::{self, Draw, PanelProps};
use crate::base::{NodeId, RequestId, VirtualTime};
use crate::browser::driver::Handle;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, Stage, lines};
use ringscope_page::shell::view::StoryLine;
use ringscope_page::text;
use timeline::Timeline;

/// The option for all events.
const ALL: &str = "all";

part!(pub TRACE: Draw = |props| html! { <trace::Everything ..props.clone() /> }, in trace);

/// The view that is shown beside the ring.
pub struct Views {
    driver: Access,
    /// The root element of a request's diagram.
    diagram: NodeRef,
    shows_all_events: Cell<bool>,
}

impl Feature for Views {
    fn new(driver: Access) -> Self {
        Self { driver, diagram: NodeRef::default(), shows_all_events: Cell::new(false) }
    }

    fn paint(&self, stage: &Stage) {
        timeline::place_cursor(&self.diagram, stage.cursor_us());
    }
}

impl Views {
    /// Whether the trace is shown, and not the diagram of one request.
    pub fn shows_all_events(&self) -> bool {
        self.shows_all_events.get()
    }

    fn show_all_events(&self, is_shown: bool) {
        self.shows_all_events.set(is_shown);
        self.driver.redraw();
    }
}

/// `on_node` is the click handler of nodes.
pub fn timeline(props: &PanelProps, on_node: &Callback<NodeId>) -> Html {
    let (view, views) = (&props.view, Views::of(&props.driver));
    html! {
        <>
            <div class="time-head">
                <h2>{ text!("Request timeline") }</h2>
                { requests(props) }
            </div>
            <div class="time-body">
                if views.shows_all_events() {
                    { widgets::draw(&TRACE, props) }
                } else {
                    <Timeline story={view.scene.story.clone()} root={views.diagram.clone()}
                        is_stale={view.scene.story.as_ref().is_some_and(|it| view.metrics.is_stale(it.request))}
                        on_node={on_node.clone()} />
                }
            </div>
        </>
    }
}

/// The list of recent requests, with an option for all events.
fn requests(props: &PanelProps) -> Html {
    let (view, driver) = (&props.view, props.driver.clone());
    let onchange = move |event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
        let request = value.parse().ok().map(RequestId);
        Views::of(&driver).show_all_events(request.is_none());
        if let Some(request) = request {
            driver.perform(Action::Select(Some(Selection::Request(request))));
        }
    };
    let shows_all = Views::of(&props.driver).shows_all_events();
    let option = |story: &StoryLine| {
        let mark = match (story.over, story.failed || story.refused) {
            (false, _) => "… ",
            (true, true) => "✗ ",
            (true, false) => "",
        };
        html! {
            <option key={story.request.0} value={story.request.0.to_string()} selected={story.focused && !shows_all}>
                { format!("{mark}{}", story.title) }
            </option>
        }
    };
    html! {
        <select id="request" aria-label={text!("Request")} {onchange}>
            if view.stories.is_empty() && !shows_all { <option value="" selected={true}>{ text!("No request yet") }</option> }
            { for view.stories.iter().map(option) }
            <option value={ALL} selected={shows_all}>{ text!("All events") }</option>
        </select>
    }
}

/// Moves the time cursor.
pub fn travel_to(driver: &Handle, at: VirtualTime) {
    // An error is shown in the command history.
    let _ = driver.run(&lines::go_to(&format!("{}us", at.0)));
}
