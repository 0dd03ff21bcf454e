//! The audit of the status of traffic: generated clusters, in which each sentence is held against the raw trace.
//!
//! It reads only the words of the status. It ignores the costs that events carry, and derives the work of a
//! node from the messages in its queue.

use std::collections::{BTreeMap, VecDeque};

use super::*;
use crate::load::balancer::latest_verdict;
use crate::sweep::Sweep;
use ringscope_engine::base::{EventSeq, RandomStream, RequestId};
use ringscope_engine::protocol::{MessageKind, Note};
use ringscope_engine::sim::{EventKind, Unserved, World};

/// The second at which something is done to the cluster, and the length of a run.
const TURN: u32 = 10;
const SECONDS: u32 = 40;
/// The seconds over which the work for a key is added up.
const REMEMBERED: usize = 4;

/// A cluster with traffic, and the lines that change it at the [`TURN`] and three seconds later.
struct Case {
    start: String,
    turns: [String; 2],
}

fn case(seed: u64) -> Case {
    let mut stream = RandomStream::new(seed, "audit of traffic");
    let mut pick = |choices: &[&'static str]| choices[stream.below(choices.len() as u64) as usize];
    let number = |text: &str| text.parse::<u32>().unwrap();
    let (nodes, capacity) = (pick(&["3", "4", "5", "7"]), pick(&["20", "40", "100"]));
    let protocol = pick(&["", "", "r=3", "quorum=sloppy", "n=1 r=1 w=1", "replication=leader"]);
    let queues = pick(&["", "", "", "queue=20", "late=drop", "service=fixed"]);
    let (timeout, vnodes) =
        (pick(&["500ms", "1s", "2s"]), pick(&["vnodes=1", "vnodes=4", "vnodes=16"]));
    let vnodes = if protocol == "replication=leader" { "" } else { vnodes };
    let (table, keys) = match pick(&["plain", "plain", "plain", "rooms", "index"]) {
        "plain" => ("", pick(&["keys=uniform", "keys=uniform", "keys=zipf", "hot=60/0"])),
        "rooms" => ("table Load room sent", "keys=stored"),
        _ => ("table Load id\nindex Load by-room room sent", "keys=stored"),
    };
    let rooms = pick(&["choice 4", "choice 8 40%", "choice 8 70%"]);
    let fill = match table {
        "" => String::new(),
        _ => format!("{table}\nfill Load 400 'room={rooms}, sent=time'"),
    };
    let weak = number(capacity) * number(pick(&["100", "100", "100", "60", "25"])) / 100;
    let replicas = if protocol.starts_with("n=1") { 1 } else { 3 };
    let full = number(nodes) * number(capacity) / replicas;
    let rate = full * number(pick(&["30", "45", "60", "75", "90", "120"])) / 100;
    let clients = pick(&["", "", "retries=3", "retries=2 backoff=200ms", "retries=3 budget=10"]);
    let load = format!("reads={} {keys} {clients}", pick(&["100", "100", "50", "0"]));
    let turns = match pick(&["none", "rush", "rush", "less", "crash", "pause", "slow", "add"]) {
        "rush" => [format!("workload 3s rate={} {load}", 2 * full), String::new()],
        "less" => [format!("workload set rate={}", full / 4), String::new()],
        "crash" => ["crash C".into(), "restart C".into()],
        "pause" => ["pause C".into(), "resume C".into()],
        "slow" => ["slow C 400ms".into(), String::new()],
        "add" => ["add".into(), String::new()],
        _ => Default::default(),
    };
    let start = format!(
        "cluster nodes={nodes} {vnodes} seed={seed} timeout={timeout} {protocol}
        {fill}
        set capacity={capacity} {queues}
        capacity B {weak}
        workload rate={rate} {load}"
    );
    Case { start, turns }
}

/// What a node was seen to do in one second.
#[derive(Default)]
struct Second {
    busy_us: u64,
    /// Whether it has refused or dropped an operation, or made one wait for a fifth of a second.
    has_delayed: bool,
    /// The operations that have come to its queue, and the updates of its index entries, by partition key.
    requests: BTreeMap<String, u32>,
    updates: BTreeMap<String, u32>,
}

/// The promise that the queues of some nodes are short again by some second.
struct Backlog {
    words: String,
    nodes: Vec<NodeId>,
    earliest: u32,
    latest: u32,
}

#[derive(Default)]
struct Audit {
    next: EventSeq,
    keys: BTreeMap<RequestId, String>,
    busy_us: BTreeMap<NodeId, u64>,
    /// The latest first.
    seconds: VecDeque<BTreeMap<NodeId, Second>>,
    backlogs: Vec<Backlog>,
    findings: Findings,
}

#[derive(Default)]
struct Findings {
    /// The number of statements that were checked, by kind.
    checked: BTreeMap<&'static str, u32>,
    wrong: Vec<String>,
}

impl Findings {
    fn check(&mut self, kind: &'static str, is_true: bool, statement: impl FnOnce() -> String) {
        *self.checked.entry(kind).or_default() += 1;
        self.wrong.extend((!is_true).then(|| format!("{kind}: {}", statement())));
    }
}

fn members(world: &World) -> Vec<NodeId> {
    world.preference_lists().members().to_vec()
}

/// Returns the nodes that a sentence names.
fn named(sentence: &str, world: &World) -> Vec<NodeId> {
    let words = Vec::from_iter(sentence.split([' ', ',', '.', ':']));
    let is_named = |node: &NodeId| match sentence.starts_with("Each node gets") {
        true => world.is_up(*node) && !world.faults().is_paused(*node),
        false => words.contains(&&*node.to_string()),
    };
    members(world).into_iter().filter(is_named).collect()
}

fn has_long_queue(world: &World, node: NodeId) -> bool {
    let limit = world.config().capacity.queue.get().unwrap_or(0);
    world.queue(node).is_some_and(|it| it.waiting > limit.max(it.capacity / 10).max(3))
}

impl Audit {
    fn watch(&mut self, session: &PageSession) {
        let (world, mut nodes) = (session.world(), BTreeMap::<NodeId, Second>::new());
        for event in session.history().events_since(self.next).since(self.next) {
            match &event.kind {
                EventKind::Asked { request, client_request } => {
                    self.keys.insert(*request, client_request.key.partition_text());
                }
                EventKind::Queued { node, request, kind, .. }
                | EventKind::Unserved { node, request, kind, why: Unserved::QueueFull, .. } => {
                    let key = request.and_then(|it| self.keys.get(&it)).cloned();
                    // A query reads twenty items.
                    let operations = if *kind == MessageKind::Query { 3 } else { 1 };
                    let second = nodes.entry(*node).or_default();
                    *second.requests.entry(key.unwrap_or_default()).or_default() += operations;
                    second.has_delayed |= match event.kind {
                        EventKind::Queued { ahead, .. } => world
                            .queue(*node)
                            .is_some_and(|it| 5 * ahead * operations >= it.capacity),
                        _ => true,
                    };
                }
                EventKind::Served { node, waited, .. }
                | EventKind::Unserved { node, waited, .. } => {
                    nodes.entry(*node).or_default().has_delayed |= waited.0 >= 200_000;
                }
                EventKind::Noted { note: Note::Queues { entry, .. }, .. } => {
                    for owner in world.owners(entry) {
                        let updates = &mut nodes.entry(*owner).or_default().updates;
                        *updates.entry(entry.partition_text()).or_default() += 1;
                    }
                }
                _ => {}
            }
        }
        self.next = session.history().moment().events;
        for node in members(world) {
            let all = world.queue(node).map_or(0, |it| it.busy_time.0);
            nodes.entry(node).or_default().busy_us =
                all - self.busy_us.insert(node, all).unwrap_or(0);
        }
        self.seconds.push_front(nodes);
        self.seconds.truncate(REMEMBERED);
    }

    fn of(&self, node: NodeId) -> impl Iterator<Item = &Second> {
        self.seconds.iter().filter_map(move |it| it.get(&node))
    }

    /// Whether a node has had no time to spare in the last second, or little and has let operations wait.
    fn is_overloaded(&self, node: NodeId) -> bool {
        let busy_percent = self.of(node).next().map_or(0, |it| it.busy_us / 10_000);
        busy_percent >= 97 || busy_percent >= 75 && self.of(node).take(2).any(|it| it.has_delayed)
    }

    fn check_overloads(&mut self, session: &PageSession, detail: &str, second: u32) {
        let (world, verdict) = (session.world(), latest_verdict(session).words);
        let claims =
            ["overload", "operations/s for a", "Each node gets", "so close to", "all the time"];
        let sentences = detail.split(". ").chain(verdict.split(". "));
        let sentences = sentences.filter(|it| claims.iter().any(|claim| it.contains(claim)));
        let in_words = sentences.flat_map(|it| named(&it.replace("A hot", "a hot"), world));
        let is_red = |node: &NodeId| world.queue(*node).is_some_and(|it| it.is_overloaded);
        for node in Vec::from_iter(in_words.chain(members(world).into_iter().filter(is_red))) {
            self.findings.check("overloaded", self.is_overloaded(node), || {
                format!("at {second} s, {node} has {:?}: {detail}", world.queue(node))
            });
        }
    }

    fn check_hot_key(&mut self, world: &World, detail: &str, second: u32) {
        let Some((_, rest)) = detail.split_once("hot key ") else { return };
        let is_about_updates = detail.starts_with("Index updates");
        for node in named(detail, world) {
            let mut by_key = BTreeMap::<&str, u32>::new();
            for second in self.of(node) {
                let requests = second.requests.iter().filter(|_| !is_about_updates);
                for (key, operations) in requests.chain(&second.updates) {
                    *by_key.entry(key).or_default() += operations;
                }
            }
            let of_key = by_key.get(rest.split(' ').next().unwrap());
            let is_most = 2 * of_key.unwrap_or(&0) > by_key.values().sum();
            let all: u32 = by_key.values().sum();
            let statement = format!("at {second} s, {node} has {of_key:?} of {all}: {detail}");
            self.findings.check("hot key", is_most, || statement);
        }
    }

    fn check_backlogs(&mut self, world: &World, detail: &str, second: u32) {
        for mut backlog in std::mem::take(&mut self.backlogs) {
            backlog.nodes.retain(|node| has_long_queue(world, *node));
            if !backlog.nodes.is_empty() && second < backlog.latest {
                self.backlogs.push(backlog);
                continue;
            }
            let is_in_time = backlog.nodes.is_empty() && second >= backlog.earliest;
            self.findings.check("backlog", is_in_time, || {
                format!("{} At {second} s, {:?} have long queues", backlog.words, backlog.nodes)
            });
        }
        if let Some(seconds) = figures::figure(detail, "takes about ").map(|it| it as u32) {
            let is_long = |node: &NodeId| has_long_queue(world, *node);
            self.backlogs.push(Backlog {
                words: format!("at {second} s: {detail}"),
                nodes: members(world).into_iter().filter(is_long).collect(),
                // The status rounds up to five seconds.
                earliest: second + seconds.saturating_sub(5) / 3,
                latest: second + 2 * seconds + 3,
            });
        }
    }
}

fn audit(case: &Case) -> Findings {
    let (mut session, mut audit) = (opening::session(), Audit::default());
    let lines = case.start.lines().map(str::trim).filter(|it| !it.is_empty());
    for line in lines {
        match line.starts_with("workload") {
            true => _ = session.act(line).unwrap(),
            false => session.act_and_wait(line).unwrap(),
        }
    }
    audit.next = session.history().moment().events;
    for second in 1..=SECONDS {
        session.act("run 1s").unwrap();
        audit.watch(&session);
        let (world, detail) = (session.world(), crate::load::traffic::status::of(&session).detail);
        audit.check_overloads(&session, &detail, second);
        audit.check_hot_key(world, &detail, second);
        audit.check_backlogs(world, &detail, second);
        if overloaded(&session) > 0 {
            let kind = if detail.starts_with("Up to") { "no cause" } else { "a cause" };
            audit.findings.check(kind, true, String::new);
        }
        let mut turns = [TURN, TURN + 3].into_iter().zip(&case.turns);
        if let Some((_, line)) = turns.find(|(at, line)| *at == second && !line.is_empty()) {
            session.act(line).unwrap();
            // The status speaks of the present traffic.
            audit.backlogs.clear();
            audit.seconds.clear();
        }
    }
    audit.findings
}

fn audit_all(seeds: std::ops::Range<u64>) {
    let (mut checked, mut wrong) = (BTreeMap::<_, u32>::new(), Vec::new());
    for seed in seeds {
        let case = case(seed);
        let findings = audit(&case);
        for (kind, count) in findings.checked {
            *checked.entry(kind).or_default() += count;
        }
        if !findings.wrong.is_empty() {
            let all = findings.wrong.join("\n");
            wrong.push(format!("{}\n{:?}\n{all}\n", case.start, case.turns));
        }
    }
    println!("statements: {checked:?}");
    assert!(wrong.is_empty(), "{} runs have a false statement:\n{}", wrong.len(), wrong.join("\n"));
}

/// `SEEDS=1000..1300` chooses others.
#[test]
fn the_status_of_traffic_agrees_with_the_trace() {
    let chosen = std::env::var("SEEDS").ok().map(|seeds| {
        let (from, to) = seeds.split_once("..").expect("SEEDS is a range, such as 0..100");
        from.parse().unwrap()..to.parse().unwrap()
    });
    audit_all(chosen.unwrap_or(0..Sweep::Large.count(128)));
}
