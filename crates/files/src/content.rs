//! Recognises the type of a file from its content. Its name decides only where the content could be
//! either of two.
//!
//! ```text
//! quorum.md.txt          ```setup            a lesson, which a browser or an editor has renamed
//! customers.csv.txt      id;name             items
//! Unicode Text.txt       UTF-16, with tabs   items
//! notes.txt              cluster nodes=3     a scenario
//! ```

use crate::csv::Dialect;
use crate::encoding::Decoder;
use crate::json::{Shape, describes_table, unwrapped};
use crate::signature::{HEAD, no_text};
use crate::unpack::beginning;
use ringscope_syntax::is_command;

/// Number of lines that are looked at for commands.
const LINES: usize = 20;

/// Why a template is not read here: YAML would make the page larger.
pub(crate) const TEMPLATE: &str = "this is a CloudFormation template: on the command line, \
                                   ringscope import converts it into a scenario, which you can open";
const DEFINITIONS: &str = "this is a list of table definitions: on the command line, ringscope import \
                           converts it into a scenario, which you can open";
const TERRAFORM: &str = "this is Terraform, which is not read. Apply it to a running ringscope serve, with \
                         endpoints { dynamodb = \"http://localhost:8000\" } in its provider";
const SCRIPT: &str = "this is JavaScript or TypeScript, which is not run. Import the output of cdk synth or \
                      serverless print, or let the script write its CreateTable requests or items as JSON";

/// The type of a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    /// A snapshot of a cluster.
    Snapshot,
    Scenario,
    Lesson,
    /// Items of a table, in any format that is read.
    Items,
    /// A data model of NoSQL Workbench.
    Model,
    /// The list of an export's data files, or its summary.
    Manifest,
    /// Nothing that is read; with the reason, if it is known.
    Other(Option<String>),
}

impl Content {
    /// Recognises a file by its beginning, which may be compressed, and by its name.
    pub fn of(name: &str, head: &[u8]) -> Self {
        let head = beginning(head, HEAD);
        // A snapshot, or the recording of a run.
        if head.starts_with(b"RINGSCOP") || head.starts_with(b"RINGRUN") {
            return Self::Snapshot;
        }
        if head.starts_with(b"RINGS") {
            let what = "this is a state file: open it with ringscope serve --state";
            return Self::Other(Some(what.to_owned()));
        }
        let first_name = head.iter().position(u8::is_ascii_control).unwrap_or(0);
        if head[first_name..].starts_with(b"\x03{\"") {
            let what = "this is the former format of Data Pipeline, with control characters between \
                        attributes: export the table again";
            return Self::Other(Some(what.to_owned()));
        }
        if let Some(what) = no_text(&head) {
            return Self::Other(Some(what));
        }
        let mut text = Vec::new();
        Decoder::default().decode(&head, true, &mut text);
        let text = String::from_utf8_lossy(&text);
        let named = named(name);
        let shape =
            Some(unwrapped(&text)).filter(|it| it.trim_start().starts_with('{')).map(Shape::of);
        match text.trim_start().chars().next() {
            _ if has_blocks(&text) => return Self::Lesson,
            _ if shape == Some(Shape::Model) => return Self::Model,
            _ if shape == Some(Shape::Template) => return Self::Other(Some(TEMPLATE.to_owned())),
            Some('{' | '[') if lists_tables(&text) => {
                return Self::Other(Some(DEFINITIONS.to_owned()));
            }
            _ if name.ends_with(".tf.json") => return Self::Other(Some(TERRAFORM.to_owned())),
            Some('{' | '[') => {
                return match Shape::of(&text) {
                    Shape::Manifest => Self::Manifest,
                    _ => Self::Items,
                };
            }
            _ if named.is_none() && has_sections(&text) => {
                return Self::Other(Some(TEMPLATE.to_owned()));
            }
            _ if has_commands(&text) => return Self::Scenario,
            _ => {}
        }
        let is_text = !text.contains('\0');
        match named {
            Some(named) => named,
            None if is_text && is_table(&text) => Self::Items,
            None if is_text && name.to_lowercase().ends_with(".txt") => Self::Scenario,
            None => Self::Other(None),
        }
    }

    /// Whether the file is a template of CloudFormation or a list of tables, which only the command line reads.
    pub fn is_template(&self) -> bool {
        matches!(self, Self::Other(Some(why)) if why == TEMPLATE || why == DEFINITIONS)
    }
}

/// Whether a text has the sections of a template in YAML, or of a `serverless.yml`.
fn has_sections(text: &str) -> bool {
    let keys = || text.split(['\n', '\r']).filter_map(|line| Some(line.split_once(':')?.0));
    let has = |wanted| keys().any(|key| key.trim_matches([' ', '-', '"', '\'']) == wanted);
    text.contains("AWS") && (has("Resources") || has("AWSTemplateFormatVersion"))
        || has("service") && has("provider")
}

/// Whether JSON is a list of CreateTable requests, by itself or as its first member `tables`.
fn lists_tables(text: &str) -> bool {
    let Some((before, first)) = text.split_once('[') else { return false };
    let before = before.trim_matches(|it: char| !it.is_alphanumeric());
    (before.is_empty() || before.eq_ignore_ascii_case("tables")) && describes_table(first)
}

/// Returns what the ending of a name stands for. Endings that compression, browsers and editors add
/// do not count.
fn named(name: &str) -> Option<Content> {
    let name = name.to_lowercase();
    let mut endings = name.split('.').skip(1).collect::<Vec<_>>().into_iter().rev();
    let ending = endings.find(|it| !matches!(*it, "txt" | "gz" | "zst" | "gzip" | "download"));
    match ending? {
        "ringscope" => Some(Content::Snapshot),
        "tf" | "tofu" => Some(Content::Other(Some(TERRAFORM.to_owned()))),
        "js" | "cjs" | "mjs" | "ts" | "cts" | "mts" => {
            Some(Content::Other(Some(SCRIPT.to_owned())))
        }
        "scenario" => Some(Content::Scenario),
        "md" | "markdown" => Some(Content::Lesson),
        "json" | "jsonl" | "ndjson" | "csv" | "tsv" | "tab" | "psv" => Some(Content::Items),
        _ => None,
    }
}

/// Whether a text has the blocks of a lesson.
fn has_blocks(text: &str) -> bool {
    let kinds = ["setup", "predict", "try", "goal", "solution"];
    let block = |line: &str| line.trim().strip_prefix("```").map(|kind| kind.trim().to_lowercase());
    text.split(['\n', '\r']).filter_map(block).any(|kind| kinds.contains(&&*kind))
}

/// Whether most lines begin with a command. A mistake in some of them does not matter.
fn has_commands(text: &str) -> bool {
    let lines = text.split(['\n', '\r']).map(str::trim).take_while(|line| *line != "---");
    let is_idle = |line: &str| line.is_empty() || line.starts_with(['#', '/']);
    let lines: Vec<&str> = lines.filter(|line| !is_idle(line)).take(LINES).collect();
    let begins = |line: &str| {
        let client = line.split_once(": ").filter(|(client, _)| client.starts_with("client"));
        let line = client.map_or(line, |(_, line)| line).trim_start_matches(['!', '(', ' ']);
        is_command(line.split(char::is_whitespace).next().unwrap_or_default())
    };
    let commands = lines.iter().filter(|line| begins(line)).count();
    let is_cluster =
        |line: &&str| *line == "cluster" || line.starts_with("cluster ") && line.contains('=');
    2 * commands > lines.len() || lines.first().is_some_and(is_cluster)
}

/// Whether a separator divides most lines into cells.
fn is_table(text: &str) -> bool {
    let separator = Dialect::of(text, true, None).separator;
    text.lines().take(2).all(|line| line.contains(separator)) && text.lines().nth(1).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_recognised_by_their_content() {
        let utf16: Vec<u8> =
            "\u{FEFF}id\tname\r\n1\tAda\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
        let excel =
            [b"PK\x03\x04\x14\0\x06\0", &b"[Content_Types].xml xl/workbook.xml"[..]].concat();
        let lesson = b"# Quorums\nSource: x\n\n```setup\ncluster\n```\n";
        for (name, head, content) in [
            ("lesson.txt", &b"# three nodes\ncluster nodes=3\nput T a"[..], Content::Scenario),
            ("lesson.txt", b"cluster nodes=3\nfly away\n", Content::Scenario),
            ("x", b"client2: put T a\nget T a\n", Content::Scenario),
            ("notes.txt", b"anything", Content::Scenario),
            ("quorum.md.txt", lesson, Content::Lesson),
            ("quorum", lesson, Content::Lesson),
            ("draft.md", b"# Draft", Content::Lesson),
            ("customers.csv.txt", b"id;name\n1;Ada\n", Content::Items),
            ("Unicode Text.txt", &utf16, Content::Items),
            ("export", b"{\"id\":1}\n", Content::Items),
            ("names.csv", b"name\nAda\n", Content::Items),
            // Zstandard, without a checksum after its only block.
            ("table.zst", b"\x28\xB5\x2F\xFD\x20\x0E\x71\0\0id,name\n1,Ada\n", Content::Items),
            ("authors.csv", b"ORCID,name\n0000-0002,Ada\n", Content::Items),
            ("copied.md", b"```json\n{\"DataModel\":[]}\n```\n", Content::Model),
            ("empty.json", b"", Content::Items),
            ("model.json", b"{\"DataModel\":[]}", Content::Model),
            (
                "manifest-files.json",
                b"{\"itemCount\":1,\"dataFileS3Key\":\"x\"}\n",
                Content::Manifest,
            ),
            ("a", b"RINGSCOP\x01", Content::Snapshot),
            ("other.ringscope", b"no snapshot", Content::Snapshot),
            ("picture.png", b"x", Content::Other(None)),
            ("README", b"Some text.\n", Content::Other(None)),
        ] {
            assert_eq!(Content::of(name, head), content, "{name}");
        }
        let yaml = b"# Tables\nResources:\n  T:\n    Type: AWS::Serverless::SimpleTable\n";
        assert!(Content::of("template.yaml", yaml).is_template());
        assert_eq!(Content::of("README.md", yaml), Content::Lesson);
        let Content::Other(Some(what)) = Content::of("t.csv", &excel) else { panic!("recognised") };
        assert_eq!(what, "this is an Excel workbook (.xlsx): save it as CSV UTF-8");
    }
}
