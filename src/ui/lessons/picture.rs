//! The picture of a lesson's screen: the step's view, the button that swaps it with the ring, and the menu
//! of a node.

use gloo::events::EventListener;
use web_sys::HtmlInputElement;
use yew::prelude::*;
use yew_autoprops::autoprops;

use super::on;
use super::state::{Lessons, LessonsState};
use crate::base::NodeId;
use crate::ui::driver::{Handle, Service};
use crate::ui::platform;
use crate::ui::ring::menu::{beside, escape};
use crate::ui::views::{self, Views};
use crate::ui::widgets::hooks::use_size;
use crate::ui::widgets::{PanelContext, PanelProps, PresentMode, overlap, tone_class, use_panel};
use ringscope_course::lessons::LessonProgress;
use ringscope_course::lessons::progress::Pictures;
use ringscope_page::address::{Address, Panel};
use ringscope_page::drawing::geometry::CENTRE;
use ringscope_page::ring::layout::Layout;
use ringscope_page::session::{Action, PageSession, Tool};
use ringscope_page::text;
use ringscope_page::views::Kind;

const RING: &str = "M3 10a7 7 0 1 0 14 0a7 7 0 1 0 -14 0";
const VIEW: &str = "M4 3v14M16 3v14M4 6l12 4l-12 4";

fn has_views() -> bool {
    Address::of_query(&platform::query()).panels.contains(&Panel::Trace)
}

/// The view, if it is shown instead of the ring or may be beside it. The style sheet decides on the room.
pub fn view(open: &LessonProgress, panel: &PanelContext) -> Html {
    if let Some(given) = open.overlap() {
        return html! { <Overlap key={format!("{given:?}")} {given} has_read={!open.has_open_question()} /> };
    }
    let Pictures { is_view_first, needs_both } = open.pictures();
    let class = classes!(is_view_first.then_some("is-first"), needs_both.then_some("is-beside"));
    html! {
        if (is_view_first || needs_both) && has_views() {
            <views::Alone kind={Views::of(&panel.driver).shown(&panel.view)} panel={panel.props()} {class} />
        }
    }
}

/// Covers the cluster with a diagram of other quorums. Its read could answer a question.
#[autoprops]
#[component]
fn Overlap(given: &[u8; 3], has_read: bool) -> Html {
    let quorums = use_state(|| *given);
    let slider = |at: usize, name: &'static str| {
        let (value, quorums) = (quorums[at], quorums.clone());
        let oninput = move |event: InputEvent| {
            let mut changed = *quorums;
            changed[at] = event.target_unchecked_into::<HtmlInputElement>().value_as_number() as u8;
            quorums.set(changed);
        };
        html! {
            <label><b>{ format!("{name} = {value}") }</b>
                <input type="range" {name} min="1" max={given[0].to_string()} value={value.to_string()} {oninput} />
            </label>
        }
    };
    let status = overlap::status(*quorums);
    html! {
        <div id="lesson-overlap" class="is-first">
            { overlap::diagram((0..).map(NodeId), *quorums, has_read) }
            if has_read {
                <p aria-live="polite"><b class={tone_class(status.tone)}>{ status.title }</b>{ status.detail }</p>
                <div>{ slider(2, "W") }{ slider(1, "R") }</div>
            }
        </div>
    }
}

pub fn swap_button(open: &LessonProgress, panel: &PanelContext) -> Html {
    let (label, icon) = match open.pictures().is_view_first {
        true if panel.view.scene.is_stage => (text!("Show the nodes"), RING),
        true => (text!("Show the ring"), RING),
        false => (open.view().unwrap_or(Kind::Request).invitation(), VIEW),
    };
    let onclick = on(&panel.driver, |it| it.change_open(&|open, _| open.swap_pictures()));
    html! {
        if has_views() {
            <button type="button" class="ghost" id="swap-pictures" {onclick}>
                <svg viewBox="0 0 20 20" aria-hidden="true"><path d={icon} /></svg><span>{ label }</span>
            </button>
        }
    }
}

/// The menu of the node that was clicked. It has only what takes the step's turn.
pub fn node_menu(
    lessons: &LessonsState,
    open: &LessonProgress,
    room: NodeRef,
    panel: &PanelContext,
) -> Html {
    let Some(node) = lessons.clicked.filter(|node| panel.view.scene.is_selected(*node)) else {
        return Html::default();
    };
    let moves = panel.driver.ask(|session: &PageSession| open.moves_of(node, session.world()));
    let is_other = moves.is_empty() && panel.view.scene.offers(Tool::Node);
    if moves.is_empty() && !is_other && PresentMode::is_on(&panel.driver) {
        return Html::default();
    }
    let buttons = moves.into_iter().map(|(label, line)| {
        let onclick = panel.driver.on_click(move |driver| {
            close(driver);
            // The goal says so if the command was not enough.
            let _ = driver.run(&line);
        });
        html! { <button type="button" class="primary" {onclick}>{ label }</button> }
    });
    html! {
        <NodeMenu key={node.0} {node} {room} {is_other} panel={panel.props()}>{ buttons.collect::<Html>() }</NodeMenu>
    }
}

fn close(driver: &Handle) {
    Lessons::of(driver).change(|lessons| lessons.clicked = None);
    driver.perform(Action::Select(None));
}

#[autoprops]
#[component]
fn NodeMenu(
    node: &NodeId,
    /// The element that the ring fills.
    room: &NodeRef,
    /// Whether the step's turn is for another node.
    is_other: bool,
    panel: &PanelProps,
    children: &Html,
) -> Html {
    let panel = &use_panel(panel);
    let (size, scene, driver) = (use_size(room), &panel.view.scene, &panel.driver);
    use_effect_with((*node, driver.clone()), |(node, driver)| {
        platform::focus_in_place("node-menu");
        let (own, driver) = (format!(".ring [data-node='{}']", node.0), driver.clone());
        let outside = EventListener::new(&platform::document(), "pointerdown", move |event| {
            if platform::closest(event, "#node-menu").is_none() {
                close(&driver);
            }
        });
        move || {
            drop(outside);
            if platform::is_nothing_focused() {
                platform::focus_on(platform::find(&own));
            }
        }
    });
    let layout = Layout::of(scene, size, &scene.moved());
    let Some(it) = layout.node(*node) else { return Html::default() };
    let ((class, style), on_close) =
        (beside(driver, it.rect.edge(CENTRE)), driver.on(|it, ()| close(it)));
    html! {
        <div id="node-menu" {class} {style} role="dialog" tabindex="-1" aria-label={it.description.clone()}
            onkeydown={escape(&on_close)}>
            <p><b>{ text!("Node {node}", node) }</b>{ " " }{ it.role.clone() }</p>
            <div class="row">
                { children.clone() }
                if is_other { <p class="hint">{ text!("This step is about another node.") }</p> }
                <button type="button" class="quiet" aria-label={text!("Close")} onclick={on_close.reform(|_| ())}>{ "✕" }</button>
            </div>
        </div>
    }
}
