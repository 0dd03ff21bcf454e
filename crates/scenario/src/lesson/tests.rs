//! Mistakes in a lesson are reported with their lines.

use proptest::prelude::*;

use super::{Block, Lesson, Pattern, rehearse};

const WHOLE: &str = "\
# Title
Source: a paper, section 1

Prose with `<code>`.

```setup
cluster nodes=3
table T id
```

```predict
What now?
( ) This.
(x) That.
why: Because.
```

```goal
Put an item.
see asked => {r} client: put T/*
because: {asked} did it.
```

```solution
put T a '{}'
```
";

/// The example in the guide, which lecturers copy, must work.
#[test]
fn the_example_of_the_guide_is_a_lesson() {
    let guide = include_str!("../../../../docs/lessons.md");
    let example = guide.split("````").nth(1).and_then(|text| text.strip_prefix("markdown\n"));
    let lesson = Lesson::parse(example.expect("it has an example")).expect("nothing is wrong");
    let rehearsal = rehearse(&lesson, lesson.solution.iter().map(String::as_str));
    let rehearsal = rehearsal.expect("its lines make sense");
    assert!(rehearsal.watch.is_over(), "{}\n{}", rehearsal.output, rehearsal.told());
}

#[test]
fn answers_have_replies_and_lines_have_captions() {
    let text = WHOLE
        .replace("( ) This.\n", "( ) This,\nor so.\nreply: No,\nnot this.\n")
        .replace("```goal", "```try\n# Two\n# lines.\nput T a '{}'\n\nget T a\n```\n\n```goal");
    let lesson = Lesson::parse(&text).expect("nothing is wrong");
    let Some(Block::Predict(question)) = lesson.blocks.get(1) else { panic!("{lesson:?}") };
    assert_eq!(question.answers[0].0, "This, or so.");
    assert_eq!(question.replies, ["No, not this.", ""]);
    assert_eq!(lesson.captions, [["Two lines.", ""]]);
}

#[test]
fn a_lesson_from_a_word_processor_is_the_same_lesson() {
    let lesson = format!("{:?}", Lesson::parse(WHOLE).expect("nothing is wrong"));
    for (is, becomes) in [
        ("# Title", "\u{FEFF}# Title"),
        ("# Title", "#\u{A0}Title"),
        ("Source: a", "source:a"),
        ("```setup", "```Setup "),
        ("```\n\n```predict", " ```\n\n ```Predict"),
        ("(x) That", "(X)\u{A0}That"),
        ("( ) This", "() This"),
        ("why: Because", "Why:\u{A0}Because"),
        ("see asked => ", "See asked ⇒ "),
        ("because: {", "Because: {"),
        ("\n", "\r\n"),
    ] {
        let text = WHOLE.replace(is, becomes);
        assert_ne!(text, WHOLE, "{is:?}");
        let read = Lesson::parse(&text).unwrap_or_else(|found| panic!("{becomes:?}: {found:?}"));
        assert_eq!(format!("{read:?}"), lesson, "{becomes:?}");
    }
    // Commands keep the text of the file, and are understood all the same.
    for becomes in ["put\u{A0}T a '{}'", "put T a ‘{}’"] {
        let text = WHOLE.replace("put T a '{}'", becomes);
        let lesson = Lesson::parse(&text).expect(becomes);
        let rehearsal = rehearse(&lesson, lesson.solution.iter().map(String::as_str));
        assert!(rehearsal.expect("its lines make sense").watch.is_over(), "{becomes}");
    }
}

fn mistakes(text: &str) -> Vec<String> {
    let mistakes = Lesson::parse(text).expect_err("something is wrong");
    mistakes.iter().map(ToString::to_string).collect()
}

#[test]
fn each_mistake_names_its_line() {
    Lesson::parse(WHOLE).expect("nothing is wrong");
    for (is, becomes, line, says) in [
        ("# Title", "", 1, "title is missing"),
        ("Source: a", "Sauce: a", 1, "source is missing"),
        ("cluster nodes=3", "cluster nodes=three", 7, "nodes"),
        ("cluster nodes=3", "clutter", 7, "clutter"),
        ("```predict", "```foretell", 11, "unknown block"),
        ("(x) That", "( ) That", 11, "the correct one"),
        ("why: Because", "( ) Because", 11, "why:"),
        ("see asked => ", "see asked ", 20, "the arrow => is missing"),
        ("{r} client: put T/*", "type=ask", 20, "unknown type of event"),
        ("see asked => {r} client: put T/*", "", 18, "nothing to check"),
        ("because: {asked} did it.", "", 18, "because:"),
        ("see asked", "spoil never => *x*\nsee asked", 18, "instead:"),
        ("put T a '{}'\n```", "put T a '{}'", 24, "not closed"),
    ] {
        let found = mistakes(&WHOLE.replace(is, becomes));
        let expected = format!("line {line}: ");
        assert!(
            found.iter().any(|found| found.starts_with(&expected) && found.contains(says)),
            "{is:?} → {becomes:?}: {found:?}"
        );
    }
}

#[test]
fn a_block_that_is_not_closed_is_the_only_mistake() {
    for (is, becomes, line) in [
        ("table T id\n```", "table T id", 6),
        ("why: Because.\n```", "why: Because.", 11),
        ("did it.\n```", "did it.", 18),
        ("```setup", "```vary\nseed: 1..9\n```setup", 6),
        ("```goal", "```python\nprint()\n```goal", 18),
    ] {
        let expected = format!("line {line}: this block is not closed: end it with ```");
        assert_eq!(mistakes(&WHOLE.replace(is, becomes)), [expected], "{becomes}");
    }
}

#[test]
fn a_lesson_of_questions_needs_no_setup_goal_or_solution() {
    let questions = "# Quiz\nSource: a\n\n```predict\nHow many?\nnumber: 3\nwhy: So.\n```\n";
    let lesson = Lesson::parse(questions).expect("nothing is wrong");
    assert!(rehearse(&lesson, []).expect("it has a cluster").watch.is_over());
    let with_commands = mistakes(&format!("{questions}```try\nrun\n```"));
    assert!(matches!(&with_commands[..], [only] if only.contains("the setup is missing")));
}

#[test]
fn a_demonstration_needs_no_question_goal_or_solution() {
    let text =
        "# Demo\nSource: a\n\n```setup\ncluster\n```\n\n```try\nbutton: Crash\ncrash B\n```\n";
    let lesson = Lesson::parse(text).expect("nothing is wrong");
    assert!(lesson.questions().next().is_none() && lesson.goals.is_empty());
}

#[test]
fn a_goal_that_is_not_reached_names_its_line_and_the_nearest_event() {
    let asked = "see asked => type=asked request={r} operation=put";
    for (checks, line, says) in [
        ("see a => type=asked key=T/b operation=put", 20, "the nearest is: type=asked *key=T/a*"),
        ("see a => {r} client: put T/b", 20, "the nearest is: #* client: put T/a"),
        ("see a => zebra", 20, "or comes near it"),
        ("ASKED\nsee b => type=answered request={r} answer=failed", 21, "answer=written*"),
        ("see a => type=answered\nASKED", 21, "does not come after *: type=asked *"),
        ("ASKED\nsee b => type=answered client={r}", 21, "another value *: type=answered *"),
        ("ASKED\nhold nodes => C down*", 21, "the nearest is: C up*"),
        ("ASKED\nlack nodes => B up*", 21, "has this line: B up*"),
        ("ASKED\nhold crash A => *", 21, "not read-only"),
        ("ASKED\nspoil b => type=answered\ninstead: So.", 21, "spoils it: * written as *"),
    ] {
        let text =
            WHOLE.replace("see asked => {r} client: put T/*", &checks.replace("ASKED", asked));
        let lesson = Lesson::parse(&text).expect(checks);
        let misses = rehearse(&lesson, ["put T a '{}'"]).expect(checks).misses;
        let expected =
            Pattern::parse(&format!("line {line}: goal 1 is not reached: *{says}")).unwrap();
        let [miss] = &misses[..] else { panic!("{checks}: {misses:?}") };
        assert!(expected.matches(&miss.to_string(), &Vec::new()).is_some(), "{checks}: {miss}");
    }
}

#[test]
fn code_and_loose_lists_stay_in_one_piece() {
    let prose = [
        "1. one\n\n   more\n\n2. two",
        "````python\n# no title\n\n```\n````",
        "~~~\nSource: b\n~~~",
        "<b>a</b>",
    ];
    let lesson =
        Lesson::parse(&format!("{WHOLE}\n\n{}", prose.join("\n\n"))).expect("nothing is wrong");
    assert!(lesson.blocks.ends_with(&prose.map(|it| super::Block::Prose(it.to_owned()))));
}

proptest! {
    #[test]
    fn parsing_any_text_does_not_panic(text in "[ -~\n`#(){}=>*é]{0,400}", cut in 0..WHOLE.len()) {
        let _ = Lesson::parse(&text);
        let _ = Lesson::parse(&WHOLE[..cut]);
        let _ = Lesson::parse(&format!("{}{text}{}", &WHOLE[..cut], &WHOLE[cut..]));
    }
}

#[test]
fn buttons_group_commands_and_a_view_belongs_to_the_next_block() {
    let more = "```View Item T/Key\nring: A: *\n```\n```try\nTurn: Crash a node.\nor: crash *\n\
                crash A\n\n# Wait.\nrun\nbutton: Read\nget T a\n```\n";
    let lesson = Lesson::parse(&format!("{WHOLE}{more}")).expect("nothing is wrong");
    let ([turn, read], [view]) = (&lesson.buttons[0][..], &lesson.views[..]) else {
        panic!("{lesson:?}")
    };
    assert_eq!(
        [(&turn.lines, turn.is_turn), (&read.lines, read.is_turn)],
        [(&(0..2), true), (&(2..3), false)]
    );
    assert!(turn.accepts("crash B") && !turn.accepts("pause B"));
    assert_eq!((&*view.name, &view.item), ("item", &Some(("T".into(), "Key".into()))));
    assert!(matches!(lesson.blocks[view.block], Block::Try(_)));
}

#[test]
fn mistakes_in_buttons_and_views_are_explained() {
    for (block, says) in [
        ("view tree", "choose one of request, item,"),
        ("view item SEA", "with its table"),
        ("view item\nSEA", "shows: or ring:"),
        ("try\nrun\nbutton: Wait\nrun", "must begin with button:"),
        ("try\nbutton: Wait", "a command below it"),
        ("try\nturn:\nrun", "needs a text"),
        ("try\nbutton: Wait\nor: run *\nrun", "must follow"),
    ] {
        let mistakes = Lesson::parse(&format!("{WHOLE}```{block}\n```")).expect_err(block);
        assert!(mistakes[0].what.contains(says), "{block}: {mistakes:?}");
    }
}

#[test]
fn the_guides_question_gives_each_student_a_key_and_knows_its_node() {
    let guide = include_str!("../../../../docs/for-lecturers.md");
    let text = guide.split("````markdown\n").find(|it| it.starts_with("# Find the node")).unwrap();
    let mut answers = std::collections::BTreeSet::new();
    for student in 0..30 {
        let own =
            super::varied(text.split("````").next().unwrap(), Some(&student.to_string())).unwrap();
        let (lesson, mut session) = (Lesson::parse(&own).unwrap(), crate::Session::default());
        session.run_script(&(lesson.setup.join("\n") + "\n---\n")).unwrap();
        let question = lesson.questions().next().unwrap();
        let key: u32 = question.words.trim_matches(|it: char| !it.is_numeric()).parse().unwrap();
        let expected = match key {
            11..=45 => "B",
            46..=72 => "C",
            _ => "A",
        };
        assert_eq!(question.solution(session.world().unwrap()).unwrap(), expected, "{key}");
        answers.insert(expected);
    }
    assert_eq!(answers.len(), 3);
}
