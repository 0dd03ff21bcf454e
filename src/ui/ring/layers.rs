//! The parts of the ring that have many elements. Each is redrawn only when it has changed.

use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use crate::ui::driver::Handle;
use crate::ui::widgets::drawing::element;
use ringscope_page::given_ring::RingNames;
use ringscope_page::ring::boxes::NodeBox;
use ringscope_page::ring::draw::{self, Dots, Ground};
use ringscope_page::ring::items::{Items, density};

#[derive(PartialEq)]
pub(super) enum Content {
    Ground(Ground),
    Dots(Dots, Handle),
    /// With whether it is the ring's tab stop.
    Node(NodeBox, bool),
}

#[autoprops]
#[component]
pub(super) fn Layer(content: &Content, names: &Rc<RingNames>) -> Html {
    let _names = names.apply();
    element(match content {
        Content::Ground(ground) => ground.element(),
        Content::Dots(dots, driver) => match dots.items {
            Items::Many(_) => dots.element(&driver.ask(density)),
            Items::Dots(_) => dots.element(&[]),
        },
        Content::Node(node, is_current) => {
            let mut all = draw::node(node);
            let button = all
                .children
                .remove(0)
                .set("role", "button")
                .set("tabindex", if *is_current { "0" } else { "-1" })
                .set("aria-label", &node.description)
                .set("aria-pressed", &node.is_selected.to_string());
            all.children.insert(0, button);
            all
        }
    })
}
