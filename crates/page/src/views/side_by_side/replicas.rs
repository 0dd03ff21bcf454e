//! The nodes of a cluster with quorums inside their ring, and the replicas of one item.

use std::f64::consts::TAU;

use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;

use crate::drawing::geometry::Point;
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
    let disc = (1.6 * radius / members.len() as f64).min(18.0);
    for (seat, node) in members.iter().enumerate() {
        let place = at(seat as f64 / members.len() as f64, 0.58 * radius);
        sheet.node(place, disc, *node, world.is_up(*node));
        let (words, ink) = match replicas.iter().find(|replica| replica.node == *node) {
            None => continue,
            Some(replica) if !replica.hints.is_empty() => (text!("hint"), Ink::Plain),
            Some(replica) if replica.stale => (text!("stale"), Ink::Warn),
            Some(_) => (text!("up to date"), Ink::Good),
        };
        sheet.pill(Point::new(place.x, place.y + disc + 13.0), words, ink, radius);
    }
    let (config, up) =
        (world.config(), replicas.iter().filter(|it| it.place.is_some() && it.up).count());
    sheet.finish(
        text!("{key}: {up} of {count} replicas are up", key = key.in_table(), up, count = config.n),
        text!("A write needs any {w} of them, and a read any {r}.", w = config.w, r = config.r),
    )
}
