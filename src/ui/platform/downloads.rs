//! Saves files. A sandbox without `allow-downloads` drops a download without an error, and a page cannot
//! see the sandbox of a frame in another site. Wherever that can happen, the file is also offered as text.

use gloo::events::EventListener;
use js_sys::Reflect;
use wasm_bindgen::JsCast;
use web_sys::{
    Blob, Element, HtmlAnchorElement, HtmlDialogElement, HtmlTextAreaElement, Url, Window,
};

use super::blobs::{blob, bytes_of, no_file};
use super::{copy, document, window};
use crate::base::Result;
use ringscope_page::text;

/// The largest file that is offered as text, in bytes.
const LONGEST_TEXT: f64 = 2e6;

/// Saves bytes as a file.
pub fn save_file(name: &str, bytes: &[u8]) -> Result<()> {
    save_blob(name, &blob(bytes, "application/octet-stream")?)
}

/// The same in a figure. A dialog about the file opens inside this element, which has our styles.
pub fn save_file_in(figure: Element, name: &str, bytes: &[u8]) -> Result<()> {
    save_blob_in(Some(figure), name, &blob(bytes, "application/octet-stream")?)
}

/// Saves a file in whose place the reader can hand on another text.
pub fn save_file_or_text(name: &str, bytes: &[u8], text: &str) -> Result<()> {
    download(name, &blob(bytes, "application/octet-stream")?)?;
    if may_be_dropped() {
        offer(None, name, Some(text));
    }
    Ok(())
}

/// Saves a blob as a file.
pub fn save_blob(name: &str, blob: &Blob) -> Result<()> {
    save_blob_in(None, name, blob)
}

fn save_blob_in(figure: Option<Element>, name: &str, blob: &Blob) -> Result<()> {
    download(name, blob)?;
    if may_be_dropped() {
        let (name, blob) = (name.to_owned(), blob.clone());
        wasm_bindgen_futures::spawn_local(async move {
            let bytes = if blob.size() <= LONGEST_TEXT { bytes_of(&blob).await } else { None };
            let text =
                bytes.and_then(|it| String::from_utf8(it).ok()).filter(|it| !it.contains('\0'));
            offer(figure, &name, text.as_deref());
        });
    }
    Ok(())
}

/// Returns the file name for a title: `stale-reads.md` for `Stale reads`.
pub fn file_name(title: &str, ending: &str) -> String {
    let words = title.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
    format!("{}.{ending}", words.map(str::to_lowercase).collect::<Vec<_>>().join("-"))
}

fn download(name: &str, blob: &Blob) -> Result<()> {
    let address = Url::create_object_url_with_blob(blob).map_err(no_file)?;
    let anchor = document().create_element("a").map_err(no_file)?;
    let anchor: HtmlAnchorElement = anchor.unchecked_into();
    anchor.set_href(&address);
    anchor.set_download(name);
    anchor.click();
    Url::revoke_object_url(&address).map_err(no_file)
}

/// Whether a sandbox around the page forbids downloads, or cannot be seen.
fn may_be_dropped() -> bool {
    let parent = |it: &Window| it.parent().ok().flatten().filter(|parent| parent != it);
    let forbids = |framed: Window| {
        let Ok(Some(frame)) = framed.frame_element() else { return true };
        frame.get_attribute("sandbox").is_some_and(|it| !it.contains("allow-downloads"))
    };
    // A header can sandbox a page outside of any frame.
    let is_sandboxed = Reflect::get(&window(), &"origin".into()).is_ok_and(|it| it == "null")
        && window().location().protocol().is_ok_and(|it| it != "file:");
    let mut framed =
        std::iter::successors(Some(window()), parent).filter(|it| parent(it).is_some());
    is_sandboxed || framed.any(forbids)
}

/// Opens a dialog that says that the file may be missing. Figures have no Yew application around them.
fn offer(figure: Option<Element>, name: &str, text: Option<&str>) -> Option<()> {
    let add = |parent: &Element, tag: &str, words: &str| {
        let child = document().create_element(tag).ok()?;
        child.set_text_content(Some(words));
        parent.append_child(&child).ok().map(|_| child)
    };
    let dialog = add(&figure.or_else(|| Some(document().body()?.into()))?, "dialog", "")?;
    let title = text!("Check that {name} was saved", name);
    dialog.set_class_name("dialog download-check");
    dialog.set_id("download-check");
    dialog.set_attribute("aria-label", &title).ok()?;
    add(&dialog, "h2", &title)?;
    let advice = match text {
        Some(_) => text!(
            "The site around this page can block downloads without a message. If the file is not among your downloads, copy this text instead."
        ),
        None => text!(
            "The site around this page can block downloads without a message. If the file is not among your downloads, open this page in a tab of its own."
        ),
    };
    add(&dialog, "p", advice)?;
    let field = text.and_then(|it| add(&dialog, "textarea", it));
    let field: Option<HtmlTextAreaElement> = field.map(JsCast::unchecked_into);
    if let Some((field, text)) = field.clone().zip(text) {
        for (attribute, value) in [
            ("id", "file-text"),
            ("aria-label", name),
            ("readonly", ""),
            ("rows", "6"),
            ("cols", "40"),
        ] {
            field.set_attribute(attribute, value).ok()?;
        }
        let (button, text) = (add(&dialog, "button", text!("Copy"))?, text.to_owned());
        EventListener::new(&button.clone(), "click", move |_| {
            select(&field);
            let button = button.clone();
            copy(&text, move |is_copied| {
                button.set_text_content(Some(if is_copied {
                    text!("Copied")
                } else {
                    text!("Selected: copy it with your keys or menu")
                }));
            });
        })
        .forget();
    }
    let dialog: HtmlDialogElement = dialog.unchecked_into();
    let (closed, removed) = (dialog.clone(), dialog.clone());
    EventListener::once(&*add(&dialog, "button", text!("Close"))?, "click", move |_| {
        closed.close()
    })
    .forget();
    EventListener::once(&dialog, "close", move |_| removed.remove()).forget();
    dialog.show_modal().ok()?;
    field.inspect(select);
    Some(())
}

fn select(field: &HtmlTextAreaElement) {
    // Without the focus, the reader can still copy by the button.
    let _ = field.focus();
    field.select();
}
