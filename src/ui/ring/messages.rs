//! Messages in flight, painted on a canvas above the ring. Messages of one colour are painted together with
//! a few strokes, so that thousands are cheap to draw.

use std::f64::consts::TAU;
use std::rc::Rc;

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use crate::base::{MessageId, tenths};
use crate::ui::platform;
use ringscope_page::drawing::geometry::{CENTRE, FlightPath, Point};
use ringscope_page::drawing::picture::Ink;
use ringscope_page::drawing::strokes::Dash;
use ringscope_page::ring::flow::Dot;
use ringscope_page::ring::layout::Layout;
use ringscope_page::ring::shapes::Shape;
use ringscope_page::ring::sprites::{
    CROSS, LABEL_FONT, Look, PILL, Sprite, TRAIL_OPACITY, Traffic,
};
use ringscope_page::session::motion::Motion;

/// Above this number of messages, those outside the focus are specks. Their tails would hide the
/// ring, and take the browser longer than a frame.
const SWARM: usize = 600;
/// Largest distance between a click and the centre of a message without a label.
const REACH: f64 = 13.0;
/// Half the length of a dot of traffic.
const DOT: f64 = 2.8;
/// The colours of messages.
const INKS: [Ink; 6] = [Ink::Strong, Ink::Plain, Ink::Good, Ink::Warn, Ink::Bad, Ink::Accent];

/// Paints messages on the canvas of a [`super::RingPicture`].
pub struct MessagePainter {
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    /// The width and the height of the canvas, in its own pixels.
    size: [f64; 2],
    colours: [String; INKS.len()],
    surface: String,
    on_fill: String,
    edge: String,
    /// Without one, the nodes stand evenly around a ring that fills the canvas.
    pub(super) layout: Option<Rc<Layout>>,
    pub(super) traffic: Traffic,
    pub(super) sprites: Vec<Sprite>,
    /// The dots of traffic in the next frame.
    pub(super) dots: Vec<Dot>,
    is_blank: bool,
}

impl MessagePainter {
    /// Returns none if the browser has no 2D canvas.
    pub fn new(canvas: HtmlCanvasElement) -> Option<Self> {
        let context = canvas.get_context("2d").ok()??.dyn_into().ok()?;
        let (size, colours, surface, on_fill, edge, layout, traffic, sprites) = Default::default();
        let (dots, is_blank) = (Vec::new(), true);
        let mut painter = Self {
            canvas,
            context,
            size,
            colours,
            surface,
            on_fill,
            edge,
            layout,
            traffic,
            sprites,
            dots,
            is_blank,
        };
        painter.set_theme();
        painter.resize();
        Some(painter)
    }

    /// Fits the canvas to its element after that has changed its size. This clears the canvas.
    pub fn resize(&mut self) {
        let (canvas, of_device) = (&self.canvas, platform::window().device_pixel_ratio());
        let ratio = (of_device * platform::scale_of(canvas)).clamp(1.0, 3.0);
        let sides = [canvas.client_width(), canvas.client_height()];
        self.size = sides.map(|side| (f64::from(side) * ratio).round().max(1.0));
        canvas.set_width(self.size[0] as u32);
        canvas.set_height(self.size[1] as u32);
        // Not in each frame: setting the font makes the browser compute the page's styles.
        self.context.set_font(&format!("700 {}px {}", tenths(LABEL_FONT), self.variable("font")));
        self.context.set_text_align("center");
        self.context.set_line_cap("round");
        self.context.set_line_join("round");
    }

    /// Reads the colours from the style sheet, and the setting for reduced motion.
    pub fn set_theme(&mut self) {
        self.colours = INKS.map(|ink| self.variable(&ink.variables()[0]));
        [self.surface, self.on_fill, self.edge] =
            ["surface", "on-fill", "edge"].map(|name| self.variable(name));
        self.traffic.has_stations = platform::wants_less_motion();
    }

    /// The value of a variable of the style sheet at the canvas, which can be in another page's shadow tree.
    fn variable(&self, name: &str) -> String {
        let style = platform::window().get_computed_style(&self.canvas).ok().flatten();
        style.and_then(|it| it.get_property_value(&format!("--{name}")).ok()).unwrap_or_default()
    }

    /// Paints all messages for the current time.
    pub fn paint(&mut self, messages: &mut dyn Iterator<Item = Motion>, look: &Look) {
        let layout =
            self.layout.clone().unwrap_or_else(|| Rc::new(Layout::bare(look.seats, [0; 2])));
        self.sprites = self.traffic.sprites(messages, look, &layout);
        let is_blank = self.sprites.is_empty() && self.dots.is_empty();
        if std::mem::replace(&mut self.is_blank, is_blank) && is_blank {
            return;
        }
        let ([width, height], scale) = (self.size, layout.scale_in(self.size));
        let origin = Point::new(width / 2.0, height / 2.0).plus(CENTRE, -scale);
        // The call cannot fail for finite numbers.
        let _ = self.context.set_transform(scale, 0.0, 0.0, scale, origin.x, origin.y);
        self.context.clear_rect(
            -origin.x / scale,
            -origin.y / scale,
            width / scale,
            height / scale,
        );
        self.paint_dots();
        self.paint_ways();
        // Those of the request in focus come last, on top of the others.
        let mut groups = vec![Vec::new(); 2 * self.colours.len()];
        for it in self.sprites.iter().filter(|it| it.label.is_none()) {
            groups[usize::from(it.is_strong) * self.colours.len() + index_of(it.ink)].push(it);
        }
        groups.iter().for_each(|group| self.paint_group(group));
        self.context.set_global_alpha(1.0);
        self.sprites.iter().for_each(|sprite| self.paint_label(sprite));
    }

    /// The painted message nearest to a point, if one is within reach.
    pub fn message_at(&self, point: Point) -> Option<MessageId> {
        let distance = |it: &Sprite| it.rect.nearest(point);
        let is_near = |it: &&Sprite| !it.is_lost && distance(it) < REACH - it.rect.size[1] / 2.0;
        let near = self.sprites.iter().filter(is_near);
        near.min_by(|a, b| distance(a).total_cmp(&distance(b))).map(|sprite| sprite.message)
    }

    /// The point where a message was painted.
    pub fn place_of(&self, message: MessageId) -> Option<Point> {
        self.sprites.iter().find(|it| it.message == message).map(|it| it.rect.centre)
    }

    /// The message after this one, or the first. Messages of the request in focus come first.
    pub fn message_after(&self, message: Option<MessageId>) -> Option<MessageId> {
        let mut sprites: Vec<_> = self.sprites.iter().filter(|sprite| !sprite.is_lost).collect();
        let order = |sprite: &Sprite| (!sprite.is_strong, sprite.message);
        sprites.sort_by_key(|it| order(it));
        let before = sprites.iter().position(|sprite| Some(sprite.message) == message);
        let next = before.map_or(0, |before| (before + 1) % sprites.len());
        sprites.get(next).map(|sprite| sprite.message)
    }

    /// First attempts are dashes, and retries are hollow, like their blocks in a queue.
    fn paint_dots(&self) {
        let colour = &self.colours[index_of(Ink::Strong)];
        self.context.set_global_alpha(0.8);
        self.context.begin_path();
        for it in self.dots.iter().filter(|it| !it.is_retry) {
            self.line(it.at.plus(it.along, -DOT), it.at.plus(it.along, DOT));
        }
        self.stroke(colour, DOT);
        self.context.begin_path();
        for it in self.dots.iter().filter(|it| it.is_retry) {
            trace(&self.context, Shape::Circle, it.at, DOT);
        }
        self.context.set_fill_style_str(&self.surface);
        self.context.fill();
        self.stroke(colour, 1.2);
        self.context.set_global_alpha(1.0);
    }

    /// As in `ring::draw::messages`. The selected message gets a frame.
    fn paint_ways(&self) {
        let (context, followed) = (&self.context, self.sprites.iter().filter(|it| it.has_trail()));
        context.begin_path();
        for it in followed.clone() {
            self.curve(it.path);
            self.line(it.path.at(it.share), it.rect.centre);
        }
        self.set_dash(Dash::Dotted);
        self.stroke(&self.edge, 1.3);
        self.set_dash(Dash::Solid);
        context.set_global_alpha(TRAIL_OPACITY);
        for it in followed {
            let [left, FlightPath { start, control, end }] = it.trail();
            context.begin_path();
            self.curve(left);
            context.line_to(end.x, end.y);
            context.quadratic_curve_to(control.x, control.y, start.x, start.y);
            context.set_fill_style_str(&self.colours[index_of(it.ink)]);
            context.fill();
        }
        context.set_global_alpha(1.0);
        if let Some(selected) = self.sprites.iter().find(|it| it.is_selected) {
            self.trace_label(selected);
            self.stroke(&self.colours[index_of(Ink::Accent)], PILL + 10.0);
            self.stroke(&self.surface, PILL + 5.0);
        }
    }

    /// As `ring::draw::label`.
    fn paint_label(&self, sprite: &Sprite) {
        let Some(label) = &sprite.label else { return };
        let (text, colour) = (sprite.text_centre(), &self.colours[index_of(sprite.ink)]);
        let [back, front] = if sprite.cross().is_some() {
            [&self.surface, colour]
        } else {
            [colour, &self.on_fill]
        };
        self.trace_label(sprite);
        self.stroke(back, PILL);
        if let Some(at) = sprite.cross() {
            self.context.begin_path();
            trace(&self.context, sprite.shape, at, CROSS);
            self.stroke(front, 3.0);
        }
        self.context.set_fill_style_str(front);
        // The call cannot fail for finite numbers.
        let _ = self.context.fill_text(label, text.x, text.y + 0.35 * LABEL_FONT);
    }

    /// Begins a line whose round ends make the outline of a label.
    fn trace_label(&self, Sprite { rect, .. }: &Sprite) {
        let half = Point::new((rect.size[0] - PILL).max(0.1) / 2.0, 0.0);
        self.context.begin_path();
        self.line(rect.centre.minus(half), rect.centre.plus(half, 1.0));
    }

    fn paint_group(&self, group: &[&Sprite]) {
        let (Some(first), context) = (group.first(), &self.context) else { return };
        let (colour, size) = (&self.colours[index_of(first.ink)], first.size(self.sprites.len()));
        let alpha = if first.is_strong { 1.0 } else { 0.5 };
        if !first.is_strong && self.sprites.len() > SWARM && first.shape != Shape::Cross {
            context.set_global_alpha(alpha);
            context.set_fill_style_str(colour);
            for at in group.iter().map(|sprite| sprite.rect.centre) {
                context.fill_rect(at.x - size * 0.6, at.y - size * 0.6, size * 1.2, size * 1.2);
            }
            return;
        }
        context.set_global_alpha(0.25);
        context.begin_path();
        group.iter().for_each(|sprite| self.line(sprite.tail(), sprite.rect.centre));
        self.stroke(colour, size * 0.4);
        context.set_global_alpha(alpha);
        for (is_hollow, fill) in [(false, colour), (true, &self.surface)] {
            context.begin_path();
            for sprite in group.iter().filter(|it| it.is_hollow() == is_hollow) {
                trace(context, sprite.shape, sprite.rect.centre, size);
            }
            context.set_fill_style_str(fill);
            context.fill();
        }
        self.stroke(colour, size * 0.4);
    }

    fn line(&self, from: Point, to: Point) {
        self.context.move_to(from.x, from.y);
        self.context.line_to(to.x, to.y);
    }

    fn curve(&self, FlightPath { start, control, end }: FlightPath) {
        self.context.move_to(start.x, start.y);
        self.context.quadratic_curve_to(control.x, control.y, end.x, end.y);
    }

    fn set_dash(&self, dash: Dash) {
        let lengths = js_sys::Array::from_iter(dash.lengths().iter().copied().map(JsValue::from));
        // The call cannot fail for a list of numbers.
        let _ = self.context.set_line_dash(&lengths);
    }

    fn stroke(&self, colour: &str, width: f64) {
        self.context.set_stroke_style_str(colour);
        self.context.set_line_width(width);
        self.context.stroke();
    }
}

/// The place of a colour among those of the painter.
fn index_of(ink: Ink) -> usize {
    INKS.iter().position(|it| *it == ink).unwrap_or(0)
}

/// Adds the shape's outline to the current path.
fn trace(context: &CanvasRenderingContext2d, shape: Shape, at: Point, size: f64) {
    for (number, corners) in shape.corners().into_iter().enumerate() {
        for (number, (dx, dy)) in corners.iter().enumerate() {
            let (x, y) = (at.x + dx * size, at.y + dy * size);
            if number == 0 { context.move_to(x, y) } else { context.line_to(x, y) }
        }
        if number == 0 && !corners.is_empty() {
            context.close_path();
        }
    }
    if let Some(radius) = shape.radius() {
        context.move_to(at.x + radius * size, at.y);
        // Only a negative radius is an error.
        let _ = context.arc(at.x, at.y, radius * size, 0.0, TAU);
    }
}
