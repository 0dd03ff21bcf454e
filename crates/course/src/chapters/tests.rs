//! The index matches its files, and progress survives a rewritten lesson and a change of browser.

#[path = "../../../../xtask/src/page/translation.rs"]
pub(crate) mod translation;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use super::progress::{Progress, Standing, note_opened};
use super::*;
use crate::build::stored::{draft_key, others_key, passed_key};
use crate::challenges::Record;
use crate::lessons::{Origin, StoredProgress, TaskId};
use ringscope_judge::LevelFile;
use ringscope_lab::challenge::File;
use ringscope_page::set_aside::SetAside;
use ringscope_page::storage::{MemoryTexts, TextStorage};
use ringscope_scenario::lesson::{Block, Lesson};

const ESSAY: &str = include_str!("../../../../www/essay/index.html");

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons")
}

fn index(language: &str) -> String {
    fs::read_to_string(folder().join(language).join("index.txt")).unwrap_or_default()
}

/// `language` is its folder, which is empty for English.
pub(crate) fn course(language: &str) -> Course {
    Course::read(&index(language))
}

pub(crate) fn text_of(entry: &Listed) -> String {
    translation::read_whole(&folder().join(&entry.path)).unwrap()
}

fn names_in(folder: &Path) -> BTreeSet<String> {
    fs::read_dir(folder).unwrap().map(|it| it.unwrap().file_name().into_string().unwrap()).collect()
}

/// Returns the first sentence of the first paragraph, without Markdown marks.
fn about(lesson: &Lesson) -> String {
    let prose = lesson.blocks.iter().find_map(|block| match block {
        Block::Prose(prose) => Some(prose.replace('\n', " ").replace(['*', '`'], "") + " "),
        _ => None,
    });
    let prose = prose.expect("it explains something");
    let end = [". ", "? "].iter().filter_map(|it| prose.find(it)).min().expect("it has a sentence");
    prose[..=end].to_owned()
}

/// Returns an English entry as the index of a language must have it.
fn line(english: &Listed, language: &str, own: &Course) -> String {
    let mut entry = own.entries().find(|it| it.name() == english.name()).unwrap_or(english).clone();
    let (parent, file) = english.path.split_at(english.path.rfind('/').map_or(0, |at| at + 1));
    let translated = format!("{parent}{language}/{file}");
    let is_translated = !language.is_empty() && folder().join(&translated).is_file();
    entry.path = if is_translated { translated } else { english.path.clone() };
    let mut rest = String::new();
    match english.kind {
        Kind::Section => {}
        Kind::Lesson => {
            let lesson = Lesson::parse(&text_of(&entry));
            let lesson = lesson.unwrap_or_else(|it| panic!("{}: {it:?}", entry.path));
            (entry.about, entry.title) = (about(&lesson), lesson.title);
        }
        Kind::Level { is_optional } => {
            entry.title = LevelFile::parse(&text_of(&entry)).unwrap().texts.title;
            rest.extend(is_optional.then_some("\toptional"));
        }
        Kind::Challenge(difficulty) => {
            entry.title.clone_from(&File::parse(&text_of(&entry)).unwrap().texts().title);
            rest = format!("\t{}", difficulty.label());
        }
    }
    format!("{}\t{}\t{}{rest}\n", entry.path, entry.title, entry.about)
}

#[test]
fn each_index_matches_its_files() {
    let english = course("");
    let languages = names_in(&folder()).into_iter().filter(|name| name.len() == 2);
    for language in languages.chain([String::new()]) {
        let (own, mut expected) = (course(&language), String::new());
        for chapter in &english.chapters {
            let Chapter { title, name, question, .. } =
                own.chapter(&chapter.name).unwrap_or(chapter);
            expected += &format!("# {title}\t{name}\t{question}\n");
            expected.extend(chapter.entries.iter().map(|it| line(it, &language, &own)));
        }
        if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
            fs::write(folder().join(&language).join("index.txt"), &expected).unwrap();
        }
        assert_eq!(index(&language), expected, "UPDATE_GOLDENFILES=1 writes it again");
    }
}

#[test]
fn each_file_is_in_the_course_once_and_each_name_means_one_thing() {
    let course = course("");
    let files = ["", "challenges/", "levels/"].into_iter().flat_map(|parent| {
        let names = names_in(&folder().join(parent)).into_iter();
        names.filter(|name| name.ends_with(".md")).map(move |name| format!("{parent}{name}"))
    });
    let listed = course
        .lessons()
        .chain(course.challenges())
        .chain(course.levels())
        .map(|it| it.path.clone());
    assert_eq!(listed.collect::<BTreeSet<_>>(), files.collect());
    let chapters = course.chapters.iter().map(|it| &*it.name);
    let names: Vec<&str> = course.entries().map(Listed::name).chain(chapters).collect();
    assert_eq!(names.iter().collect::<BTreeSet<_>>().len(), names.len());
}

#[test]
fn a_chapter_begins_with_its_section_of_the_essay_which_leads_back_to_it() {
    for Chapter { name, question, entries, .. } in course("").chapters {
        let heading = format!("<h2 id=\"{}\">{}</h2>", entries[0].name(), entries[0].title);
        let (_, rest) = ESSAY.split_once(&heading).expect(&heading);
        let section = rest.split("<h2").next().unwrap();
        assert!(section.contains(&format!("href=\"../?chapter={name}\"")), "{name}");
        assert!(section.contains("<ring-figure") && question.ends_with('?'), "{name}");
    }
    for link in ESSAY.split("href=\"../?").skip(1) {
        let (kind, name) = link.split('"').next().unwrap().split_once('=').unwrap();
        assert!(kind == "chapter" || course("").entries().any(|it| it.name() == name), "{name}");
    }
}

#[test]
fn a_challenge_comes_after_the_lesson_that_it_names() {
    let course = course("");
    let place = |name: &str| course.entries().position(|it| it.name() == name).expect(name);
    for entry in course.challenges() {
        let lesson = File::parse(&text_of(entry)).unwrap().texts().lesson.clone().unwrap();
        assert!(place(&lesson) < place(entry.name()), "{}", entry.name());
    }
}

fn entry(name: &str) -> Listed {
    course("").entries().find(|it| it.name() == name).expect(name).clone()
}

fn browser(entries: &[(&str, &str)]) -> MemoryTexts {
    let mut storage = MemoryTexts::default();
    entries
        .iter()
        .for_each(|(key, text)| storage.write(&format!("ringscope/{key}"), text).unwrap());
    storage
}

#[test]
fn a_finished_lesson_stays_finished_and_its_old_answers_do_not_attach_to_new_questions() {
    let storage = browser(&[
        ("lesson/05-stale-read", "goals yes yes\nanswers 1 0 2\n"),
        ("lesson/05-stale-read#2", "goals no\nanswers - -\n"),
        ("lesson/01-ring", "goals yes no\nanswers 1 -\n"),
        ("lesson/02-vnodes#2", "goals no\nanswers -\n"),
    ]);
    let standings = ["05-stale-read", "01-ring", "02-vnodes"]
        .map(|it| Progress::read(&storage).standing(&entry(it)));
    assert_eq!(standings, [Standing::Done, Standing::Begun, Standing::New]);
    for entry in course("").lessons() {
        let lesson = Lesson::parse(&text_of(entry)).unwrap();
        let storage = browser(&[(&format!("lesson/{}", entry.name()), "goals yes\nanswers 1\n")]);
        assert_eq!(StoredProgress::of(&storage, entry.name(), &lesson), StoredProgress::default());
    }
}

#[test]
fn continue_leads_on_from_the_last_entry_and_returns_to_skipped_ones_at_the_end() {
    let course = course("");
    let entries: Vec<&Listed> = course.chapters[0].entries.iter().collect();
    let next = |storage: &MemoryTexts| Progress::read(storage).next(&entries).map(Listed::name);
    let mut storage = MemoryTexts::default();
    assert_eq!(next(&storage), Some("chapter-ring"));
    note_opened(&mut storage, entries[0]);
    assert_eq!(next(&storage), Some("01-ring"));
    note_opened(&mut storage, &entry("even-it-out"));
    assert_eq!(next(&storage), Some("even-it-out"));
    Record::of(|star| star == 0).add_to(&mut storage, "even-it-out");
    assert_eq!(next(&storage), Some("01-ring"));
}

#[test]
fn a_file_adds_its_progress_to_that_of_another_browser() {
    let first = browser(&[
        ("lesson/05-stale-read", "goals yes no\nanswers 1 - A,C\n"),
        ("lesson/05-stale-read#2", "goals yes no\nanswers 0 2\n"),
        ("lesson/https://example.org/a.md#top", "goals yes\nanswers\n"),
        ("challenge/zombie", "broken par"),
        ("course/sections", "chapter-ring"),
        ("course/last", "zombie"),
    ]);
    let text = file::write(&first);
    let mut empty = MemoryTexts::default();
    file::add_to(&mut empty, &text).unwrap();
    assert_eq!(file::write(&empty), text);
    assert!(text.contains(r#""revision":1,"goals":[true,false],"answers":["1",null,"A,C"]"#));

    let mut used = browser(&[
        ("lesson/05-stale-read#2", "goals no yes\nanswers 1 -\n"),
        ("challenge/zombie", "broken fixed"),
    ]);
    file::add_to(&mut used, &text).unwrap();
    assert_eq!(
        used.read("ringscope/lesson/05-stale-read#2").unwrap(),
        "goals yes yes\nanswers 1 2\n"
    );
    assert_eq!(Record::read(&used, "zombie").count(), 3);
}

#[test]
fn another_file_or_a_damaged_one_changes_nothing() {
    let text = file::write(&browser(&[("lesson/a", "goals yes\n"), ("challenge/b", "broken")]));
    for (text, cause) in [
        ("{}".to_owned(), "not a file from"),
        (text[..text.len() - 9].to_owned(), "damaged"),
        (text.replace("\"format\":1", "\"format\":2"), "newer version"),
        (text.replace("\"places\":[]", "\"places\":[[\"a\",\"1.x\"]]"), "damaged"),
    ] {
        let mut storage = MemoryTexts::default();
        assert!(file::add_to(&mut storage, &text).unwrap_err().message.contains(cause), "{text}");
        assert_eq!(storage.keys(), [""; 0]);
    }
}

#[test]
fn loaded_code_stays_within_reach_beside_a_draft() {
    let [mut home, mut laptop] = [(); 2].map(|()| MemoryTexts::default());
    home.write(&draft_key("build-ring"), "edited").unwrap();
    home.write(&passed_key("build-ring"), "solved").unwrap();
    laptop.write(&draft_key("build-ring"), "begun").unwrap();
    (0..2).for_each(|_| file::add_to(&mut laptop, &file::write(&home)).unwrap());
    file::add_to(&mut home, &file::write(&laptop)).unwrap();
    let versions = |it: &MemoryTexts| {
        let others = SetAside::parse(it.read(&others_key("build-ring")));
        format!("{}: {}", it.read(&draft_key("build-ring")).unwrap(), others.texts().join(" "))
    };
    assert_eq!(
        [versions(&laptop), versions(&home)],
        ["begun: solved edited", "edited: solved begun"]
    );
}

#[test]
fn work_under_a_former_name_is_copied_once_and_again_after_loading() {
    let mut storage = MemoryTexts::default();
    let [db, ds] = ["db", "ds"].map(|course| {
        TaskId::of(&Origin::Address("lab1.md".into()), "", &|it| format!("/{course}/{it}"))
    });
    for name in ["lab1.md", "lab1.md#a1b2", "lab1.md.txt"] {
        storage.write(&draft_key(name), "old").unwrap();
    }
    former::copy_work(&mut storage, &db);
    storage.write(&draft_key(db.name()), "new").unwrap();
    [&db, &ds].iter().for_each(|task| former::copy_work(&mut storage, task));
    let drafts = ["lab1.md", "/db/lab1.md", "/db/lab1.md#a1b2", "/db/lab1.md.txt", "/ds/lab1.md"];
    let drafts = drafts.map(|it| storage.read(&draft_key(it)).unwrap_or_default());
    assert_eq!(drafts, ["old", "new", "old", "", "old"]);
    assert_eq!(storage.read(&others_key(db.name())), None);

    let mut earlier = MemoryTexts::default();
    Record::of(|star| star == 0).add_to(&mut earlier, "lab1.md");
    file::add_to(&mut storage, &file::write(&earlier)).unwrap();
    former::copy_work(&mut storage, &db);
    assert_eq!(Record::read(&storage, db.name()).count(), 1);
}
