//! The source of a lesson (the page itself, a URL or a file), and the errors in opening it.

use ringscope_engine::base::{Error, Result};
use ringscope_page::text;
use ringscope_scenario::lesson::Mistake;

/// The source of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The name of a lesson that comes with the page.
    Own(String),
    Address(String),
    File(String),
    /// A task of an assignment. The address is that of the assignment, or empty.
    Task {
        name: String,
        address: String,
    },
}

/// The file name of the text in the editor.
pub const DRAFT: &str = "draft.md";

/// Maximum length of a lesson in bytes.
pub const LONGEST: usize = 200_000;

/// Why a lesson could not be opened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonError {
    /// The lesson's name, URL or file name.
    pub name: String,
    /// The problem, and what the reader can do about it.
    pub what: String,
    pub mistakes: Vec<Mistake>,
}

impl Origin {
    /// Parses a lesson's name or URL, as in `?lesson=05-stale-read`. A text with `/`, `.` or `:` is
    /// a URL.
    ///
    /// # Errors
    /// If the text is empty, or its scheme is neither `http` nor `https`.
    pub fn of(text: &str) -> Result<Self> {
        let text = text.trim();
        let scheme = text.split(['/', '?', '#']).next().and_then(|start| start.split_once(':'));
        let scheme = scheme.map(|(scheme, _)| scheme.to_ascii_lowercase());
        if text.is_empty() || !matches!(scheme.as_deref(), None | Some("http" | "https")) {
            return Err(Error::invalid(text!(
                "Enter a URL that starts with https://, or a path relative to this page."
            )));
        }
        Ok(match text.contains(['/', '.', ':']) {
            true => Self::Address(text.to_owned()),
            false => Self::Own(text.to_owned()),
        })
    }

    /// Returns a name for the lesson while its title is unknown.
    pub fn name(&self) -> &str {
        match self {
            Self::Own(name) | Self::Address(name) | Self::File(name) | Self::Task { name, .. } => {
                name
            }
        }
    }

    /// Returns the address at which the lesson's relative links begin.
    pub fn base(&self) -> &str {
        match self {
            Self::Own(_) => "lessons/",
            Self::Address(address) | Self::Task { address, .. } => address,
            Self::File(_) => "",
        }
    }

    pub fn is_task(&self) -> bool {
        matches!(self, Self::Task { .. })
    }

    /// Whether the browser keeps answers and stars for it. An assignment keeps those of its tasks itself,
    /// and the next draft is another text.
    pub fn is_kept(&self) -> bool {
        !self.is_task() && !matches!(self, Self::File(name) if name == DRAFT)
    }
}

impl LessonError {
    /// An error that concerns no single line of the lesson.
    pub fn new(name: &str, what: impl Into<String>) -> Self {
        Self { name: name.to_owned(), what: what.into(), mistakes: Vec::new() }
    }

    /// The file could not be loaded. `status`: the server's HTTP status, if there was a response.
    pub fn unreachable(address: &str, status: Option<u16>) -> Self {
        let what = match status {
            Some(status) => text!(
                "The server returned HTTP status {status}. Check the URL: 404 means that the file \
                 does not exist.",
                status
            ),
            None => text!(
                "The lesson could not be loaded. Check the URL and your connection. If both are \
                 correct, the server does not allow other sites to read the file: it must send the \
                 header Access-Control-Allow-Origin. You can also download the file and open it \
                 here."
            )
            .to_owned(),
        };
        Self::new(address, what)
    }

    /// The file was loaded, but is not a valid lesson.
    pub fn mistakes(name: &str, text: &str, mistakes: Vec<Mistake>) -> Self {
        let begin = text.trim_start().get(..9).unwrap_or_default().to_ascii_lowercase();
        if begin.starts_with("<!doctype") || begin.starts_with("<html") {
            let what = text!(
                "This is a web page, not a lesson. Use the URL of the text file itself, which \
                 many sites label “Raw”."
            );
            return Self::new(name, what);
        }
        let what = text!("This lesson has errors. Correct these lines, then open it again:");
        Self { mistakes, ..Self::new(name, what) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_a_lesson_of_the_page_and_a_url_must_be_http() {
        let own = |name: &str| Some(Origin::Own(name.to_owned()));
        let address = |text: &str| Some(Origin::Address(text.to_owned()));
        for (text, origin) in [
            (" 05-stale-read ", own("05-stale-read")),
            ("https://example.org/a.md", address("https://example.org/a.md")),
            ("../week3/quorum.md?v=2:1", address("../week3/quorum.md?v=2:1")),
            ("quorum.md", address("quorum.md")),
            ("javascript:alert(1)", None),
            ("data:text/plain,x", None),
            ("", None),
        ] {
            assert_eq!(Origin::of(text).ok(), origin, "{text}");
        }
    }

    #[test]
    fn a_web_page_is_not_reported_as_a_lesson_with_mistakes() {
        let mistake = Mistake { line: 3, what: "x".to_owned() };
        let page = LessonError::mistakes("a", "\n<!DOCTYPE html>…", vec![mistake.clone()]);
        assert!(page.what.contains("web page") && page.mistakes.is_empty());
        assert_eq!(LessonError::mistakes("a", "# é", vec![mistake]).mistakes.len(), 1);
        assert!(LessonError::unreachable("a", Some(404)).what.contains("HTTP status 404"));
    }
}
