//! One Markdown file as HTML, with the anchors that GitHub gives its headings.

use pulldown_cmark::html::push_html;
use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd};
use std::path::Path;

#[derive(Default)]
pub struct Chapter {
    pub html: String,
    pub sections: Vec<Section>,
    /// The files outside of `docs` that it links to.
    pub sources: Vec<String>,
}

pub struct Section {
    pub anchor: String,
    pub title: String,
    /// Whether it is directly below the chapter's title.
    pub is_main: bool,
    pub text: String,
}

impl Chapter {
    pub fn of(markdown: &str) -> Self {
        let mut events: Vec<Event> = Parser::new_ext(markdown, Options::ENABLE_TABLES).collect();
        let mut chapter = Self::default();
        for at in 0..events.len() {
            let (event, rest) = events[at..].split_first_mut().expect("`at` is below the length");
            match event {
                Event::Start(Tag::Heading { level, id, .. }) => {
                    *id = Some(chapter.begin(*level, rest).into())
                }
                Event::Start(Tag::Link { dest_url, .. }) => {
                    *dest_url = chapter.link(dest_url).into()
                }
                _ => {}
            }
        }
        push_html(&mut chapter.html, events.into_iter());
        // Wide tables and code scroll, also by keyboard.
        let html = chapter
            .html
            .replace("<table>", "<table tabindex=\"0\">")
            .replace("<pre>", "<pre tabindex=\"0\">");
        Self { html: html.replace("<th></th>", "<td></td>"), ..chapter }
    }

    /// Returns a page that shows a file of the repository.
    pub fn of_source(path: &str, text: &str) -> Self {
        let language = Path::new(path).extension().unwrap_or_default().display();
        Self::of(&format!("# `{}`\n~~~~~~{language}\n{text}", path.trim_start_matches("../")))
    }

    /// Adds a section, and returns its anchor. `events` begin inside its heading.
    fn begin(&mut self, level: HeadingLevel, events: &[Event]) -> String {
        let is_edge = |it: &Event| {
            matches!(it, Event::Start(Tag::Heading { .. }) | Event::End(TagEnd::Heading(_)))
        };
        let mut texts = events.split(is_edge).map(text_of);
        let [title, text] = [texts.next(), texts.next()].map(Option::unwrap_or_default);
        let anchor = title
            .to_lowercase()
            .replace(' ', "-")
            .replace(|it: char| !it.is_alphanumeric() && !"-_".contains(it), "");
        let anchor = match self.sections.iter().filter(|it| it.title == title).count() {
            0 => anchor,
            before => format!("{anchor}-{before}"),
        };
        self.sections.push(Section {
            anchor: anchor.clone(),
            title,
            is_main: level == HeadingLevel::H2,
            text,
        });
        anchor
    }

    /// Returns the address on the site for one in the repository.
    fn link(&mut self, address: &str) -> String {
        let (path, anchor) = address.split_at(address.find('#').unwrap_or(address.len()));
        if path.is_empty() || path.contains(':') {
            return address.to_owned();
        }
        if let Some(query) = path.strip_prefix("../index.html") {
            return format!("../{query}{anchor}");
        }
        if let Some(folder) =
            path.strip_prefix("../www/").and_then(|it| it.strip_suffix("index.html"))
        {
            return format!("../{folder}{anchor}");
        }
        self.sources.extend(path.starts_with("../").then(|| path.to_owned()));
        page_of(path) + anchor
    }
}

/// Returns the name of the page for a file, whose path is relative to `docs`.
pub fn page_of(path: &str) -> String {
    match path.strip_prefix("../") {
        Some(source) => source.replace(['/', '.'], "-") + ".html",
        None => path.replace("README", "index").replace(".md", ".html"),
    }
}

fn text_of(events: &[Event]) -> String {
    let pieces = events.iter().map(|event| match event {
        Event::Text(text) | Event::Code(text) => &**text,
        Event::Start(_) | Event::End(TagEnd::Link | TagEnd::Strong | TagEnd::Emphasis) => "",
        _ => " ",
    });
    pieces.collect::<String>().split_whitespace().collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headings_get_anchors_and_links_stay_on_the_site() {
        let Chapter { html, sections, sources } = Chapter::of(
            "# A, `b:c`\n[x](lab.md#y) [z](../a/b.py)\n## D\n[e](../www/essay/index.html)\n## D",
        );
        let sections: Vec<_> = sections.iter().map(|it| [&*it.anchor, &*it.text]).collect();
        assert_eq!(sections, [["a-bc", "x z"], ["d", "e"], ["d-1", ""]]);
        let links: Vec<_> =
            html.split("href=\"").skip(1).filter_map(|it| it.split('"').next()).collect();
        assert_eq!(links, ["lab.html#y", "a-b-py.html", "../essay/"]);
        assert_eq!(sources, ["../a/b.py"]);
    }

    #[test]
    fn a_link_to_the_page_opens_it_with_its_query() {
        let Chapter { html, sources, .. } = Chapter::of("[x](../index.html?lesson=ttl)");
        assert_eq!(html, "<p><a href=\"../?lesson=ttl\">x</a></p>\n");
        assert!(sources.is_empty());
    }
}
