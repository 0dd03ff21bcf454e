//! The encoding of commands and requests in events and in the queue, and so in digests.
//!
//! It follows the live types field by field, and changes with them. The `serde` encoding of
//! [`Command`] and [`ClientRequest`] themselves is that of files ([`crate::sim::wire`]). So a new file
//! format changes no digest, and a cluster runs without the code for files.

use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};

use super::{Command, LiveCommand};
use crate::base::ClientId;
use crate::causality::Context;
use crate::protocol::{Action, ClientRequest, Overrides};
use crate::storage::ItemKey;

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
pub(super) mod scheduled {
    use super::*;

    /// The number of the variant [`Command::Schedule`].
    const SCHEDULE: u32 = 15;

    #[derive(Serialize)]
    struct Borrowed<'a>(#[serde(with = "command")] &'a Command);

    pub fn serialize<S: Serializer>(command: &Command, s: S) -> Result<S::Ok, S::Error> {
        postcard::to_vec(&Borrowed(command)).map_err(ser::Error::custom)?.serialize(s)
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
    use crate::base::{NodeId, VirtualTime};

    #[derive(Debug, PartialEq, Serialize, Deserialize)]
    struct Live(#[serde(with = "command")] Box<Command>);

    fn read_back(command: &Command) -> Option<Command> {
        let bytes = postcard::to_vec(&Live(Box::new(command.clone()))).unwrap();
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
