//! Checks of commands against the cluster's configuration, whatever its present state.

use crate::base::{Date, Duration, Error, NodeId, Result, VirtualTime};
use crate::global::RegionFault;
use crate::protocol::{Action, Capability, MESSAGE_LIFETIME};
use crate::sim::network::faults::{LinkFault, Split};
use crate::sim::time::{Clock, Skew};
use crate::sim::{ClusterConfig, Command, Limits, Workload};

impl ClusterConfig {
    /// Refuses commands that name nodes that do not exist, or have values out of range.
    pub(in crate::sim) fn check_command(&self, command: &Command) -> Result<()> {
        match command {
            Command::DefineTable(_)
            | Command::Alter(..)
            | Command::DropTable(_)
            | Command::Archive(_)
            | Command::SetNetwork(_)
            | Command::SetRouting(_)
            | Command::SetCoordinator(_)
            | Command::Heal
            | Command::Stale(..)
            | Command::Group { .. }
            | Command::CrashCoordinators => Ok(()),
            Command::SetDate { date: Date(at), .. } | Command::Suspend(Some(VirtualTime(at)))
                if *at > Limits::END.0 =>
            {
                Err(Error::refused(format!("virtual time ends at {}", Limits::END)))
            }
            Command::SetDate { .. } | Command::Suspend(_) => Ok(()),
            Command::Fail(rule) => rule.check(),
            Command::Divide(_) => self.modes.require(Capability::Partitions, "divide"),
            Command::HandOver(order) => {
                self.modes.require(Capability::Log, "handover")?;
                order.to.into_iter().chain([order.from]).try_for_each(|it| self.known(it))
            }
            Command::SetModes(modes) if modes.replication != self.modes.replication => {
                Err(Error::refused(format!(
                    "only a new cluster can have another protocol: cluster replication={}",
                    modes.replication
                )))
            }
            Command::SetModes(modes) => modes.check(),
            Command::Replicate(_, regions) => regions.check(),
            Command::SetRegionFault(_, RegionFault::Lag(lag)) if *lag > RegionFault::MAX_LAG => {
                Err(Error::invalid("a region can lag by up to an hour: isolate it instead"))
            }
            Command::SetRegionFault(..) => Ok(()),
            Command::Request(client_request) => {
                self.check_overrides(client_request.overrides)?;
                client_request.check()
            }
            Command::RequestVia(_, request) if matches!(request.action, Action::Transact(_)) => {
                Err(Error::invalid("a transaction goes to its coordinator, not to a node"))
            }
            Command::RequestVia(node, request) => {
                self.known(*node)?;
                self.check_command(&Command::Request(request.clone()))
            }
            Command::SetQuorum { r, w } => ClusterConfig { r: *r, w: *w, ..*self }.check_as_grown(),
            Command::Crash(node)
            | Command::Restart(node)
            | Command::Pause(node)
            | Command::Resume(node)
            | Command::Wipe(node) => self.known(*node),
            Command::Split(split) => self.check_split(split),
            Command::SetLink { between, fault, oneway } => {
                self.check_link(*between, *fault, *oneway)
            }
            Command::Slow { node, by } => self.known(*node).and_then(|()| check_slow(*by)),
            Command::SetClock { node, skew, drift_ppm } => {
                self.known(*node)?;
                check_clock(*node, *skew, *drift_ppm)
            }
            Command::Drop(_)
            | Command::Duplicate(_)
            | Command::ChangeTopology(_)
            | Command::StopWorkload(_) => Ok(()),
            Command::Fill(fill) => fill.check(),
            Command::StartWorkload(workload) => workload.check(),
            Command::StartRetrying(workload, retries) => workload.check().and(retries.check()),
            Command::SetRate(_, rate) => Workload::check_rate(*rate),
            Command::SetCapacity(changes) => self.capacity.with(*changes).check(),
            Command::SetNodeCapacity(node, capacity) => self.known(*node).and(capacity.check()),
            Command::Delay { message, by: Duration(0) } => Err(Error::invalid(format!(
                "the delay must be longer than 0, such as: delay {message} 50ms"
            ))),
            Command::Delay { .. } => Ok(()),
            Command::Schedule { at, command } => match **command {
                Command::Schedule { .. } => {
                    Err(Error::invalid("a scheduled command cannot schedule another one"))
                }
                Command::Suspend(_) => Err(Error::invalid("suspend cannot be scheduled")),
                _ if *at > Limits::END => {
                    Err(Error::refused(format!("virtual time ends at {}", Limits::END)))
                }
                _ => self.check_command(command),
            },
        }
    }

    fn known(&self, node: NodeId) -> Result<()> {
        match node.0 < self.nodes {
            true => Ok(()),
            false => Err(Error::not_found(format!(
                "there is no node {node}: the cluster has A to {}",
                NodeId(self.nodes - 1)
            ))),
        }
    }

    fn check_split(&self, Split { nodes, from, .. }: &Split) -> Result<()> {
        nodes.iter().chain(from).try_for_each(|node| self.known(*node))?;
        if nodes.is_empty() {
            return Err(Error::invalid(
                "name the nodes to separate from the others, such as: split A B",
            ));
        }
        let mut named = nodes.iter().chain(from).enumerate();
        let again = named.find(|(at, node)| nodes.iter().chain(from).take(*at).any(|n| n == *node));
        if let Some((_, node)) = again {
            return Err(Error::invalid(format!(
                "{node} is named twice: a node can be on one side of a partition only"
            )));
        }
        if nodes.len() == usize::from(self.nodes) {
            return Err(Error::invalid(
                "a partition needs nodes on both sides, but these are all nodes of the cluster: \
                 leave some out",
            ));
        }
        Ok(())
    }

    fn check_link(
        &self,
        between: Option<(NodeId, NodeId)>,
        LinkFault { latency, loss, duplicate }: LinkFault,
        oneway: bool,
    ) -> Result<()> {
        match between {
            Some((a, b)) => {
                self.known(a)?;
                self.known(b)?;
                if a == b {
                    return Err(Error::invalid(format!(
                        "a link connects two different nodes, not {a} with itself"
                    )));
                }
            }
            None if oneway => {
                return Err(Error::invalid("oneway=true needs the two nodes of the link"));
            }
            None => {}
        }
        if latency > MESSAGE_LIFETIME {
            return Err(Error::invalid(format!(
                "messages expire after {MESSAGE_LIFETIME}: give a latency up to that"
            )));
        }
        match [loss, duplicate].into_iter().find(|percent| *percent > 100) {
            Some(percent) => Err(Error::invalid(format!(
                "{percent} is not a percentage: loss= and duplicate= take 0 to 100"
            ))),
            None => Ok(()),
        }
    }
}

fn check_slow(by: Duration) -> Result<()> {
    match by <= MESSAGE_LIFETIME {
        true => Ok(()),
        false => Err(Error::invalid(format!(
            "messages expire after {MESSAGE_LIFETIME}: slow a node down by at most that"
        ))),
    }
}

fn check_clock(node: NodeId, skew: Option<Skew>, drift_ppm: Option<i32>) -> Result<()> {
    if skew.is_none() && drift_ppm.is_none() {
        return Err(Error::invalid(format!(
            "give skew= or drift=, such as: clock {node} skew=5s drift=200"
        )));
    }
    if skew.is_some_and(|skew| skew.0.unsigned_abs() > Clock::MAX_SKEW.0.unsigned_abs()) {
        return Err(Error::invalid("a clock can be ahead or behind by up to ten years"));
    }
    let max = Clock::MAX_DRIFT_PPM;
    if drift_ppm.is_some_and(|ppm| ppm.unsigned_abs() > max.unsigned_abs()) {
        return Err(Error::invalid(format!(
            "drift= is in microseconds per second, from -{max} (the clock stands still) to {max}"
        )));
    }
    Ok(())
}
