//! The panel with an explanation: its steps, its rule, and What if.

use yew::prelude::*;
use yewdux::use_store_value;

use super::explainer::{Explainer, Explanation};
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::widgets::hooks::reveal;
use crate::ui::widgets::tone_class;
use crate::ui::{lessons, platform};
use ringscope_page::address::Activity;
use ringscope_page::session::PageSession;
use ringscope_page::text;
use ringscope_page::why::{RowView, StepView, Why};

fn on<E: 'static>(
    driver: &Handle,
    change: impl Fn(&mut Why, &mut PageSession) + 'static,
) -> Callback<E> {
    driver.on(move |driver, _| Explainer::of(driver).change(&change))
}

#[component]
pub fn WhyPanel() -> Html {
    let driver = &use_driver();
    let explainer = Explainer::of(driver);
    let view = &use_store_value::<Explanation>().view;
    use_effect_with(driver.clone(), |driver| {
        let explainer = Explainer::of(driver);
        explainer.open();
        platform::focus_in_place_when_drawn("why-question");
        move || {
            explainer.close();
            if platform::is_nothing_focused() {
                platform::focus_in_place("why");
                // On a phone, the reader has scrolled down to the steps.
                platform::find(".ring-pane").inspect(platform::scroll_into_view);
            }
        }
    });
    use_effect_with((view.question.clone(), view.change.clone()), |_| reveal(".explanation > *"));
    let is_waiting = view.rows.iter().any(|it| it.outcome.is_none());
    use_effect(move || {
        if is_waiting {
            explainer.replay();
        }
    });
    let steps = view.steps.iter().enumerate().map(|(at, it)| step(at, it, driver));
    let rows =
        view.rows.iter().enumerate().map(|(at, it)| row(it, view.opens_rows.then_some(at), driver));
    html! {
        <div class="explanation">
            if let Some(change) = &view.change {
                <p class="notice" id="why-branch">
                    { text!("This branch is a replay with one change: {change}.", change) }{ " " }
                    <button type="button" class="link" id="why-back" onclick={on(driver, Why::go_back)}>{ text!("Back to your branch") }</button>
                </p>
            }
            <h3 id="why-question" tabindex="-1" aria-live="polite">{ &view.question }</h3>
            if !view.rows.is_empty() {
                <button type="button" class="link" id="to-what-if" onclick={|_| show_rows()}>{ text!("Go to What if") }</button>
            }
            if let Some(problem) = &view.problem { <p class="problem" role="alert">{ problem }</p> }
            if let Some(subject) = &view.subject { <p class="hint">{ subject }</p> }
            <ol id="why-steps" onpointerleave={on(driver, |why, session| why.point(session, None))}>{ for steps }</ol>
            if let Some((rule, lesson)) = &view.rule {
                <p id="why-rule">{ rule }{ " " }if view.opens_rows { { lesson_link(lesson, driver) } }</p>
            }
            if !view.rows.is_empty() {
                <h4 id="what-if-heading">{ text!("What if …") }</h4>
                <table id="what-if" aria-labelledby="what-if-heading" aria-busy={is_waiting.to_string()}><tbody>{ for rows }</tbody></table>
            }
        </div>
    }
}

fn show_rows() {
    platform::find("#what-if").inspect(platform::scroll_into_view);
}

fn step(at: usize, step: &StepView, driver: &Handle) -> Html {
    let point = move |why: &mut Why, session: &mut PageSession| why.point(session, Some(at));
    html! {
        <li>
            <button type="button" title={text!("Go to this time")} onpointerenter={on(driver, point)} onfocus={on(driver, point)}
                onclick={on(driver, move |why, session| why.go_to(session, at))}>
                <span class="why-number">{ at + 1 }</span>
                <span>{ &step.facts }{ " " }<b title={step.typed.clone()}>{ &step.blame }</b>{ " " }{ &step.remark }</span>
                <span class="why-time">{ &step.time }</span>
            </button>
        </li>
    }
}

/// `number` is its place, if it can be opened.
fn row(row: &RowView, number: Option<usize>, driver: &Handle) -> Html {
    let open = number.map(|at| {
        let onclick = driver.on_click(move |driver| {
            Explainer::of(driver).change(|why, session| why.open_row(session, at));
            platform::focus_in_place_when_drawn("why-back");
        });
        html! { <button type="button" class="link" aria-label={text!("Open: {change}", change = row.title)} {onclick}>{ text!("Open") }</button> }
    });
    html! {
        <tr>
            <th scope="row">{ &row.title }</th>
            if let Some((words, tone)) = &row.outcome { <td class={tone_class(*tone)}>{ words }</td> } else { <td>{ "…" }</td> }
            <td>{ open }</td>
        </tr>
    }
}

fn lesson_link(name: &'static str, driver: &Handle) -> Html {
    let onclick = driver.on(move |driver, event: MouseEvent| {
        // With one of these keys, the browser opens the link in another tab or window.
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            driver.select(None);
            driver.spawn(async move |driver| lessons::open_by_name(driver, name).await);
        }
    });
    html! { <a id="why-lesson" href={Activity::Lesson.query(&platform::query(), Some(name))} {onclick}>{ text!("Open the lesson") }</a> }
}
