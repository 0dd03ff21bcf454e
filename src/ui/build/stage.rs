//! The nodes, clients and messages of a turn. The style sheet moves the messages from turn to turn.

use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::on_run;
use crate::base::{NodeId, tenths};
use crate::ui::driver::{Handle, use_driver};
use crate::ui::platform;
use crate::ui::widgets::hooks::use_size;
use crate::ui::widgets::tone_class;
use ringscope_course::build::layout::{Area, Layout, Point};
use ringscope_course::build::playback::{Playback, Subject};
use ringscope_course::build::scene::{Chip, Client, Fate, Row, Scene};
use ringscope_course::build::story;
use ringscope_course::challenges::words::verb;
use ringscope_judge::{DELAY, Level};
use ringscope_page::drawing::palette;
use ringscope_page::story::Tone;
use ringscope_page::text;

#[autoprops]
#[component]
pub fn Stage(run: &Option<Playback>, level: &Rc<Level>, has_ring: bool) -> Html {
    let driver = &use_driver();
    let element = use_node_ref();
    let [width, height] = use_size(&element);
    let room = [width.clamp(200, 900), height.clamp(200, 440)].map(f64::from);
    let mut scene = run.as_ref().map_or_else(|| Scene::idle(level), |it| it.scene(level));
    scene.nodes.iter_mut().for_each(|it| it.is_involved |= has_ring);
    let layout = Layout::of(&scene, room);
    let painter = Painter { run: run.as_ref(), scene: &scene, layout: &layout, level, driver };
    html! {
        <div class={classes!("build-stage", platform::wants_less_motion().then_some("is-still"))} ref={element} id="build-stage">
            <div style={format!("width:{}px;height:{}px", tenths(room[0]), tenths(room[1]))}>
                <svg aria-hidden="true">
                    { arrow_head() }
                    if has_ring { { ring(level, room) } }
                    { for scene.chips.iter().zip(&layout.chips).map(|(chip, area)| painter.way(chip, area)) }
                </svg>
                { for scene.clients.iter().zip(&layout.clients).map(client) }
                { for level.members().zip(&layout.nodes).map(|(id, area)| painter.node(id, area)) }
                <div>{ for scene.chips.iter().zip(&layout.chips).map(|(chip, area)| painter.chip(chip, area)) }</div>
            </div>
        </div>
    }
}

pub fn arrow_head() -> Html {
    html! {
        <marker id="build-arrow" markerWidth="9" markerHeight="8" refX="9" refY="4" orient="auto" markerUnits="userSpaceOnUse">
            <path d="M0 0L9 4L0 8z" />
        </marker>
    }
}

fn place([x, y]: Point) -> String {
    format!("left:{}px;top:{}px", tenths(x), tenths(y))
}

/// The token ranges, each of which ends at its node.
fn ring(level: &Level, [width, height]: Point) -> Html {
    let (x, y, count) = (width / 2.0, height / 2.0 + 8.0, level.nodes);
    let [rx, ry, left, top, bottom] = [x * 0.78, y - 44.0, x, 44.0, 2.0 * y - 44.0].map(tenths);
    let d = format!("M{left} {top}A{rx} {ry} 0 0 1 {left} {bottom}A{rx} {ry} 0 0 1 {left} {top}");
    let range = |node: NodeId| {
        let dashes = format!("0 {} 1 {count}", (node.0 + count - 1) % count);
        html! { <path class="build-range" d={d.clone()} pathLength={count.to_string()} stroke-dasharray={dashes} style={palette::style(node)} /> }
    };
    level.members().map(range).collect()
}

fn client((client, area): (&Client, &Area)) -> Html {
    html! {
        <div class={classes!("build-client", tone_class(client.tone))} style={place(area.at)}>
            <svg viewBox="0 0 26 26" aria-hidden="true"><circle cx="13" cy="7" r="5.5" /><path d="M2 25a11 10 0 0 1 22 0z" /></svg>
            <b>{ client.name.clone() }</b>
            <span>{ client.note.clone() }</span>
        </div>
    }
}

fn class_of(chip: &Chip) -> &'static str {
    match chip.fate {
        Fate::OnItsWay => "",
        Fate::Delayed | Fate::Copy => "is-warning",
        Fate::Lost => "is-bad",
        Fate::Arrived => "has-arrived",
    }
}

struct Painter<'a> {
    run: Option<&'a Playback>,
    scene: &'a Scene,
    layout: &'a Layout,
    level: &'a Level,
    driver: &'a Handle,
}

impl Painter<'_> {
    fn is_selected(&self, subject: Subject) -> String {
        self.run.is_some_and(|it| it.selected == Some(subject)).to_string()
    }

    fn selects(&self, subject: Subject) -> Callback<MouseEvent> {
        on_run(self.driver, move |run| run.select(subject))
    }

    fn node(&self, id: NodeId, area: &Area) -> Html {
        let (node, rows, subject) =
            (&self.scene.nodes[id.index()], self.scene.rows(id, self.level), Subject::Node(id));
        let state = match node.clock {
            _ if node.is_down => Some(text!("down").to_owned()),
            _ if node.is_isolated => Some(text!("isolated").to_owned()),
            clock => clock.map(|made| verb(made, DELAY)),
        };
        let role = self.run.and_then(|it| it.role_of(id, self.level)).unwrap_or_default();
        let row = |Row { key, gist, tone }: &Row| {
            html! {
                <span class={classes!("build-row", tone_class(*tone))}>
                    <span>{ key.clone() }{ ": " }<b>{ gist.main.clone() }</b>if *tone == Tone::Warn { <span class="is-roomy">{ " " }{ text!("(older)") }</span> }</span>
                    if rows.len() == 1 { <small>{ gist.fields.join(", ") }</small> }
                </span>
            }
        };
        html! {
            <button type="button" class={classes!("build-node", (node.is_down || node.is_isolated).then_some("is-away"), (!node.is_involved).then_some("is-idle"))}
                data-node={id.to_string()} aria-pressed={self.is_selected(subject)} onclick={self.selects(subject)}
                style={format!("{};width:{}px;{}", place(area.at), tenths(area.size[0]), palette::style(id))}>
                <span class="build-name">
                    <i>{ id.to_string() }</i>
                    if let Some(state) = state { <b>{ state }</b> } else { { role } }
                    if rows.len() > 2 { <small>{ format!("+{}", rows.len() - 2) }</small> }
                </span>
                { for rows.iter().take(2).map(row) }
                if rows.is_empty() { <span class="build-row">{ text!("empty disk") }</span> }
                if let Some((news, tone)) = &node.news { <span class={classes!("build-news", tone_class(*tone))}>{ news.clone() }</span> }
            </button>
        }
    }

    /// The line from a message's sender through its label to its receiver.
    fn way(&self, chip: &Chip, area: &Area) -> Html {
        let [from, to] = self.layout.line(chip.ends);
        let points = [from, area.nearest_to([from, to]), to]
            .map(|[x, y]| format!("{},{}", tenths(x), tenths(y)))
            .join(" ");
        html! { <polyline key={chip.message} class={classes!("build-way", class_of(chip))} {points} marker-end="url(#build-arrow)" /> }
    }

    fn chip(&self, chip: &Chip, area: &Area) -> Html {
        let ([[x, y], _], subject) = (self.layout.line(chip.ends), Subject::Message(chip.message));
        html! {
            <button type="button" key={chip.message} class={classes!("build-chip", class_of(chip), chip.is_answer.then_some("is-answer"))}
                style={format!("{};--x:{}px;--y:{}px", place(area.at), tenths(x), tenths(y))}
                title={self.run.map(|it| story::in_full(&it.replay.messages[chip.message], self.level))}
                aria-pressed={self.is_selected(subject)} onclick={self.selects(subject)}>{ chip.text() }</button>
        }
    }
}
