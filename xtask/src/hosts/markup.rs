//! Replaces elements in this repository's own pages.

use anyhow::Result;
use tl::{HTMLTag, Node};

/// Returns the value of an attribute.
pub fn attribute<'a>(element: &'a HTMLTag<'a>, name: &'a str) -> Option<&'a str> {
    element.attributes().get(name)??.try_as_utf8_str()
}

/// Returns a page without its comments, and with some elements replaced. `change` gets the name of each
/// element, and returns its replacement, or `None` to keep it.
pub fn exchange(
    html: &str,
    mut change: impl FnMut(&str, &HTMLTag) -> Result<Option<String>>,
) -> Result<String> {
    let mut exchanged = html.to_owned();
    for node in tl::parse(html, tl::ParserOptions::default())?.nodes() {
        let (source, replacement) = match node {
            Node::Tag(tag) => (tag.raw(), change(&tag.name().as_utf8_str(), tag)?),
            Node::Comment(comment) => (comment, Some(String::new())),
            Node::Raw(_) => continue,
        };
        if let Some(replacement) = replacement {
            exchanged = exchanged.replacen(&*source.as_utf8_str(), &replacement, 1);
        }
    }
    Ok(exchanged)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn elements_are_exchanged_and_all_else_stays() {
        let html =
            r#"<p>a</p><script id="x">one</script> b <!-- <i> --><script></script><link id="y">c"#;
        let exchanged =
            exchange(html, |_, element| Ok(attribute(element, "id").map(str::to_owned)));
        assert_eq!(exchanged.unwrap(), "<p>a</p>x b <script></script>yc");
    }
}
