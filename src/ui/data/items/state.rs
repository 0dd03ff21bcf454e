//! The inputs and results of each table. Handlers edit them, and each rendering lets them follow the session.

use std::collections::BTreeMap;
use std::rc::Rc;

use yew::Reducible;

use super::{call, find};
use crate::data::{TableName, TableSchema};
use crate::ui::platform;
use ringscope_page::address::opened_name;
use ringscope_page::data::find::Order;
use ringscope_page::data::items::ItemsTab;
use ringscope_page::data::made_up::MadeUp;
use ringscope_page::data::tables::Clause;

#[derive(Clone, Copy, Default, PartialEq)]
pub enum Mode {
    #[default]
    List,
    Find,
    Item,
    MakeUp,
    Request,
}

/// The inputs and results of one table.
#[derive(Clone, Default)]
pub struct State {
    pub mode: Mode,
    pub tab: ItemsTab,
    pub clauses: Vec<Clause>,
    pub order: Order,
    pub made_up: MadeUp,
    pub found: Option<find::Search>,
    /// The cluster in which that was found.
    cluster: u64,
    /// The number of the table's indexes. A new one leads back to the list.
    indexes: usize,
    pub editor: call::Editor,
    /// The number of the form's last write in the command history, and its cost.
    pub cost: Option<(u64, String)>,
}

impl State {
    fn new(schema: &TableSchema) -> Self {
        let is_query = opened_name(&platform::fragment()).is_some_and(|it| it == "query");
        let mode = if is_query { Mode::Find } else { Mode::List };
        let (clauses, indexes) = (vec![find::new_clause()], schema.indexes.len());
        Self { mode, clauses, indexes, ..Self::default() }
    }

    /// Drops what another cluster or a new index has outdated.
    pub fn follow(&mut self, schema: &TableSchema, cluster: u64) {
        if std::mem::replace(&mut self.cluster, cluster) != cluster {
            self.found = None;
        }
        let indexes = schema.indexes.len();
        if std::mem::replace(&mut self.indexes, indexes) < indexes && self.mode == Mode::Item {
            self.mode = Mode::List;
        }
    }

    pub fn has_conditions(&self) -> bool {
        self.clauses.iter().any(|it| !it.attribute.is_empty())
    }
}

#[derive(Clone, Default)]
pub struct Tables {
    states: BTreeMap<TableName, Rc<State>>,
    edits: u32,
}

impl Tables {
    pub fn of(&self, schema: &TableSchema) -> Rc<State> {
        self.states.get(&schema.name).cloned().unwrap_or_else(|| Rc::new(State::new(schema)))
    }
}

/// What has only followed the session is on the screen already.
impl PartialEq for Tables {
    fn eq(&self, other: &Self) -> bool {
        self.edits == other.edits
    }
}

/// The new state of a table.
pub enum Change {
    Edited(TableName, State),
    Followed(TableName, State),
}

impl Reducible for Tables {
    type Action = Change;

    fn reduce(self: Rc<Self>, change: Change) -> Rc<Self> {
        let mut tables = Rc::unwrap_or_clone(self);
        tables.edits += u32::from(matches!(change, Change::Edited(..)));
        let (Change::Edited(table, state) | Change::Followed(table, state)) = change;
        tables.states.insert(table, Rc::new(state));
        Rc::new(tables)
    }
}
