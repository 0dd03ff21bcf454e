//! The Find tab: searches for a run in which something surprising happens, with the settings of the
//! reader's own cluster, and opens it.

mod result;
mod words;

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

use super::WantedAnomaly;
use crate::base::Result;
use crate::lab::{Alternative, Anomaly, Finding, Rules, Search};
use crate::sim::ClusterConfig;
use crate::travel::BranchId;
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::platform::background::Background;
use crate::ui::widgets::fields::edit;
use crate::ui::widgets::{PanelProps, use_panel};
use result::result;
use ringscope_page::load::background::Task;
use ringscope_page::load::find::{self, Report};
use ringscope_page::session::{Action, Position, cursor};
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

/// Number of runs without faults, and of runs with faults.
const SEEDS: u64 = 10_000;

/// The last search.
#[derive(Clone, PartialEq)]
pub(super) struct Progress {
    pub search: Search,
    /// The settings, if they are not those of the reader's cluster.
    pub alternative: Option<Alternative>,
    /// The state of the search, or the reason why it ended.
    pub report: std::result::Result<Report, String>,
}

/// The reader's own cluster, while the page may show a run that was found.
#[derive(Clone, Copy)]
struct Own {
    branch: BranchId,
    config: ClusterConfig,
    /// The number of the cluster that was found.
    found: u64,
}

/// State that callbacks change, kept between renderings.
#[derive(Default)]
pub(super) struct Shared {
    background: Cell<Option<Background>>,
    own: Cell<Option<Own>>,
    /// Whether the tab is hidden now.
    is_hidden: Cell<bool>,
}

/// The tab's state and actions.
#[derive(Clone)]
pub(super) struct Finder {
    driver: Handle,
    shared: Rc<Shared>,
    progress: UseStateHandle<Option<Progress>>,
}

impl Finder {
    /// Returns the click handler of a button.
    fn on_click(&self, act: impl Fn(&Self) + 'static) -> Callback<MouseEvent> {
        let finder = self.clone();
        Callback::from(move |_| act(&finder))
    }

    /// The reader's own cluster, if the page shows a run that was found.
    fn own(&self) -> Option<Own> {
        self.shared.own.get().filter(|own| self.driver.ask(cursor).cluster == own.found)
    }

    /// The settings of the reader's own cluster.
    fn config(&self) -> ClusterConfig {
        self.own().map_or_else(|| self.driver.ask(cursor).config, |own| own.config)
    }

    /// Whether the page shows a run that was found.
    pub fn shows_found_run(&self) -> bool {
        self.own().is_some()
    }

    pub fn return_to_own_run(&self) {
        if let Some(own) = self.own() {
            self.driver.perform(Action::SwitchBranch(own.branch));
        }
    }

    /// Starts a search, with the settings of the reader's cluster or with others.
    pub fn start(&self, anomaly: Anomaly, alternative: Option<Alternative>) {
        let config = alternative.as_ref().map_or_else(|| self.config(), |it| it.config);
        let search = Search { anomaly, config, seeds: 0..SEEDS, has_faults: true };
        let task = Task::Find(search.clone());
        let begun = Progress { search, alternative, report: Ok(Report::Searched(0)) };
        self.progress.set(Some(begun.clone()));
        let finder = self.clone();
        let on_report = Callback::from(move |report: Result<Vec<u8>>| {
            let report = report
                .map_err(|error| error.message)
                .and_then(|bytes| postcard::from_bytes(&bytes).map_err(|error| error.to_string()));
            finder.show_progress(Progress { report, ..begun.clone() });
        });
        self.shared.background.set(Some(Background::start(&task, on_report)));
        platform::focus_when_drawn("find-cancel");
    }

    fn show_progress(&self, progress: Progress) {
        if progress.is_over() {
            let shared = Rc::clone(&self.shared);
            // The worker is still sending this report. The button Cancel, which is gone then, had the
            // focus.
            platform::after(0, move || {
                drop(shared.background.take());
                if platform::is_nothing_focused() {
                    platform::focus("find-verdict");
                }
            });
        }
        match self.shared.is_hidden.get() {
            // While the panel is hidden, the run waits until the reader opens it.
            true => self.progress.set(Some(progress)),
            false => self.open(progress),
        }
    }

    pub fn cancel(&self) {
        self.shared.background.take();
        self.progress.set(None);
    }

    /// Shows the state of a search, and opens the run if one was found.
    pub fn open(&self, mut progress: Progress) {
        if let Ok(Report::Found(finding)) = &progress.report
            && let Err(error) = self.show_run(finding, progress.search.anomaly)
        {
            progress.report = Err(error.message);
        }
        self.progress.set(Some(progress));
    }

    fn show_run(&self, finding: &Finding, anomaly: Anomaly) -> Result<()> {
        let own = self.own().unwrap_or_else(|| {
            let Position { branch, config, .. } = self.driver.ask(cursor);
            Own { branch, config, found: 0 }
        });
        let shown =
            self.driver.change(|session| find::show(session, finding, words::name(anomaly)));
        let found = self.driver.ask(cursor).cluster;
        self.shared.own.set(Some(Own { found, ..own }));
        shown
    }
}

impl Progress {
    pub fn is_over(&self) -> bool {
        !matches!(self.report, Ok(Report::Searched(_) | Report::Shortening))
    }
}

#[component]
pub fn FindPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let choice = use_state(|| None::<Anomaly>);
    let finder = Finder {
        driver: panel.driver.clone(),
        shared: use_memo((), |()| Shared::default()),
        progress: use_state(|| None::<Progress>),
    };
    finder.shared.is_hidden.set(panel.is_hidden);
    {
        let (choice, wanted) = (choice.clone(), panel.driver.store::<WantedAnomaly>());
        use_effect(move || {
            if let Some(anomaly) = wanted.get().0 {
                wanted.set(WantedAnomaly(None));
                choice.set(Some(anomaly));
                platform::focus("find-run");
            }
        });
    }
    if panel.is_hidden {
        return Html::default();
    }
    let progress = &*finder.progress;
    let is_busy = progress.as_ref().is_some_and(|progress| !progress.is_over());
    let config = finder.config();
    let is_ruled_out = |anomaly: Anomaly| anomaly.is_ruled_out(&config, &Rules::default());
    let possible = Anomaly::ALL.into_iter().find(|it| !is_ruled_out(*it));
    let (searching, anomaly) = (finder.clone(), choice.or(possible).unwrap_or(Anomaly::StaleRead));
    let submit = move |_| searching.start(anomaly, None);
    html! {
        <div class="find column">
            <form onsubmit={submit}>
                <fieldset>
                    <legend>{ text!("Show me a run in which …") }</legend>
                    <div class="find-choices stack">
                        { for Anomaly::ALL.map(|it| option(it, it == anomaly, is_ruled_out(it), &choice)) }
                    </div>
                </fieldset>
                <p class="hint" id="find-settings">{ words::settings(&config) }</p>
                <div class="buttons pinned">
                    <button id="find-run" type="submit" class={(!is_busy).then_some("primary")} disabled={is_busy}>
                        { text!("Find a run") }
                    </button>
                    if progress.is_none() && finder.shows_found_run() {
                        { back(&finder) }
                    }
                </div>
            </form>
            <section class={classes!("find-result", "column", progress.is_none().then_some("is-waiting"))} aria-live="polite" aria-label={text!("Result")}>
                if let Some(progress) = progress {
                    if is_busy { { search_state(progress, &finder) } } else { { result(progress, &finder) } }
                } else {
                    <p class="hint">
                        { text!("Thousands of short runs are tried with these settings, without and with faults. \
                           The shortest run in which it happens opens on the ring, with a way to prevent it.") }
                    </p>
                }
            </section>
        </div>
    }
}

/// The way back from a run that was found.
fn back(finder: &Finder) -> Html {
    let onclick = finder.on_click(Finder::return_to_own_run);
    html! { <button id="find-back" type="button" {onclick}>{ text!("Back to my cluster") }</button> }
}

fn option(
    anomaly: Anomaly,
    is_chosen: bool,
    is_ruled_out: bool,
    choice: &UseStateHandle<Option<Anomaly>>,
) -> Html {
    let onchange = edit(choice, move |choice, _| *choice = Some(anomaly));
    html! {
        <label>
            <input type="radio" name="anomaly" value={anomaly.name()} checked={is_chosen} {onchange} />
            <span>
                { words::clause(anomaly) }
                <small>{ words::name(anomaly) }if is_ruled_out { { " · " }{ text!("ruled out by your settings") } }</small>
            </span>
        </label>
    }
}

/// Shows how many runs were searched.
fn search_state(progress: &Progress, finder: &Finder) -> Html {
    let all = progress.search.runs();
    let (done, words) = match &progress.report {
        Ok(Report::Searched(0)) => (0, text!("Trying runs with few faults …").to_owned()),
        Ok(Report::Searched(done)) => {
            let [runs, all] = [*done, all].map(|count| grouped(count as usize));
            (*done, text!("Runs searched: {runs} of {all}", runs, all))
        }
        _ => (all, text!("Found one. Removing the steps that it does not need …").to_owned()),
    };
    html! {
        <div class="find-progress">
            <progress value={done.to_string()} max={all.to_string()} aria-label={text!("Search")} />
            <p aria-live="off">{ words }</p>
            <button type="button" id="find-cancel" onclick={finder.on_click(Finder::cancel)}>{ text!("Cancel") }</button>
        </div>
    }
}
