//! The view Item of whole runs.

use super::*;
use crate::drawing::picture::Shape;
use crate::ring::rows;
use crate::ring::tests::{STALE_READ, played};

const SIZE: [f64; 2] = [340.0, 480.0];

fn picture(session: &PageSession) -> Picture {
    draw(session, &Frame { scene: &Scene::of(session), size: SIZE, instant: None })
}

fn pills(picture: &Picture) -> Vec<(&str, Ink)> {
    let pills = picture.shapes.iter().filter_map(|shape| match shape {
        Shape::Pill { text, ink, .. } => Some((text.as_str(), *ink)),
        _ => None,
    });
    pills.collect()
}

/// The colour of each lane's last bar, and whether it is solid.
fn ends_of_lanes(picture: &Picture) -> Vec<(Ink, bool)> {
    let bars = picture.shapes.iter().filter_map(|shape| match shape {
        Shape::Bar { area, ink, is_solid } if area[1].y == SIZE[1] => Some((*ink, *is_solid)),
        _ => None,
    });
    bars.collect()
}

#[test]
fn a_stale_read_comes_from_an_amber_lane() {
    let picture = picture(&played(STALE_READ));
    let [new, old] = [Ink::Good, Ink::Warn];
    assert_eq!(ends_of_lanes(&picture), [(new, false), (new, false), (old, true)]);
    let pills = pills(&picture);
    for pill in [("put 4, W=1", Ink::Plain), ("get, R=1", Ink::Plain), ("stale: 3", Ink::Warn)] {
        assert!(pills.contains(&pill), "{pill:?} is not in {pills:?}");
    }
    let is_lost =
        |shape: &Shape| matches!(shape, Shape::Arrow { end: End::Lost, ink: Ink::Bad, .. });
    assert_eq!(
        picture.shapes.iter().filter(|it| is_lost(it)).count(),
        3,
        "the write that A missed, and the reads of the two nodes that are down"
    );
}

#[test]
fn an_update_is_not_labelled_with_its_result() {
    let session = played(
        r#"cluster
        table Accounts id
        put Accounts ada '{"balance":20}'
        update Accounts ada 'SET balance = 40'"#,
    );
    let picture = picture(&session);
    let requests = pills(&picture).into_iter().filter(|it| it.1 == Ink::Plain).map(|it| it.0);
    assert_eq!(requests.collect::<Vec<_>>(), ["update", "put 20, W=2"]);
    assert!(picture.texts().any(|it| it == "40"), "the replicas show the result");
}

#[test]
fn another_replica_accepts_an_update_before_it_is_written() {
    let session = played("cluster nodes=3\ntable T id\nupdate T k 'SET n = 1'");
    let picture = picture(&session);
    let first = |wanted: &str| {
        let heights = picture.shapes.iter().filter_map(|shape| match shape {
            Shape::Text { at, text, .. } | Shape::Pill { at, text, .. } if text == wanted => {
                Some(at.y)
            }
            _ => None,
        });
        heights.reduce(f64::min).unwrap_or_else(|| panic!("{wanted} is not drawn"))
    };
    assert!(first("accepted") < first("✓ written"));
}

#[test]
fn the_picture_is_the_same_after_travelling_back_and_forth() {
    let mut session = played(STALE_READ);
    let before = picture(&session);
    session.act("undo").unwrap();
    assert_ne!(picture(&session), before);
    session.act("goto end").unwrap();
    assert_eq!(picture(&session), before);
}

#[test]
fn of_many_requests_the_latest_are_shown_inside_the_picture() {
    let puts: String = (0..30).map(|at| format!("put T k '{{\"n\":{at}}}'\n")).collect();
    let picture = picture(&played(&format!("cluster\n{puts}")));
    assert!(pills(&picture).contains(&("put 29, W=2", Ink::Plain)));
    assert_eq!(ends_of_lanes(&picture), [(Ink::Good, true); 3]);
    for shape in &picture.shapes {
        if let Shape::Pill { at, .. } | Shape::Text { at, .. } = shape {
            assert!((0.0..SIZE[1]).contains(&at.y), "{shape:?}");
        }
    }
}

#[test]
fn a_copy_that_outlives_its_tombstones_is_amber_on_the_ring_too() {
    let session = played(
        "cluster nodes=3 vnodes=1 gossip=off handoff=off collection=grace grace=10s
        put Users eve '{}'
        crash C
        delete Users eve via=A
        run 30s",
    );
    let scene = Scene::of(&session);
    let (item, focus) = (scene.item.as_ref().unwrap(), scene.focus.as_ref().unwrap());
    let cards = focus.replicas.iter().flat_map(|it| rows::card(item, it));
    assert_eq!(cards.map(|row| row.tone).collect::<Vec<_>>(), [Tone::Warn]);
    assert_eq!(ends_of_lanes(&picture(&session)), [(Ink::Warn, false)]);
}

#[test]
fn each_lane_ends_in_the_colour_of_the_ring_at_each_step_of_a_write() {
    let mut session = played(
        r#"cluster
        put T k '{"n":1}'"#,
    );
    session.act(r#"put T k '{"n":2}' w=3"#).unwrap();
    let mut with_old_copies = 0;
    while session.story().unwrap().answer.is_none() {
        let scene = Scene::of(&session);
        let (item, focus) = (scene.item.as_ref().unwrap(), scene.focus.as_ref().unwrap());
        let stamps = focus.replicas.iter().map(|it| it.held.as_ref().unwrap().newest().stamp);
        let ring: Vec<_> = stamps.map(|stamp| (item.tone(stamp).into(), true)).collect();
        assert_eq!(ends_of_lanes(&picture(&session)), ring);
        with_old_copies += usize::from(ring.contains(&(Ink::Warn, true)));
        session.step();
    }
    assert!(with_old_copies > 0);
}

#[test]
fn each_client_and_a_node_with_a_hint_have_a_lane() {
    let mut session = played("cluster quorum=sloppy\nput T k '{}'");
    let down = Scene::of(&session).focus.unwrap().replicas[2].node;
    for line in [&format!("crash {down}"), "client2: delete T k", "run"] {
        session.act_and_wait(line).unwrap();
    }
    let picture = picture(&session);
    let x = |wanted: &str| {
        let found = picture.shapes.iter().find_map(|shape| match shape {
            Shape::Text { at, text, .. } | Shape::Pill { at, text, .. } if text == wanted => {
                Some(at.x)
            }
            _ => None,
        });
        found.unwrap_or_else(|| panic!("{wanted} is not drawn"))
    };
    assert!(x("client") < x("client2") && x("client2") == x("delete"));
    assert!(x(&format!("hint for {down}")) > x("client2"));
    assert_eq!(ends_of_lanes(&picture).last(), Some(&(Ink::Accent, true)));
}
