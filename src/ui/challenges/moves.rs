//! The moves in the picture: a frame around each message that has some, and the menu of a message or node.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::choices::buttons;
use crate::base::tenths;
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::ring::menu::{beside, escape};
use crate::ui::widgets::hooks::use_size;
use crate::ui::widgets::{PanelProps, use_panel};
use ringscope_course::challenges::picture::Standing;
use ringscope_page::drawing::geometry::{CENTRE, Rect};
use ringscope_page::ring::layout::Layout;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, Board};
use ringscope_page::text;

/// The space between a message and its frame, which makes a target of 24 px.
const REACH: f64 = 3.0;

#[autoprops]
#[component]
pub fn Moves(
    panel: &PanelProps,
    /// The element that the ring fills.
    room: &NodeRef,
) -> Html {
    let panel = &use_panel(panel);
    let (size, scene, driver) = (use_size(room), &panel.view.scene, &panel.driver);
    use_effect_with(scene.selected.clone(), |selected| {
        let is_open = selected.is_some() && focus(".challenge-moves [data-choice]");
        // The menu takes the focus with it when it closes.
        move || {
            if is_open && platform::is_nothing_focused() {
                let _ = focus(".steps .primary") || focus(".steps button");
            }
        }
    });
    let Some(board) = &scene.board else { return Html::default() };
    let layout = Layout::of(scene, size, &scene.moved());
    let sprites =
        driver.ask(Standing { layout: &layout, has_stations: platform::wants_less_motion() });
    let place = |subject: &Selection| match subject {
        Selection::Node(node) => layout.node(*node).map(|it| it.rect),
        other => sprites.iter().find(|it| Some(it.message) == other.message()).map(|it| it.rect),
    };
    let messages =
        board.titles.iter().filter(|(it, _)| it.message().is_some() && has_moves(board, it));
    let frames = messages.filter_map(|(it, title)| Some(frame(it, title, place(it)?, driver)));
    html! {
        <div class="challenge-moves">
            <svg class="ring-layer" viewBox={layout.view_box()}>{ for frames }</svg>
            if let Some((subject, rect)) = scene.selected.as_ref().and_then(|it| Some((it, place(it)?))) {
                { menu(board, subject, rect, driver) }
            }
        </div>
    }
}

fn has_moves(board: &Board, subject: &Selection) -> bool {
    board.choices.iter().any(|it| it.subject.as_ref() == Some(subject))
}

/// Returns false if no element matches.
fn focus(selector: &str) -> bool {
    platform::focus_on(platform::find(selector))
}

fn select(subject: Option<Selection>, driver: &Handle) -> Callback<()> {
    driver.on(move |driver, ()| driver.perform(Action::Select(subject.clone())))
}

/// A button around a message, which itself is painted on a canvas.
fn frame(subject: &Selection, title: &str, rect: Rect, driver: &Handle) -> Html {
    let (rect, open) = (rect.grown(REACH), select(Some(subject.clone()), driver));
    let ([corner, _], [width, height]) = (rect.corners(), rect.size);
    let [x, y, width, height] =
        [corner.x, corner.y, width, height].map(|it| tenths(it).to_string());
    let onkeydown = open.filter_reform(|event: KeyboardEvent| {
        matches!(&*event.key(), "Enter" | " ").then(|| event.prevent_default())
    });
    html! {
        <rect {x} {y} {width} {height} rx="12" role="button" tabindex="0" aria-label={title.to_owned()}
            onclick={open.reform(|_| ())} onkeydown={move |event| _ = onkeydown.emit(event)} />
    }
}

fn menu(board: &Board, subject: &Selection, rect: Rect, driver: &Handle) -> Html {
    let ((class, style), close) = (beside(driver, rect.edge(CENTRE)), select(None, driver));
    let title = match board.titles.iter().find(|(it, _)| it == subject) {
        Some((_, title)) if has_moves(board, subject) => title.clone(),
        _ => text!("No move is possible here now.").to_owned(),
    };
    html! {
        <div {class} {style} role="dialog" aria-label={title.clone()} onkeydown={escape(&close)}>
            <p>{ title }</p>
            <div class="row">
                { buttons(board, Some(subject), driver) }
                <button class="quiet" aria-label={text!("Close")} onclick={close.reform(|_| ())}>{ "✕" }</button>
            </div>
        </div>
    }
}
