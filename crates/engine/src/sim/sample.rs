//! Sample data that a cluster can have from the start, as if it had been written long ago: every
//! replica and every index has it, and no message was sent for it. The line `cluster data=airports`
//! selects it.

use std::sync::Arc;

use crate::base::{Incarnation, NodeId, named, written_by_name};
use crate::causality::{Dot, HybridTime, Stamp};
use crate::data::{
    AttributeValue, IndexKind, IndexSchema, Item, KeyAttribute, KeyKind, Projected, Resolution,
    TableName, TableSchema,
};
use crate::index::{entries, index_definition};
use crate::partition::Directory;
use crate::protocol::Tables;
use crate::ring::PreferenceLists;
use crate::sim::ClusterConfig;
use crate::sim::protocols::first_directory;
use crate::storage::{ItemKey, Record, Store, Version};

named! {
    /// The data that a cluster has from the start.
    #[derive(Default)]
    SampleData:
    #[default]
    None = "none",
    /// Forty airports, with an index by state and one by city.
    Airports = "airports"
}

written_by_name!(SampleData, "sample data", "airports or none");

impl SampleData {
    /// Returns the tables of the data, each with its items.
    pub fn tables(self) -> Vec<(TableSchema, Vec<Arc<Item>>)> {
        match self {
            SampleData::None => Vec::new(),
            SampleData::Airports => {
                vec![(airports(), AIRPORTS.iter().map(|row| Arc::new(item(row))).collect())]
            }
        }
    }
}

/// Returns the tables of a new cluster, and the content of each node's disk.
pub(super) fn stocked(
    config: &ClusterConfig,
    lists: &Arc<PreferenceLists>,
) -> (Tables, Directory, Vec<Store>) {
    let mut stores = vec![Store::default(); usize::from(config.nodes)];
    stores.iter_mut().for_each(|store| store.replay(&Record::Topology(Arc::clone(lists))));
    let data = config.data.tables();
    let tables = data.iter().map(|(schema, _)| (schema.name.clone(), schema.clone())).collect();
    let directory = first_directory(&config.modes, lists, &tables);
    for (schema, items) in data {
        for index in &schema.indexes {
            let name = TableName::of_index(&schema.name, &index.name);
            let definition = index_definition(index, &name);
            let record = Record::Indexed { index: name, definition, filled: true };
            stores.iter_mut().for_each(|store| store.replay(&record));
        }
        fill(&schema, &items, (&directory, lists), &mut stores);
    }
    (tables, directory, stores)
}

/// Puts items and their index entries on the disks of their replicas.
fn fill(
    schema: &TableSchema,
    items: &[Arc<Item>],
    (directory, lists): (&Directory, &PreferenceLists),
    stores: &mut [Store],
) {
    let mut put = |key: &ItemKey, version: &Version| {
        for replica in directory.owners(lists, key) {
            stores[replica.index()].apply(key, version.clone(), |_, _| {});
        }
    };
    for (item, counter) in items.iter().zip(1..) {
        let key = schema.key_of(item).expect("sample data has its keys");
        let key = ItemKey::new(schema.name.clone(), key);
        // Older than the first write of any node: the first process has incarnation 1.
        let dot = Dot { node: NodeId(0), incarnation: Incarnation(0), counter };
        let stamp = Stamp { time: HybridTime::new(0, 0), dot };
        let version = Version::new(stamp, Some(Arc::clone(item)));
        put(&key, &version);
        for entry in entries(schema, &key, &version) {
            put(&entry.key, &entry.version);
        }
    }
}

fn airports() -> TableSchema {
    let name = TableName::new("Airports").expect("a table can have this name");
    let attribute = |name: &str| KeyAttribute::new(name, KeyKind::S);
    let index = |name: &str, partition, sort: &[&str]| IndexSchema {
        name: name.parse().expect("an index can have this name"),
        kind: IndexKind::Global,
        partition: vec![attribute(partition)],
        sort: sort.iter().map(|name| attribute(name)).collect(),
        projection: Projected::All,
        throughput: None,
    };
    let indexes = vec![index("by-state", "state", &[]), index("by-city", "city", &["name"])];
    TableSchema {
        indexes,
        ..TableSchema::new(name, attribute("iata"), None, Resolution::default())
    }
}

fn item([iata, name, city, state, latitude, longitude]: &[&str; 6]) -> Item {
    let mut item = Item::new();
    for (attribute, text) in [("iata", iata), ("name", name), ("city", city), ("state", state)] {
        item.insert(attribute, AttributeValue::string(*text));
    }
    for (attribute, number) in [("latitude", latitude), ("longitude", longitude)] {
        item.insert(attribute, AttributeValue::N(number.parse().expect("it is a number")));
    }
    item
}

/// Code, name, city, state, latitude, longitude. Source: vega-datasets, BSD-3-Clause.
#[rustfmt::skip]
const AIRPORTS: [[&str; 6]; 40] = [
    ["ANC", "Ted Stevens Anchorage International", "Anchorage", "AK", "61.17432", "-149.99619"],
    ["ATL", "William B Hartsfield-Atlanta Intl", "Atlanta", "GA", "33.64044", "-84.42694"],
    ["AUS", "Austin-Bergstrom International", "Austin", "TX", "30.19453", "-97.66987"],
    ["BNA", "Nashville International", "Nashville", "TN", "36.12448", "-86.67818"],
    ["BOS", "Gen Edw L Logan Intl", "Boston", "MA", "42.36435", "-71.00518"],
    ["BWI", "Baltimore-Washington International", "Baltimore", "MD", "39.1754", "-76.6682"],
    ["CLE", "Cleveland-Hopkins Intl", "Cleveland", "OH", "41.41089", "-81.8494"],
    ["CLT", "Charlotte/Douglas International", "Charlotte", "NC", "35.21401", "-80.94313"],
    ["DCA", "Ronald Reagan Washington National", "Arlington", "VA", "38.85208", "-77.03772"],
    ["DEN", "Denver Intl", "Denver", "CO", "39.85841", "-104.667"],
    ["DFW", "Dallas-Fort Worth International", "Dallas-Fort Worth", "TX", "32.89595", "-97.0372"],
    ["DTW", "Detroit Metropolitan-Wayne County", "Detroit", "MI", "42.21206", "-83.34884"],
    ["EWR", "Newark Intl", "Newark", "NJ", "40.6925", "-74.16866"],
    ["FAR", "Hector International", "Fargo", "ND", "46.91935", "-96.81499"],
    ["FLL", "Fort Lauderdale-Hollywood Intl", "Ft. Lauderdale", "FL", "26.07258", "-80.15275"],
    ["HNL", "Honolulu International", "Honolulu", "HI", "21.31869", "-157.92241"],
    ["IAD", "Washington Dulles International", "Chantilly", "VA", "38.94453", "-77.45581"],
    ["IAH", "George Bush Intercontinental", "Houston", "TX", "29.98047", "-95.33972"],
    ["JFK", "John F Kennedy Intl", "New York", "NY", "40.63975", "-73.77893"],
    ["LAS", "McCarran International", "Las Vegas", "NV", "36.08036", "-115.15233"],
    ["LAX", "Los Angeles International", "Los Angeles", "CA", "33.94254", "-118.40807"],
    ["LGA", "LaGuardia", "New York", "NY", "40.77724", "-73.87261"],
    ["MCO", "Orlando International", "Orlando", "FL", "28.42889", "-81.31603"],
    ["MIA", "Miami International", "Miami", "FL", "25.79325", "-80.29056"],
    ["MSP", "Minneapolis-St Paul Intl", "Minneapolis", "MN", "44.88055", "-93.21692"],
    ["MSY", "New Orleans International", "New Orleans", "LA", "29.99339", "-90.25803"],
    ["OAK", "Metropolitan Oakland International", "Oakland", "CA", "37.72129", "-122.22072"],
    ["ORD", "Chicago O'Hare International", "Chicago", "IL", "41.9796", "-87.90446"],
    ["PDX", "Portland Intl", "Portland", "OR", "45.58872", "-122.5975"],
    ["PHL", "Philadelphia Intl", "Philadelphia", "PA", "39.87195", "-75.24114"],
    ["PHX", "Phoenix Sky Harbor International", "Phoenix", "AZ", "33.43417", "-112.00806"],
    ["PIT", "Pittsburgh International", "Pittsburgh", "PA", "40.49147", "-80.23287"],
    ["SAN", "San Diego International-Lindbergh", "San Diego", "CA", "32.73356", "-117.18966"],
    ["SEA", "Seattle-Tacoma Intl", "Seattle", "WA", "47.44898", "-122.30931"],
    ["SFO", "San Francisco International", "San Francisco", "CA", "37.619", "-122.37484"],
    ["SJC", "San Jose International", "San Jose", "CA", "37.36186", "-121.92901"],
    ["SLC", "Salt Lake City Intl", "Salt Lake City", "UT", "40.78839", "-111.97777"],
    ["STL", "Lambert-St Louis International", "St Louis", "MO", "38.74769", "-90.35999"],
    ["TPA", "Tampa International", "Tampa", "FL", "27.97547", "-82.53325"],
    ["TUS", "Tucson International", "Tucson", "AZ", "32.11608", "-110.94103"],
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{ClientId, VirtualTime};
    use crate::protocol::{Action, Answer, Write};
    use crate::sim::{ClusterConfig, Command, EventKind, NetworkPreset, World};

    fn world(network: NetworkPreset) -> World {
        let data = SampleData::Airports;
        World::new(ClusterConfig { data, network, ..ClusterConfig::default() }).expect("it works")
    }

    fn denver() -> ItemKey {
        let schema = airports();
        ItemKey::new(schema.name.clone(), schema.key_of(&item(&AIRPORTS[9])).unwrap())
    }

    #[test]
    fn every_replica_and_every_index_has_the_data_before_anything_happens() {
        let world = world(NetworkPreset::Lan);
        assert_eq!(world.trace().end().0, 1, "the cluster has begun, and that is all");
        let replicas = world.replicas(&denver());
        assert_eq!(replicas.len(), 3);
        assert!(replicas.iter().all(|replica| replica.held.is_some() && !replica.stale));
        assert_eq!(world.summary().items, AIRPORTS.len());
        let in_indexes = world.stored().filter(|(_, key, _)| key.is_entry()).count();
        assert_eq!(in_indexes, 2 * 3 * AIRPORTS.len());
        assert_eq!(world.index_updates().count(), 0);
    }

    #[test]
    fn the_first_write_is_newer_even_where_messages_take_no_time() {
        let mut world = world(NetworkPreset::Ideal);
        let written = Arc::new(item(&AIRPORTS[9]));
        for action in [Action::Write(Write::Put(Arc::clone(&written)), None), Action::Get] {
            world.apply(Command::plain_request(ClientId(0), denver(), action)).unwrap();
            world.run_until(VirtualTime(world.now().0 + 100_000));
        }
        let mut answers = world.trace().events().iter().filter_map(|event| match &event.kind {
            EventKind::Answered { answer: Answer::Read { stamp, .. }, .. } => stamp.as_ref(),
            _ => None,
        });
        assert!(answers.next_back().expect("it is read").dot.incarnation.0 > 0);
    }

    #[test]
    fn the_data_stays_while_time_passes() {
        let mut world = world(NetworkPreset::Lan);
        let before = world.summary().items;
        world.run_until(VirtualTime(60_000_000));
        assert_eq!(world.summary().items, before);
        assert!(world.replicas(&denver()).iter().all(|replica| replica.held.is_some()));
    }
}
