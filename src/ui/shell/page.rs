//! The state from which the shell is drawn.

use std::rc::Rc;

use yew::prelude::*;

use super::layout::Layout;
use crate::base::NodeId;
use crate::browser::driver::Handle;
use crate::browser::widgets::PanelProps;
use ringscope_page::shell::view::View;

/// The state from which every part of the page is drawn.
#[derive(Clone)]
pub struct Page {
    pub view: Rc<View>,
    pub driver: Handle,
    pub layout: Layout,
    /// The click handler of nodes.
    pub on_node: Callback<NodeId>,
}

impl Page {
    pub fn panel(&self, is_hidden: bool) -> PanelProps {
        PanelProps { view: Rc::clone(&self.view), driver: self.driver.clone(), is_hidden }
    }

    /// Whether the page has no header: in a frame, and in present mode.
    pub fn is_bare(&self) -> bool {
        self.layout.address.embed || *self.layout.presents
    }
}
