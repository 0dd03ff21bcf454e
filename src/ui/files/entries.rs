//! The reader's entries in the form for an import. They stay when the files are read again, for example in
//! another encoding, unless that gives a field another proposal.

use std::cell::RefCell;

use yew::prelude::*;

#[derive(Default)]
pub struct Entries {
    pub table: Entry<String>,
    pub partition: Entry<String>,
    pub sort: Entry<String>,
    pub numbers: Entry<Vec<Box<str>>>,
    pub stops: Entry<bool>,
    pub keeps: Entry<bool>,
}

#[derive(Default)]
pub struct Entry<T>(RefCell<Option<Field<T>>>);

struct Field<T> {
    proposed: T,
    entered: T,
}

/// State for a field. It begins with the proposed value, or with the reader's earlier change of that value.
#[hook]
pub fn use_entry<T>(entry: &Entry<T>, proposed: T) -> UseStateHandle<T>
where
    T: Clone + PartialEq + 'static,
{
    let earlier = entry.0.take().filter(|field| field.proposed == proposed);
    let state = use_state(|| earlier.map_or_else(|| proposed.clone(), |field| field.entered));
    entry.0.replace(Some(Field { proposed, entered: T::clone(&state) }));
    state
}
