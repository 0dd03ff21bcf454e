//! The frame of the page: its start, its layout, and the controls that belong to no feature.

mod activities;
mod app;
mod dialogs;
mod door;
mod header;
mod keys;
mod languages;
mod layout;
mod menu;
mod notices;
mod parts;
mod places;
mod playback;
mod screen;
mod start;
mod ticks;
mod time_display;
mod view_card;
mod width;

pub use start::mount;
