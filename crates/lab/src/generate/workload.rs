//! Draws the requests of a run.

use super::{Layout, Steps, one_in_hundred};
use crate::{Begin, Expected, Plan, PlannedRequest, SentContext, Step, TablePart};
use ringscope_engine::base::{ClientId, Duration, RandomStream, VirtualTime};
use ringscope_engine::data::Resolution;

/// Draws the requests of a few clients for a few items, so that they conflict.
pub(super) fn draw(
    seed: u64,
    ops: u32,
    layout: Layout,
    resolution: Resolution,
    has_collections: bool,
) -> Steps {
    let mut stream = RandomStream::new(seed, "workload");
    let clients = 1 + stream.below(5);
    let keys = 1 + stream.below(Plan::KEYS.into());
    let (gets, deletes) = (25 + stream.below(35), 3 + stream.below(20));
    let quiet = (layout.span.0 - layout.burst.0) / layout.bursts.saturating_sub(1).max(1);
    let mut rounds = Rounds::new(seed, resolution);
    let mut pages = Pages::new(seed, resolution, has_collections);
    let mut steps = Steps::with_capacity(ops as usize + 32);
    for _ in 0..ops {
        // Uniformly distributed times have the same random gaps as independent arrivals.
        let begin = stream.below(layout.bursts) * quiet;
        let at = VirtualTime::ZERO + Duration(begin + stream.below(layout.burst.0));
        let client = ClientId(stream.below(clients) as u16);
        // Half of the requests are for the same item.
        let key = if one_in_hundred(&mut stream, 50) { 0 } else { stream.below(keys) as u8 };
        let draw = stream.below(100);
        let context = draw_context(&mut stream, resolution);
        let request = match draw {
            draw if draw < gets => PlannedRequest::Get,
            draw if draw < gets + deletes => PlannedRequest::Delete(context),
            _ => PlannedRequest::Put(context),
        };
        let request = pages.draw(rounds.draw(key, request));
        steps.push((at, Step::ask(client, key, request)));
    }
    steps
}

/// Gives some gets their own R, and some plain writes their own W, from 1 to `n`.
pub(super) fn give_own_quorums(seed: u64, n: u8, steps: &mut Steps) {
    let mut stream = RandomStream::new(seed, "quorums of requests");
    let share = 10 + stream.below(80);
    for (_, step) in steps {
        if let Step::Ask { planned, own_quorum, .. } = step
            && matches!(
                planned,
                PlannedRequest::Get | PlannedRequest::Put(_) | PlannedRequest::Delete(_)
            )
            && one_in_hundred(&mut stream, share)
        {
            *own_quorum = Some(1 + stream.below(n.into()) as u8);
        }
    }
}

/// How often items are read by queries and scans, and written by updates.
struct Pages {
    stream: RandomStream,
    /// Percentage of reads, and of conditional puts.
    pages: u64,
    updates: u64,
    has_collections: bool,
}

impl Pages {
    /// Half of the runs have no pages, and half no updates.
    fn new(seed: u64, resolution: Resolution, has_collections: bool) -> Self {
        let mut stream = RandomStream::new(seed, "pages");
        let mut share = || {
            let (any, share) = (one_in_hundred(&mut stream, 50), 10 + stream.below(60));
            if any && resolution == Resolution::LastWriterWins { share } else { 0 }
        };
        let (pages, updates) = (share(), share());
        Self { stream, pages, updates, has_collections }
    }

    fn draw(&mut self, request: PlannedRequest) -> PlannedRequest {
        let (draw, kind) = (self.stream.below(100), self.stream.below(100));
        match request {
            PlannedRequest::Get | PlannedRequest::GetConsistent if draw < self.pages => {
                PlannedRequest::Page { part: self.part(kind), consistent: kind % 4 > 0 }
            }
            PlannedRequest::PutIf(_) if draw < self.updates => {
                PlannedRequest::Count { again: kind < 30 }
            }
            request => request,
        }
    }

    fn part(&self, kind: u64) -> TablePart {
        let reverse = kind.is_multiple_of(3);
        match kind {
            0..20 if self.has_collections => {
                TablePart::ByLocalIndex { limit: 1 + kind as u32 % 5, reverse }
            }
            0..60 => TablePart::All { limit: 1 + kind as u32 % 7 },
            _ if !self.has_collections => TablePart::WHOLE_COLLECTION,
            _ => {
                let from = match kind % 5 {
                    0 => Begin::At,
                    1 => Begin::Behind,
                    _ => Begin::First,
                };
                TablePart::Collection { limit: 1 + kind as u32 % 4, from, reverse }
            }
        }
    }
}

/// Which items are written on conditions, and how often.
struct Rounds {
    stream: RandomStream,
    resolution: Resolution,
    /// Percentage of the requests for each item. At 100 the item is a *register*.
    share: [u64; Plan::KEYS as usize],
}

impl Rounds {
    /// Half of the runs have no conditional writes.
    fn new(seed: u64, resolution: Resolution) -> Self {
        let mut stream = RandomStream::new(seed, "rounds");
        let any = one_in_hundred(&mut stream, 50);
        let share = [(); Plan::KEYS as usize].map(|()| match stream.below(100) {
            _ if !any => 0,
            0..35 => 100,
            35..85 => 10 + stream.below(60),
            _ => 0,
        });
        Self { stream, resolution, share }
    }

    /// Turns some requests into conditional writes or strongly consistent reads.
    fn draw(&mut self, key: u8, request: PlannedRequest) -> PlannedRequest {
        let (chance, draw) = (self.stream.below(100), self.stream.below(100));
        if chance >= self.share[usize::from(key)] {
            return request;
        }
        let is_single = self.resolution == Resolution::LastWriterWins;
        match request {
            PlannedRequest::Get if draw < 75 => PlannedRequest::GetConsistent,
            PlannedRequest::Put(_) if is_single && draw < 25 => {
                PlannedRequest::PutIf(Expected::Absent)
            }
            PlannedRequest::Put(_) if is_single => PlannedRequest::PutIf(Expected::LastReturned),
            PlannedRequest::Delete(_) if is_single && draw < 10 => {
                PlannedRequest::DeleteIf(Expected::Absent)
            }
            PlannedRequest::Delete(_) if is_single => {
                PlannedRequest::DeleteIf(Expected::LastReturned)
            }
            request => request,
        }
    }
}

/// Mostly the context of the last read. Otherwise there would be more and more siblings.
fn draw_context(stream: &mut RandomStream, resolution: Resolution) -> SentContext {
    match (resolution, stream.below(100)) {
        (Resolution::Siblings, 0..75) => SentContext::LastRead,
        (Resolution::Siblings, 75..90) => SentContext::Older,
        _ => SentContext::Nothing,
    }
}
