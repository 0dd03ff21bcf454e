//! Proposals: versions that an owner has accepted in rounds of consensus, and does not know to be
//! chosen.
//!
//! ```text
//!   stored      v1           what reads, indexes and anti-entropy see
//!   proposals       v2  v3   what a promise reports
//! ```
//!
//! A proposal ends when it is stored, or a higher version is. In the second case the owner may never
//! learn whether it was chosen. So it goes to the change log, whose readers find that out.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{ItemKey, Version};
use crate::causality::Stamp;

/// The proposals of each item, lowest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proposals(BTreeMap<ItemKey, Vec<Version>>);

impl Proposals {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn of(&self, key: &ItemKey) -> &[Version] {
        self.0.get(key).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn has(&self, key: &ItemKey, stamp: Stamp) -> bool {
        self.of(key).iter().any(|version| version.stamp == stamp)
    }

    /// Returns all proposals in ring order, and of each item the highest first.
    pub fn iter(&self) -> impl Iterator<Item = (&ItemKey, &Version)> {
        self.0.iter().flat_map(|(key, all)| all.iter().rev().map(move |version| (key, version)))
    }

    /// Returns the highest proposal of each item.
    pub(crate) fn highest(&self) -> impl Iterator<Item = (&ItemKey, &Version)> {
        self.0.iter().filter_map(|(key, all)| Some((key, all.last()?)))
    }

    /// Returns a copy with some of the items.
    pub(crate) fn only(&self, is_wanted: &dyn Fn(&ItemKey) -> bool) -> Self {
        let mut copy = self.clone();
        copy.forget(&|key| !is_wanted(key));
        copy
    }

    pub(super) fn add(&mut self, key: ItemKey, version: Version) {
        let all = self.0.entry(key).or_default();
        if let Err(place) = all.binary_search_by_key(&version.stamp, |other| other.stamp) {
            all.insert(place, version);
        }
    }

    /// Removes and returns the proposals of an item up to this stamp.
    pub(super) fn take_up_to(&mut self, key: &ItemKey, stamp: Stamp) -> Vec<Version> {
        let Some((key, mut all)) = self.0.remove_entry(key) else { return Vec::new() };
        let higher = all.split_off(all.partition_point(|version| version.stamp <= stamp));
        if !higher.is_empty() {
            self.0.insert(key, higher);
        }
        all
    }

    pub(super) fn forget(&mut self, gone: &dyn Fn(&ItemKey) -> bool) {
        self.0.retain(|key, _| !gone(key));
    }
}
