//! Views of whole runs, compared with the world.

mod balancer;
mod data;
mod leaders;
mod protocols;
mod queries;
mod timeline;

use std::collections::BTreeSet;

use super::flaws::{cut, misplaced, picture_of};
use super::{Filling, Fitting, Frame, Kind};
use crate::drawing::picture::{Ink, Picture, Shape};
use crate::drawing::svg;
use crate::ring::scene::Scene;
use crate::session::pace::Speed;
use crate::session::{PageSession, Query, opening};
use crate::sweep::Sweep;

/// The room of a view at 1280 × 720, on a phone, and on a tablet.
const SIZES: [[f64; 2]; 3] = [[320.0, 400.0], [340.0, 160.0], [740.0, 300.0]];

fn mechanisms() -> impl Iterator<Item = Kind> {
    Kind::ALL.into_iter().filter(|it| !matches!(it, Kind::Request | Kind::Item | Kind::Events))
}

fn staged(script: &str) -> PageSession {
    let mut session = opening::session();
    run(&mut session, script);
    session
}

fn run(session: &mut PageSession, script: &str) {
    for line in script.lines().map(str::trim) {
        session.act_and_wait(line).unwrap_or_else(|error| panic!("{line}: {error}"));
    }
}

/// Draws a view in each size, checks that its texts are inside and apart, and returns the first.
fn drawn(kind: Kind, session: &PageSession) -> Picture {
    let [first, ..] = SIZES.map(|size| {
        let picture = picture_of(kind, session, size).unwrap();
        assert_eq!(misplaced(&picture, size[0]), [""; 0], "{kind:?} in {size:?}");
        assert!(picture.facts.rows.iter().all(|row| row.len() <= picture.facts.columns.len()));
        assert!(!format!("{:?}", picture.shapes).contains("NaN"), "{kind:?} in {size:?}");
        picture
    });
    first
}

/// The colours in which a text is drawn.
fn inks(picture: &Picture, wanted: &str) -> Vec<Ink> {
    let found = picture.shapes.iter().filter_map(|shape| match shape {
        Shape::Text { text, ink, .. } | Shape::Pill { text, ink, .. } if text == wanted => {
            Some(*ink)
        }
        _ => None,
    });
    found.collect()
}

#[track_caller]
fn assert_shows(picture: &Picture, wanted: &str) {
    let all = picture.texts().collect::<Vec<_>>().join(" ").replace('\u{a0}', " ");
    assert!(all.contains(wanted), "{wanted:?} is not in {all:?}");
}

/// The other cells of the row of facts that begins with this name.
#[track_caller]
pub(crate) fn facts(picture: &Picture, name: impl ToString) -> &[String] {
    let row = picture.facts.rows.iter().find(|row| row[0] == name.to_string());
    &row.unwrap_or_else(|| panic!("{} is not in {:?}", name.to_string(), picture.facts))[1..]
}

/// Clicks the offer whose title begins so.
#[track_caller]
fn take(session: &mut PageSession, kind: Kind, title: &str) {
    let offers = drawn(kind, session).offers;
    let offer = offers.iter().find(|it| it.title.starts_with(title));
    session.shows_waiting = kind.shows_waiting();
    let taken = offer.unwrap_or_else(|| panic!("{title} is not among {offers:?}")).take(session);
    taken.unwrap_or_else(|error| panic!("{offer:?}: {error}"));
}

/// Plays ten frames a second until nothing moves. Returns the picture of each frame.
fn watch(session: &mut PageSession, kind: Kind) -> Vec<Picture> {
    let mut pictures = vec![drawn(kind, session)];
    while session.is_animating() {
        session.frame(100.0, &mut || true);
        pictures.push(drawn(kind, session));
        assert!(pictures.len() < 900, "{kind:?} never comes to rest");
    }
    pictures
}

#[test]
fn each_view_explains_itself_and_offers_what_fills_it() {
    let clusters = [
        "cluster",
        "cluster data=airports vnodes=8",
        "cluster nodes=1 n=1 r=1 w=1",
        "cluster nodes=30 vnodes=2 n=5 r=3 w=3",
    ];
    for cluster in Sweep::Small.sample(clusters) {
        for kind in mechanisms() {
            let first = drawn(kind, &staged(cluster));
            assert!(first.sentence.ends_with('.') && !first.offers.is_empty(), "{first:?}");
            let mut session = staged(cluster);
            session.pace.speed = Speed::Sixteen;
            take(&mut session, kind, "");
            let last = watch(&mut session, kind).pop().unwrap();
            assert!(!last.is_empty() && last != first, "{kind:?} in {cluster}: {last:?}");
        }
    }
}

#[test]
fn each_view_goes_back_with_the_cursor() {
    for kind in mechanisms() {
        let settings = match kind {
            Kind::Log => "replication=leader",
            Kind::Keys => "positions=100",
            _ => "vnodes=4",
        };
        let mut session = staged(&format!("cluster {settings}\nmark empty"));
        let first = drawn(kind, &session);
        session.pace.speed = Speed::Sixteen;
        take(&mut session, kind, "");
        let last = watch(&mut session, kind).pop().unwrap();
        run(&mut session, "goto mark=empty");
        assert_eq!(drawn(kind, &session), first, "{kind:?}");
        run(&mut session, "goto end");
        assert_eq!(drawn(kind, &session), last, "{kind:?}");
    }
}

#[test]
fn a_small_picture_is_enlarged_only_in_a_wide_room() {
    let session = staged("cluster nodes=3\ntable Flights id\nput Flights 47 '{}'");
    let scale = |size| {
        let frame = Frame { scene: &Scene::of(&session), size, instant: None };
        Filling(super::index::draw, frame).view(&session).1
    };
    assert_eq!([[800.0, 500.0], [340.0, 500.0], [800.0, 70.0]].map(scale), [1.25, 1.0, 1.0]);
}

#[test]
fn the_view_follows_what_happens() {
    let mut session = staged("cluster data=airports vnodes=4 handoff=off");
    for (script, kind) in [
        ("table Empty id\npause B", Kind::Gossip),
        ("resume B\nput Airports SEA '{}' n=2 w=2", Kind::Request),
        ("run 1m", Kind::Merkle),
        ("put Airports NEW '{}' if=absent", Kind::Consensus),
        ("index Airports by-name name", Kind::Index),
        ("pitr Airports on", Kind::History),
        ("add", Kind::Movement),
        (
            "run\ntable Carts id resolve=siblings\nput Carts c '{}'\nput Carts c '{}'\nget Carts c",
            Kind::Versions,
        ),
        ("table Seats id\nreplicate Seats us-east-1 eu-west-1\nput Seats 1 '{}'", Kind::Regions),
        ("workload 1s", Kind::Load),
    ] {
        run(&mut session, script);
        assert_eq!(Fitting(&Scene::of(&session)).view(&session), kind, "{script}");
    }
}

#[test]
fn an_address_names_a_view_or_gets_the_list() {
    assert_eq!(Kind::of_query("?seed=1&view=Merkle"), Some(Ok(Kind::Merkle)));
    assert_eq!(Kind::of_query("?seed=1"), None);
    assert!(Kind::of_query("?view=tree").unwrap().unwrap_err().contains("index, history, merkle"));
}

#[test]
fn a_saved_picture_has_values_as_text() {
    let session = staged(r#"put Airports '<b>' '{"a":"<i>&\u0001"}'"#);
    let file = svg::stacked(&[drawn(Kind::Versions, &session)], 320.0, &|_| "#000".to_owned());
    assert!(
        file.contains("&lt;b&gt;: the last writer wins") && file.contains("a &lt;i&gt;&amp; <"),
        "{file}"
    );
}

/// The golden scenarios have every command and every fault.
#[test]
fn each_view_can_be_drawn_throughout_the_golden_scenarios() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/scenarios");
    let files =
        [folder.to_owned(), format!("{folder}/api")].map(|it| std::fs::read_dir(it).unwrap());
    let mut filled = Vec::new();
    let files: BTreeSet<_> = files.into_iter().flatten().map(|it| it.unwrap().path()).collect();
    for file in Sweep::Large.sample(files.into_iter().filter(|it| it.is_file())) {
        let (script, mut session) = (std::fs::read_to_string(&file).unwrap(), opening::session());
        println!("{}", file.display());
        for (_, line) in crate::session::script::commands(&script) {
            // The page refuses a few commands, such as those for snapshots.
            if session
                .act_and_wait(
                    line.strip_prefix('(').and_then(|it| it.strip_suffix(')')).unwrap_or(line),
                )
                .is_ok()
            {
                drawn(Kind::Item, &session);
                drawn(Kind::Request, &session);
                filled.extend(mechanisms().filter(|kind| !drawn(*kind, &session).is_empty()));
            }
        }
    }
    assert!(!Sweep::Large.is_whole() || mechanisms().all(|kind| filled.contains(&kind)));
}

#[test]
fn no_offer_replaces_the_cluster_of_a_server_or_needs_a_last_read() {
    let session = PageSession::following(staged("cluster n=1 r=1 w=1").world().clone(), 0);
    for command in
        mechanisms().flat_map(|kind| drawn(kind, &session).offers).flat_map(|it| it.commands)
    {
        assert!(!command.starts_with("cluster") && !command.contains("=last"), "{command}");
    }
}
