//! Panels: pieces of the page that a feature draws, and whose code may load later.

use std::rc::Rc;

use yew::prelude::*;

use crate::ui::driver::{Handle, use_driver};
use crate::ui::platform::parts::Part;
use ringscope_page::address::Tab;
use ringscope_page::shell::view::View;
use ringscope_page::text;

/// The properties of all panels.
#[derive(Clone, Properties, PartialEq)]
pub struct PanelProps {
    pub view: Rc<View>,
    /// Whether the panel is hidden, and need not compute its contents.
    #[prop_or_default]
    pub is_hidden: bool,
}

/// A panel's properties and its driver. Functions that draw get this, because they cannot use hooks.
#[derive(Clone)]
pub struct PanelContext {
    pub view: Rc<View>,
    pub driver: Handle,
    pub is_hidden: bool,
}

impl PanelContext {
    pub fn props(&self) -> PanelProps {
        PanelProps { view: Rc::clone(&self.view), is_hidden: self.is_hidden }
    }
}

#[hook]
pub fn use_panel(props: &PanelProps) -> PanelContext {
    PanelContext { view: Rc::clone(&props.view), driver: use_driver(), is_hidden: props.is_hidden }
}

pub type Draw = fn(&PanelContext) -> Html;

/// A place outside its panel that an activity fills.
pub enum Slot {
    Header,
    /// In the menu "More".
    Menu,
    /// Over the ring, which fills this element.
    Moves(NodeRef),
    /// In the ring's card.
    Board,
    /// Beside the status below the picture.
    Strip,
    /// At the top of the inspector, which covers the panel.
    Drawer,
}

/// Fills a slot.
pub type Fill = fn(Slot, &PanelContext) -> Html;

/// The browser half of a place.
pub struct PlacePanels {
    pub tabs: &'static [TabPanel],
    /// Draws the strip below the tabs, unless a command's result is there.
    pub result: Draw,
}

/// The panel of a tab.
pub struct TabPanel {
    pub tab: Tab,
    pub panel: &'static Part<Draw>,
    /// Whether its code loads before it is opened, when the line is idle.
    pub is_preloaded: bool,
}

impl TabPanel {
    pub const fn new(tab: Tab, panel: &'static Part<Draw>) -> Self {
        Self { tab, panel, is_preloaded: true }
    }

    /// For a panel that is large, and that most visitors never open.
    pub const fn on_demand(self) -> Self {
        Self { is_preloaded: false, ..self }
    }
}

/// Draws a panel, or a message while its code is missing.
pub fn draw(part: &'static Part<Draw>, panel: &PanelContext) -> Html {
    match part.get() {
        Some(draw) => draw(panel),
        None if panel.is_hidden => Html::default(),
        None => missing(part, &panel.driver),
    }
}

/// Says that a part is loading, or that this has failed.
pub fn missing<T: Copy>(part: &'static Part<T>, driver: &Handle) -> Html {
    if !part.has_failed() {
        return html! { <p class="hint" role="status">{ text!("Loading …") }</p> };
    }
    html! {
        <div class="problem" role="alert">
            <p>
                { text!("This part of the page could not be loaded. Check the connection and try again. \
                         If that does not help, reload the page.") }
            </p>
            <button type="button" onclick={driver.on_click(move |driver| driver.fetch(part))}>{ text!("Try again") }</button>
        </div>
    }
}
