//! Runs the commands of a lesson one at a time. Virtual time advances while a command waits for its
//! result, and stops afterwards, as on the command line. So a lesson has the same result here and
//! there, however fast the user reads.

use super::on_demand::not_loaded;
use super::{FollowUp, PageSession};
use crate::text;
use ringscope_engine::base::{Duration, Error, RequestId, Result, VirtualTime};
use ringscope_engine::sim::{TraceMode, World};
use ringscope_engine::travel::{Goal, Wait};
use ringscope_scenario::{Line, cluster_config};

/// Longest playback of a `run` command, in milliseconds of real time. Of a longer one, only the repairs
/// are played, and only for this long.
const WATCHED_MS: f64 = 12_000.0;
/// Longest `run` that is played as a time lapse, or whose repairs are played.
const LONGEST_PLAYED: Duration = Duration::from_ms(60_000);

/// The condition that ends a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Until {
    /// The request was answered.
    Answered(RequestId),
    /// The made-up items are written.
    Filled,
    /// Nothing is left to happen but background work.
    Quiet,
    /// Virtual time has reached this instant.
    At(VirtualTime),
}

impl From<Until> for Goal {
    fn from(until: Until) -> Self {
        match until {
            Until::Answered(request) => Goal::Completed(request),
            Until::Filled => Goal::Filled,
            Until::Quiet => Goal::Idle,
            Until::At(at) => Goal::Time(at),
        }
    }
}

impl PageSession {
    /// Starts a line of a lesson. A line that is still running finishes first.
    ///
    /// # Errors
    /// If the command is invalid, cannot run now, or does not act on the cluster.
    pub fn begin_line(&mut self, text: &str) -> Result<()> {
        self.finish_line();
        // Also if the user has paused playback: the new line has to be visible.
        self.set_playing(true);
        let result = self.begin(text);
        if !matches!(result, Ok(Some(_))) {
            self.pause_for_travel();
        }
        (self.line, self.line_ms) = (result?, 0.0);
        Ok(())
    }

    fn begin(&mut self, text: &str) -> Result<Option<Until>> {
        let (line, client) = self.parse(text)?;
        // A lesson gets a cluster of its own beside a server's.
        if let Some(config) = cluster_config(&line).filter(|_| self.history.is_live()) {
            self.replace(World::new(config)?);
            self.catch_up_with_events();
            return Ok(None);
        }
        self.lapse = match line {
            Line::Run { span: Some(span), until: None, after: None } => Some(span),
            _ => None,
        }
        .filter(|span| self.shows_waiting && *span <= LONGEST_PLAYED);
        if let Some(until) = self.playback_end(&line) {
            self.transcript.enter(text, String::new(), None, self.history.branch().id);
            return Ok(Some(until));
        }
        let is_allowed = !matches!(line, Line::Discard(_));
        let number = self.transcript.next_number();
        match is_allowed.then(|| self.run_and_log(text, &line, client)).transpose()? {
            Some(FollowUp::Done) if matches!(line, Line::Fill { .. }) => {
                return Ok(line.waits().then_some(Until::Filled));
            }
            Some(FollowUp::Done) => {
                let request = self.transcript.entry(number).and_then(|entry| entry.request);
                return Ok(request.filter(|_| line.waits()).map(Until::Answered));
            }
            Some(FollowUp::CodeNotLoaded) => return Err(not_loaded()),
            _ => {}
        }
        let error =
            Error::refused(text!("lessons cannot run this command: enter it in the command bar"));
        match is_allowed {
            true => self.transcript.refuse_newest(&error),
            false => self.transcript.refuse(text, &error),
        }
        Err(error)
    }

    /// Returns when a `run` command ends, or none if it is not played but finishes at once.
    fn playback_end(&self, line: &Line) -> Option<Until> {
        if self.world().has_workload() && self.lapse.is_none() {
            return None;
        }
        let until = match *line {
            Line::Run { span: None, until: None, after: None } => Some(Until::Quiet),
            Line::Run { span: Some(span), until: None, after: None } => {
                let is_short = span.0 as f64 <= self.pace.virtual_us(WATCHED_MS);
                let may_repair = || span <= LONGEST_PLAYED && !self.world().replicas_agree();
                (is_short || self.lapse.is_some() || may_repair())
                    .then(|| Until::At(self.world().now() + span))
            }
            _ => None,
        };
        until.filter(|until| self.ends_plainly(*until))
    }

    /// Whether a line reaches its end step by step: without stopping early, and without suspending
    /// background work. A copy of the world tries it.
    fn ends_plainly(&self, until: Until) -> bool {
        let mut copy = self.world().clone();
        copy.trace_from_here(TraceMode::Off);
        let mut wait = Wait::new(until.into(), &copy);
        wait.finish(&mut copy).is_none() && !wait.has_suspended()
    }

    /// Whether no line of a lesson is running.
    pub fn is_line_over(&self) -> bool {
        self.line.is_none()
    }

    /// Finishes the running line at once.
    pub fn finish_line(&mut self) {
        let Some(until) = self.line else { return };
        Wait::new(until.into(), self.world()).finish(&mut self.history);
        self.end_line();
        self.catch_up_with_events();
    }

    fn end_line(&mut self) {
        self.line = None;
        self.cursor_us = self.world().now().0 as f64;
        if self.demo.is_none() {
            self.pause_for_travel();
        }
    }

    /// Plays one frame of a line: runs the simulation up to `end_us`, but not beyond the end of the
    /// line. While there is nothing to follow on the ring, time is skipped, or passes as a time lapse.
    pub(super) fn pass_line(
        &mut self,
        until: Until,
        end_us: f64,
        elapsed_ms: f64,
        time_left: &mut dyn FnMut() -> bool,
    ) {
        let silent = self.is_line_silent();
        let end_us = if silent { self.cursor_us + self.lapse_us(elapsed_ms) } else { end_us };
        let end = match until {
            Until::At(at) => VirtualTime((end_us as u64).min(at.0)),
            _ => VirtualTime(end_us as u64),
        };
        while !is_over(until, self.world()) && self.history.next_at().is_some_and(|at| at <= end) {
            // While nothing visible happens, time is skipped. Stop at the first visible step.
            if !time_left() || (silent && !self.is_line_silent()) {
                self.cursor_us = self.world().now().0 as f64;
                return;
            }
            self.history.step();
        }
        let is_endless = self.history.next_at().is_none() && !matches!(until, Until::At(_));
        if is_over(until, self.world()) || is_endless {
            return self.end_line();
        }
        self.history.run_until(end);
        self.cursor_us = end_us.min(end.0 as f64);
        if is_over(until, self.world()) {
            self.end_line();
        }
    }

    /// Whether nothing visible happens until the next timer.
    fn is_line_silent(&self) -> bool {
        let world = self.world();
        if self.is_time_lapse() && world.has_workload() {
            return !(self.line_ms < WATCHED_MS && world.is_changing() && self.are_items_moving());
        }
        world.next_motion_at().is_none()
            && (!world.is_changing() || self.change_is_silent())
            && !(self.line_ms < WATCHED_MS && self.is_repairing())
    }
}

fn is_over(until: Until, world: &ringscope_engine::sim::World) -> bool {
    match until {
        Until::Answered(request) => !world.awaits(request) && !world.archives(request),
        Until::Filled => world.fill_in_progress().is_none(),
        Until::Quiet => world.is_settled(),
        Until::At(at) => world.now() >= at,
    }
}
