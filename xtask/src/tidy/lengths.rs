//! Reports the longest files and functions, as places to look for a second subject to split off.
//!
//! This is not a limit: an exhaustive match, or one thought that needs many lines, stays in one piece.

use super::source::{File, visit};
use std::cmp::Reverse;

/// Files from this many lines on are reported, and functions.
const FILE_LINES: usize = 500;
const FUNCTION_LINES: usize = 100;

/// Lists files and functions that are long, the longest first.
pub fn report(files: &[File]) -> Vec<String> {
    let mut long = Vec::new();
    for file in files {
        if file.lines >= FILE_LINES {
            long.push((file.lines, file.path.clone()));
        }
        let functions = functions(file).into_iter();
        long.extend(
            functions
                .filter(|(_, lines)| *lines >= FUNCTION_LINES)
                .map(|(name, lines)| (lines, format!("{} {name}", file.path))),
        );
    }
    long.sort_by_key(|(lines, _)| Reverse(*lines));
    long.into_iter().map(|(lines, name)| format!("{name}: {lines} lines")).collect()
}

/// Returns name and length of each function that has a body, counted from `fn` to the closing
/// brace.
fn functions(file: &File) -> Vec<(&str, usize)> {
    let mut found = Vec::new();
    visit(&file.tokens, &mut |rest| {
        // `fn(u8)` is a type.
        if let [keyword, name, rest @ ..] = rest
            && keyword.text == "fn"
            && name.is_name()
            && let Some(end) = rest.iter().find(|it| it.text == "{" || it.text == ";")
            && end.text == "{"
        {
            found.push((name.text.as_str(), end.last_line - keyword.line + 1));
        }
    });
    found
}

#[cfg(test)]
mod tests {
    use super::super::source::parse;
    use super::*;

    #[test]
    fn functions_are_measured_from_head_to_brace() {
        let source = "fn one() {}\n\
                      trait T { fn declared(&self, of: [u8; 3]); }\n\
                      pub fn three<const N: usize>(f: fn(u8)) -> [u8; 2] {\n\
                      let text = \"}\"; // }\n\
                      }\n\
                      fn outer() {\nfn inner() {\n}\n}\n";
        let wanted = [("one", 1), ("three", 3), ("outer", 4), ("inner", 2)];
        assert_eq!(functions(&parse(&[("src/a.rs", source)]).unwrap()[0]), wanted);
    }

    #[test]
    fn long_ones_are_reported_the_longest_first() {
        let body = "x();\n".repeat(FUNCTION_LINES);
        let text = format!("fn short() {{}}\nfn long() {{\n{body}}}\n");
        let short = ("src/short.rs", "\n".repeat(FILE_LINES - 1));
        let long = ("src/long.rs", text + &"\n".repeat(FILE_LINES));
        let file = format!("src/long.rs: {} lines", FILE_LINES + FUNCTION_LINES + 3);
        let function = format!("src/long.rs long: {} lines", FUNCTION_LINES + 2);
        assert_eq!(report(&parse(&[short, long]).unwrap()), [file, function]);
    }
}
