//! The card with the verdict, the run, and the controls of its playback.

use yew::prelude::*;

use super::stage::Stage;
use super::state::{Aside, Author, Build, Open, State};
use super::story::Story;
use super::{asides, head, on, on_open, on_run, problem};
use crate::ui::driver::{Handle, Service};
use crate::ui::lessons::markdown;
use crate::ui::ring::status::sign;
use crate::ui::widgets::tone_class;
use ringscope_course::build::playback::{Playback, Subject};
use ringscope_course::build::results::{Results, Role};
use ringscope_course::build::story;
use ringscope_course::build::values::whole;
use ringscope_course::challenges::words::verb;
use ringscope_course::lessons::index::Kind;
use ringscope_page::text;

pub fn card(open: &Open, state: &State, driver: &Handle) -> Html {
    let (results, level) = (&open.results, &open.file.level);
    let (run, has_timeline) = (results.shown(), open.shows_timeline && results.shown().is_some());
    let onkeydown = driver.on(|driver, event: KeyboardEvent| {
        if event.key() == "Escape" {
            Build::of(driver).change(Open::close_aside);
        }
    });
    html! {
        <section class="card build-result" aria-label={text!("Result")} {onkeydown}>
            if let Some(aside) = open.aside {
                { asides::aside(aside, open, driver) }
            } else {
                { status(results, driver) }
                <div class="build-run">
                    { problem(state.problem.as_ref()) }
                    if results.has_passed() { { win(open, state, driver) } }
                    if let Some(run) = run { { cause(run, driver) } }
                    if results.runs.len() > 1 { { roles(results, driver) } }
                    if !has_timeline {
                        <Stage run={run.cloned()} level={level.clone()} has_ring={results.role() == Some(Role::Finale)} />
                    }
                    if let Some(run) = run {
                        if !has_timeline { { selection(run, open, driver) } }
                        <Story run={run.clone()} level={level.clone()} {has_timeline} />
                    }
                </div>
                if let Some(run) = run { { controls(run, open, driver) } }
                if run.is_some() && !results.has_passed() && results.progress.is_none() { { next_step(results, driver) } }
            }
        </section>
    }
}

/// On a narrow screen, the buttons of the other card are out of sight.
fn next_step(results: &Results, driver: &Handle) -> Html {
    let (label, onclick) = match results.shown().is_some_and(|it| it.replay.breach.is_some()) {
        true => (text!("Edit my code"), on_open(driver, |it| it.shows_result = false)),
        false => (text!("Attack my code"), on(driver, Build::attack)),
    };
    html! { <button type="button" class="primary build-next" id="build-next" {onclick}>{ label }</button> }
}

fn status(results: &Results, driver: &Handle) -> Html {
    let (status, is_busy) = (results.status(), results.progress.is_some());
    let stop = on(driver, |build| {
        build.stop();
        build.change(|open| open.results.stop());
    });
    html! {
        <div class={classes!("status", tone_class(status.tone))} id="build-status" aria-busy={is_busy.to_string()}>
            <span class="sign" aria-hidden="true">{ sign(status.tone) }</span>
            <div class="told" aria-live={if is_busy { "off" } else { "polite" }}><b>{ status.title }</b><span>{ status.detail }</span></div>
            if let Some([done, all]) = results.progress {
                <progress max={all.max(1).to_string()} value={done.to_string()} aria-label={text!("Attack my code")} />
                <button type="button" id="stop-attack" onclick={stop}>{ text!("Stop") }</button>
            }
        </div>
    }
}

fn cause(run: &Playback, driver: &Handle) -> Html {
    let Some((turn, cause)) = run.cause.clone() else { return Html::default() };
    let label = match cause.line {
        0 => text!("Show that turn").to_owned(),
        line => text!("Show that turn and line {line}", line),
    };
    html! {
        <p id="build-cause">
            <b>{ text!("Cause") }{ ": " }</b>{ cause.text }{ " " }
            <button type="button" class="link" onclick={on_run(driver, move |it| it.go_to(turn))}>{ label }</button>
        </p>
    }
}

fn win(open: &Open, state: &State, driver: &Handle) -> Html {
    let later = state.place(&open.origin).map_or(&[][..], |at| &state.listed[at + 1..]);
    let needed = later.iter().position(|it| it.kind == Kind::Level { is_optional: false });
    let next = later.iter().take(needed.map_or(0, |at| at + 1)).enumerate().rev().map(|(at, level)| {
        let (name, home, title) = (level.level().to_owned(), open.home, &level.title);
        let onclick = on(driver, move |it| it.choose(name.clone(), home));
        match Some(at) == needed {
            true => html! { <button type="button" class="primary" id="next-level" {onclick}>{ text!("Next: {title}", title) }</button> },
            false => html! { <button type="button" id="side-level" {onclick}>{ text!("Optional: {title}", title) }</button> },
        }
    });
    let costs = open
        .results
        .costs
        .filter(|_| open.file.level.nodes > 1)
        .map(|it| it.map(|it| it.map(|it| it.round() as u32)));
    html! {
        <div class="build-win lesson" id="build-win">
            { markdown(&open.file.texts.debriefing, driver) }
            if let Some([[put, get], [our_put, our_get]]) = costs {
                <p class="hint" id="build-costs">
                    { text!("Messages between nodes: {put} for a put, and {get} for a get. Our solution takes {our_put} and {our_get}.", put, get, our_put, our_get) }
                </p>
            }
            if !matches!(open.author, Author::Other) {
                <div class="buttons">
                    { for next }
                    if needed.is_none() { <button type="button" class="primary" id="next-level" onclick={on(driver, Build::close)}>{ head::way_back(open) }</button> }
                    if !open.origin.is_task() {
                        <button type="button" class="link" onclick={on_open(driver, |it| it.show(Aside::Solution))}>{ text!("Show a solution") }</button>
                    }
                </div>
            }
        </div>
    }
}

fn roles(results: &Results, driver: &Handle) -> Html {
    let buttons = results.runs.iter().enumerate().map(|(at, (role, run))| {
        let onclick = on_open(driver, move |open| open.results.chosen = at);
        let sign = if run.replay.breach.is_some() { "✗ " } else { "✓ " };
        html! { <button type="button" aria-pressed={(at == results.chosen).to_string()} {onclick}>{ sign }{ role.label() }</button> }
    });
    html! { <div class="segments" id="build-runs">{ for buttons }</div> }
}

/// The selected node or message in full, and the moves on it.
fn selection(run: &Playback, open: &Open, driver: &Handle) -> Html {
    let level = &open.file.level;
    let lines = match run.selected {
        None => return Html::default(),
        Some(Subject::Message(at)) => vec![story::in_full(&run.replay.messages[at], level)],
        Some(Subject::Node(nodes)) => match &run.scene(level).nodes[nodes.index()].disk {
            disk if disk.is_empty() => vec![text!("The disk of {node} is empty.", node = nodes)],
            disk => disk
                .iter()
                .map(|(key, json)| {
                    text!(
                        "Disk of {nodes}: {key} = {value}.",
                        nodes,
                        key,
                        value = whole(Some(json))
                    )
                })
                .collect(),
        },
    };
    // A move would end the attack.
    let disabled = open.results.progress.is_some();
    let moves = run.moves(level).into_iter().map(|(made, case)| {
        let onclick = on(driver, move |it| it.make_move(Some(case.clone())));
        html! { <button type="button" class="small" data-move={made.verb()} {disabled} {onclick}>{ verb(made, run.replay.delay) }</button> }
    });
    html! {
        <div class="build-selection" id="build-selection">
            { for lines.into_iter().map(|it| html! { <p>{ it }</p> }) }
            <div class="buttons">{ for moves }</div>
        </div>
    }
}

fn controls(run: &Playback, open: &Open, driver: &Handle) -> Html {
    let (label, play): (_, fn(&mut Playback)) = match run.is_playing {
        true => (text!("Pause"), |it| it.is_playing = false),
        false if run.is_at_end() => (text!("Play again"), Playback::play),
        false => (text!("Play"), Playback::play),
    };
    let view =
        if open.shows_timeline { text!("Show the nodes") } else { text!("Show the timeline") };
    html! {
        <div class="steps">
            <button type="button" id="previous-turn" aria-label={text!("Previous turn")} title={text!("Previous turn")}
                onclick={on_run(driver, |it| it.go_to(it.turn.saturating_sub(1)))}>{ "←" }</button>
            <button type="button" id="next-turn" aria-label={text!("Next turn")} title={text!("Next turn")}
                onclick={on_run(driver, |it| it.go_to(it.turn + 1))}>{ "→" }</button>
            <button type="button" id="play-run" onclick={on_run(driver, play)}>{ label }</button>
            if !run.undo.is_empty() { <button type="button" id="undo-move" onclick={on(driver, |it| it.make_move(None))}>{ text!("Undo") }</button> }
            <span class="hint" id="build-turn">{ format!("{} / {}", run.turn + 1, run.turns.len()) }</span>
            <span class="grow"></span>
            <button type="button" class="link" id="build-view" onclick={on_open(driver, |it| it.shows_timeline ^= true)}>{ view }</button>
        </div>
    }
}
