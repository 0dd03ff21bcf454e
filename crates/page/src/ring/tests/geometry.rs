//! Nothing on the ring or the stage is covered, cut or left out.

use super::{AIRPORTS, STALE_READ, play, played, watch};
use crate::cluster::own_ring::OwnRing;
use crate::drawing::geometry::at_turn;
use crate::ring::cargo::cargo;
use crate::ring::flaws::{IN_LESSON, LAPTOP, PHONE, covered, misdrawn, strayed, texts};
use crate::ring::layout::Layout;
use crate::ring::messages::flights;
use crate::ring::names::Subject;
use crate::ring::scene::Scene;
use crate::ring::sprites::{Look, Traffic};
use crate::session::{PageSession, opening};
use crate::sweep::Sweep;
use ringscope_engine::base::NodeId;
use ringscope_engine::ring::Verdict;

/// The room in the playground, with the least diameter of its ring: in windows of 1280 × 720, 900 × 640,
/// 700 × 800 and 390 × 844.
const IN_PLAYGROUND: [([u32; 2], f64); 4] =
    [([900, 500], 400.0), ([500, 420], 280.0), ([340, 580], 280.0), (PHONE, 190.0)];

#[test]
fn nothing_is_covered_during_a_write_in_clusters_of_any_size() {
    for (nodes, vnodes) in [1, 3, 5, 8, 12, 30, 100].into_iter().flat_map(|it| [(it, 1), (it, 8)]) {
        let quorums = if nodes == 1 { "n=1 r=1 w=1" } else { "" };
        let mut session =
            played(&format!("cluster nodes={nodes} vnodes={vnodes} {quorums} data=airports"));
        for key in Sweep::Small.sample(["DEN", "SEA", "JFK", "LAX", "ATL", "BOS", "MIA", "ORD"]) {
            session.act(&format!("put Airports {key} '{{\"runways\":4}}' wait=false")).unwrap();
            for _ in 0..5 {
                session.act("run 400us").unwrap();
                let scene = Scene::of(&session);
                assert_eq!(misdrawn(&session, &scene), [""; 0], "{key}, {nodes} × {vnodes}");
            }
        }
    }
}

#[test]
fn the_labels_of_moving_messages_do_not_cover_each_other() {
    let mut session = played(AIRPORTS);
    session.act("put Airports SEA '{\"runways\":4}'").unwrap();
    session.set_playing(true);
    let mut most = 0;
    watch(&mut session, |session| {
        let layout = Layout::of(&Scene::of(session), LAPTOP, &[]);
        let traffic = Traffic { cargo: cargo(session), is_moving: true, ..Traffic::default() };
        let sprites = traffic.sprites(&mut flights(session), &Look::of(session, &layout), &layout);
        let labels: Vec<_> = sprites.iter().filter(|it| it.label.is_some()).collect();
        for (at, one) in labels.iter().enumerate() {
            assert!(labels[..at].iter().all(|other| !other.rect.overlaps(one.rect)));
        }
        most = most.max(labels.len());
    });
    assert!(most >= 2);
}

#[test]
fn a_node_with_one_token_stands_at_it_and_has_its_number_there() {
    let of = |more| {
        Scene::of(&played(&format!(
            "cluster nodes=4 vnodes=1 placement=equal {more}\nput T k '{{}}'"
        )))
    };
    assert_eq!(
        Layout::of(&of(""), LAPTOP, &[]).ranks,
        [],
        "only a numbered ring is about placement"
    );
    let scene = of("positions=100");
    let layout = Layout::of(&scene, LAPTOP, &[]);
    for vnode in scene.lists.ring().vnodes() {
        let (node, token) =
            (layout.node(vnode.node).unwrap(), at_turn(vnode.token.turn(), layout.band.0));
        assert!(node.stem == Some(token) && node.rect.nearest(token) < 10.0, "{node:?}");
        let rank = layout.ranks.iter().find(|rank| rank.node == vnode.node);
        assert_eq!(rank.is_some(), node.is_replica);
        assert!(rank.is_none_or(|it| at_turn(it.turn, layout.band.0).distance_to(token) < 0.1));
    }
}

#[test]
fn the_playground_has_its_least_size_and_replicas_stand_at_the_tokens_that_chose_them() {
    for vnodes in [1, 4, 8, 64] {
        let mut session = opening::flights();
        play(&mut session, &format!("run\nvnodes {vnodes}"));
        for number in [12, 15, 22, 28, 33, 36, 47, 48, 55, 60, 69, 77] {
            session.act_and_wait(&format!("get Flights 'Flight {number}'")).unwrap();
            let scene = Scene::of(&session);
            for (size, least) in IN_PLAYGROUND {
                let (layout, case) = (Layout::of(&scene, size, &[]), (vnodes, number, size));
                assert_eq!(covered(&session, &scene, &layout), [""; 0], "{case:?}");
                assert_eq!(strayed(&scene, &layout), [], "{case:?}");
                let diameter = 2.0 * layout.band.0 * layout.scale_in(size.map(f64::from));
                assert!(diameter > least - 0.1, "{case:?}: {diameter}");
                let walk = &scene.focus.as_ref().unwrap().walk;
                for step in walk.iter().filter(|it| matches!(it.verdict, Verdict::Owner { .. })) {
                    let (node, token) =
                        (layout.node(step.vnode.node).unwrap(), step.vnode.token.turn());
                    let distance = node.stem.unwrap().distance_to(at_turn(token, layout.band.0));
                    assert!(distance < 0.01, "{case:?}: {node:?}");
                }
            }
        }
    }
}

#[test]
fn the_boxes_do_not_tell_the_replicas_that_a_puzzle_asks_for() {
    let mut session = played(AIRPORTS);
    let places = ["SEA", "DEN", "JFK"].map(|key| {
        session.act_and_wait(&format!("get Airports {key}")).unwrap();
        let mut scene = Scene { story: None, ..Scene::of(&session) };
        scene.focus.as_mut().unwrap().keep_replicas(0);
        Layout::of(&scene, LAPTOP, &[]).nodes
    });
    assert!(places[0] == places[1] && places[1] == places[2]);
}

/// Returns the texts on the ring, and checks that none is covered.
fn shown(session: &PageSession, size: [u32; 2]) -> Vec<String> {
    let scene = Scene::of(session);
    let layout = Layout::of(&scene, size, &scene.moved());
    assert_eq!(covered(session, &scene, &layout), [""; 0]);
    texts(session, &scene, &layout).into_iter().map(|(text, _)| text).collect()
}

#[test]
fn each_node_has_its_letter_on_a_small_ring() {
    for height in [120, 140, 160, 240] {
        let texts = shown(&played("cluster nodes=7\nput T k '{}'"), [340, height]);
        assert!(('A'..='G').all(|it| texts.contains(&it.to_string())), "{height}: {texts:?}");
    }
}

#[test]
fn a_phone_shows_siblings_tombstones_and_a_stale_read() {
    let count = |session: &PageSession, word| {
        shown(session, PHONE).iter().filter(|it| it.contains(word)).count()
    };
    assert_eq!(count(&played("delete Airports SEA"), "v2 deleted"), 3);
    assert_eq!(count(&played(STALE_READ), "stale"), 1);
    let mut session = played(&format!("{AIRPORTS}\ntable Carts id resolve=siblings"));
    for key in ["alice", "bob", "carol", "dave"] {
        let put = |client, what| format!("{client}: put Carts {key} '{{\"{what}\":1}}'\n");
        play(
            &mut session,
            &[put("client", "jam"), put("client2", "tea"), format!("get Carts {key}")].concat(),
        );
        assert_eq!(["v1", "v2"].map(|version| count(&session, version)), [3, 3], "{key}");
    }
}

#[test]
fn a_join_marks_and_counts_the_items_that_have_moved() {
    let session = played(&format!("{AIRPORTS}\nadd"));
    let scene = Scene::of(&session);
    let dots = scene.items.dots().iter();
    let marked = dots.filter(|dot| scene.moved().iter().any(|it| it.contains(dot.key.position)));
    let caption = format!("Moved to F: {} items", marked.count());
    assert!(
        shown(&session, PHONE).join(" ").replace('\u{a0}', " ").contains(&caption),
        "{caption}"
    );
}

#[test]
fn an_exercise_names_all_its_keys_also_if_their_positions_have_no_room() {
    let [positions, tokens, keys, n] =
        ["64", "A:8,40 B:20 C:33 D:55", "apple:3 pear:20 fig:21 plum:38 kiwi:47 lime:60 0", "2"]
            .map(str::to_owned);
    let exercise = OwnRing { positions, tokens, keys, n, zones: String::new() };
    let mut session = opening::session();
    exercise.offer("").unwrap().take(&mut session).unwrap();
    watch(&mut session, |_| {});
    let scene = Scene::of(&session);
    for size in [LAPTOP, IN_PLAYGROUND[0].0] {
        let layout = Layout::of(&scene, size, &[]);
        let of_items = layout
            .names
            .iter()
            .filter(|it| matches!(it.subject, Subject::Item(_) | Subject::Focus));
        assert_eq!(of_items.count(), 7, "{:?}", layout.names);
        let number = layout.names.iter().find(|it| it.text == "A 8").unwrap();
        let node = layout.node(NodeId(0)).unwrap();
        let mut stem = (0..=20)
            .map(|step| node.stem.unwrap().toward(node.rect.centre, f64::from(step) / 20.0));
        assert!(stem.all(|at| number.rect.nearest(at) > 0.0), "the stem crosses the number");
    }
}

#[test]
fn a_small_numbered_ring_with_many_items_names_only_the_selected_one() {
    let puts = (10..30).map(|it| format!("put Flights 'Flight {it}'\n")).collect::<String>();
    let session = played(&format!("cluster positions=100 n=1 r=1 w=1\n{puts}"));
    let names_others = |size| {
        let layout = Layout::of(&Scene::of(&session), size, &[]);
        assert!(layout.names.iter().any(|it| it.subject == Subject::Focus));
        layout.names.iter().any(|it| matches!(it.subject, Subject::Item(_)))
    };
    assert_eq!([IN_LESSON[0].0, IN_LESSON[3].0].map(names_others), [true, false]);
}
