//! The guarantees of `docs/model.md`: which settings rule an anomaly out.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::Anomaly;
use crate::adversary::{MoveKind, Rules};
use ringscope_engine::protocol::{QuorumMode, ReadRepair, Timestamps};
use ringscope_engine::sim::ClusterConfig;

/// Other settings of a cluster, with which a search should have the opposite result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Alternative {
    pub config: ClusterConfig,
    /// The settings that differ, by their names in a scenario.
    pub changes: Vec<(String, String)>,
}

impl Anomaly {
    /// Whether these settings guarantee that no run within the rules shows it.
    pub fn is_ruled_out(self, config: &ClusterConfig, rules: &Rules) -> bool {
        let ClusterConfig { n, r, w, modes, .. } = *config;
        let is_strict = modes.quorum == QuorumMode::Strict;
        let overlaps = is_strict && r + w > n;
        let wipes = rules.most(MoveKind::Wipe);
        let is_durable = wipes == 0 || is_strict && wipes < w;
        let follows_real_time = match modes.timestamps {
            Timestamps::Arrival => true,
            Timestamps::Quorum => overlaps,
            _ => rules.most(MoveKind::Clock) == 0,
        };
        match self {
            Self::StaleRead => is_durable && overlaps,
            Self::OlderRead => is_durable && overlaps && modes.repair == ReadRepair::Blocking,
            Self::LostWrite => is_durable && follows_real_time,
            Self::LostUpdate => false,
            Self::Divergence => modes.anti_entropy.0.is_some_and(|every| every < Self::REST),
        }
    }

    /// Returns settings that prevent it. None if these settings do already, or if none can.
    pub fn preventing(self, config: &ClusterConfig) -> Option<Alternative> {
        self.preventing_under(config, &Rules::default())
    }

    /// Begins with the safest settings, and takes back each that is not needed.
    pub(super) fn preventing_under(
        self,
        config: &ClusterConfig,
        rules: &Rules,
    ) -> Option<Alternative> {
        let nodes = u8::try_from(config.nodes).unwrap_or(u8::MAX);
        let copies = rules.most(MoveKind::Wipe).saturating_add(1).min(nodes);
        let n = config.n.max(copies);
        let w = config.w.max(copies).max(n / 2 + 1);
        let [n, r, w] = [n, config.r.max(n - w + 1), w].map(|it| it.to_string());
        let mut settings = vec![
            ("quorum", "strict"),
            ("n", &n),
            ("r", &r),
            ("w", &w),
            ("repair", "blocking"),
            ("timestamps", "quorum"),
            ("anti_entropy", "10s"),
        ];
        let preventing = |settings: &[(&str, &str)]| {
            Alternative::of(config, settings).filter(|it| self.is_ruled_out(&it.config, rules))
        };
        for at in (0..settings.len()).rev() {
            let setting = settings.remove(at);
            if preventing(&settings).is_none() {
                settings.insert(at, setting);
            }
        }
        preventing(&settings).filter(|_| !self.is_ruled_out(config, rules))
    }

    /// Returns settings that allow it. None if these settings do already.
    pub fn allowing(self, config: &ClusterConfig) -> Option<Alternative> {
        let n = if config.n == 1 { "3" } else { &config.n.to_string() };
        let changes: &[_] = match self {
            Self::StaleRead | Self::OlderRead => &[("n", n), ("r", "1"), ("w", "1")],
            Self::LostWrite => &[("timestamps", "wall")],
            Self::LostUpdate => return None,
            Self::Divergence => &[("n", n), ("anti_entropy", "off")],
        };
        Alternative::of(config, changes)
    }
}

impl Alternative {
    /// Returns the configuration with these settings. None if they are the same, or cannot work.
    fn of(config: &ClusterConfig, settings: &[(&str, &str)]) -> Option<Self> {
        let (mut new, mut changes) = (*config, Vec::new());
        for (name, value) in settings {
            let before = new;
            match *name {
                "n" => new.n = value.parse().ok()?,
                "r" => new.r = value.parse().ok()?,
                "w" => new.w = value.parse().ok()?,
                mode => drop(new.modes.set(mode, value).ok()?),
            }
            if new != before {
                changes.push(((*name).to_owned(), (*value).to_owned()));
            }
        }
        let is_possible = !changes.is_empty() && new.check().is_ok();
        is_possible.then_some(Self { config: new, changes })
    }
}

impl fmt::Display for Alternative {
    /// Writes the settings that differ as a scenario has them.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words: Vec<String> =
            self.changes.iter().map(|(name, value)| format!("{name}={value}")).collect();
        f.write_str(&words.join(" "))
    }
}
