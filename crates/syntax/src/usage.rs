//! How each command is written, for `help` and for error messages.

use ringscope_engine::base::{Error, Result};

/// Every command's name, and how it is written.
const USAGE: &[(&str, &str)] = &[
    (
        "cluster",
        "cluster nodes=5 vnodes=16 n=3 r=2 w=2 seed=1 network=lan, or cluster replication=leader",
    ),
    ("table", "table Airports iata"),
    (
        "index",
        "index Airports by-place state+country city project=name, or index drop Airports by-place",
    ),
    ("indexes", "indexes"),
    ("expire", "expire Airports closes hide=true, or expire Airports off"),
    ("put", "put Airports SEA '{\"city\":\"Seattle\"}' if=absent"),
    ("get", "get Airports SEA consistent=true"),
    ("delete", "delete Airports SEA if='A1.1@288µs'"),
    ("update", "update Airports SEA 'SET visits = visits + 1' if='attribute_exists(visits)'"),
    ("query", "query Music 'artist = \"Acme\" AND song > \"B\"' filter='year > 1999' limit=10"),
    ("scan", "scan Airports filter='state = \"WA\"' project=city limit=10 segment=0/4 at=2s"),
    ("search", "search Docs embedding '[0.6,0.8]' top=3 distance=euclidean project=title"),
    ("ask", "ask … as a session log wrote it"),
    ("call", "call GetItem '{\"TableName\":\"Airports\",\"Key\":{\"iata\":{\"S\":\"SEA\"}}}'"),
    ("schema", "schema … as a session log wrote it"),
    ("crash", "crash B"),
    ("restart", "restart B"),
    ("pause", "pause B"),
    ("resume", "resume B"),
    ("wipe", "wipe B"),
    ("slow", "slow B 20ms"),
    ("clock", "clock B skew='-5s' drift=200"),
    ("split", "split A B from='C D' oneway=true"),
    ("link", "link A B latency=50ms loss=10 duplicate=5 oneway=true"),
    ("fail", "fail PutItem Orders as=throttle key=o1 after=3 times=2 percent=10"),
    ("stale", "stale Orders, or stale Orders index=by-customer"),
    ("group", "group … as a session log wrote it"),
    ("shard", "shard Orders close, or shard Orders divide"),
    ("heal", "heal"),
    ("replicate", "replicate Orders us-east-1 eu-west-1 us-west-2 consistency=strong"),
    ("regions", "regions, or regions Orders o1"),
    ("isolate", "isolate eu-west-1"),
    ("lag", "lag eu-west-1 2s"),
    ("abandon", "abandon"),
    ("date", "date 30d"),
    ("drop", "drop m17"),
    ("delay", "delay m17 50ms"),
    ("duplicate", "duplicate m17"),
    ("add", "add, or add F weight=2"),
    ("remove", "remove C"),
    ("replace", "replace C"),
    ("weigh", "weigh C 0.5"),
    ("vnodes", "vnodes 32"),
    ("move", "move 8a3d… to=F, with a token of 32 digits as locate shows it"),
    ("cut", "cut 8a3d… at=81b2… to=F, with tokens of 32 digits as locate shows them"),
    ("cancel", "cancel"),
    ("divide", "divide Airports SEA"),
    ("handover", "handover B, or handover B to=C"),
    ("partitions", "partitions, or partitions Airports"),
    ("log", "log Airports SEA"),
    ("topology", "topology"),
    ("balancer", "balancer"),
    ("at", "at 2s 'crash B'"),
    ("in", "in 50ms 'crash B'"),
    (
        "set",
        "set r=1 w=3 quorum=sloppy repair=blocking timestamps=hlc, or set lease=2s ask_peers=off",
    ),
    (
        "workload",
        "workload 10s rate=200 reads=90 items=1000 keys=zipf exponent=0.99, workload stop",
    ),
    ("workloads", "workloads"),
    ("run", "run 50ms"),
    ("step", "step 3"),
    ("suspend", "suspend until=30d, or suspend off"),
    ("replicas", "replicas Airports SEA"),
    ("locate", "locate Airports SEA"),
    ("check", "check, or check Airports SEA"),
    ("nodes", "nodes"),
    ("network", "network"),
    ("messages", "messages"),
    ("ring", "ring"),
    ("plan", "plan 'add', or plan 'remove C'"),
    ("placements", "placements"),
    ("hints", "hints"),
    ("views", "views"),
    ("traffic", "traffic"),
    ("digest", "digest"),
    ("help", "help, or help crash"),
    ("snapshot", "snapshot before"),
    ("snapshots", "snapshots every=10s keep=5, or snapshots off"),
    ("restore", "restore before, restore before-lunch as=Music2, restore Music at=3s as=Music3"),
    ("backup", "backup Music as=before-lunch, or backup drop before-lunch"),
    ("backups", "backups"),
    ("pitr", "pitr Music on days=7, or pitr Music off"),
    ("trace", "trace off"),
    ("back", "back 3"),
    ("forward", "forward 3"),
    ("goto", "goto 2.5s, goto start, goto end, goto event=123, goto mark=before"),
    ("undo", "undo"),
    ("mark", "mark before"),
    ("branches", "branches"),
    ("branch", "branch b2, or branch rename=without-b"),
    ("compare", "compare main b2"),
    ("discard", "discard b2"),
];

/// Whether there is a command of this name.
pub fn is_command(name: &str) -> bool {
    usage(name).is_some()
}

pub(crate) fn usage(name: &str) -> Option<&'static str> {
    USAGE.iter().find(|(known, _)| *known == name).map(|(_, usage)| *usage)
}

/// Returns how one command is written, or all of them, one per line.
///
/// # Errors
/// If there is no such command.
pub fn help(name: Option<&str>) -> Result<String> {
    match name {
        Some(name) => usage(name).map(|usage| format!("{usage}\n")).ok_or_else(|| unknown(name)),
        None => Ok(USAGE.iter().map(|(_, usage)| format!("{usage}\n")).collect()),
    }
}

/// Returns the error for an unknown command, with a suggestion if the name of another one is
/// similar.
pub(crate) fn unknown(name: &str) -> Error {
    // A longer word is similar to no command, and comparing all of it would take long.
    let start = name.chars().take(32).collect::<String>().to_lowercase();
    let distance = |known: &str| strsim::osa_distance(known, &start);
    let near = USAGE.iter().map(|(known, _)| (distance(known), *known)).min();
    let advice = match near {
        Some((distance, known)) if distance <= 1 + known.len() / 4 => {
            format!("Did you mean {known}?")
        }
        _ => "The command help lists all commands".to_owned(),
    };
    Error::invalid(format!("there is no command {name:?}. {advice}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse;

    /// `docs/scenarios.md` must describe every command, and all its examples must be valid lines.
    #[test]
    fn the_reference_has_every_line() {
        let reference = include_str!("../../../docs/scenarios.md");
        let name = |line: &str| line.split(' ').next().unwrap_or_default().to_owned();
        let rows = reference.lines().filter(|line| line.starts_with("| `"));
        let quoted = rows.flat_map(|row| row.split('`').skip(1).step_by(2));
        let is_line = |text: &&str| USAGE.iter().any(|(known, _)| *known == name(text));
        let lines: Vec<&str> = quoted.filter(is_line).collect();
        for line in &lines {
            parse(line).unwrap_or_else(|error| panic!("{line}: {error}"));
        }
        for (known, _) in USAGE {
            let is_there = lines.iter().any(|line| name(line) == *known);
            let is_of_logs = matches!(*known, "ask" | "schema" | "group");
            assert!(is_there || is_of_logs, "docs/scenarios.md lacks {known}");
        }
    }
}
