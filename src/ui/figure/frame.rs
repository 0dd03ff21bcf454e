//! A figure as a whole: its picture, its caption and its controls.

use std::rc::Rc;

use yew::prelude::*;

use super::controls::controls;
use super::quorum;
use super::state::Playback;
use crate::base::hundredths;
use crate::browser::driver::{Feature, Handle, Shell};
use crate::browser::ring::{RingCanvas, RingPicture};
use crate::browser::widgets::hooks::use_size;
use crate::browser::widgets::{PanelProps, tone_class};
use crate::browser::{platform, views};
use ringscope_page::figure::{Player, Subject};
use ringscope_page::shell::view::View;
use ringscope_page::views::Kind;

/// The heights below which the ring and a view are drawn at a smaller scale, in CSS pixels.
const LOWEST_RING: f64 = 240.0;
const LOWEST_VIEW: f64 = 300.0;

#[derive(Properties, PartialEq)]
pub struct FrameProps {
    pub driver: Handle,
}

#[component]
pub fn Frame(FrameProps { driver }: &FrameProps) -> Html {
    let (view, room) = (use_state(|| driver.view()), use_node_ref());
    let show = view.setter();
    use_effect_with(driver.clone(), move |driver| {
        let show = Callback::from(move |view| show.set(view));
        driver.start(Shell { show, open: Callback::noop(), close_drawer: Callback::noop() });
        let driver = driver.clone();
        move || driver.stop()
    });
    let [_, height] = use_size(&room);
    let playback = Playback::of(driver);
    let (player, painting) = (playback.player().borrow(), driver.clone());
    use_effect(move || painting.paint());
    let props = PanelProps { view: Rc::clone(&view), driver: driver.clone(), is_hidden: false };
    let (picture, lowest) = match player.figure.subject {
        // Each cluster of a figure has the same number, so the key tells them apart.
        Subject::Ring | Subject::Nodes => {
            (html! { <Ring key={player.config().to_string()} ..props /> }, LOWEST_RING)
        }
        Subject::Quorum => (quorum::picture(&view), 1.0),
        Subject::View(kind) => (views::body(&props, kind, &Callback::noop()), LOWEST_VIEW),
    };
    let scale = if height == 0 { 1.0 } else { (f64::from(height) / lowest).min(1.0) };
    // So an animation can be stopped without any control. With buttons, that would undo their effects.
    let toggling = (player.figure.script.labels().count() == 0).then(|| Rc::clone(&playback));
    let onclick =
        toggling.map(|playback| Callback::from(move |_| playback.change(&Player::toggle)));
    let class =
        classes!("embedded", (player.figure.subject == Subject::Nodes).then_some("without-band"));
    html! {
        <div {class} data-plays={player.is_playing.to_string()}>
            <div class="embedded-room" ref={room} {onclick}>
                <div class="embedded-picture" style={format!("--scale:{}", hundredths(scale))}>{ picture }</div>
            </div>
            { caption(&player, &view) }
            { controls(&player, &playback) }
        </div>
    }
}

/// The ring without its tools, so that a finger on it scrolls the page.
#[component]
fn Ring(PanelProps { view, driver, .. }: &PanelProps) -> Html {
    let room = use_node_ref();
    use_effect_with(driver.clone(), |driver| {
        let (canvas, driver) = (RingCanvas::of(driver), driver.clone());
        canvas.connect();
        let size = platform::on_resize(&canvas.element, move || driver.resized());
        move || drop(size)
    });
    html! {
        <div class="embedded-ring" role="img" aria-label={view.headline.words.clone()}>
            <div ref={room.clone()} inert=true>
                <RingPicture scene={Rc::clone(&view.scene)} driver={driver.clone()} on_node={Callback::noop()} {room} />
            </div>
        </div>
    }
}

fn caption(player: &Player, view: &View) -> Html {
    let status = match player.figure.subject {
        Subject::Ring | Subject::Nodes | Subject::View(Kind::Request | Kind::Item) => {
            Some(view.headline.status.clone())
        }
        Subject::Quorum => Some(quorum::status(&view.config)),
        // The other views have their own.
        Subject::View(_) => None,
    };
    let shown = match (&player.problem, status) {
        (Some(problem), _) => html! { <p class="is-bad" role="alert">{ &problem.message }</p> },
        _ if !player.caption.is_empty() => html! { <p>{ &player.caption }</p> },
        (_, Some(it)) => {
            html! { <p><b class={tone_class(it.tone)}>{ it.title }</b><span>{ it.detail }</span></p> }
        }
        _ if player.figure.script.captions().all(str::is_empty) => return html! { <div /> },
        _ => Html::default(),
    };
    // The longest caption keeps its room, so that the picture does not jump.
    let longest = player.figure.script.captions().max_by_key(|it| it.len()).unwrap_or_default();
    html! { <div class="embedded-caption" data-longest={longest.to_owned()}>{ shown }</div> }
}
