//! Saving and reopening, with a map in the place of the browser's database.

use std::collections::BTreeMap;

use proptest::prelude::*;

use super::*;
use crate::cluster::own_ring::OwnRing;
use crate::item::{keys_of, newest};
use crate::session::pace::Speed;
use crate::session::{Action, PageSession, opening};
use crate::share::Replay;
use crate::sweep::Sweep;
use crate::views::offer::Offer;
use ringscope_engine::base::Result;
use ringscope_engine::sim::{Opened, World};

type Database = BTreeMap<String, (Listed, Vec<u8>)>;

struct Tab {
    session: PageSession,
    saver: Saver,
    notice: Option<&'static str>,
}

impl Tab {
    fn new() -> Self {
        let mut session = opening::session();
        session.mark_as_own();
        Self { session, saver: Saver::new("first".into()), notice: None }
    }

    fn open_by(
        open: fn(&[u8]) -> Result<Opened>,
        (listed, bytes): &(Listed, Vec<u8>),
        page: &str,
    ) -> Result<Self> {
        let mut reopening = Reopening::by(open, bytes, &listed.summary)?;
        if let Some(run) = reopening.history() {
            let mut replay = Replay::new(run, None)?;
            replay.go_on(&mut || true)?;
            reopening.take_history(replay.end());
        }
        let mut slices = [true, true, false].into_iter().cycle();
        while !reopening.go_on(&mut || slices.next().unwrap()) {}
        let listed = Listed::read(listed.id.clone(), &listed.summary.to_json());
        let (session, reopened) = reopening.end(listed, bytes.clone());
        let (mut saver, notice) = (Saver::new(page.into()), reopened.notice);
        saver.resume(&session, reopened);
        Ok(Self { session, saver, notice })
    }

    fn id(&self) -> &str {
        self.saver.id_of(self.session.history().branch().id).expect("it is saved")
    }

    fn reopen(&self, database: &Database, page: &str) -> Self {
        Self::open_by(World::open, &database[self.id()], page).unwrap()
    }

    fn act(&mut self, script: &str) -> &mut Self {
        for line in script.split("; ") {
            self.session.act_and_wait(line).unwrap();
            self.session.track_work(false);
        }
        self
    }

    /// Returns the number of bytes written.
    fn save(&mut self, database: &mut Database, occasion: Occasion) -> usize {
        let mut count = 0;
        self.saver.follow(&mut self.session, occasion);
        while let Some(write) = self.saver.next_write(0, &[]) {
            count += write.bytes.len();
            let before = database.remove(&write.listed.id).map_or_else(Vec::new, |it| it.1);
            let Some(start) = before.get(..write.offset) else {
                self.saver.finish(&write, Written::WithoutStart);
                continue;
            };
            database.insert(
                write.listed.id.clone(),
                (write.listed.clone(), [start, &write.bytes].concat()),
            );
            database.retain(|_, (listed, _)| Some(&*listed) != write.original.as_ref());
            self.saver.finish(&write, Written::Whole);
            self.saver.follow(&mut self.session, Occasion::Command);
        }
        assert_eq!(self.saver.unsaved(&self.session), []);
        count
    }

    /// The items of all tables but the sample.
    fn items(&self) -> Vec<String> {
        let world = self.session.world();
        let tables = world.tables().filter(|it| it.name.as_str() != "Airports");
        let keys = tables.flat_map(|it| keys_of(world, &it.name));
        let mut items: Vec<_> =
            keys.filter_map(|key| Some(newest(world, key)?.item.as_ref()?.to_json())).collect();
        items.sort();
        items.dedup();
        items
    }
}

#[test]
fn a_reopened_overload_is_not_said_to_be_ending() {
    let (mut tab, mut database) = (Tab::new(), Database::new());
    tab.act("set capacity=100; workload rate=400 reads=100");
    tab.session.act_and_wait("run 30s").unwrap();
    tab.save(&mut database, Occasion::Rest);
    let status = crate::load::traffic::status::of(&tab.reopen(&database, "second").session);
    assert!(status.detail.contains("operations"), "{status:?}");
}

const LINES: [&str; 14] = [
    "put T a '{\"n\":1}'",
    "put T b '{\"n\":2}'",
    "delete T a",
    "crash B",
    "restart B",
    "step",
    "run 300us",
    "run 2s",
    "run 1h",
    "add",
    "undo",
    "workload 1s rate=20",
    "cluster nodes=3",
    "cluster replication=leader",
];

proptest! {
    #![proptest_config(ProptestConfig::with_cases(Sweep::Large.count(32)))]

    #[test]
    fn a_cluster_reopens_bit_for_bit(steps in prop::collection::vec((0..LINES.len(), 0..5), 1..16)) {
        let (mut tab, mut database) = (Tab::new(), Database::new());
        tab.act("table T id");
        for (number, (line, then)) in steps.into_iter().enumerate() {
            // Not every line is possible at every time.
            let _ = tab.session.act(LINES[line]);
            tab.session.track_work(false);
            match then {
                0 => {}
                1 => _ = tab.save(&mut database, Occasion::Command),
                2 => _ = tab.save(&mut database, Occasion::Rest),
                _ => {
                    tab.save(&mut database, Occasion::Progress);
                    let mut next = tab.reopen(&database, &number.to_string());
                    let ends = [&mut tab, &mut next].map(|Tab { session, .. }| {
                        session.go_to_end(session.history().branch().id);
                        (session.world().state_digest(), session.world().run().len())
                    });
                    prop_assert_eq!(ends[0], ends[1]);
                    tab = next;
                }
            }
        }
    }
}

#[test]
fn the_reader_finds_their_place_and_nothing_is_written_until_they_change_it() {
    for occasion in [Occasion::Progress, Occasion::Rest] {
        let (mut tab, mut database) = (Tab::new(), Database::new());
        tab.act("put T a '{}'; mark between; put T b '{}'; branch rename=mine")
            .save(&mut database, occasion);
        tab.session.pace.speed = Speed::Four;
        tab.session.act("undo").unwrap();
        tab.save(&mut database, occasion);
        let mut next = tab.reopen(&database, "next");
        assert_eq!(next.save(&mut database, Occasion::Rest), 0);
        let (session, branch) = (&next.session, next.session.history().branch());
        assert_eq!(
            (&*branch.name, session.pace.speed, session.playing),
            ("mine", Speed::Four, false)
        );
        assert!(branch.marks().iter().any(|it| it.words == "between"));
        assert_eq!(session.current_table().unwrap().name.as_str(), "T");
        assert_eq!(next.items(), [r#"{"id":"a"}"#]);
        next.session.act("undo").unwrap();
        assert_eq!(next.items(), [""; 0]);
    }
}

#[test]
fn another_version_gets_all_items() {
    let (mut tab, mut database) = (Tab::new(), Database::new());
    tab.act("put T a '{}'; put T gone '{}'; crash B; run 1h").save(&mut database, Occasion::Rest);
    tab.act("restart B; delete T gone; put U b '{\"n\":1}'; put U b '{\"n\":2}'");
    // The page is paused while this write is in progress.
    tab.session.act("put U c '{}'").unwrap();
    tab.save(&mut database, Occasion::Rest);
    let mut next = Tab::open_by(World::open_at_rest, &database[tab.id()], "next").unwrap();
    assert_eq!(next.items(), [r#"{"id":"a"}"#, r#"{"id":"b","n":2}"#, r#"{"id":"c"}"#]);
    assert!(next.notice.is_some_and(|it| it.starts_with("Another version")));
    next.act("put U d '{}'").save(&mut database, Occasion::Progress);
    assert_eq!((next.reopen(&database, "last").items(), database.len()), (next.items(), 1));
}

#[test]
fn another_version_keeps_the_faults_if_their_run_gives_the_same_data() {
    let (mut tab, mut database) = (Tab::new(), Database::new());
    tab.act("put T a '{}'; crash B; put T b '{}'").save(&mut database, Occasion::Rest);
    let without_data = |_: &[u8]| World::open_at_rest(&Tab::new().session.world().snapshot());
    let is_b_up = |tab: &Tab| tab.session.world().node_statuses()[1].up;

    let same = Tab::open_by(World::open_at_rest, &database[tab.id()], "next").unwrap();
    assert_eq!((same.items(), is_b_up(&same)), (tab.items(), false));
    assert!(same.notice.is_some_and(|it| it.contains("have run again")));
    let other = Tab::open_by(without_data, &database[tab.id()], "next").unwrap();
    assert!(other.items().is_empty() && is_b_up(&other));
}

#[test]
fn playback_continues_at_the_time_of_a_checkpoint_without_history() {
    let (mut tab, mut database) = (Tab::new(), Database::new());
    tab.act("put T a '{}'; run 2s").save(&mut database, Occasion::Rest);
    let (listed, bytes) = database[tab.id()].clone();
    let (session, _) = Reopening::new(&bytes, &listed.summary).unwrap().end(listed, bytes);
    assert_eq!(session.cursor_us() as u64, tab.session.world().now().0);
}

#[test]
fn two_tabs_with_one_cluster_keep_both_versions() {
    for order in [[0, 1], [1, 0]] {
        let (mut first, mut database) = (Tab::new(), Database::new());
        first.act("put T both '{}'").save(&mut database, Occasion::Rest);
        let mut tabs = [first.reopen(&database, "second"), first];
        for at in order {
            tabs[at].act(&format!("put T only{at} '{{}}'")).save(&mut database, Occasion::Progress);
        }
        assert_eq!(database.len(), 2);
        tabs.iter().for_each(|tab| assert_eq!(tab.reopen(&database, "third").items(), tab.items()));
    }
}

#[test]
fn an_example_and_a_reset_are_saved_only_once_the_reader_changes_them() {
    let (mut tab, mut database) = (Tab::new(), Database::new());
    assert_eq!(tab.act("run").save(&mut database, Occasion::Rest), 0);
    let own = tab.act("put T a '{}'").session.own_branch();
    Offer::new("", "cluster nodes=3\nput E x '{}'\nrun 1s").take(&mut tab.session).unwrap();
    tab.act("run").save(&mut database, Occasion::Rest);
    assert_eq!((database.len(), tab.session.has_replaced_own()), (1, true));
    tab.act("put E mine '{}'").save(&mut database, Occasion::Rest);
    assert_eq!((database.len(), tab.session.own_branch()), (2, own));
    tab.session.perform(Action::ReturnToOwn);
    assert_eq!(tab.reopen(&database, "next").items(), [r#"{"id":"a"}"#]);
    tab.session.perform(Action::Reset);
    tab.act("run").save(&mut database, Occasion::Rest);
    assert_eq!((database.len(), tab.session.is_guest()), (2, false));
    tab.act("discard main");
    assert_eq!(tab.saver.take_discarded(&tab.session).unwrap().summary.tables, ["Airports", "T"]);
}

#[test]
fn a_write_to_a_large_cluster_appends_only_its_command() {
    let (mut tab, mut database) = (Tab::new(), Database::new());
    for key in 0..5_100 {
        tab.session.act(&format!("put T {key} '{{}}'")).unwrap();
    }
    tab.act("run").save(&mut database, Occasion::Command);
    assert_eq!(tab.reopen(&database, "next").items().len(), 5_100);
    assert!(tab.save(&mut database, Occasion::Rest) > 10_000);
    assert!(tab.act("put T more '{}'").save(&mut database, Occasion::Rest) < 200);
}

#[test]
fn damage_is_reported_and_the_log_before_it_opens() {
    let (mut tab, mut database) = (Tab::new(), Database::new());
    let checkpoint = tab.act("put T a '{}'; run").save(&mut database, Occasion::Rest);
    let whole = checkpoint + tab.act("put T b '{}'").save(&mut database, Occasion::Progress);
    tab.act("put T c '{}'").save(&mut database, Occasion::Progress);
    let open = |at: usize| {
        let mut saved = database[tab.id()].clone();
        saved.1[at] ^= 3;
        Tab::open_by(World::open, &saved, "next").map_err(|error| error.message)
    };
    assert!(open(7).is_err_and(|it| it.contains("newer version")));
    assert!(
        [0, 11, 12, checkpoint - 1]
            .iter()
            .all(|at| open(*at).is_err_and(|it| it.contains("damaged")))
    );
    let mut cut = open(whole + 9).unwrap();
    assert!(cut.items().len() == 2 && cut.notice.is_some_and(|it| it.contains("partly damaged")));
    cut.act("put T d '{}'").save(&mut database, Occasion::Rest);
    assert_eq!(database.len(), 2, "the original stays");
}

#[test]
fn names_are_saved_with_their_cluster_and_damaged_ones_are_left_out() {
    for occasion in [Occasion::Command, Occasion::Rest] {
        let (mut tab, mut database) = (Tab::new(), Database::new());
        let own = OwnRing { tokens: "A:10 C:45 E:72".into(), ..OwnRing::example() };
        own.prepare(&mut tab.session).unwrap().take(&mut tab.session).unwrap();
        tab.act("crash B").save(&mut database, occasion);
        tab.act("restart B").session.name_next_node("Y").unwrap();
        tab.act("add at=55; run 20s").save(&mut database, occasion);
        let (listed, bytes) = database[tab.id()].clone();
        let names = |summary: &str| {
            let saved = (Listed::read(listed.id.clone(), summary), bytes.clone());
            let session = Tab::open_by(World::open, &saved, "second").unwrap().session;
            session.ring_names().nodes(session.world().preference_lists().members()).join(" ")
        };
        let summary = listed.summary.to_json();
        assert_eq!(names(&summary), "A C E Y");
        assert_eq!(names(&summary.replace("\"Y\"", "\"C\"")), "A B C D");
    }
}
