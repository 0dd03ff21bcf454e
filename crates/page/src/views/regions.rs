//! The view Regions: one item of a global table in each region, and the writes on the links between them.

use super::Frame;
use super::offer::{Offer, new_table};
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, Ink, Picture, Shape, Sheet, around};
use crate::item::{Values, keep_last, keys_of, newest};
use crate::session::{Journal, PageSession};
use crate::text;
use crate::text::counts;
use ringscope_engine::base::Region;
use ringscope_engine::data::Item;
use ringscope_engine::global::{GlobalTable, InTransit, Links, Progress, RegionFault};
use ringscope_engine::sim::{Event, EventKind, World};
use ringscope_engine::storage::ItemKey;

/// The room for a region's name and its state.
const LABELS: f64 = 34.0;

/// The latest writes that have reached another region, and the item of the last one.
#[derive(Default)]
struct Arrivals {
    item: Option<ItemKey>,
    latest: Vec<Progress>,
}

impl Journal for Arrivals {
    fn add(&mut self, event: &Event) {
        if let EventKind::Replicated(
            progress @ (Progress::Stored { key, .. } | Progress::Discarded { key, .. }),
        ) = &event.kind
        {
            self.item = Some(key.clone());
            self.latest.push(progress.clone());
            keep_last(&mut self.latest, 2);
        }
    }
}

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let (world, arrivals) = (session.world(), session.journal::<Arrivals>());
    let Some((replication, last)) =
        world.replication().and_then(|it| Some((it, it.tables().last()?)))
    else {
        return Picture::empty(
            text!("No global table"),
            text!(
                "A global table has a replica in each region. Each region accepts writes, and sends them to the others."
            ),
            example(world),
        );
    };
    let focus = frame.scene.focus.iter().map(|it| &it.key).filter(|key| !key.is_entry());
    let keys = focus.chain(replication.in_transit().map(|it| it.key)).chain(&arrivals.item);
    let used = keys
        .chain(keys_of(world, &last.name))
        .find_map(|key| Some((replication.table(key.table())?, key.in_region(None))));
    let (table, key) = used.map_or((last, None), |(table, key)| (table, Some(key)));
    let content = |region| newest(world, &table.key_in(key.as_ref()?, region))?.item.as_deref();
    let writes: Vec<InTransit> =
        replication.in_transit().filter(|it| Some(it.key) == key.as_ref()).collect();
    let contents: Vec<&Item> =
        table.voters().filter_map(content).chain(writes.iter().filter_map(|it| it.item)).collect();
    let values = Values::of(world.table(&table.name), &contents);
    let winner = replication.winners().find(|it| Some(it.0) == key.as_ref()).map(|it| it.1);
    let agree = table.replicas.iter().all(|it| content(it.region) == content(table.home()));
    let ink_of = |item: Option<&Item>| match winner {
        _ if agree && item.is_none() => Ink::Plain,
        Some(winner) if content(winner) != item => Ink::Warn,
        None if !agree => Ink::Accent,
        _ => Ink::Good,
    };

    let mut sheet = Sheet::new(frame.size, &[text!("Region"), text!("Value"), text!("State")]);
    let (map, links) = (Map::new(&mut sheet, table), replication.links());
    for &(region, at) in &map.places {
        let (value, ink) = match (table.replica(region), content(region)) {
            (None, _) => (text!("witness").into(), Ink::Plain),
            (_, None) => (text!("no item").into(), ink_of(None)),
            (_, item) => (values.of_item(item).short, ink_of(item)),
        };
        map.region(&mut sheet, world, (region, at), (&value, ink), state(table, links, region));
        let area = around(at, 2.0 * map.radius, 2.0 * map.radius);
        sheet.spot(
            area,
            format!("{region}: {value}"),
            key.as_ref().map(|key| table.key_in(key, region)).as_ref(),
        );
    }
    for write in &writes {
        let (value, waits) =
            (values.of_item(write.item).short, !links.connects(write.from, write.to));
        let left = (write.due.0 as f64 - session.cursor_us())
            / links.latency(write.from, write.to).0.max(1) as f64;
        map.write(
            &mut sheet,
            write,
            (1.0 - left).max(0.0).min(if waits { 0.1 } else { 1.0 }),
            &value,
            ink_of(write.item),
        );
        let state = if waits { text!("waiting") } else { text!("on its way") };
        sheet.facts.add(&[&format!("{} → {}", write.from, write.to), &value, &state]);
    }
    map.links(&mut sheet, links);
    sheet.row(8.0);
    if let count @ 1.. = replication.pending(&table.name) {
        sheet.paragraph(&text!("Items to replicate: {count}", count), Ink::Warn);
    }
    arrivals
        .latest
        .iter()
        .filter_map(|it| arrival(it, key.as_ref()?))
        .for_each(|it| sheet.paragraph(&it, Ink::Plain));

    let isolated = table.voters().find(|region| links.is_isolated(*region));
    sheet.offers = offers(world, table, isolated);
    let name = key.as_ref().map_or_else(|| table.name.to_string(), ItemKey::to_string);
    let title = match isolated {
        Some(region) => text!("{name}: {region} is isolated", name, region),
        None if agree => text!("{name}: the regions agree", name),
        None => text!("{name}: the regions differ", name),
    };
    let sentence = match winner.filter(|_| !agree) {
        _ if table.is_strong() => {
            text!("Strongly consistent: a write needs two of the three regions.").into()
        }
        Some(region) => {
            text!("The last write is from {region}. It will win in all regions.", region)
        }
        None => text!("Each region accepts writes on its own. The last writer wins.").into(),
    };
    sheet.finish(title, sentence)
}

fn offers(world: &World, table: &GlobalTable, isolated: Option<Region>) -> Vec<Offer> {
    let isolate = |region: Region| {
        Offer::new(text!("Isolate {region}", region), &format!("isolate {region}"))
    };
    let mut offers = match isolated {
        Some(_) => vec![Offer::new(text!("Heal"), "heal")],
        None => table.voters().skip(1).take(2).map(isolate).collect(),
    };
    if offers.len() < 2 {
        offers.push(example(world));
    }
    offers
}

fn state(table: &GlobalTable, links: &Links, region: Region) -> (String, Ink) {
    match links.fault_of(region) {
        Some(RegionFault::Isolated) => (text!("isolated").into(), Ink::Bad),
        Some(RegionFault::Lag(lag)) => (text!("lag {lag}", lag), Ink::Warn),
        None if table.replica(region).is_some_and(|it| !it.is_filled) => {
            (text!("Backfilling").into(), Ink::Accent)
        }
        None => (String::new(), Ink::Plain),
    }
}

fn arrival(progress: &Progress, item: &ItemKey) -> Option<String> {
    match progress {
        Progress::Stored { key, from, to, took } if key == item => Some(text!(
            "{to} stored the write from {from} after {span}.",
            to,
            from,
            span = counts::span(*took)
        )),
        Progress::Discarded { key, from, to } if key == item => {
            Some(text!("{to} discarded the earlier write from {from}.", to, from))
        }
        _ => None,
    }
}

/// The places of the regions: two in each row, and an odd one in the middle.
struct Map {
    places: Vec<(Region, Point)>,
    radius: f64,
}

impl Map {
    fn new(sheet: &mut Sheet, table: &GlobalTable) -> Self {
        let count = table.voters().count();
        let rows = count.div_ceil(2);
        let radius = (sheet.width * 0.135).min(sheet.share(2 * rows, 130.0, [38.0, 56.0]));
        let least = 2.0 * radius + LABELS + 12.0;
        let (top, step) = (
            LABELS + radius + 6.0,
            sheet.share(1, least + LABELS + 90.0, [least - LABELS + 24.0, 190.0]),
        );
        let step = if rows > 2 { least } else { step };
        let place = |(at, region): (usize, Region)| {
            let side = if at % 2 == 1 {
                1.0
            } else if at + 1 == count {
                0.0
            } else {
                -1.0
            };
            let x = sheet.width / 2.0 + side * (sheet.width / 2.0 - radius - 5.0).min(170.0);
            (region, Point::new(x, top + (at / 2) as f64 * step))
        };
        let places = table.voters().enumerate().map(place).collect();
        sheet.y =
            top + (rows - 1) as f64 * step + radius + if rows > 1 { LABELS + 4.0 } else { 12.0 };
        Self { places, radius }
    }

    /// The ends of the link between two regions, at the rims of their rings.
    fn link(&self, regions: [Region; 2]) -> Option<[Point; 2]> {
        let [from, to] =
            regions.map(|region| self.places.iter().find(|it| it.0 == region).map(|it| it.1));
        let along = to?.minus(from?).unit();
        Some([from?.plus(along, self.radius + 6.0), to?.plus(along, -self.radius - 6.0)])
    }

    fn region(
        &self,
        sheet: &mut Sheet,
        world: &World,
        (region, centre): (Region, Point),
        value: (&str, Ink),
        state: (String, Ink),
    ) {
        let (members, radius) = (world.preference_lists().members(), self.radius);
        let count = members.len().min(12);
        for (at, &node) in members[..count].iter().enumerate() {
            let turns = [at as f64 / count as f64 + 0.005, (at + 1) as f64 / count as f64 - 0.005];
            sheet.add(Shape::Arc { centre, radius, turns, node });
        }
        sheet.card(around(centre, 2.0 * radius - 14.0, 24.0), value.0, value.1, true);
        let away = if centre.y > self.places[0].1.y { 1.0 } else { -1.0 };
        for (text, ink, distance) in [(region.name(), Ink::Strong, 14.0), (&state.0, state.1, 29.0)]
        {
            let at = Point::new(centre.x, centre.y + away * (radius + distance));
            sheet.text(at, Anchor::Middle, text, ink, sheet.width / 2.0);
        }
        sheet.facts.add(&[&region, &value.0, &state.0]);
    }

    /// Draws a write at a share of its way. Those in opposite directions pass each other.
    fn write(&self, sheet: &mut Sheet, write: &InTransit, share: f64, value: &str, ink: Ink) {
        let Some([from, to]) = self.link([write.from, write.to]) else { return };
        let along = to.minus(from).unit();
        let at = from.toward(to, 0.2 + 0.6 * share).plus(Point::new(along.y * 2.0, -along.x), 20.0);
        let text = match (along.x.abs() > along.y.abs(), along.x > 0.0, along.y > 0.0) {
            (true, true, _) => format!("{value} →"),
            (true, false, _) => format!("← {value}"),
            (false, _, true) => format!("{value} ↓"),
            (false, _, false) => format!("{value} ↑"),
        };
        sheet.pill(at, &text, ink, sheet.width / 3.0);
    }

    /// Draws the links between neighbours, each with its latency.
    fn links(&self, sheet: &mut Sheet, links: &Links) {
        for (at, &(one, _)) in self.places.iter().enumerate() {
            for &(other, _) in self.places.iter().skip(at + 1).take(2) {
                let Some(ends) = self.link([one, other]) else { continue };
                let (middle, connects) = (ends[0].toward(ends[1], 0.5), links.connects(one, other));
                let (label, ink) = match connects {
                    true => (counts::span(links.latency(one, other)), Ink::Plain),
                    false => ("✗".to_owned(), Ink::Bad),
                };
                sheet.line(ends, ink, connects);
                sheet.centred(middle.x, middle.y, &label, ink);
            }
        }
    }
}

fn example(world: &World) -> Offer {
    let table = new_table(world, "Flights");
    let script = format!(
        r#"table {table} seat
        replicate {table} us-east-1 eu-west-1
        us-east-1: put {table} 12A '{{"name":"Ann"}}'
        eu-west-1: put {table} 12A '{{"name":"Bob"}}'"#
    );
    Offer::new(text!("Write in two regions"), &script)
}
