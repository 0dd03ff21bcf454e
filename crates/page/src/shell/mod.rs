//! The page as a whole: its door, its places, and the view that all components share.

pub mod door;
#[cfg(test)]
mod name_tests;
pub mod places;
pub mod view;
