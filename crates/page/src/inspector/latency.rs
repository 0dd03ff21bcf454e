//! The breakdown of a request's latency, for its bar.

use crate::why::words::Wording;
use ringscope_engine::base::Duration;
use ringscope_engine::protocol::Address;
use ringscope_engine::sim::Event;
use ringscope_scenario::why;

/// One part of a request's latency.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leg {
    pub words: String,
    pub took: Duration,
    pub part: Part,
}

/// Where a part of the latency is spent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// Between the client and a node.
    Client,
    Node,
    /// Between two nodes.
    Network,
}

/// Splits the latency of the request of these events into parts, once it has ended.
pub fn legs(events: &[&Event]) -> Vec<Leg> {
    let leg = |why::Leg { sentence, took, ends }| {
        let part = match ends {
            [Address::Client(_), _] | [_, Address::Client(_)] => Part::Client,
            [from, to] if from == to => Part::Node,
            _ => Part::Network,
        };
        Leg { words: Wording::default().sentence(&sentence), took, part }
    };
    why::legs(events).into_iter().map(leg).collect()
}
