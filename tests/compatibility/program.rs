//! The command line: every subcommand, with every flag. `serve` and `tell` have a file of their
//! own.

use std::process::{Command, Output};

use super::own;

fn run(arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_ringscope"));
    command.args(arguments).output().expect("the program starts")
}

/// Runs the program, which must succeed, and returns its output.
fn printed(arguments: &[&str]) -> String {
    let output = run(arguments);
    assert!(output.status.success(), "{arguments:?}: {output:?}");
    String::from_utf8(output.stdout).expect("text")
}

fn place(name: &str) -> String {
    own(name).to_str().expect("a name in UTF-8").to_owned()
}

#[test]
fn run_leaves_files_and_import_reads_them() {
    let script = place("script");
    let lines = "cluster\ntable T id\nput T a '{\"n\":1}'\nput T b '{\"n\":2}'\n";
    std::fs::write(&script, lines).expect("the folder can be written");
    for ending in ["json", "json.gz", "jsonl", "csv", "csv.gz"] {
        let table = place(&format!("T.{ending}"));
        printed(&["run", &script, "--export", &format!("T={table}")]);
        let imported = printed(&["import", &table, "--table", "Copy", "--key", "id"]);
        let again = place("again");
        std::fs::write(
            &again,
            format!("cluster\n{imported}call Scan '{{\"TableName\":\"Copy\"}}'\n"),
        )
        .expect("the folder can be written");
        let output = printed(&["run", &again]);
        assert!(output.contains(r#""Count":2"#), "{ending}: {output}");
    }
    for (ending, word) in [("sh", "aws"), ("py", "boto3"), ("mjs", "client-dynamodb")] {
        let calls = place(&format!("calls.{ending}"));
        printed(&["run", &script, "--calls", &calls]);
        let calls = std::fs::read_to_string(&calls).expect("it was written");
        assert!(calls.contains(word), "{calls}");
    }
    let sorted = place("S.json");
    std::fs::write(&sorted, "{\"Item\":{\"id\":{\"S\":\"a\"},\"n\":{\"N\":\"1\"}}}\n")
        .expect("the folder can be written");
    let flags = ["--table", "Copy", "--key", "id", "--sort", "n:N"];
    assert!(!printed(&[&["import", &sorted][..], &flags].concat()).is_empty());
}

#[test]
fn run_checks_the_output_that_it_printed_before() {
    let script = place("checked");
    std::fs::write(&script, "cluster\nput T a '{}'\n").expect("the folder can be written");
    let output = printed(&["run", &script]);
    std::fs::write(&script, &output).expect("the folder can be written");
    assert_eq!(printed(&["run", &script, "--check"]), output);
    std::fs::write(&script, output.replace("put T a", "put T b"))
        .expect("the folder can be written");
    assert_eq!(run(&["run", &script, "--check"]).status.code(), Some(1));
}

#[test]
fn campaign_and_lesson_take_their_flags() {
    let seeds =
        ["campaign", "--seeds", "0..2", "--jobs", "1", "--out", env!("CARGO_TARGET_TMPDIR")];
    let shares = "--ops 40 --faults 1 --changes 50 --backups 50 --indexes 50 --expiry 50 --collections 50 \
                  --transfers 0";
    let cluster = "--nodes 5 --n 3 --r 2 --w 2 --network lan";
    let words = |text: &'static str| text.split_whitespace().collect::<Vec<_>>();
    printed(&[&seeds[..], &words(shares), &words(cluster)].concat());
    printed(&[&seeds[..], &["--transfers", "100"]].concat());
    let lesson = &place("lesson.md");
    std::fs::write(lesson, super::lesson::upgraded()).expect("the folder can be written");
    let short = printed(&["lesson", lesson]);
    let long = printed(&["lesson", lesson, lesson, "--trace"]);
    assert!(short.contains("One replica is down") && long.len() > 2 * short.len());
    assert!(printed(&["--version"]).starts_with("ringscope "));
}
