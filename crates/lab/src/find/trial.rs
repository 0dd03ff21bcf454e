//! The adversary's target in a search: a few clients that read and write one item.

use std::sync::{Arc, LazyLock};

use super::Anomaly;
use super::evidence::Evidence;
use crate::adversary::{Label, Next, Run, Target};
use ringscope_engine::base::{ClientId, NodeId, RandomStream, VirtualTime};
use ringscope_engine::data::{
    AttributeValue, Item, Key, KeyAttribute, KeyKind, Resolution, TableName, TableSchema,
};
use ringscope_engine::protocol::{Action, ClientRequest, Overrides, Write};
use ringscope_engine::sim::{ClusterConfig, Command, SampleData, TraceMode, World};
use ringscope_engine::storage::ItemKey;

/// Maximum number of requests in a run.
pub const REQUESTS: u64 = 40;
/// Maximum number of clients in a run.
pub const CLIENTS: u64 = 3;
/// Maximum number of simulation steps between two requests that overlap.
const GAP: u64 = 6;
/// A time by which background work has had its effect, such as the rebuilding of a wiped node.
const LATE: VirtualTime = VirtualTime(5_000_000);

pub static TABLE: LazyLock<TableName> =
    LazyLock::new(|| TableName::new("Notes").expect("letters make a name"));
/// The ids of items. They vary, since the replicas of an item decide which requests their
/// coordinators can answer by themselves.
const IDS: &str = "abcdefghijklmnopqrstuvwxyz";

/// A configuration, and the requests of its clients.
///
/// Before the first request the item exists on all replicas, so that a read which misses a write
/// returns the content before that write.
#[derive(Clone, Debug)]
pub struct Trial {
    pub anomaly: Anomaly,
    pub config: ClusterConfig,
    /// The id of the item.
    pub id: &'static str,
    steps: Vec<Step>,
    /// Whether the cluster recovers before the last request, and rests until [`LATE`].
    ends_late: bool,
}

/// A request. Its client first waits for the response to its previous one.
#[derive(Clone, Copy, Debug)]
struct Step {
    label: Label,
    client: ClientId,
    is_write: bool,
    /// The simulation steps since the request before it; none to wait for all responses.
    gap: Option<u64>,
}

impl Trial {
    /// Returns the textbook's requests for an anomaly.
    pub fn textbook(anomaly: Anomaly, config: ClusterConfig) -> Self {
        let read = |client| Step { label: 0, client: ClientId(client), is_write: false, gap: None };
        let write = |client| Step { is_write: true, ..read(client) };
        let meanwhile = |step| Step { gap: Some(2), ..step };
        let steps = match anomaly {
            Anomaly::StaleRead => vec![write(0), read(1)],
            Anomaly::OlderRead => vec![write(0), meanwhile(read(1)), meanwhile(read(1))],
            Anomaly::LostWrite | Anomaly::Divergence => vec![write(0)],
            Anomaly::LostUpdate => vec![read(0), read(1), write(0), write(1)],
        };
        let at = (config.seed % IDS.len() as u64) as usize;
        let config = ClusterConfig { data: SampleData::None, ..config };
        Self { anomaly, config, id: &IDS[at..=at], steps, ends_late: false }.labelled()
    }

    /// Draws requests: those of the textbook by other clients and at other times, and in half of
    /// the runs a few more. Short runs leave the moves few places, so they more often fit together.
    pub fn draw(anomaly: Anomaly, config: ClusterConfig) -> Self {
        let mut stream = RandomStream::new(config.seed, "trial");
        let mut trial = Self::textbook(anomaly, config);
        let shift = stream.below(CLIENTS) as u16;
        for step in &mut trial.steps {
            step.client.0 = (step.client.0 + shift) % CLIENTS as u16;
            step.gap = step.gap.map(|_| stream.below(GAP));
        }
        let more = match stream.below(16) {
            0 => REQUESTS - trial.steps.len() as u64,
            1..8 => 1 + stream.below(3),
            _ => 0,
        };
        // Repeated reads reach other coordinators, and hear from other replicas.
        if let Some(last) = trial.steps.last().copied().filter(|it| !it.is_write && more < 3) {
            trial.steps.extend((0..more * 2).map(|_| last));
        }
        for _ in 0..more {
            let (client, is_write) = (ClientId(stream.below(CLIENTS) as u16), stream.below(3) == 0);
            let gap = Some(stream.below(2 * GAP)).filter(|gap| *gap < GAP);
            let at = stream.below(trial.steps.len() as u64 + 1) as usize;
            trial.steps.insert(at, Step { label: 0, client, is_write, gap });
        }
        trial.ends_late = !anomaly.shows_at_rest() && stream.below(6) == 0;
        trial.labelled()
    }

    /// Whether it has no more requests than the anomaly needs.
    pub fn is_shortest(&self) -> bool {
        self.steps.len() <= Self::textbook(self.anomaly, self.config).steps.len()
    }

    fn labelled(mut self) -> Self {
        self.steps.iter_mut().zip(0..).for_each(|(step, label)| step.label = label);
        self
    }

    /// The item that all requests are about.
    pub fn key(&self) -> ItemKey {
        ItemKey::new(TABLE.clone(), Key::from_text(self.id).expect("it is short"))
    }

    pub fn evidence(&self, run: &Run) -> Option<Evidence> {
        Evidence::of(self.anomaly, &run.world, &self.key())
    }

    /// The write that creates the item.
    pub fn first_write(&self) -> Command {
        self.request(ClientId(0), self.put(1), Some(self.config.n))
    }

    fn request(&self, client: ClientId, action: Action, w: Option<u8>) -> Command {
        let (key, overrides) = (self.key(), Overrides { w, ..Overrides::default() });
        Command::Request(Arc::new(ClientRequest { client, key, action, overrides, context: None }))
    }

    /// Returns a put whose text says which write it is.
    fn put(&self, number: usize) -> Action {
        let [id, text] = [self.id, &format!("note {number}")].map(AttributeValue::string);
        let item = Item::from_attributes(vec![("id".into(), id), ("text".into(), text)]);
        Action::Write(Write::Put(Arc::new(item.expect("each name once"))), None)
    }

    fn changed(&self, change: impl FnOnce(&mut Vec<Step>)) -> Self {
        let mut other = self.clone();
        change(&mut other.steps);
        other
    }
}

impl Target for Trial {
    const VARIANTS: usize = 100;

    fn start(&self) -> World {
        let mut world =
            World::with_trace(self.config, TraceMode::Watched).expect("a valid configuration");
        let key = KeyAttribute::new("id", KeyKind::S);
        let schema = TableSchema::new(TABLE.clone(), key, None, Resolution::LastWriterWins);
        world.apply(Command::DefineTable(schema)).expect("there is no such table yet");
        world.apply(self.first_write()).expect("the table exists");
        while world.outstanding_count() > 0 && world.step() {}
        world
    }

    fn nodes(&self, world: &World) -> Vec<NodeId> {
        world.preference_lists().at(self.key().position).to_vec()
    }

    fn next(&self, run: &Run) -> Next {
        let (sent, rest) = self.steps.split_at(run.requests.len());
        let mut open = sent.iter().zip(&run.requests).filter(|(_, it)| it.ended.is_none());
        let Some(step) = rest.first() else {
            return if open.next().is_some() { Next::Wait } else { Next::End };
        };
        let passed = run.requests.last().map_or(0, |last| run.world.happenings() - last.began);
        let is_early = step.gap.is_none_or(|gap| passed < gap);
        let waits = self.ends_late && rest.len() == 1 && !run.has_rested;
        if open.any(|(other, _)| waits || is_early || other.client == step.client) {
            return Next::Wait;
        }
        if waits {
            return Next::Rest(LATE);
        }
        let action = match step.is_write {
            true => self.put(2 + sent.iter().filter(|it| it.is_write).count()),
            false => Action::Get,
        };
        Next::Send(step.label, self.request(step.client, action, None).into())
    }

    fn is_broken(&self, run: &mut Run) -> bool {
        if self.anomaly.shows_at_rest() {
            run.settle(Anomaly::REST);
        }
        self.evidence(run).is_some()
    }

    fn simpler(&self) -> Vec<Self> {
        let all = 0..self.steps.len();
        let mut others: Vec<Self> =
            all.clone().rev().map(|at| self.changed(|steps| drop(steps.drain(at..=at)))).collect();
        if self.ends_late {
            others.push(Self { ends_late: false, ..self.clone() });
        } else if !self.is_shortest() && !self.anomaly.shows_at_rest() {
            // A request may only serve to let time pass.
            others.extend(others.clone().into_iter().map(|it| Self { ends_late: true, ..it }));
        }
        for at in all {
            let Some(gap) = self.steps[at].gap else { continue };
            let gaps = [None].into_iter().chain((0..gap).map(Some));
            others.extend(gaps.map(|gap| self.changed(|steps| steps[at].gap = gap)));
        }
        others
    }

    fn variant(&self, number: u64) -> Self {
        let seed = self.config.seed.wrapping_add(number);
        Self { config: ClusterConfig { seed, ..self.config }, ..self.clone() }
    }
}
