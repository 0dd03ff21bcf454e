//! The reader's names for the nodes and zones of each branch. They are labels beside the run, which has only
//! letters.
//!
//! A branch has the names of all its nodes, also of those that join after the cursor. A fork keeps the names of
//! the nodes that it has, so two branches can give their fifth node different names.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::forecast::requested_change;
use super::{PageSession, Query};
use crate::given_ring::RingNames;
use ringscope_engine::base::{RequestId, Result};
use ringscope_engine::ring::Layout;
use ringscope_engine::sim::Command;
use ringscope_engine::travel::BranchId;

#[derive(Default)]
pub(super) struct Naming {
    of_branch: BTreeMap<BranchId, Rc<RingNames>>,
    /// Those of the current branch.
    shown: Rc<RingNames>,
    /// The names for the next new cluster, if that has this layout.
    for_cluster: Option<(Layout, RingNames)>,
    /// The name for the node that the next command adds.
    pub for_node: Option<String>,
}

impl PageSession {
    /// The names of the current branch's nodes and zones.
    pub fn ring_names(&self) -> &Rc<RingNames> {
        &self.naming.shown
    }

    pub(crate) fn names_of(&self, branch: BranchId) -> Option<&Rc<RingNames>> {
        self.naming.of_branch.get(&branch)
    }

    /// Answers a query with these names in its texts.
    pub fn ask<Q: Query>(&self, query: Q) -> Q::View {
        let _names = self.ring_names().apply();
        query.view(self)
    }

    /// Replaces the names of the current branch. Nodes that they leave out get names like the others.
    pub fn give_names(&mut self, names: RingNames) {
        let ring = self.world().preference_lists().topology().final_ring().0;
        self.set_names(names.completed(&ring));
        self.name_the_rest(None);
    }

    /// Gives names to a cluster before its first command, so that all its results have them.
    pub fn name_next_cluster(&mut self, layout: Layout, names: RingNames) {
        self.naming.for_cluster = Some((layout, names));
    }

    /// Sets the name for the node that the next command adds. With an empty one, that node gets a name like
    /// the others.
    ///
    /// # Errors
    /// If no new node can have this name.
    pub fn name_next_node(&mut self, typed: &str) -> Result<()> {
        self.naming.for_node = None;
        let present = self.ring_names().of_first(self.node_count());
        self.naming.for_node = present.read_new(typed)?;
        Ok(())
    }

    /// Carries out a command of the reader, and names the node that it adds.
    pub(super) fn apply_and_name(&mut self, command: Command) -> Result<Option<RequestId>> {
        let (count, name) = (self.node_count(), self.naming.for_node.take());
        let planned = requested_change(&command).and_then(|it| self.planned_rings(it));
        let mut vnodes = planned.into_iter().flat_map(|[_, after]| after.ring().vnodes());
        let token = vnodes.find(|it| it.node.index() == count).map(|it| it.token);
        let position = token.and_then(|it| it.numbered()).map(|(position, _)| position);
        let began = self.history.apply(command)?;
        self.follow_branch(count);
        if let Some(name) = name.filter(|_| self.node_count() > count) {
            let mut names = self.ring_names().of_first(count);
            names.add(Some(&name), 0);
            self.set_names(names);
        }
        self.name_the_rest(position);
        Ok(began)
    }

    /// Brings the names up to date after the cursor has moved.
    pub(super) fn follow_names(&mut self) {
        self.follow_branch(self.node_count());
        self.name_the_rest(None);
    }

    /// A new fork comes from the branch that was shown last, and keeps the names of its first `count` nodes.
    fn follow_branch(&mut self, count: usize) {
        let branch = self.history.branch();
        let names = match self.naming.of_branch.get(&branch.id) {
            Some(names) => {
                self.naming.shown = Rc::clone(names);
                return;
            }
            None if branch.root == branch.id => {
                let layout = self.world().initial_config().layout;
                let given = self.naming.for_cluster.take().filter(|(of, _)| *of == layout);
                given.map(|(_, names)| names).unwrap_or_default()
            }
            None => self.ring_names().of_first(count.min(self.ring_names().count())),
        };
        self.set_names(names);
    }

    /// `position` is that of the one new node, if it is known. A cluster without names keeps its letters.
    fn name_the_rest(&mut self, position: Option<u32>) {
        while (1..self.node_count()).contains(&self.ring_names().count()) {
            let mut names = RingNames::clone(self.ring_names());
            names.add_unnamed(position);
            self.set_names(names);
        }
    }

    fn set_names(&mut self, names: RingNames) {
        self.naming.shown = Rc::new(names);
        self.naming.of_branch.insert(self.history.branch().id, Rc::clone(&self.naming.shown));
    }

    /// The nodes at the cursor, also those that have left.
    fn node_count(&self) -> usize {
        usize::from(self.world().config().nodes)
    }
}
