use std::rc::Rc;

use super::*;
use crate::session::{Action, opening};
use ringscope_engine::data::TableSchema;
use ringscope_scenario::item_key;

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
        self.page().rows.iter().map(|row| row.key.key().to_string()).collect()
    }

    fn row(&mut self, key: &str) -> Row {
        let page = self.page();
        page.rows.iter().find(|row| row.key.key().to_string() == key).expect("it is listed").clone()
    }

    fn focus(&mut self, table: &str, key: &str) {
        let key = item_key(self.session.world(), table, key).expect("the key is valid");
        self.session.perform(Action::Focus(key));
        self.page();
    }

    fn schema(&self) -> TableSchema {
        self.tab.draft.schema(self.session.world()).expect("it has a table").clone()
    }
}

#[test]
fn pages_list_each_item_once_in_order_and_no_index_entry() {
    let mut tab = Tab::after(&[]);
    tab.focus("Airports", "0");
    let first = tab.page();
    assert_eq!((first.count.as_str(), first.differing, first.number), ("40 items", 0, [1, 5]));
    assert_eq!(first.columns, ["city", "state"]);
    let mut keys = tab.keys();
    while let Some(next) = tab.page().neighbours[1].clone() {
        tab.tab.list.turn_to(next);
        keys.extend(tab.keys());
    }
    assert_eq!(keys.len(), 40);
    assert!(keys.is_sorted_by(|a, b| a < b), "{keys:?}");
}

#[test]
fn sort_keys_are_ordered_by_value() {
    let create = r#"call CreateTable '{"TableName":"Log","BillingMode":"PAY_PER_REQUEST",
        "KeySchema":[{"AttributeName":"id","KeyType":"HASH"},{"AttributeName":"at","KeyType":"RANGE"}],
        "AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"},{"AttributeName":"at","AttributeType":"N"}]}'"#;
    let create = create.replace('\n', "");
    let mut tab = Tab::after(&[&create, "put Log b/1", "put Log a/10", "put Log a/9"]);
    assert_eq!(tab.keys(), ["a/9", "a/10", "b/1"]);
    assert_eq!((tab.page().key_name.as_str(), tab.tab.draft.key()), ("id/at", "a/9"));
}

#[test]
fn a_replica_that_missed_a_write_is_marked_and_can_be_filtered_for() {
    let mut tab = Tab::after(&[]);
    let third = tab.row("DEN").replicas[2].node;
    tab.run(&[&format!("crash {third}"), r#"put Airports DEN '{"city":"Mile High"}'"#]);
    let row = tab.row("DEN");
    assert_eq!(row.cells, ["Mile High", ""]);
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
    tab.tab.draft.choose_expiry("30".to_owned(), &schema, Date.view(&tab.session));
    assert!(tab.tab.draft.item().contains(r#""ttl": 1767225630"#), "{}", tab.tab.draft.item());
    tab.run(&["run 10s"]);
    tab.tab.draft.renew_expiry(&schema, Date.view(&tab.session));
    tab.run(&[&format!("put Airports DEN '{}'", tab.tab.draft.item())]);
    assert_eq!(tab.row("DEN").note, Some(Note::Expires(30)));
    tab.run(&["run 35s"]);
    assert_eq!((tab.row("DEN").note, tab.row("DEN").cells), (Some(Note::Expired), Vec::new()));
    tab.focus("Airports", "DCA");
    assert_eq!(tab.row("DCA").note, Some(Note::Deleted));
}

#[test]
fn a_ttl_that_is_typed_replaces_the_chosen_one() {
    let mut tab = Tab::after(&["expire Airports ttl"]);
    let (schema, date) = (tab.schema(), Date.view(&tab.session));
    let draft = &mut tab.tab.draft;
    draft.choose_expiry("30".to_owned(), &schema, date);
    draft.type_item(r#"{"ttl": 7}"#.to_owned(), &schema);
    draft.renew_expiry(&schema, date);
    assert_eq!((draft.item(), draft.expiry()), (r#"{"ttl": 7}"#, ""));
    draft.choose_expiry("never".to_owned(), &schema, date);
    assert_eq!(draft.item(), "{}");
}

#[test]
fn the_focus_fills_the_form_unless_it_has_unsent_text() {
    let mut tab = Tab::after(&[]);
    tab.focus("Airports", "SEA");
    assert!(tab.tab.draft.item().starts_with(r#"{"city": "Seattle", "#));
    assert!(!tab.tab.draft.item().contains("iata"), "the key has its own field");
    let schema = tab.schema();
    tab.tab.draft.type_item("{unsent".to_owned(), &schema);
    tab.tab.draft.note_sent(false);
    tab.focus("Airports", "JFK");
    assert_eq!((tab.tab.draft.key(), tab.tab.draft.item()), ("SEA", "{unsent"));
    assert!(tab.keys().contains(&"JFK".to_owned()));
    tab.tab.draft.note_sent(true);
    tab.focus("Airports", "ATL");
    assert_eq!(tab.tab.draft.key(), "ATL");
}

#[test]
fn the_form_keeps_types_and_the_text_of_strings() {
    let mut tab = Tab::after(&[r#"put Sets s '{"tags":{"SS":["a,b:c"]}}'"#]);
    tab.page();
    assert_eq!(tab.tab.draft.item(), r#"{"tags": {"SS": ["a,b:c"]}}"#);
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
