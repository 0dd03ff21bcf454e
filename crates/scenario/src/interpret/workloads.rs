//! The lines that generate requests: those of a workload, and the puts of made-up items.

use crate::schema::schema_of;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::sim::{
    Command, Exponent, Fill, HotSet, KeyPattern, Keys, Retries, Workload, World,
};
use ringscope_syntax::{Line, Term};

/// Table of a workload that names none.
const TABLE: &str = "Load";

/// Returns the engine's commands for a `workload` line.
pub(super) fn workload(world: &World, line: &Line) -> Result<Vec<Command>> {
    let Line::Workload { term, which, rate, reads, items, size, table, clients, .. } = line else {
        return Ok(Vec::new());
    };
    let span = match term {
        Some(Term::Stop) if rate.is_some() || names_more_than_rate(line) => {
            return Err(Error::invalid(
                "stop takes no settings: write workload stop, or workload stop w1",
            ));
        }
        Some(Term::Stop) => return Ok(vec![Command::StopWorkload(*which)]),
        Some(Term::Set) => {
            let rate = rate.filter(|_| !names_more_than_rate(line)).ok_or_else(|| {
                Error::invalid(
                    "only the rate of a running workload can change: workload set rate=500",
                )
            })?;
            return Ok(vec![Command::SetRate(*which, rate)]);
        }
        Some(Term::For(span)) => Some(*span),
        None => None,
    };
    if let Some(id) = which {
        return Err(Error::invalid(format!(
            "{id} can only follow stop or set, as in workload stop {id}"
        )));
    }
    if keys(line)? == Keys::Stored && (items.is_some() || size.is_some()) {
        return Err(Error::invalid(
            "keys=stored uses the table's own items, so it takes neither items= nor size=",
        ));
    }
    let (schema, is_new) = schema_of(world, table.as_deref().unwrap_or(TABLE))?;
    let usual = Workload::of(schema.name.clone());
    let workload = Workload {
        span,
        rate: rate.unwrap_or(usual.rate),
        reads: reads.unwrap_or(usual.reads),
        items: items.unwrap_or(usual.items),
        keys: keys(line)?,
        size: size.unwrap_or(usual.size),
        clients: clients.unwrap_or(usual.clients),
        ..usual
    };
    let start = Command::start_workload(workload, retries(line));
    Ok(is_new.then_some(Command::DefineTable(schema)).into_iter().chain([start]).collect())
}

/// Returns the engine's command for a `fill` line.
pub(super) fn fill(line: &Line) -> Result<Vec<Command>> {
    let Line::Fill { table, count, recipe, seed, .. } = line else { return Ok(Vec::new()) };
    let (recipe, seed) = (recipe.clone().unwrap_or_default(), seed.unwrap_or(1));
    Ok(vec![Command::Fill(Box::new(Fill { table: table.parse()?, count: *count, recipe, seed }))])
}

/// Whether a line has any option of a new workload, apart from its rate.
fn names_more_than_rate(line: &Line) -> bool {
    let Line::Workload { reads, items, keys, exponent, hot, size, table, clients, .. } = line
    else {
        return false;
    };
    let options = (reads, items, keys, exponent, hot, size, table, clients);
    !matches!(options, (None, None, None, None, None, None, None, None))
        || !matches!(line, Line::Workload { retries: None, backoff: None, budget: None, .. })
}

fn retries(line: &Line) -> Retries {
    let Line::Workload { retries, backoff, budget, .. } = *line else { return Retries::default() };
    Retries { times: retries.unwrap_or(0), backoff: backoff.unwrap_or_default(), budget }
}

/// Returns the distribution of keys. An option that belongs to one distribution also selects it.
fn keys(line: &Line) -> Result<Keys> {
    let Line::Workload { keys, exponent, hot, .. } = *line else { return Ok(Keys::Uniform) };
    match (keys, exponent, hot) {
        (None, None, None) | (Some(KeyPattern::Uniform), None, None) => Ok(Keys::Uniform),
        (Some(KeyPattern::Sequential), None, None) => Ok(Keys::Sequential),
        (Some(KeyPattern::Stored), None, None) => Ok(Keys::Stored),
        (None | Some(KeyPattern::Zipf), exponent, None) => {
            Ok(Keys::Zipf(exponent.unwrap_or(Exponent::USUAL)))
        }
        (None | Some(KeyPattern::HotSet), None, hot) => {
            Ok(Keys::HotSet(hot.unwrap_or(HotSet::USUAL)))
        }
        _ => Err(Error::invalid("exponent= needs keys=zipf, and hot= needs keys=hot-set")),
    }
}
