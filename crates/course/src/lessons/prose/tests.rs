//! Tests of the Markdown of lessons.

use proptest::prelude::*;

use super::*;

fn as_html(spans: &[Span]) -> String {
    let one = |span: &Span| match span {
        Span::Text(text) => text.clone(),
        Span::Code(code) => format!("<code {code}>"),
        Span::Emphasis(inner) => format!("<em {}>", as_html(inner)),
        Span::Strong(inner) => format!("<strong {}>", as_html(inner)),
        Span::Link { to, words } => format!("<a {to} {}>", as_html(words)),
        Span::Event(at) => format!("<event {at}>"),
        Span::Spot { of, words } => format!("<{of:?} {}>", as_html(words)),
        Span::Search { anomaly, words } => format!("<{anomaly:?} {}>", as_html(words)),
        Span::Term { name, words } => format!("<term {name} {}>", as_html(words)),
        Span::Image { address, description } => format!("<img {address} {description}>"),
        Span::Formula { latex, is_block } => format!("<math {is_block} {latex}>"),
        Span::LineBreak => "<br>".to_owned(),
        Span::Nested(passage) => format!("<{}>", block(passage)),
    };
    spans.iter().map(one).collect()
}

#[test]
fn marks_are_known_and_everything_else_is_text() {
    for (text, expected) in [
        ("a *b* **c `d*`** e", "a <em b> <strong c <code d*>> e"),
        ("2 * 3 * 4 and *open", "2 * 3 * 4 and *open"),
        (r"\*not\* C:\x", r"*not* C:\x"),
        ("[a *b*](https://x.org/y_(z)) c", "<a https://x.org/y_(z) a <em b>> c"),
        ("[a](javascript:alert(1)) [b](/c)", "[a](javascript:alert(1)) <a /c b>"),
        ("![a *b*](c.svg) ![d](file:e)", "<img c.svg a b> ![d](file:e)"),
        ("_a_ $p_1 * p_2 * p_3$ $$x$$", "<em a> <math false p_1 * p_2 * p_3> <math true x>"),
        ("> 2, for $5 or $6", "> 2, for $5 or $6"),
        (r"at \{two}", "at {two}"),
        ("<b onclick=x>é</b>", "<b onclick=x>é</b>"),
        ("at {two}, not {three}", "at <event 1>, not {three}"),
        ("[a *b*](node:C) c", "<Node(NodeId(2)) a <em b>> c"),
        ("[it](replica:2/T/a/b)", r#"<Replica { number: 2, table: "T", key: "a/b" } it>"#),
        ("[a *b*](find:lost-write) c", "<LostWrite a <em b>> c"),
        ("[a](term:quorum) [b](term:)", "<term quorum a> <term  b>"),
        ("[a](find:it) b", "[a](find:it) b"),
        ("[a](node:x!) [b](replica:0/T/a)", "[a](node:x!) [b](replica:0/T/a)"),
    ] {
        assert_eq!(as_html(&spans(text, &["one", "two"])), expected, "{text}");
    }
}

fn block(passage: &Passage) -> String {
    let all =
        |items: &Vec<Vec<Span>>| items.iter().map(|it| as_html(it)).collect::<Vec<_>>().join("|");
    match passage {
        Passage::Paragraph(words) => format!("p {}", as_html(words)),
        Passage::List { is_numbered, items } => format!("{is_numbered} {}", all(items)),
        Passage::ListFrom { first, items } => format!("{first} {}", all(items)),
        Passage::Heading { level, words } => format!("h{level} {}", as_html(words)),
        Passage::Quote(inner) => format!("quote {}", as_html(inner)),
        Passage::Code(code) => format!("pre {code}"),
        Passage::Table { columns, rows } => {
            format!("{} {}", columns.join("|"), rows.iter().map(all).collect::<Vec<_>>().join("/"))
        }
        Passage::Rule => "hr".to_owned(),
    }
}

#[test]
fn blocks_are_those_of_commonmark() {
    let document = Document::new("[Paper]: p.pdf", "course/a.md");
    for (text, expected) in [
        (
            "Two\nthings:\n- one\n  and more\n- *two*\n1. a",
            "p Two things:; false one and more|<em two>; true a",
        ),
        ("3. a\n   - b", "3 a<false b>"),
        ("### a\n> b  \n> c\n***", "h3 a; quote <p b<br>c>; hr"),
        ("| a | b |\n|---|--:|\n| *c* |", "start|end a|b/<em c>|"),
        ("```c\n*a* {one}\n```", "pre *a* {one}\n"),
        ("<script>a()</script>", "p <script>a()</script>"),
        ("[a][paper]", "p <a course/p.pdf a>"),
    ] {
        let blocks: Vec<_> = document.passages(text, &["one"]).iter().map(block).collect();
        assert_eq!(blocks.join("; "), expected);
    }
}

#[test]
fn deep_nesting_stays_text() {
    assert_eq!(block(&passages(&">".repeat(100_000), &[])[0]).matches("quote").count(), DEEPEST);
}

proptest! {
    #[test]
    fn any_text_can_be_parsed(text in "[ -~\n`*\\[\\]()é{}]{0,200}") {
        let _ = passages(&text, &[]);
    }
}
