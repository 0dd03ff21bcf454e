//! Accessors for a world's run, time and configuration.

use std::sync::Arc;

use crate::base::{Date, VirtualTime};
use crate::ring::PreferenceLists;
use crate::sim::world::{Origin, World};
use crate::sim::{ClusterConfig, NetworkPreset, RunLog, Trace};

impl World {
    /// Whether more steps are due at the present time.
    pub fn is_mid_instant(&self) -> bool {
        self.next_at().is_some_and(|at| at <= self.now)
    }

    /// Returns the number of steps since the run's origin.
    pub fn happenings(&self) -> u64 {
        self.happenings
    }

    /// Returns the present virtual time.
    pub fn now(&self) -> VirtualTime {
        self.now
    }

    /// Returns what a correct clock shows now: virtual time, unless the date was set.
    pub fn date(&self) -> Date {
        self.calendar.date(self.now)
    }

    /// Returns the present configuration. Only its network is still the first one: see
    /// [`World::network`].
    pub fn config(&self) -> &ClusterConfig {
        &self.config
    }

    /// Returns the configuration that the run began with.
    pub fn initial_config(&self) -> &ClusterConfig {
        &self.initial
    }

    /// Returns the origin of this run.
    pub fn origin(&self) -> Origin {
        self.origin
    }

    /// Returns the commands of this run so far.
    pub fn run(&self) -> &RunLog {
        &self.run
    }

    /// Returns the same as a shared value.
    pub(crate) fn shared_run(&self) -> Arc<RunLog> {
        Arc::clone(&self.run)
    }

    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// Returns the owners of all token ranges, by the latest topology that any node follows.
    pub fn preference_lists(&self) -> &PreferenceLists {
        &self.lists
    }

    /// Returns the same as a shared value, which can be kept while the world changes.
    pub fn shared_preference_lists(&self) -> Arc<PreferenceLists> {
        Arc::clone(&self.lists)
    }

    /// Returns the network preset in force.
    pub fn network(&self) -> NetworkPreset {
        self.network.preset
    }
}
