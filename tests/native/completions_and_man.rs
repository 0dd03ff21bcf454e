//! The shell completions and the man pages name every command.

use std::fs;
use std::path::Path;

use super::program::run;

fn printed(arguments: &[&str]) -> String {
    let (code, output, errors) = run(arguments);
    assert_eq!(code, 0, "{arguments:?}: {errors}");
    output
}

/// Returns the commands that `--help` lists.
fn commands() -> Vec<String> {
    let help = printed(&["--help"]);
    let rows = help.lines().skip_while(|line| *line != "Commands:").skip(1);
    let names = rows.map_while(|row| row.split_whitespace().next());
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
    assert_eq!(run(&["completions", "ksh"]).0, 2);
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

    let (code, _, errors) = run(&["man", &format!("{name}/ringscope.1")]);
    assert_eq!(code, 2);
    assert!(errors.contains("cannot write into"));
    fs::remove_dir_all(&folder).expect("it is there");
}
