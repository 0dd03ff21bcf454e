//! A run in sentences: its main events with the current turn, or all turns beside a timeline.

use std::ops::Range;
use std::rc::Rc;

use web_sys::HtmlElement;
use yew::prelude::*;
use yew_autoprops::autoprops;

use super::on_run;
use super::stage::arrow_head;
use crate::base::tenths;
use crate::protocol::Address;
use crate::ui::driver::use_driver;
use crate::ui::widgets::hooks::use_size;
use crate::ui::widgets::tone_class;
use ringscope_course::build::playback::{Arrow, Playback};
use ringscope_judge::Level;
use ringscope_page::text;

/// Of a long run, this many turns before and after the current one are listed.
const NEAR: usize = 100;

#[autoprops]
#[component]
pub fn Story(run: &Playback, level: &Rc<Level>, has_timeline: bool) -> Html {
    let driver = &use_driver();
    let list = use_node_ref();
    let (scrolled, size) = (list.clone(), use_size(&list));
    use_effect_with((run.turn, has_timeline, Rc::as_ptr(&run.replay), size), move |_| {
        _ = show_current(&scrolled)
    });
    let listed = run.turn.saturating_sub(NEAR)..run.turns.len().min(run.turn + NEAR);
    let rows = listed.clone().filter_map(|at| {
        let (turn, is_current) = (&run.turns[at], at == run.turn);
        let cause = run.cause.as_ref().filter(|it| it.0 == at);
        let is_whole = is_current || has_timeline || cause.is_some();
        let mut sentences = turn.sentences.iter().filter(|it| it.is_main || is_whole).peekable();
        sentences.peek()?;
        Some(html! {
            <button type="button" key={at} class={cause.map(|_| "is-cause")} aria-current={is_current.then_some("step")} tabindex={if is_current { "0" } else { "-1" }}
                style={has_timeline.then(|| format!("grid-row:{}", at - listed.start + 2))} onclick={on_run(driver, move |it| it.go_to(at))}>
                <small>{ turn.time() }</small>
                <span>{ for sentences.map(|it| html! { <span class={tone_class(it.tone)}>{ it.text.clone() }{ " " }</span> }) }
                    if let Some((_, cause)) = cause { <b class="is-bad">{ text!("Cause") }{ ": " }{ cause.text.clone() }</b> }</span>
            </button>
        })
    });
    let told = run.turns.get(run.turn).filter(|_| !run.is_playing).map(|it| &it.sentences[..]);
    html! {
        <div class={classes!("build-story", has_timeline.then_some("has-timeline"))} id="build-story" ref={list} role="group" aria-label={text!("Turns")}>
            <>{ for rows }</>
            if has_timeline { { timeline(run, level, &listed) } }
            <p class="aloud" role="status">{ for told.unwrap_or_default().iter().map(|it| format!("{} ", it.text)) }</p>
        </div>
    }
}

/// Scrolls only the list. `scrollIntoView` would also scroll a page that embeds this one.
fn show_current(list: &NodeRef) -> Option<()> {
    let list = list.cast::<HtmlElement>()?;
    let row: HtmlElement =
        wasm_bindgen::JsCast::dyn_into(list.query_selector("[aria-current]").ok()??).ok()?;
    let lowest = row.offset_top() + row.offset_height() - list.client_height();
    list.set_scroll_top(list.scroll_top().max(lowest + 4).min(row.offset_top() - 24));
    Some(())
}

/// A lane for each client and node, and an arrow for each message from its turn to that of its arrival.
fn timeline(run: &Playback, level: &Level, listed: &Range<usize>) -> Html {
    let mut names: Vec<String> = level.members().map(|it| it.to_string()).collect();
    names.insert(0, level.clients[0].clone());
    names.extend(level.clients.get(1).cloned());
    let lane = |address| match address {
        Address::Node(node) => f64::from(node.0 + 1),
        Address::Client(client) => f64::from(client.0 * (level.nodes + 1)),
    };
    let x = |lane: f64| tenths((lane + 0.5) * 100.0 / names.len() as f64) + "%";
    let arrow = |Arrow { message, sent, ended, is_lost, is_late }: Arrow| {
        let message = &run.replay.messages[message];
        let (from, to) = (lane(message.from), lane(message.to));
        let to = if is_lost || ended.is_none() { to + 0.4_f64.copysign(from - to) } else { to };
        let [first, last] = [sent, ended.unwrap_or(listed.end).clamp(sent + 1, listed.end)]
            .map(|it| it - listed.start + 2);
        let class = classes!(
            "build-way",
            if is_lost { Some("is-bad") } else { is_late.then_some("is-warning") }
        );
        html! {
            <svg aria-hidden="true" style={format!("grid-row:{first}/{last}")}>
                <line {class} x1={x(from)} y1="0" x2={x(to)} y2="100%" marker-end={(!is_lost).then_some("url(#build-arrow)")} />
                if is_lost { <text x={x(to)} y="100%">{ "✕" }</text> }
            </svg>
        }
    };
    html! {
        <>
            <div class="build-lanes" aria-hidden="true">{ for names.iter().map(|it| html! { <b>{ it.clone() }</b> }) }</div>
            <svg aria-hidden="true" style={format!("grid-row:2/{}", listed.len() + 2)}>
                { arrow_head() }
                { for (0..names.len()).map(|at| html! { <line x1={x(at as f64)} x2={x(at as f64)} y1="-12" y2="100%" /> }) }
            </svg>
            { for run.arrows().into_iter().filter(|it| listed.contains(&it.sent)).map(arrow) }
        </>
    }
}
