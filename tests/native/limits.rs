//! Inputs that are too large to be readable as scenario files. Each must be refused with a reason,
//! and change nothing.

use crate::endings::try_to_say as say;
use ringscope::base::ErrorKind;
use ringscope::scenario::{Session, quoted};

/// Asserts that a line is refused, and that the digests are the same afterwards.
fn assert_refused(session: &mut Session, line: &str, words: &str) {
    let before = say(session, "digest").expect("a cluster has digests");
    let error = say(session, line).expect_err("the line was accepted");
    assert_eq!(error.kind, ErrorKind::Invalid);
    assert!(error.message.contains(words), "{:?} does not say {words:?}", error.message);
    assert_eq!(say(session, "digest").expect("a cluster has digests"), before);
}

fn session() -> Session {
    let mut session = Session::default();
    say(&mut session, "cluster").expect("the defaults make a cluster");
    session
}

#[test]
fn a_key_has_at_most_2048_bytes() {
    let mut session = session();
    let longest = "é".repeat(1_024);
    for verb in ["put", "get", "delete"] {
        let line = |key: &str| format!("{verb} Airports {}", quoted(key));
        let words = "2049 bytes, but may have at most 2048";
        assert_refused(&mut session, &line(&format!("{longest}x")), words);
    }
    say(&mut session, &format!("put Airports {}", quoted(&longest))).expect("as long as allowed");
}

#[test]
fn an_item_has_at_most_400_kilobytes() {
    let mut session = session();
    let put = |bytes: usize| {
        let filler = "x".repeat(bytes);
        format!("put Airports SEA {}", quoted(&format!(r#"{{"filler":"{filler}"}}"#)))
    };
    // The names `id` and `filler` and the key `SEA` count too: 11 bytes.
    let limit = ringscope::data::MAX_ITEM_SIZE;
    assert_refused(&mut session, &put(limit - 10), "409600");
    let answer = say(&mut session, &put(limit - 11)).expect("as large as allowed");
    assert!(answer.contains("written as"), "{answer}");
}

#[test]
fn a_line_of_megabytes_is_refused() {
    let mut session = session();
    assert_refused(&mut session, &"x".repeat(4 << 20), "there is no command");
    assert_refused(&mut session, &format!("put A B '{}", "[".repeat(1 << 20)), "cannot be read");
    let nested = format!("put A B '{{\"a\":{}{}}}'", "[".repeat(200), "]".repeat(200));
    assert_refused(&mut session, &nested, "31 deep");
}

#[test]
fn waiting_ends_when_the_cluster_is_idle() {
    let mut session = session();
    say(&mut session, "put Airports SEA").expect("the cluster is up");
    say(&mut session, "workload").expect("the defaults make a workload");
    for (line, words) in [
        ("step 18446744073709551615", "at most 1000000 steps"),
        ("run 9999999m", "run for a shorter time"),
        ("run until=9999999m", "run for a shorter time"),
    ] {
        let error = say(&mut session, line).expect_err("the workload never ends");
        assert!(error.message.contains(words), "{error}");
    }
    say(&mut session, "workload stop").expect("it is running");
    say(&mut session, "set gossip=off anti_entropy=off").expect("they can be switched off");
    for line in ["step 1000000", "run after=18446744073709551615", "run", "run 9999999m"] {
        say(&mut session, line).expect("waiting is always possible");
    }
    let answer = say(&mut session, "get Airports SEA").expect("the cluster is up");
    assert!(answer.contains("SEA"), "{answer}");
}
