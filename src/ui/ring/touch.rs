//! The pointer on the ring: what is under it lights up, and a token can be dragged.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use super::Layout;
use super::pointer::{is_on, scene_point};
use crate::base::tenths;
use crate::browser::driver::Handle;
use ringscope_page::drawing::geometry::{BAND_INNER, BAND_MIDDLE, BAND_OUTER, at_turn, turn_of};
use ringscope_page::drawing::palette;
use ringscope_page::drawing::paths::{push_sector, push_tick};
use ringscope_page::ring::items::ItemNear;
use ringscope_page::ring::scene::Scene;
use ringscope_page::ring::shift::{Shift, boundaries};
use ringscope_page::ring::touch::{Highlight, Span, Touch, token_at};
use ringscope_page::session::{Action, Shows};

/// What the pointer or the keyboard touches, and what is needed to change that.
#[derive(Clone)]
pub(super) struct Toucher {
    pub touch: UseStateHandle<Option<Touch>>,
    pub square: NodeRef,
    pub scene: Rc<Scene>,
    pub layout: Layout,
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
        let point = scene_point(&self.square.cast::<Element>()?, event);
        match self.token_control() {
            _ if self.scene.has_secret() => None,
            Some(_) => Touch::place(point),
            None => {
                Touch::at(point, self.scene.lists.ring(), self.layout, self.scene.has_handles())
            }
        }
    }

    /// The control of a puzzle that a click on the ring sets.
    pub fn token_control(&self) -> Option<&str> {
        let Shows::Token(name) = &self.scene.board.as_ref()?.shows else { return None };
        Some(name)
    }

    pub fn press(&self, event: &PointerEvent) {
        if let (Some(Touch::Token(token)), Some(square)) =
            (self.under(event), self.square.cast::<Element>())
            && event.button() == 0
            && is_on(event, ".handles")
        {
            // If capturing fails, the drag ends at the edge of the ring.
            let _ = square.set_pointer_capture(event.pointer_id());
            self.touch.set(Some(Touch::Drag(Shift::towards(
                self.scene.lists.ring(),
                token,
                token,
            ))));
        }
    }

    pub fn moved(&self, event: &PointerEvent) {
        let Some(square) = self.square.cast::<Element>() else { return };
        let is_hovering = event.buttons() == 0 && !is_on(event, ".message-menu");
        self.touch.set(match self.shift() {
            // The keyboard holds the token.
            Some(_) if event.buttons() == 0 => return,
            Some(Shift { token, .. }) => {
                let position = token_at(turn_of(scene_point(&square, event)));
                Some(Touch::Drag(Shift::towards(self.scene.lists.ring(), token, position)))
            }
            None => self.under(event).filter(|_| is_hovering),
        });
    }

    pub fn release(&self, event: &PointerEvent) {
        if let (Some(name), Some(Touch::Place(degrees))) = (self.token_control(), self.under(event))
        {
            self.driver.perform(Action::Choose(format!("{name} {degrees}")));
        } else if !self.drop_token()
            && is_on(event, ".item-density")
            && let Some(square) = self.square.cast::<Element>()
        {
            self.select(ItemNear::Nearest(token_at(turn_of(scene_point(&square, event)))));
        }
    }

    pub fn leave(&self, _: &PointerEvent) {
        self.touch.set(None);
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
    pub fn position(&self) -> crate::ring::Token {
        self.scene.focus.as_ref().map_or(token_at(0.0), |focus| focus.key.position)
    }

    /// Moves the token that is held by an angle. Returns false if none is.
    pub fn nudge_token(&self, turn: f64) -> bool {
        let Some(Shift { token, to, .. }) = self.shift() else { return false };
        let shift = Shift::towards(self.scene.lists.ring(), token, token_at(to.turn() + turn));
        self.touch.set(Some(Touch::Drag(shift)));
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

/// Draws the arcs that light up, and the handle of a token.
pub(super) fn highlight(highlight: &Highlight) -> Html {
    let arc = |spans: &[Span]| {
        let mut d = String::new();
        spans.iter().for_each(|it| push_sector(&mut d, it.from, it.to, BAND_INNER, BAND_OUTER));
        html! { <path class="lit-arc" {d} style={palette::style(spans[0].node)} /> }
    };
    let handle = highlight.handle.map(|(turn, node)| {
        let (mut d, at) = (String::new(), at_turn(turn, BAND_MIDDLE));
        push_tick(&mut d, turn, BAND_INNER - 14.0, BAND_OUTER + 8.0);
        html! {
            <g class="token-handle" style={palette::style(node)}>
                <path {d} /><circle cx={tenths(at.x)} cy={tenths(at.y)} r="11" />
            </g>
        }
    });
    html! { <g aria-hidden="true">{ for highlight.arcs.chunk_by(|a, b| a.node == b.node).map(arc) }{ for handle }</g> }
}
