//! The challenge that Play offers first.

use super::Record;
use crate::lessons::Listed;

/// It needs no lesson, so a new player begins there.
const FIRST: &str = "yesterdays-news";

/// Returns the first challenge without a star, or else the first that lacks one.
pub fn next_challenge(all: &[Listed], record_of: impl Fn(&str) -> Record) -> Option<&Listed> {
    let in_order = all.iter().filter(|it| it.name() == FIRST).chain(all);
    let stars = |it: &Listed| record_of(it.name()).stars();
    let without_star = in_order.clone().find(|it| !stars(it).contains(&true));
    without_star.or_else(|| in_order.clone().find(|it| stars(it).contains(&false)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_player_gets_the_first_game_and_a_missing_star_comes_last() {
        let all = ["a.md\tA\t.\teasy", "yesterdays-news.md\tY\t.\teasy", "b.md\tB\t.\thard"];
        let all = all.map(|line| Listed::of(line, "").unwrap());
        let next = |stars: [usize; 3]| {
            let count = |name: &str| stars[all.iter().position(|it| it.name() == name).unwrap()];
            next_challenge(&all, |name| Record::of(|star| star < count(name))).map(|it| &*it.title)
        };
        assert_eq!(
            [[0, 0, 0], [0, 1, 0], [1, 1, 0], [3, 3, 2], [3, 3, 3]].map(next),
            [Some("Y"), Some("A"), Some("B"), Some("B"), None]
        );
    }
}
