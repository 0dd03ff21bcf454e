//! The canvas with the messages: paints it in each frame, and finds the messages on it.

use std::cell::{Cell, RefCell};

use web_sys::HtmlCanvasElement;
use yew::NodeRef;

use super::messages::MessagePainter;
use super::sprites::Look;
use crate::base::MessageId;
use crate::browser::driver::{Access, Feature};
use ringscope_page::drawing::clients::Clients;
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::seats::Seats;
use ringscope_page::ring::cargo::cargo;
use ringscope_page::ring::messages::flights;
use ringscope_page::session::PageSession;
use ringscope_page::session::selection::Selection;

pub struct RingCanvas {
    driver: Access,
    pub element: NodeRef,
    /// The clients, as the scene has them.
    pub(super) clients: Cell<Clients>,
    painter: RefCell<Option<MessagePainter>>,
}

impl Feature for RingCanvas {
    fn new(driver: Access) -> Self {
        Self {
            driver,
            element: NodeRef::default(),
            clients: Cell::default(),
            painter: RefCell::new(None),
        }
    }

    fn before_view(&self) {
        if let Some(painter) = self.painter.borrow_mut().as_mut() {
            painter.is_game = self.driver.session().board().is_some();
            painter.carry(cargo(&self.driver.session()));
        }
    }

    fn paint(&self, session: &PageSession) {
        if let Some(painter) = self.painter.borrow_mut().as_mut() {
            let look = Look {
                now_us: session.cursor_us(),
                seats: Seats::of(session.world().standings()),
                clients: self.clients.get(),
                highlighted: session.story().map(|story| story.request),
                selected: session.selected().and_then(Selection::message),
            };
            painter.paint(&mut flights(session), &look);
        }
    }

    fn resized(&self) {
        if let Some(painter) = self.painter.borrow_mut().as_mut() {
            painter.set_theme();
            painter.resize();
        }
    }
}

impl RingCanvas {
    /// Starts to paint on the element, once that exists.
    pub fn connect(&self) {
        self.painter
            .replace(self.element.cast::<HtmlCanvasElement>().and_then(MessagePainter::new));
        self.before_view();
    }

    /// The message painted at a point of the ring, if any.
    pub fn message_at(&self, point: Point) -> Option<MessageId> {
        self.painter.borrow().as_ref()?.message_at(point)
    }

    /// The point where a message was painted.
    pub fn message_place(&self, message: MessageId) -> Option<Point> {
        self.painter.borrow().as_ref()?.place_of(message)
    }

    /// The message after this one, for keyboard navigation.
    pub fn message_after(&self, message: Option<MessageId>) -> Option<MessageId> {
        self.painter.borrow().as_ref()?.message_after(message)
    }

    /// All messages as SVG shapes, as they were painted.
    pub fn messages_as_svg(&self) -> String {
        self.painter.borrow().as_ref().map_or_else(String::new, MessagePainter::to_svg)
    }
}
