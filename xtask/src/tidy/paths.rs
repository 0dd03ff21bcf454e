//! Collects the modules of each crate, the names that they define, and the paths that they contain:
//! in `use`, in types, in expressions and in calls of macros.
//!
//! A file's module follows from its path. `#[path]` is not read.

use super::source::{File, Token, folder, starts_with};
use std::collections::{BTreeMap, BTreeSet};

/// Keywords that are followed by the name of a new item.
const DEFINITIONS: [&str; 7] = ["const", "enum", "fn", "static", "struct", "trait", "type"];

/// The names that lead from the crate's root to a module; none for the root.
pub type Module<'a> = Vec<&'a str>;

#[derive(Default)]
pub struct Crate<'a> {
    /// The folder of its root: `crates/engine/src`.
    pub folder: &'a str,
    pub modules: BTreeMap<Module<'a>, Contents<'a>>,
}

#[derive(Default)]
pub struct Contents<'a> {
    /// Names of items, other than modules.
    pub defined: BTreeSet<&'a str>,
    /// Macros that `#[macro_export]` also places at the crate's root.
    pub exported_macros: BTreeSet<&'a str>,
    pub paths: Vec<Path<'a>>,
}

/// A path in the source, not yet resolved. Each branch of a nested list is one.
#[derive(Clone, Default)]
pub struct Path<'a> {
    pub segments: Vec<&'a str>,
    /// The name that a `use` gives it, or `*`.
    pub binds: Option<&'a str>,
    pub file: &'a str,
    pub line: usize,
    pub is_test: bool,
    pub is_macro: bool,
}

impl Path<'_> {
    pub fn place(&self) -> String {
        format!("{}:{}", self.file, self.line)
    }
}

impl<'a> Crate<'a> {
    /// Returns all paths, each with the module that contains it.
    pub fn paths(&self) -> impl Iterator<Item = (&Module<'a>, &Path<'a>)> {
        self.modules.iter().flat_map(|(module, it)| it.paths.iter().map(move |path| (module, path)))
    }

    fn contents(&mut self, module: &Module<'a>) -> &mut Contents<'a> {
        self.modules.entry(module.clone()).or_default()
    }

    fn read(&mut self, tokens: &'a [Token], within: &Within<'a>) {
        let mut at = 0;
        while let Some(token) = tokens.get(at) {
            let (before, rest) = tokens.split_at(at);
            let name = rest.get(1).filter(|it| it.is_name()).map(|it| it.text.as_str());
            let contents = self.contents(&within.module);
            let path = Path { file: within.file, is_test: token.is_test, ..Path::default() };
            at += match (token.text.as_str(), name) {
                // `use<…>` lists the parameters of an `impl Trait`.
                ("use", _) if !starts_with(rest, &["use", "<"]) => {
                    let end = rest.iter().position(|it| it.text == ";").unwrap_or(rest.len());
                    branches(&rest[1..end], path, &mut contents.paths);
                    end
                }
                ("mod", Some(name)) if starts_with(&rest[2..], &["{"]) => {
                    let module = [&within.module[..], &[name]].concat();
                    self.contents(&module);
                    let inner = Within { module, is_top: true, ..*within };
                    self.read(&rest[2].inner, &inner);
                    3
                }
                ("macro_rules", _) if rest.len() > 2 => {
                    if attributes(before).any(|it| starts_with(it, &["macro_export"])) {
                        contents.exported_macros.insert(&rest[2].text);
                    }
                    contents.defined.insert(&rest[2].text);
                    3
                }
                (keyword, Some(name)) if within.is_top && DEFINITIONS.contains(&keyword) => {
                    contents.defined.insert(name);
                    1
                }
                _ if token.is_name() && starts_with(&rest[1..], &["::"]) => {
                    let more = rest[1..].as_chunks().0.iter();
                    let more = more
                        .take_while(|[colons, name]| colons.text == "::" && name.is_name())
                        .count();
                    let (own, after) = rest.split_at(1 + 2 * more);
                    // After `::`, the path is another crate's or continues a type: `<T>::a::b`.
                    if before.last().is_none_or(|it| it.text != "::") {
                        let segments = own.iter().step_by(2).map(|it| it.text.as_str()).collect();
                        let is_macro = starts_with(after, &["!"]);
                        contents.paths.push(Path { segments, line: token.line, is_macro, ..path });
                    }
                    own.len()
                }
                _ => {
                    if !token.inner.is_empty() {
                        self.read(&token.inner, &Within { is_top: false, ..within.clone() });
                    }
                    1
                }
            };
        }
    }
}

/// The surroundings of a group of tokens.
#[derive(Clone)]
struct Within<'a> {
    file: &'a str,
    module: Module<'a>,
    /// Whether the group is the body of the module itself.
    is_top: bool,
}

/// Returns the crates of the files that are in a folder `src`.
pub fn crates(files: &[File]) -> Vec<Crate<'_>> {
    let mut crates: BTreeMap<&str, Crate> = BTreeMap::new();
    for file in files {
        let Some(start) = format!("/{}", file.path).find("/src/") else { continue };
        let (root, inside) = file.path.split_at(start + "src".len());
        let depth = folder(&file.path)[root.len() + 1..].matches('/').count();
        let module: Module = inside[1..].trim_end_matches(".rs").split('/').take(depth).collect();
        let of = crates.entry(root).or_insert_with(|| Crate { folder: root, ..Crate::default() });
        for length in 0..=depth {
            of.contents(&module[..length].to_vec());
        }
        of.read(&file.tokens, &Within { file: &file.path, module, is_top: true });
    }
    crates.into_values().collect()
}

/// Returns the contents of the attributes of an item, from the tokens before its keyword.
fn attributes(before: &[Token]) -> impl Iterator<Item = &[Token]> {
    let head = before.iter().rev();
    let head = head.take_while(|it| matches!(it.text.as_str(), "#" | "[" | "pub" | "("));
    head.filter(|it| it.text == "[").map(|it| &it.inner[..])
}

/// Collects each branch of a `use`. `path` has the segments before `tree`.
fn branches<'a>(tree: &'a [Token], mut path: Path<'a>, found: &mut Vec<Path<'a>>) {
    for (at, token) in tree.iter().enumerate() {
        path.line = token.line;
        match token.text.as_str() {
            "{" => {
                let list = token.inner.split(|it| it.text == ",");
                return list.for_each(|branch| branches(branch, path.clone(), found));
            }
            "as" => {
                path.binds = tree.get(at + 1).map(|it| it.text.as_str());
                break;
            }
            "::" | "$" => {}
            "self" if !path.segments.is_empty() => {}
            "*" => path.binds = Some("*"),
            name => {
                path.segments.push(name);
                path.binds = Some(name);
            }
        }
    }
    if !tree.is_empty() {
        found.push(path);
    }
}

#[cfg(test)]
mod tests {
    use super::super::source::parse;
    use super::*;

    fn paths(source: &str) -> Vec<String> {
        let files = parse(&[("src/a/mod.rs", source)]).unwrap();
        let crates = crates(&files);
        let paths = crates[0].paths().map(|(module, path)| {
            let binds = path.binds.map(|name| format!(" as {name}")).unwrap_or_default();
            format!("{} {}: {}{binds}", module.join("::"), path.line, path.segments.join("::"))
        });
        paths.collect()
    }

    #[test]
    fn each_branch_of_a_use_is_a_path() {
        assert_eq!(
            paths("use crate::{b::{self, C as D,},\ne::*};"),
            ["a 1: crate::b as b", "a 1: crate::b::C as D", "a 2: crate::e as *"]
        );
    }

    #[test]
    fn paths_are_found_in_expressions_macros_and_inline_modules() {
        let source = "fn f() -> impl T + use<> { html! { <crate::b::C x={super::d::<u8>()} /> } }
            mod inner { macro_rules! m { () => { $crate::e::f() } } }";
        assert_eq!(paths(source), ["a 1: crate::b::C", "a 1: super::d", "a::inner 2: crate::e::f"]);
    }

    #[test]
    fn comments_and_strings_have_no_paths() {
        let source = "/// [`crate::b`]\npub(crate) fn f() { \"crate::b\"; /* crate::b */ }";
        assert_eq!(paths(source), [""; 0]);
    }
}
