//! Tests of the way from an assignment to its grades.

mod course;
mod downloads;
mod exercises;
mod handouts;
mod merges;
mod storage;

use std::fs;
use std::path::Path;
use std::rc::Rc;

use super::*;
use crate::challenges::Playing;
use crate::chapters::Chapter;
use crate::chapters::tests::{self as bundled, text_of};
use crate::lessons::{LessonProgress, Origin, StoredProgress};
use crate::sweep::Sweep;
use ringscope_engine::base::{Digest, Result};
use ringscope_judge::LevelFile;
use ringscope_lab::challenge::File;
use ringscope_page::session::opening;

fn read(path: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)).unwrap()
}

fn quorums() -> Assignment {
    let task = Task::new("quorum.md", read("tests/compatibility/homework-1/quorum.md"));
    Assignment { title: "Week <3>".to_owned(), tasks: vec![task], ..Assignment::default() }
}

/// Does each task as its file says.
fn solved(assignment: &Assignment, student: &str) -> Submission {
    let mut submission = Submission::new(&assignment.title, student);
    for task in &assignment.tasks {
        let content = Content::parse(&task.text_for(student).unwrap()).unwrap();
        for (point, given) in content.points().into_iter().zip(solutions(content)) {
            submission.give(&task.name, point, &given);
            submission.score += 1;
        }
    }
    submission
}

fn solutions(content: Content) -> Vec<String> {
    let lesson = match content {
        Content::Level(file) => return vec![proof_of_code(&file.solution)],
        Content::Lesson(lesson) => Rc::from(lesson),
        Content::Challenge(file) => {
            let first = Playing::new(file.clone()).unwrap().known_solution();
            let third = match file {
                File::Game(game) => {
                    game.fixes.iter().position(|fix| fix.holds).unwrap().to_string()
                }
                File::Puzzle(puzzle) => format!("second, {}", puzzle.tasks[1].solution),
            };
            return vec![first.clone(), first, third];
        }
    };
    let session = &mut opening::session();
    let mut open = LessonProgress::begin(
        Origin::Task { name: String::new(), address: String::new() },
        lesson,
        StoredProgress::default(),
        session,
    )
    .unwrap();
    open.recorder = Some(proof_of_run);
    // The buttons of a task return to its cluster.
    opening::begin_again(session);
    open.queue(open.solution(), 0..open.lesson.solution.len(), session);
    open.finish_all(session);
    open.proofs.sort_by_key(|(goal, _)| *goal);
    let answers = open.keys.iter().map(|it| it.solution.split(' ').next().unwrap().to_owned());
    answers.chain(open.proofs.into_iter().map(|(_, proof)| proof.unwrap())).collect()
}

fn graded(assignment: &Assignment, texts: &[String]) -> Gradebook {
    let mut book = Gradebook::new(assignment.clone());
    for (at, text) in texts.iter().enumerate() {
        Submission::all_in(text).into_iter().for_each(|it| book.add(&at.to_string(), it));
    }
    book
}

#[test]
fn every_bundled_task_can_earn_all_its_points() {
    let mut assignment = Assignment::default();
    for listed in Sweep::Small.sample(bundled::course("").chapters.iter().flat_map(Chapter::tasks))
    {
        assignment.add(Task::new(listed.name(), text_of(listed))).unwrap();
    }
    let submission = solved(&assignment, "Ada");
    let mut book = Gradebook::new(assignment.clone());
    // The judge needs Node: tests/e2e/attack.test.mjs shows that the solutions pass.
    while let Some(DueAttack { job, .. }) = book.attacks.due(&assignment, &submission) {
        book.attacks.record(&job, &ringscope_judge::Verdict::Passed { runs: 1 });
    }
    Submission::all_in(&submission.to_text()).into_iter().for_each(|it| book.add("ada", it));
    let row = &book.rows[0];
    assert_eq!((row.score(), &row.notes), (row.most(), &vec![]));

    let mut resumed = Submission::unpack(&submission.pack_within(4_096).unwrap()).unwrap();
    assert!(resumed != submission || !Sweep::Small.is_whole(), "some runs have no room");
    assert!(
        assignment
            .tasks
            .iter()
            .all(|it| resumed.progress_in(&it.name) == submission.progress_in(&it.name))
    );
    resumed.take_from(&submission);
    assert_eq!(resumed, submission);
}

#[test]
fn only_what_a_replay_shows_counts() {
    let assignment = quorums();
    let forged = |proof: &str, student| {
        let mut submission = Submission { score: 4, ..Submission::new(&assignment.title, student) };
        submission.give("quorum", Point::Proof(0), proof);
        submission.to_text()
    };
    let ada = solved(&assignment, "Ada");
    let copied = forged(&ada.tasks[0].proofs[0], "Eve");
    let book =
        graded(&assignment, &[ada.to_text(), copied, forged("-", "Fay"), forged("yes", "Gus")]);
    assert_eq!(
        book.rows
            .iter()
            .map(|row| format!("{} {}", row.score(), row.notes.join(" ")))
            .collect::<Vec<_>>(),
        [
            "4 ",
            "0 Stated score: 4. quorum, Goal 1: the replay does not reach it.",
            "0 Stated score: 4. quorum, Goal 1: the run is missing.",
            "0 Stated score: 4. quorum, Goal 1: this is incomplete or damaged.",
        ]
    );
}

#[test]
fn stars_need_the_moves_and_a_fix_that_holds() {
    let game = Content::parse(&read("lessons/challenges/missing-eggs.md")).unwrap();
    for (star, proof) in [(0, "1 wipe A"), (1, " "), (2, "99"), (2, "seed=8")] {
        assert_eq!(game.is_proved(star, proof), Ok(false), "{proof}");
    }
    let puzzle = || Content::parse(&read("lessons/challenges/find-the-replicas.md")).unwrap();
    assert_eq!(puzzle().is_proved(2, &solutions(puzzle())[0]), Ok(false));
}

#[test]
fn a_damaged_file_is_named_and_the_others_count() {
    let assignment = quorums();
    let [ada, bob] = ["Ada", "Bob"].map(|it| solved(&assignment, it));
    let (file, link) = (ada.to_text(), bob.to_link("https://example.org/"));
    let texts = [
        file[..120].to_owned(),
        link[..120].to_owned(),
        file.replace("Week", "Day"),
        file.replace("\"format\":2", "\"format\":3"),
        assignment.to_text(),
        format!("<a href='{link}'>{link}</a>\n{}", ada.to_link("")),
        file,
    ];
    let book = graded(&assignment, &texts);
    assert_eq!(
        book.to_csv(),
        "student,quorum,points,possible,file,notes\nAda,4,4,4,5,\nAda,4,4,4,6,Same file as 5.\nBob,4,4,4,5,\n"
    );
    let causes = ["damaged", "damaged", "Day <3>", "newer version", "not a submission"];
    assert_eq!(book.refused.len(), causes.len());
    assert!(
        book.refused.iter().zip(causes).all(|(refusal, cause)| refusal.why.contains(cause)),
        "{:?}",
        book.refused
    );
}

#[test]
fn names_stay_text_and_wrong_answers_are_counted() {
    let assignment = quorums();
    let texts =
        [("=1+1", "1"), ("a;=2, \"b\"", "0,1"), ("\t@c", "0,1")].map(|(student, answer)| {
            let mut submission = Submission {
                student: student.to_owned(),
                ..Submission::new(&assignment.title, "")
            };
            submission.give("quorum", Point::Question(2), answer);
            submission.give("quorum", Point::Question(2), "0,2");
            submission.to_text()
        });
    let book = graded(&assignment, &texts);
    assert!(
        book.to_csv().ends_with(
            "\n'=1+1,0,0,4,0,\n'@c,0,0,4,2,\"Same work as a;'=2, \"\"b\"\".\"\n\
             \"a;'=2, \"\"b\"\"\",0,0,4,1,Same work as  @c.\n"
        ),
        "{}",
        book.to_csv()
    );
    let wrong: Vec<_> =
        book.wrong_answers().iter().map(|it| format!("{} {}", it.count, it.answer)).collect();
    assert_eq!(wrong, ["2 A read with R = 2 + A write with W = 3", "1 A write with W = 3"]);
}

#[test]
fn a_task_must_be_solvable_with_all_its_values() -> Result<()> {
    let task = &quorums().tasks[0];
    task.check()?;
    assert_eq!(task.text_for("Ada  Lovelace"), task.text_for(" ada lovelace"));
    let lucky = Task::new("lucky", task.text.replace("crash A B C D", "crash A B C"));
    assert!(lucky.check().unwrap_err().message.contains("does not reach goal 1"));
    let rare = "# Fail\nSource: Notes\n```vary\nkey: 0..99\n```\n```setup\n\
        cluster positions=100 tokens='A:10 B:45 C:72 D:73' n=1\ntable Keys 'id:N' hash=mod\n```\n\
        ```goal\nFail.\nsee failed => type=answered answer=failed\nbecause: It is down.\n```\n\
        ```solution\ncrash A B C\nget Keys {{key}}\n```";
    let refusal = Task::new("rare", rare.to_owned()).check().unwrap_err();
    assert!(refusal.message.contains("key = 73"), "{refusal}");
    Ok(())
}

#[test]
fn only_a_level_in_an_earlier_assignment_keeps_the_plain_search() -> Result<()> {
    let level = |it: &Assignment| LevelFile::parse(&it.tasks.last().unwrap().text).unwrap().level;
    let earlier = Assignment::parse(&read("tests/compatibility/0.6.0/page/assignment.json"))?;
    let mut new = Assignment::default();
    new.add(Task::new("prices.md", read("tests/compatibility/0.6.0/page/prices.md")))?;
    for (assignment, search) in [(earlier, (false, 6)), (new, (true, 36))] {
        let opened = level(&Assignment::parse(&assignment.to_text())?);
        assert_eq!(((opened.is_wide, opened.values.len()), opened), (search, level(&assignment)));
    }
    Ok(())
}

#[test]
fn the_students_page_lacks_the_solution_of_a_lecturers_level() -> Result<()> {
    let (own, bundled) =
        (read("tests/compatibility/0.6.0/page/prices.md"), read("lessons/levels/build-ring.md"));
    let mut assignment = Assignment::default();
    assignment.add(Task::new("own", own))?;
    assignment.add(Task::new("ring", bundled.clone()))?;
    let files = serde_json::to_string(&bundled).unwrap().replace('<', "\\u003c");
    let page = package::html(
        &assignment,
        &format!(r#"<html data-one-file><meta charset="utf-8">{files}"#),
    )?;
    assert!(!page.contains("const later") && assignment.to_text().contains("const later"));
    let handed_out = Assignment::parse(&page)?;
    let level =
        |it: &Assignment| LevelFile::parse(&it.tasks[0].text).map(|it| (it.level, it.start));
    assert_eq!(
        (level(&handed_out), &handed_out.tasks[1]),
        (level(&assignment), &assignment.tasks[1])
    );
    Ok(())
}

#[test]
fn a_page_gives_back_its_assignment() -> Result<()> {
    let assignment = Assignment { title: "</script><!--".to_owned(), ..quorums() };
    let page = package::html(&assignment, r#"<html data-one-file><head><meta charset="utf-8">"#)?;
    assert_eq!(Assignment::parse(&page)?, assignment);
    assert!(
        package::html(&assignment, &page).is_err() && package::html(&assignment, "<html>").is_err()
    );
    Ok(())
}

#[test]
fn answers_that_have_no_room_are_not_cut() {
    let mut submission = Submission::default();
    (0..999).for_each(|at: usize| {
        submission.give("a", Point::Question(at), &Digest::of(&at.to_be_bytes()).short())
    });
    assert_eq!(submission.pack_within(4_096), None);
}

#[test]
fn an_assignment_can_count_any_answer_but_not_any_run() -> Result<()> {
    let lenient = Assignment::parse(&Assignment { any_answer: true, ..quorums() }.to_text())?;
    let mut submission = Submission { score: 1, ..Submission::new(&lenient.title, "Eve") };
    submission.give("quorum", Point::Question(0), "0.5");
    submission.give("quorum", Point::Proof(0), &solved(&lenient, "Ada").tasks[0].proofs[0]);
    for (assignment, points) in [(lenient, 1), (quorums(), 0)] {
        let book = graded(&assignment, &[submission.to_text()]);
        assert_eq!((book.rows[0].score(), &*book.wrong_answers()[0].answer), (points, "0.5"));
    }
    Ok(())
}

#[test]
fn a_file_of_format_1_is_written_again_whole_in_the_newest_format() -> Result<()> {
    let kept = |name: &str| read(&format!("tests/compatibility/homework-1/{name}.json"));
    let newest = |name: &str| kept(name).trim().replace(r#""format":1"#, r#""format":2"#);
    assert_eq!(Assignment::parse(&kept("assignment"))?.to_text(), newest("assignment"));
    let submission = Submission::all_in(&kept("submission")).remove(0)?;
    assert_eq!(submission.to_text(), newest("submission"));
    Ok(())
}

#[test]
fn a_task_contains_the_images_beside_it() -> Result<()> {
    let text = "```vary\ncity: rome, oslo\n```\n![A *ring*](ring.svg \"title\") ![](maps/{{city}}.JPG) `![](code.png)` \
        ![](https://example.org/a.png) [Link](ring.svg) ![Ö][named]\n\n[named]: <a b.png>\n\n\
        ```predict\nWhich? ![Again](ring.svg) ![](notes.txt)\n```";
    let mut task = Task::new("a.md", text.to_owned());
    let mut missing = task.missing_images();
    missing.sort();
    assert_eq!(missing, ["a b.png", "maps/oslo.JPG", "maps/rome.JPG", "notes.txt", "ring.svg"]);
    assert!(task.add_image("notes.txt", || panic!("only images are read")).is_err());
    assert!(task.add_image("ring.svg", || Ok(vec![0; 2_000_000])).is_err(), "it is shown twice");
    for address in ["a b.png", "maps/rome.JPG", "ring.svg"] {
        task.add_image(address, || Ok(b"abc".to_vec()))?;
    }
    assert_eq!(task.missing_images().len(), 2);
    assert_eq!(
        task.with_images(&text.replace("{{city}}", "rome")).replace("data:image/", ""),
        "```vary\ncity: rome, oslo\n```\n![A *ring*](svg+xml;base64,YWJj) ![](jpeg;base64,YWJj) `![](code.png)` \
        ![](https://example.org/a.png) [Link](ring.svg) ![Ö](png;base64,YWJj)\n\n[named]: <a b.png>\n\n\
        ```predict\nWhich? ![Again](svg+xml;base64,YWJj) ![](notes.txt)\n```"
    );
    Ok(())
}
