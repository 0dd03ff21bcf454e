//! The lines that let time pass: `run` and `step`.

use ringscope_engine::base::{Error, EventSeq, Result, VirtualTime};
use ringscope_engine::sim::{Limits, World};
use ringscope_engine::travel::{Goal, History, Wait};
use ringscope_syntax::Line;

/// Runs a `run` or `step` line. Other lines take no time. The line stops early if the cluster makes
/// no progress, or after the work that one line may do. Then this returns why, and what still waits.
///
/// # Errors
/// If the line names more than one end, a time in the past, or too long a span.
pub fn pass_time(history: &mut History, line: &Line) -> Result<String> {
    let Some(goal) = goal_of(history.world(), line)? else { return Ok(String::new()) };
    Ok(Wait::new(goal, history.world()).finish(history).unwrap_or_default())
}

/// Returns the end of a `run` or `step` line; `None` for any other line.
pub(super) fn goal_of(world: &World, line: &Line) -> Result<Option<Goal>> {
    let now = world.now();
    let goal = match *line {
        Line::Run { span: None, until: None, after: None } => Goal::Idle,
        Line::Run { span: Some(span), until: None, after: None } => Goal::Time(now + span),
        Line::Run { span: None, until: None, after: Some(end) } => Goal::Events(EventSeq(end)),
        Line::Run { span: None, until: Some(until), after: None } if until.0 < now.0 => {
            return Err(Error::refused(format!(
                "{until} is in the past, the time is {now}: use goto {until} to go back"
            )));
        }
        Line::Run { span: None, until: Some(until), after: None } => {
            Goal::Time(VirtualTime(until.0))
        }
        Line::Run { .. } => {
            return Err(Error::invalid("give only one of a duration, until= and after="));
        }
        Line::Step(Some(count)) if count > Limits::BACKGROUND => {
            let most = Limits::BACKGROUND;
            return Err(Error::refused(format!(
                "step {count} is too many: at most {most} steps at a time"
            )));
        }
        Line::Step(count) => return Ok(Some(Goal::Steps(count.unwrap_or(1)))),
        _ => return Ok(None),
    };
    check_length(world, &goal)?;
    Ok(Some(goal))
}

/// Refuses a `run` beyond the end of virtual time, and one whose workloads take too many steps.
/// While a workload runs, no time can be skipped.
fn check_length(world: &World, goal: &Goal) -> Result<()> {
    let busy_until = match *goal {
        Goal::Time(end) if end > Limits::END => {
            return Err(Error::refused(format!("virtual time ends at {}", Limits::END)));
        }
        Goal::Time(end) => {
            let ends = world.workloads().into_iter().map(|running| running.ends());
            ends.map(|ends| ends.map_or(end, |ends| ends.min(end))).max()
        }
        _ => world.workloads_end(),
    };
    let most = Limits::BACKGROUND;
    match busy_until.is_some_and(|end| world.background_in(end.since(world.now())) > most) {
        true => Err(Error::refused(format!(
            "gossip, anti-entropy and workloads would take more than {most} simulation steps \
             until then: run for a shorter time, or reduce them"
        ))),
        false => Ok(()),
    }
}

/// Like [`pass_time`], without the reason why the line stopped early.
///
/// # Errors
/// As [`pass_time`].
pub fn let_time_pass(history: &mut History, line: &Line) -> Result<()> {
    pass_time(history, line).map(drop)
}
