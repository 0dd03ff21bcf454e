//! Figures: one picture in another page, which plays a short script. `docs/embed.md` describes them.
//!
//! ```text
//!   attributes, text ──▶ Figure: subject, controls, script ──▶ Player ──commands──▶ PageSession
//!                                           a slider or a button ──┘
//! ```
//!
//! A figure keeps no history. After a slider has moved, it runs its script again in a new cluster.
//!
//! Must not depend on: DOM elements, real time.

mod controls;
pub mod markup;
mod player;
#[cfg(test)]
mod tests;

pub use controls::{Control, Setting};
pub use player::Player;

use crate::address::{Address, value_of};
use crate::cluster::own_ring::OwnRing;
use crate::given_ring::RingNames;
use crate::ring::zones;
use crate::session::opening;
use crate::session::pace::Speed;
use crate::text;
use crate::views::Kind;
use ringscope_engine::base::{Error, NodeId, Result};
use ringscope_engine::ring::{Layout, Zone};
use ringscope_engine::sim::ClusterConfig;
use ringscope_scenario::lesson::Options;
use ringscope_scenario::{Line, cluster_config, parse};

#[derive(Clone, Debug, PartialEq)]
pub struct Figure {
    pub subject: Subject,
    pub controls: Vec<Control>,
    pub play: Play,
    pub speed: Speed,
    /// The table and the key of the item in focus.
    pub item: Option<(String, String)>,
    pub script: Script,
    /// The names of the nodes and zones, with the layout that they belong to.
    names: (Layout, RingNames),
    /// For each button of `changes`, the node that it adds. They follow the buttons of the script.
    newcomers: Vec<Option<NodeId>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Ring,
    /// The inside of the ring, enlarged.
    Nodes,
    /// The replicas of an item in a row, with the write quorum at one end and the read quorum at the other.
    Quorum,
    View(Kind),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Play {
    Once,
    Loop,
    /// Shows the end of the script.
    Off,
}

impl Figure {
    /// Reads the attributes of a figure from a query, in which `scenario` is its text.
    ///
    /// # Errors
    /// If a value is wrong.
    pub fn parse(query: &str) -> Result<Self> {
        let value = |name| value_of(query, name).unwrap_or_default();
        let address = Address::of_query(
            query.split('&').find(|it| it.starts_with("speed=")).unwrap_or_default(),
        );
        if let Some(mistake) = address.mistakes.first() {
            return Err(Error::invalid(mistake.clone()));
        }
        let exercise = OwnRing::of_attributes(&|name| value_of(query, name).unwrap_or_default());
        let subject = match &*value("view").to_ascii_lowercase() {
            "" if exercise.is_some() => Subject::View(Kind::Keys),
            "" | "ring" => Subject::Ring,
            "nodes" => Subject::Nodes,
            "quorum" => Subject::Quorum,
            name => Subject::View(Kind::named(name).ok_or_else(|| {
                unknown(
                    "view",
                    name,
                    &format!("ring, nodes, quorum, {}", Kind::ALL.map(Kind::name).join(", ")),
                )
            })?),
        };
        let play = match &*value("play").to_ascii_lowercase() {
            "" if subject == Subject::View(Kind::Keys) => Play::Off,
            "" | "once" => Play::Once,
            "loop" => Play::Loop,
            "off" => Play::Off,
            other => return Err(unknown("play", other, "once, loop, off")),
        };
        let (controls, item) = (value("controls").to_ascii_lowercase(), value("item"));
        let controls =
            controls.split([' ', ',', '\n']).filter(|it| !it.is_empty()).map(Control::parse);
        if !item.is_empty() && !item.contains('/') {
            return Err(Error::invalid(text!("write an item with its table, as in Airports/SEA")));
        }
        let mut controls = controls.collect::<Result<Vec<_>>>()?;
        let (changes, mut scenario) = (value("changes"), value("scenario"));
        let (layout, mut names) = exercise.as_ref().and_then(OwnRing::names).unwrap_or_default();
        if let Some(exercise) = exercise {
            scenario = format!("{}\n#\n\n{scenario}\n{SETTLE}", exercise.commands()?.join("\n"));
        }
        let mut newcomers = Vec::new();
        for command in changes.split([';', '\n']).map(str::trim).filter(|it| !it.is_empty()) {
            let count = names.count();
            let command = names.with_letters(command);
            newcomers.push((names.count() > count).then_some(NodeId(count as u16)));
            scenario += &format!("\nbutton: {}\n{command}\n{SETTLE}", label_of(&command, &names)?);
            controls.extend((!controls.contains(&Control::Reset)).then_some(Control::Reset));
        }
        Ok(Self {
            subject,
            controls,
            play,
            speed: address.run_options.speed.unwrap_or(Speed::Normal),
            item: item.split_once('/').map(|(table, key)| (table.to_owned(), key.to_owned())),
            script: Script::parse(&scenario)?,
            names: (layout, names),
            newcomers,
        })
    }

    /// The node that a button adds. It has its name only if the nodes before it have joined.
    fn newcomer(&self, button: usize) -> Option<NodeId> {
        let first = self.script.buttons.len().checked_sub(self.newcomers.len())?;
        *self.newcomers.get(button.checked_sub(first)?)?
    }
}

/// Lets a change of the ring end. The cluster can be idle before that, while a node waits to try again.
const SETTLE: &str = "run\nrun 20s";

/// Returns the label of the button for a command of the attribute `changes`.
fn label_of(command: &str, names: &RingNames) -> Result<String> {
    Ok(match parse(command).map_err(|error| error.about(command))?.0 {
        Line::Add { node: Some(node), at: Some(at), .. } => {
            text!("Add {node} at {at}", node = names.node(node), at)
        }
        Line::Add { at: Some(at), .. } => text!("Add a node at {at}", at),
        Line::Add { .. } => text!("Add node").into(),
        Line::Remove(node) => text!("Remove {node}", node = names.node(node)),
        Line::Shift { token, to } => text!("Move the token at {token} to {to}", token, to),
        Line::Crash(nodes) => text!("Crash {node}", node = names.nodes(&nodes).join(", ")),
        Line::Restart(nodes) => text!("Restart {node}", node = names.nodes(&nodes).join(", ")),
        Line::Zone { number, action } if matches!(&*action, "crash" | "restart") => {
            zones::switch(Zone::numbered(number)?, action == "restart", names).title
        }
        _ => names.with_names(command),
    })
}

fn unknown(name: &str, value: &str, names: &str) -> Error {
    Error::invalid(format!("{name}=\"{value}\": {}", text!("choose among {names}", names)))
}

/// In bytes. The script runs again whenever a slider moves.
const LONGEST: usize = 20_000;

#[derive(Clone, Debug, PartialEq)]
pub struct Script {
    cluster: ClusterConfig,
    clients: Vec<String>,
    /// The commands above the first caption, which are not shown.
    setup: Vec<ScriptStep>,
    shown: Vec<ScriptStep>,
    buttons: Vec<(String, Vec<ScriptStep>)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum ScriptStep {
    /// With an empty one, the figure shows the status of the page.
    Caption(String),
    Command(String),
}

impl Script {
    fn parse(text: &str) -> Result<Self> {
        if text.len() > LONGEST {
            return Err(Error::refused(text!("the script of a figure can have up to 20 KB")));
        }
        let (mut cluster, mut shown, mut buttons) = (None, Vec::new(), Vec::<(_, Vec<_>)>::new());
        let (mut is_first, mut follows_comment, mut options) = (true, false, Options::default());
        for line in text.lines().map(str::trim) {
            let entries = buttons.last_mut().map_or(&mut shown, |(_, entries)| entries);
            let label =
                line.split_once(':').filter(|(mark, _)| mark.eq_ignore_ascii_case("button"));
            match (line.strip_prefix('#').map(str::trim), entries.last_mut(), label) {
                (Some(more), Some(ScriptStep::Caption(words)), _) if follows_comment => {
                    words.extend([" ", more])
                }
                (Some(words), ..) => entries.push(ScriptStep::Caption(words.to_owned())),
                (.., Some((_, label))) => buttons.push((label.trim().to_owned(), Vec::new())),
                _ if line.is_empty() => {}
                _ if line.to_ascii_lowercase().starts_with("clients:") => {
                    options.read(line).map_err(|error| error.about(line))?;
                }
                _ if std::mem::take(&mut is_first) && line.starts_with("cluster") => {
                    cluster = cluster_config(&parse(line).map_err(|error| error.about(line))?.0);
                    cluster.iter().try_for_each(|it| it.layout.check_commas())?;
                }
                _ => entries.push(ScriptStep::Command(line.to_owned())),
            }
            follows_comment = line.starts_with('#');
        }
        let first = shown.iter().position(|it| matches!(it, ScriptStep::Caption(_))).unwrap_or(0);
        let setup = shown.drain(..first).collect();
        let (cluster, clients) = (cluster.unwrap_or_else(opening::cluster), options.clients);
        Ok(Self { cluster, clients, setup, shown, buttons })
    }

    pub fn labels(&self) -> impl Iterator<Item = &str> {
        self.buttons.iter().map(|(label, _)| label.as_str())
    }

    pub fn captions(&self) -> impl Iterator<Item = &str> {
        self.entries().filter_map(|it| {
            if let ScriptStep::Caption(words) = it { Some(words.as_str()) } else { None }
        })
    }

    pub fn commands(&self) -> impl Iterator<Item = &str> {
        self.entries().filter_map(|it| {
            if let ScriptStep::Command(line) = it { Some(line.as_str()) } else { None }
        })
    }

    fn entries(&self) -> impl Iterator<Item = &ScriptStep> {
        self.setup
            .iter()
            .chain(&self.shown)
            .chain(self.buttons.iter().flat_map(|(_, entries)| entries))
    }
}
