//! Writes the page around the engine: `index.html` and the files that it names, ready to be served.
//!
//! | in `index.html` | becomes |
//! |---|---|
//! | a style sheet | one file with all that it imports |
//! | a script | a file: a strict content security policy runs no inline ones |
//! | `<include src="…">` | the contents of that file |
//! | a link for Trunk (`data-trunk`) | nothing |
//!
//! esbuild minifies them. Each name contains a hash of the file, so that browsers may cache it
//! forever.

use super::{Build, ENGINE, engine_files};
use crate::hosts::{digest, markup, read, read_text, write};
use crate::project::{Project, copy, output};
use anyhow::{Context, Result};
use std::fs;
use std::path::Path;

/// Files and folders that the page fetches while it runs, and their places beside the page.
const COPIED: [(&str, &str); 9] = [
    ("www/data", "data"),
    ("lessons", "lessons"),
    ("www/text", "text"),
    ("www/worker.js", "worker.js"),
    ("www/icon.svg", "icon.svg"),
    ("www/manifest.webmanifest", "manifest.webmanifest"),
    ("www/ring-scope.js", "ring-scope.js"),
    ("www/course", "course"),
    ("www/lecturers", "lecturers"),
];

/// Writes the page into a folder that already holds the engine. `pack` compresses with gzip, and
/// `bundle` returns the text of a style sheet or script, with all that it imports.
pub fn write_page(
    project: &Project,
    folder: &Path,
    pack: fn(&[u8]) -> Result<Vec<u8>>,
    bundle: impl Fn(&str) -> Result<String>,
) -> Result<()> {
    let engine = Engine::name(folder, pack)?;
    let asset = |source: &str| write_asset(folder, source, &engine.put_into(&bundle(source)?));
    let html = without_comments(&read_text(&project.at("index.html"))?);
    let html = markup::exchange(&html, "link", |link| match link.get("rel") {
        _ if link.get("data-trunk").is_some() => Ok(Some(String::new())),
        Some("stylesheet") => {
            let name = asset(link.get("href").unwrap_or_default())?;
            Ok(Some(format!("<link rel=\"stylesheet\" href=\"./{name}\">")))
        }
        _ => Ok(None),
    })?;
    let html = markup::exchange(&html, "script", |script| {
        let name = asset(script.get("src").context("a script of index.html has no src")?)?;
        let kind = script.get("type").map_or(String::new(), |kind| format!(" type=\"{kind}\""));
        Ok(Some(format!("<script{kind} src=\"./{name}\"></script>")))
    })?;
    let html = markup::exchange(&html, "include", |piece| {
        read_text(&project.at(piece.get("src").unwrap_or_default())).map(Some)
    })?;
    let (head, body) = html.split_once("</head>").context("index.html has no </head>")?;
    write(&folder.join("index.html"), &[head, &engine.hints(), "</head>", body].concat())?;
    for (from, to) in COPIED {
        copy(&project.at(from), &folder.join(to))?;
    }
    Ok(())
}

/// The engine's files, renamed so that their names contain a hash of their contents.
struct Engine {
    stem: String,
    /// Size of the main file as the page fetches it.
    bytes: usize,
    /// Whether some functions are in a file of their own: `rare.rs`.
    has_rare: bool,
}

impl Engine {
    fn name(folder: &Path, pack: fn(&[u8]) -> Result<Vec<u8>>) -> Result<Self> {
        let files = engine_files(folder)?;
        let contents = files.iter().map(|file| read(&folder.join(file)));
        let contents = contents.collect::<Result<Vec<_>>>()?;
        let stem = format!("ringscope-{}", digest(contents.iter().map(|it| &it[..])));
        let renamed = |file: &str| file.replacen(ENGINE, &stem, 1);
        for file in &files {
            fs::rename(folder.join(file), folder.join(renamed(file)))
                .with_context(|| format!("naming {file}"))?;
        }
        let glue = folder.join(renamed(&format!("{ENGINE}.js")));
        let mut text = read_text(&glue)?;
        for file in files.iter().filter(|file| file.ends_with(".wasm")) {
            text = text.replace(&format!("./{file}"), &format!("./{}", renamed(file)));
        }
        write(&glue, &text)?;
        // Many hosts do not compress wasm, or not well. `www/start.js` unpacks this file.
        let main = folder.join(format!("{stem}_bg.wasm"));
        let packed = pack(&read(&main)?)?;
        fs::write(main.with_extension("wasm.gz"), &packed)
            .with_context(|| format!("compressing {main:?}"))?;
        let has_rare = folder.join(format!("{stem}_rare.wasm")).exists();
        Ok(Self { stem, bytes: packed.len(), has_rare })
    }

    /// Returns links that make the browser fetch the engine at once, before the page's scripts ask
    /// for it.
    fn hints(&self) -> String {
        let stem = &self.stem;
        format!(
            "<link rel=\"modulepreload\" crossorigin href=\"./{stem}.js\">\
             <link rel=\"preload\" as=\"fetch\" crossorigin href=\"./{stem}_bg.wasm.gz\">"
        )
    }

    fn put_into(&self, script: &str) -> String {
        let rare = if self.has_rare { format!("./{}_rare.wasm", self.stem) } else { String::new() };
        script
            .replace("./engine_rare.wasm", &rare)
            .replace("./engine.js", &format!("./{}.js", self.stem))
            .replace("./engine.wasm", &format!("./{}_bg.wasm", self.stem))
            .replace("ENGINE_BYTES", &self.bytes.to_string())
    }
}

/// Bundles a style sheet or script.
pub fn bundled(project: &Project, how: Build, source: &str) -> Result<String> {
    let mut esbuild = project.command("esbuild");
    esbuild.args([source, "--bundle", "--format=esm", "--charset=utf8", "--log-level=warning"]);
    esbuild.arg("--external:./engine.js");
    if how == Build::Release {
        esbuild.arg("--minify");
    }
    output(&mut esbuild).with_context(|| format!("esbuild failed on {source}"))
}

/// Does the same without esbuild: replaces the imports of style sheets by their contents. The
/// page's scripts import only the engine.
pub fn joined(file: &Path) -> Result<String> {
    let mut text = String::new();
    for line in read_text(file)?.lines() {
        match line.strip_prefix("@import \"").and_then(|rest| rest.strip_suffix("\";")) {
            Some(imported) => text += &joined(&file.with_file_name(imported))?,
            None => text.extend([line, "\n"]),
        }
    }
    Ok(text)
}

/// Writes the text of a style sheet or script into a file, and returns its name.
fn write_asset(folder: &Path, source: &str, text: &str) -> Result<String> {
    let file = Path::new(source);
    let part =
        |part: Option<&std::ffi::OsStr>| part.unwrap_or_default().to_string_lossy().into_owned();
    let (stem, end) = (part(file.file_stem()), part(file.extension()));
    let name = format!("{stem}-{}.{end}", digest([text.as_bytes()]));
    write(&folder.join(&name), text)?;
    Ok(name)
}

fn without_comments(html: &str) -> String {
    let mut pieces = html.split("<!--");
    let first = pieces.next().unwrap_or_default().to_owned();
    pieces.fold(first, |text, piece| text + piece.split_once("-->").map_or("", |(_, rest)| rest))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::compress::gzip;

    #[test]
    fn a_style_sheet_has_its_imports_without_esbuild_too() {
        let style = Path::new(env!("CARGO_MANIFEST_DIR")).join("../www/style");
        let page = joined(&style.join("page.css")).unwrap();
        assert!(!page.contains("@import"));
        assert!(page.contains(&read_text(&style.join("share.css")).unwrap()));
    }

    #[test]
    fn comments_are_left_out() {
        assert_eq!(
            without_comments("<!doctype html>a<!-- b <i> -->c<!---->d"),
            "<!doctype html>acd"
        );
    }

    #[test]
    fn the_engine_finds_its_parts_and_keeps_the_names_of_its_imports() {
        let folder = std::env::temp_dir().join(format!("ringscope-engine-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        let glue =
            "fetchPart(\"./engine_panels.wasm\"); imports = { \"./engine_bg.js\": bindings }";
        for (name, text) in
            [("engine.js", glue), ("engine_bg.wasm", "main"), ("engine_panels.wasm", "part")]
        {
            write(&folder.join(name), text).unwrap();
        }
        let Engine { stem, bytes, .. } = Engine::name(&folder, gzip).unwrap();
        let text = read_text(&folder.join(format!("{stem}.js"))).unwrap();
        assert_eq!(text, glue.replace("engine_panels", &format!("{stem}_panels")));
        let packed = read(&folder.join(format!("{stem}_bg.wasm.gz"))).unwrap();
        assert!(packed.starts_with(&[0x1f, 0x8b]) && packed.len() == bytes);
        assert_eq!(read_text(&folder.join(format!("{stem}_panels.wasm"))).unwrap(), "part");
        fs::remove_dir_all(folder).unwrap();
    }

    #[test]
    fn scripts_get_the_names_and_the_size_of_the_engine() {
        let engine = Engine { stem: "ringscope-1".to_owned(), bytes: 12, has_rare: true };
        let script = "import a from \"./engine.js\"; b / ENGINE_BYTES; \"./engine.wasm.gz\"; \"./engine_rare.wasm\"";
        assert_eq!(
            engine.put_into(script),
            "import a from \"./ringscope-1.js\"; b / 12; \"./ringscope-1_bg.wasm.gz\"; \"./ringscope-1_rare.wasm\""
        );
        let whole = Engine { has_rare: false, ..engine };
        assert_eq!(whole.put_into("const RARE = \"./engine_rare.wasm\""), "const RARE = \"\"");
    }
}
