//! The page that shows this very cluster, at `/ringscope/`.
//!
//! It is the page in one file. An installed program contains it ([`IncludedPage`]). Otherwise it is read
//! from the file that `--page` names, or from `ringscope.html` beside the program.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use super::clusters::Scope;
use crate::output::cannot;
use ringscope_course::homework::package::FOLLOWS;
use ringscope_engine::base::{Error, Result};

/// Name of the page's file beside the program.
pub const NAME: &str = "ringscope.html";
const HEAD: &str = "<head>";

/// The page that the build of a program has put into it.
#[derive(Clone, Copy)]
pub enum IncludedPage {
    /// The page in one file, and the files of the site that it does not contain, by their paths.
    There { html: &'static str, others: &'static [(&'static str, &'static [u8])] },
    /// `advice` says how to get it.
    Missing { advice: &'static str },
}

/// It is the same for the whole life of a process.
static INCLUDED: OnceLock<IncludedPage> = OnceLock::new();

pub fn include(page: IncludedPage) {
    INCLUDED.get_or_init(|| page);
}

/// Says how to get the page, where a program has none.
pub fn missing() -> String {
    match INCLUDED.get() {
        Some(IncludedPage::Missing { advice }) => format!("This program has no page: {advice}"),
        _ => "This program has no page".to_owned(),
    }
}

/// Returns an included file that the page in one file does not contain, such as the JavaScript API.
pub fn other_file(path: &str) -> Option<&'static [u8]> {
    let IncludedPage::There { others, .. } = INCLUDED.get()? else { return None };
    others.iter().find(|(name, _)| *name == path).map(|(_, bytes)| *bytes)
}

/// Returns the page as it is served at `/ringscope/`. None if there is none.
///
/// # Errors
/// As [`find`].
pub fn find_following(chosen: Option<&Path>) -> Result<Option<String>> {
    Ok(find(chosen)?.map(|page| following(&page)))
}

/// Returns the page. None if there is none.
///
/// # Errors
/// If `chosen` cannot be read, or is another file.
pub fn find(chosen: Option<&Path>) -> Result<Option<String>> {
    let beside = || std::env::current_exe().ok()?.parent().map(|folder| folder.join(NAME));
    let read = |path: &Path| {
        std::fs::read_to_string(path).map_err(|error| cannot("read the page", path, error))
    };
    let (path, text) = match (chosen, INCLUDED.get()) {
        (Some(path), _) => (path.to_owned(), read(path)?),
        (None, Some(&IncludedPage::There { html, .. })) => (PathBuf::new(), html.to_owned()),
        (None, _) => match beside().filter(|path| path.is_file()) {
            Some(path) => (path.clone(), read(&path)?),
            None => return Ok(None),
        },
    };
    if !text.contains(HEAD) || !text.contains("Ringscope") {
        let path = path.display();
        return Err(Error::invalid(format!(
            "{path} is not Ringscope's page in one file (dist/ringscope.html)"
        )));
    }
    Ok(Some(text))
}

/// The text files that the page contains, by their paths.
pub type Bundled = BTreeMap<String, String>;

/// Reads the files of the page: `xtask/src/hosts/single.rs`.
pub fn files_in(page: &str) -> Option<Bundled> {
    serde_json::from_str(element_in(page, "files")?).ok()
}

/// Returns the text of a script element, such as a module of WebAssembly in base64.
pub fn element_in<'a>(page: &'a str, id: &str) -> Option<&'a str> {
    Some(page.split_once(&format!("id=\"{id}\">"))?.1.split_once("</script>")?.0)
}

/// Returns the page for the cluster of a region or an access key.
pub fn in_scope(page: &str, scope: &Scope) -> String {
    let follows = FOLLOWS.replace("live\">", &format!("live{}\">", scope.query()));
    page.replacen(FOLLOWS, &follows, 1)
}

/// Adds the element that tells the page what to show.
fn following(page: &str) -> String {
    page.replacen(HEAD, &format!("{HEAD}{FOLLOWS}"), 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_learns_that_it_follows() {
        let page = following("<!DOCTYPE html><html><head><title>Ringscope");
        assert!(page.starts_with("<!DOCTYPE html><html><head><meta name=\"ringscope-live\""));
        let page = in_scope(&page, &Scope::in_query("region=eu-central-1"));
        assert!(page.contains(r#"content="live?region=eu-central-1">"#), "{page}");
    }
}
