//! Draws any view that is a list of shapes: its caption, its picture or its facts, and its offers.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::Views;
use crate::base::{NodeId, Result, tenths};
use crate::ui::driver::{Driver, Handle, Service, use_driver};
use crate::ui::live;
use crate::ui::platform::parts::{Later, part};
use crate::ui::widgets::drawing::{element, facts, save_button, tool};
use crate::ui::widgets::fields::toggle;
use crate::ui::widgets::hooks::{use_flag, use_message, use_size};
use crate::ui::widgets::{PanelContext, PanelProps};
use ringscope_page::drawing::picture::{Picture, Slider, Spot, Subject};
use ringscope_page::drawing::svg;
use ringscope_page::session::on_demand::Code;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, PageSession, Question};
use ringscope_page::text;
use ringscope_page::views::offer::Offer;
use ringscope_page::views::whole::Whole;
use ringscope_page::views::{Draw, Filling, Frame, Kind, timeline};

/// The least width and height for which a view is laid out.
const SMALLEST: [u32; 2] = [240, 120];
/// The width of the unseen thumb of a slider: `www/style/figure.css`.
const THUMB: f64 = 16.0;
const TABLE: &str = "M3 4h14v12H3zM3 8h14M3 12h14M8 4v12";

// Offers need the parser, which most pictures do not.
part!(TAKE_OFFER: fn(Handle, Offer) -> Later<Result<()>> = |driver, offer| Box::pin(take(driver, offer)), in history);

pub fn figure(panel: &PanelContext, kind: Kind, draw: Draw) -> Html {
    // Another view, or another cluster, begins without the state of this one.
    let key = format!("{}{}", kind.name(), panel.view.scene.cluster);
    let controls = (kind != Kind::Item).then_some(Controls { slider, offer });
    html! { <Figure {key} panel={panel.props()} {kind} {draw} {controls} /> }
}

pub fn request(panel: &PanelContext, on_node: &Callback<NodeId>) -> Html {
    let draw: Draw = timeline::draw;
    html! { <Figure panel={panel.props()} kind={Kind::Request} {draw} on_node={on_node.clone()} /> }
}

type Problem = UseStateHandle<Option<String>>;

/// The controls of a view. They are passed in, so that their code stays out of the main file.
#[derive(Clone, Copy)]
struct Controls {
    slider: fn(&Slider, f64, Rc<Views>) -> Html,
    offer: fn(&Offer, Kind, &Handle, &UseStateHandle<bool>, &Problem) -> Html,
}

#[derive(Properties)]
struct FigureProps {
    panel: PanelProps,
    kind: Kind,
    draw: Draw,
    #[prop_or_default]
    controls: Option<Controls>,
    /// Handles the click on a node, which is selected otherwise.
    #[prop_or_default]
    on_node: Option<Callback<NodeId>>,
}

impl PartialEq for FigureProps {
    /// A view reads the session, which may have changed although the shared view is equal.
    fn eq(&self, other: &Self) -> bool {
        self.kind == other.kind && Rc::ptr_eq(&self.panel.view, &other.panel.view)
    }
}

#[component]
fn Figure(props: &FigureProps) -> Html {
    let (driver, kind, room) = (&use_driver(), props.kind, use_node_ref());
    let (shows_facts, is_busy, problem) = (use_flag(false), use_flag(false), use_message());
    let views = Views::of(driver);
    let measured = use_size(&room);
    let size = [0, 1].map(|side| f64::from(measured[side].max(SMALLEST[side])));
    let frame = Frame { scene: &props.panel.view.scene, size, instant: views.instant() };
    let (picture, scale) = driver.ask(Whole(kind, Filling(props.draw, frame)));
    let (picture, width) = (Rc::new(picture), size[0] / scale);
    let saved = Rc::clone(&picture);
    let saved = Callback::from(move |()| (vec![Picture::clone(&saved)], width));
    let guide = &props.panel.view.scene.guide;
    let takes_turn = |offer: &&Offer| {
        guide
            .as_ref()
            .is_none_or(|it| offer.commands.first().is_some_and(|first| it.resembles_turn(first)))
    };
    let is_live = props.panel.view.live.is_some();
    let offers =
        picture.offers.iter().filter(takes_turn).filter(|it| !(is_live && it.changes_data()));
    let scrolls = *shows_facts || picture.height * scale > size[1] + 0.5;
    html! {
        <figure class={classes!("figure", picture.is_empty().then_some("is-empty"))} id={format!("view-{}", kind.name())}>
            <figcaption>
                // The title of a request is its command, which is English in all languages.
                <b title={picture.title.clone()} lang={(kind == Kind::Request && !picture.is_empty()).then_some("en")}>{ &picture.title }</b>
                if !picture.is_empty() {
                    { tool("show-facts".into(), text!("Show as a table"), TABLE, Some(*shows_facts), toggle(&shows_facts)) }
                    { save_button(kind.name(), driver, saved) }
                }
                if !picture.sentence.is_empty() { <span>{ &picture.sentence }</span> }
            </figcaption>
            <div ref={room} class="figure-room" tabindex={scrolls.then_some("0")} role="group" aria-label={kind.label()}>
                if *shows_facts {
                    { facts(&picture.facts) }
                } else if measured[0] > 0 && !picture.is_empty() {
                    <div class="figure-drawing">
                        { shapes(&picture, [width, scale], driver, props.on_node.as_ref()) }
                        { props.controls.zip(picture.slider.as_ref()).map(|(it, slider)| (it.slider)(slider, scale, views)) }
                    </div>
                }
            </div>
            // A figure in another page has no button for its table.
            if props.panel.view.scene.is_figure && !picture.is_empty() {
                <div class="aloud">{ facts(&picture.facts) }</div>
            }
            if let Some(problem) = &*problem { <p class="problem" role="alert">{ problem }</p> }
            if let (Some(Controls { offer, .. }), None) = (props.controls, &props.panel.view.scene.board) {
                <div class="figure-offers" aria-busy={is_busy.to_string()}>
                    { for offers.map(|it| offer(it, kind, driver, &is_busy, &problem)) }
                </div>
            }
        </figure>
    }
}

/// Draws a picture of another cluster than the page's, in which nothing can be selected.
pub fn still(picture: &Picture, width: f64, driver: &Handle) -> Html {
    let spots = picture.spots.iter().map(|it| Spot { subject: None, ..it.clone() }).collect();
    html! { <div class="figure-drawing">{ shapes(&Picture { spots, ..picture.clone() }, [width, 1.0], driver, None) }</div> }
}

fn shapes(
    picture: &Picture,
    [width, scale]: [f64; 2],
    driver: &Handle,
    on_node: Option<&Callback<NodeId>>,
) -> Html {
    html! {
        <svg width={tenths(width * scale)} height={tenths(picture.height * scale)} aria-hidden="true" translate="no"
            viewBox={format!("0 0 {} {}", tenths(width), tenths(picture.height))}>
            { element(svg::elements(&picture.shapes)) }
            <g class="figure-spots">{ for picture.spots.iter().map(|it| spot(it, driver, on_node.cloned())) }</g>
        </svg>
    }
}

fn spot(
    Spot { area: [from, to], words, subject }: &Spot,
    driver: &Handle,
    on_node: Option<Callback<NodeId>>,
) -> Html {
    let onclick = subject.clone().map(|subject| {
        driver.on_click(move |driver| match subject.clone() {
            Subject::Node(node) => match &on_node {
                Some(on_node) => on_node.emit(node),
                None => driver.select(Some(Selection::Node(node))),
            },
            Subject::Result(request) => driver.ask_why(Question::About(request)),
            Subject::Item(key) => {
                // The view stays, although another one may fit the item.
                let views = Views::of(driver);
                views.choose(Some(views.shown(&driver.view())));
                driver.perform(Action::Focus(key));
            }
        })
    });
    let [x, y, width, height] = [from.x, from.y, to.x - from.x, to.y - from.y].map(tenths);
    html! {
        <rect class={subject.is_some().then_some("selects")} {x} {y} {width} {height} {onclick}><title>{ words }</title></rect>
    }
}

/// An unseen range input over the picture, for pointer, touch and keyboard. At its end, the cursor follows
/// the present.
fn slider(slider: &Slider, scale: f64, views: Rc<Views>) -> Html {
    let Slider { area: [from, to], stops, position, words } = slider.clone();
    let last = stops.len() - 1;
    let oninput = move |event: InputEvent| {
        let wanted = (event.target_unchecked_into::<HtmlInputElement>().value_as_number() as usize)
            .min(last);
        // Several stops can have the same date, and a step back must leave it.
        let earlier =
            stops[..=wanted].iter().rfind(|it| wanted >= position || **it < stops[position]);
        views.choose_instant(earlier.or(stops.first()).copied().filter(|_| wanted < last));
    };
    let [left, width, height] =
        [from.x * scale - THUMB / 2.0, (to.x - from.x) * scale + THUMB, to.y * scale].map(tenths);
    html! {
        <input type="range" id="view-cursor" min="0" max={last.to_string()} value={position.to_string()} {oninput}
            style={format!("left:{left}px;width:{width}px;height:{height}px")}
            aria-label={text!("Time in the table's history")} aria-valuetext={words} />
    }
}

/// While the code for one offer loads, clicks are ignored.
pub fn offer(
    offer: &Offer,
    kind: Kind,
    driver: &Handle,
    is_busy: &UseStateHandle<bool>,
    problem: &Problem,
) -> Html {
    let state = (offer.clone(), driver.clone(), is_busy.clone(), problem.clone());
    let onclick = move |_| {
        let (offer, driver, is_busy, problem) = state.clone();
        if *is_busy {
            return;
        }
        is_busy.set(true);
        Views::of(&driver).choose(Some(kind));
        wasm_bindgen_futures::spawn_local(async move {
            let taken = take_offer(driver, offer);
            problem.set(taken.await.err().map(|error| error.to_string()));
            is_busy.set(false);
        });
    };
    html! { <button type="button" title={offer.commands.join("\n")} {onclick}>{ &offer.title }</button> }
}

/// Runs the commands of an offer, once their code has loaded.
pub async fn take_offer(driver: Handle, offer: Offer) -> Result<()> {
    TAKE_OFFER.load().await?(driver, offer).await
}

async fn take(driver: Handle, offer: Offer) -> Result<()> {
    Driver::fetch_code(&Code::missing(offer.commands.iter().map(String::as_str))).await;
    if driver.ask(|session: &PageSession| session.history().is_live()) {
        for command in &offer.commands {
            live::send(command).await?;
        }
        return Ok(());
    }
    driver.run_batch(|session| offer.take(session))
}
