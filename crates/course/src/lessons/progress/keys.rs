//! The right answers to a lesson's questions. A question about nodes is about the cluster that the steps
//! before it have left, so a spare session goes through these steps first.

use std::rc::Rc;

use super::LessonProgress;
use crate::lessons::{Origin, Part, StoredProgress};
use ringscope_engine::base::{NodeId, Result};
use ringscope_engine::sim::{ClusterConfig, World};
use ringscope_page::session::PageSession;
use ringscope_scenario::lesson::Lesson;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Key {
    pub solution: String,
    /// The nodes that the question offers, if it asks for any.
    pub nodes: Vec<NodeId>,
}

/// Returns the key of each question.
///
/// # Errors
/// If the setup fails, or a question names an item that cannot be in its cluster.
pub fn keys(lesson: &Lesson) -> Result<Vec<Key>> {
    let spare = &mut spare_session()?;
    let (mut walk, mut keys) = (None::<LessonProgress>, Vec::new());
    for (number, question) in lesson.questions().enumerate() {
        let mut nodes = Vec::new();
        if question.expected.has_nodes() {
            let walk = match &mut walk {
                Some(walk) => walk,
                none => {
                    let (origin, kept) = (Origin::File(String::new()), StoredProgress::default());
                    none.insert(LessonProgress::set_up(
                        origin,
                        Rc::new(lesson.clone()),
                        kept,
                        spare,
                    )?)
                }
            };
            while walk.question() != Some(number) && walk.step + 1 < walk.sheet.steps.len() {
                walk.run_rest(spare);
                walk.go_to_step(walk.step + 1, spare);
            }
            if spare.world().is_changing() {
                spare.begin_line("run")?;
                spare.finish_line();
            }
            nodes = spare.world().preference_lists().members().to_vec();
        }
        keys.push(Key { solution: question.solution(spare.world())?, nodes });
    }
    Ok(keys)
}

/// Returns a session that is cheap to make, for a lesson's setup to replace.
pub(crate) fn spare_session() -> Result<PageSession> {
    Ok(PageSession::new(World::new(ClusterConfig { vnodes: 1, ..ClusterConfig::default() })?))
}

impl LessonProgress {
    /// Whether a later step asks for nodes. Its key then relies on the commands of this step.
    pub(super) fn precedes_question_about_nodes(&self) -> bool {
        let later =
            self.sheet.steps.get(self.step).map_or(&[][..], |it| &self.sheet.parts[it.end..]);
        later.iter().any(|part| matches!(part, Part::Question(at) if self.sheet.questions[*at].expected.has_nodes()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lesson(setup: &str, steps: &str, nodes: &str) -> Lesson {
        let text = format!(
            "# Keys\nSource: Notes\n```setup\ncluster positions=100 tokens='A:0 B:25 C:50 D:75' n=2\n\
             table Keys 'id:N' hash=mod\nput Keys 60\n{setup}\n```\n{steps}\n## Afterwards\n\
             ```predict\nWhich nodes store 60?\nnodes: {nodes}\nwhy: So.\n```"
        );
        Lesson::parse(&text).unwrap()
    }

    fn last_key(lesson: &Lesson) -> (String, String) {
        let Key { solution, nodes } = keys(lesson).unwrap().pop().unwrap();
        (solution, nodes.iter().map(NodeId::to_string).collect())
    }

    #[test]
    fn a_question_about_nodes_follows_the_steps_before_it() {
        const JOIN: &str = "```try\nbutton: Add E\nadd E at=71\n```";
        for (setup, steps, nodes, solution, offered) in [
            ("", "", "replicas Keys 60", "A,D", "ABCD"),
            ("", JOIN, "replicas Keys 60", "D,E", "ABCDE"),
            ("", JOIN, "E", "E", "ABCDE"),
            ("remove D\nremove A\nrun", "", "replicas Keys 60", "B,C", "BC"),
        ] {
            assert_eq!(last_key(&lesson(setup, steps, nodes)), (solution.into(), offered.into()));
        }
        let (origin, session) = (Origin::File(String::new()), &mut spare_session().unwrap());
        let joining = lesson("", JOIN, "replicas Keys 60").into();
        let open = LessonProgress::begin(origin, joining, Default::default(), session).unwrap();
        assert!(open.next_commands().is_some(), "the way to the question leads through the join");
    }
}
