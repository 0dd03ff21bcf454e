//! Whether the page is in Present mode. The layout decides it, and a lesson and the style sheets follow.

use yewdux::Store;

use crate::ui::driver::Handle;
use crate::ui::platform;

const MARK: &str = "data-projector";

#[derive(PartialEq)]
pub struct PresentMode {
    is_on: bool,
}

impl Store for PresentMode {
    fn new(_: &yewdux::Context) -> Self {
        Self { is_on: platform::is_root_marked(MARK) }
    }

    fn should_notify(&self, old: &Self) -> bool {
        self != old
    }
}

impl PresentMode {
    pub fn is_on(driver: &Handle) -> bool {
        driver.get::<Self>().is_on
    }

    pub fn set(driver: &Handle, is_on: bool) {
        driver.store().set(Self { is_on });
        platform::mark_root(MARK, is_on);
    }
}
