//! The Merkle tree of a puzzle, with what the player knows about each part. Each click on it is one
//! message, and the items that are still in question get the most room.

use ringscope_lab::challenge::puzzle::Hashes;
use ringscope_page::drawing::picture::{Area, Ink, Picture, Sheet, around};
use ringscope_page::drawing::tree::Branch;
use ringscope_page::session::Choice;
use ringscope_page::text;

/// The least widths, in items, that keep the buttons apart on a phone: of a part with a button, of an item
/// that was found, and of the group in which the search goes on.
const BUTTON_WIDTH: usize = 4;
const FOUND_WIDTH: usize = 10;
const SUSPECT_WIDTH: usize = 22;
/// The size of a button, in pixels.
const BUTTON: f64 = 26.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Finding {
    Unknown,
    Equal,
    /// It differs, and so does a known half of it.
    Differs,
    /// It differs, and the search goes on here.
    Suspect,
    Repaired,
}

pub struct Part {
    /// The key of its item, or the first and the last key.
    keys: String,
    finding: Finding,
    /// B's answer about it: a sign, and a sentence.
    answer: Option<(&'static str, String)>,
    ask: Option<Choice>,
    send: Option<Choice>,
    /// Its width in relation to the other half.
    width: usize,
    /// Empty for an item.
    halves: Vec<Part>,
}

impl Part {
    pub fn root(hashes: &Hashes) -> Self {
        Self::new(hashes, 1, true)
    }

    /// `is_reached`: whether all parts above it are known to differ.
    fn new(hashes: &Hashes, part: usize, is_reached: bool) -> Self {
        let is_asked = part == 1 || hashes.asked.contains(&part);
        let is_inferred = hashes.asked.contains(&(part ^ 1)) && !hashes.differs(part ^ 1);
        let differs = (is_asked || is_reached && is_inferred) && hashes.differs(part);
        let is_item = hashes.items(part).len() == 1;
        let halves = [2 * part, 2 * part + 1].into_iter().filter(|_| !is_item);
        let halves: Vec<Self> = halves.map(|half| Self::new(hashes, half, differs)).collect();
        let (finding, least) = match differs {
            _ if hashes.sent.contains(&part) => (Finding::Repaired, FOUND_WIDTH),
            true if is_item => (Finding::Suspect, FOUND_WIDTH),
            true if halves.iter().all(|it| it.finding == Finding::Unknown) => {
                (Finding::Suspect, SUSPECT_WIDTH)
            }
            true => (Finding::Differs, 1),
            false if is_asked => (Finding::Equal, BUTTON_WIDTH),
            false => (Finding::Unknown, if is_reached { BUTTON_WIDTH } else { 1 }),
        };
        let may_ask =
            is_reached && !is_asked && matches!(finding, Finding::Unknown | Finding::Suspect);
        Self {
            keys: keys(hashes, part),
            finding,
            answer: is_asked.then(|| {
                (
                    if differs && finding != Finding::Repaired { "≠" } else { "=" },
                    answer(hashes, part),
                )
            }),
            ask: may_ask.then(|| choice(hashes, "ask", part)),
            send: (is_item && finding == Finding::Suspect).then(|| choice(hashes, "send", part)),
            width: halves.iter().map(|it| it.width).sum::<usize>().max(least),
            halves,
        }
    }

    /// Draws the tree, and returns its buttons, each with its area and its text.
    pub fn draw(&self, size: [f64; 2]) -> (Picture, Vec<(Area, Choice, String)>) {
        let mut sheet = Sheet::new(size, &[text!("Items"), text!("Result")]);
        let mut buttons = Vec::new();
        let mut places = self.branch(Ink::Plain).draw(&mut sheet, &[""]);
        // The search goes on in the lowest row that has a button.
        places.sort_by(|one, other| {
            (other.number.ilog2(), one.number).cmp(&(one.number.ilog2(), other.number))
        });
        for place in places {
            let part = (0..place.number.ilog2())
                .rev()
                .fold(self, |part, bit| &part.halves[place.number >> bit & 1]);
            buttons.extend(
                part.ask.clone().map(|it| (around(place.knot, BUTTON, BUTTON), it, "?".to_owned())),
            );
            buttons.extend(
                place.item.zip(part.send.clone()).map(|(area, it)| (area, it, part.keys.clone())),
            );
            part.answer.iter().for_each(|it| sheet.facts.add(&[&part.keys, &it.1]));
        }
        (sheet.finish("", ""), buttons)
    }

    /// A part without a finding of its own has the colour from `above`.
    fn branch(&self, above: Ink) -> Branch {
        let [ink, below] = match self.finding {
            Finding::Unknown => [above; 2],
            Finding::Equal | Finding::Repaired => [Ink::Good; 2],
            Finding::Suspect => [Ink::Warn; 2],
            // A half that was not asked about is still in question.
            Finding::Differs => [Ink::Warn, Ink::Accent],
        };
        let name = if self.finding == Finding::Repaired {
            format!("✓ {}", self.keys)
        } else {
            self.keys.clone()
        };
        Branch {
            ink,
            sign: self.answer.as_ref().map(|it| it.0),
            weight: self.width,
            number: None,
            halves: self.halves.iter().map(|it| it.branch(below)).collect(),
            cells: Vec::from_iter(self.halves.is_empty().then_some(name)),
        }
    }

    /// The key of an item that can be sent.
    pub(super) fn found(&self) -> Option<&str> {
        self.send.as_ref().map(|_| &*self.keys).or_else(|| self.halves.iter().find_map(Self::found))
    }
}

/// Returns the moves of a click, which first open the parts above it.
fn choice(hashes: &Hashes, verb: &str, part: usize) -> Choice {
    let above = (1..part.ilog2()).map(|up| part >> up);
    let closed = above.filter(|it| hashes.path().all(|open| open != *it));
    let id = closed.fold(format!("{verb} {part}"), |moves, it| format!("open {it}, {moves}"));
    Choice::new(&id, &move_words(hashes, verb, part), true)
}

fn keys(hashes: &Hashes, part: usize) -> String {
    match hashes.items(part) {
        [first, .., last] => format!("{}–{}", first.0, last.0),
        one => one[0].0.clone(),
    }
}

pub(super) fn move_words(hashes: &Hashes, verb: &str, part: usize) -> String {
    let keys = keys(hashes, part);
    match verb {
        "ask" => text!("Ask B about {keys}", keys),
        "send" => text!("Send {keys} to B", keys),
        _ => String::new(),
    }
}

pub(super) fn answer(hashes: &Hashes, part: usize) -> String {
    let [own, other] = hashes.hashes(part).map(|it| it.short()[..4].to_owned());
    let keys = keys(hashes, part);
    match hashes.differs(part) {
        true => text!("{keys} differs: {own} ≠ {other}", keys, own, other),
        false => text!("{keys} is equal: {own} = {other}", keys, own, other),
    }
}
