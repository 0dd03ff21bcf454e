//! The end of a run of any kind: healing, the check of its snapshot, and its result.

use std::panic::{AssertUnwindSafe, catch_unwind};

use super::{Coverage, Invariant, Violation};
use ringscope_engine::base::{Duration, NodeId};
use ringscope_engine::protocol::Modes;
use ringscope_engine::protocol::load::Policy;
use ringscope_engine::ring::{Change, OperatorRequest};
use ringscope_engine::sim::{Command, Skew, TraceMode, World};

/// The end of a run.
pub(super) struct End {
    pub verdict: Result<(), Violation>,
    pub coverage: Coverage,
    /// A digest of all responses.
    pub answers: u64,
    pub world: World,
}

/// The purpose of a run, on which depends what it records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Purpose {
    /// Only the events that checks read.
    Check,
    /// All events, but only for their digest. `checks_snapshot`: the run is compared with one that
    /// continues from a snapshot.
    Repeat { checks_snapshot: bool },
    /// All events, which the world keeps.
    Show,
}

impl Purpose {
    pub fn mode(self) -> TraceMode {
        match self {
            Purpose::Check => TraceMode::Watched,
            Purpose::Repeat { .. } | Purpose::Show => TraceMode::Full,
        }
    }

    pub fn checks_snapshot(self) -> bool {
        self == Purpose::Repeat { checks_snapshot: true }
    }
}

/// Carries out a run, and turns a panic into a violation.
pub(super) fn catch_panic<R>(
    run: &mut R,
    carry_out: fn(&mut R) -> Result<(), Violation>,
    world: fn(&R) -> &World,
) -> Result<(), Violation> {
    catch_unwind(AssertUnwindSafe(|| carry_out(run))).unwrap_or_else(|panic| {
        let text = panic.downcast_ref::<String>().cloned();
        let text = text.or_else(|| panic.downcast_ref::<&str>().map(|text| (*text).to_owned()));
        Err(violation(world(run), Invariant::NoPanic, text.unwrap_or_default()))
    })
}

/// A violation that was found at the world's current time.
pub(super) fn violation(world: &World, invariant: Invariant, what: impl Into<String>) -> Violation {
    Violation { invariant, at: world.now(), what: what.into() }
}

/// The commands that end all faults. Those that do not apply are refused, which does no harm.
pub(super) fn healing(world: &World) -> Vec<Command> {
    let mut commands = Vec::new();
    for node in (0..world.config().nodes).map(NodeId) {
        commands.extend([Command::Resume(node), Command::Slow { node, by: Duration(0) }]);
        if !world.faults().clock(node).is_right() {
            let (skew, drift_ppm) = (Some(Skew(0)), Some(0));
            commands.push(Command::SetClock { node, skew, drift_ppm });
        }
        commands.push(Command::Restart(node));
    }
    commands.push(Command::Heal);
    let modes = world.config().modes;
    if modes.balancer != Policy::Off {
        commands.push(Command::SetModes(Modes { balancer: Policy::Off, ..modes }));
    }
    commands
}

/// Compares a world with one restored from its snapshot, after both have continued for a while.
pub(super) fn check_snapshot(world: &World) -> Result<(), Violation> {
    let (mut original, bytes) = (world.clone(), world.snapshot());
    let fails = |what: String| violation(world, Invariant::SnapshotContinues, what);
    let mut restored =
        World::restore(&bytes).map_err(|error| fails(format!("it is refused: {error}")))?;
    let span = Duration(4 * world.config().timeout.0 + 100_000);
    for world in [&mut original, &mut restored] {
        world.run_for(span);
    }
    let digests = |world: &World| (world.trace().digest(), world.state_digest());
    match digests(&original) == digests(&restored) {
        true => Ok(()),
        false => Err(fails("the digests differ later".to_owned())),
    }
}

/// The node whose disk is lost by this command.
pub(super) fn lost_by(command: &Command) -> Option<NodeId> {
    match command {
        Command::Wipe(node)
        | Command::ChangeTopology(OperatorRequest::Change(Change::Replace { node, .. })) => {
            Some(*node)
        }
        _ => None,
    }
}

/// Whether every partition keeps a majority if this node loses its disk, too.
pub(super) fn partitions_survive(world: &World, node: NodeId) -> bool {
    let others = world.directory().lost().map(|(_, lost)| lost).filter(|lost| *lost != node);
    let mut others: Vec<NodeId> = others.collect();
    others.sort();
    others.dedup();
    others.len() < usize::from(world.config().n - 1) / 2
}
