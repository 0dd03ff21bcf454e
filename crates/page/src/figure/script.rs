//! The text of a figure: a scenario whose comments are captions, and buttons below it.

use crate::session::opening;
use crate::text;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::sim::ClusterConfig;
use ringscope_scenario::{cluster_config, parse};

/// In bytes. The script runs again whenever a slider moves.
const LONGEST: usize = 20_000;

#[derive(Clone, Debug, PartialEq)]
pub struct Script {
    pub(super) cluster: ClusterConfig,
    /// The commands above the first caption, which are not shown.
    pub(super) setup: Vec<ScriptStep>,
    pub(super) shown: Vec<ScriptStep>,
    pub(super) buttons: Vec<(String, Vec<ScriptStep>)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ScriptStep {
    /// With an empty one, the figure shows the status of the page.
    Caption(String),
    Command(String),
}

impl Script {
    pub(super) fn parse(text: &str) -> Result<Self> {
        if text.len() > LONGEST {
            return Err(Error::refused(text!("the script of a figure can have up to 20 KB")));
        }
        let (mut cluster, mut shown, mut buttons) = (None, Vec::new(), Vec::<(_, Vec<_>)>::new());
        let (mut is_first, mut follows_comment) = (true, false);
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
                _ if std::mem::take(&mut is_first) && line.starts_with("cluster") => {
                    cluster = cluster_config(&parse(line).map_err(|error| error.about(line))?.0);
                }
                _ => entries.push(ScriptStep::Command(line.to_owned())),
            }
            follows_comment = line.starts_with('#');
        }
        let first = shown.iter().position(|it| matches!(it, ScriptStep::Caption(_))).unwrap_or(0);
        let setup = shown.drain(..first).collect();
        Ok(Self { cluster: cluster.unwrap_or_else(opening::cluster), setup, shown, buttons })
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
