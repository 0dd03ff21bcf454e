//! The checks of gets, pages, streams and reads of the past.

use std::ops::RangeInclusive;
use std::sync::Arc;

use ringscope_engine::base::{RequestId, VirtualTime};
use ringscope_engine::causality::{HybridTime, Stamp};
use ringscope_engine::data::{AttributeValue, Item, Number};
use ringscope_engine::protocol::{Action, Freshness, Page, PageRequest};
use ringscope_engine::storage::{ItemKey, Version};

use super::history::{Committed, History, Verdict, has_expired};
use crate::check::is_in;
use crate::coverage::Situation;
use crate::violation::Invariant;

impl History {
    /// Returns the states that a request may find; `None` is the one before the first write. For a strongly
    /// consistent one, these are the states since it began.
    fn visible(&self, id: RequestId, key: &ItemKey) -> impl Iterator<Item = Option<&Committed>> {
        let (asked, history) = (self.asked(id), &self.items[key]);
        let outdated = match &asked.request.action {
            Action::Get => 0,
            Action::Page(page) if !page.is_consistent() => 0,
            _ => history.partition_point(|it| it.at < asked.at),
        };
        [None].into_iter().chain(history.iter().map(Some)).skip(outdated)
    }

    pub fn check_read(
        &self,
        id: RequestId,
        item: Option<&Arc<Item>>,
        stamp: Option<Stamp>,
    ) -> Verdict {
        let key = &self.asked(id).request.key;
        let fits = self.visible(id, key).any(|state| match stamp {
            Some(stamp) => state
                .is_some_and(|it| it.version.stamp == stamp && it.version.item.as_ref() == item),
            None => state.is_none_or(|it| it.is_collected),
        });
        self.demand(fits, Invariant::RegisterLinearizable, || {
            let found = stamp.map_or("nothing".to_owned(), |it| it.to_string());
            format!("{id} found {found}, which {key} did not have at that time")
        })
    }

    fn page_request(&self, id: RequestId) -> Arc<PageRequest> {
        match &self.asked(id).request.action {
            Action::Page(request) => Arc::clone(request),
            _ => unreachable!("{id} has asked for no page"),
        }
    }

    pub fn check_page(&mut self, id: RequestId, page: &Arc<Page>) -> Verdict {
        let request = self.page_request(id);
        if request.freshness.reaches_back_to().is_some() {
            self.coverage.add(if request.freshness.is_history() {
                Situation::StreamRead
            } else {
                Situation::PastRead
            });
            self.reads_of_past.push((id, Arc::clone(page)));
            return Ok(());
        }
        self.coverage.add_if(request.is_consistent(), Situation::PageRead);
        let ranks = page.items.iter().map(|(key, item)| rank(&request, key, item));
        let is_before = |one: &_, next: &_| if request.reverse { one > next } else { one < next };
        self.demand(ranks.clone().is_sorted_by(is_before), Invariant::PageInOrder, || {
            format!("{id} is out of order")
        })?;
        let end = page.last.as_ref().and(ranks.clone().next_back());
        self.items.keys().try_for_each(|key| {
            let belongs = |version: &&Version| {
                let rank = version.item.as_ref().and_then(|item| rank(&request, key, item));
                rank.is_some() && end.as_ref().is_none_or(|end| !is_before(end, &rank))
            };
            let found = versions(page, key).next();
            let fits = self
                .visible(id, key)
                .any(|state| state.map(|it| &it.version).filter(belongs) == found.as_ref());
            self.demand(fits, Invariant::RegisterLinearizable, || {
                format!("{id} shows {key} as it was not at that time")
            })
        })
    }

    pub fn check_reads_of_past(&self) -> Verdict {
        for (id, page) in &self.reads_of_past {
            for key in
                self.items.keys().filter(|key| page.last.as_ref().is_none_or(|last| *key <= last))
            {
                let (fits, invariant) = match self.page_request(*id).freshness {
                    Freshness::Between(from, until) => {
                        (self.is_log(page, key, from..=until), Invariant::StreamIsLog)
                    }
                    Freshness::AsOf(at) => {
                        (self.is_as_of(page, key, at), Invariant::RestoreIsExact)
                    }
                    _ => unreachable!("plans have no other reads of the past"),
                };
                self.demand(fits, invariant, || format!("{id} differs from the log of {key}"))?;
            }
        }
        Ok(())
    }

    /// Whether a page has a gapless part of an item's history, with all writes in this span.
    fn is_log(&self, page: &Page, key: &ItemKey, span: RangeInclusive<HybridTime>) -> bool {
        let (found, history): (Vec<Version>, _) = (versions(page, key).collect(), &self.items[key]);
        let rest = history.iter().map(|it| &it.version).skip_while(|it| Some(*it) != found.first());
        let mut due =
            history.iter().filter(|it| !it.is_sweep && span.contains(&it.version.stamp.time));
        rest.take(found.len()).eq(&found) && due.all(|it| found.contains(&it.version))
    }

    /// An item that had expired by then may have been deleted already.
    fn is_as_of(&self, page: &Page, key: &ItemKey, at: HybridTime) -> bool {
        let last = self.items[key].iter().rfind(|it| !it.is_sweep && it.version.stamp.time <= at);
        let last = last.map(|it| &it.version).filter(|version| !version.is_tombstone());
        match versions(page, key).next() {
            Some(found) => last == Some(&found),
            None => last.is_none_or(|it| has_expired(it, VirtualTime(at.clock_us()))),
        }
    }
}

fn versions(page: &Page, key: &ItemKey) -> impl Iterator<Item = Version> {
    let own = page.items.iter().zip(&page.stamps).filter(move |((of, _), _)| of == key);
    own.map(|((_, item), stamp)| {
        Version::new(*stamp, Some(Arc::clone(item)).filter(|it| **it != Item::default()))
    })
}

/// Returns the place of an item in the order of a query or scan; `None` if that does not cover it.
fn rank(request: &PageRequest, key: &ItemKey, item: &Item) -> Option<(Option<Number>, ItemKey)> {
    let value = match request.order().map(|order| item.get(&order.attribute.name)) {
        None => None,
        Some(Some(AttributeValue::N(number))) => Some(*number),
        Some(_) => return None,
    };
    is_in(request, key).then(|| (value, key.clone()))
}
