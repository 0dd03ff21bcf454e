//! The keyboard on the ring, which is one tab stop.

use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::RingCanvas;
use super::touch::{Toucher, number_in};
use crate::base::{MessageId, NodeId};
use crate::browser::driver::Feature;
use ringscope_page::later;
use ringscope_page::ring::items::ItemNear;
use ringscope_page::ring::scene::Scene;

pub(super) const KEYS: &str = later!(
    "Arrow keys: select a node. Enter: inspect it. m: open a message. Page Up and Page Down: select an \
     item. i: inspect the item. t: take a token, which the arrow keys move and Enter releases."
);
/// The angle by which an arrow key moves a token, in turns.
const TOKEN_STEP: f64 = 0.004;

/// State for keyboard commands on the ring.
pub(super) struct Keys {
    pub at: UseStateHandle<usize>,
    /// The position of the selected node.
    pub current: usize,
    pub toucher: Toucher,
    pub on_message: Callback<Option<MessageId>>,
    pub on_node: Callback<NodeId>,
}

impl Keys {
    pub fn press(&self, event: &KeyboardEvent) {
        let Some(pressed) = Key::of(event) else { return };
        event.prevent_default();
        let (current, toucher) = (self.current, &self.toucher);
        let Toucher { scene, driver, .. } = toucher;
        match pressed {
            Key::Open if toucher.drop_token() => {}
            Key::Leave if toucher.cancel() => event.stop_propagation(),
            Key::Move(step) if toucher.nudge_token(step as f64 * TOKEN_STEP) => {}
            Key::Token => toucher.take_token(),
            Key::NextItem => toucher.select(ItemNear::After(toucher.position())),
            Key::ItemBefore => toucher.select(ItemNear::Before(toucher.position())),
            Key::Open => {
                // A screen reader can put the focus on any node.
                if let Some(node) = node_of(event).or(scene.seats().node(current)) {
                    self.on_node.emit(node);
                }
            }
            Key::Leave => blur(event),
            Key::Message => self.on_message.emit(RingCanvas::of(driver).message_after(None)),
            Key::Item => toucher.inspect_item(),
            Key::Move(step) => {
                let seats = toucher.layout.clockwise();
                let at = seats.iter().position(|seat| *seat == current).unwrap_or(0) as isize;
                self.go_to(seats[(at + step).rem_euclid(seats.len() as isize) as usize], scene);
            }
            Key::First => self.go_to(0, scene),
        }
    }

    fn go_to(&self, seat: usize, scene: &Scene) {
        self.at.set(seat);
        if let Some(node) = scene.seats().node(seat) {
            focus(&self.toucher.square, node.index());
        }
    }
}

enum Key {
    Move(isize),
    First,
    Open,
    Leave,
    /// Opens a message. Those of the request in focus come first.
    Message,
    /// Opens the item in focus.
    Item,
    NextItem,
    ItemBefore,
    /// Takes hold of a token, which the arrow keys then move.
    Token,
}

impl Key {
    /// Returns none for combinations with Alt, Ctrl or Meta, which belong to the browser.
    fn of(event: &KeyboardEvent) -> Option<Self> {
        if event.alt_key() || event.ctrl_key() || event.meta_key() {
            return None;
        }
        Some(match event.key().as_str() {
            "ArrowRight" | "ArrowDown" => Self::Move(1),
            "ArrowLeft" | "ArrowUp" => Self::Move(-1),
            "Home" => Self::First,
            "Enter" | " " => Self::Open,
            "Escape" => Self::Leave,
            "m" => Self::Message,
            "i" => Self::Item,
            "PageDown" => Self::NextItem,
            "PageUp" => Self::ItemBefore,
            "t" => Self::Token,
            _ => return None,
        })
    }
}

fn focus(square: &NodeRef, node: usize) {
    let Some(root) = square.cast::<web_sys::Element>() else { return };
    let result = root.query_selector(&format!("[data-node='{node}']"));
    if let Ok(Some(Ok(element))) = result.map(|e| e.map(|e| e.dyn_into::<web_sys::SvgElement>())) {
        // If this fails, the element is gone, and there is nothing to focus.
        let _ = element.focus();
    }
}

fn blur(event: &KeyboardEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::SvgElement>().ok());
    if let Some(element) = target {
        let _ = element.blur();
    }
}

pub(super) fn node_of(event: &Event) -> Option<NodeId> {
    number_in(event, "data-node").map(|node| NodeId(node as u16))
}
