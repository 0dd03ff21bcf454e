//! Queries and scans on the ring and in the view Index.

use super::*;
use crate::ring::{headline::Headline, rows};
use crate::session::selection::Selection;
use crate::text::counts;
use ringscope_engine::base::NodeId;

const ROCK: &str = r#"query Songs 'genre = "rock" AND released >= 2000' index=by-genre"#;

fn songs(settings: &str) -> PageSession {
    staged(&format!(
        r#"cluster nodes=5 {settings}
        table Songs artist title
        index Songs by-genre genre 'released:N'
        put Songs Adele/a '{{"genre":"pop","released":2011}}'
        put Songs Muse/b '{{"genre":"rock","released":2006}}'
        put Songs Muse/c '{{"genre":"rock","released":2009}}'
        put Songs Queen/d '{{"genre":"rock","released":1975}}'
        run 2s"#
    ))
}

fn asked(session: &PageSession) -> Vec<NodeId> {
    (0..5).map(NodeId).filter(|it| rows::asked(session.story().unwrap(), *it).is_some()).collect()
}

#[test]
fn index_marks_what_was_read_and_compares_it_with_a_scan() {
    let mut session = songs("vnodes=4 n=1 r=1 w=1");
    for (request, marked, sentence) in [
        (ROCK, [0, 2], "This query has read 2 items on 1 node. A scan reads all 4 items."),
        (r#"query Songs 'artist = "Queen"'"#, [1, 0], "Answer: Queen/"),
        ("scan Songs", [4, 0], "The scan has read 4 items"),
        (r#"scan Songs filter='genre = "pop"'"#, [1, 0], "Its filter has kept 1."),
    ] {
        run(&mut session, request);
        assert_eq!(Fitting(&Scene::of(&session)).view(&session), Kind::Index);
        let (picture, mut found) = (drawn(Kind::Index, &session), [0; 2]);
        for shape in &picture.shapes {
            if let Shape::Card { area, ink: Ink::Accent, .. } = shape {
                found[usize::from(area[0].x > 100.0)] += 1;
            }
        }
        assert_eq!(found, marked, "{request}");
        assert_shows(&picture, sentence);
    }
}

#[test]
fn the_status_says_where_a_query_has_read_and_the_ring_marks_that_replica() {
    for settings in ["vnodes=4", "replication=leader"] {
        let mut session = songs(settings);
        run(&mut session, ROCK);
        let status = Headline::of(&session, &Scene::of(&session)).status;
        assert!(status.title.starts_with("Read 2 items from index by-genre in "), "{status:?}");
        let replicas = session.world().owners(&session.story().unwrap().client_request.key);
        let place = format!("The index keeps “rock” on {}.", counts::all(replicas));
        assert!(status.detail.starts_with(&place), "{status:?}");
        let asked = asked(&session);
        assert!(asked.len() < 3 && asked.iter().any(|it| replicas.contains(it)), "{asked:?}");
    }
}

#[test]
fn a_scan_marks_the_nodes_of_all_its_rounds() {
    let mut session = songs("vnodes=4");
    run(&mut session, "scan Songs");
    assert_eq!((asked(&session).len(), session.story().unwrap().counted()), (5, 5));
}

#[test]
fn an_answer_does_not_become_stale_by_a_later_write() {
    let mut session = songs("vnodes=4");
    run(&mut session, ROCK);
    let query = session.story().unwrap().request;
    run(&mut session, r#"put Songs Muse/b '{"genre":"pop","released":2006}'"#);
    session.select(Some(Selection::Request(query)));
    assert_shows(&drawn(Kind::Index, &session), "Answer: Muse/b");
}
