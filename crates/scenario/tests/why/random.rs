//! Random runs on one item, in which each result is explained.

use ringscope_engine::base::{NodeId, RandomStream};
use ringscope_engine::protocol::Address;
use ringscope_engine::sim::{Command, EventKind};
use ringscope_engine::travel::History;
use ringscope_scenario::Session;
use ringscope_scenario::why::{Cause, Explanation, Intervention, Verdict, explain, without};

use super::run;
use crate::sweep::Sweep;

const NODES: [&str; 6] = ["A", "B", "C", "D", "E", "F"];

fn script(seed: u64, has_leaders: bool, network: &str) -> Vec<String> {
    let mut stream = RandomStream::new(seed, "why");
    let mut pick = |all: &[&str]| all[stream.below(all.len() as u64) as usize].to_owned();
    let modes = match has_leaders {
        true => "replication=leader partitions=1".to_owned(),
        false => {
            let quorums = pick(&["r=1 w=1", "r=1 w=2", "r=2 w=1", "r=2 w=2", "r=1 w=3"]);
            quorums
                + &pick(&[
                    "",
                    "",
                    " quorum=sloppy",
                    " handoff=off",
                    " repair=blocking",
                    " timestamps=hlc",
                ])
        }
    };
    let cluster = format!("cluster nodes=6 seed={seed} network={network} {modes}");
    let mut lines =
        vec![cluster, "table T id".into(), "put T k '{\"v\":0}'".into(), "run 1s".into()];
    for version in 1..25 {
        let (node, other) = (pick(&NODES), pick(&NODES));
        let via = pick(&["", &format!(" via={node}")]);
        let (put, get) = (format!("put T k '{{\"v\":{version}}}'{via}"), format!("get T k{via}"));
        let faults = [
            format!("crash {node}"),
            format!("split {node}"),
            format!("pause {node}"),
            format!("slow {node} {}", pick(&["20ms", "700ms", "2s"])),
            format!("clock {node} skew={}", pick(&["5s", "'-5s'"])),
            format!("link {node} {other} {}", pick(&["loss=100", "latency=1500ms"])),
            format!("split {node} {other} oneway=true"),
        ];
        let fault = pick(&faults.each_ref().map(String::as_str));
        let end = pick(&["restart", "restart", "resume"]);
        let ends = NODES.map(|node| format!("{end} {node}")).join(";");
        let wait = pick(&["run 10ms", "run 300ms", "run 3s"]);
        let next =
            pick(&[&put, &put, &get, &get, &get, &fault, &fault, &fault, &ends, "heal", &wait]);
        lines.extend(next.split(';').map(str::to_owned));
    }
    lines
}

fn faults(explanation: &Explanation) -> Vec<&Intervention> {
    let causes = explanation.steps.iter().flat_map(|it| &it.causes);
    causes.filter_map(|it| if let Cause::Command(it) = it { Some(&**it) } else { None }).collect()
}

/// Returns the replicas of the item, and all nodes that a request of the explanation has sent a message to.
fn met(history: &History, explanation: &Explanation) -> Vec<NodeId> {
    let events = history.events().iter();
    let own =
        events.filter(|it| it.kind.request().is_some_and(|it| explanation.requests.contains(&it)));
    let receivers = own.filter_map(|event| match event.kind {
        EventKind::Sent { to: Address::Node(node), .. } => Some(node),
        _ => None,
    });
    receivers.chain(history.world().owners(&explanation.sent.key).iter().copied()).collect()
}

fn is_decoy(fault: &Command, met: &[NodeId], history: &History) -> bool {
    let is_hybrid = history.world().config().modes.timestamps.name() == "hlc";
    match fault {
        Command::Crash(node) | Command::Pause(node) | Command::Slow { node, .. } => {
            !met.contains(node)
        }
        // Gossip carries a hybrid clock to all nodes.
        Command::SetClock { node, .. } => !met.contains(node) && !is_hybrid,
        Command::Split(split) => !split.nodes.iter().any(|it| met.contains(it)),
        Command::SetLink { between: Some((one, other)), .. } => {
            !(met.contains(one) && met.contains(other))
        }
        other => panic!("{other} is not among the faults"),
    }
}

/// Checks the latest result, and returns its verdict.
fn check(session: &mut Session, is_ideal: bool) -> Result<Verdict, String> {
    let history = session.history_mut().unwrap();
    let explanation = explain(history, None).map_err(|it| it.to_string())?;
    let (verdict, faults) = (explanation.verdict, faults(&explanation));
    let fail =
        |history: &History, what: &str| Err(format!("{what}\n{}", explanation.report(history)));
    let is_slower = explanation.steps.iter().any(|it| it.causes.contains(&Cause::Slower));
    let is_surprise = matches!(verdict, Verdict::Stale | Verdict::Failed | Verdict::LostWrite);
    if history.metrics().is_stale(explanation.request) != (verdict == Verdict::Stale) {
        return fail(history, "the metrics disagree");
    }
    if is_surprise && faults.is_empty() && !is_slower {
        return fail(history, "no cause");
    }
    let met = met(history, &explanation);
    if faults.iter().any(|it| is_decoy(&it.command, &met, history)) {
        return fail(history, "a decoy");
    }
    if explanation.steps.len() > 7 {
        return fail(history, "too many steps");
    }
    if verdict == Verdict::Stale && is_ideal && !is_slower {
        let mut rerun = without(history, explanation.request, &faults).unwrap();
        history.branch_before(rerun.first()).unwrap();
        rerun.advance(history, u64::MAX);
        let again = explain(history, None).unwrap();
        let text = again.report(history);
        let branch = history.branch().name.clone();
        run(session, &format!("branch main; goto end; discard {branch}"))?;
        if again.verdict == Verdict::Stale {
            return fail(
                session.history().unwrap(),
                &format!("still stale without its faults:\n{text}"),
            );
        }
    }
    Ok(verdict)
}

fn campaign(has_leaders: bool, network: &str) -> Vec<Verdict> {
    let (mut verdicts, mut complaints) = (Vec::new(), Vec::new());
    for seed in 0..Sweep::Small.count(400) {
        let (mut session, mut done) = (Session::default(), String::new());
        for line in script(seed, has_leaders, network) {
            let is_done = run(&mut session, &line).is_ok();
            done += &if is_done { format!("{line}\n") } else { String::new() };
            if is_done && (line.starts_with("put") || line.starts_with("get")) {
                match check(&mut session, network == "ideal") {
                    Ok(verdict) => verdicts.push(verdict),
                    Err(complaint) => complaints.push(format!("{done}{complaint}")),
                }
            }
        }
    }
    complaints.sort_by_key(String::len);
    let shortest = complaints[..complaints.len().min(4)].join("\n");
    assert!(complaints.is_empty(), "{} of {}:\n{shortest}", complaints.len(), verdicts.len());
    verdicts
}

#[track_caller]
fn has_many(verdicts: &[Verdict], wanted: &[Verdict]) {
    for wanted in wanted {
        let count = verdicts.iter().filter(|it| *it == wanted).count();
        println!("{wanted:?}: {count} of {}", verdicts.len());
        assert!(count >= Sweep::Small.count(10), "only {count} results are {wanted:?}");
    }
}

#[test]
fn with_quorums_each_surprise_has_its_causes_and_no_decoy() {
    for network in ["ideal", "lnkd-disk"] {
        has_many(
            &campaign(false, network),
            &[Verdict::Stale, Verdict::Failed, Verdict::LostWrite, Verdict::Slow],
        );
    }
}

#[test]
fn with_leaders_each_surprise_has_its_causes_and_no_decoy() {
    for network in ["ideal", "lnkd-disk"] {
        has_many(&campaign(true, network), &[Verdict::Stale, Verdict::Failed, Verdict::Slow]);
    }
}
