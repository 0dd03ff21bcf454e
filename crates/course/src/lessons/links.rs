//! The addresses that a lesson may link to, and show images from.

use ringscope_page::views::side_by_side::PROTOCOLS_LINK;

/// Returns the address of a link in the file at `base`. None unless it leads to the web, to a mail or
/// to Side by side.
pub fn link(to: &str, base: &str) -> Option<String> {
    resolved(to, base, if to == PROTOCOLS_LINK { to } else { "mailto:" })
}

/// The same for an image, which can also be in the address itself. Browsers run no script in an image.
pub fn image(to: &str, base: &str) -> Option<String> {
    resolved(to, base, "data:image/")
}

fn resolved(to: &str, base: &str, also: &str) -> Option<String> {
    // Browsers skip white space in a scheme, so any colon before the path counts.
    let has_scheme = to.split(['/', '?', '#']).next()?.contains(':');
    if has_scheme || to.starts_with("//") {
        let begins =
            |start: &&str| to.get(..start.len()).is_some_and(|it| it.eq_ignore_ascii_case(start));
        return ["https://", "http://", "//", also].iter().any(begins).then(|| to.to_owned());
    }
    let base = base.split(['?', '#']).next()?;
    let end = match to.starts_with('/') {
        true => base.match_indices('/').nth(2).filter(|_| base.contains("//")).map(|(at, _)| at),
        false => base.rfind('/').map(|at| at + 1),
    };
    Some([&base[..end.unwrap_or(0)], to].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_relative_address_begins_at_the_lesson() {
        for (to, base, expected) in [
            ("a.pdf", "https://x.org/course/l.md?v=1/2", "https://x.org/course/a.pdf"),
            ("/a.pdf", "https://x.org/course/l.md", "https://x.org/a.pdf"),
            ("../a.pdf", "course/l.md", "course/../a.pdf"),
            ("/a.pdf", "a/b/c/l.md", "/a.pdf"),
            (PROTOCOLS_LINK, "course/l.md", PROTOCOLS_LINK),
            ("HTTPS://y.org", "course/l.md", "HTTPS://y.org"),
        ] {
            assert_eq!(link(to, base).as_deref(), Some(expected));
        }
    }

    #[test]
    fn other_schemes_are_refused() {
        for to in [
            "javascript:a()",
            " java\tscript:a()",
            "data:text/html,a",
            "file:///a",
            "blob:a",
            "compare:a",
        ] {
            assert_eq!((link(to, ""), image(to, "")), (None, None), "{to}");
        }
        assert!(
            link("data:image/svg+xml,a", "").is_none() && image("data:image/png,a", "").is_some()
        );
    }
}
