//! Text areas with code. Inserted text can be undone like typed text.

use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;

use super::elements::element;
use super::{document, fetch_code, focus, is_one_file, versioned};

#[wasm_bindgen]
extern "C" {
    // Deprecated, but the only way to change text so that the browser can undo it. All browsers
    // support it.
    #[wasm_bindgen(js_namespace = document, js_name = execCommand)]
    fn exec_command(name: &str, shows_interface: bool, text: &str) -> bool;
}

/// The script that turns text areas into code editors.
const SCRIPT: &str = "editor.js";

/// Loads the code editor, once. Without it, text areas stay plain.
pub fn load_editor() {
    let document = document();
    if document.get_element_by_id("editor-script").is_some() {
        return;
    }
    let (Ok(script), Some(head)) = (document.create_element("script"), document.head()) else {
        return;
    };
    script.set_id("editor-script");
    // An empty script runs once it gets an address or a text. Neither call can fail with these constants.
    let _ = head.append_child(&script);
    if is_one_file() {
        spawn_local(
            async move { script.set_text_content(fetch_code(SCRIPT).await.ok().as_deref()) },
        );
    } else {
        let _ = script.set_attribute("src", &versioned(SCRIPT));
    }
}

/// Replaces the text of the field with this id. The user can undo it.
pub fn replace_text(id: &str, text: &str) {
    super::select_text(id);
    if !type_text(text) {
        set_text(id, text);
    }
}

/// As [`replace_text`], but leaves the focus where it is, and cannot be undone.
pub fn set_text(id: &str, text: &str) {
    if let Some(field) = element::<HtmlTextAreaElement>(id) {
        field.set_value(text);
        let init = web_sys::EventInit::new();
        init.set_bubbles(true);
        if let Ok(event) = web_sys::Event::new_with_event_init_dict("input", &init) {
            let _ = field.dispatch_event(&event);
        }
    }
}

/// Replaces the selection in the focused field. Returns false if the browser does not support it.
pub fn type_text(text: &str) -> bool {
    exec_command("insertText", false, text)
}

/// Selects a line, numbered from 1, of the text area with this id, and focuses it.
pub fn select_line(id: &str, line: usize) {
    let Some(area) = element::<HtmlTextAreaElement>(id) else { return };
    let text = area.value();
    // Positions in a text area count UTF-16 code units.
    let units = |line: &str| line.encode_utf16().count() as u32;
    let before = text.split_inclusive('\n').take(line.saturating_sub(1)).map(units).sum::<u32>();
    let length = text.lines().nth(line.saturating_sub(1)).map_or(0, units);
    focus(id);
    let _ = area.set_selection_range(before, before + length);
}
