//! The picture of a game while time stands still: the places of its messages, and a copy of its end.

use super::words::notes;
use ringscope_engine::base::Result;
use ringscope_lab::challenge::Game;
use ringscope_page::drawing::element::Element;
use ringscope_page::ring::cargo::cargo;
use ringscope_page::ring::draw;
use ringscope_page::ring::layout::Layout;
use ringscope_page::ring::messages::flights;
use ringscope_page::ring::scene::Scene;
use ringscope_page::ring::sprites::{Look, Sprite, Traffic};
use ringscope_page::session::{Board, PageSession, Query};

/// The messages on the board, where they are painted. There are none while they move.
pub struct Standing<'a> {
    pub layout: &'a Layout,
    /// As in [`Traffic`].
    pub has_stations: bool,
}

impl Query for Standing<'_> {
    type View = Vec<Sprite>;

    fn view(self, session: &PageSession) -> Vec<Sprite> {
        let Self { layout, has_stations } = self;
        if session.is_animating() {
            return Vec::new();
        }
        let traffic =
            Traffic { cargo: cargo(session), is_game: true, is_moving: false, has_stations };
        traffic.sprites(&mut flights(session), &Look::of(session, layout), layout)
    }
}

/// The end of a game, to compare another one with.
pub struct Still {
    pub(super) session: PageSession,
    /// The last goal, which names the harm.
    pub sentence: String,
}

impl Still {
    pub(super) fn new(game: &Game, board: Board) -> Result<Self> {
        let mut session = PageSession::new(game.world().afresh()?);
        session.show_on_board(game.world(), Board { notes: notes(game), ..board })?;
        Ok(Self { session, sentence: game.goals().last().unwrap_or_default().0 })
    }

    /// Returns the view box and the drawing for a room of this size.
    pub fn drawn(&self, size: [u32; 2]) -> (String, Element) {
        let scene = Scene::of(&self.session);
        let layout = Layout::of(&scene, size, &[]);
        let mut sprites = Standing { layout: &layout, has_stations: false }.view(&self.session);
        sprites.retain(|it| it.is_delayed);
        (layout.view_box(), draw::whole(&self.session, &scene, &layout, &sprites, false))
    }
}

impl PartialEq for Still {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}
