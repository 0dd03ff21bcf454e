use super::*;
use crate::drawing::svg;
use crate::session::PageSession;
use crate::views::trace::filter::Filter;
use ringscope_engine::sim::{ClusterConfig, World};

/// Runs some commands, and draws the whole trace in one window.
fn drawn(lines: &[&str], looks: &Looks) -> Picture {
    let mut session = PageSession::new(World::new(ClusterConfig::default()).unwrap());
    lines.iter().for_each(|line| drop(session.act(line).unwrap()));
    let events = session.events();
    let mut layout = Layout::new(Filter::default(), 0.15);
    layout.take_in(&events);
    let lanes = Lanes::fit(layout.clients(), 5, 700.0);
    let window = Window {
        layout: &layout,
        events: &events,
        lanes: &lanes,
        looks,
        left: 0.0,
        top: 0.0,
        width: 700.0,
        height: layout.height() + 50.0,
        now_us: session.cursor_us(),
    };
    with_heads(draw(&window).0, &lanes, 0.0, 700.0)
}

const PUT: [&str; 3] = ["table Airports iata", "put Airports SEA '{}'", "run 3ms"];

#[test]
fn a_write_has_all_its_labels() {
    let picture = drawn(&PUT, &Looks::default());
    let texts = Vec::from_iter(picture.texts());
    for wanted in ["put SEA", "W=2 ✓", "write", "ack"] {
        assert!(texts.contains(&wanted), "{wanted} is not among {texts:?}");
    }
    let votes = texts.iter().filter(|text| text.starts_with('✓') && !text.contains('s'));
    assert_eq!(votes.count(), 3, "{texts:?}");
}

#[test]
fn events_of_other_requests_are_faint() {
    let mut lines = PUT.to_vec();
    lines.extend(["get Airports SEA", "run 3ms"]);
    let looks = Looks { request: Some(RequestId(1)), ..Looks::default() };
    let lines_of = |shape: &Shape| match shape {
        Shape::Strokes { lines, pen } if pen.opacity == FAINT => lines.len(),
        _ => 0,
    };
    let faint = |picture: &Picture| picture.shapes.iter().map(lines_of).sum::<usize>();
    assert_eq!(faint(&drawn(&lines, &Looks::default())), 0);
    let picture = drawn(&lines, &looks);
    assert!(faint(&picture) >= 12, "six messages or more, each with a shaft and a head");
    let quorums = picture.shapes.iter().filter_map(|shape| match shape {
        Shape::Text { text, ink, .. } if text.ends_with("=2 ✓") => Some(*ink),
        _ => None,
    });
    let inks = Vec::from_iter(quorums);
    assert!(inks.contains(&Ink::Plain) && inks.contains(&Ink::Good), "{inks:?}");
}

#[test]
fn an_exported_picture_is_complete() {
    let mut lines = PUT.to_vec();
    lines.extend(["crash B", "split A", "run 30s", "heal", "put Airports 'A&B' '{}'", "run 3ms"]);
    let picture = drawn(&lines, &Looks::default());
    let svg = svg::stacked(&[picture], 700.0, &|_| "#000".into());
    assert!(svg.starts_with("<svg xmlns="));
    assert!(svg.ends_with("</svg>\n"));
    for wanted in
        [">crash B</text>", ">heal</text>", "s later</text>", "put A&amp;B", "stroke-dasharray"]
    {
        assert!(svg.contains(wanted), "{wanted} is missing");
    }
    assert!(!svg.contains("NaN") && !svg.contains("inf"));
}

#[test]
fn ticks_are_round() {
    for (from, to, round) in
        [(0.0, 50.0, 0), (1_234.0, 1_290.0, 1_240), (1_980.0, 2_010.0, 2_000), (7.0, 7.5, 7)]
    {
        assert_eq!(round_within(from, to), round, "{from} to {to}");
    }
}
