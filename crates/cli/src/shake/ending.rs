//! Why a search has ended, and advice for a command that does not run as `shake` needs it.

use super::Options;
use super::trial::last_lines;
use crate::files::save;
use crate::output::cannot;
use ringscope_engine::base::Result;

/// The file in the folder of results with the output of a run that has failed without faults.
pub const LOG: &str = "without-faults.log";

/// `output` is that of a run that has failed without faults.
pub enum Ending {
    Complete,
    TimeLimit,
    Interrupted,
    NoRequests,
    FailsByItself { output: String, is_idle: bool },
    Flaky(String),
}

/// Saves an output, and returns its end with the name of that file.
///
/// # Errors
/// If the file cannot be written.
pub fn saved(output: &str, options: &Options) -> Result<String> {
    let file = options.out.join(LOG);
    std::fs::create_dir_all(&options.out).map_err(|error| cannot("create", &options.out, error))?;
    save(&file, output.as_bytes())?;
    Ok(format!("{}The whole output is in {}", last_lines(output), file.display()))
}

/// `is_idle`: whether the command has read and written no item.
pub fn advice(output: &str, is_idle: bool, options: &Options) -> String {
    let has_tables = !options.tables.is_empty()
        || options.setup.is_some()
        || options.serve.iter().any(|it| it.contains("--tables"));
    if output.contains("ResourceInUseException") {
        return "A table exists already: all test files share one cluster. If each file expects a server of its own, \
                run the files one by one, and let each send the command reset first (manual: Faults, Connect your suite)."
            .to_owned();
    }
    let sentences: &[&str] = match (is_idle, output.contains("ResourceNotFoundException")) {
        (false, _) => &["Make it pass first."],
        (true, true) if has_tables => {
            &["A table is missing: compare the names in the tests with those of your tables."]
        }
        (true, true) => &["A table is missing: create it by --tables or --setup."],
        (true, false) => &[
            "It read and wrote no items here.",
            match options.port {
                Some(_) => "",
                None => {
                    " Let it take the address from AWS_ENDPOINT_URL_DYNAMODB or AWS_ENDPOINT_URL, or name its port: --port 8000."
                }
            },
            if has_tables {
                ""
            } else {
                " If it expects tables, create them by --tables or --setup."
            },
        ],
    };
    sentences.concat()
}
