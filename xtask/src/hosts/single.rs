//! Writes the page in one file: for learning-management systems that accept only one, for frames
//! that may load nothing, and for opening it from a disk. It sends no requests.
//!
//! It is made from the built page. Style sheets and scripts become inline. The engine and its parts
//! are compressed with gzip and encoded in base64. All other files are included as text, and images and
//! the typeface in base64. `www/single.js` answers the page's requests for them, and `ringscope play` serves them as the site.

use super::{TYPEFACE, files_of_page, markup, read, read_text, write};
use crate::compress::fast_gzip;
use anyhow::{Context, Result, ensure};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use serde_json::{Map, Value};
use std::path::Path;

pub const NAME: &str = "ringscope.html";

pub fn write_page(www: &Path, folder: &Path) -> Result<()> {
    let html = read_text(&folder.join("index.html"))?;
    let html = markup::exchange(&html, |name, tag| {
        let get = |name| markup::attribute(tag, name);
        let file = folder.join(get("href").or(get("src")).unwrap_or_default());
        Ok(Some(match (name, get("rel").or(get("type"))) {
            ("link", Some("stylesheet")) => {
                let typeface = BASE64_STANDARD.encode(read(&folder.join(TYPEFACE))?);
                let style = read_text(&file)?
                    .replace(TYPEFACE, &format!("data:font/woff2;base64,{typeface}"));
                format!("<style>{style}</style>")
            }
            ("link", Some("icon")) => {
                let icon = BASE64_STANDARD.encode(read(&file)?);
                format!("<link rel=\"icon\" href=\"data:image/svg+xml;base64,{icon}\">")
            }
            // Other links name files that do not exist beside a single file. Module scripts load the
            // engine from the page's folder, and `engine` below writes their replacement.
            ("link", _) | ("script", Some("module")) => String::new(),
            ("script", None) => element("", &read_text(&file)?),
            _ => return Ok(None),
        }))
    })?;
    // So that the page's scripts request nothing.
    let html = html.replacen("<html", "<html data-one-file", 1);
    let end = html.rfind("</body>").unwrap_or(html.len());
    let (page, rest) = html.split_at(end);
    write(&folder.join(NAME), &[page, &engine(www, folder, [page, rest])?, rest].concat())
}

/// Returns the elements that hold the engine and the other files, and the script that starts the
/// page. They include the text `around` them, so that a page on a disk can copy itself for homework.
fn engine(www: &Path, folder: &Path, around: [&str; 2]) -> Result<String> {
    let (mut glue, mut packed) = (None, String::new());
    let around = ["page/before", "page/after"].map(String::from).into_iter().zip(around);
    let mut texts: Map<_, _> = around.map(|(name, text)| (name, Value::from(text))).collect();
    let files = files_of_page(folder)?;
    for (name, bytes) in &files {
        if name.ends_with(".wasm") {
            let stem = name.strip_suffix("_bg.wasm");
            if let Some(stem) = stem {
                glue = Some(read_text(&folder.join(format!("{stem}.js")))?);
            }
            let id = stem.map_or(&**name, |_| "engine");
            let attributes = format!(" type=\"text/plain\" id=\"{id}\"");
            let beside = format!("{name}.xz");
            let bytes = match files.iter().find(|(name, _)| *name == beside) {
                Some((_, bytes)) => bytes.clone(),
                None => fast_gzip(bytes)?,
            };
            packed += &element(&attributes, &BASE64_STANDARD.encode(bytes));
        } else if name.ends_with(".png") || name == TYPEFACE {
            texts.insert(name.clone(), BASE64_STANDARD.encode(bytes).into());
        } else if !name.ends_with(".xz") {
            let text = str::from_utf8(bytes).with_context(|| format!("{name} is not text"))?;
            texts.insert(name.clone(), Value::from(text));
        }
    }
    // See `offline::remove_worker`.
    texts.insert("sw.js".to_owned(), read_text(&www.join("sw-removed.js"))?.into());
    let glue = glue.context("the built page has no engine")?;
    let start = read_text(&www.join("single.js"))?
        .replace("START", started_by(&glue)?)
        .replace("DECODER", local_name(&glue, "XzReadableStream").unwrap_or("XzReadableStream"))
        .replace("MOUNT", local_name(&glue, "mountFigure").unwrap_or("mountFigure"));
    let texts = Value::from(texts).to_string().replace('<', "\\u003c");
    Ok(packed
        + &element(" type=\"application/json\" id=\"files\"", &texts)
        + &element(" type=\"module\"", &(glue + &start)))
}

/// Returns the local name of the function that wasm-bindgen's module exports as default. An inline
/// script cannot import it, so it is called by this name.
fn started_by(glue: &str) -> Result<&str> {
    ensure!(
        !glue.contains("\nimport "),
        "wasm-bindgen's module needs others: they cannot be inline"
    );
    local_name(glue, "default").context("wasm-bindgen's module has no default that has a name")
}

/// Returns the name of an export inside its module, if that is another one.
fn local_name<'a>(glue: &'a str, exported: &str) -> Option<&'a str> {
    glue.rsplit_once(&format!(" as {exported}"))?.0.rsplit([' ', ',', '{']).next()
}

/// Returns a script element. `</script` in its text is escaped, because it would end the element.
fn element(attributes: &str, text: &str) -> String {
    format!("<script{attributes}>{}</script>", text.replace("</script", "<\\/script"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_export_is_found_by_its_local_name() {
        let name = started_by("…\nexport { initSync, __wbg_init as default };\n");
        assert_eq!(name.unwrap(), "__wbg_init");
        assert!(started_by("export default 1").is_err());
        assert!(started_by("\nimport x from 'y'\nexport { a as default }").is_err());
    }
}
