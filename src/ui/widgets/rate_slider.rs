//! The slider of traffic, below the ring and in a figure.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use ringscope_page::load::traffic::controls::Slider;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

/// `on_move` gets the command for each position that it passes.
pub fn rate_slider(slider: Slider, on_move: Callback<String>) -> Html {
    let Slider { rate, step, most, limit, .. } = slider;
    let oninput = move |event: InputEvent| {
        let rate = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
        on_move.emit(slider.command(rate as u32));
    };
    let words = text!("{rate} requests/s", rate = grouped(rate as usize));
    let title = text!(
        "With even load, the nodes can serve about {limit} requests/s.",
        limit = grouped(limit as usize)
    );
    let style =
        format!("--limit:{}%", (100 * limit.saturating_sub(step) / (most - step).max(1)).min(100));
    html! {
        <label class="traffic-rate" {title}>
            <b>{ text!("Traffic") }</b>
            <input type="range" id="traffic-rate" name="traffic" min={step.to_string()} max={most.to_string()} step={step.to_string()}
                value={rate.to_string()} aria-valuetext={words} {style} {oninput} />
            <span aria-hidden="true">{ text!("{rate}/s", rate = grouped(rate as usize)) }</span>
        </label>
    }
}
