//! The output of commands, and their messages.
//!
//! `print!` panics if the reader has closed it, as `head` does. Here the rest of the output is
//! dropped, and the command still writes its files and ends with its own exit status.

use std::fmt::{Arguments, Display};
use std::io::{self, ErrorKind, Write};
use std::path::Path;
use std::process;

use ringscope_engine::base::Error;

/// Like `print!`.
macro_rules! out {
    ($($argument:tt)*) => { $crate::output::write(format_args!($($argument)*)) };
}

/// Like `println!`.
macro_rules! outln {
    ($($argument:tt)*) => { out!("{}\n", format_args!($($argument)*)) };
}

/// Like `eprintln!`, with the name of the program in front.
macro_rules! notice {
    ($($argument:tt)*) => { eprintln!("ringscope: {}", format_args!($($argument)*)) };
}

/// Prints a text. Ends the program if the output is incomplete for another reason, such as a full
/// disk.
pub(super) fn write(text: Arguments<'_>) {
    match io::stdout().write_fmt(text) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            notice!("cannot print: {error}");
            process::exit(2);
        }
        _ => {}
    }
}

/// Returns the error for a file or folder that the program cannot read, write or create.
pub(super) fn cannot(verb: &str, path: &Path, error: impl Display) -> Error {
    Error::refused(format!("cannot {verb} {}: {error}", path.display()))
}

/// Replaces control characters, so that a text stays on its line and cannot control the terminal.
pub(super) fn printable(text: &str) -> String {
    text.replace(char::is_control, " ")
}
