//! Commands and events of the history, to jump back to; and the history as a script.

use yew::prelude::*;

use super::linearizable::verdict;
use super::mark_here;
use crate::base::Duration;
use crate::scenario::Line;
use crate::travel::MarkKind;
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::widgets::fields::{edit, typed};
use crate::ui::widgets::hooks::{use_message, use_text};
use crate::ui::widgets::links::letters;
use crate::ui::widgets::{PanelContext, PanelProps, use_panel};
use ringscope_page::history::bar::{HistoryBar, Tick, TickKind};
use ringscope_page::session::{Action, lines};
use ringscope_page::text::counts::span;
use ringscope_page::{share, text};

#[component]
pub fn EventsPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let PanelContext { view, driver, .. } = panel;
    let (name, shown_script) = (use_text(""), use_message());
    let bar = driver.ask(HistoryBar::of);
    let undoes = bar.undoes.map(|line| text!("Undo: {line}", line));
    let field = name.clone();
    let mark = driver.on(move |driver, _| {
        match field.trim() {
            "" => mark_here(driver),
            name => driver.begin(&Line::Mark(name.to_owned())),
        }
        field.set(String::new());
    });
    html! {
        <>
            <form class="row" onsubmit={mark}>
                <button type="button" id="undo" disabled={undoes.is_none()}
                    title={undoes.clone().unwrap_or_else(|| text!("Nothing to undo").into())} onclick={driver.begins(Line::Undo)}>{ text!("Undo") }</button>
                <input id="mark-name" aria-label={text!("Name of the bookmark")} value={(*name).clone()}
                    oninput={typed(&name)} placeholder={text!("e.g. before crash")} />
                <button type="submit" id="set-mark">{ text!("Add bookmark") }</button>
            </form>
            { verdict(view, driver) }
            { letters(&view.scene) }
            { ticks(&bar.ticks, driver) }
            { script(&shown_script, driver) }
        </>
    }
}

/// Shows the commands so far as a script that replays them.
fn script(shown: &UseStateHandle<Option<String>>, driver: &Handle) -> Html {
    let (asked, show) = (driver.clone(), shown.setter());
    let toggle = edit(shown, move |log, _| *log = log.is_none().then(|| asked.ask(share::script)));
    let copy = driver.on_click(move |driver| {
        let (log, show) = (driver.ask(share::script), show.clone());
        platform::copy(&log.clone(), move |is_copied| {
            if !is_copied {
                show.set(Some(log));
            }
        });
    });
    html! {
        <section class="details">
            <div class="buttons">
                <button type="button" id="copy-session" onclick={copy}
                    title={text!("Copy the command history as a script that replays it")}>{ text!("Copy as script") }</button>
                <button type="button" id="show-session" onclick={toggle}>
                    { if shown.is_some() { text!("Hide script") } else { text!("Show as script") } }
                </button>
            </div>
            if let Some(log) = &**shown {
                <textarea id="session-log" readonly=true rows="8" aria-label={text!("Command history as a script")}
                    value={log.clone()} />
            }
        </section>
    }
}

/// Lists commands and events, latest first. A click goes to the time just before one.
fn ticks(ticks: &[Tick], driver: &Handle) -> Html {
    if ticks.is_empty() {
        return html! { <p class="hint">{ text!("No commands or events yet.") }</p> };
    }
    let line = |tick: &Tick| {
        let title = text!("Go to just before this");
        let mark = match tick.kind {
            TickKind::Line => "›",
            TickKind::Mark(MarkKind::Named) => "⚑",
            TickKind::Mark(MarkKind::Failure) => "✗",
            TickKind::Mark(_) => "•",
        };
        let onclick = match tick.kind {
            TickKind::Mark(MarkKind::Named) => driver.begins(lines::go_to_mark(&tick.words)),
            _ => driver.performs(Action::GoBefore(tick.event)),
        };
        html! {
            <li>
                <button type="button" class={classes!("quiet", (!tick.is_past).then_some("is-ahead"))} {title} {onclick}>
                    <span class="mark">{ mark }</span>
                    <span class="when">{ span(Duration(tick.at.0)) }</span>
                    <code translate="no" title={tick.words.clone()}>{ tick.words.clone() }</code>
                </button>
            </li>
        }
    };
    html! { <ol class="ticks-list unmarked">{ for ticks.iter().rev().map(line) }</ol> }
}
