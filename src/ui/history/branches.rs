//! The branches of the history: switch, compare, rename and discard.

use yew::prelude::*;

use crate::scenario::Line;
use crate::travel::{Comparison, Difference, Side};
use crate::ui::driver::Handle;
use crate::ui::saving;
use crate::ui::widgets::fields::typed;
use crate::ui::widgets::hooks::use_text;
use crate::ui::widgets::{PanelProps, use_panel};
use ringscope_page::history::bar::BranchLine;
use ringscope_page::history::commands::readable;
use ringscope_page::session::PageSession;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

/// At most this many items that differ are listed, and this many commands of each branch.
const MAX_LISTED: usize = 20;

#[component]
pub fn BranchesPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let name = use_text("");
    if panel.is_hidden {
        return Html::default();
    }
    let (view, driver) = (&panel.view, &panel.driver);
    let field = name.clone();
    let rename = driver.on(move |driver, _| {
        driver.begin(&Line::Branch { name: None, rename: Some(field.trim().to_owned()) });
        field.set(String::new());
    });
    html! {
        <>
            <p class="hint">
                { text!("You can go back to any time in the history. Any change there starts a new \
                   branch; the original branch is kept.") }
            </p>
            <section class="details" id="branches">
                { for view.history_bar.branches.iter().map(|branch| row(branch, &view.history_bar.name, driver)) }
            </section>
            { saving::earlier() }
            <form class="row" onsubmit={rename}>
                <input id="run-name" aria-label={text!("New name of this branch")} value={(*name).clone()}
                    oninput={typed(&name)} placeholder={text!("e.g. without crash")} />
                <button type="submit" id="rename-branch">{ text!("Rename branch") }</button>
            </form>
            if let Some(comparison) = &view.comparison { { compared(comparison) } }
        </>
    }
}

fn row(branch: &BranchLine, present: &str, driver: &Handle) -> Html {
    // The accessible name includes the branch, because a screen reader reads the button on its own.
    let button = |label: &'static str, whole: String, line: Line| {
        html! { <button type="button" class="small" aria-label={whole} onclick={driver.begins(line)}>{ label }</button> }
    };
    let (name, branch_name) = (branch.name.clone(), &branch.name);
    let title = driver.ask(|session: &PageSession| session.title_of(branch.id)).unwrap_or_default();
    html! {
        <div class={classes!("branch", branch.is_present.then_some("is-present"))} key={branch.id.0}>
            <span><b>{ &title }</b>if title != branch.name { { " " }<code translate="no">{ &branch.name }</code> }</span>
            <span class="hint">
                { text!("{beginning}; commands: {lines}, events: {events}, end: {ends}", beginning = branch.beginning, lines = branch.lines, events = grouped(branch.events as usize), ends = branch.ends) }
            </span>
            if branch.is_present {
                <span class="here">{ text!("current") }</span>
            } else {
                <div class="buttons">
                    { button(text!("Switch"), text!("Switch to {branch}", branch = branch_name),
                        Line::Branch { name: Some(name.clone()), rename: None }) }
                    { button(text!("Compare"), text!("Compare with {branch}", branch = branch_name),
                        Line::Compare { one: present.to_owned(), other: name.clone() }) }
                    { button(text!("Discard"), text!("Discard {branch}", branch = branch_name),
                        Line::Discard(name)) }
                </div>
            }
        </div>
    }
}

/// Two branches side by side.
fn compared(comparison: &Comparison) -> Html {
    let [left, right] = &comparison.sides;
    let parted = match comparison.parted_at {
        Some(at) => text!("The branches diverged at {at}.", at),
        None => text!("The branches have no common history.").to_owned(),
    };
    let fact = |name: &'static str, of: &dyn Fn(&Side) -> String| {
        html! { <tr><th scope="row">{ name }</th><td>{ of(left) }</td><td>{ of(right) }</td></tr> }
    };
    let only = |side: &Side| {
        let shown = side.commands.iter().take(MAX_LISTED);
        let lines = shown
            .map(|command| html! { <li><code translate="no">{ readable(command) }</code></li> });
        let more = side.commands.len().saturating_sub(MAX_LISTED);
        html! {
            <td><ul class="plain">{ for lines }
                if more > 0 { <li>{ text!("and {more} more", more) }</li> }
            </ul></td>
        }
    };
    let more = comparison.items.len().saturating_sub(MAX_LISTED);
    html! {
        <section class="details" id="comparison">
            <h3>{ text!("Comparison of {left} and {right}", left = left.name, right = right.name) }</h3>
            <p class="hint">{ parted }</p>
            <table class="compared">
                <thead><tr><td></td><th scope="col">{ left.name.clone() }</th>
                    <th scope="col">{ right.name.clone() }</th></tr></thead>
                <tbody>
                    { fact(text!("End time"), &|side| format!("{:#}", side.end.at)) }
                    { fact(text!("Events since divergence"), &|side| grouped(side.events as usize)) }
                    { fact(text!("Responses"), &|side| text!("{answered} ({failed} failed)", answered = side.answered, failed = side.failed)) }
                    <tr><th scope="row">{ text!("Commands since divergence") }</th>{ only(left) }{ only(right) }</tr>
                    { for comparison.items.iter().take(MAX_LISTED).map(differing) }
                </tbody>
            </table>
            <p class="hint">
                { match (comparison.items.len(), more) {
                    (0, _) => text!("All items are identical on both branches.").to_owned(),
                    (_, 0) => String::new(),
                    (_, more) => text!("More items that differ: {more}", more),
                } }
            </p>
        </section>
    }
}

/// An item whose content differs.
fn differing(difference: &Difference) -> Html {
    let content = |at: usize| match &difference.contents[at][..] {
        [] => html! { text!("not stored") },
        items => items
            .iter()
            .map(|it| html! { <code translate="no" class="json">{ it.to_json() }</code> })
            .collect(),
    };
    html! {
        <tr><th scope="row"><code translate="no">{ difference.key.to_string() }</code></th>
            <td>{ content(0) }</td><td>{ content(1) }</td></tr>
    }
}
