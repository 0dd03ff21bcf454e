//! Replies as people give them, their mistakes, and lines that cannot be.

use crate::practice::{Attempt, Exercise, Input, Reply};

const RING: &str = "replicas positions=64 tokens='A:4 B:21,50 C:38' n=2 keys='3 21 40 33'";
const STAMPS: &str = "stamps events='P:>a,.,<b Q:.,<a,>b'";
const CLOCKS: &str = "clocks writes='D1:Sx D2:Sx<D1 D3:Sy<D2 D4:Sz<D2 D5:Sx<D3,D4'";
const LOAD: &str = "load positions=100 tokens='A:10 B:45 C:72' n=2 rate=200 capacity=150";

/// Reads the labels of options, separated by semicolons, or else a typed text.
fn reply(exercise: &Exercise, part: usize, text: &str) -> Reply {
    let Input::Choice(choice) = &exercise.parts[part].input else {
        return Reply::Typed(text.into());
    };
    Reply::Chosen(
        text.split_terminator(';')
            .map(|label| choice.options.iter().position(|it| it == label).unwrap())
            .collect(),
    )
}

#[test]
fn any_right_answer_counts() {
    for (line, part, texts) in [
        (
            CLOCKS,
            3,
            &[
                "[2,0,1]",
                "2 0 1",
                "(2, 0, 1)",
                "<2;0;1>",
                "Sx:2, Sz:1",
                "[(sz,1),(Sx,2)]",
                "Sx2 Sz1",
                "［２，０，１］",
                "٢، ٠، ١",
            ][..],
        ),
        (LOAD, 0, &["130", " 130.0", "130,0", "１３０．０", "١٣٠", "۱۳۰"]),
        (
            "load positions=64 tokens='A:10 B:45' n=1 rate=3000 capacity=9",
            0,
            &["1359.4", "1,359.4", "1.359,4", "1359,375", "1 359,4"],
        ),
        (
            "history start=0 operations='Ann:w1@0-9 Bob:r1@1-8 Cy:r1@2-7'",
            0,
            &["Ann: write 1;Bob: read 1;Cy: read 1", "Ann: write 1;Cy: read 1;Bob: read 1"],
        ),
        ("access key='a,b' indexes='one:a,c' finds='a='", 0, &["Query", "Query one"]),
        (
            "access key='a,b' indexes='back:b,a' finds='a=,b='",
            0,
            &["GetItem", "Query", "Query back"],
        ),
    ] {
        let exercise = Exercise::of(line).unwrap();
        for text in texts {
            assert!(exercise.is_right(part, &reply(&exercise, part, text)), "{line}: {text}");
        }
    }
    let exercise = Exercise::of(CLOCKS).unwrap();
    for text in ["2 0", "2 0 1 0", "-2 0 1", "2.0 1", "Sx:2 Sx:2 Sz:1", "Sq:2", ""] {
        assert!(!exercise.parts[3].is_answered_by(&Reply::Typed(text.into())), "{text}");
    }
}

#[test]
fn a_typical_mistake_is_named() {
    let moves =
        "moves positions=100 tokens='A:10 B:45 C:72 D:90' n=2 keys='5 30 50' change='remove B'";
    let access =
        "access key='room,sent' indexes='by-user:user,sent' finds='user=,sent= room> room='";
    let read = "read versions='A:4 B:12 C:4 D:9' responses='A C D'";
    let hints = "hints positions=100 tokens='A:0 B:20 C:40 D:60 E:80' n=3 w=2 key=14 down='B C'";
    let merkle = "merkle left='3 8 1 6 4 9 2 7' right='3 5 1 6 4 9 2 11'";
    let order = "order clocks='a:1,0,0 b:1,1,0 c:1,0,1 d:2,1,0'";
    let history = "history start=0 operations='Ann:w1@0-9 Bob:r1@1-3 Cy:r0@5-7'";
    for (line, part, text, words) in [
        (RING, 2, "C;B", "C is the nearest node, but it comes before 40"),
        (RING, 3, "B;A", "counter-clockwise"),
        (RING, 1, "C;B", "at the very position of 21"),
        (RING, 2, "B;B", "B has a replica already"),
        (
            "replicas positions=100 tokens='A:10 B:40 C:70' zones='A,B C' n=2 keys=5",
            0,
            "A;B",
            "B is in the same zone as A",
        ),
        (moves, 1, "C", "C has a copy of 30 already"),
        (moves, 1, "A", "counter-clockwise"),
        (moves, 0, "", "B was replica 2 of the key 5"),
        (LOAD, 0, "76", "only the keys of which A is replica 1"),
        (LOAD, 0, "133.3", "an even share"),
        (LOAD, 3, "206", "Round down"),
        (LOAD, 3, "225", "B has the largest share"),
        (access, 0, "GetItem", "only on the table's own key"),
        (access, 1, "Query", "room is hashed"),
        (access, 2, "Scan", "Query reads fewer"),
        ("quorums n=5 r=2 w=3", 0, "No", "R + W = N is not enough"),
        ("quorums n=5 r=2 w=3", 3, "2", "R + W = N is not enough"),
        ("quorums n=7 r=2 w=3", 1, "4", "the other quorum"),
        (read, 0, "v4", "not the majority"),
        (read, 0, "v12", "No response has v12"),
        (read, 2, "A;B;C", "response of B is lost"),
        (hints, 1, "E", "A is missing"),
        (hints, 2, "Yes", "Hints do not count"),
        (merkle, 0, "10", "roots counts too"),
        (merkle, 0, "7", "only the hashes that differ"),
        (STAMPS, 4, "3", "one of these steps"),
        ("stamps events='P:<a Q:.,.,>a'", 0, "1", "ignored the message"),
        (STAMPS, 4, "6", "You added"),
        (STAMPS, 5, "2 3", "The tick is missing"),
        (CLOCKS, 4, "5 1 1", "You added"),
        (CLOCKS, 4, "3 1 0", "only [2,1,0]"),
        (CLOCKS, 2, "0 1 0", "are kept"),
        (CLOCKS, 5, "D4;D5", "is replaced by D5"),
        (order, 3, "a;b", "lies between"),
        (order, 3, "b;c", "are concurrent"),
        (
            history,
            0,
            "Ann: write 1;Bob: read 1;Cy: read 0",
            "“Cy: read 0” comes while the value is 1. No other order",
        ),
        (
            history,
            0,
            "Cy: read 0;Ann: write 1;Bob: read 1",
            "“Bob: read 1” has ended before “Cy: read 0” begins",
        ),
    ] {
        let exercise = Exercise::of(line).unwrap();
        let mistake = exercise.mistake(part, &reply(&exercise, part, text)).unwrap().sentence;
        assert!(mistake.contains(words), "{line}: {text}: {mistake}");
    }
}

#[test]
fn a_query_that_can_read_more_items_than_get_item_is_wrong() {
    let exercise = Exercise::of("access key='a,b' indexes='one:a,c' finds='a=,b='").unwrap();
    assert!(!exercise.is_right(0, &reply(&exercise, 0, "Query one")));
}

#[test]
fn a_load_says_how_to_round_and_is_corrected_with_the_readers_separator() {
    let exercise = Exercise::of("load positions=64 tokens='A:10 B:45' n=1 rate=100 capacity=9");
    let mut attempt = Attempt::new(exercise.unwrap());
    assert!(attempt.exercise.question().contains("rounded to one decimal"));
    attempt.replies[0] = Reply::Typed("1".into());
    attempt.mark();
    ringscope_page::text::speak("de", Some(r#"[["1,234.5", "1.234,5"]]"#));
    let correction = attempt.correction();
    ringscope_page::text::speak("en", None);
    assert_eq!(correction.unwrap(), "The right answer is: 45,3.");
}

#[test]
fn what_cannot_be_is_refused_with_its_cause() {
    for (line, cause) in [
        ("replica", "choose among replicas, moves"),
        ("quorums n=3 q=1", "no value “q”: choose among n, r, w, level, seed"),
        ("quorums n=3 n=4", "n is given twice"),
        ("quorums n=3 r=4", "Read quorum (R): enter a whole number from 1 to 3"),
        ("quorums level=4", "from 1 to 3"),
        ("replicas tokens=A:4 B:9", "between single quotes"),
        ("replicas positions=64 tokens='A:4 B:70'", "no position 70"),
        ("replicas keys='K1 1,000'", "without separators of thousands"),
        ("replicas keys=tea", "tea needs a position"),
        ("replicas keys='1 2 3 4 5 6 7 8 9'", "1 to 8 keys, not 9"),
        ("moves tokens='A:4 B:9' change='add C at=9'", "has a token already"),
        ("moves tokens='A:4 B:9' n=2 change='remove A'", "fewer nodes than replicas"),
        ("hints tokens='A:0 B:20 C:40' n=2 key=14 down='B C'", "All replicas of this key are down"),
        ("merkle left='1 2 3'", "not 3 and 3"),
        ("stamps events='P:<b,>a Q:<a,>b'", "received before it is sent"),
        ("stamps events='P:<b Q:.'", "never sent"),
        ("clocks writes='D1:Sx D2:Sy<D1 D3:Sy<D1'", "D2 and D3 are concurrent writes via Sy"),
        ("clocks writes='D1:Sx<D2 D2:Sy'", "not written before it"),
        ("replicas positions=8 n=9", "9 nodes need more than 8 positions"),
        ("moves positions=8 n=8", "no node can join"),
        ("quorums n=17", "from 1 to 16"),
        ("order clocks='a:1,0 b:1,0'", "the same clock"),
        ("order clocks='a:1,0 b:1,0,1'", "b needs 2 whole numbers"),
        ("history operations='Ann:w1@0-5 Bob:r1@5-7'", "their order is unclear"),
        ("history operations='Ann:w1@0-5 Ann:r1@3-7'", "of Ann overlap"),
        ("history operations='Ann:w1@5-2 Bob:r1@3-7'", "must end after it begins"),
        (&format!("merkle left='{}'", "1 ".repeat(5_000)), "up to 2000 characters"),
    ] {
        let error = Exercise::of(line).map(|it| it.line).unwrap_err().message;
        assert!(error.contains(cause), "{line}: {error}");
    }
}
