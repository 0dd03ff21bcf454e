//! Draws a history: first one that a single copy could give, and then, for the answer no, one wrong value.

use crate::practice::Line;
use crate::practice::dice::Dice;
use ringscope_engine::base::{Result, joined};

const CLIENTS: [&str; 4] = ["Ann", "Bob", "Cy", "Dee"];

struct Call {
    client: usize,
    began: usize,
    ended: usize,
    /// The value that it finds, and the one that it writes.
    found: Option<usize>,
    written: Option<usize>,
}

pub(super) fn draw(line: &mut Line, dice: &mut Dice) -> Result<()> {
    line.fill("start", 0);
    let (start, mut calls) = (line.number("start", 0..=99)? as usize, times(dice));
    let mut points = Vec::from_iter(
        calls.iter().enumerate().map(|(at, it)| (dice.between(10 * it.began, 10 * it.ended), at)),
    );
    points.sort();
    // In the order of their writes, the values would tell that order.
    let (mut fresh, mut values) =
        (dice.order(9).into_iter().map(|it| it + 1).filter(|it| *it != start), vec![start]);
    for (_, at) in points {
        let (value, kind) =
            (values.last().copied(), dice.below(if dice.level == 3 { 6 } else { 5 }));
        calls[at].found = value.filter(|_| kind >= 2);
        calls[at].written = [0, 1, 5].contains(&kind).then(|| fresh.next()).flatten();
        values.extend(calls[at].written);
    }
    let reads = Vec::from_iter((0..calls.len()).filter(|it| calls[*it].written.is_none()));
    if !dice.says_yes() && !reads.is_empty() {
        let read = &mut calls[dice.pick(&reads)];
        // From level 2 on, the wrong value is the one before the right one.
        let older = values.windows(2).find(|it| Some(it[1]) == read.found && dice.level > 1);
        read.found = Some(older.map_or_else(|| dice.pick(&values), |it| it[0]));
    }
    calls.sort_by_key(|it| (it.client, it.began));
    line.fill("operations", joined(calls.iter().map(written), " "));
    Ok(())
}

/// Draws bars that never touch, are at least two units long, and overlap only between clients.
fn times(dice: &mut Dice) -> Vec<Call> {
    let (count, clients) =
        (dice.by_level([[3, 3], [4, 5], [6, 6]]), dice.by_level([[2, 3], [3, 3], [3, 4]]));
    let (mut calls, mut open) = (Vec::<Call>::new(), Vec::<usize>::new());
    for time in 0.. {
        let idle = Vec::from_iter(
            (0..clients).filter(|client| open.iter().all(|it| calls[*it].client != *client)),
        );
        let due = Vec::from_iter(open.iter().copied().filter(|it| calls[*it].began + 2 <= time));
        if calls.len() < count && !idle.is_empty() && (due.is_empty() || dice.below(2) == 0) {
            let unused =
                idle.iter().copied().find(|client| calls.iter().all(|it| it.client != *client));
            open.push(calls.len());
            calls.push(Call {
                client: unused.unwrap_or_else(|| dice.pick(&idle)),
                began: time,
                ended: time,
                found: None,
                written: None,
            });
        } else if !due.is_empty() {
            let at = dice.pick(&due);
            calls[at].ended = time;
            open.retain(|it| *it != at);
        } else if open.is_empty() {
            break;
        }
    }
    calls
}

fn written(Call { client, began, ended, found, written }: &Call) -> String {
    let action = match (found, written) {
        (Some(from), Some(to)) => format!("c{from}>{to}"),
        (Some(value), None) => format!("r{value}"),
        (None, value) => format!("w{}", value.unwrap_or_default()),
    };
    format!("{}:{action}@{began}-{ended}", CLIENTS[*client])
}
