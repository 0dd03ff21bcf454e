//! The canvas of the trace: its layout, the visible window, and whether the window follows the time
//! cursor. It is repainted in each frame, like the ring's messages.
//!
//! Scrolling is left to the browser. The canvas stays in view above an element that is as high as
//! the whole trace, and paints the visible part. Browsers support elements of up to about ten
//! million pixels, so a higher trace is scrolled in larger steps.

use std::cell::{Ref, RefCell};
use std::rc::Rc;

use web_sys::{Element, HtmlCanvasElement};
use yew::{Callback, NodeRef};

use super::canvas::Canvas;
use crate::base::{EventSeq, VirtualTime, tenths};
use crate::sim::Event;
use crate::travel::{BranchId, Events};
use crate::ui::driver::{Access, Routine, Service};
use crate::ui::platform;
use crate::ui::widgets::drawing::Saved;
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::picture::Picture;
use ringscope_page::session::PageSession;
use ringscope_page::session::selection::Selection;
use ringscope_page::text::requests::decoded_event;
use ringscope_page::views::trace::drawing::{Looks, Window, draw, with_heads};
use ringscope_page::views::trace::filter::Filter;
use ringscope_page::views::trace::hits::{Hit, Hits};
use ringscope_page::views::trace::labels;
use ringscope_page::views::trace::lanes::{HEAD, Lanes};
use ringscope_page::views::trace::layout::Layout;

/// Height of a message with typical latency, in pixels.
const TYPICAL_HEIGHT: f64 = 46.0;
/// Largest height of the scrolled element, in pixels.
const HIGHEST: f64 = 8e6;
/// Position of the time cursor while the window follows it, as a share of the window's height from
/// the top.
const AHEAD: f64 = 0.72;
/// Share of the distance to the time cursor that the window scrolls in one frame.
const EASE: f64 = 0.3;
/// Space below the last event.
const BELOW: f64 = 36.0;
/// Largest number of events in the text list.
const LISTED: usize = 60;

#[derive(Clone, Default, PartialEq)]
pub struct Elements {
    pub scroller: NodeRef,
    pub whole: NodeRef,
    pub canvas: NodeRef,
    pub grip: NodeRef,
}

/// The state that the component draws.
#[derive(Clone, Default, PartialEq)]
pub struct Frame {
    pub lanes: Lanes,
    pub follows: bool,
    /// Incremented with every new layout, so that the component redraws.
    laid_out: u32,
}

/// The trace, while it is on the page.
pub struct Screen {
    driver: Access,
    shown: RefCell<Option<Shown>>,
}

impl Service for Screen {
    fn new(driver: Access) -> Self {
        Self { driver, shown: RefCell::new(None) }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for Screen {
    fn paint(&self, session: &PageSession) {
        let _names = session.ring_names().apply();
        self.change(|shown| shown.paint(session));
    }

    fn resized(&self) {
        self.change(|shown| {
            shown.width = f64::from(shown.scroller.client_width());
            shown.height = (f64::from(shown.scroller.client_height()) - HEAD).max(0.0);
            shown.canvas.resize(shown.width, shown.height + HEAD);
        });
    }
}

struct Shown {
    scroller: Element,
    whole: Element,
    grip: Element,
    canvas: Canvas,
    on_frame: Callback<Frame>,
    frame: Frame,
    /// The frame as the component last saw it.
    sent_frame: Frame,
    layout: Layout,
    filter: Filter,
    /// Zoom factor of the time axis.
    stretch: f64,
    selected: Option<Selection>,
    looks: Looks,
    picture: Picture,
    hits: Hits,
    width: f64,
    height: f64,
    branch: BranchId,
    /// The last scroll position that was set by code.
    scrolled_to: f64,
    /// Pixels of the trace per scrolled pixel.
    step: f64,
    style: String,
    now_us: f64,
}

impl Screen {
    /// Connects the screen to the component's elements.
    pub fn show(&self, elements: &Elements, on_frame: Callback<Frame>) {
        let canvas = elements.canvas.cast::<HtmlCanvasElement>().and_then(Canvas::new);
        let parts = (elements.scroller.cast(), elements.whole.cast(), elements.grip.cast());
        let (Some(canvas), (Some(scroller), Some(whole), Some(grip))) = (canvas, parts) else {
            return;
        };
        let shown = Shown {
            scroller,
            whole,
            grip,
            canvas,
            on_frame,
            frame: Frame { follows: true, ..Frame::default() },
            sent_frame: Frame::default(),
            layout: Layout::new(Filter::default(), 0.0),
            filter: Filter::default(),
            stretch: 1.0,
            selected: None,
            looks: Looks::default(),
            picture: Picture::default(),
            hits: Hits::default(),
            width: 0.0,
            height: 0.0,
            branch: BranchId(0),
            scrolled_to: 0.0,
            step: 1.0,
            style: String::new(),
            now_us: 0.0,
        };
        *self.shown.borrow_mut() = Some(shown);
        self.resized();
    }

    /// Disconnects the screen when the component leaves the page.
    pub fn hide(&self) {
        *self.shown.borrow_mut() = None;
    }

    fn shown(&self) -> Option<Ref<'_, Shown>> {
        Ref::filter_map(self.shown.borrow(), Option::as_ref).ok()
    }

    fn change(&self, change: impl FnOnce(&mut Shown)) {
        if let Some(shown) = self.shown.borrow_mut().as_mut() {
            change(shown);
        }
    }

    /// Sets the filter, the vertical stretch and the selection for the next painting.
    pub fn configure(&self, filter: &Filter, stretch: f64, selected: Option<&Selection>) {
        self.change(|shown| {
            shown.filter = filter.clone();
            shown.stretch = stretch;
            shown.selected = selected.cloned();
        });
    }

    pub fn follow(&self, follows: bool) {
        self.change(|shown| shown.frame.follows = follows);
    }

    /// Handles a scroll event. Scrolling by the user ends following. Scrolling by code does not,
    /// nor by the browser after a change of size.
    pub fn scrolled(&self) {
        self.change(|shown| {
            let height = f64::from(shown.scroller.client_height());
            let away = (f64::from(shown.scroller.scroll_top()) - shown.scrolled_to).abs();
            shown.frame.follows &= away < 2.0 || height != shown.height + HEAD;
        });
    }

    /// Sets the event under the pointer.
    pub fn hover(&self, hovered: Option<EventSeq>) {
        self.change(|shown| shown.looks.hovered = hovered);
    }

    pub fn repaint(&self) {
        self.paint(&self.driver.session());
    }

    pub fn event(&self, seq: EventSeq) -> Option<Event> {
        self.driver.session().events().get(seq).cloned()
    }

    /// Finds the drawn object at a point of the canvas.
    pub fn pick(&self, at: Point) -> Option<Hit> {
        self.shown().filter(|_| at.y >= HEAD)?.hits.pick(at)
    }

    /// The time at a height of the canvas, rounded to the nearest microsecond. Two times a
    /// microsecond apart may have labels between them.
    pub fn time_at(&self, y: f64) -> Option<VirtualTime> {
        let shown = self.shown()?;
        Some(VirtualTime(shown.layout.time_at(y - HEAD + shown.top()).round() as u64))
    }

    /// The time at the height to which the time cursor was dragged.
    pub fn held_at(&self, y: f64) -> Option<VirtualTime> {
        let shown = self.shown()?;
        Some(VirtualTime(shown.layout.instant_at(y - HEAD + shown.top()).round() as u64))
    }

    /// Number of visible events, and of all events.
    pub fn counts(&self) -> (usize, usize) {
        self.shown().map_or((0, 0), |shown| shown.layout.counts())
    }

    /// Describes an event. For a sent message, that is its outcome.
    pub fn describe(&self, seq: EventSeq) -> Option<String> {
        labels::describe(seq, &self.shown()?.layout, &self.driver.session().events())
    }

    /// Describes the events in the window.
    pub fn list(&self) -> Vec<(EventSeq, String)> {
        let session = self.driver.session();
        let events = &session.events();
        let Some(shown) = self.shown() else { return Vec::new() };
        let (top, bottom) = (shown.top(), shown.top() + shown.height);
        let rows = shown.layout.rows_between(top, bottom).iter();
        let rows = rows.filter(|row| (top..=bottom).contains(&row.y)).take(LISTED);
        let line = |seq: EventSeq| {
            Some((seq, decoded_event(events.get(seq)?).to_string().trim().to_owned()))
        };
        rows.filter_map(|row| line(shown.layout.seq(row))).collect()
    }

    /// The window, with the heads of its lanes.
    pub fn saved(&self) -> Option<Saved> {
        let _names = self.driver.session().ring_names().apply();
        let Shown { picture, frame, scroller, width, .. } = &*self.shown()?;
        let left = f64::from(scroller.scroll_left());
        Some((vec![with_heads(picture.clone(), &frame.lanes, left, *width)], *width))
    }
}

impl Shown {
    /// The height of the part above the window.
    fn top(&self) -> f64 {
        f64::from(self.scroller.scroll_top()) * self.step
    }

    fn paint(&mut self, session: &PageSession) {
        if self.height <= 0.0 {
            return;
        }
        let events = session.events();
        let moves = self.now_us != session.cursor_us();
        self.now_us = session.cursor_us();
        self.lay_out(session, &events);
        let nodes = usize::from(session.world().config().nodes);
        self.frame.lanes = Lanes::fit(self.layout.clients(), nodes, self.width);
        self.fit();
        if self.frame.follows {
            let still = platform::wants_less_motion;
            self.go_to_cursor(moves && session.is_animating() && !still());
        }
        if self.frame != self.sent_frame {
            self.sent_frame = self.frame.clone();
            self.on_frame.emit(self.frame.clone());
        }
        self.look(&events);
        let window = Window {
            layout: &self.layout,
            events: &events,
            lanes: &self.frame.lanes,
            looks: &self.looks,
            left: f64::from(self.scroller.scroll_left()),
            top: self.top(),
            width: self.width,
            height: self.height,
            now_us: self.now_us,
        };
        let (picture, hits) = draw(&window);
        let y = window.y(self.layout.height_at(self.now_us));
        self.canvas.paint(&picture.shapes);
        (self.picture, self.hits) = (picture, hits);
        self.move_grip(y);
    }

    /// Adds new events, or creates a new layout if the filter, the scale or the past changed. The
    /// events in the middle of the window stay there.
    fn lay_out(&mut self, session: &PageSession, events: &Events) {
        let per_us = TYPICAL_HEIGHT * self.stretch / session.world().network().typical_us() as f64;
        let branch = std::mem::replace(&mut self.branch, session.history().branch().id);
        let same = self.layout.per_us() == per_us
            && *self.layout.filter() == self.filter
            && self.branch == branch;
        if same && self.layout.take_in(events) {
            return;
        }
        let middle = self.height / 2.0;
        let kept_us = self.layout.time_at(self.top() + middle);
        self.frame.laid_out += 1;
        self.layout = Layout::new(self.filter.clone(), per_us);
        self.layout.take_in(events);
        self.fit();
        if !self.frame.follows {
            self.scroll_to(self.layout.height_at(kept_us) - middle);
        }
    }

    /// Adapts the scrollable area to the size of the drawing.
    fn fit(&mut self) {
        let lowest = self.layout.height().max(self.layout.height_at(self.now_us));
        let height = lowest + HEAD + BELOW;
        self.step = (height / HIGHEST).max(1.0);
        let (width, height) = (tenths(self.frame.lanes.width()), tenths(height / self.step));
        let style = format!("height:{height}px;width:{width}px");
        if style != self.style {
            // If this fails, only the first part of the trace is visible.
            let _ = self.whole.set_attribute("style", &style);
            self.style = style;
        }
    }

    fn go_to_cursor(&mut self, slowly: bool) {
        let target = (self.layout.height_at(self.now_us) - AHEAD * self.height).max(0.0);
        let distance = target - self.top();
        let share = if slowly && distance.abs() < self.height { EASE } else { 1.0 };
        let step = (distance * share).abs().max(1.0).min(distance.abs());
        // Needed even without a distance: the browser may have scrolled because the trace became
        // shorter.
        self.scroll_to(self.top() + step.copysign(distance));
    }

    fn scroll_to(&mut self, top: f64) {
        let to = (top / self.step).round() as i32;
        if self.scroller.scroll_top() != to {
            self.scroller.set_scroll_top(to);
        }
        self.scrolled_to = f64::from(self.scroller.scroll_top());
    }

    /// Highlights the selected message, request or node.
    fn look(&mut self, events: &Events) {
        let (mut message, mut request, mut node) = (None, None, None);
        match &self.selected {
            Some(Selection::Message(id)) => {
                message = Some(*id);
                let sent = self.layout.arrows.of(*id).and_then(|arrow| self.layout.row(arrow.sent));
                let event = sent.and_then(|row| events.get(self.layout.seq(row)));
                request = event.and_then(|event| event.kind.request());
            }
            Some(Selection::Request(id)) => request = Some(*id),
            Some(Selection::Node(id)) => node = Some(*id),
            Some(Selection::Item(_)) | None => {}
        }
        self.looks = Looks { message, request, node, hovered: self.looks.hovered };
    }

    fn move_grip(&self, y: f64) {
        let style = match (HEAD..self.height + HEAD).contains(&y) {
            true => {
                format!("transform:translate({}px,{}px)", tenths(self.frame.lanes.axis), tenths(y))
            }
            false => "display:none".to_owned(),
        };
        // If this fails, only the handle is misplaced.
        let _ = self.grip.set_attribute("style", &style);
    }
}
