//! Plans: the configuration, requests and faults of a run.

use std::ops::Bound;
use std::sync::{Arc, LazyLock};

use super::{Begin, Expected, PlannedRequest, TablePart};
use ringscope_engine::backup::window;
use ringscope_engine::base::{ClientId, Date, Duration, UNIX_EPOCH_S, VirtualTime};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::{
    AttributeValue, Expiry, IndexKind, IndexName, IndexSchema, Item, Key, KeyAttribute, KeyKind,
    Projected, Resolution, TableName, TableSchema,
};
use ringscope_engine::expiry::is_expired;
use ringscope_engine::expression::{Condition, Placeholders, Update};
use ringscope_engine::protocol::{
    Action, Capability, ClientRequest, Condition as OnVersion, Freshness, Guard, LocalOrder,
    MESSAGE_LIFETIME, Overrides, PageRequest, ReplicationMode, SortRange, Span, Write,
};
use ringscope_engine::sim::{Alteration, ClusterConfig, Command, NetworkPreset};
use ringscope_engine::storage::ItemKey;

/// The limits that the user sets for all plans of a campaign. The rest is random.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// Number of requests.
    pub ops: u32,
    /// Minimum number of faults.
    pub faults: u32,
    /// Percentage of runs in which the topology changes.
    pub changes: u8,
    /// Percentage of runs with indexes, of those where the last writer wins.
    pub indexes: u8,
    /// Percentage of runs with a TTL attribute, of those where the last writer wins.
    pub expiry: u8,
    /// Percentage of runs with sort keys, of those where the last writer wins.
    pub collections: u8,
    /// Percentage of runs with point-in-time recovery, reads of earlier times and restores, of
    /// those where the last writer wins.
    pub backups: u8,
    /// Percentage of runs with transactions.
    pub transfers: u8,
    /// Percentage of runs in which the nodes have a capacity, which the requests often exceed.
    pub overload: u8,
    /// Percentage of runs on a numbered ring, or with given zones.
    pub layouts: u8,
    /// Percentage of runs in which gets and plain writes often have their own R or W, of those with
    /// quorums and without transactions.
    pub own_quorums: u8,
    pub replication: ReplicationMode,
    pub nodes: Option<u16>,
    pub n: Option<u8>,
    pub r: Option<u8>,
    pub w: Option<u8>,
    pub network: Option<NetworkPreset>,
}

impl Bounds {
    /// The defaults of a campaign.
    pub const ANY: Self = Self {
        ops: 500,
        faults: 5,
        changes: 40,
        indexes: 35,
        expiry: 25,
        collections: 30,
        backups: 0,
        transfers: 10,
        overload: 0,
        layouts: 0,
        own_quorums: 20,
        replication: ReplicationMode::Quorum,
        nodes: None,
        n: None,
        r: None,
        w: None,
        network: None,
    };
}

impl Default for Bounds {
    fn default() -> Self {
        Self::ANY
    }
}

/// A request or a command in a plan.
#[cfg_attr(
    not(target_arch = "wasm32"),
    expect(clippy::large_enum_variant, reason = "a plan has some hundred steps")
)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// A client sends a request about an item, which is given by its number. `own_quorum` is the
    /// R of a get, or the W of a plain write, in the place of the cluster's.
    Ask { client: ClientId, key: u8, planned: PlannedRequest, own_quorum: Option<u8> },
    /// Starts or ends a fault. Skipped if the command is not possible at that time.
    Fault(Command),
}

impl Step {
    /// A request with the cluster's R and W.
    pub fn ask(client: ClientId, key: u8, planned: PlannedRequest) -> Self {
        Self::Ask { client, key, planned, own_quorum: None }
    }
}

/// Everything that determines a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    pub config: ClusterConfig,
    pub resolution: Resolution,
    /// Whether the table has indexes, and items have the indexed attributes.
    pub is_indexed: bool,
    /// Whether the table has a TTL attribute.
    pub expires: bool,
    /// Whether the table has sort keys, so that several items share a partition key.
    pub has_collections: bool,
    /// Whether the requests are transactions, which make payments between accounts or meet other writes.
    pub has_transfers: bool,
    /// The steps with their times, earliest first.
    pub steps: Vec<(VirtualTime, Step)>,
    /// The time to which the table is restored at the end, in thousandths of the run; none without
    /// a restore.
    pub restores_to: Option<u16>,
    /// The time at which all faults are healed.
    pub heal_at: VirtualTime,
    /// Maximum number of nodes that may have lost their disk at a time. Wipes beyond that are skipped.
    pub losses: u16,
    /// Whether the run continues, after all replicas agree, until tombstones are collected.
    pub waits_for_collection: bool,
    /// Whether the run is repeated with a full trace, and compared with one that continues from a
    /// snapshot.
    pub is_repeated: bool,
}

impl Plan {
    /// Number of items.
    pub const KEYS: u8 = 6;

    /// A plan without steps.
    #[cfg(test)]
    pub(super) fn still(config: ClusterConfig) -> Self {
        Self {
            config,
            resolution: Resolution::LastWriterWins,
            is_indexed: false,
            expires: false,
            has_collections: false,
            has_transfers: false,
            restores_to: None,
            steps: Vec::new(),
            heal_at: VirtualTime::ZERO,
            losses: 0,
            waits_for_collection: false,
            is_repeated: false,
        }
    }

    /// The schema of the table that has all items.
    pub fn schema(&self) -> TableSchema {
        let key = KeyAttribute::new("id", KeyKind::S);
        let sort = self.has_collections.then(|| KeyAttribute::new("s", KeyKind::S));
        let mut schema = TableSchema::new(TABLE.clone(), key, sort, self.resolution);
        if self.has_collections {
            schema.indexes.push(local_index());
        }
        schema
    }

    /// Returns the key of an item by its number, which is below [`Plan::KEYS`].
    pub fn key(&self, number: u8) -> ItemKey {
        let keys = if self.has_collections { &SORTED_KEYS } else { &KEYS };
        keys[usize::from(number)].clone()
    }

    /// The short name of an item, the same for every schema.
    pub(super) fn name(number: u8) -> &'static str {
        NAMES[usize::from(number)]
    }

    /// The key attributes of an item.
    fn key_attributes(&self, number: u8) -> Vec<(Box<str>, AttributeValue)> {
        let key = self.key(number);
        let mut attributes = vec![("id".into(), key.key().partition().clone().into())];
        attributes.extend(key.key().sort().map(|sort| ("s".into(), sort.clone().into())));
        attributes
    }

    /// The content that the request with this number puts.
    fn item(&self, key: u8, request: u64) -> Arc<Item> {
        let mut attributes = self.key_attributes(key);
        attributes.push(("v".into(), AttributeValue::string(request.to_string())));
        if self.is_indexed || self.has_collections {
            // Only a few values, so that they repeat. Some items lack an attribute, or have it with
            // another type.
            let draw = request.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32;
            let colour = ["red", "green", "blue"].get((draw % 4) as usize);
            attributes.extend(colour.map(|it| ("x".into(), AttributeValue::from(*it))));
            let number = match draw / 4 % 5 {
                4 => "none".into(),
                number => AttributeValue::from(number as i64 - 2),
            };
            attributes.push(("y".into(), number));
        }
        if self.expires {
            let draw = request.wrapping_mul(0xd6e8_feb8_6659_fd93) >> 32;
            // In the past, in a few seconds, in a year, or never.
            let seconds = match draw % 8 {
                0 => Some(-99),
                1 | 2 => Some(1 + (draw / 8 % 5) as i64),
                3 => Some(31_536_000),
                _ => None,
            };
            let at = seconds.map(|after: i64| UNIX_EPOCH_S as i64 + after);
            attributes.extend(at.map(|at| ("t".into(), AttributeValue::from(at))));
        }
        Arc::new(Item::from_attributes(attributes).expect("each name once"))
    }

    /// The TTL attribute of plans in which items expire.
    pub fn expiry() -> Expiry {
        Expiry { attribute: "t".into(), hides: false }
    }

    /// Whether there is an item, and it has expired at this time.
    pub(super) fn has_expired(item: Option<&Arc<Item>>, at_us: u64) -> bool {
        item.is_some_and(|item| is_expired(&Self::expiry(), item, Date(at_us)))
    }

    /// The command that sets the TTL attribute.
    pub fn expire() -> Command {
        Command::Alter(TABLE.clone(), Alteration::TimeToLive(Some(Self::expiry())))
    }

    /// The command that switches point-in-time recovery on.
    pub fn recover() -> Command {
        Command::Alter(TABLE.clone(), Alteration::PointInTimeRecovery(Some(window::MOST_DAYS)))
    }

    /// The indexes of plans that have them.
    pub fn indexes() -> [IndexSchema; 2] {
        let (x, y) = (KeyAttribute::new("x", KeyKind::S), KeyAttribute::new("y", KeyKind::N));
        let index = |name, partition, sort, projection| IndexSchema {
            name: IndexName::new(name).expect("letters"),
            kind: IndexKind::Global,
            partition,
            sort,
            projection,
            throughput: None,
        };
        [
            index("by-x", vec![x.clone()], Vec::new(), Projected::All),
            index(
                "by-x-y",
                vec![x, y],
                vec![KeyAttribute::new("v", KeyKind::S)],
                Projected::KeysOnly,
            ),
        ]
    }

    /// The command that adds an index, or the one that drops it.
    pub fn alteration(index: usize, is_there: bool) -> Command {
        let index = Self::indexes()[index].clone();
        let change = match is_there {
            true => Alteration::AddIndex(index),
            false => Alteration::DropIndex(index.name),
        };
        Command::Alter(TABLE.clone(), change)
    }

    /// Returns a planned request as the one with this `number`, without a context. `last_returned` is
    /// the version that its client got last, and `past` chooses the time of a read of the past.
    pub(super) fn request(
        &self,
        (client, key, planned): (ClientId, u8, PlannedRequest),
        number: u64,
        last_returned: Option<Stamp>,
        past: impl FnOnce(u16) -> Freshness,
    ) -> ClientRequest {
        let put = || Write::Put(self.item(key, number));
        let guard = |expected| match (expected, last_returned) {
            (Expected::LastReturned, Some(stamp)) => Guard::Version(OnVersion::VersionIs(stamp)),
            _ => Guard::Version(OnVersion::Absent),
        };
        let page = |part, freshness| {
            let page = self.page(key, part, freshness);
            ClientRequest::of_page(client, page).expect("a plan's pages make sense")
        };
        let action = match planned {
            PlannedRequest::Get => Action::Get,
            PlannedRequest::GetConsistent => Action::GetConsistent,
            PlannedRequest::Put(_) => Action::Write(put(), None),
            PlannedRequest::Delete(_) => Action::Write(Write::Delete, None),
            PlannedRequest::PutIf(it) => Action::Write(put(), Some(guard(it))),
            PlannedRequest::DeleteIf(it) => Action::Write(Write::Delete, Some(guard(it))),
            PlannedRequest::Count { again } => self.count(key, again),
            PlannedRequest::Page { part, consistent } => {
                return page(part, Freshness::of(consistent));
            }
            PlannedRequest::Past { share } => {
                return page(TablePart::All { limit: u32::MAX }, past(share));
            }
        };
        let (key, overrides) = (self.key(key), Overrides::default());
        ClientRequest { client, key, action, overrides, context: None }
    }

    /// Adds one to a counter in an item. `again`: only if the item has a counter.
    fn count(&self, key: u8, again: bool) -> Action {
        let values = || vec![(":0".into(), 0.into()), (":1".into(), 1.into())];
        let placeholders = || Placeholders::new(None, Some(values())).expect("two values");
        let text = "SET n = if_not_exists(n, :0) + :1";
        let update = Update::parse(text, &mut placeholders()).expect("an update");
        let condition = Condition::parse("n > :0", &mut placeholders()).expect("a condition");
        let condition = again.then_some(condition);
        let key = Item::from_attributes(self.key_attributes(key)).expect("each name once");
        let write = Write::Update { update, key: Arc::new(key) };
        Action::Write(write, condition.map(Guard::Attributes))
    }

    /// The request for a page: of an item's collection, or of the whole table.
    fn page(&self, key: u8, part: TablePart, freshness: Freshness) -> PageRequest {
        let key = self.key(key);
        let collection = |sort| {
            let partition = key.key().partition().clone();
            Span::Collection { partition, sort }
        };
        let mut page = PageRequest {
            source: TABLE.clone(),
            span: Span::Segment { number: 0, of: 1 },
            reverse: false,
            after: None,
            limit: u32::MAX,
            bytes: PageRequest::MOST_BYTES,
            freshness,
            local: None,
        };
        match part {
            TablePart::All { limit } => page.limit = limit,
            TablePart::Collection { limit, from, reverse } => {
                let sort = key.key().sort().filter(|_| from == Begin::At);
                let begin = sort.map_or(Bound::Unbounded, |sort| Bound::Included(sort.clone()));
                let (from_key, to) = match reverse {
                    false => (begin, Bound::Unbounded),
                    true => (Bound::Unbounded, begin),
                };
                page.span = collection(SortRange { from: from_key, to });
                page.after = (from == Begin::Behind).then(|| key.clone());
                (page.limit, page.reverse) = (limit, reverse);
            }
            TablePart::ByLocalIndex { limit, reverse } => {
                page.span = collection(SortRange::ALL);
                let [attribute] = &local_index().sort[..] else { unreachable!("it has one") };
                page.local = Some(LocalOrder { attribute: attribute.clone(), after: None });
                (page.limit, page.reverse) = (limit, reverse);
            }
        }
        page
    }

    /// Returns the commands of the plan; for one that schedules another, that other one.
    pub(super) fn commands(&self) -> impl Iterator<Item = &Command> {
        self.steps.iter().filter_map(|(_, step)| match step {
            Step::Fault(Command::Schedule { command, .. }) => Some(&**command),
            Step::Fault(command) => Some(command),
            Step::Ask { .. } => None,
        })
    }

    /// The highest latency that a link fault adds. A message sent before healing may arrive this
    /// much later.
    pub(super) fn longest_delay(&self) -> Duration {
        let delay = |command: &Command| match command {
            Command::SetLink { fault, .. } => Some(fault.latency),
            _ => None,
        };
        self.commands().filter_map(delay).max().unwrap_or_default()
    }

    /// The longest time that agreement may take after healing. It can be generous, because the run
    /// ends as soon as all replicas agree.
    pub(super) fn patience(&self) -> Duration {
        let ClusterConfig { nodes, timeout, modes, .. } = self.config;
        let gossip = modes.gossip.0.unwrap_or_default();
        let exchange = modes.anti_entropy.0.unwrap_or_default();
        // An index entry without an item is collected like a tombstone, and after it its own
        // tombstone.
        let quiet = timeout + MESSAGE_LIFETIME;
        let entries = if self.is_indexed { 12 * quiet.0 } else { 0 };
        let rounds = entries + 100 * gossip.0 + 40 * u64::from(nodes) * exchange.0 + 40 * timeout.0;
        let elections = 1_000 * modes.heartbeat.span().0 + 200 * timeout.0;
        Duration::from_ms(40_000)
            + Duration(if modes.has(Capability::Log) { elections } else { rounds })
    }
}

const NAMES: [&str; Plan::KEYS as usize] = ["a", "b", "c", "d", "e", "f"];

static TABLE: LazyLock<TableName> =
    LazyLock::new(|| TableName::new("T").expect("a letter is a name"));

static KEYS: LazyLock<Vec<ItemKey>> = LazyLock::new(|| {
    let key = |name: &&str| ItemKey::new(TABLE.clone(), Key::from_text(name).expect("short"));
    NAMES.iter().map(key).collect()
});

/// Two collections with the same short names.
static SORTED_KEYS: LazyLock<Vec<ItemKey>> = LazyLock::new(|| {
    let key = |(number, name): (usize, &&str)| {
        let partition = if number < 4 { "p" } else { "q" };
        let key = Key::new(partition.into(), Some((*name).into())).expect("short");
        ItemKey::new(TABLE.clone(), key)
    };
    NAMES.iter().enumerate().map(key).collect()
});

fn local_index() -> IndexSchema {
    IndexSchema {
        name: IndexName::new("local").expect("letters"),
        kind: IndexKind::Local,
        partition: vec![KeyAttribute::new("id", KeyKind::S)],
        sort: vec![KeyAttribute::new("y", KeyKind::N)],
        projection: Projected::All,
        throughput: None,
    }
}
