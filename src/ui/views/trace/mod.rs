//! The trace as a component: the event filter, the heads of the lanes, the interactive canvas, and
//! the same events as a list.

mod canvas;
mod list;
mod screen;

use web_sys::{Element, PointerEvent};
use yew::prelude::*;

use super::travel_to;
use crate::base::{EventSeq, RequestId, tenths};
use crate::protocol::Address;
use crate::ui::driver::{Handle, Routine, Service};
use crate::ui::platform;
use crate::ui::widgets::drawing::save_button;
use crate::ui::widgets::fields::edit;
use crate::ui::widgets::links::letters;
use crate::ui::widgets::roving::rove;
use crate::ui::widgets::{PanelContext, PanelProps, use_panel};
use list::EventList;
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::labels::shortened;
use ringscope_page::drawing::palette;
use ringscope_page::drawing::picture::name_within;
use ringscope_page::session::Action;
use ringscope_page::session::selection::selection;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;
use ringscope_page::views::trace::filter::{Filter, Topic};
use ringscope_page::views::trace::lanes::lane_name;
pub use screen::Screen;
use screen::{Elements, Frame};

/// Zoom levels of the time axis.
const STRETCHES: [(f64, &str); 5] =
    [(0.25, "¼×"), (0.5, "½×"), (1.0, "1×"), (2.0, "2×"), (4.0, "4×")];
const DEFAULT_STRETCH: usize = 2;

/// The event under the pointer, with the text of its tooltip.
#[derive(Clone, PartialEq)]
struct Tip {
    seq: EventSeq,
    words: String,
}

#[component]
pub fn Everything(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let PanelContext { view, driver, .. } = panel;
    let _names = view.scene.names.apply();
    let elements = use_memo((), |()| Elements::default());
    let filter = use_state(Filter::default);
    let stretch = use_state(|| DEFAULT_STRETCH);
    let frame = use_state_eq(Frame::default);
    let tip = use_state_eq(|| None::<Tip>);
    use_screen(driver, &elements, &frame);
    let focused = view.scene.story.as_ref().map(|story| story.request);
    {
        let settings = (filter.focused_on(focused), *stretch, view.scene.selected.clone());
        let driver = driver.clone();
        use_effect_with(settings, move |(filter, stretch, selected)| {
            Screen::of(&driver).configure(filter, STRETCHES[*stretch].0, selected.as_ref());
            Screen::of(&driver).repaint();
        });
    }
    let (follow, onscroll) = (on(driver, |it| it.follow(true)), on(driver, Screen::scrolled));
    let (shown, total) = Screen::of(driver).counts();
    let summary = text!("{shown} of {total}", shown = grouped(shown), total = grouped(total));
    html! {
        <div class="trace">
            { tools(&filter, focused, &summary, driver) }
            <div class="trace-stage">
                <div class="trace-scroll" ref={elements.scroller.clone()} tabindex="0" {onscroll}
                    role="region" aria-label={text!("Trace of all events, time running downwards")}>
                    <div class="trace-whole" ref={elements.whole.clone()}>
                        <div class="trace-pin">
                            { canvas(driver, &elements, frame.lanes.axis, &tip, &summary) }
                            { grip(driver, &elements) }
                        </div>
                        { heads(&frame, &filter, &stretch) }
                    </div>
                </div>
                if !frame.follows {
                    <button class="trace-follow primary" onclick={follow}>{ text!("Follow current time") }</button>
                }
            </div>
            { letters(&view.scene) }
            <EventList view={view.clone()} scroller={elements.scroller.clone()} />
        </div>
    }
}

/// Connects the screen to these elements while they are on the page.
#[hook]
fn use_screen(driver: &Handle, elements: &Elements, frame: &UseStateHandle<Frame>) {
    let (driver, on_frame) = (driver.clone(), frame.setter());
    let watched = elements.clone();
    use_effect_with((), move |()| {
        Screen::of(&driver).show(&watched, Callback::from(move |frame| on_frame.set(frame)));
        Screen::of(&driver).repaint();
        let resized = on(&driver, Screen::resized);
        let watcher = platform::on_resize(&watched.scroller, move || resized.emit(()));
        move || {
            drop(watcher);
            Screen::of(&driver).hide();
        }
    });
}

/// The event filter.
fn tools(
    filter: &UseStateHandle<Filter>,
    focused: Option<RequestId>,
    summary: &str,
    driver: &Handle,
) -> Html {
    let screen = Screen::of(driver);
    let saved = Callback::from(move |()| screen.saved().unwrap_or_default());
    let topics = Topic::ALL.into_iter().enumerate().map(|(at, (topic, name, title))| {
        let [name, title] = [name, title].map(text::of);
        let onclick = edit(filter, move |filter, _| filter.toggle(topic));
        let tabindex = if at == 0 { "0" } else { "-1" };
        html! {
            <button class="trace-chip" {title} {tabindex} {onclick}
                aria-pressed={filter.has(topic).to_string()}>{ name }</button>
        }
    });
    let request_filter = focused.or(filter.request).map(|request| {
        let onclick = edit(filter, move |filter, _| filter.toggle_request(request));
        html! {
            <button class="trace-chip is-only" tabindex="-1" {onclick}
                aria-pressed={filter.request.is_some().to_string()}
                title={text!("Show only events of the selected request")}>
                { text!("Only request {request}", request) }
            </button>
        }
    });
    html! {
        <div class="trace-tools">
            <div class="trace-chips" role="toolbar" aria-label={text!("Event filter")} onkeydown={rove}>
                { for topics }
                { for request_filter }
            </div>
            <span class="trace-count" title={text!("Events shown")}>{ summary }</span>
            { save_button("events", driver, saved) }
        </div>
    }
}

/// The two zoom buttons of the time axis.
fn steps(stretch: &UseStateHandle<usize>) -> Html {
    let step = |to: usize, sign: &'static str, title: &'static str| {
        let disabled = to >= STRETCHES.len();
        let title = text!("{title} (now {stretch})", title, stretch = STRETCHES[**stretch].1);
        let stretch = stretch.clone();
        html! {
            <button class="trace-step" title={title.clone()} aria-label={title} {disabled}
                onclick={move |_| stretch.set(to)}>{ sign }</button>
        }
    };
    html! {
        <>
            { step(stretch.wrapping_sub(1), "−", text!("Zoom out")) }
            { step(**stretch + 1, "+", text!("Zoom in")) }
        </>
    }
}

/// The heads of the lanes. Each button filters by its node.
fn heads(frame: &Frame, filter: &UseStateHandle<Filter>, stretch: &UseStateHandle<usize>) -> Html {
    let head = |(who, x): (Address, f64)| {
        let style = format!("left:{}px", tenths(x));
        let Address::Node(node) = who else {
            let name = lane_name(who);
            // There is only room for the number of a further client, or for the start of a long name.
            let brief = name.strip_prefix("client").filter(|number| !number.is_empty());
            let brief = shortened(brief.unwrap_or(&name), if name.len() > 6 { 3 } else { 6 });
            return html! { <span class="trace-head is-client" {style} title={name}>{ brief }</span> };
        };
        let name = text::name(node);
        let label = if name == node.to_string() {
            name
        } else {
            name_within(&name, frame.lanes.gap() - 12.0)
        };
        let pressed = filter.has_node(node);
        let dimmed = filter.chooses_nodes() && !pressed;
        let style = format!("{style};{}", palette::style(node));
        let tabindex = if node.0 == 0 { "0" } else { "-1" };
        let onclick = edit(filter, move |filter, _| filter.toggle_node(node));
        html! {
            <button class={classes!("trace-head", dimmed.then_some("is-dimmed"))} {style} {tabindex} {onclick}
                aria-pressed={pressed.to_string()} title={text!("Show only events that involve {node}", node)}>
                { label }
            </button>
        }
    };
    html! {
        <div class="trace-heads">
            <div class="trace-chips" role="toolbar" aria-label={text!("Node filter")}
                onkeydown={rove}>
                { for frame.lanes.all().map(head) }
            </div>
            <span class="trace-corner" role="group" aria-label={text!("Time axis zoom")}
                style={format!("width:{}px", tenths(frame.lanes.axis - 2.0))}>
                { steps(stretch) }
            </span>
        </div>
    }
}

fn canvas(
    driver: &Handle,
    elements: &Elements,
    axis: f64,
    tip: &UseStateHandle<Option<Tip>>,
    summary: &str,
) -> Html {
    let at = |event: &MouseEvent| Point::new(event.offset_x().into(), event.offset_y().into());
    let title = tip.as_ref().map(|it| it.words.clone());
    let (show_tip, tip) = (tip.setter(), tip.clone());
    let point = driver.on(move |driver, event: PointerEvent| {
        let at = at(&event);
        let hit = Screen::of(driver).pick(at);
        let before = tip.as_ref().map(|tip| tip.seq);
        if hit.map(|hit| hit.seq) != before {
            Screen::of(driver).hover(hit.map(|hit| hit.seq));
            Screen::of(driver).repaint();
        }
        tip.set(hit.and_then(|hit| {
            Some(Tip { seq: hit.seq, words: Screen::of(driver).describe(hit.seq)? })
        }));
        let cursor = if hit.is_some() || at.x < axis { "pointer" } else { "auto" };
        if let Some(canvas) = event.target_dyn_into::<Element>() {
            // If this fails, the browser's default cursor stays.
            let _ = canvas.set_attribute("data-cursor", cursor);
        }
    });
    let leave = on(driver, move |screen| {
        screen.hover(None);
        show_tip.set(None);
    });
    let choose = driver.on(move |driver, event: MouseEvent| {
        let at = at(&event);
        match Screen::of(driver).pick(at) {
            Some(hit) => select(driver, hit.seq),
            None if at.x < axis => {
                if let Some(instant) = Screen::of(driver).time_at(at.y) {
                    travel_to(driver, instant);
                }
            }
            None => driver.select(None),
        }
    });
    html! {
        <canvas ref={elements.canvas.clone()} role="img" {title} onpointermove={point} onpointerleave={leave}
            onclick={choose} aria-label={text!("Trace: {summary} events shown, listed below as text.", summary)} />
    }
}

/// The handle of the time cursor.
fn grip(driver: &Handle, elements: &Elements) -> Html {
    let grip_of = |event: &PointerEvent| event.target_dyn_into::<Element>();
    let onpointerdown = move |event: PointerEvent| {
        event.prevent_default();
        if let Some(grip) = grip_of(&event) {
            // If capturing fails, the pointer has to stay on the handle.
            let _ = grip.set_pointer_capture(event.pointer_id());
        }
    };
    let canvas = elements.canvas.clone();
    let onpointermove = driver.on(move |driver, event: PointerEvent| {
        let is_held =
            grip_of(&event).is_some_and(|grip| grip.has_pointer_capture(event.pointer_id()));
        // Measured relative to the canvas, because the handle moves and may be a frame behind.
        let y = canvas.cast::<Element>().map(|it| {
            (f64::from(event.client_y()) - it.get_bounding_client_rect().top())
                / platform::scale_of(&it)
        });
        if let Some(instant) = y.and_then(|y| Screen::of(driver).held_at(y)).filter(|_| is_held) {
            Screen::of(driver).follow(false);
            driver.perform(Action::ScrubExactly(instant));
        }
    });
    html! {
        <div class="trace-grip" ref={elements.grip.clone()} title={text!("Drag to change the current time")}
            aria-hidden="true" {onpointerdown} {onpointermove}></div>
    }
}

/// Selects the message, the request or the node of an event.
fn select(driver: &Handle, seq: EventSeq) {
    driver.select(Screen::of(driver).event(seq).and_then(|event| selection(&event.kind)));
}

/// Returns an event handler that changes the screen, and then repaints it.
fn on<E: 'static>(driver: &Handle, change: impl Fn(&Screen) + 'static) -> Callback<E> {
    let screen = Screen::of(driver);
    Callback::from(move |_| {
        change(&screen);
        screen.repaint();
    })
}
