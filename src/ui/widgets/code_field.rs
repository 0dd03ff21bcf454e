//! A text field for code. It becomes an editor as soon as `www/editor/editor.js` has loaded.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::fields::typed_value;
use crate::ui::platform;

const INDENT: &str = "  ";

#[autoprops]
#[component]
pub fn CodeField(
    id: &'static str,
    label: &'static str,
    /// Language for syntax highlighting.
    language: &'static str,
    code: &String,
    on_change: &Callback<String>,
    /// Called when Ctrl+Enter is pressed.
    #[prop_or_default]
    on_run: &Callback<()>,
    /// The editor's code loads when the field is first shown.
    #[prop_or_default]
    is_hidden: bool,
    /// Whether the Tab key indents instead of moving the focus.
    #[prop_or_default]
    indents: bool,
    /// The lines to mark, and the names to complete: see `www/editor`.
    #[prop_or_default]
    marks: &Option<String>,
    #[prop_or_default] completions: Option<&'static str>,
) -> Html {
    use_effect_with(is_hidden, |is_hidden| {
        if !is_hidden {
            platform::load_editor();
        }
    });
    let oninput = on_change.reform(|event| typed_value(&event));
    let onkeydown = {
        let run = on_run.clone();
        move |event: KeyboardEvent| {
            let is_unmodified = !(event.shift_key() || event.alt_key() || event.meta_key());
            match event.key().as_str() {
                "Enter" if event.ctrl_key() || event.meta_key() => run.emit(()),
                "Tab" if indents && is_unmodified && !event.ctrl_key() => {
                    let _ = platform::type_text(INDENT);
                }
                _ => return,
            }
            event.prevent_default();
        }
    };
    html! {
        <div class="code-field column">
            <label for={id}>{ label }</label>
            <code-editor translate="no" data-language={language} data-indents={indents.then_some("")} {oninput} {onkeydown}
                data-marks={marks.clone()} data-completions={completions}>
                <textarea {id} class="code" rows="13" spellcheck="false" autocapitalize="off" autocomplete="off"
                    value={code.clone()} />
            </code-editor>
        </div>
    }
}
