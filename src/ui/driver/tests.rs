use std::rc::Rc;

use wasm_bindgen_test::wasm_bindgen_test;
use yew::prelude::*;
use yewdux::{Store, use_store};

use super::{Access, Routine, Service, use_driver};
use crate::scenario::parse;
use crate::ui::testing::{Mounted, count_views, drawn, driver};
use ringscope_page::session::Action;

#[derive(Clone, Default, PartialEq, Store)]
struct Count(u32);

#[wasm_bindgen_test]
async fn the_changes_of_one_event_share_a_view() {
    let driver = driver();
    let (views, before) = (count_views(&driver), driver.view());
    driver.store().set(Count(1));
    driver.store().reduce_mut(|Count(count)| *count += 1);
    driver.change(|session| session.shows_waiting = true);
    drawn().await;
    assert_eq!((views.get(), driver.get::<Count>().0), (1, 2));
    assert!(driver.view() != before);
}

#[wasm_bindgen_test]
async fn a_change_of_the_session_alone_brings_a_view() {
    let driver = driver();
    let views = count_views(&driver);
    driver.change(|session| session.shows_waiting = true);
    drawn().await;
    assert_eq!(views.get(), 1);
}

#[wasm_bindgen_test]
async fn an_action_shows_the_changes_before_it() {
    let driver = driver();
    let views = count_views(&driver);
    driver.store().set(Count(1));
    driver.perform(Action::ClearFocus);
    drawn().await;
    assert_eq!(views.get(), 1);
}

#[wasm_bindgen_test]
async fn an_equal_value_draws_nothing() {
    let driver = driver();
    let views = count_views(&driver);
    driver.store().set(Count(0));
    drawn().await;
    assert_eq!(views.get(), 0);
}

#[wasm_bindgen_test]
fn a_value_that_is_being_drawn_survives_a_change() {
    let driver = driver();
    let drawing = driver.get::<Count>();
    driver.store().reduce_mut(|Count(count)| *count = driver.get::<Count>().0 + 7);
    assert_eq!((drawing.0, driver.get::<Count>().0), (0, 7));
}

#[component]
fn Counter() -> Html {
    let (count, store) = use_store::<Count>();
    let onclick = store.reduce_mut_callback(|Count(count)| *count += 1);
    html! { <button {onclick}>{ count.0 }</button> }
}

#[wasm_bindgen_test]
async fn a_local_store_draws_only_its_components_until_the_page_reads_it() {
    let driver = driver();
    let (views, page) = (count_views(&driver), Mounted::new(&driver, html! { <Counter /> }).await);
    driver.local_store().set(Count(4));
    page.click("button").await;
    assert_eq!((page.text("button").as_str(), views.get()), ("5", 0));
    assert_eq!(driver.get::<Count>().0, 5);
    page.click("button").await;
    assert_eq!((page.text("button").as_str(), views.get()), ("6", 1));
}

#[wasm_bindgen_test]
async fn each_figure_of_a_page_has_its_own_stores() {
    let one = Mounted::new(&driver(), html! { <Counter /> }).await;
    let other = Mounted::new(&driver(), html! { <Counter /> }).await;
    one.click("button").await;
    assert_eq!([one.text("button"), other.text("button")], ["1", "0"]);
}

#[wasm_bindgen_test]
async fn a_component_commands_the_driver_of_its_context() {
    #[component]
    fn Crash() -> Html {
        let onclick = use_driver().begins(parse("crash B").unwrap().0);
        html! { <button {onclick} /> }
    }
    let driver = driver();
    Mounted::new(&driver, html! { <Crash /> }).await.click("button").await;
    assert!(driver.view().transcript.iter().any(|entry| entry.line == "crash B"));
}

/// Changes a store and the session at each occasion.
struct Restless(Access);

impl Service for Restless {
    fn new(driver: Access) -> Self {
        Self(driver)
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for Restless {
    fn proceed(self: Rc<Self>) {
        self.0.store().reduce_mut(|Count(count)| *count += 10);
    }

    fn before_view(&self) {
        self.0.store().reduce_mut(|Count(count)| *count += 1);
        self.0.session_mut().shows_waiting ^= true;
    }
}

#[wasm_bindgen_test]
async fn the_changes_of_a_routine_bring_no_further_view() {
    let driver = driver();
    let views = count_views(&driver);
    assert!(Rc::ptr_eq(&Restless::of(&driver), &Restless::of(&driver)));
    driver.run_batch(|_| ());
    drawn().await;
    assert_eq!((views.get(), driver.get::<Count>().0), (1, 11));
}
