//! The tab Compare: the same workload on up to four configurations, side by side.
//!
//! ```text
//!   form           the workload, the faults, and a column of settings for each configuration
//!   running        runs them in slices, while the page's own cluster keeps running
//!   results        the findings, a column of figures for each configuration, and charts
//! ```

mod form;
mod results;
mod running;

use std::rc::Rc;

use gloo::events::EventListener;
use yew::prelude::*;

use crate::sim::ClusterConfig;
use crate::ui::widgets::fields::problem;
use crate::ui::widgets::hooks::{reveal, use_flag};
use crate::ui::widgets::{PanelContext, PanelProps, use_panel};
use crate::ui::{platform, side_by_side};
use ringscope_page::address::{comparison_of_fragment, sides_of_fragment};
use ringscope_page::load::comparison::Draft;
use ringscope_page::shell::view::View;
use ringscope_page::text;
use running::{ComparisonRun, Runs, use_runs};

#[component]
pub fn ComparePanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let PanelContext { view, is_hidden, .. } = panel;
    let draft = use_state(|| Draft::beside(cluster_of(view)));
    let runs = use_runs();
    let sides = use_state_eq(|| None);
    let shows_all = use_flag(false);
    let proposed = use_state(|| (*draft).clone());
    {
        // Until the reader changes something, the proposal follows the page's cluster.
        let (draft, view) = (draft.clone(), Rc::clone(view));
        use_effect_with(*is_hidden, move |is_hidden| {
            let is_linked = comparison_of_fragment(&platform::fragment()).is_some();
            if !is_hidden && !is_linked && *proposed == *draft {
                let proposal = Draft::beside(cluster_of(&view));
                proposed.set(proposal.clone());
                draft.set(proposal);
            }
        });
    }
    let link_mistake = use_link(&draft, &sides, &runs);
    let submit = {
        let (draft, runs, link_mistake) = (draft.clone(), runs.clone(), link_mistake.setter());
        move |_: SubmitEvent| {
            link_mistake.set(None);
            runs.begin(&draft);
        }
    };
    let state = runs.state.clone();
    use_effect_with(
        matches!(*state, ComparisonRun::Done(_) | ComparisonRun::Failed(_)),
        |is_over| {
            if *is_over {
                reveal(".comparison > form + *, #compare-problem:not([hidden])");
            }
        },
    );
    if *is_hidden {
        return Html::default();
    }
    let error = match &*state {
        ComparisonRun::Failed(why) => Some(why),
        _ => link_mistake.as_ref(),
    };
    let action = match *state {
        ComparisonRun::Running(share) => html! {
            <div class="row">
                <progress id="compare-progress" max="1" value={share.to_string()}
                    aria-label={text!("Progress of the comparison")} />
                <button type="button" id="compare-cancel" class="small" onclick={runs.on_cancel()}>
                    { text!("Cancel") }
                </button>
            </div>
        },
        _ => html! {
            <button type="submit" id="compare-run" class="primary">{ text!("Compare") }</button>
        },
    };
    html! {
        <div class="comparison">
            <form onsubmit={submit}>
                <p class="hint">
                    { text!("Runs the same workload, seed and faults on each configuration. Your \
                       cluster does not change.") }
                </p>
                <side_by_side::Opener draft={draft.clone()} {sides} />
                { form::form(&draft, &shows_all, &runs, action, problem("compare-problem", error)) }
            </form>
            if let ComparisonRun::Done(finished) = &*state {
                <results::Results finished={Rc::clone(finished)}
                    is_current={finished.draft == *draft} />
            }
        </div>
    }
}

/// Opens the comparison of a link, also in a page that is already open. Returns a message about the
/// link's `sides`, if they are invalid.
#[hook]
fn use_link(
    draft: &UseStateHandle<Draft>,
    sides: &UseStateHandle<Option<[usize; 2]>>,
    runs: &Runs,
) -> UseStateHandle<Option<String>> {
    let mistake = use_state_eq(|| None);
    let (draft, sides, runs, report) =
        (draft.setter(), sides.setter(), runs.clone(), mistake.setter());
    use_effect_with((), move |()| {
        let open = move || {
            let fragment = platform::fragment();
            let Some(text) = comparison_of_fragment(&fragment) else { return };
            let linked = match Draft::of_text(&text) {
                Ok(linked) => linked,
                Err(error) => return runs.refuse(error.message),
            };
            let asked = sides_of_fragment(&fragment, linked.columns.len());
            let pair = asked.clone().unwrap_or_default();
            // The dialog simulates its two runs itself, and covers the results.
            if pair.is_none() {
                runs.begin(&linked);
            }
            sides.set(pair);
            report.set(asked.err());
            draft.set(linked);
        };
        open();
        let listener = EventListener::new(&platform::window(), "hashchange", move |_| open());
        move || drop(listener)
    });
    mistake
}

/// The settings of the page's cluster, with the network preset that is chosen now.
fn cluster_of(view: &View) -> ClusterConfig {
    ClusterConfig { network: view.network, ..view.config }
}
