//! Publishes `docs/` as the folder `manual/` of the site. `docs/README.md` is its first page and its navigation.
//!
//! A file of the repository that a page links to becomes a page too, so no link leaves the site.

mod chapter;

use crate::hosts::{files, read_text, write};
use crate::project::{Project, copy};
use anyhow::{Context, Result, ensure};
use chapter::{Chapter, page_of};
use quick_xml::escape::escape;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

const CONTENTS: &str = "README.md";

/// Writes the pages and their images. `script` adds the search, and gets the text of each section.
pub fn write_into(project: &Project, folder: &Path, script: &str) -> Result<()> {
    let (docs, mut chapters) = (project.at("docs"), BTreeMap::new());
    let names: Vec<String> =
        files(&docs)?.iter().map(|it| it.to_string_lossy().into_owned()).collect();
    for name in names.iter().filter(|it| it.ends_with(".md")) {
        chapters.insert(page_of(name), Chapter::of(&read_text(&docs.join(name))?));
    }
    let sections = searched(&chapters);
    write(&folder.join("manual.js"), &format!("globalThis.sections = {sections};\n{script}"))?;
    let contents = read_text(&docs.join(CONTENTS))?;
    for name in names.iter().filter(|it| *it != CONTENTS) {
        ensure!(
            !name.ends_with(".md") || contents.contains(&format!("]({name})")),
            "docs/{CONTENTS} lacks {name}"
        );
        if chapters.values().any(|it| it.html.contains(&format!("src=\"{name}\""))) {
            copy(&docs.join(name), &folder.join(name))?;
        }
    }
    for path in chapters.values().flat_map(|it| it.sources.clone()).collect::<BTreeSet<_>>() {
        chapters.insert(page_of(&path), Chapter::of_source(&path, &read_text(&docs.join(&path))?));
    }
    let template =
        read_text(&project.at("www/manual/page.html"))?.replace("{version}", &project.version()?);
    for (name, chapter) in &chapters {
        let title =
            &chapter.sections.first().with_context(|| format!("{name} has no heading"))?.title;
        let html = template
            .replace("{title}", &escape(title))
            .replace("{navigation}", &navigation(&contents, name, chapter));
        write(&folder.join(name), &html.replace("{content}", &chapter.html))?;
    }
    Ok(())
}

/// Returns the type `Section[]` of `www/manual/search.js`.
fn searched(chapters: &BTreeMap<String, Chapter>) -> Value {
    let listed = chapters.iter().filter(|it| *it.0 != page_of(CONTENTS));
    let sections = listed.flat_map(|(page, Chapter { sections, .. })| {
        sections.iter().map(move |it| {
            json!({ "id": format!("{page}#{}", it.anchor), "chapter": sections[0].title, "title": it.title, "text": it.text })
        })
    });
    sections.collect()
}

/// Returns the headings and the first links of the contents, with the sections of the current page.
fn navigation(contents: &str, current: &str, chapter: &Chapter) -> String {
    let item = |line: &str| {
        let (label, rest) = line.strip_prefix("- [")?.split_once("](")?;
        let (label, page) = (escape(label), page_of(rest.split_once(')')?.0));
        if page != current {
            return Some(format!("<li><a href=\"{page}\">{label}</a></li>"));
        }
        let main = chapter.sections.iter().filter(|it| it.is_main);
        let links: String = main
            .map(|it| format!("<li><a href=\"#{}\">{}</a></li>", it.anchor, escape(&it.title)))
            .collect();
        Some(format!(
            "<li><a href=\"{page}\" aria-current=\"page\">{label}</a><ul>{links}</ul></li>"
        ))
    };
    let groups = contents.split("\n## ").skip(1).filter_map(|group| group.split_once('\n'));
    let list = |(reader, lines): (&str, &str)| {
        format!(
            "<b>{}</b><ul>{}</ul>\n",
            escape(reader),
            lines.lines().filter_map(item).collect::<String>()
        )
    };
    groups.map(list).collect()
}
