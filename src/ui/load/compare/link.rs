//! The button that copies a link to a comparison.

use ringscope_page::text;
use yew::prelude::*;

use crate::browser::platform;

#[derive(Properties, PartialEq)]
pub struct CopyLinkProps {
    pub id: &'static str,
    pub fragment: String,
}

#[component]
pub fn CopyLink(CopyLinkProps { id, fragment }: &CopyLinkProps) -> Html {
    let copied = use_state(|| None::<bool>);
    let onclick = {
        let (fragment, copied) = (fragment.clone(), copied.clone());
        move |_: MouseEvent| {
            let (fragment, copied) = (fragment.clone(), copied.clone());
            wasm_bindgen_futures::spawn_local(async move {
                let is_copied = platform::copied(&(platform::page_address() + &fragment)).await;
                copied.set(Some(is_copied));
                if !is_copied {
                    platform::set_fragment(|_| fragment);
                }
            });
        }
    };
    let message = match *copied {
        None => "",
        Some(true) => text!("Copied."),
        Some(false) => {
            text!("The browser blocked access to the clipboard. The link is in the address bar.")
        }
    };
    html! {
        <>
            <button type="button" id={*id} {onclick}>{ text!("Copy link") }</button>
            <span class="hint" role="status">{ message }</span>
        </>
    }
}
