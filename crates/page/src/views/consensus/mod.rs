//! The view Consensus: the ballots about one item. Each replica has a lane with its promises and its
//! accepted values. Ballots are numbered in their order, from the lowest that the page knows.

mod phases;

use super::Frame;
use super::offer::{Offer, new_table, running_replicas, via};
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, Ink, Picture, Sheet, pill_width};
use crate::item::Values;
use crate::session::PageSession;
use crate::text;
use phases::{Outcome, Phase, Phases, Reply};
use ringscope_engine::data::{Item, TableName};
use ringscope_engine::protocol::{Action, Write};
use ringscope_engine::sim::World;

const ROW: f64 = 44.0;

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let (world, journal) = (session.world(), session.journal::<Phases>());
    let focus = frame.scene.focus.as_ref().map(|it| &it.key);
    let in_focus = journal.all.iter().rfind(|it| Some(&it.request.key) == focus);
    let of_user =
        journal.all.iter().rfind(|it| it.request.key.table().as_str() != TableName::LEDGER);
    let Some(key) = in_focus.or(of_user).map(|it| &it.request.key) else {
        return Picture::empty(
            text!("No consensus round yet"),
            text!(
                "Replicas agree on a conditional write in two phases: a majority promises a ballot, and then accepts its value."
            ),
            example(world),
        );
    };
    let phases: Vec<&Phase> = journal.all.iter().filter(|it| it.request.key == *key).collect();
    let number = |phase: &Phase| {
        phases.iter().filter(|it| !it.is_accept && it.ballot <= phase.ballot).count()
    };
    let item = frame.scene.item.as_ref().filter(|it| it.log.key == *key);
    let contents: Vec<&Item> =
        phases.iter().rev().filter_map(|it| it.content.as_ref()?.as_deref()).collect();
    let values = item
        .map_or_else(|| Values::of(world.table(key.table()), &contents), |it| it.values.clone());
    let value = |phase: &Phase| {
        if let Action::Write(Write::Lock { .. } | Write::Confirm { .. }, _) = phase.request.action {
            return text!("Lock").to_owned();
        }
        let content = phase.content.clone().or_else(|| Some(item?.log.version(phase.ballot)?.item));
        content
            .map_or_else(|| text!("accepted").to_owned(), |it| values.of_item(it.as_deref()).short)
    };

    // The ring may have changed since these rounds.
    let mut replicas = world.preference_lists().at(key.position).to_vec();
    for (node, _) in phases.iter().flat_map(|it| &it.replies) {
        if !replicas.contains(node) {
            replicas.push(*node);
        }
    }
    let mut sheet = Sheet::new(frame.size, &[text!("Phase"), text!("Result")]);
    let (lane, y) = (sheet.width / replicas.len() as f64, sheet.row(30.0));
    let lanes = || replicas.iter().enumerate().map(|(at, node)| (*node, (at as f64 + 0.5) * lane));
    for (node, x) in lanes() {
        sheet.node_within(lane, Point::new(x, y), (lane / 2.0).min(13.0), node, world.is_up(node));
        sheet.facts.columns.push(text::name(node));
    }
    let shown = &phases[phases.len().saturating_sub(sheet.fitting_rows(ROW, 0.0).max(4))..];
    let height = sheet.share(shown.len().max(6), 0.0, [ROW, 62.0]);
    for phase in shown {
        let (y, number) = (sheet.row(height), number(phase));
        let client = frame.scene.client_name(phase.request.client);
        let name = match phase.is_accept {
            false => text!("Ballot {number}: prepare ({client})", number, client),
            true => text!("Ballot {number}: accept ({client})", number, client),
        };
        let (result, ink) = result(phase);
        sheet.rule(0.0, y - height / 2.0);
        let room = sheet.right(y - 12.0, &result, ink);
        sheet.text(Point::new(0.0, y - 12.0), Anchor::Start, &name, Ink::Plain, room);
        let mut facts = vec![name, result];
        for (node, x) in lanes() {
            let (words, short, ink) = match phase.reply(node) {
                Some(Reply::Agreed) if phase.is_accept => (
                    format!("{number}: {}", value(phase)),
                    value(phase),
                    if phase.is_chosen() { Ink::Good } else { Ink::Warn },
                ),
                Some(Reply::Agreed) => {
                    (text!("promise {number}", number), number.to_string(), Ink::Accent)
                }
                Some(Reply::Refused) => (text!("refused").into(), "✗".into(), Ink::Bad),
                Some(Reply::Down) => (text!("down").into(), "–".into(), Ink::Plain),
                Some(Reply::Silent) => (text!("timeout").into(), "–".into(), Ink::Plain),
                None => (String::new(), String::new(), Ink::Plain),
            };
            let fits = pill_width(&words) <= lane - 3.0;
            sheet.pill(Point::new(x, y + 8.0), if fits { &words } else { &short }, ink, lane - 3.0);
            facts.push(words);
        }
        sheet.facts.rows.push(facts);
    }
    sheet.offers.push(example(world));
    let (key, last) = (key.in_table(), phases[phases.len() - 1]);
    let title = match phases.iter().filter(|it| it.is_chosen()).max_by_key(|it| it.ballot) {
        _ if last.outcome == Some(Outcome::Failed) && !last.is_chosen() => {
            text!("{key}: ballot {number} failed", key, number = number(last))
        }
        Some(chosen) => text!(
            "{key}: ballot {number} chose {value}",
            key,
            number = number(chosen),
            value = value(chosen)
        ),
        None if last.outcome.is_some() => text!("{key}: no new value was chosen", key),
        None => text!("{key}: no value is chosen yet", key),
    };
    let sentence = text!(
        "A replica refuses ballots below its promise. A value is chosen once {needed} of {count} accept it.",
        needed = last.needed,
        count = world.config().n
    );
    sheet.finish(title, sentence)
}

fn result(phase: &Phase) -> (String, Ink) {
    match phase.outcome {
        Some(Outcome::ConditionFailed) => (text!("condition failed").into(), Ink::Warn),
        _ if phase.is_chosen() => (text!("chosen").into(), Ink::Good),
        Some(Outcome::Preempted) => (text!("preempted").into(), Ink::Bad),
        Some(Outcome::Failed) => (text!("failed").into(), Ink::Bad),
        Some(Outcome::Reached) => (text!("majority").into(), Ink::Accent),
        None => (
            text!(
                "{count} of {all}",
                count = phase.agreed().min(phase.needed.into()),
                all = phase.needed
            ),
            Ink::Plain,
        ),
    }
}

fn example(world: &World) -> Offer {
    let table = new_table(world, "Seats");
    // One coordinator would take the writes in turn.
    let replicas = running_replicas(world, &table, "12A");
    let [one, other] = [replicas.first(), replicas.last()].map(via);
    let script = format!(
        r#"table {table} seat
        put {table} 12A '{{"name":"Ann"}}' if=absent wait=false {one}
        client2: put {table} 12A '{{"name":"Bob"}}' if=absent {other}"#
    );
    Offer::new(text!("Let clients race for a seat"), &script)
}
