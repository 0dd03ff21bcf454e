//! Work that is done in slices.

/// A task in progress.
pub trait Work {
    /// Works while there is time left. Returns a report, encoded with [`postcard`].
    fn go_on(&mut self, time_left: &mut dyn FnMut() -> bool) -> Vec<u8>;
    fn is_over(&self) -> bool;
}
