//! The nodes of a cluster with quorums inside their ring, and the replicas of one item.

use std::f64::consts::TAU;

use ringscope_engine::sim::{Replica, World};
use ringscope_engine::storage::{ItemKey, Version};

use crate::drawing::geometry::Point;
use crate::item::Values;
use crate::text;
use crate::views::picture::{Ink, Picture, Shape, Sheet};

/// With more token ranges, the arcs would be thinner than a pixel.
const MOST_ARCS: usize = 400;

pub fn draw(world: &World, key: &ItemKey, size: [f64; 2]) -> Picture {
    let mut sheet = Sheet::new(size, &[]);
    let side = sheet.width.min(sheet.height.max(260.0));
    let (centre, radius) = (Point::new(sheet.width / 2.0, sheet.row(side)), side / 2.0 - 16.0);
    let at = |turn: f64, radius: f64| {
        Point::new(centre.x + radius * (turn * TAU).sin(), centre.y - radius * (turn * TAU).cos())
    };
    let (lists, replicas) = (world.preference_lists(), world.replicas(key));
    let (ring, members) = (lists.ring(), lists.members());
    for (number, vnode) in
        ring.vnodes().iter().enumerate().filter(|_| ring.vnodes().len() <= MOST_ARCS)
    {
        let end = vnode.token.turn();
        sheet.add(Shape::Arc {
            centre,
            radius,
            turns: [end - ring.width(number), end],
            node: vnode.node,
        });
    }
    sheet.add(Shape::Dot {
        at: at(key.position.turn(), radius + 11.0),
        ink: Ink::Accent,
        is_filled: true,
    });
    let contents: Vec<_> = replicas.iter().filter_map(|it| stored(it)?.item.as_deref()).collect();
    let values = Values::of(world.table(key.table()), &contents);
    let disc = (1.6 * radius / members.len() as f64).min(18.0);
    for (seat, node) in members.iter().enumerate() {
        let place = at(seat as f64 / members.len() as f64, 0.58 * radius);
        sheet.node(place, disc, *node, world.is_up(*node));
        if let Some(replica) = replicas.iter().find(|replica| replica.node == *node) {
            let (words, ink) = label(replica, &values);
            sheet.pill(Point::new(place.x, place.y + disc + 13.0), &words, ink, radius);
        }
    }
    let (config, up) =
        (world.config(), replicas.iter().filter(|it| it.place.is_some() && it.up).count());
    sheet.finish(
        text!("{key}: {up} of {count} replicas are up", key = key.in_table(), up, count = config.n),
        text!("A write needs any {w} of them, and a read any {r}.", w = config.w, r = config.r),
    )
}

/// Returns the newest version that a node stores, as a replica or else as a hint.
fn stored(replica: &Replica) -> Option<&Version> {
    let hint = replica.hints.first().map(|(_, held)| held);
    replica.held.as_ref().or(hint).map(|held| held.newest())
}

fn label(replica: &Replica, values: &Values) -> (String, Ink) {
    let value = match stored(replica) {
        Some(version) => values.of_item(version.item.as_deref()).short,
        None => text!("none").to_owned(),
    };
    if replica.held.is_none() && !replica.hints.is_empty() {
        (format!("{}: {value}", text!("hint")), Ink::Plain)
    } else if replica.stale {
        (format!("{}: {value}", text!("stale")), Ink::Warn)
    } else {
        (value, Ink::Good)
    }
}
