//! `access`: the cheapest of DynamoDB's operations for each search in a table with global indexes.

use serde_json::{Map, Value, json};

use crate::practice::dice::Dice;
use crate::practice::exercise::{Problem, Rules, Shown, table};
use crate::practice::line::{check_count, check_distinct, checked_name, place_of};
use crate::practice::{Diagnosis, Field, Hotspot, Line, Mistake, Part, Reply, Step, Target};
use ringscope_engine::base::{Result, joined, quoted};
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::picture::{
    Anchor, Facts, Ink, Shape, Sheet, around, band, pill_width,
};
use ringscope_page::{later, text};

pub(in crate::practice) static RULES: Rules = Rules {
    fields: &[
        Field::new("key", later!("Partition key, and sort key if there is one"), "room,sent"),
        Field::new("indexes", later!("Indexes and their keys (optional)"), "by-user:user,sent"),
        Field::new("finds", later!("Searches"), "room=,sent= room=,sent> user= sent>"),
    ],
    rule: later!(
        "GetItem needs the whole key of the table, with =. Query needs the partition key of the table or of an index, with =. Any other search is a Scan."
    ),
    limit: later!("Up to 3 indexes and 6 searches."),
    draw,
    read,
};

/// The attributes of the tables that are drawn: a partition key, a sort key, and three others.
const SUBJECTS: [[&str; 5]; 5] = [
    ["room", "sent", "user", "topic", "likes"],
    ["customer", "ordered", "product", "city", "price"],
    ["airport", "departs", "airline", "gate", "delay"],
    ["player", "played", "game", "team", "score"],
    ["sensor", "measured", "site", "model", "celsius"],
];
const SIGNS: [&str; 5] = ["<=", ">=", "=", "<", ">"];
/// The width and the height of the card for a table or an index.
const CARD: [f64; 2] = [420.0, 66.0];

/// The table, or an index.
struct Source {
    /// None for the table.
    name: Option<String>,
    /// The partition key, and the sort key if there is one.
    keys: Vec<String>,
}

struct Search {
    conditions: Vec<Condition>,
}

struct Condition {
    attribute: String,
    sign: &'static str,
}

#[derive(Clone, Copy, PartialEq)]
enum Operation {
    Get,
    /// On the source at this place.
    Query(usize),
    Scan,
}

struct Access {
    /// The table comes first.
    sources: Vec<Source>,
    searches: Vec<Search>,
}

fn draw(line: &mut Line, dice: &mut Dice) -> Result<()> {
    let [partition, sort, first, second, plain] = dice.pick(&SUBJECTS);
    let searched =
        searches_of(line)?.into_iter().flat_map(|it| it.conditions).map(|it| it.attribute);
    let searched = Vec::from_iter(searched.take(2));
    line.fill(
        "key",
        if searched.is_empty() {
            format!("{partition},{sort}")
        } else {
            searched[..dice.between(1, searched.len())].join(",")
        },
    );
    if !line.lacks("finds") {
        return Ok(());
    }
    if dice.level > 1 {
        let more =
            if dice.level == 3 { format!(" by-{second}:{second},{plain}") } else { String::new() };
        line.fill("indexes", format!("by-{first}:{first},{sort}{more}"));
    }
    let sources = sources_of(line)?;
    let search = |dice: &mut Dice| {
        let keys = &sources[dice.below(sources.len())].keys;
        let (partition, sort) = (&keys[0], keys.get(1).map_or(plain, String::as_str));
        match dice.below(if dice.level == 1 { 4 } else { 7 }) {
            0 | 4 => format!("{partition}=,{sort}="),
            1 => format!("{partition}=,{sort}>"),
            2 => format!("{partition}="),
            3 => format!("{sort}{}", dice.pick(&["=", ">", "<"])),
            5 => format!("{partition}>,{sort}="),
            _ => format!("{partition}=,{plain}<"),
        }
    };
    let count = dice.by_level([[3, 3], [4, 4], [5, 5]]);
    line.set("finds", &joined((0..count).map(|_| search(dice)), " "));
    Ok(())
}

fn attributes(text: &str) -> Result<Vec<String>> {
    let names = Vec::from_iter(text.split([',', ' ']).filter(|it| !it.is_empty()));
    check_count(names.len(), 1..=2, text!("attributes in a key"))?;
    check_distinct(names.iter().copied())?;
    names.into_iter().map(|it| checked_name(it).map(str::to_owned)).collect()
}

fn sources_of(line: &Line) -> Result<Vec<Source>> {
    let indexes = line.entries("indexes")?;
    check_count(indexes.len(), 0..=3, text!("indexes"))?;
    check_distinct(indexes.iter().map(|it| &*it.name))?;
    let all = [(None, line.get("key").to_owned())]
        .into_iter()
        .chain(indexes.into_iter().map(|it| (Some(it.name), it.text)));
    all.map(|(name, keys)| Ok(Source { name, keys: attributes(&keys)? })).collect()
}

fn searches_of(line: &Line) -> Result<Vec<Search>> {
    let condition = |text: &str| {
        let found = SIGNS.into_iter().find_map(|sign| Some((text.strip_suffix(sign)?, sign)));
        let (name, sign) = found.ok_or_else(|| line.unreadable("finds", text))?;
        Ok(Condition { attribute: checked_name(name)?.to_owned(), sign })
    };
    let search = |text: &str| {
        let conditions = text.split(',').map(condition).collect::<Result<Vec<_>>>()?;
        check_count(conditions.len(), 1..=3, text!("conditions in a search"))?;
        check_distinct(conditions.iter().map(|it| &*it.attribute)).map(|()| Search { conditions })
    };
    let text = [", ", " ,", " =", " <", " >"]
        .into_iter()
        .fold(line.get("finds").to_owned(), |text, it| text.replace(it, it.trim()));
    text.split([' ', ';']).filter(|it| !it.is_empty()).map(search).collect()
}

fn read(line: &Line) -> Result<Box<dyn Problem>> {
    let (sources, searches) = (sources_of(line)?, searches_of(line)?);
    check_count(searches.len(), 1..=6, text!("searches"))?;
    Ok(Box::new(Access { sources, searches }))
}

impl Search {
    fn sign(&self, attribute: &str) -> Option<&'static str> {
        self.conditions
            .iter()
            .find(|it| it.attribute.eq_ignore_ascii_case(attribute))
            .map(|it| it.sign)
    }

    fn label(&self) -> String {
        joined(
            self.conditions
                .iter()
                .map(|Condition { attribute, sign }| format!("{attribute}\u{a0}{sign}\u{a0}…")),
            ", ",
        )
    }
}

impl Source {
    fn title(&self) -> String {
        self.name.as_ref().map_or(text!("Table").into(), |name| text!("Index {name}", name))
    }

    /// How many of its keys narrow a query. 0 if it cannot be queried.
    fn fit(&self, search: &Search) -> usize {
        match search.sign(&self.keys[0]) {
            Some("=") => self.keys.iter().filter(|it| search.sign(it).is_some()).count(),
            _ => 0,
        }
    }
}

impl Access {
    fn operations(&self) -> Vec<Operation> {
        [Operation::Get]
            .into_iter()
            .chain((0..self.sources.len()).map(Operation::Query))
            .chain([Operation::Scan])
            .collect()
    }

    fn name(&self, operation: Operation) -> String {
        match operation {
            Operation::Get => "GetItem".into(),
            Operation::Query(at) => {
                joined(["Query"].into_iter().chain(self.sources[at].name.as_deref()), " ")
            }
            Operation::Scan => "Scan".into(),
        }
    }

    /// Returns the operations that are cheapest. The first one is the key.
    fn best(&self, search: &Search) -> Vec<Operation> {
        let fits = Vec::from_iter(self.sources.iter().map(|it| it.fit(search)));
        match fits.iter().copied().max().unwrap_or(0) {
            _ if self.sources[0].keys.iter().all(|it| search.sign(it) == Some("=")) => {
                // A Query on the whole key reads the same item, and costs the same.
                let has_whole_key = |source: &Source| {
                    self.sources[0].keys.iter().all(|key| place_of(&source.keys, key).is_some())
                };
                let queries =
                    (0..fits.len()).filter(|at| fits[*at] > 0 && has_whole_key(&self.sources[*at]));
                [Operation::Get].into_iter().chain(queries.map(Operation::Query)).collect()
            }
            0 => vec![Operation::Scan],
            most => (0..fits.len()).filter(|it| fits[*it] == most).map(Operation::Query).collect(),
        }
    }

    fn reason(&self, search: &Search) -> String {
        let keys = &self.sources[0].keys;
        match self.best(search)[0] {
            Operation::Get => text!("The search gives the whole key of the table with =, so GetItem reads just that item. A Query on that key costs the same.").into(),
            Operation::Query(0) => text!(
                "The search gives the partition key {key} with =, but no single value for {sort}. So Query reads the items of that partition key.",
                key = keys[0], sort = keys[keys.len() - 1]
            ),
            Operation::Query(at) => text!(
                "The search gives {key} with =, which is the partition key of an index. An index has no GetItem, so it takes a Query.",
                key = self.sources[at].keys[0]
            ),
            Operation::Scan => text!("The search gives no partition key with =, neither of the table nor of an index. So Scan reads all items.").into(),
        }
    }

    fn card(&self, sheet: &mut Sheet, at: usize, chosen: Option<(Operation, Ink)>) -> Vec<Hotspot> {
        let (source, width) = (&self.sources[at], CARD[0].min(sheet.width - 2.0));
        let (left, y) = ((sheet.width - width) / 2.0, sheet.row(CARD[1] + 8.0));
        let own = if at == 0 {
            vec![Operation::Get, Operation::Query(0), Operation::Scan]
        } else {
            vec![Operation::Query(at)]
        };
        sheet.add(Shape::Card {
            area: band(left, left + width, y, CARD[1]),
            ink: Ink::Plain,
            is_solid: true,
        });
        let keys = [text!("Partition key"), text!("Sort key")].into_iter().zip(&source.keys);
        for (line, (role, key)) in (0..).zip(keys) {
            let at = Point::new(left + 10.0, y + 6.0 + 16.0 * f64::from(line));
            sheet.on_card(at, Anchor::Start, &format!("{role}: {key}"), Ink::Plain, width);
        }
        sheet.on_card(
            Point::new(left + 10.0, y - 17.0),
            Anchor::Start,
            &source.title(),
            Ink::Strong,
            width,
        );
        let mut right = left + width - 6.0;
        let pill = |operation: Operation| {
            let (text, ink) = (
                self.name(operation),
                chosen.filter(|(own, _)| *own == operation).map_or(Ink::Strong, |(_, ink)| ink),
            );
            let width = pill_width(&text) + 6.0;
            let at = Point::new(right - width / 2.0, y - 17.0);
            right -= width;
            sheet.add(Shape::Pill { at, text: text.clone(), ink });
            Hotspot { area: around(at, width, 28.0), target: Target::Option(text) }
        };
        own.into_iter().rev().map(pill).collect()
    }

    fn command(&self, search: &Search) -> String {
        let conditions = |is_wanted: &dyn Fn(&str) -> bool| {
            joined(
                search.conditions.iter().filter(|it| is_wanted(&it.attribute)).map(
                    |Condition { attribute, sign }| {
                        format!(r#"{attribute} {sign} "{attribute}-2""#)
                    },
                ),
                " AND ",
            )
        };
        match self.best(search)[0] {
            Operation::Get => format!(
                "get Items {}",
                quoted(&joined(self.sources[0].keys.iter().map(|it| format!("{it}-2")), "/"))
            ),
            Operation::Scan => format!("scan Items filter={}", quoted(&conditions(&|_| true))),
            Operation::Query(at) => {
                let Source { name, keys } = &self.sources[at];
                let is_key = |name: &str| keys.iter().any(|it| it == name);
                let index =
                    name.as_ref().map_or(String::new(), |it| format!(" index={}", quoted(it)));
                let filter = Some(conditions(&|it| !is_key(it))).filter(|it| !it.is_empty());
                format!(
                    "query Items {}{index}{}",
                    quoted(&conditions(&is_key)),
                    filter.map_or(String::new(), |it| format!(" filter={}", quoted(&it)))
                )
            }
        }
    }
}

impl Problem for Access {
    fn suits(&self, dice: &Dice) -> bool {
        let (keys, labels) = (
            Vec::from_iter(self.searches.iter().map(|it| self.best(it)[0])),
            Vec::from_iter(self.searches.iter().map(Search::label)),
        );
        let different = self.operations().iter().filter(|it| keys.contains(it)).count();
        let has_whole_index_key = |it: &Search| {
            self.sources[1..]
                .iter()
                .any(|index| index.keys.iter().all(|key| it.sign(key) == Some("=")))
        };
        self.searches
            .iter()
            .all(|it| self.sources.iter().filter(|source| source.fit(it) > 0).count() <= 1)
            && check_distinct(labels.iter().map(String::as_str)).is_ok()
            && different + 1 >= keys.len()
            && (dice.level < 3 || self.searches.iter().any(has_whole_index_key))
    }

    fn question(&self) -> String {
        text!("Each search compares some attributes with given values. Which operation finds its items, and reads the fewest?").into()
    }

    fn facts(&self) -> Facts {
        let row = |it: &Source| {
            vec![it.title(), it.keys[0].clone(), it.keys.get(1).cloned().unwrap_or_default()]
        };
        table(
            &[text!("Name"), text!("Partition key"), text!("Sort key")],
            self.sources.iter().map(row),
        )
    }

    fn parts(&self) -> Vec<Part> {
        let all = self.operations();
        let part = |it: &Search| {
            let right = all.iter().position(|operation| *operation == self.best(it)[0]);
            Part::list(
                it.label(),
                all.iter().map(|it| self.name(*it)).collect(),
                Vec::from_iter(right),
            )
        };
        self.searches.iter().map(part).collect()
    }

    fn answer(&self) -> Value {
        json!({ "operations": Vec::from_iter(self.searches.iter().map(|it| self.name(self.best(it)[0]))) })
    }

    fn accepts(&self, part: usize, reply: &Reply) -> bool {
        self.best(&self.searches[part]).contains(&self.operations()[reply.chosen()[0]])
    }

    fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis> {
        let search = &self.searches[part];
        Some(match (self.operations()[reply.chosen()[0]], self.best(search)[0]) {
            (Operation::Get, Operation::Query(1..)) => Mistake::GetWithoutKey.with(text!("GetItem works only on the table's own key. Several items can have the same key in an index.")),
            (Operation::Get, _) => {
                let key = self.sources[0].keys.iter().find(|it| search.sign(it) != Some("="))?;
                Mistake::GetWithoutKey.with(text!("GetItem needs one value for each attribute of the key, and the search has no single value for {key}.", key))
            }
            (Operation::Query(at), _) if self.sources[at].fit(search) == 0 => match (&self.sources[at].keys[0], search.sign(&self.sources[at].keys[0])) {
                (key, Some(_)) => Mistake::QueryWithoutKey.with(text!("The partition key {key} is hashed, so Query can compare it only by =.", key)),
                (key, None) => Mistake::QueryWithoutKey.with(text!("This Query needs the partition key {key}, which the search does not give.", key)),
            },
            (_, best) => Mistake::CostlyOperation.with(text!("That finds the items too, but {best} reads fewer.", best = self.name(best))),
        })
    }

    fn solution(&self) -> Vec<Step> {
        self.searches
            .iter()
            .enumerate()
            .flat_map(|(part, it)| Step::all(part, &it.label(), vec![self.reason(it)]))
            .collect()
    }

    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
        let chosen = self.searches.get(shown.part).and_then(|search| {
            let y = sheet.row(26.0);
            sheet.centred(sheet.width / 2.0, y, &search.label(), Ink::Accent);
            Some(match shown.step {
                Some(_) => (self.best(search)[0], Ink::Good),
                None => (
                    *self.operations().get(*shown.replies[shown.part].chosen().first()?)?,
                    Ink::Accent,
                ),
            })
        });
        (0..self.sources.len()).flat_map(|at| self.card(sheet, at, chosen)).collect()
    }

    fn commands(&self) -> Vec<String> {
        let searched = self.searches.iter().flat_map(|it| &it.conditions).map(|it| &it.attribute);
        let mut names: Vec<&String> = Vec::new();
        for name in self.sources.iter().flat_map(|it| &it.keys).chain(searched) {
            names.extend((!names.contains(&name)).then_some(name));
        }
        let keys = |source: &Source| joined(source.keys.iter().map(|it| quoted(it)), " ");
        let indexes = self.sources.iter().filter_map(|it| {
            Some(format!("index Items {} {}", quoted(it.name.as_ref()?), keys(it)))
        });
        let (key, others) = names.split_at(self.sources[0].keys.len());
        let put = |item: usize| {
            let numbers = if key.len() == 1 { [item + 1, 0] } else { [item / 3 + 1, item % 3 + 1] };
            let key = joined(
                key.iter().zip(numbers).map(|(name, number)| format!("{name}-{number}")),
                "/",
            );
            let others = Map::from_iter(
                others
                    .iter()
                    .map(|name| ((*name).clone(), json!(format!("{name}-{}", item % 3 + 1)))),
            );
            format!("put Items {} {}", quoted(&key), quoted(&json!(others).to_string()))
        };
        let table = ["cluster".to_owned(), format!("table Items {}", keys(&self.sources[0]))];
        table
            .into_iter()
            .chain(indexes)
            .chain((0..6).map(put))
            .chain(["run".into()])
            .chain(self.searches.iter().map(|it| self.command(it)))
            .collect()
    }
}
