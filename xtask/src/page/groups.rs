//! Joins the pieces of the engine into files, by what each entrance of the page needs.
//!
//! Parts share code in hundreds of pieces, and a request for each would take too long. The loader
//! addresses a joined piece by its range of bytes, `./engine_shared.wasm#270-566`: see `www/part.js`.

use super::ENGINE;
use crate::hosts::{read, read_text, write};
use anyhow::{Context, Result, ensure};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// The entrances that need more than the main file, each with its part. `www/entrance` requests
/// the files of the first two at once.
const ENTRANCES: [(&str, &str); 3] = [("lesson", "lessons"), ("run", "run"), ("figure", "figure")];

/// The names of the parts of `src/ui/views` begin like this. A figure loads them, and must not fetch
/// lessons, links or panels with them.
const VIEW: &str = "view_";

/// Size in bytes from which shared code has a file of its own, so that other parts do not fetch it.
const LARGE: usize = 24 << 10;

/// A file that `wasm-split-cli` has written.
pub struct Piece {
    pub file: String,
    /// The parts that need it.
    pub parts: Vec<String>,
}

impl Piece {
    fn is_for(&self, part: &str) -> bool {
        self.parts.iter().any(|it| it == part)
    }

    /// Returns the file that a piece of this size goes into. An entrance fetches little that it does not
    /// need.
    fn group(&self, bytes: usize) -> String {
        let entrances: Vec<_> = ENTRANCES.iter().filter(|(_, part)| self.is_for(part)).collect();
        let is_for_view = self.parts.iter().any(|part| part.starts_with(VIEW));
        let (is_for_game, is_for_text) = (self.is_for("challenges"), self.is_for("markdown"));
        let is_joined = self.parts.len() > 1 && bytes < LARGE;
        let name = match entrances[..] {
            [_, ..] if is_for_text => "entrances",
            // A link to a challenge is an entrance too, and needs neither scripts nor most of the panels.
            [(_, "lessons")] if is_for_game && !is_for_view => "tasks",
            [(_, "run")] if is_for_game && !is_for_view => "replays",
            [_, ..] if is_for_game => "entrances",
            [(_, part)] if !is_for_view => part,
            [_, ..] => "scripts",
            [] if !is_joined => return self.file.clone(),
            [] if is_for_text => "texts",
            [] if is_for_view && is_for_game => "entrances",
            [] if is_for_view => "views",
            [] if is_for_game => "games",
            [] => "shared",
        };
        format!("{ENGINE}_{name}.wasm")
    }
}

/// Joins the pieces in a folder, and lists the files of each entrance in `engine_parts.json`.
pub fn join(folder: &Path, pieces: &[Piece]) -> Result<()> {
    let script = folder.join(format!("{ENGINE}.js"));
    let mut loader = read_text(&script)?;
    let mut files: BTreeMap<String, Vec<u8>> = BTreeMap::new();
    let mut needs: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for piece in pieces {
        let path = folder.join(&piece.file);
        let bytes = read(&path)?;
        fs::remove_file(&path).with_context(|| format!("removing {path:?}"))?;
        let group = piece.group(bytes.len());
        for (entrance, _) in ENTRANCES.iter().filter(|(_, part)| piece.is_for(part)) {
            let needed = needs.entry(entrance).or_default();
            if !needed.contains(&group) {
                needed.push(group.clone());
            }
        }
        let name = format!("\"./{}\"", piece.file);
        ensure!(loader.contains(&name), "the loader does not fetch {}", piece.file);
        let joined = files.entry(group.clone()).or_default();
        let range = format!("{}-{}", joined.len(), joined.len() + bytes.len());
        loader = loader.replace(&name, &format!("\"./{group}#{range}\""));
        joined.extend(bytes);
    }
    for (name, bytes) in files {
        fs::write(folder.join(&name), bytes).with_context(|| format!("writing {name}"))?;
    }
    write(&folder.join(format!("{ENGINE}_parts.json")), &serde_json::to_string(&needs)?)?;
    write(&script, &loader)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entrance_fetches_only_its_own_pieces() {
        let folder = std::env::temp_dir().join(format!("ringscope-groups-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        let large = "x".repeat(LARGE);
        let all = [
            ("chunk_1", "lessons run data", "both"),
            ("chunk_2", "lessons data", "one"),
            ("chunk_3", "api data", "small"),
            ("chunk_4", "api editor", &large),
            ("chunk_5", "challenges data", "turn"),
            ("chunk_6", "challenges lessons", "goal"),
            ("chunk_7", "challenges figure lessons run", "all"),
            ("data", "data", "own"),
            ("lessons", "lessons", "step"),
            ("run", "run", "link"),
        ];
        let mut loader = String::new();
        let pieces = all.map(|(name, parts, text)| {
            let file = format!("engine_{name}.wasm");
            write(&folder.join(&file), text).unwrap();
            loader += &format!("f(\"./{file}\");");
            Piece { file, parts: parts.split(' ').map(str::to_owned).collect() }
        });
        write(&folder.join("engine.js"), &loader).unwrap();
        join(&folder, &pieces).unwrap();
        let text = |name: &str| read_text(&folder.join(name)).unwrap();
        let contents = ["scripts", "lessons", "run", "shared", "data", "chunk_4"]
            .map(|name| text(&format!("engine_{name}.wasm")));
        assert_eq!(contents, ["both", "onestep", "link", "small", "own", &large]);
        let of_game =
            ["games", "tasks", "entrances"].map(|name| text(&format!("engine_{name}.wasm")));
        assert_eq!(of_game, ["turn", "goal", "all"]);
        assert!(text("engine.js").contains("f(\"./engine_lessons.wasm#3-7\");"));
        assert_eq!(
            text("engine_parts.json"),
            concat!(
                r#"{"figure":["engine_entrances.wasm"],"#,
                r#""lesson":["engine_scripts.wasm","engine_lessons.wasm","engine_tasks.wasm","engine_entrances.wasm"],"#,
                r#""run":["engine_scripts.wasm","engine_entrances.wasm","engine_run.wasm"]}"#
            )
        );
        assert!(!folder.join("engine_chunk_1.wasm").exists());
        fs::remove_dir_all(folder).unwrap();
    }
}
