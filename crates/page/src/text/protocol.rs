//! The protocol in the user's language: the names of messages, and the reasons of failures.

use crate::{later, text};
use ringscope_engine::protocol::{Failure, MessageKind, Shortfall};

/// The names of the trace, in the order of [`MessageKind`].
const NAMES: [&str; MessageKind::COUNT] = [
    later!("request"),
    later!("forward"),
    later!("write"),
    later!("ack"),
    later!("read"),
    later!("result"),
    later!("reply"),
    later!("stamp?"),
    later!("stamp"),
    later!("rebuilding"),
    later!("repair"),
    later!("repair ack"),
    later!("gossip"),
    later!("handoff"),
    later!("handoff ack"),
    later!("tree roots"),
    later!("tree leaves"),
    later!("versions"),
    later!("collect"),
    later!("newer epoch"),
    later!("older epoch"),
    later!("topology"),
    later!("topology ack"),
    later!("next epoch?"),
    later!("epoch vote"),
    later!("stream?"),
    later!("stream"),
    later!("strays"),
    later!("strays ack"),
    later!("prepare"),
    later!("promise"),
    later!("accept"),
    later!("accepted"),
    later!("preempted"),
    later!("needs consensus"),
    later!("load report"),
    later!("query"),
    later!("page"),
    later!("index"),
    later!("index ack"),
    later!("entries?"),
    later!("append"),
    later!("append ack"),
    later!("commit"),
    later!("not leader"),
    later!("copy"),
    later!("heartbeat"),
    later!("heartbeat ack"),
    later!("wake"),
    later!("leader up?"),
    later!("leader status"),
    later!("vote?"),
    later!("vote"),
    later!("take over"),
];

pub fn message_name(kind: MessageKind) -> &'static str {
    super::of(NAMES[kind as usize])
}

/// Says why a request failed, as a part of a sentence.
pub fn reason(failure: Failure) -> String {
    match failure {
        Failure::QuorumImpossible(Shortfall { have, needed, .. }) => {
            text!("{have} of {needed} votes; not enough replicas are available", have, needed)
        }
        Failure::TimedOut(Shortfall { have, needed, .. }) => {
            text!("timed out with {have} of {needed} votes", have, needed)
        }
        Failure::NotProposed(Shortfall { have, needed, .. }) => {
            text!("nothing was written: {have} of {needed} promises", have, needed)
        }
        Failure::NoCoordinator => text!("no node of the preference list is up").into(),
        Failure::NoEntry => text!("no node of the cluster can be reached").into(),
        Failure::NoAnswer | Failure::NoResponse => text!("timed out without a response").into(),
        Failure::Locked => text!("a transaction has locked the item").into(),
        Failure::Throttled => text!("provisioned throughput exceeded").into(),
        Failure::NoLeader => text!("no leader of the partition could serve in time").into(),
        Failure::LeaderChanged => text!("the leader changed before the write was committed").into(),
        Failure::PartitionThrottled(_) => text!("throughput limit of a partition exceeded").into(),
        Failure::IndexThrottled(_) => text!("throughput of a global index exceeded").into(),
        Failure::Busy => text!("throttled").into(),
        Failure::Internal => text!("internal error").into(),
        Failure::ConnectionClosed => text!("the response was lost").into(),
        Failure::Overtaken => {
            text!("too few replicas accepted the write, and another one followed").into()
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn english_names_are_those_of_the_trace() {
        for kind in MessageKind::all() {
            assert_eq!(message_name(kind), kind.to_string());
        }
    }
}
