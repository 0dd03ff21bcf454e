//! Copies that follow a table in the background, and are behind: an index, and another region.

use super::cause::{Cause, blamed};
use super::course::{Course, hops};
use super::delivery::{or_slower, separates};
use super::finding::Update;
use super::inquiry::Inquiry;
use super::missed::read_at;
use super::past::Write;
use super::phrase::phrase;
use ringscope_engine::protocol::{Address, MessageKind};
use ringscope_engine::sim::Command;

impl Inquiry<'_, '_> {
    pub fn not_indexed(&mut self, query: &Course, update: &Update) {
        let Update { write, sender, queued, receivers } = update;
        let (past, sender, client) = (self.past, *sender, write.sent.client);
        self.step(
            query.ended,
            query.client(),
            phrase!("The query read the index on {nodes}.", nodes = query.counted()),
        );
        self.follow(write.request);
        let sentence = phrase!(
            "{client} had changed {item} ({value}). That write did not wait for the index.",
            client,
            item = write.sent.key.in_table(),
            value = write.content()
        );
        self.step(write.answer.map_or(write.began, |it| it.1), Address::Client(client), sentence)
            .because([Cause::Request(write.request)]);
        for &nodes in receivers {
            let span = [*queued, read_at(query, nodes).max(*queued)];
            let is_update = |kind| matches!(kind, Some(MessageKind::Index | MessageKind::Handoff));
            let sent = hops(
                past.events(span).iter().copied().filter(|it| is_update(it.kind.message_kind())),
            );
            let mishap = sent
                .iter()
                .find(|it| it.joins(sender, nodes))
                .and_then(|it| past.mishap(it, span[1]));
            let mut causes = mishap.map(|it| it.1).unwrap_or_default();
            causes.retain(|it| *it != Cause::Slower);
            // With leaders, an update also needs a majority of the index's replicas.
            let involved = [
                &[sender, nodes][..],
                if self.has_leaders() { past.world.owners(&query.sent.key) } else { &[] },
            ]
            .concat();
            causes.extend(blamed(past.during(span, |it| {
                separates(it, &involved)
                    || it.slows(nodes)
                    || it.delays(sender.into(), nodes.into())
            })));
            let sentence = phrase!(
                "The update of its index entry was still between {node} and {nodes}.",
                node = sender,
                nodes
            );
            self.step(*queued, nodes, sentence).because(or_slower(causes));
        }
        self.rule(
            "14-indexes-lag",
            phrase!("A global secondary index follows its table in the background."),
        );
    }

    pub fn not_replicated(&mut self, read: &Course, write: &Write) {
        let past = self.past;
        let Some(table) = past.world.global_table(read.sent.key.in_region(None).table()) else {
            return;
        };
        let [here, there] =
            [&read.sent.key, &write.sent.key].map(|it| it.table().region().unwrap_or(table.home()));
        self.responses(read);
        self.follow(write.request);
        let acknowledged = write.answer.map_or(write.began, |it| it.1);
        let sentence = phrase!(
            "The newer write ({value}) had succeeded in the region {region}.",
            value = write.content(),
            region = there.to_string()
        );
        self.step(acknowledged, Address::Client(write.sent.client), sentence)
            .because([Cause::Request(write.request)]);
        let [ours, theirs] = [&read.sent.key, &write.sent.key].map(|it| past.world.owners(it));
        let faults = past.during([write.began, read.ended], |it| match it.command {
            Command::SetRegionFault(region, _) => [here, there].contains(&region),
            _ => separates(it, ours) || separates(it, theirs),
        });
        let sentence = phrase!(
            "That write had not arrived in the region {region} yet.",
            region = here.to_string()
        );
        self.step(read.began, read.client(), sentence).because(or_slower(blamed(faults)));
        self.rule(
            "19-global-tables",
            phrase!(
                "Each region answers from its own copy, and gets the writes of the others later."
            ),
        );
    }
}
