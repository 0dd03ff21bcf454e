//! Assigns the pieces of the engine to files, by what each entrance of the page needs.
//!
//! Parts share code in hundreds of pieces, and a request for each would take too long.

use super::ENGINE;
use std::collections::{BTreeMap, BTreeSet};

/// The entrances that need more than the main file, each with its part. `www/entrance` requests
/// their files at once, except those of a figure.
pub const ENTRANCES: [(&str, &str); 4] =
    [("lesson", "lessons"), ("run", "run"), ("figure", "figure"), ("exercise", "practice")];

/// The names of the parts of `src/ui/views` begin like this. A figure loads them, and must not fetch
/// lessons, links or panels with them.
const VIEW: &str = "view_";

/// Size in bytes from which shared code has a file of its own, so that other parts do not fetch it.
const LARGE: u64 = 32 << 10;

/// A file that `wasm-split-cli` has written.
pub struct Piece {
    pub file: String,
    pub bytes: u64,
    /// The parts that need it.
    pub parts: Vec<String>,
}

impl Piece {
    fn is_for(&self, part: &str) -> bool {
        self.parts.iter().any(|it| it == part)
    }

    /// Returns the file that this piece goes into. An entrance fetches little that it does not
    /// need.
    fn group(&self) -> String {
        let entrances: Vec<_> = ENTRANCES.iter().filter(|(_, part)| self.is_for(part)).collect();
        let is_for_view = self.parts.iter().any(|part| part.starts_with(VIEW));
        let is_for_game = self.is_for("challenges");
        let name = match entrances[..] {
            // An exercise needs little of a lesson, and a lesson little of an exercise.
            [(_, "practice")] if self.parts.len() == 1 + usize::from(self.is_for("homework")) => {
                "practice"
            }
            [(_, "lessons"), .., (_, "practice")] if is_for_game => "entrances",
            [(_, "lessons"), .., (_, "practice")] => "basics",
            [.., (_, "practice")] if is_for_game => "diagrams",
            [.., (_, "practice")] => "drawings",
            // A link to a challenge is an entrance too, and needs neither scripts nor most of the panels.
            [(_, "lessons")] if is_for_game && !is_for_view => "tasks",
            [(_, "run")] if is_for_game && !is_for_view => "replays",
            [_, ..] if is_for_game => "entrances",
            [(_, part)] if !is_for_view => part,
            [_, ..] => "scripts",
            [] if self.parts.len() == 1 => &self.parts[0],
            [] if self.bytes >= LARGE => self.file.trim_end_matches(".wasm"),
            [] if is_for_view && is_for_game => "entrances",
            [] if is_for_view => "views",
            [] if is_for_game => "games",
            [] => "shared",
        };
        format!("{ENGINE}_{name}.wasm")
    }
}

/// Returns the pieces of each file.
pub fn files(pieces: &[Piece]) -> BTreeMap<String, Vec<&Piece>> {
    let mut files: BTreeMap<_, Vec<_>> = BTreeMap::new();
    pieces.iter().for_each(|piece| files.entry(piece.group()).or_default().push(piece));
    files
}

/// Returns the files that each part needs.
pub fn needs(pieces: &[Piece]) -> BTreeMap<&str, BTreeSet<String>> {
    let mut needs: BTreeMap<&str, BTreeSet<_>> = BTreeMap::new();
    for piece in pieces {
        piece
            .parts
            .iter()
            .for_each(|part| _ = needs.entry(part).or_default().insert(piece.group()));
    }
    needs
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entrance_fetches_only_its_own_pieces() {
        let all = [
            ("lessons run data", 1, "scripts"),
            ("lessons data", 1, "lessons"),
            ("api data", 1, "shared"),
            ("api editor", LARGE, "chunk_4"),
            ("challenges data", 1, "games"),
            ("challenges lessons", 1, "tasks"),
            ("challenges figure lessons run", 1, "entrances"),
            ("data", 1, "data"),
            ("run", 1, "run"),
            ("practice", 1, "practice"),
            ("homework practice", 1, "practice"),
            ("practice view_others", 1, "drawings"),
            ("figure practice", 1, "drawings"),
            ("challenges practice", 1, "diagrams"),
            ("lessons practice", 1, "basics"),
        ];
        let pieces = all.map(|(parts, bytes, group)| {
            let parts = parts.split(' ').map(str::to_owned).collect();
            let piece = Piece { file: "chunk_4.wasm".to_owned(), bytes, parts };
            assert_eq!(piece.group(), format!("engine_{group}.wasm"));
            piece
        });
        let expected = ["engine_entrances.wasm", "engine_run.wasm", "engine_scripts.wasm"];
        assert!(needs(&pieces)["run"].iter().eq(expected));
    }
}
