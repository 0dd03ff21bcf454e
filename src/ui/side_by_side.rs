//! The dialog Side by side: two runs of a comparison under one slider. The tab Compare opens it, and so
//! can a lesson.

use std::cell::Cell;
use std::rc::Rc;

use gloo::timers::callback::Interval;
use ringscope_engine::base::{Result, VirtualTime};
use ringscope_lab::compare::Trial;
use ringscope_page::address::fragment_of_comparison;
use ringscope_page::load::comparison::Draft;
use ringscope_page::share::is_local;
use ringscope_page::text;
use ringscope_page::text::counts;
use ringscope_page::views::side_by_side::{Side, SideBySide, legend};
use web_sys::{HtmlDialogElement, HtmlInputElement};
use yew::prelude::*;
use yew_autoprops::autoprops;

use crate::ui::driver::use_driver;
use crate::ui::platform;
use crate::ui::platform::parts::part;
use crate::ui::views::picture::still;
use crate::ui::widgets::drawing::save_button;
use crate::ui::widgets::fields::{chosen_value, options};
use crate::ui::widgets::hooks::{use_flag, use_part, use_size};

/// Time for the comparison before the browser may paint again, in milliseconds.
const SLICE_MS: f64 = 12.0;
/// Number of simulation steps after which the clock is read.
const STEPS: u64 = 512;
/// The time on screen of a frame, in milliseconds.
const FRAME_MS: u32 = 100;

#[derive(Properties, PartialEq)]
pub struct OpenerProps {
    pub draft: UseStateHandle<Draft>,
    /// The configurations that are shown, while the dialog is open.
    pub sides: UseStateHandle<Option<[usize; 2]>>,
}

#[component]
pub fn Opener(OpenerProps { draft, sides }: &OpenerProps) -> Html {
    let open = |preset: Option<Draft>| {
        let (sides, draft) = (sides.setter(), draft.setter());
        Callback::from(move |_: MouseEvent| {
            preset.iter().for_each(|it| draft.set(it.clone()));
            sides.set(Some([0, 1]));
        })
    };
    html! {
        <div class="row">
            <button type="button" id="side-by-side" class="small" onclick={open(None)}>{ text!("Watch side by side") }</button>
            <button type="button" id="both-protocols" class="small" onclick={open(Some(Draft::of_protocols()))}>
                { text!("Dynamo beside DynamoDB") }
            </button>
            <Dialog draft={draft.clone()} sides={sides.clone()} />
        </div>
    }
}

#[derive(Clone, Properties, PartialEq)]
pub struct LinkProps {
    pub words: Html,
}

part!(LINK: fn(LinkProps) -> Html = |props| html! { <LoadedLink ..props /> }, in compare);

/// Words in a lesson that open Dynamo beside DynamoDB. They are plain text until its code has loaded.
#[component]
pub fn Link(props: &LinkProps) -> Html {
    use_part(&LINK, true).map_or_else(|| props.words.clone(), |draw| draw(props.clone()))
}

#[component]
fn LoadedLink(LinkProps { words }: &LinkProps) -> Html {
    let (draft, sides) = (use_state(Draft::of_protocols), use_state_eq(|| None));
    let open = sides.setter();
    html! {
        <>
            <button type="button" class="primary" onclick={move |_| open.set(Some([0, 1]))}>{ words.clone() }</button>
            <Dialog {draft} {sides} />
        </>
    }
}

#[component]
fn Dialog(OpenerProps { draft, sides }: &OpenerProps) -> Html {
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
    let [on_button, on_close] = [sides.setter(), sides.setter()];
    html! {
        <dialog ref={dialog} class="side-by-side" aria-label={text!("Watch side by side")}
                onclose={move |_| on_close.set(None)} onkeydown={|event: KeyboardEvent| event.stop_propagation()}>
            <header>
                <h2>{ text!("Side by side: the same requests, the same faults") }</h2>
                if let Some(pair) = **sides {
                    if draft.columns.len() > 2 { { for [0, 1].map(|side| choice(side, draft.columns.len(), pair, sides.setter())) } }
                    <CopyLink id="side-by-side-link" fragment={fragment_of_comparison(&draft.text(), Some(pair))} />
                }
                <button type="button" class="icon" aria-label={text!("Close")} onclick={move |_| on_button.set(None)}>{ "✕" }</button>
            </header>
            if let Some(pair) = **sides { <Runs draft={(**draft).clone()} {pair} /> }
        </dialog>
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

#[autoprops]
#[component]
fn Runs(draft: &Draft, pair: &[usize; 2]) -> Html {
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
        Ok(Some(both)) => html! { <Player both={Rc::clone(both)} /> },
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

/// Continues until the slice is over. Returns whether anything is left.
pub fn run_slice(advance: &mut dyn FnMut(u64) -> Result<bool>) -> Result<bool> {
    let time_left = platform::slice(SLICE_MS);
    while advance(STEPS)? {
        if !time_left() {
            return Ok(true);
        }
    }
    Ok(false)
}

#[derive(Properties)]
struct PlayerProps {
    both: Rc<SideBySide>,
}

impl PartialEq for PlayerProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.both, &other.both)
    }
}

#[component]
fn Player(PlayerProps { both }: &PlayerProps) -> Html {
    let driver = &use_driver();
    let (interval, rooms) = (both.interval.0, [use_node_ref(), use_node_ref()]);
    let (frame, is_playing, last) =
        (use_state_eq(|| both.first_look().0 / interval), use_flag(false), both.end.0 / interval);
    let (plays, at) = (*is_playing && *frame < last, VirtualTime(*frame * interval));
    let next = frame.setter();
    use_effect_with((plays, *frame), move |&(plays, frame)| {
        let ticker = plays.then(|| Interval::new(FRAME_MS, move || next.set(frame + 1)));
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
    let figure = |(name, value, time): (&'static str, String, Option<VirtualTime>)| {
        let seek = frame.setter();
        html! {
            <div>
                <dt>{ name }</dt>
                <dd>
                    if let Some(time) = time {
                        <button type="button" class="link" title={text!("Go to this time")}
                                onclick={move |_| seek.set(time.0 / interval)}>{ value }</button>
                    } else { { value } }
                </dd>
            </div>
        }
    };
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
                <dl data-caption={text!("Whole run:")}>{ for side.figures().map(&figure) }</dl>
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
    let legend = ["good", "accent", "warn", "bad", "lost"].into_iter().zip(legend());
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

#[autoprops]
#[component]
pub fn CopyLink(id: &'static str, fragment: &String) -> Html {
    let copied = use_state(|| None::<bool>);
    let (fragment, setter) = (fragment.clone(), copied.setter());
    let onclick = move |_: MouseEvent| {
        let (fragment, setter) = (fragment.clone(), setter.clone());
        platform::copy(&(platform::page_address() + &fragment), move |is_copied| {
            setter.set(Some(is_copied));
            if !is_copied {
                platform::set_fragment(|_| fragment);
            }
        });
    };
    let message = match *copied {
        None => "",
        Some(true) if is_local(&platform::page_address()) => {
            text!("Copied. The link works only on this computer.")
        }
        Some(true) => text!("Copied."),
        Some(false) => {
            text!("The browser blocked access to the clipboard. The link is in the address bar.")
        }
    };
    html! {
        <>
            <button type="button" {id} {onclick}>{ text!("Copy link") }</button>
            <span class="hint" role="status">{ message }</span>
        </>
    }
}
