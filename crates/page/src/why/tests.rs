//! The panel, and the facts that the page shows beside it.

use super::*;
use crate::drawing::picture::{Picture, Shape, Subject};
use crate::ring::headline::Headline;
use crate::ring::scene::Scene;
use crate::ring::suggestions::steps;
use crate::ring::tests::played;
use crate::session::tests::play_out;
use crate::shell::view::View;
use crate::views::Kind;
use crate::views::flaws::picture_of;

/// Gate 14 is on B, C and D.
const GATES: &str = r#"cluster positions=100 tokens='A:0 B:20 C:40 D:60 E:80' r=1 w=1 network=ideal
table Gates 'id:N' hash=mod
put Gates 14 '{"gate":16}'
run 4s"#;
const ISOLATED: &str = r#"split B;put Gates 14 '{"gate":18}' via=B;run 2s;heal;get Gates 14 via=C"#;

fn gates(script: &str) -> PageSession {
    played(&format!("{GATES}\n{}", script.replace(';', "\n")))
}

fn headline(session: &PageSession) -> Headline {
    Headline::of(session, &Scene::of(session))
}

/// Clicks Why? beside the status, and waits for the replays.
fn asked(session: &mut PageSession) -> Why {
    let mut why = Why::default();
    session.perform(Action::AskWhy(headline(session).why.expect("the status offers it")));
    assert!(why.follow(session));
    while why.advance(session).is_some() {}
    why
}

fn item_view(session: &PageSession) -> Picture {
    picture_of(Kind::Item, session, [740.0, 440.0]).unwrap()
}

fn marks(session: &PageSession) -> usize {
    item_view(session).shapes.iter().filter(|it| matches!(it, Shape::Element(_))).count()
}

#[test]
fn a_stale_read_is_explained_in_the_names_of_the_picture() {
    let mut session = gates(ISOLATED);
    let view = asked(&mut session).view(&session);
    assert_eq!(view.question, "Why gate 16?");
    assert_eq!(view.steps[2].facts, "The message to C was lost.");
    assert_eq!([&view.steps[2].blame, &view.steps[2].typed], ["You had isolated B.", "split B"]);
    let rows: Vec<_> =
        view.rows.iter().map(|it| (&*it.title, it.outcome.clone().unwrap())).collect();
    assert_eq!(rows[0], ("B had not been isolated", ("it reads gate 18".to_owned(), Tone::Good)));
    assert_eq!(rows[2].1.1, Tone::Bad);
    let picture = item_view(&session);
    assert!(["isolated", "hint lost"].iter().all(|text| picture.texts().any(|it| it == *text)));
    assert_eq!(marks(&session), view.steps.len());
    assert!(picture.spots.iter().any(|it| matches!(it.subject, Some(Subject::Result(_)))));
}

#[test]
fn a_step_leads_to_its_time_and_closing_leads_back() {
    let mut session = gates(ISOLATED);
    let mut why = asked(&mut session);
    let view = why.view(&session);
    why.go_to(&mut session, 2);
    assert!(!why.follow(&mut session) && why.view(&session) == view);
    assert_eq!(
        (counts::span(session.world().now().since(VirtualTime::ZERO)), marks(&session)),
        (view.steps[2].time.clone(), 1)
    );
    why.close(&mut session);
    assert!(session.history().is_at_end() && marks(&session) == 0);
}

#[test]
fn a_row_opens_as_a_branch_with_a_way_back() {
    let mut session = gates(ISOLATED);
    let mut why = asked(&mut session);
    why.open_row(&mut session, 0);
    why.follow(&mut session);
    let view = why.view(&session);
    assert_eq!(
        (&*view.question, view.change.as_deref()),
        ("Why gate 18?", Some("B had not been isolated"))
    );
    assert_eq!(session.history().branches().len(), 3);
    why.go_back(&mut session);
    why.follow(&mut session);
    assert_eq!((&*why.view(&session).question, why.view(&session).change), ("Why gate 16?", None));
}

#[test]
fn a_replay_has_its_name_and_its_way_back_after_the_panel_is_closed() {
    let mut session = gates(ISOLATED);
    let (mut why, own) = (asked(&mut session), session.history().branch().id);
    why.open_row(&mut session, 0);
    why.close(&mut session);
    assert_eq!(session.history().branch().name, "B had not been isolated");
    assert_eq!(session.replay().unwrap().change, "B had not been isolated");
    session.perform(Action::LeaveReplay);
    assert!(session.history().branch().id == own && session.replay().is_none());
}

#[test]
fn the_status_tells_what_a_response_lacks() {
    let put = r#"put Gates 14 '{"gate":18}' via=B"#;
    for (script, title) in [
        (
            "set collection=grace grace=10s handoff=off;crash D;delete Gates 14;run 30s;restart D;run 30s;get Gates 14 r=3",
            "A deleted item is back: gate 16",
        ),
        (
            "split B;PUT;crash B;heal;replace B;run 60s;get Gates 14 r=3",
            "Read missed a lost write: gate 16",
        ),
        ("split B;PUT;crash B;heal;scan Gates", "Stale answer"),
    ] {
        let status = headline(&gates(&script.replace("PUT", put))).status;
        assert_eq!((status.tone, &*status.title), (Tone::Warn, title), "{script}");
    }
    let condition = format!("split B;{put};put Gates 14 '{{}}' if='gate = 18' via=C");
    assert!(headline(&gates(&condition)).status.detail.starts_with("It found an old version."));
}

#[test]
fn hints_that_repair_two_nodes_name_both() {
    let script = r#"set anti_entropy=off;crash C D;put Gates 14 '{"gate":18}' via=B;run 1s;restart C D;run 20s"#;
    assert_eq!(headline(&gates(script)).status.title, "Hinted handoff repaired C and D");
}

#[test]
fn an_open_panel_follows_the_next_request() {
    let mut session = gates(ISOLATED);
    let mut why = asked(&mut session);
    session.act("get Gates 14 r=3").unwrap();
    assert!(!why.follow(&mut session));
    play_out(&mut session);
    assert!(why.follow(&mut session));
    assert_eq!(why.view(&session).question, "Why gate 18?");
}

#[test]
fn traffic_pauses_while_one_of_its_failures_is_explained() {
    let mut session = played("cluster capacity=100");
    ["workload rate=900", "run 3s"].iter().for_each(|line| drop(session.act(line).unwrap()));
    session.set_playing(true);
    let mut why = asked(&mut session);
    let view = why.view(&session);
    assert!(view.subject.is_some() && view.steps[1].blame.contains("900 requests/s"), "{view:?}");
    assert!(!session.playing && marks(&session) > 0);
    why.close(&mut session);
    assert!(session.playing && session.history().is_at_end());
}

#[test]
fn a_write_that_loses_against_an_earlier_one_is_not_green() {
    let script = r#"clock B skew=60s;put Gates 14 '{"gate":19}' via=B;run 1s;put Gates 14 '{"gate":20}' via=C;run 1s"#;
    let status = |script: &str| headline(&gates(script)).status;
    assert_eq!(
        (status(script).tone, &*status(script).title),
        (Tone::Warn, "Write succeeded, but is lost: gate 20")
    );
    assert_eq!(
        status(&format!("{script};get Gates 14")).title,
        "Read returned an earlier write: gate 19"
    );
    assert_eq!(status(&format!("{};get Gates 14", script.replace("60s", "1ms"))).tone, Tone::Good);
    assert!(item_view(&gates(script)).texts().any(|it| it.starts_with("clock +60")));
}

#[test]
fn the_votes_of_a_failed_write_are_those_of_the_replicas_that_have_it() {
    let session = gates("slow C 5ms;crash D;put Gates 14 '{}' w=3 via=B;run 1s");
    assert!(
        headline(&session).status.detail.starts_with("2 of 3 votes"),
        "{:?}",
        headline(&session)
    );
}

#[test]
fn a_lost_hint_is_not_called_stored() {
    let session = gates(ISOLATED);
    let words = session.stories().nth(1).unwrap().words();
    assert!(
        words.contains("The hint for C did not reach") && !words.contains("storing"),
        "{words}"
    );
}

#[test]
fn a_repair_with_an_old_version_is_no_good_news() {
    let script = r#"set anti_entropy=off;crash D;put Gates 14 '{"gate":17}' via=B;run 1s;set handoff=off;put Gates 14 '{"gate":18}' via=B;run 1s;set handoff=on;restart D;run 20s"#;
    let status = headline(&gates(script)).status;
    assert_eq!(
        (status.tone, &*status.title),
        (Tone::Warn, "A repair gave D a version that is not the newest")
    );
}

#[test]
fn a_removed_node_that_is_down_says_what_it_waits_for_and_hides_no_news() {
    let mut session = gates("set r=2 w=2;crash D;remove D;run 60s");
    assert_eq!(headline(&session).status.title, "Waiting for D");
    assert!(!Scene::of(&session).moved().is_empty());
    session.act("pause A").unwrap();
    assert_eq!(headline(&session).status.title, "Paused: A");
    session.act("resume A").unwrap();
    let give_up = steps(&Scene::of(&session)).pop().unwrap();
    assert_eq!(give_up.title, "Give up the data of D");
    give_up.lines.iter().for_each(|line| drop(session.act(&line.to_string()).unwrap()));
    session.act("run 60s").unwrap();
    assert!(!session.world().is_changing());
}

#[test]
fn a_change_that_waits_for_a_crashed_member_offers_to_replace_it() {
    let mut session = gates("crash D;add;run 10s");
    assert_eq!(headline(&session).status.title, "Waiting for D");
    let replace = steps(&Scene::of(&session)).pop().unwrap();
    session.act(&replace.lines[0].to_string()).unwrap();
    session.act("run 60s").unwrap();
    assert_eq!((&*replace.title, session.world().is_changing()), ("Replace D", false));
}

#[test]
fn a_restore_that_cannot_read_its_table_says_so() {
    let session =
        gates("pitr Gates on;run 1s;crash B C D;restore Gates at=4500ms as=Copy wait=false;run 5m");
    assert_eq!(headline(&session).status.title, "Copy was not restored");
    assert!(crate::data::backups::restore_failure(&session).is_some());
}

#[test]
fn the_second_button_always_reads_and_the_list_tells_requests_apart() {
    for script in ["get Gates 14", "crash D", ISOLATED, "delete Gates 14"] {
        assert_eq!(steps(&Scene::of(&gates(script)))[1].title, "Read the item", "{script}");
    }
    let titles: Vec<String> =
        View::of(&gates(ISOLATED)).stories.into_iter().map(|it| it.title).collect();
    assert!(
        titles[0].ends_with("get Gates/14: gate 16")
            && titles[1].ends_with("put Gates/14: gate 18"),
        "{titles:?}"
    );
}

#[test]
fn each_arrow_between_versions_joins_two_cards() {
    let puts =
        ["A", "D", "C", "B"].map(|node| format!("put T k '{{\"n\":1}}' via={node}")).join("\n");
    let merge = "put T k '{\"n\":2}' via=B context='A1:1,B1:1'\nput T k '{\"n\":3}' via=D context='D1:1,C1:1'";
    let session =
        played(&format!("cluster nodes=4 n=4 w=4\ntable T id resolve=siblings\n{puts}\n{merge}"));
    let picture = picture_of(Kind::Versions, &session, [700.0, 500.0]).unwrap();
    let cards: Vec<_> = picture
        .shapes
        .iter()
        .filter_map(|it| if let Shape::Card { area, .. } = it { Some(*area) } else { None })
        .collect();
    let arrows = picture
        .shapes
        .iter()
        .filter_map(|it| if let Shape::Arrow { ends, .. } = it { Some(*ends) } else { None });
    let mut joined: Vec<[usize; 2]> = arrows
        .map(|ends| {
            ends.map(|end| {
                let touches = |[from, to]: &[crate::drawing::geometry::Point; 2]| {
                    (from.x..=to.x).contains(&end.x) && (from.y - 0.1..=to.y + 0.1).contains(&end.y)
                };
                cards.iter().position(touches).expect("an arrow ends on a card")
            })
        })
        .collect();
    joined.sort();
    assert_eq!(joined, [[0, 4], [1, 5], [2, 5], [3, 4]]);
}
