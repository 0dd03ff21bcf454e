//! Calls the command line from another program: `ringscope run --check` compares a scenario with its expected output.

use std::process::ExitCode;

use ringscope_cli::{IncludedPage, run};

fn main() -> std::io::Result<()> {
    let file = std::env::temp_dir().join(format!("ringscope-example-{}", std::process::id()));
    std::fs::write(&file, "cluster nodes=3\n---\nnot its output\n")?;
    let words = ["ringscope".into(), "run".into(), "--check".into(), file.clone().into()];
    let code = run(&words, IncludedPage::Missing { advice: "this example needs none" });
    assert_eq!(code, ExitCode::FAILURE, "the output differs");
    std::fs::remove_file(file)
}
