//! Writes JSON text with members in a given order, and indents it for reading.

/// An object that is written member by member.
#[derive(Clone)]
pub struct Object(String);

impl Object {
    pub fn new() -> Self {
        Self("{".to_owned())
    }

    /// Adds a member whose value is JSON text.
    pub fn member(&mut self, name: &str, json: &str) -> &mut Self {
        if self.0.len() > 1 {
            self.0.push(',');
        }
        self.0 += &text(name);
        self.0.push(':');
        self.0 += json;
        self
    }

    pub fn text(&mut self, name: &str, value: &str) -> &mut Self {
        self.member(name, &text(value))
    }

    /// Adds a text member, unless the value is empty.
    pub fn some_text(&mut self, name: &str, value: &str) -> &mut Self {
        if value.is_empty() { self } else { self.text(name, value) }
    }

    /// Adds a member that is `true`; omits it if the value is false.
    pub fn flag(&mut self, name: &str, value: bool) -> &mut Self {
        if value { self.member(name, "true") } else { self }
    }

    pub fn end(&self) -> String {
        self.0.clone() + "}"
    }
}

/// Returns a string as JSON, in quotes.
pub fn text(value: &str) -> String {
    serde_json::to_string(value).expect("a string can be written")
}

/// Returns a JSON list of elements that are JSON text.
pub fn list(elements: impl Iterator<Item = String>) -> String {
    format!("[{}]", elements.collect::<Vec<_>>().join(","))
}

/// Removes whitespace outside strings. The text need not be valid JSON.
pub fn on_one_line(json: &str) -> String {
    let mut line = String::with_capacity(json.len());
    each_part(json, |c, is_inside, _| {
        if is_inside || !c.is_ascii_whitespace() {
            line.push(c);
        }
    });
    line
}

/// Adds a space after each colon and comma of compact JSON, so that long lines wrap there.
pub fn spaced(json: &str) -> String {
    let mut text = String::new();
    each_part(json, |c, is_inside, _| {
        text.push(c);
        if !is_inside && matches!(c, ':' | ',') {
            text.push(' ');
        }
    });
    text
}

/// Breaks JSON into lines, indented by depth. Short objects and lists stay on one line.
pub fn pretty(json: &str) -> String {
    let json = on_one_line(json);
    let mut lines = String::with_capacity(json.len() * 2);
    let mut depth = 0usize;
    // Text before this offset stays on the current line.
    let mut same_line_end = 0;
    each_part(&json, |c, is_inside, at| {
        if is_inside {
            lines.push(c);
            return;
        }
        let is_on_same_line = at < same_line_end;
        match c {
            '{' | '[' if !is_on_same_line => {
                depth += 1;
                lines.push(c);
                match end_of(&json[at..]).filter(|length| *length <= SHORT) {
                    Some(length) if depth > 1 => same_line_end = at + length,
                    _ => break_line(&mut lines, depth),
                }
            }
            '}' | ']' if at + 1 == same_line_end => {
                depth = depth.saturating_sub(1);
                lines.push(c);
            }
            '}' | ']' if !is_on_same_line => {
                depth = depth.saturating_sub(1);
                break_line(&mut lines, depth);
                lines.push(c);
            }
            ',' => {
                lines.push(c);
                if is_on_same_line { lines.push(' ') } else { break_line(&mut lines, depth) }
            }
            ':' => lines.push_str(": "),
            c => lines.push(c),
        }
    });
    lines
}

/// Objects and lists up to this length in bytes stay on one line.
const SHORT: usize = 44;

fn break_line(lines: &mut String, depth: usize) {
    lines.push('\n');
    (0..depth).for_each(|_| lines.push_str("  "));
}

/// Returns the length of the object or list that begins here; `None` if it does not end.
fn end_of(json: &str) -> Option<usize> {
    let (mut depth, mut length) = (0i32, None);
    each_part(json, |c, is_inside, at| {
        if !is_inside && length.is_none() {
            depth += i32::from(matches!(c, '{' | '['));
            depth -= i32::from(matches!(c, '}' | ']'));
            length = (depth == 0).then_some(at + 1);
        }
    });
    length
}

/// Calls `each` with every character, whether it is inside a string (quotes included), and its
/// offset.
fn each_part(json: &str, mut each: impl FnMut(char, bool, usize)) {
    let (mut is_inside, mut is_escaped) = (false, false);
    for (at, c) in json.char_indices() {
        let was_inside = is_inside;
        is_inside ^= c == '"' && !is_escaped;
        is_escaped = was_inside && c == '\\' && !is_escaped;
        each(c, was_inside || is_inside, at);
    }
}
