//! The row of controls below a figure.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::state::Playback;
use crate::browser::widgets::{PAUSE, PLAY};
use ringscope_page::figure::{Control, Player};
use ringscope_page::text;

pub fn controls(player: &Player, playback: &Rc<Playback>) -> Html {
    let buttons = player.figure.script.labels().enumerate().map(|(at, label)| {
        let playback = Rc::clone(playback);
        html! { <button type="button" onclick={move |_| playback.change(&|it, session| it.press(at, session))}>{ label }</button> }
    });
    let others = player.figure.controls.iter().map(|it| control(*it, player, Rc::clone(playback)));
    html! { <div class="embedded-controls">{ for buttons.chain(others) }</div> }
}

fn control(control: Control, player: &Player, playback: Rc<Playback>) -> Html {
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
                self::control(Control::Play, player, Rc::clone(&playback)),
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
        Control::Reset => html! {
            <button type="button" class="ghost" name="reset" onclick={move |_| playback.change(&Player::restart)}>{ text!("Reset") }</button>
        },
    }
}
