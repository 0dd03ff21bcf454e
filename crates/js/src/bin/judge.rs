//! The judge as a module of WebAssembly, for `www/judge/judge.js`.

fn main() {}

#[cfg(target_arch = "wasm32")]
mod module {
    use std::panic::AssertUnwindSafe;
    use std::sync::Arc;

    use ringscope_engine::base::NodeId;
    use ringscope_judge::program::{Input, Stop, Turn};
    use ringscope_judge::{Interpreter, Job, LevelFile, Search, ring};
    use wasm_bindgen::prelude::{JsError, wasm_bindgen};

    #[wasm_bindgen]
    extern "C" {
        /// An [`Interpreter`] that reads and writes JSON.
        pub type Nodes;

        #[wasm_bindgen(method)]
        fn turn(this: &Nodes, node: u16, clock_ms: f64, input: &str) -> String;
    }

    struct InJavaScript(AssertUnwindSafe<Nodes>);

    impl Interpreter for InJavaScript {
        fn turn(&self, node: NodeId, clock_ms: u64, input: &Input) -> Turn {
            let input = serde_json::to_string(input).expect("an input is JSON");
            serde_json::from_str(&self.0.turn(node.0, clock_ms as f64, &input)).unwrap_or_else(
                |_| {
                    Err((
                        Stop::Threw(
                            "the program has changed a built-in object that the API needs".into(),
                        ),
                        0,
                    ))
                },
            )
        }
    }

    /// A job whose level was read.
    #[wasm_bindgen]
    pub struct Judge(Job, LevelFile);

    #[wasm_bindgen]
    pub struct Runs(Search);

    #[wasm_bindgen]
    impl Judge {
        /// # Errors
        /// If this is no [`Job`] as JSON, or its level has a mistake.
        #[wasm_bindgen(constructor)]
        pub fn new(job: &str) -> Result<Self, JsError> {
            let job: Job = serde_json::from_str(job)?;
            let file =
                LevelFile::parse(&job.level).map_err(|all| JsError::new(&all[0].to_string()))?;
            Ok(Self(job, file))
        }

        /// Returns the letters of all nodes, in the order of a key's preference list.
        pub fn ring(&self, key: &str) -> String {
            let level = &self.1.level;
            ring(level.nodes, &level.keys[0], key).map(|node| node.to_string()).collect()
        }

        /// # Errors
        /// As [`Search::new`].
        pub fn begin(&self, nodes: Nodes) -> Result<Runs, JsError> {
            let interpreter = Arc::new(InJavaScript(AssertUnwindSafe(nodes)));
            Search::new(&self.1, &self.0.task, interpreter)
                .map(Runs)
                .map_err(|it| JsError::new(&it))
        }
    }

    #[wasm_bindgen]
    impl Runs {
        /// Simulates one run, and returns a report as JSON.
        pub fn step(&mut self) -> String {
            serde_json::to_string(&self.0.step()).expect("a report is JSON")
        }
    }
}
