//! The binary: on wasm32 the page and its worker, elsewhere the command line.

#[cfg(target_arch = "wasm32")]
fn main() {
    // A worker has no window: there, www/worker.js calls the functions below. A page with figures lacks
    // this element of index.html.
    if web_sys::window().and_then(|it| it.document()?.get_element_by_id("entrance-data")).is_some()
    {
        ringscope::web::mount();
    }
}

#[cfg(target_arch = "wasm32")]
mod worker {
    use ringscope::web::{Rows, Work, open_rows, open_task};
    use wasm_bindgen::prelude::{JsError, wasm_bindgen};

    /// Time between two reports, in milliseconds.
    const REPORT_MS: f64 = 100.0;

    /// A long computation in a worker.
    #[wasm_bindgen]
    pub struct WorkerTask(Box<dyn Work>);

    /// Loads the code for a task, which is given as the page encodes it.
    ///
    /// # Errors
    /// If that code cannot be fetched.
    #[wasm_bindgen(js_name = openTask)]
    pub async fn begin(task: Vec<u8>) -> Result<WorkerTask, JsError> {
        let work = open_task(&task).await;
        work.map(WorkerTask).map_err(|error| JsError::new(&error.message))
    }

    #[wasm_bindgen]
    impl WorkerTask {
        /// Works for a moment, and returns a report, serialised.
        #[wasm_bindgen(js_name = goOn)]
        pub fn go_on(&mut self) -> Vec<u8> {
            let end_ms = js_sys::Date::now() + REPORT_MS;
            self.0.go_on(&mut || js_sys::Date::now() < end_ms)
        }

        #[wasm_bindgen(js_name = isOver)]
        pub fn is_over(&self) -> bool {
            self.0.is_over()
        }
    }

    /// Reads a file of items in a worker.
    #[wasm_bindgen]
    pub struct RowReader(Box<dyn Rows>);

    /// Loads the code that reads files. `options` are its settings as the page encodes them.
    ///
    /// # Errors
    /// If that code cannot be fetched.
    #[wasm_bindgen(js_name = openRows)]
    pub async fn open(options: Vec<u8>) -> Result<RowReader, JsError> {
        let rows = open_rows(&options).await;
        rows.map(RowReader).map_err(|error| JsError::new(&error.message))
    }

    #[wasm_bindgen]
    impl RowReader {
        pub fn feed(&mut self, piece: &[u8]) {
            self.0.feed(piece);
        }

        pub fn end(&mut self) {
            self.0.end();
        }

        #[wasm_bindgen(js_name = isHungry)]
        pub fn is_hungry(&self) -> bool {
            self.0.is_hungry()
        }

        /// Returns some rows, serialised.
        pub fn batch(&mut self) -> Vec<u8> {
            self.0.batch()
        }
    }
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    use ringscope::cli::IncludedPage;

    // `build.rs` writes these files.
    #[cfg(has_page)]
    let page = IncludedPage::There {
        html: include_str!(concat!(env!("OUT_DIR"), "/page/ringscope.html")),
        others: include!(concat!(env!("OUT_DIR"), "/others.rs")),
    };
    #[cfg(not(has_page))]
    let page = IncludedPage::Missing { advice: env!("RINGSCOPE_GET_PAGE") };
    ringscope::cli::run(&Vec::from_iter(std::env::args_os()), page)
}
