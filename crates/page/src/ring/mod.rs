//! The ring: its scene until the next event, the messages in each frame, and suggested steps.
//!
//! | module | contents |
//! |---|---|
//! | [`scene`] | everything that is drawn until the next event |
//! | [`headline`] | the status above the ring |
//! | [`items`], [`names`] | the items outside the band, and the places of their names |
//! | [`rows`], [`labels`] | cards, counts and badges inside the band, and their places |
//! | [`messages`], [`cargo`] | the messages in flight, and the values and items on them |
//! | [`touch`], [`shift`] | what the pointer lights up, and a token that is dragged |

pub mod cargo;
pub mod counts;
pub mod headline;
pub mod items;
pub mod labels;
pub mod layout;
pub mod marks;
pub mod messages;
pub mod names;
pub mod ranks;
pub mod rows;
pub mod scene;
pub mod shift;
pub mod suggestions;
pub mod touch;

#[cfg(test)]
pub(crate) mod tests;
