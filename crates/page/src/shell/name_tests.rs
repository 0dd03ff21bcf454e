//! The reader's names for nodes: in all texts of the page, over time, and in a link.

use crate::views::flaws::picture_of;
use ringscope_engine::base::{ClientId, NodeId};

use super::view::View;
use crate::cluster::own_ring::OwnRing;
use crate::drawing::picture::{Picture, Shape, name_within};
use crate::drawing::{palette, svg};
use crate::ring::draw::File;
use crate::ring::layout::Layout;
use crate::ring::suggestions::{actions, steps};
use crate::session::{Action, PageSession, opening};
use crate::share::{Replay, Run, link_text};
use crate::text;
use crate::views::Kind;
use crate::why::Why;

fn ring(tokens: &str, zones: &str, n: &str) -> PageSession {
    let [tokens, zones, n] = [tokens, zones, n].map(str::to_owned);
    let mut session = opening::session();
    let offer = OwnRing { tokens, zones, n, ..OwnRing::example() }.prepare(&mut session).unwrap();
    offer.take(&mut session).unwrap();
    session
}

fn act(session: &mut PageSession, script: &str) {
    script.split("; ").for_each(|command| session.act_and_wait(command).unwrap());
}

fn add(session: &mut PageSession, name: &str, position: u32) {
    session.name_next_node(name).unwrap();
    act(session, &format!("add at={position}; run 20s"));
}

/// The names of the nodes at the cursor, as their boxes show them.
fn names(session: &PageSession) -> String {
    let boxes = Layout::of(&View::of(session).scene, [800, 600], &[]).nodes;
    Vec::from_iter(boxes.into_iter().map(|it| it.name)).join(" ")
}

fn picture_texts(picture: &Picture) -> Vec<String> {
    assert!(
        !picture.shapes.iter().any(|it| matches!(it, Shape::Node { .. })),
        "a disc has a letter"
    );
    let mut all = vec![picture.title.clone(), picture.sentence.clone()];
    all.extend(file_texts(&svg::stacked(std::slice::from_ref(picture), 900.0, &palette::on_paper)));
    all.extend(picture.spots.iter().map(|it| it.words.clone()));
    all.extend(picture.offers.iter().map(|it| it.title.clone()));
    all.extend(picture.facts.rows.iter().flatten().chain(&picture.facts.columns).cloned());
    all
}

fn file_texts(svg: &str) -> Vec<String> {
    svg.split('<').filter_map(|it| Some(it.split_once('>')?.1.to_owned())).collect()
}

/// The texts that the page words itself, apart from those of Why?.
fn texts(session: &PageSession) -> Vec<String> {
    let view = View::of(session);
    let (scene, status) = (&*view.scene, view.headline.status.clone());
    let mut all = vec![status.title, status.detail, view.headline.words.clone()];
    all.extend(view.stories.iter().map(|it| it.words.clone()).chain(view.outcome.clone()));
    // An event of the engine says what its letters mean.
    all.extend(Some(view.announcement.clone()).filter(|it| !it.contains("(letters of nodes: ")));
    let layout = &Layout::of(scene, [800, 600], &[]);
    let file = File { scene, layout, sprites: &[], colours: &palette::on_paper };
    all.extend(file_texts(&session.ask(file)));
    session.ask(|session: &PageSession| {
        all.extend(scene.trouble.in_force(&scene.nodes).into_iter().map(|it| it.words));
        all.extend(steps(scene).into_iter().chain(actions(scene)).map(|it| it.title));
        let pictures =
            Kind::ALL.into_iter().filter_map(|it| picture_of(it, session, [900.0, 500.0]));
        all.extend(pictures.flat_map(|it| picture_texts(&it)));
    });
    all
}

/// "A" is also an article.
fn assert_no_letters(texts: &[String], after: &str) {
    let is_letter = |word: &str| ["B", "C", "D", "E", "F"].contains(&word);
    let has_letter = |text: &&String| text.split(|it: char| !it.is_alphanumeric()).any(is_letter);
    assert_eq!(Vec::from_iter(texts.iter().filter(has_letter)), [""; 0], "after {after}");
}

#[test]
fn no_text_of_the_page_names_a_node_by_its_letter() {
    let mut session = ring("n1:0 n2:20,90 n3:40 n4:60 n5:80", "r1:n1,n2 r2:n3,n4 r3:n5", "3");
    let script = [
        r#"put Keys 5 '{"a":1}'"#,
        "crash C",
        r#"put Keys 5 '{"a":2}'"#,
        "restart C",
        "get Keys 5 r=3",
        "pause D",
        "run 15s",
        "resume D",
        "split B C",
        r#"put Keys 30 '{"a":3}'"#,
        "heal",
        "link B C loss=50",
        "heal",
        "wipe E",
        "restart E",
        "run 20s",
        r#"put Keys 7 '{"a":1}' if='attribute_not_exists(a)'"#,
        "table Carts id resolve=siblings",
        r#"put Carts x '{"a":1}'"#,
        r#"put Carts x '{"a":2}'"#,
        "get Carts x",
        "add at=50",
        "run 20s",
        "remove B",
        "run 20s",
        "set capacity=200",
        "workload 3s rate=100 reads=100 table=Carts",
        "run 2s",
    ];
    for command in script {
        session.act(command).unwrap();
        session.step();
        assert_no_letters(&texts(&session), command);
        act(&mut session, "run 50ms");
        assert_no_letters(&texts(&session), command);
    }
    assert_eq!(names(&session), "n1 n3 n4 n5 n6");
    assert_eq!(
        text!("Node {node}", node = NodeId(1)),
        "Node B",
        "another cluster keeps its letters"
    );
}

#[test]
fn an_explanation_has_the_names_in_their_letter_case() {
    let mut session = ring("n1:0 n2:20 n3:40 n4:60 n5:80", "", "3");
    act(&mut session, r#"set r=1 w=1; split B; put Keys 5 '{"a":1}' via=B; run 2s; heal"#);
    act(&mut session, "get Keys 5 via=C");
    let (mut why, question) = (Why::default(), View::of(&session).headline.why.unwrap());
    session.perform(Action::AskWhy(question));
    why.follow(&mut session);
    let view = why.view(&session);
    assert_eq!(view.rows[0].title, "n2 had not been isolated");
    let steps = view.steps.into_iter().flat_map(|it| [it.facts, it.blame, it.remark]);
    assert_no_letters(&Vec::from_iter(steps), "a stale read");
}

#[test]
fn a_button_acts_on_the_node_that_it_names() {
    let mut session = ring("A:10 C:30 E:60 G:80", "", "");
    let offer = picture_of(Kind::Keys, &session, [900.0, 500.0]).unwrap().offers.pop().unwrap();
    assert_eq!(offer.title, "Remove G");
    offer.take(&mut session).unwrap();
    act(&mut session, "run 20s; crash B");
    assert_eq!(names(&session), "A C E");
    assert_eq!(View::of(&session).headline.status.title, "Crashed: C");
    assert_eq!(session.ring_names().read_nodes("e, C"), Ok(vec![NodeId(2), NodeId(1)]));
    assert!(session.ring_names().read_nodes("B").is_err());
    let refusal = session.run(&ringscope_scenario::Line::Crash(vec![NodeId(1)]), ClientId(0));
    assert!(refusal.unwrap_err().message.ends_with("(letters of nodes: B means C)"));
}

#[test]
fn a_new_node_gets_the_given_name_or_a_free_one() {
    let mut session = ring("A:10 C:30 E:60 G:80", "", "");
    add(&mut session, "", 5);
    add(&mut session, " <b>  1 ", 15);
    add(&mut session, "", 20);
    assert_eq!(names(&session), "A C E G F <b> 1 <b> 2");
    assert_eq!(session.ring_names().read_nodes("<b> 2 A"), Ok(vec![NodeId(6), NodeId(0)]));
    for (name, cause) in [("c", "in use"), ("a:b", "cannot contain"), ("abcdefghijklm", "too long")]
    {
        assert!(session.name_next_node(name).unwrap_err().message.contains(cause), "{name}");
    }
    session.name_next_node("X").unwrap();
    assert!(session.act("add at=10").is_err());
    act(&mut session, "add at=25; run 20s");
    assert!(names(&session).ends_with("<b> 2 <b> 3"), "a refused command keeps no name");

    let mut session = ring("4 21 38", "", "");
    act(&mut session, "shift 21 to=25; run 20s; add at=21; run 20s; in 1ms 'add at=70'; run 20s");
    assert_eq!(names(&session), "4 21 38 21b E");

    let mut session = ring("A:10 B:45", "", "");
    add(&mut session, "D", 50);
    add(&mut session, "", 60);
    assert_eq!(names(&session), "A B D E");
}

#[test]
fn each_branch_and_each_cluster_has_its_own_names() {
    let mut session = ring("N1:10 N2:45", "", "");
    act(&mut session, "run; mark before");
    add(&mut session, "first", 55);
    let main = session.history().branch().id;
    session.return_to_mark("before");
    assert_eq!(names(&session), "N1 N2");
    add(&mut session, "", 70);
    assert_eq!(names(&session), "N1 N2 N3");
    session.go_to_end(main);
    assert_eq!(names(&session), "N1 N2 first");
    act(&mut session, "cluster positions=100 tokens='A:10 B:45' n=1");
    assert_eq!(names(&session), "A B");
    session.bring_back();
    assert_eq!(names(&session), "N1 N2 first");
}

#[test]
fn a_link_has_the_names_also_of_nodes_that_join_later() {
    let mut session = ring("A:10 C:30 E:60", "r1:A,C r2:E", "2");
    act(&mut session, "run; mark before");
    add(&mut session, "Süd", 55);
    session.return_to_mark("before");
    let mut replay = Replay::new(Run::parse(&link_text(&session).unwrap()).unwrap(), None).unwrap();
    replay.go_on(&mut || true).unwrap();
    let mut opened = replay.end().stage;
    assert_eq!((&*names(&opened), opened.ring_names()), ("A C E", session.ring_names()));
    opened.go_to_end(opened.history().branch().id);
    assert_eq!(names(&opened), "A C E Süd");
}

#[test]
fn a_shortened_name_keeps_its_start_and_its_number() {
    let names = ["Johannesburg", "Server12", "N1", "1000", "Süd"];
    assert_eq!(names.map(|it| name_within(it, 0.0)), ["J…", "S…12", "N1", "1000", "S…"]);
    assert_eq!(names.map(|it| name_within(it, 200.0)), names);
}
