//! `history`: whether operations on one item are linearizable (Herlihy and Wing 1990). The key is that of the
//! checker that judges the cluster.

mod picture;
mod random;

use serde_json::{Value, json};

use crate::practice::dice::Dice;
use crate::practice::exercise::{Problem, Rules, Shown, table};
use crate::practice::line::{Entry, check_count, place_of, whole};
use crate::practice::{
    Choice, Diagnosis, Field, Hotspot, Line, Mistake, Part, Reply, Step, Target, YesOrNo,
};
use ringscope_engine::base::{Error, Result, joined};
use ringscope_linearizability::{
    Budget, Kind, Operation, Plain, Reason, State, Verdict, find_conflict, find_order,
};
use ringscope_page::drawing::picture::{Facts, Sheet};
use ringscope_page::text::counts;
use ringscope_page::{later, text};

pub(in crate::practice) static RULES: Rules = Rules {
    fields: &[
        Field::new("start", later!("Value at the start"), "0"),
        Field::new(
            "operations",
            later!("Operations: w1 writes 1, r1 reads it, c7>9 swaps 7 for 9, @0-9 is the time"),
            "Ann:w1@0-9 Bob:r1@1-3 Cy:r0@5-7",
        ),
    ],
    rule: later!(
        "An operation that ends before another begins must come first. Operations that overlap can take effect in any order. Each read must return the value that was written last in that order."
    ),
    limit: later!("Up to 5 clients with 8 operations in all, and values and times up to 99."),
    draw: random::draw,
    read,
};

/// More than the search needs for the largest history.
const STEPS: u64 = 10_000_000;

struct History {
    start: State,
    clients: Vec<String>,
    /// The client of each operation.
    lanes: Vec<usize>,
    operations: Vec<Operation>,
    /// An order that fits, or why none does.
    verdict: std::result::Result<Vec<usize>, Contradiction>,
}

#[derive(Clone)]
struct Contradiction {
    /// The operations that contradict each other.
    involved: Vec<usize>,
    reason: Reason,
}

/// The value that an operation needs to find, and the one that it leaves.
struct Values {
    needs: Option<u32>,
    leaves: u32,
}

fn value(text: &str) -> Result<State> {
    whole(text!("Value"), text, 0..=99).map(State)
}

fn operation(line: &Line, text: &str) -> Result<Operation> {
    let plain = text.to_lowercase().replace([' ', '(', ')'], "").replace('–', "-");
    let (action, (began, ended)) = plain
        .split_once('@')
        .and_then(|(action, times)| Some((action, times.split_once('-')?)))
        .ok_or_else(|| line.unreadable("operations", text))?;
    let kind = match action.split_at_checked(1) {
        Some(("w", written)) => Kind::Write(value(written)?),
        Some(("r", returned)) => Kind::Read(value(returned)?),
        Some(("c", values)) if let Some((from, to)) = values.split_once('>') => {
            Kind::Swap { from: value(from)?, to: value(to)? }
        }
        _ => return Err(line.unreadable("operations", text)),
    };
    let (began, ended) =
        (whole(text!("Time"), began, 0..=99)?, whole(text!("Time"), ended, 0..=99)?);
    match began < ended {
        true => Ok(Operation { began: began.into(), ended: Some(ended.into()), kind }),
        false => Err(Error::invalid(text!("{text} must end after it begins", text))),
    }
}

fn read(line: &Line) -> Result<Box<dyn Problem>> {
    let (start, mut clients, mut lanes, mut operations) =
        (value(line.get("start"))?, Vec::<String>::new(), Vec::new(), Vec::new());
    for Entry { name: client, text: texts } in line.entries("operations")? {
        let lane = place_of(&clients, &client).unwrap_or(clients.len());
        clients.extend((lane == clients.len()).then_some(client));
        for text in texts.split(',') {
            operations.push(operation(line, text)?);
            lanes.push(lane);
        }
    }
    check_count(clients.len(), 1..=5, text!("clients"))?;
    check_count(operations.len(), 2..=8, text!("operations"))?;
    let verdict = match find_order(&operations, start, &mut Plain, &mut Budget::steps(STEPS)) {
        Verdict::Order(order) => Ok(order),
        Verdict::NoOrder | Verdict::Undecided => {
            let conflict = find_conflict(&operations, start, &mut Plain, &mut Budget::steps(STEPS));
            let reason = Reason::of(&conflict, &operations, start);
            Err(Contradiction { involved: conflict.operations, reason })
        }
    };
    let history = History { start, clients, lanes, operations, verdict };
    history.check_times()?;
    Ok(Box::new(history))
}

fn end(operation: &Operation) -> u64 {
    operation.ended.expect("each operation of an exercise ends")
}

fn values(kind: Kind) -> Values {
    match kind {
        Kind::Read(State(value)) => Values { needs: Some(value), leaves: value },
        Kind::Write(State(value)) => Values { needs: None, leaves: value },
        Kind::Swap { from: State(from), to: State(to) } => Values { needs: Some(from), leaves: to },
        Kind::Other { .. } => unreachable!("no line has such an operation"),
    }
}

impl History {
    fn all(&self) -> std::ops::Range<usize> {
        0..self.operations.len()
    }

    fn check_times(&self) -> Result<()> {
        for (at, other) in self
            .all()
            .flat_map(|at| self.all().map(move |other| (at, other)))
            .filter(|(at, other)| at != other)
        {
            let (first, second) = (&self.operations[at], &self.operations[other]);
            if end(first) == second.began {
                return Err(Error::invalid(text!(
                    "“{one}” ends just when “{other}” begins, so their order is unclear: change one of the times",
                    one = self.name(at),
                    other = self.name(other)
                )));
            }
            if self.lanes[at] == self.lanes[other]
                && (first.began..end(first)).contains(&second.began)
            {
                return Err(Error::invalid(text!(
                    "Two operations of {client} overlap, but a client waits for each response",
                    client = self.clients[self.lanes[at]]
                )));
            }
        }
        Ok(())
    }

    fn action(&self, at: usize) -> String {
        let kind = self.operations[at].kind;
        let Values { needs, leaves } = values(kind);
        match (kind, needs) {
            (Kind::Swap { .. }, Some(from)) => format!("cas {from}→{leaves}"),
            (_, Some(value)) => text!("read {value}", value),
            (_, None) => text!("write {value}", value = leaves),
        }
    }

    /// Its client and its action. One that comes twice also has its time.
    fn name(&self, at: usize) -> String {
        let (name, Operation { began, kind, .. }) =
            (format!("{}: {}", self.clients[self.lanes[at]], self.action(at)), self.operations[at]);
        let is_repeated = self.all().any(|it| {
            it != at && self.lanes[it] == self.lanes[at] && self.operations[it].kind == kind
        });
        if is_repeated { format!("{name} ({began}–{})", end(&self.operations[at])) } else { name }
    }

    /// Says why an order of all operations does not fit. None if it does.
    fn flaw(&self, order: &[usize]) -> Option<String> {
        let mut value = self.start.0;
        for (place, &at) in order.iter().enumerate() {
            let (Operation { began, kind, .. }, name) = (self.operations[at], self.name(at));
            if order[..place].contains(&at) {
                return Some(text!("Your order has “{name}” twice.", name));
            }
            if let Some(earlier) =
                order[place..].iter().find(|it| end(&self.operations[**it]) < began)
            {
                return Some(text!(
                    "“{earlier}” has ended before “{name}” begins, so it must come first.",
                    earlier = self.name(*earlier),
                    name
                ));
            }
            match values(kind) {
                Values { needs: Some(needed), .. } if needed != value => {
                    return Some(text!(
                        "In your order, “{name}” comes while the value is {value}.",
                        name,
                        value
                    ));
                }
                Values { leaves, .. } => value = leaves,
            }
        }
        None
    }

    fn fits_in_order_of(&self, time: fn(&Operation) -> u64) -> bool {
        let mut order = Vec::from_iter(self.all());
        order.sort_by_key(|it| time(&self.operations[*it]));
        self.flaw(&order).is_none()
    }

    fn question_with(&self, more: Option<&str>) -> String {
        let question = text!(
            "An item has the value {start}. Can each operation take effect at one point of its bar, so that every read returns the latest write?",
            start = self.start.0
        );
        let swap =
            self.operations.iter().any(|it| matches!(it.kind, Kind::Swap { .. })).then(|| {
                text!("A compare-and-set such as “cas 7→9” finds 7, and writes 9 in the same step.")
            });
        joined([&*question].into_iter().chain(more).chain(swap), " ")
    }

    fn contradiction(&self, involved: &[usize], reason: Reason) -> Vec<String> {
        let (needs, leaves) = (
            |at: usize| values(self.operations[at].kind).needs.unwrap_or_default(),
            |at: usize| values(self.operations[at].kind).leaves,
        );
        match reason {
            Reason::Stale { operation, after } => {
                let (time, new, old) =
                    (end(&self.operations[after]), leaves(after), needs(operation));
                vec![
                    text!(
                        "“{name}” has ended at time {time}. So by then, {new} has replaced {old}.",
                        name = self.name(after),
                        time,
                        new,
                        old
                    ),
                    text!(
                        "“{name}” begins later, and no write of {old} can come between. So no order fits.",
                        name = self.name(operation),
                        old
                    ),
                ]
            }
            Reason::TooEarly { operation, maker } => vec![text!(
                "“{name}” has ended before “{maker}” begins. It cannot find a value that is not written yet.",
                name = self.name(operation),
                maker = self.name(maker)
            )],
            Reason::Invented { operation } => vec![text!(
                "“{name}” finds a value that no operation writes.",
                name = self.name(operation)
            )],
            Reason::ReplacedTwice { one, other } => vec![text!(
                "“{one}” and “{other}” both replace {value}. But the second one would find another value.",
                one = self.name(one),
                other = self.name(other),
                value = needs(one)
            )],
            Reason::Other => {
                let names = counts::list(&Vec::from_iter(
                    involved.iter().map(|it| text!("“{name}”", name = self.name(*it))),
                ));
                vec![text!(
                    "In each order of {names} that their times allow, one of them finds a wrong value.",
                    names
                )]
            }
        }
    }
}

impl Problem for History {
    fn suits(&self, dice: &Dice) -> bool {
        let is_read = |at: usize| matches!(self.operations[at].kind, Kind::Read(_));
        let is_right_kind = match (self.verdict.as_ref().map_err(|it| &it.reason), dice.level) {
            (Ok(_), 1)
            | (Err(Reason::Stale { .. } | Reason::TooEarly { .. }), 1)
            | (Err(Reason::Stale { .. }), 2) => true,
            (Ok(_), 2) => !self.fits_in_order_of(|it| it.began),
            (Ok(_), _) => !self.fits_in_order_of(|it| it.began) && !self.fits_in_order_of(end),
            (Err(Reason::Stale { after, .. }), 3) => is_read(*after),
            (Err(_), _) => false,
        };
        let reads = self.all().filter(|it| is_read(*it)).count();
        is_right_kind
            && self.verdict.is_ok() == dice.says_yes()
            && reads >= 2
            && reads + usize::from(dice.level.min(2)) <= self.operations.len()
    }

    fn question(&self) -> String {
        self.question_with(Some(text!("If so, put the operations in that order.")))
    }

    fn yes_or_no(&self) -> Option<YesOrNo> {
        Some(YesOrNo {
            question: self.question_with(None),
            part: Part::yes_or_no(text!("Linearizable"), self.verdict.is_ok()),
        })
    }

    fn facts(&self) -> Facts {
        let row = |at: usize| {
            vec![
                self.clients[self.lanes[at]].clone(),
                self.action(at),
                self.operations[at].began.to_string(),
                end(&self.operations[at]).to_string(),
            ]
        };
        table(
            &[text!("Client"), text!("Operation"), text!("Begins"), text!("Ends")],
            self.all().map(row),
        )
    }

    fn parts(&self) -> Vec<Part> {
        let choice = Choice {
            options: self.all().map(|it| self.name(it)).collect(),
            count: Some(self.operations.len()),
            none: Some(text!("No order fits")),
        };
        vec![Part::of_choice(text!("Order"), choice, self.verdict.clone().unwrap_or_default())]
    }

    fn answer(&self) -> Value {
        match &self.verdict {
            Ok(order) => {
                json!({ "is_linearizable": true, "order": Vec::from_iter(order.iter().map(|it| it + 1)) })
            }
            Err(_) => json!({ "is_linearizable": false }),
        }
    }

    fn accepts(&self, _: usize, reply: &Reply) -> bool {
        !reply.chosen().is_empty() && self.flaw(reply.chosen()).is_none()
    }

    fn mistake(&self, _: usize, reply: &Reply) -> Option<Diagnosis> {
        let other = if self.verdict.is_ok() {
            text!("Another order fits.")
        } else {
            text!("No other order fits either.")
        };
        Some(match self.flaw(reply.chosen()) {
            Some(flaw) => Mistake::UnfitOrder.with(format!("{flaw} {other}")),
            None => Mistake::MissedOrder.with(text!(
                "There is an order. An operation can take effect early or late in its bar."
            )),
        })
    }

    fn solution(&self) -> Vec<Step> {
        let sentence = |(number, at): (usize, &usize)| match (
            values(self.operations[*at].kind),
            self.name(*at),
        ) {
            (Values { needs, leaves: value }, name) if needs == Some(value) => text!(
                "Point {number}: “{name}” fits, because the value is {value} then.",
                number,
                name,
                value
            ),
            (Values { leaves: value, .. }, name) => text!(
                "Point {number}: “{name}” takes effect, and the value becomes {value}.",
                number,
                name,
                value
            ),
        };
        match &self.verdict {
            Ok(order) => {
                Step::all(0, text!("Linearizable"), (1..).zip(order).map(sentence).collect())
            }
            Err(Contradiction { involved, reason }) => {
                Step::all(0, text!("Not linearizable"), self.contradiction(involved, *reason))
            }
        }
    }

    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
        let areas = picture::draw(self, sheet, shown);
        areas
            .into_iter()
            .enumerate()
            .map(|(at, area)| Hotspot { area, target: Target::Option(self.name(at)) })
            .collect()
    }
}
