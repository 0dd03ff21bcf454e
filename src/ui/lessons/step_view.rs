//! Shows the view that the current step of a lesson names.

use yew::prelude::*;

use super::focus;
use super::state::Lessons;
use crate::browser::driver::{Feature, Handle};
use crate::browser::platform;
use crate::browser::views::Views;
use ringscope_page::address::Destination;
use ringscope_page::text;
use ringscope_page::views::Kind;

/// Time for the page to exchange ring and view, in milliseconds.
const LAYOUT_MS: i32 = 30;

/// What a lesson has asked the page to show.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Wanted {
    cluster: u64,
    step: usize,
    kind: Kind,
    needs_ring: bool,
}

impl Lessons {
    /// Chooses the view of a new step. Within a step, the reader can choose another.
    pub(super) fn show_step_view(&self) {
        let wanted = self.state(|lessons| {
            let session = self.driver.session();
            let open = lessons.open.as_ref().filter(|open| open.is_here(&session))?;
            let (cluster, needs_ring) = (session.cluster(), open.needs_ring());
            Some(Wanted { cluster, step: open.step, kind: open.view()?, needs_ring })
        });
        let before = self.wanted.replace(wanted);
        if before.zip(wanted).is_some_and(|(before, now)| before.needs_ring != now.needs_ring) {
            // On a phone, the panel has another height beside a view than beside the ring.
            platform::after(LAYOUT_MS, || {
                focus::reveal_step();
                focus::reveal_next_button();
            });
        }
        if before != wanted {
            Views::of(&self.driver).choose(wanted.map(|it| it.kind));
            self.driver.open(match wanted.is_none_or(|it| it.needs_ring) {
                true => Destination::Ring,
                false => Destination::Timeline,
            });
        }
    }
}

/// The name of a step's view, as a link that shows it.
pub fn link(kind: Kind, driver: &Handle) -> Html {
    let driver = driver.clone();
    let onclick = move |_: MouseEvent| {
        Views::of(&driver).choose(Some(kind));
        driver.open(Destination::Timeline);
    };
    html! {
        <button type="button" class="link" id="step-view" title={text!("Show the view of this step")} {onclick}>
            { kind.label() }
        </button>
    }
}
