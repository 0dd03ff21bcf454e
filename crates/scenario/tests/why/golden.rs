//! The golden scenarios show every mechanism, and none was written for explanations.

use std::collections::BTreeSet;
use std::path::Path;

use crate::sweep::Sweep;
use ringscope_engine::sim::EventKind;
use ringscope_scenario::Session;
use ringscope_scenario::why::explain;

/// The number of requests that are explained in one scenario, the latest first.
const MOST: usize = 25;

#[test]
fn each_request_has_steps_that_end_at_a_cause_and_a_rule_with_a_lesson() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let (mut count, mut complaints) = (0, Vec::new());
    let folders = ["tests/scenarios", "tests/scenarios/api"]
        .map(|it| std::fs::read_dir(root.join(it)).unwrap());
    let paths = BTreeSet::from_iter(folders.into_iter().flatten().map(|it| it.unwrap().path()));
    for path in Sweep::Small.sample(paths.into_iter().filter(|it| it.is_file())) {
        let mut session = Session::default();
        session.run_script(&std::fs::read_to_string(&path).unwrap()).unwrap();
        let Some(history) = session.history() else { continue };
        let events = history.events().iter().rev().filter(|it| it.seq < history.moment().events);
        let requests = events.filter_map(|event| match event.kind {
            EventKind::Answered { request, client, .. } if !client.is_service() => Some(request),
            _ => None,
        });
        for request in requests.take(MOST) {
            // A backup is answered, but no request of a client.
            let Ok(explanation) = explain(history, Some(request)) else { continue };
            let text = explanation.report(history);
            println!("{}: {text}", path.display());
            let has_cause = explanation.steps.iter().any(|it| !it.causes.is_empty());
            let has_lesson = explanation
                .rule
                .is_none_or(|it| root.join(format!("lessons/{}.md", it.lesson)).exists());
            if !has_cause || !has_lesson || explanation.steps.len() > 7 {
                complaints.push(format!("{}: {text}", path.display()));
            }
            count += 1;
        }
    }
    assert!(complaints.is_empty(), "of {count} requests:\n{}", complaints.join("\n"));
    assert!(count > Sweep::Small.count(300), "only {count} requests");
}
