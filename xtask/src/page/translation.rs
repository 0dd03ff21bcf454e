//! Joins the texts of a translated lesson or challenge with the commands of the English one.
//!
//! The file of a translation has the prose, and of each block only the lines that a reader sees, in
//! their order. It leaves out a block without such lines. Tests of other crates include this
//! module, so it uses only `std`.

use std::fs;
use std::path::Path;

/// A paragraph, or a block with its opening fence.
struct Piece<'a> {
    fence: Option<&'a str>,
    /// Each is a line, with the lines that continue its sentence.
    entries: Vec<Vec<&'a str>>,
}

impl Piece<'_> {
    fn kind(&self) -> &str {
        self.fence.unwrap_or_default().trim_start_matches('`').split(' ').next().unwrap_or_default()
    }

    /// Whether a line of this piece is the same in all languages.
    fn is_shared(&self, line: &str) -> bool {
        let begins = |words: &[&str]| words.iter().any(|word| line.starts_with(word));
        match self.kind() {
            "" => begins(&["Source:", "Lesson:"]),
            "solution" | "rules" | "options" | "attack" | "js" | "view" => true,
            "setup" => !begins(&["#"]),
            "try" => !begins(&["button:", "turn:"]),
            "goal" => begins(&["see ", "spoil ", "hold ", "lack "]),
            "task" => begins(&["find:", "item:", "view:"]),
            "fix" => begins(&["set:", "attack:"]),
            "control" => line.contains(" | ") && !line.contains(" => "),
            "clients" => begins(&[" "]),
            "action" => !self.entries[0].contains(&line),
            _ => false,
        }
    }

    /// Whether a line continues the entry before it.
    fn continues(&self, line: &str) -> bool {
        let keys = ["because:", "instead:", "fails:", "holds:"];
        let begins = |line: &str| {
            self.is_shared(line)
                || line.contains(" => ")
                || keys.iter().any(|it| line.starts_with(it))
        };
        let is_open = |last: &Vec<&str>| !self.is_shared(last[0]) && !last[0].contains(" => ");
        self.entries.last().is_some_and(|last| match self.kind() {
            "goal" | "task" | "fix" => is_open(last) && !begins(line),
            "" => !self.is_shared(last[0]) && !self.is_shared(line),
            "predict" | "tips" => true,
            _ => false,
        })
    }
}

fn pieces(text: &str) -> Vec<Piece<'_>> {
    let mut all: Vec<Piece<'_>> = Vec::new();
    let mut is_open = false;
    for line in text.lines() {
        let is_in_block = is_open && all.last().is_some_and(|it| it.fence.is_some());
        let is_fence = line.starts_with("```");
        if is_fence && !is_in_block {
            all.push(Piece { fence: Some(line), entries: Vec::new() });
            is_open = true;
        } else if is_fence || line.is_empty() && !is_in_block {
            is_open = false;
        } else {
            if !is_open {
                all.push(Piece { fence: None, entries: Vec::new() });
                is_open = true;
            }
            let piece = all.last_mut().expect("one is open");
            match piece.continues(line) {
                true => piece.entries.last_mut().expect("it has one").push(line),
                false => piece.entries.push(vec![line]),
            }
        }
    }
    all
}

/// Returns the whole translated file.
///
/// # Errors
/// If the translation has other paragraphs, blocks or texts than the English file.
pub fn join(english: &str, translation: &str) -> Result<String, String> {
    let mut translated = pieces(translation).into_iter();
    let mut joined = Vec::new();
    for mut piece in pieces(english) {
        // Its other lines check the English texts of the view.
        if piece.kind() == "view" {
            piece.entries.retain(|it| it[0].starts_with("overlap:"));
        }
        let mut texts = Vec::new().into_iter();
        let place = piece.entries.iter().map(|it| it[0]).find(|line| !piece.is_shared(line));
        let mismatch =
            || format!("its texts do not fit the English ones at {:?}", place.unwrap_or_default());
        if place.is_some() {
            texts = translated
                .next()
                .filter(|it| it.fence == piece.fence)
                .ok_or_else(mismatch)?
                .entries
                .into_iter();
        }
        let mut lines: Vec<&str> = piece.fence.into_iter().collect();
        for entry in &piece.entries {
            match piece.is_shared(entry[0]) {
                true => lines.extend(entry),
                false => lines.extend(texts.next().ok_or_else(mismatch)?),
            }
        }
        if texts.next().is_some() {
            return Err(mismatch());
        }
        lines.extend(piece.fence.map(|_| "```"));
        joined.push(lines.join("\n") + "\n");
    }
    match translated.next() {
        Some(_) => Err("it goes on after the end of the English file".to_owned()),
        None => Ok(joined.join("\n")),
    }
}

/// Reads a file below `lessons`, whole: one in the folder of a language is joined with the file of the
/// same name beside that folder.
///
/// # Errors
/// If it cannot be read or joined.
pub fn read_whole(file: &Path) -> Result<String, String> {
    let read = |file: &Path| fs::read_to_string(file).map_err(|error| error.to_string());
    let language = file.parent().filter(|it| it.file_name().is_some_and(|name| name.len() == 2));
    let whole = match language.zip(file.file_name()) {
        Some((folder, name)) if file.extension().is_some_and(|it| it == "md") => {
            read(&folder.with_file_name(name)).and_then(|english| join(&english, &read(file)?))
        }
        _ => read(file),
    };
    whole.map_err(|error| format!("{}: {error}", file.display()))
}
