//! The choices about running traffic and its cluster, each with a few options.

use super::controls::{main_workload, start};
use super::{has_capacity, target};
use crate::drawing::picture::Offer;
use crate::session::PageSession;
use crate::text;
use ringscope_engine::base::Duration;
use ringscope_engine::data::TableSchema;
use ringscope_engine::protocol::load::Policy;
use ringscope_engine::protocol::{Capability, Limit};
use ringscope_engine::sim::{Exponent, HotSet, Keys, Late, Retries, Workload};

/// Number of tables among which running traffic can choose.
const TABLES: usize = 3;
const SHORT_QUEUE: Limit = Limit(20);
const RETRIES: Retries = Retries { times: 3, backoff: Duration(0), budget: None };

/// One of the questions that the place Load asks, with its answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub id: &'static str,
    pub label: &'static str,
    /// Explains the options that their titles do not.
    pub about: &'static str,
    /// Each with whether it is in force.
    pub options: Vec<(Offer, bool)>,
}

/// Returns the choices that apply to the cluster, while a workload is running.
pub fn of(session: &PageSession) -> Vec<Choice> {
    let world = session.world();
    let Some(running) = main_workload(world) else { return Vec::new() };
    let (config, retries) = (world.config(), world.retries(running.id));
    // The new workload starts before the old one ends, so that the charts go on.
    let now = &running.workload;
    let changed = |title: &str, workload: Workload, new_retries: Retries| {
        let is_chosen = (&workload, new_retries) == (now, retries);
        let workload =
            Workload { span: running.ends().map(|it| it.since(world.now())), ..workload };
        let script = format!("{}\nworkload stop {}", start(workload, new_retries), running.id);
        (Offer::new(title, &script), is_chosen)
    };
    let fits = |it: &&TableSchema| {
        it.name != now.table
            && target::has_own_items(world, it)
            && (now.reads == 100 || target::takes_writes(it))
    };
    let mut tables =
        Vec::from_iter(world.tables().filter(fits).take(TABLES - 1).map(|it| &it.name));
    tables.insert(tables.partition_point(|it| **it < now.table), &now.table);
    let tables = Vec::from_iter(tables.into_iter().map(|table| {
        changed(table.as_str(), Workload { table: table.clone(), ..now.clone() }, retries)
    }));
    let (is_stored, has_tables) = (target::is_stored(now), tables.len() > 1);
    let requests = [(text!("Reads"), 100), (text!("Half each"), 50), (text!("Writes"), 0)];
    let requests =
        requests.map(|(title, reads)| changed(title, Workload { reads, ..now.clone() }, retries));
    let keys = [
        (text!("Even"), Keys::Uniform),
        (text!("Some popular"), Keys::Zipf(Exponent::USUAL)),
        (text!("One hot key"), Keys::HotSet(HotSet { items: 0, ..HotSet::USUAL })),
    ];
    let balancer = [(text!("Off"), Policy::Off), (text!("On"), Policy::Throughput)];
    let retrying = [
        (text!("Never"), Retries::default()),
        (text!("3 times"), RETRIES),
        (text!("With backoff"), Retries { backoff: Duration::from_ms(500), ..RETRIES }),
        (text!("On a budget"), Retries { budget: Some(10), ..RETRIES }),
    ];
    let queues = [
        (text!("Unlimited"), Limit::OFF, Late::Serve),
        (text!("At most 20"), SHORT_QUEUE, Late::Serve),
        (text!("Drop late"), Limit::OFF, Late::Drop),
    ];
    let keys = keys.map(|(title, keys)| changed(title, Workload { keys, ..now.clone() }, retries));
    let balancer = balancer.map(|(title, policy)| {
        (Offer::new(title, &format!("set balancer={policy}")), config.modes.balancer == policy)
    });
    let retrying = retrying.map(|(title, retries)| changed(title, now.clone(), retries));
    let queues = queues.map(|(title, queue, late)| {
        let is_set = (config.capacity.queue, config.capacity.late) == (queue, late);
        (Offer::new(title, &format!("set queue={queue} late={late}")), is_set)
    });
    let all = [
        ("table", text!("Table"), text!("Sends the same traffic to another table."), tables),
        (
            "requests",
            text!("Requests"),
            text!("Each stored item is requested equally often."),
            requests.to_vec(),
        ),
        (
            "keys",
            text!("Keys"),
            text!("The hot key k0001 gets 80% of the requests."),
            keys.to_vec(),
        ),
        (
            "balancer",
            text!("Balancer"),
            text!("The balancer moves token ranges from busy nodes to quiet ones."),
            balancer.to_vec(),
        ),
        (
            "retries",
            text!("Clients retry"),
            text!(
                "With backoff, a client waits before each retry. A budget allows one retry for ten successes."
            ),
            retrying.to_vec(),
        ),
        (
            "queues",
            text!("Queues"),
            text!(
                "A full queue refuses a request at once. Drop late skips a request that has timed out."
            ),
            queues.to_vec(),
        ),
    ];
    let applies = |it: &Choice| match it.id {
        "table" => is_stored && has_tables,
        "requests" => is_stored && world.table(&now.table).is_some_and(target::takes_writes),
        "keys" => !is_stored,
        "balancer" => world.has(Capability::Tokens),
        "queues" => has_capacity(world),
        _ => true,
    };
    let all = all.map(|(id, label, about, options)| Choice { id, label, about, options });
    all.into_iter().filter(applies).collect()
}
