//! The Share dialog: the history as a link, a script, an iframe or a web component.

use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use crate::base::Error;
use crate::ui::driver::Handle;
use crate::ui::platform::{self, page_address};
use crate::ui::ring::picture;
use crate::ui::widgets::fields::{chosen_value, edit, list};
use crate::ui::widgets::{PanelContext, PanelProps, manual, use_panel};
use ringscope_course::lessons::Origin;
use ringscope_page::address::{Destination, Panel, encoded};
use ringscope_page::data::table::current_table;
use ringscope_page::learn::{CHALLENGES, LESSONS};
use ringscope_page::session::cursor;
use ringscope_page::share::{
    Look, Wishes, element, frame, is_local, link, link_text, own_text, script, task_element,
    task_frame, task_link,
};
use ringscope_page::shell::places::{end_of_link, label_of, panels_in_order};
use ringscope_page::shell::view::View;
use ringscope_page::text::counts::clock_text;
use ringscope_page::{help, history, later, text};

/// The history in the forms that can be copied, made when the simulation last stood still.
#[derive(PartialEq)]
struct ShareTexts {
    /// The history as text for a link, or why there can be no link.
    run: Result<String, String>,
    scenario: String,
    /// The time at the cursor.
    at: String,
    /// The query that opens the lesson or challenge, with its text if it has no address. None in homework.
    task: Option<String>,
}

impl ShareTexts {
    fn of(driver: &Handle) -> Rc<Self> {
        let run = driver.ask(link_text);
        let at = clock_text(driver.ask(cursor).shown_us);
        Rc::new(Self {
            run: run.map_err(|error| error.message),
            scenario: driver.ask(script),
            at,
            task: task(driver),
        })
    }
}

fn task(driver: &Handle) -> Option<String> {
    let is_game = driver.view().scene.board.is_some();
    let (tab, parameter) = if is_game { (CHALLENGES, "challenge") } else { (LESSONS, "lesson") };
    match driver.open_in(tab).and_then(|it| it.source()) {
        Some((Origin::Task { .. }, _)) => None,
        Some((origin, text))
            if matches!(origin, Origin::File(_)) || own_text::is_name(origin.name()) =>
        {
            Some(format!("?{parameter}={}{}", own_text::name(&text), own_text::fragment(&text)))
        }
        Some((origin, _)) => Some(format!("?{parameter}={}", encoded(origin.name()))),
        None => Some(platform::query()),
    }
}

/// A form in which the history, or the open lesson or challenge, can be copied.
#[derive(Clone, Copy)]
struct Form {
    id: &'static str,
    name: &'static str,
    hint: &'static str,
    /// Returns the text, or none if there is nothing to copy in this form.
    text: fn(&ShareTexts, &Wishes) -> Option<String>,
}

/// The id of the only form whose text has many lines.
const SCRIPT: &str = "share-scenario";

const FORMS: [Form; 7] = [
    Form {
        id: "share-task",
        name: later!("Link to this lesson or challenge"),
        hint: later!("Opens its text and tasks."),
        text: |it, options| task_link(&page_address(), it.task.as_ref()?, options),
    },
    Form {
        id: "share-task-frame",
        name: later!("HTML iframe with this lesson or challenge"),
        hint: later!("Embeds its text and tasks in your own web page, or in Moodle."),
        text: |it, options| task_frame(&page_address(), it.task.as_ref()?, options),
    },
    Form {
        id: "share-task-element",
        name: later!("Web component with this lesson or challenge"),
        hint: later!(
            "Adjusts its height to the content. Moodle’s editor removes it, so use the iframe there."
        ),
        text: |it, options| {
            task_element(
                &page_address(),
                it.task.as_ref().filter(|_| !platform::is_one_file())?,
                options,
            )
        },
    },
    Form {
        id: "share-link",
        name: later!("Link"),
        hint: later!("Opens the simulator at the current time, with the full history."),
        text: |it, options| Some(link(&page_address(), it.run.as_ref().ok()?, options)),
    },
    Form {
        id: "share-frame",
        name: later!("HTML iframe"),
        hint: later!(
            "Embeds the simulator in your own web page or in Moodle, with a fixed height."
        ),
        text: |it, options| Some(frame(&page_address(), it.run.as_ref().ok()?, options)),
    },
    Form {
        id: "share-element",
        name: later!("Web component"),
        hint: later!(
            "Embeds the simulator and adjusts its height to the content. Include the script only \
             once per page. In Moodle, use the iframe."
        ),
        // The page in one file has no script beside it.
        text: |it, options| {
            let run = it.run.as_ref().ok().filter(|_| !platform::is_one_file())?;
            Some(element(&page_address(), run, options))
        },
    },
    Form {
        id: SCRIPT,
        name: later!("Ringscope script"),
        hint: later!("All commands as editable text. You can also run it on the command line."),
        text: |it, _| Some(it.scenario.clone()),
    },
];

#[component]
pub fn SharePanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let PanelContext { view, driver, .. } = panel;
    let texts = use_state(|| None::<Rc<ShareTexts>>);
    let options = use_state(|| {
        let table = driver.ask(current_table).map(|it| it.name);
        Wishes { place: end_of_link(&platform::fragment(), table.as_ref()), ..Wishes::default() }
    });
    {
        // While time passes, the history changes with every frame. It is then recorded only when
        // the reader copies it.
        let (driver, texts) = (driver.clone(), texts.clone());
        use_effect_with(moment(view), move |_| texts.set(Some(ShareTexts::of(&driver))));
    }
    let Some(current) = (*texts).clone() else { return Html::default() };
    let block = |form: Form| {
        let (text, [name, hint]) =
            ((form.text)(&current, &options)?, [form.name, form.hint].map(text::of));
        let (driver, texts, options) = (driver.clone(), texts.clone(), options.clone());
        let latest = Callback::from(move |()| {
            let current = ShareTexts::of(&driver);
            texts.set(Some(Rc::clone(&current)));
            (form.text)(&current, &options).unwrap_or_default()
        });
        let (id, rows) = (form.id, if form.id == SCRIPT { "6" } else { "3" });
        Some(html! { <CopyBlock key={id} {id} {name} {hint} {rows} {text} {latest} /> })
    };
    let snapshots = driver.on_click(|driver| driver.open(Destination::Tab(history::SNAPSHOTS)));
    // The link to an open lesson or challenge, or else to the run. Without a link, the script.
    let mut blocks = FORMS.into_iter().filter_map(block);
    let first = blocks.next();
    html! {
        <>
            if let Err(why) = &current.run {
                <div class="notice" id="share-problem">
                    <p>{ text!("Cannot create a link: {why}.", why) }</p>
                    <button type="button" onclick={snapshots}>{ text!("Open Snapshots") }</button>
                </div>
            }
            if current.task.is_none() {
                <p class="notice" id="share-no-task">{ text!("This task is homework, so the link has only your run. To share the task, pass on the assignment.") }</p>
            }
            { local_notice() }
            { for first }
            <details class="more" id="share-more">
                <summary>{ text!("Options, embedding, script and image") }</summary>
                <div>
                    <p class="hint">
                        { text!("Shares the history of this branch and the current time ({at}).", at = current.at) }
                        { " " }{ manual::link(help::SHARING) }
                    </p>
                    if current.run.is_ok() { { choices(&options) } }
                    { for blocks }
                    { images(driver) }
                </div>
            </details>
        </>
    }
}

/// Warns beside a link that other people could not open.
pub fn local_notice() -> Html {
    html! {
        if is_local(&page_address()) {
            <p class="notice local-links">{ text!("This page is on your own computer, so its links work only here. For links that others can open, use Ringscope on a web server.") }</p>
        }
    }
}

/// Returns a value that changes when there is something new to share; `None` while that would be in
/// every frame.
fn moment(view: &View) -> Option<(String, u64, u64)> {
    let history_bar = &view.history_bar;
    (!view.moves || !view.playing)
        .then(|| (history_bar.name.clone(), view.now.0, history_bar.event.0))
}

/// A text with a button that copies it. Without access to the clipboard, the button selects the text.
#[autoprops]
#[component]
pub fn CopyBlock(
    id: &AttrValue,
    name: &'static str,
    #[prop_or_default] hint: &'static str,
    rows: &'static str,
    text: &String,
    /// Returns the text to copy, if that can be newer than the one that is shown.
    #[prop_or_default]
    latest: &Option<Callback<(), String>>,
) -> Html {
    // The text of the last attempt, and whether it is in the clipboard.
    let result = use_state(|| None::<(String, bool)>);
    let (shown, latest, setter) = (text.clone(), latest.clone(), result.setter());
    let onclick = move |_| {
        let text = latest.as_ref().map_or_else(|| shown.clone(), |it| it.emit(()));
        let setter = setter.clone();
        setter.set(None);
        platform::copy(&text.clone(), move |is_copied| setter.set(Some((text, is_copied))));
    };
    let is_copied = result.as_ref().filter(|it| it.0 == *text).map(|it| it.1);
    use_effect_with((is_copied, id.clone()), |(is_copied, id)| {
        if *is_copied == Some(false) {
            platform::select_text(id);
        }
    });
    let hint_id = (!hint.is_empty()).then(|| format!("{id}-what"));
    html! {
        <section class="details copy">
            <div class="row">
                <h3>{ name }</h3>
                <small role="status">if is_copied == Some(true) { { text!("Copied.") } }</small>
                <button id={format!("{id}-copy")} {onclick}
                    aria-label={text!("Copy: {name}", name)}>{ text!("Copy") }</button>
            </div>
            if hint_id.is_some() { <p class="hint" id={hint_id.clone()}>{ hint }</p> }
            if is_copied == Some(false) {
                <p class="hint" role="alert">
                    { text!("The browser blocked access to the clipboard. The text is selected, so that \
                       you can copy it.") }
                </p>
            }
            <textarea id={id.clone()} readonly=true {rows} value={text.clone()} spellcheck="false" aria-label={name}
                aria-describedby={hint_id} />
        </section>
    }
}

/// Buttons that save the ring as an image.
fn images(driver: &Handle) -> Html {
    let report = driver.on(|driver, problem: Option<String>| {
        if let Some(problem) = problem {
            driver.refuse_field(&Error::refused(problem));
        }
    });
    let on_save = |save: fn(&Handle, Callback<Option<String>>)| {
        let report = report.clone();
        driver.on_click(move |driver| save(driver, report.clone()))
    };
    html! {
        <section class="details copy">
            <div class="row">
                <h3>{ text!("Image of the ring") }</h3>
                <button type="button" id="save-svg" onclick={on_save(picture::save_svg)}>{ "SVG" }</button>
                <button type="button" id="save-png" onclick={on_save(picture::save_png)}>{ "PNG" }</button>
            </div>
        </section>
    }
}

/// Options for the page that opens the copy.
fn choices(options: &UseStateHandle<Wishes>) -> Html {
    let change = |change: fn(&mut Wishes, &str)| {
        edit(options, move |options, event: Event| change(options, &chosen_value(&event)))
    };
    let begins = change(|options, value| options.plays = value == "plays");
    let shows = change(|options, value| {
        options.panel = Panel::ALL.into_iter().find(|panel| panel.id() == value);
    });
    let looks = change(|options, value| {
        (options.look, options.projector) = match value {
            "light" => (Look::Light, false),
            "dark" => (Look::Dark, false),
            "projector" => (Look::System, true),
            _ => (Look::System, false),
        };
    });
    let playback = if options.plays { "plays" } else { "waits" };
    let playbacks = [("waits", text!("paused")), ("plays", text!("running"))];
    let panels = panels_in_order().map(|panel| (panel.id(), label_of(panel)));
    let panels = std::iter::once(("", text!("all").to_owned())).chain(panels);
    let theme = match options.look {
        _ if options.projector => "projector",
        Look::System => "",
        Look::Light => "light",
        Look::Dark => "dark",
    };
    let themes = [
        ("", text!("system default")),
        ("light", text!("light")),
        ("dark", text!("dark")),
        ("projector", text!("presentation")),
    ];
    html! {
        <fieldset class="copy-choices">
            <legend>{ text!("Display options") }</legend>
            { list("share-begins", text!("Playback"), playback, playbacks, begins) }
            { list("share-panels", text!("Panels"), options.panel.map_or("", Panel::id), panels, shows) }
            { list("share-look", text!("Theme"), theme, themes, looks) }
        </fieldset>
    }
}
