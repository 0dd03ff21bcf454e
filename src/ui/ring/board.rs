//! The choices of a game: below the ring, and in the menu of a message or a node.

use yew::prelude::*;

use super::RingCanvas;
use super::menu::{beside, escape};
use crate::browser::driver::{Feature, Handle};
use ringscope_page::ring::layout::Layout;
use ringscope_page::ring::scene::Scene;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, Board, Choice};
use ringscope_page::text;

/// The buttons for the choices about one thing; without one, those that control the game.
pub fn buttons(board: &Board, subject: Option<&Selection>, driver: &Handle) -> Html {
    let choices = board.choices.iter().filter(|it| it.subject.as_ref() == subject);
    choices.map(|choice| button(choice, None, driver)).collect()
}

/// `is_pressed`: its state, if it has one.
pub fn button(choice: &Choice, is_pressed: Option<bool>, driver: &Handle) -> Html {
    let (driver, Choice { id, is_enabled, .. }) = (driver.clone(), choice.clone());
    let class = (matches!(&*id, "next" | "check" | "second") && is_enabled).then_some("primary");
    let onclick = move |_| {
        if is_enabled {
            driver.perform(Action::Choose(id.clone()));
        }
    };
    // Not `disabled`, which would take the focus away when the game ends.
    html! {
        <button type="button" {class} data-choice={choice.id.clone()} aria-disabled={(!is_enabled).then_some("true")}
            aria-pressed={is_pressed.map(|it| it.to_string())} {onclick}>{ choice.label.clone() }</button>
    }
}

pub fn controls(board: &Board, driver: &Handle) -> Html {
    html! {
        <div class="steps is-game" role="group" aria-label={text!("Actions")}>
            { buttons(board, None, driver) }
        </div>
    }
}

/// The menu of the selected message or node.
pub(super) fn menu(scene: &Scene, layout: &Layout, driver: &Handle) -> Option<Html> {
    let (board, selected) = (scene.board.as_ref()?, scene.selected.as_ref()?);
    let (class, style) = beside(
        driver,
        match selected {
            Selection::Node(node) => layout.node(*node)?.rect.centre,
            other => RingCanvas::of(driver).message_place(other.message()?)?,
        },
    );
    let title = board.titles.iter().find(|(it, _)| it == selected).map(|(_, title)| title.clone());
    let title =
        title.filter(|_| board.choices.iter().any(|it| it.subject.as_ref() == Some(selected)));
    let title = title.unwrap_or_else(|| text!("No move is possible here now.").to_owned());
    let close = {
        let driver = driver.clone();
        Callback::from(move |()| driver.perform(Action::Select(None)))
    };
    Some(html! {
        <div {class} {style} role="dialog" aria-label={title.clone()} onkeydown={escape(&close)}>
            <p>{ title }</p>
            <div class="row">
                { buttons(board, Some(selected), driver) }
                <button class="quiet" aria-label={text!("Close")} onclick={close.reform(|_| ())}>{ "✕" }</button>
            </div>
        </div>
    })
}
