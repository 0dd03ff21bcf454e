//! The run that the page opens with: the default run, or the run that the address names.
//!
//! Opening a run may take a few seconds. The page then shows its progress: see www/entrance.

use yewdux::Store;

use crate::base::{Error, Result};
use crate::scenario;
use crate::sim::{ClusterConfig, SampleData, World};
use crate::ui::driver::{Driver, Handle};
use crate::ui::platform::parts::{Later, part};
use crate::ui::{live, platform};
use ringscope_page::address::run_options::{RunOptions, Scenario};
use ringscope_page::address::{Address, run_of_fragment, table_of_fragment};
use ringscope_page::item_loader::SAMPLE;
use ringscope_page::session::on_demand::Code;
use ringscope_page::session::script::commands;
use ringscope_page::session::{Action, PageSession, opening};
use ringscope_page::share::{Replay, Run, Shown};
use ringscope_page::text;

/// Longest time that the page works before the browser can paint, in milliseconds.
pub const SLICE_MS: f64 = 30.0;
/// Largest script from an address, in bytes.
const MAX_SCRIPT_BYTES: usize = 1 << 20;

part!(REQUESTED: fn() -> Later<InitialRun> = || Box::pin(InitialRun::requested()), in run);

/// The run that the page opens with.
pub struct InitialRun {
    pub driver: Handle,
    /// Messages about parts of the address that could not be applied.
    pub messages: Vec<String>,
}

/// The remark on the run that the page was opened with, until it has been shown.
#[derive(Clone, Default, PartialEq, Store)]
pub struct LinkRemark(pub Option<String>);

impl InitialRun {
    /// Opens the run that the address names, or else the cluster of Explore or the default one.
    pub async fn of_address(explores: bool) -> Self {
        let options = Address::of_query(&platform::query()).run_options;
        let is_usual = run_of_fragment(&platform::fragment()).is_none()
            && options.scenario.is_none()
            && platform::feed().is_none();
        let mut messages = Vec::new();
        if !is_usual {
            match REQUESTED.load().await {
                Ok(requested) => return requested().await,
                Err(error) => messages.push(cannot_open(&error)),
            }
        }
        let mut session = match explores && is_usual && options.is_any_cluster() {
            true => opening::flights(),
            false => default_stage(&options, &mut messages),
        };
        if is_usual && options.is_any_cluster() {
            session.mark_as_own();
        }
        Self::with_playback(session, messages)
    }

    /// Opens the run that the address asks for. If that fails, reports the error and opens the
    /// default run.
    async fn requested() -> Self {
        let options = Address::of_query(&platform::query()).run_options;
        let mut messages = Vec::new();
        match live::arrive().await {
            Some(Ok(session)) => {
                let driver = Handle::new(session);
                live::keep_up(&driver);
                return Self { driver, messages };
            }
            Some(Err(error)) => messages.push(text!(
                "The server's cluster could not be opened: {why}.",
                why = error.message
            )),
            None => {}
        }
        let mut remark = None;
        let opened = match (run_of_fragment(&platform::fragment()), &options.scenario) {
            (Some(run), _) => Some(open_run(&run, &mut messages, &mut remark).await),
            (None, Some(scenario)) => Some(open_scenario(scenario, &mut messages).await),
            (None, None) => None,
        };
        let session = match opened {
            Some(Ok(mut session)) => {
                session.set_playback(false);
                if let Some(Ok(table)) =
                    table_of_fragment(&platform::fragment()).map(|it| it.parse())
                {
                    session.perform(Action::ChooseTable(table));
                }
                session
            }
            Some(Err(error)) => {
                messages.push(cannot_open(&error));
                default_stage(&options, &mut messages)
            }
            None => default_stage(&options, &mut messages),
        };
        let run = Self::with_playback(session, messages);
        run.driver.store().set(LinkRemark(remark));
        run
    }

    /// Applies the playback options of the address.
    pub fn with_playback(mut session: PageSession, messages: Vec<String>) -> Self {
        let options = Address::of_query(&platform::query()).run_options;
        if let Some(plays) = options.autoplay {
            session.set_playback(plays);
        }
        if let Some(speed) = options.speed {
            session.pace.speed = speed;
        }
        Self { driver: Handle::new(session), messages }
    }
}

fn cannot_open(error: &Error) -> String {
    text!(
        "This link could not be opened, so the default page is shown: {why}.",
        why = error.message
    )
}

/// Creates the default run, with the cluster settings of the address.
fn default_stage(options: &RunOptions, messages: &mut Vec<String>) -> PageSession {
    let config = options.cluster(opening::cluster()).unwrap_or_else(|mistake| {
        messages.push(mistake);
        opening::cluster()
    });
    opening::session_of(config)
}

/// Fetches the code that the replay of a run needs, and returns its sample data.
pub(super) async fn load_for(run: &Run) -> Result<Option<String>> {
    let sample = match run.has_sample() {
        true => Some(platform::fetch_text(SAMPLE).await?),
        false => None,
    };
    Driver::fetch_code(&Code::missing(run.commands())).await;
    Ok(sample)
}

/// Replays a run in a session of its own, and shows the progress.
pub async fn replay(run: Run) -> Result<Shown> {
    let sample = load_for(&run).await?;
    let mut replay = Driver::with_protocol(|| Replay::new(run.clone(), sample.clone())).await?;
    while !replay.go_on(&mut platform::slice(SLICE_MS))? {
        platform::show_loading(text!("Loading the simulation…"), replay.progress());
        platform::breathe().await;
    }
    Ok(replay.end())
}

async fn open_run(
    text: &str,
    messages: &mut Vec<String>,
    remark: &mut Option<String>,
) -> Result<PageSession> {
    let shown = replay(Run::parse(text)?).await?;
    messages.extend(shown.difference);
    *remark = shown.remark;
    Ok(shown.stage)
}

/// Runs a script up to the first command that fails.
async fn open_scenario(scenario: &Scenario, messages: &mut Vec<String>) -> Result<PageSession> {
    let text = match scenario {
        Scenario::Text(text) => text.clone(),
        Scenario::At(address) => platform::fetch_text(address).await?,
    };
    if text.len() > MAX_SCRIPT_BYTES {
        return Err(Error::refused(text!("the script is longer than 1 MB")));
    }
    let mut lines = commands(&text);
    Driver::fetch_code(&Code::missing(lines.iter().map(|(_, line)| *line))).await;
    let first = lines.first().and_then(|(_, line)| scenario::parse(line).ok());
    let config = match first.and_then(|(line, _)| scenario::cluster_config(&line)) {
        Some(config) => {
            lines.remove(0);
            config
        }
        None => {
            let options = Address::of_query(&platform::query()).run_options;
            let empty = ClusterConfig { data: SampleData::None, ..opening::cluster() };
            options.cluster(empty).map_err(Error::invalid)?
        }
    };
    let mut session = PageSession::new(World::new(config)?);
    let mut time_left = platform::slice(SLICE_MS);
    for (at, (number, line)) in lines.iter().enumerate() {
        if let Err(error) = session.act_and_wait(line) {
            messages.push(text!(
                "Script line {number}: {why}. The commands before this line were run.",
                number,
                why = error.message
            ));
            break;
        }
        if !time_left() {
            let share = at as f64 / lines.len() as f64;
            platform::show_loading(text!("Loading the simulation…"), share);
            platform::breathe().await;
            time_left = platform::slice(SLICE_MS);
        }
    }
    Ok(session)
}
