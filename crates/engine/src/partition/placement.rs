//! The nodes of each partition: in as many zones as there are, and about equally many of each table on
//! each node.

use std::sync::Arc;

use super::{Directory, KeyRange, Load, Partition, PartitionId, Seat};
use crate::base::NodeId;
use crate::data::TableName;
use crate::ring::{PreferenceLists, Ring, Token};

impl Directory {
    /// Creates the partitions of a table or an index. The members lead them in turn.
    pub(crate) fn found(&mut self, table: &TableName, ranges: &[KeyRange]) {
        let Some(lists) = self.topology.clone() else { return };
        self.last_seat += 1;
        for range in ranges {
            let (id, number) = (self.next_partition(), self.last_seat);
            let mut members = lists.members().to_vec();
            members.rotate_left((id.0 as usize - 1) % lists.members().len());
            let mut wanted = Vec::new();
            for _ in 0..lists.n() {
                let free = members.iter().copied().filter(|node| !wanted.contains(node));
                wanted.extend(free.min_by_key(|node| in_zone_of(*node, &wanted, lists.ring())));
            }
            self.insert(Partition {
                id,
                table: table.clone(),
                range: *range,
                leader: wanted[0],
                term: 1,
                nodes: Vec::new(),
                load: Load::default(),
                voters: wanted.iter().map(|node| Seat { node: *node, number }).collect(),
                decided_at: 0,
                founders: Some(number),
                joining: None,
                lost: Vec::new(),
                filled: Vec::new(),
                wanted,
                cuts: Vec::new(),
                handover: None,
            });
        }
    }

    /// Orders each partition of a table to split into equal parts, of which none is larger than one of
    /// `count` equal ranges.
    pub(crate) fn divide_into(&mut self, table: &TableName, count: u32) {
        let mut room = Self::MAX_PARTITIONS.saturating_sub(self.of_table(table).count());
        let whole = self.of_table(table).filter(|it| it.cuts.is_empty());
        for (id, KeyRange { first, last }) in whole.map(|it| (it.id, it.range)).collect::<Vec<_>>()
        {
            // In 2^-64 of the ring, and a little less, so that rounding adds no part.
            let share = ((last.0 - first.0) >> 64).saturating_sub(1);
            let more = (((share * u128::from(count)) >> 64) as usize).min(room);
            if more > 0 {
                room -= more;
                let width = (last.0 - first.0) / (more as u128 + 1);
                let cuts = (1..=more as u128).map(|part| Token(first.0 + part * width)).collect();
                self.change(id, |partition| partition.cuts = cuts);
            }
        }
    }

    /// Orders replicas to move off nodes that are no members any longer, and then from fuller nodes to
    /// emptier ones. The replicas of their own table count first, because one table may have all the load.
    pub(crate) fn rebalance(&mut self, lists: &Arc<PreferenceLists>) {
        self.topology = Some(Arc::clone(lists));
        let ring = lists.ring();
        let mut counts = vec![0_usize; ring.node_count()];
        self.all().flat_map(|it| &it.wanted).for_each(|node| counts[node.index()] += 1);
        let ids: Vec<PartitionId> = self.partitions.keys().copied().collect();
        for (id, is_optional) in [false, true].iter().flat_map(|it| ids.iter().map(|id| (*id, *it)))
        {
            let Some(partition) = self.get(id) else { continue };
            let (mut others, mut of_table) = (partition.wanted.clone(), vec![0; counts.len()]);
            let replicas = self.of_table(&partition.table).flat_map(|it| &it.wanted);
            replicas.for_each(|node| of_table[node.index()] += 1);
            let free = lists.members().iter().filter(|node| !others.contains(node));
            let moves = free.flat_map(|to| others.iter().map(move |from| (*from, *to)));
            // How many more replicas share a zone, and how much fuller the new node is: of the table, and in all.
            let cost = |(from, to): &(NodeId, NodeId)| {
                let stays_in_zone = usize::from(ring.zone(*from) == ring.zone(*to));
                let before = in_zone_of(*from, &others, ring) - 1;
                let after = in_zone_of(*to, &others, ring) - stays_in_zone;
                let fuller = |of: &[usize]| of[to.index()] as isize - of[from.index()] as isize;
                (after as isize - before as isize, fuller(&of_table), fuller(&counts))
            };
            let is_due = |it: &(NodeId, NodeId)| match is_optional {
                true => cost(it) < (0, -1, -1),
                false => !lists.is_member(it.0),
            };
            if let Some((from, to)) = moves.filter(is_due).min_by_key(cost) {
                counts[from.index()] -= 1;
                counts[to.index()] += 1;
                others.retain(|node| *node != from);
                others.push(to);
                self.change(id, |partition| partition.wanted = others);
            }
        }
    }
}

/// Returns how many of these nodes are in the zone of a node.
fn in_zone_of(node: NodeId, nodes: &[NodeId], ring: &Ring) -> usize {
    nodes.iter().filter(|other| ring.zone(**other) == ring.zone(node)).count()
}
