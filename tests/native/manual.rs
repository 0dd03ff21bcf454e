//! The manual names only files, functions and pages that exist, and its checklists are true.

use std::fs;
use std::path::{Path, PathBuf};

use ringscope::scenario::Session;
use ringscope_course::chapters::Course;
use ringscope_course::lessons::glossary::Glossary;
use ringscope_course::practice::Kind;

fn at(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

/// Returns the parts of a text that are between backticks.
fn code_in(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

#[test]
fn the_way_of_a_put_leads_through_functions_that_exist() {
    let page = fs::read_to_string(at("docs/architecture.md")).expect("it is there");
    let section = page.split("\n## ").find(|it| it.starts_with("The way of a put"));
    let (mut file, mut source, mut functions) = ("", String::new(), 0);
    for code in code_in(section.expect("it is there")) {
        if code.contains('/') {
            (file, source) = (code, fs::read_to_string(at(code)).expect(code));
        } else if code.starts_with(char::is_lowercase) {
            assert!(source.contains(&format!("fn {code}(")), "{file} has no {code}");
            functions += 1;
        }
    }
    assert!(functions > 20);
}

#[test]
fn the_architecture_names_paths_that_exist() {
    let page = fs::read_to_string(at("docs/architecture.md")).expect("it is there");
    let rows = page.lines().filter(|line| line.starts_with('|'));
    for path in rows.flat_map(code_in).filter(|code| code.contains('/')) {
        assert!(at(path).exists(), "there is no {path}");
    }
}

/// Returns the anchor that GitHub gives a heading.
fn anchor(heading: &str) -> String {
    let words = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
    words.replace(|it: char| !it.is_alphanumeric() && !"-_".contains(it), "")
}

#[test]
fn links_lead_to_files_and_headings_that_exist() {
    let pages = fs::read_dir(at("docs")).expect("it is there").map(|it| it.expect("a file").path());
    let pages = pages.filter(|page| page.extension().is_some_and(|ending| ending == "md"));
    for page in pages.chain([at("README.md")]) {
        let text = fs::read_to_string(&page).expect("it is text");
        let targets = text.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        // Other targets have a scheme, such as `https:` or a lesson's `find:`.
        for target in targets.filter(|target| !target.contains(':')) {
            let (file, heading) = target.split_once('#').unwrap_or((target, ""));
            let file = file.split_once('?').map_or(file, |(file, _)| file);
            let file = if file.is_empty() { page.clone() } else { page.with_file_name(file) };
            let has_heading = |text: String| {
                text.lines().any(|line| line.starts_with('#') && anchor(line) == heading)
            };
            let exists = match heading {
                "" => file.exists(),
                _ => fs::read_to_string(file).is_ok_and(has_heading),
            };
            assert!(exists, "{}: {target}", page.display());
        }
    }
}

#[test]
fn each_step_of_a_checklist_has_its_example() {
    let page = fs::read_to_string(at("docs/contributing.md")).expect("it is there");
    let (_, checklists) = page.split_once("\n## Checklists").expect("it is there");
    let rows: Vec<&str> =
        checklists.lines().filter(|line| line.starts_with(char::is_numeric)).collect();
    assert!(rows.len() > 30);
    for row in rows {
        let [file, example, ..] = code_in(row).collect::<Vec<_>>()[..] else { panic!("{row}") };
        assert!(fs::read_to_string(at(file)).expect(file).contains(example), "{file}: {example}");
    }
}

#[test]
fn the_readme_and_the_front_page_of_the_documentation_lead_to_every_page() {
    assert!(fs::read_to_string(at("README.md")).expect("it is there").contains("(docs/README.md)"));
    for front in ["docs/README.md", "src/lib.rs"] {
        let text = fs::read_to_string(at(front)).expect("it is there");
        for page in fs::read_dir(at("docs")).expect("it is there") {
            let name = page.expect("a file").file_name().into_string().expect("a plain name");
            let is_other_page = name.ends_with(".md") && !front.ends_with(&name);
            assert!(!is_other_page || text.contains(&name), "{front} lacks {name}");
        }
    }
}

#[test]
fn help_needs_no_cluster() {
    let output = Session::default().run_script("help crash\n---\n").expect("it runs");
    assert!(output.lines().any(|it| it.starts_with("crash ")), "{output}");
}

/// `UPDATE_GOLDENFILES=1` writes the terms again, below the page's introduction.
#[test]
fn the_glossary_has_the_terms_of_the_page() {
    let read = |path| fs::read_to_string(at(path)).expect(path);
    let (page, Glossary(terms)) =
        (read("docs/glossary.md"), Glossary::read(&read("www/text/glossary-en.txt")));
    let terms: String =
        terms.iter().map(|it| format!("\n## {}\n\n{}\n", it.name, it.meaning)).collect();
    let expected = format!("{}{terms}", page.split("\n## ").next().expect("it has a start"));
    match std::env::var_os("UPDATE_GOLDENFILES") {
        Some(_) => fs::write(at("docs/glossary.md"), expected).expect("it can be written"),
        None => assert_eq!(page, expected),
    }
}

#[test]
fn the_topics_name_each_lesson_and_each_kind_of_exercise() {
    let page = fs::read_to_string(at("docs/systems.md")).expect("it is there");
    let course = Course::read(&fs::read_to_string(at("lessons/index.txt")).expect("it is there"));
    let mut names =
        Vec::from_iter(course.lessons().map(|it| it.name()).chain(Kind::ALL.map(Kind::name)));
    let rows = page.lines().filter(|it| it.starts_with('|'));
    let mut named = Vec::from_iter(rows.flat_map(code_in));
    for list in [&mut names, &mut named] {
        list.sort();
        list.dedup();
    }
    assert_eq!(named, names);
}

#[test]
fn a_link_to_a_lesson_or_an_exercise_has_its_title_or_its_name() {
    let page = fs::read_to_string(at("docs/systems.md")).expect("it is there");
    let course = Course::read(&fs::read_to_string(at("lessons/index.txt")).expect("it is there"));
    let lessons = course.lessons().map(|it| ("lesson", it.name(), it.title.as_str()));
    let exercises = Kind::ALL.map(|it| ("practice", it.name(), it.title()));
    let links = lessons.chain(exercises).flat_map(|(parameter, name, title)| {
        [title.to_owned(), format!("`{name}`")]
            .map(|label| format!("[{label}](../index.html?{parameter}={name})"))
    });
    let right: usize = links.map(|link| page.matches(&link).count()).sum();
    assert!(right > 50);
    assert_eq!(right, page.matches("index.html?").count());
}

#[test]
fn the_scenario_of_global_tables_finds_its_stale_read() {
    let page = fs::read_to_string(at("docs/dynamodb.md")).expect("it is there");
    let script = page.split("```text\n").nth(1).and_then(|rest| rest.split("```").next());
    let script = format!("cluster\n{}---\n", script.expect("it has one"));
    let output = Session::default().run_script(&script).expect("it runs");
    assert!(
        output.contains("ReplicationLatency") && output.contains("not linearizable"),
        "{output}"
    );
}
