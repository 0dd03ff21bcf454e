//! The legend of the ring, and the keyboard shortcuts.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::keys::{KEYS_OFF, LIST};
use crate::browser::platform;
use crate::browser::ring::MessageLegend;
use crate::browser::widgets::PanelProps;
use ringscope_page::text;

pub fn help(props: &PanelProps) -> Html {
    let scene = &props.view.scene;
    let row = |(key, effect): (&'static str, &'static str)| {
        let [key, effect] = [key, effect].map(text::of);
        html! { <><dt><kbd>{ key }</kbd></dt><dd>{ effect }</dd></> }
    };
    let switch = |event: Event| {
        let checked = event.target_unchecked_into::<HtmlInputElement>().checked();
        platform::mark_root(KEYS_OFF, !checked);
    };
    html! {
        <>
            <MessageLegend placement={scene.lists.topology().basis.placement} is_elastic={scene.is_elastic()} />
            <section class="keys">
                <h3>{ text!("Keyboard shortcuts") }</h3>
                <dl>{ for LIST.map(row) }</dl>
                <p class="hint">{ text!("In the ring diagram, arrow keys move between nodes, Enter \
                   opens a node, and Escape exits.") }</p>
                <label class="check">
                    <input id="use-keys" type="checkbox" checked={!platform::is_root_marked(KEYS_OFF)} onchange={switch} />
                    { text!("Enable single-key shortcuts") }
                </label>
            </section>
        </>
    }
}
