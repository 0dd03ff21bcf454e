//! The lecturer's drafts that are not in the editor, because another text has displaced them.

use yew::prelude::*;

use super::authoring::{DRAFT_KEY, EDITOR};
use crate::ui::platform;
use crate::ui::widgets::draft as stored;
use ringscope_course::lessons::draft::EXAMPLE;
use ringscope_page::text;

const OTHERS_KEY: &str = "ringscope/lesson-drafts";

/// Keeps the stored draft among the others, before another text takes its place.
pub fn set_aside() {
    if let Some(draft) = stored::read(DRAFT_KEY).filter(|it| it != EXAMPLE) {
        stored::change_others(OTHERS_KEY, |others| others.add(&draft));
    }
}

pub fn take_out(text: &str) {
    stored::change_others(OTHERS_KEY, |others| others.remove(text));
}

/// Puts a text into the editor, and keeps the draft that was there.
pub fn replace(text: &str) {
    set_aside();
    platform::replace_text(EDITOR, text);
}

fn title_of(text: &str) -> &str {
    let heading = text.lines().find_map(|it| it.strip_prefix("# "));
    heading.unwrap_or(text!("Draft without a title"))
}

#[derive(PartialEq, Properties)]
pub struct DraftsProps {
    /// The stored draft, while the editor has a copy of another lesson.
    pub own: Option<String>,
    /// The text in the editor. The list changes with it.
    pub text: String,
}

#[component]
pub fn OtherDrafts(DraftsProps { own, .. }: &DraftsProps) -> Html {
    let deleted = use_state(|| None::<(usize, String)>);
    let mut others = stored::others(OTHERS_KEY);
    own.iter().filter(|it| *it != EXAMPLE).for_each(|it| others.add(it));
    let row = |(at, text): (usize, &String)| {
        let (title, opened, gone, set) =
            (title_of(text), text.clone(), text.clone(), deleted.setter());
        let delete = move |_| {
            take_out(&gone);
            set.set(Some((at, gone.clone())));
        };
        html! {
            <li>
                <button type="button" class="link" id={(at == 0).then_some("own-draft")} onclick={move |_| replace(&opened)}>
                    { text!("Back to my draft “{title}”", title) }
                </button>
                if own.as_ref() != Some(text) {
                    { " · " }
                    <button type="button" class="link" aria-label={text!("Delete the draft “{title}”", title)} onclick={delete}>{ text!("Delete") }</button>
                }
            </li>
        }
    };
    let mut rows: Vec<Html> = others.texts().iter().rev().enumerate().map(row).collect();
    // It takes the place of the deleted row, so that a double click cannot hit the next one.
    if let Some((at, text)) = (*deleted).clone() {
        let (words, set) =
            (text!("Deleted the draft “{title}”.", title = title_of(&text)), deleted.setter());
        let undo = move |_| {
            stored::change_others(OTHERS_KEY, |others| others.add(&text));
            set.set(None);
        };
        let undo = html! { <button type="button" class="link" id="restore-draft" onclick={undo}>{ text!("Undo") }</button> };
        rows.insert(at.min(rows.len()), html! { <li>{ words }{ " " }{ undo }</li> });
    }
    html! {
        if !rows.is_empty() { <ul class="notice unmarked" id="other-drafts">{ for rows }</ul> }
    }
}
