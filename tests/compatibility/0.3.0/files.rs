//! Files that version 0.3.0 wrote of a cluster with leaders. Their commands are in `written-by.txt`.

use ringscope::scenario::{Session, parse};
use ringscope::sim::{ClusterConfig, World};
use ringscope_page::files::recording::Recording;
use ringscope_page::session::PageSession;
use ringscope_page::share::{Replay, Run};
use serde_json::{Value, json};

use super::serve::Server;
use super::{kept, own, read};

fn assert_whole(mut run: impl FnMut(&str) -> String) {
    assert!(run("partitions Seats").contains("leader"));
    let seat = |seat, name| json!({"seat": {"S": seat}, "name": {"S": name}});
    for source in [r#""ConsistentRead":true"#, r#""IndexName":"by-name""#] {
        let shown = run(&format!(r#"call Scan '{{"TableName":"Seats",{source}}}'"#));
        let mut response: Value =
            serde_json::from_str(shown.lines().last().unwrap_or_default()).expect(&shown);
        let items = response["Items"].as_array_mut().expect(&shown);
        items.sort_by_key(Value::to_string);
        assert_eq!(*items, [seat("1A", "Ann"), seat("2B", "Bob")]);
    }
}

fn assert_shown(stage: &PageSession) {
    let mut session = Session::default();
    session.begin(World::restore(&stage.world().snapshot()).expect("this version wrote it"));
    assert_whole(|text| {
        parse(text).and_then(|(line, client)| session.execute(&line, client)).expect(text)
    });
}

#[test]
fn the_state_files_open_whole() {
    for name in ["closed.state", "killed.state"] {
        let file = own(&format!("0.3.0-{name}"));
        std::fs::copy(kept(&format!("0.3.0/{name}")), &file).expect("the folder can be written");
        let server = Server::with_state(&file);
        assert_whole(|text| server.tell(text).1);
    }
}

#[test]
fn the_recording_opens_whole() {
    let bytes = std::fs::read(kept("0.3.0/run.ringscope")).expect("it is there");
    let mut recording = Recording::read(&bytes).expect("it is whole");
    while !recording.go_on(&mut || true) {}
    let mut stage = PageSession::new(World::new(ClusterConfig::default()).expect("a cluster"));
    // It has a notice if this version's run differs in its details.
    let _ = recording.show(&mut stage);
    stage.act("goto end").expect("it opens at its first fault");
    assert_shown(&stage);
}

#[test]
fn the_link_has_the_same_results() {
    let run = Run::parse(read("0.3.0/link.txt").trim()).expect("it is whole");
    let mut replay = Replay::new(run, None).expect("a cluster");
    while !replay.go_on(&mut || true).expect("it can be replayed") {}
    let shown = replay.end();
    assert_eq!(shown.difference, None);
    assert_shown(&shown.stage);
}
