//! The graph of versions: rows of cards, each below those that it replaces, with an arrow from each of them.

use super::geometry::Point;
use super::picture::{Area, End, Ink, Sheet, around};
use super::strokes::Pen;

/// The width that an arrow takes in a row which it only passes.
const PASSAGE: f64 = 16.0;
/// The least space between two cards of a row.
const BETWEEN: f64 = 10.0;

pub struct Graph {
    /// For each version, those that it replaces directly. There must be no cycle.
    pub parents: Vec<Vec<usize>>,
    /// The greatest width of a card, and its height.
    pub card: [f64; 2],
    /// The least and the greatest space between two rows.
    pub gaps: [f64; 2],
}

/// A place in a row: for a version, or for an arrow on its way there.
#[derive(Clone, Copy)]
struct Slot {
    version: usize,
    /// The start of the arrow.
    parent: Option<usize>,
    area: Area,
}

impl Graph {
    /// Draws the arrows, and returns the area of each version's card.
    pub fn draw(&self, sheet: &mut Sheet) -> Vec<Area> {
        let depths = self.depths();
        let (count, height) = (depths.iter().max().map_or(0, |it| it + 1), self.card[1]);
        let gap =
            sheet.share(count.max(2) - 1, height + 2.0, self.gaps.map(|it| it + height)) - height;
        let (mut areas, mut above) = (vec![[Point::new(0.0, 0.0); 2]; depths.len()], Vec::new());
        for depth in 0..count {
            sheet.y += if depth == 0 { 1.0 } else { gap };
            let y = sheet.row(height);
            let row = self.row(self.slots(&depths, depth), &above, sheet.width, y);
            for slot in &row {
                self.sources(slot, &above).for_each(|from| join(sheet, from, slot));
                if slot.parent.is_none() {
                    areas[slot.version] = slot.area;
                }
            }
            above = row;
        }
        sheet.y += 1.0;
        areas
    }

    /// The row of each version.
    pub fn depths(&self) -> Vec<usize> {
        let deepen = |depths: Vec<usize>, _| {
            let below = |parents: &Vec<usize>| parents.iter().map(|it| depths[*it] + 1).max();
            self.parents.iter().map(|it| below(it).unwrap_or(0)).collect()
        };
        self.parents.iter().fold(vec![0; self.parents.len()], deepen)
    }

    fn slots(&self, depths: &[usize], depth: usize) -> Vec<Slot> {
        let mut slots = Vec::new();
        for (version, parents) in self.parents.iter().enumerate() {
            let slot = |parent| Slot { version, parent, area: [Point::new(0.0, 0.0); 2] };
            slots.extend((depths[version] == depth).then(|| slot(None)));
            let passing =
                parents.iter().filter(|it| depths[**it] < depth && depth < depths[version]);
            slots.extend(passing.map(|it| slot(Some(*it))));
        }
        slots
    }

    /// Returns the slots of the row above from which arrows lead to a slot.
    fn sources<'a>(&'a self, slot: &'a Slot, above: &'a [Slot]) -> impl Iterator<Item = &'a Slot> {
        above.iter().filter(move |it| {
            let start = it.parent.unwrap_or(it.version);
            (it.parent.is_none() || it.version == slot.version)
                && slot.parent.map_or(self.parents[slot.version].contains(&start), |it| it == start)
        })
    }

    /// Orders the slots of a row by where their arrows come from, so that few arrows cross.
    fn row(&self, mut slots: Vec<Slot>, above: &[Slot], width: f64, y: f64) -> Vec<Slot> {
        let rank = |slot: &Slot| {
            let from = Vec::from_iter(self.sources(slot, above).map(|it| middle(it.area) as usize));
            (from.iter().sum::<usize>() / from.len().max(1), slot.version, slot.parent)
        };
        slots.sort_by_key(rank);
        let passages = slots.iter().filter(|it| it.parent.is_some()).count();
        let column = (width - PASSAGE * passages as f64) / (slots.len() - passages) as f64;
        let column = if passages > 0 { column.min(self.card[0] + 2.0 * BETWEEN) } else { column };
        let mut left =
            (width - column * (slots.len() - passages) as f64 - PASSAGE * passages as f64) / 2.0;
        for slot in &mut slots {
            let [room, own] = match slot.parent {
                Some(_) => [PASSAGE, 0.0],
                None => [column, (column - BETWEEN).min(self.card[0])],
            };
            slot.area = around(Point::new(left + room / 2.0, y), own, self.card[1]);
            left += room;
        }
        slots
    }
}

fn middle([from, to]: Area) -> f64 {
    from.x.midpoint(to.x)
}

fn join(sheet: &mut Sheet, from: &Slot, to: &Slot) {
    // Each end leans towards the other one, but stays on its card.
    let lean = |[left, right]: Area| {
        let most = 0.4 * (right.x - left.x);
        ((middle(to.area) - middle(from.area)) * 0.25).min(most).max(-most)
    };
    let start = Point::new(middle(from.area) + lean(from.area), from.area[1].y);
    let end = Point::new(middle(to.area) - lean(to.area), to.area[0].y);
    match to.parent {
        Some(_) => sheet.add(Pen::new(Ink::Plain, 1.6).line(&[start, end, to.area[1]])),
        None => sheet.arrow([start, end], Ink::Plain, End::Arrived),
    }
}
