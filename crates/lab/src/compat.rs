//! Former names, which programs may still use.

pub use crate::coverage::Situation as Trait;
pub use crate::request::{PlannedRequest as Asking, SentContext as Seen};
