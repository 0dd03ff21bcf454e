//! The clusters of a server: one for all regions, or one for each.
//!
//! ```text
//!   --regions together                   --regions apart
//!   eu-central-1 ─┐                      eu-central-1 ──▶ cluster, begun by its first request
//!   us-east-1 ────┴─▶ cluster            us-east-1 ─────▶ cluster
//! ```
//!
//! Each cluster has an engine thread, and a state file of its own.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicBool;
use std::sync::mpsc::channel;
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::{self, JoinHandle};

use clap::ValueEnum;

use super::kinesis::Kinesis;
use super::mailbox::{Mailbox, SharedEngine};
use super::pace::Pace;
use super::s3::S3Jobs;
use super::{Engine, Serve, State};
use crate::api::{ApiError, REGION, is_region};
use crate::base::{Error, Result};
use crate::sim::World;

/// Limit on the clusters of a server. AWS has fewer regions.
const MAX_REGIONS: usize = 64;

/// Whether regions share their tables.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum Regions {
    /// Every region has the same tables.
    #[default]
    Together,
    /// Every region has tables of its own.
    Apart,
}

/// A cluster before its thread runs.
struct Opened {
    world: World,
    state: Option<State>,
    s3_jobs: Option<S3Jobs>,
    kinesis: Kinesis,
}

impl Opened {
    /// Opens the cluster in a state file, or begins a new one.
    fn new(serve: &Serve, file: Option<&Path>) -> Result<Self> {
        let (world, state) = serve.world(file)?;
        let s3_jobs = serve
            .exports
            .as_deref()
            .map(|folder| S3Jobs::new(folder, file, serve.lifecycle.span(), world.date()));
        let kinesis = Kinesis::new(serve.kinesis.as_deref(), file, world.date())?;
        Ok(Self { world, state, s3_jobs: s3_jobs.transpose()?, kinesis })
    }
}

/// A running cluster.
#[derive(Clone)]
pub struct Cluster {
    pub mailbox: Arc<Mailbox>,
    /// Whether pages follow it.
    pub has_followers: Arc<AtomicBool>,
}

/// The engine threads. Each ends when all senders of its cluster are dropped.
#[derive(Clone, Default)]
pub struct Threads(Arc<Mutex<Vec<JoinHandle<Result<()>>>>>);

impl Threads {
    /// Starts a cluster. `open` runs in its thread, because opening a large state file takes long.
    fn start(
        &self,
        serve: &Serve,
        recordings: Option<PathBuf>,
        open: impl FnOnce() -> Result<Opened> + Send + 'static,
    ) -> Result<Cluster> {
        let (asks, asked) = channel();
        let shared = SharedEngine::default();
        let mailbox = Arc::new(Mailbox::new(asks, Arc::clone(&shared)));
        let has_followers = Arc::default();
        let followers = Arc::clone(&has_followers);
        let (time, lifecycle) = (serve.time, serve.lifecycle);
        let run = move || {
            let Opened { world, state, s3_jobs, kinesis } = open()?;
            let pace = Pace::new(time, world.date());
            let engine = Engine::new(world, state, pace);
            let engine = engine.with_lifecycle(lifecycle).with_followers(followers);
            let engine = engine.with_s3_jobs(s3_jobs).with_kinesis(kinesis);
            Engine::run(shared.get_or_init(|| engine.with_recordings(recordings).into()), &asked)
        };
        let thread = thread::Builder::new().name("engine".to_owned()).spawn(run);
        let thread =
            thread.map_err(|error| Error::refused(format!("cannot start a thread: {error}")))?;
        self.0.lock().unwrap_or_else(PoisonError::into_inner).push(thread);
        Ok(Cluster { mailbox, has_followers })
    }

    /// Waits until every cluster has saved its state.
    ///
    /// # Errors
    /// The first error of a cluster.
    pub fn join(self) -> Result<()> {
        let threads = std::mem::take(&mut *self.0.lock().unwrap_or_else(PoisonError::into_inner));
        let crashed = |_| Err(Error::refused("the engine crashed: please report this"));
        let ended: Vec<Result<()>> =
            threads.into_iter().map(|thread| thread.join().unwrap_or_else(crashed)).collect();
        ended.into_iter().collect()
    }
}

/// The clusters of a server.
pub struct Clusters {
    /// The cluster of [`REGION`], and of all regions that have none of their own.
    home: Cluster,
    /// The clusters of other regions. None if all regions share one.
    others: Option<Mutex<BTreeMap<String, Cluster>>>,
    serve: Serve,
    threads: Threads,
}

impl Clusters {
    /// Starts the first cluster.
    ///
    /// # Errors
    /// If its state file cannot be opened.
    pub fn start(serve: &Serve, threads: &Threads) -> Result<Self> {
        // Opened here, so that a damaged state file stops the server before it answers anything.
        let opened = Opened::new(serve, serve.state.as_deref())?;
        let home = threads.start(serve, serve.record.clone(), || Ok(opened))?;
        let others = (serve.regions == Regions::Apart).then(Mutex::default);
        Ok(Self { home, others, serve: serve.clone(), threads: threads.clone() })
    }

    /// Refuses a global table if each region has a cluster of its own.
    ///
    /// # Errors
    /// If the request changes the regions of a table.
    pub fn admit(&self, operation: &str, body: &str) -> std::result::Result<(), ApiError> {
        let has_replicas = || {
            let body: serde_json::Value = serde_json::from_str(body).unwrap_or_default();
            !body["ReplicaUpdates"].is_null()
        };
        match self.others.is_some() && operation == "UpdateTable" && has_replicas() {
            true => Err(ApiError::validation(
                "A table cannot have replicas, because each region has a cluster of its own. Start \
                 the server without --regions apart.",
            )),
            false => Ok(()),
        }
    }

    /// Returns the cluster of a region, which its first request starts.
    ///
    /// # Errors
    /// If there are too many already, or no thread can be started.
    pub fn of(&self, region: Option<&str>) -> Result<Cluster> {
        let (Some(others), Some(region)) = (&self.others, region) else {
            return Ok(self.home.clone());
        };
        // The name becomes part of a file name.
        if region == REGION || !is_region(region) {
            return Ok(self.home.clone());
        }
        let mut others = others.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(cluster) = others.get(region) {
            return Ok(cluster.clone());
        }
        if others.len() + 1 == MAX_REGIONS {
            let message = format!("This server has clusters in {MAX_REGIONS} regions already.");
            return Err(Error::refused(message));
        }
        let file = self.serve.state.as_deref().map(|file| beside(file, region));
        let recordings = self.serve.record.as_deref().map(|folder| folder.join(region));
        let (serve, name) = (self.serve.clone(), region.to_owned());
        let open = move || {
            Opened::new(&serve, file.as_deref()).inspect_err(|error| {
                eprintln!("ringscope: the cluster in {name} cannot start: {error}");
            })
        };
        let cluster = self.threads.start(&self.serve, recordings, open)?;
        others.insert(region.to_owned(), cluster.clone());
        Ok(cluster)
    }
}

/// Returns the state file of another region: `tables.state` becomes `tables.eu-central-1.state`.
fn beside(file: &Path, region: &str) -> PathBuf {
    let extension = file.extension().unwrap_or("state".as_ref()).to_string_lossy();
    file.with_extension(format!("{region}.{extension}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_region_has_a_state_file_of_its_own() {
        let file = |name: &str| beside(Path::new(name), "eu-central-1");
        assert_eq!(file("data/tables.state"), Path::new("data/tables.eu-central-1.state"));
        assert_eq!(file("tables"), Path::new("tables.eu-central-1.state"));
    }
}
