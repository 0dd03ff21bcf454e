//! `ringscope serve`: answers DynamoDB's protocol on the loopback address, so that unmodified SDKs
//! can use a cluster while its user causes faults.
//!
//! ```text
//!   boto3, AWS CLI, any SDK          ringscope tell 'crash B'
//!        │ JSON 1.0 over HTTP             │ lines over HTTP
//!        ▼                                ▼
//!   http ── signature · lines       one thread, many connections: bytes, headers, checksums
//!        │ Ask                ▲ Output, or an error
//!        ▼                    │
//!   engine ── pace · state    a second thread, for all that may take long
//! ```
//!
//! | module | what it does |
//! |---|---|
//! | `http` | DynamoDB's protocol around its JSON: headers, checksums, status codes |
//! | `origin` | which hosts and web pages may send requests and commands |
//! | `packing` | compresses and decompresses bodies |
//! | `clusters` | start one cluster for all, or one for each region and access key |
//! | `watch` | the server inside `ringscope shake` |
//! | `request_log` | writes the lines of `--log` |
//! | `signature` | checks whether requests are signed |
//! | `mailbox` | passes requests to the engine, on the same thread if they are quick |
//! | `engine` | runs the cluster; waiting requests enter it together |
//! | `requests` | checks a request, collects its answers, and responds |
//! | `followers`, `page` | the page that shows this cluster, and the feed that it follows |
//! | `insights` | counts the most accessed and the most throttled keys |
//! | `kinesis` | appends the changes of tables with Kinesis destinations to files |
//! | `listen` | binds the port, and prints the address |
//! | `lifecycle` | makes creating, updating and deleting a table take time |
//! | `lines` | runs lines of the scenario language between requests |
//! | `pace` | controls how fast virtual time passes, and the date |
//! | `state` | the state file: keeps every acknowledged write, even if the process is killed |
//! | `s3` | exports, imports and bulk operations, with folders as buckets |
//! | `tell` | `ringscope tell`, which sends lines to a running server |
//!
//! **Time.** With `--time fast`, all requests that are waiting enter at the same virtual time,
//! which then advances as far as their responses need. With `--time wall`, a response takes as long
//! as it does in the cluster: a network partition makes a client wait. In both modes the cluster's
//! date is the computer's: items expire by it, and tables, backups and streams show it.
//!
//! Caveats: a run depends on when its requests arrive, so a seed alone does not reproduce it. The
//! state file does: it has every command with its virtual time.

mod clusters;
mod engine;
mod followers;
mod http;
mod insights;
mod kinesis;
mod lifecycle;
mod lines;
pub mod listen;
mod mailbox;
pub mod origin;
mod pace;
mod packing;
pub mod page;
mod request_log;
mod requests;
mod s3;
mod signature;
mod state;
mod tell;
mod watch;

use std::io::{sink, stdin};
use std::net::IpAddr;
use std::path::{Path, PathBuf};

use clap::Args;

use crate::import::Tables;
use clusters::{Clusters, Sharing, Threads};
use engine::Engine;
pub use engine::Response;
pub use http::end_signal;
use lifecycle::Lifecycle;
use pace::Time;
use ringscope_engine::base::Result;
use ringscope_engine::protocol::{Capability, Modes, ReplicationMode, Switch};
use ringscope_engine::sim::{ClusterConfig, Command, NetworkPreset, World};
use state::StateFile;
pub use tell::{Address, Tell, health};
pub use watch::{Arrival, Watched, Watcher};

/// The default port, which is also DynamoDB Local's.
const PORT: u16 = 8000;

/// Serve DynamoDB's API on the loopback address.
///
/// Requests must be signed, as SDKs do it, with any region and any keys. A request without a
/// signature gets DynamoDB's error, but signatures are not verified.
#[derive(Clone, Args)]
pub struct Serve {
    /// Port to listen on; 0 chooses a free one.
    #[arg(long, default_value_t = PORT)]
    port: u16,
    /// Address to listen on (default: the loopback address). 0.0.0.0 opens the server to other
    /// machines and containers.
    #[arg(long, value_name = "ADDRESS")]
    host: Option<IpAddr>,
    /// Another host name, such as a container's, under which `tell` and test suites may send
    /// commands to this server.
    #[arg(long, value_name = "NAME")]
    allow_host: Vec<String>,
    /// Lets the web pages of an origin, such as `https://app.example.org`, read and change all tables. Pages on
    /// localhost need no permission.
    #[arg(long, value_name = "ORIGIN", value_delimiter = ',')]
    allow_origin: Vec<origin::AllowedOrigin>,
    /// quorum: any replica takes a write, as in Dynamo (default); leader: each partition has a leader, as in
    /// DynamoDB.
    #[arg(long, value_name = "PROTOCOL")]
    replication: Option<ReplicationMode>,
    /// Number of nodes.
    #[arg(long)]
    nodes: Option<u16>,
    /// Replicas per item.
    #[arg(long)]
    n: Option<u8>,
    /// Replicas that must answer a read.
    #[arg(long)]
    r: Option<u8>,
    /// Replicas that must acknowledge a write.
    #[arg(long)]
    w: Option<u8>,
    /// Seed of all random streams.
    #[arg(long)]
    seed: Option<u64>,
    /// The network between the nodes: ideal, lan, wan, …
    #[arg(long)]
    network: Option<NetworkPreset>,
    /// fast: virtual time advances as far as responses need; wall: it follows real time.
    #[arg(long, value_enum, default_value_t = Time::Fast)]
    time: Time,
    /// Store the cluster in this file, and continue from it: no acknowledged write is lost, even if
    /// the process is killed.
    #[arg(long, value_name = "FILE")]
    state: Option<PathBuf>,
    #[command(flatten)]
    pub tables: Tables,
    /// Throttle requests that exceed the provisioned capacity, or the on-demand maximum, of a table or
    /// an index; with leaders, also the limit of a partition.
    #[arg(long)]
    throttle: bool,
    /// instant: tables can be used at once; aws: they are CREATING, UPDATING and DELETING for two
    /// seconds each.
    #[arg(long, value_enum, default_value_t = Lifecycle::Instant)]
    lifecycle: Lifecycle,
    /// together: every region has the same tables; apart: each has a cluster of its own.
    #[arg(long, value_enum, default_value_t = Sharing::Together)]
    regions: Sharing,
    /// together: every access key has the same tables; apart: each has a cluster of its own, for
    /// tests that run in parallel.
    #[arg(long, value_enum, default_value_t = Sharing::Together)]
    keys: Sharing,
    /// The page that shows this cluster at /ringscope/, in one file, for a program that does not contain it.
    #[arg(long, value_name = "FILE")]
    page: Option<PathBuf>,
    /// Do not serve the page.
    #[arg(long, conflicts_with = "page")]
    no_page: bool,
    /// Lets `tell 'record NAME'` write the run since the last reset or restore into a file of this folder. The page
    /// opens it.
    #[arg(long, value_name = "FOLDER")]
    record: Option<PathBuf>,
    /// Lets exports, imports and bulk operations use the folders inside this one as S3 buckets.
    #[arg(long, value_name = "FOLDER")]
    exports: Option<PathBuf>,
    /// Append the changes of each table with a Kinesis destination to STREAM.jsonl in this folder.
    #[arg(long, value_name = "FOLDER")]
    kinesis: Option<PathBuf>,
    /// Print a line for each request: operation, table, status, time and error.
    #[arg(long)]
    log: bool,
    /// End when standard input closes, so that a fixture's server never outlives its tests.
    #[arg(long, hide = true)]
    until_input_ends: bool,
    #[arg(skip)]
    watcher: Option<watch::SharedWatcher>,
}

impl Serve {
    fn config(&self) -> ClusterConfig {
        let default = ClusterConfig::default();
        let nodes = self.nodes.unwrap_or(default.nodes);
        let n = self.n.unwrap_or(default.n.min(u8::try_from(nodes).unwrap_or(default.n)));
        let replication = self.replication.unwrap_or_default();
        let most = if replication.has(Capability::Quorums) { n } else { u8::MAX };
        ClusterConfig {
            nodes,
            n,
            r: self.r.unwrap_or(default.r.min(most)),
            w: self.w.unwrap_or(default.w.min(most)),
            seed: self.seed.unwrap_or(default.seed),
            network: self.network.unwrap_or(default.network),
            modes: Modes { replication, throttling: self.throttling(), ..default.modes },
            ..default
        }
        .for_endpoint()
    }

    fn settings(&self, page: http::Page) -> http::Settings {
        let (hosts, seed) = (self.allow_host.clone(), self.config().seed);
        http::Settings { hosts, origins: self.allow_origin.clone(), logs: self.log, seed, page }
    }

    fn throttling(&self) -> Switch {
        if self.throttle { Switch::On } else { Switch::Off }
    }

    /// Whether an option describes the cluster, which a state file already does.
    fn describes_a_cluster(&self) -> bool {
        let Self { nodes, n, r, w, seed, network, .. } = self;
        nodes.is_some()
            || seed.is_some()
            || self.replication.is_some()
            || network.is_some()
            || [n, r, w].iter().any(|v| v.is_some())
    }

    /// Returns the tables of each cluster.
    fn tables(&self) -> Tables {
        self.tables.clone().with_replicas(self.regions == Sharing::Together)
    }

    /// Returns a world to serve, with its state file if one is named.
    fn world(&self, file: Option<&Path>) -> Result<(World, Option<StateFile>)> {
        let begin = || self.tables().add_to(pace::begin(self.config())?);
        let Some(file) = file else {
            return Ok((begin()?, None));
        };
        let Some((mut world, mut state)) = StateFile::open(file)? else {
            let mut world = begin()?;
            let state = StateFile::create(file, &mut world)?;
            return Ok((world, Some(state)));
        };
        let (config, file) = (*world.config(), file.display());
        outln!("Continuing with the cluster in {file}: {} nodes, N = {}", config.nodes, config.n);
        if self.describes_a_cluster() {
            outln!(
                "Options for a new cluster are ignored. To change this one, use: tell 'set r=1'"
            );
        }
        pace::wake_up(&mut world)?;
        let modes = Modes { throttling: self.throttling(), ..config.modes };
        if modes != config.modes {
            world.apply(Command::SetModes(modes))?;
        }
        let mut world = self.tables().add_to(world)?;
        let happened = world.happenings();
        state.replace(&mut world, happened)?;
        Ok((world, Some(state)))
    }
}

/// Serves until the process receives a signal to end.
pub fn run(options: &Serve) -> Result<()> {
    let page = match options.no_page {
        true => http::Page::Off,
        false => page::find_following(options.page.as_deref())?
            .map_or(http::Page::Missing, |page| http::Page::There(page.into())),
    };
    options.tables.read()?;
    let listening = listen::listen(options.host, options.port)?;
    let threads = Threads::default();
    let clusters = Clusters::start(options, &threads)?;
    let (address, is_missing) = (listening.address, matches!(page, http::Page::Missing));
    let has_page = matches!(page, http::Page::There(_));
    let announce = async {
        listen::announce(address, has_page, options.keys == Sharing::Apart);
        if is_missing {
            listen::say(&page::missing());
        }
        std::future::pending().await
    };
    let (closed, input) = tokio::sync::oneshot::channel();
    if options.until_input_ends {
        std::thread::spawn(|| closed.send(std::io::copy(&mut stdin(), &mut sink())));
    }
    let end = async {
        tokio::select! {
            // The handlers come first: a client may send a signal as soon as it has the address.
            biased;
            () = end_signal() => {}
            () = announce => {}
            _ = input, if options.until_input_ends => {}
        }
        listen::say("Shutting down after open requests");
    };
    let served = http::serve(listening, options.settings(page), clusters, end);
    served.and(threads.join())
}

const FLAGS: [(&str, &str); 10] = [
    ("-sharedDb", "leave it out, as all clients share their tables unless --keys apart is given"),
    ("-inMemory", "leave it out, as the data stays in memory unless --state FILE is given"),
    ("-dbPath", "use --state FILE"),
    ("-port", "use --port"),
    ("-delayTransientStatuses", "use --lifecycle aws"),
    ("-cors", "use --allow-origin, which pages on localhost do not need"),
    ("-optimizeDbBeforeStartup", "leave it out, as --state rewrites its file at each start"),
    ("-disableTelemetry", "leave it out, as nothing is sent anywhere"),
    ("-jar", "leave it out, with its file"),
    ("-version", "use ringscope --version"),
];

/// Returns a message for each of these flags among the arguments.
pub(super) fn advice_on_local_flags(
    arguments: impl Iterator<Item = String>,
) -> impl Iterator<Item = String> {
    arguments.filter_map(|argument| {
        let is_it =
            |flag: &str| argument == flag || flag != "-port" && argument == format!("-{flag}");
        let (flag, ours) = FLAGS.into_iter().find(|(flag, _)| is_it(flag))?;
        Some(format!("{flag} is a flag of DynamoDB Local: {ours}"))
    })
}
