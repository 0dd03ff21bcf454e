//! The controls of traffic below the ring: the slider, and what can happen to the cluster.

use yew::prelude::*;

use crate::scenario::parse;
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::views::picture::take_offer;
use crate::ui::widgets::PanelContext;
use crate::ui::widgets::rate_slider::rate_slider;
use ringscope_page::address::Destination;
use ringscope_page::data::lag::skip_backfill;
use ringscope_page::drawing::picture::Offer;
use ringscope_page::load::WORKLOAD;
use ringscope_page::load::traffic::controls::{self, Slider};
use ringscope_page::load::traffic::has_capacity;
use ringscope_page::session::pace::Speed;
use ringscope_page::session::{Action, PageSession};
use ringscope_page::story::Tone;
use ringscope_page::text;

/// Runs the commands of a control. The result strip of the open place shows an error.
pub(super) fn run(driver: &Handle, commands: &[String]) {
    for command in commands {
        match parse(command) {
            Ok((line, _)) => driver.begin(&line),
            Err(error) => return driver.refuse_field(&error),
        }
    }
}

/// Starts traffic at its real pace, and opens its charts.
pub(super) fn send(driver: &Handle) {
    begin(driver, &driver.ask(controls::send));
}

pub(super) fn begin(driver: &Handle, offer: &Offer) {
    driver.select(None);
    // With a capacity, a backfill would keep the nodes busy for minutes.
    if !driver.ask(|it: &PageSession| has_capacity(it.world())) {
        driver.ask(skip_backfill).iter().for_each(|line| driver.begin(line));
    }
    run(driver, &offer.commands);
    driver.perform(Action::SetSpeed(Speed::Normal));
    driver.perform(Action::SetPlaying(true));
    driver.open(Destination::Tab(WORKLOAD));
    // The button that was pressed is gone.
    platform::focus_in_place_when_drawn("traffic-rate");
}

/// Opens the example of the balancer, and its charts.
pub(super) fn overload(driver: &Handle) {
    let Some(offer) = driver.ask(controls::overload_a_node) else { return };
    driver.spawn(async move |driver| {
        take_offer(driver.clone(), offer).await?;
        driver.perform(Action::SetPlaying(true));
        driver.open(Destination::Tab(WORKLOAD));
        platform::focus_in_place_when_drawn("traffic-rate");
        Ok(())
    });
}

pub(super) fn bar(panel: &PanelContext) -> Html {
    let PanelContext { view, driver, .. } = panel;
    let (slider, offers, slowed_to) = driver.ask(|session: &PageSession| {
        let world = session.world();
        let others =
            [controls::add_node(world), controls::crash_or_restart(world), controls::stop()];
        (Slider::of(world), controls::rush(world).into_iter().chain(others), session.slowed_to())
    });
    let Some(slider) = slider else { return Html::default() };
    let button = |(id, Offer { title, commands }): (&'static str, Offer)| {
        let onclick = driver.on_click(move |driver| {
            run(driver, &commands);
            if id == "traffic-stop" {
                platform::focus_in_place_when_drawn("send-traffic");
            }
        });
        html! { <button type="button" {id} class={(id == "traffic-rush").then_some("primary")} {onclick}>{ title }</button> }
    };
    let ids = ["traffic-rush", "traffic-add", "traffic-crash", "traffic-stop"];
    // The status changes too often to be read aloud.
    let aloud = match view.headline.status.tone {
        Tone::Bad => text!("Requests fail."),
        Tone::Good => text!("Requests succeed."),
        Tone::Plain | Tone::Warn => "",
    };
    html! {
        <div class="steps traffic-bar" role="group" aria-label={text!("Traffic")}>
            { rate_slider(slider, driver.on(|driver, command| run(driver, &[command]))) }
            { for ids.into_iter().zip(offers).map(button) }
            <p class="aloud" role="status">{ aloud }</p>
            if let Some(percent) = slowed_to {
                <p class="hint" id="traffic-slowed">{ text!("This device plays at about {percent}% of the chosen speed.", percent) }</p>
            }
        </div>
    }
}
