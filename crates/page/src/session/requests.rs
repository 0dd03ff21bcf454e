//! The user's latest requests, the request and the item in focus, and the selection.

use super::selection::Selection;
use crate::story::Story;
use ringscope_engine::base::RequestId;
use ringscope_engine::storage::ItemKey;

/// Largest number of requests whose [`Story`] is kept.
pub(super) const STORIES_KEPT: usize = 50;

#[derive(Default)]
pub(super) struct Requests {
    /// Ordered by request id.
    pub stories: Vec<Story>,
    /// The request in focus.
    pub focused: Option<RequestId>,
    /// The item in focus on the ring.
    pub key: Option<ItemKey>,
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

    pub fn select(&mut self, selected: Option<Selection>) {
        match &selected {
            Some(Selection::Request(request)) => {
                if let Some(at) = self.place_of(*request) {
                    self.focused = Some(*request);
                    self.key = Some(self.stories[at].client_request.key.clone());
                }
            }
            Some(Selection::Item(key)) => self.key = Some(key.clone()),
            _ => {}
        }
        self.selected = selected;
    }

    /// Keeps a selected request in focus. Without one, the newest request comes into focus.
    pub fn focus_anew(&mut self) {
        let selected = match &self.selected {
            Some(Selection::Request(request)) => self.place_of(*request),
            _ => None,
        };
        let focused = selected.map_or(self.stories.last(), |at| self.stories.get(at));
        if let Some(story) = focused {
            self.key = Some(story.client_request.key.clone());
        }
        self.focused = focused.map(|story| story.request);
    }

    pub fn forget_oldest(&mut self) {
        self.stories.drain(..self.stories.len().saturating_sub(STORIES_KEPT));
    }
}
