//! A short random run: a few clients, one item, and some faults.

use std::sync::{Arc, LazyLock};

use super::Anomaly;
use crate::ending::healing;
use ringscope_engine::base::{ClientId, Duration, NodeId, RandomStream, RequestId, VirtualTime};
use ringscope_engine::data::{
    AttributeValue, Item, Key, KeyAttribute, KeyKind, Resolution, TableName, TableSchema,
};
use ringscope_engine::node::{Action, ClientRequest, Overrides, Write};
use ringscope_engine::sim::{ClusterConfig, Command, Skew, Split, TraceMode, World};
use ringscope_engine::storage::ItemKey;

/// Number of requests in a run.
pub const REQUESTS: u64 = 40;
/// Maximum number of clients in a run.
pub const CLIENTS: u64 = 3;
/// Number of faults in a run that has any.
pub const FAULTS: u64 = 4;

static TABLE: LazyLock<TableName> =
    LazyLock::new(|| TableName::new("Notes").expect("letters make a name"));
/// The ids of items. Each seed has one of them, since the replicas of an item decide which requests
/// their coordinators can answer by themselves.
const IDS: &str = "abcdefghijklmnopqrstuvwxyz";

/// A configuration, and steps with their times.
///
/// Before the first step the item exists on all replicas, so that a read which misses a write
/// returns the content before that write.
#[derive(Clone, Debug)]
pub struct Trial {
    pub config: ClusterConfig,
    /// Each with its time since the item exists.
    pub steps: Vec<(Duration, Step)>,
}

#[derive(Clone, Debug)]
pub enum Step {
    Read(ClientId),
    Write(ClientId),
    Fault(Box<Command>),
}

/// A trial that was carried out.
pub struct Run {
    pub world: World,
    /// The requests that were sent, each with the index of its step.
    pub requests: Vec<(RequestId, usize)>,
}

impl Trial {
    /// The id of the item that all requests are about.
    fn id(&self) -> &'static str {
        let at = self.config.seed as usize % IDS.len();
        &IDS[at..=at]
    }

    /// The item that all requests are about.
    pub fn key(&self) -> ItemKey {
        ItemKey::new(TABLE.clone(), Key::from_text(self.id()).expect("it is short"))
    }

    /// Draws a run. Requests follow each other about as fast as the network allows, so that many
    /// meet a write that has not reached all replicas.
    pub fn draw(config: ClusterConfig, has_faults: bool) -> Self {
        let mut stream = RandomStream::new(config.seed, "trial");
        let (leg, clients) = (config.network.typical_us(), 1 + stream.below(CLIENTS));
        let longest_gap = leg * (1 + stream.below(8)) / 2;
        let mut at = Duration(0);
        let mut steps = Vec::new();
        for _ in 0..REQUESTS {
            at.0 += stream.below(longest_gap);
            let is_write = stream.below(100) < 30;
            let client = ClientId(stream.below(clients) as u16);
            steps.push((at, if is_write { Step::Write(client) } else { Step::Read(client) }));
        }
        if has_faults {
            for _ in 0..FAULTS {
                let begin = Duration(stream.below(at.0));
                let end = Duration(begin.0 + stream.below(at.0) + config.timeout.0);
                let [begins, ends] = fault(&mut stream, config.nodes);
                let step = |command| Step::Fault(Box::new(command));
                steps.extend([(begin, step(begins)), (end, step(ends))]);
            }
            steps.sort_by_key(|(at, _)| *at);
        }
        Self { config, steps }
    }

    /// Carries out the run, up to a time if one is given.
    ///
    /// Commands that are not possible, such as a restart of a node that is up, are left out.
    pub fn run(&self, anomaly: Anomaly, until: Option<VirtualTime>, trace: TraceMode) -> Run {
        let mut world = World::with_trace(self.config, trace).expect("a valid configuration");
        let key = KeyAttribute::new("id", KeyKind::S);
        let schema = TableSchema::new(TABLE.clone(), key, None, Resolution::LastWriterWins);
        world.apply(Command::DefineTable(schema)).expect("there is no such table yet");
        let (id, key) = (self.id(), self.key());
        let request = |client: ClientId, action: Action| {
            Command::Request(Arc::new(ClientRequest {
                client,
                key: key.clone(),
                action,
                overrides: Overrides::default(),
                context: None,
            }))
        };
        let mut writes = 0;
        let mut write = |client| {
            writes += 1;
            request(client, Action::Write(Write::Put(item(id, writes)), None))
        };
        world.apply(write(ClientId(0))).expect("the table exists");
        world.run_until_idle();
        let begin = world.now();
        let mut requests = Vec::new();
        for (number, (at, step)) in self.steps.iter().enumerate() {
            let at = begin + *at;
            if until.is_some_and(|until| until < at) {
                break;
            }
            world.run_until(at);
            let command = match step {
                Step::Read(client) => request(*client, Action::Get),
                Step::Write(client) => write(*client),
                Step::Fault(command) => (**command).clone(),
            };
            if let Ok(Some(request)) = world.apply(command) {
                requests.push((request, number));
            }
        }
        if anomaly.shows_at_rest() {
            world.run_until_idle();
            for command in healing(&world) {
                drop(world.apply(command));
            }
            world.run_for(anomaly.rest());
        } else if let Some(until) = until {
            world.run_until(until);
        } else {
            world.run_until_idle();
        }
        Run { world, requests }
    }
}

/// Returns an item whose text says which write it is from.
fn item(id: &str, number: u64) -> Arc<Item> {
    let text = AttributeValue::string(format!("note {number}"));
    let attributes = vec![("id".into(), AttributeValue::string(id)), ("text".into(), text)];
    Arc::new(Item::from_attributes(attributes).expect("each name once"))
}

/// Draws the command that begins a fault, and the one that ends it.
fn fault(stream: &mut RandomStream, nodes: u16) -> [Command; 2] {
    let node = NodeId(stream.below(nodes.into()) as u16);
    match stream.below(5) {
        0 => [Command::Crash(node), Command::Restart(node)],
        1 => [Command::Wipe(node), Command::Restart(node)],
        2 => [Command::Pause(node), Command::Resume(node)],
        3 => {
            let skew = |seconds: i64| Command::SetClock {
                node,
                skew: Some(Skew(seconds * 1_000_000)),
                drift_ppm: None,
            };
            [skew(if stream.below(2) == 0 { 5 } else { -5 }), skew(0)]
        }
        _ => {
            let split = Split { nodes: vec![node], from: Vec::new(), oneway: false };
            [Command::Split(split), Command::Heal]
        }
    }
}
