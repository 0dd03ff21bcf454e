//! The rows of an answer: a control for each part, and later its mark.

use web_sys::Element;
use yew::prelude::*;

use crate::ui::platform;
use crate::ui::widgets::fields::{is_enter, typed_value};
use ringscope_course::practice::{Attempt, Choice, Input, Move, Reply, Target};
use ringscope_page::text;

pub fn rows(attempt: &Attempt, make: &Callback<Move>) -> Html {
    let (parts, places) = (&attempt.exercise.parts, Vec::from_iter(0..attempt.replies.len()));
    let row = |own: &[usize]| {
        let (label, is_current) = (parts[own[0]].label.clone(), own.contains(&attempt.part));
        let cell = |at: &usize| {
            if attempt.step.is_some() {
                marked(attempt, *at, make)
            } else {
                control(attempt, *at, make)
            }
        };
        html! {
            <div class={classes!("exercise-row", is_current.then_some("is-current"))} role="group" aria-label={label.clone()}>
                <span aria-hidden="true">{ label }</span>{ for own.iter().map(cell) }
            </div>
        }
    };
    let details = parts.iter().take_while(|it| it.label == parts[0].label && !it.detail.is_empty());
    html! {
        // New fields for each exercise, since a field keeps what was typed into it.
        <div class="exercise-rows" key={attempt.exercise.line.to_string()}>
            if !parts[0].detail.is_empty() {
                <div class="exercise-row hint" aria-hidden="true"><span></span>{ for details.map(|it| html! { <div>{ it.detail }</div> }) }</div>
            }
            { for places.chunk_by(|one, next| parts[*one].label == parts[*next].label).map(row) }
            { keypad(attempt, make) }
        </div>
    }
}

fn on(make: &Callback<Move>, made: Move) -> Callback<MouseEvent> {
    make.reform(move |_| made.clone())
}

fn control(attempt: &Attempt, at: usize, make: &Callback<Move>) -> Html {
    let (part, reply) = (&attempt.exercise.parts[at], &attempt.replies[at]);
    match &part.input {
        Input::Choice(Choice { options, count: Some(count @ 2..), .. }) => {
            let slot = |place: usize| match reply
                .chosen()
                .get(place)
                .and_then(|it| options.get(*it))
            {
                Some(option) => html! {
                    <button type="button" class="is-filled" title={text!("Take back")} onclick={on(make, Move::Remove(at, place))}>{ option.clone() }</button>
                },
                None => html! {
                    <button type="button" class="is-blank" aria-label={text!("Place {place}: empty", place = place + 1)}
                        onclick={on(make, Move::Click(Target::Part(at)))}>{ place + 1 }</button>
                },
            };
            html! { <div class="exercise-options">{ for (0..*count).map(slot) }</div> }
        }
        Input::Choice(choice) => buttons(choice, at, reply, make),
        Input::Number | Input::Clock(_) => {
            let oninput = make.reform(move |event| Move::Type(at, typed_value(&event)));
            let onfocus = make.reform(move |_| Move::Click(Target::Part(at)));
            let (inputmode, placeholder) = match &part.input {
                Input::Clock(names) => (None, Some(format!("[{}]", names.join(",")))),
                _ => (Some("decimal"), None),
            };
            html! {
                <input class={(at == attempt.part).then_some("is-current")} aria-label={part.name()} value={reply.typed().to_owned()} dir="ltr"
                    {inputmode} {placeholder} autocomplete="off" autocapitalize="off" spellcheck="false"
                    {oninput} {onfocus} onkeydown={to_next_field} />
            }
        }
    }
}

/// A second field for a part, in its box of the picture. The keyboard has the part's row.
pub fn field_in_box(attempt: &Attempt, at: usize, make: &Callback<Move>) -> Html {
    let oninput = make.reform(move |event| Move::Type(at, typed_value(&event)));
    let onfocus = make.reform(move |_| Move::Click(Target::Part(at)));
    html! {
        <input class="exercise-field" tabindex="-1" placeholder="?" dir="ltr" autocomplete="off" autocapitalize="off" spellcheck="false"
            aria-label={text!("{name}, in the picture", name = attempt.exercise.parts[at].name())}
            value={attempt.replies[at].typed().to_owned()} {oninput} {onfocus} onkeydown={to_next_box} />
    }
}

/// Enter leads to the field of the next box, and from the last one to the rest of the answer.
fn to_next_box(event: KeyboardEvent) {
    if !is_enter(&event) {
        return;
    }
    event.prevent_default();
    let field = event.target_unchecked_into::<Element>();
    let next_box =
        || field.parent_element()?.next_element_sibling()?.query_selector("input").ok()?;
    let rest = || {
        field
            .closest("form")
            .ok()??
            .query_selector(".exercise-options button, [type=submit]")
            .ok()?
    };
    platform::focus_on(next_box().or_else(rest));
}

/// Enter leads to the next empty field. Only in the last one does it hand the answer in.
fn to_next_field(event: KeyboardEvent) {
    let field = event.target_unchecked_into::<Element>();
    let own_row = field.next_element_sibling();
    let next = own_row.or_else(|| {
        field.parent_element()?.next_element_sibling()?.query_selector("input, button").ok()?
    });
    if is_enter(&event) && next.is_some() {
        event.prevent_default();
        platform::focus_on(next);
    }
}

/// A button for each option. Those of a list have no state.
fn buttons(choice: &Choice, part: usize, reply: &Reply, make: &Callback<Move>) -> Html {
    let button = |option: Option<usize>, label: &str| {
        let is_pressed = match option {
            Some(option) => {
                choice.count.is_none_or(|it| it == 1).then(|| reply.chosen().contains(&option))
            }
            None => Some(*reply == Reply::Chosen(Vec::new())),
        };
        html! {
            <button type="button" aria-pressed={is_pressed.map(|it| it.to_string())} onclick={on(make, Move::Choose(part, option))}>
                { label.to_owned() }
            </button>
        }
    };
    let options = choice.options.iter().enumerate().map(|(at, label)| button(Some(at), label));
    html! { <div class="exercise-options">{ for options }{ for choice.none.map(|it| button(None, it)) }</div> }
}

/// The options of the current part, if that is a list. All lists share them, so that the focus can stay.
fn keypad(attempt: &Attempt, make: &Callback<Move>) -> Html {
    let (at, part) = (attempt.part, &attempt.exercise.parts[attempt.part]);
    let (Input::Choice(choice @ Choice { count: Some(2..), .. }), None) =
        (&part.input, attempt.step)
    else {
        return Html::default();
    };
    let label = text!("Choose for “{name}”", name = part.name());
    html! {
        <div class="exercise-keypad" role="group" aria-label={label.clone()}>
            <small aria-live="polite">{ label }</small>{ buttons(choice, at, &attempt.replies[at], make) }
        </div>
    }
}

/// A reply with its mark. A click explains it.
fn marked(attempt: &Attempt, at: usize, make: &Callback<Move>) -> Html {
    let (part, is_right) = (&attempt.exercise.parts[at], attempt.is_right(at));
    let [reply, key] = [&attempt.replies[at], &part.key].map(|it| part.written(it));
    let name = part.name();
    let words = match (is_right, reply.is_empty()) {
        (true, _) => text!("{name}: {reply} is right", name, reply),
        (false, true) => text!("{name}: the answer is {key}", name, key = part.key_for_text()),
        (false, false) => text!(
            "{name}: {reply} is wrong, the answer is {key}",
            name,
            reply,
            key = part.key_for_text()
        ),
    };
    html! {
        <button type="button" class={classes!("exercise-mark", if is_right { "is-good" } else { "is-bad" })} aria-label={words}
            aria-current={(at == attempt.part).then_some("true")} onclick={on(make, Move::Click(Target::Part(at)))}>
            if is_right {
                <b>{ "✓" }</b><bdi>{ reply }</bdi>
            } else {
                if !reply.is_empty() { <b>{ "✕" }</b><s><bdi>{ reply }</bdi></s> }
                <bdi>{ "→\u{a0}" }{ key }</bdi>
            }
        </button>
    }
}
