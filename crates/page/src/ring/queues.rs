//! The queues in the boxes of nodes, while traffic flows.

use super::rows::{Kind, Row};
use crate::load::traffic::is_flowing;
use crate::story::Tone;
use crate::text;
use crate::text::counts;
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::load::Policy;
use ringscope_engine::sim::{QueueStatus, Waiting, World};

/// The operations of a queue from its head to its tail, and then free places. Of a longer queue, a sample.
pub type Blocks = [Option<Waiting>; 8];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Queues {
    /// By node number.
    blocks: Vec<Blocks>,
    has_retries: bool,
    pub(super) has_balancer: bool,
}

impl Queues {
    /// None unless traffic flows.
    pub(super) fn of(world: &World) -> Option<Self> {
        let blocks = |node: u16| {
            let mut waiting = world.waiting(NodeId(node), Blocks::default().len());
            std::array::from_fn(|_| waiting.next())
        };
        is_flowing(world).then(|| Self {
            blocks: (0..world.config().nodes).map(blocks).collect(),
            has_retries: world.workloads().iter().any(|it| world.retries(it.id).times > 0),
            has_balancer: world.config().modes.balancer != Policy::Off,
        })
    }

    /// The two rows of a node's box: how busy it is, and its queue. `zone`: the texts before the queue.
    pub(super) fn rows(
        &self,
        node: NodeId,
        queue: QueueStatus,
        zone: Option<[String; 2]>,
    ) -> [Row; 2] {
        let (busy, count) = (queue.busy_percent, counts::short(queue.waiting as usize));
        let (tone, texts, before) = match queue.is_overloaded {
            // The blocks are only a sample, so the length stands where there is room for it.
            true => {
                (Tone::Bad, [text!("overloaded").into(), count.clone()], [count, String::new()])
            }
            false => (Tone::Plain, busy_words(busy), Default::default()),
        };
        let blocks = Row::new(Kind::Queue(self.blocks[node.index()]), tone, "");
        [
            Row { texts, ..Row::new(Kind::Work, tone, "") },
            Row { texts: zone.unwrap_or(before), ..blocks },
        ]
    }

    /// The rows that say what the blocks mean.
    pub(super) fn legend(&self) -> Vec<Row> {
        let first = if self.has_retries { text!("first attempt") } else { text!("request") };
        let keys = [
            Some((Waiting::FirstAttempt, first)),
            self.has_retries.then(|| (Waiting::Retry, text!("retry"))),
            Some((Waiting::Abandoned, text!("timed out"))),
        ];
        keys.into_iter()
            .flatten()
            .map(|(it, words)| Row::new(Kind::Key(it), Tone::Plain, words))
            .collect()
    }
}

fn busy_words(busy: u8) -> [String; 2] {
    [text!("{busy}% busy", busy), text!("{busy}%", busy)]
}

/// The widest rows that a node can have under traffic. Its box has room for them, and so keeps its place.
pub(super) fn widest_rows() -> [Row; 3] {
    let row = |kind, texts| Row { texts, ..Row::new(kind, Tone::Plain, "") };
    let length = || counts::short(888_000);
    [
        row(Kind::Work, busy_words(100)),
        row(Kind::Work, [text!("overloaded").into(), length()]),
        row(Kind::Queue(Blocks::default()), [length(), String::new()]),
    ]
}

pub(crate) fn length_words(queue: QueueStatus) -> String {
    text!("{count} waiting", count = counts::short(queue.waiting as usize))
}

/// A queue in words, for the description of its node.
pub(super) fn words(queue: QueueStatus) -> String {
    let busy = text!("{busy}% busy", busy = queue.busy_percent);
    let overloaded = queue.is_overloaded.then(|| text!("overloaded").to_owned());
    Vec::from_iter([length_words(queue), busy].into_iter().chain(overloaded)).join(", ")
}
