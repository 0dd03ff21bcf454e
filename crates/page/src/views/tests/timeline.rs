//! The request timeline.

use super::{Ink, Kind, assert_shows, drawn, inks, staged, take, watch};

#[test]
fn a_write_shows_its_messages_its_votes_and_its_quorum() {
    let picture = drawn(Kind::Request, &staged("put Airports DEN '{}'\nrun 5ms"));
    ["client", "coordinator", "write", "ack", "✓ "]
        .iter()
        .for_each(|it| assert_shows(&picture, it));
    assert_eq!(inks(&picture, "quorum"), [Ink::Good]);
    let votes = ["A", "B", "C", "D", "E"].map(|it| inks(&picture, it)).concat();
    assert_eq!((votes.len(), votes.iter().filter(|it| **it == Ink::Strong).count()), (3, 2));
}

#[test]
fn a_failed_write_shows_its_cause() {
    for (fault, cause) in [("crash D", "D: connection refused"), ("pause D", "D: timed out")] {
        let script = format!("run 5ms\n{fault}\nput Airports DEN '{{}}' w=3 via=E");
        let picture = drawn(Kind::Request, &staged(&script));
        assert_eq!([inks(&picture, "no quorum"), inks(&picture, "D")], [[Ink::Bad]; 2]);
        assert!(picture.facts.rows.iter().any(|row| row[0].starts_with(cause)), "{picture:?}");
    }
}

#[test]
fn a_transaction_names_each_step_once() {
    let mut session = staged("cluster");
    take(&mut session, Kind::Transaction, "Transfer");
    let picture = watch(&mut session, Kind::Request).pop().unwrap();
    for step in ["begin", "lock", "confirm", "commit", "unlock"] {
        assert_eq!(inks(&picture, step), [Ink::Strong], "{step}");
    }
}
