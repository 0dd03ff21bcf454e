//! The tab Own ring: a form for a numbered ring with its nodes and keys, and what to do with that ring.

use serde::Serialize;
use serde::de::DeserializeOwned;
use yew::prelude::*;

use crate::base::Result;
use crate::scenario::{parse, quoted};
use crate::ui::driver::{Handle, Service};
use crate::ui::platform;
use crate::ui::share::CopyBlock;
use crate::ui::views::Views;
use crate::ui::views::keys::on_save_exercise;
use crate::ui::views::picture::take_offer;
use crate::ui::widgets::fields::{check, edit, problem, typed, typed_value};
use crate::ui::widgets::hooks::{use_flag, use_message, use_text};
use crate::ui::widgets::links::letters;
use crate::ui::widgets::{PanelContext, PanelProps, draft, manual, use_panel};
use ringscope_page::cluster::own_ring::OwnRing;
use ringscope_page::drawing::picture::Offer;
use ringscope_page::figure::markup::{Markup, markup_of_ring};
use ringscope_page::session::{Action, PageSession};
use ringscope_page::views::Kind;
use ringscope_page::{help, text};

/// The storage keys of the form as it is typed, and of the ring that was created last, with its changes.
const FORM: &str = "ringscope/own-ring/form";
const CREATED: &str = "ringscope/own-ring/created";

type Created = (OwnRing, Vec<String>);

/// A snapshot has no names, nor has a link or a saved cluster of version 0.7.
fn lend_names_of_last_ring(driver: &Handle) {
    if let Some((own, _)) = stored::<Created>(CREATED) {
        driver.change(|session| own.lend_names(session));
    }
}

fn add_node(driver: &Handle, position: &str, name: &str) -> Result<()> {
    let (line, _) = parse(&format!("add at={}", quoted(position.trim())))?;
    driver.change(|session| session.name_next_node(name))?;
    driver.run(&line)
}

fn stored<T: DeserializeOwned>(key: &str) -> Option<T> {
    serde_json::from_str(&draft::read(key)?).ok()
}

fn store(key: &str, value: &impl Serialize) {
    let text = serde_json::to_string(value).ok();
    if text != draft::read(key) {
        draft::keep(key, text.as_deref());
    }
}

/// Returns the ring of the session. If its run has more than a figure can show, it is the ring as it was
/// before that.
fn created(driver: &Handle) -> Option<Created> {
    let (running, layout) =
        driver.ask(|it: &PageSession| (OwnRing::of_run(it), it.world().initial_config().layout));
    let kept =
        stored::<Created>(CREATED).filter(|it| it.0.names().is_some_and(|it| it.0 == layout));
    if let (Some((_, changes)), Some((own, _))) = (&running, &kept) {
        store(CREATED, &(own, changes));
    }
    running.or(kept)
}

#[component]
pub fn OwnRingPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let PanelContext { view, driver, .. } = panel;
    let exercise = use_state(|| {
        stored(FORM).or_else(|| Some(created(driver)?.0)).unwrap_or_else(OwnRing::example)
    });
    use_effect_with(driver.clone(), lend_names_of_last_ring);
    let error = use_message();
    if view.live.is_some() {
        return html! { <p class="hint">{ text!("The cluster of a server cannot be replaced here.") }</p> };
    }
    let field = |id: &str, label: &str, example: &str, of: fn(&mut OwnRing) -> &mut String| {
        let oninput = edit(&exercise, move |it, event| {
            *of(it) = typed_value(&event);
            store(FORM, it);
        });
        html! {
            <label>{ label.to_owned() }
                <input id={format!("own-{id}")} value={of(&mut OwnRing::clone(&exercise)).clone()} placeholder={example.to_owned()}
                    spellcheck="false" autocomplete="off" autocapitalize="off" aria-describedby="own-problem" {oninput} />
            </label>
        }
    };
    html! {
        <>
            <form class="stack" id="own-ring-form" onsubmit={create(driver, &exercise, &error)}>
                <div class="pair">
                    { field("positions", text!("Number of positions"), "100", |it| &mut it.positions) }
                    { field("n", text!("Replicas (N)"), "1", |it| &mut it.n) }
                </div>
                { field("tokens", text!("Nodes and their positions"), "A:10 B:45,80 C:72", |it| &mut it.tokens) }
                { field("keys", text!("Keys: numbers, or names such as apple:17"), "5 30 50", |it| &mut it.keys) }
                { field("zones", text!("Nodes of each zone (optional)"), "r1:A,B r2:C,D", |it| &mut it.zones) }
                <div class="buttons">
                    <button type="submit" id="create-ring" class="primary">{ text!("Create ring") }</button>
                    { manual::link(help::OWN_RING) }
                </div>
                { problem("own-problem", error.as_ref()) }
            </form>
            if view.scene.lists.ring().positions().is_some() && !panel.is_hidden { <NumberedRing ..panel.props() /> }
        </>
    }
}

fn create(
    driver: &Handle,
    exercise: &OwnRing,
    error: &UseStateHandle<Option<String>>,
) -> Callback<SubmitEvent> {
    let (driver, exercise, error) = (driver.clone(), exercise.clone(), error.setter());
    Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        let offer = driver.change(|session| exercise.prepare(session));
        let error = error.clone();
        if offer.is_ok() {
            store(CREATED, &(&exercise, [""; 0]));
        }
        driver.spawn(async move |driver| {
            error.set(show(driver.clone(), offer).await.err().map(|it| it.message));
            Ok(())
        });
    })
}

async fn show(driver: Handle, offer: Result<Offer>) -> Result<()> {
    take_offer(driver.clone(), offer?).await?;
    driver.perform(Action::ClearFocus);
    Views::of(&driver).choose(Some(Kind::Keys));
    Ok(())
}

#[component]
fn NumberedRing(props: &PanelProps) -> Html {
    let PanelContext { view, driver, .. } = &use_panel(props);
    let (position, name, error) = (use_text(""), use_text(""), use_message());
    let add = {
        let (position, name, error) = (position.clone(), name.clone(), error.setter());
        driver.on(move |driver, _: SubmitEvent| {
            let added = add_node(driver, &position, &name);
            if added.is_ok() {
                name.set(String::new());
                Views::of(driver).choose(Some(Kind::Keys));
            }
            error.set(added.err().map(|it| it.message));
        })
    };
    let markup = created(driver).map(|(own, changes)| markup_of_ring(&own, &changes));
    let hides_answer = use_flag(false);
    let markup = markup
        .map(|it| Markup { controls: Vec::from_iter(hides_answer.then_some("answer")), ..it });
    let page = platform::page_address();
    let folder = page.trim_end_matches(|it| it != '/');
    html! {
        <>
            { letters(&view.scene) }
            <form class="own-join" onsubmit={add}>
                <label>{ text!("Position of a new node") }
                    <input id="own-position" inputmode="numeric" placeholder="55" required=true value={(*position).clone()}
                        aria-describedby="join-problem" oninput={typed(&position)} />
                </label>
                <label>{ text!("Name (optional)") }
                    <input id="own-name" value={(*name).clone()} spellcheck="false" autocomplete="off" autocapitalize="off"
                        aria-describedby="join-problem" oninput={typed(&name)} />
                </label>
                <button type="submit" id="join-ring">{ text!("Add node") }</button>
            </form>
            { problem("join-problem", error.as_ref()) }
            <div class="buttons">
                <button type="button" id="save-answer" onclick={on_save_exercise(driver, true)}>{ text!("Save as SVG") }</button>
                <button type="button" id="save-exercise" onclick={on_save_exercise(driver, false)}>{ text!("Save without the answer") }</button>
            </div>
            // The page in one file has neither `ring-figure.js` nor `figure.html` beside it.
            if let Some(markup) = markup.filter(|_| !platform::is_one_file()) {
                { check("own-hidden", &hides_answer, text!("Hide the answer until a student asks for it")) }
                <CopyBlock id="own-html" name={text!("HTML for a course page")} rows="3" text={markup.element(folder)} />
                <CopyBlock id="own-frame" name={text!("HTML iframe")} rows="2" text={markup.frame(folder)} />
            }
        </>
    }
}
