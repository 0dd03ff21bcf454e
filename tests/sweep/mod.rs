//! The size of sweeps: tests that repeat one check over many seeds or files. `cargo test` runs a fixed
//! quarter of each. With `RINGSCOPE_SWEEPS=whole`, as in the step `sweeps`, it runs all.

// Several crates include this file, and each uses a part of it.
#![allow(dead_code)]

/// Whether all cases run. Only then can a sweep demand that it has reached each rare situation.
pub fn is_whole() -> bool {
    std::env::var_os("RINGSCOPE_SWEEPS").is_some_and(|it| it == "whole")
}

fn stride() -> u8 {
    if is_whole() { 1 } else { 4 }
}

/// Returns how many of so many cases run.
pub fn count<N: From<u8> + std::ops::Div<Output = N>>(all: N) -> N {
    all / stride().into()
}

/// Returns the cases that run.
pub fn sample<T>(all: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    all.into_iter().step_by(stride().into())
}
