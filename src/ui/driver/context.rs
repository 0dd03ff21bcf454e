//! Gives components their driver and its stores.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::Handle;

#[autoprops]
#[component]
pub fn DriverProvider(driver: &Handle, children: &Html) -> Html {
    html! {
        <ContextProvider<Handle> context={driver.clone()}>
            <ContextProvider<yewdux::Context> context={driver.stores.context.clone()}>
                { children.clone() }
            </ContextProvider<yewdux::Context>>
        </ContextProvider<Handle>>
    }
}

/// # Panics
/// Outside a [`DriverProvider`].
#[hook]
pub fn use_driver() -> Handle {
    use_context().expect("each root component provides a driver")
}
