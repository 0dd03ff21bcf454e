//! Finds what is covered, cut or left out on the ring or the stage. The tests of lessons, challenges and
//! figures call [`misdrawn`] for each of their steps.

use super::boxes::{Form, NodeBox};
use super::cargo::cargo;
use super::draw;
use super::layout::Layout;
use super::messages::flights;
use super::names::Subject;
use super::scene::Scene;
use super::sprites::{Look, Sprite, Traffic};
use super::touch::Highlight;
use crate::drawing::element::Element;
use crate::drawing::geometry::{CENTRE, Point, Rect, at_turn};
use crate::drawing::labels::{Weight, text_width};
use crate::drawing::picture::FONT;
use crate::session::PageSession;
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::Capability;
use ringscope_engine::ring::Verdict;

/// A little less than the room of the ring in windows of 1280 × 720, beside a view, and of 390 × 844:
/// tests/e2e/values.test.mjs measures that.
pub const LAPTOP: [u32; 2] = [480, 460];
pub(super) const PHONE: [u32; 2] = [360, 220];
/// The same on the screen of a challenge.
const IN_GAME: [[u32; 2]; 2] = [[860, 440], [340, 300]];
/// On a phone, the two pictures of a fix share that room.
const SMALL: [[u32; 2]; 2] = [[300, 180], [360, 120]];
/// The room on the screen of a lesson, with the least diameter of its ring: in windows of 1280 × 720,
/// 900 × 640, 700 × 800, 390 × 844, 683 × 330 and 320 × 256. tests/e2e/sizes.test.mjs measures it in them.
pub(super) const IN_LESSON: [([u32; 2], f64); 6] = [
    ([800, 580], 360.0),
    ([550, 500], 280.0),
    ([688, 402], 280.0),
    ([378, 354], 190.0),
    ([393, 266], 160.0),
    ([308, 354], 160.0),
];

fn standing(session: &PageSession, layout: &Layout) -> Vec<Sprite> {
    let traffic =
        Traffic { cargo: cargo(session), is_game: session.board().is_some(), ..Traffic::default() };
    traffic.sprites(&mut flights(session), &Look::of(session, layout), layout)
}

/// All texts that are drawn for a scene at 1280 × 720 and on a phone.
pub fn labels(session: &PageSession, scene: &Scene) -> Vec<String> {
    let mut texts = Vec::new();
    for size in [LAPTOP, PHONE] {
        let layout = &Layout::of(scene, size, &scene.moved());
        collect(
            &draw::whole(session, scene, layout, &standing(session, layout), false),
            CENTRE,
            &mut texts,
        );
    }
    texts.into_iter().map(|(text, _)| text).collect()
}

/// Collects the texts of an element with their boxes, from its attributes alone.
pub(super) fn collect(element: &Element, mut origin: Point, texts: &mut Vec<(String, Rect)>) {
    let value =
        |name: &str| element.attributes.iter().find(|it| it.0 == name).map_or("", |it| &it.1);
    if let ["translate", x, y, ""] =
        value("transform").split(['(', ' ', ')']).collect::<Vec<_>>()[..]
    {
        origin = origin.plus(Point::new(x.parse().unwrap(), y.parse().unwrap()), 1.0);
    }
    if let ("text", Some(text)) = (element.tag, &element.text) {
        let is_bold = value("font-weight") == Weight::Bold.number();
        let font = value("font-size").parse().unwrap_or(FONT);
        let width =
            text_width(text.trim(), font, if is_bold { Weight::Bold } else { Weight::Regular });
        let side = ["end", "middle", "start"].iter().position(|it| *it == value("text-anchor"));
        let [x, y] = ["x", "y"].map(|name| value(name).parse::<f64>().unwrap());
        let at = Point::new(x + (side.unwrap() as f64 - 1.0) * width / 2.0, y - 0.35 * font);
        texts.push((
            text.trim().to_owned(),
            Rect { centre: origin.plus(at, 1.0), size: [width, font + 1.0] },
        ));
    }
    element.children.iter().for_each(|child| collect(child, origin, texts));
}

pub(super) fn texts(session: &PageSession, scene: &Scene, layout: &Layout) -> Vec<(String, Rect)> {
    let below = draw::below_nodes(scene, layout, &Highlight::default());
    let others = [below, draw::texts(scene, layout), draw::messages(&standing(session, layout))];
    let mut texts = Vec::new();
    for element in layout.nodes.iter().map(draw::node).chain(others) {
        collect(&element, Point::new(0.0, 0.0), &mut texts);
    }
    texts
}

/// Returns what overlaps, or reaches out of the room.
pub(super) fn covered(session: &PageSession, scene: &Scene, layout: &Layout) -> Vec<String> {
    let boxes =
        layout.nodes.iter().filter(|it| it.form.is_some()).map(|it| (it.node.to_string(), it.rect));
    let on_band =
        boxes.clone().filter(|it| !layout.is_stage && it.1.nearest(CENTRE) < layout.band.0);
    let mut found: Vec<String> = on_band.map(|it| format!("{} covers the band", it.0)).collect();
    let messages =
        standing(session, layout).into_iter().filter_map(|it| Some((it.label?, it.rect)));
    for all in [texts(session, scene, layout), boxes.chain(messages).collect()] {
        for (at, (text, rect)) in all.iter().enumerate() {
            let others = all[..at].iter().filter(|it| it.1.grown(-0.2).overlaps(*rect));
            found.extend(others.map(|(other, _)| format!("{text} overlaps {other}")));
            let is_outside = rect.within(layout.room).centre.distance_to(rect.centre) > 0.2;
            found.extend(is_outside.then(|| format!("{text} is outside")));
        }
    }
    found
}

/// Returns the boxes whose stems do not end at a token of their own node.
pub(super) fn strayed(scene: &Scene, layout: &Layout) -> Vec<NodeId> {
    let is_joined = |it: &NodeBox| {
        let mut own = scene.lists.ring().vnodes().iter().filter(|vnode| vnode.node == it.node);
        // A node that joins has no token yet. In a puzzle, it has a range of one position instead.
        let is_new = own.clone().count() == 0 || it.stem.is_none() && !layout.stands.is_empty();
        is_new
            || own.any(|vnode| {
                it.stem.is_some_and(|foot| {
                    foot.distance_to(at_turn(vnode.token.turn(), layout.band.0)) < 0.01
                })
            })
    };
    let has_tokens = !layout.is_stage && scene.has(Capability::Tokens);
    layout
        .nodes
        .iter()
        .filter(|it| has_tokens && it.form.is_some() && !is_joined(it))
        .map(|it| it.node)
        .collect()
}

/// Returns what is covered or missing on a laptop and on a phone, and what is shortened on a laptop.
pub fn misdrawn(session: &PageSession, scene: &Scene) -> Vec<String> {
    let small = SMALL.map(|size| covered(session, scene, &Layout::of(scene, size, &[])));
    let mut found = small.concat();
    for size in [LAPTOP, PHONE].into_iter().chain(scene.board.iter().flat_map(|_| IN_GAME)) {
        let layout = Layout::of(scene, size, &scene.moved());
        let mut flaws = covered(session, scene, &layout);
        let mut require = |holds: bool, flaw: &str| flaws.extend((!holds).then(|| flaw.to_owned()));
        let (nodes, has_room) = (&layout.nodes, size == LAPTOP && layout.nodes.len() <= 7);
        require(nodes.iter().all(|it| it.form.is_some() || !it.is_replica), "a replica has no box");
        require(
            !has_room || nodes.iter().all(|it| it.form == Some(Form::Full)),
            "boxes are shortened",
        );
        require(strayed(scene, &layout).is_empty(), "a box is joined to no token of its node");
        require(layout.labels.iter().all(|it| !it.rows.is_empty()), "a client is left out");
        let sprites = standing(session, &layout);
        require(
            sprites.iter().all(|it| it.label.is_some() || !it.is_strong),
            &format!("one of {} messages has no label", sprites.len()),
        );
        if let Some(focus) = scene.focus.as_ref().filter(|_| !layout.is_stage) {
            let name = layout.names.iter().find(|it| it.subject == Subject::Focus);
            let is_named =
                name.is_some_and(|it| !has_room || it.text.starts_with(&focus.key.in_table()));
            let owners = focus.walk.iter().filter(|it| matches!(it.verdict, Verdict::Owner { .. }));
            require(
                focus.partition.is_some()
                    || !scene.is_about_placement()
                    || layout.ranks.len() == owners.count(),
                "a replica has no number",
            );
            require(is_named, "the name of the item is cut or left out");
        }
        found.extend(flaws.iter().map(|flaw| format!("{size:?}: {flaw}")));
    }
    found
}

/// Returns what is covered, missing or too small on the screen of a lesson.
pub fn misdrawn_in_lesson(session: &PageSession) -> Vec<String> {
    let scene = Scene::of(session);
    let flaws = IN_LESSON.map(|(size, least)| {
        let layout = Layout::of(&scene, size, &scene.moved());
        let mut flaws = covered(session, &scene, &layout);
        let diameter = 2.0 * layout.band.0 * f64::from(size[0]) / layout.room.size[0];
        let is_small = !layout.is_stage && diameter.round() < least;
        flaws.extend(is_small.then(|| format!("the diameter is {diameter}")));
        let hidden = layout.nodes.iter().filter(|it| it.is_replica && it.form.is_none());
        flaws.extend(hidden.map(|it| format!("replica {} has no box", it.node)));
        flaws.iter().map(|flaw| format!("{size:?}: {flaw}")).collect::<Vec<_>>()
    });
    flaws.concat()
}
