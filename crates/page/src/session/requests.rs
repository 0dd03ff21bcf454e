//! The user's latest requests, the request and the item in focus, and the selection.

use super::selection::Selection;
use crate::story::Story;
use ringscope_engine::base::{EventSeq, RequestId};
use ringscope_engine::data::TableName;
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::Event;
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::BranchId;

/// Largest number of requests whose [`Story`] is kept.
pub(super) const STORIES_KEPT: usize = 50;

#[derive(Default)]
pub(super) struct Requests {
    /// Ordered by request id.
    pub stories: Vec<Story>,
    /// Complete ones after the cursor, and their branch. Building one again would read all events
    /// since its start.
    later: Option<(BranchId, Vec<Story>)>,
    /// The request in focus.
    pub focused: Option<RequestId>,
    /// The item in focus on the ring.
    pub key: Option<ItemKey>,
    /// The table, or the index, that the user chose, created or used last.
    pub table: Option<TableName>,
    /// Whether the user chose the item in focus. Then it stays in focus when the cursor moves.
    pub is_key_chosen: bool,
    /// The event that has replaced the request in focus: see [`super::news`]. It is a copy, because
    /// the history keeps only the latest events.
    pub news: Option<Event>,
    pub selected: Option<Selection>,
}

impl Requests {
    /// Returns the index of a request's story.
    pub fn place_of(&self, request: RequestId) -> Option<usize> {
        self.stories.binary_search_by_key(&request, |story| story.request).ok()
    }

    pub fn in_focus(&self) -> Option<&Story> {
        self.stories.get(self.place_of(self.focused?)?)
    }

    /// Whether a request still waits for its answer, or for late votes.
    pub fn has_open(&self) -> bool {
        self.stories.iter().any(|story| !story.is_over())
    }

    /// Passes an event to the open transactions, whose steps are requests with other numbers.
    pub fn add_to_transactions(&mut self, event: &Event) {
        let Some(request) = event.kind.request() else { return };
        let earlier =
            self.stories.iter_mut().filter(|it| it.is_transaction() && it.request < request);
        earlier.filter(|it| !it.is_over()).for_each(|story| story.add_event(event));
    }

    pub fn select(&mut self, selected: Option<Selection>) {
        match &selected {
            Some(Selection::Request(request)) => self.focus_request(*request),
            Some(Selection::Item(key)) => self.choose(key.clone()),
            _ => {}
        }
        self.selected = selected;
    }

    /// Puts one of the latest requests into focus.
    pub fn focus_request(&mut self, request: RequestId) {
        if let Some(at) = self.place_of(request) {
            self.table = Some(self.stories[at].client_request.key.table().clone());
            self.focus_on(request, self.stories[at].client_request.item().cloned());
        }
    }

    /// Puts a request and its item into focus.
    pub fn focus_on(&mut self, request: RequestId, key: Option<ItemKey>) {
        (self.focused, self.key, self.is_key_chosen, self.news) = (Some(request), key, false, None);
    }

    /// Puts an item into focus. If the inspector shows an item, it shows this one now.
    pub fn choose(&mut self, key: ItemKey) {
        if self.key.as_ref() != Some(&key) {
            (self.focused, self.news) = (None, None);
        }
        if let Some(Selection::Item(selected)) = &mut self.selected {
            selected.clone_from(&key);
        }
        self.table = Some(key.table().clone());
        (self.key, self.is_key_chosen) = (Some(key), true);
    }

    /// Adds a request. One that is played again comes into focus, unless the user looks at something
    /// else.
    pub fn begin(&mut self, story: Story) {
        let is_free = !matches!(self.selected, Some(Selection::Request(_)));
        if is_free && self.focused < Some(story.request) && self.may_show(&story) {
            let is_chosen = self.is_key_chosen;
            self.focus_on(story.request, story.client_request.item().cloned());
            self.is_key_chosen = is_chosen;
        }
        self.stories.push(story);
    }

    fn may_show(&self, story: &Story) -> bool {
        !self.is_key_chosen || self.key.as_ref() == story.client_request.item()
    }

    /// Keeps a selected request in focus. Without one, the newest request comes into focus, or the
    /// newest about an item that the user chose.
    pub fn focus_anew(&mut self) {
        let selected = match &self.selected {
            Some(Selection::Request(request)) => self.place_of(*request),
            _ => None,
        };
        let newest = self.stories.iter().rposition(|story| self.may_show(story));
        let focused = selected.or(newest).map(|at| &self.stories[at]);
        if let Some(story) = focused {
            self.key = story.client_request.item().cloned();
        }
        self.focused = focused.map(|story| story.request);
    }

    /// Puts the newest failed request about the chosen item into focus, if there is one.
    pub fn focus_failed(&mut self) {
        let has_failed = |it: &&Story| matches!(it.answer, Some((Answer::Failed(_), _)));
        let failed = self.stories.iter().filter(|it| self.may_show(it)).rfind(has_failed);
        self.focused = failed.map(|it| it.request).or(self.focused);
    }

    /// Keeps the stories that are complete before an event, in any order.
    pub fn keep_complete(&mut self, branch: BranchId, now: EventSeq) {
        let later = self.later.take().filter(|(of, _)| *of == branch);
        let mut all = later.map(|(_, stories)| stories).unwrap_or_default();
        for story in self.stories.drain(..).filter(|it| it.is_over()) {
            match all.iter_mut().find(|it| it.first == story.first) {
                Some(known) if known.last < story.last => *known = story,
                Some(_) => {}
                None => all.push(story),
            }
        }
        self.stories.extend(all.extract_if(.., |story| story.last < now));
        all.truncate(STORIES_KEPT);
        self.later = Some((branch, all));
    }

    pub fn forget_oldest(&mut self) {
        self.stories.drain(..self.stories.len().saturating_sub(STORIES_KEPT));
    }
}
