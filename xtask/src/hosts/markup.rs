//! A minimal HTML scanner: finds elements in this repository's own pages and replaces them.

use anyhow::{Context, Result};

/// `<link …>`, or `<script …>…</script>`.
pub struct Element<'a> {
    /// The text between the element's name and the `>`.
    attributes: &'a str,
}

impl<'a> Element<'a> {
    /// Returns the value of an attribute, which must be in double quotes.
    pub fn get(&self, wanted: &str) -> Option<&'a str> {
        let pieces: Vec<_> = self.attributes.split('"').collect();
        let name = |piece: &'a str| piece.split_whitespace().next_back()?.strip_suffix('=');
        pieces.chunks_exact(2).find(|pair| name(pair[0]) == Some(wanted)).map(|pair| pair[1])
    }
}

/// Returns the page with elements of one name replaced. `change` returns the replacement of an
/// element, or `None` to keep it.
pub fn exchange(
    html: &str,
    name: &str,
    mut change: impl FnMut(&Element) -> Result<Option<String>>,
) -> Result<String> {
    let (open, close) = (format!("<{name}"), format!("</{name}>"));
    let mut exchanged = String::with_capacity(html.len());
    let mut rest = html;
    while let Some(at) = rest.find(&open) {
        exchanged += &rest[..at];
        rest = &rest[at..];
        let end = rest.find('>').with_context(|| format!("{open} is not closed"))?;
        let attributes = rest[open.len()..end].trim_end_matches('/');
        let length = match name {
            "link" => end + 1,
            _ => {
                let text = rest[end + 1..].split(&close).next().unwrap_or_default();
                end + 1 + text.len() + close.len()
            }
        };
        let whole = rest.get(..length).with_context(|| format!("there is no {close}"))?;
        let changed = change(&Element { attributes })?;
        exchanged += changed.as_deref().unwrap_or(whole);
        rest = &rest[length..];
    }
    Ok(exchanged + rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn attributes_are_found_by_their_whole_name() {
        let link = Element { attributes: r#" data-rel="x" defer rel="icon" href="./a b=.css""# };
        assert_eq!([link.get("rel"), link.get("href")], [Some("icon"), Some("./a b=.css")]);
        assert_eq!(link.get("b"), None, "a word in a value is no attribute");
    }

    #[test]
    fn elements_are_exchanged_and_all_else_stays() {
        let html = r#"<p>a</p><script id="x">one</script> b <script></script><link rel="icon">c"#;
        let scripts = exchange(html, "script", |script| Ok(script.get("id").map(str::to_owned)));
        let links = exchange(&scripts.unwrap(), "link", |_| Ok(Some(String::new())));
        assert_eq!(links.unwrap(), "<p>a</p>x b <script></script>c");
        assert!(exchange("<script>", "script", |_| Ok(None)).is_err());
    }
}
