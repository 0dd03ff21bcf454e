//! Lessons, challenges, levels and exercises in an address. A query names at most one of them.

use super::{value_of, with_parameters};
use ringscope_engine::base::named;

named! {
    /// Something to do on a screen of its own. Its name is its parameter in a query.
    Activity:
    Lesson = "lesson",
    Challenge = "challenge",
    Level = "build",
    Exercise = "practice"
}

impl Activity {
    /// Returns the activity that a query opens.
    pub fn of_query(query: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.named_in(query).is_some())
    }

    /// Returns the name, address or line that a query gives for this activity.
    pub fn named_in(self, query: &str) -> Option<String> {
        value_of(query, self.name())
    }

    /// Returns the query that opens `name`, or else no activity. Its other parameters stay.
    pub fn query(self, query: &str, name: Option<&str>) -> String {
        let query = with_parameters(query, &["chapter", MOVES], &[]);
        with_parameters(&query, &Self::ALL.map(Self::name), &[(self.name(), name)])
    }
}

const MOVES: &str = "moves";

/// Returns the query without its chapter and its activity.
pub fn without_activity(query: &str) -> String {
    Activity::Lesson.query(query, None)
}

/// The moves to play in the challenge of a query.
pub fn moves_of_query(query: &str) -> Option<String> {
    value_of(query, MOVES).map(|moves| moves.replace('.', " ").replace('_', ", "))
}

/// Returns the query of a challenge with moves, which are written so that they need no escapes.
pub fn with_moves(query: &str, moves: &str) -> String {
    with_parameters(query, &[MOVES], &[(MOVES, Some(&moves.replace(", ", "_").replace(' ', ".")))])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_query_names_one_activity_and_keeps_the_rest() {
        assert_eq!(Activity::Lesson.query("", Some("01-ring")), "?lesson=01-ring");
        assert_eq!(without_activity("?challenge=a&moves=b&chapter=c"), "");
        assert_eq!(Activity::Level.query("?lesson=a&lang=de", Some("b")), "?lang=de&build=b");
        let name = "https://example.org/é 1.md?a=1&b=2+3#c";
        for activity in Activity::ALL {
            let query = activity.query("?n=3&practice=clocks", Some(name));
            assert_eq!(Activity::of_query(&query), Some(activity));
            assert_eq!(activity.named_in(&query).as_deref(), Some(name));
        }
    }
}
