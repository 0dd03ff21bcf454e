//! Plans as scenario files.

use std::fmt::Write as _;

use super::run::traced;
use super::{Plan, Step, Violation};
use ringscope_engine::protocol::Capability;
use ringscope_scenario::session_log;

/// Writes a plan as a scenario, with the actual contexts. It ends where the checker found a
/// violation, if it did. `violation` is added as a comment.
pub fn to_scenario(plan: &Plan, violation: Option<&Violation>) -> String {
    let mut text = String::new();
    if let Some(violation) = violation {
        let _ = writeln!(text, "# {violation}");
    }
    let Some(world) = traced(plan) else {
        let _ = writeln!(text, "# The engine panicked. These are the steps of the plan:");
        for (at, step) in &plan.steps {
            let _ = writeln!(text, "# {at} {step}");
        }
        let _ = writeln!(text, "{}", plan.config);
        return text;
    };
    text += &session_log(&world);
    for key in (0..Plan::KEYS).filter(|key| is_requested(plan, *key)) {
        let _ = writeln!(text, "replicas T {}", plan.key(key).key());
    }
    text + if plan.config.modes.has(Capability::Partitions) {
        "partitions\nnodes\n"
    } else {
        "hints\nnodes\n"
    }
}

fn is_requested(plan: &Plan, item: u8) -> bool {
    plan.steps.iter().any(|(_, step)| matches!(step, Step::Ask { key, .. } if *key == item))
}

impl std::fmt::Display for Step {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Step::Ask { client, key, planned, own_quorum } => {
                write!(f, "{client}: {planned:?} {}", Plan::name(*key))?;
                own_quorum.iter().try_for_each(|votes| write!(f, ", with a quorum of {votes}"))
            }
            Step::Fault(command) => command.fmt(f),
        }
    }
}
