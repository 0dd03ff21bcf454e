//! The summary of a saved cluster, which is stored beside its bytes as JSON. A missing member gets its
//! default, so the cluster opens even without a summary.

use serde::{Deserialize, Serialize};

use crate::given_ring::StoredNames;
use crate::history::commands::readable;
use crate::session::pace::Speed;
use crate::session::{Action, PageSession, titles};
use crate::text;
use ringscope_engine::base::EventSeq;
use ringscope_engine::data::TableName;
use ringscope_engine::protocol::Capability;
use ringscope_engine::travel::{History, MarkKind};

/// Most characters of the last command.
const LONGEST_COMMAND: usize = 120;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Summary {
    /// The time of the last write, in milliseconds since 1970. Each write has a later one.
    pub saved_ms: u64,
    pub tables: Vec<String>,
    #[serde(rename = "has_leaders")]
    has_log: bool,
    /// Whether it began as a guest.
    pub(super) is_copy: bool,
    /// The checksum of the address that has brought that guest, if one has.
    pub address: Option<u32>,
    is_fork: bool,
    pub last_command: String,
    /// The name of the branch.
    branch: String,
    /// Each bookmark, with the event that follows it.
    bookmarks: Vec<(String, u64)>,
    /// The event that follows the cursor, if that is in the past.
    pub(super) cursor: Option<u64>,
    current_table: String,
    speed: String,
    is_paused: bool,
    /// The reader's names for nodes and zones.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) names: Option<StoredNames>,
}

impl Summary {
    /// Describes the current branch.
    pub(super) fn describe(&mut self, history: &History) {
        let branch = history.branch();
        if history.is_at_end() || self.tables.is_empty() {
            self.tables = history.world().tables().map(|it| it.name.to_string()).collect();
            self.has_log = history.world().has(Capability::Log);
        }
        if let Some(last) = branch.lines().next_back() {
            self.last_command = readable(&last.command).chars().take(LONGEST_COMMAND).collect();
        }
        self.is_fork |= branch.root != branch.id;
        self.branch.clone_from(&branch.name);
        let named = branch.marks().iter().filter(|it| it.kind == MarkKind::Named);
        self.bookmarks = named.map(|it| (it.words.clone(), it.event.0)).collect();
        self.cursor = (!history.is_at_end()).then(|| history.moment().events.0);
    }

    /// Describes the current branch, and how it is viewed.
    pub(super) fn describe_shown(&mut self, session: &PageSession) {
        self.describe(session.history());
        self.current_table =
            session.current_table().map_or_else(String::new, |it| it.name.to_string());
        self.speed = session.pace.speed.label().to_owned();
        self.is_paused = !session.playing && !session.waits_for_play();
    }

    /// Views a reopened branch as it was left. Events have their numbers only if it `is_exact`.
    pub(super) fn show(&self, session: &mut PageSession, is_exact: bool) {
        // Without a name, the branch keeps the one that it has.
        let _ = session.rename_branch(&self.branch);
        let history = session.history();
        let (branch, start, end) = (history.branch().id, history.start(), history.moment());
        let is_known = |event: u64| is_exact && event >= start.events.0;
        let go = |session: &mut PageSession, event: u64| match event < end.events.0 {
            true => session.go_before(EventSeq(event)),
            false if session.history().is_at_end() => {}
            false => session.go_to_end(branch),
        };
        for (name, event) in self.bookmarks.iter().filter(|(_, event)| is_known(*event)) {
            go(session, *event);
            session.mark(name);
        }
        go(session, self.cursor.filter(|event| is_known(*event)).unwrap_or(u64::MAX));
        if let Ok(table) = TableName::new(&self.current_table) {
            session.perform(Action::ChooseTable(table));
        }
        let speed = Speed::ALL.into_iter().find(|it| it.label() == self.speed);
        session.pace.speed = speed.unwrap_or(Speed::Normal);
        session.set_playback(!self.is_paused && session.history().is_at_end());
    }

    /// The name that the reader has given the branch, if any.
    pub fn name(&self) -> Option<&str> {
        titles::given_name(&self.branch)
    }

    /// That name, or else the names of the tables.
    pub fn title(&self) -> String {
        titles::title(&self.branch, &self.tables)
    }

    /// The properties that tell the cluster from others with the same tables.
    pub fn traits(&self) -> impl Iterator<Item = &'static str> {
        let source = match self.address {
            Some(_) => text!("from a link"),
            None => text!("from a lesson or an example"),
        };
        let all = [
            (self.has_log, text!("with leaders")),
            (self.is_copy, source),
            (self.is_fork, text!("branched in the past")),
        ];
        all.into_iter().filter_map(|(applies, words)| applies.then_some(words))
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a summary has no maps")
    }
}

/// A saved cluster in the list of all.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listed {
    /// `FAMILY/PAGE`. All copies of a cluster have one family, and each has the page that writes it.
    pub id: String,
    pub summary: Summary,
}

impl Listed {
    pub fn read(id: String, json: &str) -> Self {
        Self { id, summary: serde_json::from_str(json).unwrap_or_default() }
    }

    /// Whether both are versions of one cluster, from different tabs.
    pub fn is_sibling_of(&self, other: &Self) -> bool {
        self.id != other.id && family(&self.id) == family(&other.id)
    }

    /// Finds the cluster with this id, or else its newest copy, or else the newest of all.
    pub fn find(all: Vec<Self>, id: &str) -> Option<Self> {
        let rank = |it: &Self| (it.id == id, family(&it.id) == family(id), it.summary.saved_ms);
        all.into_iter().max_by_key(rank)
    }
}

pub(super) fn family(id: &str) -> &str {
    id.split_once('/').map_or(id, |(family, _)| family)
}
