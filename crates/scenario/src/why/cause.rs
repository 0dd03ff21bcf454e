//! The ends of an explanation's chains, and their words.

use super::interventions::Intervention;
use super::phrase::{Phrase, phrase};
use ringscope_engine::base::{Duration, RequestId};
use ringscope_engine::global::RegionFault;
use ringscope_engine::sim::{Archiving, Command};

/// Where a chain of steps ends.
#[derive(Clone, Debug, PartialEq)]
pub enum Cause {
    Command(Box<Intervention>),
    /// A setting of the cluster, the table or the request, as it is typed: `r=1`.
    Setting(String),
    /// Another request.
    Request(RequestId),
    /// No fault: a message was only slower than another one.
    Slower,
    /// The earlier events are no longer kept.
    Forgotten,
}

impl From<&Intervention> for Cause {
    fn from(intervention: &Intervention) -> Self {
        Self::Command(Box::new(intervention.clone()))
    }
}

pub(super) fn setting(name: &str, value: impl std::fmt::Display) -> Cause {
    Cause::Setting(format!("{name}={value}"))
}

pub(super) fn blamed<'a>(all: impl IntoIterator<Item = &'a Intervention>) -> Vec<Cause> {
    all.into_iter().map(Cause::from).collect()
}

impl Cause {
    /// The command or the setting as a user types it.
    pub fn typed(&self) -> Option<String> {
        match self {
            Self::Command(it) => Some(it.command.to_string()),
            Self::Setting(setting) => Some(setting.clone()),
            Self::Request(_) | Self::Slower | Self::Forgotten => None,
        }
    }

    /// Its sentence. A setting or a request has none, because its step names it.
    pub(super) fn phrase(&self) -> Option<Phrase> {
        match self {
            Self::Command(it) => Some(of_command(&it.command)),
            Self::Slower => Some(phrase!("No fault was involved: it was only slower.")),
            Self::Forgotten => {
                Some(phrase!("Earlier events are no longer kept, so the explanation ends here."))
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
        Command::ChangeTopology(_) => phrase!("You had changed the ring."),
        Command::DropTable(_) => phrase!("You had deleted the table."),
        Command::Archive(Archiving::Restore { .. }) => phrase!("You had restored the table."),
        other => phrase!("You had run “{command}”.", command = other.to_string()),
    }
}
