//! Queries and scans whose next page is never read. Most tests have too few items to fail by that.

use std::collections::BTreeMap;

use super::journal::Journal;
use super::signature::Signature;
use super::words;
use ringscope_engine::sim::RequestFault;

/// For each request that has got a short page, a note, until it has asked for the next page once.
#[derive(Default)]
pub struct Pages(BTreeMap<Signature, Option<String>>);

impl Pages {
    pub fn add(&mut self, journal: &Journal) {
        for hit in journal.hits.iter().filter(|it| it.fault.kind == RequestFault::ShortPage) {
            let request = journal.victim(hit);
            if request.is_unbounded {
                let (title, details) =
                    (words::title(request, request.source()), words::details(request, None));
                let note = format!(
                    "{title} never reads a second page, so it will miss items beyond 1 MB ({details})."
                );
                self.0
                    .entry(Signature::of_hit(hit, journal))
                    .or_insert(Some(note))
                    .take_if(|_| hit.retry.is_some());
            }
        }
    }

    pub fn unread(&self) -> impl Iterator<Item = (&Signature, &String)> {
        self.0.iter().filter_map(|(signature, note)| Some((signature, note.as_ref()?)))
    }
}
