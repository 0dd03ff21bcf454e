use std::cell::Cell;

use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Element, HtmlElement, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::fields::{attempt, check, chosen, list, problem, typed, unlabelled};
use super::hooks::{use_carried, use_flag, use_message, use_part, use_text};
use super::popovers::{open_by_id, use_popovers};
use super::{missing, with_nodes};
use crate::scenario::parse;
use crate::ui::driver::use_driver;
use crate::ui::platform::parts::{NotLoaded, Part, PartState};
use crate::ui::testing::{Mounted, driver};

#[component]
fn Form() -> Html {
    let (command, node, is_on, error) =
        (use_text(""), use_text("A"), use_flag(false), use_message());
    let run = attempt(&use_driver(), parse(&command).map(|(line, _)| line), &error);
    let reset = node.setter();
    html! {
        <>
            <input id="command" value={(*command).clone()} oninput={typed(&command)} />
            { list("node", "Node", &node, unlabelled(["A", "B"]), chosen(&node)) }
            { check("switch", &is_on, "On") }
            <button id="reset" onclick={move |_| reset.set("A".to_owned())} />
            <button id="run" onclick={run} />
            <output>{ format!("{} {} {}", *command, *node, *is_on) }</output>
            { problem("problem", error.as_ref()) }
        </>
    }
}

#[wasm_bindgen_test]
async fn fields_keep_what_the_reader_enters() {
    let page = Mounted::new(&driver(), html! { <Form /> }).await;
    page.enter("#command", "<b>heal").await;
    page.enter("#node", "B").await;
    page.click("#switch").await;
    assert_eq!(page.text("output"), "<b>heal B true");
    assert!(page.find::<HtmlInputElement>("#switch").checked());
}

#[wasm_bindgen_test]
async fn a_list_follows_its_state_after_the_reader_has_chosen() {
    let page = Mounted::new(&driver(), html! { <Form /> }).await;
    for choice in ["B", "A", "B"] {
        page.enter("#node", choice).await;
    }
    page.click("#reset").await;
    assert_eq!(page.find::<HtmlSelectElement>("#node").value(), "A");
}

#[wasm_bindgen_test]
async fn a_refused_command_shows_its_reason_until_one_succeeds() {
    let page = Mounted::new(&driver(), html! { <Form /> }).await;
    page.enter("#command", "crash Z").await;
    page.click("#run").await;
    assert!(page.text("#problem").contains('Z'), "{}", page.text("#problem"));
    page.enter("#command", "crash B").await;
    page.click("#run").await;
    assert!(page.find::<HtmlElement>("#problem").hidden());
}

#[wasm_bindgen_test]
async fn a_carried_value_passes_from_one_rendering_to_the_next() {
    #[component]
    fn Longest() -> Html {
        let text = use_text("");
        let longest = use_carried(|last: Option<usize>| last.unwrap_or(0).max(text.len()));
        html! { <><input oninput={typed(&text)} /><output>{ longest }</output></> }
    }
    let page = Mounted::new(&driver(), html! { <Longest /> }).await;
    page.enter("input", "four").await;
    page.enter("input", "x").await;
    assert_eq!(page.text("output"), "4");
}

#[wasm_bindgen_test]
async fn a_part_that_has_failed_appears_after_try_again() {
    thread_local! {
        static IS_ONLINE: Cell<bool> = const { Cell::new(false) };
        static STATE: Cell<PartState<&'static str>> = const { Cell::new(PartState::Missing) };
    }
    static WORDS: Part<&str> = Part {
        fetch: || Box::pin(async { IS_ONLINE.get().then_some("loaded").ok_or(NotLoaded) }),
        state: &STATE,
    };
    #[component]
    fn Awaiting() -> Html {
        let (words, driver) = (use_part(&WORDS, true), use_driver());
        html! { <main>{ words.map_or_else(|| missing(&WORDS, &driver), Html::from) }</main> }
    }
    let page = Mounted::new(&driver(), html! { <Awaiting /> }).await;
    assert!(page.text("[role=alert]").contains("could not be loaded"));
    IS_ONLINE.set(true);
    page.click("button").await;
    assert_eq!(page.text("main"), "loaded");
}

#[wasm_bindgen_test]
async fn one_popover_is_open_until_the_focus_leaves_it() {
    #[component]
    fn Popovers() -> Html {
        use_popovers();
        html! {
            <>
                <details class="popover" id="one" open=true><summary /></details>
                <details class="popover" id="other"><summary /></details>
                <input />
            </>
        }
    }
    let page = Mounted::new(&driver(), html! { <Popovers /> }).await;
    let open = || ["#one", "#other"].map(|it| page.find::<Element>(it).has_attribute("open"));
    open_by_id("other");
    assert_eq!(open(), [false, true]);
    page.dispatch("input", "focusin").await;
    assert_eq!(open(), [false, false]);
}

#[wasm_bindgen_test]
async fn a_translation_may_move_the_gaps_of_a_text() {
    let values = [("from", html! { <b>{ "A" }</b> }), ("to", html! { <i>{ "B" }</i> })];
    let text = with_nodes("{to} <hears> {from}.", &values);
    let page = Mounted::new(&driver(), html! { <p>{ text }</p> }).await;
    assert_eq!(page.find::<Element>("p").inner_html(), "<i>B</i> &lt;hears&gt; <b>A</b>.");
}
