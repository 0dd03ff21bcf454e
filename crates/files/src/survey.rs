//! Looks through whole files before they are imported: how many items they have, which keys fit, and
//! which columns have numbers.

use crate::csv::{decimal_of, document, is_ambiguous};
use crate::export::typed_attributes;
use crate::options::{Decimal, Format, ReadOptions};
use crate::propose::{KeySearch, Proposal};
use crate::reader::{About, Layout, Row};
use crate::stored_types::StoredTypes;
use ringscope_engine::data::{AttributeValue, Item, KeyAttribute, KeyKind, TableSchema};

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
    /// The first items.
    pub preview: Vec<Item>,
    search: KeySearch,
    /// The keys of deleted items. They decide if the files have no other items.
    deleted_keys: KeySearch,
    is_csv: bool,
    /// The columns of CSV, sorted by name.
    numbers: Vec<NumberColumn>,
    /// Numbers that are written with a point, and with a comma.
    decimals: (u64, u64),
    /// Number of rows that look like totals, and whether the last row does.
    totals: (u64, bool),
}

#[derive(Clone, Debug)]
struct NumberColumn {
    name: Box<str>,
    /// Numbers of cells that are numbers, and of others. Empty cells do not count.
    numbers: u64,
    others: u64,
    /// The first cell that is not a number.
    first_other: Box<str>,
    /// The first number whose comma can be a decimal sign, or separate thousands.
    unclear: Option<Box<str>>,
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
            if self.preview.len() < PREVIEWED {
                self.preview.push(item.clone());
            }
            self.search.add(item);
            if let Layout::Csv { .. } = about.layout {
                item.iter().for_each(|(name, value)| self.look_at(name, value));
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

    fn look_at(&mut self, name: &str, value: &AttributeValue) {
        let AttributeValue::S(text) = value else { return };
        let found = self.numbers.binary_search_by(|column| (*column.name).cmp(name));
        let at = found.unwrap_or_else(|at| {
            let (name, first_other) = (name.into(), "".into());
            self.numbers.insert(
                at,
                NumberColumn {
                    name,
                    numbers: 0,
                    others: 0,
                    first_other,
                    unclear: None,
                    has_document: false,
                },
            );
            at
        });
        let column = &mut self.numbers[at];
        column.has_document = column.has_document || text.contains(':') && document(text).is_some();
        if column.others > column.numbers + 9 {
            return;
        }
        let decimal = decimal_of(text);
        let digits = text.trim().trim_start_matches(['-', '+']);
        // A postal code such as 01234 is text, and so is a phone number such as +4930123456.
        let is_phone =
            text.trim().starts_with('+') && digits.len() > 7 && !digits.contains(['.', ',']);
        let is_code = is_phone
            || digits.len() > 1 && digits.starts_with('0') && !digits[1..].starts_with(['.', ',']);
        if is_code || decimal.is_none() && !is_ambiguous(text) {
            if column.others == 0 {
                column.first_other = text.clone();
            }
            column.others += 1;
            return;
        }
        column.numbers += 1;
        if decimal.is_none() && text.contains(',') {
            column.unclear.get_or_insert_with(|| text.clone());
        }
        self.decimals.0 += u64::from(decimal == Some(Decimal::Point));
        self.decimals.1 += u64::from(decimal == Some(Decimal::Comma));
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

    /// Returns the columns of CSV that have only numbers, as attributes of this type.
    pub fn number_columns(&self) -> Vec<KeyAttribute> {
        let numbers = self.numbers.iter().filter(|column| column.others == 0);
        numbers.map(|column| KeyAttribute::new(column.name.clone(), KeyKind::N)).collect()
    }

    /// Completes the options with which the surveyed files are read into a table. A column gets the type
    /// that the schema defines, or else the one of the table's items. Any other column that has only numbers
    /// gets that type with `numbers`, and so does a TTL attribute.
    pub fn complete(
        &self,
        options: &mut ReadOptions,
        (schema, stored): (&TableSchema, &StoredTypes),
        numbers: bool,
    ) {
        options.decimal = options.decimal.or(self.decimal());
        let keys = typed_attributes(schema);
        (options.typed, options.other_types, options.documents) =
            (keys.clone(), Vec::new(), Vec::new());
        for column in self.numbers.iter().filter(|it| keys.iter().all(|key| key.name != it.name)) {
            let name = column.name.clone();
            let is_ttl = schema.expiry.as_ref().is_some_and(|it| it.attribute == name);
            match stored.get(&name) {
                Some("S") => {}
                Some("N") => options.typed.push(KeyAttribute::new(name, KeyKind::N)),
                Some("B") => options.typed.push(KeyAttribute::new(name, KeyKind::B)),
                Some(other) => options.other_types.push((name, other.into())),
                None if column.others == 0 && (numbers || is_ttl) => {
                    options.typed.push(KeyAttribute::new(name, KeyKind::N))
                }
                None => options.documents.extend(column.has_document.then_some(name)),
            }
        }
    }

    /// Returns a cell such as `1,234` that these completed options cannot read, because neither they nor the
    /// file tell the decimal sign.
    pub fn unclear_number(&self, options: &ReadOptions) -> Option<&str> {
        let is_number =
            |name: &str| options.typed.iter().any(|it| it.kind == KeyKind::N && *it.name == *name);
        let mut columns =
            self.numbers.iter().filter(|it| options.decimal.is_none() && is_number(&it.name));
        columns.find_map(|it| it.unclear.as_deref())
    }

    /// Returns the first cell of a column of CSV that is not a number.
    pub fn first_text_in(&self, column: &str) -> Option<&str> {
        self.numbers
            .iter()
            .find(|it| *it.name == *column && it.others > 0)
            .map(|it| &*it.first_other)
    }

    /// Returns the columns of CSV in which most cells are numbers, each with the first cell that is
    /// none.
    pub fn almost_numbers(&self) -> impl Iterator<Item = (&str, &str)> {
        let almost = self.numbers.iter().filter(|it| it.others > 0 && it.numbers >= 2 * it.others);
        almost.map(|column| (&*column.name, &*column.first_other))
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
    use crate::Reader;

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

    #[test]
    fn columns_of_numbers_are_found() {
        let survey = surveyed("id;price;zip;n;x\na;1,5;01234;1;2\nb;1.234,5;99999;;x\n");
        assert_eq!(named(&survey.number_columns()), ["n:N", "price:N"]);
        assert_eq!(survey.decimal(), Some(Decimal::Comma));
        assert_eq!(surveyed("id,n\n7,1.5\n").decimal(), Some(Decimal::Point));
        assert_eq!(surveyed("id,n\n7,15\n").decimal(), None);
        let almost = surveyed("id,n\na,1\nb,2\nc,n/a\nTotal,3\n");
        assert_eq!(almost.almost_numbers().collect::<Vec<_>>(), [("n", "n/a")]);
        assert!(almost.ends_with_total() && !surveyed("id\nTotal\na\nb\n").ends_with_total());
    }

    /// Returns the first item of a file, as it is read into a table with these items.
    fn first_item(file: &str, stored: &[&str], numbers: bool) -> Result<String, String> {
        let stored: Vec<Item> = stored.iter().map(|it| Item::from_json(it).unwrap()).collect();
        let key = KeyAttribute::new("id", KeyKind::S);
        let schema = TableSchema::new("Things".parse().unwrap(), key, None, Default::default());
        let (survey, mut options) = (surveyed(file), ReadOptions::default());
        survey.complete(&mut options, (&schema, &StoredTypes::of(&stored)), numbers);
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
