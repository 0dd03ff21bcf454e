//! The view Traffic: what the clients of workloads get over time.

use super::Frame;
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Ink, Picture, Sheet, overhang};
use crate::load::traffic::charts::Charts;
use crate::load::traffic::{self, controls, status};
use crate::ring::queues::length_words;
use crate::session::PageSession;
use crate::text;

/// The width that a node and the length of its queue need.
const LEAST_QUEUE: f64 = 108.0;

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let world = session.world();
    let Some(charts) = Charts::of(session) else {
        return Picture::empty(
            text!("No workload in the last minute"),
            text!(
                "A node with a capacity does one operation at a time. The others wait in its queue."
            ),
            controls::send_a_minute(session),
        );
    };
    let mut sheet = Sheet::new(frame.size, &Charts::columns());
    if frame.scene.guide.is_some() {
        queues(&mut sheet, frame);
    }
    charts.draw(&mut sheet);
    let is_flowing = traffic::is_flowing(world);
    sheet.offers = match controls::rush(world).filter(|_| is_flowing) {
        Some(rush) => vec![rush, controls::add_node(world), controls::stop()],
        None => vec![controls::send_a_minute(session)],
    };
    if frame.scene.guide.is_some() {
        // A lesson has the status below its picture.
        return sheet.finish(text!("Requests and their latency"), "");
    }
    if is_flowing {
        let status = status::of(session);
        return sheet.finish(status.title, status.detail);
    }
    let sentence = match traffic::has_capacity(world) {
        true => text!("No workload is running."),
        false => traffic::without_capacity(),
    };
    sheet.finish(text!("Requests and their latency"), sentence)
}

/// A lesson shows this view instead of the ring, so it lists the queues of a few nodes in a row.
fn queues(sheet: &mut Sheet, frame: &Frame) {
    let nodes = Vec::from_iter(frame.scene.seated().filter_map(|it| Some((it, it.queue?))));
    let width = (sheet.width / nodes.len().max(1) as f64).min(2.0 * LEAST_QUEUE + overhang());
    if nodes.is_empty() || width < LEAST_QUEUE + overhang() {
        return;
    }
    let y = sheet.row(28.0);
    for (place, (status, queue)) in (0..).zip(nodes) {
        let left = f64::from(place) * width;
        sheet.node(Point::new(left + 10.0 + overhang() / 2.0, y), 9.0, status.node, status.up);
        let ink = if queue.is_overloaded { Ink::Bad } else { Ink::Plain };
        sheet.left(left + 22.0 + overhang(), y, &length_words(queue), ink);
    }
}
