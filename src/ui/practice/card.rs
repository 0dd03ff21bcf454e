//! One exercise: its picture with the steps of the solution, and its question with the answer.

use std::cell::Cell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

use super::{parts, seed};
use crate::ui::host::controls;
use crate::ui::platform;
use crate::ui::widgets::board::{Board, Drawn};
use crate::ui::widgets::drawing::facts;
use ringscope_course::practice::{Attempt, Hotspot, Illustration, Move, Round, Step};
use ringscope_page::address::{Activity, Address, without_embed};
use ringscope_page::text;

/// How long a step of a solution is shown, and how much longer for each letter of its sentence.
const STEP_MS: u32 = 1_500;
const LETTER_MS: u32 = 45;

#[derive(Clone)]
pub enum Act {
    Make(Move),
    HandIn,
    GiveUp,
    Another,
    /// Shows a mixed exercise again, or after the last one their summary.
    Review(usize),
    OpenPlayground,
    /// Returns to the homework that has opened it.
    Leave,
}

impl Act {
    pub fn apply(self, round: &mut Round) {
        match self {
            Self::Make(made) => {
                round.attempt_mut().into_iter().for_each(|it| it.make(made.clone()))
            }
            Self::HandIn => round.hand_in(false, &mut *platform::text_storage()),
            Self::GiveUp => round.hand_in(true, &mut *platform::text_storage()),
            Self::Another => round.another(seed()),
            Self::Review(at) => round.at = at,
            Self::OpenPlayground | Self::Leave => {}
        }
    }
}

/// An attempt, and what its place makes of it: Practice, homework or grading.
pub trait Posed {
    fn attempt(&self) -> &Attempt;

    /// The button that leads on. It keeps its element, and so the focus, when it changes.
    fn onward(&self) -> (Act, &'static str);

    /// The label of the button that ends an attempt without a complete answer.
    fn giving_up(&self) -> &'static str {
        text!("Show solution")
    }

    fn news(&self) -> Option<&String> {
        None
    }
}

/// It must show an exercise, and not its summary.
impl Posed for Round {
    fn attempt(&self) -> &Attempt {
        &self.attempts[self.at]
    }

    fn onward(&self) -> (Act, &'static str) {
        match (self.line.is_some(), self.attempts[self.at].step.is_some()) {
            (true, false) => (Act::HandIn, text!("Check answer")),
            (true, true) => (Act::Another, text!("Another one")),
            (false, false) if self.at + 1 < self.attempts.len() => (Act::HandIn, text!("Next")),
            (false, false) => (Act::HandIn, text!("Show results")),
            (false, true) => (Act::Review(self.attempts.len()), text!("Show results")),
        }
    }

    fn giving_up(&self) -> &'static str {
        if self.line.is_some() { text!("Show solution") } else { text!("Skip") }
    }

    fn news(&self) -> Option<&String> {
        self.news.as_ref()
    }
}

#[derive(Properties)]
pub struct CardProps {
    pub posed: Rc<dyn Posed>,
    pub act: Callback<Act>,
    /// Whether it has the screen to itself, and may lead to a lesson or to the playground.
    pub is_alone: bool,
}

impl PartialEq for CardProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.posed, &other.posed)
    }
}

#[component]
pub fn Card(CardProps { posed, act, is_alone }: &CardProps) -> Html {
    let (attempt, form) = (posed.attempt(), use_node_ref());
    use_playback(attempt, act);
    use_focus(attempt, &form);
    let (next, label) = posed.onward();
    let onsubmit = act.reform(move |event: SubmitEvent| {
        event.prevent_default();
        next.clone()
    });
    let giving_up = act.clone();
    let give_up = move |click| {
        if !is_repeated(&click) {
            giving_up.emit(Act::GiveUp);
        }
    };
    let make = act.reform(Act::Make);
    html! {
        <div class="exercise-room">
            <form ref={form} class="exercise" {onsubmit} data-line={attempt.exercise.line.to_string()}>
                <div class="card exercise-task">
                    <div class="exercise-text">
                        <p class="exercise-question" tabindex="-1">{ attempt.exercise.question() }</p>
                        <div class="aloud">{ facts(&attempt.exercise.facts()) }</div>
                        { parts::rows(attempt, &make) }
                    </div>
                    <div class="exercise-feedback" role="status">{ feedback(posed.news(), attempt, *is_alone) }</div>
                    <div class="exercise-foot">
                        if attempt.step.is_none() {
                            <button type="button" class="link give-up" onclick={give_up}>
                                { posed.giving_up() }
                            </button>
                        } else {
                            { score(attempt) }
                        }
                        <button type="submit" class="primary" onclick={submit_once} onkeydown={ignore_held_key}>{ label }</button>
                    </div>
                </div>
                <div class="card exercise-picture">
                    { picture(posed, &make) }
                    { caption(attempt, act, *is_alone) }
                </div>
            </form>
        </div>
    }
}

/// Whether it is the second click of a double click. By then, the first one has given the button another meaning.
fn is_repeated(click: &MouseEvent) -> bool {
    click.detail() > 1
}

fn submit_once(click: MouseEvent) {
    if is_repeated(&click) {
        click.prevent_default();
    }
}

fn ignore_held_key(event: KeyboardEvent) {
    if event.repeat() && event.key() == "Enter" {
        event.prevent_default();
    }
}

pub fn score(attempt: &Attempt) -> Html {
    match attempt.score() {
        [right, all] if right == all => {
            html! { <b class="exercise-score is-good">{ "✓ " }{ text!("Correct") }</b> }
        }
        _ if attempt.is_skipped() => {
            html! { <span class="exercise-score">{ text!("Not answered") }</span> }
        }
        [_, 1] => html! { <span class="exercise-score is-bad">{ text!("Incorrect") }</span> },
        [right, all] => {
            html! { <span class="exercise-score">{ text!("{right} of {all} right", right, all) }</span> }
        }
    }
}

fn picture(posed: &Rc<dyn Posed>, make: &Callback<Move>) -> Html {
    let (posed, make) = (Rc::clone(posed), make.clone());
    let draw = Callback::from(move |size| {
        let Illustration { picture, hotspots } = posed.attempt().illustration(size);
        // The rows of the answer do the same for the keyboard.
        let control = |(at, Hotspot { area, target }): (usize, Hotspot)| {
            let is_current = posed.attempt().is_about(&target);
            let field = posed
                .attempt()
                .typed_in_picture(&target)
                .map(|part| parts::field_in_box(posed.attempt(), part, &make));
            let class = classes!("exercise-target", is_current.then_some("is-current"));
            let onclick = make.reform(move |_| Move::Click(target.clone()));
            (at.to_string(), area, html! { <><i {class} {onclick}></i>{ field }</> })
        };
        Drawn { picture, controls: hotspots.into_iter().enumerate().map(control).collect() }
    });
    html! { <Board {draw} /> }
}

/// The step of the solution, with the buttons for the others.
fn caption(attempt: &Attempt, act: &Callback<Act>, is_alone: bool) -> Html {
    let (Some(at), Some(step)) = (attempt.step, attempt.shown_step()) else {
        return html! { <p class="exercise-caption hint">{ attempt.instruction().map(|it| text::for_pointer(&it)) }</p> };
    };
    let button = |sign: &'static str, label: &'static str, to: Option<usize>| {
        let onclick = to.map(|to| act.reform(move |_| Act::Make(Move::GoTo(to))));
        // Not `disabled`, which would take the focus away.
        html! { <button type="button" aria-label={label} title={label} aria-disabled={to.is_none().then_some("true")} {onclick}>{ sign }</button> }
    };
    let has_tools = Address::of_query(&platform::query()).panels.iter().any(|it| it.is_tool());
    html! {
        <div class="exercise-caption">
            <b>{ step.title.clone() }</b>
            <p aria-live="polite">{ step.sentence.clone() }</p>
            <div class="exercise-steps" role="group" aria-label={text!("Solution")}>
                { button("‹", text!("Previous step"), at.checked_sub(1)) }
                <small>{ format!("{}/{}", at + 1, attempt.exercise.solution.len()) }</small>
                { button("›", text!("Next step"), Some(at + 1).filter(|it| *it < attempt.exercise.solution.len())) }
            </div>
            if let Some(offer) = attempt.exercise.offer().filter(|_| is_alone && has_tools) {
                <button type="button" class="link to-playground" onclick={act.reform(|_| Act::OpenPlayground)}>{ offer.title }</button>
            }
        </div>
    }
}

fn feedback(news: Option<&String>, attempt: &Attempt, is_alone: bool) -> Html {
    let kind = attempt.exercise.kind();
    let lesson =
        Activity::Lesson.query(&without_embed(&platform::query()), kind.lessons().first().copied());
    html! {
        <>
            if let Some(notice) = &attempt.notice { <p class="notice">{ notice.clone() }</p> }
            if attempt.step.is_some() && !attempt.is_all_right() {
                <div class="exercise-correction">
                    if let Some(correction) = attempt.correction() { <p><b>{ correction }</b></p> }
                    <p>
                        { kind.rule() }{ " " }
                        if is_alone { <a href={lesson} target={controls::is_embedded().then_some("_blank")}>{ text!("Open the lesson") }</a> }
                    </p>
                </div>
            } else if attempt.step.is_some() {
                <p class="aloud">{ text!("Correct") }</p>
            }
            if let Some(news) = news { <p class="exercise-news">{ news.clone() }</p> }
        </>
    }
}

/// Whether a picture leaves too little of the window for the step below it.
fn fills_window(board: &Element) -> bool {
    let window = platform::document().document_element().map_or(0, |root| root.client_height());
    3 * board.client_height() > 2 * window
}

/// Shows the next step of a part when the reader has had time for this one.
#[hook]
fn use_playback(attempt: &Attempt, act: &Callback<Act>) {
    // At the first step, the reader also has the correction to read.
    let correction = |it: &Step| {
        if it.stage == 0 { attempt.correction().unwrap_or_default() } else { String::new() }
    };
    let letters =
        attempt.shown_step().map_or(0, |it| (correction(it) + &it.sentence).chars().count() as u32);
    let act = act.clone();
    use_effect_with((attempt.step, attempt.is_playing), move |(_, is_playing)| {
        let tick = move || act.emit(Act::Make(Move::Tick));
        let timer = (*is_playing && !platform::wants_less_motion())
            .then(|| Timeout::new(STEP_MS + LETTER_MS * letters, tick));
        move || drop(timer)
    });
}

/// Brings into view what an action has led to: a new question, a part that lacks its answer, or the solution.
#[hook]
fn use_focus(attempt: &Attempt, form: &NodeRef) {
    let (shown, form) = (use_memo((), |()| Cell::new(None)), form.clone());
    let explained = attempt.step.map(|_| attempt.part);
    use_effect_with(
        (attempt.exercise.line.to_string(), attempt.notice.clone(), explained),
        move |(line, notice, explained)| {
            let find = |selector| form.cast::<Element>()?.query_selector(selector).ok()?;
            let is_new = shown.replace(Some(line.clone())).is_some_and(|it| it != *line);
            if is_new {
                platform::focus_on(find(".exercise-question"));
            } else if notice.is_some() {
                platform::focus_on(find("input.is-current, .is-current button"));
            } else if explained.is_some() {
                // A field or a button that had the focus may be gone.
                if platform::is_nothing_focused() {
                    platform::focus_on(find("[type=submit]"));
                }
                find(".exercise-row.is-current").inspect(platform::scroll_into_view);
                find(".board").inspect(platform::scroll_into_view);
                if find(".board").is_some_and(|board| fills_window(&board)) {
                    find(".exercise-target.is-current").inspect(platform::scroll_into_view);
                }
            }
        },
    );
}
