//! A goal of a challenge or a promise of a level, in a list.

use yew::prelude::*;

use ringscope_page::text;

/// `is_judged`: whether a goal that does not hold is missed.
pub fn goal(words: &str, holds: bool, is_judged: bool) -> Html {
    html! {
        <li class={if holds { "is-reached" } else if is_judged { "is-missed" } else { "" }}>
            <span aria-hidden="true">{ if holds { "✓" } else if is_judged { "✗" } else { "" } }</span>
            { words.to_owned() }
            if holds || is_judged { <span class="aloud">{ if holds { text!("done") } else { text!("failed") } }</span> }
        </li>
    }
}
