//! Common component state. Each hook is compiled once. A direct call of `use_state` would be
//! compiled again for every closure that gives an initial value.

use yew::prelude::*;

/// State for text, such as the value of a field.
#[hook]
pub fn use_text(initial: &str) -> UseStateHandle<String> {
    use_state(|| initial.to_owned())
}

/// State for a message, such as an error. Initially none.
#[hook]
pub fn use_message() -> UseStateHandle<Option<String>> {
    use_state(|| None)
}

/// State for a switch, such as a checkbox.
#[hook]
pub fn use_flag(initial: bool) -> UseStateHandle<bool> {
    use_state(|| initial)
}
