//! Paints the kit's strokes, cards and texts on a canvas. While the trace scrolls, all of them move in
//! each frame, which takes twice as long with SVG elements.

use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use crate::base::tenths;
use crate::ui::platform;
use ringscope_page::drawing::picture::{FONT, Ink, Shape};
use ringscope_page::drawing::strokes::{Dash, Fill};

pub struct Canvas {
    element: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    /// The values of [`Ink::variables`], for the inks that were used so far.
    colours: Vec<(Ink, [String; 3])>,
}

impl Canvas {
    /// Returns none if the browser has no 2D canvas.
    pub fn new(element: HtmlCanvasElement) -> Option<Self> {
        let context = element.get_context("2d").ok()??.dyn_into().ok()?;
        Some(Self { element, context, colours: Vec::new() })
    }

    /// Sets the size in CSS pixels, and forgets the colours of the theme.
    pub fn resize(&mut self, width: f64, height: f64) {
        let Self { element, context, colours } = self;
        let ratio = platform::window().device_pixel_ratio() * platform::scale_of(element);
        let ratio = ratio.clamp(1.0, 3.0);
        element.set_width((width * ratio) as u32);
        element.set_height((height * ratio) as u32);
        let size = format!("width:{}px;height:{}px", tenths(width), tenths(height));
        // These calls cannot fail for finite numbers, here and below.
        let _ = (element.set_attribute("style", &size), context.scale(ratio, ratio));
        context.set_line_cap("round");
        context.set_line_join("round");
        colours.clear();
    }

    fn colours(&mut self, ink: Ink) -> [String; 3] {
        if let Some((_, known)) = self.colours.iter().find(|(other, _)| *other == ink) {
            return known.clone();
        }
        let style = platform::window().get_computed_style(&self.element).ok().flatten();
        let read = |name: String| style.as_ref()?.get_property_value(&format!("--{name}")).ok();
        let values = ink.variables().map(|name| read(name).unwrap_or_default());
        self.colours.push((ink, values.clone()));
        values
    }

    fn begin(&self, [fill, stroke]: [&str; 2], width: f64, dash: Dash, opacity: f64) {
        self.context.begin_path();
        self.context.set_fill_style_str(fill);
        self.context.set_stroke_style_str(stroke);
        self.context.set_line_width(width);
        self.context.set_global_alpha(opacity);
        let lengths: Array = dash.lengths().iter().copied().map(JsValue::from).collect();
        let _ = self.context.set_line_dash(&lengths);
    }

    /// Replaces the contents of the canvas.
    pub fn paint(&mut self, shapes: &[Shape]) {
        let (context, [.., surface]) = (self.context.clone(), self.colours(Ink::Strong));
        let fonts = [400, 600].map(|it| format!("{it} {}px system-ui, sans-serif", FONT as u8));
        context.clear_rect(0.0, 0.0, self.element.width().into(), self.element.height().into());
        for shape in shapes {
            match *shape {
                Shape::Strokes { ref lines, pen } => {
                    let [colour, ..] = self.colours(pen.ink);
                    let fill = if pen.fill == Fill::Ink { &colour } else { &surface };
                    self.begin([fill, &colour], pen.width, pen.dash, pen.opacity);
                    for (first, others) in lines.iter().filter_map(|line| line.split_first()) {
                        context.move_to(first.x, first.y);
                        others.iter().for_each(|it| context.line_to(it.x, it.y));
                    }
                    if pen.fill != Fill::None {
                        context.fill();
                    }
                    if pen.width > 0.0 {
                        context.stroke();
                    }
                }
                Shape::Card { area: [from, to], ink, .. } => {
                    let ([_, outline, tint], size) = (self.colours(ink), to.minus(from));
                    self.begin([&tint, &outline], 1.0, Dash::Solid, 1.0);
                    let _ = context.round_rect_with_f64(from.x, from.y, size.x, size.y, 5.0);
                    context.fill();
                    context.stroke();
                }
                Shape::Text { at, ref text, ink, anchor, has_halo } => {
                    let ([colour, ..], y) = (self.colours(ink), at.y + 0.35 * FONT);
                    self.begin([&colour, &surface], 4.0, Dash::Solid, 1.0);
                    context.set_font(&fonts[usize::from(ink != Ink::Plain)]);
                    context.set_text_align(["left", "center", "right"][anchor as usize]);
                    if has_halo {
                        let _ = context.stroke_text(text, at.x, y);
                    }
                    let _ = context.fill_text(text, at.x, y);
                }
                // The trace has no other shapes.
                _ => {}
            }
        }
    }
}
