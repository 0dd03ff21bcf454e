//! Lines that move the cursor in a run, and manage its branches. They do not change the cluster, so
//! they are not commands of the engine, and session logs do not contain them.

use std::fmt::Write as _;
use std::sync::Arc;

use ringscope_engine::base::{Duration, Error, EventSeq, Result, VirtualTime, counted};
use ringscope_engine::data::Item;
use ringscope_engine::travel::{Comparison, Difference, History, Side, Target};
use ringscope_syntax::Line;

/// Number of events that one line may go back or forward.
const MAX_EVENTS: u64 = 10_000;
/// Number of simulation steps within which `forward` looks for the next event.
const MAX_HAPPENINGS: u32 = 100_000;
/// Number of differing items, and of commands, that a comparison lists.
const TOLD: usize = 12;

/// Runs a line about the run. Returns the position of the cursor afterwards, or the requested list;
/// `None` for any other line, and for `compare`, whose result a caller shows in its own way.
///
/// # Errors
/// If there is no such time, bookmark or branch. Then nothing has changed.
pub fn travel(history: &mut History, line: &Line) -> Result<Option<String>> {
    match line {
        Line::Back(count) => history.back_times(times(*count)?)?,
        Line::Forward(count) => {
            if let Some(report) = history.forward_times(times(*count)?, MAX_HAPPENINGS) {
                return Ok(Some(report + &position(history)));
            }
        }
        Line::Goto { place, event, mark } => history.go(&target(place, *event, mark)?)?,
        Line::Undo => history.go(&Target::BeforeLine)?,
        Line::Mark(name) => history.mark(name)?,
        Line::Branches => return Ok(Some(branches(history))),
        Line::Branch { name: Some(name), rename: None } => history.change_over(name)?,
        Line::Branch { name: None, rename: Some(name) } => history.rename(name)?,
        Line::Branch { .. } => {
            return Err(Error::invalid(
                "name the branch to switch to, such as: branch b2; or rename this one: branch \
                 rename=NAME",
            ));
        }
        Line::Discard(name) => {
            history.discard(name)?;
            return Ok(Some(branches(history)));
        }
        _ => return Ok(None),
    }
    Ok(Some(position(history)))
}

fn times(count: Option<u64>) -> Result<u64> {
    let count = count.unwrap_or(1);
    match count <= MAX_EVENTS {
        true => Ok(count),
        false => Err(Error::refused(format!(
            "{count} is too many: at most {MAX_EVENTS} events at a time"
        ))),
    }
}

fn target(place: &Option<String>, event: Option<u64>, mark: &Option<String>) -> Result<Target> {
    match (place.as_deref(), event, mark) {
        (Some("start"), None, None) => Ok(Target::Start),
        (Some("end"), None, None) => Ok(Target::End),
        (Some(instant), None, None) => {
            let since_zero: Duration = instant.parse()?;
            Ok(Target::At(VirtualTime::ZERO + since_zero))
        }
        (None, Some(event), None) => Ok(Target::After(EventSeq(event))),
        (None, None, Some(mark)) => Ok(Target::Mark(mark.clone())),
        _ => Err(Error::invalid("give a time such as 2.5s, or start, end, event=123 or mark=NAME")),
    }
}

/// Writes the position of the cursor.
fn position(history: &History) -> String {
    let (moment, branch) = (history.moment(), history.branch());
    let what = match history.is_at_end() {
        true => "at its end".to_owned(),
        false => format!("before event {} of {}", moment.events.0, branch.end.events.0),
    };
    format!("{} at {}, {what}\n", branch.name, moment.at)
}

/// Lists all branches, one per line, with a star at the present one.
fn branches(history: &History) -> String {
    let mut text = String::new();
    for branch in history.branches() {
        let star = if branch.id == history.branch().id { '*' } else { ' ' };
        let _ = writeln!(
            text,
            "{star} {}: {}; {}, {}, ends at {}",
            branch.name,
            branch.beginning,
            counted(branch.lines().count(), "command"),
            counted(branch.end.events.0, "event"),
            branch.end.at
        );
    }
    text
}

/// Reports the differences between two branches.
pub fn comparison(comparison: &Comparison) -> String {
    let mut text = match comparison.parted_at {
        Some(at) => format!("branched at {at}\n"),
        None => "no common history\n".to_owned(),
    };
    for side in &comparison.sides {
        let Side { name, end, commands, events, answered, failed } = side;
        let _ = writeln!(
            text,
            "{name}: {events} events, {answered} responses ({failed} failed), ends at {}",
            end.at
        );
        for command in commands.iter().take(TOLD) {
            let _ = writeln!(text, "  only here: {command}");
        }
        if commands.len() > TOLD {
            let _ = writeln!(text, "  and {} more commands", commands.len() - TOLD);
        }
    }
    let names = comparison.sides.each_ref().map(|side| side.name.as_str());
    if comparison.items.is_empty() {
        text += "no item differs\n";
    }
    for Difference { key, contents } in comparison.items.iter().take(TOLD) {
        let _ = writeln!(text, "{key}");
        for (name, items) in names.iter().zip(contents) {
            let _ = writeln!(text, "  {name}: {}", content(items));
        }
    }
    if comparison.items.len() > TOLD {
        let _ = writeln!(text, "and {} more items", comparison.items.len() - TOLD);
    }
    text
}

fn content(items: &[Arc<Item>]) -> String {
    match items.is_empty() {
        true => "no item".to_owned(),
        false => items.iter().map(|item| item.to_json()).collect::<Vec<_>>().join(" | "),
    }
}
