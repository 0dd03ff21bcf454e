//! Looks through whole files before they are imported: how many items they have, which keys fit, and
//! which columns have numbers.

use crate::csv::{ColumnFacts, NumberColumn, SameNumber, document};
use crate::fixed_types::FixedTypes;
use crate::options::{Decimal, Format, ReadOptions};
use crate::propose::{KeySearch, Proposal};
use crate::reader::{About, Layout, Row};
use ringscope_engine::data::{AttributeValue, Item, KeyAttribute, KeyKind};

/// Number of items in the preview.
const PREVIEWED: usize = 5;

/// The facts about the items of one or more files.
#[derive(Clone, Debug, Default)]
pub struct Survey {
    /// Valid items, deleted ones included.
    pub items: usize,
    /// Items that an incremental export deletes.
    pub deleted: usize,
    /// Rows that are not a valid item, and the first of them.
    pub refused: usize,
    pub first_refused: Option<(u64, String)>,
    /// Why the rest of a file cannot be read.
    pub fault: Option<String>,
    /// The first items, all from CSV or all from JSON.
    pub preview: Vec<Item>,
    search: KeySearch,
    /// The keys of deleted items. They decide if the files have no other items.
    deleted_keys: KeySearch,
    is_csv: bool,
    has_semicolons: bool,
    /// The columns of CSV, sorted by name.
    columns: Vec<Column>,
    /// Numbers that are written with a point, and with a comma.
    decimals: (u64, u64),
    /// Number of rows that look like totals, and whether the last row does.
    totals: (u64, bool),
}

#[derive(Clone, Debug)]
struct Column {
    name: Box<str>,
    cells: NumberColumn,
    /// Whether its heading says that it has strings.
    is_stated: bool,
    /// Whether a cell is a list or a map with a value in DynamoDB JSON.
    has_document: bool,
}

/// Words in the first cell of a row with sums.
const TOTALS: [&str; 8] =
    ["total", "totals", "grand total", "sum", "summe", "gesamt", "total:", "sum:"];

impl Survey {
    /// Adds rows of a file, which has been read so far as `about` says.
    pub fn add(&mut self, about: &About, rows: &[Row]) {
        if self.items + self.refused == 0 {
            self.is_csv = about.layout.format() == Format::Csv;
            self.search = KeySearch::new(self.is_csv);
        }
        self.has_semicolons |= matches!(about.layout, Layout::Csv { separator: ';', .. });
        self.search.know(&about.keys);
        for row in rows {
            let item = match &row.item {
                Ok(item) => item,
                Err(why) => {
                    self.refused += 1;
                    self.first_refused.get_or_insert_with(|| (row.line, why.clone()));
                    continue;
                }
            };
            self.items += 1;
            if row.is_deleted {
                self.deleted += 1;
                self.deleted_keys.add(item);
                continue;
            }
            let is_csv = about.layout.format() == Format::Csv;
            if self.preview.len() < PREVIEWED && is_csv == self.is_csv {
                self.preview.push(item.clone());
            }
            self.search.add(item);
            if is_csv {
                item.iter().for_each(|(name, value)| self.look_at(name, value, about.has_types));
                let is_total = |value: &AttributeValue| match value {
                    AttributeValue::S(text) => {
                        TOTALS.iter().any(|total| total.eq_ignore_ascii_case(text.trim()))
                    }
                    _ => false,
                };
                let is_total = item.iter().any(|(_, value)| is_total(value));
                self.totals = (self.totals.0 + u64::from(is_total), is_total);
            }
        }
    }

    pub fn is_csv(&self) -> bool {
        self.is_csv
    }

    /// Notes that the rest of a file cannot be read.
    pub fn fail(&mut self, why: &str) {
        self.fault.get_or_insert_with(|| why.to_owned());
    }

    fn look_at(&mut self, name: &str, value: &AttributeValue, is_stated: bool) {
        let AttributeValue::S(text) = value else { return };
        let at = self.position(name).unwrap_or_else(|at| {
            let (name, cells) = (name.into(), NumberColumn::default());
            self.columns.insert(at, Column { name, cells, is_stated, has_document: false });
            at
        });
        let column = &mut self.columns[at];
        column.has_document = column.has_document || text.contains(':') && document(text).is_some();
        let decimal = column.cells.add(text);
        self.decimals.0 += u64::from(decimal == Some(Decimal::Point));
        self.decimals.1 += u64::from(decimal == Some(Decimal::Comma));
    }

    fn position(&self, column: &str) -> Result<usize, usize> {
        self.columns.binary_search_by(|it| (*it.name).cmp(column))
    }

    fn cells(&self, column: &str) -> Option<&NumberColumn> {
        Some(&self.columns[self.position(column).ok()?].cells)
    }

    /// Proposes keys. In CSV, a column of numbers may also be a key of type number.
    pub fn proposal(&self) -> Proposal {
        if self.deleted > 0 && self.deleted == self.items {
            let mut proposal = self.deleted_keys.proposal();
            // A key has no other attributes, so a second one is the sort key.
            proposal.sort = (proposal.candidates.len() == 2).then(|| 1 - proposal.partition);
            return proposal;
        }
        let mut proposal = self.search.proposal();
        if self.is_csv {
            let is_number = |key: &&KeyAttribute| self.search.numbers().any(|it| *it == *key.name);
            let numbers: Vec<KeyAttribute> =
                proposal.candidates.iter().filter(is_number).cloned().collect();
            let typed = numbers.into_iter().map(|key| KeyAttribute { kind: KeyKind::N, ..key });
            proposal.candidates.extend(typed);
        }
        proposal
    }

    /// Returns how many items another one with the same key replaces, if that is known.
    pub fn replaced(&self, partition: &str, sort: Option<&str>) -> Option<usize> {
        self.search.replaced(partition, sort)
    }

    /// Returns the facts about each column of CSV that has values and no type in its heading, sorted by
    /// name. `given` are the options with which the files were read.
    pub fn columns(&self, given: &ReadOptions) -> Vec<ColumnFacts> {
        let decimal = given.decimal.or(self.decimal());
        let columns = self.columns.iter().filter(|it| !it.is_stated);
        columns.map(|it| it.cells.facts(&it.name, decimal)).collect()
    }

    /// Completes the options with which the surveyed files are read into a table. A column gets the type
    /// that the table gives it. Of the others, those named in `numbers` become numbers.
    pub fn complete(&self, options: &mut ReadOptions, fixed: &FixedTypes, numbers: &[Box<str>]) {
        options.decimal = options.decimal.or(self.decimal());
        (options.typed, options.other_types, options.documents) =
            (fixed.keys.clone(), Vec::new(), Vec::new());
        for column in self.columns.iter().filter(|it| !fixed.is_key(&it.name)) {
            let name = column.name.clone();
            let is_number = match fixed.expiry.as_ref() == Some(&name) {
                true => column.cells.first_text.is_none(),
                false => numbers.contains(&name),
            };
            match fixed.stored.get(&name) {
                Some("S") => {}
                Some("N") => options.typed.push(KeyAttribute::new(name, KeyKind::N)),
                Some("B") => options.typed.push(KeyAttribute::new(name, KeyKind::B)),
                Some(other) => options.other_types.push((name, other.into())),
                None if is_number => options.typed.push(KeyAttribute::new(name, KeyKind::N)),
                None => options.documents.extend(column.has_document.then_some(name)),
            }
        }
    }

    /// Returns a cell such as `1,234` that these completed options cannot read, because neither they nor the
    /// file tell the decimal sign.
    pub fn unclear_number(&self, options: &ReadOptions) -> Option<&str> {
        let mut columns = self
            .columns
            .iter()
            .filter(|it| options.decimal.is_none() && options.is_number(&it.name));
        columns.find_map(|it| it.cells.unclear.as_deref())
    }

    /// Returns a cell such as `1.990` that these completed options read with a decimal point, although the
    /// file has semicolons. Spreadsheets write those in countries where a point separates thousands.
    pub fn doubtful_point(&self, options: &ReadOptions) -> Option<&str> {
        let is_in_doubt = self.has_semicolons && options.decimal.is_none();
        let mut columns =
            self.columns.iter().filter(|it| is_in_doubt && options.is_number(&it.name));
        columns.find_map(|it| it.cells.unclear_point.as_deref())
    }

    /// Returns two cells of a column of CSV that these completed options turn into the same number.
    pub fn same_number(&self, column: &str, options: &ReadOptions) -> Option<SameNumber> {
        self.cells(column).filter(|_| options.is_number(column))?.same_number(options.decimal)
    }

    /// Returns the first cell of a column of CSV that is not a number.
    pub fn first_text_in(&self, column: &str) -> Option<&str> {
        self.cells(column)?.first_text.as_deref()
    }

    /// Whether only the last row of CSV looks like a total of the others.
    pub fn ends_with_total(&self) -> bool {
        self.totals == (1, true) && self.items > 2
    }

    /// Returns the decimal sign of the numbers in CSV, if they all agree on it.
    pub fn decimal(&self) -> Option<Decimal> {
        match self.decimals {
            (0, 1..) => Some(Decimal::Comma),
            (1.., 0) => Some(Decimal::Point),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Reader, StoredTypes, WhyText};
    use ringscope_engine::data::TableSchema;

    fn surveyed(file: &str) -> Survey {
        let (mut reader, mut survey) = (Reader::new(None, Vec::new()), Survey::default());
        reader.feed(file.as_bytes());
        reader.end();
        loop {
            let batch = reader.batch();
            survey.add(reader.about(), &batch.rows);
            if batch.is_last {
                return survey;
            }
        }
    }

    fn named(keys: &[KeyAttribute]) -> Vec<String> {
        keys.iter().map(ToString::to_string).collect()
    }

    fn numbers(survey: &Survey) -> Vec<Box<str>> {
        ColumnFacts::numbers(&survey.columns(&ReadOptions::default()))
    }

    #[test]
    fn columns_of_numbers_are_found() {
        let survey = surveyed("id;price;zip;n;x\na;1,5;01234;1;2\nb;1.234,5;99999;;x\n");
        assert_eq!(numbers(&survey), ["n".into(), "price".into()]);
        assert_eq!(survey.decimal(), Some(Decimal::Comma));
        assert_eq!(surveyed("id,n\n7,1.5\n").decimal(), Some(Decimal::Point));
        assert_eq!(surveyed("id,n\n7,15\n").decimal(), None);
        let almost = surveyed("id,n\na,1\nb,2\nc,n/a\nTotal,3\n");
        let [id, n] = &almost.columns(&ReadOptions::default())[..] else { panic!("two columns") };
        assert!(!id.looks_numeric && n.looks_numeric);
        assert_eq!(n.why_text, Some(WhyText::NotANumber("n/a".into())));
        assert!(almost.ends_with_total() && !surveyed("id\nTotal\na\nb\n").ends_with_total());
    }

    /// Returns the first item of a file, as it is read into a table with these items.
    fn first_item(file: &str, stored: &[&str], numbers: bool) -> Result<String, String> {
        let stored: Vec<Item> = stored.iter().map(|it| Item::from_json(it).unwrap()).collect();
        let key = KeyAttribute::new("id", KeyKind::S);
        let schema = TableSchema::new("Things".parse().unwrap(), key, None, Default::default());
        let (survey, mut options) = (surveyed(file), ReadOptions::default());
        let numbers = if numbers { self::numbers(&survey) } else { Vec::new() };
        survey.complete(&mut options, &FixedTypes::of(&schema, StoredTypes::of(&stored)), &numbers);
        if let Some(cell) = survey.unclear_number(&options) {
            return Err(cell.to_owned());
        }
        let mut reader = Reader::with(options);
        reader.feed(file.as_bytes());
        reader.end();
        reader.batch().rows.remove(0).item.map(|it| it.to_json())
    }

    #[test]
    fn a_column_follows_the_items_of_an_existing_table() {
        let file = "id,gate,room,open,tags\n7,30,12,TRUE,[1]\n";
        let stored = [r#"{"gate":1,"room":"B2","open":false,"tags":[]}"#, r#"{"gate":null}"#];
        for numbers in [false, true] {
            let item = first_item(file, &stored, numbers).unwrap();
            assert_eq!(item, r#"{"gate":30,"id":"7","open":true,"room":"12","tags":[1]}"#);
        }
        let mixed = [r#"{"gate":1}"#, r#"{"gate":"A"}"#];
        assert_eq!(
            first_item("id,gate\na,30\n", &mixed, false).unwrap(),
            r#"{"gate":"30","id":"a"}"#
        );
        assert!(
            first_item("id,gate\na,A3\n", &stored, false).unwrap_err().contains("column \"gate\"")
        );
    }

    #[test]
    fn codes_stay_text_and_a_decimal_sign_is_not_guessed() {
        let item = first_item("id,price,zip,phone\na,\"1,200.00\",01067,+4930123456\n", &[], true);
        assert_eq!(item.unwrap(), r#"{"id":"a","phone":"+4930123456","price":1200,"zip":"01067"}"#);
        assert_eq!(first_item("id,price\na,\"1,200\"\n", &[], true), Err("1,200".to_owned()));
    }

    #[test]
    fn a_heading_with_the_type_string_keeps_it() {
        let item = first_item("id (S),zip (S),n (N)\na,10115,1\n", &[], true);
        assert_eq!(item.unwrap(), r#"{"id":"a","n":1,"zip":"10115"}"#);
    }

    #[test]
    fn numbers_in_text_may_be_keys_of_either_type() {
        let survey = surveyed("id,name\n7,x\n8,\n");
        let proposal = survey.proposal();
        assert_eq!(named(&proposal.candidates), ["id", "id:N"]);
        assert_eq!((survey.items, survey.preview.len(), survey.refused), (2, 2, 0));
    }

    #[test]
    fn a_file_that_only_deletes_has_keys() {
        let proposal = surveyed(r#"{"Keys":{"at":{"N":"1"},"id":{"S":"a"}}}"#).proposal();
        assert_eq!(named(&proposal.candidates), ["at:N", "id"]);
        assert_eq!((proposal.partition, proposal.sort), (1, Some(0)));
    }

    #[test]
    fn items_with_the_same_key_are_counted() {
        let rows: String = (0..200).map(|at| format!("k{},{at}\n", at % 100)).collect();
        let survey = surveyed(&format!("id,n\n{rows}"));
        assert_eq!((survey.items, survey.replaced("id", None)), (200, Some(100)));
        assert_eq!(survey.replaced("id", Some("n")), Some(0));
        assert_eq!(survey.proposal().sort, Some(1));
    }
}
