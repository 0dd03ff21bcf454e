//! The canvas with the messages: paints it in each frame, and finds the messages on it.

use std::cell::RefCell;
use std::rc::Rc;

use web_sys::{HtmlCanvasElement, MouseEvent};
use yew::NodeRef;

use super::messages::MessagePainter;
use crate::base::MessageId;
use crate::ui::driver::{Access, Routine, Service};
use ringscope_page::drawing::geometry::{CENTRE, Point, Rect};
use ringscope_page::ring::cargo::cargo;
use ringscope_page::ring::flow::dots;
use ringscope_page::ring::layout::Layout;
use ringscope_page::ring::messages::flights;
use ringscope_page::ring::sprites::{Look, Sprite};
use ringscope_page::session::PageSession;

pub struct RingCanvas {
    driver: Access,
    pub element: NodeRef,
    /// That of the picture below the canvas.
    layout: RefCell<Option<Rc<Layout>>>,
    painter: RefCell<Option<MessagePainter>>,
}

impl Service for RingCanvas {
    fn new(driver: Access) -> Self {
        Self {
            driver,
            element: NodeRef::default(),
            layout: RefCell::default(),
            painter: RefCell::new(None),
        }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for RingCanvas {
    fn before_view(&self) {
        if let Some(painter) = self.painter.borrow_mut().as_mut() {
            painter.traffic.is_game = self.driver.session().board().is_some();
            painter.traffic.cargo = cargo(&self.driver.session());
        }
    }

    fn paint(&self, session: &PageSession) {
        if let (Some(painter), Some(layout)) = (self.painter.borrow_mut().as_mut(), self.layout()) {
            let look = Look::of(session, &layout);
            painter.dots = dots(session, &layout, painter.traffic.has_stations);
            (painter.layout, painter.traffic.is_moving) = (Some(layout), session.is_animating());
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

    pub(super) fn lay_over(&self, picture: &Rc<Layout>) {
        self.layout.replace(Some(Rc::clone(picture)));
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

    /// The messages as they were painted.
    pub(super) fn sprites(&self) -> Vec<Sprite> {
        self.painter.borrow().as_ref().map_or_else(Vec::new, |it| it.sprites.clone())
    }

    pub(super) fn layout(&self) -> Option<Rc<Layout>> {
        self.layout.borrow().clone()
    }

    /// The point of the picture under the pointer.
    pub(super) fn point_under(&self, event: &MouseEvent) -> Point {
        let Some((bounds, scale)) = self.on_screen() else { return CENTRE };
        let pointer = Point::new(f64::from(event.client_x()), f64::from(event.client_y()));
        CENTRE.plus(pointer.minus(bounds.centre), 1.0 / scale)
    }

    /// The canvas in the window, and the pixels for each unit of the picture.
    pub(super) fn on_screen(&self) -> Option<(Rect, f64)> {
        let bounds = self.element.cast::<HtmlCanvasElement>()?.get_bounding_client_rect();
        let size = [bounds.width(), bounds.height()];
        let centre = Point::new(bounds.left() + size[0] / 2.0, bounds.top() + size[1] / 2.0);
        Some((Rect { centre, size }, self.layout()?.scale_in(size)))
    }
}
