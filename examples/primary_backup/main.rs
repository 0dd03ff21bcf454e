//! A replication protocol in the simulator, and the adversary that finds its bug.

mod protocol;

use protocol::PrimaryBackup;
use ringscope::base::{NodeId, Result};
use ringscope::lab::adversary::{Exhaustive, Label, Next, Rules, Run, Target};
use ringscope::protocol::Answer;
use ringscope::scenario::{commands, parse};
use ringscope::sim::{ClusterConfig, Command, EventKind, World};
use ringscope::travel::{History, Keep};

const PROGRAM: [&str; 4] = ["put Seats 1A", "get Seats 1A", "get Seats 1A", "get Seats 1A"];

/// A client that sends one request after the other.
#[derive(Clone)]
struct Client(World, Vec<Command>);

impl Target for Client {
    fn start(&self) -> World {
        self.0.clone()
    }

    fn nodes(&self, world: &World) -> Vec<NodeId> {
        world.preference_lists().members().to_vec()
    }

    fn next(&self, run: &Run) -> Next {
        match self.1.get(run.requests.len()) {
            _ if run.world.outstanding_count() > 0 => Next::Wait,
            Some(request) => Next::Send(run.requests.len() as Label, request.clone().into()),
            None => Next::End,
        }
    }

    /// The promise: once the item was acknowledged or read, every read finds it.
    fn is_broken(&self, run: &mut Run) -> bool {
        let has_item = run.world.trace().events().iter().filter_map(|event| match &event.kind {
            EventKind::Answered { answer: Answer::Written { .. }, .. } => Some(true),
            EventKind::Answered { answer: Answer::Read { item, .. }, .. } => Some(item.is_some()),
            _ => None,
        });
        !has_item.is_sorted()
    }
}

/// Tries all runs with up to three faults. Returns the first one that breaks the promise.
fn attack<const HAS_BUG: bool>() -> Result<Option<Run>> {
    let config = ClusterConfig { nodes: 2, n: 2, ..ClusterConfig::default() };
    let history = History::new(World::with_protocol::<PrimaryBackup<HAS_BUG>>(config)?, Keep::PAGE);
    let mut requests = Vec::new();
    for line in PROGRAM {
        let (line, client) = parse(line)?;
        requests.extend(commands(&history, &line, client)?.pop());
    }
    let rules = Rules { moves: 3, wipes: 0, ..Rules::default() };
    Ok(Exhaustive::new(Client(history.into_world(), requests), rules, usize::MAX).flatten().next())
}

fn main() -> Result<()> {
    let run = attack::<true>()?.expect("the adversary finds the bug");
    let events = run.world.trace().events().iter().skip(1);
    events.filter(|it| !matches!(it.kind, EventKind::Sent { .. })).for_each(|it| println!("{it}"));
    assert!(attack::<false>()?.is_none());
    println!("The item was read, and then it was gone. Without the bug, no three faults do that.");
    Ok(())
}

#[test]
fn runs() -> Result<()> {
    main()
}
