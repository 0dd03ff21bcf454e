//! The controls of traffic. Each is an [`Offer`]: commands, which can be shared, undone and replayed.

use super::limit::{self, CAPACITY};
use super::{has_capacity, target};
use crate::drawing::picture::Offer;
use crate::session::PageSession;
use crate::text;
use ringscope_engine::base::{Duration, NodeId};
use ringscope_engine::protocol::{Capability, Limit};
use ringscope_engine::ring::Placement;
use ringscope_engine::sim::{Command, Retries, Running, Workload, World};

/// The share of what the cluster can serve at which traffic begins, in percent.
const CALM: u32 = 60;
/// Number of commands among which an earlier workload is sought. A server's log can be long.
const LOOKED_BACK: usize = 200;
const RUSH: Duration = Duration::from_ms(3_000);

/// The slider of the rate, in requests per second.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Slider {
    /// The sum of all workloads, apart from a rush.
    pub rate: u32,
    /// The distance between two positions, and the least rate.
    pub step: u32,
    pub most: u32,
    /// The rate that the running nodes can serve, if its load is even.
    pub limit: u32,
    /// The command that sets a rate, up to that number.
    command: String,
    /// The part of the rate that the slider does not change.
    others: u32,
}

impl Slider {
    /// Overload begins in its middle, unless a command has set a rate beyond its end.
    pub fn of(world: &World) -> Option<Self> {
        let running = main_workload(world)?;
        let steady = world.workloads().into_iter().filter(|it| !it.workload.is_short());
        let others = steady.filter(|it| it.id != running.id).map(|it| it.workload.rate).sum();
        let full = limit::of_members(world, &running.workload);
        let (rate, step) = (others + running.workload.rate, step(full));
        let most = (2 * full).max(rate).next_multiple_of(step).min(others + Workload::MAX_RATE);
        Some(Self {
            rate,
            step,
            most,
            limit: limit::of_running(world, &running.workload),
            others,
            command: format!("workload set {} rate=", running.id),
        })
    }

    pub fn command(&self, rate: u32) -> String {
        format!("{}{}", self.command, rate.saturating_sub(self.others).max(1))
    }
}

/// Returns the workload that the controls act on: the latest one that is no rush.
pub(super) fn main_workload(world: &World) -> Option<&Running> {
    world.workloads().into_iter().max_by_key(|it| (!it.workload.is_short(), it.since))
}

/// Returns a power of ten that gives the slider between 12 and 120 positions.
fn step(limit: u32) -> u32 {
    10_u32.pow((limit / 6).max(1).ilog10())
}

/// Returns the nearest position of the slider to a share of the limit.
fn share_of_limit(world: &World, workload: &Workload, percent: u32) -> u32 {
    let limit = limit::of_members(world, workload);
    let step = step(limit);
    ((limit * percent / 100 + step / 2) / step).max(1) * step
}

pub(super) fn start(workload: Workload, retries: Retries) -> String {
    ringscope_syntax::command_line(&Command::start_workload(workload, retries))
}

/// Gives the nodes a capacity, if they have none.
pub fn give_capacity(world: &World) -> Option<Offer> {
    let script = format!("set capacity={CAPACITY}");
    (!has_capacity(world)).then(|| Offer::new(text!("Give the nodes a capacity"), &script))
}

/// Undoes that.
pub fn remove_capacity(world: &World) -> Option<Offer> {
    let is_shared = world.config().capacity.operations != Limit::OFF;
    is_shared.then(|| Offer::new(text!("Remove the capacity"), "set capacity=off"))
}

/// Starts calm traffic that reads the current table.
pub fn send(session: &PageSession) -> Offer {
    calm(text!("Send traffic"), session.world(), target::reads(session))
}

/// The same for a minute. A view has no slider, so its traffic should end by itself.
pub fn send_a_minute(session: &PageSession) -> Offer {
    let span = Some(Duration::from_ms(60_000));
    calm(text!("Send traffic"), session.world(), Workload { span, ..target::reads(session) })
}

/// Starts calm traffic that writes, if the current table has the reader's own items.
pub fn send_writes(session: &PageSession) -> Option<Offer> {
    let writes = Workload { reads: 0, ..target::reads(session) };
    (target::is_stored(&writes) && target::takes_writes(session.current_table()?))
        .then(|| calm(text!("Send writes"), session.world(), writes))
}

fn calm(title: &str, world: &World, workload: Workload) -> Offer {
    let Workload { span, reads, table, .. } = &workload;
    // Two of the reader's tables can only be compared at the same rate.
    let is_alike = |it: &&Workload| target::is_stored(it) && it.reads == *reads && !it.is_short();
    let mut earlier =
        world.run().iter().rev().take(LOOKED_BACK).filter(|_| target::is_stored(&workload));
    let rate = earlier.find_map(|it| Some(it.command.workload().filter(is_alike)?.rate));
    let rate = rate.unwrap_or_else(|| share_of_limit(world, &workload, CALM));
    let span = span.map(|it| format!("{it} "));
    let keys = if target::is_stored(&workload) { " keys=stored" } else { "" };
    let (span, table) = (span.unwrap_or_default(), ringscope_syntax::quoted(table.as_str()));
    let start = format!("workload {span}rate={rate} reads={reads}{keys} table={table}");
    let capacity = give_capacity(world).into_iter().flat_map(|it| it.commands);
    let commands = capacity.chain((!world.has_workload()).then_some(start)).collect();
    Offer { title: title.into(), commands }
}

/// Adds twice as many requests as the cluster can serve, for a few seconds.
pub fn rush(world: &World) -> Option<Offer> {
    let running = main_workload(world)?;
    let rate = share_of_limit(world, &running.workload, 200);
    let rush = Workload { span: Some(RUSH), rate, ..running.workload.clone() };
    Some(Offer::new(text!("Start a rush"), &start(rush, world.retries(running.id))))
}

/// Adds a node that relieves all others. With one token each, it would only halve one range, so the
/// tokens are spaced anew, unless their positions are the reader's.
pub fn add_node(world: &World) -> Offer {
    let basis = &world.preference_lists().topology().basis;
    let has_single_tokens = world.has(Capability::Tokens)
        && world.config().layout.positions().is_none()
        && (basis.placement, basis.vnodes) == (Placement::EvenTokens, 1);
    Offer::new(text!("Add a node"), if has_single_tokens { "add\nvnodes 1" } else { "add" })
}

/// Restarts a node that is down, or else crashes one.
pub fn crash_or_restart(world: &World) -> Offer {
    let members = world.preference_lists().members();
    let node: NodeId = members[members.len() - 1];
    match members.iter().find(|it| !world.is_up(**it)) {
        Some(node) => Offer::new(text!("Restart {node}", node), &format!("restart {node}")),
        None => Offer::new(text!("Crash {node}", node), &format!("crash {node}")),
    }
}

pub fn stop() -> Offer {
    Offer::new(text!("Stop"), "workload stop")
}

/// A new cluster in which one node owns half of the ring, and refuses reads until the balancer has relieved
/// it. The cluster of a server is not replaced.
pub fn overload_a_node(session: &PageSession) -> Option<Offer> {
    let script =
        "cluster nodes=4 vnodes=4 n=1 r=1 w=1 seed=1 routing=token-aware capacity=100 queue=20
        workload rate=260 reads=100 table=Load
        run 4s
        set balancer=throughput";
    session.live().is_none().then(|| Offer::new(text!("Overload a node"), script))
}
