//! The findings of a comparison in the user's language. In English they are those of
//! [`Remark::sentence`].

use crate::text;
use ringscope_lab::compare::{Compared, Operation, Remark, factor, one_in, percent};

pub fn sentence(remark: &Remark, compared: &[Compared]) -> String {
    let name = |at: usize| &compared[at].name;
    match *remark {
        Remark::Lost { which, share, without } => {
            let (which, share) = (name(which), percent(share));
            match without.map(name) {
                None => text!(
                    "{share}% of the acknowledged writes are lost with {which}.",
                    share,
                    which
                ),
                Some(without) => text!(
                    "{share}% of the acknowledged writes are lost with {which}, none with {without}.",
                    share,
                    which,
                    without
                ),
            }
        }
        Remark::Faster { operation, fast, slow, times, others } => {
            let (fast, slow, times) = (name(fast), name(slow), factor(times));
            let is_faster = others.map(|others| others > 1.0);
            let others = others.unwrap_or(1.0);
            let others = factor(if others > 1.0 { others } else { 1.0 / others });
            match (operation, is_faster) {
                (Operation::Read, None) => {
                    text!(
                        "Reads are {times} times as fast with {fast} as with {slow}.",
                        times,
                        fast,
                        slow
                    )
                }
                (Operation::Read, Some(true)) => text!(
                    "Reads are {times} times as fast with {fast} as with {slow}, and writes {others} \
                     times.",
                    times,
                    fast,
                    slow,
                    others
                ),
                (Operation::Read, Some(false)) => text!(
                    "Reads are {times} times as fast with {fast} as with {slow}, but writes take \
                     {others} times as long.",
                    times,
                    fast,
                    slow,
                    others
                ),
                // Otherwise the reads would have been named first.
                (Operation::Write, _) => {
                    text!(
                        "Writes are {times} times as fast with {fast} as with {slow}.",
                        times,
                        fast,
                        slow
                    )
                }
            }
        }
        Remark::EquallyFast => text!("All configurations answer equally fast.").to_owned(),
        Remark::Stale { which, share, fresh } => {
            let which = name(which);
            match (one_in(share), fresh.map(name)) {
                (Some(count), None) => {
                    text!("1 read in {count} is stale with {which}.", count, which)
                }
                (Some(count), Some(fresh)) => text!(
                    "1 read in {count} is stale with {which}, none with {fresh}.",
                    count,
                    which,
                    fresh
                ),
                (None, fresh) => {
                    let share = percent(share);
                    match fresh {
                        None => {
                            text!("{share}% of the reads are stale with {which}.", share, which)
                        }
                        Some(fresh) => text!(
                            "{share}% of the reads are stale with {which}, none with {fresh}.",
                            share,
                            which,
                            fresh
                        ),
                    }
                }
            }
        }
        Remark::NeverStale => text!("No read is stale.").to_owned(),
        Remark::StaleAtOnce { which, share } => text!(
            "No read is stale here. With {which}, {share}% of the reads right after a write \
             would be stale.",
            share = percent(share),
            which = name(which)
        ),
        Remark::Failed { which, share, without } => {
            let (which, share) = (name(which), percent(share));
            match without.map(name) {
                None => text!("{share}% of the requests fail with {which}.", share, which),
                Some(without) => text!(
                    "{share}% of the requests fail with {which}, none with {without}.",
                    share,
                    which,
                    without
                ),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn english_is_that_of_the_command_line() {
        let named = |name: &str| Compared { name: name.to_owned(), ..Compared::default() };
        let compared = [named("r=1"), named("r=2")];
        let faster =
            |operation, others| Remark::Faster { operation, fast: 0, slow: 1, times: 2.1, others };
        let mut remarks = vec![Remark::EquallyFast, Remark::NeverStale];
        remarks.extend([None, Some(1.5), Some(0.5)].map(|others| faster(Operation::Read, others)));
        remarks.push(faster(Operation::Write, None));
        remarks.push(Remark::StaleAtOnce { which: 1, share: 0.009 });
        remarks.push(Remark::Faster {
            operation: Operation::Read,
            fast: 1,
            slow: 0,
            times: 21.4,
            others: None,
        });
        for other in [None, Some(1)] {
            remarks.extend([0.025, 0.56].map(|share| Remark::Stale {
                which: 0,
                share,
                fresh: other,
            }));
            remarks.push(Remark::Lost { which: 0, share: 0.17, without: other });
            remarks.push(Remark::Failed { which: 0, share: 0.0004, without: other });
        }
        for remark in remarks {
            assert_eq!(sentence(&remark, &compared), remark.sentence(&compared));
        }
    }
}
