//! The smallest overlap of two quorums: a write has reached the replicas at the left, and a read asks those
//! at the right. Both take N, R and W.

use yew::prelude::*;

use crate::base::NodeId;
use ringscope_page::drawing::palette;
use ringscope_page::drawing::picture::name_within;
use ringscope_page::story::{Status, Tone};
use ringscope_page::text;

/// The width for each replica.
const STEP: usize = 80;
/// The width for its name, as measured in the smaller type of the views.
const NAME: f64 = 54.0;

pub fn status([n, r, w]: [u8; 3]) -> Status {
    let (tone, title, sign) = match r.saturating_add(w) > n {
        true => (Tone::Good, text!("Every read sees the write"), '>'),
        false => (Tone::Warn, text!("A read can miss the write"), '≤'),
    };
    Status::new(tone, title, format!("R + W {sign} N: {r} + {w} {sign} {n}"))
}

pub fn diagram(nodes: impl Iterator<Item = NodeId>, quorums: [u8; 3], has_read: bool) -> Html {
    let [n, r, w] = quorums.map(usize::from);
    let replicas = nodes.take(n).enumerate().map(|(at, node)| {
        html! {
            <g class={if at < w { "is-new" } else { "is-old" }} style={palette::style(node)}
                transform={format!("translate({} 0)", at * STEP + STEP / 2)}>
                <circle cy="66" r="23" /><text class="overlap-name" y="72">{ name_within(&text::name(node), NAME) }</text>
                <rect x="-26" y="96" width="52" height="24" rx="6" />
                <text y="113">{ if at < w { text!("new") } else { text!("old") } }</text>
            </g>
        }
    });
    let [written, read, left, right] =
        [w * STEP - 6, r * STEP - 6, (n - r) * STEP + 5, n * STEP - 10].map(|it| it.to_string());
    let write = text!("written to W = {w}", w);
    let label = if has_read { status(quorums).title } else { write.clone() };
    html! {
        <svg class="overlap" viewBox={format!("-8 0 {} 164", n * STEP + 16)} role="img" aria-label={label}>
            { for replicas }
            <g class="overlap-write">
                <rect x="1" y="25" width={written} height="104" rx="13" /><text x="10" y="17">{ write }</text>
            </g>
            if has_read {
                <g class="overlap-read">
                    <rect x={left} y="34" width={read} height="104" rx="13" /><text x={right} y="156">{ text!("read from R = {r}", r) }</text>
                </g>
            }
        </svg>
    }
}
