//! The anomaly that a link asks for, until the tab Find has loaded and has chosen it.

use std::cell::Cell;

use crate::browser::driver::{Access, Feature};
use crate::lab::Anomaly;

pub struct WantedAnomaly {
    driver: Access,
    anomaly: Cell<Option<Anomaly>>,
}

impl Feature for WantedAnomaly {
    fn new(driver: Access) -> Self {
        Self { driver, anomaly: Cell::new(None) }
    }
}

impl WantedAnomaly {
    pub fn set(&self, anomaly: Anomaly) {
        self.anomaly.set(Some(anomaly));
        self.driver.redraw();
    }

    pub fn take(&self) -> Option<Anomaly> {
        self.anomaly.take()
    }
}
