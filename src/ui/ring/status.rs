//! The current status, above the ring. Its height is fixed, so that the layout does
//! not move.

use yew::prelude::*;

use crate::ui::driver::Handle;
use crate::ui::widgets::{terms, tone_class};
use ringscope_page::ring::headline::Headline;
use ringscope_page::shell::view::View;
use ringscope_page::story::Tone;

/// With a driver, its terms can be clicked for their meaning. `buttons` are shown beside it.
pub fn status(view: &View, driver: Option<&Handle>, buttons: Html) -> Html {
    let Headline { status, words, .. } = view.headline.clone();
    let marked = driver.zip(terms::MARKED.get()).map(|(driver, mark)| mark(driver, &status.detail));
    html! {
        <div class={classes!("status", tone_class(status.tone))} id="status">
            <span class="sign" aria-hidden="true">{ sign(status.tone) }</span>
            <div class="told" title={words}>
                <b>{ status.title }</b>
                <span>{ marked.unwrap_or_else(|| status.detail.into()) }</span>
            </div>
            { buttons }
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
