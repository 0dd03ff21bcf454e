//! The reader's commands other than requests, each with the time in which it was in force.

use ringscope_engine::base::{EventSeq, NodeId, VirtualTime, WorkloadId};
use ringscope_engine::global::RegionFault;
use ringscope_engine::protocol::Address;
use ringscope_engine::sim::{Command, Event, EventKind, World};

/// A point in a run. Events order what happens at one time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Instant {
    pub at: VirtualTime,
    pub event: EventSeq,
}

impl Instant {
    pub fn of(event: &Event) -> Self {
        Self { at: event.at, event: event.seq }
    }

    /// The instant before the commands of a time.
    pub fn at(at: VirtualTime) -> Self {
        Self { at, event: EventSeq(0) }
    }
}

/// A fault, a change of settings, or another command that sends no request.
#[derive(Clone, Debug, PartialEq)]
pub struct Intervention {
    pub command: Command,
    pub began: Instant,
    pub ended: Option<Instant>,
    /// The workload that it starts.
    pub workload: Option<WorkloadId>,
}

impl Intervention {
    /// Whether it was in force at any instant between two.
    pub fn overlaps(&self, [from, to]: [Instant; 2]) -> bool {
        self.began <= to && self.ended.is_none_or(|ended| from < ended)
    }

    /// Whether it keeps a node from handling messages.
    pub fn stops(&self, node: NodeId) -> bool {
        matches!(self.command, Command::Crash(it) | Command::Wipe(it) | Command::Pause(it) if it == node)
    }

    /// Whether it can lose a message from one node to another.
    pub fn cuts(&self, from: NodeId, to: NodeId) -> bool {
        match &self.command {
            Command::Split(split) => split.cuts(from, to),
            Command::SetLink { fault, .. } => fault.loss > 0 && self.is_on_link(from, to),
            _ => false,
        }
    }

    /// Whether it adds to the latency of a message.
    pub fn delays(&self, from: Address, to: Address) -> bool {
        match (&self.command, from, to) {
            (Command::Slow { node, .. }, Address::Node(from), _) => *node == from,
            (Command::SetLink { fault, .. }, Address::Node(from), Address::Node(to)) => {
                fault.latency.0 > 0 && self.is_on_link(from, to)
            }
            _ => false,
        }
    }

    pub fn slows(&self, node: NodeId) -> bool {
        matches!(self.command, Command::Slow { node: it, .. } if it == node)
    }

    pub fn sets_clock_of(&self, node: NodeId) -> bool {
        matches!(self.command, Command::SetClock { node: it, .. } if it == node)
    }

    fn is_on_link(&self, from: NodeId, to: NodeId) -> bool {
        let Command::SetLink { between, oneway, .. } = self.command else { return false };
        from != to && between.is_none_or(|it| it == (from, to) || !oneway && it == (to, from))
    }
}

/// All interventions of a run, oldest first.
#[derive(Clone, Debug, Default)]
pub struct Interventions(Vec<Intervention>);

impl Interventions {
    /// Returns the faults with which a world begins, as one from a snapshot can.
    pub fn of_origin(world: &World) -> Self {
        let (mut all, faults) = (Self::default(), world.faults());
        let mut add = |command| all.add(Instant::at(world.now()), &command);
        faults.splits().iter().for_each(|split| add(Command::Split(split.clone())));
        add(Command::SetLink { between: None, fault: faults.everywhere(), oneway: false });
        for (from, to, fault) in faults.links() {
            add(Command::SetLink { between: Some((from, to)), fault, oneway: true });
        }
        for node in (0..world.standings().count() as u16).map(NodeId) {
            let clock = faults.clock(node);
            add(Command::Slow { node, by: faults.slow_by(node) });
            add(Command::SetClock {
                node,
                skew: Some(clock.skew),
                drift_ppm: Some(clock.drift_ppm),
            });
            (!world.is_up(node)).then(|| add(Command::Crash(node)));
            faults.is_paused(node).then(|| add(Command::Pause(node)));
        }
        all
    }

    pub fn add_event(&mut self, event: &Event) {
        if let EventKind::Commanded(command) = &event.kind {
            self.add(Instant::of(event), command);
        }
    }

    pub(super) fn add(&mut self, began: Instant, command: &Command) {
        if matches!(command, Command::Group { .. }) {
            return;
        }
        let is_open = |it: &Intervention| it.ended.is_none_or(|ended| began < ended);
        self.0
            .iter_mut()
            .filter(|it| is_open(it) && ends(command, it))
            .for_each(|it| it.ended = Some(began));
        if !only_ends(command) {
            let is_free =
                |id: &WorkloadId| !self.0.iter().any(|it| it.workload == Some(*id) && is_open(it));
            let workload = command.workload().and_then(|_| WorkloadId::all().find(is_free));
            let ended =
                command.workload().and_then(|it| it.span).map(|span| Instant::at(began.at + span));
            self.0.push(Intervention { command: command.clone(), began, ended, workload });
        }
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Intervention> {
        self.0.iter()
    }

    /// Returns those that began before an instant, the latest first.
    pub(super) fn before(&self, instant: Instant) -> impl Iterator<Item = &Intervention> {
        self.0[..self.0.partition_point(|it| it.began < instant)].iter().rev()
    }
}

/// Whether a command ends an earlier one.
fn ends(command: &Command, earlier: &Intervention) -> bool {
    use Command::{
        Crash, Fail, Heal, Pause, Restart, Resume, SetClock, SetLink, SetRegionFault, Slow, Split,
        Stale, Wipe,
    };
    match (command, &earlier.command) {
        (Command::StopWorkload(which), _) => {
            earlier.workload.is_some_and(|id| which.is_none_or(|it| it == id))
        }
        (Restart(node), Crash(it) | Wipe(it))
        | (Resume(node) | Crash(node) | Wipe(node), Pause(it))
        | (Slow { node, .. }, Slow { node: it, .. }) => node == it,
        (Heal, Split(_) | SetLink { .. } | Fail(_) | Stale(..) | SetRegionFault(..)) => true,
        (SetRegionFault(region, _), SetRegionFault(it, _)) => region == it,
        (
            SetClock { node, skew, drift_ppm },
            SetClock { node: it, skew: was, drift_ppm: drift },
        ) => {
            node == it && skew.is_some() >= was.is_some() && drift_ppm.is_some() >= drift.is_some()
        }
        (SetLink { between, oneway, .. }, SetLink { between: it, oneway: was_oneway, .. }) => {
            between == it && oneway <= was_oneway || !oneway && between.map(|(a, b)| (b, a)) == *it
        }
        _ => false,
    }
}

fn only_ends(command: &Command) -> bool {
    match command {
        Command::Restart(_) | Command::Resume(_) | Command::Heal => true,
        Command::Slow { by, .. } | Command::SetRegionFault(_, RegionFault::Lag(by)) => by.0 == 0,
        Command::SetLink { fault, .. } => fault.is_none(),
        Command::SetClock { skew, drift_ppm, .. } => {
            skew.is_none_or(|it| it.0 == 0) && drift_ppm.is_none_or(|it| it == 0)
        }
        _ => false,
    }
}
