//! The tab of the Share dialog that makes a figure of what is on the screen.

use web_sys::HtmlInputElement;
use yew::prelude::*;
use yew_autoprops::autoprops;
use yewdux::Store;

use super::dialog::{CopyBlock, local_notice};
use crate::ui::driver::Service;
use crate::ui::platform;
use crate::ui::views::Views;
use crate::ui::widgets::fields::{edit, options};
use crate::ui::widgets::manual;
use crate::ui::widgets::{PanelContext, PanelProps, use_panel};
use ringscope_page::figure::Control;
use ringscope_page::figure::markup::{Markup, markup_of_screen};
use ringscope_page::help;
use ringscope_page::text;
use ringscope_page::views::Kind;

/// The figure as the user has left it, with the commands that it was made of.
#[derive(Clone, Default, PartialEq, Store)]
struct Edited(Option<(String, Markup)>);

#[component]
pub fn FigurePanel(props: &PanelProps) -> Html {
    let PanelContext { driver, .. } = &use_panel(props);
    let first = use_memo((), |()| driver.ask(markup_of_screen));
    let (edited, fresh) = (driver.local_store::<Edited>(), (*first).clone().unwrap_or_default());
    // The last line only says how far the time has passed.
    let scenario = fresh.scenario.trim_end_matches(|it| it != '\n').to_owned();
    let commands = Markup { scenario, item: String::new(), ..fresh.clone() }.query();
    let markup = use_state(|| match edited.get().0.clone() {
        Some((before, markup)) if before == commands => markup,
        _ if fresh.view != "ring" => fresh,
        _ => Markup {
            view: Views::of(driver).chosen().map_or("ring", Kind::name).to_owned(),
            ..fresh
        },
    });
    use_effect_with((commands, (*markup).clone()), move |it| edited.set(Edited(Some(it.clone()))));
    if let Err(error) = &*first {
        return html! { <p class="notice">{ &error.message }</p> };
    }
    let page = platform::page_address();
    let folder = page.trim_end_matches(|it| it != '/');
    let on_script =
        change(&markup, |it, value| it.scenario = value).reform(|it: InputEvent| it.into());
    html! {
        <>
            <div class="figure-maker">
                <Preview address={format!("{folder}figure.html#lang={}&{}", text::language(), markup.query())} />
                <div>
                    { choices(&markup) }
                    <label>{ text!("Script: write a caption after each #") }
                        <textarea id="figure-script" rows="7" spellcheck="false" value={markup.scenario.clone()} oninput={on_script} />
                    </label>
                </div>
            </div>
            <CopyBlock id="figure-element" name={text!("Web component")} rows="2" text={markup.element(folder)}
                hint={text!("Moodle’s editor removes it, so use the iframe there.")} />
            <CopyBlock id="figure-frame" name={text!("HTML iframe")} rows="2" text={markup.frame(folder)} />
            { local_notice() }
            <p>{ manual::link(help::FIGURES) }</p>
        </>
    }
}

#[autoprops]
#[component]
fn Preview(address: &String) -> Html {
    let frame = use_node_ref();
    // A new `src` would add an entry to the browser's history for each typed letter.
    use_effect_with((frame.clone(), address.clone()), |(frame, address)| {
        let window =
            frame.get().and_then(|it| js_sys::Reflect::get(&it, &"contentWindow".into()).ok());
        let _ = window.map(|it| web_sys::Window::from(it).location().replace(address));
    });
    html! { <iframe id="figure-preview" title={text!("Preview")} ref={frame} /> }
}

/// Returns the handler of a field, which passes on its value.
fn change(markup: &UseStateHandle<Markup>, change: fn(&mut Markup, String)) -> Callback<Event> {
    edit(markup, move |markup, event: Event| {
        change(markup, event.target_unchecked_into::<HtmlInputElement>().value());
    })
}

fn choices(markup: &UseStateHandle<Markup>) -> Html {
    let views = [("ring", text!("Ring")), ("nodes", text!("Nodes")), ("quorum", text!("Quorum"))]
        .into_iter()
        .chain(Kind::ALL.map(|it| (it.name(), it.label())));
    let plays =
        [("loop", text!("in a loop")), ("once", text!("once")), ("off", text!("only the result"))];
    let toggle = change(markup, |it, name| {
        it.controls = Control::NAMES
            .into_iter()
            .filter(|one| it.controls.contains(one) != (*one == name))
            .collect();
    });
    let controls = Control::NAMES.map(|name| html! {
        <label class="check"><input type="checkbox" value={name} checked={markup.controls.contains(&name)} onchange={&toggle} /><code translate="no">{ name }</code></label>
    });
    html! {
        <>
            <div class="copy-choices">
                <label>{ text!("View") }
                    <select id="figure-view" onchange={change(markup, |it, value| it.view = value)}>{ options(&markup.view, views) }</select>
                </label>
                <label>{ text!("Playback") }
                    <select id="figure-play" onchange={change(markup, |it, value| it.play = value)}>{ options(&markup.play, plays) }</select>
                </label>
            </div>
            <fieldset id="figure-controls"><legend>{ text!("Controls") }</legend>{ for controls }</fieldset>
        </>
    }
}
