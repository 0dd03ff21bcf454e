//! A course system's own sheet of grades. It gets the points, and keeps all other cells.
//!
//! | system | sheet | source |
//! |---|---|---|
//! | Moodle | the grading worksheet of one assignment | `mod/assign/gradingtable.php`, `feedback/offline` |
//! | Canvas | the export of the gradebook | `lib/gradebook_exporter.rb`, `gradebook_importer.rb` |

use super::gradebook::same_file;
use super::sender::{Sender, System, letters};
use super::{Gradebook, Row};
use crate::text;
use ringscope_engine::base::{Error, Result, SortedMap, joined};
use ringscope_files::{read_cells, write_cells};

// Moodle writes its headings in the user's language. These are the English and the German ones.
const ID: &[&str] = &["identifier", "id"];
const NAME: &[&str] = &["full name", "vollständiger name", "student"];
const GROUP: &[&str] = &["group", "gruppe"];
const GRADE: &[&str] = &["grade", "bewertung"];
const MAXIMUM: &[&str] = &["maximum grade", "bestwertung"];
const SCALE: &[&str] = &["scale", "skala"];
const CAN_CHANGE: &[&str] = &["grade can be changed", "bewertung kann geändert werden"];

pub struct Sheet {
    system: System,
    head: Vec<String>,
    lines: Vec<Vec<String>>,
    /// The place of each student's line.
    by_id: SortedMap<String, usize>,
    by_group: SortedMap<String, Vec<usize>>,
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

fn is_among(cell: &str, words: &[&str]) -> bool {
    words.contains(&&*cell.trim().to_lowercase())
}

/// Reads a number with a decimal point or comma, and with separators of thousands.
fn number(cell: &str) -> Option<f64> {
    let decimals = cell.trim().rsplit_once(['.', ',']).filter(|it| it.1.len() != 3);
    let (whole, decimals) = decimals.unwrap_or((cell, ""));
    format!("{}.{decimals}", whole.replace(['.', ',', ' ', '\u{a0}', '\u{202f}'], "")).parse().ok()
}

/// Returns a title in lower case, with a space around each word.
fn words(title: &str) -> String {
    let words = title.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
    format!(" {} ", joined(words, " ").to_lowercase())
}

/// Returns a group's name without the signs, which Moodle removes in paths.
fn group(name: &str) -> String {
    words(name).replace(' ', "")
}

fn system_of(head: &[String]) -> Option<System> {
    let has = |names: &[&str]| head.iter().any(|it| is_among(it, names));
    match has(ID) {
        true if has(&["student", "lastname"]) && has(&["section"]) => Some(System::Canvas),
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
        let (lines, (by_id, by_group, maxima)) = (rows.collect(), Default::default());
        let mut sheet = Self { system, head, lines, by_id, by_group, maxima };
        if system == System::Moodle && sheet.column(MAXIMUM).is_none() {
            return Err(Error::refused(text!(
                "this assignment has a scale: in Moodle, set its type of grade to points"
            )));
        }
        for at in 0..sheet.lines.len() {
            let id = sheet.cell(at, ID).trim_start_matches(|it: char| !it.is_ascii_digit());
            if !id.is_empty() {
                sheet.by_id.insert(id.to_owned(), at);
                sheet.by_group.get_or_default(group(sheet.cell(at, GROUP))).push(at);
            } else if is_among(&sheet.lines[at][0], &["points possible"]) {
                sheet.maxima = Some(at);
            }
        }
        sheet.by_group.remove(&String::new());
        Ok(sheet)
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
                id.is_some_and(|it| number(it.1).is_some()) && !is_total
            }
        };
        self.head.iter().enumerate().filter(is_assignment).map(|it| it.1.as_str()).collect()
    }

    /// Returns the one heading that has this title, or else the one that contains it.
    pub fn heading_for(&self, title: &str) -> Option<&str> {
        let (all, title) = (self.assignments(), words(title));
        let only = |fits: &dyn Fn(&str) -> bool| {
            let mut fitting = all.iter().copied().filter(|it| fits(it));
            fitting.next().filter(|_| fitting.next().is_none())
        };
        only(&|it| it.rsplit_once('(').is_none_or(|it| words(it.0) == title))
            .or_else(|| only(&|it| words(it).contains(&title)))
    }

    /// Returns the line of a student, or the lines of a group's members.
    fn lines_of(&self, sender: Option<&Sender>) -> Vec<usize> {
        let Some(Sender { name, id, .. }) = sender.filter(|it| it.system == self.system) else {
            return Vec::new();
        };
        // Moodle numbers groups like students. In blind marking, the name is the first word of the identifier.
        let is_named = |at: &usize| {
            let (name, full) = (letters(name), self.cell(*at, NAME));
            self.system == System::Canvas
                || !full.is_empty() && name.ends_with(&letters(full))
                || (name + id).ends_with(&letters(self.cell(*at, ID)))
        };
        let members = self.by_group.get(&group(name)).cloned();
        members
            .unwrap_or_else(|| self.by_id.get(id).copied().filter(is_named).into_iter().collect())
    }

    /// Replaces the names from paths, such as `oneilsamantha`, by those of the sheet. Moodle says only
    /// here who is late.
    pub fn name_students(&self, book: &mut Gradebook) {
        let (mut renamed, late) = (SortedMap::default(), text!("Late.").to_owned());
        for row in &mut book.rows {
            let [line] = self.lines_of(row.sender.as_ref())[..] else { continue };
            renamed.insert(same_file(&row.student), same_file(&self.name(line)));
            row.student = self.name(line);
            let status = words(self.cell(line, &["status"]));
            if [" late ", " zu spät "].iter().any(|it| status.contains(it))
                && !row.notes.contains(&late)
            {
                row.notes.push(late.clone());
            }
        }
        for note in book.rows.iter_mut().flat_map(|it| &mut it.notes) {
            renamed.get(note).into_iter().for_each(|new| note.clone_from(new));
        }
    }

    /// Enters each student's best result under a heading, scaled to the sheet's maximum.
    ///
    /// # Errors
    /// If no submission is that of a student in the sheet.
    pub fn fill(&self, book: &Gradebook, heading: &str) -> Result<Filled> {
        let (mut best, mut unknown) = (vec![None::<&Row>; self.lines.len()], Vec::new());
        for row in &book.rows {
            let lines = self.lines_of(row.sender.as_ref());
            unknown.extend(lines.is_empty().then(|| row.student.clone()));
            for at in lines {
                best[at] = best[at].filter(|it| it.score() >= row.score()).or(Some(row));
            }
        }
        let column = self.head.iter().position(|it| it == heading);
        let column = column.filter(|_| unknown.len() < book.rows.len()).ok_or_else(|| {
            Error::invalid(text!(
                "no submission belongs to a student of this sheet. Download both from the same assignment, and keep the names of the files"
            ))
        })?;
        let (mut lines, mut count) = (self.lines.clone(), 0);
        let [mut missing, mut closed, mut replaced] = [const { Vec::new() }; 3];
        for &at in self.by_id.values() {
            let (line, name) = (&mut lines[at], self.name(at));
            line.resize(line.len().max(self.head.len()), String::new());
            let cell = &mut line[column];
            let is_closed = is_among(cell, &["ex", "n/a"])
                || is_among(self.cell(at, CAN_CHANGE), &["no", "nein"]);
            match best[at] {
                None => missing.push(name),
                Some(_) if is_closed => closed.push(name),
                Some(row) => {
                    let grade = scaled(row, number(self.maximum(at, column)));
                    if !cell.trim().is_empty() && number(cell) != number(&grade) {
                        replaced.push(format!("{name} ({cell} → {grade})"));
                    }
                    (*cell, count) = (grade, count + 1);
                }
            }
        }
        let mut csv = String::from('\u{FEFF}');
        [&self.head].into_iter().chain(&lines).for_each(|it| write_cells(it, &mut csv));
        let notes = [
            (text!("Not in the sheet, so enter these yourself:"), unknown),
            (text!("No graded submission, so unchanged:"), missing),
            (text!("Excused or locked, so unchanged:"), closed),
            (text!("An earlier grade is replaced:"), replaced),
        ];
        let notes = notes.iter().filter(|it| !it.1.is_empty());
        Ok(Filled {
            csv,
            summary: text!(
                "Students with a grade in the column “{heading}”: {count} of {all}. Each gets the best of their submissions, scaled to the column’s maximum.",
                heading,
                count,
                all = self.by_id.len()
            ),
            notes: notes.map(|(why, names)| format!("{why} {}", names.join("; "))).collect(),
        })
    }
}

/// Without a maximum, as for extra credit, the grade is the number of points.
fn scaled(row: &Row, maximum: Option<f64>) -> String {
    let factor = maximum.filter(|it| *it > 0.0).map_or(1.0, |it| it / row.most().max(1) as f64);
    let hundredths = (row.score() as f64 * factor * 100.0).round() as u64;
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}
