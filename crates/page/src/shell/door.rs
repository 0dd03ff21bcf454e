//! The door's cluster, its three actions and their captions. The cluster has a session of its own, apart
//! from the reader's work. Its commands are typed lines, so they need no parser.
//!
//! The engine is deterministic, so the first write is known in advance. `www/opening` plays it while the
//! wasm loads, and the engine then continues from the time that the animation has reached.
//!
//! ```text
//!   messages.html   the send and arrival of each message: from the engine, by `tests/native/opening.rs`
//!   picture.html    the door at the start, and its changes over time: from the page itself, by
//!                   `tests/e2e/opening.test.mjs`
//!   opening.js      plays both
//! ```
//!
//! Both tests fail if the stored files are out of date. `cargo xtask opening` writes them again.

use crate::ring::scene::Scene;
use crate::session::opening::FIRST_FLIGHT;
use crate::session::{PageSession, lines, opening};
use crate::text;
use ringscope_engine::base::{ClientId, NodeId};
use ringscope_engine::data::{Key, TableName};
use ringscope_engine::protocol::{Interval, Modes, Switch};
use ringscope_engine::ring::{Placement, Token, Vnode};
use ringscope_engine::sim::{ClusterConfig, Routing, World};
use ringscope_engine::storage::ItemKey;
use ringscope_scenario::Line;

const TABLE: &str = "Flights";
/// The new nodes, by the token whose range each of them halves. More have no room on a phone.
const HALVED: [Token; 3] =
    [Token(u128::MAX / 5 * 4), Token(u128::MAX / 5 * 2), Token(u128::MAX / 5)];
const NODES: usize = 5;

/// An action of the door.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// With the number of the flight's new gate.
    Write(u8),
    /// Crashes this node, or the last replica that is up. Replica 1 then stays to count the votes.
    Crash(Option<NodeId>),
    /// Restarts one node, or all that are down.
    Restart(Option<NodeId>),
    Add,
    /// A join waits for the nodes that are down, so they restart first.
    RestartAndAdd,
    Reset,
}

/// The state of the door beside its session.
#[derive(Clone, Copy)]
pub struct Door {
    gate: u8,
    last: Step,
}

impl Step {
    /// The action of a click on a node.
    pub fn of_node(node: NodeId, scene: &Scene) -> Self {
        if down(scene).contains(&node) {
            Self::Restart(Some(node))
        } else {
            Self::Crash(Some(node))
        }
    }

    pub fn label(self) -> &'static str {
        match self {
            Self::Write(_) => text!("Write an item"),
            Self::Crash(_) => text!("Crash a node"),
            Self::Restart(_) => text!("Restart nodes"),
            Self::Add => text!("Add a node"),
            Self::RestartAndAdd => text!("Restart, add node"),
            Self::Reset => text!("Reset"),
        }
    }
}

impl Door {
    /// The state during the first write.
    pub const FIRST: Self = Self { gate: 12, last: Step::Write(12) };

    /// Returns the door at the start of its first write.
    pub fn open() -> (Self, PageSession) {
        let config = ClusterConfig {
            vnodes: 1,
            // The random tokens of five nodes lie in two close pairs.
            placement: Placement::EqualRanges,
            routing: Routing::TokenAware,
            // Nothing happens that no caption explains.
            modes: Modes {
                handoff: Switch::Off,
                gossip: Interval::OFF,
                anti_entropy: Interval::OFF,
                ..Modes::default()
            },
            ..opening::cluster()
        };
        let mut session = PageSession::new(World::new(config).expect("the cluster is valid"));
        session.is_plain = true;
        let mut door = Self::FIRST;
        door.take(Step::Write(7), &mut session);
        door.take(Self::FIRST.last, &mut session);
        (door, session)
    }

    /// Returns the actions of the three buttons.
    pub fn steps(self, scene: &Scene) -> [Step; 3] {
        let grow = match down(scene).len() {
            _ if scene.nodes.len() == NODES + HALVED.len() => Step::Reset,
            0 => Step::Add,
            _ => Step::RestartAndAdd,
        };
        let fault =
            if replicas(scene, true).len() > 1 { Step::Crash(None) } else { Step::Restart(None) };
        [Step::Write(self.gate % 99 + 1), fault, grow]
    }

    /// Begins one of [`Door::steps`]. The previous action ends at once, so that their messages do not mix.
    pub fn take(&mut self, step: Step, session: &mut PageSession) {
        run(session, &lines::run());
        let scene = Scene::of(session);
        self.last = step;
        if matches!(step, Step::Restart(None) | Step::RestartAndAdd) {
            run(session, &lines::restart(&down(&scene)));
            run(session, &lines::run());
        }
        match step {
            Step::Write(gate) => {
                self.gate = gate;
                run(
                    session,
                    &lines::put(TABLE, FIRST_FLIGHT, &format!("{{\"gate\":{gate}}}"), None),
                );
            }
            Step::Crash(node) => {
                let node = node.or(replicas(&scene, true).pop());
                run(session, &lines::crash(node.as_slice()));
                session.focus(flight());
            }
            Step::Add | Step::RestartAndAdd => {
                // With equal ranges, a new node takes a whole range from the node that has two.
                let ring = scene.lists.ring();
                let Vnode { token, node } =
                    ring.vnodes()[ring.successor(HALVED[scene.nodes.len() - NODES])];
                let at = Token(token.0.wrapping_sub(u128::MAX / 10));
                run(session, &Line::Cut { token, at, to: node });
                run(session, &lines::run());
                run(session, &Line::Add { node: None, weight: None, at: None, zone: None });
            }
            Step::Restart(Some(node)) => {
                run(session, &lines::restart(&[node]));
                run(session, &lines::run());
            }
            Step::Restart(None) => {}
            Step::Reset => (*self, *session) = Self::open(),
        }
    }

    /// Explains the last action. It stays while the action plays, so that there is time to read it.
    pub fn caption(self, scene: &Scene) -> String {
        let node = NodeId(scene.nodes.len() as u16 - 1);
        match (self.last, &replicas(scene, false)[..]) {
            (Step::Crash(Some(node)), down) if !down.contains(&node) => {
                text!("{node} is down, but has no copy of this flight. A click restarts it.", node)
            }
            (Step::Write(_) | Step::Crash(_), [_, _, _]) => {
                text!("No copy is left, so a write fails. Restart the nodes.").into()
            }
            (Step::Write(_) | Step::Reset, []) => text!(
                "You change a flight’s gate. Each saved copy is a vote ✓. Two votes are enough."
            )
            .into(),
            (Step::Write(_), [node]) => {
                text!("{node} misses the write. It still succeeds, with two votes.", node)
            }
            (Step::Write(_) | Step::Reset, _) => {
                text!("One vote is not enough, so the write fails. Restart the nodes.").into()
            }
            (Step::Crash(_), [node]) => {
                text!("{node} is down, but two copies are left. Can you still write?", node)
            }
            (Step::Crash(_), _) => text!("Only one copy is left. Can you still write?").into(),
            (Step::Restart(_), _) => text!(
                "Nodes keep their copies, even from a failed write. The next write updates them."
            )
            .into(),
            (Step::Add, _) => {
                text!("Each dot is an item. {node} takes over copies of the large dots.", node)
            }
            (Step::RestartAndAdd, _) => text!(
                "Crashed nodes restart first. Then {node} takes over some items: the large dots.",
                node
            ),
        }
    }
}

fn flight() -> ItemKey {
    let table = TableName::new(TABLE).expect("a table can have this name");
    ItemKey::new(table, Key::from_text(FIRST_FLIGHT).expect("a short key"))
}

/// The flight's replicas that are up, or those that are down.
fn replicas(scene: &Scene, is_up: bool) -> Vec<NodeId> {
    let all = scene.lists.at(flight().position).iter().copied();
    all.filter(|node| scene.nodes[node.index()].up == is_up).collect()
}

fn down(scene: &Scene) -> Vec<NodeId> {
    scene.nodes.iter().filter(|it| !it.up).map(|it| it.node).collect()
}

fn run(session: &mut PageSession, line: &Line) {
    session.run(line, ClientId(0)).expect("the door offers only commands that can run");
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ring::cargo::cargo;
    use crate::ring::layout::Layout;
    use crate::ring::messages::flights;
    use ringscope_engine::protocol::Answer;

    /// Presses buttons by their numbers, and plays the last action to its end.
    fn press(buttons: &[usize]) -> (Door, Scene) {
        let (mut door, mut session) = Door::open();
        for button in buttons {
            door.take(door.steps(&Scene::of(&session))[*button], &mut session);
        }
        let rests = (0..100).any(|_| {
            session.frame(150.0, &mut || true);
            let named = flights(&session).filter(|it| !it.flight.refusal).count();
            assert!(cargo(&session).len() >= named, "a message shows its kind after {buttons:?}");
            !session.is_animating()
        });
        assert!(rests, "{buttons:?}");
        (door, Scene::of(&session))
    }

    #[test]
    fn the_captions_are_true_in_any_order_of_the_actions() {
        for number in 0..81 {
            let buttons = [1, 3, 9, 27].map(|digit| number / digit % 3);
            let (door, scene) = press(&buttons);
            let caption = door.caption(&scene);
            let copies = scene.focus.iter().flat_map(|it| &it.replicas).filter(|it| it.up).count();
            let is_true = match door.last {
                Step::Write(_) | Step::Reset => {
                    let (answer, _) = scene.story.as_ref().unwrap().answer.as_ref().unwrap();
                    matches!(answer, Answer::Failed(_)) == caption.contains("fails")
                }
                Step::Crash(_) => caption.contains(["one copy", "two copies"][copies - 1]),
                Step::Restart(_) => copies == 3,
                Step::Add | Step::RestartAndAdd => {
                    scene.item_counts[scene.newcomer.unwrap().index()] > 0
                }
            };
            assert!(is_true, "{buttons:?}: {caption}");
            for node in Layout::of(&scene, [380, 320], &[]).nodes {
                assert!(
                    node.stem.is_some() && !node.role.contains("replica"),
                    "{buttons:?}: {node:?}"
                );
            }
        }
    }

    #[test]
    fn a_click_crashes_any_node_and_the_next_one_restarts_it() {
        for set in 1..32 {
            let (mut door, mut session) = Door::open();
            let nodes: Vec<_> = (0..5).filter(|at| set >> at & 1 == 1).map(NodeId).collect();
            for expected in [nodes.clone(), Vec::new()] {
                for node in &nodes {
                    door.take(Step::of_node(*node, &Scene::of(&session)), &mut session);
                }
                door.take(Step::Write(1), &mut session);
                run(&mut session, &lines::run());
                let scene = Scene::of(&session);
                let (answer, _) = scene.story.as_ref().unwrap().answer.as_ref().unwrap();
                assert_eq!(down(&scene), expected);
                assert_eq!(
                    matches!(answer, Answer::Failed(_)),
                    door.caption(&scene).contains("fails"),
                    "{nodes:?}"
                );
            }
        }
    }

    #[test]
    fn a_full_ring_is_reset() {
        assert_eq!([3, 4, 5].map(|count| press(&vec![2; count]).1.nodes.len()), [8, 5, 6]);
    }
}
