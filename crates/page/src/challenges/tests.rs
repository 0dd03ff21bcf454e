use super::*;
use crate::lessons::index;
use crate::session::{Action, Stage};
use ringscope_engine::sim::{ClusterConfig, World};
use ringscope_lab::challenge::{Challenge, notation};

fn text(path: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons/challenges");
    std::fs::read_to_string(format!("{folder}/{path}")).unwrap()
}

fn open(path: &str) -> (Play, Stage) {
    let play = Play::new(Challenge::parse(&text(path)).unwrap()).unwrap();
    let mut stage = Stage::new(World::new(ClusterConfig::default()).unwrap());
    stage.show_on_board(play.game.world(), play.board()).unwrap();
    (play, stage)
}

/// Makes a choice that the board offers, and plays its result.
fn choose(play: &mut Play, stage: &mut Stage, id: &str) {
    assert!(stage.board().unwrap().choices.iter().any(|it| it.id == id && it.is_enabled), "{id}");
    play.choose(id);
    stage.show_on_board(play.game.world(), play.board()).unwrap();
    (0..200).for_each(|_| _ = stage.frame(16.0, &mut || true));
    assert!(!stage.is_animating(), "{id} in turn {}", play.game.turn);
    assert_eq!(stage.world().trace().digest(), play.game.world().trace().digest(), "{id}");
}

#[test]
fn each_solution_can_be_chosen_undone_and_chosen_again() {
    for listed in index::read(&text("list.txt")) {
        let (mut play, mut stage) = open(&listed.path);
        let solution = notation(&play.challenge().solution, &play.challenge().program.clients);
        while play.game.is_won.is_none() {
            let turn = format!("{} ", play.game.turn);
            for id in solution.rsplit(", ").filter(|it| it.starts_with(&turn)).chain(["next"]) {
                [id, "undo", id].iter().for_each(|id| choose(&mut play, &mut stage, id));
            }
        }
        assert_eq!(play.record().map(Record::count), Some(2), "{}", listed.title);
        assert_eq!(stage.history().branches().len(), 2, "the player's own, and the game's");
    }
}

#[test]
fn a_watched_solution_wins_no_star() {
    let (mut play, _) = open("yesterdays-news.md");
    play.watch(play.challenge().solution.clone(), None).unwrap();
    while play.is_running {
        play.next_turn();
    }
    assert_eq!((play.game.is_won, play.record()), (Some(true), None));
}

#[test]
fn the_board_takes_no_commands_and_its_time_stands_still() {
    let (play, mut stage) = open("yesterdays-news.md");
    for line in ["crash C", "run 1s", "put Flights LH9", "forward 3"] {
        assert!(stage.act(line).unwrap_err().message.contains("only its own moves"), "{line}");
    }
    stage.perform(Action::Step);
    assert_eq!(stage.take_choice().as_deref(), Some("next"));
    stage.perform(Action::SetPlaying(true));
    stage.frame(1_000.0, &mut || true);
    assert_eq!(stage.world().now(), play.game.world().now());
}
