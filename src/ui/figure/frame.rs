//! A figure as a whole: its picture, its caption and its controls.

use ringscope_page::session::PageSession;
use std::rc::Rc;

use yew::prelude::*;

use super::ring::{Ring, use_own_driver};
use super::{Playback, ShownPlayer};
use crate::base::hundredths;
use crate::sim::ClusterConfig;
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::views;
use crate::ui::widgets::hooks::use_size;
use crate::ui::widgets::rate_slider::rate_slider;
use crate::ui::widgets::{PAUSE, PLAY, PanelContext, overlap, tone_class};
use ringscope_page::figure::{Control, Player, Subject};
use ringscope_page::load::traffic::controls::Slider;
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::views::Kind;
use web_sys::HtmlInputElement;

/// The heights below which the ring and a view are drawn at a smaller scale, in CSS pixels.
const LOWEST_RING: f64 = 220.0;
const LOWEST_VIEW: f64 = 300.0;

#[component]
pub fn Frame() -> Html {
    let driver = &use_driver();
    let (view, room) = (use_own_driver(driver), use_node_ref());
    let [_, height] = use_size(&room);
    let _names = view.scene.names.apply();
    let playback = Playback::of(driver);
    let ShownPlayer(Some(player)) = &*driver.get() else { return Html::default() };
    let panel = PanelContext { view: Rc::clone(&view), driver: driver.clone(), is_hidden: false };
    let (picture, lowest) = match player.figure.subject {
        // Each cluster of a figure has the same number, so the key tells them apart.
        Subject::Ring | Subject::Nodes => {
            let (scene, label) =
                (Rc::new(player.scene((*view.scene).clone())), view.headline.words.clone());
            (html! { <Ring key={player.config().to_string()} {scene} {label} /> }, LOWEST_RING)
        }
        Subject::Quorum => {
            let replicas = view.scene.focus.iter().flat_map(|focus| &focus.replicas);
            (overlap::diagram(replicas.map(|it| it.node), quorums(&view.config), true), 1.0)
        }
        Subject::View(kind) => (views::body(&panel, kind, &Callback::noop()), LOWEST_VIEW),
    };
    let scale = if height == 0 { 1.0 } else { (f64::from(height) / lowest).min(1.0) };
    // So an animation can be stopped without any control. With buttons, that would undo their effects.
    let toggling = (player.figure.script.labels().count() == 0).then(|| Rc::clone(&playback));
    let onclick =
        toggling.map(|playback| Callback::from(move |_| playback.change(&Player::toggle)));
    html! {
        <div class="embedded" data-plays={player.is_playing.to_string()}>
            <div class="embedded-room" ref={room} {onclick}>
                <div class="embedded-picture" style={format!("--scale:{}", hundredths(scale))}>{ picture }</div>
            </div>
            { caption(player, &view) }
            { controls(player, &playback, driver) }
        </div>
    }
}

fn quorums(config: &ClusterConfig) -> [u8; 3] {
    [config.n, config.r, config.w]
}

fn caption(player: &Player, view: &View) -> Html {
    let status = match player.figure.subject {
        Subject::Ring | Subject::Nodes | Subject::View(Kind::Request | Kind::Item) => {
            Some(view.headline.status.clone())
        }
        Subject::Quorum => Some(overlap::status(quorums(&view.config))),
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
    // A figure that only plays would talk over the text around it.
    let is_operated = player.figure.script.labels().next().is_some() || !player.is_playing;
    html! { <div class="embedded-caption" aria-live={is_operated.then_some("polite")} data-longest={longest.to_owned()}>{ shown }</div> }
}

fn controls(player: &Player, playback: &Rc<Playback>, driver: &Handle) -> Html {
    let buttons = player.figure.script.labels().enumerate().map(|(at, label)| {
        let playback = Rc::clone(playback);
        let onclick = move |_| playback.change(&|it, session| it.press(at, session));
        // With `disabled`, the button would lose the keyboard's focus.
        html! { <button type="button" aria-disabled={player.is_spent(at).then_some("true")} {onclick}>{ label }</button> }
    });
    let others =
        player.figure.controls.iter().map(|it| control(*it, player, Rc::clone(playback), driver));
    html! { <div class="embedded-controls">{ for buttons.chain(others) }</div> }
}

fn control(control: Control, player: &Player, playback: Rc<Playback>, driver: &Handle) -> Html {
    let field = |event: &InputEvent| event.target_unchecked_into::<HtmlInputElement>();
    match control {
        Control::Slider(setting, [least, most]) => {
            let config = &player.config();
            let oninput = move |event| {
                playback.change(&|it, session| {
                    it.set(setting, field(&event).value_as_number() as u16, session)
                })
            };
            html! {
                <label><b>{ setting.label(config) }</b>
                    <input type="range" name={setting.name()} min={least.to_string()} max={most.min(setting.limit(config)).to_string()}
                        value={setting.get(config).to_string()} {oninput} />
                </label>
            }
        }
        Control::Key => {
            let oninput = move |event| {
                playback.change(&|it, session| it.set_key(field(&event).value().trim(), session))
            };
            html! {
                <label><b>{ text!("Key") }</b>
                    <input name="key" placeholder={player.key.clone()} maxlength="40" spellcheck="false" autocomplete="off" {oninput} />
                </label>
            }
        }
        Control::Time => {
            let (play, slider) = (
                self::control(Control::Play, player, Rc::clone(&playback), driver),
                playback.slider.clone(),
            );
            let oninput = move |event| {
                playback.change(&|it, session| it.seek(field(&event).value_as_number(), session))
            };
            html! {
                <div class="embedded-time">
                    if !player.figure.controls.contains(&Control::Play) { { play } }
                    <input type="range" name="time" ref={slider} max={(player.length_ms as u32).to_string()} step="50"
                        aria-label={text!("Time")} {oninput} />
                </div>
            }
        }
        Control::Play => {
            let (label, d) =
                if player.is_playing { (text!("Pause"), PAUSE) } else { (text!("Play"), PLAY) };
            html! {
                <button type="button" name="play" aria-label={label} onclick={move |_| playback.change(&Player::toggle)}>
                    <svg viewBox="0 0 20 20" aria-hidden="true"><path {d} /></svg>
                </button>
            }
        }
        Control::Traffic => {
            let slider = driver.ask(|session: &PageSession| Slider::of(session.world()));
            let on_move = move |command: String| {
                playback.change(&|it, session| it.set_rate(&command, session))
            };
            slider.map(|it| rate_slider(it, on_move.into())).unwrap_or_default()
        }
        Control::Answer => {
            let label =
                if player.hides_answer { text!("Show answer") } else { text!("Hide answer") };
            html! { <button type="button" name="answer" onclick={move |_| playback.change(&Player::toggle_answer)}>{ label }</button> }
        }
        Control::Save => {
            let onclick = views::keys::on_save_exercise(driver, !player.hides_answer);
            html! { <button type="button" class="ghost" name="save" {onclick}>{ text!("Save as SVG") }</button> }
        }
        Control::Reset => html! {
            <button type="button" class="ghost" name="reset" onclick={move |_| playback.change(&Player::restart)}>{ text!("Reset") }</button>
        },
    }
}
