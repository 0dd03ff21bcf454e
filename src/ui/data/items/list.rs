//! All items of a table, the line with their counts and the search, and why one is on its replicas.

use yew::prelude::*;

use super::super::controls::input;
use super::{Context, Mode};
use crate::ui::widgets::terms::Terms;
use ringscope_page::data::items::Page;
use ringscope_page::ring::reason::why;
use ringscope_page::ring::scene::Focus;
use ringscope_page::session::selection::Selection;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

/// Number of items up to which a list needs no search.
const FEW: usize = 16;

pub fn rows(context: &Context, page: &Page) -> Html {
    let list = &context.read().tab.list;
    let nothing = match list.search().trim().is_empty() && !list.has_only_differing() {
        true => text!("No items stored yet"),
        false => text!("No matching keys"),
    };
    let on_scroll = context.set(|state, top| state.tab.list.scroll_to(top));
    let on_toggle = context.set(|state, column| state.tab.list.toggle(column));
    context.grid("item-rows", page.grid.clone(), nothing, [on_scroll, on_toggle])
}

/// `fitting` rows are in view.
pub fn footer(context: &Context, page: &Page, fitting: usize) -> Html {
    let is_filtered = context.read().tab.list.has_only_differing();
    let toggle = context.set(|state, _: MouseEvent| state.tab.list.toggle_differing());
    let search = context.read().tab.list.search().to_owned();
    let has_question = context.read().mode == Mode::Item;
    // Beside both links, the search would take a second line from the item's form.
    let has_room = !(has_question && page.differing > 0);
    html! {
        <>
            <p id="item-count">
                { &page.count }
                if page.differing > 0 || is_filtered {
                    { " · " }
                    <button type="button" class="link" id="only-differing" aria-pressed={is_filtered.to_string()}
                        title={text!("List only the items whose replicas differ")} onclick={toggle}>
                        { text!("replicas differ on {count}", count = grouped(page.differing)) }
                    </button>
                }
            </p>
            if has_question { { question(context) } }
            if has_room && page.grid.total > fitting.max(FEW) || !search.is_empty() {
                { input("find-key", [text!("Search keys"); 2], &search, None,
                    context.set(|state, search| state.tab.list.set_search(search))) }
            }
        </>
    }
}

fn focus(context: &Context) -> Option<&Focus> {
    context.view.scene.focus.as_ref().filter(|it| *it.key.table() == context.schema.name)
}

/// The form leaves no room for the [`reason`], so its question leads to the inspector.
fn question(context: &Context) -> Html {
    let Some(focus) = focus(context) else { return Html::default() };
    let ([question, _], item) = (why(focus), Selection::Item(focus.key.clone()));
    let onclick = context.driver.on_click(move |driver| driver.select(Some(item.clone())));
    html! { <button type="button" class="link" id="ask-why" {onclick}>{ question }</button> }
}

/// Says why the item in focus is on its replicas.
pub fn reason(context: &Context) -> Html {
    let Some([question, answer]) = focus(context).map(why) else { return Html::default() };
    html! { <p class="reason" id="why-these"><b>{ question }</b>{ " " }{ Terms::new(&context.driver).find_in(&answer) }</p> }
}
