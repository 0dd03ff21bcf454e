//! Runs the commands of a file. Their work is limited, because the page runs them after each move.

use ringscope_engine::base::{Error, Result, VirtualTime};
use ringscope_engine::sim::{ClusterConfig, ProtocolCode, World};
use ringscope_engine::travel::{Budget, Goal, History, Keep, Wait};
use ringscope_scenario::{Line, cluster_commands, cluster_config, parse};

const MOST_NODES: u16 = 12;

/// Reads the first command. `settings` replace its arguments.
pub fn config(first: &str, settings: &str) -> Result<ClusterConfig> {
    ProtocolCode::install();
    let name = |word: &str| word.split('=').next().map(str::to_owned);
    let stays = |word: &&str| settings.split_whitespace().all(|it| name(it) != name(word));
    let words: Vec<&str> = first.split_whitespace().filter(stays).chain([settings]).collect();
    let config = cluster_config(&parse(&words.join(" "))?.0);
    config.filter(|it| it.nodes <= MOST_NODES).ok_or_else(|| {
        Error::invalid(format!("the setup must begin with a cluster of up to {MOST_NODES} nodes"))
    })
}

/// A cluster that runs commands, for a number of simulation steps in all.
pub struct Setup {
    pub history: History,
    most_steps: u64,
}

impl Setup {
    pub fn new(config: ClusterConfig, most_steps: u64) -> Result<Self> {
        Ok(Self { history: History::new(World::new(config)?, Keep::ALL_EVENTS), most_steps })
    }

    /// Runs a command. Unless a workload is running, this waits until all its messages have arrived.
    pub fn run(&mut self, text: &str) -> Result<()> {
        let ((line, client), most) = (parse(text)?, self.most_steps);
        let history = &mut self.history;
        if let Line::Run { span, until, .. } = line {
            let now = history.world().now();
            let span = span.or(until.map(|it| VirtualTime(it.0).max(now).since(now)));
            let goal = span.map_or(Goal::Idle, |span| Goal::Time(now + span));
            let stopped =
                Wait::new(goal, history.world()).with_budget(Budget::of(most)).finish(history);
            stopped.map_or(Ok(()), |why| Err(Error::refused(why)))?;
        } else {
            for command in cluster_commands(history, &line, client)? {
                history.apply(command)?;
            }
            let is_busy = |world: &World| !world.is_idle() || world.flights().next().is_some();
            history.run_while(|it| !it.has_workload() && is_busy(it) && it.happenings() < most);
        }
        match history.world().happenings() < most {
            true => Ok(()),
            false => Err(Error::refused(format!("this takes more than {most} simulation steps"))),
        }
    }
}
