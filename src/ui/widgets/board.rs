//! A picture that is drawn for its room, with controls over parts of it.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::drawing::element;
use super::hooks::use_size;
use crate::base::{hundredths, tenths};
use ringscope_page::drawing::picture::{Area, Picture};
use ringscope_page::drawing::svg;

/// The room in which a picture is drawn at its plain size, and the most that it is enlarged.
const PLAIN: [f64; 2] = [480.0, 340.0];
const MOST_ENLARGED: f64 = 2.0;

pub struct Drawn {
    pub picture: Picture,
    /// Each control fills an area of the picture. Its key keeps its focus when others come and go.
    pub controls: Vec<(String, Area, Html)>,
}

/// The picture gets the height of `--board-room`, or as much as it needs: `www/style/board.css`.
#[autoprops]
#[component]
pub fn Board(draw: &Callback<[f64; 2], Drawn>) -> Html {
    let room = use_node_ref();
    let size = use_size(&room).map(f64::from);
    let scale = (size[0] / PLAIN[0]).min(size[1] / PLAIN[1]).clamp(1.0, MOST_ENLARGED);
    let drawn = (size[0] > 0.0).then(|| draw.emit(size.map(|it| it / scale)));
    let control = |(key, [from, to], content): (String, Area, Html)| {
        let [left, top, width, height] =
            [from.x, from.y, to.x - from.x, to.y - from.y].map(|it| tenths(it * scale));
        html! { <div {key} style={format!("left:{left}px;top:{top}px;width:{width}px;height:{height}px")}>{ content }</div> }
    };
    html! {
        <div class="board">
            <div ref={room} class="board-room"></div>
            if let Some(Drawn { picture, controls }) = drawn {
                <div class="figure-drawing" style={format!("--scale:{}", hundredths(scale))}>
                    <svg width={tenths(size[0])} height={tenths(picture.height * scale)} aria-hidden="true" translate="no"
                        viewBox={format!("0 0 {} {}", tenths(size[0] / scale), tenths(picture.height))}>
                        { element(svg::elements(&picture.shapes)) }
                    </svg>
                    { for controls.into_iter().map(control) }
                </div>
            }
        </div>
    }
}
