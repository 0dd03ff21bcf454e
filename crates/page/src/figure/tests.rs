//! Tests of figures, also of those in the essay.

use super::markup::{Markup, markup_of_screen};
use super::*;
use crate::address::encoded;
use crate::drawing::picture::Shape;
use crate::load::traffic::controls::Slider;
use crate::ring::flaws::{labels, misdrawn};
use crate::ring::headline::Headline;
use crate::ring::scene::Scene;
use crate::session::{PageSession, opening};
use crate::views::flaws::misdrawn_views;
use crate::views::flaws::picture_of;
use ringscope_engine::base::NodeId;
use std::collections::BTreeSet;

const ESSAY: &str = include_str!("../../../../www/essay/index.html");

const SCRIPT: &str = "crash E
# {key} has {n}
# replicas.
put Airports {key} '{\"a\":{next}}'
# {replica1} fails.
crash {replica1}
button: Read
get Airports {key}";

fn open(attributes: &str, script: &str) -> (Player, PageSession) {
    Player::new(Figure::parse(&format!("{attributes}&scenario={}", encoded(script))).unwrap())
        .unwrap()
}

fn status(session: &PageSession) -> String {
    Headline::of(session, &Scene::of(session)).status.title
}

/// Plays for a minute, and returns the captions.
fn watch(player: &mut Player, session: &mut PageSession) -> Vec<String> {
    let mut captions = Vec::new();
    while player.is_playing && captions.len() < 1_200 {
        captions.push(player.caption.clone());
        player.frame(50.0, session, &mut || true);
    }
    captions.dedup();
    captions
}

#[test]
fn the_slider_for_traffic_acts_on_a_workload_that_runs_on_after_the_script() {
    let query =
        "controls=traffic&scenario=cluster+capacity=100%0Aworkload+rate=50+reads=100%0Arun+2s";
    let (mut player, mut session) = Player::new(Figure::parse(query).unwrap()).unwrap();
    let play = |player: &mut Player, session: &mut PageSession| {
        let updates = (0..200).filter(|_| player.frame(50.0, session, &mut || true)).count();
        assert!(player.is_playing && updates < 100, "{updates}");
        Headline::of(session, &Scene::of(session)).status.title
    };
    assert!(play(&mut player, &mut session).starts_with("All requests succeed"));
    let (slider, before) = (Slider::of(session.world()).unwrap(), session.world().now());
    player.set_rate(&slider.command(slider.most), &mut session);
    assert_eq!(play(&mut player, &mut session), "No request succeeds");
    player.toggle(&mut session);
    player.toggle(&mut session);
    assert_eq!(session.world().now().since(before).0 / 1_000, 10_000);
}

#[test]
fn captions_follow_the_setup_once_or_in_a_loop() {
    let (player, session) = &mut open("", SCRIPT);
    assert!(!session.world().is_up(NodeId(4)));
    assert_eq!(watch(player, session), ["SEA has 3 replicas.", "A fails."]);
    let (player, session) = &mut open("play=loop", SCRIPT);
    assert_eq!(watch(player, session)[2], "SEA has 3 replicas.");
    player.press(0, session);
    assert_eq!(watch(player, session), [""], "a button ends the loop");
    assert!(status(session).starts_with("Read succeeded"));
}

#[test]
fn a_button_of_an_exercise_is_spent_while_its_result_is_shown() {
    let changes = encoded("add D at=55; remove B; add");
    let (player, session) = &mut open(&format!("tokens=3&keys=5&changes={changes}"), "");
    for (button, nodes, spent) in
        [(0, 4, Some(0)), (1, 3, Some(1)), (1, 3, Some(1)), (2, 4, None), (2, 5, None)]
    {
        player.press(button, session);
        assert_eq!(session.world().preference_lists().members().len(), nodes);
        assert_eq!((0..3).find(|it| player.is_spent(*it)), spent);
    }
}

#[test]
fn a_change_of_an_exercise_runs_after_those_that_it_needs() {
    let changes = encoded("add D at=55; remove D");
    let (player, session) = &mut open(&format!("tokens=3&keys=5&changes={changes}"), "");
    player.press(1, session);
    let picture = picture_of(Kind::Keys, session, [680.0, 400.0]).unwrap();
    assert!(player.problem.is_none() && picture.sentence.starts_with("D leaves."));
}

#[test]
fn a_button_adds_the_node_that_it_names_and_the_ring_shows_that_name() {
    let [tokens, changes] = ["A:10 C:30 E:60", "add X at=55; add Y at=70"].map(encoded);
    let attributes = format!("view=ring&tokens={tokens}&keys=25&item=Keys/25&changes={changes}");
    let (player, session) =
        &mut open(&attributes, "crash {replica1}\n# {replica1} is down.\nrestart B");
    assert!(watch(player, session).contains(&"C is down.".to_owned()));
    player.press(1, session);
    player.finish(session);
    let last = session.world().preference_lists().ring().vnodes().last().unwrap();
    assert_eq!((&*last.token.to_string(), &*session.ring_names().node(last.node)), ("70", "Y"));
}

#[test]
fn the_slider_for_time_goes_both_ways() {
    let (player, session) = &mut open("controls=time", SCRIPT);
    let [early, end, again] = [1_000.0, player.length_ms, 1_000.0].map(|ms| {
        player.seek(ms, session);
        (player.caption.clone(), session.world().state_digest())
    });
    assert_eq!(early, again);
    assert_eq!(end, ("A fails.".to_owned(), open("play=off", SCRIPT).1.world().state_digest()));
}

#[test]
fn quorums_shrink_with_the_cluster_and_return() {
    let (player, session) = &mut open("", "");
    for (nodes, expected) in [(1, (1, 1)), (6, (3, 2))] {
        player.set(Setting::Nodes, nodes, session);
        assert_eq!((session.world().config().n, session.world().config().w), expected);
    }
}

#[test]
fn replicas_votes_and_the_client_appear_once_they_matter() {
    let shows = |script: &str, label: &str| {
        let (player, session) = &open("play=off&item=Airports/SEA", script);
        labels_of(player, session).iter().any(|it| it == label)
    };
    for label in ["replica 1", "1 of 1 vote"] {
        let script = |n| format!("cluster n={n} r=1 w=1\nput Airports SEA '{{}}'");
        assert_eq!([1, 2].map(|n| shows(&script(n), label)), [false, true], "{label}");
    }
    assert_eq!(["", "crash A"].map(|script| shows(script, "client")), [false, true]);
}

#[test]
fn a_typed_key_stays_a_key() {
    let (player, session) = &mut open("play=off", "put Airports {key} '{}'");
    player.set_key("a' {n} w=9", session);
    assert_eq!(player.problem, None);
    assert!(session.focused_item().unwrap().to_string().contains("{n} w=9"));
}

#[test]
fn mistakes_are_named() {
    for (query, words) in [
        ("view=rign", "merkle"),
        ("controls=n%3D3..1", "vnodes"),
        ("play=on", "loop"),
        ("item=a", "table"),
        ("speed=3", "speed"),
    ] {
        assert!(Figure::parse(query).unwrap_err().message.contains(words), "{query}");
    }
    assert!(open("", "crash {replica4}").0.problem.unwrap().message.ends_with("no such replica"));
    assert!(open("", "crash Z\n# Never").0.problem.unwrap().message.starts_with("crash Z: "));
}

#[test]
fn a_figure_of_the_screen_ends_in_the_same_state() {
    let mut session = opening::session();
    for line in [
        "run",
        "crash A",
        "scan Airports",
        "update Airports SEA 'SET a = 1'",
        "call ListTables",
        "get Airports SEA r=3",
        "run 5s",
    ] {
        session.act_and_wait(line).unwrap();
    }
    let (player, shown) =
        &mut Player::new(Figure::parse(&markup_of_screen(&session).unwrap().query()).unwrap())
            .unwrap();
    player.finish(shown);
    assert_eq!(
        (&player.problem, shown.world().state_digest()),
        (&None, session.world().state_digest())
    );
}

#[test]
fn a_figure_of_a_read_plays_the_write_before_it() {
    let mut session = opening::session();
    for line in ["run", "put Airports SEA '{}' w=1", "crash A", "get Airports SEA"] {
        session.act_and_wait(line).unwrap();
    }
    session.client_names = vec!["Ann".into(), "Bob".into()];
    let script = markup_of_screen(&session).unwrap().scenario;
    let (_, played) = script.split_once("\nclients: Ann, Bob\n#\n").unwrap();
    assert!(
        played.starts_with("put ") && played.contains("w=1") && played.contains("\nget "),
        "{played}"
    );
}

#[test]
fn a_figure_of_the_screen_follows_another_key() {
    let query = markup_of_screen(&opening::session()).unwrap().query();
    let (player, session) = &mut Player::new(Figure::parse(&query).unwrap()).unwrap();
    player.set_key("NEW", session);
    assert_eq!(status(session), "Writing Airports/NEW");
}

/// Hugo and MyST read CommonMark.
#[test]
fn markdown_leaves_a_figure_with_blank_lines_as_it_is() {
    use pulldown_cmark::{Event, Parser};

    let scenario = "# One\ncrash A\n\n# Two\n\n    put T *k* '{}'".to_owned();
    let shared = Markup { scenario, controls: vec!["key"], ..Markup::default() }.element("/");
    let manual = include_str!("../../../../docs/embed.md").split_once("```markdown\n").unwrap().1;
    for text in [&shared, manual.split_once("```").unwrap().0] {
        let html = |it| if let Event::Html(html) = it { Some(html.into_string()) } else { None };
        assert_eq!(Parser::new(text).filter_map(html).collect::<String>(), text);
        assert!(text.contains("\n\n") && text.contains(" data-controls="), "{text}");
    }
}

/// Returns the figures of the essay by their ids.
fn essay() -> impl Iterator<Item = (&'static str, (Player, PageSession))> {
    ESSAY.split("<ring-figure id=\"").skip(1).map(|html| {
        let (tag, script) = html.split_once("</ring-figure>").unwrap().0.split_once('>').unwrap();
        let parts: Vec<&str> = tag.split('"').collect();
        let query: String = parts[1..]
            .as_chunks()
            .0
            .iter()
            .map(|[name, value]| format!("{}{}&", name.trim(), encoded(value)))
            .collect();
        (parts[0], open(&query, script))
    })
}

#[test]
fn every_control_of_the_essay_works() {
    assert_eq!(essay().count(), 20);
    for (id, (mut player, mut session)) in essay() {
        let mut check = |act: &dyn Fn(&mut Player, &mut PageSession)| {
            act(&mut player, &mut session);
            player.finish(&mut session);
            assert_eq!(player.problem, None, "{id}");
            player.figure.clone()
        };
        let figure = check(&|_, _| ());
        for control in &figure.controls {
            if let Control::Slider(setting, [least, most]) = *control {
                (least..=most)
                    .for_each(|value| drop(check(&|it, session| it.set(setting, value, session))));
            }
        }
        (0..figure.script.buttons.len())
            .flat_map(|button| [button; 2])
            .for_each(|button| drop(check(&|it, session| it.press(button, session))));
    }
}

#[test]
fn the_figures_of_the_essay_show_what_its_text_says() {
    for (id, setting, expected) in [
        ("copies", Some((Setting::N, 1)), "Read failed"),
        ("copies", Some((Setting::N, 2)), "Read succeeded"),
        ("votes", Some((Setting::W, 2)), "Write succeeded"),
        ("votes", Some((Setting::W, 3)), "Write failed"),
        ("stale", Some((Setting::R, 1)), "Stale read"),
        ("stale", Some((Setting::R, 2)), "Read succeeded"),
        ("hints", None, "Hinted handoff repaired"),
        ("trees", None, "Anti-entropy repaired"),
        ("clock", None, "Read returned an earlier write"),
        ("expiry", None, "12A has expired"),
        ("seat", None, "Write succeeded"),
        ("leader", None, "Write succeeded"),
    ] {
        let (_, (mut player, mut session)) = essay().find(|it| it.0 == id).unwrap();
        setting.into_iter().for_each(|(setting, value)| player.set(setting, value, &mut session));
        watch(&mut player, &mut session);
        assert!(status(&session).starts_with(expected), "{id}: {}", status(&session));
    }
    let (_, (mut player, mut session)) = essay().find(|it| it.0 == "heals").unwrap();
    for button in 0..3 {
        player.press(button, &mut session);
        player.finish(&mut session);
        assert!(session.world().replicas_agree(), "button {button}");
    }
}

#[test]
fn nothing_is_covered_in_the_essay() {
    let mut found = Vec::new();
    for (id, (mut player, mut session)) in essay() {
        for button in [None].into_iter().chain((0..player.figure.script.labels().count()).map(Some))
        {
            button.into_iter().for_each(|at| player.press(at, &mut session));
            for _ in 0..100 {
                let mut flaws = misdrawn(&session, &player.scene(Scene::of(&session)));
                flaws.extend(misdrawn_views(&session));
                found.extend(flaws.iter().map(|flaw| format!("{id}: {flaw}")));
                if !player.is_playing || player.runs_on(&session) {
                    break;
                }
                (0..10).for_each(|_| _ = player.frame(50.0, &mut session, &mut || true));
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn the_items_of_a_node_that_the_reader_adds_are_marked() {
    let (_, (mut player, mut session)) = essay().find(|(id, _)| *id == "grow").unwrap();
    for nodes in 5..=8 {
        let before = Scene::of(&session).items;
        player.set(Setting::Nodes, nodes, &mut session);
        let scene = player.scene(Scene::of(&session));
        for (old, new) in before.dots().iter().zip(scene.items.dots()) {
            let is_marked = scene.moved().iter().any(|span| span.contains(new.key.position));
            assert_eq!(is_marked, old.node != new.node, "{}", new.key);
        }
    }
}

/// The texts in the picture of a figure.
fn labels_of(player: &Player, session: &PageSession) -> Vec<String> {
    let Subject::View(kind) = player.figure.subject else {
        return labels(session, &player.scene(Scene::of(session)));
    };
    let shapes = picture_of(kind, session, [640.0, 440.0]).unwrap().shapes.into_iter();
    shapes
        .filter_map(|it| if let Shape::Text { text, .. } = it { Some(text) } else { None })
        .collect()
}

/// The words of a text in lower case, without keys, hashes and the names of nodes.
fn words_of(text: &str) -> BTreeSet<String> {
    let is_word = |it: &&str| {
        it.chars().all(char::is_alphabetic)
            && it.chars().any(|letter| letter.is_lowercase() && !letter.is_ascii_hexdigit())
    };
    text.split(|it: char| !it.is_alphanumeric()).filter(is_word).map(str::to_lowercase).collect()
}

#[test]
fn the_essay_names_each_label_before_its_next_figure() {
    let (mut known, mut unknown) = (BTreeSet::new(), BTreeSet::new());
    let mut prose = ESSAY.split_once("<main>").unwrap().1.split("</ring-figure>").map(|html| {
        let pieces = html.split("<ring-figure").next().unwrap().split('<');
        pieces.flat_map(|it| words_of(it.split_once('>').map_or("", |it| it.1))).collect::<Vec<_>>()
    });
    known.extend(prose.next().unwrap());
    for (id, (mut player, mut session)) in essay() {
        known.extend(prose.next().unwrap());
        let mut watch = |act: &dyn Fn(&mut Player, &mut PageSession)| {
            act(&mut player, &mut session);
            while player.figure.subject != Subject::Quorum {
                let shown = words_of(&labels_of(&player, &session).join(" "));
                unknown.extend(shown.difference(&known).map(|word| format!("{id}: {word}")));
                if !player.is_playing || player.runs_on(&session) {
                    break;
                }
                (0..4).for_each(|_| _ = player.frame(50.0, &mut session, &mut || true));
            }
            player.figure.clone()
        };
        let figure = watch(&|_, _| ());
        for control in &figure.controls {
            if let Control::Slider(setting, [least, most]) = *control {
                for value in [least + 1, least, most] {
                    watch(&|it, session| it.set(setting, value, session));
                }
            }
        }
        (0..figure.script.buttons.len())
            .for_each(|at| drop(watch(&|it, session| it.press(at, session))));
    }
    assert!(unknown.is_empty(), "{unknown:#?}");
}

#[test]
fn the_ring_moves_far_fewer_items_than_the_remainder_in_the_essay() {
    let (_, (mut player, mut session)) = essay().find(|(id, _)| *id == "remainder").unwrap();
    for nodes in 4..=7 {
        player.set(Setting::Nodes, nodes, &mut session);
        let texts = labels_of(&player, &session);
        let counts = texts.iter().filter_map(|it| it.strip_suffix(" of 40")?.parse().ok());
        let [ring, _, remainder] = counts.collect::<Vec<u32>>()[..] else { panic!("{texts:?}") };
        assert!(2 * ring < remainder, "{texts:?}");
        assert!(!texts.contains(&"Stages".to_owned()));
    }
}
