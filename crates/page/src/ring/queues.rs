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

    /// The two rows of a node's box: one figure for its work, and its queue.
    pub(super) fn rows(&self, node: NodeId, queue: QueueStatus, is_up: bool) -> [Row; 2] {
        let (busy, count) = (queue.busy_percent, counts::short(queue.waiting as usize));
        let (tone, texts) = match queue.is_overloaded {
            _ if !is_up => (Tone::Plain, [(); 2].map(|()| text!("down").to_owned())),
            true => (Tone::Bad, [length_words(queue), count]),
            false => (Tone::Plain, [text!("{busy}% busy", busy), text!("{busy}%", busy)]),
        };
        [
            Row { texts, ..Row::new(Kind::Work, tone, "") },
            Row::new(Kind::Queue(self.blocks[node.index()]), tone, ""),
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

pub(crate) fn length_words(queue: QueueStatus) -> String {
    text!("{count} waiting", count = counts::short(queue.waiting as usize))
}

/// A queue in words, for the description of its node.
pub(super) fn words(queue: QueueStatus) -> String {
    let busy = text!("{busy}% busy", busy = queue.busy_percent);
    let overloaded = queue.is_overloaded.then(|| text!("overloaded").to_owned());
    Vec::from_iter([length_words(queue), busy].into_iter().chain(overloaded)).join(", ")
}
