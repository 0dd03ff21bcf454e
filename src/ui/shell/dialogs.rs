//! The dialogs over the page: sharing, import and export, the legend, and the lesson editor.

use web_sys::HtmlDialogElement;
use yew::prelude::*;
use yew_autoprops::autoprops;

use super::app::Page;
use super::keys::{self, LIST};
use super::layout::Overlay;
use super::parts;
use crate::protocol::Capability;
use crate::ui::ring::MessageLegend;
use crate::ui::widgets::PanelContext;
use crate::ui::widgets::fields::edit;
use crate::ui::widgets::terms::glossary;
use crate::ui::{platform, widgets};
use ringscope_course::lessons::glossary::Term;
use ringscope_page::address::Panel;
use ringscope_page::text;

pub fn overlay(page: &Page) -> Html {
    let Some(overlay) = *page.layout.overlay else { return Html::default() };
    let close = edit(&page.layout.overlay, |overlay, ()| *overlay = None);
    let label = match overlay {
        Overlay::Help => text!("Legend and shortcuts"),
        Overlay::Glossary => text!("Glossary"),
        Overlay::Lesson => text!("Write a lesson"),
        Overlay::Share | Overlay::Figure | Overlay::Import | Overlay::Export => text!("Share"),
    };
    html! {
        <Dialog {label} {close}>
            if matches!(overlay, Overlay::Help | Overlay::Glossary | Overlay::Lesson) {
                <h2>{ label }</h2>
            } else {
                { tabs(page, overlay) }
            }
            <div class="dialog-body">{ widgets::draw(parts::of_dialog(overlay), &page.panel(false)) }</div>
        </Dialog>
    }
}

/// The tabs of the dialog for sharing, import and export.
fn tabs(page: &Page, open: Overlay) -> Html {
    let tab = |overlay: Overlay, panel: Panel, id: &'static str, label: &'static str| {
        html! {
            if page.layout.shows(panel) {
                <button type="button" {id} aria-pressed={(overlay == open).to_string()}
                    onclick={page.layout.opens(overlay)}>{ label }</button>
            }
        }
    };
    html! {
        <div class="segments" role="group" aria-label={text!("Share")}>
            { tab(Overlay::Share, Panel::Share, "open-share", text!("Link and embed")) }
            if !platform::is_one_file() { { tab(Overlay::Figure, Panel::Share, "open-figure", text!("Figure")) } }
            { tab(Overlay::Import, Panel::Files, "open-import", text!("Import")) }
            { tab(Overlay::Export, Panel::Files, "open-export", text!("Export")) }
        </div>
    }
}

/// A native modal dialog. The browser keeps the focus inside, and restores it afterwards.
#[autoprops]
#[component]
fn Dialog(label: &'static str, close: &Callback<()>, children: &Html) -> Html {
    let dialog = use_node_ref();
    use_effect_with(dialog.clone(), |dialog| {
        if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
            // If this fails, the dialog is shown as part of the page.
            let _ = dialog.show_modal();
        }
    });
    // Without `close`, the browser does not restore the focus.
    let closed = dialog.clone();
    let close = close.reform(move |()| {
        closed.cast::<HtmlDialogElement>().iter().for_each(HtmlDialogElement::close)
    });
    let oncancel = close.reform(|event: Event| event.prevent_default());
    let button = close.reform(|_: MouseEvent| ());
    let (root, close) = (dialog.clone(), close.clone());
    let onclick = move |event: MouseEvent| {
        // A click on the dialog element itself, not on its contents, is a click on the backdrop.
        if event.target() == root.get().map(Into::into) {
            close.emit(());
        }
    };
    html! {
        <dialog ref={dialog} class="dialog" id="dialog" aria-label={label} {oncancel} {onclick}>
            <div class="dialog-frame">
                <button type="button" class="icon close" id="close-dialog" aria-label={text!("Close")}
                    onclick={button}>{ "✕" }</button>
                { children.clone() }
            </div>
        </dialog>
    }
}

pub fn help(panel: &PanelContext) -> Html {
    let scene = &panel.view.scene;
    let row = |(key, effect): (&'static str, &'static str)| {
        let [key, effect] = [key, effect].map(text::of);
        html! { <><dt><kbd translate="no">{ key }</kbd></dt><dd>{ effect }</dd></> }
    };
    html! {
        <>
            <MessageLegend placement={scene.lists.topology().basis.placement} is_elastic={scene.is_elastic()}
                has_partitions={panel.view.config.modes.has(Capability::Partitions)} />
            <section class="keys">
                <h3>{ text!("Keyboard shortcuts") }</h3>
                <dl>{ for LIST.map(row) }</dl>
                <p class="hint">{ text!("In the ring diagram, arrow keys move between nodes, Enter \
                   opens a node, and Escape exits.") }</p>
                { keys::switch() }
            </section>
            { terms(panel) }
        </>
    }
}

pub fn terms(panel: &PanelContext) -> Html {
    let term = |it: &Term| html! { <div><dt>{ it.name.clone() }</dt><dd>{ it.meaning.clone() }</dd></div> };
    html! {
        <section class="glossary">
            <h3>{ text!("Terms") }</h3>
            <dl>{ for glossary(&panel.driver).0.iter().map(term) }</dl>
        </section>
    }
}
