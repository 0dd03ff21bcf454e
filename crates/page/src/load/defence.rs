//! The tasks of challenges in the background: the adversary's attempts against a fix, and the review of a file.

use super::background::Work;
use ringscope_lab::challenge::{Arena, Claim, Defence, File, Remedy, Review, Verdict, review};

/// The runs that a fix has to survive. A number, not a time, so that all devices give one verdict.
pub const RUNS: u64 = 2_000;

/// The number of runs so far, and the verdict once there is one.
pub type Report = (u64, Option<Verdict>);

pub(super) struct Defending(Defence, Option<Verdict>);

impl Defending {
    pub fn new(challenge: &str, remedy: &Remedy) -> Option<Self> {
        let File::Game(challenge) = File::parse(challenge).ok()? else { return None };
        let arena = Arena::new(challenge, Some(remedy)).ok()?;
        Some(Self(Defence::new(arena, RUNS), None))
    }
}

impl Work for Defending {
    fn go_on(&mut self, time_left: &mut dyn FnMut() -> bool) -> Vec<u8> {
        let Self(defence, verdict) = self;
        while verdict.is_none() && time_left() {
            *verdict = defence.step();
        }
        postcard::to_vec(&(defence.runs, &*verdict)).expect("memory suffices")
    }

    fn is_over(&self) -> bool {
        self.1.is_some()
    }
}

/// The claims of a file that are checked so far, and whether these are all.
pub type Reviewed = (Vec<Claim>, bool);

pub(super) struct Reviewing(Review, Reviewed);

impl Reviewing {
    pub fn new(challenge: &str) -> Option<Self> {
        Some(Self(review(File::parse(challenge).ok()?, RUNS), Reviewed::default()))
    }
}

impl Work for Reviewing {
    fn go_on(&mut self, _: &mut dyn FnMut() -> bool) -> Vec<u8> {
        let Self(review, (claims, is_over)) = self;
        match review.next() {
            Some(claim) => claims.push(claim),
            None => *is_over = true,
        }
        postcard::to_vec(&self.1).expect("memory suffices")
    }

    fn is_over(&self) -> bool {
        self.1.1
    }
}
