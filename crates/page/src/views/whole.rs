//! The scale of an exercise in a figure. A reader of a course page does not expect a picture to scroll, and
//! so would miss a table below the ring.

use super::{Drawn, Filling, Frame, Kind};
use crate::drawing::picture::Picture;
use crate::session::{PageSession, Query};

/// The scales that are tried in turn. Text that is smaller than at the last one is hard to read.
const SCALES: [f64; 3] = [0.9, 0.8, 0.7];

/// A view with its scale, as by [`Filling`]. In a figure, an exercise that is too high is scaled down.
pub struct Whole<'a>(pub Kind, pub Filling<'a>);

impl Query for Whole<'_> {
    type View = (Picture, f64);

    fn view(self, session: &PageSession) -> (Picture, f64) {
        let Self(kind, Filling(draw, Frame { scene, size, instant })) = self;
        let (mut picture, mut scale) = Filling(draw, Frame { scene, size, instant }).view(session);
        for smaller in SCALES {
            if kind != Kind::Keys || !scene.is_figure || picture.height * scale <= size[1] + 0.5 {
                break;
            }
            let frame = Frame { scene, size: size.map(|it| it / smaller), instant };
            (picture, scale) = (Drawn(draw, frame).view(session), smaller);
        }
        (picture, scale)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::figure::{Figure, Player};
    use crate::ring::scene::Scene;
    use crate::views::keys;

    #[test]
    fn an_exercise_is_scaled_down_only_as_far_as_its_table_needs() {
        let figure = Figure::parse("tokens=A:10+B:45+C:72&keys=5+30+50+60+80").unwrap();
        let (_, session) = Player::new(figure).unwrap();
        let scene = &Scene::of(&session);
        for (size, expected) in
            [([200.0, 320.0], 1.0), ([200.0, 264.0], 0.9), ([160.0, 200.0], 0.7)]
        {
            let filling = Filling(keys::draw, Frame { scene, size, instant: None });
            let (picture, scale) = Whole(Kind::Keys, filling).view(&session);
            assert_eq!(scale, expected, "{size:?}");
            assert!(picture.height * scale <= size[1] + 0.5, "{size:?}");
        }
    }
}
