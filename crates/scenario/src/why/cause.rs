//! The ends of an explanation's chains, and their words.

use std::sync::Arc;

use super::phrase::{Phrase, add_new, phrase};
use crate::account::Setting;
use ringscope_engine::base::{Duration, RequestId};
use ringscope_engine::global::RegionFault;
use ringscope_engine::ring::{Change, OperatorRequest};
use ringscope_engine::sim::{Archiving, Command, Event, GivenCommand};

/// Where a chain of steps ends.
#[derive(Clone, Debug, PartialEq)]
pub enum Cause {
    /// A command that an event names.
    Command(Arc<GivenCommand>),
    /// A setting of the cluster, the table or the request, as it is typed: `r=1`.
    Setting(String),
    /// Another request.
    Request(RequestId),
    /// No fault: a message or a disk sync was seen to be still under way.
    Slower,
    NotFound,
}

impl From<Setting> for Cause {
    fn from(quorum: Setting) -> Self {
        match quorum {
            Setting::R(r) => setting("r", r),
            Setting::W(w) => setting("w", w),
        }
    }
}

pub(super) fn setting(name: &str, value: impl std::fmt::Display) -> Cause {
    Cause::Setting(format!("{name}={value}"))
}

/// Returns each of these commands once.
pub(super) fn blamed<'a>(all: impl IntoIterator<Item = &'a Arc<GivenCommand>>) -> Vec<Cause> {
    let mut causes = Vec::new();
    all.into_iter().for_each(|given| add_new(&mut causes, Cause::Command(Arc::clone(given))));
    causes
}

/// Returns the commands that these events name.
pub(super) fn named_by<'a>(events: impl IntoIterator<Item = &'a Event>) -> Vec<Cause> {
    blamed(events.into_iter().flat_map(Event::causes))
}

/// Ends a chain with these causes, or says that there are none.
pub(super) fn or_not_found(causes: Vec<Cause>) -> Vec<Cause> {
    if causes.is_empty() { vec![Cause::NotFound] } else { causes }
}

impl Cause {
    /// Whether it is a command of this kind.
    pub(super) fn is(&self, is_it: impl Fn(&Command) -> bool) -> bool {
        matches!(self, Self::Command(given) if is_it(&given.command))
    }

    /// The command or the setting as a user types it.
    pub fn typed(&self) -> Option<String> {
        match self {
            Self::Command(it) => Some(it.command.to_string()),
            Self::Setting(setting) => Some(setting.clone()),
            Self::Request(_) | Self::Slower | Self::NotFound => None,
        }
    }

    /// Its sentence. A setting or a request has none, because its step names it.
    pub(super) fn phrase(&self) -> Option<Phrase> {
        match self {
            Self::Command(it) => Some(of_command(&it.command)),
            Self::Slower => Some(phrase!("No fault was involved: it was only slower.")),
            Self::NotFound => {
                Some(phrase!("Ringscope found no cause in the events that it keeps."))
            }
            Self::Setting(_) | Self::Request(_) => None,
        }
    }
}

fn of_command(command: &Command) -> Phrase {
    match command {
        Command::Crash(node) => phrase!("You had crashed {nodes}.", nodes = *node),
        Command::Wipe(node) => phrase!("You had wiped the disk of {nodes}.", nodes = *node),
        Command::Pause(node) => phrase!("You had paused {nodes}.", nodes = *node),
        Command::Slow { node, by } => {
            phrase!("You had slowed down {nodes} by {span}.", nodes = *node, span = *by)
        }
        Command::Split(split) => match (&split.nodes[..], &split.from[..]) {
            ([node], []) if !split.oneway => phrase!("You had isolated {nodes}.", nodes = *node),
            (side, []) => {
                phrase!("You had partitioned {side} from the other nodes.", side = side.to_vec())
            }
            (side, other) => phrase!(
                "You had partitioned {side} from {other}.",
                side = side.to_vec(),
                other = other.to_vec()
            ),
        },
        Command::SetLink { between: Some((one, other)), .. } => {
            phrase!(
                "You had made the link between {one} and {other} faulty.",
                one = *one,
                other = *other
            )
        }
        Command::SetLink { .. } => phrase!("You had made all links faulty."),
        Command::SetClock { node, skew, .. } => {
            let (node, skew) = (*node, skew.map_or(0, |it| it.0));
            let span = Duration(skew.unsigned_abs());
            match skew.signum() {
                1 => phrase!("You had set the clock of {node} ahead by {span}.", node, span),
                -1 => phrase!("You had set the clock of {node} back by {span}.", node, span),
                _ => phrase!("You had let the clock of {node} drift.", node),
            }
        }
        Command::Drop(_) => phrase!("You had dropped that message."),
        Command::Delay { by, .. } => phrase!("You had delayed that message by {span}.", span = *by),
        Command::SetRegionFault(region, RegionFault::Isolated) => {
            phrase!("You had isolated the region {region}.", region = region.to_string())
        }
        Command::SetRegionFault(region, RegionFault::Lag(span)) => phrase!(
            "You had delayed the region {region} by {span}.",
            region = region.to_string(),
            span = *span
        ),
        Command::Fail(_) | Command::Stale(..) => phrase!("You had added this rule."),
        Command::StartWorkload(workload) | Command::StartRetrying(workload, _) => match workload
            .span
        {
            Some(span) => {
                phrase!("You had added {rate} requests/s for {span}.", rate = workload.rate, span)
            }
            None => phrase!("You had set the traffic to {rate} requests/s.", rate = workload.rate),
        },
        Command::SetRate(_, rate) => {
            phrase!("You had set the traffic to {rate} requests/s.", rate = *rate)
        }
        Command::ChangeTopology(OperatorRequest::Change(Change::Remove { node })) => {
            phrase!("You had removed {nodes}.", nodes = *node)
        }
        Command::ChangeTopology(OperatorRequest::Change(Change::Replace { node, .. })) => {
            phrase!("You had replaced {nodes}.", nodes = *node)
        }
        Command::ChangeTopology(_) => phrase!("You had changed the ring."),
        Command::DropTable(_) => phrase!("You had deleted the table."),
        Command::Archive(Archiving::Restore { .. }) => phrase!("You had restored the table."),
        other => phrase!("You had run “{command}”.", command = other.to_string()),
    }
}
