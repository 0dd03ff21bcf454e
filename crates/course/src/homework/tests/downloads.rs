//! From the download of a course system to its sheet of grades.

use super::super::*;
use super::{quorums, solved};

#[test]
fn a_path_names_its_sender_and_the_name_of_the_file_cannot_change_that() {
    for (path, expected) in [
        ("cs_10_2_a.zip/Zoë O'Neil_47_assignsubmission_file/a.json", "Moodle Zoë O'Neil 47 false"),
        (r"C:\a\Ann B_47_assignsubmission_file_\bob_1_2_a.json", "Moodle Ann B 47 false"),
        ("ann_47_assignsubmission_file_bob_1_2_a.json", "Moodle ann 47 false"),
        ("Default group_assignsubmission_file/a.json", "Moodle Default group  false"),
        ("müllerzoë_LATE_12_880_Bob_1_assignsubmission_file_.json", "Canvas müllerzoë 12 true"),
        ("doe_jane_late_12_text.html", "Canvas doe_jane 12 true"),
        ("LATE_anon_x7Kq2_880_a-1.json", "Canvas anon x7Kq2 true"),
        ("week_3_ada.json", ""),
        ("ada_2027_01_week.json", ""),
        ("Week_3_1_ada.json", ""),
    ] {
        let sender = Sender::of_path(path)
            .map(|it| format!("{:?} {} {} {}", it.system, it.name, it.id, it.is_late));
        assert_eq!(sender.unwrap_or_default(), expected, "{path}");
    }
}

/// Each file has a path, a typed name, and three or all four points.
fn class(files: &[(&str, &str, usize)]) -> Gradebook {
    let mut book = Gradebook::new(quorums());
    for &(path, typed, score) in files {
        let mut submission = Submission { score, ..solved(&quorums(), typed) };
        submission.tasks[0].proofs.truncate(score - 3);
        book.add(path, Ok(submission));
    }
    book
}

fn filled(sheet: &str, book: &Gradebook) -> Filled {
    let sheet = Sheet::parse(sheet).unwrap();
    sheet.fill(book, sheet.heading_for(&book.assignment.title).unwrap()).unwrap()
}

#[test]
fn each_student_with_the_same_file_gets_a_row_and_a_note() {
    let book = class(&[
        ("byronada_1_7_a.json", "Ada Byron", 4),
        ("again/byronada_1_7_a.json", "Ada Byron", 4),
        ("eve_LATE_2_8_a.json", "Ada Byron", 4),
        ("eve_3_9_a.json", "Eve", 3),
    ]);
    let rows = book.rows.iter().zip(book.notes());
    let rows =
        rows.map(|(it, notes)| format!("{} {}: {}", it.student, it.score(), notes.join(" ")));
    assert_eq!(
        rows.collect::<Vec<_>>(),
        [
            "byronada 4: Same work as eve.",
            "byronada 4: Same file as byronada_1_7_a.json.",
            "eve 4: Late. Typed name: Ada Byron. Same work as byronada.",
            "eve 3: "
        ]
    );
}

#[test]
fn equal_work_is_named_unless_it_is_just_right() {
    let text = "# Two\nSource: Notes\n```predict\nHow many?\nnumber: 1\nwhy: So.\n```";
    let tasks = vec![Task::new("two", text.to_owned())];
    let mut book = Gradebook::new(Assignment { tasks, ..quorums() });
    for (id, (name, answer)) in [
        ("Ann", "1"),
        ("Bob", "1"),
        ("Cy", "17"),
        ("Di", "17"),
        ("Ed", "2"),
        ("Flo", ""),
        ("Gus", ""),
    ]
    .into_iter()
    .enumerate()
    {
        let mut work = Submission::new(&book.assignment.title, name);
        work.give("two", Point::Question(0), answer);
        work.score = usize::from(answer == "1");
        book.add(&format!("{name}_{}_assignsubmission_file/a.json", id + 1), Ok(work));
    }
    assert_eq!(book.notes().concat(), ["Same work as Di.", "Same work as Cy."]);
    let (_, notes) = in_moodle(&[("Ann", ""), ("Bob", ""), ("Cy", ""), ("Di", "")], "1", &book);
    assert!(notes.contains("Equal work, so check these grades: Cy = Di"), "{notes}");
}

#[test]
fn a_file_with_the_name_of_another_student_gets_no_grade_except_in_a_group() {
    let book = class(&[
        ("Ada Byron_1_assignsubmission_file/a.json", "Ada Byron", 4),
        ("Eve_2_assignsubmission_file/a.json", "byron, ada", 4),
        ("Red_9_assignsubmission_file/a.json", "Di", 4),
        ("Flo_5_assignsubmission_file/a.json", "Gus", 4),
    ]);
    let students = [
        ("Ada Byron", ""),
        ("Eve", ""),
        ("Cy", "Red"),
        ("Di", "Red"),
        ("Flo", "Blue"),
        ("Gus", "Blue"),
    ];
    let (grades, notes) = in_moodle(&students, "4", &book);
    assert_eq!(grades, ["4.00", "", "4.00", "4.00", "4.00", ""]);
    assert!(notes.contains("the name of another student: Eve (Ada Byron)"), "{notes}");
}

#[test]
fn students_with_a_grade_of_0_are_listed_for_moodle() {
    let mut book = class(&[("Ada_1_assignsubmission_file/a.json", "Ada", 4)]);
    book.add("Bob_2_assignsubmission_file/a.json", Ok(Submission::new(&quorums().title, "Bob")));
    let (grades, notes) = in_moodle(&[("Ada", ""), ("Bob", "")], "4", &book);
    assert_eq!(grades, ["4.00", "0.00"]);
    assert!(notes.contains("grade of 0, so enter these yourself: Bob"), "{notes}");
}

#[test]
fn moodles_page_for_an_empty_text_is_no_submission() {
    let path = "Ada_1_assignsubmission_onlinetext/onlinetext.html";
    let page = |body: &str| format!("<!DOCTYPE html><html><body>{body}</body></html>");
    assert!(["", "<p>&nbsp;<br></p>\n"].iter().all(|it| download::is_empty_text(path, &page(it))));
    assert!(
        ["<p>#submission=eN</p>", "<a href=x></a>"]
            .iter()
            .all(|it| !download::is_empty_text(path, &page(it)))
    );
    assert!(!download::is_empty_text("Ada_1_assignsubmission_file/a.json", ""));
}

#[test]
fn moodles_sheet_gets_the_best_result_however_it_was_saved() {
    let book = class(&[
        ("Zoe\u{308} ONeil_1_assignsubmission_file/a.json", "zoe", 4),
        ("Zoe\u{308} ONeil_1_assignsubmission_file/b.json", "zoe", 3),
        ("Teilnehmerin_2_assignsubmission_file/a.json", "bob", 3),
        ("Rot_5_assignsubmission_file/a.json", "rot", 3),
        ("Blau_5_assignsubmission_file/a.json", "blau", 4),
    ]);
    let sheet = "ID,Vollständiger Name,Gruppe,Bewertung,Bestwertung,Bewertung kann geändert werden,Feedback\n\
        Teilnehmer/in1,Zoë O'Neil,,@,\"10,00\",Ja,\"a\n\"\"b\"\"\"\nTeilnehmer/in2,Bob,,@,\"10,00\",Ja,-\n\
        Teilnehmer/in3,Cy,Rot,@,\"10,00\",Ja,\nTeilnehmer/in4,Di,Rot,,\"10,00\",Nein,\nTeilnehmer/in5,Ed,,,\"10,00\",Ja,\n";
    let expected = format!("\u{FEFF}{}", sheet.replacen('@', "10.00", 1).replace('@', "7.50"));
    for (above, separator) in [("", ","), ("Week 3\n\n", ";"), ("", "\t")] {
        let saved = sheet
            .replace('@', "")
            .replace(',', separator)
            .replace(&format!("{separator}00"), ",00");
        let Filled { csv, notes, .. } = filled(&format!("{above}{saved}\n"), &book);
        assert_eq!(csv, expected);
        assert_eq!(
            notes.iter().filter_map(|it| it.split(": ").nth(1)).collect::<Vec<_>>(),
            ["Blau", "Ed", "Di"]
        );
        assert!(notes[3].contains("Update von Datensätzen zulassen"));
    }
}

#[test]
fn canvass_upload_has_only_the_students_and_the_column_of_the_assignment() {
    let mut book = class(&[("byronada_1_7_a.json", "ada", 3), ("eve_2_8_a.json", "eve", 4)]);
    let text = "LastName,FirstName,ID,Section,Week 30 (8),Homework: week 3 (9),Week 3 Final Score (2026)\n\
        ,,,,,Manual Posting,\n\"    Points Possible\",,,,5.00,\"1,000.00\",(read only)\nByron,Ada,1,A,2.00,1.00,3\nE,Eve,2,A,,EX,\n";
    let Filled { csv, notes, .. } = filled(text, &book);
    let upload = "LastName,FirstName,ID,Section,Homework: week 3 (9)\n,,,,Manual Posting\n\
        \"    Points Possible\",,,,\"1,000.00\"\nByron,Ada,1,A,750.00\nE,Eve,2,A,EX\n";
    assert_eq!(csv, upload);
    assert_eq!(
        filled(&text.replace("    Points ", "\u{a0}\u{a0}\u{a0}\u{a0}Points\u{a0}"), &book).csv,
        upload
    );
    assert!(notes[1].ends_with("Byron, Ada (1.00 → 750.00)"));
    let sheet = Sheet::parse(text).unwrap();
    assert_eq!([sheet.heading_for("week"), sheet.heading_for("8")], [None, Some("Week 30 (8)")]);
    sheet.name_students(&mut book);
    assert_eq!(book.rows[0].student, "Byron, Ada");
    assert!(sheet.fill(&class(&[("ada.json", "Ada Byron", 4)]), "Week 30 (8)").is_err());
}

/// Returns the grades in a Moodle sheet of these names and groups, and its notes.
fn in_moodle(students: &[(&str, &str)], maximum: &str, book: &Gradebook) -> (Vec<String>, String) {
    let line = |(id, (name, group)): (usize, &(&str, &str))| {
        format!("Participant {id},{name},{group},\"{maximum}\",\n")
    };
    let lines: String = (1..).zip(students).map(line).collect();
    let Filled { csv, notes, .. } =
        filled(&format!("Identifier,Full name,Group,Maximum Grade,Grade\n{lines}"), book);
    let grades = csv.lines().skip(1).map(|it| it.rsplit(',').next().unwrap().to_owned());
    (grades.collect(), notes.join("\n"))
}

#[test]
fn a_group_gets_only_its_own_grade() {
    let book = class(&[
        ("T1-11_21_assignsubmission_file/a.json", "a", 4),
        ("T11-1_22_assignsubmission_file/a.json", "b", 3),
        ("RD_23_assignsubmission_file/a.json", "c", 4),
        ("team 2_24_assignsubmission_file/a.json", "d", 3),
    ]);
    let groups = ["T1-11", "T11-1", "R&D", "R/D", "Team-2", "T-111"];
    let (grades, notes) = in_moodle(&groups.map(|it| ("Ada", it)), "100.00", &book);
    assert_eq!(grades, ["100.00", "75.00", "", "", "75.00", ""]);
    assert!(notes.contains("their grades yourself: RD\n"), "{notes}");
    assert!(notes.contains("check these grades: team 2 → Ada\n"), "{notes}");
}

#[test]
fn names_without_latin_letters_differ() {
    let book = class(&[
        ("Иван Петров_1_assignsubmission_file/a.json", "Мария Орлова", 4),
        ("Мария Орлова_2_assignsubmission_file/a.json", "Орлова Мария", 3),
    ]);
    let typed = book.rows.iter().map(|it| it.notes.join(" "));
    assert_eq!(typed.collect::<Vec<_>>(), ["Typed name: Мария Орлова.", ""]);
    let (grades, notes) = in_moodle(&[("Иван Петров", ""), ("Ольга Смирнова", "")], "8", &book);
    assert_eq!(grades, ["8.00", ""]);
    assert!(notes.contains("enter these yourself: Мария Орлова"), "{notes}");
}

#[test]
fn a_maximum_is_read_as_its_system_writes_it_or_refused() {
    let book = class(&[("Ada_1_assignsubmission_file/a.json", "Ada", 3)]);
    for maximum in ["10.000", "10,000", "10", "10.00000"] {
        assert_eq!(in_moodle(&[("Ada", "")], maximum, &book), (vec!["7.50".into()], "".into()));
    }
    let book = class(&[("ada_1_7_a.json", "Ada", 3)]);
    let in_canvas = |maxima: &str| {
        let sheet = Sheet::parse(&format!("ID,Student,Section,Week 3 (9)\n{maxima}\n1,Ada,A,\n"));
        sheet.unwrap().fill(&book, "Week 3 (9)")
    };
    for maximum in ["1000", "1,000.00", "1.000,00", "1\u{a0}000,00"] {
        let Filled { csv, summary, notes } =
            in_canvas(&format!(",Points Possible,,\"{maximum}\"")).unwrap();
        assert!(csv.ends_with(",750.00\n") && summary.contains("scaled") && notes.is_empty());
    }
    for maximum in ["1,000", "1.000", "1.000.000", "ten", "1e3", "inf"] {
        let refusal = in_canvas(&format!(",Points Possible,,\"{maximum}\"")).err().unwrap();
        assert!(refusal.message.contains(maximum));
    }
    for maxima in ["", ",Points Possible,,", ",Points Possible,,0.00"] {
        let Filled { csv, summary, notes } = in_canvas(maxima).unwrap();
        assert!(csv.ends_with(",3.00\n") && !summary.contains("scaled"));
        assert!(notes[0].contains("no maximum"));
    }
}

#[test]
fn a_damaged_entry_of_a_zip_costs_only_itself() {
    let unpacked = |zip: &[u8]| {
        let mut all = Vec::new();
        download::unpack("z", zip, &mut |path, text| {
            all.push(format!("{path} {:?}", text.ok().map(|it| String::from_utf8(it).unwrap())))
        })
        .map(|()| all)
    };
    let mut zip =
        package::zip(&["a_1_2_b", "__MACOSX/._c", "d/_e"].map(|it| (it, "text".to_owned())))
            .unwrap();
    assert!(download::is_from_course_system(&zip) && unpacked(&zip[..zip.len() - 9]).is_err());
    zip[39] ^= 1;
    assert_eq!(unpacked(&zip).unwrap(), ["z/a_1_2_b None", "z/d/_e Some(\"text\")"]);
    let size = zip.windows(4).position(|it| it == b"PK\x01\x02").unwrap() + 24;
    zip[size..size + 4].copy_from_slice(&(600_u32 << 20).to_le_bytes());
    assert!(unpacked(&zip).unwrap_err().message.contains("500 MB"));
}
