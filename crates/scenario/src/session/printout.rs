//! Collects the output of a script, and prints it once the script has succeeded. If it fails,
//! nothing is printed.
//!
//! A script with a hundred thousand lines has ten times as much output as text. So the output of
//! each line is compressed, and the text has only a mark in its place:
//!
//! ```text
//!   script    put Airports SEA '{}'
//!             put Airports DEN '{}'
//!             ---
//!   text      ‹place›                      compressed 0µs  #0 client: put Airports/SEA …
//!             ‹place›                                 2ms  #1 client: put Airports/DEN …
//! ```
//!
//! The lines themselves would take five times their size once they are parsed. So a long script is
//! parsed in pieces, if it is one block of commands, as imported items are.

use std::borrow::Cow;
use std::error::Error as StdError;
use std::io;

use goldenscript::{Block, Command, Context, Runner};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec;

use super::{Session, run_whole};
use ringscope_engine::base::Result;
use ringscope_syntax::{marked, unreadable_script, without_marks};

/// Stands in the text for an output, and ends each compressed output. Unicode keeps this code point
/// free for the internal use of programs. If an output has it all the same, it stands for an empty
/// output.
const PLACE: char = '\u{FDD1}';
/// Ends the output of a piece of a script.
const END: &str = "\u{FDD1}\u{FDD1}\n";
/// The line between commands and their output.
const SEPARATOR: &str = "---\n";
/// Bytes of output that are compressed together.
const BLOCK: usize = 1 << 20;
/// Bytes of a script that are parsed together.
const PIECE: usize = 1 << 18;
/// The fastest level: output packs well in any case.
const LEVEL: u8 = 1;

/// A script with its output.
pub struct Printout<'a> {
    /// The script, if its output follows at the end; else it is in `text`.
    script: &'a str,
    text: String,
    blocks: Vec<Box<[u8]>>,
}

impl Printout<'_> {
    /// The whole text in pieces.
    pub fn pieces(&self) -> impl Iterator<Item = Cow<'_, str>> {
        let mut rest = &*self.text;
        let filled = self.blocks.iter().map(move |block| {
            let mut piece = String::new();
            for output in unpacked(block).split_terminator(PLACE) {
                let (before, after) = rest.split_once(PLACE).expect("each output has a place");
                piece.push_str(before);
                // A line may begin with the name of the client, or with a sign for blank lines.
                match (before.rsplit('\n').next().unwrap_or_default(), output) {
                    (_, "") => piece.push(PLACE),
                    ("", output) => piece.push_str(output),
                    (begin, output) => {
                        piece.push_str(&output.replace('\n', &format!("\n{begin}")));
                    }
                }
                rest = after;
            }
            Cow::Owned(piece)
        });
        let end = match self.blocks.is_empty() {
            true => &*self.text,
            false => self.text.rsplit(PLACE).next().unwrap_or_default(),
        };
        [Cow::Borrowed(self.script)].into_iter().chain(filled).chain([Cow::Borrowed(end)])
    }

    /// Whether the text is this one.
    pub fn is(&self, text: &str) -> bool {
        let mut rest = Some(text);
        for piece in self.pieces() {
            rest = rest.and_then(|rest| rest.strip_prefix(&*piece));
        }
        rest == Some("")
    }
}

fn unpacked(block: &[u8]) -> String {
    let bytes = decompress_to_vec(block).expect("it was packed here");
    String::from_utf8(bytes).expect("it was text")
}

impl Session {
    /// Runs a whole script like [`Session::run_script`], with little memory for its text and its
    /// output.
    ///
    /// # Errors
    /// If a line cannot be read, or fails without a `!` before it.
    pub fn print_script<'a>(&mut self, script: &'a str) -> Result<Printout<'a>> {
        self.print_in_pieces(script, PIECE)
    }

    fn print_in_pieces<'a>(&mut self, script: &'a str, size: usize) -> Result<Printout<'a>> {
        if let Some(keep) = self.keep.as_mut().filter(|_| !returns(script)) {
            // Only a return to the past needs copies of the cluster.
            keep.checkpoint_bytes = 0;
        }
        let may_pack = !script.contains(PLACE);
        let (outputs, blocks) = (String::new(), Vec::new());
        let mut printing =
            Printing { session: self, may_pack, is_in_pieces: false, outputs, blocks };
        let is_separator = |line: &str| line.trim_end() == SEPARATOR.trim_end();
        let commands = script.strip_suffix(SEPARATOR).filter(|commands| {
            may_pack && !commands.contains('\r') && !commands.lines().any(is_separator)
        });
        let pieces = commands.and_then(|commands| divided(commands, size));
        let (script, text) = match pieces.filter(|pieces| pieces.len() > 1) {
            Some(pieces) => (script, printing.run_pieces(script, &pieces)?),
            None => ("", run_whole(&mut printing, script)?),
        };
        printing.pack();
        Ok(Printout { script, text, blocks: printing.blocks })
    }
}

/// Whether a line of the script may return to the past of the run, or read all of it. Words in
/// quotes are data.
fn returns(script: &str) -> bool {
    let is_one = |word: &str| {
        matches!(word, "back" | "forward" | "goto" | "undo" | "branch" | "compare" | "check")
    };
    let mut commands = script.lines().filter_map(|line| line.split(['\'', '"']).next());
    commands.any(|line| line.split(|c: char| !c.is_ascii_alphabetic()).any(is_one))
}

/// Divides commands into pieces of about this size, each with whole lines and at least one command.
/// `None` if that takes a parser.
fn divided(commands: &str, size: usize) -> Option<Vec<&str>> {
    let (mut pieces, mut quote, mut has_command) = (Vec::new(), None, false);
    let (mut begin, mut end) = (0, 0);
    for line in commands.split_inclusive('\n') {
        end += line.len();
        let text = line.trim();
        has_command |= quote.is_some() || !(text.is_empty() || text.starts_with('#'));
        quote = quote_after(line, quote)?;
        if quote.is_none() && has_command && end - begin >= size {
            pieces.push(&commands[begin..end]);
            (begin, has_command) = (end, false);
        }
    }
    if !has_command && let Some(last) = pieces.pop() {
        begin -= last.len();
    }
    pieces.push(&commands[begin..]);
    Some(pieces)
}

/// Returns the quote that is open after a line, if any. `None` if the line has something else in
/// which quotes do not count.
fn quote_after(line: &str, mut quote: Option<char>) -> Option<Option<char>> {
    let (mut is_escaped, mut before) = (false, ' ');
    for c in line.chars() {
        match (quote, c) {
            (Some(_), _) if is_escaped => is_escaped = false,
            (Some(_), '\\') => is_escaped = true,
            (Some(open), c) if c == open => quote = None,
            (Some(_), _) => {}
            (None, '\'' | '"') => quote = Some(c),
            (None, '#') => break,
            (None, '>') => return None,
            (None, '/') if before == '/' => return None,
            (None, _) => {}
        }
        before = c;
    }
    Some(quote)
}

/// A session whose outputs are compressed.
struct Printing<'a> {
    session: &'a mut Session,
    may_pack: bool,
    is_in_pieces: bool,
    /// The last outputs, not compressed yet.
    outputs: String,
    blocks: Vec<Box<[u8]>>,
}

impl Printing<'_> {
    /// Runs the pieces of a block of commands, and returns their output.
    fn run_pieces(&mut self, script: &str, pieces: &[&str]) -> Result<String> {
        self.is_in_pieces = true;
        let (mut all, mut lines) = (Vec::new(), 0);
        for piece in pieces {
            let commands = marked(piece);
            let text = goldenscript::generate(self, &format!("{commands}{SEPARATOR}"))
                .map_err(|error| unreadable_script(script, &moved(&error, lines)))?;
            // A copy, as the text has much more room than its output takes.
            let output = &text[commands.len() + SEPARATOR.len()..text.len() - END.len()];
            all.push(without_marks(output.to_owned()));
            lines += piece.matches('\n').count();
        }
        // If any output has blank lines, each line of the block gets a sign.
        let sign = "> ";
        let has_signs = all.iter().any(|text| text.ends_with(sign));
        let mut output = String::new();
        for text in all {
            match text.strip_suffix(sign) {
                Some(text) => output.push_str(text),
                None if has_signs => {
                    text.split_inclusive('\n').for_each(|line| output.extend([sign, line]));
                }
                None => output.push_str(&text),
            }
        }
        Ok(if output.is_empty() { "ok\n".to_owned() } else { output })
    }

    /// Adds an empty output for each sign in a text that looks like the place of one.
    fn note_places(&mut self, text: &str, context: &Context) {
        if self.may_pack && !context.silent {
            text.matches(PLACE).for_each(|_| self.outputs.push(PLACE));
        }
    }

    fn pack(&mut self) {
        if !self.outputs.is_empty() {
            // The vector has room for half of the text.
            self.blocks.push(compress_to_vec(self.outputs.as_bytes(), LEVEL).into());
            self.outputs.clear();
        }
    }
}

/// Returns an error with the number of its line in the whole script, which has this many lines
/// before the piece.
fn moved(error: &io::Error, lines: usize) -> io::Error {
    let text = error.to_string();
    let moved = text.split_once(" at line ").and_then(|(before, after)| {
        let digits = after.find(|c: char| !c.is_ascii_digit()).unwrap_or(after.len());
        let (line, after) = after.split_at(digits);
        Some(format!("{before} at line {}{after}", line.parse::<usize>().ok()? + lines))
    });
    io::Error::other(moved.unwrap_or(text))
}

impl Runner for Printing<'_> {
    type Command = Command;

    fn run(
        &mut self,
        command: &Command,
        context: &Context,
    ) -> std::result::Result<String, Box<dyn StdError>> {
        let output = self.session.run(command, context).inspect_err(|error| {
            self.note_places(&error.to_string(), context);
        })?;
        // Blank lines change how the whole block is written, and `goldenscript` must see them.
        let has_blank = output.starts_with('\n') || output.contains("\n\n");
        let is_shown = !context.silent && !context.fail && !has_blank;
        let packed = output.strip_suffix('\n').filter(|it| !it.contains(['\r', PLACE]));
        let Some(packed) = packed.filter(|_| self.may_pack && is_shown) else {
            self.note_places(&output, context);
            return Ok(output);
        };
        self.outputs.push_str(packed);
        self.outputs.push(PLACE);
        if self.outputs.len() >= BLOCK {
            self.pack();
        }
        Ok(format!("{PLACE}\n"))
    }

    fn end_block(&mut self, _: &Block) -> std::result::Result<String, Box<dyn StdError>> {
        Ok(if self.is_in_pieces { END.to_owned() } else { String::new() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_printout_is_what_the_script_returns() {
        let puts: String = (0..2_000).map(|number| format!("put T k{number}\n")).collect();
        for script in [
            "cluster\nput T k\n---\n",
            "cluster\n---\nold\n\n# why\nclient2: put T k\n! crash Z\n(get T k)\n---\n\n# end\n",
            "cluster\r\nput T k\r\nclient2: get T k\r\n---\r\n",
            "cluster\n\n# It's a table.\nput T k '{\"a\":\n\"b\"}'\n(get T k)\n! crash Z\n# end\n---\n",
            "cluster\ntrace off\nclient2: trace off\n(nodes)\n---\n",
            "cluster\nput T k\nhelp\ntrace off\nnodes\n---\n",
            "cluster\nput T '\u{FDD1}'\nput T k '{\"a\":\"\\u00e9\"}'\n---\n",
            "cluster\nput T '\\u{fdd1}'\nget T '\\u{fdd1}'\n! crash '\\u{fdd1}'\nput T k\n---\n",
            &format!("cluster\n{puts}get T k7\n---\n"),
        ] {
            let whole = Session::default().run_script(script).expect(script);
            for size in [PIECE, 1] {
                let mut session = Session::printing();
                let printout = session.print_in_pieces(script, size).expect(script);
                assert_eq!(printout.pieces().collect::<String>(), whole);
                assert!(printout.is(&whole) && !printout.is(&whole[1..]));
                assert!(!printout.is(&format!("{whole}more")));
            }
        }
    }

    #[test]
    fn only_a_script_that_returns_keeps_copies_of_the_cluster() {
        for line in ["undo", "client2: check T", "! goto 5s", "(compare b2 main)", "back 3 # why"] {
            assert!(returns(&format!("cluster\nput T k\n{line}\n---\n")), "{line}");
        }
        let puts: String = (0..3_000).map(|number| format!("put T k{number}\n")).collect();
        let script = format!("cluster\n{puts}put T k '{{\"a\":\"check\"}}'\n---\n");
        let kept = |script: &str| {
            let mut session = Session::printing();
            session.print_script(script).expect("the lines are valid");
            session.history().expect("there is a cluster").kept().checkpoint_bytes
        };
        assert!(5 * kept(&script) < kept(&script.replace("---", "undo\n---")));
    }

    #[test]
    fn errors_name_the_line_of_the_whole_script() {
        for script in [
            "cluster\nput T k\n\n# a comment\nfly\n---\n",
            "cluster\nput T k\nput T 'k\n---\n",
            "cluster\nput T k\n! put T k\n---\n",
            "cluster\nput T k\nput T k {}\n---\n",
        ] {
            let expected = Session::default().run_script(script).expect_err(script);
            let mut session = Session::printing();
            let Err(error) = session.print_in_pieces(script, 1) else { panic!("{script}") };
            assert_eq!(error, expected);
        }
    }
}
