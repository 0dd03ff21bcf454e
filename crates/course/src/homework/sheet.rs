//! A course system's own sheet of grades. It gets the points of one assignment.
//!
//! | system | sheet | source |
//! |---|---|---|
//! | Moodle | the grading worksheet of one assignment | `mod/assign/gradingtable.php`, `feedback/offline` |
//! | Canvas | the export of the gradebook | `lib/gradebook_exporter.rb`, `gradebook_importer.rb` |

use std::collections::BTreeMap;

use super::names::{self, Likeness, words};
use super::sender::{Sender, System};
use super::{Gradebook, Row};
use ringscope_engine::base::{Error, Result, joined};
use ringscope_files::{read_cells, write_cells};
use ringscope_page::text;

// Moodle writes its headings in the user's language. These are the English and the German ones.
const ID: &[&str] = &["identifier", "id"];
const NAME: &[&str] = &["full name", "vollständiger name", "student"];
const GROUP: &[&str] = &["group", "gruppe"];
const GRADE: &[&str] = &["grade", "bewertung"];
const MAXIMUM: &[&str] = &["maximum grade", "bestwertung"];
const SCALE: &[&str] = &["scale", "skala"];
const CAN_CHANGE: &[&str] = &["grade can be changed", "bewertung kann geändert werden"];
const SECTION: &[&str] = &["section"];
/// The headings of what a student may type in the place of a name.
const LOGINS: &[&str] = &[
    "sis user id",
    "sis login id",
    "id number",
    "id-nummer",
    "username",
    "anmeldename",
    "email address",
    "e-mail-adresse",
];

pub struct Sheet {
    system: System,
    head: Vec<String>,
    lines: Vec<Vec<String>>,
    /// The places of each student's lines; usually one.
    by_id: BTreeMap<String, Vec<usize>>,
    /// Those of each group's members: by the same name, and by a similar one.
    by_group: [BTreeMap<String, Vec<usize>>; 2],
    /// Those of the students with each name or login.
    by_name: BTreeMap<String, Vec<usize>>,
    /// The place of Canvas's line with the maximum of each column.
    maxima: Option<usize>,
}

pub struct Filled {
    /// UTF-8 with commas and decimal points, which both systems take in any language.
    pub csv: String,
    /// Says how many grades were entered, and where.
    pub summary: String,
    /// Anything that the lecturer should look at.
    pub notes: Vec<String>,
}

/// The students of a sheet to whom a submission belongs.
enum Owners {
    Lines(Vec<usize>, Likeness),
    SeveralGroups,
    Unknown,
}

/// A reason to look at some students, and their names.
type Note = (&'static str, Vec<String>);

fn is_among(cell: &str, words: &[&str]) -> bool {
    words.contains(&&*joined(cell.split_whitespace(), " ").to_lowercase())
}

/// Reads a number with a decimal point or comma. Canvas also separates thousands, but Moodle never does,
/// and can have three decimals. So `1,000` is a number only in Moodle.
fn number(cell: &str, system: System) -> Option<f64> {
    let cell = cell.replace(char::is_whitespace, "");
    let (whole, decimals) = cell.rsplit_once(['.', ',']).unwrap_or((&cell, ""));
    let sign = cell[whole.len()..].chars().next();
    let may_be_thousands = decimals.len() == 3
        && (1..=3).contains(&whole.len())
        && !whole.starts_with('0')
        && system == System::Canvas;
    let is_unclear = may_be_thousands || sign.is_some_and(|sign| whole.contains(sign));
    let whole = whole.replace(['.', ','], "");
    let has_digits = is_digits(&format!("{whole}{decimals}"));
    format!("{whole}.{decimals}").parse().ok().filter(|_| has_digits && !is_unclear)
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit())
}

fn system_of(head: &[String]) -> Option<System> {
    let has = |names: &[&str]| head.iter().any(|it| is_among(it, names));
    match has(ID) {
        true if has(&["student", "lastname"]) && has(SECTION) => Some(System::Canvas),
        true if has(GRADE) && (has(MAXIMUM) || has(SCALE)) => Some(System::Moodle),
        _ => None,
    }
}

impl Sheet {
    /// # Errors
    /// If the text is another sheet, or has no place for points.
    pub fn parse(text: &str) -> Result<Self> {
        let mut rows = read_cells(text).into_iter();
        let (system, head) = rows.find_map(|it| Some((system_of(&it)?, it))).ok_or_else(|| {
            Error::invalid(text!(
                "this is not a sheet of grades. In Moodle, download the assignment’s grading worksheet, in English or German. In Canvas, export the gradebook"
            ))
        })?;
        let (lines, (by_id, by_group, by_name, maxima)) = (rows.collect(), Default::default());
        let mut sheet = Self { system, head, lines, by_id, by_group, by_name, maxima };
        if system == System::Moodle && sheet.column(MAXIMUM).is_none() {
            return Err(Error::refused(text!(
                "this assignment has a scale: in Moodle, set its type of grade to points"
            )));
        }
        for at in 0..sheet.lines.len() {
            let id = sheet.cell(at, ID).trim_start_matches(|it: char| !it.is_ascii_digit());
            if !id.is_empty() {
                sheet.by_id.entry(id.to_owned()).or_default().push(at);
                sheet.add_to_group(at);
                sheet.add_names(at);
            } else if sheet.lines[at].iter().any(|it| is_among(it, &["points possible"])) {
                sheet.maxima = Some(at);
                // The upload gets this line as Canvas has written it.
                sheet.lines[at].iter_mut().for_each(|it| *it = it.replace('\u{a0}', " "));
            }
        }
        Ok(sheet)
    }

    fn add_to_group(&mut self, line: usize) {
        let keys = [Likeness::Same, Likeness::Similar]
            .map(|likeness| names::of_group(self.cell(line, GROUP), likeness));
        for (groups, key) in self.by_group.iter_mut().zip(keys) {
            if !key.trim().is_empty() {
                groups.entry(key).or_default().push(line);
            }
        }
    }

    fn add_names(&mut self, line: usize) {
        let logins = LOGINS.iter().map(|it| names::of_person(self.cell(line, &[it])));
        let keys: Vec<String> = logins.chain([names::of_person(&self.name(line))]).collect();
        for key in keys.into_iter().filter(|it| !it.is_empty()) {
            self.by_name.entry(key).or_default().push(line);
        }
    }

    /// Returns the name of the student whom a file names, if that is neither one of its owners nor in their
    /// group. Its tasks have the values of that student, so it is probably a copy.
    fn other_author(&self, row: &Row, owners: &[usize]) -> Option<String> {
        let named = self.by_name.get(&names::of_person(&row.submission.student))?;
        let is_own = |line: &usize| {
            let group = self.cell(*line, GROUP);
            owners
                .iter()
                .any(|it| it == line || !group.is_empty() && self.cell(*it, GROUP) == group)
        };
        (!named.iter().any(is_own)).then(|| self.name(named[0]))
    }

    fn column(&self, names: &[&str]) -> Option<usize> {
        self.head.iter().position(|it| is_among(it, names))
    }

    fn cell(&self, line: usize, names: &[&str]) -> &str {
        self.column(names).and_then(|at| self.lines[line].get(at)).map_or("", |it| it.trim())
    }

    fn name(&self, line: usize) -> String {
        match [NAME, &["lastname"], &["firstname"]].map(|it| self.cell(line, it)) {
            ["", "", _] => self.cell(line, ID).to_owned(),
            ["", last, first] => format!("{last}, {first}"),
            [name, ..] => name.to_owned(),
        }
    }

    fn maximum(&self, line: usize, column: usize) -> &str {
        let of_column = self.maxima.and_then(|at| self.lines[at].get(column));
        of_column.map_or_else(|| self.cell(line, MAXIMUM), |it| it.trim())
    }

    /// Returns the headings of the columns that can get points.
    pub fn assignments(&self) -> Vec<&str> {
        // Canvas writes `Week 3 (5012)`. The maximum of a total such as `Final Score (2026)` is `(read only)`.
        let is_assignment = |(at, heading): &(usize, &String)| match self.system {
            System::Moodle => is_among(heading, GRADE),
            System::Canvas => {
                let id = heading.trim().strip_suffix(')').and_then(|it| it.rsplit_once('('));
                let is_total =
                    self.maxima.is_some_and(|line| self.maximum(line, *at).starts_with('('));
                id.is_some_and(|(_, id)| is_digits(id)) && !is_total
            }
        };
        self.head.iter().enumerate().filter(is_assignment).map(|(_, name)| name.as_str()).collect()
    }

    /// Returns the one heading that has this title, or else its words, or else contains these.
    pub fn heading_for(&self, exact: &str) -> Option<&str> {
        let (all, title) = (self.assignments(), words(exact));
        let only = |fits: &dyn Fn(&str) -> bool| {
            let mut fitting = all.iter().copied().filter(|it| fits(it));
            fitting.next().filter(|_| fitting.next().is_none())
        };
        only(&|it| it.rsplit_once('(').is_none_or(|(name, _)| name.trim() == exact.trim()))
            .or_else(|| {
                only(&|it| it.rsplit_once('(').is_some_and(|(name, _)| words(name) == title))
            })
            .or_else(|| only(&|it| words(it).contains(&title)))
    }

    /// Returns the line of a student, or the lines of a group's members. An exact match comes first.
    fn owners(&self, sender: Option<&Sender>) -> Owners {
        let Some(sender) = sender.filter(|it| it.system == self.system) else {
            return Owners::Unknown;
        };
        for (likeness, groups) in
            [Likeness::Same, Likeness::Similar].into_iter().zip(&self.by_group)
        {
            // Moodle numbers groups like students, so a number alone does not name a student.
            let numbered = self.by_id.get(&sender.id).into_iter().flatten().copied();
            let named = numbered.filter(|at| self.likeness(*at, sender) == Some(likeness));
            let named: Vec<usize> = named.collect();
            if !named.is_empty() {
                return Owners::Lines(named, likeness);
            }
            if let Some(members) = groups.get(&names::of_group(&sender.name, likeness)) {
                let is_one =
                    members.iter().all(|at| self.cell(*at, GROUP) == self.cell(members[0], GROUP));
                return if is_one {
                    Owners::Lines(members.clone(), likeness)
                } else {
                    Owners::SeveralGroups
                };
            }
        }
        Owners::Unknown
    }

    /// Compares the name in a line with that of a sender who has the same number.
    fn likeness(&self, line: usize, sender: &Sender) -> Option<Likeness> {
        // In blind marking, the name is the first word of the identifier.
        let blind = self.cell(line, ID).trim_end_matches(|it: char| it.is_ascii_digit());
        let likenesses =
            [self.cell(line, NAME), blind].map(|it| names::of_student(&sender.name, it));
        match self.system {
            System::Moodle => likenesses.into_iter().max().flatten(),
            System::Canvas => Some(Likeness::Same),
        }
    }

    /// Replaces the names from paths, such as `oneilsamantha`, by those of the sheet. Moodle says only
    /// here who is late.
    pub fn name_students(&self, book: &mut Gradebook) {
        for row in &mut book.rows {
            let Owners::Lines(lines, _) = self.owners(row.sender.as_ref()) else { continue };
            let mut notes = Vec::from_iter(self.other_author(row, &lines).map(|name| {
                text!("No grade in the sheet, because the file has the name of {name}.", name)
            }));
            if let [line] = lines[..] {
                row.student = self.name(line);
                let status = words(self.cell(line, &["status"]));
                let is_late = [" late ", " zu spät "].iter().any(|it| status.contains(it));
                notes.extend(is_late.then(|| text!("Late.").to_owned()));
            }
            notes.retain(|it| !row.notes.contains(it));
            row.notes.append(&mut notes);
        }
    }

    /// Returns the best row for each line, and notes on the rows whose owners are not certain.
    fn best_rows<'a>(&self, book: &'a Gradebook) -> (Vec<Option<&'a Row>>, Vec<Note>) {
        let mut best = vec![None::<&Row>; self.lines.len()];
        let [mut unknown, mut unclear, mut similar, mut foreign] = [const { Vec::new() }; 4];
        for row in &book.rows {
            match self.owners(row.sender.as_ref()) {
                Owners::Unknown => unknown.push(row.student.clone()),
                Owners::SeveralGroups => unclear.push(row.student.clone()),
                Owners::Lines(lines, _) if let Some(name) = self.other_author(row, &lines) => {
                    foreign.push(format!("{} ({name})", row.student));
                }
                Owners::Lines(lines, likeness) => {
                    for at in lines {
                        best[at] = best[at].filter(|it| it.score() >= row.score()).or(Some(row));
                        let sender = row.sender.iter().filter(|_| likeness == Likeness::Similar);
                        similar.extend(sender.map(|it| format!("{} → {}", it.name, self.name(at))));
                    }
                }
            }
        }
        let names =
            |group: Vec<usize>| joined(group.into_iter().map(|it| &book.rows[it].student), " = ");
        let flawed = book.rows.iter().filter(|it| it.has_flawed_task).map(|it| it.student.clone());
        let notes = vec![
            (
                text!("The solution of a task fails, so these students may lack points:"),
                flawed.collect(),
            ),
            (text!("No grade for these files, which have the name of another student:"), foreign),
            (
                text!("Equal work, so check these grades:"),
                book.equal_work().into_iter().map(names).collect(),
            ),
            (text!("Not in the sheet, so enter these yourself:"), unknown),
            (text!("Several groups fit these names, so enter their grades yourself:"), unclear),
            (text!("The file has only a similar name, so check these grades:"), similar),
        ];
        (best, notes)
    }

    /// Returns the maximum for a line's grade; `None` if there is none, as for extra credit.
    fn scale(&self, line: usize, column: usize) -> Result<Option<f64>> {
        let maximum = self.maximum(line, column);
        match number(maximum, self.system) {
            None if !maximum.is_empty() => Err(Error::invalid(text!(
                "the maximum “{maximum}” is not a clear number. Write it without separators of thousands, as in 1000.00",
                maximum
            ))),
            number => Ok(number.filter(|it| *it > 0.0)),
        }
    }

    /// Enters each student's best result under a heading, scaled to the sheet's maximum.
    ///
    /// # Errors
    /// If no submission is that of a student in the sheet, or the maximum cannot be read.
    pub fn fill(&self, book: &Gradebook, heading: &str) -> Result<Filled> {
        let (best, mut notes) = self.best_rows(book);
        let is_unknown = |row: &Row| matches!(self.owners(row.sender.as_ref()), Owners::Unknown);
        let column = self.head.iter().position(|it| it == heading);
        let column = column.filter(|_| !book.rows.iter().all(is_unknown)).ok_or_else(|| {
            Error::invalid(text!(
                "no submission belongs to a student of this sheet. Download both from the same assignment, and keep the names of the files"
            ))
        })?;
        let (mut lines, mut count, mut is_scaled) = (self.lines.clone(), 0, true);
        let [mut missing, mut closed, mut replaced, mut zeros] = [const { Vec::new() }; 4];
        for &at in self.by_id.values().flatten() {
            let (line, name) = (&mut lines[at], self.name(at));
            line.resize(line.len().max(self.head.len()), String::new());
            let cell = &mut line[column];
            let is_closed = is_among(cell, &["ex", "n/a"])
                || is_among(self.cell(at, CAN_CHANGE), &["no", "nein"]);
            match best[at] {
                None => missing.push(name),
                Some(_) if is_closed => closed.push(name),
                Some(row) => {
                    let maximum = self.scale(at, column)?;
                    let grade = scaled(row, maximum);
                    let [old, new] = [&*cell, &grade].map(|it| number(it, self.system));
                    if !cell.trim().is_empty() && old != new {
                        replaced.push(format!("{name} ({cell} → {grade})"));
                    }
                    // Since 5.3, Moodle's `process_import_grades` takes a grade of 0 for no grade.
                    if self.system == System::Moodle && new == Some(0.0) && old != new {
                        zeros.push(name);
                    }
                    (*cell, count) = (grade, count + 1);
                    is_scaled &= maximum.is_some();
                }
            }
        }
        notes.extend([
            (text!("No graded submission, so unchanged:"), missing),
            (text!("Excused or locked, so unchanged:"), closed),
            (text!("An earlier grade is replaced:"), replaced),
            (text!("Moodle 5.3 skips an uploaded grade of 0, so enter these yourself:"), zeros),
        ]);
        let notes = notes.iter().filter(|(_, names)| !names.is_empty());
        let notes = notes.map(|(why, names)| format!("{why} {}", names.join("; ")));
        Ok(Filled {
            csv: self.to_csv(&lines, column),
            summary: self.summary(heading, count, is_scaled),
            notes: notes.chain(self.warnings(is_scaled).map(str::to_owned)).collect(),
        })
    }

    fn to_csv(&self, lines: &[Vec<String>], column: usize) -> String {
        // By a byte order mark, a spreadsheet knows the encoding. Older versions of Canvas can refuse one.
        let mut csv = String::from(if self.system == System::Moodle { "\u{FEFF}" } else { "" });
        // Canvas would import each other column too, and so undo the grading since the export. The columns
        // up to the section name the student.
        let last = self.column(SECTION).filter(|_| self.system == System::Canvas);
        let is_kept = |at: usize| at == column || last.is_none_or(|last| at <= last);
        for line in [&self.head].into_iter().chain(lines) {
            let cells = line
                .iter()
                .enumerate()
                .filter(|(at, _)| is_kept(*at))
                .map(|(_, cell)| cell.clone());
            write_cells(&cells.collect::<Vec<_>>(), &mut csv);
        }
        csv
    }

    fn summary(&self, heading: &str, count: usize, is_scaled: bool) -> String {
        let all: usize = self.by_id.values().map(Vec::len).sum();
        match is_scaled {
            true => text!(
                "Students with a grade in the column “{heading}”: {count} of {all}. Each gets the best of their submissions, scaled to the column’s maximum.",
                heading,
                count,
                all
            ),
            false => text!(
                "Students with a grade in the column “{heading}”: {count} of {all}. Each gets the best of their submissions.",
                heading,
                count,
                all
            ),
        }
    }

    /// Returns what the lecturer must know before the upload.
    fn warnings(&self, is_scaled: bool) -> impl Iterator<Item = &'static str> {
        let unscaled = text!(
            "The sheet has no maximum for this column, so the grades are points and not scaled."
        );
        // Moodle reads the dates of a sheet only in English, and takes each other one for too old.
        let overwrite = text!(
            "For the upload, tick “Update von Datensätzen zulassen, die seit dem letzten Upload angepasst wurden”. Otherwise a German Moodle skips each student who already has a grade record."
        );
        let is_german = self.system == System::Moodle && self.column(&GRADE[1..]).is_some();
        [(!is_scaled).then_some(unscaled), is_german.then_some(overwrite)].into_iter().flatten()
    }
}

/// Without a maximum, the grade is the number of points.
fn scaled(row: &Row, maximum: Option<f64>) -> String {
    let factor = maximum.map_or(1.0, |it| it / row.most().max(1) as f64);
    let hundredths = (row.score() as f64 * factor * 100.0).round() as u64;
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}
