use super::*;
use crate::session::PageSession;
use crate::views::trace::filter::Topic;
use ringscope_engine::base::{Duration, NodeId};
use ringscope_engine::sim::{ClusterConfig, World};

const PER_US: f64 = 0.15;

/// A session with writes, a crash, a partition, long periods without events, and many requests at one
/// instant.
fn session() -> PageSession {
    let mut session = PageSession::new(World::new(ClusterConfig::default()).unwrap());
    let mut lines = vec![
        "table Airports iata",
        "put Airports SEA '{}'",
        "run 5ms",
        "crash B",
        "put Airports DEN '{}' w=3",
        "run 20s",
        "restart B",
        "split A",
        "pause C",
        "get Airports SEA r=3",
        "run 3s",
        "resume C",
        "heal",
    ];
    lines.extend(["put Airports SEA '{}'"; 9]);
    lines.push("run 30s");
    for line in lines {
        session.act(line).unwrap();
    }
    session
}

fn laid_out(events: &Events, filter: &Filter) -> Layout {
    let mut layout = Layout::new(filter.clone(), PER_US);
    assert!(layout.take_in(events));
    layout
}

fn filters() -> Vec<Filter> {
    let mut gossip = Filter::default();
    gossip.toggle(Topic::Gossip);
    let mut faults = Filter::default();
    Topic::ALL.iter().filter(|(topic, ..)| *topic != Topic::Faults).for_each(|(topic, ..)| {
        if faults.has(*topic) {
            faults.toggle(*topic);
        }
    });
    let mut node = Filter::default();
    node.toggle_node(NodeId(2));
    vec![Filter::default(), gossip, faults, node]
}

#[test]
fn expiry_and_index_updates_are_shown_without_hints() {
    let mut session = PageSession::new(World::new(ClusterConfig::default()).unwrap());
    let put = r#"put Jobs a '{"owner":"Ann","gone":1767225601}'"#;
    for line in ["table Jobs id", "index Jobs by-owner owner", "expire Jobs gone", put, "run 5s"] {
        session.act(line).unwrap();
    }
    let topics = |words: &str| {
        let events = session.world().trace().events().iter();
        let said = events.filter(|event| event.to_string().contains(words));
        let mut topics: Vec<_> = said.filter_map(|event| Topic::of(&event.kind, true)).collect();
        topics.dedup();
        topics
    };
    assert_eq!(topics("because the item expired"), [Topic::Expiry]);
    assert_eq!(topics("as an index entry"), [Topic::Indexes]);
    assert_eq!(topics(": index"), [Topic::Indexes]);
}

#[test]
fn time_runs_down_and_labels_do_not_overlap() {
    let session = session();
    let events = session.events();
    for filter in filters() {
        let layout = laid_out(&events, &filter);
        assert!(layout.rows().is_sorted_by(|a, b| (a.at, a.y) <= (b.at, b.y)));
        let mut below = [f64::MIN; 16];
        let (mut labels, mut unwritten) = (0, 0);
        for row in layout.rows() {
            let event = events.get(layout.seq(row)).unwrap();
            assert_eq!(event.at, row.at);
            let Some(column) = labels::column(&event.kind) else {
                assert_eq!(row.slot, NO_LABEL);
                continue;
            };
            if row.slot >= STACK {
                unwritten += 1;
                continue;
            }
            let y = row.y + f64::from(row.slot) * LABEL;
            assert!(y >= below[column.index()], "{event} overprints");
            below[column.index()] = y + LABEL;
            labels += 1;
        }
        assert!(labels > 10 || filter.chooses_nodes());
        // Nine puts at one instant are more than fit into one stack.
        assert_eq!(unwritten > 0, filter.has(Topic::Writes) && !filter.chooses_nodes());
    }
}

#[test]
fn adding_events_in_pieces_gives_the_same_layout() {
    let session = session();
    let all: Vec<_> = session.events().iter().cloned().collect();
    for filter in filters() {
        let at_once = laid_out(&Events::of([all.as_slice()]), &filter);
        let mut in_pieces = Layout::new(filter, PER_US);
        let mut end = 0;
        while end < all.len() {
            end = (end + 1 + end % 7).min(all.len());
            assert!(in_pieces.take_in(&Events::of([&all[..end]])));
        }
        assert_eq!(in_pieces.rows(), at_once.rows());
        assert_eq!((&in_pieces.arrows, &in_pieces.lives), (&at_once.arrows, &at_once.lives));
        assert_eq!(in_pieces.height(), at_once.height());
    }
}

#[test]
fn a_long_period_without_events_is_compressed() {
    let session = session();
    let layout = laid_out(&session.events(), &Filter::default());
    let cuts: Vec<_> =
        layout.rows().windows(2).filter(|pair| layout.is_cut(&pair[0], &pair[1])).collect();
    assert!(cuts.len() > 5);
    for pair in cuts {
        let gap = pair[1].y - pair[0].y;
        assert!(gap > LONGEST - 0.01 && gap < LONGEST + f64::from(STACK) * LABEL, "{gap}");
    }
}

#[test]
fn heights_and_times_convert_into_each_other() {
    let session = session();
    let layout = laid_out(&session.events(), &Filter::default());
    let (first, last) = (layout.rows()[0].at.0, layout.rows().last().unwrap().at.0);
    for step in 0..=500 {
        let us = first as f64 + (last - first) as f64 * f64::from(step) / 500.0;
        let y = layout.height_at(us);
        assert!((layout.time_at(y) - us).abs() < 1.0, "{us} is at {y}");
    }
    assert_eq!(layout.height_at(last as f64 + 1e12), layout.rows().last().unwrap().y + LONGEST);
    assert_eq!(layout.time_at(-5.0), first as f64);
}

#[test]
fn every_message_in_flight_is_found() {
    let session = session();
    let events = session.events();
    let layout = laid_out(&events, &Filter::default());
    let mut seen = 0;
    for row in layout.rows().iter().step_by(5) {
        let (from, to) = (row.at, row.at + Duration(700));
        let found: Vec<_> = layout.arrows.between(from, to).map(|arrow| arrow.message).collect();
        for event in events.iter() {
            if let EventKind::Delivered { message, took, .. } = event.kind
                && layout.rows().binary_search_by_key(&event.seq, |it| layout.seq(it)).is_ok()
                && event.at >= from
                && event.at.0 - took.0 <= to.0
            {
                assert!(found.contains(&message), "{event}");
                seen += 1;
            }
        }
    }
    assert!(seen > 10);
}

#[test]
fn a_changed_past_is_detected() {
    let (mut one, mut other) = (session(), session());
    let mut layout = laid_out(&one.events(), &Filter::default());
    one.act("put Airports AAA '{}'").unwrap();
    one.act("run 1s").unwrap();
    assert!(layout.take_in(&one.events()));
    other.act("get Airports AAA").unwrap();
    other.act("run 2s").unwrap();
    assert!(!layout.take_in(&other.events()));
}

#[test]
fn a_request_filter_shows_only_its_events() {
    let session = session();
    let events = session.events();
    let mut filter = Filter::default();
    filter.toggle_request(RequestId(1));
    let layout = laid_out(&events, &filter);
    let own = events.iter().filter(|event| event.kind.request() == Some(RequestId(1))).count();
    assert_eq!(layout.counts(), (own, events.len()));
    assert!(own > 5);
}
