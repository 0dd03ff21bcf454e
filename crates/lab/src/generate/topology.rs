//! Draws changes of the topology, which happen during other faults.

use super::{Layout, Steps, one_in_hundred, pick, sometimes_scheduled};
use crate::Step;
use ringscope_engine::base::{Duration, NodeId, RandomStream, VirtualTime};
use ringscope_engine::protocol::load::Policy;
use ringscope_engine::ring::{Change, OperatorRequest, Token, Weight, Zone};
use ringscope_engine::sim::{ClusterConfig, Command};

/// Draws a few changes at random times. Most are possible when their time comes.
pub(super) fn draw(seed: u64, config: &ClusterConfig, layout: Layout, share: u64) -> Steps {
    let mut stream = RandomStream::new(seed, "topology");
    let mut steps = Steps::new();
    if !one_in_hundred(&mut stream, share) {
        return steps;
    }
    for _ in 0..1 + stream.below(4) {
        let at = VirtualTime(stream.below(layout.span.0.max(1)));
        let request = draw_request(&mut stream, config);
        if let OperatorRequest::Change(Change::Replace { node, .. }) = request {
            steps.push((at, Step::Fault(Command::Crash(node))));
        }
        if one_in_hundred(&mut stream, 10) {
            let at = at + Duration(stream.below(4 * config.timeout.0));
            steps.push((at, Step::Fault(Command::ChangeTopology(OperatorRequest::Cancel))));
        }
        steps.push(sometimes_scheduled(&mut stream, 10, at, Command::ChangeTopology(request)));
    }
    steps
}

/// Draws the policy of the load balancer, which is often on in these runs.
pub(super) fn balancer(seed: u64) -> Policy {
    let mut stream = RandomStream::new(seed, "balancer");
    match one_in_hundred(&mut stream, 40) {
        true => pick(&mut stream, &[Policy::Throughput, Policy::Throughput, Policy::Storage]),
        false => Policy::Off,
    }
}

fn draw_request(stream: &mut RandomStream, config: &ClusterConfig) -> OperatorRequest {
    // This includes nodes that may have been added by then.
    let node = NodeId(stream.below(u64::from(config.nodes) + 2) as u16);
    let to = NodeId(stream.below(u64::from(config.nodes) + 2) as u16);
    // The world replaces these by the number and the zone of the new node.
    let (new, zone) = (NodeId(config.nodes), Zone::default());
    let weight = pick(stream, &[Weight(5), Weight(10), Weight(10), Weight(20)]);
    let owner = NodeId(stream.below(config.nodes.into()) as u16);
    let token = Token::of_vnode(owner, stream.below(config.vnodes.into()) as u32);
    OperatorRequest::Change(match stream.below(100) {
        0..25 => Change::Add { node: new, zone, weight },
        25..45 => Change::Remove { node },
        45..60 => Change::Replace { node, by: new, zone },
        60..70 => Change::Weigh { node, weight },
        70..77 => Change::Vnodes { count: 1 + stream.below(8) as u16 },
        77..85 => Change::Move { token, to },
        85..90 => Change::Split { token, at: Token(token.0.wrapping_sub(1 << 120)), to },
        _ => return OperatorRequest::Cancel,
    })
}
