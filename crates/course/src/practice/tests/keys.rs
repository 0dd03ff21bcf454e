//! The keys, against worked examples, the rules of a textbook, and runs of the engine.

use serde_json::{Value, json};

use super::drawn;
use crate::practice::{Exercise, Kind, Line};
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::EventKind;
use ringscope_page::session::{PageSession, opening};
use ringscope_scenario::item_key;

#[test]
fn worked_examples_have_their_answers() {
    for (line, answer) in [
        (
            "replicas positions=64 tokens='A:4 B:21,50 C:38' n=2 keys='3 21 40'",
            json!({"nodes":{"3":["A","B"],"21":["B","C"],"40":["B","A"]}}),
        ),
        (
            "replicas positions=100 tokens='N1:10 N2:40 N3:70' zones='r1:N1,N2 r2:N3' n=3 keys='tea:5'",
            json!({"nodes":{"tea":["N1","N3","N2"]}}),
        ),
        (
            "replicas positions=64 tokens='4 21 38' n=1 keys='22 114'",
            json!({"nodes":{"22":["38"],"114":["4"]}}),
        ),
        (
            "moves positions=100 tokens='A:10 B:45 C:72 D:90' n=2 keys='5 30 50' change='remove B'",
            json!({"receives":{"5":["C"],"30":["D"],"50":[]}}),
        ),
        (
            "moves positions=100 tokens='A:10 B:45 C:72 D:90' n=2 keys='5 30 50' change='add E at=55'",
            json!({"receives":{"5":[],"30":["E"],"50":["E"]}}),
        ),
        (
            "load positions=100 tokens='A:10 B:45 C:72' n=2 rate=200 capacity=150",
            json!({"operations":{"A":130,"B":146,"C":124},"highest_rate":205}),
        ),
        (
            "access key='room,sent' indexes='by-user:user,sent' finds='room=,sent= room=,sent> user= sent>'",
            json!({"operations":["GetItem","Query","Query by-user","Scan"]}),
        ),
        (
            "quorums n=5 r=2 w=3",
            json!({"can_be_stale":true,"reads_survive":3,"writes_survive":2,"least_r":3}),
        ),
        (
            "read versions='A:4 B:9 C:4 D:9 E:9' responses='A C D'",
            json!({"returns":9,"is_newest":true,"repairs":["A","C"]}),
        ),
        (
            "hints positions=100 tokens='A:0 B:20 C:40 D:60 E:80' n=3 w=2 key=14 down='B C'",
            json!({"replicas":["D"],"hints":["E","A"],"strict":false,"sloppy":true}),
        ),
        (
            "merkle left='3 8 1 6 4 9 2 7' right='3 5 1 6 4 9 2 11'",
            json!({"comparisons":11,"sends":[2,8]}),
        ),
        (
            "stamps events='P:>a,.,<b Q:.,<a,>b'",
            json!({"lamport":{"P":[1,2,4],"Q":[1,2,3]},"vectors":{"P":[[1,0],[2,0],[3,3]],"Q":[[0,1],[1,2],[1,3]]}}),
        ),
        (
            "clocks writes='D1:Sx D2:Sx<D1 D3:Sy<D2 D4:Sz<D2'",
            json!({"clocks":{"D1":[1,0,0],"D2":[2,0,0],"D3":[2,1,0],"D4":[2,0,1]},"siblings":["D3","D4"]}),
        ),
        (
            "order clocks='a:1,0,0 b:1,1,0 c:1,0,1 d:2,1,0'",
            json!({"parents":{"a":[],"b":["a"],"c":["a"],"d":["b"]},"siblings":["c","d"]}),
        ),
        (
            "order clocks='a: [(Sx, 1)]; b: Sx:1, Sy:1 c:[Sx=2]'",
            json!({"parents":{"a":[],"b":["a"],"c":["a"]},"siblings":["b","c"]}),
        ),
        (
            "order clocks='1,0 0,1 1,1'",
            json!({"parents":{"a":[],"b":[],"c":["a","b"]},"siblings":["c"]}),
        ),
        (
            "order clocks='[1, 1, 0], [1, 0, 1], [0, 0, 0]'",
            json!({"parents":{"a":["c"],"b":["c"],"c":[]},"siblings":["a","b"]}),
        ),
        (
            "read versions='C:1 A:1 B:2' responses='A B C'",
            json!({"returns":2,"is_newest":true,"repairs":["A","C"]}),
        ),
        (
            "quorums n=16 r=8 w=9",
            json!({"can_be_stale":false,"reads_survive":8,"writes_survive":7,"least_r":8}),
        ),
        (
            "replicas positions=32 tokens='Node 4, Node 12, Node 20' n=1 keys='Key 9, Key 21'",
            json!({"nodes":{"9":["Node 12"],"21":["Node 4"]}}),
        ),
        (
            "replicas tokens='N1 10, N2 40' n=1 keys='K1 30, K2 45'",
            json!({"nodes":{"K1":["N2"],"K2":["N1"]}}),
        ),
        ("replicas tokens='4 40' n=1 keys='K1 30'", json!({"nodes":{"K1":["40"]}})),
        (
            "replicas tokens='4 40' n=1 keys='tea:35 coffee:700'",
            json!({"nodes":{"tea":["40"],"coffee":["4"]}}),
        ),
        (
            "moves positions=32 tokens='4 20' n=1 keys=9 change='add node 12'",
            json!({"receives":{"9":["12"]}}),
        ),
        (
            "moves positions=32 tokens='4 12 20' n=1 keys=9 change='remove node 12'",
            json!({"receives":{"9":["20"]}}),
        ),
        (
            "moves tokens='Node 4, Node 20' n=1 keys='9 99' change='add Node 115'",
            json!({"receives":{"9":[],"99":["Node 115"]}}),
        ),
        (
            "hints tokens='Node 4, Node 12, Node 20, Node 28' n=2 w=2 key=9 down='Node 12, 28'",
            json!({"replicas":["Node 20"],"hints":["Node 4"],"strict":false,"sloppy":true}),
        ),
        (
            "history start=0 operations='Ann:w1@0-9 Bob:r1@1-3 Cy:r0@5-7'",
            json!({"is_linearizable":false}),
        ),
        (
            "history start=7 operations='Ann:r9@0-4 Bob:c7>9@2-6'",
            json!({"is_linearizable":true,"order":[2,1]}),
        ),
    ] {
        assert_eq!(
            Exercise::of(line).unwrap_or_else(|error| panic!("{line}: {error}")).answer(),
            answer,
            "{line}"
        );
    }
    for kind in Kind::ALL {
        assert_eq!(
            Exercise::of(&Line::example(kind).to_string()).unwrap().line,
            Line::example(kind)
        );
    }
}

#[test]
fn clocks_that_no_writes_can_give_have_no_cluster() {
    let has_cluster = |line| Exercise::of(line).unwrap().offer().is_some();
    assert!(has_cluster("order clocks='1,0 2,0 1,1'"));
    assert!(!has_cluster("order clocks='0,1,0 0,0,1 1,1,0 1,0,1'"));
}

fn number(line: &Line, name: &str) -> usize {
    line.get(name).parse().unwrap()
}

fn pairs<'a>(line: &'a Line, name: &str) -> impl Iterator<Item = (&'a str, &'a str)> {
    line.get(name).split_whitespace().map(|it| it.split_once(':').unwrap())
}

fn tokens(line: &Line) -> Vec<(&str, usize)> {
    pairs(line, "tokens")
        .flat_map(|(node, all)| all.split(',').map(move |it| (node, it.parse().unwrap())))
        .collect()
}

/// All nodes, in the order in which a finger meets them that moves clockwise from a key.
fn clockwise<'a>(line: &Line, tokens: &[(&'a str, usize)], key: usize) -> Vec<&'a str> {
    let mut met = Vec::new();
    for position in (key..).take(number(line, "positions")).map(|it| it % number(line, "positions"))
    {
        met.extend(
            tokens.iter().find(|it| it.1 == position && !met.contains(&it.0)).map(|it| it.0),
        );
    }
    met
}

#[test]
fn keys_on_a_ring_follow_the_rule_of_the_textbook() {
    for (exercise, ..) in drawn(Kind::Replicas, 50) {
        let line = &exercise.line;
        for key in line.list("keys") {
            let (all, zone) =
                (clockwise(line, &tokens(line), key.parse().unwrap()), |node: &str| {
                    pairs(line, "zones").position(|it| it.1.contains(node))
                });
            let (mut firsts, others): (Vec<&str>, Vec<&str>) = all
                .iter()
                .partition(|node| all.iter().find(|it| zone(it) == zone(node)) == Some(node));
            firsts.extend(others);
            assert_eq!(
                exercise.answer()["nodes"][key],
                json!(firsts[..number(line, "n")]),
                "{line}"
            );
        }
    }
    for (exercise, ..) in drawn(Kind::Moves, 50) {
        let (line, mut after) = (&exercise.line, tokens(&exercise.line));
        match line.get("change").split([' ', '=']).collect::<Vec<_>>()[..] {
            ["add", node, "at", at] => after.push((node, at.parse().unwrap())),
            ref words => after.retain(|it| it.0 != words[1]),
        }
        for key in line.list("keys") {
            let [before, after] = [&tokens(line), &after]
                .map(|it| clockwise(line, it, key.parse().unwrap())[..number(line, "n")].to_vec());
            assert_eq!(
                exercise.answer()["receives"][key],
                Value::from_iter(after.into_iter().filter(|it| !before.contains(it))),
                "{line}"
            );
        }
    }
    for (exercise, ..) in drawn(Kind::Load, 15) {
        let (line, answer) = (&exercise.line, exercise.answer());
        let replicas = Vec::from_iter(
            (0..100)
                .flat_map(|key| clockwise(line, &tokens(line), key)[..number(line, "n")].to_vec()),
        );
        let at_rate =
            |rate: usize, node: &str| rate * replicas.iter().filter(|it| **it == node).count();
        let overloads = |rate| {
            tokens(line).iter().any(|it| at_rate(rate, it.0) > 100 * number(line, "capacity"))
        };
        assert!(
            tokens(line)
                .iter()
                .all(|it| answer["operations"][it.0] == at_rate(number(line, "rate"), it.0) / 100),
            "{line}"
        );
        assert_eq!(answer["highest_rate"], (1..).find(|it| overloads(*it)).unwrap() - 1, "{line}");
    }
    for (exercise, ..) in drawn(Kind::Hints, 50) {
        let (line, n) = (&exercise.line, number(&exercise.line, "n"));
        let all = clockwise(line, &tokens(line), number(line, "key"));
        let (replicas, hints): (Vec<&str>, Vec<&str>) = all
            .iter()
            .filter(|it| !line.get("down").contains(**it))
            .take(n)
            .partition(|it| all[..n].contains(it));
        let [strict, sloppy] =
            [replicas.len(), replicas.len() + hints.len()].map(|it| it >= number(line, "w"));
        assert_eq!(
            exercise.answer(),
            json!({"replicas": replicas, "hints": hints, "strict": strict, "sloppy": sloppy}),
            "{line}"
        );
    }
}

#[test]
fn a_stamp_counts_the_events_that_happen_before() {
    for (exercise, ..) in drawn(Kind::Stamps, 50) {
        let events =
            Vec::from_iter(pairs(&exercise.line, "events").flat_map(|(name, all)| {
                all.split(',').enumerate().map(move |it| (name, it.0, it.1))
            }));
        let causes = |at: usize| {
            let sender = events[at]
                .2
                .strip_prefix('<')
                .and_then(|name| events.iter().position(|it| it.2.strip_prefix('>') == Some(name)));
            sender.into_iter().chain((events[at].1 > 0).then(|| at - 1))
        };
        for (at, (process, place, _)) in events.iter().enumerate() {
            let (mut past, mut front, mut longest_chain) = (Vec::new(), vec![at], 0);
            while !front.is_empty() {
                past.extend(front.iter().copied());
                (front, longest_chain) =
                    (front.into_iter().flat_map(causes).collect(), longest_chain + 1);
            }
            let count = |name| {
                (0..events.len()).filter(|it| past.contains(it) && events[*it].0 == name).count()
            };
            assert_eq!(exercise.answer()["lamport"][process][place], longest_chain);
            assert_eq!(
                exercise.answer()["vectors"][process][place],
                Value::from_iter(pairs(&exercise.line, "events").map(|it| count(it.0)))
            );
        }
    }
}

#[test]
fn the_order_of_versions_gives_their_writes_back() {
    for (exercise, ..) in drawn(Kind::Clocks, 50) {
        let answer = exercise.answer();
        let clocks = Vec::from_iter(
            answer["clocks"]
                .as_object()
                .unwrap()
                .iter()
                .map(|(name, clock)| format!("{name}:{clock}")),
        );
        let order = Exercise::of(&format!("order clocks='{}'", clocks.join(" "))).unwrap().answer();
        assert_eq!(order["siblings"], answer["siblings"]);
        for (name, write) in pairs(&exercise.line, "writes") {
            let read = Vec::from_iter(write.split(['<', ',']).skip(1));
            assert!(
                order["parents"][name]
                    .as_array()
                    .unwrap()
                    .iter()
                    .all(|it| read.contains(&it.as_str().unwrap())),
                "{}",
                exercise.line
            );
            assert_eq!(
                answer["siblings"].as_array().unwrap().contains(&json!(name)),
                pairs(&exercise.line, "writes").all(|it| !it.1.contains(name))
            );
        }
    }
}

#[test]
fn a_descent_compares_both_halves_of_what_differs() {
    fn comparisons(left: &[&str], right: &[&str]) -> usize {
        let half = left.len() / 2;
        1 + if left == right || half == 0 {
            0
        } else {
            comparisons(&left[..half], &right[..half]) + comparisons(&left[half..], &right[half..])
        }
    }
    for (exercise, ..) in drawn(Kind::Merkle, 50) {
        let (left, right) = (exercise.line.list("left"), exercise.line.list("right"));
        let sends = Vec::from_iter((1..=left.len()).filter(|it| left[it - 1] != right[it - 1]));
        assert_eq!(
            exercise.answer(),
            json!({"comparisons": comparisons(&left, &right), "sends": sends})
        );
    }
}

#[test]
fn a_history_is_linearizable_if_any_order_is_accepted() {
    fn orders(count: usize) -> Vec<Vec<usize>> {
        let inserted = |order: Vec<usize>| {
            (0..count).map(move |at| [&order[..at], &[count - 1], &order[at..]].concat())
        };
        if count == 0 {
            vec![Vec::new()]
        } else {
            orders(count - 1).into_iter().flat_map(inserted).collect()
        }
    }
    for (exercise, ..) in drawn(Kind::History, 12) {
        let mut orders = orders(exercise.line.get("operations").split(' ').count()).into_iter();
        let fits =
            orders.any(|it| exercise.problem.accepts(0, &crate::practice::Reply::Chosen(it)));
        assert_eq!(exercise.answer()["is_linearizable"], fits, "{}", exercise.line);
    }
}

/// Runs the commands of an exercise, and returns the last answer to a client.
fn run(exercise: &Exercise) -> (PageSession, Option<Answer>) {
    let mut session = opening::session();
    for command in exercise.offer().unwrap().commands {
        session
            .act_and_wait(&command)
            .unwrap_or_else(|error| panic!("{}: {command}: {error}", exercise.line));
    }
    session.act_and_wait("run 2s").unwrap();
    let last = session.history().events().iter().rev().find_map(|it| match &it.kind {
        EventKind::Answered { answer, .. } => Some(Answer::clone(answer)),
        _ => None,
    });
    (session, last)
}

/// The values of an attribute in the items of a read's answer.
fn returned(answer: Option<Answer>, attribute: &str) -> Vec<Value> {
    let items = match answer {
        Some(Answer::Read { item, .. }) => Vec::from_iter(item),
        Some(Answer::Siblings { items, .. }) => items.into_iter().map(|it| it.1).collect(),
        other => panic!("{other:?}"),
    };
    items
        .iter()
        .map(|it| serde_json::from_str::<Value>(&it.to_json()).unwrap()[attribute].clone())
        .collect()
}

#[test]
fn a_cluster_does_what_the_key_says() {
    for (exercise, ..) in drawn(Kind::Quorums, 10) {
        let is_stale = returned(run(&exercise).1, "value") == ["old"];
        assert_eq!(exercise.answer()["can_be_stale"], is_stale, "{}", exercise.line);
    }
    for (exercise, ..) in drawn(Kind::Read, 10) {
        let ((session, answer), key) = (run(&exercise), exercise.answer());
        assert_eq!(returned(answer, "version"), [key["returns"].clone()], "{}", exercise.line);
        let item = item_key(session.world(), "Items", "x").unwrap();
        let has = |node: &str, version: &str| {
            let held = session.world().store(node.parse().unwrap()).unwrap().get(&item).unwrap();
            held.live().all(|it| it.1.to_json().contains(&format!(":{version}}}")))
        };
        assert_eq!(
            key["repairs"],
            Value::from_iter(
                pairs(&exercise.line, "versions").filter(|it| !has(it.0, it.1)).map(|it| it.0)
            ),
            "{}",
            exercise.line
        );
    }
    for (exercise, ..) in drawn(Kind::Hints, 10) {
        let ((session, answer), key) = (run(&exercise), exercise.answer());
        assert_eq!(
            key["sloppy"],
            matches!(answer, Some(Answer::Written { .. })),
            "{}",
            exercise.line
        );
        let item = item_key(session.world(), "Keys", exercise.line.get("key")).unwrap();
        let holders = session.world().replicas(&item).into_iter().filter(|it| !it.hints.is_empty());
        let mut hints = Vec::from_iter(
            key["hints"]
                .as_array()
                .unwrap()
                .iter()
                .map(|it| it.as_str().unwrap().parse::<NodeId>().unwrap()),
        );
        hints.sort();
        assert_eq!(
            holders.map(|it| it.node).collect::<std::collections::BTreeSet<_>>(),
            hints.into_iter().collect(),
            "{}",
            exercise.line
        );
    }
    for (exercise, ..) in drawn(Kind::Clocks, 10).chain(drawn(Kind::Order, 10)) {
        let mut siblings = returned(run(&exercise).1, "version");
        siblings.sort_by_key(Value::to_string);
        assert_eq!(exercise.answer()["siblings"], json!(siblings), "{}", exercise.line);
    }
    for (exercise, ..) in drawn(Kind::Moves, 3) {
        let session = run(&exercise).0;
        for (key, nodes) in exercise.answer()["receives"].as_object().unwrap() {
            let (world, nodes) = (session.world(), nodes.as_array().unwrap());
            let stores = |node: &Value| {
                world
                    .store(node.as_str().unwrap().parse().unwrap())
                    .unwrap()
                    .get(&item_key(world, "Keys", key).unwrap())
                    .is_some()
            };
            assert!(nodes.iter().all(stores), "{}", exercise.line);
        }
    }
    for (exercise, ..) in [Kind::Replicas, Kind::Load, Kind::Access, Kind::Merkle]
        .into_iter()
        .flat_map(|it| drawn(it, 2))
    {
        let (_, answer) = run(&exercise);
        assert!(
            !matches!(answer, Some(Answer::Failed { .. })) || exercise.kind() == Kind::Load,
            "{}",
            exercise.line
        );
    }
}
