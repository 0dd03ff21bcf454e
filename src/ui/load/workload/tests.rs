use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;

use super::knobs::Knobs;
use crate::ui::testing::{Mounted, driver};

#[wasm_bindgen_test]
async fn the_form_starts_a_workload_with_its_fields() {
    let driver = driver();
    let page = Mounted::new(&driver, html! { <Knobs speed="">{ Html::default() }</Knobs> }).await;
    assert_eq!(page.text("[aria-pressed=true]"), "Skewed");
    page.enter("#load-clients", "7").await;
    page.click("#start-workload").await;
    let view = driver.view();
    assert!(view.transcript.iter().any(|entry| entry.line.contains("clients=7")));
    assert_eq!(view.workloads.len(), 1);
}
