//! A figure of the run in the session, and the HTML that embeds it.

use crate::address::encoded;
use crate::cluster::own_ring::OwnRing;
use crate::session::PageSession;
use crate::share::line;
use crate::text;
use quick_xml::escape::{escape, minimal_escape};
use ringscope_engine::base::{Error, Result};
use ringscope_engine::sim::{Command, Origin, World};
use ringscope_engine::storage::ItemKey;
use ringscope_scenario::{log_by, log_head};

/// The height of a figure without one of its own, in CSS pixels: `www/figure/element.js`.
const HEIGHT: u32 = 480;
/// With more commands, the script would be too long anyway.
const MOST_COMMANDS: usize = 500;
/// More lines would make a loop too long to follow.
const MOST_PLAYED: usize = 12;

/// The attributes and the text of a figure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Markup {
    pub view: String,
    pub controls: Vec<&'static str>,
    pub play: String,
    pub item: String,
    pub scenario: String,
    /// The attributes of an exercise.
    pub exercise: Vec<(&'static str, String)>,
}

/// A figure that plays the last write and the commands after it, or else only the last command.
pub fn markup_of_screen(session: &PageSession) -> Result<Markup> {
    let world = session.world();
    if let Some((own, changes)) = OwnRing::of_run(session) {
        return Ok(markup_of_ring(&own, &changes));
    }
    if !matches!(world.origin(), Origin::Fresh) || world.run().len() > MOST_COMMANDS {
        return Err(Error::refused(text!(
            "A figure needs a short run in a new cluster. Reset the page, and repeat your steps."
        )));
    }
    let written = |it: &Command| line(it) + if it.request().is_some() { " wait=false" } else { "" };
    let log = log_by(&log_head(world), world.run(), written);
    let log = session.focused_item().map_or(log.clone(), |key| with_any_key(&log, key, world));
    let lines: Vec<&str> = log.lines().collect();
    let writes =
        |line: &&str| line.split(' ').take(2).any(|it| ["put", "update", "delete"].contains(&it));
    let played = lines.iter().rev().take(MOST_PLAYED).position(writes).unwrap_or(0) + 1;
    let (setup, last) = lines.split_at((lines.len() - played).max(1));
    let (setup, last) = (setup.join("\n"), last.join("\n"));
    let names = session.client_names.join(", ");
    let clients = if names.is_empty() { names } else { format!("\nclients: {names}") };
    let end = match world.is_idle() || world.has_workload() {
        true => format!("run until={}us", world.now().0),
        false => "run".to_owned(),
    };
    let is_stage = session.guide.as_ref().is_some_and(|it| it.is_stage);
    Ok(Markup {
        view: if is_stage { "nodes" } else { "ring" }.to_owned(),
        controls: vec!["play"],
        play: "loop".to_owned(),
        item: session.focused_item().map(ToString::to_string).unwrap_or_default(),
        scenario: format!("{setup}{clients}\n#\n{last}\n{end}"),
        exercise: Vec::new(),
    })
}

/// The figure of a lecturer's own ring. It has a button for each change.
pub fn markup_of_ring(own: &OwnRing, changes: &[String]) -> Markup {
    let exercise = own.attributes().into_iter().chain([("changes", changes.join("; "))]).collect();
    Markup { view: "keys".into(), play: "off".into(), exercise, ..Markup::default() }
}

/// Writes `{key}` in the commands about an item, so that they follow the field for a key.
fn with_any_key(log: &str, item: &ItemKey, world: &World) -> String {
    let (table, key) = (item.table(), item.in_table());
    let Some(schema) = world.table(table) else { return log.to_owned() };
    let (named, name) = (format!(" {table} {key} "), format!("\"{}\":", schema.partition_key.name));
    let attribute = format!("{name}\"{key}\"");
    let changed = |line: &str| {
        let forms = [format!("{attribute},"), format!(",{attribute}"), attribute.clone()];
        let without = forms.iter().fold(line.to_owned(), |line, it| line.replace(it, ""));
        match line.contains(&named) && line.matches(&name).count() <= 1 && !without.contains(&name)
        {
            true => without.replacen(&named, &format!(" {table} {{key}} "), 1),
            false => line.to_owned(),
        }
    };
    log.split_inclusive('\n').map(changed).collect()
}

impl Markup {
    fn attributes(&self) -> impl Iterator<Item = (&'static str, String)> {
        let Self { view, controls, play, item, .. } = self.clone();
        let all =
            [("view", view), ("controls", controls.join(" ")), ("play", play), ("item", item)];
        let is_implied =
            |it: &(&str, String)| matches!((it.0, &*it.1), ("view", "keys") | ("play", "off"));
        let is_exercise = !self.exercise.is_empty() && self.view == "keys";
        let all = all.into_iter().filter(move |it| !(is_exercise && is_implied(it)));
        self.exercise.clone().into_iter().chain(all).filter(|(_, value)| !value.is_empty())
    }

    pub fn query(&self) -> String {
        let attributes: String =
            self.attributes().map(|(name, value)| format!("{name}={}&", encoded(&value))).collect();
        format!("{attributes}scenario={}", encoded(&self.scenario))
    }

    /// `folder` is the address of the page's folder, with its slash.
    pub fn frame(&self, folder: &str) -> String {
        let address = escape(format!("{folder}figure.html#{}", self.query()));
        format!(
            r#"<iframe src="{address}" title="Ringscope" width="100%" height="{HEIGHT}" frameborder="0" loading="lazy"></iframe>"#
        )
    }

    /// Survives Markdown and minifiers: they keep the blank lines and spaces in a `pre`, and the value of
    /// a `data-` attribute, but not that of `controls`.
    pub fn element(&self, folder: &str) -> String {
        let attributes: String = self
            .attributes()
            .map(|(name, value)| (name.replace("controls", "data-controls"), value))
            .map(|(name, value)| format!(" {name}=\"{}\"", escape(&value)))
            .collect();
        let (folder, text) = (escape(folder), minimal_escape(&self.scenario));
        let script = format!("<script src=\"{folder}ring-figure.js\" defer></script>");
        match text.is_empty() {
            true => format!("{script}<ring-figure{attributes}></ring-figure>"),
            false => format!(
                "{script}\n<pre style=\"all: unset\"><ring-figure{attributes}>\n{text}\n</ring-figure></pre>"
            ),
        }
    }
}
