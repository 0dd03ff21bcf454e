//! The queue of scheduled happenings: earliest first, and simultaneous ones in the order in which
//! they were scheduled.

use std::cmp::{Ordering, Reverse};
use std::collections::BinaryHeap;

use crate::base::VirtualTime;

/// A priority queue of happenings of type `T`.
///
/// The heap contains only small keys; the happenings stay in place in a table of slots.
#[derive(Clone, Debug)]
pub struct EventQueue<T> {
    heap: BinaryHeap<Reverse<Due>>,
    slots: Vec<Option<T>>,
    free: Vec<u32>,
    scheduled: u64,
}

/// The time of a happening, the number of those that were scheduled before it, and its slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Due(VirtualTime, u64, u32);

impl Ord for Due {
    /// Compares one wide number, which takes no branch.
    fn cmp(&self, other: &Self) -> Ordering {
        let wide = |Due(at, number, _): &Due| u128::from(at.0) << 64 | u128::from(*number);
        wide(self).cmp(&wide(other))
    }
}

impl PartialOrd for Due {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl<T> Default for EventQueue<T> {
    fn default() -> Self {
        Self { heap: BinaryHeap::new(), slots: Vec::new(), free: Vec::new(), scheduled: 0 }
    }
}

impl<T> EventQueue<T> {
    pub fn push(&mut self, at: VirtualTime, happening: T) {
        let slot = match self.free.pop() {
            Some(slot) => slot,
            None => {
                self.slots.push(None);
                u32::try_from(self.slots.len() - 1).expect("fewer than 2^32 happenings pending")
            }
        };
        self.slots[slot as usize] = Some(happening);
        self.heap.push(Reverse(Due(at, self.scheduled, slot)));
        self.scheduled += 1;
    }

    pub fn pop(&mut self) -> Option<(VirtualTime, T)> {
        let Reverse(Due(at, _, slot)) = self.heap.pop()?;
        self.free.push(slot);
        let happening = self.slots[slot as usize].take().expect("a slot in the heap is full");
        Some((at, happening))
    }

    /// Removes and returns the earliest happening that matches, before it is due.
    ///
    /// The order of the slots must not decide: a snapshot does not keep it.
    pub fn take_out(&mut self, is_it: impl Fn(&T) -> bool) -> Option<(VirtualTime, T)> {
        let keys = self.heap.iter().map(|Reverse(key)| *key);
        let Due(at, _, slot) = keys.filter(|key| is_it(self.get(key).1)).min()?;
        self.heap.retain(|Reverse(Due(_, _, other))| *other != slot);
        self.free.push(slot);
        let happening = self.slots[slot as usize].take().expect("a slot in the heap is full");
        Some((at, happening))
    }

    /// Moves the matching happenings that are due at `from` to the time `to`. They keep their order.
    pub fn reschedule(&mut self, from: VirtualTime, to: VirtualTime, is_it: impl Fn(&T) -> bool) {
        let mut keys = std::mem::take(&mut self.heap).into_vec();
        for Reverse(Due(at, _, slot)) in &mut keys {
            if *at == from && self.slots[*slot as usize].as_ref().is_some_and(&is_it) {
                *at = to;
            }
        }
        self.heap = keys.into();
    }

    pub(in crate::sim) fn len(&self) -> usize {
        self.heap.len()
    }

    /// Returns when the earliest happening is due.
    pub fn next_at(&self) -> Option<VirtualTime> {
        self.heap.peek().map(|Reverse(Due(at, _, _))| *at)
    }

    /// Returns the earliest happening, and when it is due.
    pub fn peek(&self) -> Option<(VirtualTime, &T)> {
        self.heap.peek().map(|Reverse(key)| self.get(key))
    }

    /// Returns everything pending, in no particular order.
    pub fn iter(&self) -> impl Iterator<Item = (VirtualTime, &T)> {
        self.heap.iter().map(|Reverse(key)| self.get(key))
    }

    /// Returns everything pending, in the order in which it will happen.
    pub fn to_sorted(&self) -> Vec<(VirtualTime, &T)> {
        let keys = self.heap.clone().into_sorted_vec();
        // The keys are wrapped in `Reverse`, so the latest one comes first here.
        keys.iter().rev().map(|Reverse(key)| self.get(key)).collect()
    }

    fn get(&self, Due(at, _, slot): &Due) -> (VirtualTime, &T) {
        (*at, self.slots[*slot as usize].as_ref().expect("a slot in the heap is full"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn taking_a_happening_out_keeps_the_order_of_the_rest() {
        let mut queue = EventQueue::default();
        for (at, name) in [(5, "c"), (1, "a"), (5, "d"), (1, "b"), (5, "e")] {
            queue.push(VirtualTime(at), name);
        }
        assert_eq!(queue.take_out(|name| *name == "d"), Some((VirtualTime(5), "d")));
        assert_eq!(queue.take_out(|name| *name == "d"), None);
        queue.push(VirtualTime(5), "f");
        assert_eq!(queue.slots.len(), 5);
        let popped: Vec<_> = std::iter::from_fn(|| queue.pop()).map(|(_, name)| name).collect();
        assert_eq!(popped, ["a", "b", "c", "e", "f"]);
    }

    #[test]
    fn happenings_are_taken_out_in_the_order_in_which_they_are_due() {
        let mut queue = EventQueue::default();
        for (at, name) in [(0, "gone"), (5, "b"), (9, "d"), (1, "a")] {
            queue.push(VirtualTime(at), name);
        }
        queue.pop();
        // It gets the first slot.
        queue.push(VirtualTime(5), "c");
        let taken = std::iter::from_fn(|| queue.take_out(|_| true)).map(|(_, name)| name);
        assert_eq!(taken.collect::<Vec<_>>(), ["a", "b", "c", "d"]);
    }

    #[test]
    fn slots_are_used_again() {
        let mut queue = EventQueue::default();
        for round in 0..100 {
            queue.push(VirtualTime(round), round);
            assert_eq!(queue.pop(), Some((VirtualTime(round), round)));
        }
        assert_eq!(queue.slots.len(), 1);
    }

    #[cfg(not(target_arch = "wasm32"))]
    proptest::proptest! {
        /// Compares the queue with a list that is sorted by time, stably, before each pop.
        #[test]
        fn happenings_come_by_time_and_then_in_order(
            pushes in proptest::collection::vec(proptest::option::weighted(0.6, 0u64..20), 0..200),
        ) {
            let (mut queue, mut model) = (EventQueue::default(), Vec::new());
            for (name, push) in pushes.into_iter().enumerate() {
                match push {
                    Some(at) => {
                        queue.push(VirtualTime(at), name);
                        model.push((VirtualTime(at), name));
                    }
                    None => {
                        model.sort_by_key(|(at, _)| *at);
                        let first = (!model.is_empty()).then(|| model.remove(0));
                        proptest::prop_assert_eq!(queue.next_at(), first.map(|(at, _)| at));
                        proptest::prop_assert_eq!(queue.pop(), first);
                    }
                }
                proptest::prop_assert_eq!(queue.iter().count(), model.len());
            }
            model.sort_by_key(|(at, _)| *at);
            let sorted: Vec<_> = queue.to_sorted().into_iter().map(|(at, n)| (at, *n)).collect();
            proptest::prop_assert_eq!(sorted, model);
        }
    }
}
