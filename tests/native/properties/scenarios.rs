//! Scenarios of all commands: no line panics or exceeds its budget, and a scenario always gives the
//! same run.

use std::collections::BTreeSet;

use crate::sweep::Sweep;
use proptest::prelude::*;
use ringscope::base::{ClientId, Digest, RandomStream};
use ringscope::scenario::{Line, Session, parse, session_log};
use ringscope::sim::{Origin, World};
use ringscope::travel::Budget;

/// The work of one line: little, so that many lines reach it.
const WORK: u64 = 10_000;
/// The most that the data of a scenario adds to it.
const FOR_DATA: u64 = 32 * 1_500;

/// Forms of lines, each with its weight; 0 is for a slow one, which is rare. `<a|b>` is one of `a` and `b`. `$NAME` is one of [`WORDS`],
/// or something that the cluster has at that point: see [`Writer::word`].
const FORMS: &[(u32, &str)] = &[
    (1, "$CLUSTER"),
    (2, "table <Tab id|Mus id 's:S'|Cart id resolve=siblings>"),
    (3, "index <$TABLE by-a a|$TABLE by-n a n project=keys|drop $TABLE by-a>"),
    (3, "expire $TABLE <e|e hide=true|off>"),
    (12, "$CLIENTput $ITEM $VALUE< | if=absent| if='n = 3'| w=1| old=true> $WAIT"),
    (1, "put Cart c '{}' context=last $WAIT"),
    (4, "$CLIENTget $ITEM< | consistent=true| r=1> $WAIT"),
    (3, "$CLIENTdelete $ITEM< | if='n = 3'> $WAIT"),
    (4, "$CLIENTupdate $ITEM <'SET a = \"x\"'|'ADD n 1'|'REMOVE a'> $WAIT"),
    (2, "$CLIENTquery $TABLE <'id = \"k0\"' reverse=true|'a = \"x\"' index=by-a> $WAIT"),
    (2, "$CLIENTscan $TABLE< | limit=2| consistent=true| segment=1/2| at=1ms> $WAIT"),
    (1, "search $TABLE v '[1,0]' top=2 $WAIT"),
    (5, "$CLIENTcall TransactWriteItems '{\"TransactItems\":[{\"Put\":$PUT},{\"Delete\":$KEY}]}'"),
    (2, "call <PutItem '$PUT'|GetItem '$KEY'|DeleteTable '{\"TableName\":\"$TABLE\"}'>"),
    (1, "call UpdateTable '{\"TableName\":\"$TABLE\",\"StreamSpecification\":$STREAM}'"),
    (1, "ask $LOGGED"),
    (1, "schema $LOGGED"),
    (6, "crash <$NODE|$NODE|A B C|B C D>"),
    (4, "restart $NODE"),
    (2, "pause $NODE"),
    (2, "resume $NODE"),
    (2, "wipe $NODE"),
    (2, "slow $NODE <0s|20ms|2s|10s>"),
    (1, "clock $NODE <skew=1h|skew='-5s'|drift=200>"),
    (1, "date $SPAN< | stands=true>"),
    (2, "split <$NODE|A B|A from='B C' oneway=true>"),
    (2, "link< | A B> <latency=5s|loss=30|loss=100|duplicate=50>"),
    (2, "heal"),
    (
        3,
        "fail any any as=<throttle|error|timeout|conflict|lost-response|short-page|stale-read|stale-index> times=3",
    ),
    (2, "stale $TABLE"),
    (1, "group 2 1"),
    (1, "shard $TABLE <close|divide>"),
    (2, "abandon"),
    (1, "drop $MESSAGE"),
    (2, "delay $MESSAGE $SPAN"),
    (1, "duplicate $MESSAGE"),
    (3, "replicate $TABLE us-east-1< | eu-west-1| us-west-2 consistency=strong witness=us-east-2>"),
    (1, "isolate $REGION"),
    (1, "lag $REGION <2s|1h>"),
    (3, "add< | weight=2>"),
    (2, "remove $NODE"),
    (2, "replace $NODE"),
    (1, "weigh $NODE <0.5|2>"),
    (1, "vnodes <1|3|8>"),
    (1, "move $TOKEN to=$NODE"),
    (1, "shift $TOKEN to=<0|3|5|7>"),
    (1, "add< at=1| at='3,7'| zone=2| at=5 zone=1>"),
    (1, "zone <1|2> <crash|restart|pause|resume>"),
    (1, "cut $TOKEN at=<0|4|8|c>123456789abcdef0123456789abcdef to=$NODE"),
    (1, "cancel"),
    (1, "divide $ITEM"),
    (1, "handover $NODE< | to=$NODE>"),
    (1, "partitions< | $TABLE>"),
    (1, "log $ITEM"),
    (1, "plan <'add'|'remove $NODE'>"),
    (2, "at $SPAN $LATER"),
    (3, "in $SPAN $LATER"),
    (3, "workload< 50ms| 2s| 1h|> rate=<1|200> items=20 reads=<0|90> size=<10|4000>"),
    (1, "workload 2s rate=200 items=20 retries=3< | backoff=1s| budget=10>"),
    (1, "workload 1s rate=100 reads=50 keys=stored table=$TABLE"),
    (1, "fill $TABLE <1|40>< 'n=number 9, room=choice 3 50%'|>< wait=false|>"),
    (2, "workload <stop|stop|set rate=50>"),
    (2, "set capacity=<off|5|100>< | queue=2| late=drop| service=fixed>"),
    (1, "capacity $NODE <off|1|50>"),
    (2, "set <r=1 w=1|r=3 w=3|network=wan|routing=token-aware|coordinator=any|$MODE>"),
    (2, "set $MODE"),
    (10, "run"),
    (10, "run $SPAN"),
    (2, "run <until=$SPAN|after=500|after=18446744073709551615>"),
    (2, "step< | 7| 300| 1000000>"),
    (1, "suspend <off|until=$SPAN>"),
    (3, "back< | 4| 10000>"),
    (2, "forward< | 3>"),
    (2, "goto <start|end|$SPAN|event=40|mark=m>"),
    (1, "undo"),
    (1, "mark m"),
    (1, "branch <main|b2|rename=other>"),
    (1, "compare main b2"),
    (1, "discard <main|b2>"),
    (1, "snapshot s"),
    (1, "snapshots< | off| every=10s keep=2| every=1ms keep=3>"),
    (3, "restore <s|bak as=Res $WAIT|$TABLE at=$SPAN as=Res $WAIT>"),
    (2, "backup <$TABLE as=bak $WAIT|drop bak>"),
    (2, "pitr $TABLE <on|on days=1|off>"),
    (1, "trace <on|off|all>"),
    (1, "replicas $ITEM"),
    (1, "locate $ITEM"),
    (1, "check< | $TABLE>"),
    (1, "regions< | $ITEM>"),
    (1, "help< | run>"),
    (1, "indexes"),
    (1, "topology"),
    (1, "balancer"),
    (1, "workloads"),
    (2, "why"),
    (1, "nodes"),
    (1, "network"),
    (1, "messages"),
    (1, "ring"),
    (0, "placements"),
    (1, "hints"),
    (1, "views"),
    (1, "traffic"),
    (1, "digest"),
    (1, "backups"),
    (1, "branches"),
];

const WORDS: &[(&str, &str)] = &[
    ("CLUSTER", "cluster nodes=<3|4|5> seed=<1|2|3> timeout=<30ms|1s|1s|1m> $PROTOCOL"),
    (
        "PROTOCOL",
        "<vnodes=1 $MODE|vnodes=4 $MODE|positions=8 $MODE|positions=100 $MODE|replication=leader><|| zones=2>",
    ),
    (
        "MODE",
        "<gossip=1s|gossip=off|gossip=100ms|anti_entropy=off|anti_entropy=1s|quorum=sloppy|\
         timestamps=hlc|timestamps=quorum|repair=blocking|balancer=storage|collection=off>",
    ),
    ("CLIENT", "<|||client2: |$REGION: >"),
    ("REGION", "<us-east-1|eu-west-1|us-west-2>"),
    ("NODE", "<A|B|C|D|E>"),
    ("TABLE", "<Tab|Tab|Mus>"),
    ("ITEM", "<Tab k0|Tab k1|Tab k2|Mus k0/s0|Mus k0/s1>"),
    ("VALUE", "'{\"a\":\"<x|y>\",\"n\":<3|4>,\"e\":<1767225601|1767312000>,\"v\":[1,2]}'"),
    ("PUT", "{\"TableName\":\"Tab\",\"Item\":{\"id\":{\"S\":\"<k0|k1>\"}}}"),
    ("KEY", "{\"TableName\":\"Tab\",\"Key\":{\"id\":{\"S\":\"k2\"}}}"),
    ("STREAM", "{\"StreamEnabled\":true,\"StreamViewType\":\"NEW_IMAGE\"}"),
    ("WAIT", "wait=<true|false>"),
    ("SPAN", "<300us|50ms|2s|70s|20m|30d|3000d>"),
    ("LATER", "'<crash $NODE|restart $NODE|heal|add|get $ITEM|workload 1s items=20>'"),
];

/// Writes lines for the present state of a cluster.
struct Writer<'a> {
    random: RandomStream,
    world: Option<&'a World>,
}

impl Writer<'_> {
    fn pick<T>(&mut self, mut all: Vec<T>) -> Option<T> {
        let count = all.len() as u64;
        (count > 0).then(|| all.swap_remove(self.random.below(count) as usize))
    }

    /// Replaces the choices and the words of a form.
    fn fill(&mut self, form: &str) -> String {
        let Some(at) = form.find(['<', '$']) else { return form.to_owned() };
        let (before, rest) = (&form[..at], &form[at + 1..]);
        let (part, after) = if form[at..].starts_with('<') {
            let (choices, after) = rest.split_once('>').expect("a choice ends");
            (self.pick(choices.split('|').collect()).unwrap_or_default().to_owned(), after)
        } else {
            let end = rest.find(|c: char| !c.is_ascii_uppercase()).unwrap_or(rest.len());
            (self.word(&rest[..end], before), &rest[end..])
        };
        format!("{before}{}{}", self.fill(&part), self.fill(after))
    }

    fn word(&mut self, name: &str, before: &str) -> String {
        if let Some((_, form)) = WORDS.iter().find(|(word, _)| *word == name) {
            return (*form).to_owned();
        }
        let world = self.world.expect("the first line creates a cluster");
        let (all, otherwise): (Vec<String>, _) = match name {
            "MESSAGE" => {
                let messages: BTreeSet<_> = world.flights().map(|it| it.message).collect();
                (messages.iter().map(ToString::to_string).collect(), "m1")
            }
            "TOKEN" => {
                let vnodes = world.preference_lists().ring().vnodes().iter();
                (vnodes.map(|vnode| format!("{:032x}", vnode.token.0)).collect(), "")
            }
            // The argument of such a line in the session log.
            "LOGGED" => {
                let log = session_log(world);
                let lines = log.lines().filter_map(|line| line.strip_prefix(before));
                (lines.map(str::to_owned).collect(), "AA")
            }
            _ => panic!("there is no word {name}"),
        };
        self.pick(all).unwrap_or_else(|| otherwise.to_owned())
    }
}

fn session() -> Session {
    Session::default().with_budget(Budget::of(WORK))
}

fn world(session: &Session) -> &World {
    session.world().expect("the first line creates a cluster")
}

fn digests(world: &World) -> (Digest, Digest) {
    (world.trace().digest(), world.state_digest())
}

/// Runs a line, and returns its output or its error.
fn say(session: &mut Session, text: &str) -> String {
    let (line, client) = parse(text).unwrap_or_else(|error| panic!("{text}: {error}"));
    let before = session.world().map_or(0, World::happenings);
    let output = session.execute(&line, client).unwrap_or_else(|error| error.message);
    let steps = world(session).happenings().saturating_sub(before);
    let most = match line {
        // These go to a position that the run has reached.
        Line::Goto { .. } | Line::Branch { .. } => u64::MAX,
        Line::Forward(count) => count.unwrap_or(1) * 100_000,
        _ => WORK + FOR_DATA,
    };
    assert!(steps <= most, "{text} took {steps} steps");
    output
}

/// The forms of a scenario's lines, each with the seed of its choices.
fn scenario() -> impl Strategy<Value = Vec<(&'static str, u64)>> {
    let weighted = FORMS.iter().flat_map(|(weight, form)| (0..(20 * weight).max(1)).map(|_| *form));
    let line = (prop::sample::select(weighted.collect::<Vec<_>>()), any::<u64>().no_shrink());
    (any::<u64>(), prop::collection::vec(line, 1..50)).prop_map(|(seed, lines)| {
        // A numbered ring takes the first form of each table, and any other ring the second.
        let placed = ["table Tab id at='k0:3 k1:3 k2:0'", "table Mus id 's:S' at='k0:5'"];
        let first = ["$CLUSTER", placed[0], "table Tab id", placed[1], "table Mus id 's:S'"];
        let first = first.map(|form| (form, seed));
        first.into_iter().chain(lines).collect()
    })
}

#[test]
fn the_scenarios_have_every_command() {
    let mut session = session();
    say(&mut session, "cluster");
    let help = session.execute(&Line::Help(None), ClientId(0)).expect("it only reads");
    let name = |line: &str| line.split([' ', ',', '<']).next().map(str::to_lowercase);
    let forms = FORMS.iter().map(|(_, form)| form.trim_start_matches("$CLIENT"));
    let written: BTreeSet<_> =
        forms.filter_map(|form| name(form.trim_start_matches('$'))).collect();
    assert_eq!(written, help.lines().filter_map(name).collect());
}

#[test]
fn a_log_replays_the_deletion_of_a_table_with_a_stream_and_recovery() {
    let mut first = session();
    let stream = r#"{"StreamEnabled":true,"StreamViewType":"NEW_IMAGE"}"#;
    let update =
        format!(r#"call UpdateTable '{{"TableName":"Tab","StreamSpecification":{stream}}}'"#);
    let delete = r#"call DeleteTable '{"TableName":"Tab"}'"#;
    for text in ["cluster", "put Tab k", "pitr Tab on", &update, "run 1s", delete, "run"] {
        say(&mut first, text);
    }
    assert_eq!(world(&first).archive().backups().len(), 1);
    let mut replayed = session();
    session_log(world(&first)).lines().for_each(|text| drop(say(&mut replayed, text)));
    assert_eq!(digests(world(&replayed)), digests(world(&first)));
}

#[test]
fn a_snapshot_has_the_topology_that_reached_a_disk_during_a_crash() {
    let mut session = session();
    for text in [
        "cluster nodes=4 vnodes=1 seed=3 timeout=30ms timestamps=hlc",
        "crash D",
        "remove A",
        "delete Tab k1 if='n = 3'",
        "delete Tab k0",
        "crash A B C",
    ] {
        say(&mut session, text);
    }
    let restored = World::restore(&world(&session).snapshot()).expect("it is whole");
    assert_eq!(restored.preference_lists().epoch(), world(&session).preference_lists().epoch());
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(Sweep::Large.count(96)))]

    #[test]
    fn a_scenario_ends_and_gives_the_same_run_again(forms in scenario()) {
        let (mut first, mut lines) = (session(), Vec::new());
        for (form, seed) in forms {
            let random = RandomStream::new(seed, "line");
            let text = Writer { random, world: first.world() }.fill(form);
            // Shown if the test fails.
            println!("{text}");
            lines.push((say(&mut first, &text), text));
        }
        let mut second = session();
        for (output, text) in &lines {
            prop_assert_eq!(&say(&mut second, text), output, "{}", text);
        }
        let world = world(&first);
        prop_assert_eq!(digests(self::world(&second)), digests(world));

        if world.origin() == Origin::Fresh {
            let (log, mut replayed) = (session_log(world), Session::default());
            log.lines().for_each(|text| {
                let (line, client) = parse(text).expect(text);
                replayed.execute(&line, client).expect(text);
            });
            prop_assert_eq!(digests(self::world(&replayed)), digests(world), "{}", log);
        }

        let mut copies = [world.clone(), World::restore(&world.snapshot()).expect("it is whole")];
        copies.iter_mut().for_each(|copy| copy.run_steps(500));
        let script: Vec<&str> = lines.iter().map(|(_, text)| text.as_str()).collect();
        prop_assert_eq!(digests(&copies[0]), digests(&copies[1]), "{}", script.join("\n"));
    }
}
