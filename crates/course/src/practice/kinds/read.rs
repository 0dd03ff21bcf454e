//! `read`: what a read returns and repairs, if only some replicas respond.

use serde_json::{Value, json};

use super::stage::{self, Message, Replica, WITHOUT_REPAIR};
use crate::practice::dice::Dice;
use crate::practice::exercise::{Problem, Rules, Shown, table};
use crate::practice::line::{check_count, check_distinct, place_of, whole};
use crate::practice::{Diagnosis, Field, Hotspot, Line, Mistake, Part, Reply, Step, Target};
use ringscope_engine::base::{Error, NodeId, Result, joined};
use ringscope_page::drawing::picture::{Facts, Ink, Sheet};
use ringscope_page::text::counts;
use ringscope_page::{later, text};

pub(in crate::practice) static RULES: Rules = Rules {
    fields: &[
        Field::new("versions", later!("Replicas and their versions"), "A:4 B:9 C:4 D:9 E:9"),
        Field::new("responses", later!("Replicas that respond"), "A C D"),
    ],
    rule: later!(
        "A read returns the highest version among its responses. It repairs the replicas that have responded with a lower one."
    ),
    limit: later!("Up to 16 replicas, with versions up to 999."),
    draw,
    read,
};

/// The parts of the answer.
const RETURNS: usize = 0;
const IS_NEWEST: usize = 1;
const REPAIRS: usize = 2;

struct Read {
    names: Vec<String>,
    versions: Vec<u32>,
    /// The places of the replicas that respond, in ascending order.
    responses: Vec<usize>,
}

fn draw(line: &mut Line, dice: &mut Dice) -> Result<()> {
    let (count, different) =
        (dice.by_level([[3, 4], [5, 5], [6, 7]]), dice.by_level([[3, 3], [3, 3], [4, 4]]));
    let versions = dice.some(different, if dice.level == 1 { 9 } else { 19 });
    line.fill(
        "versions",
        joined(
            (0..count).map(|it| format!("{}:{}", NodeId(it as u16), dice.pick(&versions) + 1)),
            " ",
        ),
    );
    let replicas = line.entries("versions")?;
    let count = dice.by_level([[2, 2], [3, 3], [3, 4]]).min(replicas.len().saturating_sub(1));
    line.fill(
        "responses",
        joined(dice.some(count, replicas.len()).into_iter().map(|it| &replicas[it].name), " "),
    );
    Ok(())
}

fn read(line: &Line) -> Result<Box<dyn Problem>> {
    let (names, versions): (Vec<String>, Vec<String>) =
        line.entries("versions")?.into_iter().map(|it| (it.name, it.text)).unzip();
    check_count(names.len(), 2..=stage::MOST_REPLICAS, text!("replicas"))?;
    check_distinct(names.iter().map(String::as_str))?;
    let versions = versions
        .iter()
        .map(|it| whole(text!("Version"), it.trim_start_matches(['v', 'V']), 0..=999))
        .collect::<Result<_>>()?;
    check_distinct(line.list("responses").into_iter())?;
    let find = |name: &str| {
        place_of(&names, name).ok_or_else(|| {
            Error::invalid(text!(
                "There is no node {name}: choose among {names}",
                name,
                names = names.join(", ")
            ))
        })
    };
    let mut responses = line.list("responses").into_iter().map(find).collect::<Result<Vec<_>>>()?;
    check_count(responses.len(), 1..=names.len(), text!("responses"))?;
    responses.sort();
    Ok(Box::new(Read { names, versions, responses }))
}

impl Read {
    fn returned(&self) -> u32 {
        self.responses.iter().map(|it| self.versions[*it]).max().unwrap_or_default()
    }

    fn newest(&self) -> u32 {
        self.versions.iter().copied().max().unwrap_or_default()
    }

    fn is_newest(&self) -> bool {
        self.returned() == self.newest()
    }

    fn repairs(&self) -> Vec<usize> {
        self.responses.iter().copied().filter(|it| self.versions[*it] < self.returned()).collect()
    }

    /// Each version once, in ascending order.
    fn different(&self) -> Vec<u32> {
        let mut all = self.versions.clone();
        all.sort();
        all.dedup();
        all
    }

    fn votes_for(&self, version: u32) -> usize {
        self.responses.iter().filter(|it| self.versions[**it] == version).count()
    }

    fn named(&self, places: impl IntoIterator<Item = usize>) -> Vec<String> {
        places.into_iter().map(|it| self.names[it].clone()).collect()
    }

    fn holders(&self, is_wanted: impl Fn(u32) -> bool) -> Vec<usize> {
        (0..self.names.len()).filter(|it| is_wanted(self.versions[*it])).collect()
    }
}

impl Problem for Read {
    fn suits(&self, dice: &Dice) -> bool {
        let is_outvoted = self
            .different()
            .into_iter()
            .any(|it| self.votes_for(it) > self.votes_for(self.returned()));
        let has_silent_old = self.holders(|it| it < self.returned()).len() > self.repairs().len();
        self.is_newest() == dice.says_yes()
            && !self.repairs().is_empty()
            && (dice.level < 3 || is_outvoted && has_silent_old)
    }

    fn question(&self) -> String {
        text!(
            "Each replica has a version of an item, and a higher version is newer. A read with R = {r} gets the responses of {nodes}. Any others are lost. What does it return, and which replicas does it repair?",
            r = self.responses.len(),
            nodes = counts::list(&self.named(self.responses.iter().copied()))
        )
    }

    fn facts(&self) -> Facts {
        table(
            &[text!("Node"), text!("Version")],
            self.names
                .iter()
                .zip(&self.versions)
                .map(|(name, version)| vec![name.clone(), version.to_string()]),
        )
    }

    fn parts(&self) -> Vec<Part> {
        let different = self.different();
        let returned = different.iter().position(|it| *it == self.returned());
        vec![
            Part::list(
                text!("Version that it returns"),
                different.iter().map(|it| format!("v{it}")).collect(),
                Vec::from_iter(returned),
            ),
            Part::yes_or_no(text!("That is the newest version"), self.is_newest()),
            Part::set(text!("Replicas that it repairs"), self.names.clone(), self.repairs()),
        ]
    }

    fn answer(&self) -> Value {
        let mut repairs = self.named(self.repairs());
        repairs.sort();
        json!({ "returns": self.returned(), "is_newest": self.is_newest(), "repairs": repairs })
    }

    fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis> {
        let (returned, newest, given) = (self.returned(), self.newest(), reply.chosen());
        let extra = given.iter().copied().find(|it| !self.repairs().contains(it));
        Some(match part {
            RETURNS => match self.different()[given[0]] {
                version if self.votes_for(version) == 0 => {
                    Mistake::LostResponse.with(text!("No response has v{version}, so the read cannot return it.", version))
                }
                version if self.votes_for(version) > self.votes_for(returned) => {
                    Mistake::Majority.with(text!(
                        "Most responses have v{version}, but the newest one wins, and not the majority.",
                        version
                    ))
                }
                version => Mistake::NewestVersion.with(text!("v{version} is older than another response.", version)),
            },
            IS_NEWEST if self.is_newest() => {
                Mistake::NewestVersion.with(text!("No replica has a higher version than v{returned}.", returned))
            }
            IS_NEWEST => Mistake::NewestVersion.with(text!("v{newest} is newer, although no response has it.", newest)),
            _ => match extra.map(|it| (&self.names[it], self.responses.contains(&it))) {
                Some((node, false)) => Mistake::LostResponse.with(text!(
                    "The response of {node} is lost, so the coordinator does not know its version.",
                    node
                )),
                Some((node, true)) => Mistake::Repairs.with(text!(
                    "{node} has v{returned} already, and the read knows of no newer version.",
                    node,
                    returned
                )),
                None => {
                    let missing = self.repairs().into_iter().find(|it| !given.contains(it))?;
                    Mistake::Repairs.with(text!(
                        "{node} is missing. It has responded with an older version.",
                        node = self.names[missing]
                    ))
                }
            },
        })
    }

    fn solution(&self) -> Vec<Step> {
        let (parts, returned, newest) = (self.parts(), self.returned(), self.newest());
        let versions = counts::list(&Vec::from_iter(
            self.responses.iter().map(|it| format!("v{}", self.versions[*it])),
        ));
        let sentences = [
            text!(
                "The coordinator gets {versions}. It returns the highest one: v{returned}.",
                versions,
                returned
            ),
            match counts::list(&self.named(self.holders(|it| it == newest))) {
                _ if self.is_newest() => {
                    text!("No replica has a higher version than v{returned}.", returned)
                }
                nodes => text!(
                    "v{newest} is only on {nodes}, from where no response comes. So the read is stale.",
                    newest,
                    nodes
                ),
            },
            match counts::list(&self.named(self.repairs())) {
                nodes if nodes.is_empty() => {
                    text!("All responses are equal, so the coordinator repairs no replica.").into()
                }
                nodes => text!(
                    "The coordinator sends v{returned} to each replica that has responded with an older version: {nodes}.",
                    returned,
                    nodes
                ),
            },
        ];
        (0..)
            .zip(sentences)
            .flat_map(|(part, it)| Step::all(part, &parts[part].label, vec![it]))
            .collect()
    }

    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
        let (part, returned) = (shown.step.map(|it| it.part), self.returned());
        let replica = |at: usize| {
            let (version, responds, is_repaired) =
                (self.versions[at], self.responses.contains(&at), self.repairs().contains(&at));
            let ink = match part {
                None => Ink::Strong,
                Some(IS_NEWEST) if version == self.newest() => Ink::Good,
                Some(_) if !responds => Ink::Plain,
                Some(RETURNS | REPAIRS) if version == returned => Ink::Good,
                Some(_) => Ink::Warn,
            };
            let (message, state) = match part {
                Some(REPAIRS) if is_repaired => (Some(Message::Write), format!("→{returned}")),
                Some(REPAIRS) => (None, String::new()),
                _ => (
                    Some(if responds { Message::Response } else { Message::LostResponse }),
                    String::new(),
                ),
            };
            Replica {
                name: self.names[at].clone(),
                lines: [format!("v{version}"), state],
                ink,
                is_up: true,
                message,
            }
        };
        let (note, ink) = match part {
            None => (text!("reads with R = {r}", r = self.responses.len()), Ink::Plain),
            Some(_) => (
                text!("returns v{returned}", returned),
                if self.is_newest() { Ink::Good } else { Ink::Warn },
            ),
        };
        let areas =
            stage::draw(sheet, (&note, ink), &Vec::from_iter((0..self.names.len()).map(replica)));
        let option = |at: usize| {
            if shown.part == RETURNS {
                format!("v{}", self.versions[at])
            } else {
                self.names[at].clone()
            }
        };
        areas
            .into_iter()
            .enumerate()
            .map(|(at, area)| Hotspot { area, target: Target::Option(option(at)) })
            .collect()
    }

    fn commands(&self) -> Vec<String> {
        let (n, r) = (self.names.len(), self.responses.len());
        let letters = |places: &[usize]| joined(places.iter().map(|it| NodeId(*it as u16)), " ");
        let mut commands = vec![
            format!("cluster nodes={n} n={n} r={r} w=1 {WITHOUT_REPAIR}"),
            "table Items id".into(),
        ];
        for version in self.different() {
            let (reached, missed) =
                (self.holders(|it| it >= version), self.holders(|it| it < version));
            commands.extend((!missed.is_empty()).then(|| format!("split {}", letters(&missed))));
            let put =
                format!(r#"put Items x '{{"version":{version}}}' via={}"#, letters(&reached[..1]));
            commands.extend([put, "run".into()]);
            commands.extend((!missed.is_empty()).then(|| "heal".into()));
        }
        commands.extend((r < n).then(|| format!("split {}", letters(&self.responses))));
        commands.push(format!("get Items x via={}", letters(&self.responses[..1])));
        commands
    }
}
