//! With leaders: why a partition had no leader that could serve.

use super::cause::{Cause, blamed, setting};
use super::course::Course;
use super::delivery::{lately, separates};
use super::inquiry::Inquiry;
use super::interventions::Intervention;
use super::missed::is_consistent;
use super::past::Past;
use super::phrase::phrase;
use ringscope_engine::partition::News;
use ringscope_engine::protocol::Note;
use ringscope_engine::sim::Command;

impl Past<'_> {
    /// Returns the faults that have disturbed the partition of a request: those in force while it ran, or
    /// else the last one before.
    pub fn disturbances(&self, course: &Course) -> Vec<Cause> {
        let replicas = self.world.owners(&course.sent.key);
        let mut faults = self.during(course.span(), |it| separates(it, replicas));
        // A node that has lost its disk is missing until it is rebuilt.
        let is_rebuilt = |node, since| {
            self.notes([since, course.ended]).any(|it| it.1 == node && *it.2 == Note::Rebuilt)
        };
        faults.extend(self.interventions.before(course.began).filter(|it| {
            matches!(it.command, Command::Wipe(node) if replicas.contains(&node) && !is_rebuilt(node, it.began))
        }));
        if faults.is_empty() {
            let disturbs = |it: &&Intervention| match &it.command {
                Command::HandOver(order) => {
                    replicas.contains(&order.from) && it.began > lately(course.began)[0]
                }
                Command::Slow { node, .. } => {
                    replicas.contains(node) && it.overlaps(lately(course.ended))
                }
                _ => separates(it, replicas) && it.overlaps(lately(course.ended)),
            };
            faults.extend(self.interventions.before(course.ended).find(disturbs));
        }
        blamed(faults)
    }
}

impl Inquiry<'_, '_> {
    /// Adds the state of the election at the end of a request that needed a leader.
    pub fn leadership(&mut self, course: &Course) {
        let past = self.past;
        let Some(partition) = past.world.directory().of_item(&course.sent.key) else { return };
        let was_served = course.poll.as_ref().is_some_and(|it| it.is_reached);
        if was_served || !(course.is_write() || is_consistent(course)) {
            return;
        }
        let last = past.notes(lately(course.ended)).rev().find_map(|(at, node, note)| match note {
            Note::Partition {
                partition: id,
                news:
                    news @ (News::Elected { .. }
                    | News::Serves { .. }
                    | News::Stands { .. }
                    | News::StepsDown { .. }),
            } if *id == partition.id => Some((at, node, news)),
            _ => None,
        });
        let mut causes: Vec<Cause> =
            past.disturbances(course).into_iter().filter(|it| !self.has_named(it)).collect();
        let lease = past.config_at(course.began).modes.lease;
        let (instant, place, sentence) = match last {
            Some((at, node, News::Elected { wait, .. })) if wait.0 > 0 => {
                causes.push(setting("lease", lease));
                (
                    at,
                    node,
                    phrase!(
                        "{node} was elected, and had to wait {span} for the end of the old leader's lease.",
                        node,
                        span = *wait
                    ),
                )
            }
            Some((at, node, News::Serves { .. })) if at > course.began => (
                at,
                node,
                phrase!("{node} became the leader only while the request was under way.", node),
            ),
            Some((at, node, News::Stands { .. } | News::Elected { .. })) => {
                (at, node, phrase!("{node} stood for election, and could not lead yet.", node))
            }
            Some((at, node, News::StepsDown { .. })) => {
                (at, node, phrase!("{node} had stopped leading.", node))
            }
            _ if causes.is_empty() => return,
            _ => {
                let sentence = phrase!(
                    "No leader among {nodes} reached a majority.",
                    nodes = partition.nodes.clone()
                );
                (course.began, partition.leader, sentence)
            }
        };
        self.step(instant, place, sentence).because(causes);
        self.rule(
            "leader-failover",
            phrase!(
                "An item can be written only while its leader has the lease, and reaches a \
                 majority."
            ),
        );
    }
}
