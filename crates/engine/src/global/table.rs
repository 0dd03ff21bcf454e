//! The regions of a global table, and the rules for changing them.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::base::{Date, Error, Region, Result, named, written_by_name};
use crate::data::TableName;
use crate::storage::ItemKey;

named! {
    /// The consistency between the regions of a table.
    #[derive(Default)]
    Consistency:
    /// Each region accepts writes on its own, and the last writer wins.
    #[default]
    Eventual = "eventual",
    /// A majority of three regions decides each write.
    Strong = "strong"
}

written_by_name!(Consistency, "consistency", "eventual or strong");

/// The regions that a table should have. With one alone, it is an ordinary table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Regions {
    /// The regions with a replica table. The first is the home of a table that becomes global.
    pub replicas: Vec<Region>,
    pub consistency: Consistency,
    /// A region that votes on strongly consistent writes, and serves no client.
    pub witness: Option<Region>,
}

impl Regions {
    /// The number of regions that vote in a strongly consistent table.
    pub const VOTERS: usize = 3;

    /// Refuses regions that no table can have.
    pub fn check(&self) -> Result<()> {
        let all: Vec<Region> = self.replicas.iter().copied().chain(self.witness).collect();
        if self.replicas.is_empty() {
            return Err(Error::invalid(
                "name the regions of the table, such as: replicate Orders us-east-1 eu-west-1",
            ));
        }
        if let Some(at) = (0..all.len()).find(|at| all[..*at].contains(&all[*at])) {
            return Err(Error::invalid(format!("{} is named twice", all[at])));
        }
        match self.consistency {
            Consistency::Eventual if self.witness.is_some() => {
                Err(Error::invalid("a witness needs consistency=strong"))
            }
            Consistency::Strong if all.len() != Self::VOTERS => Err(Error::invalid(
                "strong consistency needs three regions, of which one may be a witness",
            )),
            _ => Ok(()),
        }
    }
}

impl fmt::Display for Regions {
    /// Writes the arguments of `replicate`, each after a space.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.replicas.iter().try_for_each(|region| write!(f, " {region}"))?;
        if self.consistency == Consistency::Strong {
            f.write_str(" consistency=strong")?;
        }
        self.witness.map_or(Ok(()), |witness| write!(f, " witness={witness}"))
    }
}

/// The replica table of one region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplicaTable {
    pub region: Region,
    /// The date on which the region was added.
    pub added: Date,
    /// Whether its backfill is complete. Until then, its clients use the home's table.
    pub is_filled: bool,
}

/// A table with replica tables in at least two regions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GlobalTable {
    pub name: TableName,
    /// In the order in which they were added: the home first.
    pub replicas: Vec<ReplicaTable>,
    pub consistency: Consistency,
    pub witness: Option<Region>,
}

impl GlobalTable {
    /// Returns a table with these regions. Those of `before` keep their order and their state.
    /// `is_empty`: the table has no items, so that new regions need no backfill.
    pub fn new(
        name: TableName,
        wanted: &Regions,
        before: Option<&Self>,
        date: Date,
        is_empty: bool,
    ) -> Self {
        let old = before.into_iter().flat_map(|before| &before.replicas);
        let mut replicas: Vec<ReplicaTable> =
            old.filter(|old| wanted.replicas.contains(&old.region)).copied().collect();
        for &region in &wanted.replicas {
            if replicas.iter().all(|replica| replica.region != region) {
                let is_filled = is_empty || replicas.is_empty();
                replicas.push(ReplicaTable { region, added: date, is_filled });
            }
        }
        Self { name, replicas, consistency: wanted.consistency, witness: wanted.witness }
    }

    pub fn home(&self) -> Region {
        self.replicas[0].region
    }

    pub fn is_strong(&self) -> bool {
        self.consistency == Consistency::Strong
    }

    pub fn regions(&self) -> Regions {
        let replicas = self.replicas.iter().map(|replica| replica.region).collect();
        Regions { replicas, consistency: self.consistency, witness: self.witness }
    }

    pub fn replica(&self, region: Region) -> Option<&ReplicaTable> {
        self.replicas.iter().find(|replica| replica.region == region)
    }

    /// Returns the regions with a replica table, and then the witness.
    pub fn voters(&self) -> impl Iterator<Item = Region> {
        self.replicas.iter().map(|replica| replica.region).chain(self.witness)
    }

    /// Returns the client's region if it has a filled replica, and the home region otherwise.
    pub fn serving(&self, client: Option<Region>) -> Region {
        let own = client.and_then(|region| self.replica(region)).filter(|own| own.is_filled);
        own.map_or(self.home(), |own| own.region)
    }

    /// Returns the name under which a region stores this table, or one of its indexes.
    pub fn name_in(&self, name: &TableName, region: Region) -> TableName {
        name.in_region((region != self.home()).then_some(region))
    }

    /// Returns the key under which a region stores an item.
    pub fn key_in(&self, key: &ItemKey, region: Region) -> ItemKey {
        key.in_region((region != self.home()).then_some(region))
    }

    /// Refuses a change of regions that would need another table.
    pub fn check_change(&self, wanted: &Regions) -> Result<()> {
        let name = &self.name;
        let mut kept = self.replicas.iter().filter(|it| wanted.replicas.contains(&it.region));
        if !kept.next().is_some_and(|home| home.is_filled) {
            return Err(Error::refused(format!(
                "table {name} must stay in a region that has its items, such as {}",
                self.home()
            )));
        }
        let is_single = wanted.replicas.len() == 1;
        match (self.consistency, wanted.consistency) {
            (Consistency::Eventual, Consistency::Eventual) => Ok(()),
            (Consistency::Strong, _) if is_single => Ok(()),
            (Consistency::Strong, _) => Err(Error::refused(format!(
                "table {name} is strongly consistent: its regions can only be reduced to one"
            ))),
            (Consistency::Eventual, Consistency::Strong) => Err(Error::refused(format!(
                "table {name} is eventually consistent: reduce it to one region first"
            ))),
        }
    }

    /// Whether this can be a table's state. A snapshot may be damaged or forged.
    pub fn is_sound(&self) -> bool {
        self.replicas.len() > 1 && self.replicas[0].is_filled && self.regions().check().is_ok()
    }
}
