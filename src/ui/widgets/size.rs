//! The size of an element, for components that draw into it.

use yew::prelude::*;

use crate::browser::platform::on_resize;

/// The size is reported in steps of this many CSS pixels, so that resizing the window does not
/// redraw everything for every pixel.
const STEP_PX: u32 = 20;

/// Returns the width and height of an element in CSS pixels, rounded down to multiples of 20. Both
/// are 0 until they are known.
#[hook]
pub fn use_size(element: &NodeRef) -> [u32; 2] {
    let size = use_state_eq(|| [0, 0]);
    let setter = size.setter();
    use_effect_with(element.clone(), move |element| {
        let measured = element.clone();
        let measure = move || {
            let element = measured.cast::<web_sys::Element>();
            let size = element.map_or([0, 0], |it| [it.client_width(), it.client_height()]);
            setter.set(size.map(|side| side.max(0) as u32 / STEP_PX * STEP_PX));
        };
        measure();
        let watcher = on_resize(element, measure);
        move || drop(watcher)
    });
    *size
}
