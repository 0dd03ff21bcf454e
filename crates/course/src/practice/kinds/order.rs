//! `order`: the graph of versions, from their vector clocks.

use serde_json::{Map, Value, json};

use super::lineage::{Lineage, MOST_NODES, MOST_VERSIONS, Version};
use crate::practice::dice::Dice;
use crate::practice::exercise::{Problem, Rules, Shown, table};
use crate::practice::line::{Entry, check_count, check_distinct, place_of};
use crate::practice::{Diagnosis, Field, Hotspot, Line, Mistake, Part, Reply, Step, Target, clock};
use ringscope_engine::base::{Error, NodeId, Result, joined};
use ringscope_page::drawing::geometry::{CENTRE, Point, Rect, at_turn};
use ringscope_page::drawing::picture::{Area, End, Facts, Ink, Sheet, width_of};
use ringscope_page::text::counts;
use ringscope_page::{later, text};

pub(in crate::practice) static RULES: Rules = Rules {
    fields: &[Field::new(
        "clocks",
        later!("Versions and their vector clocks"),
        "a:1,0,0 b:1,1,0 c:1,0,1 d:2,1,0",
    )],
    rule: later!(
        "A version replaces another if its clock is at least as high in each entry. An arrow joins the two only if no third version lies between them. If each clock has a higher entry, the versions are concurrent."
    ),
    limit: later!("Up to 8 versions, whose clocks have up to 4 entries of at most 999."),
    draw,
    read,
};

const ENDS_OF_CLOCKS: [char; 5] = [']', ')', '}', '>', ';'];

struct Order(Lineage);

fn draw(line: &mut Line, dice: &mut Dice) -> Result<()> {
    let count = dice.by_level([[3, 3], [5, 5], [6, 6]]);
    let versions = Lineage::random(dice, count).versions;
    let shuffled = dice.order(versions.len()).into_iter().zip('u'..);
    line.fill(
        "clocks",
        joined(
            shuffled.map(|(at, name)| format!("{name}:{}", joined(&versions[at].clock, ","))),
            " ",
        ),
    );
    Ok(())
}

fn read(line: &Line) -> Result<Box<dyn Problem>> {
    let entries = named_clocks(line)?;
    check_count(entries.len(), 2..=MOST_VERSIONS, text!("versions"))?;
    check_distinct(entries.iter().map(|it| &*it.name))?;
    let mut nodes: Vec<String> = Vec::new();
    for name in entries.iter().flat_map(|it| clock::names_in(&it.text)) {
        nodes.extend(place_of(&nodes, name).is_none().then(|| name.to_owned()));
    }
    nodes.sort();
    if nodes.is_empty() {
        let count = entries[0]
            .text
            .split(|it: char| !it.is_ascii_digit())
            .filter(|it| !it.is_empty())
            .count();
        nodes = (0..count).map(|it| NodeId(it as u16).to_string()).collect();
    }
    check_count(nodes.len(), 1..=MOST_NODES, text!("entries in a clock"))?;
    let version = |Entry { name, text }| match clock::read(&text, &nodes)
        .filter(|it| it.iter().all(|it| *it < 1_000))
    {
        Some(clock) => Ok(Version { name, via: 0, parents: Vec::new(), clock }),
        None => Err(Error::invalid(text!(
            "The clock of {name} needs {count} whole numbers below 1000",
            name,
            count = nodes.len()
        ))),
    };
    let versions = entries.into_iter().map(version).collect::<Result<_>>()?;
    let mut lineage = Lineage { nodes, versions };
    for at in 0..lineage.versions.len() {
        let Version { name, clock, .. } = &lineage.versions[at];
        if let Some(same) = lineage.versions[at + 1..].iter().find(|other| other.clock == *clock) {
            return Err(Error::invalid(text!(
                "{name} and {other} have the same clock, but each write raises an entry",
                name,
                other = same.name
            )));
        }
        let older =
            Vec::from_iter((0..lineage.versions.len()).filter(|it| lineage.is_before(*it, at)));
        let parents = older
            .iter()
            .copied()
            .filter(|old| !older.iter().any(|it| lineage.is_before(*old, *it)))
            .collect();
        (lineage.versions[at].via, lineage.versions[at].parents) =
            (coordinator(&lineage, at).unwrap_or_default(), parents);
    }
    Ok(Box::new(Order(lineage)))
}

/// Returns each version's name with the text of its clock. In `1,0 0,1` or `[1, 0], [0, 1]`, the versions
/// have no names, and get letters.
fn named_clocks(line: &Line) -> Result<Vec<Entry>> {
    let text = line.get("clocks");
    if text.contains(char::is_alphabetic) || text.contains(':') {
        return line.entries("clocks");
    }
    let clocks: Vec<String> = match text.contains(ENDS_OF_CLOCKS) {
        true => text.split(ENDS_OF_CLOCKS).map(str::to_owned).collect(),
        false => text.replace(", ", ",").split(' ').map(str::to_owned).collect(),
    };
    let clocks =
        clocks.into_iter().filter(|clock| clock.contains(|sign: char| sign.is_ascii_digit()));
    Ok(('a'..).zip(clocks).map(|(name, text)| Entry { name: name.into(), text }).collect())
}

/// Returns an entry that the write of a version can have raised. Each other clock that is as high in this
/// entry has seen that write, and so must replace the version. Writes that are not given may lie between.
fn coordinator(lineage: &Lineage, at: usize) -> Option<usize> {
    let (clock, all) = (&lineage.versions[at].clock, 0..lineage.versions.len());
    let others = all.filter(|it| *it != at && !lineage.is_before(at, *it));
    let is_own = |entry: &usize| {
        clock[*entry] > 0
            && others.clone().all(|it| lineage.versions[it].clock[*entry] < clock[*entry])
    };
    (0..clock.len()).find(is_own)
}

impl Order {
    /// The other versions, which are the options of a version's part.
    fn others(&self, version: usize) -> Vec<usize> {
        (0..self.0.versions.len()).filter(|it| *it != version).collect()
    }

    fn chosen(&self, version: usize, reply: &Reply) -> Vec<usize> {
        reply.chosen().iter().filter_map(|it| self.others(version).get(*it).copied()).collect()
    }

    fn sentence(&self, at: usize) -> String {
        let list = |versions: Vec<usize>| {
            counts::list(&Vec::from_iter(versions.into_iter().map(|it| self.0.label(it))))
        };
        let (version, parents) = (self.0.label(at), self.0.versions[at].parents.clone());
        let older =
            Vec::from_iter(self.others(at).into_iter().filter(|it| self.0.is_before(*it, at)));
        match older.len() {
            0 => text!(
                "Each other clock has an entry that is higher than in {version}. So it replaces none.",
                version
            ),
            count if count == parents.len() => text!(
                "{version} is at least as high in each entry as {older}.",
                version,
                older = list(older)
            ),
            _ => text!(
                "{version} is at least as high in each entry as {older}. It directly replaces only {parents}: the others are older still.",
                version,
                older = list(older),
                parents = counts::list(&self.0.names(parents))
            ),
        }
    }

    /// Places the versions in a circle, which tells nothing about their order, and draws the student's arrows.
    fn circle(&self, sheet: &mut Sheet, replies: &[Reply]) -> Vec<Area> {
        let count = self.0.versions.len();
        let texts =
            self.0.versions.iter().flat_map(|it| [it.name.clone(), clock::written(&it.clock)]);
        let size = [texts.map(|it| width_of(&it, Ink::Strong) + 14.0).fold(60.0, f64::max), 38.0];
        let room = [
            sheet.width.min(440.0),
            sheet.height.clamp(if count > 4 { 270.0 } else { 190.0 }, 340.0),
        ];
        let centre = Point::new(sheet.width / 2.0, sheet.row(room[1]));
        let card = |at: usize| {
            let Point { x, y } = at_turn(at as f64 / count as f64, 0.5).minus(CENTRE);
            Rect {
                centre: Point::new(
                    centre.x + x * (room[0] - size[0] - 2.0),
                    centre.y + y * (room[1] - size[1] - 2.0),
                ),
                size,
            }
        };
        for (at, reply) in replies.iter().enumerate().take(count) {
            for (from, to) in self.chosen(at, reply).into_iter().map(|it| (card(it), card(at))) {
                sheet.arrow(
                    [from.edge(to.centre), to.edge(from.centre)],
                    Ink::Accent,
                    End::Arrived,
                );
            }
        }
        (0..count).map(|at| card(at).corners()).collect()
    }
}

impl Problem for Order {
    fn suits(&self, dice: &Dice) -> bool {
        self.0.suits(dice) && self.0.versions.len() >= 2 + usize::from(dice.level)
    }

    fn question(&self) -> String {
        text!("These are versions of one item, with their vector clocks. Which versions does each one replace directly, with no other between them? Which versions does a read return?").into()
    }

    fn facts(&self) -> Facts {
        table(
            &[text!("Version"), text!("Clock")],
            self.0.versions.iter().map(|it| vec![it.name.clone(), clock::written(&it.clock)]),
        )
    }

    fn parts(&self) -> Vec<Part> {
        let part = |(at, it): (usize, &Version)| {
            let right =
                it.parents.iter().map(|parent| parent - usize::from(*parent > at)).collect();
            Part::set(
                text!("{name} replaces", name = it.name),
                self.0.names(self.others(at)),
                right,
            )
        };
        self.0.versions.iter().enumerate().map(part).chain([self.0.siblings_part()]).collect()
    }

    fn answer(&self) -> Value {
        let sorted = |versions: &[usize]| {
            let mut names = self.0.names(versions.iter().copied());
            names.sort();
            json!(names)
        };
        let parents =
            Map::from_iter(self.0.versions.iter().map(|it| (it.name.clone(), sorted(&it.parents))));
        json!({ "parents": parents, "siblings": sorted(&self.0.siblings()) })
    }

    fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis> {
        let Some(Version { parents, .. }) = self.0.versions.get(part) else {
            return self.0.mistake_in_siblings(reply);
        };
        let given = self.chosen(part, reply);
        let wrong = given
            .iter()
            .find(|it| !parents.contains(it))
            .or(parents.iter().find(|it| !given.contains(it)))
            .copied()?;
        let (own, other) = (self.0.label(part), self.0.label(wrong));
        Some(match parents.iter().find(|it| self.0.is_before(wrong, **it)) {
            Some(between) => Mistake::IndirectParent.with(text!(
                "{other} is older, but {between} lies between it and {own}.",
                other,
                between = self.0.label(*between),
                own
            )),
            None if parents.contains(&wrong) => Mistake::OlderVersion.with(text!(
                "{other} is missing: none of its entries is higher than in {own}.",
                other,
                own
            )),
            None if self.0.is_before(part, wrong) => {
                Mistake::OlderVersion.with(text!("It is the other way round: {other} is newer than {own}.", other, own))
            }
            None => Mistake::Concurrent.with(text!(
                "{own} and {other} are concurrent: each has a higher entry. Their sums do not matter.",
                own,
                other
            )),
        })
    }

    fn solution(&self) -> Vec<Step> {
        let (parts, mut order) = (self.parts(), Vec::from_iter(0..self.0.versions.len()));
        let rank = |at: &usize| (self.0.versions[*at].clock.iter().sum::<u32>(), *at);
        order.sort_by_key(rank);
        let steps = order
            .into_iter()
            .flat_map(|at| Step::all(at, &parts[at].label, vec![self.sentence(at)]));
        steps.chain(self.0.siblings_step()).collect()
    }

    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
        let areas = if shown.step.is_some() {
            self.0.graph(sheet)
        } else {
            self.circle(sheet, shown.replies)
        };
        let card = |(at, (version, area)): (usize, (&Version, Area))| {
            let lines =
                [(&*version.name, Ink::Strong), (&clock::written(&version.clock), Ink::Strong)];
            sheet.card_of(area, &lines, self.0.ink(at, shown.part, shown.step.is_some()), true);
            let target = match shown.step.is_some() || at == shown.part {
                true => Target::Part(at),
                false => Target::Option(version.name.clone()),
            };
            Hotspot { area, target }
        };
        self.0.versions.iter().zip(areas).enumerate().map(card).collect()
    }

    fn commands(&self) -> Vec<String> {
        // A sheet may have clocks that no writes can give.
        let can_be_written =
            (0..self.0.versions.len()).all(|at| coordinator(&self.0, at).is_some());
        if can_be_written { self.0.commands() } else { Vec::new() }
    }
}
