//! The ring and the stage as elements of the drawing kit, from the bottom up:
//!
//! ```text
//!   network      its partitions and faulty links
//!   Ground       token ranges; changes with the topology
//!   below_nodes  the stems of boxes, the search for replicas, what lights up, tokens
//!   Dots         items; change with the data
//!   node         one for each node
//!   texts        clients and names
//!   messages     only in a file: the page paints them on a canvas
//! ```
//!
//! Classes and `data-` attributes tell the page what the pointer is on.

mod band;
mod boxes;
mod items;
pub mod legend;
mod network;
pub mod poster;
mod queues;
mod rows;

pub use band::Ground;
pub use boxes::node;
pub use items::Dots;
pub use network::{cut_preview, label, messages, network};

use super::layout::Layout;
use super::scene::Scene;
use super::sprites::Sprite;
use super::touch::Highlight;
use crate::drawing::element::{Colours, Element};
use crate::drawing::paths::translate;
use crate::drawing::picture::{Picture, Shape};
use crate::drawing::{palette, svg};
use crate::session::{PageSession, Query};
use crate::text;
use crate::text::counts::time_text;
use ringscope_engine::base::NodeId;

fn colour(node: NodeId) -> String {
    format!("node-{}", palette::colour(node))
}

pub fn below_nodes(scene: &Scene, layout: &Layout, highlight: &Highlight) -> Element {
    Element::new("g").child(boxes::stems(layout)).child(band::marks(scene, layout, highlight))
}

/// Screen readers get these facts from the nodes and the status.
pub fn texts(scene: &Scene, layout: &Layout) -> Element {
    let all = Element::group("labels").set("aria-hidden", "true");
    let all = if layout.is_stage { all } else { all.child(items::names(scene, layout)) };
    layout.labels.iter().map(boxes::label).fold(all, Element::child)
}

/// All layers, for a picture that cannot be touched.
pub fn whole(
    session: &PageSession,
    scene: &Scene,
    layout: &Layout,
    sprites: &[Sprite],
    has_patterns: bool,
) -> Element {
    let mut all = Element::new("g");
    all.children.push(network(scene, layout));
    all.children.extend(Ground::of(scene, layout).map(|it| it.element()));
    all.children.push(below_nodes(scene, layout, &Highlight::default()));
    let dots = Dots::of(scene, layout, &scene.moved());
    all.children.extend(dots.map(|it| it.element(&super::items::density(session))));
    all.children.extend(layout.nodes.iter().map(node));
    all.children.extend([texts(scene, layout), messages(sprites)]);
    keep_looks(&mut all, has_patterns);
    all
}

/// The picture as a file, below the request in focus, the time and the status.
pub struct File<'a> {
    pub scene: &'a Scene,
    pub layout: &'a Layout,
    pub sprites: &'a [Sprite],
    pub colours: Colours<'a>,
}

impl Query for File<'_> {
    type View = String;

    fn view(self, session: &PageSession) -> String {
        let Self { scene, layout, sprites, colours } = self;
        // Votes reach over the edge of a box.
        let room = layout.room.grown(8.0);
        let [corner, _] = room.corners();
        let all = whole(session, scene, layout, sprites, colours("patterns").trim() == "inline")
            .set("transform", &translate(-corner.x, -corner.y));
        let at = text!("at {at}", at = time_text(session.cursor_us()));
        let title = scene.story.as_ref().map_or(text!("Ring").into(), |it| it.title()) + " " + &at;
        let status = super::headline::Headline::of(session, scene).status;
        let sentence = format!("{}. {}", status.title, status.detail);
        let (shapes, [width, height]) = (vec![Shape::Element(all)], room.size);
        let picture = Picture { title, sentence, shapes, height, ..Picture::default() };
        svg::stacked(&[picture], width, colours)
    }
}

/// Removes what only the page needs.
fn keep_looks(element: &mut Element, has_patterns: bool) {
    let is_hidden = |(name, value): &(&str, String)| {
        *name == "class"
            && (["handles", "band-reach"].contains(&&**value)
                || value == "textures" && !has_patterns)
    };
    element.children.retain(|child| !child.attributes.iter().any(is_hidden));
    element.attributes.retain(|(name, _)| *name != "class" && !name.starts_with("data-"));
    element.children.iter_mut().for_each(|child| keep_looks(child, has_patterns));
}
