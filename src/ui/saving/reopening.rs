//! Opens the reader's own cluster at the start of the page.

use super::database::Database;
use super::state::Saving;
use super::{former, own};
use crate::base::{ErrorKind, Result};
use crate::ui::driver::{Driver, Service};
use crate::ui::platform;
use crate::ui::share::{self, InitialRun, LinkRemark, SLICE_MS};
use ringscope_page::saving::Reopening;
use ringscope_page::share::Run;
use ringscope_page::text;

/// Returns none if nothing is saved.
pub async fn reopen() -> Result<Option<InitialRun>> {
    if let Some(link) = former::read() {
        return reopen_former(link).await.map(Some);
    }
    let id = own::id().unwrap_or_default();
    let Some((listed, bytes)) = Database::open().await?.read(&id).await? else { return Ok(None) };
    let mut reopening = Driver::with_protocol(|| Reopening::new(&bytes, &listed.summary))
        .await
        .inspect_err(|error| {
            if error.kind == ErrorKind::Damaged {
                own::set("");
            }
        })?;
    // Without its history, the cluster continues from its snapshot.
    if let Some(run) = reopening.history()
        && let Ok(shown) = share::replay(run).await
    {
        reopening.take_history(shown);
    }
    while !reopening.go_on(&mut platform::slice(SLICE_MS)) {
        platform::show_loading(text!("Loading the simulation…"), reopening.progress());
        platform::breathe().await;
    }
    own::set_for_tab(&listed.id);
    let (session, reopened) = reopening.end(listed, bytes);
    let remark = (!session.history().is_at_end())
        .then(|| text!("You were viewing the past. Later changes are further along the slider."));
    let run = InitialRun::with_playback(
        session,
        reopened.notice.map(str::to_owned).into_iter().collect(),
    );
    run.driver.store().set(LinkRemark(remark.map(str::to_owned)));
    Saving::of(&run.driver).resume(reopened);
    Ok(Some(run))
}

async fn reopen_former(link: Result<String>) -> Result<InitialRun> {
    let shown = share::replay(Run::parse(&link?)?).await?;
    let mut session = shown.stage;
    session.set_playback(session.history().is_at_end());
    session.mark_as_own();
    session.mark_as_work();
    Ok(InitialRun::with_playback(session, shown.difference.into_iter().collect()))
}
