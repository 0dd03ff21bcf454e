//! A server inside another command, which watches its requests and gives some of them faults.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};

use tokio::sync::oneshot;

use super::engine::{Engine, Response};
use super::{Clusters, Serve, Threads, http, listen};
use ringscope_dynamodb::{Call, WorldAccess};
use ringscope_engine::base::{ClientId, Error, Region, Result};
use ringscope_engine::protocol::ClientRequest;
use ringscope_engine::sim::{Command, Operation, Rule, World};

/// A valid request that reads or writes items.
pub struct Arrival<'a> {
    pub cluster: &'a str,
    pub operation: Operation,
    pub body: &'a str,
    pub label: Option<&'a str>,
    /// The requests about single items and pages that it consists of; never empty.
    pub parts: Vec<Arc<ClientRequest>>,
}

pub trait Watcher: Send {
    /// Returns a number for a request, and the rule that is to act on it.
    fn enter(&mut self, arrival: Arrival<'_>, world: &World) -> (usize, Option<Rule>);
    fn respond(&mut self, number: usize, response: &Response, world: &World);
    /// Notes that a cluster was reset or restored.
    fn begin_anew(&mut self, cluster: &str);
    /// Takes the recording of the run in which the latest fault has acted.
    fn keep_recording(&mut self, bytes: Vec<u8>);
}

pub type SharedWatcher = Arc<Mutex<dyn Watcher>>;

/// An engine's connection to a watcher.
pub struct Watch {
    watcher: SharedWatcher,
    cluster: String,
    /// Whether it has added a rule since the last reset or restore.
    has_acted: bool,
}

impl Watch {
    pub fn new(watcher: SharedWatcher, cluster: String) -> Self {
        Self { watcher, cluster, has_acted: false }
    }

    pub fn watcher(&self) -> MutexGuard<'_, dyn Watcher + 'static> {
        self.watcher.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub fn begin_anew(&mut self) {
        self.has_acted = false;
        self.watcher().begin_anew(&self.cluster);
    }
}

impl Engine {
    /// Shows a request to the watcher, if there is one. Returns its number there.
    pub(super) fn show_request(
        &mut self,
        name: &str,
        body: &str,
        region: Region,
        label: Option<&str>,
    ) -> Option<usize> {
        let (watch, world) = (self.watch.as_mut()?, self.world.as_ref()?);
        let (operation, client) = (name.parse().ok()?, ClientId::of_region(region));
        let commands = Call::parse_for(client, name, body, world).ok()?.commands(client);
        let parts: Vec<_> = commands.iter().filter_map(Command::request).cloned().collect();
        parts.first()?;
        let arrival = Arrival { cluster: &watch.cluster, operation, body, label, parts };
        let (number, rule) = watch.watcher().enter(arrival, world);
        if let Some(rule) = rule {
            watch.has_acted = true;
            self.followers.title(self.count(), self.world().now(), &rule.to_string());
            self.apply(Command::Fail(rule)).ok()?;
        }
        Some(number)
    }

    /// Gives the watcher the recording of its faults. The cluster may be replaced after this.
    pub(super) fn show_recording(&mut self) {
        let count = self.count();
        if let (Some(watch @ Watch { has_acted: true, .. }), Some(world)) =
            (&self.watch, &self.world)
            && let Ok(bytes) = self.followers.recording(world, count)
        {
            watch.watcher().keep_recording(bytes);
        }
    }
}

/// A server that runs in threads of this process, and prints nothing.
pub struct Watched {
    pub address: SocketAddr,
    stop: oneshot::Sender<()>,
    thread: JoinHandle<Result<()>>,
}

impl Serve {
    /// Adapts the options of a server that would have started in a folder to one that starts for each
    /// run of a test suite: it keeps no state, and prints nothing.
    pub fn for_repeated_runs(self, folder: &Path) -> Self {
        let [record, exports, kinesis] =
            [self.record, self.exports, self.kinesis].map(|path| Some(folder.join(path?)));
        let tables = self.tables.relative_to(folder);
        Self { state: None, log: false, tables, record, exports, kinesis, ..self }
    }
}

impl Watched {
    /// Starts an empty cluster. `scratch`: the folder for `record`, unless the options name one.
    ///
    /// # Errors
    /// If the port is taken, or the options are invalid.
    pub fn start(
        options: &Serve,
        port: u16,
        scratch: PathBuf,
        watcher: SharedWatcher,
    ) -> Result<Self> {
        if options.state.is_some() {
            return Err(Error::invalid("each run begins with an empty cluster: leave --state out"));
        }
        let record = options.record.clone().or(Some(scratch));
        let options = Serve { record, watcher: Some(watcher), ..options.clone() };
        let (listening, threads) = (listen::listen(options.host, port)?, Threads::default());
        let (address, clusters) = (listening.address, Clusters::start(&options, &threads)?);
        let (stop, stopped) = oneshot::channel();
        let thread = thread::spawn(move || {
            let settings = options.settings(http::Page::Off);
            http::serve(listening, settings, clusters, stopped).and(threads.join())
        });
        Ok(Self { address, stop, thread })
    }

    /// # Errors
    /// If the server has failed.
    pub fn end(self) -> Result<()> {
        drop(self.stop);
        self.thread
            .join()
            .unwrap_or_else(|_| Err(Error::refused("the server crashed: please report this")))
    }
}
