//! The ring: its scene until the next event, the messages in each frame, and suggested steps.
//!
//! | module | contents |
//! |---|---|
//! | [`scene`] | everything that is drawn until the next event |
//! | [`headline`], `commanded` | the status above the ring |
//! | [`boxes`], [`rows`], `row_sizes`, [`marks`], [`counts`] | what nodes and clients show |
//! | [`items`] | the dots at the rim |
//! | [`layout`], `stands`, [`names`] | the places of all these, on the ring or on the stage |
//! | [`numbers`] | the scale and the tokens of a numbered ring |
//! | [`messages`], [`cargo`], [`shapes`], [`sprites`] | the messages in flight, what they carry, and their places |
//! | `reason` | why the item in focus is on its replicas |
//! | [`draw`] | all of it as SVG |
//! | [`textbook`] | a numbered ring without boxes, for exercises |
//! | [`touch`], [`shift`] | what the pointer lights up, and a token that is dragged |

pub mod boxes;
pub mod cargo;
pub(crate) mod commanded;
pub mod counts;
pub mod draw;
pub mod flaws;
pub mod flow;
pub mod headline;
pub mod items;
pub mod layout;
pub mod marks;
pub mod messages;
pub mod names;
pub mod numbers;
pub mod queues;
pub mod reason;
mod row_sizes;
pub mod rows;
pub mod scene;
pub mod shapes;
pub mod shift;
pub mod sprites;
mod stands;
pub mod suggestions;
pub mod textbook;
pub mod touch;
mod track;
pub mod zones;

#[cfg(test)]
pub(crate) mod tests;
