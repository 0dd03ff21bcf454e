//! An editor for code that calls the cluster with the AWS SDK for JavaScript, and its output. The
//! code runs in a worker.
//!
//! | module | contents |
//! |---|---|
//! | [`drafts`] | the reader's text of each program |
//! | [`run`] | one run after the other, and their output |
//! | [`program`] | the worker, and its requests to the cluster |

mod drafts;
mod program;
mod run;

use crate::ui::driver::Service;
use yew::prelude::*;
use yew_autoprops::autoprops;
use yewdux::use_store_value;

use crate::ui::host::controls;
use crate::ui::platform;
use crate::ui::widgets::code_field::CodeField;
use crate::ui::widgets::fields::{check, chosen_value, edit, options};
use crate::ui::widgets::hooks::use_flag;
use crate::ui::widgets::{PanelProps, draft, use_panel};
use drafts::Drafts;
use ringscope_page::text;
use run::{CodeRun, OutputLine, Run, Runner};

const EDITOR: &str = "code-text";

#[component]
pub fn CodePanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let drafts = use_state(Drafts::open);
    let (code, chosen) = (use_state(|| drafts.text()), drafts.chosen());
    draft::use_other_tabs(drafts::key(chosen), draft::in_field(EDITOR, drafts::original(chosen)));
    let (run, indents) = (use_store_value::<Run>(), use_flag(false));
    let typed = code.clone();
    let start = panel.driver.on(move |driver, ()| Runner::of(driver).start(&typed));
    let stop = panel.driver.on_click(|driver| Runner::of(driver).stop());
    let keep = edit(&drafts, |drafts, typed: String| drafts.keep(&typed));
    let on_change = edit(&code, move |code, typed: String| {
        keep.emit(typed.clone());
        *code = typed;
    });
    html! {
        <>
            <form class="code-form" onsubmit={start.reform(drop)}>
                <div class="code-tools">
                    { programs(&drafts) }
                    <button id="code-run" type="submit" class="primary" title={text!("Run (Ctrl+Enter)")}>
                        { text!("Run") }
                    </button>
                    <button id="code-stop" type="button" onclick={stop} disabled={!run.is_going()}>
                        { text!("Stop") }
                    </button>
                </div>
                <CodeField id={EDITOR} label={text!("Code")} language="javascript" code={(*code).clone()} {on_change}
                    on_run={start} indents={*indents} is_hidden={panel.is_hidden} />
            </form>
            <div class="code-results">
                if draft::is_stored(&drafts::key(chosen)) { { controls::forgotten() } }
                { draft::warning("code-unsaved", &drafts::key(chosen), "code.js".to_owned()) }
                if let Some(own) = drafts.replaced() {
                    <p class="notice" role="status">
                        { text!("Another tab has edited this code.") }{ " " }
                        <button type="button" class="link" id="own-code" onclick={move |_| platform::replace_text(EDITOR, &own)}>
                            { text!("Back to my draft") }
                        </button>
                    </p>
                }
                { state(&run.state, !panel.view.playing) }
                <Output output={run.output.clone()} />
                { check("code-tab", &indents, text!("Use Tab to indent")) }
                <p class="hint">
                    { text!("Your code uses the unmodified AWS SDK for JavaScript, connected to the \
                       simulated cluster. To run a simulator command, call ringscope.act, for example: \
                       await ringscope.act('crash B')") }
                </p>
            </div>
        </>
    }
}

/// Lists the programs. Each keeps its own text, and an edited sample can be put back.
fn programs(drafts: &UseStateHandle<Drafts>) -> Html {
    let choosing = drafts.clone();
    let choose = move |event: Event| {
        let mut drafts = Drafts::clone(&choosing);
        drafts.choose(&chosen_value(&event));
        // The editor reports the new text at once, and that belongs to the new program.
        choosing.set(drafts);
        platform::replace_text(EDITOR, &choosing.text());
    };
    html! {
        <>
            <select id="code-sample" aria-label={text!("Sample")} onchange={choose}>
                { options(drafts.chosen(), drafts.choices()) }
            </select>
            if let Some(sample) = drafts.original() {
                <button type="button" id="code-revert" title={text!("Put the sample back. Ctrl+Z undoes this.")}
                    onclick={move |_| platform::replace_text(EDITOR, sample)}>{ text!("Revert") }</button>
            }
        </>
    }
}

fn state(state: &CodeRun, stands: bool) -> Html {
    let class = if matches!(state, CodeRun::Denied(_)) { "problem" } else { "hint" };
    html! { <p id="code-state" role="status" {class}>{ state.words(stands) }</p> }
}

/// Shows the output of the code, oldest first, and scrolls to the newest line.
#[autoprops]
#[component]
fn Output(output: &Vec<OutputLine>) -> Html {
    let list = use_node_ref();
    use_effect_with((list.clone(), output.len()), |(list, _)| {
        if let Some(list) = list.cast::<web_sys::Element>() {
            list.set_scroll_top(list.scroll_height());
        }
    });
    let one = |entry: &OutputLine| {
        let line = entry.line;
        let look = move |_: MouseEvent| platform::select_line(EDITOR, line as usize);
        html! {
            <li class={entry.is_bad.then_some("bad")}>
                <span class="at">{ text::number(&entry.at) }</span>
                <pre translate="no">{ entry.text.clone() }</pre>
                if line > 0 {
                    <button type="button" class="link" onclick={look}>{ text!("line {line}", line) }</button>
                }
            </li>
        }
    };
    html! {
        <ol id="code-output" class="code-output unmarked" role="log" aria-label={text!("Output")} tabindex="0" ref={list}
            hidden={output.is_empty()}>
            { for output.iter().map(one) }
        </ol>
    }
}
