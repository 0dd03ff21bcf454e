//! The faults of nodes that the view Item draws as bands, each with the time in which it was in force.

use super::axis::Instant;
use crate::session::Journal;
use ringscope_engine::sim::{Command, Event, EventKind};
use ringscope_scenario::account;

#[derive(Clone, Debug)]
pub struct Fault {
    pub command: Command,
    pub began: Instant,
    pub ended: Option<Instant>,
}

/// Oldest first.
#[derive(Clone, Debug, Default)]
pub struct Faults(pub Vec<Fault>);

impl Journal for Faults {
    fn add(&mut self, event: &Event) {
        let EventKind::Commanded(command) = &event.kind else { return };
        let now = Instant::from(account::Instant::of(event));
        let ended = self.0.iter_mut().filter(|it| it.ended.is_none() && ends(command, &it.command));
        ended.for_each(|it| it.ended = Some(now));
        if begins_fault(command) {
            self.0.push(Fault { command: (**command).clone(), began: now, ended: None });
        }
    }
}

/// Whether a command ends an earlier one.
fn ends(command: &Command, earlier: &Command) -> bool {
    use Command::{Crash, Heal, Pause, Resume, SetClock, Slow, Split, Wipe};
    match (command, earlier) {
        (Resume(node) | Crash(node) | Wipe(node), Pause(it))
        | (Slow { node, .. }, Slow { node: it, .. }) => node == it,
        (Heal, Split(_)) => true,
        (
            SetClock { node, skew, drift_ppm },
            SetClock { node: it, skew: was, drift_ppm: drift },
        ) => {
            node == it && skew.is_some() >= was.is_some() && drift_ppm.is_some() >= drift.is_some()
        }
        _ => false,
    }
}

fn begins_fault(command: &Command) -> bool {
    match command {
        Command::Split(_) | Command::Pause(_) => true,
        Command::Slow { by, .. } => by.0 > 0,
        Command::SetClock { skew, drift_ppm, .. } => {
            skew.is_some_and(|it| it.0 != 0) || drift_ppm.is_some_and(|it| it != 0)
        }
        _ => false,
    }
}
