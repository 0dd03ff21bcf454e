use std::collections::BTreeSet;

use super::*;
use crate::data::table::{add_index, songs};
use crate::data::tables::Reply;
use crate::session::opening;
use crate::sweep::Sweep;
use ringscope_engine::base::RandomStream;

fn clause(attribute: &str, test: &str, value: &str) -> Clause {
    Clause {
        attribute: attribute.into(),
        test: test.into(),
        value: value.into(),
        other: value.into(),
    }
}

fn plan(session: &PageSession, conditions: &str) -> Plan {
    let rows = conditions.split(", ").map(|row| row.split(' ').collect::<Vec<_>>());
    let clauses: Vec<_> = rows.map(|row| clause(row[0], row[1], row[2])).collect();
    Find(session.current_table().unwrap(), &clauses, &Order::default()).view(session).unwrap()
}

fn reply(session: &mut PageSession, request: &Request) -> Reply {
    session.act_and_wait(&request.line()).unwrap_or_else(|it| panic!("{}: {it}", request.body));
    let (_, response) = session.take_responses().pop().unwrap();
    assert_eq!(response.status, 200, "{}", response.body);
    Reply::of(&response.body)
}

fn with_songs() -> PageSession {
    let mut session = opening::session();
    songs(&[]).take(&mut session).unwrap();
    session.act("run 1s").unwrap();
    session
}

#[test]
fn the_narrowest_operation_is_chosen() {
    let mut session = with_songs();
    for (conditions, title, counts) in [
        ("artist = Muse, year = 2006", "GetItem on Songs", None),
        ("artist = Muse, year = 2006, genre = pop", "Query on Songs", Some([0, 1])),
        ("artist = Muse, year <= 2007, year >= 999", "Query on Songs", Some([1, 1])),
        ("genre = rock, year >= 2000", "Query on by-genre", Some([2, 2])),
        ("genre = rock, title contains light", "Query on by-genre", Some([1, 3])),
        ("genre = rock, year <> 2006", "Scan on Songs", Some([2, 4])),
        ("artist = Muse, year = soon", "Scan on Songs", Some([0, 4])),
    ] {
        let plan = plan(&session, conditions);
        let reply = reply(&mut session, &plan.request(None));
        assert_eq!((&*plan.title, reply.counts), (title, counts), "{conditions}");
        assert_eq!(
            reply.units.as_deref(),
            Some(if title == "Scan on Songs" { "2" } else { "0.5" })
        );
    }
}

#[test]
fn a_number_that_is_compared_as_text_is_pointed_out() {
    let session = with_songs();
    let warns = |conditions| plan(&session, conditions).reason.contains("is a String, so 10");
    assert_eq!(
        ["title > 5", "title = 5", "title > b", "year > 5"].map(warns),
        [true, false, false, false]
    );
}

#[test]
fn the_index_that_a_scan_offers_serves_once_playback_has_filled_it() {
    let (mut session, conditions) = (with_songs(), "year > 2000, title = Uprising");
    let keys = plan(&session, conditions).wanted_index.unwrap();
    let offer = add_index(session.current_table().unwrap(), &keys);
    session.act(&offer.commands[0]).unwrap();
    let early = plan(&session, conditions);
    assert_eq!(
        (&*early.reason, early.wanted_index),
        ("The index by-title is still backfilling.", None)
    );
    assert!(early.is_early);
    session.begin_line(&offer.commands[1]).unwrap();
    while session.is_animating() {
        session.frame(16.0, &mut || true);
    }
    assert_eq!(plan(&session, conditions).title, "Query on by-title");
}

#[test]
fn a_scan_continues_after_one_megabyte() {
    let mut session = opening::session();
    for key in 0..5 {
        let put = format!(r#"put Big {key} '{{"a.b":1,"text":"{}"}}' w=3"#, "x".repeat(390_000));
        session.act_and_wait(&put).unwrap();
    }
    let plan = plan(&session, "a.b = 1");
    let first = reply(&mut session, &plan.request(None));
    let second = reply(&mut session, &plan.request(first.next.as_deref()));
    assert_eq!((first.items.len() + second.items.len(), second.next), (5, None));
}

fn pick<T: Copy>(random: &mut RandomStream, all: &[T]) -> T {
    all[random.below(all.len() as u64) as usize]
}

/// A table whose items lack attributes or have them with other types, and indexes of every kind.
fn untidy_table(random: &mut RandomStream) -> PageSession {
    let mut session = opening::session();
    session.act("table Things p 's:N'").unwrap();
    for _ in 0..16 {
        let (p, s) = (pick(random, &["x", "y", "xy"]), pick(random, &[1, 2, 9, 10]));
        let a = pick(random, &[r#""a":"x","#, r#""a":"y","#, r#""a":"","#, ""]);
        let b = pick(random, &[r#""b":2,"#, r#""b":10,"#, r#""b":2,"#, r#""b":"x","#, ""]);
        let c = pick(random, &["x", "y"]);
        session.act_and_wait(&format!(r#"put Things {p}/{s} '{{{a}{b}"c":"{c}"}}' w=3"#)).unwrap();
    }
    for (at, keys) in ["a b:N", "c a", "b:N", "a+c s:N", "c b:N+s:N", "s:N p"].iter().enumerate() {
        let keys = keys.replace(' ', "' '");
        let project = pick(random, &["all", "all", "all", "keys", "c"]);
        session.act(&format!("index Things by-{at} '{keys}' project={project}")).unwrap();
    }
    session.act("run 5s").unwrap();
    session
}

#[test]
fn every_plan_returns_the_items_of_a_filtered_scan() {
    let mut titles = BTreeSet::new();
    for seed in 0..Sweep::Small.count(8) {
        let random = &mut RandomStream::new(seed, "find");
        let mut session = untidy_table(random);
        for round in 0..200 {
            if round == 150 {
                session.act("index Things late c").unwrap();
            }
            let keys = pick(random, &["", "p", "p s", "a b", "c a", "b", "a c", "c b", "s", "c"]);
            let more = pick(random, &["p", "s", "a", "b", "c"]);
            let more = (keys.is_empty() || random.below(2) == 0).then_some(more);
            let clauses: Vec<Clause> = keys
                .split_whitespace()
                .chain(more)
                .map(|name| {
                    let any = pick(random, &TESTS).0;
                    let values = if "sb".contains(name) {
                        ["2", "10", "2", "9", "x"]
                    } else {
                        ["x", "y", "x", "xy", ""]
                    };
                    let test = pick(random, &["=", "=", "=", "=", ">=", "<=", any, any]);
                    clause(name, test, pick(random, &values))
                })
                .collect();
            let plan = Find(session.current_table().unwrap(), &clauses, &Order::default())
                .view(&session)
                .unwrap();
            let (mut writer, mut scan) = (PlaceholderWriter::default(), Object::new());
            let terms = clauses.iter().map(|it| {
                it.expression(&mut writer, (it.test == "begins_with").then_some(KeyKind::S))
                    .unwrap()
            });
            scan.text("FilterExpression", &terms.collect::<Vec<_>>().join(" AND "));
            writer.write(scan.text("TableName", "Things"));
            let scan = Request { operation: "Scan".to_owned(), body: scan.end() };
            let [found, wanted] = [plan.request(None), scan].map(|request| {
                let mut items: Vec<_> =
                    reply(&mut session, &request).items.iter().map(Item::to_json).collect();
                items.sort();
                items
            });
            assert_eq!(found, wanted, "seed {seed}: {} for {clauses:?}", plan.title);
            titles.extend((!found.is_empty()).then_some(plan.title));
        }
    }
    if Sweep::Small.is_whole() {
        assert_eq!(titles.len(), 10, "each operation and each index has found items: {titles:?}");
    }
}

#[test]
fn a_value_of_another_type_is_named() {
    let mut session = opening::session();
    session.act_and_wait(r#"put Goods pen '{"price":9.5,"code":"12.5"}'"#).unwrap();
    for (condition, warning) in [
        (
            "price > cheap",
            "price is a Number, so “cheap” cannot match it. Write a number such as 1200.5.",
        ),
        ("price begins_with 9", "price is a Number, so this operator matches no item."),
        ("code > 9.99", "code is a String, so 10 comes before 5."),
        ("price > 9.99", "of the table or of an index."),
    ] {
        let reason = plan(&session, condition).reason;
        assert!(reason.ends_with(warning), "{condition}: {reason}");
    }
}

#[test]
fn the_latest_items_cost_little_only_where_a_sort_key_orders_them() {
    let mut session = opening::session();
    let mut latest = Order::default();
    latest.set_newest_first(true);
    let fill = "2000 'room=choice 20 60%, sent=time'";
    for (script, title, count, words) in [
        (
            format!("table Rooms room sent\nfill Rooms {fill}"),
            "Query on Rooms",
            20,
            "greatest “sent”",
        ),
        (format!("table Ids id\nfill Ids {fill}"), "Scan on Ids", 1_100, "A Scan has no order"),
        ("index Ids plain room".into(), "Query on plain", 1_100, "Without a sort key"),
        ("index Ids sorted room sent".into(), "Query on sorted", 20, "greatest “sent”"),
    ] {
        script.lines().for_each(|line| session.act_and_wait(line).unwrap());
        if let Some(line) = crate::data::lag::skip_backfill(&session) {
            session.act(&line.to_string()).unwrap();
        }
        let clauses = [clause("room", "=", "room-1")];
        let plan =
            Find(session.current_table().unwrap(), &clauses, &latest).view(&session).unwrap();
        assert!(plan.title == title && plan.reason.contains(words), "{title}: {}", plan.reason);
        let reply = reply(&mut session, &plan.request(None));
        if count == 20 {
            let times =
                Vec::from_iter(reply.items.iter().map(|it| it.get("sent").unwrap().to_json()));
            assert!(times.len() == 20 && times.is_sorted_by(|a, b| a > b));
            assert_eq!(reply.units.as_deref(), Some("0.5"));
        } else {
            assert!(reply.items.len() > count, "{title}");
        }
    }
}
