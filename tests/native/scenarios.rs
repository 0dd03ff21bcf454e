//! Golden scenarios: each file of `tests/scenarios` is one test. It holds commands and, after
//! `---`, the output that they must have, message by message.
//!
//! `UPDATE_GOLDENFILES=1 cargo test --test native scenarios` writes the output anew: read the
//! difference before committing it.

use std::path::Path;
use std::process::Command;
use std::{env, fs};

use ringscope::scenario::Session;
use test_each_file::test_each_path;

test_each_path! { in "./tests/scenarios" => check }

fn check(path: &Path) {
    goldenscript::run(&mut Session::default(), path).expect("the scenario runs");
}

/// The macro lists a folder when it is compiled, and cargo does not compile it again for a new file.
#[test]
fn each_file_has_its_test() {
    let listed = Command::new(env::current_exe().unwrap()).arg("--list").output().unwrap();
    let listed = String::from_utf8(listed.stdout).unwrap();
    for (folder, module) in [("tests/scenarios", "scenarios"), ("tests/regressions", "campaign")] {
        assert_listed(Path::new(folder), module, &listed);
    }
}

fn assert_listed(path: &Path, name: &str, listed: &str) {
    let Ok(entries) = fs::read_dir(path) else {
        let has_test = listed.lines().any(|it| it == format!("{name}: test"));
        return assert!(has_test, "no test {name} yet: run `touch tests/native/main.rs`");
    };
    for entry in entries.map(Result::unwrap) {
        let own =
            entry.file_name().to_string_lossy().replace(|it: char| !it.is_alphanumeric(), "_");
        assert_listed(&entry.path(), &format!("{name}::{own}"), listed);
    }
}
