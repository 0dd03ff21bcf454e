//! The diagram of one request, and its time cursor.

mod arrows;

use std::rc::Rc;

use yew::prelude::*;

use crate::base::{ClientId, Duration, NodeId, VirtualTime, hundredths, tenths};
use crate::browser::ring::{Mark, mark};
use crate::browser::widgets::hooks::use_size;
use crate::protocol::{Address, Answer};
use arrows::{arrow, arrow_label};
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::palette;
use ringscope_page::drawing::paths::translate;
use ringscope_page::story::{QuorumState, ReplicaVote, Story};
use ringscope_page::text;
use ringscope_page::text::number;
use ringscope_page::views::timeline::{self, Lane, Placer, Role, Scale, height_in, lanes};

const HEAD: f64 = 74.0;
const SIDE: f64 = 62.0;
const MARGIN: f64 = 10.0;
/// Space below the last event, for its text.
const BELOW: f64 = 34.0;
/// The diagram is as high as its card, within these limits.
const HEIGHT: std::ops::Range<f64> = 340.0..690.0;
const COMPACT_BELOW_PX: u32 = 420;

#[derive(Properties, PartialEq)]
pub struct TimelineProps {
    pub story: Option<Rc<Story>>,
    /// Whether the request is a read that missed an acknowledged write.
    pub is_stale: bool,
    /// Called when the head of a node's lane is clicked.
    pub on_node: Callback<NodeId>,
    /// The root element, to pass to [`place_cursor`].
    #[prop_or_default]
    pub root: NodeRef,
}

#[component]
pub fn Timeline(props: &TimelineProps) -> Html {
    let [width, height] = use_size(&props.root);
    let content = match &props.story {
        Some(story) if width > 0 => diagram(story, [width, height], props),
        Some(_) => Html::default(),
        None => html! {
            <p class="timeline-empty">
                { text!("Messages between nodes appear here, with time running downwards. Put or \
                   get an item to start.") }
            </p>
        },
    };
    html! { <div ref={props.root.clone()} class="timeline">{ content }</div> }
}

/// Moves the time cursor of a diagram. `now_us` is in microseconds of virtual time. Changes nothing
/// but the cursor, so that it can run in every frame.
pub fn place_cursor(root: &NodeRef, now_us: f64) {
    let Some(root) = root.cast::<web_sys::Element>() else { return };
    let Ok(Some(cursor)) = root.query_selector(".timeline-cursor") else { return };
    let Some(y) = cursor.get_attribute("data-knots").and_then(|knots| height_in(&knots, now_us))
    else {
        return;
    };
    // If this fails, only the cursor is wrong.
    let _ = cursor.set_attribute("transform", &translate(0.0, y));
}

/// Measures shared by all parts of a diagram.
pub(super) struct Frame {
    pub width: f64,
    pub bottom: f64,
    pub lanes: Vec<Lane>,
    pub scale: Scale,
    pub compact: bool,
    /// Then the first lane is that of its coordinator, and each step must have its name.
    pub is_transaction: bool,
    pub has_log: bool,
    pub is_write: bool,
}

impl Frame {
    fn of(story: &Story, [width, height]: [u32; 2]) -> Self {
        let top = HEAD + 12.0;
        let bottom = f64::from(height).clamp(HEIGHT.start, HEIGHT.end) - BELOW;
        Self {
            width: f64::from(width),
            bottom,
            lanes: lanes(story),
            scale: Scale::of(story, top, bottom),
            compact: width < COMPACT_BELOW_PX,
            is_transaction: story.is_transaction(),
            has_log: story.has_log,
            is_write: story.is_write(),
        }
    }

    pub fn lane_gap(&self) -> f64 {
        (self.width - self.side() - MARGIN) / self.lanes.len() as f64
    }

    fn side(&self) -> f64 {
        if self.compact { 56.0 } else { SIDE }
    }

    pub fn x(&self, who: Address) -> f64 {
        let lane = self.lanes.iter().position(|lane| lane.who == who).unwrap_or(0);
        self.side() + (lane as f64 + 0.5) * self.lane_gap()
    }

    pub fn y(&self, at: VirtualTime) -> f64 {
        self.scale.at(at)
    }
}

fn diagram(story: &Story, size: [u32; 2], props: &TimelineProps) -> Html {
    let TimelineProps { is_stale, on_node, .. } = props;
    let frame = Frame::of(story, size);
    let mut placer = Placer::default();
    // No label may reach over the right edge.
    placer.reserve(frame.width + 100.0, frame.bottom / 2.0, 200.0, 2.0 * frame.bottom);
    if let Some(silence) = Silence::of(&frame) {
        let Silence { x, y, label, .. } = &silence;
        placer.take(*x, *y, label.chars().count() as f64 * 6.4, 16.0);
    }
    let stored = stored(story, &frame, &mut placer);
    let (quorum, quorum_label) = quorum(story, &frame, &mut placer);
    for message in &story.arrows {
        placer.take(frame.x(message.to), frame.y(message.arrives_at) - 2.0, 15.0, 18.0);
    }
    let votes: Vec<Html> = votes(story, &frame, &mut placer);
    let answer = answer(story, *is_stale, &frame, &mut placer);
    let words = story.words();
    let [width, height] = [frame.width, frame.bottom + BELOW].map(tenths);
    html! {
        <svg class="timeline-picture" viewBox={format!("0 0 {width} {height}")} role="group"
            aria-label={text!("Messages of request {request}. {words}", request = story.request, words)}>
            // Each list is one child. Otherwise another length would replace all elements before it.
            { Html::from_iter(axis(&frame)) }
            { Html::from_iter(frame.lanes.iter().map(|lane| line(lane, &frame))) }
            { quorum }
            <g class="timeline-arrows">
                { for story.arrows.iter().map(|message| arrow(message, &frame)) }
            </g>
            <g class="timeline-cursor" data-knots={frame.scale.to_text()} aria-hidden="true">
                <path d={format!("M{} 0H{}", tenths(frame.side() - 6.0), tenths(frame.width))} />
                <path class="timeline-handle" d={format!("M{} 0l-9 -6v12z", tenths(frame.side() - 2.0))} />
            </g>
            { Html::from_iter(stored) }
            { Html::from_iter(votes) }
            { Html::from_iter(story.arrows.iter().filter_map(|it| Some(arrow_label(it, story.label(it)?, &frame, &mut placer)))) }
            { quorum_label }
            { answer }
            { Html::from_iter(frame.lanes.iter().map(|lane| head(lane, &frame, on_node))) }
        </svg>
    }
}

/// Labels with the time since the request began, and faint lines across the diagram.
fn axis(frame: &Frame) -> Vec<Html> {
    let began = frame.scale.first();
    let mut marks: Vec<Html> = frame
        .scale
        .ticks(46.0)
        .into_iter()
        .map(|us| {
            let y = frame.scale.y(began + us);
            html! {
                <g class="timeline-tick">
                    <path d={format!("M{} {}H{}", tenths(frame.side()), tenths(y), tenths(frame.width - MARGIN))} />
                    <text x={tenths(frame.side() - 14.0)} y={tenths(y)} dy=".35em">{ number(tick_us(us)) }</text>
                </g>
            }
        })
        .collect();
    marks.extend(Silence::of(frame).map(|silence| silence.picture(frame)));
    marks
}

/// The compressed period without events, with its length in words.
struct Silence {
    x: f64,
    y: f64,
    height: f64,
    label: String,
}

impl Silence {
    fn of(frame: &Frame) -> Option<Self> {
        let (from, to, us) = frame.scale.silence?;
        Some(Self {
            x: (frame.side() + frame.width - MARGIN) / 2.0,
            y: (from + to) / 2.0,
            height: to - from,
            label: text!("no events for {span}", span = brief_us(us)),
        })
    }

    fn picture(&self, frame: &Frame) -> Html {
        let (side, y, height) = (frame.side(), self.y, self.height - 16.0);
        html! {
            <g class="timeline-silence">
                <rect x={tenths(side)} y={tenths(y - height / 2.0)}
                    width={tenths(frame.width - MARGIN - side)} height={tenths(height)} />
                <path d={format!("M{}l6 4l-12 6l12 6l-6 4", Point::new(side - 22.0, y - 10.0))} />
                <text x={tenths(self.x)} y={tenths(y)} dy=".35em">{ &self.label }</text>
            </g>
        }
    }
}

/// Formats a time span with three digits.
fn brief_us(us: f64) -> String {
    rounded_us(us, 3)
}

/// Formats a time span in up to three characters and its unit, so that it fits beside the axis.
fn tick_us(us: f64) -> String {
    let leading = (us.round() as u64).max(1).ilog10() % 3 + 1;
    rounded_us(us, leading.max(2))
}

fn rounded_us(us: f64, digits: u32) -> String {
    let us = us.round() as u64;
    let unit = 10u64.pow((us.max(1).ilog10() + 1).saturating_sub(digits));
    format!("{:#}", Duration((us + unit / 2) / unit * unit))
}

fn line(lane: &Lane, frame: &Frame) -> Html {
    let x = frame.x(lane.who);
    let style = timeline::node_of(lane.who).map(palette::style);
    html! {
        <path class="timeline-lane" {style} d={format!("M{} {}V{}", tenths(x), tenths(HEAD), tenths(frame.bottom + 10.0))} />
    }
}

/// The head of a lane: the participant and its role.
fn head(lane: &Lane, frame: &Frame, on_node: &Callback<NodeId>) -> Html {
    let x = frame.x(lane.who);
    let fits = |text: &str| text.chars().count() as f64 * 6.4 < frame.lane_gap() - 4.0;
    let (long, brief) = match lane.role {
        Role::Client => (String::new(), String::new()),
        Role::Entry => (text!("router").into(), text!("router").into()),
        // Any replica may answer a read.
        Role::CoordinatorAndOwner(_) if frame.has_log && !frame.is_write => {
            (text!("replica").into(), String::new())
        }
        Role::CoordinatorAndOwner(_) if frame.has_log => (text!("leader").into(), String::new()),
        Role::Owner(_) if frame.has_log => (text!("follower").into(), String::new()),
        Role::Coordinator => (text!("coordinator").into(), text!("coord.").into()),
        Role::CoordinatorAndOwner(place) => {
            let long = text!("coordinator, replica {place}", place = place + 1);
            let middle = if fits(&long) { long } else { text!("coordinator").into() };
            (middle, text!("coord.").into())
        }
        Role::Owner(place) => {
            let long = text!("replica {place}", place = place + 1);
            let middle = if fits(&long) { long } else { text!("repl. {place}", place = place + 1) };
            (middle, (place + 1).to_string())
        }
        Role::Fallback(owner) => (text!("for {owner}", owner), text!("for {owner}", owner)),
        Role::Other => (String::new(), String::new()),
    };
    let scale = (frame.lane_gap() / 42.0).min(1.0);
    let role = [long, brief].into_iter().find(|text| fits(text)).unwrap_or_default();
    let Some(node) = timeline::node_of(lane.who) else {
        let name = match lane.who {
            _ if frame.is_transaction => text!("coordinator").to_owned(),
            Address::Client(ClientId(0)) => text!("client").to_owned(),
            who => who.to_string(),
        };
        return html! {
            <g class="timeline-head" transform={format!("{} scale({})", translate(x, 26.0), hundredths(scale))}>
                <rect class="timeline-client" x="-17" y="-17" width="34" height="34" rx="8" />
                <path class="timeline-screen" d="M-8 -6H8V4H-8ZM-11 9H11" />
                <text class="timeline-role" y="38">{ name }</text>
            </g>
        };
    };
    let onclick = {
        let on_node = on_node.clone();
        move |_: MouseEvent| on_node.emit(node)
    };
    let onkeydown = {
        let on_node = on_node.clone();
        move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), "Enter" | " ") {
                event.prevent_default();
                on_node.emit(node);
            }
        }
    };
    html! {
        <g class="timeline-head" transform={format!("{} scale({})", translate(x, 26.0), hundredths(scale))}>
            <g class="timeline-button" role="button" tabindex="0" style={palette::style(node)}
               aria-label={text!("Node {node}, {role}", node, role)} {onclick} {onkeydown}>
                <circle class="timeline-rim" r="18" fill={format!("url(#rs-look-{})", node.index())} />
                <circle class="timeline-core" r="13" />
                <text class="timeline-letter" dy=".35em">{ node.to_string() }</text>
            </g>
            <text class="timeline-role" y="38">{ role }</text>
        </g>
    }
}

/// Dots where versions became durable.
fn stored(story: &Story, frame: &Frame, placer: &mut Placer) -> Vec<Html> {
    let dots = story.stored.iter().map(|(at, node)| {
        let (x, y) = (frame.x(Address::Node(*node)), frame.y(*at));
        placer.take(x, y, 12.0, 12.0);
        html! {
            <circle class="timeline-stored" style={palette::style(*node)} cx={tenths(x)} cy={tenths(y)} r="5.5">
                <title>{ text!("Written to disk on {node}", node) }</title>
            </circle>
        }
    });
    dots.collect()
}

/// The time at which the coordinator reached or missed its quorum, and its label.
fn quorum(story: &Story, frame: &Frame, placer: &mut Placer) -> (Html, Html) {
    let (at, class, is_reached) = match story.standing {
        QuorumState::Open => return Default::default(),
        QuorumState::Reached { at } => (at, "is-reached", true),
        QuorumState::Missed { at, .. } => (at, "is-missed", false),
    };
    let label = match is_reached {
        true if frame.compact => text!("quorum"),
        true => text!("quorum reached"),
        false if frame.compact => text!("no quorum"),
        false => text!("quorum not reached"),
    };
    let (y, right) = (frame.y(at), frame.width - MARGIN);
    let width = label.chars().count() as f64 * 8.0 + 20.0;
    let x = right - width / 2.0;
    let shifts = [0.0, 14.0, -14.0, 20.0, -20.0, 26.0, -26.0];
    let shift = shifts.into_iter().find(|shift| placer.take(x, y + shift, width, 24.0));
    let label_y = y + shift.unwrap_or(0.0);
    let line = html! {
        <path class={classes!("timeline-quorum", class)}
            d={format!("M{} {}H{}", tenths(frame.side()), tenths(y), tenths(right))} />
    };
    (line, pill(classes!("timeline-pill", class), x, label_y, width, label))
}

fn pill(class: Classes, x: f64, y: f64, width: f64, label: &str) -> Html {
    html! {
        <g {class} transform={translate(x, y)}>
            <rect x={tenths(-width / 2.0)} y="-12" width={tenths(width)} height="24" rx="12" />
            <text dy=".35em">{ label }</text>
        </g>
    }
}

/// The answer, on the client's lane.
fn answer(story: &Story, is_stale: bool, frame: &Frame, placer: &mut Placer) -> Html {
    let Some((answer, span)) = &story.answer else { return Html::default() };
    let took = number(brief_us(span.0 as f64));
    let (class, label) = match answer {
        _ if is_stale => ("is-stale", format!("○ {took}")),
        Answer::Failed(_) => ("is-missed", format!("✗ {took}")),
        Answer::ConditionFailed { .. } => ("is-reached", format!("≠ {took}")),
        _ => ("is-reached", format!("✓ {took}")),
    };
    let width = label.chars().count() as f64 * 7.6 + 20.0;
    let x =
        frame.x(Address::Client(story.client_request.client)).max(frame.side() + width / 2.0 - 8.0);
    let at: Duration = *span;
    let preferred_y = (frame.y(story.began + at) + 16.0).min(frame.bottom + 20.0);
    let y = placer.take_below(x, preferred_y, width, 24.0, 12.0).unwrap_or(preferred_y);
    pill(classes!("timeline-pill", class), x, y, width, &label)
}

/// Votes beside the coordinator's lane, at the time when they arrived.
fn votes(story: &Story, frame: &Frame, placer: &mut Placer) -> Vec<Html> {
    let Some(coordinator) = story.coordinator else { return Vec::new() };
    let mut cast: Vec<(VirtualTime, Mark, &ReplicaVote)> = Vec::new();
    for ballot in &story.ballots {
        if let (Some(at), Some(state)) = (ballot.at, Mark::of(ballot)) {
            let index = cast.partition_point(|(earlier, ..)| *earlier <= at);
            cast.insert(index, (at, state, ballot));
        }
    }
    let lane = frame.x(Address::Node(coordinator));
    cast.into_iter()
        .filter_map(|(at, state, ballot)| {
            let (x, y) = placer.take_beside(lane, frame.y(at), [38.0, 20.0], 27.0)?;
            Some(html! {
                <g class={classes!("timeline-vote", state.class())} style={palette::style(ballot.replica)}
                    transform={translate(x, y)}>
                    <title>{ format!("{}: {}", ballot.name(), state.words()) }</title>
                    <rect x="-18" y="-9.5" width="36" height="19" rx="6" />
                    { mark(state, -8.0, 0.0, 5.0) }
                    <text x="7" dy=".35em">{ ballot.replica.to_string() }</text>
                </g>
            })
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spans_beside_the_axis_are_short() {
        let spans = [0.0, 400.0, 1_200.0, 85_460.0, 120_000.0, 2_000_000.0].map(tick_us);
        let short = ["0 µs", "400 µs", "1.2 ms", "85 ms", "120 ms", "2 s"];
        assert_eq!(spans, short.map(|text| text.replace(' ', "\u{a0}")));
        assert_eq!(brief_us(85_460.0), "85.5\u{a0}ms");
    }
}
