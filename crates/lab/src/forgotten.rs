//! A scripted run in which a lost promise matters. Random plans hardly ever produce it, because a
//! node that lost its disk is rebuilt from peers that know most of its promises.
//!
//! ```text
//!   A proposes 1, with promises from A B C. Its messages to C are delayed, to B and D lost.
//!     E accepts 1, and cannot reach B and D either.
//!   D proposes 2 at a higher ballot, with promises from B C D. Its messages to B are delayed, the
//!     others lost.
//!   D crashes. C loses its disk, and with it the promise to D, and is rebuilt.
//!   A's message reaches C. If C has forgotten its promise, 1 gets three votes: A, C and E.
//!   A reads 1.
//!   D's message reaches B, which still has its promise: a vote for 2.
//!   B reads 2. So 1 and 2 were both written on the condition that there was no item.
//! ```

use super::*;
use ringscope_engine::base::{ClientId, Duration, Mutation, NodeId, VirtualTime, with_mutation};
use ringscope_engine::protocol::{Interval, Modes};
use ringscope_engine::sim::{ClusterConfig, Command, LinkFault, NetworkPreset};

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
const D: NodeId = NodeId(3);
const E: NodeId = NodeId(4);

/// The start of the script. Requests before it only move each client's round robin to the right
/// node.
const BEGIN_US: u64 = 100_000;

struct Script(Vec<(VirtualTime, Step)>);

impl Script {
    fn ask(&mut self, at_us: u64, client: u16, key: u8, request: PlannedRequest) {
        let step = Step::ask(ClientId(client), key, request);
        self.0.push((VirtualTime(at_us), step));
    }

    fn fault(&mut self, at_us: u64, command: Command) {
        self.0.push((VirtualTime(BEGIN_US + at_us), Step::Fault(command)));
    }

    fn lose(&mut self, at_us: u64, from: NodeId, to: NodeId) {
        let fault = LinkFault { loss: 100, ..LinkFault::default() };
        self.fault(at_us, Command::SetLink { between: Some((from, to)), fault, oneway: true });
    }

    fn delay(&mut self, at_us: u64, from: NodeId, to: NodeId) {
        // Until C is rebuilt, but not until the next background round of A or E.
        let fault = LinkFault { latency: Duration::from_ms(70), ..LinkFault::default() };
        self.fault(at_us, Command::SetLink { between: Some((from, to)), fault, oneway: true });
    }
}

fn scripted_plan() -> Plan {
    let mut script = Script(Vec::new());
    // Clients use nodes in turn. After these reads, client 1 goes on with D, and client 2 with B.
    for (client, requests) in [(1, 3), (2, 1)] {
        (0..requests).for_each(|n| script.ask(10_000 * (n + 1), client, 1, PlannedRequest::Get));
    }
    script.ask(BEGIN_US, 0, 0, PlannedRequest::PutIf(Expected::Absent));
    script.ask(BEGIN_US + 1_500, 1, 0, PlannedRequest::PutIf(Expected::Absent));
    script.lose(2_000, D, A);
    script.lose(2_000, D, E);
    script.lose(3_000, A, B);
    script.lose(3_000, A, D);
    script.lose(3_000, E, B);
    script.lose(3_000, E, D);
    script.delay(3_000, A, C);
    script.delay(4_500, D, B);
    script.lose(4_500, D, C);
    script.fault(4_620, Command::Crash(D));
    script.fault(5_000, Command::Crash(C));
    script.fault(5_000, Command::Wipe(C));
    script.fault(6_000, Command::Restart(C));
    script.fault(10_000, Command::Restart(D));
    let fault = LinkFault::default();
    script.fault(20_000, Command::SetLink { between: Some((A, C)), fault, oneway: true });
    script.fault(85_000, Command::SetLink { between: Some((E, B)), fault, oneway: true });
    script.ask(BEGIN_US + 75_000, 3, 0, PlannedRequest::GetConsistent);
    script.ask(BEGIN_US + 90_000, 2, 0, PlannedRequest::GetConsistent);
    script.0.sort_by_key(|(at, _)| *at);
    let modes = Modes { gossip: Interval::OFF, ..Modes::default() };
    let config = ClusterConfig {
        nodes: 5,
        vnodes: 1,
        n: 5,
        r: 3,
        w: 3,
        network: NetworkPreset::Ideal,
        timeout: Duration::from_ms(50),
        modes,
        ..ClusterConfig::default()
    };
    let heal_at = VirtualTime(BEGIN_US + 600_000);
    Plan { steps: script.0, heal_at, losses: 1, ..Plan::still(config) }
}

#[test]
fn a_promise_forgotten_with_a_disk_is_caught() {
    let plan = scripted_plan();
    assert_eq!(run(&plan).verdict, Ok(()));
    let forgotten = with_mutation(Mutation::PromisesNotRebuilt, || run(&plan));
    let violation = forgotten.verdict.expect_err("a promise is forgotten");
    assert_eq!(violation.invariant, Invariant::RegisterLinearizable, "{violation}");
}
