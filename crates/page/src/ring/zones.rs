//! The zones of a cluster, and the buttons that stop and restart them.

use super::scene::Scene;
use crate::drawing::picture::Offer;
use crate::given_ring::RingNames;
use crate::text;
use ringscope_engine::ring::Zone;

/// Returns the zones of the nodes, each with whether all its nodes are down. Empty if there is only one.
pub fn of(scene: &Scene) -> Vec<(Zone, bool)> {
    let mut all = Vec::from_iter(scene.seated().map(|it| (it.zone, !it.up)));
    all.sort();
    all.dedup_by_key(|it| it.0);
    if all.len() > 1 { all } else { Vec::new() }
}

pub fn name(zone: Zone) -> String {
    text::names::given_zone(zone).unwrap_or_else(|| text!("zone {number}", number = zone.number()))
}

/// Returns a button for each zone, which crashes its nodes or restarts them.
pub fn switches(scene: &Scene) -> Vec<Offer> {
    of(scene).into_iter().map(|(zone, is_down)| switch(zone, is_down, &scene.names)).collect()
}

pub fn switch(zone: Zone, is_down: bool, names: &RingNames) -> Offer {
    let (node, number) = (names.zone(zone), zone.number());
    match is_down {
        true => Offer::new(text!("Restart {node}", node), &format!("restart zone={number}")),
        false => Offer::new(text!("Crash {node}", node), &format!("crash zone={number}")),
    }
}
