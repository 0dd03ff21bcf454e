//! The clusters of a server: one for all clients, or one for each region, each access key, or both.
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
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use super::followers::Followers;
use super::kinesis::Kinesis;
use super::lifecycle::Stages;
use super::mailbox::{Mailbox, SharedEngine};
use super::s3::S3Jobs;
use super::watch::Watch;
use super::{Engine, Serve};
use ringscope_dynamodb::{ApiError, REGION, is_region};
use ringscope_engine::base::{Error, Result};

/// Limit on the clusters of a server.
const MAX_CLUSTERS: usize = 256;
/// Limit on the length of an access key, as in IAM. It becomes part of a file name.
const MAX_KEY_BYTES: usize = 128;
/// Under `shake`, each worker of the packages' fixtures has a cluster of its own. Its name begins like
/// this, and is the path of its requests and the key of its commands.
const WORKER: &str = "ringscope-worker-";

/// Whether regions, or access keys, share their tables.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub enum Sharing {
    /// All have the same tables.
    #[default]
    Together,
    /// Each has tables of its own.
    Apart,
}

/// Opens the cluster in a state file, or begins a new one.
fn open(serve: &Serve, file: Option<&Path>) -> Result<Engine> {
    let (world, state) = serve.world(file)?;
    let (least, now) = (serve.lifecycle.span(), world.date());
    let s3_jobs = serve.exports.as_deref().map(|folder| S3Jobs::new(folder, file, least, now));
    let mut engine = Engine::new(world, state, serve.time);
    engine.kinesis = Kinesis::new(serve.kinesis.as_deref(), file)?;
    engine.s3_jobs = s3_jobs.transpose()?;
    engine.stages = Stages::new(serve.lifecycle);
    engine.tables = serve.tables();
    Ok(engine)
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
        name: &str,
        open: impl FnOnce() -> Result<Engine> + Send + 'static,
    ) -> Result<Cluster> {
        let (asks, asked) = channel();
        let shared = SharedEngine::default();
        let mailbox = Arc::new(Mailbox::new(asks, Arc::clone(&shared)));
        let has_followers = Arc::default();
        let are_there = Arc::clone(&has_followers);
        let recordings = serve.record.as_deref().map(|folder| folder.join(name));
        let watch = serve.watcher.clone().map(|watcher| Watch::new(watcher, name.to_owned()));
        let run = move || {
            let mut engine = open()?;
            (engine.watch, engine.followers) = (watch, Followers::new(are_there));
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
    /// The cluster of all clients that have none of their own.
    home: Cluster,
    others: Mutex<BTreeMap<String, Cluster>>,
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
        let engine = open(serve, serve.state.as_deref())?;
        let home = threads.start(serve, "", || Ok(engine))?;
        Ok(Self { home, others: Mutex::default(), serve: serve.clone(), threads: threads.clone() })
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
        match self.serve.regions == Sharing::Apart && operation == "UpdateTable" && has_replicas() {
            true => Err(ApiError::validation(
                "A table cannot have replicas, because each region has a cluster of its own. Start \
                 the server without --regions apart.",
            )),
            false => Ok(()),
        }
    }

    pub fn is_watched(&self) -> bool {
        self.serve.watcher.is_some()
    }

    /// Returns the [`WORKER`] that a path or a key names.
    pub fn worker<'a>(&self, name: &'a str) -> Option<&'a str> {
        Some(name.trim_matches('/')).filter(|name| self.is_watched() && name.starts_with(WORKER))
    }

    /// Returns the name of a client's own cluster, which is safe in a file name.
    fn name(&self, scope: &Scope) -> Result<Option<String>> {
        let is_apart =
            |it: &&String| self.serve.regions == Sharing::Apart && *it != REGION && is_region(it);
        let region = scope.region.as_ref().filter(is_apart);
        let is_worker = scope.key.as_deref().is_some_and(|key| self.worker(key).is_some());
        if self.serve.keys == Sharing::Together && !is_worker {
            return Ok(region.cloned());
        }
        match (scope.key.as_deref().map(escaped), region) {
            (None, _) => Err(Error::invalid(
                "each access key has a cluster of its own: name one by tell --key NAME, or by \
                 ?key=NAME in the address",
            )),
            (Some(key), _) if key.len() > MAX_KEY_BYTES => Err(Error::invalid(format!(
                "An access key can have at most {MAX_KEY_BYTES} letters and digits."
            ))),
            (Some(key), None) => Ok(Some(format!("key_{key}"))),
            (Some(key), Some(region)) => Ok(Some(format!("key_{key}.{region}"))),
        }
    }

    /// Returns the cluster of a client, which its first request starts.
    ///
    /// # Errors
    /// If the access key is missing, there are too many clusters, or no thread can be started.
    pub fn of(&self, scope: &Scope) -> Result<Cluster> {
        let Some(name) = self.name(scope)? else { return Ok(self.home.clone()) };
        let mut others = self.others.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(cluster) = others.get(&name) {
            return Ok(cluster.clone());
        }
        if others.len() == MAX_CLUSTERS {
            return Err(Error::refused(format!(
                "This server has {MAX_CLUSTERS} clusters already: use fewer regions and access keys."
            )));
        }
        let file = self.serve.state.as_deref().map(|file| beside(file, &name));
        let (serve, own) = (self.serve.clone(), name.clone());
        let open_own = move || {
            open(&serve, file.as_deref()).inspect_err(|error| {
                notice!("the cluster {own} cannot start: {error}");
            })
        };
        let cluster = self.threads.start(&self.serve, &name, open_own)?;
        others.insert(name, cluster.clone());
        Ok(cluster)
    }
}

/// Returns the state file of another cluster: `tables.state` becomes `tables.eu-central-1.state`.
fn beside(file: &Path, cluster: &str) -> PathBuf {
    let extension = file.extension().unwrap_or("state".as_ref()).to_string_lossy();
    let plain = file.with_extension(format!("{cluster}.{extension}"));
    // Windows and macOS take `key_ab` for `key_AB`. The second of such keys gets a checksum.
    let checksum = crc32fast::hash(cluster.as_bytes());
    let marked = file.with_extension(format!("{cluster}.{checksum:08x}.{extension}"));
    let is_listed = || {
        let mut entries =
            Path::new(".").join(&plain).with_file_name(".").read_dir().ok()?.flatten();
        Some(entries.any(|entry| Some(&*entry.file_name()) == plain.file_name()))
    };
    if marked.exists() || plain.exists() && is_listed() == Some(false) { marked } else { plain }
}

/// All other characters are safe in addresses, in HTML and in file names.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_');

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scope {
    pub region: Option<String>,
    pub key: Option<String>,
}

impl Scope {
    /// Reads the query of an address: `region=eu-central-1&key=gw0`.
    pub fn in_query(query: &str) -> Self {
        let value = |wanted: &str| {
            let mut pairs = query.split('&').filter_map(|pair| pair.split_once('='));
            let (_, value) = pairs.find(|(name, _)| *name == wanted)?;
            Some(percent_decode_str(value).decode_utf8_lossy().into_owned())
        };
        Self { region: value("region"), key: value("key") }
    }

    /// Returns such a query with its `?`, or nothing.
    pub fn query(&self) -> String {
        let pairs = [("region", &self.region), ("key", &self.key)].into_iter();
        let pairs = pairs.filter_map(|(name, value)| Some((name, escaped(value.as_ref()?))));
        pairs.zip(['?', '&']).map(|((name, value), sign)| format!("{sign}{name}={value}")).collect()
    }
}

pub fn escaped(text: &str) -> String {
    utf8_percent_encode(text, ESCAPED).to_string()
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

    #[test]
    fn any_key_is_read_back_and_stays_text() {
        let scope = Scope { region: Some("eu-west-1".into()), key: Some("../\"é&".into()) };
        assert_eq!(scope.query(), "?region=eu-west-1&key=%2E%2E%2F%22%C3%A9%26");
        assert_eq!(Scope::in_query(&scope.query()[1..]), scope);
        assert_eq!(Scope::default().query(), "");
    }
}
