//! The names that the product offers. Each one in `offered.txt` must still exist, and each one that
//! exists must be there: so a new name is promised from its first release on.

use std::collections::BTreeSet;
use std::process::Command;

use ringscope::api::Call;
use ringscope::base::{ClientId, Region};
use ringscope::lab::Anomaly;
use ringscope::scenario::{Line, Session, parse};
use ringscope_course::chapters::Course;
use ringscope_course::practice::Kind;
use ringscope_page::address::Panel;
use ringscope_page::shell::places::{destination_named, tabs};

use super::read;

fn help(subcommand: Option<&str>) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_ringscope"));
    let output = command.args(subcommand).arg("--help").output().expect("the program starts");
    String::from_utf8(output.stdout).expect("text")
}

/// Returns each subcommand, and each with one of its flags.
fn of_the_program() -> Vec<String> {
    let all = help(None);
    let (_, listed) = all.split_once("Commands:\n").expect("it lists them");
    // The headings of further groups end with a colon.
    let lines =
        listed.lines().take_while(|line| *line != "Options:").filter(|line| !line.ends_with(':'));
    let names = lines.filter_map(|line| line.split_whitespace().next());
    let mut offered = Vec::new();
    for name in names.filter(|name| *name != "help") {
        let text = help(Some(name));
        // Descriptions are indented further than the flags.
        let lines = text.lines().filter(|line| line.starts_with("      --"));
        let flags = lines.filter_map(|line| line.trim_start().split([' ', '[']).next());
        offered.push(format!("ringscope {name}"));
        offered.extend(flags.map(|flag| format!("ringscope {name} {flag}")));
    }
    offered
}

fn of_the_language() -> Vec<String> {
    let mut session = Session::default();
    session.execute(&parse("cluster").expect("a line").0, ClientId(0)).expect("it works");
    let all = session.execute(&Line::Help(None), ClientId(0)).expect("it only looks");
    let names = all.lines().filter_map(|line| line.split([' ', ',']).next());
    names.map(|name| format!("command {name}")).collect()
}

fn of_the_package() -> Vec<String> {
    let package: serde_json::Value =
        serde_json::from_str(&read("../../package.json")).expect("JSON");
    let exports = package["exports"].as_object().expect("it has exports").keys();
    exports.map(|path| format!("import ringscope{}", &path[1..])).collect()
}

fn offered() -> BTreeSet<String> {
    let operations = Call::operations().map(|name| format!("operation {name}"));
    let panels = tabs().map(|it| it.id).chain(Panel::ALL.map(Panel::id)).chain(["query"]);
    let tabs = panels
        .filter(|it| destination_named(it).is_some())
        .map(|it| format!("address #panel={it}"));
    let searches = Anomaly::ALL.map(|anomaly| format!("address #panel=find-{}", anomaly.name()));
    let course = Course::read(&read("../../lessons/index.txt"));
    let chapters = course.chapters.iter().map(|it| format!("address ?chapter={}", it.name));
    let lessons = course.lessons().map(|it| format!("address ?lesson={}", it.name()));
    let levels = course.levels().map(|it| format!("address ?build={}", it.level()));
    let challenges = course.challenges().map(|it| format!("address ?challenge={}", it.name()));
    let exercises = Kind::ALL.map(|it| format!("address ?practice={}", it.name()));
    // Logs contain the number of a region.
    let regions = Region::all().map(|region| format!("region {} {region}", u8::from(region)));
    let lists = [of_the_program(), of_the_language(), of_the_package()].concat();
    lists
        .into_iter()
        .chain(operations)
        .chain(tabs)
        .chain(searches)
        .chain(chapters)
        .chain(lessons)
        .chain(challenges)
        .chain(levels)
        .chain(exercises)
        .chain(regions)
        .collect()
}

#[test]
fn what_is_promised_is_offered_and_what_is_offered_is_promised() {
    let text = read("offered.txt");
    let lines = text.lines().filter(|line| !line.is_empty() && !line.starts_with('#'));
    let (promised, offered) = (lines.map(str::to_owned).collect::<BTreeSet<_>>(), offered());
    let listed = |names: Vec<&String>| names.into_iter().cloned().collect::<Vec<_>>().join("\n");
    let gone = listed(promised.difference(&offered).collect());
    assert!(gone.is_empty(), "these are promised, and no longer offered:\n{gone}");
    let new = listed(offered.difference(&promised).collect());
    assert!(new.is_empty(), "add these to the end of offered.txt:\n{new}");
}
