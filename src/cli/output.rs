//! The standard output of commands.
//!
//! `print!` panics if the reader has closed it, as `head` does. Here the rest of the output is
//! dropped, and the command still writes its files and ends with its own exit status.

use std::fmt::Arguments;
use std::io::{self, ErrorKind, Write};
use std::process;

/// Like `print!`.
macro_rules! out {
    ($($argument:tt)*) => { $crate::cli::output::write(format_args!($($argument)*)) };
}

/// Like `println!`.
macro_rules! outln {
    ($($argument:tt)*) => { out!("{}\n", format_args!($($argument)*)) };
}

/// Prints a text. Ends the program if the output is incomplete for another reason, such as a full
/// disk.
pub(super) fn write(text: Arguments<'_>) {
    match io::stdout().write_fmt(text) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            eprintln!("ringscope: cannot print: {error}");
            process::exit(2);
        }
        _ => {}
    }
}
