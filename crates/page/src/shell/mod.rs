//! The page as a whole: its places, and the view that all components share.

pub mod places;
pub mod view;
