//! The choices of a game: below the ring, and in the menu of a message or a node.

use yew::prelude::*;

use crate::ui::driver::Handle;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, Board, Choice};

/// The buttons for the choices about one thing; without one, those that control the game.
pub fn buttons(board: &Board, subject: Option<&Selection>, driver: &Handle) -> Html {
    let choices = board.choices.iter().filter(|it| it.subject.as_ref() == subject);
    choices.map(|choice| button(choice, None, driver)).collect()
}

/// `is_pressed`: its state, if it has one.
pub fn button(choice: &Choice, is_pressed: Option<bool>, driver: &Handle) -> Html {
    let Choice { id, is_enabled, .. } = choice.clone();
    let class = (matches!(&*id, "next" | "check" | "second") && is_enabled).then_some("primary");
    let onclick = is_enabled.then(|| driver.performs(Action::Choose(id)));
    // Not `disabled`, which would take the focus away when the game ends.
    html! {
        <button type="button" {class} data-choice={choice.id.clone()} aria-disabled={(!is_enabled).then_some("true")}
            aria-pressed={is_pressed.map(|it| it.to_string())} {onclick}>{ choice.label.clone() }</button>
    }
}
