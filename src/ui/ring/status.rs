//! The current status, above the ring. Its height is fixed, so that the layout does
//! not move.

use yew::prelude::*;

use crate::browser::widgets::tone_class;
use ringscope_page::ring::headline::Headline;
use ringscope_page::shell::view::View;
use ringscope_page::story::Tone;

/// `switch` is shown beside it.
pub fn status(view: &View, switch: Html) -> Html {
    let Headline { status, words } = view.headline.clone();
    html! {
        <div class={classes!("status", tone_class(status.tone))} id="status">
            <span class="sign" aria-hidden="true">{ sign(status.tone) }</span>
            <div class="told" title={words}>
                <b>{ status.title }</b>
                <span>{ status.detail }</span>
            </div>
            { switch }
        </div>
    }
}

pub fn sign(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => "…",
        Tone::Good => "✓",
        Tone::Warn => "!",
        Tone::Bad => "✗",
    }
}
