//! Rust source as trees of tokens, from `proc-macro2`, with their lines and with test code marked.
//!
//! The rules read tokens and not a syntax tree, because they also look into calls of macros.

use anyhow::{Result, anyhow};
use proc_macro2::{Delimiter, Spacing, TokenStream, TokenTree};

/// Keywords that begin an item or a statement, which a comma does not end.
const ITEMS: [&str; 12] = [
    "async", "const", "enum", "fn", "impl", "let", "mod", "static", "struct", "trait", "type",
    "use",
];

pub struct File {
    /// Relative to the repository's root, with `/`.
    pub path: String,
    pub lines: usize,
    pub tokens: Vec<Token>,
}

pub struct Token {
    /// A name, a literal as it is written, `::`, a single other character, or the opening bracket
    /// of a group.
    pub text: String,
    /// Counted from 1.
    pub line: usize,
    pub last_line: usize,
    /// The tokens of a group.
    pub inner: Vec<Token>,
    /// Whether only tests compile it.
    pub is_test: bool,
}

impl Token {
    /// Keywords count as names.
    pub fn is_name(&self) -> bool {
        self.text.starts_with(|first: char| first.is_alphabetic() || first == '_')
            && !self.text.contains(['"', '\''])
    }

    /// Returns the value of a string literal.
    pub fn string(&self) -> Option<String> {
        litrs::StringLit::parse(self.text.as_str()).ok().map(|it| it.value().to_owned())
    }
}

/// Splits files, given by path and text, into tokens.
pub fn parse(sources: &[(impl AsRef<str>, impl AsRef<str>)]) -> Result<Vec<File>> {
    let mut files = Vec::new();
    for (path, text) in sources {
        let (path, text) = (path.as_ref().to_owned(), text.as_ref());
        let stream = text.parse::<TokenStream>().map_err(|error| {
            anyhow!("{path}:{}: unbalanced bracket or invalid token", error.span().start().line)
        })?;
        files.push(File { path, lines: text.lines().count(), tokens: tokens(stream) });
    }
    let test_modules: Vec<String> = files.iter().flat_map(test_modules).collect();
    for file in &mut files {
        if test_modules.iter().any(|module| folder(&file.path).starts_with(module)) {
            mark(&mut file.tokens);
        }
    }
    Ok(files)
}

/// Returns the folder of a file's submodules: `src/a/` for `src/a.rs` and for `src/a/mod.rs`.
pub fn folder(path: &str) -> String {
    match path.rsplit_once('/') {
        Some((parent, "mod.rs")) => format!("{parent}/"),
        Some((parent, "lib.rs" | "main.rs")) if parent.ends_with("src") => format!("{parent}/"),
        _ => format!("{}/", path.trim_end_matches(".rs")),
    }
}

/// Whether the tokens begin with these.
pub fn starts_with(tokens: &[Token], texts: &[&str]) -> bool {
    tokens.len() >= texts.len() && tokens.iter().zip(texts).all(|(it, text)| it.text == *text)
}

/// Visits each token at any depth, in the order of the source, together with the rest of its group.
pub fn visit<'a>(tokens: &'a [Token], visitor: &mut impl FnMut(&'a [Token])) {
    for (at, token) in tokens.iter().enumerate() {
        visitor(&tokens[at..]);
        visit(&token.inner, visitor);
    }
}

fn tokens(stream: TokenStream) -> Vec<Token> {
    let mut found: Vec<Token> = Vec::new();
    let mut is_joined = false;
    for tree in stream {
        let follows_colon = is_joined && found.last().is_some_and(|last| last.text == ":");
        is_joined = matches!(&tree, TokenTree::Punct(it) if it.spacing() == Spacing::Joint);
        let (text, inner) = match &tree {
            TokenTree::Punct(it) if it.as_char() == ':' && follows_colon => {
                found.pop();
                ("::".to_owned(), Vec::new())
            }
            TokenTree::Group(group) => {
                let bracket = match group.delimiter() {
                    Delimiter::Brace => "{",
                    Delimiter::Bracket => "[",
                    Delimiter::Parenthesis | Delimiter::None => "(",
                };
                (bracket.to_owned(), tokens(group.stream()))
            }
            other => (other.to_string(), Vec::new()),
        };
        let (line, last_line) = (tree.span().start().line, tree.span().end().line);
        found.push(Token { text, line, last_line, inner, is_test: false });
    }
    for at in 0..found.len() {
        let length = test_length(&found[at..]);
        mark(&mut found[at..at + length]);
    }
    found
}

/// Returns the number of tokens that an attribute at the start reserves for tests.
fn test_length(tokens: &[Token]) -> usize {
    let is_for_tests = |attribute: &Token| match &attribute.inner[..] {
        [name, condition] if name.text == "cfg" => requires_test(&condition.inner),
        [name] => name.text == "test",
        _ => false,
    };
    if starts_with(tokens, &["#", "!", "["]) && is_for_tests(&tokens[2]) {
        return tokens.len();
    }
    if !starts_with(tokens, &["#", "["]) || !is_for_tests(&tokens[1]) {
        return 0;
    }
    let mut is_item = false;
    let end = tokens.iter().position(|token| {
        is_item |= ITEMS.contains(&token.text.as_str());
        token.text == ";" || token.text == "{" || (token.text == "," && !is_item)
    });
    end.map_or(tokens.len(), |end| end + 1)
}

/// Whether a condition of `cfg` is `test`, or `all(…)` with such a condition in it.
fn requires_test(conditions: &[Token]) -> bool {
    conditions.split(|token| token.text == ",").any(|condition| match condition {
        [name] => name.text == "test",
        [name, list] => name.text == "all" && requires_test(&list.inner),
        _ => false,
    })
}

fn mark(tokens: &mut [Token]) {
    for token in tokens {
        token.is_test = true;
        mark(&mut token.inner);
    }
}

/// Returns the folders of the modules that a file declares for tests only.
fn test_modules(file: &File) -> impl Iterator<Item = String> {
    let declared = file.tokens.windows(2).filter(|it| it[0].is_test && it[0].text == "mod");
    declared.map(|it| format!("{}{}/", folder(&file.path), it[1].text))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the names that begin with `x` outside test code.
    fn outside_tests(sources: &[(&str, &str)]) -> Vec<String> {
        let mut names = Vec::new();
        for file in parse(sources).unwrap() {
            visit(&file.tokens, &mut |rest| {
                if !rest[0].is_test && rest[0].text.starts_with('x') {
                    names.push(rest[0].text.clone());
                }
            });
        }
        names
    }

    #[test]
    fn test_code_ends_with_its_item() {
        let source = "#[cfg(test)] use a::{x0}; fn x1() {}
            #[cfg(all(unix, test))] #[inline] pub fn f<A, B>() { x2 } const x3: u8 = 0;
            struct S { #[cfg(test)] x4: u8, x5: u8 }
            #[cfg(not(test))] fn x6() {} #[cfg(any(test, unix))] fn x7() {} #[test] fn x8() {}";
        assert_eq!(outside_tests(&[("src/a.rs", source)]), ["x1", "x3", "x5", "x6", "x7"]);
    }

    #[test]
    fn files_of_test_modules_are_test_code() {
        let sources = [
            ("src/a/mod.rs", "#[cfg(test)] mod fake; mod fakes; fn x0() {}"),
            ("src/a/fake.rs", "fn x1() {}"),
            ("src/a/fake/deep.rs", "fn x2() {}"),
            ("src/a/fakes.rs", "fn x3() {}"),
            ("src/b.rs", "#![cfg(test)] fn x4() {} fn x5() {}"),
        ];
        assert_eq!(outside_tests(&sources), ["x0", "x3"]);
    }

    #[test]
    fn an_invalid_file_is_named() {
        let error = parse(&[("src/a.rs", "\nfn f() {)")]).err().unwrap();
        assert!(error.to_string().starts_with("src/a.rs:2: "), "{error}");
    }
}
