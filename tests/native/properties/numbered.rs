//! A numbered ring, compared with a textbook: positions in an array, and a walk from slot to slot.

use crate::sweep::Sweep;
use proptest::prelude::*;
use ringscope::base::{NodeId, joined};
use ringscope::scenario::{Session, item_key};
use ringscope::sim::World;

/// The node at each position, and the zone of each node.
struct Textbook {
    slots: Vec<Option<u16>>,
    zones: Vec<u16>,
}

impl Textbook {
    fn replicas(&self, position: usize, n: usize) -> Vec<NodeId> {
        let clockwise = self.slots[position..].iter().chain(&self.slots[..position]).flatten();
        let (zone, mut found) = (|node: &u16| self.zones[usize::from(*node)], Vec::new());
        for node in clockwise.clone() {
            found.extend(found.iter().all(|it| zone(it) != zone(node)).then_some(*node));
        }
        clockwise.for_each(|node| found.extend((!found.contains(node)).then_some(*node)));
        found.into_iter().take(n).map(NodeId).collect()
    }

    fn cluster(&self, n: usize) -> String {
        let taken = self.slots.iter().enumerate().filter_map(|(at, it)| Some((NodeId((*it)?), at)));
        let tokens = joined(taken.map(|(node, at)| format!("{node}:{at}")), " ");
        let nodes_in = |zone| (0..).map(NodeId).zip(&self.zones).filter(move |it| *it.1 == zone);
        let zones = joined((0..3).map(|zone| joined(nodes_in(zone).map(|it| it.0), ",")), " ");
        let positions = self.slots.len();
        format!("cluster positions={positions} tokens='{tokens}' zones='{zones}' n={n} r=all w=all")
    }
}

fn run(session: &mut Session, line: &str) -> String {
    session.run_script(&format!("{line}\n---\n")).unwrap_or_else(|error| panic!("{line}: {error}"))
}

/// Requires that just the textbook's replicas store each key.
fn assert_stored(world: &World, table: &str, keys: &[i64], book: &Textbook, n: usize) {
    for key in keys {
        let item = item_key(world, table, &key.to_string()).unwrap();
        let mut expected = book.replicas(key.rem_euclid(book.slots.len() as i64) as usize, n);
        assert_eq!(world.owners(&item), expected, "{table}/{key}");
        let stored =
            world.stored().filter(|it| it.1.table() == item.table() && it.1.key() == item.key());
        expected.sort();
        assert_eq!(Vec::from_iter(stored.map(|it| it.0)), expected, "{table}/{key}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(Sweep::Small.count(48)))]

    #[test]
    fn keys_are_where_the_textbook_puts_them(
        order in (8..=360_usize).prop_flat_map(|it| Just(Vec::from_iter(0..it)).prop_shuffle()),
        (nodes, extra, n) in (3..=4_u16, 0..=2_u16, 1..=3_usize),
        zones in prop::collection::vec(0..3_u16, 2),
        keys in prop::collection::vec(-1_000..1_000_i64, 1..12),
    ) {
        let tokens = usize::from(nodes + extra);
        // Either all nodes share a zone, or the zones have the numbers 1 to 3.
        let zones = if zones[0] == 0 { vec![0; 5] } else { vec![0, 1, 2, zones[0], zones[1]] };
        let mut book = Textbook { slots: vec![None; order.len()], zones: zones[..nodes.into()].to_vec() };
        order[..tokens].iter().zip((0..nodes).cycle()).for_each(|(at, node)| book.slots[*at] = Some(node));
        // Keys exactly at a token, and just after one.
        let keys = [keys, vec![order[0] as i64, order[0] as i64 + 1]].concat();
        let mut session = Session::default();
        run(&mut session, &book.cluster(n));
        run(&mut session, "table Keys 'id:N' hash=mod");
        keys.iter().for_each(|key| _ = run(&mut session, &format!("put Keys '{key}'")));
        assert_stored(session.world().unwrap(), "Keys", &keys, &book, n);

        let (joins, shifted) = (order[tokens], order[tokens + 1]);
        book.zones.push(zones[4]);
        book.slots[joins] = Some(nodes);
        book.slots[shifted] = book.slots[order[1]].take();
        book.slots.iter_mut().for_each(|it| _ = it.take_if(|node| *node == 0));
        let add = format!("add at={joins} zone={}", zones[4] + 1);
        let shift = format!("shift {} to={shifted}", order[1]);
        for line in [&add, &shift, "remove A", "run 1m", "backup Keys as=last", "restore last as=Copy", "run 1m"] {
            run(&mut session, line);
        }
        let world = session.world().unwrap();
        let exact = World::restore(&world.snapshot()).unwrap();
        prop_assert_eq!(exact.state_digest(), world.state_digest());
        let at_rest = world.amended_with(world.date(), Vec::new(), None).unwrap();
        for (world, table) in [(world, "Keys"), (world, "Copy"), (&exact, "Keys"), (&at_rest, "Copy")] {
            assert_stored(world, table, &keys, &book, n);
        }
    }
}
