//! The limits of partitions, which hold whatever capacity their table has left.
//!
//! A put also needs the partitions of its entries in global indexes. Those of an update or a delete are
//! not known before it is evaluated, and are not charged.

use super::capacity::{cost, source_of};
use crate::base::Date;
use crate::data::{IndexSchema, TableSchema};
use crate::index::entry_key;
use crate::partition::{Directory, PartitionId};
use crate::protocol::{Action, Answer, ClientRequest, Failure, Tables};
use crate::ring::Token;
use crate::storage::ItemKey;

/// The use of one partition by a request.
struct Use<'a> {
    partition: PartitionId,
    position: Token,
    source: (&'a TableSchema, Option<&'a IndexSchema>),
    /// The position of the index among those of the table, if this is for an entry that is written.
    written_index: Option<u8>,
}

fn uses<'a>(
    directory: &Directory,
    tables: &'a Tables,
    action: &Action,
    key: &ItemKey,
) -> Vec<Use<'a>> {
    let Some(source @ (schema, _)) = source_of(key, tables) else { return Vec::new() };
    // A page of a scan counts for the partition in which it begins.
    let position = match action {
        Action::Page(page) => {
            page.after.as_ref().map(|it| it.position).or(page.arc().map(|it| it.0))
        }
        _ => None,
    };
    let position = position.unwrap_or(key.position);
    let own = directory.at(key.table(), position).map(|it| Use {
        partition: it.id,
        position,
        source,
        written_index: None,
    });
    let global = (0..).zip(&schema.indexes).filter(|(_, index)| index.is_global());
    let entries = global.filter_map(|(at, index)| {
        let entry = entry_key(schema, index, key.key(), action.item()?)?;
        let (partition, source) = (directory.of_item(&entry)?.id, (schema, Some(index)));
        Some(Use { partition, position: entry.position, source, written_index: Some(at) })
    });
    own.into_iter().chain(entries).collect()
}

/// Counts the request for an item. Returns a failure if one of its partitions has no units left.
pub(in crate::sim) fn lack(
    directory: &mut Directory,
    tables: &Tables,
    (action, key): (&Action, &ItemKey),
    (write_units, date): (u16, Date),
) -> Option<Failure> {
    uses(directory, tables, action, key).into_iter().find_map(|it| {
        let load = &mut directory.get_mut(it.partition)?.load;
        let has_room = load.admit((it.position, action.is_write()), write_units, date);
        (!has_room).then_some(Failure::PartitionThrottled(it.written_index))
    })
}

/// Charges the estimate for a request, or replaces that by the cost of its answer.
pub(in crate::sim) fn charge(
    directory: &mut Directory,
    tables: &Tables,
    request: &ClientRequest,
    answer: Option<&Answer>,
) {
    for (part, key) in request.keys().enumerate() {
        for it in uses(directory, tables, &request.action, key) {
            let cost = |answer| cost(it.source, &request.action, part, answer) as i64;
            let half_units = cost(answer) - answer.map_or(0, |_| cost(None));
            if let Some(partition) = directory.get_mut(it.partition) {
                partition.load.charge(request.action.is_write(), half_units);
            }
        }
    }
}
