//! Every line of the scenario language must be accepted, and have the same effect on the data.

use ringscope::base::Result;
use ringscope::scenario::{Session, parse};
use ringscope::sim::World;
use serde_json::Value;

use super::read;

fn execute(session: &mut Session, text: &str) -> Result<String> {
    let (line, client) = parse(text)?;
    session.execute(&line, client)
}

/// Fills in names that exist only once the cluster runs.
fn completed(session: &mut Session, text: &str) -> String {
    if text.contains("{message}") {
        // Which messages are in flight depends on the latencies. A reply cannot be duplicated.
        let fits = |line: &&str| !(text.starts_with("duplicate") && line.contains(": reply"));
        let is_name = |word: &&str| {
            word.strip_prefix('m').is_some_and(|number| number.parse::<u64>().is_ok())
        };
        let messages = execute(session, "messages").expect("it only looks");
        let mut words = messages.lines().filter(fits).flat_map(str::split_whitespace);
        let message = words.find(is_name).unwrap_or_else(|| panic!("none fits: {messages}"));
        return text.replace("{message}", message);
    }
    match session.world().filter(|_| text.contains("{range}")) {
        Some(world) => {
            let [range, half] = range(world);
            text.replace("{range}", &range).replace("{half}", &half)
        }
        None => text.to_owned(),
    }
}

/// Returns the end of the second token range, and a token in its middle.
fn range(world: &World) -> [String; 2] {
    let ends = world.preference_lists().ring().vnodes().iter().map(|vnode| vnode.token.to_string());
    let ends: Vec<String> = ends.take(2).collect();
    let [from, to] = [0, 1].map(|at| u128::from_str_radix(&ends[at], 16).expect("a token"));
    [ends[1].clone(), format!("{:032x}", from + (to - from) / 2)]
}

/// Returns the response at the end of a `call`'s output, with sorted items, because their order
/// does not matter.
fn response(shown: &str) -> Value {
    let text = shown.lines().last().unwrap_or_default();
    let mut value: Value = serde_json::from_str(text).unwrap_or_else(|_| panic!("{shown}"));
    if let Some(Value::Array(items)) = value.get_mut("Items") {
        items.sort_by_key(Value::to_string);
    }
    value
}

#[test]
fn every_line_is_accepted_and_has_its_effect() {
    run("lines.txt");
    run("0.2.0/lines.txt");
    run("59907c1c/lines.txt");
    run("0.3.0/lines.txt");
    run("0.6.0/lines.txt");
}

fn run(file: &str) {
    let text = read(file);
    let mut session = Session::default();
    let mut lines = text.lines().enumerate().peekable();
    let mut wrong = Vec::new();
    while let Some((at, line)) = lines.next() {
        if line == "---" {
            session = Session::default();
        }
        if line.is_empty() || line.starts_with(['#', '-']) {
            continue;
        }
        let refused = line.strip_prefix("! ");
        let line = completed(&mut session, refused.unwrap_or(line));
        let mut complain = |what: String| wrong.push(format!("{file}:{}: {line}: {what}", at + 1));
        let done = execute(&mut session, &line);
        let expected = lines.next_if(|(_, next)| next.starts_with("= "));
        match (done, refused, expected) {
            (Ok(_), Some(_), _) => complain("it is not refused any more".to_owned()),
            (Err(error), None, _) => complain(error.to_string()),
            (Ok(shown), None, Some((_, expected))) => {
                let (shown, expected) = (response(&shown), response(&expected[2..]));
                if shown != expected {
                    complain(format!("= {shown}"));
                }
            }
            (Ok(shown), None, None) if line.starts_with("call ") => {
                complain(format!("no response is kept: = {shown}"));
            }
            _ => {}
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
