//! The ring of a figure or of the door. It has no tools, so that a finger on it scrolls the page.

use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use crate::ui::driver::{Handle, Service, Shell, use_driver};
use crate::ui::platform;
use crate::ui::ring::{RingCanvas, RingPicture};
use ringscope_page::ring::scene::Scene;
use ringscope_page::shell::view::View;

#[autoprops]
#[component]
pub fn Ring(
    scene: &Rc<Scene>,
    /// What the picture shows, for screen readers.
    label: &String,
) -> Html {
    let driver = &use_driver();
    let room = use_node_ref();
    use_effect_with(driver.clone(), |driver| {
        let (canvas, driver) = (RingCanvas::of(driver), driver.clone());
        canvas.connect();
        let size = platform::on_resize(&canvas.element, move || driver.resized());
        move || drop(size)
    });
    html! {
        <div class="embedded-ring" role="img" aria-label={label.clone()}>
            <div ref={room.clone()} inert=true>
                <RingPicture scene={Rc::clone(scene)} on_node={Callback::noop()} {room} />
            </div>
        </div>
    }
}

/// Runs a driver for as long as the component exists, and returns its latest view.
#[hook]
pub fn use_own_driver(driver: &Handle) -> Rc<View> {
    let view = use_state(|| driver.view());
    let (show, painting) = (view.setter(), driver.clone());
    use_effect_with(driver.clone(), move |driver| {
        let show = Callback::from(move |view| show.set(view));
        driver.start(Shell { show, open: Callback::noop(), close_drawer: Callback::noop() });
        let driver = driver.clone();
        move || {
            driver.set_seen(false);
            driver.stop();
        }
    });
    use_effect(move || painting.paint());
    Rc::clone(&view)
}
