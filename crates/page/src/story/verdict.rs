//! The status of a request whose response lacks a write, or belongs to a lost one.

use super::{Status, Story, Tone};
use crate::text;
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::Verdict;

/// The versions that a verdict is about, in the reader's words. Empty if the item is not in the picture.
#[derive(Clone, Debug, Default)]
pub(crate) struct VerdictValues {
    pub found: Option<String>,
    /// The write that is missed or lost.
    pub missed: Option<String>,
    /// Whether no later write of the item is known.
    pub is_newest: bool,
    /// The earlier write that a lost one has lost against.
    pub winner: Option<String>,
}

impl Story {
    /// Whether it is a read that has missed an earlier write.
    pub fn is_stale(&self) -> bool {
        !self.is_write() && self.verdict.is_anomaly() && !self.is_outranked()
    }

    /// Whether it is a write that has lost against an earlier one, or a read that has returned that one.
    pub fn is_outranked(&self) -> bool {
        matches!(self.verdict, Verdict::Outranked { .. })
    }

    /// Says in one sentence what its response lacks, without any value.
    pub fn verdict_words(&self) -> Option<String> {
        let key = self.verdict.write()?.key.in_table();
        Some(match &self.verdict {
            Verdict::Stale(_) if self.client_request.key.is_entry() => {
                text!("{key} has changed, but its entry in the index has not yet.", key)
            }
            Verdict::Stale(_) if self.page().is_some() => {
                text!("A newer version of {key} had already been acknowledged.", key)
            }
            Verdict::Stale(_) => text!("A newer version had already been acknowledged.").into(),
            Verdict::Erased(_) => {
                text!("A write of {key} was acknowledged, but no node has it any more.", key)
            }
            Verdict::Resurrected(_) => {
                text!(
                    "{key} was deleted, but its tombstone was dropped before every replica had it.",
                    key
                )
            }
            Verdict::Outranked { .. } => {
                text!("The later write of {key} has a lower timestamp than the earlier one.", key)
            }
            Verdict::BehindOrigin(_) => {
                text!("Before the snapshot, a node had a newer version of {key}.", key)
            }
            Verdict::Fresh | Verdict::Deleted { .. } | Verdict::Unknown => return None,
        })
    }

    /// Returns the status of an anomaly. `usual` is the status without it.
    pub(super) fn anomaly_status(&self, values: VerdictValues, usual: &Status) -> Option<Status> {
        let (words, (answer, _)) = (self.verdict_words()?, self.answer.as_ref()?);
        let warn = |title: String, detail| Some(Status::new(Tone::Warn, title, detail));
        let VerdictValues { found, missed, is_newest, winner } = values;
        match (&self.verdict, found, missed) {
            (Verdict::Outranked { .. }, _, Some(lost))
                if let Some(earlier) = winner.filter(|it| *it != lost) =>
            {
                let detail = text!(
                    "The later write ({lost}) has a lower timestamp than the earlier one ({earlier}).",
                    lost,
                    earlier
                );
                match answer {
                    Answer::Written { .. } => {
                        warn(text!("Write succeeded, but is lost: {lost}", lost), detail)
                    }
                    Answer::Read { .. } => {
                        warn(text!("Read returned an earlier write: {earlier}", earlier), detail)
                    }
                    _ => warn(usual.title.clone(), detail),
                }
            }
            (Verdict::Outranked { .. }, ..) if matches!(answer, Answer::Written { .. }) => {
                warn(text!("Write succeeded, but is lost").into(), words)
            }
            _ if self.is_write() => {
                warn(usual.title.clone(), text!("It found an old version. {words}", words))
            }
            (Verdict::Stale(_), Some(value), Some(newest)) if value != newest => {
                let detail = match is_newest && !matches!(answer, Answer::Siblings { .. }) {
                    true => text!("The newest version is {newest}.", newest),
                    false => {
                        text!("A newer version ({newest}) had already been acknowledged.", newest)
                    }
                };
                warn(text!("Stale read: {value}", value), detail)
            }
            (Verdict::Erased(_), Some(value), Some(lost)) if value != lost => warn(
                text!("Read missed a lost write: {value}", value),
                text!("The write ({lost}) was acknowledged, but no node has it any more.", lost),
            ),
            (Verdict::Resurrected(_), Some(value), _) => {
                warn(text!("A deleted item is back: {value}", value), words)
            }
            (Verdict::Resurrected(_), ..) => warn(text!("A deleted item is back").into(), words),
            (Verdict::Erased(_) | Verdict::Outranked { .. }, ..) => {
                warn(text!("Read missed a lost write").into(), words)
            }
            (Verdict::BehindOrigin(_), ..) => {
                warn(text!("Read returned an older version").into(), words)
            }
            _ if self.page().is_some() => warn(text!("Stale answer").into(), words),
            _ => warn(text!("Stale read").into(), words),
        }
    }
}
