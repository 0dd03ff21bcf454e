//! The encoding of commands and requests in events and in the queue, and so in digests.
//!
//! It follows the live types field by field, and changes with them. The `serde` encoding of
//! [`Command`] and [`ClientRequest`] themselves is that of files ([`super::wire`]). So a new file
//! format changes no digest, and a cluster runs without the code for files.

use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};

use crate::base::{ClientId, Date, Duration, MessageId, NodeId, Region, VirtualTime, WorkloadId};
use crate::causality::Context;
use crate::data::{IndexName, TableName, TableSchema};
use crate::global::{RegionFault, Regions};
use crate::partition::Handover;
use crate::protocol::{Action, ClientRequest, Coordinators, Modes, Overrides};
use crate::ring::OperatorRequest;
use crate::sim::{
    Alteration, Archiving, Command, LinkFault, NetworkPreset, Routing, Rule, Skew, Split, Workload,
};
use crate::storage::ItemKey;

#[derive(Serialize, Deserialize)]
#[serde(remote = "Command")]
#[allow(clippy::large_enum_variant, reason = "it only describes `Command`")]
enum LiveCommand {
    DefineTable(TableSchema),
    Request(#[serde(with = "request")] Arc<ClientRequest>),
    Crash(NodeId),
    Restart(NodeId),
    SetQuorum {
        r: u8,
        w: u8,
    },
    SetNetwork(NetworkPreset),
    SetRouting(Routing),
    Split(Split),
    Heal,
    SetLink {
        between: Option<(NodeId, NodeId)>,
        fault: LinkFault,
        oneway: bool,
    },
    Pause(NodeId),
    Resume(NodeId),
    Slow {
        node: NodeId,
        by: Duration,
    },
    SetClock {
        node: NodeId,
        skew: Option<Skew>,
        drift_ppm: Option<i32>,
    },
    Wipe(NodeId),
    Schedule {
        at: VirtualTime,
        #[serde(with = "scheduled")]
        command: Box<Command>,
    },
    SetModes(Modes),
    Drop(MessageId),
    Delay {
        message: MessageId,
        by: Duration,
    },
    Duplicate(MessageId),
    ChangeTopology(OperatorRequest),
    StartWorkload(Workload),
    StopWorkload(Option<WorkloadId>),
    Alter(TableName, Alteration),
    DropTable(TableName),
    Archive(Archiving),
    CrashCoordinators,
    SetDate {
        date: Date,
        stands: bool,
    },
    SetCoordinator(Coordinators),
    Replicate(TableName, Regions),
    SetRegionFault(Region, RegionFault),
    Suspend(Option<VirtualTime>),
    RequestVia(NodeId, #[serde(with = "request")] Arc<ClientRequest>),
    Fail(Rule),
    Stale(TableName, Option<IndexName>),
    Group {
        requests: u16,
        rules: Vec<u8>,
    },
    Divide(ItemKey),
    HandOver(Handover),
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "ClientRequest")]
struct LiveRequest {
    client: ClientId,
    key: ItemKey,
    action: Action,
    overrides: Overrides,
    context: Option<Arc<Context>>,
}

/// For `#[serde(with)]` on a `Box<Command>`.
pub(in crate::sim) mod command {
    use super::*;

    pub fn serialize<S: Serializer>(command: &Command, s: S) -> Result<S::Ok, S::Error> {
        LiveCommand::serialize(command, s)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(d: D) -> Result<Box<Command>, D::Error> {
        LiveCommand::deserialize(d).map(Box::new)
    }
}

/// For `#[serde(with)]` on an `Arc<ClientRequest>`.
pub(in crate::sim) mod request {
    use super::*;

    pub fn serialize<S: Serializer>(request: &ClientRequest, s: S) -> Result<S::Ok, S::Error> {
        LiveRequest::serialize(request, s)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(d: D) -> Result<Arc<ClientRequest>, D::Error> {
        LiveRequest::deserialize(d).map(Arc::new)
    }
}

/// Encodes a command inside another one as bytes of its own, so that manipulated input cannot nest
/// commands deeper than the stack allows.
mod scheduled {
    use super::*;

    /// The number of the variant [`Command::Schedule`].
    const SCHEDULE: u32 = 15;

    #[derive(Serialize)]
    struct Borrowed<'a>(#[serde(with = "command")] &'a Command);

    pub fn serialize<S: Serializer>(command: &Command, s: S) -> Result<S::Ok, S::Error> {
        postcard::to_allocvec(&Borrowed(command)).map_err(ser::Error::custom)?.serialize(s)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(d: D) -> Result<Box<Command>, D::Error> {
        let bytes = Vec::<u8>::deserialize(d)?;
        if postcard::from_bytes(&bytes) == Ok(SCHEDULE) {
            return Err(de::Error::custom("a scheduled command schedules nothing"));
        }
        command::deserialize(&mut postcard::Deserializer::from_bytes(&bytes))
            .map_err(de::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Live(#[serde(with = "command")] Box<Command>);

    fn read_back(command: &Command) -> Option<Command> {
        let bytes = postcard::to_allocvec(&Live(Box::new(command.clone()))).unwrap();
        postcard::from_bytes(&bytes).ok().map(|Live(command)| *command)
    }

    #[test]
    fn a_scheduled_command_cannot_schedule_another() {
        let at = VirtualTime(7);
        let once = Command::Schedule { at, command: Box::new(Command::Crash(NodeId(1))) };
        assert_eq!(read_back(&once), Some(once.clone()));
        assert_eq!(read_back(&Command::Schedule { at, command: Box::new(once) }), None);
    }
}
