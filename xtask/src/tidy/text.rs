//! Checks the translations of the page: each catalogue in `www/text` has a translation of every
//! `text!("…")` and `later!("…")` in `crates/page`, `crates/course` and `src/ui`, and of every `phrase!("…")` of an
//! explanation, with the same placeholders, and no other entries.
//!
//! The English text is the key, as with gettext, so a changed text needs a new translation.

use super::source::{File, Token, starts_with, visit};
use crate::hosts::{self, read_text};
use crate::project::Project;
use anyhow::{Context, Result};
use polib::catalog::Catalog;
use polib::message::{Message, MessageMutView};
use polib::po_file;
use std::path::{Path, PathBuf};

const FOLDER: &str = "www/text";
const WRITE: &str = "cargo xtask text";
/// The two halves of the page, and the explanations that it shows.
const PAGE: [&str; 4] =
    ["crates/page/src/", "crates/course/src/", "src/ui/", "crates/scenario/src/why/"];
/// Lists the languages a second time, for the texts that are shown before the page has loaded.
const SCRIPT: &str = "www/language.js";

pub fn check(project: &Project, files: &[File]) -> Result<Vec<String>> {
    let used = used(files);
    let mut complaints = Vec::new();
    for path in catalogues(project)? {
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        complaints.extend(compare(&used, &read(&path)?, &format!("{FOLDER}/{name}")));
        let code = name.trim_end_matches(".po");
        if !is_listed(files, code) {
            complaints.push(format!(
                "the page's list of languages lacks `code: \"{code}\"` for {FOLDER}/{name}"
            ));
        }
        let script = read_text(&project.at(SCRIPT))?;
        if !script.contains(&format!("{code}: {{")) && !script.contains(&format!("\"{code}\"")) {
            complaints.push(format!("{SCRIPT} lacks the language of {FOLDER}/{name}"));
        }
    }
    Ok(complaints)
}

/// Adds new texts to the catalogues, without a translation, and removes those that the page no
/// longer has.
pub fn write(project: &Project, files: &[File]) -> Result<()> {
    let used = used(files);
    for path in catalogues(project)? {
        let catalogue = renewed(&used, read(&path)?);
        let open = catalogue.messages().filter(|entry| !entry.is_translated()).count();
        po_file::write_to_file(&catalogue, &path).with_context(|| format!("writing {path:?}"))?;
        println!("{}: {} texts, {open} to translate (msgstr \"\")", path.display(), used.len());
    }
    Ok(())
}

fn catalogues(project: &Project) -> Result<Vec<PathBuf>> {
    let folder = project.at(FOLDER);
    let paths = hosts::files(&folder)?.into_iter().map(|file| folder.join(file));
    Ok(paths.filter(|path| path.extension().is_some_and(|ending| ending == "po")).collect())
}

fn read(path: &Path) -> Result<Catalog> {
    po_file::parse(path).with_context(|| format!("reading {path:?}"))
}

/// Visits the page's tokens outside its tests, each with its file and the rest of its group.
fn visit_page(files: &[File], mut visitor: impl FnMut(&File, &[Token])) {
    for file in files.iter().filter(|file| PAGE.iter().any(|it| file.path.starts_with(it))) {
        visit(&file.tokens, &mut |rest| {
            if !rest[0].is_test {
                visitor(file, rest);
            }
        });
    }
}

/// Whether the page's list of languages has one with this code.
fn is_listed(files: &[File], code: &str) -> bool {
    let field = ["code", ":", &format!("\"{code}\"")];
    let mut is_listed = false;
    visit_page(files, |_, rest| is_listed |= starts_with(rest, &field));
    is_listed
}

/// An English text of the page.
struct Used {
    english: String,
    /// Paths of the files that have it.
    places: Vec<String>,
}

/// Returns the texts of the page in the order of its files.
fn used(files: &[File]) -> Vec<Used> {
    let mut used: Vec<Used> = Vec::new();
    visit_page(files, |file, rest| {
        if ["text", "later", "phrase"].iter().any(|name| starts_with(rest, &[name, "!", "("]))
            && let Some(english) = rest[2].inner.first().and_then(Token::string)
        {
            let at = used.iter().position(|entry| entry.english == english);
            let at = at.unwrap_or_else(|| {
                used.push(Used { english, places: Vec::new() });
                used.len() - 1
            });
            if !used[at].places.contains(&file.path) {
                used[at].places.push(file.path.clone());
            }
        }
    });
    used
}

fn renewed(used: &[Used], mut old: Catalog) -> Catalog {
    let mut new = Catalog::new(old.metadata.clone());
    new.preheader = std::mem::take(&mut old.preheader);
    for Used { english, places } in used {
        let known = old.detach_message(None, english, None);
        let mut entry =
            known.unwrap_or_else(|| Message::build_singular().with_msgid(english.clone()).done());
        *entry.source_mut() = places.join(" ");
        new.append_or_update(entry);
    }
    new
}

fn compare(used: &[Used], catalogue: &Catalog, name: &str) -> Vec<String> {
    let mut complaints = Vec::new();
    for Used { english, places } in used {
        let place = places.first().map_or("", String::as_str);
        let entry = catalogue.find_message(None, english, None);
        match entry.map(|entry| entry.msgstr().unwrap_or_default()) {
            None => complaints.push(format!(
                "{name} lacks {english:?} of {place}: `{WRITE}` adds it, then translate it"
            )),
            Some("") => {
                complaints.push(format!("{name}: {english:?} of {place} is not translated"))
            }
            Some(words) if gaps(words) != gaps(english) => complaints.push(format!(
                "{name}: the translation of {english:?} has other placeholders: {words:?}"
            )),
            Some(_) => {}
        }
    }
    let listed = catalogue.messages().map(|entry| entry.msgid());
    let unused = listed.filter(|english| !used.iter().any(|other| other.english == *english));
    complaints.extend(unused.map(|it| format!("{name}: unused text {it:?}: `{WRITE}` removes it")));
    complaints
}

/// Returns the placeholders of a text (names in braces), sorted and each once: a translation may
/// order them differently, or need one twice.
fn gaps(text: &str) -> Vec<&str> {
    let mut gaps: Vec<&str> =
        text.split('{').skip(1).filter_map(|rest| Some(rest.split_once('}')?.0)).collect();
    gaps.sort();
    gaps.dedup();
    gaps
}

#[cfg(test)]
mod tests {
    use super::super::source::parse;
    use super::*;

    fn files(text: &str) -> Vec<File> {
        parse(&[("src/ui/a.rs", text)]).unwrap()
    }

    fn catalogue(pairs: &[(&str, &str)]) -> Catalog {
        let entries =
            pairs.iter().map(|(english, words)| format!("msgid {english:?}\nmsgstr {words:?}\n\n"));
        let file =
            "msgid \"\"\nmsgstr \"Language: de\"\n\n".to_owned() + &entries.collect::<String>();
        po_file::parse_from_reader(file.as_bytes()).unwrap()
    }

    #[test]
    fn a_catalogue_has_exactly_the_texts_of_the_page() {
        let used = used(&files("text!(\"{a} of {b}\", a, b); later!(\"c\"); text!(\"d\")"));
        let whole = catalogue(&[("{a} of {b}", "{b}s {a}"), ("c", "C"), ("d", "D")]);
        assert_eq!(compare(&used, &whole, "de.po"), Vec::<String>::new());
        let wrong = catalogue(&[("{a} of {b}", "{a} von {c}"), ("c", ""), ("e", "E")]);
        let complaints = compare(&used, &wrong, "de.po");
        let parts = ["other placeholders", "is not translated", "lacks \"d\"", "unused text \"e\""];
        assert_eq!(complaints.len(), parts.len());
        assert!(
            parts.iter().zip(&complaints).all(|(part, complaint)| complaint.contains(part)),
            "{complaints:?}"
        );
    }

    #[test]
    fn renewing_keeps_translations() {
        let used = used(&files("text!(\"new\"); text!(\"old\")"));
        let renewed = renewed(&used, catalogue(&[("gone", "weg"), ("old", "alt")]));
        let pairs: Vec<_> =
            renewed.messages().map(|it| (it.msgid(), it.msgstr().unwrap())).collect();
        assert_eq!(pairs, [("new", ""), ("old", "alt")]);
    }

    #[test]
    fn texts_and_languages_come_from_both_halves_of_the_page() {
        let files = parse(&[
            (
                "crates/page/src/a.rs",
                "/// text!(\"doc\")\ntext!(\"a\\u{2019}s\"); L { code: \"de\" }",
            ),
            ("crates/cli/src/a.rs", "text!(\"b\"); L { code: \"fr\" }"),
            (
                "src/ui/a.rs",
                "html! { <p>{ text!(\"c \\\n  d\") }</p> } #[test] fn f() { text!(\"e\") }",
            ),
        ]);
        let files = files.unwrap();
        let texts: Vec<_> = used(&files).into_iter().map(|entry| entry.english).collect();
        assert_eq!(texts, ["a\u{2019}s", "c d"]);
        assert!(is_listed(&files, "de") && !is_listed(&files, "fr"));
    }
}
