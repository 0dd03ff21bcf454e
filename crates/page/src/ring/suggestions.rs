//! Suggestions for new users: three steps, with the commands that run them.

use super::scene::{Focus, Scene};
use crate::session::lines;
use crate::text;
use ringscope_engine::base::NodeId;
use ringscope_scenario::Line;

/// A suggested step.
#[derive(Clone, Debug, PartialEq)]
pub struct Suggestion {
    /// The label of its button.
    pub title: String,
    /// The key for the step in present mode.
    pub key: &'static str,
    pub lines: Vec<Line>,
}

/// The replicas of an item, and the item's name in commands.
struct Target {
    up: Vec<NodeId>,
    down: Vec<NodeId>,
    table: String,
    key: String,
}

impl Target {
    fn of(focus: &Focus) -> Self {
        let replicas = focus.replicas.iter().filter(|replica| replica.place.is_some());
        let (up, down): (Vec<_>, Vec<_>) = replicas.partition(|replica| replica.up);
        let [up, down] = [up, down].map(|all| all.iter().map(|replica| replica.node).collect());
        let (table, key) = lines::names(&focus.key);
        Self { up, down, table, key }
    }

    fn get(&self, r: Option<u8>) -> Line {
        lines::get(&self.table, &self.key, r)
    }
}

/// Returns the suggestions for the item in focus.
pub fn suggestions(scene: &Scene) -> Vec<Suggestion> {
    let mut suggestions = vec![write()];
    // Index entries can only be read and written through their table.
    let of_table = |focus: &&Focus| focus.key.table().as_index().is_none();
    let Some(target) = scene.focus.as_ref().filter(of_table).map(Target::of) else {
        return suggestions;
    };
    match (target.down.first(), target.up.last()) {
        (Some(node), _) => suggestions.push(restart(*node, &target)),
        (None, Some(node)) => suggestions.push(crash(*node, &target)),
        (None, None) => {}
    }
    match &target.up[..] {
        [first, rest @ ..] if target.down.is_empty() && !rest.is_empty() => {
            suggestions.push(stale(*first, rest, &target));
        }
        _ => suggestions.push(read(&target)),
    }
    suggestions
}

/// Returns the actions for a lecture, which always include reading the item.
pub fn actions(scene: &Scene) -> Vec<Suggestion> {
    let mut actions = suggestions(scene);
    let target = scene.focus.as_ref().map(Target::of);
    if let Some(target) =
        target.filter(|_| actions.len() > 1 && actions.iter().all(|action| action.key != "r"))
    {
        actions.insert(1, read(&target));
    }
    actions
}

fn write() -> Suggestion {
    let item = "{\"name\":\"Seattle Tacoma Intl\",\"city\":\"Seattle\",\"state\":\"WA\"}";
    Suggestion {
        title: text!("Write an item").to_owned(),
        key: "w",
        lines: vec![lines::put("Airports", "SEA", item, None)],
    }
}

fn read(target: &Target) -> Suggestion {
    Suggestion { title: text!("Read the item").to_owned(), key: "r", lines: vec![target.get(None)] }
}

fn restart(node: NodeId, target: &Target) -> Suggestion {
    Suggestion {
        title: text!("Restart {node}", node),
        key: "c",
        lines: vec![lines::restart(&[node]), target.get(None)],
    }
}

fn crash(node: NodeId, target: &Target) -> Suggestion {
    Suggestion {
        title: text!("Crash replica {node}", node),
        key: "c",
        lines: vec![lines::crash(&[node]), target.get(None)],
    }
}

/// Writes to one replica only while the others are down, then reads from the others. They return
/// the old version.
fn stale(first: NodeId, rest: &[NodeId], target: &Target) -> Suggestion {
    let item = format!("{{\"only\":\"{first} has this\"}}");
    Suggestion {
        title: text!("Cause a stale read").to_owned(),
        key: "s",
        lines: vec![
            lines::crash(rest),
            lines::put(&target.table, &target.key, &item, Some(1)),
            lines::run(),
            lines::crash(&[first]),
            lines::restart(rest),
            target.get(Some(1)),
        ],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::Stage;
    use ringscope_engine::base::ClientId;
    use ringscope_engine::sim::{ClusterConfig, World};
    use ringscope_engine::travel::Metrics;

    fn opening(config: ClusterConfig) -> Stage {
        let mut stage = Stage::new(World::new(config).expect("it works"));
        for line in ["table Airports iata", "put Airports DEN '{}'", "run"] {
            stage.act(line).unwrap_or_else(|error| panic!("{line}: {error}"));
        }
        stage
    }

    #[test]
    fn every_suggestion_can_be_carried_out_and_the_stale_read_is_stale() {
        for seed in 0..20 {
            let config = ClusterConfig { vnodes: 8, seed, ..ClusterConfig::default() };
            let titles = suggestions(&opening(config).scene());
            assert_eq!(titles.len(), 3);
            for suggestion in titles {
                let mut stage = opening(config);
                for line in &suggestion.lines {
                    stage.run(line, ClientId(0)).unwrap_or_else(|error| panic!("{line}: {error}"));
                }
                stage.act("run").expect("time passes");
                let mut metrics = Metrics::default();
                stage.events().iter().for_each(|event| metrics.observe(event));
                let is_stale = suggestion.title.contains("stale");
                assert_eq!(metrics.stale, u64::from(is_stale), "{}", suggestion.title);
                assert!(!suggestions(&Scene::of(&stage)).is_empty());
            }
        }
    }

    #[test]
    fn a_node_that_is_down_is_offered_a_restart() {
        let mut stage = opening(ClusterConfig::default());
        let crash = suggestions(&Scene::of(&stage)).swap_remove(1);
        assert!(crash.title.starts_with("Crash "));
        crash.lines.iter().for_each(|line| drop(stage.run(line, ClientId(0))));
        let all = suggestions(&Scene::of(&stage));
        assert!(
            all[1].title.starts_with("Restart ") && all[2].title.starts_with("Read "),
            "{all:?}"
        );
    }
}
