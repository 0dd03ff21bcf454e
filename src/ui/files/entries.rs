//! The reader's entries in the form for an import. They stay when the files are read again, for example in
//! another encoding, unless that gives a field another proposal.

use yew::prelude::*;
use yewdux::{Store, use_dispatch};

#[derive(Clone, Default, PartialEq, Store)]
pub struct Entries {
    pub table: Entry<String>,
    pub partition: Entry<String>,
    pub sort: Entry<String>,
    pub numbers: Entry<Vec<Box<str>>>,
    pub stops: Entry<bool>,
    pub keeps: Entry<bool>,
}

type Entry<T> = Option<Field<T>>;

#[derive(Clone, PartialEq)]
pub struct Field<T> {
    proposed: T,
    entered: T,
}

/// State for a field. It begins with the proposed value, or with the reader's earlier change of that value.
#[hook]
pub fn use_entry<T>(entry: fn(&mut Entries) -> &mut Entry<T>, proposed: T) -> UseStateHandle<T>
where
    T: Clone + PartialEq + 'static,
{
    let entries = use_dispatch::<Entries>();
    let state = use_state(|| {
        let earlier = entries.reduce_mut(|it| entry(it).take());
        earlier
            .filter(|it| it.proposed == proposed)
            .map_or_else(|| proposed.clone(), |it| it.entered)
    });
    use_effect_with(Field { proposed, entered: T::clone(&state) }, move |field| {
        entries.reduce_mut(|it| *entry(it) = Some(field.clone()));
    });
    state
}
