//! Writes the page around the engine: `index.html` and the files that it names, ready to be served.
//!
//! | in `index.html` | becomes |
//! |---|---|
//! | a style sheet | one file with all that it imports |
//! | a script | a file: a strict content security policy runs no inline ones |
//! | the script `entrance-data` | what `www/entrance` needs to know about the build, as JSON |
//! | `<include src="…">` | the contents of that file |
//! | the link for Trunk (`rel="rust"`) | nothing |
//!
//! esbuild minifies them. Each name contains a hash of the file, so that browsers may cache it
//! forever.

use super::lesson_starts::lesson_starts;
use super::translation::read_whole;
use super::{Build, ENGINE, engine_files};
use crate::hosts::{PREVIEW, TYPEFACE, digest, markup, read, read_text, write};
use crate::oldest_browsers;
use crate::project::{Project, copy, empty, output};
use anyhow::{Context, Error, Result, anyhow, ensure};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// Files and folders that the page fetches while it runs, and their places beside the page.
const COPIED: [(&str, &str); 14] = [
    ("www/data", "data"),
    ("www/worker.js", "worker.js"),
    ("www/icon.svg", "icon.svg"),
    ("www/font/figtree.woff2", TYPEFACE),
    ("www/font/OFL.txt", "figtree-licence.txt"),
    ("www/preview.png", PREVIEW),
    ("www/manifest.webmanifest", "manifest.webmanifest"),
    ("www/ring-scope.js", "ring-scope.js"),
    ("www/style-attributes.js", "style-attributes.js"),
    ("www/figure/figure.html", "figure.html"),
    ("www/figure/frame.js", "figure-frame.js"),
    ("www/essay", "essay"),
    ("www/course", "course"),
    ("www/lecturers", "lecturers"),
];

const FIGURE_STYLE: &str = "www/style/embedded.css";

/// The file beside the engine that lists, for each kind of entrance, the parts that it needs. An
/// engine in one file has none.
const ENTRANCE_PARTS: &str = "engine_parts.json";

/// Writes `NAME.xz` beside each of these files of the page.
pub type Pack<'a> = &'a dyn Fn(&[String]) -> Result<()>;

/// Writes the page into a folder that already holds the engine. `pack` compresses the engine's
/// files; without it, no file is compressed. `bundle` returns the text of a style sheet
/// or script, with all that it imports.
pub fn write_page(
    project: &Project,
    folder: &Path,
    pack: Option<Pack>,
    bundle: impl Fn(&str) -> Result<String>,
) -> Result<()> {
    let engine = Engine::name(folder, pack)?;
    let asset = |source: &str, text: &str| {
        write_asset(folder, source, &oldest_browsers::put_into(&engine.put_into(text)))
    };
    let html = markup::exchange(&read_text(&project.at("index.html"))?, |name, tag| {
        let get = |name| markup::attribute(tag, name);
        let source = get("href").or(get("src")).unwrap_or_default();
        Ok(Some(match (name, get("rel").or(get("type"))) {
            ("link", Some("rust")) => String::new(),
            ("link", Some("stylesheet")) => {
                format!("<link rel=\"stylesheet\" href=\"./{}\">", asset(source, &bundle(source)?)?)
            }
            ("script", Some("application/json")) => {
                let data = entrance_data(project, &engine)?.to_string().replace('<', "\\u003c");
                format!("<script type=\"application/json\" id=\"entrance-data\">{data}</script>")
            }
            ("script", Some(kind)) => {
                let name = asset(source, &bundle(source)?)?;
                format!("<script type=\"{kind}\" src=\"./{name}\"></script>")
            }
            ("script", None) => {
                format!(
                    "<script src=\"./{}\"></script>",
                    asset(source, &classic(&bundle(source)?))?
                )
            }
            ("include", _) => read_text(&project.at(source))?,
            _ => return Ok(None),
        }))
    })?;
    let (head, body) = html.split_once("</head>").context("index.html has no </head>")?;
    write(&folder.join("index.html"), &[head, &engine.hints(), "</head>", body].concat())?;
    for (from, to) in COPIED {
        copy(&project.at(from), &folder.join(to))?;
    }
    write_texts(&project.at("www/text"), &folder.join("text"), |file| match file.extension() {
        Some(ending) if ending == "po" => catalogue(file),
        _ => read_text(file),
    })?;
    write_texts(&project.at("lessons"), &folder.join("lessons"), |file| {
        read_whole(file).map_err(|error| anyhow!(error))
    })?;
    for (language, paths) in lesson_paths(&project.at("lessons"))? {
        let file = folder.join(format!("lessons/starts-{language}.txt"));
        write(&file, &lesson_starts(&project.at("lessons"), &paths)?.to_string())?;
    }
    let in_folder =
        |source| Ok::<_, Error>(bundle(source)?.replace(TYPEFACE, &format!("../{TYPEFACE}")));
    write(&folder.join("essay/essay.css"), &in_folder("www/essay/essay.css")?)?;
    write(&folder.join("essay/theme.js"), &classic(&bundle("www/theme.js")?))?;
    write(&folder.join("essay/terms.js"), &classic(&bundle("www/terms/essay.js")?))?;
    empty(&folder.join("manual"))?;
    write(&folder.join("manual/manual.css"), &in_folder("www/manual/manual.css")?)?;
    // Other pages name this script, so its name has no hash.
    let style = asset(FIGURE_STYLE, &bundle(FIGURE_STYLE)?)?;
    let script =
        engine.put_into(&bundle("www/figure/element.js")?).replace("./embedded.css", &style);
    write(&folder.join("ring-figure.js"), &classic(&script))
}

/// Copies a folder of texts. Each gets the ending `.txt`, because some servers, such as IIS, refuse types
/// that they do not know, like `.md` and `.po`.
fn write_texts(from: &Path, to: &Path, read: impl Fn(&Path) -> Result<String>) -> Result<()> {
    empty(to)?;
    for file in crate::hosts::files(from)? {
        let target = to.join(&file).with_extension("txt");
        target.parent().map_or(Ok(()), fs::create_dir_all)?;
        write(&target, &read(&from.join(&file))?)?;
    }
    Ok(())
}

/// Converts a gettext file for `crates/page/src/text/catalogue.rs`.
fn catalogue(file: &Path) -> Result<String> {
    let parsed = polib::po_file::parse(file).with_context(|| format!("reading {file:?}"))?;
    let translated = parsed.messages().filter(|entry| entry.is_translated());
    let mut pairs: Vec<_> =
        translated.filter_map(|it| Some((it.msgid(), it.msgstr().ok()?))).collect();
    pairs.sort();
    Ok(json!(pairs).to_string())
}

/// Wraps a classic script, whose top-level names would be global.
fn classic(script: &str) -> String {
    format!("(()=>{{\n{script}\n}})();\n")
}

/// Returns the type `Build` of `www/entrance/entrance.js`.
fn entrance_data(project: &Project, engine: &Engine) -> Result<Value> {
    Ok(json!({
        "parts": engine.parts,
        "lessons": lesson_paths(&project.at("lessons"))?,
    }))
}

/// Returns the paths of the lessons that each language's index lists, in its order.
fn lesson_paths(lessons: &Path) -> Result<BTreeMap<String, Vec<String>>> {
    let mut paths = BTreeMap::new();
    for index in crate::hosts::files(lessons)?.iter().filter(|file| file.ends_with("index.txt")) {
        let language = index.parent().and_then(Path::to_str).filter(|name| !name.is_empty());
        let text = read_text(&lessons.join(index))?;
        let listed = text.lines().filter_map(|line| Some(line.split_once('\t')?.0.to_owned()));
        let lessons = listed.filter(|path| {
            path.ends_with(".md")
                && !["challenges/", "levels/"].iter().any(|it| path.starts_with(it))
        });
        paths.insert(language.unwrap_or("en").to_owned(), lessons.collect());
    }
    Ok(paths)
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
    /// Name of the main file as the page fetches it.
    main: String,
    /// Size of that file. It is the largest one, so the progress bar follows it.
    bytes: usize,
    /// For each kind of entrance, the parts that it needs.
    parts: BTreeMap<String, Vec<String>>,
}

impl Engine {
    fn name(folder: &Path, pack: Option<Pack>) -> Result<Self> {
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
        let Some(pack) = pack else {
            let main = renamed(&main);
            let bytes = read(&folder.join(&main))?.len();
            return Ok(Self { stem, main, bytes, ..Self::default() });
        };
        pack(&wasm_files.map(|file| renamed(file)).collect::<Vec<_>>())?;
        let main = renamed(&main) + ".xz";
        let bytes = read(&folder.join(&main))?.len();
        let all_renamed = |files: &[String]| files.iter().map(|file| renamed(file)).collect();
        let parts =
            needed.iter().map(|(entrance, files)| (entrance.clone(), all_renamed(files))).collect();
        Ok(Self { stem, main, bytes, parts })
    }

    /// Returns links that make the browser fetch the engine at once, before the page's scripts ask
    /// for it.
    fn hints(&self) -> String {
        let Self { stem, main, .. } = self;
        format!(
            "<link rel=\"modulepreload\" crossorigin href=\"./{stem}.js\">\
             <link rel=\"preload\" as=\"fetch\" crossorigin href=\"./{main}\">"
        )
    }

    fn put_into(&self, script: &str) -> String {
        script
            .replace("./engine.js", &format!("./{}.js", self.stem))
            .replace("./engine.wasm.xz", &format!("./{}", self.main))
            .replace("./engine.wasm", &format!("./{}_bg.wasm", self.stem))
            .replace("ENGINE_BYTES", &self.bytes.to_string())
    }
}

/// Bundles a style sheet or script.
pub fn bundled(project: &Project, how: Build, source: &str) -> Result<String> {
    let mut esbuild = project.esbuild();
    esbuild.args([source, "--bundle", "--format=esm", "--charset=utf8", "--log-level=warning"]);
    esbuild.args(["--external:./engine.js", "--external:*.woff2"]);
    if how == Build::Release {
        esbuild.arg("--minify");
    }
    output(&mut esbuild).with_context(|| format!("esbuild failed on {source}"))
}

/// Bundles without esbuild: replaces each import by the contents of its file, except that of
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
    let of_script = || Some(line.strip_prefix("import ")?.split_once(" from \"")?.1);
    let name = line.strip_prefix("@import \"").or_else(of_script)?.strip_suffix("\";")?;
    (name != "./engine.js").then_some(name)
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
    fn a_translation_gets_the_commands_and_has_to_fit() {
        use super::super::translation::join;
        const ENGLISH: &str =
            "# Title\n\n```setup\ncluster\n```\n\n```try\nbutton: Crash\ncrash A\n```\n";

        let joined = join(ENGLISH, "# Titel\n\n```try\nbutton: Absturz\n```\n");
        assert_eq!(joined, Ok(ENGLISH.replace("Title", "Titel").replace("Crash", "Absturz")));
        for rest in
            ["", "```try\n```", "```try\nbutton: A\nbutton: B\n```", "```try\nbutton: A\n```\nMehr"]
        {
            assert!(join(ENGLISH, &format!("# Titel\n\n{rest}\n")).is_err(), "{rest}");
        }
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
        let pack = |names: &[String]| {
            names.iter().try_for_each(|name| write(&folder.join(format!("{name}.xz")), "\0\0\0"))
        };
        let Engine { stem, main, bytes, parts } = Engine::name(&folder, Some(&pack)).unwrap();
        let text = read_text(&folder.join(format!("{stem}.js"))).unwrap();
        assert_eq!(text, glue.replace("engine_panels", &format!("{stem}_panels")));
        assert_eq!((main, bytes), (format!("{stem}_bg.wasm.xz"), 3));
        assert_eq!(parts["run"], [format!("{stem}_scripts.wasm")]);
        let packed = read(&folder.join(format!("{stem}_panels.wasm.xz"))).unwrap();
        assert_eq!(packed, [0; 3]);
        assert_eq!(engine_files(&folder).unwrap(), [""; 0], "nothing keeps its first name");
        assert_eq!(read_text(&folder.join(format!("{stem}_panels.wasm"))).unwrap(), "part");
        fs::remove_dir_all(folder).unwrap();
    }

    #[test]
    fn scripts_get_the_names_and_the_size_of_the_engine() {
        let (stem, main) = ("ringscope-1".to_owned(), "ringscope-1_bg.wasm.xz".to_owned());
        let engine = Engine { stem, main, bytes: 12, ..Engine::default() };
        let script = "import a from \"./engine.js\"; b / ENGINE_BYTES; \"./engine.wasm.xz\"";
        assert_eq!(
            engine.put_into(script),
            "import a from \"./ringscope-1.js\"; b / 12; \"./ringscope-1_bg.wasm.xz\""
        );
    }
}
