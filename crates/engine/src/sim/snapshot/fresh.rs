//! Builds a cluster from the data of a snapshot alone: of the same shape and at the same time, but
//! at rest.
//!
//! Every owner holds the newest version of each item, or its siblings, and every index has its
//! entries. If a table records its changes, every owner gets the change logs of all nodes, so that
//! point-in-time recovery continues. Incarnations continue as well, so that no new write
//! reuses a dot. So do request numbers, by which transactions are named: a transaction that was in
//! progress is finished or aborted, as after a crash of its coordinator.
//!
//! The highest proposal of an item counts as chosen, as in a round to which all owners promise.

use std::sync::Arc;

use super::data::{Data, members};
use super::pool::empty_stamp;
use crate::backup::Archive;
use crate::base::{Digest, NodeId, RequestId, VirtualTime};
use crate::causality::HybridTime;
use crate::data::{Resolution, TableName, TableSchema, VersionRetention};
use crate::index::{entries, index_definition};
use crate::protocol::Tables;
use crate::ring::{
    Basis, Change, MOST_TOKENS, Placement, PreferenceLists, Ring, Token, Topology, Vnode, Zone,
    targets,
};
use crate::sim::machines::{Machine, Retired};
use crate::sim::protocols::{first_directory, new_node};
use crate::sim::queues::Queues;
use crate::sim::{ClusterConfig, Network, Origin, World};
use crate::storage::{CommitLog, DiskState, Held, ItemKey, Record, Store, Version};
use crate::transaction::ledger;

/// Returns that cluster, for the snapshot with this digest. `None` if the items do not fit their
/// tables.
pub(super) fn world(mut data: Data, digest: Digest) -> Option<World> {
    data.streams.come_to_rest(data.now);
    data.date_sweeps();
    let lists = Arc::new(lists(&data)?);
    let tables = Arc::new(tables(&data));
    let directory = first_directory(&data.config.modes, &lists, &tables);
    let held = held(&data, &tables)?;
    let mut stores = vec![Store::default(); data.nodes.len()];
    let facts = facts(&data, &lists, &tables);
    stores.iter_mut().for_each(|store| facts.iter().for_each(|fact| store.replay(fact)));
    for Kept { key, held, past } in &held {
        let owners = directory.owners(&lists, key);
        put(&mut stores, owners, key, held.versions());
        // The oldest version first, since each goes to the end of the change log.
        for version in past.iter().rev() {
            let record = Record::Past { key: key.clone(), version: version.clone() };
            owners.iter().for_each(|owner| stores[owner.index()].replay(&record));
        }
        let Some(table) = tables.get(key.table()) else { continue };
        for entry in held.versions().iter().flat_map(|version| entries(table, key, version)) {
            put(&mut stores, directory.owners(&lists, &entry.key), &entry.key, &[entry.version]);
        }
    }

    let Data { in_force, now, nodes, begun, backups, streams, .. } = data;
    let config = ClusterConfig { vnodes: in_force.vnodes, ..data.config };
    // Virtual time begins anew at the date.
    let now = VirtualTime(now.0);
    let queues = Queues::new(&config, &in_force.capacities, now);
    let settings = config.node_settings(&tables, &queues);
    let seats = (0..).map(NodeId).zip(&nodes);
    let machines = seats.zip(stores).map(|((id, seat), at_rest)| {
        let log = CommitLog::from_parts(0, [], seat.incarnation, DiskState::default());
        let retired = (!seat.is_member).then_some(Retired::Left);
        let (node, syncing, is_restored) = (new_node(id, at_rest, &settings), None, seat.is_member);
        let mut machine = Machine { id, log, node, is_up: false, retired, syncing, is_restored };
        if seat.is_member {
            machine.start(settings.clone());
        }
        machine
    });
    let machines = machines.collect();
    let backups = backups.into_iter().filter(|backup| backup.content.is_some()).collect();
    let is_given = |node: NodeId, zone: &Zone| {
        config.layout.zones().is_given() || *zone != config.network.zone_of(node)
    };
    let zones =
        (0..).zip(&nodes).map(|(node, it)| Some(it.zone).filter(|it| is_given(NodeId(node), it)));
    let mut world = World {
        network: Network::new(config.seed, in_force.network).with_zones(zones),
        queues,
        directory,
        now,
        next_request: next_request(&held)?,
        archive: Archive::from_parts(begun, backups, Vec::new()).with_streams(streams.closed),
        streams: streams.logs,
        replication: data.global.begin_anew(now),
        ..World::of_machines(Origin::Snapshot(digest), config, lists, tables, machines)
    };
    world.begin_anew();
    Some(world)
}

/// Returns a request number above all that name a transaction. `None` if no real run could reach
/// it.
fn next_request(held: &[Kept]) -> Option<RequestId> {
    let versions = held
        .iter()
        .flat_map(|Kept { key, held, .. }| held.versions().iter().map(move |it| (key, it)));
    let named = versions.filter_map(|(key, version)| match version.lock() {
        Some(lock) => Some(lock.by),
        None if *key.table() == ledger::name() => ledger::named(version.item.as_deref()?),
        None => None,
    });
    let next = named.map(|request| request.0.saturating_add(1)).max().unwrap_or_default();
    (next < u64::MAX / 2).then_some(RequestId(next))
}

/// Returns the preference lists of a new cluster of this shape.
fn lists(data: &Data) -> Option<PreferenceLists> {
    let ClusterConfig { n, placement, .. } = data.config;
    let vnodes = data.in_force.vnodes;
    let zones = data.nodes.iter().map(|seat| seat.zone).collect();
    let mut basis = Basis::new(n, placement, vnodes, zones);
    let members = members(&data.nodes);
    let of = |(node, index)| Vnode { token: Token::of_vnode(node, index), node };
    let weight = |node: &NodeId| data.nodes[node.index()].weight;
    let tokens: usize = members.iter().map(|node| weight(node).vnodes(vnodes)).sum();
    if tokens > MOST_TOKENS {
        return None;
    }
    if let Some(positions) = data.config.layout.positions() {
        basis.weights = data.nodes.iter().map(|seat| seat.weight).collect();
        return numbered_lists(data.in_force.tokens.vnodes(positions), basis, &members);
    }
    let mut ring = match placement {
        Placement::RandomTokens => {
            let count = |node: &NodeId| weight(node).vnodes(vnodes) as u32;
            let all = members.iter().flat_map(|node| (0..count(node)).map(|at| (*node, at)));
            Ring::new(all.map(of).collect(), basis.zones.clone())
        }
        Placement::EqualRanges | Placement::EvenTokens => {
            let zones = members.iter().map(|node| basis.zones[node.index()]).collect();
            let dealt = placement.ring(zones, vnodes);
            let own = |it: &Vnode| Vnode { node: members[it.node.index()], ..*it };
            Ring::new(dealt.vnodes().iter().map(own).collect(), basis.zones.clone())
        }
    };
    for node in members.iter().copied() {
        let change = Change::Weigh { node, weight: weight(&node) };
        if basis.weights[node.index()] != weight(&node) {
            if placement != Placement::RandomTokens {
                ring = targets(&ring, &basis, &change).ok()?.pop().unwrap_or(ring);
            }
            basis = basis.after(&change);
        }
    }
    let topology = Topology::founded(&ring, basis);
    PreferenceLists::try_from(topology).ok()
}

/// Returns the preference lists of a numbered ring. `None` unless just the members have its tokens.
fn numbered_lists(
    mut vnodes: Vec<Vnode>,
    basis: Basis,
    members: &[NodeId],
) -> Option<PreferenceLists> {
    vnodes.sort();
    let is_sound = vnodes.is_sorted_by(|one, next| one.token < next.token)
        && vnodes.iter().all(|it| members.contains(&it.node))
        && !vnodes.is_empty();
    let ring = is_sound.then(|| Ring::new(vnodes, basis.zones.clone()))?;
    (ring.members() == members).then_some(())?;
    PreferenceLists::try_from(Topology::founded(&ring, basis)).ok()
}

/// Returns the tables that were ready.
fn tables(data: &Data) -> Tables {
    let ready = data.tables.iter().filter(|(is_ready, _)| *is_ready);
    let needed = |(_, schema): &(bool, TableSchema)| {
        let recording = schema.recording.map(|it| VersionRetention { is_backed_up: false, ..it });
        let recording = recording.and_then(|recording| recording.needed(data.now));
        (schema.name.clone(), TableSchema { recording, ..schema.clone() })
    };
    ready.map(needed).collect()
}

/// Returns the records that every disk has besides its items.
fn facts(data: &Data, lists: &Arc<PreferenceLists>, tables: &Tables) -> Vec<Record> {
    let mut facts = vec![Record::Topology(Arc::clone(lists)), Record::Floor(data.floor)];
    for schema in tables.values() {
        if let Some(since) = schema.versions_since() {
            let since = Some(HybridTime::of_clock(since.0));
            facts.push(Record::Keeps { table: schema.name.clone(), since });
        }
        for index in schema.indexes.iter().filter(|index| index.is_global()) {
            let name = TableName::of_index(&schema.name, &index.name);
            let definition = index_definition(index, &name);
            facts.push(Record::Indexed { index: name, definition, filled: true });
        }
    }
    facts
}

/// The versions of an item: those that replicas hold, and the history, if its table keeps one.
struct Kept {
    key: ItemKey,
    held: Held,
    past: Vec<Version>,
}

/// Returns the versions of each item. `None` if an item does not fit its table.
fn held(data: &Data, tables: &Tables) -> Option<Vec<Kept>> {
    let mut all = Vec::new();
    for item in data.versions.chunk_by(|(one, _), (next, _)| one == next) {
        let key = &item[0].0;
        let Some(table) = tables.get(key.table()) else { continue };
        table.check_key(key.key()).ok()?;
        let keeps_siblings = table.resolution == Resolution::Siblings;
        let written = item.iter().map(|(_, it)| it).filter(|it| it.stamp != empty_stamp());
        for version in written.clone() {
            let has_key = |item| table.key_of(item).is_ok_and(|own| own == *key.key());
            let ancestors = version.ancestors().iter().filter_map(|it| it.item.as_ref());
            let fits = version.item.iter().chain(ancestors).all(|item| has_key(item))
                && version.context.is_some() == keeps_siblings;
            if !fits {
                return None;
            }
        }
        let Some(held) = Held::of(written.clone().cloned()) else { continue };
        let is_past = |version: &&Version| {
            table.versions_since().is_some()
                && held.versions().iter().all(|it| it.stamp != version.stamp)
        };
        let past = written.filter(is_past).cloned().collect();
        all.push(Kept { key: key.clone(), held, past });
    }
    Some(all)
}

fn put(stores: &mut [Store], owners: &[NodeId], key: &ItemKey, versions: &[Version]) {
    for owner in owners {
        for version in versions {
            stores[owner.index()].apply(key, version.clone(), |_, _| {});
        }
    }
}
