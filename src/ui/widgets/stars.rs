//! The three stars of a challenge, wherever it is listed.

use yew::prelude::*;

use ringscope_course::challenges::Record;
use ringscope_page::text;

pub fn stars(record: Record) -> Html {
    let label = text!("{won} of {all} stars", won = record.count(), all = 3);
    let star = |is_won| {
        if is_won {
            html! { <b>{ "★" }</b> }
        } else {
            html! { "☆" }
        }
    };
    html! { <span class="stars" role="img" aria-label={label}>{ for record.stars().map(star) }</span> }
}
