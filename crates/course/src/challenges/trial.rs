//! The trial of a fix: the attack that has won runs again, and then the adversary looks for others.

use std::rc::Rc;

use super::picture::Still;
use ringscope_engine::base::Result;
use ringscope_lab::Attack;
use ringscope_lab::challenge::{Arena, Challenge, Fix, Game, Remedy, Verdict};
use ringscope_page::session::Board;
use ringscope_page::text;
use ringscope_page::text::counts::{grouped, span};

#[derive(Clone)]
pub struct Trial {
    pub remedy: Remedy,
    pub(super) arena: Arena,
    /// The end of the winning attack, without the fix.
    pub before: Option<Rc<Still>>,
    /// Whether the repeated attack has been played to its end.
    pub(super) is_seen: bool,
    /// The number of the adversary's runs so far.
    pub runs: u64,
    pub verdict: Option<Verdict>,
}

impl Trial {
    /// Also returns the moves of the game `before`, as they are made against the fix.
    pub(super) fn new(
        challenge: &Rc<Challenge>,
        remedy: Remedy,
        before: Option<&Game>,
        board: Board,
    ) -> Result<(Self, Attack)> {
        let arena = Arena::new(Rc::clone(challenge), Some(&remedy))?;
        let after = before.map(|game| Game::to_end(&arena, &game.attack_on(&arena)));
        let broken = after.as_ref().filter(|game| game.is_won == Some(true));
        let verdict = broken.map(|game| Verdict::Broken(game.attack().clone()));
        let before = before.map(|game| Still::new(game, board).map(Rc::new)).transpose()?;
        Ok((
            Self { remedy, arena, before, is_seen: false, runs: 0, verdict },
            after.map_or_else(Attack::new, |it| it.attack().clone()),
        ))
    }

    fn listed(&self) -> Option<&Fix> {
        self.arena.challenge.listed(&self.remedy)
    }

    pub fn label(&self) -> &str {
        self.listed().map_or(text!("Your own settings"), |fix| &fix.label)
    }

    /// Whether the fix wins the star, once there is a verdict.
    pub fn holds(&self) -> Option<bool> {
        Some(
            *self.verdict.as_ref()? == Verdict::Survived && self.listed().is_none_or(|it| it.holds),
        )
    }

    /// The verdict in a few words.
    pub fn summary(&self) -> Option<String> {
        let runs = grouped(self.runs as usize);
        Some(match (self.verdict.as_ref()?, self.listed().map(|fix| fix.holds)) {
            (Verdict::Survived, Some(true)) => {
                text!("The fix holds: it survived {runs} attacks", runs)
            }
            (Verdict::Survived, Some(false)) => {
                text!("Survived {runs} runs, but only by luck", runs)
            }
            (Verdict::Survived, None) => text!("Survived {runs} runs", runs),
            (Verdict::Broken(_), _) => text!("The fix does not hold").to_owned(),
            (Verdict::Unavailable, _) => text!("Requests fail in another case").to_owned(),
            (Verdict::Slow(took), _) => {
                text!("Too slow: a request takes {span}", span = span(*took))
            }
        })
    }

    /// The reason in the challenge's file, unless the verdict contradicts it.
    pub fn reason(&self) -> Option<&str> {
        let has_survived = *self.verdict.as_ref()? == Verdict::Survived;
        match self.listed() {
            Some(fix) => (has_survived || !fix.holds).then_some(&fix.why),
            None => has_survived
                .then(|| text!("That is no proof. The listed fixes say what theory guarantees.")),
        }
    }
}
