//! Opens the recording or the snapshot of `ringscope play FILE`.

use std::rc::Rc;

use super::Files;
use crate::base::Result;
use crate::sim::World;
use crate::travel::feed::RECORDING;
use crate::ui::driver::Driver;
use crate::ui::history::snapshots::MAX_BYTES;
use crate::ui::platform;
use ringscope_page::address::{Destination, encoded, served_of_fragment};
use ringscope_page::data;

impl Files {
    pub fn open_served(self: Rc<Self>) {
        let name = served_of_fragment(&platform::fragment()).unwrap_or_default().replace('/', "");
        // A reload keeps the reader's work on the cluster.
        platform::set_fragment(|_| "#".to_owned());
        wasm_bindgen_futures::spawn_local(async move {
            let opened = self.fetch_served(&name).await;
            self.show_file_result(opened);
        });
    }

    async fn fetch_served(self: &Rc<Self>, name: &str) -> Result<String> {
        let fetched = platform::fetch_bytes(&format!("file/{}", encoded(name))).await;
        self.driver.open(Destination::Files);
        let bytes = fetched?.to_vec();
        if bytes.starts_with(RECORDING) {
            return self.open_recording(name, &bytes, true).await;
        }
        let opened = Driver::with_protocol(|| World::open_up_to(&bytes, MAX_BYTES)).await?;
        let notice = opened.notice();
        self.driver.session_mut().replace(opened.world);
        if notice.is_none() {
            self.driver.open(Destination::Tab(data::ITEM));
        }
        Ok(notice.unwrap_or_default())
    }
}
