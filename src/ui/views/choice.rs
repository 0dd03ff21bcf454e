//! The head of the card: the choice of a view, and of a request.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::Views;
use crate::base::RequestId;
use crate::ui::driver::Service;
use crate::ui::widgets::PanelContext;
use ringscope_page::session::Action;
use ringscope_page::session::selection::Selection;
use ringscope_page::shell::view::StoryLine;
use ringscope_page::text;
use ringscope_page::views::Kind;

/// The option for all events.
const ALL: &str = "all";

pub fn head(panel: &PanelContext, shown: Kind) -> Html {
    let is_of_requests = matches!(shown, Kind::Request | Kind::Item | Kind::Events);
    html! {
        <div class="time-head">
            <h2 class="aloud">{ text!("View") }</h2>
            <div class="segments" role="group" aria-label={text!("View")}>
                { choice(panel, Kind::Request, "choose-request", shown) }
                { choice(panel, Kind::Item, "choose-item", shown) }
                { others(panel, (!is_of_requests).then_some(shown)) }
            </div>
            if is_of_requests { { requests(panel, shown == Kind::Events) } }
        </div>
    }
}

/// The list of the other views. It lies unseen over its label, which is only as wide as its text.
fn others(panel: &PanelContext, shown: Option<Kind>) -> Html {
    let views = Views::of(&panel.driver);
    let mut listed = Kind::ALL[2..].to_vec();
    listed.retain(|kind| kind.in_protocol(&panel.view.scene) == *kind);
    let chosen = views.chosen();
    let onchange = move |event: Event| {
        views.choose(Kind::named(&event.target_unchecked_into::<HtmlSelectElement>().value()));
    };
    // An option that the user has touched ignores its attribute, so one that changes is a new element.
    let option = |value: &'static str, label: &'static str, selected: bool| {
        html! { <option key={format!("{value}{selected}")} {value} {selected} hidden={value.is_empty()}>{ label }</option> }
    };
    let first = [
        option("", text!("More"), chosen.is_some_and(|it| !listed.contains(&it))),
        option("auto", text!("Follow what happens"), chosen.is_none()),
    ];
    let kinds = listed.iter().map(|it| option(it.name(), it.label(), chosen == Some(*it)));
    html! {
        <span class={classes!("more-views", shown.map(|_| "is-shown"))}>
            <span aria-hidden="true">{ shown.map_or(text!("More"), Kind::label) }</span>
            <select id="choose-view" aria-label={text!("More views")} {onchange}>
                { for first.into_iter().chain(kinds) }
            </select>
        </span>
    }
}

/// The button of a view. If the view has nothing to show, the latest request comes into focus.
fn choice(panel: &PanelContext, kind: Kind, id: &'static str, shown: Kind) -> Html {
    let (view, driver) = (&panel.view, panel.driver.clone());
    let latest =
        view.stories.first().filter(|_| kind.is_empty(&view.scene)).map(|story| story.request);
    let onclick = move |_: MouseEvent| {
        if let Some(request) = latest {
            driver.perform(Action::FocusRequest(request));
        }
        Views::of(&driver).choose(Some(kind));
    };
    html! { <button type="button" {id} aria-pressed={(shown == kind).to_string()} {onclick}>{ kind.label() }</button> }
}

/// The list of recent requests, with an option for all events.
fn requests(panel: &PanelContext, shows_all: bool) -> Html {
    let (view, driver) = (&panel.view, panel.driver.clone());
    let onchange = move |event: Event| {
        let value = event.target_unchecked_into::<HtmlSelectElement>().value();
        let request = value.parse().ok().map(RequestId);
        Views::of(&driver).choose(Some(request.map_or(Kind::Events, |_| Kind::Request)));
        if let Some(request) = request {
            driver.perform(Action::Select(Some(Selection::Request(request))));
        }
    };
    let none =
        if view.stories.is_empty() { text!("No request yet") } else { text!("Earlier requests") };
    let option = |story: &StoryLine| {
        let mark = match (story.over, story.failed || story.refused) {
            (false, _) => "… ",
            (true, true) => "✗ ",
            (true, false) => "",
        };
        html! {
            <option key={story.request.0} value={story.request.0.to_string()} selected={story.focused && !shows_all}>
                { format!("{mark}{}", story.title) }
            </option>
        }
    };
    html! {
        <select id="request" aria-label={text!("Request")} {onchange}>
            if !shows_all && !view.stories.iter().any(|it| it.focused) { <option value="" selected={true} disabled={true}>{ none }</option> }
            { for view.stories.iter().map(option) }
            <option value={ALL} selected={shows_all}>{ text!("All events") }</option>
        </select>
    }
}
