//! Moves as text, in files and links: `2 delay write A C, 3 crash B`. The number is the turn.

use crate::adversary::{Attack, Hop, Move, Point};
use ringscope_engine::base::{ClientId, Error, Result};
use ringscope_engine::protocol::{Address, MessageKind};

/// `clients` has the names of the clients, whose numbers begin at 1.
pub fn name_of(address: Address, clients: &[String]) -> String {
    let named =
        (1..).zip(clients).find(|(number, _)| address == Address::Client(ClientId(*number)));
    named.map_or_else(|| address.to_string(), |(_, name)| name.clone())
}

/// Writes moves.
pub fn notation(attack: &Attack, clients: &[String]) -> String {
    let name = |address| name_of(address, clients);
    let text = |made: Move| match (made.hop(), made.node()) {
        (Some(Hop { kind, from, to, twin }), _) => {
            let twin = if twin > 0 { format!(" {}", twin + 1) } else { String::new() };
            format!("{} {} {} {}{twin}", made.kind().name(), word(kind), name(from), name(to))
        }
        (_, Some(node)) => format!("{} {node}", made.verb()),
        _ => "heal".to_owned(),
    };
    let moves = attack.iter().filter_map(|(point, made)| match point {
        Point::Turn(turn) => Some(format!("{turn} {}", text(*made))),
        _ => None,
    });
    moves.collect::<Vec<_>>().join(", ")
}

/// Reads moves.
///
/// # Errors
/// If a part of the text is no move.
pub fn attack_of(text: &str, clients: &[String]) -> Result<Attack> {
    let read = |text: &str| {
        move_of(&text.split_whitespace().collect::<Vec<_>>(), clients).ok_or_else(|| {
            Error::invalid(format!(
                "{:?} is not a move: write the turn first, as in 2 delay write A C, or 3 crash B",
                text.trim()
            ))
        })
    };
    let moves = text.split(',').filter(|it| !it.trim().is_empty());
    let mut attack = moves.map(read).collect::<Result<Attack>>()?;
    attack.sort();
    Ok(attack)
}

fn move_of(words: &[&str], clients: &[String]) -> Option<(Point, Move)> {
    let [turn, verb, rest @ ..] = words else { return None };
    let address = |name: &str| match clients.iter().position(|it| it.eq_ignore_ascii_case(name)) {
        Some(at) => Some(Address::Client(ClientId(at as u16 + 1))),
        None if name == "transactions" => Some(Address::Client(ClientId::TRANSACTIONS)),
        None => name.parse().ok().map(Address::Node),
    };
    let made = match (verb.to_ascii_lowercase().as_str(), rest) {
        ("heal", []) => Move::Heal,
        (verb, [node]) => Move::ON_NODES.iter().find(|it| it.0 == verb)?.1(node.parse().ok()?),
        (verb, [kind, from, to, twin @ ..]) if twin.len() <= 1 => {
            let kind = MessageKind::all().find(|it| word(*it).eq_ignore_ascii_case(kind))?;
            let twin = twin.first().map_or(Some(1_u8), |it| it.parse().ok())?.checked_sub(1)?;
            let hop = Hop { kind, from: address(from)?, to: address(to)?, twin };
            Move::ON_MESSAGES.iter().find(|it| it.0 == verb)?.1(hop)
        }
        _ => return None,
    };
    Some((Point::Turn(turn.parse().ok()?), made))
}

fn word(kind: MessageKind) -> String {
    kind.to_string().replace(' ', "-")
}
