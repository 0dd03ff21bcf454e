//! Finds the texts of a view that are covered or cut, for the tests of views, lessons and challenges.

use super::{Frame, Kind};
use crate::drawing::picture::{Anchor, LINE, PILL, Picture, Shape, pill_width, width_of};
use crate::ring::scene::Scene;
use crate::session::PageSession;

/// Draws any view that is a list of shapes. The page loads each view by itself instead.
pub fn picture_of(kind: Kind, session: &PageSession, size: [f64; 2]) -> Option<Picture> {
    let scene = &Scene::of(session);
    let draw = kind.in_protocol(scene).draw()?;
    Some(draw(session, &Frame { scene, size, instant: None }))
}

/// Describes the texts that are covered or cut at 1280 × 720 and on a phone, in each view that a reader
/// can choose.
pub fn misdrawn_views(session: &PageSession) -> Vec<String> {
    let (scene, mut flaws) = (&Scene::of(session), Vec::new());
    for kind in Kind::ALL.into_iter().filter(|it| it.in_protocol(scene) == *it) {
        let Some(draw) = kind.draw() else { continue };
        for size in [[340.0, 440.0], [340.0, 260.0]] {
            let picture = draw(session, &Frame { scene, size, instant: None });
            let found = [misplaced(&picture, size[0]), cut(&picture)].concat();
            flaws.extend(found.iter().map(|flaw| format!("{kind:?} in {size:?}: {flaw}")));
        }
    }
    flaws
}

/// Describes the texts that leave a picture of this width, or cover another one.
pub(super) fn misplaced(picture: &Picture, width: f64) -> Vec<String> {
    let boxes: Vec<_> = picture.shapes.iter().filter_map(text_box).collect();
    let mut flaws = Vec::new();
    for (at, (text, [left, top, right, bottom])) in boxes.iter().enumerate() {
        if left.min(*top) <= -0.5 || *right >= width + 0.5 || *bottom >= picture.height + 0.5 {
            flaws.push(format!("{text} is outside"));
        }
        let covered = boxes[..at].iter().filter(|(_, it)| {
            *right > it[0] + 0.5 && it[2] > left + 0.5 && *bottom > it[1] + 0.5 && it[3] > top + 0.5
        });
        flaws.extend(covered.map(|(other, _)| format!("{text} covers {other}")));
    }
    flaws
}

/// The drawn texts that are cut.
pub(super) fn cut(picture: &Picture) -> Vec<String> {
    picture
        .shapes
        .iter()
        .filter_map(text_box)
        .map(|it| it.0)
        .filter(|it| it.contains('…'))
        .collect()
}

fn text_box(shape: &Shape) -> Option<(String, [f64; 4])> {
    let (text, at, [width, height], anchor) = match shape {
        Shape::Text { at, text, ink, anchor, .. } => {
            (text.clone(), at, [width_of(text, *ink), LINE - 1.0], *anchor)
        }
        Shape::Pill { at, text, .. } => {
            (text.clone(), at, [pill_width(text), PILL], Anchor::Middle)
        }
        Shape::Node { at, radius, node, .. } => {
            (node.to_string(), at, [2.0 * radius; 2], Anchor::Middle)
        }
        _ => return None,
    };
    let left = at.x - width * f64::from(anchor as u8) / 2.0;
    Some((text, [left, at.y - height / 2.0, left + width, at.y + height / 2.0]))
}
