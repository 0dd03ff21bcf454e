//! Parameters of the page's address for the run and its playback.
//!
//! ```text
//!   ?nodes=7&n=3&r=1&w=3&seed=42   settings of the initial cluster
//!   ?scenario=lecture-3.txt        a script to run: its URL, or the commands themselves
//!   ?autoplay=false&speed=4        playback at the start; also ?motion=reduce
//! ```
//!
//! Must not depend on: the browser's window, the network.

use super::{choose_among, switch};
use crate::session::pace::Speed;
use crate::text;
use ringscope_engine::sim::ClusterConfig;

/// Playback speeds, by their names in addresses.
const SPEEDS: [(&str, Speed); 9] = [
    ("0.25", Speed::Quarter),
    ("0.5", Speed::Half),
    ("1", Speed::Normal),
    ("2", Speed::Double),
    ("4", Speed::Four),
    ("16", Speed::Sixteen),
    ("100", Speed::Hundred),
    ("real", Speed::Real),
    ("max", Speed::Max),
];

/// The parameters for the run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RunOptions {
    nodes: Option<u16>,
    n: Option<u8>,
    r: Option<u8>,
    w: Option<u8>,
    seed: Option<u64>,
    pub scenario: Option<Scenario>,
    /// Whether playback starts at once.
    pub autoplay: Option<bool>,
    pub speed: Option<Speed>,
}

/// The script to run at the start.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Scenario {
    /// The commands themselves. Recognised by their spaces, since an address has none and any
    /// useful script has some.
    Text(String),
    /// The address of a text file.
    At(String),
}

impl RunOptions {
    /// Applies a parameter. The error says which values are valid. Unknown parameters are ignored.
    pub fn read(&mut self, name: &str, value: &str) -> Result<(), String> {
        match name {
            "nodes" => number(value, &mut self.nodes),
            "n" => number(value, &mut self.n),
            "r" => number(value, &mut self.r),
            "w" => number(value, &mut self.w),
            "seed" => number(value, &mut self.seed),
            "scenario" => {
                let value = value.trim();
                self.scenario = match value.contains(char::is_whitespace) {
                    _ if value.is_empty() => None,
                    true => Some(Scenario::Text(value.to_owned())),
                    false => Some(Scenario::At(value.to_owned())),
                };
                let advice = text!("give the URL of a script, or its commands");
                if value.is_empty() { Err(advice.to_owned()) } else { Ok(()) }
            }
            "autoplay" => switch(value).map(|plays| self.autoplay = Some(plays)),
            "speed" => {
                let speed = SPEEDS.iter().find(|(name, _)| *name == value);
                self.speed = Some(speed.ok_or_else(|| choose_among(&SPEEDS.map(|it| it.0)))?.1);
                Ok(())
            }
            // www/theme.js applies this parameter before the engine has loaded. It is only checked
            // here.
            "motion" if !matches!(value, "reduce" | "full") => {
                Err(text!("choose reduce or full").to_owned())
            }
            _ => Ok(()),
        }
    }

    /// Whether the address sets nothing about the cluster.
    pub fn is_any_cluster(&self) -> bool {
        let Self { nodes, n, r, w, seed, .. } = self;
        nodes.is_none() && n.or(*r).or(*w).is_none() && seed.is_none()
    }

    /// Returns the cluster that the address asks for. Other settings are as in `defaults`, except that
    /// N is at most the number of nodes, and R and W are a majority of N if N changes.
    ///
    /// # Errors
    /// If the settings are invalid, in words.
    pub fn cluster(&self, defaults: ClusterConfig) -> Result<ClusterConfig, String> {
        let nodes = self.nodes.unwrap_or_else(|| defaults.nodes.max(self.n.unwrap_or(0).into()));
        let max_n = u8::try_from(nodes).unwrap_or(u8::MAX);
        let n = self.n.unwrap_or(defaults.n.min(max_n));
        let quorum = if n == defaults.n { defaults.r } else { n / 2 + 1 };
        let (r, w) = (self.r.unwrap_or(quorum), self.w.unwrap_or(quorum));
        let seed = self.seed.unwrap_or(defaults.seed);
        let config = ClusterConfig { nodes, n, r, w, seed, ..defaults };
        config.check().map(|()| config).map_err(|error| {
            text!(
                "The cluster settings in the URL are invalid, so the default cluster is used: \
                 {why}.",
                why = error.message
            )
        })
    }
}

fn number<T: std::str::FromStr>(value: &str, setting: &mut Option<T>) -> Result<(), String> {
    *setting = value.parse().ok();
    match setting {
        Some(_) => Ok(()),
        None => Err(text!("give a whole number in the allowed range").to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn options(pairs: &[(&str, &str)]) -> RunOptions {
        let mut options = RunOptions::default();
        pairs.iter().for_each(|(name, value)| options.read(name, value).unwrap());
        options
    }

    fn cluster(pairs: &[(&str, &str)]) -> Result<(u16, u8, u8, u8), String> {
        let config = options(pairs).cluster(ClusterConfig::default())?;
        Ok((config.nodes, config.n, config.r, config.w))
    }

    #[test]
    fn settings_not_given_follow_from_the_others() {
        assert_eq!(cluster(&[("speed", "4"), ("theme", "dark")]), Ok((5, 3, 2, 2)));
        assert_eq!(cluster(&[("nodes", "7"), ("r", "1"), ("w", "3")]), Ok((7, 3, 1, 3)));
        assert_eq!(cluster(&[("nodes", "2")]), Ok((2, 2, 2, 2)));
        assert_eq!(cluster(&[("nodes", "1")]), Ok((1, 1, 1, 1)));
        assert_eq!(cluster(&[("n", "5")]), Ok((5, 5, 3, 3)));
        assert_eq!(cluster(&[("n", "7")]), Ok((7, 7, 4, 4)));
        let error = cluster(&[("r", "4")]).expect_err("there are three replicas");
        assert!(error.contains("lower R to 3"), "{error}");
        assert!(cluster(&[("nodes", "2"), ("n", "3")]).is_err());
    }

    #[test]
    fn invalid_values_are_refused_and_change_nothing() {
        for (name, value) in [
            ("nodes", "many"),
            ("n", "-1"),
            ("r", "300"),
            ("seed", "1.5"),
            ("scenario", " "),
            ("autoplay", "maybe"),
            ("speed", "3"),
            ("motion", "less"),
        ] {
            let mut options = RunOptions::default();
            assert!(options.read(name, value).is_err(), "{name}={value}");
            assert_eq!(options, RunOptions::default(), "{name}={value}");
        }
    }

    #[test]
    fn a_scenario_is_an_address_unless_it_has_spaces() {
        let scenario = |value| options(&[("scenario", value)]).scenario;
        assert_eq!(scenario("a/b.txt"), Some(Scenario::At("a/b.txt".to_owned())));
        assert_eq!(scenario("crash B"), Some(Scenario::Text("crash B".to_owned())));
        assert_eq!(scenario("heal\ndigest"), Some(Scenario::Text("heal\ndigest".to_owned())));
    }
}
