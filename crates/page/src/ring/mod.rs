//! The ring: its scene until the next event, the messages in each frame, and suggested steps.

pub mod messages;
pub mod scene;
pub mod suggestions;
