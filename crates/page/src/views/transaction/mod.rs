//! The view Transaction: the coordinator, the ledger's record and the lock of each item, before and
//! after the commit point. The axis has the steps in their order; the view Request has their times.

mod course;

use super::Frame;
use super::offer::{Offer, new_table};
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, Ink, Picture, Progress, Sheet, band, width_of};
use crate::item::{Values, newest};
use crate::session::PageSession;
use crate::text;
use crate::text::counts;
use course::{Course, Courses, Part, Refusal};
use ringscope_engine::base::{ClientId, Duration};
use ringscope_engine::data::Item;
use ringscope_engine::sim::World;

const ROW: f64 = 42.0;
/// The room for the list of steps.
const BELOW: f64 = 130.0;
/// The places of the steps, as shares of the width.
const OPEN: f64 = 0.08;
const LOCK: f64 = 0.19;
const COMMIT: f64 = 0.69;
const UNLOCK: f64 = 0.79;

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let (world, courses) = (session.world(), session.journal::<Courses>());
    let in_focus =
        session.story().and_then(|story| courses.0.iter().find(|it| it.id == story.request));
    let Some(course) = in_focus.or(courses.0.last()) else {
        return Picture::empty(
            text!("No transaction yet"),
            text!(
                "A transaction locks its items, and commits with one write to its ledger. So all items change, or none."
            ),
            example(world),
        );
    };
    let mut sheet = Sheet::new(
        frame.size,
        &[text!("Item"), text!("Before"), text!("Lock"), text!("Afterwards")],
    );
    let (label_y, top, x) = (sheet.row(16.0), sheet.y, sheet.width * COMMIT);
    // If the picture scrolls, the items that cancel the transaction are shown first.
    let scrolls = course.parts.len() + 2 > sheet.fitting_rows(ROW, 0.0);
    let is_first = |part: &&Part| scrolls && part.refusal.is_some();
    let parts =
        course.parts.iter().filter(is_first).chain(course.parts.iter().filter(|it| !is_first(it)));
    let height = sheet.share(course.parts.len() + 2, BELOW, [ROW, 64.0]);
    coordinator(&mut sheet, course, height);
    ledger(&mut sheet, course, height);
    for part in parts {
        let states = states(world, course, part);
        sheet.facts.add(&[&part.key.in_table(), &states[0], &states[1], &states[2]]);
        lane(&mut sheet, course, part, &states, height);
    }
    let (point, ink) = match course.decision {
        Some(true) => (text!("commit point"), Ink::Good),
        Some(false) => (text!("no commit"), Ink::Bad),
        None => (text!("commit point"), Ink::Plain),
    };
    sheet.marker(x, [top, sheet.y], ink);
    sheet.centred(x, label_y, point, ink);
    steps(&mut sheet, course);
    sheet.offers.push(match course.crash.is_some() {
        _ if course.is_over() => example(world),
        true => Offer::to_wait(Duration(4 * world.config().timeout.0)),
        false => Offer::new(text!("Crash its coordinator"), "abandon"),
    });
    let items = counts::items(course.parts.len());
    let title = match course.decision {
        Some(true) => text!("Transaction committed: {items}", items),
        Some(false) => text!("Transaction cancelled: {items}", items),
        None => text!("Transaction in progress: {items}", items),
    };
    let sentence = match (course.crash.is_some(), course.decision) {
        (true, Some(true)) => {
            text!("Its coordinator crashed. The ledger says committed, so another one finishes it.")
        }
        (true, Some(false)) => {
            text!("Its coordinator crashed before the commit. Another one removes the locks.")
        }
        (true, None) => {
            text!("Its coordinator crashed. The locks stay until another one reads the ledger.")
        }
        (false, Some(false)) => text!("Not all items could be locked, so none changes."),
        (false, _) => text!(
            "All items change at the commit point, or none. A locked item refuses other writes."
        ),
    };
    sheet.finish(title, sentence)
}

/// Draws a period of a lane, between two shares of the width. One without a text lies ahead.
fn period(sheet: &mut Sheet, y: f64, [from, to]: [f64; 2], text: &str, ink: Ink) {
    let area = band(sheet.width * from + 1.0, sheet.width * to - 1.0, y + 8.0, 24.0);
    sheet.card(area, text, if text.is_empty() { Ink::Plain } else { ink }, !text.is_empty());
}

fn coordinator(sheet: &mut Sheet, course: &Course, height: f64) {
    let y = sheet.row(height);
    let (end, state, ink) = match course.crash {
        Some(is_decided) => (
            if is_decided { COMMIT + 0.04 } else { LOCK.midpoint(COMMIT) },
            text!("✗ crashed"),
            Ink::Bad,
        ),
        None if course.is_over() => (1.0, text!("done"), Ink::Plain),
        None => {
            (if course.decision.is_some() { 1.0 } else { COMMIT }, text!("working"), Ink::Accent)
        }
    };
    let next = if course.has_successor { text!("successor") } else { "" };
    sheet.left(0.0, y - 13.0, text!("Coordinator"), Ink::Strong);
    period(sheet, y, [0.0, end], state, ink);
    if end < 1.0 {
        period(sheet, y, [end.max(COMMIT), 1.0], next, Ink::Accent);
    }
    sheet.facts.add(&[&text!("Coordinator"), &state, &next]);
}

fn ledger(sheet: &mut Sheet, course: &Course, height: f64) {
    let (y, open) = (sheet.row(height), if course.is_open { text!("open") } else { "" });
    let (state, ink) = match course.decision {
        Some(true) => (text!("committed"), Ink::Good),
        Some(false) => (text!("cancelled"), Ink::Bad),
        None => ("", Ink::Plain),
    };
    sheet.left(0.0, y - 13.0, text!("Ledger"), Ink::Strong);
    period(sheet, y, [OPEN, COMMIT], open, Ink::Plain);
    period(sheet, y, [COMMIT, 1.0], state, ink);
    sheet.facts.add(&[&text!("Ledger"), &if state.is_empty() { open } else { state }]);
}

/// An item before, during and after its lock. A state that lies ahead is empty.
fn states(world: &World, course: &Course, part: &Part) -> [String; 3] {
    let stored = newest(world, &part.key).and_then(|it| it.item.clone());
    let contents = part.lock.clone().unwrap_or([stored.clone(), stored]);
    let known: Vec<&Item> = contents.iter().rev().filter_map(Option::as_deref).collect();
    let values = Values::of(world.table(part.key.table()), &known);
    let [before, after] = contents
        .each_ref()
        .map(|it| it.as_deref().map_or("–".to_owned(), |it| values.of_item(Some(it)).short));
    let lock = match part.refusal {
        Some(Refusal::Condition) => text!("condition failed").into(),
        Some(Refusal::Conflict) => text!("conflict").into(),
        Some(Refusal::Failure) => text!("failed").into(),
        None if part.lock.is_some() => text!("locked: {before} → {after}", before, after),
        None => String::new(),
    };
    let end = match course.decision {
        Some(true) if part.is_unlocked => after,
        Some(false) if part.is_unlocked || part.lock.is_none() => before.clone(),
        _ => String::new(),
    };
    [before, lock, end]
}

fn lane(
    sheet: &mut Sheet,
    course: &Course,
    part: &Part,
    [before, lock, after]: &[String; 3],
    height: f64,
) {
    let (y, name) = (sheet.row(height), part.key.in_table());
    let taken = width_of(&name, Ink::Strong)
        .min(sheet.width / if part.blocked.is_some() { 3.0 } else { 1.0 });
    sheet.text(Point::new(0.0, y - 13.0), Anchor::Start, &name, Ink::Strong, taken);
    if let Some(client) = part.blocked.filter(|_| part.lock.is_some()) {
        let words = match client {
            ClientId::TRANSACTIONS => text!("✗ another transaction: conflict").into(),
            _ => text!("✗ {client}: conflict", client),
        };
        sheet.left((sheet.width * LOCK).max(taken + 8.0), y - 13.0, &words, Ink::Bad);
    }
    period(sheet, y, [0.0, LOCK], before, Ink::Plain);
    let (area, ink) = (
        band(0.0, sheet.width, y + 8.0, 24.0),
        if part.refusal.is_some() { Ink::Bad } else { Ink::Accent },
    );
    // The text of the lock ends before the line of the commit point.
    let held = band(sheet.width * LOCK + 1.0, sheet.width * UNLOCK - 1.0, y + 8.0, 24.0);
    sheet.card(held, "", if lock.is_empty() { Ink::Plain } else { ink }, !lock.is_empty());
    let middle = Point::new(sheet.width * LOCK.midpoint(COMMIT), y + 8.0);
    sheet.on_card(middle, Anchor::Middle, lock, ink, sheet.width * (COMMIT - LOCK) - 4.0);
    period(
        sheet,
        y,
        [UNLOCK, 1.0],
        after,
        if course.decision == Some(true) { Ink::Good } else { Ink::Plain },
    );
    sheet.spot(area, format!("{} {lock}", part.key), Some(&part.key));
}

fn steps(sheet: &mut Sheet, course: &Course) {
    let all = |is_so: fn(&Part) -> bool| course.parts.iter().all(is_so);
    let steps = [
        (text!("Open a record in the ledger"), course.is_open),
        (text!("Check and lock each item"), all(|it| it.lock.is_some())),
        (text!("Confirm the locks"), all(|it| it.is_confirmed)),
        (text!("Commit in the ledger"), course.decision == Some(true)),
        (text!("Write the values, and unlock"), course.is_over()),
    ];
    let current = steps.iter().take_while(|(_, is_done)| *is_done).count();
    let mut steps: Vec<_> =
        steps.iter().enumerate().map(|(at, it)| (it.0, Progress::of(at, current))).collect();
    if course.decision == Some(false) {
        steps.truncate(current + 1);
        steps[current].1 = Progress::Failed;
        steps.push((
            text!("Remove the locks"),
            if course.is_over() { Progress::Done } else { Progress::Current },
        ));
    }
    sheet.steps(text!("Steps"), &steps);
}

fn example(world: &World) -> Offer {
    let table = new_table(world, "Accounts");
    let [from, to] = [("Ann", -30), ("Bob", 30)].map(|(id, sum)| {
        format!(
            r#"{{"Update":{{"TableName":"{table}","Key":{{"id":{{"S":"{id}"}}}},"UpdateExpression":"ADD balance :sum","ExpressionAttributeValues":{{":sum":{{"N":"{sum}"}}}}}}}}"#
        )
    });
    let script = format!(
        r#"table {table} id
        put {table} Ann '{{"balance":100}}'
        put {table} Bob '{{"balance":20}}'
        call TransactWriteItems '{{"TransactItems":[{from},{to}]}}'"#
    );
    Offer::new(text!("Transfer 30 from Ann to Bob"), &script)
}
