//! One run: a cluster, episodes with and without faults, and the checks at its end.

use ringscope_dynamodb::WorldAccess;
use ringscope_engine::base::RandomStream;
use ringscope_engine::protocol::{Modes, ReplicationMode};
use ringscope_engine::sim::{ClusterConfig, NetworkPreset};
use serde_json::{Value, json};

use crate::applications::Applications;
use crate::clients::{
    Clients, DEFAULT_GET, INDEX, LEASES, LOCKS, PAIRS, PLAIN_PUT, PUT_IF_ABSENT, SEATS,
    has_leaders, number, scan,
};
use crate::consumer::Consumer;
use crate::endpoint::{Endpoint, HOME, Moment, SECOND};
use crate::judge::Judge;
use crate::neighbour;
use crate::settings::Changing;

const HOUR: u64 = 3_600 * SECOND;
/// A consumer reads this often. With the four hours of a shard, that is less than a stream's day.
const LONGEST_PAUSE: u64 = 19 * HOUR;

/// The workload that a run adds to its random requests.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Subject {
    Requests,
    Applications,
    Settings,
    /// Writes that compete for new items, while default reads watch.
    Contests,
    /// No further requests, but nodes that are overloaded during each episode with faults.
    Overload,
    /// Batches of puts, whose items can have different replicas.
    Batches,
}

pub struct Run {
    pub endpoint: Endpoint,
    pub clients: Clients,
    pub subject: Subject,
    applications: Option<Applications>,
    /// About the time of a request, in microseconds.
    pub latency: u64,
    /// Whether a client waits for a quiet cluster before each request.
    pub is_alone: bool,
    began: Moment,
    /// One for each table in each region, from the beginning.
    consumers: Vec<Consumer>,
    /// The requests for backups and restores, each with the name of the new table, and its date if it
    /// is a restore to a point in time.
    copies: Vec<(usize, String, Option<u64>)>,
}

/// Runs a seed.
///
/// # Panics
/// If a promise is broken.
pub fn run(replication: ReplicationMode, subject: Subject, seed: u64, is_loud: bool) {
    let mut run = Run::new(replication, subject, seed, is_loud);
    let mut changing = (subject == Subject::Settings).then(Changing::default);
    changing.iter_mut().for_each(|table| table.create(&mut run.endpoint));
    for _ in 0..4 + run.endpoint.random.below(4) {
        changing.iter_mut().for_each(|table| table.change(&mut run.endpoint));
        match run.endpoint.random.below(8) {
            0 => {
                run.operate();
                (0..3).for_each(|_| run.burst());
            }
            1 => run.read_latest(),
            // The stream of the changing table is not read meanwhile.
            2 if changing.is_none() => {
                let most = run.endpoint.pick(&[600 * SECOND, 600 * SECOND, 100 * HOUR]);
                let span = run.endpoint.span(most);
                run.pass(span);
            }
            3 if run.is_alone => {}
            3 => run.race(),
            _ => run.episode_with_faults(),
        }
        run.burst();
        run.endpoint.settle();
    }
    changing.iter_mut().for_each(|table| table.check(&mut run.endpoint));
    run.end();
    if subject == Subject::Settings {
        neighbour::check_background_work(&mut run.endpoint);
    }
}

impl Run {
    fn new(replication: ReplicationMode, subject: Subject, seed: u64, is_loud: bool) -> Self {
        let mut random = RandomStream::new(seed, "endpoint");
        // Half of the runs have the default network.
        let network = NetworkPreset::ALL
            .get(random.below(12) as usize)
            .copied()
            .unwrap_or(NetworkPreset::Lan);
        let (nodes, default) =
            ([3, 3, 4, 4, 5, 5, 5, 9][random.below(8) as usize], ClusterConfig::default());
        let partitions = if replication == ReplicationMode::Leader {
            [1, 1, 1, 4][random.below(4) as usize]
        } else {
            default.modes.partitions
        };
        let modes = Modes { replication, partitions, ..default.modes };
        let mut config = ClusterConfig { nodes, seed, network, modes, ..default }.for_endpoint();
        // A timeout of a second is enough for one client.
        let is_alone =
            network == NetworkPreset::Wan && random.below(2) == 0 && subject == Subject::Requests;
        config.timeout = if is_alone { default.timeout } else { config.timeout };
        let mut endpoint = Endpoint::new(config, random, is_loud);
        let mut tables = vec![PAIRS];
        tables.extend([LEASES, SEATS, SEATS].into_iter().filter(|_| endpoint.chance(3)));
        tables.extend((!has_leaders(&endpoint) && endpoint.chance(6)).then_some(LOCKS));
        tables.dedup();
        tables.truncate(if is_alone { 1 } else { tables.len() });
        let clients = Clients::create(&mut endpoint, &tables);
        let regional = tables
            .iter()
            .flat_map(|table| Clients::regions(table).iter().map(move |it| (*table, *it)));
        let consumers =
            regional.map(|(table, region)| Consumer::new(&mut endpoint, table, region)).collect();
        let latency = match network {
            NetworkPreset::Wan => 400_000,
            NetworkPreset::Lan | NetworkPreset::LnkdSsd => 2_000,
            _ => 6_000,
        };
        let applications =
            (subject == Subject::Applications).then(|| Applications::create(&mut endpoint));
        endpoint.run(SECOND);
        let began = endpoint.now();
        Self {
            endpoint,
            clients,
            subject,
            applications,
            latency,
            is_alone,
            began,
            consumers,
            copies: Vec::new(),
        }
    }

    fn judge(&self) -> Judge<'_> {
        Judge { endpoint: &self.endpoint, clients: &self.clients }
    }

    /// Sends some requests, most of which overlap. It does not wait for their responses.
    pub fn burst(&mut self) {
        self.applications.iter_mut().for_each(|all| all.work(&mut self.endpoint, self.latency));
        if self.subject == Subject::Contests {
            self.contest();
        }
        if self.subject == Subject::Batches {
            self.clients.send_batch(&mut self.endpoint);
        }
        for _ in 0..=self.endpoint.random.below(6) {
            match self.endpoint.random.below(24) {
                0 => self.copy(),
                1..=3 => self.clients.repeat(&mut self.endpoint),
                4 | 5 => self.consume(),
                _ => self.clients.send(&mut self.endpoint),
            }
            let span =
                self.endpoint.random.below(self.latency) * self.endpoint.pick(&[0, 0, 1, 1, 5]);
            self.endpoint.proceed(if self.is_alone { 10 * SECOND } else { span });
        }
        if self.endpoint.chance(2) {
            self.endpoint.settle();
        }
    }

    /// Sends writes of a new item at nearly the same time, and reads it until they have ended.
    fn contest(&mut self) {
        self.clients.skipped += 1;
        for turn in 0..12 {
            let operation = match turn {
                0..3 => self.endpoint.pick(&[
                    PUT_IF_ABSENT,
                    PUT_IF_ABSENT,
                    PLAIN_PUT,
                    "TransactWriteItems",
                ]),
                _ => DEFAULT_GET,
            };
            self.clients.send_as(&mut self.endpoint, PAIRS, operation, 0);
            // A transaction writes to the ledger before it locks its items.
            let most =
                if operation == "TransactWriteItems" { self.latency } else { self.latency / 4 };
            let span = self.endpoint.random.below(most);
            self.endpoint.proceed(span);
        }
    }

    fn consume(&mut self) {
        let of_applications = self.applications.iter_mut().map(|all| &mut all.consumer);
        self.consumers
            .iter_mut()
            .chain(of_applications)
            .for_each(|consumer| consumer.read(&mut self.endpoint));
    }

    pub fn pass(&mut self, mut span: u64) {
        while span > 0 {
            if span > HOUR {
                self.consume();
            }
            self.endpoint.run(span.min(LONGEST_PAUSE));
            span = span.saturating_sub(LONGEST_PAUSE);
        }
    }

    /// Waits until repair, transactions and changes of the ring must have ended.
    pub fn rest(&mut self) {
        self.end_overload();
        self.endpoint.settle();
        self.endpoint.run_until_idle();
        // A failed write is checked again after 30 s, and each node has a turn at anti-entropy.
        let ClusterConfig { nodes, timeout, .. } = *self.endpoint.world().config();
        self.pass((10 * SECOND * u64::from(nodes)).max(35 * SECOND + 2 * timeout.0));
        self.endpoint.run_until_idle();
    }

    /// Without faults, a consumer that begins now has each write as soon as all have ended.
    fn read_latest(&mut self) {
        self.rest();
        let table = self.endpoint.pick(&self.clients.tables);
        self.burst();
        let mut consumer = Consumer::of_latest(&mut self.endpoint, table, HOME);
        let since = self.endpoint.now();
        self.burst();
        self.endpoint.settle();
        if self.clients.tables != [PAIRS] {
            self.pass(60 * SECOND);
        }
        consumer.read(&mut self.endpoint);
        if table != LOCKS {
            self.judge().check_complete(&consumer, Some(since));
        }
    }

    /// Lets writes compete for a new item, so that some are refused.
    /// Copies the table while they are in progress.
    fn race(&mut self) {
        let was_fast = std::mem::replace(&mut self.endpoint.is_fast, false);
        self.endpoint.run(1);
        self.clients.skipped += 1;
        let operation = self.endpoint.pick(&[PUT_IF_ABSENT, PUT_IF_ABSENT, "TransactWriteItems"]);
        for _ in 0..3 {
            self.clients.send_as(&mut self.endpoint, PAIRS, operation, 0);
            let span = self.endpoint.random.below(self.latency / 3);
            self.endpoint.proceed(span);
        }
        let date = self.endpoint.now().date;
        let span = self.endpoint.span(4 * self.latency);
        self.endpoint.proceed(span);
        self.back_up();
        self.endpoint.settle();
        self.restore(date);
        self.endpoint.is_fast = was_fast;
    }

    /// Begins a backup, or a restore to the time of any request so far.
    fn copy(&mut self) {
        if self.clients.requests.is_empty() || self.endpoint.chance(3) {
            return self.back_up();
        }
        let at = self.endpoint.random.below(self.clients.requests.len() as u64) as usize;
        let began = self.clients.requests[at].began(&self.endpoint).date;
        let date = (began + self.endpoint.span(2 * self.latency)).min(self.endpoint.now().date);
        self.restore(date);
    }

    fn back_up(&mut self) {
        let name = format!("Copy{}", self.copies.len());
        let input = json!({"TableName": PAIRS, "BackupName": name});
        self.copies.push((self.endpoint.send(HOME, "CreateBackup", &input), name, None));
    }

    fn restore(&mut self, date: u64) {
        let name = format!("Copy{}", self.copies.len());
        let input = json!({"SourceTableName": PAIRS, "TargetTableName": name, "RestoreDateTime": date as f64 / 1e6});
        self.copies.push((
            self.endpoint.send(HOME, "RestoreTableToPointInTime", &input),
            name,
            Some(date),
        ));
    }

    fn end(&mut self) {
        self.rest();
        self.applications.iter_mut().for_each(|all| all.check(&mut self.endpoint));
        self.copy();
        self.endpoint.settle();
        // An item may expire between a scan and the read of its stream, but not in the same second.
        let into_second = self.endpoint.now().date % SECOND;
        self.pass(10 * SECOND - into_second);
        for table in self.clients.tables.clone() {
            self.check_table(table);
        }
        self.check_copies();
    }

    fn check_table(&mut self, table: &'static str) {
        let mut of_regions: Vec<Vec<Value>> = Vec::new();
        if table == LEASES {
            self.let_leases_expire();
        }
        for at in 0..self.consumers.len() {
            let Consumer { table: its_table, region, .. } = self.consumers[at];
            if its_table != table {
                continue;
            }
            let items = scan(&mut self.endpoint, region, table, None);
            // Each scan may ask other replicas.
            for _ in 0..if has_leaders(&self.endpoint) { 4 } else { 1 } {
                let entries = scan(&mut self.endpoint, region, table, Some(INDEX));
                assert_eq!(entries, items, "index: {table} in {region}");
            }
            self.consumers[at].read(&mut self.endpoint);
            let mut late = Consumer::new(&mut self.endpoint, table, region);
            late.read(&mut self.endpoint);
            let is_whole = self.endpoint.now().date - self.began.date < 23 * HOUR;
            let (judge, live) = (self.judge(), &self.consumers[at]);
            for (id, records) in &live.records {
                let found = late.records.get(id).map_or(&[][..], Vec::as_slice);
                assert!(
                    records.ends_with(found) && (!is_whole || records == found),
                    "stream: a late reader of {id}"
                );
            }
            if table == PAIRS || table == LOCKS {
                judge.check_order(table);
            }
            judge.check_images(live, &items);
            if table != LOCKS {
                judge.check_complete(live, None);
            }
            if Clients::regions(table).len() == 1 {
                judge.check_sequence(live);
            }
            of_regions.push(items);
        }
        assert!(
            of_regions.iter().all(|items| *items == of_regions[0]),
            "regions: {table} has {of_regions:?}"
        );
        self.judge().check_reads(table);
        if table == SEATS {
            self.judge().check_last_writer(table, &of_regions[0]);
        }
    }

    /// Waits until no item expires soon. All expired ones must be gone then.
    fn let_leases_expire(&mut self) {
        loop {
            let now = (self.endpoint.now().date / SECOND) as i64;
            let items = scan(&mut self.endpoint, HOME, LEASES, None);
            let Some(next) = items.iter().filter_map(|item| number(item, "gone")).min() else {
                break;
            };
            assert!(next > now - 120, "expiry: an item has expired {} s ago", now - next);
            if next > now + 600 {
                break;
            }
            self.pass((next - now).max(0) as u64 * SECOND + 130 * SECOND);
        }
        self.pass(10 * SECOND);
    }

    fn check_copies(&mut self) {
        for (request, name, date) in std::mem::take(&mut self.copies) {
            let exchange = &self.endpoint.exchanges[request];
            let (began, is_healthy) = (exchange.began, exchange.is_healthy);
            let Some(output) = exchange.output().cloned() else {
                assert!(!is_healthy, "progress: {} {:?}", exchange.operation, exchange.error());
                continue;
            };
            let times = match date {
                None => {
                    let times = [began, exchange.ended.expect("it has ended")];
                    let input = json!({"TargetTableName": name, "BackupArn": output["BackupDetails"]["BackupArn"]});
                    self.endpoint.demand(HOME, "RestoreTableFromBackup", &input);
                    self.pass(10 * SECOND);
                    times
                }
                Some(date) => {
                    let later = self
                        .endpoint
                        .exchanges
                        .iter()
                        .flat_map(|it| [Some(it.began), it.ended])
                        .flatten();
                    let first =
                        later.filter(|it| it.date >= date).min().unwrap_or(began).min(began);
                    [first, Moment { date, ..first }]
                }
            };
            // Faults can make a restore give up after its response.
            if self
                .endpoint
                .call(HOME, "DescribeTable", &json!({"TableName": name}))
                .error()
                .is_some()
            {
                assert!(request + 1 < self.last_healthy_since(), "progress: {name} is gone");
                continue;
            }
            let items = scan(&mut self.endpoint, HOME, &name, None);
            assert_eq!(scan(&mut self.endpoint, HOME, &name, Some(INDEX)), items, "index: {name}");
            self.judge().check_restored(&self.consumers[0], &items, times);
        }
    }

    /// Returns the number of the first request after which there was no fault.
    fn last_healthy_since(&self) -> usize {
        self.endpoint.exchanges.iter().rposition(|it| !it.is_healthy).map_or(0, |last| last + 2)
    }
}
