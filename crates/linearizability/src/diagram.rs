//! A picture of operations in time, as text or as SVG.
//!
//! ```text
//! write 2  ├────────…
//! read 2      ├──┤
//! read 1            ├──┤
//! ```

/// An operation in the picture.
pub struct Row {
    /// The texts to the left of its line.
    pub columns: Vec<String>,
    pub began: u64,
    /// None if the result is unknown.
    pub ended: Option<u64>,
}

/// Characters between two points in time.
const STEP: usize = 3;

/// Returns where each operation begins and ends, in steps from the left. Only the order of the times
/// is to scale. An operation with an unknown result ends after all others.
fn spans(rows: &[Row]) -> Vec<(usize, usize)> {
    let mut points: Vec<u64> =
        rows.iter().flat_map(|row| [Some(row.began), row.ended]).flatten().collect();
    points.sort();
    points.dedup();
    let place = |time: u64| points.partition_point(|point| *point < time);
    rows.iter().map(|row| (place(row.began), row.ended.map_or(points.len(), place))).collect()
}

/// Draws operations, one per line.
pub fn diagram(rows: &[Row]) -> String {
    let columns = rows.iter().map(|row| row.columns.len()).max().unwrap_or(0);
    let width = |column: usize| {
        let texts = rows.iter().filter_map(|row| row.columns.get(column));
        texts.map(|text| text.chars().count()).max().unwrap_or(0)
    };
    let widths: Vec<usize> = (0..columns).map(width).collect();
    let mut text = String::new();
    for (row, (from, to)) in rows.iter().zip(spans(rows)) {
        for (column, width) in row.columns.iter().zip(&widths) {
            text += &format!("{column:width$}  ");
        }
        let (from, to) = (from * STEP, to * STEP);
        let line = "─".repeat((to - from).saturating_sub(1));
        let end = if row.ended.is_some() { '┤' } else { '…' };
        text += &format!("{}├{line}{end}\n", " ".repeat(from));
    }
    text
}

/// Sizes in the SVG, in pixels: a line, a step in time, and a character of its monospace font.
const LINE_PX: usize = 28;
const STEP_PX: usize = 36;
const CHARACTER_PX: usize = 9;

/// Draws operations as bars, with lines of text below them. The bar of an operation with an unknown
/// result is dashed.
pub fn svg(rows: &[Row], caption: &[String]) -> String {
    let labels: Vec<String> = rows.iter().map(|row| row.columns.join(" · ")).collect();
    let width_of = |texts: &[String]| {
        CHARACTER_PX * texts.iter().map(|text| text.chars().count()).max().unwrap_or(0)
    };
    let (spans, left) = (spans(rows), width_of(&labels) + 2 * LINE_PX);
    let right = left + STEP_PX * spans.iter().map(|(_, to)| *to).max().unwrap_or(0);
    let width = right.max(LINE_PX + width_of(caption)) + LINE_PX;
    let height = LINE_PX * (rows.len() + caption.len() + 1);
    let mut svg = format!(
        "<svg xmlns='http://www.w3.org/2000/svg' width='{width}' height='{height}' \
         font-family='monospace' font-size='14'>\n<rect width='100%' height='100%' fill='white'/>\n"
    );
    for (line, text) in labels.iter().chain(caption).enumerate() {
        let y = LINE_PX * (line + 1);
        svg += &format!("<text x='{LINE_PX}' y='{}'>{}</text>\n", y + 5, escaped(text));
    }
    for (line, (row, (from, to))) in rows.iter().zip(spans).enumerate() {
        let (x, y) = (left + STEP_PX * from, LINE_PX * (line + 1) - 8);
        let length = (STEP_PX * (to - from)).max(2);
        let look =
            if row.ended.is_some() { "fill='#c7d2fe'" } else { "fill='none' stroke-dasharray='4'" };
        svg += &format!(
            "<rect x='{x}' y='{y}' width='{length}' height='16' rx='4' stroke='#4338ca' {look}/>\n"
        );
    }
    svg + "</svg>\n"
}

/// Escapes a text for XML, which has no way to write most control characters.
fn escaped(text: &str) -> String {
    quick_xml::escape::partial_escape(text.replace(char::is_control, "\u{FFFD}")).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operations_are_drawn_in_the_order_of_their_times() {
        let row = |name: &str, began, ended| Row { columns: vec![name.to_owned()], began, ended };
        let rows =
            [row("write 2", 5, None), row("read 2", 70, Some(80)), row("read 1", 81, Some(900))];
        let drawn = "write 2  ├──────────────…\n\
                     read 2      ├──┤\n\
                     read 1            ├──┤\n";
        assert_eq!(diagram(&rows), drawn);
    }

    #[test]
    fn values_stay_text_in_svg() {
        let rows = [Row { columns: vec!["read <b>&\0".to_owned()], began: 1, ended: None }];
        let svg = svg(&rows, &["key </svg>".to_owned()]);
        assert!(svg.contains(">read &lt;b&gt;&amp;\u{FFFD}</text>"), "{svg}");
        assert!(
            svg.contains(">key &lt;/svg&gt;</text>") && svg.contains("stroke-dasharray"),
            "{svg}"
        );
    }
}
