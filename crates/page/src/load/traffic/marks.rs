//! The marks on the time axis of the charts: what the reader and the balancer have done.

use crate::load::balancer::{Moves, move_label};
use crate::session::PageSession;
use crate::text;
use crate::text::counts::grouped;
use ringscope_engine::base::{Duration, VirtualTime};
use ringscope_engine::protocol::load::Policy;
use ringscope_engine::ring::{Change, OperatorRequest};
use ringscope_engine::sim::{
    CapacityChanges, Command, Keys, Late, Retries, RunStep, Workload, World,
};

/// The changes of the rate that follow each other within this time are one move of the slider.
const ONE_MOVE: Duration = Duration::from_ms(700);

pub(super) struct Mark {
    pub at: VirtualTime,
    /// The length of a rush or a pause.
    pub span: Option<Duration>,
    pub words: String,
}

/// Returns the marks after a time, the latest of the reader's first.
pub(super) fn since(session: &PageSession, from: VirtualTime) -> Vec<Mark> {
    let (mut steps, mut marks) = (session.world().run().iter().rev(), Vec::new());
    let (mut next_rate, mut pause_ends) = (None::<VirtualTime>, Vec::new());
    while let Some(RunStep { at, command, .. }) = steps.next().filter(|it| it.at > from) {
        let is_passing = matches!(command, Command::SetRate(..))
            && next_rate.replace(at).is_some_and(|next| next.since(at) < ONE_MOVE);
        let span = match command {
            // A paused node that crashes is no longer paused.
            Command::Resume(node) | Command::Crash(node) | Command::Wipe(node) => {
                pause_ends.push((node, at));
                None
            }
            Command::Pause(node) => {
                let end = pause_ends.iter().rfind(|(paused, _)| *paused == node);
                Some(end.map_or(session.world().now(), |(_, end)| *end).since(at))
            }
            _ => command.workload().filter(|it| it.is_short()).and_then(|it| it.span),
        };
        let words = words(&command, steps.clone().map(|it| it.command), session.world());
        marks.extend(words.filter(|_| !is_passing).map(|words| Mark { at, span, words }));
    }
    let moves = session.journal::<Moves>();
    let moves = moves.steps.iter().filter(|it| it.0 > from);
    marks.extend(moves.map(|&(at, step)| Mark { at, span: None, words: move_label(step) }));
    marks
}

/// Whether the reader's latest change of the demand was a rush.
pub(super) fn had_rush(world: &World) -> bool {
    let is_rush = |step: RunStep| match step.command {
        Command::SetRate(..) => Some(false),
        command => command.workload().filter(|it| it.is_short()).map(|_| true),
    };
    // A server's log can be long.
    world.run().iter().rev().take(50).find_map(is_rush).unwrap_or(false)
}

fn start_of(command: Command) -> Option<(Workload, Retries)> {
    match command {
        Command::StartWorkload(workload) => Some((workload, Retries::default())),
        Command::StartRetrying(workload, retries) => Some((workload, retries)),
        _ => None,
    }
}

/// Returns the rate that a command sets, unless it is that of a rush.
fn steady_rate(command: Command) -> Option<u32> {
    match command {
        Command::SetRate(_, rate) => Some(rate),
        command => command.workload().filter(|it| !it.is_short()).map(|it| it.rate),
    }
}

/// Names a command in a word or two. `earlier` has those before it, the latest first.
fn words(
    command: &Command,
    mut earlier: impl Iterator<Item = Command> + Clone,
    world: &World,
) -> Option<String> {
    let rate = |rate: u32| text!("{rate}/s", rate = grouped(rate as usize));
    if let Some((workload, retries)) = start_of(command.clone()) {
        let has_new_rate = earlier.clone().find_map(steady_rate) != Some(workload.rate);
        let before = earlier.find_map(start_of)?;
        return Some(match () {
            () if workload.is_short() => text!("rush").into(),
            () if workload.table != before.0.table => workload.table.to_string(),
            () if has_new_rate => rate(workload.rate),
            () if workload.reads != before.0.reads => match workload.reads {
                0 => text!("only writes").into(),
                100 => text!("only reads").into(),
                percent => text!("{percent}% reads", percent),
            },
            () if workload.keys != before.0.keys => key_words(workload.keys).into(),
            () if retries != before.1 => retry_words(retries).into(),
            () => rate(workload.rate),
        });
    }
    Some(match *command {
        Command::SetRate(_, to) => rate(to),
        Command::Crash(node) | Command::Wipe(node) => text!("{node} down", node),
        Command::Pause(node) => text!("{node} paused", node),
        Command::Restart(node) => text!("{node} back", node),
        Command::Slow { node, by: Duration(0) } => text!("{node} at full speed", node),
        Command::Slow { node, .. } => text!("{node} slowed", node),
        Command::Split(_) => text!("network partition").into(),
        Command::Heal => text!("healed").into(),
        Command::SetQuorum { r, w } => format!("R {r}, W {w}"),
        Command::SetNodeCapacity(node, capacity) => {
            text!("{node}: capacity {capacity}", node, capacity)
        }
        Command::SetCapacity(changes) => match changes.operations {
            Some(capacity) => text!("capacity {capacity}", capacity),
            None => queue_words(changes),
        },
        Command::ChangeTopology(OperatorRequest::Change(
            Change::Add { node, .. } | Change::Join { node, .. },
        )) => {
            text!("{node} joins", node)
        }
        Command::ChangeTopology(OperatorRequest::Change(Change::Remove { node })) => {
            text!("{node} leaves", node)
        }
        Command::SetModes(modes) => {
            let policy = |it| if let Command::SetModes(it) = it { Some(it.balancer) } else { None };
            let first = world.initial_config().modes.balancer;
            match modes.balancer {
                same if same == earlier.find_map(policy).unwrap_or(first) => text!("new setting"),
                Policy::Off => text!("balancer off"),
                _ => text!("balancer on"),
            }
            .into()
        }
        _ => return None,
    })
}

fn key_words(keys: Keys) -> &'static str {
    match keys {
        Keys::Uniform | Keys::Sequential => text!("even keys"),
        Keys::HotSet(hot) if hot.items == 0 => text!("hot key"),
        Keys::Zipf(_) | Keys::HotSet(_) => text!("popular keys"),
        Keys::Stored => text!("stored keys"),
    }
}

fn retry_words(retries: Retries) -> &'static str {
    match retries {
        Retries { times: 0, .. } => text!("no retries"),
        Retries { budget: Some(_), .. } => text!("retry budget"),
        Retries { backoff: Duration(0), .. } => text!("retries"),
        Retries { .. } => text!("backoff"),
    }
}

fn queue_words(changes: CapacityChanges) -> String {
    match changes.queue.map(|limit| limit.get()) {
        _ if changes.late == Some(Late::Drop) => text!("drop late").into(),
        Some(Some(most)) => text!("queue ≤ {most}", most),
        Some(None) => text!("no queue limit").into(),
        None => text!("new setting").into(),
    }
}
