//! Other protocols than the quorum protocol: the simulator, the services and the page work on them.

#[path = "../../examples/primary_backup/protocol.rs"]
mod primary_backup;

use ringscope::base::{Duration, Error, NodeId};
use ringscope::protocol::{Capability, Context, Input, MessageKind, Payload, Protocol};
use ringscope::scenario::{Session, parse};
use ringscope::sim::{ClusterConfig, Command, World};
use ringscope::storage::{ItemKey, Version};
use ringscope_page::ring::cargo::{Cargo, cargo};
use ringscope_page::session::PageSession;
use serde::Serialize;

type PrimaryBackup = primary_backup::PrimaryBackup<false>;

fn world<P: Protocol>(seed: u64) -> World {
    World::with_protocol::<P>(ClusterConfig { nodes: 2, n: 2, seed, ..Default::default() }).unwrap()
}

fn session() -> Session {
    let mut session = Session::default();
    session.begin(world::<PrimaryBackup>(1));
    run(&mut session, "trace off\nupdate Accounts ada 'SET balance = 10'");
    session
}

/// Runs lines, and returns the output of the last one.
pub fn run(session: &mut Session, lines: &str) -> String {
    let mut output = String::new();
    for text in lines.lines() {
        let (line, client) = parse(text.trim()).unwrap();
        output = session.execute(&line, client).unwrap_or_else(|error| panic!("{text}: {error}"));
    }
    output
}

#[track_caller]
pub fn shows(session: &mut Session, lines: &str, expected: &str) {
    let output = run(session, lines);
    assert!(output.contains(expected), "{expected} is not in {output}");
}

#[test]
fn concurrent_updates_and_conditions_are_evaluated_once() {
    let session = &mut session();
    run(session, &"update Accounts ada 'ADD balance 1' if='balance < 25' wait=false\n".repeat(20));
    shows(session, "run\ncrash A\nget Accounts ada", r#""balance":25"#);
    shows(session, "put Accounts bob", "timed out");
    shows(session, "restart A\nput Accounts bob\nscan Accounts", "2 items");
}

#[test]
fn transactions_backups_and_regions_are_its_clients() {
    let session = &mut session();
    let transfer = r#"call ExecuteTransaction '{"TransactStatements":[
        {"Statement":"UPDATE Accounts SET balance = 0 WHERE id = ? AND balance = 10","Parameters":[{"S":"ada"}]},
        {"Statement":"UPDATE Accounts SET balance = balance + 10 WHERE id = ?","Parameters":[{"S":"bob"}]}]}'"#
        .replace('\n', "");
    run(
        session,
        "update Accounts bob 'SET balance = 1'\npitr Accounts on\nbackup Accounts as=before\nrun 2s",
    );
    shows(session, &transfer, r#"{"Responses":[]}"#);
    shows(session, &transfer, "[ConditionalCheckFailed, None]");
    shows(session, "get Accounts bob", r#""balance":11"#);
    shows(session, "restore before as=Copy\nget Copy ada", r#""balance":10"#);
    shows(session, "restore Accounts at=1s as=Past\nget Past ada", r#""balance":10"#);
    let lines = "replicate Accounts us-east-1 eu-west-1\nrun 5s\nregions Accounts bob";
    shows(session, lines, r#"eu-west-1: {"balance":11"#);
}

#[test]
fn time_travel_returns_to_the_same_state_and_a_snapshot_has_the_data() {
    let session = &mut session();
    let digests = run(session, "delete Accounts bob wait=false\nstep 2\nmark here\ndigest");
    assert_eq!(run(session, "crash B\nrun\ngoto start\ngoto mark=here\ndigest"), digests);
    for lines in ["digest", "goto end"] {
        run(session, lines);
        let opened = World::open(&session.world().unwrap().snapshot()).unwrap();
        assert_eq!((opened.is_exact, opened.world.summary().items), (false, 1));
    }
}

#[test]
fn what_only_quorums_have_is_refused() {
    for text in ["add", "table Carts id resolve=siblings", "search Accounts vector '[1]'"] {
        let (line, client) = parse(text).unwrap();
        let error = session().execute(&line, client).unwrap_err();
        assert!(error.message.starts_with("only the quorum protocol has"), "{text}: {error}");
    }
}

#[test]
fn no_write_in_progress_reaches_a_new_table_of_the_same_name() {
    for (before, steps) in (0..2).flat_map(|before| (1..7).map(move |steps| (before, steps))) {
        let session = &mut session();
        run(session, &"get Accounts ada\n".repeat(before));
        run(session, &format!("put Accounts bob wait=false\nstep {steps}"));
        run(session, r#"call DeleteTable '{"TableName":"Accounts"}'"#);
        run(session, "table Accounts id\nrun");
        assert_eq!(session.world().unwrap().stored().count(), 0, "after {steps} steps");
    }
}

#[test]
fn the_ring_and_the_timeline_show_its_messages() {
    let mut session = PageSession::new(world::<PrimaryBackup>(1));
    session.act(r#"put Accounts ada '{"balance":7}'"#).unwrap();
    let mut carried = Vec::new();
    while session.is_animating() {
        session.frame(16.0, &mut || true);
        let is_copy =
            |id| session.world().flight(id).is_some_and(|it| it.kind == MessageKind::Write);
        carried.extend(cargo(&session).into_iter().filter(|(id, _)| is_copy(*id)));
    }
    assert!(matches!(&carried[0].1, Cargo::Value(value, _) if value.contains('7')), "{carried:?}");
    let story = session.story().unwrap();
    let kinds: Vec<_> = story.arrows.iter().map(|arrow| arrow.kind).collect();
    assert_eq!(kinds, [MessageKind::Request, MessageKind::Write, MessageKind::Reply]);
    assert_eq!(story.stored.len(), 2);
    assert!(story.status().title.starts_with("Write succeeded"));
}

/// Counts its starts on the disk, and tells its peer the count at each timer. If that is refused, it
/// tries again at an alarm.
#[derive(Clone, Debug, Serialize)]
struct Starts;

#[derive(Clone, Debug, Serialize)]
struct Count(u32);

impl Payload for Count {
    fn kind(&self) -> MessageKind {
        MessageKind::Gossip
    }

    fn operations(&self) -> u32 {
        2
    }
}

impl Protocol for Starts {
    type Message = Count;
    type Record = ();
    type Disk = u32;

    fn recover(node: &mut Context<'_, Self>) -> Self {
        node.append(None, ());
        let delay = Duration::from_ms(10 + node.random().below(10));
        node.set_timer(Some(delay));
        Self
    }

    fn step(&mut self, input: Input<Self>, node: &mut Context<'_, Self>) {
        let peer = *node.ring().members().iter().find(|it| **it != node.id()).unwrap();
        match input {
            Input::Timer | Input::Alarm => node.send(peer, None, Count(*node.disk())),
            Input::Refused { .. } => node.set_alarm(Some(Duration::from_ms(100))),
            _ => {}
        }
    }

    fn apply((): &(), starts: &mut u32) -> Vec<(ItemKey, Version)> {
        *starts += 1;
        Vec::new()
    }
}

#[test]
fn its_messages_cost_nothing_unless_they_say_so() {
    let mut counting = Session::default();
    counting.begin(world::<Starts>(1));
    let cases = [(session(), "put Accounts bob", 0), (counting, "run 1s", 200)];
    for (mut session, line, busy_ms) in cases {
        run(&mut session, &format!("set capacity=10 service=fixed\n{line}"));
        let queue = session.world().unwrap().queue(NodeId(1)).unwrap();
        assert_eq!(queue.busy_time, Duration::from_ms(busy_ms));
    }
}

/// Runs commands, and returns the next count that A sends.
fn count_after(world: &mut World, commands: &[fn(NodeId) -> Command]) -> u32 {
    for command in commands {
        world.apply(command(NodeId(0))).unwrap();
    }
    let since = world.now();
    loop {
        assert!(world.step(), "A sends nothing");
        let new = world.flights().find(|it| it.sent_at > since);
        if let Some(ringscope::protocol::Body::Parcel(parcel)) =
            new.and_then(|it| Some(&world.message(it.message)?.body))
        {
            return parcel.clone().open::<Count>().unwrap().0;
        }
    }
}

#[test]
fn a_disk_keeps_its_durable_records_and_perhaps_the_others() {
    let (restart, wipe) = ([Command::Crash, Command::Restart], [Command::Wipe, Command::Restart]);
    let mut counts = std::collections::BTreeSet::new();
    for seed in 0..20 {
        let world = &mut world::<Starts>(seed);
        world.apply(Command::Crash(NodeId(1))).unwrap();
        let count = count_after(world, &restart);
        assert_eq!(count_after(world, &[]), count, "after the refusal and the alarm");
        assert_eq!(count_after(world, &restart), count + 1);
        assert_eq!(count_after(world, &wipe), 1);
        counts.insert(count);
    }
    assert_eq!(counts, [1, 2].into(), "the first record was not durable at the crash");
}

/// Greets the next node with the word of its setup. It fails at a greeting, if its disk was wiped.
#[derive(Clone, Debug, Serialize)]
struct Greeter(String);

impl Payload for Greeter {
    fn kind(&self) -> MessageKind {
        MessageKind::Call
    }

    fn label(&self) -> Option<&str> {
        Some(&self.0)
    }
}

impl Protocol for Greeter {
    type Message = Self;
    type Record = ();
    type Disk = ();
    const CAPABILITIES: &[Capability] = &[Capability::Tokens, Capability::Gossip];

    fn recover(node: &mut Context<'_, Self>) -> Self {
        Self(node.setup::<String>().unwrap().clone())
    }

    fn step(&mut self, input: Input<Self>, node: &mut Context<'_, Self>) {
        match input {
            Input::Request(it) => node.send(NodeId(1 - node.id().0), Some(it.id), self.clone()),
            Input::Message { message, .. } if node.was_wiped() => {
                node.fail(Error::refused(message.0))
            }
            _ => {}
        }
    }

    fn apply((): &(), (): &mut ()) -> Vec<(ItemKey, Version)> {
        Vec::new()
    }
}

fn greeters() -> World {
    World::with_setup::<Greeter>(*world::<Starts>(1).config(), "hello".to_owned()).unwrap()
}

#[test]
fn a_replay_has_the_protocol_with_its_setup_and_its_labels() {
    let mut session = PageSession::new(greeters().afresh().unwrap());
    session.act("put Accounts ada").unwrap();
    let is_labelled = (0..1_000).any(|_| {
        session.frame(16.0, &mut || true);
        cargo(&session).iter().any(|(_, it)| *it == Cargo::Items("hello".to_owned()))
    });
    assert!(is_labelled);
}

#[test]
fn a_protocol_that_fails_stops_its_node_for_good() {
    let session = &mut Session::default();
    session.begin(greeters());
    run(session, "crash B\nrestart B\nput Accounts ada via=A");
    assert_eq!(session.world().unwrap().failure(), None);
    run(session, "wipe B\nrestart B\nput Accounts ada via=A\nput Accounts ada via=B");
    run(session, "crash B\nrestart B\nput Accounts ada via=B");
    let world = session.world().unwrap();
    assert_eq!(world.failure(), Some((NodeId(1), &Error::refused("hello"))));
    assert_eq!(world.traffic().of(MessageKind::Call).messages, 2);
}

#[test]
fn a_protocol_has_only_the_capabilities_that_it_names() {
    assert_eq!(world::<PrimaryBackup>(1).capabilities(), [Capability::Tokens]);
    assert_eq!(greeters().capabilities(), [Capability::Tokens, Capability::Gossip]);
}
