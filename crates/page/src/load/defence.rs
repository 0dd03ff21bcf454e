//! The adversary's attempts against the fix of a challenge, as a task in the background.

use std::rc::Rc;

use super::work::Work;
use ringscope_lab::challenge::{Arena, Challenge, Defence, Verdict};

/// The runs that a fix has to survive. A number, not a time, so that all devices give one verdict.
pub const RUNS: u64 = 2_000;

/// The number of runs so far, and the verdict once there is one.
pub type Report = (u64, Option<Verdict>);

pub(super) struct Defending(Defence, Option<Verdict>);

impl Defending {
    pub fn new(challenge: &str, fix: usize) -> Option<Self> {
        let arena = Arena::new(Rc::new(Challenge::parse(challenge).ok()?), Some(fix)).ok()?;
        Some(Self(Defence::new(arena, RUNS), None))
    }
}

impl Work for Defending {
    fn go_on(&mut self, time_left: &mut dyn FnMut() -> bool) -> Vec<u8> {
        let Self(defence, verdict) = self;
        while verdict.is_none() && time_left() {
            *verdict = defence.step();
        }
        postcard::to_allocvec(&(defence.runs, &*verdict)).expect("memory suffices")
    }

    fn is_over(&self) -> bool {
        self.1.is_some()
    }
}
