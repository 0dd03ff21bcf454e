//! Clusters whose nodes run a [`Protocol`].

use std::any::Any;
use std::panic::RefUnwindSafe;

use crate::base::{Error, NodeId, Result, VirtualTime};
use crate::data::Resolution;
use crate::protocol::{Action, Capability, CustomProtocol, Protocol};
use crate::sim::{ClusterConfig, Command, TraceMode, World};

impl World {
    /// Creates a cluster whose nodes run another protocol. Its configuration does not name that, so its
    /// origin is [`Unrecorded`](crate::sim::Origin::Unrecorded), and its snapshots open with their data alone.
    ///
    /// # Errors
    /// If the configuration cannot work.
    pub fn with_protocol<P: Protocol>(config: ClusterConfig) -> Result<Self> {
        Self::with_setup::<P>(config, ())
    }

    /// Does the same for a protocol with a value, such as its settings or a program. Each node reads
    /// the value by [`Context::setup`](crate::protocol::Context::setup).
    ///
    /// # Errors
    /// If the configuration cannot work.
    pub fn with_setup<P: Protocol>(
        config: ClusterConfig,
        setup: impl Any + Send + Sync + RefUnwindSafe,
    ) -> Result<Self> {
        config.modes.require(Capability::Tokens, "another protocol")?;
        let custom = Some(CustomProtocol::new::<P>(setup));
        Self::of_nodes(custom, VirtualTime::ZERO, config, TraceMode::Full)
    }

    /// Returns a new cluster with this one's protocol and first configuration, to replay a run on.
    pub fn afresh(&self) -> Result<Self> {
        Self::of_nodes(self.custom.clone(), VirtualTime::ZERO, self.initial, TraceMode::Full)
    }

    /// Returns a node that has stopped by [`Context::fail`](crate::protocol::Context::fail), with its error.
    pub fn failure(&self) -> Option<(NodeId, &Error)> {
        self.machines.iter().find_map(|machine| Some((machine.id, machine.node.failure()?)))
    }
}

/// Refuses what a [`Protocol`] cannot do.
pub(super) fn check(command: &Command) -> Result<()> {
    let feature = match (command, command.request().map(|request| &request.action)) {
        (Command::ChangeTopology(_), _) => "changes of the topology",
        (Command::DefineTable(schema), _) if schema.resolution == Resolution::Siblings => {
            "siblings"
        }
        (_, Some(Action::Page(page))) if page.freshness.is_history() => "streams",
        (_, Some(Action::Page(page))) if page.search().is_some() => "vector searches",
        _ => return Ok(()),
    };
    Err(Error::refused(format!("only the quorum protocol has {feature}")))
}
