//! Writes the page around the engine: `index.html` and the files that it names, ready to be served.
//!
//! | in `index.html` | becomes |
//! |---|---|
//! | a style sheet | one file with all that it imports |
//! | a script | a file: a strict content security policy runs no inline ones |
//! | the script `entrance-data` | what `www/entrance` needs to know about the build, as JSON |
//! | `<include src="…">` | the contents of that file |
//! | a link for Trunk (`data-trunk`) | nothing |
//!
//! esbuild minifies them. Each name contains a hash of the file, so that browsers may cache it
//! forever.

use super::{Build, ENGINE, engine_files};
use crate::dist::gzip;
use crate::hosts::{digest, markup, read, read_text, write};
use crate::project::{Project, copy, output};
use anyhow::{Context, Result, anyhow, ensure};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, thread};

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

/// The file beside the engine that lists, for each kind of entrance, the parts that it needs. An
/// engine in one file has none.
const ENTRANCE_PARTS: &str = "engine_parts.json";

/// The dictionary with which links to runs are compressed.
const DICTIONARY: &str = "src/ui/share/dictionary.txt";

/// Compresses with gzip.
type Pack = fn(&[u8]) -> Result<Vec<u8>>;

/// Writes the page into a folder that already holds the engine. `pack` compresses the files that an
/// entrance waits for, and `bundle` returns the text of a style sheet or script, with all that it
/// imports.
pub fn write_page(
    project: &Project,
    folder: &Path,
    pack: Pack,
    bundle: impl Fn(&str) -> Result<String>,
) -> Result<()> {
    let engine = Engine::name(folder, pack)?;
    let asset = |source: &str, text: &str| write_asset(folder, source, &engine.put_into(text));
    let html = without_comments(&read_text(&project.at("index.html"))?);
    let html = markup::exchange(&html, "link", |link| match link.get("rel") {
        _ if link.get("data-trunk").is_some() => Ok(Some(String::new())),
        Some("stylesheet") => {
            let source = link.get("href").unwrap_or_default();
            let name = asset(source, &bundle(source)?)?;
            Ok(Some(format!("<link rel=\"stylesheet\" href=\"./{name}\">")))
        }
        _ => Ok(None),
    })?;
    let html = markup::exchange(&html, "script", |script| {
        if script.get("id") == Some("entrance-data") {
            let data = entrance_data(project, &engine)?.to_string().replace('<', "\\u003c");
            return Ok(Some(format!(
                "<script type=\"application/json\" id=\"entrance-data\">{data}</script>"
            )));
        }
        let source = script.get("src").context("a script of index.html has no src")?;
        let text = bundle(source)?;
        let (kind, text) = match script.get("type") {
            Some(kind) => (format!(" type=\"{kind}\""), text),
            // The top-level names of a classic script would be global.
            None => (String::new(), format!("(()=>{{\n{text}\n}})();\n")),
        };
        Ok(Some(format!("<script{kind} src=\"./{}\"></script>", asset(source, &text)?)))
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

/// Returns the type `Build` of `www/entrance/entrance.js`.
fn entrance_data(project: &Project, engine: &Engine) -> Result<Value> {
    Ok(json!({
        "main": engine.main.to_json(),
        "parts": engine.parts.iter().map(|(entrance, files)| {
            (entrance, files.iter().map(WasmFile::to_json).collect::<Vec<_>>())
        }).collect::<BTreeMap<_, _>>(),
        "lessons": lesson_paths(&project.at("lessons"))?,
        "dictionary": read_text(&project.at(DICTIONARY))?,
    }))
}

/// Returns the paths of the lessons that each language's index lists, in its order.
fn lesson_paths(lessons: &Path) -> Result<BTreeMap<String, Vec<String>>> {
    let mut paths = BTreeMap::new();
    for index in crate::hosts::files(lessons)?.iter().filter(|file| file.ends_with("index.txt")) {
        let language = index.parent().and_then(Path::to_str).filter(|name| !name.is_empty());
        let text = read_text(&lessons.join(index))?;
        let listed = text.lines().filter_map(|line| Some(line.split_once('\t')?.0.to_owned()));
        paths.insert(language.unwrap_or("en").to_owned(), listed.collect());
    }
    Ok(paths)
}

/// A wasm file of the engine, which has a compressed copy beside it.
#[derive(Clone, Default)]
struct WasmFile {
    name: String,
    bytes: usize,
    packed_bytes: usize,
}

impl WasmFile {
    /// Writes the compressed copy. Many hosts do not compress wasm, or not well, so the page
    /// unpacks this copy itself.
    fn pack(folder: &Path, name: String, pack: Pack) -> Result<Self> {
        let wasm = read(&folder.join(&name))?;
        let packed = pack(&wasm)?;
        fs::write(folder.join(format!("{name}.gz")), &packed)
            .with_context(|| format!("compressing {name}"))?;
        Ok(Self { name, bytes: wasm.len(), packed_bytes: packed.len() })
    }

    fn to_json(&self) -> Value {
        json!({ "name": self.name, "bytes": self.bytes, "packedBytes": self.packed_bytes })
    }
}

/// Reads and removes [`ENTRANCE_PARTS`].
fn take_entrance_parts(folder: &Path) -> Result<BTreeMap<String, Vec<String>>> {
    let file = folder.join(ENTRANCE_PARTS);
    if !file.exists() {
        return Ok(BTreeMap::new());
    }
    let parts = serde_json::from_slice(&read(&file)?).context(ENTRANCE_PARTS)?;
    fs::remove_file(&file).with_context(|| format!("removing {file:?}"))?;
    Ok(parts)
}

/// The engine's files, renamed so that their names contain a hash of their contents.
#[derive(Default)]
struct Engine {
    stem: String,
    main: WasmFile,
    /// For each kind of entrance, the parts that it needs.
    parts: BTreeMap<String, Vec<WasmFile>>,
}

impl Engine {
    fn name(folder: &Path, pack: Pack) -> Result<Self> {
        let needed = take_entrance_parts(folder)?;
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
        let wasm_files = files.iter().filter(|file| file.ends_with(".wasm"));
        for file in wasm_files.clone() {
            text = text.replace(&format!("./{file}"), &format!("./{}", renamed(file)));
        }
        write(&glue, &text)?;
        let main = format!("{ENGINE}_bg.wasm");
        let is_awaited =
            |file: &String| *file == main || needed.values().flatten().any(|it| it == file);
        let (awaited, later): (Vec<_>, Vec<_>) = wasm_files.partition(|file| is_awaited(file));
        let packed = thread::scope(|scope| -> Result<BTreeMap<_, _>> {
            let start = |file: &String| {
                let name = renamed(file);
                scope.spawn(move || WasmFile::pack(folder, name, pack))
            };
            let runs: Vec<_> = awaited.into_iter().map(|file| (file, start(file))).collect();
            for file in later {
                WasmFile::pack(folder, renamed(file), gzip)?;
            }
            let ended = runs.into_iter().map(|(file, run)| {
                Ok((file, run.join().map_err(|_| anyhow!("compressing {file} panicked"))??))
            });
            ended.collect()
        })?;
        let find = |file: &String| {
            packed.get(file).cloned().with_context(|| format!("the engine has no file {file}"))
        };
        let mut parts = BTreeMap::new();
        for (entrance, files) in &needed {
            parts.insert(entrance.clone(), files.iter().map(find).collect::<Result<_>>()?);
        }
        Ok(Self { main: find(&main)?, parts, stem })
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
        script
            .replace("./engine.js", &format!("./{}.js", self.stem))
            .replace("./engine.wasm", &format!("./{}_bg.wasm", self.stem))
            .replace("ENGINE_BYTES", &self.main.packed_bytes.to_string())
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

/// Does the same without esbuild: replaces each import by the contents of its file, except that of
/// the engine. An import must be one line, and must not rename anything.
pub fn joined(file: &Path) -> Result<String> {
    let text = join(file, &mut Vec::new())?;
    // The scripts now share one scope, in which a function would silently replace another one.
    let mut functions = Vec::new();
    for line in text.lines() {
        let declared = line.trim_start_matches("async ").strip_prefix("function ");
        if let Some((name, _)) = declared.and_then(|rest| rest.split_once('(')) {
            ensure!(!functions.contains(&name), "{file:?} and its imports declare {name} twice");
            functions.push(name);
        }
    }
    Ok(text)
}

/// Returns the text of a file with its imports, unless it is among those that are `included`.
fn join(file: &Path, included: &mut Vec<PathBuf>) -> Result<String> {
    let mut text = String::new();
    if included.iter().any(|other| other == file) {
        return Ok(text);
    }
    included.push(file.to_owned());
    for line in read_text(file)?.lines() {
        match imported(line) {
            Some(name) => text += &join(&file.with_file_name(name), included)?,
            None => text.extend([line.strip_prefix("export ").unwrap_or(line), "\n"]),
        }
    }
    Ok(text)
}

/// Returns the file that a line of a style sheet or script imports, unless that is the engine.
fn imported(line: &str) -> Option<&str> {
    let of_script = || Some(line.strip_prefix("import ")?.split_once(" from \"./")?.1);
    let name = line.strip_prefix("@import \"").or_else(of_script)?.strip_suffix("\";")?;
    (name != "engine.js").then_some(name)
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

    #[test]
    fn a_script_has_each_import_once_without_esbuild_too() {
        let www = Path::new(env!("CARGO_MANIFEST_DIR")).join("../www");
        let script = joined(&www.join("entrance/entrance.js")).unwrap();
        assert!(!script.contains("\nimport ") && !script.contains("\nexport "));
        assert_eq!(script.matches("\nfunction element(").count(), 1);
        assert!(joined(&www.join("start.js")).unwrap().contains("from \"./engine.js\""));
    }

    #[test]
    fn the_lessons_of_each_language_are_listed() {
        let paths =
            lesson_paths(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../lessons")).unwrap();
        assert_eq!([&paths["en"][0], &paths["de"][0]], ["01-ring.md", "de/01-ring.md"]);
    }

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
        for (name, text) in [
            ("engine.js", glue),
            ("engine_bg.wasm", "main"),
            ("engine_panels.wasm", "part"),
            ("engine_scripts.wasm", "scripts"),
            (ENTRANCE_PARTS, r#"{"run": ["engine_scripts.wasm"]}"#),
        ] {
            write(&folder.join(name), text).unwrap();
        }
        let Engine { stem, main, parts } = Engine::name(&folder, |_| Ok(vec![0; 3])).unwrap();
        let text = read_text(&folder.join(format!("{stem}.js"))).unwrap();
        assert_eq!(text, glue.replace("engine_panels", &format!("{stem}_panels")));
        assert_eq!((main.bytes, main.packed_bytes), (4, 3));
        let scripts = json!({"name": format!("{stem}_scripts.wasm"), "bytes": 7, "packedBytes": 3});
        assert_eq!(parts["run"][0].to_json(), scripts);
        let packed = read(&folder.join(format!("{stem}_panels.wasm.gz"))).unwrap();
        assert_eq!(packed, gzip(b"part").unwrap(), "no entrance waits for this part");
        assert_eq!(engine_files(&folder).unwrap(), [""; 0], "nothing keeps its first name");
        assert_eq!(read_text(&folder.join(format!("{stem}_panels.wasm"))).unwrap(), "part");
        fs::remove_dir_all(folder).unwrap();
    }

    #[test]
    fn scripts_get_the_names_and_the_size_of_the_engine() {
        let main = WasmFile { packed_bytes: 12, ..WasmFile::default() };
        let engine = Engine { stem: "ringscope-1".to_owned(), main, ..Engine::default() };
        let script = "import a from \"./engine.js\"; b / ENGINE_BYTES; \"./engine.wasm.gz\"";
        assert_eq!(
            engine.put_into(script),
            "import a from \"./ringscope-1.js\"; b / 12; \"./ringscope-1_bg.wasm.gz\""
        );
    }
}
