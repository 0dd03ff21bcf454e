//! Sweeps: tests that repeat one check over many seeds or files. A variable chooses how many cases run.
//!
//! | `RINGSCOPE_SWEEPS` | as in | of a small sweep | of a large one |
//! |---|---|---|---|
//! | not set | `cargo test` | an eighth | a 32nd |
//! | `ci` | `.ci/run`, `cargo xtask test` | all | a quarter |
//! | `whole` | the step `sweeps` | all | all |
//!
//! The cases are the same in each run, and there is always at least one.

// Several crates include this file, and each uses a part of it.
#![allow(dead_code)]

use std::ops::Div;

#[derive(Clone, Copy)]
pub enum Sweep {
    Small,
    Large,
}

impl Sweep {
    /// Returns how many of so many cases run.
    pub fn count<N: From<u8> + Div<Output = N> + Ord>(self, all: N) -> N {
        (all / self.stride().into()).max(1.into())
    }

    /// Returns the cases that run.
    pub fn sample<T>(self, all: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
        all.into_iter().step_by(self.stride().into())
    }

    /// Whether all cases run. Only then can a sweep demand that it has reached each rare situation.
    pub fn is_whole(self) -> bool {
        self.stride() == 1
    }

    fn stride(self) -> u8 {
        match (std::env::var("RINGSCOPE_SWEEPS").unwrap_or_default().as_str(), self) {
            ("", Self::Small) => 8,
            ("", Self::Large) => 32,
            ("ci", Self::Large) => 4,
            ("ci", Self::Small) | ("whole", _) => 1,
            (other, _) => panic!("RINGSCOPE_SWEEPS is {other:?}, but must be ci or whole"),
        }
    }
}
