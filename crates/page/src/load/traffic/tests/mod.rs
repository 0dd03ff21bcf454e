//! Traffic as a reader uses it: by its controls, in frames of real time.

mod audit;
mod figures;
mod own_table;

use super::controls::{self, Slider};
use super::is_flowing;
use crate::drawing::geometry::Rect;
use crate::drawing::picture::Offer;
use crate::load::comparison::Draft;
use crate::ring::flaws::{LAPTOP, misdrawn};
use crate::ring::flow::dots;
use crate::ring::headline::Headline;
use crate::ring::layout::Layout;
use crate::ring::scene::Scene;
use crate::ring::touch::{Span, token_at};
use crate::session::{Action, PageSession, opening};
use crate::story::{Status, Tone};
use crate::views::Kind;
use crate::views::flaws::{misdrawn_views, picture_of};
use ringscope_engine::base::{NodeId, VirtualTime};
use ringscope_engine::sim::Waiting;

fn take(session: &mut PageSession, offer: &Offer) {
    offer.take(session).unwrap_or_else(|error| panic!("{offer:?}: {error}"));
}

fn sending(mut session: PageSession) -> PageSession {
    let send = controls::send(&session);
    take(&mut session, &send);
    play(&mut session, 4);
    session
}

fn play(session: &mut PageSession, seconds: u32) {
    (0..10 * seconds).for_each(|_| _ = session.frame(100.0, &mut || true));
}

fn slide(session: &mut PageSession, percent: u32) {
    let slider = Slider::of(session.world()).unwrap();
    session.act(&slider.command(slider.most * percent / 100)).unwrap();
}

fn choose(session: &mut PageSession, title: &str) {
    let find = |session: &PageSession| {
        let mut options = super::choices::of(session).into_iter().flat_map(|it| it.options);
        options.find(|it| it.0.title == title).unwrap()
    };
    let (offer, was_chosen) = find(session);
    take(session, &offer);
    assert!(!was_chosen && find(session).1, "{title}");
}

fn rush(session: &mut PageSession) {
    let rush = controls::rush(session.world()).unwrap();
    take(session, &rush);
}

fn status(session: &PageSession) -> Status {
    Headline::of(session, &Scene::of(session)).status
}

#[track_caller]
fn assert_status(session: &PageSession, tone: Tone, words: &str) {
    let status = status(session);
    let all = format!("{}. {}", status.title, status.detail);
    assert!(status.tone == tone && all.contains(words), "{status:?}");
}

fn overloaded(session: &PageSession) -> usize {
    let nodes = session.world().node_statuses();
    nodes.iter().filter(|it| it.queue.is_some_and(|queue| queue.is_overloaded)).count()
}

fn chart_texts(session: &PageSession) -> Vec<String> {
    picture_of(Kind::Traffic, session, [420.0, 400.0]).unwrap().texts().map(String::from).collect()
}

fn storm() -> PageSession {
    let mut session = sending(opening::flights());
    choose(&mut session, "3 times");
    play(&mut session, 4);
    rush(&mut session);
    play(&mut session, 15);
    session
}

#[test]
fn traffic_begins_calm_in_real_time_and_the_upper_half_of_the_slider_overloads() {
    let mut with_leaders = opening::session();
    with_leaders.act("cluster replication=leader").unwrap();
    for session in [opening::flights(), opening::session(), with_leaders] {
        let start = session.cursor_us();
        let mut session = sending(session);
        assert!((session.cursor_us() - start - 4e6).abs() < 1.0);
        assert_status(&session, Tone::Good, "Each node has a capacity of 100 operations/s");
        slide(&mut session, 75);
        play(&mut session, 8);
        assert_status(&session, Tone::Bad, "operations/s");
        slide(&mut session, 10);
        play(&mut session, 3);
        assert!(status(&session).tone != Tone::Good);
        play(&mut session, 20);
        assert_status(&session, Tone::Good, "All requests succeed");
    }
}

#[test]
fn traffic_leaves_the_readers_items_and_table_as_they_are() {
    let session = sending(opening::flights());
    assert_eq!(session.current_table().unwrap().name.as_str(), "Flights");
    assert_eq!((session.world().tables().count(), session.world().stored().count()), (1, 3 * 12));
}

#[test]
fn a_rush_passes_without_retries() {
    let mut session = sending(opening::flights());
    rush(&mut session);
    play(&mut session, 2);
    assert_status(&session, Tone::Bad, "The rush brings more work");
    play(&mut session, 5);
    assert_status(&session, Tone::Bad, "Old requests are still ahead in the queues");
    play(&mut session, 18);
    assert_status(&session, Tone::Good, "All requests succeed");
}

#[test]
fn a_storm_outlives_its_rush_and_backoff_and_has_three_cures() {
    const STORM: &str = "No request succeeds. The rush is over, but retries keep the queues full.";
    let mut session = storm();
    assert_status(&session, Tone::Bad, STORM);
    assert_eq!(overloaded(&session), 5);
    choose(&mut session, "With backoff");
    play(&mut session, 20);
    assert_status(&session, Tone::Bad, STORM);
    for (cure, seconds) in [("At most 20", 25), ("Drop late", 25), ("On a budget", 60)] {
        let mut session = storm();
        choose(&mut session, cure);
        play(&mut session, 4);
        let is_explained = status(&session).detail.starts_with("Old requests are still ahead");
        assert!(is_explained || cure == "Drop late", "{cure}: {:?}", status(&session));
        let is_cured = |_| {
            play(&mut session, 1);
            status(&session).tone == Tone::Good
        };
        assert!((0..seconds).any(is_cured), "{cure}");
    }
}

#[test]
fn the_picture_of_a_storm_tells_retries_and_abandoned_work_from_first_attempts() {
    let (calm, session) = (sending(opening::flights()), storm());
    let blocks = Vec::from_iter(session.world().waiting(NodeId(0), 12));
    assert_eq!((blocks.len(), blocks[0]), (12, Waiting::Abandoned));
    assert!(blocks[11] != Waiting::Abandoned);
    assert!(session.world().waiting(NodeId(0), 999).any(|it| it == Waiting::Retry));
    let [few, many] = [&calm, &session].map(|session| {
        assert_eq!(misdrawn(session, &Scene::of(session)), [""; 0]);
        assert_eq!(misdrawn_views(session), [""; 0]);
        dots(session, &Layout::of(&Scene::of(session), LAPTOP, &[]), false)
    });
    assert!(few.len() > 15 && few.iter().all(|it| !it.is_retry), "{}", few.len());
    let retries = many.iter().filter(|it| it.is_retry).count();
    assert!(many.len() > few.len() * 3 / 2 && (60..90).contains(&(100 * retries / many.len())));
}

fn places(session: &PageSession) -> [Vec<Rect>; 3] {
    [LAPTOP, [880, 460], [360, 220]].map(|size| {
        Vec::from_iter(Layout::of(&Scene::of(session), size, &[]).nodes.iter().map(|it| it.rect))
    })
}

#[test]
fn boxes_stay_where_they_are_while_queues_grow() {
    assert_eq!(places(&sending(opening::flights())), places(&storm()));
}

#[test]
fn the_charts_go_on_through_a_choice_and_mark_each_action_once() {
    let mut session = storm();
    for percent in [20, 15, 10] {
        slide(&mut session, percent);
        session.frame(50.0, &mut || true);
    }
    play(&mut session, 3);
    let crash = controls::crash_or_restart(session.world());
    take(&mut session, &crash);
    play(&mut session, 3);
    let texts = chart_texts(&session);
    assert!(!texts.iter().any(|it| it == "68/s" || it == "51/s"), "{texts:?}");
    for text in ["retries", "rush", "34/s", "E down", "10 s", "with retries", "requests fail"] {
        assert!(texts.iter().any(|it| it == text), "{text} is not in {texts:?}");
    }
    assert_eq!(controls::crash_or_restart(session.world()).title, "Restart E");
}

#[test]
fn a_new_node_takes_an_even_share_and_ends_an_overload() {
    let mut session = sending(opening::flights());
    session.act("workload set rate=180").unwrap();
    play(&mut session, 20);
    assert_eq!(status(&session).tone, Tone::Bad);
    for _ in 0..2 {
        let add = controls::add_node(session.world());
        take(&mut session, &add);
    }
    play(&mut session, 15);
    assert_status(&session, Tone::Good, "All requests succeed");
    let shares = &session.world().preference_lists().shares().first;
    assert!(
        shares.len() == 7 && shares.iter().all(|it| (it - 1.0 / 7.0).abs() < 1e-6),
        "{shares:?}"
    );
    assert_eq!(misdrawn(&session, &Scene::of(&session)), [""; 0]);
}

#[test]
fn a_hot_key_is_named_as_the_cause() {
    let mut session = sending(opening::flights());
    choose(&mut session, "One hot key");
    session.act("workload set rate=130").unwrap();
    play(&mut session, 12);
    assert_status(&session, Tone::Bad, "The hot key k0001 overloads");
    assert_eq!(overloaded(&session), 3);
}

#[test]
fn in_the_example_requests_fail_until_the_balancer_has_acted() {
    let mut session = opening::session();
    let (own, example) = (session.cluster(), controls::overload_a_node(&session).unwrap());
    take(&mut session, &example);
    assert_eq!(session.world().now().0, 4_000_000);
    session.track_work(false);
    assert!(session.is_guest() && session.edited_branches().next().is_none());
    play(&mut session, 1);
    assert_status(&session, Tone::Bad, "D has 51% of the ring, and gets about 1");
    let (first_places, first_lists) = (places(&session), session.ranges());
    let is_named = |_: &u32| {
        play(&mut session, 1);
        assert_eq!(places(&session), first_places);
        assert_eq!(misdrawn(&session, &Scene::of(&session)), [""; 0]);
        let (detail, lit) = (status(&session).detail, Scene::of(&session).balanced);
        let taker = detail.strip_prefix("The balancer has moved a token range from D to ");
        assert_eq!(taker, lit.map(|it| format!("{}.", it.node)).as_deref());
        if let Some(Span { from, to, node }) = lit {
            let middle = token_at(from.midpoint(to));
            let owners =
                [&first_lists, session.world().preference_lists()].map(|it| it.at(middle)[0]);
            assert_eq!(owners, [NodeId(3), node]);
        }
        taker.is_some()
    };
    assert!((2..15).contains(&(0..30).filter(is_named).count()));
    assert_status(&session, Tone::Good, "All requests succeed");
    assert_eq!(overloaded(&session), 0);
    assert!(chart_texts(&session).iter().any(|it| it.starts_with("range D → ")));
    choose(&mut session, "3 times");
    play(&mut session, 1);
    assert!(chart_texts(&session).iter().any(|it| it.starts_with("range D → ")));
    session.perform(Action::BringBack);
    assert_eq!(session.cluster(), own);
}

#[test]
fn after_traffic_the_queues_drain_and_a_write_can_be_followed_again() {
    let mut session = storm();
    take(&mut session, &controls::stop());
    play(&mut session, 1);
    assert_status(&session, Tone::Plain, "Traffic has stopped");
    play(&mut session, 30);
    assert!(!is_flowing(session.world()) && Scene::of(&session).queues.is_none());
    session.act(r#"put Flights 'Flight 47' '{"gate":1}' wait=false"#).unwrap();
    let is_answered = |_| {
        play(&mut session, 1);
        session.story().unwrap().answer.is_some()
    };
    let seconds = (0..60).position(is_answered);
    assert!(seconds.is_some_and(|it| (2..12).contains(&it)), "{seconds:?}");
}

#[test]
fn a_slow_device_plays_less_time_and_says_so() {
    let mut session = sending(opening::flights());
    session.act("workload set rate=2000").unwrap();
    play(&mut session, 1);
    assert_eq!(session.slowed_to(), None);
    let before = session.cursor_us();
    (0..300).for_each(|_| _ = session.frame(16.0, &mut || false));
    let percent = (session.cursor_us() - before) / (300.0 * 160.0);
    assert!(
        session.slowed_to().is_some_and(|it| (f64::from(it) - percent).abs() < 15.0),
        "{percent}"
    );
}

#[test]
fn the_past_of_a_long_overload_is_about_the_traffic_and_not_the_write_before_it() {
    let mut session = storm();
    play(&mut session, 40);
    session.perform(Action::Scrub(VirtualTime(20_000_000)));
    assert_status(&session, Tone::Bad, "No request succeeds");
    assert!(Scene::of(&session).focus.is_none());
}

#[test]
fn the_slider_brings_the_traffic_back_into_focus_after_a_request() {
    let mut session = sending(opening::flights());
    session.act("get Flights 'Flight 47'").unwrap();
    play(&mut session, 2);
    assert_status(&session, Tone::Good, "Read succeeded");
    slide(&mut session, 20);
    play(&mut session, 2);
    assert_status(&session, Tone::Good, "All requests succeed");
}

#[test]
fn a_change_of_the_ring_is_named_when_it_empties_the_queues() {
    let mut session = storm();
    session.act("add").unwrap();
    play(&mut session, 1);
    assert!(status(&session).detail.starts_with("The ring has changed"), "{:?}", status(&session));
}

#[test]
fn a_comparison_does_not_inherit_the_capacity_of_traffic() {
    let session = sending(opening::flights());
    assert!(!Draft::beside(*session.world().config()).text().contains("capacity"));
}

#[test]
fn at_the_highest_speed_time_stops_when_the_traffic_has_ended() {
    let mut session = opening::flights();
    let send = controls::send_a_minute(&session);
    take(&mut session, &send);
    session.pace.speed = crate::session::pace::Speed::Max;
    let mut slices = 0..100_000;
    session.frame(16.0, &mut || slices.next().is_some());
    assert_eq!(session.world().now().0 / 1_000_000, 60);
}
