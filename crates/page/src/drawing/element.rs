//! An SVG element as data. The page turns it into a node of its document, and a file has its text.

use std::fmt::Write;

use super::geometry::Point;
use super::strokes::Dash;
use ringscope_engine::base::tenths;

/// Returns the value for a variable of the style sheet, such as `good` for `--good`.
pub type Colours<'a> = &'a dyn Fn(&str) -> String;

#[derive(Clone, Debug, PartialEq)]
pub struct Element {
    pub tag: &'static str,
    pub attributes: Vec<(&'static str, String)>,
    pub text: Option<String>,
    pub children: Vec<Element>,
}

impl Element {
    pub fn new(tag: &'static str) -> Self {
        Self { tag, attributes: Vec::new(), text: None, children: Vec::new() }
    }

    pub fn group(class: &str) -> Self {
        Self::new("g").class(class)
    }

    /// A path that is filled with a colour.
    pub fn area(data: &str, colour: &str) -> Self {
        Self::new("path").set("d", data).fill(colour)
    }

    /// A path that is only stroked.
    pub fn line(data: &str, colour: &str, width: f64) -> Self {
        Self::new("path").set("d", data).set("fill", "none").stroke(colour, width)
    }

    pub fn rect([from, to]: [Point; 2], corner: f64) -> Self {
        let size = to.minus(from);
        let rect = Self::new("rect").length("x", from.x).length("y", from.y).length("rx", corner);
        rect.length("width", size.x.max(0.0)).length("height", size.y.max(0.0))
    }

    pub fn circle(at: Point, radius: f64) -> Self {
        Self::new("circle").length("cx", at.x).length("cy", at.y).length("r", radius)
    }

    pub fn with_text(self, text: &str) -> Self {
        Self { text: Some(text.to_owned()), ..self }
    }

    pub fn child(mut self, child: Self) -> Self {
        self.children.push(child);
        self
    }

    /// Adds a tooltip.
    pub fn title(self, words: &str) -> Self {
        self.child(Self::new("title").with_text(words))
    }

    pub fn set(mut self, name: &'static str, value: &str) -> Self {
        self.attributes.push((name, value.to_owned()));
        self
    }

    pub fn length(mut self, name: &'static str, value: f64) -> Self {
        self.attributes.push((name, tenths(value)));
        self
    }

    pub fn class(self, class: &str) -> Self {
        self.set("class", class)
    }

    /// `colour` names a variable of the style sheet, here and in the other methods.
    pub fn fill(self, colour: &str) -> Self {
        self.paint("fill", colour)
    }

    pub fn stroke(self, colour: &str, width: f64) -> Self {
        self.paint("stroke", colour).length("stroke-width", width)
    }

    fn paint(mut self, name: &'static str, colour: &str) -> Self {
        self.attributes.push((name, ["var(--", colour, ")"].concat()));
        self
    }

    pub fn dashed(self, is_dashed: bool) -> Self {
        if is_dashed { self.set("stroke-dasharray", "4 3") } else { self }
    }

    pub fn dash(self, dash: Dash) -> Self {
        match *dash.lengths() {
            [on, off] => self.set("stroke-dasharray", &[on, off].map(tenths).join(" ")),
            _ => self,
        }
    }

    /// Gives a line round ends and corners.
    pub fn rounded(self) -> Self {
        self.set("stroke-linecap", "round").set("stroke-linejoin", "round")
    }

    /// Lets a text hide the lines behind it.
    pub fn halo(self) -> Self {
        self.stroke("surface", 4.0).set("paint-order", "stroke").set("stroke-linejoin", "round")
    }

    /// Appends the element as XML, with the values of its variables.
    pub fn write(&self, xml: &mut String, colours: Colours) {
        // Writing to a string cannot fail.
        let _ = write!(xml, "<{}", self.tag);
        for (name, value) in &self.attributes {
            let _ = write!(xml, " {name}=\"");
            match value.strip_prefix("var(--").and_then(|it| it.strip_suffix(')')) {
                Some(variable) => push_escaped(xml, colours(variable).trim()),
                None => push_escaped(xml, value),
            }
            xml.push('"');
        }
        xml.push('>');
        push_escaped(xml, self.text.as_deref().unwrap_or_default());
        self.children.iter().for_each(|child| child.write(xml, colours));
        let _ = writeln!(xml, "</{}>", self.tag);
    }
}

fn push_escaped(xml: &mut String, text: &str) {
    // XML cannot contain most of these.
    let text = text.replace(|it| matches!(it, ..' ' | '\u{fffe}' | '\u{ffff}'), " ");
    xml.push_str(&quick_xml::escape::escape(text));
}
