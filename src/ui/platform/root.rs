//! What the engine shares with the style sheet and with the scripts that run before it: the attributes of
//! the root element, and the loading screen.

use super::document;

/// How far the opening animation was played before the engine loaded, in microseconds of virtual
/// time.
pub fn opening_at() -> Option<u64> {
    document().document_element()?.get_attribute("data-opening")?.parse().ok()
}

/// The address of the feed, if the server of this page has a cluster to show.
pub fn feed() -> Option<String> {
    let element = document().query_selector("meta[name=ringscope-live]").ok()??;
    element.get_attribute("content")
}

/// Shows what the page is loading, and the finished part, from 0 to 1.
pub fn show_loading(text: &str, share: f64) {
    let document = document();
    let (Some(label), Some(bar)) =
        (document.get_element_by_id("loading-words"), document.get_element_by_id("loading-bar"))
    else {
        return;
    };
    label.set_text_content(Some(text));
    let _ = bar.set_attribute("value", &share.to_string());
}

/// Sets or removes an attribute of the root element, for the style sheet.
pub fn mark_root(name: &str, is_on: bool) {
    if let Some(root) = document().document_element() {
        // Only an invalid name could fail, and all names are constants.
        let _ = root.toggle_attribute_with_force(name, is_on);
    }
}

pub fn is_root_marked(name: &str) -> bool {
    document().document_element().is_some_and(|root| root.has_attribute(name))
}

/// Gives an attribute of the root element a value.
pub fn set_root(name: &str, value: &str) {
    // Only an invalid name could fail, and all names are constants.
    let _ = document().document_element().map(|root| root.set_attribute(name, value));
}

/// Whether this is the page in one file, beside which there are no others.
pub fn is_one_file() -> bool {
    is_root_marked("data-one-file")
}
