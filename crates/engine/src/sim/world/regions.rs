//! The regions of global tables: commands about them, and the way of a client's request to its
//! region. [`crate::global`] has the design.

use std::sync::Arc;

use super::World;
use super::checks::check_open_to_all;
use crate::base::{ClientId, Error, Mutation, NodeId, Region, RequestId, Result, mutated};
use crate::data::{Resolution, TableName, TableSchema};
use crate::global::{Consistency, GlobalTable, RegionFault, Regions, Replication};
use crate::protocol::{Action, Address, ClientRequest, Guard, PageRequest};
use crate::sim::network::Detour;
use crate::storage::ItemKey;

/// Whether a request about a strongly consistent table needs a majority of its regions.
fn needs_majority(action: &Action) -> bool {
    match action {
        Action::Get => false,
        Action::GetConsistent if mutated(Mutation::StrongReadIsLocal) => false,
        Action::Page(page) => page.is_consistent(),
        Action::GetConsistent | Action::Write(..) | Action::Transact(_) => true,
    }
}

impl World {
    /// Returns the global tables and their replication; `None` if there is no such table.
    pub fn replication(&self) -> Option<&Replication> {
        self.replication.as_deref().filter(|replication| !replication.tables().is_empty())
    }

    /// Returns the global table that has this name, or an index or a replica table with it.
    pub fn global_table(&self, name: &TableName) -> Option<&GlobalTable> {
        self.replication.as_ref()?.table(name)
    }

    pub(super) fn check_regions(&self, table: &TableName, wanted: &Regions) -> Result<()> {
        let schema = self.tables.get(table).filter(|_| table.region().is_none());
        let schema =
            schema.ok_or_else(|| Error::not_found(format!("there is no table {table}")))?;
        check_open_to_all(table)?;
        self.check_usable(table)?;
        let refuse = |why: &str| Err(Error::refused(format!("table {table} {why}")));
        if let Some(global) = self.global_table(table) {
            global.check_change(wanted)?;
            // The home's table goes to the next region, whose own one is dropped.
            let pending = self.replication().map_or(0, |replication| replication.pending(table));
            return match wanted.replicas.contains(&global.home()) || pending == 0 {
                true => Ok(()),
                false => refuse("can leave its home only when all writes are replicated"),
            };
        }
        let is_strong = wanted.consistency == Consistency::Strong;
        match () {
            () if wanted.replicas.len() == 1 => refuse("has one region: name at least two"),
            () if schema.resolution == Resolution::Siblings => {
                refuse("keeps siblings: between regions, only the last writer wins")
            }
            () if is_strong && usize::from(self.config.n) != Regions::VOTERS => {
                refuse("needs N = 3 for strong consistency: one replica in each region")
            }
            () if is_strong && !self.is_empty(table) => {
                refuse("must be empty to become strongly consistent")
            }
            () => Ok(()),
        }
    }

    /// Whether no node has an item of this table.
    pub fn is_empty(&self, table: &TableName) -> bool {
        self.machines.stores().all(|store| store.extent(table).0 == 0)
    }

    pub(super) fn check_region_fault(&self, region: Region, fault: RegionFault) -> Result<()> {
        let Some(replication) = self.replication().filter(|it| it.uses(region)) else {
            return Err(Error::not_found(format!("no global table has the region {region}")));
        };
        match (replication.links().fault_of(region), fault) {
            (Some(RegionFault::Isolated), RegionFault::Isolated) => {
                Err(Error::refused(format!("{region} is isolated already")))
            }
            _ => Ok(()),
        }
    }

    /// Gives every replica table the schema of its home's table.
    pub(super) fn copy_schemas(&mut self) {
        let mut changed = Vec::new();
        for global in self.replication.iter().flat_map(|replication| replication.tables()) {
            let Some(home) = self.tables.get(&global.name).cloned() else { continue };
            for replica in &global.replicas[1..] {
                let name = global.name_in(&global.name, replica.region);
                let schema = TableSchema { name: name.clone(), ..home.clone() };
                if self.tables.get(&name) != Some(&schema) {
                    self.tables.set(&name, Some(schema));
                    changed.push(name);
                }
            }
        }
        changed.iter().for_each(|name| self.follow_schema(name));
    }

    /// Returns the region whose replica table a request uses, unless that is the home.
    fn region_for(&self, client: ClientId, table: &TableName, action: &Action) -> Option<Region> {
        let global = self.global_table(table)?;
        let region = global.serving(client.region());
        let is_home = region == global.home() || global.is_strong() && needs_majority(action);
        (!is_home).then_some(region)
    }

    /// Returns a request's key in the replica table of its client's region.
    pub fn key_for(&self, request: &ClientRequest) -> ItemKey {
        let ClientRequest { client, key, action, .. } = request;
        self.region_for(*client, key.table(), action)
            .map_or(key.clone(), |it| key.in_region(Some(it)))
    }

    /// Redirects a query or scan to the replica table of the client's region.
    pub fn page_for(&self, client: ClientId, page: PageRequest) -> PageRequest {
        let action = if page.is_consistent() { Action::GetConsistent } else { Action::Get };
        let Some(region) = self.region_for(client, &page.source, &action) else { return page };
        let after = page.after.as_ref().map(|after| after.in_region(Some(region)));
        PageRequest { source: page.source.in_region(Some(region)), after, ..page }
    }

    /// Redirects a request to the replica tables of its client's region.
    pub(super) fn in_client_region(&self, mut request: ClientRequest) -> ClientRequest {
        let client = request.client;
        request.key = self.key_for(&request);
        let is_strong = self.global_table(request.key.table()).is_some_and(GlobalTable::is_strong);
        let whole = request.action.clone();
        match &mut request.action {
            Action::Page(page) => *page = Arc::new(self.page_for(client, (**page).clone())),
            Action::Transact(transaction) => {
                for part in &mut Arc::make_mut(transaction).parts {
                    if let Some(region) = self.region_for(client, part.key.table(), &whole) {
                        part.key = part.key.in_region(Some(region));
                    }
                }
            }
            // A write with a guard is a round of consensus.
            Action::Write(write, guard @ None) if is_strong && write.replaces_whole_item() => {
                *guard = Some(Guard::ReturnItems);
            }
            _ => {}
        }
        request
    }

    /// Returns a request that a majority of regions decides, with its table. `None` for all others.
    fn across_regions(&self, request: RequestId) -> Option<(&GlobalTable, &ClientRequest)> {
        let replication = self.replication()?;
        if !replication.tables().iter().any(GlobalTable::is_strong) {
            return None;
        }
        let mut clients = self.clients.iter().filter(|client| !client.id.is_service());
        let request = clients.find_map(|client| client.request(request))?;
        let global = replication.table(request.key.table())?;
        (global.is_strong() && needs_majority(&request.action)).then_some((global, request))
    }

    /// Returns which of an item's replicas is in the region of a request's client, if a majority of
    /// regions decides that request.
    pub(super) fn local_replica(&self, request: RequestId) -> Option<usize> {
        let (global, request) = self.across_regions(request)?;
        let own = global.serving(request.client.region());
        global.voters().position(|region| region == own)
    }

    /// Returns the way of a request's message, if a majority of regions decides that request.
    pub(super) fn crossing(&self, request: RequestId, ends: [Address; 2]) -> Option<Detour> {
        let links = self.replication()?.links();
        let (global, request) = self.across_regions(request)?;
        let own = global.serving(request.client.region());
        let owners = self.lists.at(request.key.position);
        let of_node = |node: NodeId| match request.item() {
            Some(_) => global.voters().nth(owners.iter().position(|owner| *owner == node)?),
            // A scan reads many token ranges. It counts as one round trip to the nearest region.
            None => {
                let others = global.voters().filter(|region| *region != own);
                others.min_by_key(|it| (links.is_isolated(*it), links.latency(own, *it)))
            }
        };
        let [from, to] = ends.map(|end| match end {
            Address::Client(_) => own,
            Address::Node(node) => of_node(node).unwrap_or(own),
        });
        let (extra, is_lost) = (links.latency(from, to), !links.connects(from, to));
        let regions = (from != to).then_some([from, to]);
        Some(Detour { extra, is_lost, regions, ..Detour::default() })
    }
}
