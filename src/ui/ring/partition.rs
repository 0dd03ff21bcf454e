//! The partition tool: a line dragged across the ring partitions the network.
//!
//! During the drag, the nodes of both sides are highlighted and a text below names them. On
//! release, the command runs. A short line, a line with all nodes on one side, and Escape do
//! nothing.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::pointer::{Drag, Pressed, use_pointer};
use super::{Layout, VIEW_BOX};
use crate::base::{MessageId, tenths};
use crate::browser::driver::Handle;
use crate::browser::platform;
use crate::browser::widgets::with_nodes;
use crate::scenario::Line;
use ringscope_page::drawing::geometry::{self, Point};
use ringscope_page::drawing::paths::translate;
use ringscope_page::drawing::seats::Seats;
use ringscope_page::text;

/// The window event that activates the tool.
pub const CALL: &str = "partition-network";

/// Length in scene units below which a line counts as an accident.
const MIN_LENGTH: f64 = 60.0;
/// Number of nodes that are named per side. The text gives the number of the others.
const MAX_NAMED: usize = 12;

/// The state of the tool: whether touch input draws as well, the current line, and the error of the
/// last command.
#[derive(Clone, PartialEq, Default)]
pub(super) struct PartitionTool {
    pub is_armed: bool,
    line: Option<[Point; 2]>,
    problem: Option<String>,
}

pub(super) enum ToolAction {
    Arm(bool),
    Line([Point; 2]),
    /// The line was released. The value is the error of the command, if any.
    Done(Option<String>),
}

impl Reducible for PartitionTool {
    type Action = ToolAction;

    fn reduce(self: Rc<Self>, action: ToolAction) -> Rc<Self> {
        let (is_armed, line, problem) = match action {
            ToolAction::Arm(is_armed) => (is_armed, None, None),
            ToolAction::Line(line) => (self.is_armed, Some(line), None),
            ToolAction::Done(problem) => (false, None, problem),
        };
        Self { is_armed, line, problem }.into()
    }
}

/// Returns the positions on each side of the line, the smaller side first. Returns none if the line
/// partitions nothing.
fn sides([from, to]: [Point; 2], seats: Seats) -> Option<[Vec<usize>; 2]> {
    let [left, right] = geometry::sides(from, to, seats.count());
    let divides = from.distance_to(to) >= MIN_LENGTH && !left.is_empty() && !right.is_empty();
    divides.then_some(if left.len() <= right.len() { [left, right] } else { [right, left] })
}

fn command(line: [Point; 2], seats: Seats) -> Option<Line> {
    let [near, _] = sides(line, seats)?;
    let nodes = near.into_iter().filter_map(|seat| seats.node(seat)).collect();
    Some(Line::Split { nodes, from: None, oneway: None })
}

fn letter(seat: usize, seats: Seats) -> String {
    seats.node(seat).map_or_else(String::new, |node| node.to_string())
}

fn names_of(side: &[usize], seats: Seats) -> String {
    let names: Vec<String> = side.iter().take(MAX_NAMED).map(|seat| letter(*seat, seats)).collect();
    match side.len().saturating_sub(MAX_NAMED) {
        0 => names.join(", "),
        more => text!("{names} and {more} more", names = names.join(", "), more),
    }
}

/// Sets up the tool and the ring's pointer input, which draws lines and selects messages.
#[hook]
pub(super) fn use_partition_tool(
    square: &NodeRef,
    driver: &Handle,
    seats: Seats,
    on_message: &Callback<Option<MessageId>>,
) -> UseReducerHandle<PartitionTool> {
    let tool = use_reducer(PartitionTool::default);
    use_call(&tool);
    let pressed = use_memo((), |()| Cell::new(None));
    use_escape(&tool, &pressed);
    let on_drag = use_drag(&tool, driver, seats);
    use_pointer(square, driver, tool.is_armed, &pressed, on_message.clone(), on_drag);
    tool
}

/// Handles a line while it is dragged, and runs the command at its end.
#[hook]
fn use_drag(
    tool: &UseReducerHandle<PartitionTool>,
    driver: &Handle,
    seats: Seats,
) -> Callback<Drag> {
    let deps = (driver.clone(), seats);
    let tool = tool.dispatcher();
    use_callback(deps, move |drag, (driver, seats)| match drag {
        Drag::Moves(line) => tool.dispatch(ToolAction::Line(line)),
        Drag::Ends(line) => {
            let result = command(line, *seats).map_or(Ok(()), |command| driver.run(&command));
            tool.dispatch(ToolAction::Done(result.err().map(|error| error.message)));
        }
        Drag::Cancelled => tool.dispatch(ToolAction::Done(None)),
    })
}

/// Activates the tool when another part of the page asks for it by a window event.
#[hook]
fn use_call(tool: &UseReducerHandle<PartitionTool>) {
    let tool = tool.dispatcher();
    use_effect_with((), move |()| {
        let call = EventListener::new(&platform::window(), CALL, move |_| {
            tool.dispatch(ToolAction::Arm(true))
        });
        move || drop(call)
    });
}

/// Cancels the line and deactivates the tool when Escape is pressed.
#[hook]
fn use_escape(tool: &UseReducerHandle<PartitionTool>, pressed: &Pressed) {
    let is_in_use = tool.is_armed || tool.line.is_some();
    let (dispatcher, pressed) = (tool.dispatcher(), Rc::clone(pressed));
    use_effect_with(is_in_use, move |is_in_use| {
        let listener = is_in_use.then(|| {
            EventListener::new(&platform::window(), "keydown", move |event| {
                let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
                if key.is_some_and(|key| key == "Escape") {
                    pressed.take();
                    dispatcher.dispatch(ToolAction::Arm(false));
                }
            })
        });
        move || drop(listener)
    });
}

/// Draws the line, and marks the nodes of both sides.
pub(super) fn preview(tool: &PartitionTool, layout: Layout) -> Html {
    let Some(line @ [from, to]) = tool.line else { return Html::default() };
    let direction = to.minus(from).unit();
    let [start, end] = [from.plus(direction, -2_000.0), to.plus(direction, 2_000.0)];
    let nodes_by_side = sides(line, layout.seats).unwrap_or_default();
    let radius = layout.disc() + if layout.is_detailed() { 12.0 } else { 4.0 };
    let side = |(class, nodes): (&'static str, Vec<usize>)| {
        let ring = move |node| {
            let Point { x, y } = geometry::node_point(node, layout.count);
            html! { <circle {class} r={tenths(radius)} transform={translate(x, y)} /> }
        };
        html! { <>{ for nodes.into_iter().map(ring) }</> }
    };
    html! {
        <svg class="ring-layer cut-preview" viewBox={VIEW_BOX} aria-hidden="true">
            { for ["side-near", "side-far"].into_iter().zip(nodes_by_side).map(side) }
            <path class="cut-line-on" d={format!("M{start}L{end}")} />
            <path class="cut-line" d={format!("M{from}L{to}")} />
        </svg>
    }
}

/// Describes what releasing the line will do, or shows the error of the last command.
pub(super) fn words(tool: &PartitionTool, seats: Seats) -> Html {
    if let Some(problem) = &tool.problem {
        return html! { <p class="ring-told problem" role="alert">{ problem }</p> };
    }
    let Some(line) = tool.line else {
        return match tool.is_armed {
            true => {
                html! { <p class="ring-told" role="status">{ text!("Drag a line across the ring to \
                partition the network. Press Esc to cancel.") }</p> }
            }
            false => Html::default(),
        };
    };
    match sides(line, seats) {
        Some([near, far]) => html! {
            <p class="ring-told">
                { with_nodes(text!("Release to partition {near} from {far}"), &[
                    ("near", html! { <b class="side-near">{ names_of(&near, seats) }</b> }),
                    ("far", html! { <b class="side-far">{ names_of(&far, seats) }</b> }),
                ]) }
            </p>
        },
        None => {
            html! { <p class="ring-told">{ text!("All nodes are on one side. Drag the line between nodes.") }</p> }
        }
    }
}
