//! Runs lines of the scenario language between requests.
//!
//! A line needs a trace of what happens while it runs. The trace begins and ends with the line, so
//! a server has no past to go back to. A line that may wait for long does so in parts, each with a
//! trace of its own.

mod script;

pub use script::Script;

use super::engine::Engine;
use super::insights::Insights;
use super::pace::{self, Turn};
use super::watch::Watch;
use ringscope_dynamodb::WorldAccess;
use ringscope_engine::base::{ClientId, Duration, Error, Result, joined};
use ringscope_engine::data::TableSchema;
use ringscope_engine::protocol::ReplicationMode;
use ringscope_engine::sim::{ClusterConfig, Command, Limits, TraceMode, World};
use ringscope_engine::travel::{Budget, Goal, Wait, Waited};
use ringscope_scenario::LineKind;
use ringscope_scenario::{Line, Session, cluster_config, parse};

/// Replaces the cluster by a new one with the same configuration. Only `ringscope serve` has this
/// command.
const RESET: &str = "reset";
/// Writes the run since the last reset or restore into a file: `record NAME`.
const RECORD: &str = "record ";
/// Shows contributor insights: `insights`, `insights TABLE` or `insights TABLE/INDEX`.
const INSIGHTS: &str = "insights";
const LONG: Duration = Duration::from_ms(3_600_000);

/// The output of a line or of a part of it, and the rest of the line.
struct Progress {
    output: String,
    unfinished: Option<Unfinished>,
}

impl Progress {
    fn done(output: String) -> Self {
        Self { output, unfinished: None }
    }
}

/// Lists the tables with their keys and indexes.
fn tables(world: &World) -> String {
    let line = |it: &TableSchema| {
        let indexes: String =
            it.indexes.iter().map(|index| format!(", index {}", index.name)).collect();
        format!("{}: key {}{indexes}\n", it.name, joined(it.key_attributes(), " and "))
    };
    world
        .tables()
        .map(line)
        .reduce(|all, line| all + &line)
        .unwrap_or("there are no tables\n".to_owned())
}

/// The wait of a line.
struct Unfinished {
    wait: Wait,
    /// The engine's count of steps at the end of the last part.
    count: u64,
}

impl Engine {
    /// Runs a line, or the next part of it.
    fn go_on_with(&mut self, text: &str, unfinished: Option<Unfinished>) -> Result<Progress> {
        // The line may drop a table, or replace the cluster. But a delivery lets all requests end,
        // and a fault has to meet the writes that are in progress.
        if self.kinesis.is_active() && !self.is_writing() {
            self.deliver_all();
        }
        self.show_recording();
        let progress = match text {
            // A test heals without knowing whether its rules are used up.
            "heal" if self.world().check(&Command::Heal).is_err() => {
                Ok(Progress::done("there is nothing to heal\n".to_owned()))
            }
            RESET => self.begin_anew(self.fresh).map(|()| {
                Progress::done(match self.world().tables().next() {
                    Some(_) => "only the tables of --tables are left\n".to_owned(),
                    None => "no tables are left\n".to_owned(),
                })
            }),
            "tables" => Ok(Progress::done(tables(self.world()))),
            text if text.starts_with(RECORD) => {
                self.record(&text[RECORD.len()..]).map(Progress::done)
            }
            text if text.split(' ').next() == Some(INSIGHTS) => {
                self.insights.report(text[INSIGHTS.len()..].trim()).map(Progress::done)
            }
            text => {
                parse(text).and_then(|(line, client)| self.execute(text, &line, client, unfinished))
            }
        };
        // A line may change any table.
        self.has_altered = true;
        self.watch_tables();
        progress
    }

    fn record(&mut self, name: &str) -> Result<String> {
        let count = self.count();
        let Some(world) = &self.world else { return Ok(String::new()) };
        let path = self.followers.record(name, world, count)?;
        Ok(format!("recorded in {}\n", path.display()))
    }

    fn execute(
        &mut self,
        text: &str,
        line: &Line,
        client: ClientId,
        unfinished: Option<Unfinished>,
    ) -> Result<Progress> {
        if let Line::Why(_) = line {
            return Err(Error::refused(
                "a cluster that serves keeps no record of its run: open its page and click Why? \
                 there, or start it with --record and open the recording",
            ));
        }
        if needs_a_past(line) {
            return Err(Error::refused(
                "a cluster that serves keeps no record of its run: snapshot NAME and restore NAME go \
                 back to how it was",
            ));
        }
        if let Some(config) = served_config(line, self.world().config().modes.replication) {
            config.layout.check_commas()?;
            self.begin_anew(config)?;
            return Ok(Progress::done(format!("a new cluster of {} nodes\n", config.nodes)));
        }
        let lets_pass = line.kind() == LineKind::Time;
        if lets_pass {
            self.settle_briefly();
        }
        // Only while such a line runs does the date advance with virtual time.
        self.set_date(!lets_pass);
        self.note_results();
        if let Line::Snapshot(name) = line {
            self.pace.note_snapshot(name);
        }
        let wait = unfinished.map(|Unfinished { mut wait, count }| {
            if count != self.count() {
                wait.share();
            }
            wait
        });
        let mut world = self.world.take().expect("the world is only away while a line runs");
        self.happened += world.happenings();
        world.trace_from_here(TraceMode::Full);
        let (result, mut world) =
            self.in_session(world, |session| run_part(session, line, client, wait));
        let (happened, now, run) = (world.happenings(), world.now(), world.run().clone());
        world.trace_from_here(TraceMode::Answers);
        if restored_snapshot(line).is_some() && result.is_ok() {
            self.change_over(world, restored_snapshot(line))?;
            return result.map(|(output, _)| Progress::done(output));
        }
        if let Some(first) = run.first() {
            self.followers.title(self.happened + first.happenings, first.at, text);
        }
        for step in &run {
            let count = self.happened + step.happenings;
            if let Some(state) = &mut self.state {
                state.note(count, step.at, Some(&step.command));
            }
            self.followers.command(count, step.at, &step.command);
        }
        if let Some(state) = &mut self.state {
            state.note(self.happened + happened, now, None);
        }
        self.happened += happened;
        let ahead = if lets_pass { self.pace.skip_to(world.date()) } else { Duration::default() };
        self.world = Some(world);
        self.answer();
        self.keep()?;
        let (mut output, wait) = result?;
        if ahead >= LONG && wait.is_none() {
            output += &format!("The date is {} ahead\n", in_words(ahead));
        }
        Ok(Progress {
            output,
            unfinished: wait.map(|wait| Unfinished { wait, count: self.count() }),
        })
    }

    fn in_session<T>(&mut self, world: World, run: impl FnOnce(&mut Session) -> T) -> (T, World) {
        let from = world.trace().end();
        self.session.begin(world);
        let output = run(&mut self.session);
        let events: Vec<_> = self.session.events().since(from).cloned().collect();
        events.iter().for_each(|event| self.note(event));
        (output, self.session.end().expect("a session has the world that it was given"))
    }

    fn begin_anew(&mut self, config: ClusterConfig) -> Result<()> {
        let world = self.tables.add_to(pace::begin(config)?)?;
        self.fresh = config;
        self.change_over(world, None)
    }

    /// Replaces the world by a new one, or by that of a snapshot. Requests that wait for the old one fail.
    fn change_over(&mut self, world: World, snapshot: Option<&str>) -> Result<()> {
        if let Some(before) = self.world.take() {
            self.happened += before.happenings();
        }
        self.watch.iter_mut().for_each(Watch::begin_anew);
        self.pace.return_to(snapshot);
        self.followers.disconnect_all();
        self.world = Some(world);
        let count = self.count();
        if let Some(world) = &mut self.world {
            self.followers.keep_tape_short(world, count);
        }
        if let Some((state, world)) = self.state.as_mut().zip(self.world.as_mut()) {
            state.replace(world, count)?;
        }
        self.forget_waiting();
        for script in std::mem::take(&mut self.scripts) {
            script.fail(Error::refused("another command has replaced the cluster"));
        }
        self.forget_s3_jobs();
        self.kinesis.forget();
        self.insights = Insights::default();
        Ok(())
    }
}

/// Returns the configuration of a `cluster` line, with the server's defaults and its present protocol.
fn served_config(line: &Line, present: ReplicationMode) -> Option<ClusterConfig> {
    let Line::Cluster { routing, timestamps, timeout, replication, .. } = line else { return None };
    let mut config = cluster_config(line)?.for_endpoint();
    config.modes.replication = replication.unwrap_or(present);
    config.routing = routing.unwrap_or(config.routing);
    config.timeout = timeout.unwrap_or(config.timeout);
    config.modes.timestamps = timestamps.unwrap_or(config.modes.timestamps);
    Some(config)
}

/// Runs a line, or continues its wait, for at most one turn. Returns the output, and the wait if it
/// is not over.
fn run_part(
    session: &mut Session,
    line: &Line,
    client: ClientId,
    wait: Option<Wait>,
) -> Result<(String, Option<Wait>)> {
    if !may_take_long(line) {
        return Ok((session.execute(line, client)?, None));
    }
    let wait = match wait {
        Some(wait) => Some(wait),
        None => begin_wait(session, line, client)?,
    };
    let Some((mut wait, history)) = wait.zip(session.history_mut()) else {
        return Ok((session.show_new_events(), None));
    };
    let turn = Turn::of_wait();
    let waited = wait.go_on(history, &mut || !turn.is_over());
    if waited == Waited::Done && *wait.goal() == Goal::Filled {
        history.world().fill_result()?;
    }
    let output = match long_span(line) {
        Some(span) if waited == Waited::Done => format!("{} later\n", in_words(span)),
        Some(_) => String::new(),
        None => session.show_new_events(),
    };
    Ok(match waited {
        Waited::Done => (output, None),
        Waited::Paused => (output, Some(wait)),
        Waited::Stopped(report) => (output + &report, None),
    })
}

fn begin_wait(session: &mut Session, line: &Line, client: ClientId) -> Result<Option<Wait>> {
    let wait = match long_span(line).zip(session.world()) {
        // It shows no events, and so may do more work than the session allows.
        Some((span, world)) if world.now() + span <= Limits::END => {
            let wait = Wait::new(Goal::Time(world.now() + span), world);
            Some(wait.with_budget(Budget::of(Limits::WORK_WITHOUT_EVENTS)))
        }
        _ => session.begin_wait(line, client)?,
    };
    Ok(wait.map(Wait::in_a_hurry))
}

/// Whether a line may wait for more than a request's timeout.
fn may_take_long(line: &Line) -> bool {
    match line {
        Line::Run { .. } | Line::Step(_) | Line::Backup { .. } | Line::Fill { .. } => true,
        Line::Restore { .. } => restored_snapshot(line).is_none(),
        _ => false,
    }
}

/// Writes a span in days or hours, if it is long enough.
fn in_words(span: Duration) -> String {
    let hours = (span.0 + LONG.0 / 2) / LONG.0;
    match hours {
        0 => span.to_string(),
        1 => "1 hour".to_owned(),
        2..48 => format!("{hours} hours"),
        _ => format!("{} days", (hours + 12) / 24),
    }
}

/// Returns the span of a `run` line that is too long for its messages to matter.
fn long_span(line: &Line) -> Option<Duration> {
    match line {
        Line::Run { span: Some(span), until: None, after: None } => {
            Some(*span).filter(|span| *span >= LONG)
        }
        _ => None,
    }
}

fn restored_snapshot(line: &Line) -> Option<&str> {
    match line {
        Line::Restore { name, table: None, at: None, .. } => Some(name),
        _ => None,
    }
}

/// Whether a line needs the run's past, which a server does not keep.
fn needs_a_past(line: &Line) -> bool {
    line.kind() == LineKind::Travel || matches!(line, Line::Snapshots { every: Some(_), .. })
}

#[cfg(test)]
mod tests {
    use super::*;
    use pace::Time;
    use ringscope_dynamodb::WorldAccess;
    use ringscope_engine::base::{Date, UNIX_EPOCH_S};
    use tokio::sync::oneshot::{Receiver, channel};

    impl Engine {
        /// Gives lines their first turn.
        fn tell(&mut self, text: &str) -> Receiver<Result<String>> {
            let (reply, replied) = channel();
            self.take_turn(Script::new(text, reply));
            replied
        }

        /// Runs lines to their end. They must succeed.
        pub(in crate::serve) fn lines(&mut self, text: &str) -> String {
            let mut replied = self.tell(text);
            loop {
                match replied.try_recv() {
                    Ok(result) => return result.expect(text),
                    Err(_) => self.go_on_with_scripts(),
                }
            }
        }
    }

    fn engine() -> Engine {
        Engine::new(pace::begin(ClusterConfig::default()).expect("a cluster"), None, Time::Fast)
    }

    /// Returns an engine whose cluster has begun at the computer's date, and that date.
    fn begun_today(config: ClusterConfig) -> (Engine, Date) {
        let date = pace::date();
        let world = World::begun_at(
            ringscope_engine::base::VirtualTime(date.0),
            config,
            TraceMode::Answers,
        )
        .expect("a cluster");
        (Engine::new(world, None, Time::Fast), date)
    }

    #[test]
    fn a_month_with_expiring_items_and_an_index_takes_few_steps() {
        let mut engine = engine();
        let today = UNIX_EPOCH_S + pace::date().0 / 1_000_000;
        let tables = "table Sessions id\nexpire Sessions gone\nindex Sessions by-user user";
        engine.lines(tables);
        for number in 0..200 {
            // Half of them expire within the month, each at another time.
            let gone = today + 10_000 + number * 25_920;
            let put = format!("put Sessions s{number} '{{\"gone\":{gone},\"user\":\"u\"}}'");
            engine.lines(&put);
        }
        let before = engine.count();
        let output = engine.lines("run 30d");
        assert_eq!(output, "30 days later\nThe date is 30 days ahead\n");
        assert!(engine.count() - before < 100_000, "{} steps", engine.count() - before);
        let index = &engine.world().index_statuses()[0];
        assert_eq!((index.entries, index.behind), (100, 0));
    }

    #[test]
    fn tombstones_that_slow_down_scans_are_collected_while_the_date_stands() {
        let mut engine = engine();
        engine.lines("trace off\ntable Jobs id");
        (0..500).for_each(|number| drop(engine.lines(&format!("delete Jobs j{number}"))));
        engine.lines(&"scan Jobs\n".repeat(60));
        assert_eq!(engine.world().stored().count(), 1_500);
        engine.go_on();
        assert_eq!(engine.world().stored().count(), 0);
        assert!(engine.world().date() <= pace::date());
    }

    #[test]
    fn a_default_timeout_follows_the_network() {
        let mut engine = engine();
        let timeouts = [
            "cluster",
            "set network=wan",
            "set network=lan",
            "cluster timeout=3s",
            "set network=wan",
        ]
        .map(|line| {
            engine.lines(line);
            engine.world().config().timeout.0 / 1_000_000
        });
        assert_eq!(timeouts, [1, 20, 1, 3, 3]);
    }

    #[test]
    fn other_lines_run_while_a_long_one_waits() {
        let mut engine = engine();
        engine.lines("workload rate=1000");
        let mut long = engine.tell("run 30d");
        assert!(long.try_recv().is_err(), "it has 2.6 billion requests ahead");
        engine.lines("workload stop");
        while !engine.scripts.is_empty() {
            engine.go_on_with_scripts();
        }
        let output = long.try_recv().expect("it has ended").expect("it makes sense");
        assert!(output.starts_with("30 days later"), "{output}");
    }

    #[test]
    fn writes_of_other_clients_do_not_prevent_skipping() {
        let mut engine = engine();
        let mut wait =
            Wait::new(Goal::Time(engine.world().now() + Duration(720 * LONG.0)), engine.world());
        for number in 0..100 {
            let world = engine.world.as_mut().expect("no line runs");
            if wait.go_on(world, &mut || false) == Waited::Done {
                return;
            }
            engine.lines(&format!("put Visits v{number}"));
            wait.share();
        }
        panic!("the month has not passed");
    }

    #[test]
    fn a_reset_ends_a_line_that_waits() {
        let mut engine = engine();
        let mut long = engine.tell("workload rate=1000\nrun 30d");
        engine.lines("reset");
        let error = long.try_recv().expect("it has ended").expect_err("its cluster is gone");
        assert!(error.message.contains("has replaced the cluster"), "{error}");
    }

    #[test]
    fn a_run_that_cannot_end_says_what_waits() {
        let mut engine = engine();
        let put = r#"{"TransactItems":[{"Put":{"TableName":"Tab","Item":{"id":{"S":"k"}}}}]}"#;
        let lines = format!("table Tab id\ncall TransactWriteItems '{put}'\ncrash A B C D\nrun");
        let output = engine.lines(&lines);
        assert!(output.ends_with("still waiting: 1 transaction\nfaults: A, B, C, D are down\n"));
    }

    #[test]
    fn a_month_passes_at_once_and_items_expire_in_it() {
        let (mut engine, date) = begun_today(ClusterConfig::default());
        let gone = UNIX_EPOCH_S + date.0 / 1_000_000 + 86_400;
        let begin = format!(
            "table Sessions id\nexpire Sessions gone\nput Sessions a '{{\"gone\":{gone}}}'"
        );
        engine.lines(&begin);
        assert!(engine.lines("get Sessions a").contains("gone"));
        let output = engine.lines("run 30d");
        assert!(!engine.lines("get Sessions a").contains("gone"), "{output}");
        assert_eq!(output, "30 days later\nThe date is 30 days ahead\n");
    }

    #[test]
    fn a_reset_leaves_an_empty_cluster_of_the_same_shape_today() {
        let (mut engine, date) = begun_today(ClusterConfig { nodes: 4, ..Default::default() });
        engine.lines("table Visits id\nrun 30d\ncrash B\nreset");
        let world = engine.world();
        assert_eq!((world.tables().count(), world.config().nodes), (0, 4));
        assert!((date..=pace::date()).contains(&world.date()));
    }

    #[test]
    fn the_date_stays_the_computers_when_many_requests_time_out() {
        let (mut engine, begun) = begun_today(ClusterConfig::default());
        engine.lines("table Visits id\nsplit A\nsplit B\nsplit C\nsplit D");
        for visit in 0..100 {
            engine.set_date(true);
            engine.lines(&format!("put Visits {visit} '{{}}'"));
        }
        assert!(engine.world().now().0 - begun.0 > Duration::from_ms(50_000).0, "nobody waited");
        let date = engine.world().date();
        assert!((begun..=pace::date()).contains(&date), "{date} is not between then and now");
    }
}
