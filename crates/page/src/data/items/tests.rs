use std::rc::Rc;

use super::*;
use crate::data::table::*;
use crate::data::tables::{Clause, Request, VERBS, Verb};
use crate::session::{Action, opening};
use ringscope_engine::data::{Item, KeyAttribute, KeyKind};
use ringscope_scenario::{item_key, quoted};

struct Tab {
    session: PageSession,
    tab: ItemsTab,
}

impl Tab {
    /// The opening cluster after its first write and these commands.
    fn after(lines: &[&str]) -> Self {
        let mut tab = Self { session: opening::session(), tab: ItemsTab::default() };
        tab.run(&["run 100ms"]);
        tab.run(lines);
        tab
    }

    fn run(&mut self, lines: &[&str]) {
        for line in lines {
            self.session.act(line).unwrap_or_else(|error| panic!("{line}: {error}"));
            self.session.act("run 20ms").expect("time can pass");
        }
        self.session.set_playing(false);
    }

    fn page_at(&mut self, clock_ms: f64) -> Rc<Page> {
        Refresh { tab: &mut self.tab, rows: 8, clock_ms }
            .view(&self.session)
            .expect("it has a table")
    }

    fn page(&mut self) -> Rc<Page> {
        self.page_at(0.0)
    }

    fn keys(&mut self) -> Vec<String> {
        self.page().grid.rows.iter().map(|row| row.key.key().to_string()).collect()
    }

    fn row(&mut self, key: &str) -> Row {
        let page = self.page();
        page.grid
            .rows
            .iter()
            .find(|row| row.key.key().to_string() == key)
            .expect("it is listed")
            .clone()
    }

    fn focus(&mut self, table: &str, key: &str) {
        let key = item_key(self.session.world(), table, key).expect("the key is valid");
        self.session.perform(Action::Focus(key));
        self.page();
    }

    fn item(&self) -> String {
        text_of(&self.tab.draft.item(&self.schema()).expect("it is valid"))
    }

    fn schema(&self) -> TableSchema {
        self.session.current_table().expect("it has a table").clone()
    }
}

#[test]
fn scrolling_shows_each_item_once_in_order_and_no_index_entry() {
    let mut tab = Tab::after(&[]);
    tab.focus("Airports", "0");
    let first = tab.page();
    assert_eq!((first.count.as_str(), first.differing, first.grid.total), ("40 items", 0, 40));
    assert!(first.grid.rows.len() < 20);
    assert_eq!(titles(&first.grid)[..2], ["state", "city"]);
    let mut keys = Vec::new();
    for top in 0..40 {
        tab.tab.list.scroll_to(top);
        let grid = Rc::clone(&tab.page().grid);
        keys.push(grid.rows[top - grid.first].key_parts());
        assert_eq!(grid.moves, first.grid.moves);
    }
    assert!(keys.is_sorted_by(|a, b| a < b), "{keys:?}");
}

fn titles(grid: &Grid) -> Vec<String> {
    grid.columns.others.iter().map(|it| it.path.title()).collect()
}

#[test]
fn a_write_moves_neither_rows_nor_columns() {
    let mut tab = Tab::after(&[]);
    tab.page();
    tab.tab.list.scroll_to(20);
    let at_top = |grid: &Grid| grid.rows[grid.top - grid.first].key.key().to_string();
    let before = Rc::clone(&tab.page().grid);
    let key = at_top(&before);
    tab.run(&["put Airports AAA", &format!(r#"put Airports {key} '{{"a":1}}'"#)]);
    let after = Rc::clone(&tab.page().grid);
    assert_eq!((at_top(&after), after.top), (key, 21));
    assert_eq!(titles(&after), [titles(&before), vec!["a".to_owned()]].concat());
}

#[test]
fn maps_and_lists_unfold_into_columns_and_searched_attributes_come_first() {
    let json = r#"{"id":"k","at":{"city":"Lyon","geo":{"lat":4}},"lines":[{"n":1},2],"sum":9}"#;
    let tab = Tab::after(&["table Wide id"]);
    let (schema, mut found) = (tab.schema(), Found::default());
    let clause = |name: &str| Clause { attribute: name.to_owned(), ..Clause::default() };
    found.extend(&[Item::parse(json).unwrap()], &schema, &["sum", "id", "at.city"].map(clause));
    let shown = |found: &mut Found| {
        let grid = FoundGrid { found, schema: &schema, rows: 8 }.view(&tab.session);
        let cells = titles(&grid).into_iter().zip(&grid.rows[0].cells);
        cells.map(|(title, cell)| format!("{title}={cell}")).collect::<Vec<_>>().join(" ")
    };
    let folded = "sum=9 at.city=Lyon at={city: Lyon, …} lines=2 entries";
    assert_eq!(shown(&mut found), folded);
    found.toggle(3);
    shown(&mut found);
    found.toggle(4);
    assert!(shown(&mut found).ends_with("lines= lines[0]= lines[0].n=1 lines[1]=2"));
    found.toggle(3);
    assert_eq!(shown(&mut found), folded);
}

#[test]
fn the_form_takes_in_what_another_client_has_changed() {
    let mut tab = Tab::after(&[r#"put Bills b '{"a":1,"b":1,"c":1,"d":1}'"#]);
    tab.page();
    let schema = tab.schema();
    tab.tab.draft.type_json(r#"{"a":2,"b":2,"c":1,"d":1}"#.to_owned(), &schema);
    tab.run(&[r#"put Bills b '{"a":1,"b":3,"c":3,"e":3}'"#]);
    tab.tab.draft.take_in_changes(tab.session.world(), &schema);
    assert_eq!(tab.item(), r#"{"a": 2, "b": 2, "c": 3, "e": 3}"#);
    assert!(tab.tab.draft.warning().unwrap().contains("has changed b meanwhile"));
}

#[test]
fn sort_keys_are_ordered_by_value() {
    let create = r#"call CreateTable '{"TableName":"Log","BillingMode":"PAY_PER_REQUEST",
        "KeySchema":[{"AttributeName":"id","KeyType":"HASH"},{"AttributeName":"at","KeyType":"RANGE"}],
        "AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"},{"AttributeName":"at","AttributeType":"N"}]}'"#;
    let create = create.replace('\n', "");
    let mut tab = Tab::after(&[&create, "put Log b/1", "put Log a/10", "put Log a/9"]);
    assert_eq!(tab.keys(), ["a/9", "a/10", "b/1"]);
    assert_eq!(tab.page().grid.columns.keys, [("id".to_owned(), 1), ("at".to_owned(), 2)]);
    assert_eq!(*tab.tab.draft.key(), ["a", "9"]);
}

#[test]
fn a_replica_that_missed_a_write_is_marked_and_can_be_filtered_for() {
    let mut tab = Tab::after(&[]);
    let third = tab.row("DEN").replicas[2].node;
    tab.run(&[&format!("crash {third}"), r#"put Airports DEN '{"city":"Mile High"}'"#]);
    let row = tab.row("DEN");
    assert_eq!(row.cells.concat(), "Mile High");
    assert_eq!(row.replicas[2], RowReplica { node: third, is_up: false, is_stale: true });
    assert_eq!(tab.page().differing, 1);
    tab.tab.list.toggle_differing();
    assert_eq!((tab.keys(), tab.page().count.as_str()), (vec!["DEN".to_owned()], "1 of 40"));
}

#[test]
fn a_search_ignores_case_and_gives_way_to_the_focus() {
    let mut tab = Tab::after(&[]);
    tab.page();
    tab.tab.list.set_search(" se".to_owned());
    assert_eq!(tab.keys(), ["SEA"]);
    tab.focus("Airports", "JFK");
    assert!(tab.keys().contains(&"JFK".to_owned()) && tab.tab.list.search().is_empty());
}

#[test]
fn tombstones_and_siblings_are_named() {
    let mut tab = Tab::after(&["delete Airports SEA"]);
    assert_eq!(tab.row("SEA").note, Some(Note::Deleted));
    assert_eq!(tab.page().count, "39 items");
    tab.run(&["table Carts id resolve=siblings", "put Carts c", "client2: put Carts c"]);
    assert_eq!(tab.row("c").note, Some(Note::Siblings(2)));
    assert_eq!(tab.page().count, "1 item");
}

#[test]
fn a_chosen_ttl_counts_from_the_put_and_ends_as_expired() {
    let mut tab = Tab::after(&["set collection=off", "delete Airports DCA", "expire Airports ttl"]);
    tab.focus("Airports", "DEN");
    let schema = tab.schema();
    tab.tab.draft.choose_expiry("30".to_owned(), &schema, cluster_date(&tab.session));
    assert!(tab.item().contains(r#""ttl": 1767225630"#), "{}", tab.item());
    tab.run(&["run 10s"]);
    tab.tab.draft.renew_expiry(&schema, cluster_date(&tab.session));
    tab.run(&[&format!("put Airports DEN '{}'", tab.item())]);
    assert_eq!(tab.row("DEN").note, Some(Note::Expires(30)));
    tab.run(&["run 35s"]);
    assert_eq!(
        (tab.row("DEN").note, tab.row("DEN").cells.concat()),
        (Some(Note::Expired), String::new())
    );
    tab.focus("Airports", "DCA");
    assert_eq!(tab.row("DCA").note, Some(Note::Deleted));
}

#[test]
fn a_ttl_that_is_typed_replaces_the_chosen_one() {
    let mut tab = Tab::after(&["expire Airports ttl"]);
    let (schema, date) = (tab.schema(), cluster_date(&tab.session));
    let draft = &mut tab.tab.draft;
    draft.choose_expiry("30".to_owned(), &schema, date);
    draft.type_json(r#"{"ttl": 7}"#.to_owned(), &schema);
    draft.renew_expiry(&schema, date);
    assert_eq!((draft.json().unwrap(), draft.expiry()), (r#"{"ttl": 7}"#, ""));
    draft.choose_expiry("never".to_owned(), &schema, date);
    assert_eq!(draft.json(), Some("{}"));
}

#[test]
fn the_focus_fills_the_form_unless_it_has_unsent_text() {
    let mut tab = Tab::after(&[]);
    tab.focus("Airports", "SEA");
    assert!(tab.item().starts_with(r#"{"city": "Seattle", "#));
    assert!(!tab.item().contains("iata"), "the key has its own field");
    let schema = tab.schema();
    tab.tab.draft.type_json("{unsent".to_owned(), &schema);
    tab.tab.draft.note_sent(false);
    tab.focus("Airports", "JFK");
    assert_eq!((&*tab.tab.draft.key()[0], tab.tab.draft.json()), ("SEA", Some("{unsent")));
    assert!(tab.keys().contains(&"JFK".to_owned()));
    tab.tab.draft.note_sent(true);
    tab.focus("Airports", "ATL");
    assert_eq!(tab.tab.draft.key()[0], "ATL");
}

#[test]
fn a_new_item_comes_into_view_when_it_is_stored_and_the_form_then_follows_it() {
    let mut tab = Tab::after(&[]);
    let schema = tab.schema();
    tab.tab.draft.type_key(0, "ZZZ".into());
    tab.tab.draft.type_json(r#"{"gates": 1}"#.into(), &schema);
    tab.focus("Airports", "ZZZ");
    tab.tab.draft.note_sent(true);
    tab.run(&[r#"put Airports ZZZ '{"gates":1}'"#]);
    let grid = Rc::clone(&tab.page().grid);
    assert_eq!(grid.top + 8, grid.total);
    tab.run(&[r#"put Airports ZZZ '{"gates":2}'"#]);
    tab.page();
    assert_eq!(tab.item(), r#"{"gates": 2}"#);
}

#[test]
fn the_last_row_stays_in_view_when_the_form_grows() {
    let mut tab = Tab::after(&[r#"put Airports ZZZ '{}'"#]);
    let total = tab.page().grid.total;
    // At the end of the list, its first row is only partly in view.
    tab.tab.list.scroll_to(total - 9);
    assert_eq!(tab.page().grid.top, total - 9);
    let page = Refresh { tab: &mut tab.tab, rows: 3, clock_ms: 0.0 }.view(&tab.session).unwrap();
    assert_eq!(page.grid.top + 3, total);
}

#[test]
fn the_form_keeps_types_and_the_text_of_strings() {
    let mut tab = Tab::after(&[r#"put Sets s '{"tags":{"SS":["a,b:c"]}}'"#]);
    tab.page();
    assert_eq!(tab.item(), r#"{"tags": {"SS": ["a,b:c"]}}"#);
}

#[test]
fn the_table_is_not_read_again_without_a_change_or_too_soon_while_time_passes() {
    let mut tab = Tab::after(&[]);
    assert!(Rc::ptr_eq(&tab.page(), &tab.page_at(9_000.0)));
    tab.run(&["put Airports NEW"]);
    tab.session.act("workload rate=1").expect("it starts");
    tab.focus("Airports", "NEW");
    tab.run(&["put Airports NEX"]);
    tab.session.set_playing(true);
    assert_eq!(tab.page_at(1.0).count, "41 items");
    assert_eq!(tab.page_at(100.0).count, "42 items");
}

#[test]
fn editing_one_row_keeps_every_other_value() {
    let json = r#"{"a":{"S":"edit"},"b":{"B":"AQI="},"c":{"S":""},"d":{"S":"12"},"e":{"S":" \"x\"\n"},
        "f":{"N":"12345678901234567890.123456789012345678"},"g":{"BOOL":false},"h":{"NULL":true},
        "i":{"L":[{"SS":["a"]},{"B":""}]},"j":{"M":{"k":{"M":{"S":{"S":"x"}}}}},"k":{"L":[]},
        "l":{"SS":["a","1"]},"m":{"NS":["1","2.5"]},"n":{"BS":["AQI="]}," o":{"B":""},"p":{"M":{"n":{"N":"1"}}}}"#;
    let mut tab = Tab::after(&[&format!("put All k {}", quoted(&json.replace('\n', "")))]);
    tab.page();
    let (schema, wanted) = (tab.schema(), Item::parse(&json.replace("edit", "7")));
    tab.tab.draft.edit_rows(&schema, |rows| rows[1].text = "7".to_owned());
    for _ in 0..3 {
        assert_eq!(Item::parse(&tab.item()), wanted);
        tab.tab.draft.switch(&schema).unwrap();
    }
}

#[test]
fn types_are_guessed_unless_an_index_requires_one() {
    let schema = Tab::after(&[]).schema();
    let cases = [("x", "2006", "N"), ("x", "007", "S"), ("x", "true", "BOOL"), ("x", "[1]", "L")];
    for (name, text, kind) in cases.into_iter().chain([("x", "[", "S"), ("city", "1770", "S")]) {
        let row = Attribute { name: name.into(), text: text.into(), chosen: None };
        assert_eq!(row.value(&schema).unwrap().type_descriptor(), kind, "{text}");
    }
    assert_eq!(["year", "YEAR", "releaseYear", "unit_price"].map(guess_key_kind), [KeyKind::N; 4]);
    assert_eq!(["language", "date", "id", ""].map(guess_key_kind), [KeyKind::S; 4]);
}

#[test]
fn the_key_of_an_empty_table_can_take_the_type_of_its_first_value() {
    let mut tab = Tab::after(&["table Laps driver lap"]);
    tab.tab.draft.type_key(1, "9".to_owned());
    let key = tab.tab.draft.retyped_key(&tab.schema()).unwrap();
    retype(&tab.schema(), &key).unwrap().take(&mut tab.session).unwrap();
    assert_eq!(tab.schema().sort_key, Some(KeyAttribute::new("lap", KeyKind::N)));
    tab.run(&["expire Laps ttl"]);
    assert!(retype(&tab.schema(), &key).is_none());
}

#[test]
fn the_current_table_is_the_one_created_restored_or_used_last() {
    let mut tab = Tab::after(&[]);
    for (line, current) in [
        ("table Zoo id", "Zoo"),
        ("scan Airports", "Airports"),
        ("put Zoo a", "Zoo"),
        ("backup Zoo as=copy", "Zoo"),
        ("restore b1 as=Park", "Park"),
        ("get Airports DEN", "Airports"),
    ] {
        tab.run(&[line, "run 2s"]);
        assert_eq!(tab.schema().name.as_str(), current, "{line}");
    }
    tab.session.perform(Action::ChooseTable("Zoo".parse().unwrap()));
    assert_eq!(tab.keys(), ["a"]);
}

#[test]
fn a_write_costs_two_units_for_an_entry_that_moves() {
    let mut tab = Tab::after(&[]);
    songs(&[]).take(&mut tab.session).unwrap();
    let key = item_key(tab.session.world(), "Songs", "Muse/2006").unwrap();
    let cost = |json| WriteCost(&tab.schema(), &key, Item::parse(json).ok()).view(&tab.session);
    assert_eq!(cost(r#"{"genre":"pop"}"#), "3 write units: table 1, by-genre 2");
    assert_eq!(
        cost(r#"{"genre":"rock","title":"Starlight"}"#),
        "1 write unit: table 1, by-genre 0"
    );
    assert_eq!(cost(""), "2 write units: table 1, by-genre 1");
}

#[test]
fn the_example_of_each_operation_succeeds() {
    for (verb, ..) in VERBS {
        let mut tab = Tab::after(&[]);
        songs(&[]).take(&mut tab.session).unwrap();
        let key = if verb == Verb::Put { ["", "x"] } else { ["Muse", "2006"] };
        tab.run(&[&Request::example(verb, &tab.schema(), &key.map(String::from)).unwrap().line()]);
        assert_eq!(tab.session.take_responses()[0].1.status, 200, "{verb:?}");
    }
}

impl Tab {
    /// Begins a new item in the form, with one attribute unless its text is empty.
    fn type_item(&mut self, key: &str, note: &str) {
        let schema = self.schema();
        self.tab.draft.clear(&["note".to_owned()]);
        self.tab.draft.type_key(0, key.to_owned());
        if !note.is_empty() {
            self.tab.draft.edit_rows(&schema, |rows| rows[0].text = note.to_owned());
        }
    }

    /// Does the same as Put and next.
    fn put_and_next(&mut self, options: &str) {
        let (command, key) =
            (self.session.transcript.next_number(), self.tab.draft.key()[0].clone());
        self.session.act(&format!("put Notes {key} {} {options}", quoted(&self.item()))).unwrap();
        self.tab.draft.note_sent(true);
        self.tab.keep_until_written(command);
        self.page();
        self.tab.draft.clear(&[]);
        self.page();
    }
}

#[test]
fn a_get_shows_the_stored_attributes_beside_the_typed_ones() {
    let mut tab = Tab::after(&[r#"put Notes a '{"note":"old","rank":1}'"#]);
    for (typed, shown) in [("", "old"), ("new", "new")] {
        tab.type_item("a", typed);
        tab.page();
        tab.tab.draft.note_sent(false);
        let schema = tab.schema();
        tab.tab.draft.note_get(tab.session.world(), &schema);
        tab.page();
        assert_eq!(tab.item(), format!(r#"{{"note": "{shown}", "rank": 1}}"#));
        let unwritten = tab.tab.draft.unwritten_key(tab.session.world(), &schema);
        assert_eq!(unwritten.is_some(), !typed.is_empty());
    }
}

#[test]
fn the_text_of_a_failed_put_returns_to_the_form() {
    for (fault, options) in [("crash A B C D", ""), ("run", "if=absent")] {
        let mut tab = Tab::after(&["put Notes a '{}'", fault]);
        tab.type_item("a", "lost");
        tab.put_and_next(options);
        tab.type_item("b", "next");
        tab.run(&["run 5s"]);
        tab.page();
        assert_eq!(
            (tab.tab.failed_keys().collect::<String>(), &*tab.item()),
            ("a".into(), r#"{"note": "next"}"#)
        );
        tab.tab.draft.clear(&[]);
        tab.page();
        assert_eq!((&*tab.tab.draft.key()[0], &*tab.item()), ("a", r#"{"note": "lost"}"#));
    }
}
