//! What a run is judged by: what its clients saw, which nodes were troubled meanwhile, and the disks.
//! Its times are numbers of events.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::case::{Case, Request};
use crate::level::DELAY;
use crate::program::requests::value_in;
use crate::program::{Line, Remark, Value};
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::{Address, Answer, Failure, Note};
use ringscope_engine::sim::{Command, EventKind, Loss};
use ringscope_lab::adversary::{Hop, Move, Run};

/// A request with its result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Operation {
    pub request: Request,
    pub response: Response,
    pub began: u64,
    pub ended: u64,
    pub troubled: Vec<NodeId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Response {
    /// Only a get has a value.
    Returned(Value),
    Threw,
    /// The node was down.
    Refused,
    None,
}

#[derive(Default)]
pub(crate) struct History {
    /// In the order in which they began.
    pub operations: Vec<Operation>,
    pub remarks: Vec<(u64, NodeId, Remark, Line)>,
    pub rests: Vec<Range<u64>>,
    pub first_move: Option<u64>,
    /// Whether two disks were wiped without a rest between them. No program has to survive that.
    pub is_unfair: bool,
    /// The node whose disk was wiped since the last rest.
    pub wiped: Option<NodeId>,
}

const OPEN: u64 = u64::MAX;

impl Operation {
    pub fn has_succeeded(&self) -> bool {
        matches!(self.response, Response::Returned(_))
    }

    /// Whether it was acknowledged before this time. A failed write may take effect at any later time.
    pub(crate) fn precedes(&self, time: u64) -> bool {
        self.has_succeeded() && self.ended < time
    }

    pub fn value(&self) -> Option<&str> {
        let Response::Returned(value) = &self.response else { return None };
        value.as_deref()
    }
}

impl History {
    pub fn of(case: &Case, run: &Run) -> Self {
        let rests = run.rests.iter().map(|(events, _)| events.start.0..events.end.0).collect();
        let mut history = Self { rests, ..Self::default() };
        let (mut requests, mut down, mut isolated) = (case.requests(), Vec::new(), Vec::new());
        let mut moves = run.log.iter().filter_map(|entry| entry.made);
        for event in run.world.trace().events() {
            let (now, mut dropped) = (event.seq.0, Vec::new());
            history.end_rest(now);
            match &event.kind {
                EventKind::Asked { .. } => history.operations.push(Operation {
                    request: *requests.next().expect("the case has each request"),
                    response: Response::None,
                    began: now,
                    ended: OPEN,
                    troubled: Vec::new(),
                }),
                EventKind::Answered { request, answer, .. } => {
                    let at = run.requests.iter().position(|it| it.id == *request);
                    let operation = &mut history.operations[at.expect("it was sent")];
                    (operation.response, operation.ended) = (response(answer), now);
                }
                EventKind::Commanded(command) if is_move(command) => {
                    history.first_move.get_or_insert(now);
                    let made = moves.next();
                    match &**command {
                        Command::Delay { by, .. } if *by > DELAY => {
                            if let Some(Move::Delay(Hop {
                                from: Address::Node(from),
                                to: Address::Node(to),
                                ..
                            })) = made
                            {
                                dropped = vec![from, to];
                            }
                        }
                        Command::Crash(node) => down.push(*node),
                        Command::Restart(node) => down.retain(|it| it != node),
                        Command::Split(split) => isolated.extend(&split.nodes),
                        Command::Heal => isolated.clear(),
                        Command::Wipe(node) => {
                            history.is_unfair |= history.wiped.replace(*node).is_some()
                        }
                        _ => {}
                    }
                }
                EventKind::Lost {
                    from: Address::Node(from),
                    to: Address::Node(to),
                    why: Loss::ByHand,
                    ..
                } => {
                    dropped = vec![*from, *to];
                }
                EventKind::Noted { node, note: Note::Remark { text, .. } } => {
                    let (remark, line) = serde_json::from_str(text).expect("a remark is JSON");
                    history.remarks.push((now, *node, remark, line));
                }
                _ => {}
            }
            for open in history.operations.iter_mut().filter(|it| it.ended == OPEN) {
                let dropped = dropped.iter().filter(|it| **it != open.request.via);
                for node in dropped.chain(&down).chain(&isolated).chain(&history.wiped) {
                    if !open.troubled.contains(node) {
                        open.troubled.push(*node);
                    }
                }
            }
        }
        history.end_rest(run.world.trace().end().0);
        history
    }

    fn end_rest(&mut self, now: u64) {
        self.wiped.take_if(|_| self.rests.iter().any(|rest| rest.end == now));
    }
}

/// Whether a command is a move, and does not skip a part of a wait. No level has pauses as moves.
pub fn is_move(command: &Command) -> bool {
    !matches!(command, Command::Pause(_) | Command::Resume(_))
}

fn response(answer: &Answer) -> Response {
    match answer {
        Answer::Failed(Failure::Internal) => Response::Threw,
        Answer::Failed(Failure::NoEntry) => Response::Refused,
        Answer::Failed(_) => Response::None,
        _ => Response::Returned(value_in(answer)),
    }
}
