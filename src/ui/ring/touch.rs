//! The pointer on the ring: what is under it lights up, and a token can be dragged, or moved by two clicks.

use std::rc::Rc;

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::pointer::{is_on, is_on_message};
use super::{Layout, RingCanvas};
use crate::base::NodeId;
use crate::ring::Token;
use crate::ui::driver::{Handle, Service};
use crate::ui::platform::{closest, window};
use ringscope_page::drawing::geometry::turn_of;
use ringscope_page::ring::items::ItemNear;
use ringscope_page::ring::scene::Scene;
use ringscope_page::ring::shift::{Shift, boundaries};
use ringscope_page::ring::touch::{Touch, token_at};
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, Shows};

/// Returns the state of a [`Toucher`]. Escape clears it, wherever the focus is.
#[hook]
pub(super) fn use_touch() -> UseStateHandle<Option<Touch>> {
    let touch = use_state_eq(|| None);
    let setter = touch.setter();
    use_effect_with((), move |()| {
        let listener = EventListener::new(&window(), "keyup", move |event| {
            if event.dyn_ref::<KeyboardEvent>().is_some_and(|it| it.key() == "Escape") {
                setter.set(None);
            }
        });
        move || drop(listener)
    });
    touch
}

/// What the pointer or the keyboard touches, and what is needed to change that.
#[derive(Clone)]
pub(super) struct Toucher {
    pub touch: UseStateHandle<Option<Touch>>,
    pub square: NodeRef,
    pub scene: Rc<Scene>,
    pub layout: Rc<Layout>,
    pub driver: Handle,
}

impl Toucher {
    /// Returns a handler of pointer events.
    pub fn on(&self, handle: fn(&Self, &PointerEvent)) -> Callback<PointerEvent> {
        let toucher = self.clone();
        Callback::from(move |event| handle(&toucher, &event))
    }

    fn shift(&self) -> Option<Shift> {
        match *self.touch {
            Some(Touch::Drag(shift)) => Some(shift),
            _ => None,
        }
    }

    /// The thing under the pointer. Tokens stay where they are while the ring is changing.
    fn under(&self, event: &PointerEvent) -> Option<Touch> {
        let point = RingCanvas::of(&self.driver).point_under(event);
        match self.token_control() {
            _ if self.scene.has_secret() => None,
            Some(_) => Touch::place(point, self.layout.band),
            None => {
                Touch::at(point, self.scene.lists.ring(), &self.layout, self.scene.has_handles())
            }
        }
    }

    /// The control of a puzzle that a click on the ring sets.
    pub fn token_control(&self) -> Option<&str> {
        let Shows::Token(name) = &self.scene.board.as_ref()?.shows else { return None };
        Some(name)
    }

    pub fn press(&self, event: &PointerEvent) {
        if let Some(Shift { token, .. }) = self.shift() {
            let shift = Shift::towards(self.scene.lists.ring(), token, self.position_under(event));
            let place =
                Touch::place(RingCanvas::of(&self.driver).point_under(event), self.layout.band);
            self.touch.set(place.map(|_| Touch::Drag(shift)));
            self.capture(event);
        } else if let Some(Touch::Token(token)) = self.under(event)
            && event.button() == 0
            && is_on(event, ".handles")
        {
            self.capture(event);
            self.touch.set(Some(Touch::Drag(Shift::towards(
                self.scene.lists.ring(),
                token,
                token,
            ))));
        }
    }

    /// Lets a drag leave the ring, and keeps its click from the arc below.
    fn capture(&self, event: &PointerEvent) {
        // If this fails, the drag ends at the edge of the ring.
        let _ = self.square.cast::<Element>().map(|it| it.set_pointer_capture(event.pointer_id()));
    }

    /// The node of the arc that was clicked, unless the click places a token or hits a message.
    pub fn node_of_arc(&self, event: &MouseEvent) -> Option<NodeId> {
        let point = || RingCanvas::of(&self.driver).point_under(event);
        let is_free = self.token_control().is_none() && !is_on_message(event, &self.driver);
        (is_on(event, ".band-reach") && is_free)
            .then(|| Touch::node_of_arc(point(), self.scene.lists.ring()))
    }

    pub fn moved(&self, event: &PointerEvent) {
        let is_hovering = event.buttons() == 0 && !is_on(event, ".message-menu");
        self.touch.set(match self.shift() {
            // The keyboard or a click holds the token.
            Some(_) if event.buttons() == 0 => return,
            Some(Shift { token, .. }) => {
                let position = self.position_under(event);
                Some(Touch::Drag(Shift::towards(self.scene.lists.ring(), token, position)))
            }
            None => self.under(event).filter(|_| is_hovering),
        });
    }

    pub fn release(&self, event: &PointerEvent) {
        if let (Some(name), Some(Touch::Place(degrees))) = (self.token_control(), self.under(event))
        {
            self.driver.perform(Action::Choose(format!("{name} {degrees}")));
        } else if !self.is_waiting() {
            self.drop_token();
        }
    }

    fn position_under(&self, event: &MouseEvent) -> Token {
        token_at(turn_of(RingCanvas::of(&self.driver).point_under(event)))
    }

    /// Selects the item or the index entry that was clicked, or inspects the item in focus.
    pub fn click(&self, event: &MouseEvent) {
        if is_on_message(event, &self.driver) {
            return;
        }
        let entry = number_in(event, "data-entry");
        if let Some(position) = number_in(event, "data-item") {
            self.select(ItemNear::Nearest(Token(u128::from(position) << 64)));
        } else if let Some(entry) = entry.and_then(|at| self.scene.shown_entries().get(at as usize))
        {
            self.driver.perform(Action::Focus(entry.key.clone()));
        } else if is_on(event, ".item-density, .item-reach") {
            self.select(ItemNear::Nearest(self.position_under(event)));
        } else if is_on(event, ".walk-key") {
            self.inspect_item();
        }
    }

    pub fn inspect_item(&self) {
        self.driver.select(self.scene.focus.as_ref().map(|it| Selection::Item(it.key.clone())));
    }

    /// Whether a token is held, and has not been moved yet.
    fn is_waiting(&self) -> bool {
        self.shift().is_some_and(|it| it.to == it.token)
    }

    pub fn leave(&self, event: &PointerEvent) {
        // A finger leaves after each tap.
        if !self.is_waiting() || event.pointer_type() == "mouse" {
            self.touch.set(None);
        }
    }

    pub fn select(&self, item: ItemNear) {
        if let Some(key) = self.driver.ask(item) {
            self.driver.perform(Action::Focus(key));
        }
    }

    /// Takes hold of the first token clockwise from the item in focus.
    pub fn take_token(&self) {
        let (ring, from) = (self.scene.lists.ring(), self.position());
        let token = boundaries(ring).min_by_key(|token| from.distance_to(*token));
        let token = token.filter(|_| self.scene.has_handles());
        self.touch.set(token.map(|token| Touch::Drag(Shift::towards(ring, token, token))));
    }

    /// The position of the item in focus, or else the top of the ring.
    pub fn position(&self) -> Token {
        self.scene.focus.as_ref().map_or(token_at(0.0), |focus| focus.key.position)
    }

    /// Moves the token that is held by an angle. Returns false if none is.
    pub fn nudge_token(&self, turn: f64) -> bool {
        let Some(shift) = self.shift() else { return false };
        self.touch.set(Some(Touch::Drag(shift.nudged(self.scene.lists.ring(), turn))));
        true
    }

    /// Lets go of the token that is held, and leaves it where it was. Returns false if none is.
    pub fn cancel(&self) -> bool {
        let is_held = self.shift().is_some();
        self.touch.set(None);
        is_held
    }

    /// Moves the token that is held to its new position. Returns false if none is.
    pub fn drop_token(&self) -> bool {
        let Some(shift) = self.shift() else { return false };
        self.touch.set(None);
        // An error is shown in the command history.
        let _ = shift.lines(self.scene.lists.ring()).iter().try_for_each(|it| self.driver.run(it));
        true
    }
}

/// The value of an attribute of an event's target, or of an element around it.
pub(super) fn number_in(event: &Event, attribute: &str) -> Option<u64> {
    closest(event, &format!("[{attribute}]"))?.get_attribute(attribute)?.parse().ok()
}
