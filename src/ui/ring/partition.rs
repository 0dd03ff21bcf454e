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
use super::{Layout, RingCanvas, RingProps};
use crate::base::{Error, MessageId, NodeId, Result};
use crate::scenario::Line;
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::platform;
use crate::ui::widgets::drawing::element;
use crate::ui::widgets::hooks::use_window_event;
use crate::ui::widgets::with_nodes;
use ringscope_page::drawing::geometry::Point;
use ringscope_page::ring::draw::cut_preview;
use ringscope_page::ring::scene::Scene;
use ringscope_page::session::{PageSession, Tool};
use ringscope_page::text;
use ringscope_page::text::counts::names;

/// The window event that activates the tool.
pub const CALL: &str = "partition-network";

/// Length in pixels below which a line counts as an accident.
const MIN_LENGTH: f64 = 30.0;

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

/// Returns the nodes on each side of the line, the smaller side first. Returns none if the line
/// partitions nothing.
fn sides(line @ [from, to]: [Point; 2], layout: &Layout) -> Option<[Vec<NodeId>; 2]> {
    let [left, right] = layout.sides(line);
    let divides = from.distance_to(to) >= MIN_LENGTH && !left.is_empty() && !right.is_empty();
    divides.then_some(if left.len() <= right.len() { [left, right] } else { [right, left] })
}

fn command(line: [Point; 2], driver: &Handle) -> Option<Line> {
    let [nodes, _] = sides(line, &*RingCanvas::of(driver).layout()?)?;
    Some(Line::Split { nodes, from: None, oneway: None })
}

/// Whether a lesson asks for a line, which a finger can then draw too.
pub(super) fn is_turn(scene: &Scene) -> bool {
    scene.guide.is_some() && scene.offers(Tool::Partition)
}

/// Runs the command of a line, unless a lesson asks for another one.
fn run(command: &Line, driver: &Handle) -> Result<()> {
    let is_wanted = |session: &PageSession| {
        session.guide.as_ref().is_none_or(|guide| guide.allows(&command.to_string()))
    };
    match driver.ask(is_wanted) {
        true => driver.run(command),
        false => Err(Error::refused(text!("This line separates other nodes. Try again."))),
    }
}

/// Sets up the tool and the ring's pointer input, which draws lines and selects messages.
#[hook]
pub(super) fn use_partition_tool(
    square: &NodeRef,
    props: &RingProps,
    on_message: &Callback<Option<MessageId>>,
) -> UseReducerHandle<PartitionTool> {
    let (scene, driver) = (&props.scene, &use_driver());
    let tool = use_reducer(PartitionTool::default);
    let called = tool.dispatcher();
    use_window_event(CALL, Callback::from(move |()| called.dispatch(ToolAction::Arm(true))));
    let cleared = tool.dispatcher();
    // The reader may have had the turn done for them after a wrong line.
    use_effect_with(is_turn(scene), move |_| cleared.dispatch(ToolAction::Arm(false)));
    let pressed = use_memo((), |()| Cell::new(None));
    use_escape(&tool, &pressed);
    let on_drag = use_drag(&tool, driver);
    let is_armed = scene.offers(Tool::Partition).then(|| tool.is_armed || is_turn(scene));
    use_pointer(square, driver, is_armed, &pressed, on_message.clone(), on_drag);
    tool
}

/// Handles a line while it is dragged, and runs the command at its end.
#[hook]
fn use_drag(tool: &UseReducerHandle<PartitionTool>, driver: &Handle) -> Callback<Drag> {
    let tool = tool.dispatcher();
    use_callback(driver.clone(), move |drag, driver| match drag {
        Drag::Moves(line) => tool.dispatch(ToolAction::Line(line)),
        Drag::Ends(line) => {
            let result = command(line, driver).map_or(Ok(()), |command| run(&command, driver));
            tool.dispatch(ToolAction::Done(result.err().map(|error| error.message)));
        }
        Drag::Cancelled => tool.dispatch(ToolAction::Done(None)),
    })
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
pub(super) fn preview(tool: &PartitionTool, layout: &Layout) -> Html {
    let Some(line) = tool.line else { return Html::default() };
    let preview = element(cut_preview(line, &sides(line, layout).unwrap_or_default(), layout));
    html! { <svg class="ring-layer" viewBox={layout.view_box()} aria-hidden="true">{ preview }</svg> }
}

/// Describes what releasing the line will do, or shows the error of the last command.
pub(super) fn words(tool: &PartitionTool, layout: &Layout) -> Html {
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
    match sides(line, layout) {
        Some([near, far]) => html! {
            <p class="ring-told">
                { with_nodes(text!("Release to partition {near} from {far}"), &[
                    ("near", html! { <b class="side-near">{ names(&near) }</b> }),
                    ("far", html! { <b class="side-far">{ names(&far) }</b> }),
                ]) }
            </p>
        },
        None => {
            html! { <p class="ring-told">{ text!("All nodes are on one side. Drag the line between nodes.") }</p> }
        }
    }
}
