//! Describes the work that a cluster has not finished, and the faults that may hold it up.

use super::World;
use crate::base::NodeId;
use crate::sim::Command;

impl World {
    /// Returns a line about the unfinished work, and one about the faults; each only if there are
    /// any.
    pub(crate) fn unfinished(&self) -> String {
        let lists = [("still waiting", self.unfinished_work()), ("faults", self.obstacles())];
        let lists = lists.into_iter().filter(|(_, list)| !list.is_empty());
        lists.map(|(title, list)| format!("{title}: {}\n", list.join("; "))).collect()
    }

    /// Returns the number of items whose writes have not reached all regions.
    pub(super) fn unreplicated(&self) -> usize {
        let Some(replication) = &self.replication else { return 0 };
        self.tables().map(|table| replication.pending(&table.name)).sum()
    }

    fn unfinished_work(&self) -> Vec<String> {
        let requests = self.clients.outstanding(|client| !client.is_service());
        let mut scheduled = self.scheduled();
        scheduled.retain(|(_, command)| !matches!(command, Command::Suspend(_)));
        let counts = [
            (requests, "request", "requests"),
            (self.transactions.len(), "transaction", "transactions"),
            (self.archive.jobs().len(), "backup or restore", "backups or restores"),
            (usize::from(self.fill_in_progress().is_some()), "fill", "fills"),
            (self.agenda.workloads.len(), "workload", "workloads"),
            (self.directory.unsettled().count(), "change of a partition", "changes of partitions"),
            (self.unreplicated(), "item for other regions", "items for other regions"),
            (scheduled.len(), "scheduled command", "scheduled commands"),
        ];
        let counted = |(count, one, many): (usize, &str, &str)| {
            format!("{count} {}", if count == 1 { one } else { many })
        };
        let mut work: Vec<String> = counts.into_iter().filter(|it| it.0 > 0).map(counted).collect();
        if let Some(((at, command), last)) = scheduled.first().zip(work.last_mut()) {
            *last += &format!(", next at {at}: {command}");
        }
        if self.is_changing() {
            work.push("a change of the topology".to_owned());
        } else if let Some(names) = self.machines.names_of(&|node| self.has_old_topology(node)) {
            work.push(format!("the new topology for {}", names.join(", ")));
        }
        if work.is_empty() && !self.is_idle() {
            work.push(self.internal_work().to_owned());
        }
        work
    }

    fn has_old_topology(&self, node: NodeId) -> bool {
        let known = self.store(node).and_then(|store| store.cluster_state().lists.as_ref());
        known.is_none_or(|lists| lists.epoch() < self.lists.epoch())
    }

    /// Names the work of a cluster that is not idle, although no client waits.
    fn internal_work(&self) -> &'static str {
        match self.agenda.awaits_ledger_scan() {
            true => "the recovery of transactions",
            false => "messages between nodes, or their timeouts",
        }
    }

    fn obstacles(&self) -> Vec<String> {
        let states: [(&str, &dyn Fn(NodeId) -> bool); 4] = [
            ("down", &|node| !self.is_up(node)),
            ("paused", &|node| self.faults.is_paused(node)),
            ("slow", &|node| self.faults.slow_by(node).0 > 0),
            ("busy", &|node| self.queues.get(node.index()).is_some_and(|it| it.len() > 1)),
        ];
        let mut faults = Vec::new();
        for (state, has) in states {
            if let Some(names) = self.machines.names_of(has) {
                let verb = if names.len() == 1 { "is" } else { "are" };
                faults.push(format!("{} {verb} {state}", names.join(", ")));
            }
        }
        let has_region_faults =
            self.replication().is_some_and(|it| !it.links().faults().is_empty());
        if !self.faults.network_is_sound() || has_region_faults {
            faults.push("the network has faults, which the command network lists".to_owned());
        }
        faults
    }
}
