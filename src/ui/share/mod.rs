//! Runs in addresses: the dialog that makes links, and the run that the page opens with.

mod dialog;
mod figure;
mod opening;

use opening::load_for;
use yew::prelude::*;

pub use dialog::{CopyBlock, local_notice};
pub use opening::{InitialRun, LinkRemark, SLICE_MS, replay};

use super::driver::Access;
use super::platform;
use super::platform::parts::part;
use super::widgets::Draw;
use crate::base::Result;
use crate::travel::BranchId;
use crate::ui::platform::parts::Later;
use ringscope_page::address::Address;
use ringscope_page::session::PageSession;
use ringscope_page::session::pace::Speed;
use ringscope_page::share::{Run, own_text, replay_on};

part!(pub DIALOG: Draw = |panel| html! { <dialog::SharePanel ..panel.props() /> }, in share);
part!(pub FIGURE_DIALOG: Draw = |panel| html! { <figure::FigurePanel ..panel.props() /> }, in embed);
part!(PREPARE: fn(String) -> Later<Result<Replayer>> = |text| Box::pin(prepare(text)), in run);
part!(READ_TEXT: fn(&str) -> Result<String> = own_text::read, in run);

/// Returns the lesson or challenge that the page's address contains.
pub async fn text_of_link() -> Result<String> {
    READ_TEXT.load().await?(&platform::fragment())
}

/// Replays a run in a new cluster of the session.
pub type Replayer = Box<dyn Fn(&mut PageSession) -> Result<()>>;

/// Fetches all that the replay of a run needs. `text` has the format of a link.
pub async fn replayer(text: String) -> Result<Replayer> {
    PREPARE.load().await?(text).await
}

async fn prepare(text: String) -> Result<Replayer> {
    let run = Run::parse(&text)?;
    let sample = load_for(&run).await?;
    Ok(Box::new(move |session| replay_on(session, run.clone(), sample.clone())))
}

/// The playground's cluster, while a lesson or a challenge takes its place.
#[derive(Clone, Copy)]
pub struct LeftCluster {
    branch: BranchId,
    was_playing: bool,
    speed: Speed,
}

impl LeftCluster {
    /// Notes the cluster that is shown.
    pub fn leave(driver: &Access) -> Self {
        let session = driver.session();
        Self {
            branch: session.history().branch().id,
            was_playing: session.playing,
            speed: session.pace.speed,
        }
    }

    /// Shows it again, as it was left.
    pub fn show(self, session: &mut PageSession) {
        session.change_over_to(self.branch);
        session.set_playback(self.was_playing);
        session.pace.speed = self.speed;
    }
}

/// Sets the speed at which a lesson or a challenge begins: that of the address, or else the normal one.
pub fn reset_speed(session: &mut PageSession) {
    let speed = Address::of_query(&platform::query()).run_options.speed;
    session.pace.speed = speed.unwrap_or(Speed::Normal);
}
