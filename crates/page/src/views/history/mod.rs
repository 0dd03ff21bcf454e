//! The view Table history: the versions and expiries of a table's items, and its backups, on one axis. A
//! cursor shows an earlier state of the table, and a button restores it.

mod past;
mod tables;

use super::Frame;
use super::offer::{Offer, new_table};
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, Ink, Picture, Sheet, Slider, band, width_of};
use crate::item::{Values, keys_of, newest};
use crate::session::PageSession;
use crate::text;
use crate::text::counts;
use past::Writes;
use ringscope_engine::backup::Backup;
use ringscope_engine::base::{Date, Duration};
use ringscope_engine::data::{Item, TableName, TableSchema};
use ringscope_engine::expiry::{expires_at, is_expired, unix_s};
use ringscope_engine::sim::{ItemHistory, Source, TableHistory, World};
use ringscope_engine::storage::ItemKey;

const ROW: f64 = 44.0;
const TALLEST_ROW: f64 = 110.0;
/// The room below the lanes: for the axis and its labels, and for a line about the latest restore.
const AXIS: f64 = 54.0;
const BELOW: f64 = AXIS + 30.0;
/// Items that have not changed fill the picture up to this many lanes.
const FEW: usize = 4;

/// A period in an item's lane. It lasts until the next one.
struct Period {
    since: Date,
    long: String,
    short: String,
    /// Shown if neither text fits.
    sign: &'static str,
    ink: Ink,
    /// False after a delete.
    is_stored: bool,
    /// The expiry time of its version.
    expires: Option<Date>,
}

struct Lane {
    key: ItemKey,
    /// Writes a version of the item by the attribute that changes.
    values: Values,
    periods: Vec<Period>,
}

impl Lane {
    fn of(life: &ItemHistory, schema: &TableSchema, now: Date) -> Self {
        let contents: Vec<&Item> =
            life.turns.iter().rev().take(8).filter_map(|it| it.1.as_deref()).collect();
        let (values, mut periods) = (Values::of(Some(schema), &contents), Vec::<Period>::new());
        for (at, (since, item)) in life.turns.iter().enumerate() {
            let (since, next) = ((*since).min(now), life.turns.get(at + 1).map(|it| it.0));
            // An item whose TTL is years ago never expires.
            let expires = schema.expiry.as_ref().zip(item.as_deref()).and_then(|(ttl, item)| {
                expires_at(ttl, item).filter(|at| *at > since || is_expired(ttl, item, now))
            });
            let expired = expires.filter(|at| *at <= now && next.is_none_or(|next| *at < next));
            let is_swept = periods.last().and_then(|it| it.expires).is_some_and(|at| at <= since);
            let mut value = values.of_item(item.as_deref());
            if item.is_none() && is_swept {
                value.long = text!("deleted by TTL").into();
            }
            // Not green: the newest version can be the mistake that a restore undoes.
            let ink = if item.is_some() { Ink::Plain } else { Ink::Bad };
            let sign = if item.is_none() { "✗" } else { "" };
            periods.push(Period {
                since,
                long: value.long,
                short: value.short,
                sign,
                ink,
                is_stored: item.is_some(),
                expires,
            });
            periods.extend(expired.map(|at| Period {
                since: at.max(since),
                long: text!("expired, still stored").into(),
                short: text!("expired").into(),
                sign: "TTL",
                ink: Ink::Warn,
                is_stored: true,
                expires,
            }));
        }
        Self { key: schema.item_key(life.key.clone()), values, periods }
    }

    fn at(&self, at: Date) -> Option<&Period> {
        self.periods.iter().rfind(|period| period.since <= at)
    }
}

/// Chooses the items that changed last, in the order of their keys.
fn lanes(world: &World, schema: &TableSchema, lives: &[ItemHistory], most: usize) -> Vec<Lane> {
    let mut latest: Vec<&ItemHistory> = lives.iter().collect();
    let last = |life: &ItemHistory| life.turns.last().map(|it| it.0);
    latest.sort_by(|a, b| last(b).cmp(&last(a)).then(a.key.cmp(&b.key)));
    let mut lanes: Vec<Lane> =
        latest.iter().take(most).map(|it| Lane::of(it, schema, world.date())).collect();
    for key in keys_of(world, &schema.name) {
        if lanes.len() >= most.min(FEW) {
            break;
        }
        if let Some(version) = newest(world, key).filter(|_| lanes.iter().all(|it| it.key != *key))
        {
            let turns = vec![(Date(version.stamp.time.clock_us()), version.item.clone())];
            lanes.push(Lane::of(
                &ItemHistory { key: key.key().clone(), turns },
                schema,
                world.date(),
            ));
        }
    }
    lanes.sort_by(|a, b| a.key.key().cmp(b.key.key()));
    lanes
}

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let (world, writes) = (session.world(), session.journal::<Writes>());
    let restored = writes.restore.as_ref().map(|(_, name)| name);
    // A restore is drawn in the history of its source.
    let current = session.current_table();
    let source = writes.table.as_ref().filter(|_| current.map(|it| &it.name) == restored);
    let source = source.and_then(|name| world.table(&name.in_region(None)));
    let Some(schema) = source.or(current) else { return empty(world) };
    let (recorded, seen) = (writes.recorded(world, schema), writes.seen(world, &schema.name));
    let mut sheet = Sheet::new(frame.size, &[text!("Item"), text!("At the cursor"), text!("Now")]);
    let (cursor_y, now) = (sheet.row(24.0), world.date());
    let lives = recorded.as_ref().map_or(&seen, |past| &past.lives);
    let backups: Vec<_> = world.backups().filter(|it| it.schema.name == schema.name).collect();
    let can_restore = recorded.is_some() || !backups.is_empty();
    let with_tables = sheet.fitting_rows(ROW + tables::ROW, AXIS + tables::ABOVE);
    let has_all_lanes = !can_restore || with_tables >= lives.len().clamp(2, 3);
    // On a phone, the tables matter more than a second lane.
    let beside_one_lane = sheet.fitting_rows(tables::ROW, ROW + AXIS + tables::ABOVE).min(2);
    let has_tables = can_restore && (has_all_lanes || beside_one_lane > 0);
    let most = match has_tables {
        true if has_all_lanes => with_tables,
        true => beside_one_lane,
        false => sheet.fitting_rows(ROW, BELOW).max(2),
    };
    let lanes = lanes(world, schema, lives, most);
    let times = || lanes.iter().flat_map(|it| &it.periods).map(|it| it.since);
    let Some(first) = times().min() else { return empty(world) };
    let start = world.earliest_restorable(schema).unwrap_or(first).min(now);
    let times = times().chain(backups.iter().map(|it| it.created)).filter(|at| *at > start);
    let axis = Axis::new(times.chain([start]).collect(), now, [8.0, sheet.width - 8.0]);
    let stops = axis.stops();
    let at = frame.instant.map_or(now, |at| at.max(start).min(now));
    let position = stops.partition_point(|stop| *stop <= at) - 1;

    let below = BELOW + if has_tables { tables::height(lanes.len()) } else { 0.0 };
    let drawn = match has_tables && !has_all_lanes {
        true => Vec::from_iter(lanes.iter().rev().max_by_key(|it| it.periods.len())),
        false => lanes.iter().collect(),
    };
    let height = sheet.share(drawn.len(), below, [ROW, TALLEST_ROW]);
    drawn.iter().for_each(|it| lane(&mut sheet, it, &axis, height, [at, now], recorded.is_some()));
    let axis_y = time_axis(&mut sheet, &axis, &backups);
    let x = if at == now { axis.right } else { axis.x(at) };
    sheet.line([cursor_y, axis_y].map(|y| Point::new(x, y)), Ink::Accent, true);
    sheet.dot(Point::new(x, axis_y), Ink::Accent, true);
    sheet.pill(Point::new(x, cursor_y), &format!("◂ {} ▸", time(at)), Ink::Accent, sheet.width);
    let backup = backups.iter().copied().rfind(|it| it.created <= at && it.content.is_some());
    let done = latest_restore(world, &writes, schema);
    if has_tables {
        let cursor = (recorded.is_some() && at < now).then_some(at);
        let columns = tables::columns(world, schema, &lanes, backup, cursor, done);
        tables::draw(&mut sheet, &lanes, &columns, &axis, axis_y);
    }
    if let Some((table, at)) = done.filter(|_| !has_tables || sheet.fitting_rows(16.0, 0.0) > 0) {
        let words = match world.restore_into(table) {
            Some(_) => text!("Restoring {table}", table),
            None => text!("Restored {table} as of {time}", table, time = time(at)),
        };
        sheet.paragraph(&words, Ink::Accent);
    }

    let (table, new) = (&schema.name, new_table(world, schema.name.as_str()));
    let restore =
        |title: String, source: String| Offer::new(title, &format!("restore {source} as={new}"));
    sheet.offers.push(match (&recorded, backup.map(|it| it.id)) {
        (Some(_), _) if at < now => {
            restore(text!("Restore to {time}", time = time(at)), format!("{table} at={}us", at.0))
        }
        (Some(_), _) => Offer::new(
            text!("Create backup"),
            &format!("backup {table} as=b-{}", world.archive().begun() + 1),
        ),
        (None, Some(backup)) => restore(text!("Restore backup").into(), backup.to_string()),
        (None, None) => Offer::new(text!("Enable recovery"), &format!("pitr {table} on")),
    });
    let will_expire = lanes.iter().any(|it| it.at(now).is_some_and(|it| it.expires.is_some()));
    let has_changes = lanes.iter().any(|it| it.periods.len() > 1);
    sheet.offers.extend(match will_expire {
        true => Some(Offer::to_wait(Duration::from_ms(10_000))),
        false => (!has_changes).then(|| example(world)),
    });
    let (title, sentence) = words(schema, recorded.as_deref(), at, now);
    let area = [Point::new(axis.left, 0.0), Point::new(axis.right, axis_y + 16.0)];
    Picture {
        slider: Some(Slider { area, stops: stops.to_vec(), position, words: title.clone() }),
        ..sheet.finish(title, sentence)
    }
}

/// Draws the axis with its times and the backups, and returns its height.
fn time_axis(sheet: &mut Sheet, axis: &Axis, backups: &[&Backup]) -> f64 {
    let [y, times_y, backups_y] = [22.0, 14.0, 16.0].map(|height| sheet.row(height));
    sheet.line([axis.left, axis.right].map(|x| Point::new(x, y)), Ink::Strong, true);
    sheet.right(times_y, text!("now"), Ink::Plain);
    let mut last = String::new();
    for knot in &axis.knots[..axis.knots.len() - 1] {
        let (x, label) = (axis.x(*knot), format!(" {} ", time(*knot)));
        sheet.line([-3.0, 3.0].map(|dy| Point::new(x, y + dy)), Ink::Strong, true);
        if label != last && sheet.centred(x, times_y, &label, Ink::Plain) {
            last = label;
        }
    }
    for x in axis.breaks() {
        for left in [x - 5.0, x] {
            sheet.line(
                [Point::new(left, y + 5.0), Point::new(left + 5.0, y - 5.0)],
                Ink::Strong,
                true,
            );
        }
    }
    for backup in backups.iter().rev() {
        let (x, name) = (axis.x(backup.created), text!("backup {name}", name = backup.name));
        sheet.facts.add(&[&name, &time(backup.created)]);
        if backup.created >= axis.knots[0] {
            sheet.dot(Point::new(x, y), Ink::Good, backup.content.is_some());
            sheet.centred(x, backups_y, &name, Ink::Good);
        }
    }
    y
}

/// Draws an item's name, its value at the cursor, and its periods below them.
fn lane(
    sheet: &mut Sheet,
    lane: &Lane,
    axis: &Axis,
    height: f64,
    [at, now]: [Date; 2],
    is_complete: bool,
) {
    let (y, bar) = (sheet.row(height), (height / 2.0).min(44.0));
    let above = y - 2.0 - bar / 2.0;
    let absent = if is_complete { text!("not written yet") } else { text!("not recorded") };
    let [then, current] = [at, now].map(|at| match lane.at(at) {
        Some(Period { long, expires: Some(expires), .. }) if *expires > at => {
            format!(
                "{long} · TTL {}",
                counts::span(Duration(expires.since(at).0.next_multiple_of(1_000_000)))
            )
        }
        period => period.map_or(absent, |it| &it.long).to_owned(),
    });
    let (name, room) = (lane.key.in_table(), axis.right - axis.left - 20.0);
    let taken =
        width_of(&name, Ink::Strong).min((room - width_of(&then, Ink::Accent)).max(room / 2.0));
    let is_same = lane.at(at).map(|it| it.since) == lane.at(now).map(|it| it.since);
    sheet.text(Point::new(axis.left, above), Anchor::Start, &name, Ink::Strong, taken);
    let ink = if is_same { Ink::Plain } else { Ink::Accent };
    sheet.left(axis.left + taken + 8.0, above, &then, ink);
    sheet.facts.add(&[&name, &then, &current]);
    let mut right = axis.right + 1.0;
    // Periods that are too narrow to see are drawn as one.
    for period in lane.periods.iter().rev() {
        let left = axis.x(period.since);
        if right - left >= 4.0 {
            // A part of a number would mislead. The cursor shows the value of a narrow period.
            let fits = |text: &&str| {
                width_of(text, period.ink) <= right - left - 5.0 && !text.ends_with('…')
            };
            let text =
                [&*period.long, &period.short, period.sign].into_iter().find(fits).unwrap_or("");
            sheet.card(band(left, right - 2.0, y + 7.0, bar), text, period.ink, true);
            right = left;
        }
    }
}

/// Early times have three digits. Later ones, such as the dates of a server, have
/// the day and the time of day.
fn time(at: Date) -> String {
    let clock = |s: u64| format!("{:02}:{:02}:{:02}", s / 3_600 % 24, s / 60 % 60, s % 60);
    match at.0 / 1_000_000 {
        0..1_000 => counts::span(Duration(at.0)),
        seconds @ 1_000..86_400 => clock(seconds),
        seconds => format!("{} d {}", seconds / 86_400, clock(seconds)),
    }
}

fn words(
    schema: &TableSchema,
    past: Option<&TableHistory>,
    at: Date,
    now: Date,
) -> (String, String) {
    let table = &schema.name;
    let Some(past) = past else {
        let sentence = match schema.expiry {
            Some(_) => text!(
                "Each row is an item over time. An expired item stays until a node deletes it."
            ),
            None => text!("Point-in-time recovery is off: the nodes keep no old versions."),
        };
        return (text!("{table}: latest changes", table), sentence.into());
    };
    let items = counts::items(past.items_at(at));
    if at == now {
        let sentence = text!("Drag the cursor to see an earlier state of the table.");
        return (text!("{table} now: {items}, with recovery", table, items), sentence.into());
    }
    let changed = counts::items(past.lives.iter().filter(|it| it.at(at) != it.now()).count());
    (
        text!("{table} at {time}: {items}", table, time = time(at), items),
        text!("Changed since then: {changed}. A restore creates a new table.", changed),
    )
}

/// Returns the table that the latest restore has made of this one, and the date of its content.
fn latest_restore<'a>(
    world: &World,
    writes: &'a Writes,
    schema: &TableSchema,
) -> Option<(&'a TableName, Date)> {
    let (source, table) =
        writes.restore.as_ref().filter(|(_, name)| world.table(name).is_some())?;
    let (from, at) = match source {
        Source::Instant(from, at) => (from, *at),
        Source::Backup(id) => {
            world.archive().backup(*id).map(|it| (&it.schema.name, it.created))?
        }
    };
    (*from == schema.name).then_some((table, at))
}

fn empty(world: &World) -> Picture {
    Picture::empty(
        text!("No items yet"),
        text!(
            "With point-in-time recovery, nodes keep old versions. A table can then be restored to any earlier time."
        ),
        example(world),
    )
}

fn example(world: &World) -> Offer {
    let (table, expiry) = (new_table(world, "Prices"), unix_s(world.date()) + 8);
    let script = format!(
        r#"table {table} id
        expire {table} ends
        put {table} tea '{{"price":3}}'
        put {table} jam '{{"price":5}}'
        put {table} sale '{{"price":1,"ends":{expiry}}}'
        pitr {table} on
        run 2s
        backup {table} as=daily
        run 1s
        put {table} tea '{{"price":0}}'
        run 1s
        delete {table} jam
        run 8s"#
    );
    Offer::new(text!("Show a bad deploy"), &script)
}

/// The most intervals on the axis, and the positions of the cursor in each.
const INTERVALS: usize = 40;
const STOPS: u64 = 6;
/// An interval has a break if it is so many times as long as the shortest.
const BREAK: u64 = 20;

/// A time axis on which changes are evenly spaced. Writes are milliseconds apart and expiries minutes, so
/// on a linear axis most versions could be neither seen nor chosen.
struct Axis {
    /// Ascending; at least two.
    pub knots: Vec<Date>,
    pub left: f64,
    pub right: f64,
}

impl Axis {
    /// The last interval reaches from the last of `times` to `end`, even if both are equal.
    pub fn new(mut times: Vec<Date>, end: Date, [left, right]: [f64; 2]) -> Self {
        times.sort();
        times.dedup();
        let step = times.len().div_ceil(INTERVALS);
        Self { knots: times.into_iter().step_by(step).chain([end]).collect(), left, right }
    }

    pub fn x(&self, at: Date) -> f64 {
        let count = self.knots.len() - 1;
        let interval = self.knots[..count].partition_point(|knot| *knot <= at).saturating_sub(1);
        let (from, to) = (self.knots[interval], self.knots[interval + 1]);
        let share = (at.since(from).0 as f64 / to.since(from).0.max(1) as f64).min(1.0);
        self.left + (self.right - self.left) * ((interval as f64 + share) / count as f64)
    }

    /// The middles of the intervals that are far longer than another one, although they are as wide.
    pub fn breaks(&self) -> Vec<f64> {
        let lengths = || self.knots.windows(2).map(|it| it[1].since(it[0]).0);
        let shortest = lengths().filter(|it| *it > 0).min().unwrap_or(0);
        let width = (self.right - self.left) / (self.knots.len() - 1) as f64;
        let long = (0..).zip(lengths()).filter(|it| it.1 > BREAK * shortest && width >= 30.0);
        long.map(|(at, _)| self.left + width * (f64::from(at) + 0.5)).collect()
    }

    /// The times at evenly spaced positions, from the left end to the right one.
    pub fn stops(&self) -> Vec<Date> {
        let inner = self.knots.windows(2).flat_map(|ends| {
            (0..STOPS).map(|stop| Date(ends[0].0 + ends[1].since(ends[0]).0 * stop / STOPS))
        });
        inner.chain(self.knots.last().copied()).collect()
    }
}
