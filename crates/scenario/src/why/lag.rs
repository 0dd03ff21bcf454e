//! Copies that follow a table in the background, and are behind: an index, and another region.

use super::cause::{Cause, named_by, or_not_found};
use super::course::Course;
use super::delivery::{Mishap, lately};
use super::inquiry::Inquiry;
use super::past::Write;
use super::phrase::{add_new, phrase};
use crate::account::{Arrows, Instant};
use ringscope_engine::base::{ClientId, NodeId};
use ringscope_engine::protocol::{Address, Answer, MessageKind, Note};
use ringscope_engine::sim::{Command, Event, EventKind};

impl Inquiry<'_, '_> {
    pub fn not_indexed(&mut self, query: &Course, write: &Write) {
        let (past, client, readers) = (self.past, write.sent.client, query.account.voters());
        self.step(
            query.ended,
            query.client(),
            phrase!("The query read the index on {nodes}.", nodes = readers.clone()),
        );
        let sentence = phrase!(
            "{client} had changed {item} ({value}). That write did not wait for the index.",
            client,
            item = write.sent.key.in_table(),
            value = write.content()
        );
        self.step(write.instant(), Address::Client(client), sentence)
            .because([Cause::Request(write.request)]);
        let is_update = |note: &Note| matches!(note, Note::Queues { entry, stamp, .. } if entry.table() == query.sent.key.table() && write.stamps.contains(stamp));
        let queued = past.notes([write.began, query.ended]).find(|(.., note)| is_update(note));
        let stored = past.copies(write, query.ended).first().map(|it| (it.at, it.node));
        if let Some((at, node)) = queued.map(|(at, node, _)| (at, node)).or(stored) {
            for nodes in readers {
                let causes =
                    self.index_delay(query, [node, nodes], [at, query.read_at(nodes).max(at)]);
                let sentence = phrase!(
                    "The update of its index entry was still between {node} and {nodes}.",
                    node,
                    nodes
                );
                self.step(at, nodes, sentence).because(causes);
            }
        }
        self.end_chain(2);
        self.rule(
            "14-indexes-lag",
            phrase!("A global secondary index follows its table in the background."),
        );
    }

    /// Returns why the updates of an index that were sent in a span have not reached a replica.
    fn index_delay(
        &self,
        query: &Course,
        [sender, reader]: [NodeId; 2],
        span: [Instant; 2],
    ) -> Vec<Cause> {
        use MessageKind::{Append, AppendAck, Commit, Handoff, Index};
        let past = self.past;
        // With leaders, an update goes through the log of the index's partition.
        let replicas =
            if self.has_leaders() { past.world.owners(&query.sent.key) } else { &[reader][..] };
        let is_update = |kind, [_, to]: [Address; 2]| {
            matches!(kind, Index | Handoff | Append | AppendAck | Commit)
                && replicas.iter().any(|it| to == (*it).into())
        };
        let mut causes = [
            past.stopped(span, is_update),
            past.delayed(span, is_update),
            named_by(past.stops(sender, span)),
        ]
        .concat();
        causes.extend(past.erasure(reader, span).into_iter().flat_map(|it| named_by([it])));
        let messages = Arrows::from_iter(past.matching(span, |it| {
            it.request().is_none()
                && it
                    .message_kind()
                    .is_some_and(|kind| !kind.is_background() || matches!(kind, Index | Handoff))
        }));
        let mut updates = messages.iter().filter(|it| is_update(it.kind, [it.from, it.to]));
        let is_recent = |at: Instant| span[1].at.since(at.at) <= past.two_syncs();
        match past.suspicion(sender, reader, span[1]) {
            _ if !causes.is_empty() => causes,
            Some((_, causes)) => causes,
            None if is_recent(span[0])
                || updates.any(|it| {
                    Mishap::of(it, span[1]).is_some() || it.ended.is_some_and(is_recent)
                }) =>
            {
                past.under_way(causes, span[1])
            }
            None => or_not_found(causes),
        }
    }

    pub fn not_replicated(&mut self, read: &Course, write: &Write) {
        let (past, item) = (self.past, read.sent.key.in_region(None));
        let Some(table) = past.world.global_table(item.table()) else {
            self.responses(read);
            return self.end_chain(1);
        };
        let [here, there] =
            [&read.sent.key, &write.sent.key].map(|it| it.table().region().unwrap_or(table.home()));
        self.responses(read);
        let sentence = phrase!(
            "The newer write ({value}) had succeeded in the region {region}.",
            value = write.content(),
            region = there.to_string()
        );
        self.step(write.instant(), Address::Client(write.sent.client), sentence)
            .because([Cause::Request(write.request)]);
        let item = write.sent.key.in_region(None);
        let requests = past.requests([lately(write.began)[0], read.ended]);
        let requests = Vec::from_iter(
            requests
                .filter(|(_, it)| {
                    it.client == ClientId::REPLICATION && it.key.in_region(None) == item
                })
                .map(|(id, _)| id),
        );
        let is_own = |it: &EventKind| it.request().is_some_and(|it| requests.contains(&it));
        let events = Vec::from_iter(past.matching([past.start(), read.ended], is_own));
        let answer_of = |request| {
            events.iter().copied().find(
                |it| matches!(it.kind, EventKind::Answered { request: of, .. } if of == request),
            )
        };
        let is_success = |event: &&Event| {
            !matches!(event.kind, EventKind::Answered { answer: Answer::Failed(_), .. })
        };
        // A request that has failed before the write holds it up too, until it is repeated.
        let last_success = events.iter().copied().rfind(|it| {
            matches!(it.kind, EventKind::Answered { .. })
                && is_success(it)
                && Instant::of(it) < write.began
        });
        let mut causes = Vec::new();
        for request in requests.iter().copied().filter(|it| {
            answer_of(*it).is_none_or(|it| Some(it.seq) > last_success.map(|it| it.seq))
        }) {
            let own = events.iter().copied().filter(|it| it.kind.request() == Some(request));
            let has_succeeded = answer_of(request).is_some_and(|it| is_success(&it));
            let named = named_by(own).into_iter().filter(|cause| {
                cause.is(|it| match *it {
                    Command::SetRegionFault(region, _) => [here, there].contains(&region),
                    Command::Slow { .. } => true,
                    Command::SetClock { .. } => false,
                    _ => !has_succeeded,
                })
            });
            let before = causes.len();
            named.for_each(|it| add_new(&mut causes, it));
            if causes.len() > before {
                self.follow(request);
            }
        }
        let isolates = |it: &EventKind| matches!(it, EventKind::Commanded(command) if matches!(**command, Command::SetRegionFault(region, _) if [here, there].contains(&region)));
        causes.extend(named_by(past.matching([write.began, read.ended], isolates)));
        // It is under way while replication waits for a response, and for one latency after the last one.
        let is_under_way = requests.last().is_some_and(|last| {
            answer_of(*last).is_none_or(|it| {
                is_success(&it) && read.began.at.since(it.at) <= there.latency_to(here)
            })
        });
        let causes =
            if is_under_way { past.under_way(causes, read.ended) } else { or_not_found(causes) };
        let sentence = phrase!(
            "That write had not arrived in the region {region} yet.",
            region = here.to_string()
        );
        self.step(read.began, read.client(), sentence).because(causes);
        self.rule(
            "19-global-tables",
            phrase!(
                "Each region answers from its own copy, and gets the writes of the others later."
            ),
        );
    }
}
