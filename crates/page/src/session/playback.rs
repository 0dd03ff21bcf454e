//! Playback. Each animation frame advances virtual time: first along the recorded part of the
//! branch, then beyond its end.

use super::PageSession;
use super::pace::Speed;
use super::traffic::is_flowing;
use super::waiting::Until;
use ringscope_engine::base::VirtualTime;

/// Workload requests per second of real time above which single requests cannot be followed.
const LEGIBLE_RATE: f64 = 40.0;
/// Largest restore, in items, that is shown message by message.
const LARGEST_ANIMATED: u32 = 50;
/// How long each step stays on screen under reduced motion, in milliseconds. While a workload is
/// running, a jump stands for this much real time.
pub const HOP_MS: f64 = 700.0;

impl PageSession {
    /// Advances virtual time to `us` microseconds without showing the events in between.
    pub fn begin_at(&mut self, us: u64) {
        self.history.run_until(VirtualTime(us));
        self.cursor_us = us as f64;
        self.catch_up_with_events();
    }

    /// Shows the page from here on, playing or paused. If paused, the next command starts playback.
    pub fn set_playback(&mut self, plays: bool) {
        (self.playing, self.resumes_on_command) = (plays, !plays);
    }

    /// Whether playback is paused, although the user has not paused it.
    pub(crate) fn waits_for_play(&self) -> bool {
        !self.playing && self.resumes_on_command
    }

    /// Whether the next frame would differ from this one.
    pub fn is_animating(&self) -> bool {
        self.playing && (self.is_scripted() || !self.is_at_rest() || self.loads())
    }

    /// Whether a line of a lesson, a demonstration or a game is being played.
    fn is_scripted(&self) -> bool {
        self.line.is_some() || self.demo.is_some() || self.board().is_some()
    }

    /// Whether time passes as fast as possible, because much data is written: sample data, made-up
    /// items, or a restored table.
    pub fn is_bulk_writing(&self) -> bool {
        self.loads() || self.writes_much()
    }

    fn writes_much(&self) -> bool {
        let mut jobs = self.world().archive().jobs().iter();
        let restores = jobs.any(|job| job.size().is_some_and(|items| items > LARGEST_ANIMATED));
        self.history.is_at_end() && restores || self.world().fill_in_progress().is_some()
    }

    /// Whether playback has nothing more to show. Background work never ends and does not count.
    /// Scheduled commands may lie far ahead, and count only while a request is open. Recorded
    /// events, workloads and changes of ownership count, except a change that waits for unreachable
    /// nodes.
    pub(crate) fn is_at_rest(&self) -> bool {
        if self.history.is_live() {
            return !self.history.has_feed();
        }
        let world = self.world();
        let waits = || world.outstanding_count() > 0 || self.requests.has_open();
        self.history.is_at_end()
            && !(world.has_workload() || self.pace.follows_traffic() && is_flowing(world))
            && (!world.is_changing() || self.change_waits())
            && (world.is_idle()
                || (!waits() && world.next_motion_at().is_none() && !world.scheduled().is_empty()))
    }

    /// Whether requests of the reader, of their code or of the loader are in progress.
    pub(crate) fn awaits_responses(&self) -> bool {
        let is_waiting = match self.world().has_workload() {
            true => self.stories().any(|story| story.answer.is_none() && !story.is_over()),
            false => self.world().outstanding_count() > 0,
        };
        is_waiting || self.loads()
    }

    /// Advances virtual time for one frame of `elapsed_ms`. Returns true if something happened.
    ///
    /// `time_left` is called now and then, and bounds the work of one frame.
    pub fn frame(&mut self, elapsed_ms: f64, time_left: &mut dyn FnMut() -> bool) -> bool {
        if !self.playing {
            return false;
        }
        if self.board().is_some() {
            return self.glide(elapsed_ms);
        } else if self.is_looking_back() {
            // A game plays its messages twice as fast.
            return self.look_back(elapsed_ms / 2.0);
        }
        // A request that waits for a paused node does not complete by itself: it must not hold up
        // the loader.
        let reader_waits = self.requests.has_open() && !self.is_at_rest();
        if let Some(until) = self.line {
            self.line_ms += elapsed_ms * self.pace.speed.factor();
            let end_us = match self.pace.speed {
                Speed::Max => f64::INFINITY,
                _ if until == Until::Filled => f64::INFINITY,
                _ => self.cursor_us + self.frame_us(elapsed_ms),
            };
            self.pass_line(until, end_us, elapsed_ms, time_left);
        } else if self.history.is_live() {
            self.advance_live(elapsed_ms, time_left);
        } else if self.loads() && !reader_waits {
            self.pump(time_left);
        } else {
            self.advance(elapsed_ms, time_left);
        }
        self.catch_up_with_events() | self.advance_demo(elapsed_ms) | self.moves_between_events()
    }

    /// Finishes the user's open requests at once. Called before bulk loading, which would otherwise
    /// wait while they are played.
    pub(super) fn end_requests(&mut self) {
        while self.requests.has_open() && !self.is_at_rest() && self.history.step() {
            self.catch_up_with_world();
        }
    }

    fn advance(&mut self, elapsed_ms: f64, time_left: &mut dyn FnMut() -> bool) {
        if self.is_at_rest() {
            return;
        }
        if self.pace.speed == Speed::Max || self.writes_much() {
            let mut steps = || {
                // Such a workload does not let the cluster come to rest.
                match self.world().has_workload() && self.world().workloads_end().is_none() {
                    true if self.pace.speed != Speed::Max && !self.writes_much() => false,
                    true => self.history.steps_until(VirtualTime(u64::MAX), 64) > 0,
                    false => (0..64).all(|_| !self.is_at_rest() && self.history.step()),
                }
            };
            while time_left() && steps() {}
            self.cursor_us = self.world().now().0 as f64;
            return;
        }
        if self.pace.follows_traffic() {
            return self.advance_traffic(elapsed_ms, time_left);
        }
        if self.world().next_motion_at().is_none() && !self.world().is_changing() {
            self.skip_silence(elapsed_ms, time_left);
        } else if self.change_is_silent() {
            // No message is in flight: skip ahead to the next timeout, in bounded steps.
            for _ in 0..64 {
                if !self.change_is_silent() || !self.history.step() {
                    break;
                }
            }
            self.cursor_us = self.cursor_us.max(self.world().now().0 as f64);
        } else {
            self.cursor_us += self.frame_us(elapsed_ms);
        }
        if self.world().has_workload() && !self.are_items_moving() {
            return self.catch_up_until(Self::are_items_moving, time_left);
        }
        self.catch_up(time_left);
    }

    /// Runs the simulation up to the cursor, while there is time left.
    pub(super) fn catch_up(&mut self, time_left: &mut dyn FnMut() -> bool) {
        self.catch_up_until(|_| false, time_left);
    }

    /// As [`PageSession::catch_up`], but ends the frame as soon as there is something to watch.
    fn catch_up_until(&mut self, stops: fn(&Self) -> bool, time_left: &mut dyn FnMut() -> bool) {
        let end = VirtualTime(self.cursor_us as u64);
        let mut steps = 0u32;
        while self.history.next_at() <= Some(end) && self.history.step() {
            steps += 1;
            if stops(self) || (steps.is_multiple_of(64) && !time_left()) {
                // The cursor falls back, and playback becomes slower.
                self.cursor_us = self.world().now().0 as f64;
                return;
            }
        }
        self.history.run_until(end);
    }

    /// Whether a workload sends requests faster than a person can follow one by one.
    pub fn is_rush(&self) -> bool {
        let workloads = self.world().workloads();
        let rate = workloads.iter().map(|running| running.workload.rate).sum();
        let is_fast =
            self.is_time_lapse() || self.pace.per_second(rate).is_none_or(|it| it > LEGIBLE_RATE);
        self.playing && (self.pace.follows_traffic() || rate > 0 && is_fast)
    }

    /// Skips to the next deadline or scheduled command, when no message is in flight until then.
    /// The silence of a failover is played.
    fn skip_silence(&mut self, elapsed_ms: f64, time_left: &mut dyn FnMut() -> bool) {
        if let Some(us) = self.failover_us(elapsed_ms) {
            self.cursor_us += us;
            return self.catch_up_until(|it| it.world().next_motion_at().is_some(), time_left);
        }
        let is_silent = |it: &Self| {
            let world = it.world();
            world.next_motion_at().is_none() && !(it.history.is_at_end() && world.is_idle())
        };
        while is_silent(self) && time_left() && self.history.step() {}
        self.cursor_us = self.cursor_us.max(self.world().now().0 as f64);
    }

    /// Jumps to the next step. With reduced motion, this replaces the animation of messages.
    pub fn hop(&mut self, time_left: &mut dyn FnMut() -> bool) -> bool {
        if !self.playing {
            return false;
        }
        if self.board().is_some() {
            return self.glide(f64::INFINITY);
        } else if self.is_looking_back() {
            return self.look_back(HOP_MS);
        }
        // A hop comes sooner at a higher speed.
        let has_ended = self.advance_demo(HOP_MS / self.pace.speed.factor());
        if self.line.is_none() && self.is_at_rest() {
            return has_ended;
        }
        if let Some(until) = self.line {
            self.line_ms += HOP_MS;
            let next = self.world().next_motion_at().or(self.history.next_at());
            let next = next.map_or(f64::INFINITY, |at| at.0 as f64);
            self.pass_line(until, next, HOP_MS / self.pace.speed.factor(), time_left);
            return self.catch_up_with_events() | self.is_time_lapse();
        }
        if self.history.is_live() {
            self.advance_live(HOP_MS, time_left);
            return self.catch_up_with_events();
        }
        match self.world().next_motion_at() {
            // Requests of workloads and streamed ranges are too many to show one by one.
            _ if self.is_rush() || self.world().is_changing() => {
                self.cursor_us += self.frame_us(HOP_MS);
            }
            Some(at) => self.cursor_us = self.cursor_us.max(at.0 as f64),
            None => self.skip_silence(HOP_MS, time_left),
        }
        self.catch_up(time_left);
        self.catch_up_with_events()
    }
}
