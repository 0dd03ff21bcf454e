//! Reads gettext's `.po` files with `polib`, and writes them.
//!
//! `polib` would wrap long texts and rewrite the header. Here each text stays on one line, so that
//! a changed text is one line of a diff.

use anyhow::Result;
use polib::message::MessageView;

#[derive(Debug, PartialEq, Eq)]
pub struct Catalogue {
    /// The first paragraph of the file, unchanged.
    pub header: String,
    pub entries: Vec<Translation>,
}

/// A text and its translation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Translation {
    /// Comment lines of translators and their editors.
    pub notes: Vec<String>,
    /// Paths of the files that use the text.
    pub places: Vec<String>,
    pub english: String,
    /// The translation; empty if there is none yet.
    pub words: String,
}

pub fn read(file: &str) -> Result<Catalogue> {
    let parsed = polib::po_file::parse_from_reader(file.as_bytes())?;
    let header = file.trim_start().lines().take_while(|line| !line.is_empty());
    Ok(Catalogue {
        header: header.flat_map(|line| [line, "\n"]).collect(),
        entries: parsed.messages().map(entry).collect::<Result<_>>()?,
    })
}

fn entry(message: &dyn MessageView) -> Result<Translation> {
    let flags = message.flags().to_string();
    let notes = [
        ("#", message.translator_comments()),
        ("#.", message.extracted_comments()),
        ("#,", &flags),
    ];
    let notes =
        notes.iter().flat_map(|(mark, text)| text.lines().map(move |it| format!("{mark} {it}")));
    Ok(Translation {
        notes: notes.collect(),
        places: message.source().split_whitespace().map(str::to_owned).collect(),
        english: message.msgid().to_owned(),
        words: message.msgstr()?.to_owned(),
    })
}

pub fn write(catalogue: &Catalogue) -> String {
    let mut file = catalogue.header.clone();
    for Translation { notes, places, english, words } in &catalogue.entries {
        file.push('\n');
        file.extend(notes.iter().flat_map(|note| [note, "\n"]));
        if !places.is_empty() {
            file += &format!("#: {}\n", places.join(" "));
        }
        file += &format!("msgid \"{}\"\nmsgstr \"{}\"\n", escaped(english), escaped(words));
    }
    file
}

fn escaped(text: &str) -> String {
    text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = r#"# German
msgid ""
msgstr "Language: de\n"

# a note
#, fuzzy
#: src/ui/a.rs src/ui/b.rs
msgid "Say \"a\\b\"\n"
msgstr ""

msgid "c"
msgstr "two parts"
"#;

    #[test]
    fn a_file_is_written_as_it_was_read() {
        let catalogue = read(FILE).unwrap();
        assert_eq!(catalogue.entries[0].english, "Say \"a\\b\"\n");
        assert_eq!(write(&catalogue), FILE);
    }

    #[test]
    fn a_wrapped_text_is_written_on_one_line() {
        let wrapped = FILE.replace("\"two parts\"", "\"\"\n\"two \"\n\"parts\"");
        assert_eq!(write(&read(&wrapped).unwrap()), FILE);
    }
}
