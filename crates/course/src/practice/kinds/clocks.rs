//! `clocks`: the vector clock of each write, and the siblings (Dynamo paper, figure 3).

use serde_json::{Map, Value, json};

use super::lineage::{Lineage, MOST_NODES, MOST_VERSIONS, Version};
use crate::practice::dice::Dice;
use crate::practice::exercise::{Problem, Rules, Shown, table};
use crate::practice::line::{Entry, check_count, check_distinct, checked_name, place_of};
use crate::practice::{Diagnosis, Field, Hotspot, Line, Part, Reply, Step, Target, clock};
use ringscope_engine::base::{Error, Result, joined};
use ringscope_page::drawing::picture::{Area, Facts, Ink, Sheet};
use ringscope_page::text::counts;
use ringscope_page::{later, text};

pub(in crate::practice) static RULES: Rules = Rules {
    fields: &[Field::new(
        "writes",
        later!("Writes: D3:Sy<D2 is written via Sy after reading D2"),
        "D1:Sx D2:Sx<D1 D3:Sy<D2 D4:Sz<D2 D5:Sx<D3,D4",
    )],
    rule: later!(
        "A write starts from the clocks that it has read, with the highest value of each entry. Its coordinator adds 1 to its own entry. A read returns each version that no other one replaces."
    ),
    limit: later!("Up to 8 versions via 4 nodes."),
    draw,
    read,
};

struct Clocks(Lineage);

fn draw(line: &mut Line, dice: &mut Dice) -> Result<()> {
    let count = dice.by_level([[3, 3], [5, 5], [6, 7]]);
    let lineage = Lineage::random(dice, count);
    let write = |it: &Version| {
        let read = lineage.names(it.parents.iter().copied()).join(",");
        format!(
            "{}:{}{}{read}",
            it.name,
            lineage.nodes[it.via],
            if read.is_empty() { "" } else { "<" }
        )
    };
    line.fill("writes", joined(lineage.versions.iter().map(write), " "));
    Ok(())
}

fn read(line: &Line) -> Result<Box<dyn Problem>> {
    let entries = line.entries("writes")?;
    check_count(entries.len(), 1..=MOST_VERSIONS, text!("versions"))?;
    check_distinct(entries.iter().map(|it| &*it.name))?;
    let writes = Vec::from_iter(
        entries
            .iter()
            .map(|Entry { name, text }| (name, text.split_once('<').unwrap_or((text, "")))),
    );
    let mut nodes: Vec<String> = Vec::new();
    for (_, (node, _)) in &writes {
        let node = checked_name(node.trim())?;
        nodes.extend(place_of(&nodes, node).is_none().then(|| node.to_owned()));
    }
    check_count(nodes.len(), 1..=MOST_NODES, text!("nodes"))?;
    // N10 comes after N2.
    let rank = |name: &String| {
        (
            name.trim_end_matches(|it: char| it.is_ascii_digit()).to_lowercase(),
            name.len(),
            name.clone(),
        )
    };
    nodes.sort_by_key(rank);
    let mut lineage = Lineage { nodes, versions: Vec::new() };
    for (name, (node, read)) in writes {
        let (earlier, node) = (lineage.names(0..lineage.versions.len()), node.trim());
        let read = Vec::from_iter(read.split([',', ' ']).filter(|it| !it.is_empty()));
        let find = |read: &&str| {
            place_of(&earlier, read).ok_or_else(|| {
                Error::invalid(text!(
                    "{name} cannot read {read}, which is not written before it",
                    name,
                    read
                ))
            })
        };
        check_distinct(read.iter().copied())?;
        let (via, parents) = (
            place_of(&lineage.nodes, node).unwrap_or_default(),
            read.iter().map(find).collect::<Result<Vec<_>>>()?,
        );
        if let Some(other) = lineage.unseen_write(via, &parents) {
            return Err(Error::invalid(text!(
                "{other} and {name} are concurrent writes via {node}. A textbook's clocks cannot tell them apart, but those of the simulator can: use another node, or let {name} read {other}",
                other = other.name,
                name,
                node
            )));
        }
        lineage.write(name.clone(), via, parents);
    }
    Ok(Box::new(Clocks(lineage)))
}

impl Clocks {
    fn sentence(&self, Version { name, via, parents, clock }: &Version) -> String {
        let (node, clock, merged) =
            (&self.0.nodes[*via], clock::written(clock), clock::written(&self.0.merged(parents)));
        let read = counts::list(&Vec::from_iter(parents.iter().map(|it| self.0.label(*it))));
        match parents.len() {
            0 => text!(
                "{name} has read nothing, so it starts from {merged}. {node} adds 1 to its own entry: {clock}.",
                name,
                merged,
                node,
                clock
            ),
            1 => text!(
                "{name} has read {read}. {node} adds 1 to its own entry: {clock}.",
                name,
                read,
                node,
                clock
            ),
            _ => text!(
                "{name} has read {read}. The maximum of each entry gives {merged}, and {node} adds 1 to its own: {clock}.",
                name,
                read,
                merged,
                node,
                clock
            ),
        }
    }
}

impl Problem for Clocks {
    fn suits(&self, dice: &Dice) -> bool {
        self.0.suits(dice) && self.0.nodes.len() == if dice.level == 1 { 2 } else { 3 }
    }

    fn question(&self) -> String {
        text!(
            "Each box is a write of one item. An arrow comes from each version that its writer has read. Give each version its vector clock, in the order [{order}]. Which versions does a read return at the end?",
            order = self.0.nodes.join(",")
        )
    }

    fn facts(&self) -> Facts {
        let row = |it: &Version| {
            vec![
                it.name.clone(),
                self.0.nodes[it.via].clone(),
                self.0.names(it.parents.iter().copied()).join(", "),
            ]
        };
        table(
            &[text!("Version"), text!("Coordinator"), text!("Has read")],
            self.0.versions.iter().map(row),
        )
    }

    fn parts(&self) -> Vec<Part> {
        let clocks =
            self.0.versions.iter().map(|it| Part::clock(&it.name, &self.0.nodes, &it.clock));
        clocks.chain([self.0.siblings_part()]).collect()
    }

    fn answer(&self) -> Value {
        let clocks =
            Map::from_iter(self.0.versions.iter().map(|it| (it.name.clone(), json!(it.clock))));
        let mut siblings = self.0.names(self.0.siblings());
        siblings.sort();
        json!({ "clocks": clocks, "siblings": siblings })
    }

    fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis> {
        let Some(Version { via, parents, .. }) = self.0.versions.get(part) else {
            return self.0.mistake_in_siblings(reply);
        };
        clock::mistake(
            &self.0.clocks(parents),
            (*via, &self.0.nodes[*via]),
            &reply.clock(&self.0.nodes)?,
        )
    }

    fn solution(&self) -> Vec<Step> {
        let steps = self
            .0
            .versions
            .iter()
            .enumerate()
            .flat_map(|(part, it)| Step::all(part, &it.name, vec![self.sentence(it)]));
        steps.chain(self.0.siblings_step()).collect()
    }

    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
        let areas = self.0.graph(sheet);
        let card = |(at, (version, area)): (usize, (&Version, Area))| {
            let (known, ink) = match shown.step {
                Some(step) => ((at <= step.part).then(|| version.clock.clone()), Ink::Strong),
                None => (shown.replies[at].clock(&self.0.nodes), Ink::Plain),
            };
            let title =
                text!("{name} via {node}", name = version.name, node = self.0.nodes[version.via]);
            let clock = known.map_or("?".into(), |it| clock::written(&it));
            sheet.card_of(
                area,
                &[(&title, Ink::Strong), (&clock, ink)],
                self.0.ink(at, shown.part, shown.step.is_some()),
                true,
            );
            let chooses = shown.step.is_none() && shown.part == self.0.versions.len();
            let target =
                if chooses { Target::Option(version.name.clone()) } else { Target::Part(at) };
            Hotspot { area, target }
        };
        self.0.versions.iter().zip(areas).enumerate().map(card).collect()
    }

    fn commands(&self) -> Vec<String> {
        self.0.commands()
    }
}
