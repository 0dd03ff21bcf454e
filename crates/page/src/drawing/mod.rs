//! Positions, paths and colours that the pictures of several features share.

pub mod geometry;
pub mod palette;
pub mod paths;
pub mod seats;
