//! The command line: its messages about files that it cannot run, its exit codes, and its help.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Runs a scenario file, and returns the exit code, the output and the error output.
fn run(file: &Path, more: &[&str]) -> (i32, String, String) {
    let file = file.to_str().expect("a path in UTF-8");
    super::program::run(&[&["run", file], more].concat())
}

/// Writes a temporary file with this content.
fn file(name: &str, content: &[u8]) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, content).expect("the folder can be written");
    path
}

#[test]
fn bare_commands_run() {
    for (name, script) in [("bare", "cluster\nput T k"), ("crlf", "cluster\r\nput T k\r\n")] {
        let (code, output, complaint) = run(&file(name, script.as_bytes()), &[]);
        assert_eq!((code, complaint.as_str()), (0, ""));
        assert!(output.contains("written as"), "{output}");
    }
}

#[test]
fn invalid_files_are_refused_with_a_reason() {
    for (name, content, words) in [
        ("unknown", &b"cluster\nfly SEA\n"[..], "line 2: there is no command \"fly\""),
        ("open-quote", b"cluster\nput T k '{\n", "line 2 column 9 cannot be read"),
        ("brace", b"cluster\nput T k {}\n", "between single quotes"),
        ("no-block-end", b"cluster\n---\nok\n\nnodes\n", "end a block"),
        ("refused", b"cluster\ncrash Z\n", "there is no node Z"),
        ("no-cluster", b"nodes\n", "there is no cluster yet"),
        ("empty", b"", "no command in it"),
        ("comment", b"# nothing\n", "no command in it"),
        ("separator", b"---\n", "no command in it"),
        ("binary", b"\xff\xfe\0", "cannot read"),
    ] {
        let (code, output, complaint) = run(&file(name, content), &[]);
        assert_ne!(code, 0, "{name}");
        assert_eq!(output, "", "{name}");
        assert!(complaint.contains(words), "{name}: {complaint}");
        assert!(!complaint.contains("panicked"), "{name}: {complaint}");
    }
    let (code, _, complaint) = run(Path::new("no/such/file"), &[]);
    assert_eq!(code, 2);
    assert!(complaint.contains("cannot read no/such/file"), "{complaint}");
}

#[test]
fn check_compares_the_output() {
    let golden = std::fs::read_to_string("tests/scenarios/quorum_write").expect("it exists");
    let (code, output, _) = run(&file("golden", golden.as_bytes()), &["--check"]);
    assert_eq!((code, output), (0, golden.clone()));
    let changed = golden.replacen("288µs", "289µs", 1);
    let (code, _, complaint) = run(&file("changed", changed.as_bytes()), &["--check"]);
    assert_eq!(code, 1);
    assert!(complaint.contains("differs"), "{complaint}");
}

#[test]
fn exported_files_can_be_imported() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let path = |name: &str| folder.join(name).to_str().expect("a name in UTF-8").to_owned();
    let script = file(
        "leaves",
        b"cluster\ntable T id 'n:N'\nput T a/1 '{\"x\":{\"B\":\"AAH/\"}}'\nput T b/2 '{}'\n",
    );
    let (packed, csv, calls) = (path("T.json.gz"), path("T.csv"), path("T.py"));
    let exports = [format!("T={packed}"), format!("T={csv}")];
    let more = ["--export", &exports[0], "--export", &exports[1], "--calls", &calls];
    let (code, _, complaint) = run(&script, &more);
    assert_eq!(code, 0, "{complaint}");
    assert!(complaint.contains("x is B in 1 items: as text"), "{complaint}");
    assert!(std::fs::read_to_string(&calls).expect("it was written").contains("put_item"));
    let csv = std::fs::read_to_string(&csv).expect("it was written");
    assert!(csv.starts_with("id,n,x\n"), "{csv}");
    let import = |more: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_ringscope"));
        let done = command.arg("import").arg(&packed).args(more).output().expect("it starts");
        let text = String::from_utf8(done.stdout).expect("text");
        (done.status.code(), text, String::from_utf8(done.stderr).expect("text"))
    };
    let (code, lines, complaint) = import(&["--table", "U", "--key", "id", "--sort", "n:N"]);
    assert_eq!((code, &*complaint), (Some(0), ""));
    let (code, output, complaint) =
        run(&file("again", format!("cluster\n{lines}get U a/1\n").as_bytes()), &[]);
    assert_eq!(code, 0, "{complaint}");
    assert!(output.contains("AAH/"), "{output}");
    let (code, _, complaint) = import(&["--table", "U", "--key", "x"]);
    assert_eq!(code, Some(1));
    assert!(complaint.contains("T.json.gz:"), "{complaint}");
    let (code, _, complaint) = run(&script, &["--export", "Nowhere=x.json"]);
    assert_eq!(code, 2);
    assert!(complaint.contains("there is no table Nowhere"), "{complaint}");
}

#[test]
fn staleness_is_observed_and_predicted() {
    let arguments = ["staleness", "--network", "lnkd-disk", "--at", "10ms,0", "--writes", "4000"];
    let (code, output, complaint) = crate::program::run(&arguments);
    assert_eq!((code, &*complaint), (0, ""));
    let rows: Vec<Vec<&str>> =
        output.lines().map(|line| line.split_whitespace().collect()).collect();
    let row = rows.iter().find(|row| row.first() == Some(&"0")).expect("a row for each time");
    for percent in &row[2..] {
        let percent: f64 = percent.trim_end_matches('%').parse().expect("a number");
        assert!((percent - 43.5).abs() < 3.0, "{output}");
    }
    let (_, json, _) = crate::program::run(&[&arguments[..], &["--json"]].concat());
    let json: serde_json::Value = serde_json::from_str(&json).expect("it is JSON");
    assert_eq!(
        (&json["fresh"][1]["after_us"], &json["fresh"][1]["reads"]),
        (&10_000.into(), &4_000.into())
    );
    for (wrong, words) in [
        (["--at", "5"], "not a duration"),
        (["--at", "20s"], "at most 10s"),
        (["--r", "4"], "lower R"),
    ] {
        let (code, _, complaint) = crate::program::run(&["staleness", wrong[0], wrong[1]]);
        assert!(code == 2 && complaint.contains(words), "{complaint}");
    }
}

#[test]
fn configurations_are_compared() {
    let workload = "workload 1s rate=500 reads=50 items=5";
    let clusters = ["network=lnkd-disk r=1 w=1", "network=lnkd-disk r=2 w=2"];
    let (code, output, complaint) =
        crate::program::run(&["compare", clusters[0], clusters[1], "--line", workload]);
    assert_eq!((code, &*complaint), (0, ""));
    assert!(output.starts_with(workload) && output.contains("none with r=2 w=2."), "{output}");
    let text = format!("{workload}\r\ncluster {}\r\ncluster {}\r\n", clusters[0], clusters[1]);
    let utf16: Vec<u8> =
        [0xfeff].into_iter().chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect();
    let path = file("comparison.txt", &utf16);
    let path = path.to_str().expect("a name in UTF-8");
    assert_eq!(
        crate::program::run(&["compare", path]).1,
        output,
        "an ordinary file of another system"
    );
    let (_, csv, _) = crate::program::run(&["compare", path, "--csv"]);
    assert!(
        csv.lines().count() == 3
            && csv.lines().last().is_some_and(|row| row.starts_with("\"r=2 w=2\","))
    );
    let (_, json, _) = crate::program::run(&["compare", path, "--json"]);
    let json: serde_json::Value = serde_json::from_str(&json).expect("it is JSON");
    assert_eq!(json["configurations"][1]["reads_stale"], 0);
    for (arguments, words) in [
        (&["compare", "nowhere"][..], "cannot read nowhere"),
        (&["compare", "r=1"], "2 to 4 configurations, and this one has 1"),
        (
            &["compare", "r=1", "r=2", "--line", "workload 1h rate=100000"],
            "at most 1000000: use a shorter",
        ),
    ] {
        let (code, _, complaint) = crate::program::run(arguments);
        assert!(code == 2 && complaint.contains(words), "{complaint}");
    }
}

#[test]
fn a_closed_output_is_no_error() {
    let script = file("closed", b"cluster\nput T a '{}'\n");
    let script = script.to_str().expect("a path in UTF-8");
    let campaign = ["campaign", "--seeds", "0..1"];
    for arguments in [&["run", script][..], &campaign, &["staleness", "--writes", "10"]] {
        let (reader, writer) = std::io::pipe().expect("the system has pipes");
        drop(reader);
        let mut command = Command::new(env!("CARGO_BIN_EXE_ringscope"));
        let output = command.args(arguments).stdout(writer).output().expect("the program starts");
        assert!(output.status.success() && output.stderr.is_empty(), "{arguments:?}: {output:?}");
    }
}

fn printed(arguments: &[&str]) -> String {
    let (code, output, errors) = crate::program::run(arguments);
    assert_eq!(code, 0, "{arguments:?}: {errors}");
    output
}

/// Returns the commands that `--help` lists.
fn commands() -> Vec<String> {
    let help = printed(&["--help"]);
    let rows =
        help.lines().skip_while(|line| *line != "Commands:").take_while(|line| *line != "Options:");
    let names =
        rows.filter(|line| !line.ends_with(':')).filter_map(|row| row.split_whitespace().next());
    let names: Vec<String> = names.filter(|name| *name != "help").map(str::to_owned).collect();
    assert!(names.iter().any(|name| name == "serve"), "{help}");
    names
}

#[test]
fn each_shell_completes_commands_and_options() {
    let words = [commands(), vec!["allow-host".to_owned()]].concat();
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let script = printed(&["completions", shell]);
        assert!(words.iter().all(|word| script.contains(word)), "{shell}");
    }
    assert_eq!(crate::program::run(&["completions", "ksh"]).0, 2);
}

#[test]
fn each_command_has_a_man_page() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("man-{}", std::process::id()));
    let name = folder.to_str().expect("a name in UTF-8");
    printed(&["man", name]);
    let read = |page: &str| fs::read_to_string(folder.join(page)).expect(page).replace("\\-", "-");
    for command in commands() {
        assert!(read("ringscope.1").contains(&format!("ringscope-{command}(1)")), "{command}");
        assert!(read(&format!("ringscope-{command}.1")).contains(".SH SYNOPSIS"), "{command}");
    }
    assert!(read("ringscope-serve.1").contains("--allow-host"));

    let (code, _, errors) = crate::program::run(&["man", &format!("{name}/ringscope.1")]);
    assert_eq!(code, 2);
    assert!(errors.contains("cannot write into"));
    fs::remove_dir_all(&folder).expect("it is there");
}

#[test]
fn assign_packs_the_images_beside_a_lesson_and_warns_of_a_missing_one() {
    let lesson = fs::read_to_string("tests/compatibility/homework-1/quorum.md").expect("a lesson");
    file("the ring.svg", b"abc");
    let text = format!("{lesson}\n![Ring](the%20ring.svg) ![Map](no-map.png)\n");
    let lesson = file("with-images.md", text.as_bytes());
    let arguments = ["assign", lesson.to_str().expect("a path in UTF-8"), "--any-answer"];
    let (code, output, warnings) = super::program::run(&arguments);
    assert_eq!((code, warnings.lines().count()), (0, 1), "{warnings}");
    assert!(warnings.contains("the image no-map.png is left out"), "{warnings}");
    let end =
        r#""images":[["the%20ring.svg","data:image/svg+xml;base64,YWJj"]]}],"any_answer":true"#;
    assert!(output.contains(end), "{output}");
}

#[test]
fn exercises_are_printed_with_their_solutions_or_as_json() {
    let exercise = |words: &[&str]| super::program::run(&[&["exercise"], words].concat());
    let (code, text, _) = exercise(&["replicas", "tokens=N1:4 N2:21", "n=1", "keys=30"]);
    assert!(code == 0 && text.contains("Key 30: N1") && text.contains("passes 0"), "{text}");
    let objects = exercise(&["quorums n=5 seed=7", "--count=3", "--json"]).1;
    let last: serde_json::Value = serde_json::from_str(objects.lines().nth(2).unwrap()).unwrap();
    for line in ["quorums n=5 seed=9", last["line"].as_str().unwrap()] {
        assert_eq!(exercise(&[line, "--json"]).1.trim(), last.to_string());
    }
    let (code, _, complaint) = exercise(&["stamps events='P:<a,>b Q:<b,>a'"]);
    assert!(code == 2 && complaint.contains("received before it is sent"), "{complaint}");

    let lesson =
        file("exercise.md", b"# Week 3\nSource: notes\n\n```exercise\nquorums n=3 r=4\n```\n");
    let (code, _, complaint) = super::program::run(&["lesson", lesson.to_str().unwrap()]);
    assert!(code == 1 && complaint.contains("line 4: Read quorum (R)"), "{complaint}");
}
