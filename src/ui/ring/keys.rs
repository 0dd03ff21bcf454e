//! The keyboard on the ring, which is one tab stop.

use yew::prelude::*;

use super::RingCanvas;
use super::touch::{Toucher, number_in};
use crate::base::{MessageId, NodeId};
use crate::ui::driver::Service;
use crate::ui::platform;
use ringscope_page::later;
use ringscope_page::ring::items::ItemNear;

pub(super) const KEYS: &str = later!(
    "Arrow keys: select a node. Enter: inspect it. m: open a message. Page Up and Page Down: select an \
     item. i: inspect the item. t: take a token, which the arrow keys move and Enter releases."
);
/// The angle by which an arrow key moves a token, in turns.
const TOKEN_STEP: f64 = 0.004;

pub(super) struct Keys {
    pub at: UseStateHandle<usize>,
    /// The position of the selected node.
    pub current: usize,
    pub toucher: Toucher,
    pub on_message: Callback<Option<MessageId>>,
    pub on_node: Callback<NodeId>,
}

impl Keys {
    /// Combinations with Alt, Ctrl or Meta belong to the browser.
    pub fn press(&self, event: &KeyboardEvent) {
        if event.alt_key() || event.ctrl_key() || event.meta_key() {
            return;
        }
        let toucher = &self.toucher;
        match event.key().as_str() {
            "ArrowRight" | "ArrowDown" => self.step(1),
            "ArrowLeft" | "ArrowUp" => self.step(-1),
            "Home" => self.go_to(0),
            "Enter" | " " if toucher.drop_token() => {}
            "Enter" | " " => {
                // A screen reader can put the focus on any node.
                if let Some(node) = node_of(event).or(toucher.scene.seats().node(self.current)) {
                    self.on_node.emit(node);
                }
            }
            "Escape" if toucher.cancel() => event.stop_propagation(),
            "Escape" => blur(event),
            "m" => self.on_message.emit(RingCanvas::of(&toucher.driver).message_after(None)),
            "i" => toucher.inspect_item(),
            "PageDown" => toucher.select(ItemNear::After(toucher.position())),
            "PageUp" => toucher.select(ItemNear::Before(toucher.position())),
            "t" => toucher.take_token(),
            _ => return,
        }
        event.prevent_default();
    }

    /// Moves the token that is held, or else the focus to the next node. Positive steps go clockwise.
    fn step(&self, step: isize) {
        if !self.toucher.nudge_token(step as f64 * TOKEN_STEP) {
            let seats = self.toucher.layout.clockwise();
            let at = seats.iter().position(|seat| *seat == self.current).unwrap_or(0) as isize;
            self.go_to(seats[(at + step).rem_euclid(seats.len() as isize) as usize]);
        }
    }

    fn go_to(&self, seat: usize) {
        self.at.set(seat);
        if let Some(node) = self.toucher.scene.seats().node(seat) {
            focus(&self.toucher.square, node.index());
        }
    }
}

fn focus(square: &NodeRef, node: usize) {
    let Some(root) = square.cast::<web_sys::Element>() else { return };
    platform::focus_on(root.query_selector(&format!("[data-node='{node}']")).ok().flatten());
}

fn blur(event: &KeyboardEvent) {
    if let Some(element) = event.target_dyn_into::<web_sys::SvgElement>() {
        let _ = element.blur();
    }
}

pub(super) fn node_of(event: &Event) -> Option<NodeId> {
    number_in(event, "data-node").map(|node| NodeId(node as u16))
}
