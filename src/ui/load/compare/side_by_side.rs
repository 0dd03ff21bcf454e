//! The dialog Side by side: two runs of a comparison under one slider.

use std::cell::Cell;
use std::rc::Rc;

use ringscope_engine::base::{Result, VirtualTime};
use ringscope_lab::compare::Trial;
use ringscope_page::address::fragment_of_comparison;
use ringscope_page::load::comparison::Draft;
use ringscope_page::text;
use ringscope_page::text::counts;
use ringscope_page::views::side_by_side::{Side, SideBySide};
use web_sys::{HtmlDialogElement, HtmlInputElement};
use yew::prelude::*;

use super::CopyLink;
use super::running::run_slice;
use crate::browser::driver::Handle;
use crate::browser::platform;
use crate::browser::views::picture::still;
use crate::browser::widgets::drawing::save_button;
use crate::browser::widgets::fields::{chosen_value, options};
use crate::browser::widgets::hooks::{use_flag, use_size};

/// The time on screen of a frame, in milliseconds.
const FRAME_MS: i32 = 100;

#[derive(Properties, PartialEq)]
pub struct OpenerProps {
    pub draft: UseStateHandle<Draft>,
    /// The configurations that are shown, while the dialog is open.
    pub sides: UseStateHandle<Option<[usize; 2]>>,
    pub driver: Handle,
}

#[component]
pub fn Opener(OpenerProps { draft, sides, driver }: &OpenerProps) -> Html {
    let dialog = use_node_ref();
    use_effect_with((dialog.clone(), sides.is_some()), |(dialog, is_open)| {
        let Some(dialog) = dialog.cast::<HtmlDialogElement>() else { return };
        if *is_open {
            // An error means that it is open already.
            let _ = dialog.show_modal();
        } else {
            dialog.close();
        }
    });
    let open = |preset: Option<Draft>| {
        let (sides, draft) = (sides.setter(), draft.setter());
        Callback::from(move |_: MouseEvent| {
            preset.iter().for_each(|it| draft.set(it.clone()));
            sides.set(Some([0, 1]));
        })
    };
    let close = {
        let dialog = dialog.clone();
        move |_: MouseEvent| dialog.cast().iter().for_each(HtmlDialogElement::close)
    };
    let onclose = {
        let sides = sides.setter();
        move |_: Event| sides.set(None)
    };
    html! {
        <div class="row">
            <button type="button" id="side-by-side" class="small" onclick={open(None)}>{ text!("Watch side by side") }</button>
            <button type="button" id="both-protocols" class="small" onclick={open(Some(Draft::of_protocols()))}>
                { text!("Dynamo beside DynamoDB") }
            </button>
            <dialog ref={dialog.clone()} class="side-by-side" aria-label={text!("Watch side by side")} {onclose}
                    onkeydown={|event: KeyboardEvent| event.stop_propagation()}>
                <header>
                    <h2>{ text!("Side by side: the same requests, the same faults") }</h2>
                    if let Some(pair) = **sides {
                        if draft.columns.len() > 2 { { for [0, 1].map(|side| choice(side, draft.columns.len(), pair, sides.setter())) } }
                        <CopyLink id="side-by-side-link" fragment={fragment_of_comparison(&draft.text(), Some(pair))} />
                    }
                    <button type="button" class="icon" aria-label={text!("Close")} onclick={close}>{ "✕" }</button>
                </header>
                if let Some(pair) = **sides { <Runs draft={(**draft).clone()} {pair} driver={driver.clone()} /> }
            </dialog>
        </div>
    }
}

/// Chooses the configuration of one side.
fn choice(
    side: usize,
    count: usize,
    pair: [usize; 2],
    sides: UseStateSetter<Option<[usize; 2]>>,
) -> Html {
    let names =
        (0..count).map(|at| (at.to_string(), text!("Configuration {number}", number = at + 1)));
    let chosen = pair[side].to_string();
    let onchange = move |event: Event| {
        let mut changed = pair;
        changed[side] = chosen_value(&event).parse().unwrap_or(side);
        sides.set(Some(changed));
    };
    html! { <select {onchange} aria-label={[text!("Left side"), text!("Right side")][side]}>{ options(&chosen, names) }</select> }
}

#[derive(Properties, PartialEq)]
struct RunsProps {
    draft: Draft,
    pair: [usize; 2],
    driver: Handle,
}

#[component]
fn Runs(RunsProps { draft, pair, driver }: &RunsProps) -> Html {
    let filmed = use_state(|| Ok(None));
    let set = filmed.setter();
    use_effect_with((draft.clone(), *pair), move |(draft, pair)| {
        let (draft, pair, is_wanted) = (draft.clone(), *pair, Rc::new(Cell::new(true)));
        let still_wanted = Rc::clone(&is_wanted);
        set.set(Ok(None));
        wasm_bindgen_futures::spawn_local(async move {
            let result = film(&draft, pair, &still_wanted).await;
            if still_wanted.get() {
                set.set(result);
            }
        });
        move || is_wanted.set(false)
    });
    match &*filmed {
        Ok(Some(both)) => html! { <Player both={Rc::clone(both)} driver={driver.clone()} /> },
        Ok(None) => html! { <progress aria-label={text!("Progress of the comparison")} /> },
        Err(error) => html! { <p class="problem" role="alert">{ &error.message }</p> },
    }
}

async fn film(
    draft: &Draft,
    pair: [usize; 2],
    is_wanted: &Cell<bool>,
) -> Result<Option<Rc<SideBySide>>> {
    let (configurations, mut sides) = (draft.configurations()?, Vec::new());
    for configuration in pair.iter().filter_map(|at| configurations.get(*at)) {
        let mut trial = Trial::new(configuration)?.filmed();
        while run_slice(&mut |steps| trial.advance(steps))? {
            platform::breathe().await;
            if !is_wanted.get() {
                return Ok(None);
            }
        }
        sides.extend(Side::of(configuration, trial));
    }
    Ok(sides.try_into().ok().map(SideBySide::new).map(Rc::new))
}

#[derive(Properties)]
struct PlayerProps {
    both: Rc<SideBySide>,
    driver: Handle,
}

impl PartialEq for PlayerProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.both, &other.both)
    }
}

#[component]
fn Player(PlayerProps { both, driver }: &PlayerProps) -> Html {
    let (interval, rooms) = (both.interval.0, [use_node_ref(), use_node_ref()]);
    let (frame, is_playing, last) =
        (use_state_eq(|| both.first_look().0 / interval), use_flag(false), both.end.0 / interval);
    let (plays, at) = (*is_playing && *frame < last, VirtualTime(*frame * interval));
    let next = frame.setter();
    use_effect_with((plays, *frame), move |&(plays, frame)| {
        let ticker = plays.then(|| platform::every(FRAME_MS, move || next.set(frame + 1)));
        move || drop(ticker)
    });
    let toggle = {
        let frame = frame.clone();
        move |_: MouseEvent| {
            frame.set(if *frame < last { *frame } else { 0 });
            is_playing.set(!plays);
        }
    };
    let seek = frame.setter();
    let oninput = move |event: InputEvent| {
        seek.set(event.target_unchecked_into::<HtmlInputElement>().value_as_number() as u64)
    };
    let size = use_size(&rooms[0]).map(|side| f64::from(side.max(240)));
    let time = counts::span(at.since(VirtualTime::ZERO));
    let side = |number: usize| {
        let (side, cluster) = (&both.sides[number], both.cluster(number, at, size));
        html! {
            <section>
                <h3>{ &side.name }</h3>
                <p><b>{ &cluster.title }</b>{ " " }{ &cluster.sentence }</p>
                <div ref={rooms[number].clone()} class="figure-room" tabindex="0" role="group" aria-label={side.name.clone()}>
                    { still(&cluster, size[0], driver) }
                </div>
                { still(&both.strip(number, at, size[0]), size[0], driver) }
                <dl data-caption={text!("Whole run:")}>{ for side.figures().map(|(name, value)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> }) }</dl>
            </section>
        }
    };
    let saved = Rc::clone(both);
    let saved = Callback::from(move |()| {
        let side = |number: usize| {
            let mut cluster = saved.cluster(number, at, size);
            cluster.title = format!("{}: {}", saved.sides[number].name, cluster.title);
            [cluster, saved.strip(number, at, size[0])]
        };
        ([0, 1].map(side).concat(), size[0])
    });
    let legend = [
        ("good", text!("succeeded")),
        ("accent", text!("waited")),
        ("warn", text!("stale")),
        ("bad", text!("failed")),
    ];
    html! {
        <>
            <div class="sides">{ for [0, 1].map(side) }</div>
            <footer>
                <button type="button" class="primary" onclick={toggle}>{ if plays { text!("Pause") } else { text!("Play") } }</button>
                <input type="range" min="0" max={last.to_string()} value={frame.to_string()} {oninput}
                       aria-label={text!("Time")} aria-valuetext={time.clone()} />
                <span class="now">{ time }</span>
                <ul>{ for legend.map(|(ink, name)| html! { <li data-ink={ink}>{ name }</li> }) }</ul>
                { save_button("sides", driver, saved) }
            </footer>
        </>
    }
}
