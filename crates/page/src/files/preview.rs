//! The preview of the items of imported files.

use crate::text;
use ringscope_engine::base::named;
use ringscope_engine::data::{KeyAttribute, KeyKind};
use ringscope_files::{
    About, ColumnFacts, Decimal, Encoding, Format, Guess, Header, Layout, Proposal, ReadOptions,
    Survey, separator, separator_name,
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
    pub columns: Vec<ColumnFacts>,
}

impl Preview {
    /// `given` are the options with which the files were read.
    pub fn of(survey: Survey, abouts: Vec<About>, given: &ReadOptions) -> Self {
        Self { proposal: survey.proposal(), columns: survey.columns(given), survey, abouts }
    }

    /// The columns of CSV that are proposed as numbers.
    pub fn numbers(&self) -> Vec<Box<str>> {
        ColumnFacts::numbers(&self.columns)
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

    /// A notice for each encoding that is a guess. `names` are the names of the files.
    pub fn guesses(&self, names: &[&str]) -> Vec<String> {
        let all = names.iter().zip(&self.abouts);
        let mut guesses =
            Vec::from_iter(all.filter_map(|(name, it)| Some((name, it.guess.as_ref()?))));
        guesses.dedup_by_key(|(_, guess)| guess.encoding);
        let notice = |(name, guess): (&&str, &Guess)| {
            text!(
                "{name}: {guess} If that is wrong, choose another encoding. For example, UTF-8 reads the other lines if they are valid.",
                name,
                guess = about_guess(guess)
            )
        };
        guesses.into_iter().map(notice).collect()
    }

    /// Returns a proposed key, as a number if its column has only numbers. As a string, 10 would come before 9.
    pub fn proposed_key(&self, at: usize) -> Option<&KeyAttribute> {
        let candidates = &self.proposal.candidates;
        let proposed = candidates.get(at)?;
        let is_number = self.numbers().contains(&proposed.name);
        let as_number = candidates
            .iter()
            .find(|it| is_number && it.name == proposed.name && it.kind == KeyKind::N);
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
                true if self == Self::Encoding && about.guess.is_some() => {
                    text!("{what} (a guess)", what)
                }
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
    let Guess { encoding, value, line } = guess;
    text!(
        "Line {line} is not UTF-8, so the encoding {encoding} is a guess, which gives “{value}”.",
        line,
        encoding,
        value
    )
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
pub(super) mod tests {
    use super::*;
    use ringscope_files::Reader;

    pub fn preview(file: &[u8], options: &ReadOptions) -> Preview {
        let (mut reader, mut survey) = (Reader::with(options.clone()), Survey::default());
        reader.feed(file);
        reader.end();
        loop {
            let batch = reader.batch();
            survey.add(reader.about(), &batch.rows);
            if batch.is_last {
                return Preview::of(survey, vec![reader.about().clone()], options);
            }
        }
    }

    #[test]
    fn a_preview_shows_how_a_file_was_read_and_corrects_it() {
        let file = b"Prices\n\nid;caf\xE9;price\na;x;1,5\nb;y;2,25\n;;\nc\n";
        let mut options = ReadOptions::default();
        let found = preview(file, &options);
        let names = |it: &Preview| Vec::from_iter(it.columns.iter().map(|it| it.name.to_string()));
        assert_eq!(names(&found), ["café", "id", "price"]);
        assert_eq!(
            found.guesses(&["a.csv"]),
            [
                "a.csv: Line 3 is not UTF-8, so the encoding windows-1252 is a guess, which gives “café”. \
              If that is wrong, choose another encoding. For example, UTF-8 reads the other lines if \
              they are valid."
            ]
        );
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
                "windows-1252 (a guess)",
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
        assert_eq!(names(&preview(file, &options)), ["Prices"]);
        Correction::ALL.into_iter().for_each(|correction| correction.apply("", &mut options));
        assert_eq!(options, ReadOptions::default());
    }

    #[test]
    fn the_tables_of_a_response_are_listed() {
        let file = br#"{"Responses":{"A":[{"id":"a"}],"B":[{"id":"b"},{"id":"c"}]}}"#;
        let tables = preview(file, &ReadOptions::default()).tables();
        assert_eq!(tables, [("A".into(), 1), ("B".into(), 2)]);
    }
}
