//! The charts of traffic with the choices below them, or the buttons that start it.

use yew::prelude::*;
use yew_autoprops::autoprops;

use crate::base::tenths;
use crate::protocol::Capability;
use crate::protocol::load::Policy;
use crate::ui::driver::{Handle, use_driver};
use crate::ui::load::{bar, charts::without_capacity};
use crate::ui::widgets::drawing::{element, save_button};
use crate::ui::widgets::hooks::use_size;
use crate::ui::widgets::{PanelContext, PanelProps, use_panel};
use ringscope_page::drawing::picture::{Offer, Sheet};
use ringscope_page::drawing::svg;
use ringscope_page::load::balancer::latest_verdict;
use ringscope_page::load::traffic::charts::Charts;
use ringscope_page::load::traffic::choices::{self, Choice};
use ringscope_page::load::traffic::{controls, limit, target};
use ringscope_page::load::{activity, hottest};
use ringscope_page::session::PageSession;
use ringscope_page::text;

/// The size of the charts in a saved file.
const FILE_SIZE: [f64; 2] = [640.0, 400.0];

#[component]
pub(super) fn Traffic(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let PanelContext { view, driver, .. } = panel;
    let _names = view.scene.names.apply();
    let (charts, is_running) =
        (driver.ask(Charts::of).map(std::rc::Rc::new), !view.workloads.is_empty());
    let is_balancing =
        view.scene.has(Capability::Tokens) && view.config.modes.balancer != Policy::Off;
    let choices = driver.ask(choices::of).into_iter().map(|it| choice(it, driver));
    html! {
        <>
            if !is_running {
                { start(panel) }
                { summaries(activity::summaries(&view.metrics)) }
            }
            if let Some(charts) = charts {
                <Plots draw={Callback::from(move |mut sheet: Sheet| { charts.draw(&mut sheet); sheet })} words={view.headline.words.clone()} />
                { without_capacity(driver) }
            }
            if is_running {
                <div class="traffic-choices">{ for choices }</div>
                { own_table(driver) }
                if view.scene.queues.is_some() {
                    <p class="hint queue-keys">
                        { text!("In the queues:") }<span>{ text!("first attempt") }</span><span>{ text!("retry") }</span><span>{ text!("timed out") }</span>
                        { text!("A box says how busy its node is, or in red how many operations wait.") }
                    </p>
                }
                if is_balancing {
                    <p id="verdict"><b>{ text!("Balancer") }</b>{ " · " }{ driver.ask(latest_verdict).words }</p>
                } else if let Some(words) = driver.ask(limit::words) {
                    <p class="hint" id="traffic-limit">{ words }</p>
                }
            }
        </>
    }
}

fn start(PanelContext { view, driver, .. }: &PanelContext) -> Html {
    let removal = driver.ask(|it: &PageSession| controls::remove_capacity(it.world()));
    let removal = removal.map(|Offer { title, commands }| html! {
        <p class="hint without-capacity">
            { text!("The nodes have a capacity, so single requests and backfills take longer too.") }{ " " }
            <button type="button" class="small" id="remove-capacity" onclick={driver.on_click(move |driver| bar::run(driver, &commands))}>{ title }</button>
        </p>
    });
    let writes = driver.ask(controls::send_writes).map(|offer| {
        let title = offer.title.clone();
        html! { <button type="button" id="start-writes" onclick={driver.on_click(move |driver| bar::begin(driver, &offer))}>{ title }</button> }
    });
    html! {
        <>
            <p class="hint">
                { text!("Let many clients send requests at once. Each node does one operation at a time, and the others wait in its queue.") }
            </p>
            if let Some(words) = driver.ask(target::offer_words).filter(|_| view.live.is_none()) {
                <p class="hint" id="traffic-target">{ words }</p>
            }
            <div class="buttons">
                if view.live.is_none() {
                    <button type="button" id="start-traffic" class="primary" onclick={driver.on_click(bar::send)}>{ text!("Send traffic") }</button>
                    { for writes }
                    <button type="button" id="overload-a-node" onclick={driver.on_click(bar::overload)}>{ text!("Overload a node") }</button>
                }
            </div>
            { for removal }
        </>
    }
}

/// Says what the traffic does to one of the reader's tables, and which of its keys are hot.
fn own_table(driver: &Handle) -> Html {
    let Some(words) = driver.ask(target::words) else { return Html::default() };
    let hottest = driver.ask(hottest::of).into_iter();
    html! {
        <>
            <ul class="unmarked" id="traffic-hottest">{ for hottest.map(|it| html! { <li>{ it.words() }</li> }) }</ul>
            <p class="hint" id="traffic-target">{ words }</p>
        </>
    }
}

fn summaries(all: Vec<String>) -> Html {
    html! {
        if !all.is_empty() {
            <section id="ended-workloads">
                <h3>{ text!("Ended workloads") }</h3>
                <ul class="unmarked">{ for all.into_iter().map(|words| html! { <li>{ words }</li> }) }</ul>
            </section>
        }
    }
}

/// The charts, in the height that the style sheet gives them.
#[autoprops]
#[component]
fn Plots(draw: &Callback<Sheet, Sheet>, words: &String) -> Html {
    let driver = &use_driver();
    let room = use_node_ref();
    let [width, height] = use_size(&room).map(f64::from);
    let width = width.max(200.0);
    let picture = draw.emit(Sheet::new([width, height], &[])).finish("", "");
    let view_box = format!("0 0 {} {}", tenths(width), tenths(picture.height.max(height)));
    let label =
        format!("{} {words}", text!("Charts of requests and their latency over the last minute."));
    let draw = draw.clone();
    let file = move |()| {
        let sheet = draw.emit(Sheet::new(FILE_SIZE, &[]));
        (vec![sheet.finish(text!("Requests and their latency"), "")], FILE_SIZE[0])
    };
    html! {
        <div ref={room} id="traffic-charts">
            { save_button("requests", driver, file.into()) }
            <svg viewBox={view_box} preserveAspectRatio="xMinYMin" role="img" aria-label={label}>
                { element(svg::elements(&picture.shapes)) }
            </svg>
        </div>
    }
}

fn choice(Choice { id, label, about, options }: Choice, driver: &Handle) -> Html {
    let option = |(Offer { title, commands }, is_chosen): (Offer, bool)| {
        let onclick = driver.on_click(move |driver| {
            if !is_chosen {
                bar::run(driver, &commands);
            }
        });
        html! { <button type="button" aria-pressed={is_chosen.to_string()} {onclick}>{ title }</button> }
    };
    html! {
        <>
            <span aria-hidden="true">{ label }</span>
            <div class="segments" id={format!("traffic-{id}")} role="group" aria-label={label} title={about}>{ for options.into_iter().map(option) }</div>
        </>
    }
}
