//! Why a node's queue was long. The diagnosis is that of the status of traffic.

use super::cause::Cause;
use super::course::Course;
use super::delivery::lately;
use super::inquiry::Inquiry;
use super::phrase::{Phrase, phrase};
use ringscope_engine::base::Duration;
use ringscope_engine::protocol::Address;
use ringscope_engine::travel::{Overload, OverloadCause};

/// The share of retries among all requests from which they are the subject, in percent.
const STORM_SHARE: usize = 25;
/// A diagnosis is about the cursor. It covers the requests that have ended in this time before.
const COVERED: Duration = Duration::from_ms(2_000);

impl Inquiry<'_, '_> {
    /// If a step blames a node's capacity, says what has filled its queue, and makes the rule one about
    /// queues or retries.
    pub fn note_queues(&mut self, course: &Course) {
        let is_capacity =
            |it: &Cause| matches!(it, Cause::Setting(it) if it.starts_with("capacity"));
        let Some(at) = self.steps.iter().position(|it| it.causes.iter().any(is_capacity)) else {
            return;
        };
        let (history, span) = (self.past.history, lately(course.ended));
        let is_covered = history.world().now().since(course.ended.at) <= COVERED;
        let overload = match self.steps[at].place {
            Address::Node(node) if is_covered && history.world().has_workload() => {
                Overload::of_node(history.world(), history.metrics(), node)
            }
            _ => None,
        };
        let percent = 100 * self.past.retries(span) / self.past.requests(span).count().max(1);
        let retries = phrase!("Retries made up {percent}% of the recent requests.", percent);
        self.steps[at].remark = overload.and_then(diagnosis).or((percent > 0).then_some(retries));
        self.rule = None;
        match percent >= STORM_SHARE {
            true => self.rule(
                "retry-storm",
                phrase!(
                    "Each retry adds to the load, so retries can keep queues full after a rush \
                     has ended."
                ),
            ),
            false => self.rule(
                "queue",
                phrase!(
                    "A node does one operation at a time. What it cannot do at once waits in its \
                     queue."
                ),
            ),
        }
    }
}

fn diagnosis(Overload { nodes, cause }: Overload) -> Option<Phrase> {
    Some(match cause {
        OverloadCause::HotKey(key) => {
            phrase!(
                "The hot key {key} brings most of the work of {nodes}.",
                key = key.partition_text(),
                nodes
            )
        }
        OverloadCause::SlowNode(_) => {
            phrase!("Most other nodes are faster than {nodes}, and could do that work.", nodes)
        }
        OverloadCause::TooLittleCapacity(..) => {
            phrase!("New requests alone fill the capacity of {nodes}.", nodes)
        }
        OverloadCause::Rush => phrase!("The rush brings more work than {nodes} can do.", nodes),
        OverloadCause::Retries => {
            phrase!("Retries keep the queues full. New requests alone would fit.")
        }
        OverloadCause::Hints => {
            phrase!("Hints for other nodes overload {nodes}. New requests alone would fit.", nodes)
        }
        OverloadCause::IndexUpdates { .. } => {
            phrase!("Requests and index updates take all the time of {nodes}.", nodes)
        }
        OverloadCause::RingChanged => phrase!(
            "The ring has changed, so nodes discard their queues, and open requests begin again."
        ),
        OverloadCause::Backlog(_) => phrase!("Old requests are still ahead in the queues."),
        OverloadCause::NotKnown => return None,
    })
}
