//! The preview of the items of imported files.

use crate::text;
use ringscope_engine::base::{Error, Result, named};
use ringscope_engine::data::{KeyAttribute, KeyKind, TableSchema};
use ringscope_engine::sim::World;
use ringscope_files::{
    About, Decimal, Encoding, Format, Guess, Header, Layout, Proposal, ReadOptions, StoredTypes,
    Survey, newest_items, separator, separator_name,
};

/// The file name endings for the file dialog.
pub const ACCEPTED: &str = ".ringscope,.scenario,.txt,.md,.markdown,.json,.jsonl,.ndjson,.csv,.tsv,\
                            .tab,.gz,.zst";

/// A preview of the items of one or more files, which have been read to their end.
pub struct Preview {
    pub survey: Survey,
    /// The recognised format of each file.
    pub abouts: Vec<About>,
    pub proposal: Proposal,
}

/// Number of attributes in the preview.
const MAX_SHOWN: usize = 6;

impl Preview {
    pub fn of(survey: Survey, abouts: Vec<About>) -> Self {
        Self { proposal: survey.proposal(), survey, abouts }
    }

    /// Whether the items are from CSV, whose reading the user can correct.
    pub fn is_csv(&self) -> bool {
        self.abouts.iter().any(|about| about.layout.format() == Format::Csv)
    }

    /// The first row that is not an item, or why the rest of a file cannot be read.
    pub fn mistake(&self) -> Option<String> {
        if let Some(fault) = &self.survey.fault {
            return Some(fault.clone());
        }
        let (line, why) = self.survey.first_refused.as_ref()?;
        Some(text!("line {line}: {why}", line, why))
    }

    /// The tables that the files name, with the numbers of their items.
    pub fn tables(&self) -> Vec<(Box<str>, u64)> {
        let mut tables: Vec<(Box<str>, u64)> = Vec::new();
        for (name, items) in self.abouts.iter().flat_map(|about| &about.tables) {
            match tables.iter_mut().find(|(other, _)| other == name) {
                Some((_, all)) => *all += items,
                None => tables.push((name.clone(), *items)),
            }
        }
        tables
    }

    /// Sentences about the rows and columns that were skipped.
    pub fn skipped(&self) -> Vec<String> {
        let sum = |count: fn(&About) -> u64| self.abouts.iter().map(count).sum::<u64>();
        let mut skipped = Vec::new();
        let mut add = |count: u64, words: &dyn Fn(u64) -> String| {
            skipped.extend((count > 0).then(|| words(count)));
        };
        add(sum(|it| it.above), &|rows| text!("Rows above the header, skipped: {rows}.", rows));
        add(sum(|it| it.empty), &|rows| text!("Empty rows, skipped: {rows}.", rows));
        add(sum(|it| it.short), &|rows| {
            text!("Rows that end before the last column: {rows}.", rows)
        });
        add(sum(|it| it.has_index.into()), &|_| {
            text!("The first column was left out: it only counts the rows.").to_owned()
        });
        if self.survey.ends_with_total() {
            skipped.push(
                text!("The last row looks like a total. It is imported as an item.").to_owned(),
            );
        }
        skipped
    }

    /// A sentence for each encoding that is a guess.
    pub fn guesses(&self) -> Vec<String> {
        let mut guesses: Vec<&Guess> = self.abouts.iter().flat_map(|about| &about.guess).collect();
        guesses.dedup_by_key(|guess| guess.encoding);
        guesses.into_iter().map(about_guess).collect()
    }

    /// The names of the first attributes, and their values in the first items.
    pub fn cells(&self) -> (Vec<&str>, Vec<Vec<String>>) {
        let columns = match self.abouts.first().map(|about| &about.layout) {
            Some(Layout::Csv { columns, .. }) => columns.iter().map(|name| &**name).collect(),
            _ => Vec::new(),
        };
        let in_items =
            self.survey.preview.iter().flat_map(|item| item.iter().map(|(name, _)| name));
        let mut names: Vec<&str> = Vec::new();
        for name in columns.into_iter().chain(in_items) {
            if names.len() < MAX_SHOWN && !names.contains(&name) {
                names.push(name);
            }
        }
        let value = |item: &ringscope_engine::data::Item, name: &&str| {
            item.get(name).map_or_else(String::new, |value| match value {
                ringscope_engine::data::AttributeValue::S(text) => text.to_string(),
                value => value.to_json(),
            })
        };
        let rows = self.survey.preview.iter();
        let rows = rows.map(|item| names.iter().map(|name| value(item, name)).collect()).collect();
        (names, rows)
    }

    /// Completes the settings with which the files are imported into a table of this cluster.
    ///
    /// # Errors
    /// If a number has two meanings, and the reader has not chosen the decimal sign.
    pub fn options(
        &self,
        given: &ReadOptions,
        table: (&TableSchema, &World),
        numbers: bool,
    ) -> Result<ReadOptions> {
        let options = self.completed(given, table, numbers);
        match self.survey.unclear_number(&options) {
            None => Ok(options),
            Some(cell) => Err(Error::invalid(text!(
                "The comma in “{cell}” can be a decimal sign, or separate thousands. Choose the decimal sign under “Correct how the file is read”.",
                cell
            ))),
        }
    }

    /// Returns a warning for each column that has a text where an existing table has numbers.
    pub fn misfits(&self, table: (&TableSchema, &World)) -> Vec<String> {
        let typed = self.completed(&ReadOptions::default(), table, false).typed;
        let warning = |column: &str| {
            let cell = self.survey.first_text_in(column)?;
            Some(text!(
                "The table has numbers in {column}, so rows with a text such as “{cell}” there will be rejected.",
                column,
                cell
            ))
        };
        typed.iter().filter(|it| it.kind == KeyKind::N).filter_map(|it| warning(&it.name)).collect()
    }

    fn completed(
        &self,
        given: &ReadOptions,
        (schema, world): (&TableSchema, &World),
        numbers: bool,
    ) -> ReadOptions {
        let mut options = given.clone();
        let stored = StoredTypes::of(newest_items(world, &schema.name).iter().map(|it| &**it));
        self.survey.complete(&mut options, (schema, &stored), numbers);
        options
    }

    /// Returns a proposed key, as a number if its column has only numbers. As a string, 10 would come before 9.
    pub fn proposed_key(&self, at: usize) -> Option<&KeyAttribute> {
        let candidates = &self.proposal.candidates;
        let (proposed, numbers) = (candidates.get(at)?, self.survey.number_columns());
        let as_number =
            candidates.iter().find(|it| it.name == proposed.name && numbers.contains(it));
        as_number.or(Some(proposed))
    }
}

/// The encodings of the Encoding Standard in which files are saved.
const ENCODINGS: &str = "UTF-8 UTF-16LE UTF-16BE windows-874 windows-1250 windows-1251 windows-1252 \
    windows-1253 windows-1254 windows-1255 windows-1256 windows-1257 windows-1258 ISO-8859-2 ISO-8859-3 \
    ISO-8859-4 ISO-8859-5 ISO-8859-6 ISO-8859-7 ISO-8859-8 ISO-8859-8-I ISO-8859-10 ISO-8859-13 \
    ISO-8859-14 ISO-8859-15 ISO-8859-16 IBM866 KOI8-R KOI8-U macintosh x-mac-cyrillic Big5 GBK gb18030 \
    EUC-JP ISO-2022-JP Shift_JIS EUC-KR";

named! {
    /// A setting that corrects how files are read.
    Correction:
    Encoding = "import-encoding",
    Separator = "import-separator",
    Header = "import-header",
    Decimal = "import-decimal"
}

impl Correction {
    /// The name in element ids.
    pub fn id(self) -> &'static str {
        self.name()
    }

    pub fn label(self) -> &'static str {
        match self {
            Self::Encoding => text!("Encoding"),
            Self::Separator => text!("Separator"),
            Self::Header => text!("Header"),
            Self::Decimal => text!("Decimal sign"),
        }
    }

    /// The values of its list, with their labels. The first one is the recognised value, which the
    /// preview shows unless the user has chosen another one.
    pub fn choices(self, preview: &Preview, options: &ReadOptions) -> Vec<(String, String)> {
        let about = preview.abouts.first().cloned().unwrap_or_default();
        let (separator, header) = match about.layout {
            Layout::Csv { separator, header, .. } => (separator, header),
            Layout::Json(_) if self == Self::Encoding => Default::default(),
            Layout::Json(_) => return Vec::new(),
        };
        let found = |what: String| {
            let label = match self.chosen(options).is_empty() {
                true => text!("{what} (recognised)", what),
                false => text!("as recognised").to_owned(),
            };
            (String::new(), label)
        };
        let own = |values: &[(&str, &str)]| -> Vec<(String, String)> {
            values.iter().map(|(value, label)| ((*value).to_owned(), (*label).to_owned())).collect()
        };
        let (first, others) = match self {
            Self::Encoding => {
                let names: Vec<_> = ENCODINGS.split(' ').map(|name| (name, name)).collect();
                (about.encoding.to_string(), own(&names))
            }
            Self::Separator => {
                let names = ["comma", "semicolon", "tab", "pipe", "colon", "space"];
                let names = names.map(|name| (name, sign_name(name)));
                (sign_name(separator_name(separator)).to_owned(), own(&names))
            }
            Self::Header => {
                let first = match header {
                    Some(line) => text!("line {line}", line),
                    None => text!("none").to_owned(),
                };
                (first, own(&[("first", text!("first line")), ("none", text!("none"))]))
            }
            Self::Decimal => {
                let found = match preview.survey.decimal() {
                    Some(Decimal::Comma) => "1,5",
                    _ => "1.5",
                };
                (found.to_owned(), own(&[("point", "1.5"), ("comma", "1,5")]))
            }
        };
        [found(first)].into_iter().chain(others).collect()
    }

    /// The chosen value of its list.
    pub fn chosen(self, options: &ReadOptions) -> String {
        match self {
            Self::Encoding => options.encoding.map(|it| it.to_string()).unwrap_or_default(),
            Self::Separator => options.separator.map(separator_name).unwrap_or_default().to_owned(),
            Self::Header => match options.header {
                Header::Found => "",
                Header::First => "first",
                Header::Absent(_) => "none",
            }
            .to_owned(),
            Self::Decimal => match options.decimal {
                None => "",
                Some(Decimal::Point) => "point",
                Some(Decimal::Comma) => "comma",
            }
            .to_owned(),
        }
    }

    /// Changes the settings to the chosen value.
    pub fn apply(self, value: &str, options: &mut ReadOptions) {
        match self {
            Self::Encoding => options.encoding = value.parse::<Encoding>().ok(),
            Self::Separator => options.separator = separator(value).ok(),
            Self::Header => {
                options.header = match value {
                    "first" => Header::First,
                    "none" => Header::Absent(Vec::new()),
                    _ => Header::Found,
                }
            }
            Self::Decimal => options.decimal = value.parse().ok(),
        }
    }
}

pub fn about_guess(guess: &Guess) -> String {
    let Guess { encoding, value } = guess;
    text!("The encoding {encoding} is a guess, which gives “{value}”.", encoding, value)
}

/// Translates the name of a separator.
fn sign_name(name: &str) -> &'static str {
    match name {
        "semicolon" => text!("semicolon"),
        "tab" => text!("tab"),
        "pipe" => text!("vertical bar"),
        "colon" => text!("colon"),
        "space" => text!("space"),
        _ => text!("comma"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_engine::data::{KeyAttribute, KeyKind, Resolution, TableName};
    use ringscope_files::Reader;

    fn preview(file: &[u8], options: &ReadOptions) -> Preview {
        let (mut reader, mut survey) = (Reader::with(options.clone()), Survey::default());
        reader.feed(file);
        reader.end();
        loop {
            let batch = reader.batch();
            survey.add(reader.about(), &batch.rows);
            if batch.is_last {
                return Preview::of(survey, vec![reader.about().clone()]);
            }
        }
    }

    #[test]
    fn a_preview_shows_how_a_file_was_read_and_corrects_it() {
        let file = b"Prices\n\nid;caf\xE9;price\na;x;1,5\nb;y;2,25\n;;\nc\n";
        let mut options = ReadOptions::default();
        let found = preview(file, &options);
        let (names, rows) = found.cells();
        assert_eq!(
            (names, &rows[0]),
            (vec!["id", "café", "price"], &vec!["a".into(), "x".into(), "1,5".into()])
        );
        assert_eq!(found.guesses(), ["The encoding windows-1252 is a guess, which gives “café”."]);
        assert!(ENCODINGS.split(' ').all(|it| it.parse::<Encoding>().unwrap().to_string() == it));
        assert_eq!(
            found.skipped(),
            ["Rows above the header, skipped: 1.", "Empty rows, skipped: 1."]
        );
        assert!(
            found.mistake().is_some_and(|why| why.starts_with("line 7: the first line names 3"))
        );
        let first = |options: &ReadOptions, correction: Correction| {
            correction.choices(&found, options)[0].1.clone()
        };
        assert_eq!(
            Correction::ALL.map(|it| first(&options, it)),
            [
                "windows-1252 (recognised)",
                "semicolon (recognised)",
                "line 3 (recognised)",
                "1,5 (recognised)"
            ]
        );
        for (correction, value) in [
            (Correction::Encoding, "UTF-8"),
            (Correction::Separator, "tab"),
            (Correction::Header, "first"),
            (Correction::Decimal, "point"),
        ] {
            assert!(correction.choices(&found, &options).iter().any(|(it, _)| it == value));
            correction.apply(value, &mut options);
            assert_eq!(correction.chosen(&options), value);
            assert_eq!(first(&options, correction), "as recognised");
        }
        assert_eq!(preview(file, &options).cells().0, ["Prices"]);
        Correction::ALL.into_iter().for_each(|correction| correction.apply("", &mut options));
        assert_eq!(options, ReadOptions::default());
    }

    #[test]
    fn numbers_are_imported_as_numbers_if_the_user_wishes() {
        let found = preview(b"id;n;x\n7;1,5;a\n", &ReadOptions::default());
        let key = KeyAttribute::new("id", KeyKind::S);
        let name = TableName::new("T").expect("a letter");
        let schema = TableSchema::new(name, key, None, Resolution::default());
        let typed = |numbers: bool| {
            let world = World::new(Default::default()).unwrap();
            let options =
                found.options(&ReadOptions::default(), (&schema, &world), numbers).unwrap();
            assert_eq!(options.decimal, Some(Decimal::Comma));
            options.typed.iter().map(ToString::to_string).collect::<Vec<_>>()
        };
        assert_eq!(
            (typed(false), typed(true)),
            (vec!["id".into()], vec!["id".into(), "n:N".into()])
        );
    }

    #[test]
    fn the_tables_of_a_response_are_listed() {
        let file = br#"{"Responses":{"A":[{"id":"a"}],"B":[{"id":"b"},{"id":"c"}]}}"#;
        let tables = preview(file, &ReadOptions::default()).tables();
        assert_eq!(tables, [("A".into(), 1), ("B".into(), 2)]);
    }
}
