//! Pointer input on the ring: messages under the pointer, and dragging a line to partition the
//! network.
//!
//! Messages are painted on a canvas and have no elements, so the painter finds the one under the
//! pointer. Yew's handlers run before these listeners, at the root of the page. So a handler of
//! something that a message can cover asks [`is_on_message`] itself.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, MouseEvent, PointerEvent};
use yew::prelude::*;

use crate::base::MessageId;
use crate::ui::driver::{Handle, Service};
use crate::ui::platform::closest;
use crate::ui::ring::RingCanvas;
use ringscope_page::drawing::geometry::Point;
use ringscope_page::session::is_game;

/// Largest movement of the pointer, in CSS pixels, that still counts as a click.
const STEADY_PX: f64 = 8.0;
/// Elements on which no line can start.
const NO_GROUND: &str = ".node, .message-menu, .walk-key, .handles";

/// The state of a dragged line.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Drag {
    Moves([Point; 2]),
    Ends([Point; 2]),
    Cancelled,
}

/// Where the pointer was pressed, while it is, and whether it has moved since.
pub(super) type Pressed = Rc<Cell<Option<(Point, bool)>>>;

pub(super) fn is_on(event: &Event, selector: &str) -> bool {
    closest(event, selector).is_some()
}

pub(super) fn is_on_message(event: &MouseEvent, driver: &Handle) -> bool {
    let canvas = RingCanvas::of(driver);
    canvas.message_at(canvas.point_under(event)).is_some()
}

/// Listens to the pointer on the ring while the component is mounted.
///
/// `is_armed`: whether touch input draws a line as well, instead of scrolling the page. None if no line
/// can be drawn.
#[hook]
pub(super) fn use_pointer(
    square: &NodeRef,
    driver: &Handle,
    is_armed: Option<bool>,
    pressed: &Pressed,
    on_message: Callback<Option<MessageId>>,
    on_drag: Callback<Drag>,
) {
    let deps = (square.clone(), driver.clone(), is_armed, on_message, on_drag);
    let pressed = Rc::clone(pressed);
    use_effect_with(deps, move |(square, driver, is_armed, on_message, on_drag)| {
        let square = square.cast::<Element>();
        let listeners = square.map(|square| {
            let dragged = Rc::default();
            let message = message_listeners(&square, driver, Rc::clone(&dragged), on_message);
            let drag = drag_listeners(&square, driver, (*is_armed, pressed, dragged), on_drag);
            (drag, message)
        });
        move || drop(listeners)
    });
}

fn listen(
    square: &Element,
    name: &'static str,
    callback: impl FnMut(&Event) + 'static,
) -> EventListener {
    let options =
        EventListenerOptions { phase: gloo::events::EventListenerPhase::Capture, passive: false };
    EventListener::new_with_options(square, name, options, callback)
}

fn message_listeners(
    square: &Element,
    driver: &Handle,
    dragged: Rc<Cell<bool>>,
    on_message: &Callback<Option<MessageId>>,
) -> [EventListener; 2] {
    let (root, canvas) = (square.clone(), RingCanvas::of(driver));
    let moved = listen(square, "pointermove", move |event| {
        let Some(pointer) = event.dyn_ref::<MouseEvent>() else { return };
        let is_over = !is_on(event, ".message-menu")
            && canvas.message_at(canvas.point_under(pointer)).is_some();
        // The style sheet changes the pointer's shape.
        let _ = root.toggle_attribute_with_force("data-over-message", is_over);
    });
    let (canvas, handle, on_message) = (RingCanvas::of(driver), driver.clone(), on_message.clone());
    let clicked = listen(square, "click", move |event| {
        let Some(pointer) = event.dyn_ref::<MouseEvent>() else { return };
        let has_own_menu = handle.ask(is_game) && is_on(event, ".node");
        // The browser sends a click after a drag as well.
        if dragged.take() || has_own_menu || is_on(event, ".message-menu") {
            return;
        }
        let message = canvas.message_at(canvas.point_under(pointer));
        if message.is_some() {
            event.stop_propagation();
        }
        on_message.emit(message);
    });
    [moved, clicked]
}

fn drag_listeners(
    square: &Element,
    driver: &Handle,
    (is_armed, start, dragged): (Option<bool>, Pressed, Rc<Cell<bool>>),
    on_drag: &Callback<Drag>,
) -> [EventListener; 5] {
    let (canvas, press, was_dragged) = (RingCanvas::of(driver), start.clone(), Rc::clone(&dragged));
    let pressed = listen(square, "pointerdown", move |event| {
        let Some(pointer) = event.dyn_ref::<PointerEvent>() else { return };
        let place = canvas.point_under(pointer);
        was_dragged.set(false);
        let Some(is_armed) = is_armed else { return };
        let draws = is_armed || pointer.pointer_type() != "touch";
        let is_free = is_armed || canvas.message_at(place).is_none();
        if draws && is_free && pointer.button() == 0 && !is_on(event, NO_GROUND) {
            press.set(Some((place, false)));
        }
    });
    let (root, press, callback) = (square.clone(), start.clone(), on_drag.clone());
    let canvas = RingCanvas::of(driver);
    let moved = listen(square, "pointermove", move |event| {
        let Some((from, is_moving)) = press.get() else { return };
        let Some(pointer) = event.dyn_ref::<PointerEvent>() else { return };
        let to = canvas.point_under(pointer);
        if is_moving || from.distance_to(to) > STEADY_PX {
            if !is_moving {
                // If capturing fails, the line ends at the edge of the ring.
                let _ = root.set_pointer_capture(pointer.pointer_id());
                press.set(Some((from, true)));
            }
            callback.emit(Drag::Moves([from, to]));
        }
    });
    let (canvas, press, callback) = (RingCanvas::of(driver), start.clone(), on_drag.clone());
    let released = listen(square, "pointerup", move |event| {
        let Some(pointer) = event.dyn_ref::<PointerEvent>() else { return };
        if let Some((from, true)) = press.take() {
            dragged.set(true);
            callback.emit(Drag::Ends([from, canvas.point_under(pointer)]));
        }
    });
    let callback = on_drag.clone();
    let cancelled = listen(square, "pointercancel", move |_| {
        if start.take().is_some() {
            callback.emit(Drag::Cancelled);
        }
    });
    // Chromium ignores `touch-action` inside a drawing, and would scroll instead of dragging a token.
    let touched = listen(square, "touchmove", |event| {
        if is_on(event, ".handles") {
            event.prevent_default();
        }
    });
    [pressed, moved, released, cancelled, touched]
}
