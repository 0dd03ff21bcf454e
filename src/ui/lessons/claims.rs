//! The editor's check of a challenge: its par and its fixes, which a worker tests.

use std::cell::OnceCell;
use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use crate::base::Result;
use crate::ui::platform;
use crate::ui::platform::background::Background;
use ringscope_page::load::background::Task;
use ringscope_page::load::defence::Reviewed;
use ringscope_page::text;

/// The check begins when nothing has been typed for this long, in milliseconds.
const PAUSE_MS: u32 = 800;

#[autoprops]
#[component]
pub fn Claims(text: &String) -> Html {
    let reviewed = use_state(Reviewed::default);
    let setter = reviewed.setter();
    use_effect_with(text.clone(), move |text| {
        setter.set(Reviewed::default());
        let on_report = Callback::from(move |bytes: Result<Vec<u8>>| {
            setter.set(match bytes {
                Ok(bytes) => postcard::from_bytes(&bytes).unwrap_or_default(),
                Err(error) => (vec![(false, error.message)], true),
            });
        });
        let (task, running) = (Task::Review(text.clone()), Rc::new(OnceCell::new()));
        let wanted = Rc::downgrade(&running);
        platform::after(PAUSE_MS, move || {
            if let Some(running) = wanted.upgrade() {
                running.get_or_init(|| Background::start(&task, on_report));
            }
        });
        move || drop(running)
    });
    let (claims, is_over) = &*reviewed;
    let (class, words) = match (claims.iter().all(|it| it.0), is_over) {
        (false, _) => ("problem", text!("The challenge does not work as its file says:")),
        (true, true) => ("good", text!("The challenge works as its file says:")),
        (true, false) => ("hint", text!("Checking the solution…")),
    };
    let claim = |(is_true, words): &(bool, String)| html! { <li>{ if *is_true { "✓ " } else { "✗ " } }{ words.clone() }</li> };
    html! { <div role="status" id="draft-state" {class}><p>{ words }</p><ul>{ for claims.iter().map(claim) }</ul></div> }
}
