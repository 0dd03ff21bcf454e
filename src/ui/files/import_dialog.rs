//! Imports a file that is chosen or dropped.

use std::rc::Rc;

use yew::prelude::*;

use super::folder::Dropped;
use super::import_form::ImportForm;
use super::script::{self, Script};
use super::state::{Importing, Looking};
use crate::ui::driver::{Handle, Service};
use crate::ui::files::state::Files;
use crate::ui::widgets::PanelContext;
use crate::ui::widgets::fields::{chosen_files, problem};
use crate::ui::widgets::manual;
use ringscope_page::files::preview::ACCEPTED;
use ringscope_page::help;
use ringscope_page::item_loader::Refusal;
use ringscope_page::session::cursor;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;

/// At most this many rejected items are listed.
pub(super) const MAX_LISTED: usize = 50;

/// Imports a file that is chosen or dropped.
pub fn import(panel: &PanelContext) -> Html {
    let (view, driver) = (&panel.view, &panel.driver);
    let choose = driver.on(|driver, event| {
        let files: Vec<Dropped> = chosen_files(&event).into_iter().map(Dropped::File).collect();
        if !files.is_empty() {
            Files::of(driver).open_files(files, false);
        }
    });
    let (result, chosen, importing, is_reading) = Files::of(driver).state(|files| {
        let importing = files.importing.as_ref().map(|importing| progress(importing, driver));
        let importing = script::running(driver).map(|it| script(&it, driver)).or(importing);
        // Most files are read before their progress could be seen.
        let long = files.looking.as_ref().filter(|looking| looking.read > 0);
        let importing = long.map(|it| looking(it, driver)).or(importing);
        (files.result.clone(), files.chosen.clone(), importing, files.looking.is_some())
    });
    let result = result.unwrap_or_else(|| Ok(String::new()));
    html! {
            <section class="details">
                <p class="hint">
                    { text!("Accepts table items, snapshots and scripts. Drop files or a folder anywhere \
                       on the page, or choose them here. The items of several files become one table.") }
                    { " " }{ manual::link(help::IMPORTING) }
                </p>
                <div class="buttons">
                    <label class="button">
                        { text!("Choose files") }
                        <input id="choose-file" type="file" accept={ACCEPTED} multiple={true}
                            onchange={choose.clone()} />
                    </label>
                    <label class="button">
                        { text!("Choose a folder") }
                        <input id="choose-folder" type="file" webkitdirectory={true} onchange={choose} />
                    </label>
                </div>
                { problem("file-problem", result.as_ref().err()) }
                <p class="hint" role="status" id="file-told">{ result.ok().unwrap_or_default() }</p>
                if let Some(chosen) = chosen {
                    <ImportForm key={chosen.number} chosen={Rc::clone(&chosen)} is_outdated={is_reading}
                        view={Rc::clone(view)} />
                }
                { for importing }
            </section>
    }
}

/// The progress of work that can be cancelled. `id` is its name in the ids of its elements.
pub(super) fn working(
    id: &'static str,
    words: String,
    (done, all): (usize, usize),
    cancel: Callback<MouseEvent>,
) -> Html {
    html! {
        <div class="importing stack" {id}>
            <label>{ words }<progress value={done.to_string()} max={all.max(1).to_string()} /></label>
            <div class="buttons"><button id={format!("cancel-{id}")} onclick={cancel}>{ text!("Cancel") }</button></div>
        </div>
    }
}

/// Shows how far files have been read for their preview.
fn looking(Looking { name, bytes, read, .. }: &Looking, driver: &Handle) -> Html {
    let percent = (read * 100 / bytes.max(&1)) as usize;
    let cancel = driver.on_click(|driver| Files::of(driver).put_file_away());
    working("looking", text!("Reading {name}", name), (percent, 100), cancel)
}

/// Shows the progress of a script.
fn script(script: &Script, driver: &Handle) -> Html {
    let (name, done, total) = (&script.name, grouped(script.done), grouped(script.total));
    let words = text!("Running {name}: {done} of {total} commands", name, done, total);
    let cancel = driver.on_click(script::cancel);
    working("script", words, (script.done, script.total), cancel)
}

/// Shows the progress of an import, or its result.
fn progress(importing: &Importing, driver: &Handle) -> Html {
    let (put, refused, read) = importing.progress;
    let all = |is_over: bool| match is_over && !importing.was_stopped && importing.fault.is_none() {
        true => grouped(read),
        false => text!("{read} read so far", read = grouped(read)),
    };
    let words = text!(
        "Items from {name}: imported {put} of {all}, rejected {refused}",
        name = importing.name,
        put = grouped(put),
        all = all(importing.is_over),
        refused = grouped(refused)
    );
    let mut after = match (importing.was_stopped, &importing.fault) {
        (true, _) => format!(". {}", text!("Import stopped. Items already imported are kept.")),
        (_, Some(fault)) => format!(". {}", text!("Import failed: {fault}", fault)),
        _ => ".".to_owned(),
    };
    if importing.replaced > 0 {
        let count = grouped(importing.replaced);
        after += " ";
        after += &text!("Items that replaced another one with the same key: {count}.", count);
    }
    let cancel = driver.on_click(|driver| Files::of(driver).cancel_import());
    let back = driver.on_click(|driver| Files::of(driver).go_before_import());
    let percent = importing.read * 100 / importing.bytes.max(1);
    let waits = !driver.ask(cursor).is_loading && !importing.is_over;
    html! {
        <div class="importing stack" id="importing">
            if importing.is_over {
                <p role="status" id="import-result">{ words }{ after }</p>
                <div class="buttons">
                    <button id="before-import" onclick={back} title={format!("goto mark='{}'", importing.mark)}>
                        { text!("Go back to before the import") }
                    </button>
                </div>
            } else {
                <label>
                    { words }
                    <progress value={percent.to_string()} max="100" />
                    { text!("{read} of {bytes} KB read", read = grouped((importing.read / 1024) as usize), bytes = grouped((importing.bytes / 1024) as usize)) }
                </label>
                if waits {
                    <p class="hint">
                        { text!("Import paused. To continue, go to the end of its branch and press Play.") }
                    </p>
                }
                <div class="buttons"><button id="cancel-import" onclick={cancel}>{ text!("Cancel") }</button></div>
            }
            { refusals(importing) }
        </div>
    }
}

fn refusals(importing: &Importing) -> Html {
    let (shown, all) = (importing.refusals.len().min(MAX_LISTED), importing.progress.1);
    if shown == 0 {
        return Html::default();
    }
    let line = |refusal: &Refusal| {
        let why = &refusal.why;
        let (file, line) = (&refusal.file, grouped(refusal.line as usize));
        let reason = match refusal.line {
            0 => why.clone(),
            _ if file.is_empty() => text!("line {line}: {why}", line, why),
            _ => text!("{file}, line {line}: {why}", file, line, why),
        };
        html! { <li>{ reason }</li> }
    };
    html! {
        <details class="refusals" open={true}>
            <summary>{ text!("Rejected items ({all})", all = grouped(all)) }</summary>
            <ol class="plain">{ for importing.refusals[..shown].iter().map(line) }</ol>
            if all > shown { <p class="hint">{ text!("And {more} more.", more = grouped(all - shown)) }</p> }
        </details>
    }
}
