use super::*;
use crate::chapters::tests::course;
use crate::lessons::Listed;
use crate::sweep::Sweep;
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{ClusterConfig, World};
use ringscope_lab::challenge::{Remedy, notation};
use ringscope_page::ring::flaws::misdrawn;
use ringscope_page::ring::headline::Headline;
use ringscope_page::ring::layout::Layout;
use ringscope_page::ring::scene::Scene;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, PageSession, Query};
use ringscope_page::views::flaws::misdrawn_views;

fn text(path: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons/challenges");
    std::fs::read_to_string(format!("{folder}/{path}")).unwrap()
}

fn open(path: &str) -> (Play, PageSession) {
    let Ok(File::Game(challenge)) = File::parse(&text(path)) else { panic!("{path} is no game") };
    let play = Play::new(challenge).unwrap();
    let mut session = PageSession::new(World::new(ClusterConfig::default()).unwrap());
    session.show_on_board(play.game.world(), play.board()).unwrap();
    (play, session)
}

/// Returns the bundled challenges, with their paths in their own folder.
fn challenges() -> Vec<Listed> {
    let in_folder = |it: &Listed| Listed { path: format!("{}.md", it.name()), ..it.clone() };
    course("").challenges().map(in_folder).collect()
}

fn games() -> impl Iterator<Item = Listed> {
    challenges().into_iter().filter(|it| text(&it.path).contains("```clients"))
}

/// Makes choices, and lets each come to rest. Returns the status.
fn after(play: &mut Play, choices: &str) -> String {
    for id in choices.split(", ") {
        play.choose(id);
        while !play.is_at_rest() {
            play.proceed();
        }
    }
    let status = play.board().status;
    format!("{}. {}", status.title, status.detail)
}

/// Makes a choice that the board offers, and plays its result.
fn choose(play: &mut Play, session: &mut PageSession, id: &str) {
    assert!(session.board().unwrap().choices.iter().any(|it| it.id == id && it.is_enabled), "{id}");
    play.choose(id);
    session.show_on_board(play.game.world(), play.board()).unwrap();
    (0..200).for_each(|_| _ = session.frame(16.0, &mut || true));
    assert!(!session.is_animating(), "{id} in turn {}", play.game.turn);
    assert_eq!(session.world().trace().digest(), play.game.world().trace().digest(), "{id}");
}

#[test]
fn each_solution_can_be_chosen_undone_and_chosen_again() {
    for listed in games() {
        let (mut play, mut session) = open(&listed.path);
        let solution = notation(&play.challenge().solution, &play.challenge().program.clients);
        while play.game.is_won.is_none() {
            let turn = format!("{} ", play.game.turn);
            for id in solution.rsplit(", ").filter(|it| it.starts_with(&turn)).chain(["next"]) {
                [id, "undo", id].iter().for_each(|id| choose(&mut play, &mut session, id));
            }
        }
        assert_eq!(play.record().map(Record::count), Some(2), "{}", listed.title);
        assert_eq!(session.history().branches().len(), 2, "the player's own, and the game's");
    }
}

#[test]
fn a_watched_solution_wins_no_star() {
    let (mut play, _) = open("yesterdays-news.md");
    play.watch(play.challenge().solution.clone());
    while play.is_running {
        play.proceed();
    }
    assert_eq!((play.game.is_won, play.record()), (Some(true), None));
}

#[test]
fn delivering_runs_on_to_the_next_step_of_a_client() {
    let (mut play, _) = open("zombie.md");
    assert!(after(&mut play, "1 crash C, run").starts_with("Turn 5: your move"));
    assert_eq!(
        after(&mut play, "5 restart C, run, run"),
        "Broken in 2 moves. C crashes. C restarts"
    );
    assert!(turns::events(&play.game, 4).starts_with("Tombstones are removed. Bob"));
    after(&mut play, "3");
    assert_eq!((play.game.turn, play.game.attack().len()), (3, 1));
    let told: Vec<String> = (0..3).map(|it| turns::events(&play.game, it)).collect();
    assert_eq!(
        told,
        ["Ann: Delete Eve, via A", "A sends the write to B, C", "A awaits the vote of B"]
    );
}

#[test]
fn a_win_waits_for_the_picture() {
    let (mut play, _) = open("yesterdays-news.md");
    after(&mut play, "next, 2 delay write A C, next, next");
    play.choose("next");
    assert_eq!((play.game.is_won, play.board().status.title.as_str()), (Some(true), "Turn 4"));
}

#[test]
fn a_loss_names_the_goal_and_the_cause() {
    for (path, expected) in [
        ("yesterdays-news.md", "Bob has read “12”. The goal was “Bob reads gate 7”."),
        ("failed-write.md", "Ann was told “saved”."),
        ("two-tickets.md", "Bob has read “Ann”, and skipped a step."),
        ("never-repaired.md", "In the end, all replicas agree."),
        ("charged-twice.md", "In the end, the value is “90”."),
    ] {
        let status = after(&mut open(path).0, "skip");
        assert!(status.contains(expected), "{status}");
    }
}

#[test]
fn each_solution_is_repeated_against_each_fix_and_fails_against_the_right_ones() {
    for listed in games() {
        let (mut play, _) = open(&listed.path);
        let challenge = play.challenge().clone();
        play.watch(challenge.solution.clone());
        after(&mut play, "skip");
        assert_eq!(play.game.attack_on(&play.arena), challenge.solution, "{}", listed.path);
        for (at, fix) in challenge.fixes.iter().enumerate() {
            play.try_fix(Remedy::Listed(at)).unwrap();
            let status = after(&mut play, "skip");
            assert!(!fix.holds || play.game.is_won == Some(false), "{}: {status}", fix.label);
        }
    }
}

#[test]
fn a_repeated_move_finds_its_message_in_another_turn() {
    let (mut play, _) = open("missing-eggs.md");
    after(&mut play, "run, next, 4 delay write A C, skip");
    for (fix, expected) in [(0, "6 delay write A C"), (1, "6 delay prepare A C")] {
        play.try_fix(Remedy::Listed(fix)).unwrap();
        after(&mut play, "skip");
        assert_eq!(notation(play.game.attack(), &[]), expected);
    }
}

#[test]
fn the_nodes_show_all_items_at_stake() {
    for (path, expected) in
        [("half-a-transfer.md", "ann has 70, bob has 20"), ("index-behind.md", "in index")]
    {
        let (mut play, mut session) = open(path);
        play.watch(play.challenge().solution.clone());
        after(&mut play, "skip");
        Playing::Game(play.into()).show(&mut session).unwrap();
        let nodes = Layout::of(&Scene::of(&session), [0; 2], &[]).nodes;
        assert!(nodes.iter().any(|it| it.description.contains(expected)), "{nodes:#?}");
    }
}

#[test]
fn the_nodes_show_the_restored_items() {
    let (_, session) = show("bad-deploy.md", "from 40s, skip-replay");
    let node = &Layout::of(&Scene::of(&session), [0; 2], &[]).nodes[0];
    assert!(node.description.contains("jam price 4, tea price 5"), "{node:#?}");
}

#[test]
fn the_board_takes_no_commands_and_its_time_stands_still() {
    let (play, mut session) = open("yesterdays-news.md");
    for line in ["crash C", "run 1s", "put Flights LH9", "forward 3"] {
        assert!(session.act(line).unwrap_err().message.contains("only its own moves"), "{line}");
    }
    session.perform(Action::Step);
    assert_eq!(session.take_choice().as_deref(), Some("next"));
    session.perform(Action::SetPlaying(true));
    session.frame(1_000.0, &mut || true);
    assert_eq!(session.world().now(), play.game.world().now());
}

fn show(path: &str, choices: &str) -> (Playing, PageSession) {
    let mut playing = Playing::new(File::parse(&text(path)).unwrap()).unwrap();
    let mut session = PageSession::new(World::new(ClusterConfig::default()).unwrap());
    for id in choices.split_terminator(", ") {
        playing.choose(id);
        playing.show(&mut session).unwrap();
    }
    (playing, session)
}

#[test]
fn each_puzzle_gives_three_stars_and_its_link_gives_none() {
    for listed in challenges() {
        let Ok(File::Puzzle(puzzle)) = File::parse(&text(&listed.path)) else { continue };
        let [first, second] = [0, 1].map(|at| &puzzle.tasks[at].solution);
        let (playing, session) =
            show(&listed.path, &format!("{first}undo, second, {second}skip-replay"));
        assert_eq!(playing.record().count(), 3, "{}", listed.title);

        let (mut reader, _) = show(&listed.path, "");
        reader.watch(&playing.solution().unwrap()).unwrap();
        reader.choose("run");
        assert_eq!(reader.record().count(), 0);
        let Playing::Puzzle(reader) = reader else { panic!() };
        assert!(reader.attempt.is_solved());
        assert_eq!(
            session.world().trace().digest(),
            reader.attempt.world().trace().digest(),
            "{}",
            listed.title
        );
    }
}

#[test]
fn a_design_under_which_requests_fail_shows_one_that_fails() {
    for design in ["r 7, w 3", "r 3, w 7"] {
        let (_, session) =
            show("nine-replicas.md", &format!("r 3, w 7, second, {design}, skip-replay"));
        let story = Scene::of(&session).story.unwrap();
        assert!(matches!(story.answer, Some((Answer::Failed(_), _))), "{design}");
    }
}

#[test]
fn an_outage_is_played_before_its_verdict_also_with_reduced_motion() {
    for is_reduced in [false, true] {
        let (Playing::Puzzle(solving), mut session) = show("no-leader.md", "crash B") else {
            panic!()
        };
        let (mut told, mut pauses) = (String::new(), Vec::new());
        while session.is_animating() {
            let status = Headline::of(&session, &Scene::of(&session)).status;
            let (goal, is_reached) = (&*solving).view(&session).goals.remove(0);
            assert_eq!((&*status.title, is_reached), ("Crash B", false));
            told += &status.detail;
            pauses.push(goal);
            match is_reduced {
                true => session.hop(&mut || true),
                false => session.frame(60.0, &mut || true),
            };
        }
        let places =
            ["No heartbeats", "C is elected", "C leads"].map(|it| told.find(it).expect(it));
        pauses.dedup();
        assert!(places.is_sorted() && pauses.len() > 4, "{told} {pauses:?}");
        assert_eq!(session.board().unwrap().status.title, "Solved in par");
        assert_eq!(session.world().trace().digest(), solving.attempt.world().trace().digest());
    }
}

#[test]
fn a_read_is_offered_after_the_isolation_but_a_link_may_have_any_order() {
    let on_nodes = |choices| {
        let (_, session) = show("two-leaders.md", choices);
        let all = session.board().unwrap().choices.iter().filter(|it| it.id.ends_with(" B"));
        (
            all.map(|it| it.label.clone()).collect::<String>(),
            session.history().branch().end.at.0 / 1_000_000,
        )
    };
    assert_eq!(on_nodes("restart"), ("Isolate B".to_owned(), 0));
    assert_eq!(on_nodes("cut B"), ("Read via B".to_owned(), 2));
    for (path, moves, stars) in [
        ("two-leaders.md", "via B, cut B", 2),
        ("two-leaders.md", "cut E, via A, via B, cut B", 1),
        ("slow-clock.md", "fault -500000, clock B", 2),
    ] {
        assert_eq!(show(path, "").0.stars_for(moves).unwrap().count(), stars, "{moves}");
    }
}

#[test]
fn undo_takes_back_a_whole_click_on_the_tree() {
    let (_, session) = show("twenty-questions.md", "ask 2, open 3, ask 6, undo");
    assert_eq!(session.board().unwrap().moves, 1);
}

#[test]
fn the_ring_shows_only_the_replicas_that_were_found() {
    let (playing, mut session) = show("find-the-replicas.md", "B, C");
    let focus = Scene::of(&session).focus.unwrap();
    assert_eq!((focus.walk.len(), focus.replicas.len(), playing.record().count()), (1, 1, 0));
    session.perform(Action::Select(Some(Selection::Node("D".parse().unwrap()))));
    assert_eq!(session.take_choice().as_deref(), Some("D"));
    assert_eq!(show("find-the-replicas.md", "B, C, D, A").0.record().count(), 1, "not par");
}

#[test]
fn a_missed_goal_is_told_with_the_name_of_its_value() {
    let (_, session) = show("one-in-few-out.md", "token 105, skip-replay");
    let detail = &session.board().unwrap().status.detail;
    assert_eq!(detail, "The goal is “F stores TUS”. Now stored by: D.");
}

#[test]
fn nodes_show_their_shares_if_a_goal_limits_them() {
    let texts = ringscope_page::ring::layout::Layout::of(
        &Scene::of(&show("even-it-out.md", "restart").1),
        [360, 200],
        &[],
    );
    assert!(texts.nodes.iter().any(|it| it.position == "40%"));
}

#[test]
fn nodes_show_their_items_if_a_goal_counts_them() {
    let has_counts = |choices| Scene::of(&show("one-in-few-out.md", choices).1).shows_load();
    assert_eq!(["restart", "token 122, second"].map(has_counts), [false, true]);
}

#[test]
fn boxes_keep_the_order_of_their_tokens_on_a_phone() {
    let scene = Scene::of(&show("one-in-few-out.md", "token 122, second").1);
    for room in [[340, 220], [340, 360]] {
        let layout = Layout::of(&scene, room, &[]);
        let names = layout.clockwise().into_iter().map(|at| layout.nodes[at].node.to_string());
        let names: String = names.collect();
        assert!(names.repeat(2).contains("CAEBFD"), "{names} in {room:?}");
    }
}

#[test]
fn an_action_that_the_cluster_refuses_is_explained_and_costs_no_move() {
    let (_, session) = show("hand-it-over.md", "remove C");
    let board = session.board().unwrap();
    assert!(board.moves == 0 && board.status.detail.contains("add a node first"), "{board:?}");
}

#[test]
fn nothing_is_covered_in_any_turn() {
    let mut found = Vec::new();
    for listed in Sweep::Small.sample(challenges()) {
        let (mut playing, mut session) = show(&listed.path, "");
        let choices = match &mut playing {
            Playing::Game(play) => {
                play.watch(play.challenge().solution.clone());
                "next, ".repeat(100)
            }
            Playing::Puzzle(_) => {
                let Ok(File::Puzzle(puzzle)) = File::parse(&text(&listed.path)) else { panic!() };
                format!("{}second, {}", puzzle.tasks[0].solution, puzzle.tasks[1].solution)
            }
        };
        for (turn, id) in choices.split(", ").enumerate() {
            playing.show(&mut session).unwrap();
            while session.is_animating() {
                session.frame(500.0, &mut || true);
            }
            let mut flaws = misdrawn(&session, &Scene::of(&session));
            flaws.extend(misdrawn_views(&session));
            found.extend(flaws.iter().map(|flaw| format!("{}, turn {turn}: {flaw}", listed.path)));
            if id.is_empty() || matches!(&playing, Playing::Game(it) if it.game.is_won.is_some()) {
                break;
            }
            playing.choose(id);
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}
