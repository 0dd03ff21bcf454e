//! Turns JavaScript that the reader writes with the AWS SDK into the script of a web worker, and
//! holds sample programs.
//!
//! ```text
//!   async function written() { "use strict"; import { A, B as C } from "m";     the reader's code
//!                                            const  { A, B: C } = require("m")  on its own lines
//!   }
//!   www/sdk/code.js: the SDK, with clients for this page's cluster              runs `written`
//! ```
//!
//! The whole script is the worker's URL (`data:`), so the page never calls `eval`. Such a worker
//! has no origin and cannot read anything that the browser stores. A content security policy can
//! allow it: `worker-src data:`.
//!
//! Must not depend on: web workers, DOM elements.

use crate::{later, text};

/// The file with the SDK, relative to the page.
pub const SDK: &str = "sdk/code.js";

/// Says how to get the SDK and the interpreter, in a page that was built without them.
pub fn without_packages() -> &'static str {
    text!(
        "This Ringscope was installed without npm, so it cannot run code. Install Node with npm, and \
         then Ringscope again. Or use the file ringscope.html of a release."
    )
}

/// A worker that only checks the syntax of the reader's code, for browsers that do not say what is
/// wrong with a worker's script. It receives the code as a message and replies in the format of
/// `www/sdk/code.js`. `constructor` puts two lines before the code, which are subtracted.
pub const SYNTAX_CHECKER: &str = "onmessage = ({ data }) => {
  let [text, line] = ['SyntaxError', 0];
  try {
    (async () => {}).constructor(data);
  } catch (error) {
    if (error instanceof SyntaxError) [text, line] = [`${error}`, (error.lineNumber ?? 2) - 2];
  }
  postMessage([0, 'fail', text, line]);
};";

/// A sample program.
pub struct Sample {
    pub id: &'static str,
    /// In English; [`crate::text::of`] translates it.
    pub label: &'static str,
    pub code: &'static str,
}

pub const SAMPLES: [Sample; 4] = [
    Sample {
        id: "items",
        label: later!("Put and get an item"),
        code: include_str!("samples/items.js"),
    },
    Sample {
        id: "race",
        label: later!("Conditional writes during a node crash"),
        code: include_str!("samples/race.js"),
    },
    Sample {
        id: "index",
        label: later!("Query an index with pagination"),
        code: include_str!("samples/index.js"),
    },
    Sample {
        id: "batch",
        label: later!("Write 100 items in batches"),
        code: include_str!("samples/batch.js"),
    },
];

/// Returns the script of a worker: the reader's code as a function, then the SDK.
pub fn worker_script(code: &str, sdk: &str) -> String {
    let lines = code.lines().count().max(1);
    let code = imports_to_require(code);
    // Without this name, each entry of a stack trace would contain the whole `data:` URL.
    format!(
        "async function written() {{ \"use strict\"; {code}\n}}\nwritten.lines = {lines};\n{sdk}\n//# sourceURL=code.js\n"
    )
}

/// Replaces imports by calls of `require`, because a function cannot contain imports. Every line
/// keeps its number.
pub fn imports_to_require(code: &str) -> String {
    let mut converted = String::with_capacity(code.len());
    let mut rest = code;
    while let Some(at) = next_import(rest) {
        converted += &rest[..at];
        rest = &rest[at..];
        let (replacement, length) =
            require_call(rest).unwrap_or(("import".to_owned(), "import".len()));
        converted += &replacement;
        rest = &rest[length..];
    }
    converted + rest
}

/// Returns the offset of the next import that begins a line.
fn next_import(code: &str) -> Option<usize> {
    let mut at = 0;
    for line in code.split_inclusive('\n') {
        let statement = line.trim_start();
        let rest = statement.strip_prefix("import");
        if rest.is_some_and(|rest| rest.starts_with([' ', '{', '*', '"', '\''])) {
            return Some(at + line.len() - statement.len());
        }
        at += line.len();
    }
    None
}

/// Returns the `require` call for an import, and the length of the import; `None` if the statement
/// is not a static import.
fn require_call(statement: &str) -> Option<(String, usize)> {
    let clause = "import".len();
    let quote = clause + statement[clause..].find(['"', '\''])?;
    let mark = &statement[quote..=quote];
    let end = quote + 1 + statement[quote + 1..].find(mark)? + 1;
    let package = &statement[quote..end];
    let names = statement[clause..quote].trim();
    if names.is_empty() {
        return Some((format!("require({package})"), end));
    }
    let names = names.strip_suffix("from")?.trim_end();
    let is_name = |c: char| c.is_alphanumeric() || "_$,{}* \n\r\t".contains(c);
    if !names.chars().all(is_name) {
        return None;
    }
    let names = match names.strip_prefix('*') {
        Some(all) => all.trim_start().strip_prefix("as ")?.to_owned(),
        None => names.replace(" as ", ": "),
    };
    Some((format!("const {names} = require({package})"), end))
}

/// Returns a browser's error message without its prefix, and the error's line in the code.
pub fn mistake(message: &str, line: u32, code: &str) -> (String, u32) {
    let text = message.strip_prefix("Uncaught ").unwrap_or(message).to_owned();
    // An unclosed bracket is reported at the end of the script, behind the reader's code.
    (text, line.min(code.lines().count() as u32))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn imports_become_calls_on_the_same_lines() {
        let code = "import { A, B as C } from \"m\";\nimport * as all from 'n';\n  import {\n  D,\n} from \"m\"\n\
                    import \"o\";\nconst important = \"import { A } from\";\nawait import(x);";
        let expected = "const { A, B: C } = require(\"m\");\nconst all = require('n');\n  const {\n  D,\n} = require(\"m\")\n\
                        require(\"o\");\nconst important = \"import { A } from\";\nawait import(x);";
        assert_eq!(imports_to_require(code), expected);
        assert_eq!(imports_to_require("import this"), "import this");
    }

    #[test]
    fn code_keeps_its_lines_before_the_sdk() {
        let program = worker_script("a;\nb;\n", "SDK");
        let lines: Vec<&str> = program.lines().collect();
        assert!(lines[0].ends_with("a;") && lines[1] == "b;", "{program}");
        assert!(program.contains("written.lines = 2;\nSDK\n"), "{program}");
        assert_eq!(
            mistake("Uncaught SyntaxError: x", 30, "a\nb"),
            ("SyntaxError: x".to_owned(), 2)
        );
    }
}
