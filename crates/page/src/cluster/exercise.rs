//! A lecturer's exercise: a numbered ring with its nodes and keys, as a form or the attributes of a figure
//! give them.

use crate::drawing::picture::Offer;
use crate::item::{keys_of, sort_by_position};
use crate::text;
use ringscope_engine::base::{Error, NodeId, Result, joined};
use ringscope_engine::data::KeyKind;
use ringscope_engine::ring::{NodeTokens, Positions, Zones};
use ringscope_engine::sim::{Command, Origin, World};
use ringscope_scenario::{cluster_config, parse, quoted};

/// The table of an exercise.
pub const TABLE: &str = "Keys";
const DEGREES: char = '°';
/// More keys would have no room in one picture.
pub const MOST_KEYS: usize = 40;

/// The texts of the fields. An empty one has its default.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Exercise {
    pub positions: String,
    /// The tokens, or just the number of nodes.
    pub tokens: String,
    pub keys: String,
    pub n: String,
    pub zones: String,
}

impl Exercise {
    /// The exercise of the manual.
    pub fn example() -> Self {
        let fields = ["100", "A:10 B:45 C:72", "5 30 50 60 80", "1", ""];
        let [positions, tokens, keys, n, zones] = fields.map(str::to_owned);
        Self { positions, tokens, keys, n, zones }
    }

    /// Reads the attributes of a figure. None if it has none of them.
    pub fn of_attributes(value: &dyn Fn(&str) -> String) -> Option<Self> {
        let names = Self::default().attributes().map(|it| it.0);
        let [positions, tokens, keys, n, zones] = names.map(value);
        Some(Self { positions, tokens, keys, n, zones }).filter(|it| *it != Self::default())
    }

    pub fn attributes(&self) -> [(&'static str, String); 5] {
        let Self { positions, tokens, keys, n, zones } = self.clone();
        [("positions", positions), ("tokens", tokens), ("keys", keys), ("n", n), ("zones", zones)]
    }

    /// Returns the commands that create the ring, and write its keys.
    ///
    /// # Errors
    /// If a field is wrong.
    pub fn commands(&self) -> Result<Vec<String>> {
        let or = |text: &str, default: &str| match text.trim() {
            "" => default.to_owned(),
            text => text.to_owned(),
        };
        let positions = positions_in(&or(&self.positions, "100"))?;
        let mut cluster = format!("cluster positions={positions}");
        cluster += &nodes_argument(&self.tokens)?;
        cluster += &argument("zones", &self.zones.parse::<Zones>()?);
        let n: u8 = or(&self.n, "1").parse().map_err(|_| {
            Error::invalid(text!("N is the number of replicas: enter a whole number"))
        })?;
        cluster += &format!(" n={n} r=quorum w=quorum");
        if let Some(config) = cluster_config(&parse(&cluster)?.0) {
            config.layout.check_commas().and(config.check())?;
        }

        let keys = keys_in(&self.keys, positions)?;
        let puts = keys.iter().map(|(key, _)| format!("put {TABLE} {}", quoted(key)));
        Ok([cluster, table_line(&keys, positions)].into_iter().chain(puts).collect())
    }

    /// Returns a button that creates the ring.
    ///
    /// # Errors
    /// If a field is wrong.
    pub fn offer(&self, title: &str) -> Result<Offer> {
        let commands = self.commands()?.into_iter().chain(["run".to_owned()]).collect();
        Ok(Offer { title: title.to_owned(), commands })
    }

    /// Returns the exercise that a run began with, and its later commands. None if the run has more than
    /// changes of the ring and crashes.
    pub fn of_run(world: &World) -> Option<(Self, Vec<String>)> {
        let config = world.initial_config();
        let positions = config.layout.positions().filter(|_| world.origin() == Origin::Fresh)?;
        let (mut changes, mut last_at) = (Vec::<String>::new(), None);
        for step in world.run().iter() {
            match &step.command {
                Command::DefineTable(schema) if schema.name.as_str() == TABLE => {}
                Command::Request(request) if request.action.is_write() && changes.is_empty() => {}
                Command::ChangeTopology(_) => changes.push(step.command.to_string()),
                Command::Crash(node) | Command::Restart(node) => {
                    let command = step.command.to_string();
                    let verb = command.split(' ').next();
                    // The nodes of a zone fail at the same time, and share a button.
                    match changes
                        .last_mut()
                        .filter(|it| last_at == Some(step.at) && it.split(' ').next() == verb)
                    {
                        Some(last) => *last += &format!(" {node}"),
                        None => changes.push(command),
                    }
                    last_at = Some(step.at);
                }
                _ => return None,
            }
        }
        let changes = changes.into_iter().map(|it| by_zone(it, world)).collect();
        let schema = world.tables().next().filter(|it| it.sort_key.is_none())?;
        let mut keys = Vec::from_iter(keys_of(world, &schema.name).take(16 * MOST_KEYS));
        sort_by_position(&mut keys, positions);
        keys.dedup();
        let is_numeric = schema.partition_key.kind == KeyKind::N;
        let written = keys.iter().map(|key| {
            let name = key.key().partition();
            match schema.key_positions.as_ref().and_then(|rule| rule.of(name)) {
                Some(position) if !is_numeric => format!("{name}:{position}"),
                _ => name.to_string(),
            }
        });
        let written = Vec::from_iter(written);
        let exercise = Self {
            positions: positions.to_string(),
            tokens: NodeTokens::of(&config.layout.ring(&config.basis())).to_string(),
            keys: written.join(if written.iter().any(|it| it.contains(' ')) { ", " } else { " " }),
            n: Some(config.n).filter(|n| *n > 1).map(|n| n.to_string()).unwrap_or_default(),
            zones: config.layout.zones().to_string(),
        };
        let same = keys_in(&exercise.keys, positions).ok().filter(|it| it.len() == keys.len())?;
        let rule = schema.key_positions.as_ref();
        let is_modulo = rule.is_some_and(|it| it.is_modulo && it.named.is_empty());
        (is_modulo == are_numbers(&same) && is_modulo == is_numeric).then_some((exercise, changes))
    }
}

fn argument(name: &str, value: &dyn ToString) -> String {
    Some(value.to_string())
        .filter(|it| !it.is_empty())
        .map_or(String::new(), |it| format!(" {name}={}", quoted(&it)))
}

/// Parses tokens such as `A:10 B:45` or `A at 10°`. With only a number or names, the nodes are evenly spaced.
fn nodes_argument(text: &str) -> Result<String> {
    let text = text.replace([DEGREES, '@'], " ");
    let words = text.split([' ', ',']).filter(|it| !["", "at", "bei"].contains(it));
    let is_next = |(word, node): (&str, u16)| word.eq_ignore_ascii_case(&NodeId(node).to_string());
    Ok(match (text.trim().parse::<u16>(), words.clone().count()) {
        (Ok(nodes), _) => format!(" nodes={nodes}"),
        (_, nodes @ 1..) if words.clone().zip(0..).all(is_next) => format!(" nodes={nodes}"),
        _ => argument("tokens", &joined(words, " ").parse::<NodeTokens>()?),
    })
}

/// Writes a crash or a restart of just the nodes of one zone as that of the zone.
fn by_zone(command: String, world: &World) -> String {
    let (ring, (verb, names)) =
        (world.preference_lists().ring(), command.split_once(' ').unwrap_or_default());
    let nodes_in = |zone| ring.members().iter().filter(move |it| ring.zone(**it) == zone);
    let mut zones =
        ring.zones().iter().filter(|_| matches!(verb, "crash" | "restart") && names.contains(' '));
    let zone = zones.find(|it| {
        joined(nodes_in(**it), " ") == names && nodes_in(**it).count() < ring.members().len()
    });
    zone.map_or(command.clone(), |zone| format!("{verb} zone={}", zone.number()))
}

/// Parses `100`, `360°`, or the first and the last position: `0-99`.
fn positions_in(text: &str) -> Result<Positions> {
    let text = text.replace(DEGREES, "");
    let last = text.strip_prefix('0').map(|it| it.trim_start_matches(|it: char| !it.is_numeric()));
    match last.filter(|it| it.len() + 1 < text.len()).and_then(|it| it.parse::<u32>().ok()) {
        Some(last) => last.saturating_add(1).try_into(),
        None => text.parse(),
    }
}

/// A key, with its position if it has been given one.
type Key = (String, Option<u32>);

/// Parses keys such as `5 30 50`, `apple:17 pear:80` or `New York: 3, Rome`.
fn keys_in(text: &str, positions: Positions) -> Result<Vec<Key>> {
    if let Some(number) = text.split_whitespace().find(|it| has_thousands(it)) {
        return Err(Error::invalid(text!(
            "A comma separates two keys: write {number} without separators of thousands",
            number = number.trim_end_matches([',', ';'])
        )));
    }
    let text = with_colons(text).unwrap_or(text.replace(DEGREES, ""));
    let text = joined(text.split([':', '=']).map(str::trim), ":");
    let has_commas = text.contains([',', ';']);
    let mut keys: Vec<Key> = Vec::new();
    for piece in text.split([',', ';', '\n']).map(str::trim).filter(|it| !it.is_empty()) {
        let is_complete = |word: &str| word.contains(':') || whole(word).is_some();
        let is_one_name = has_commas && !piece.split_whitespace().all(is_complete);
        let words = if is_one_name { vec![piece] } else { piece.split_whitespace().collect() };
        for word in words {
            let (name, position) =
                word.split_once(':').map_or((word, None), |it| (it.0, Some(it.1)));
            let position = position.map(|it| it.parse().ok().filter(|_| !name.is_empty()));
            let unreadable = || {
                Error::invalid(text!("{word} is not a key with a position, such as apple:17", word))
            };
            let position = position.map(|it| it.ok_or_else(unreadable)).transpose()?;
            position.iter().try_for_each(|it| positions.token(*it).map(drop))?;
            if keys.iter().any(|it| it.0 == name) {
                return Err(Error::invalid(text!("The key {name} is given twice", name)));
            } else if keys.len() == MOST_KEYS {
                let most = MOST_KEYS;
                return Err(Error::invalid(text!("A picture has room for {most} keys", most)));
            }
            keys.push((name.to_owned(), position));
        }
    }
    Ok(keys)
}

/// Whether a word has digits such as `1,000` or `12,050`, whose zeros show that they are one number.
fn has_thousands(word: &str) -> bool {
    let digits = |text: &str| text.bytes().all(|it| it.is_ascii_digit());
    let groups: Vec<&str> = word.split([',', ';', ':', '=']).collect();
    groups.windows(2).any(|it| {
        let [high, low] = [it[0], it[1]];
        let is_high = (1..=3).contains(&high.len()) && !high.starts_with('0') && digits(high);
        is_high && low.len() == 3 && low.starts_with('0') && digits(low) && word.contains(',')
    })
}

/// Reads `apple 17, pear 80` as names with positions. In `Flight 47, Flight 48`, the numbers tell the keys
/// apart, and so belong to their names.
fn with_colons(text: &str) -> Option<String> {
    let pair = |piece| {
        let (name, position) = str::trim(piece).trim_end_matches(DEGREES).rsplit_once(' ')?;
        let is_name = name.ends_with(char::is_alphabetic) && !name.contains([':', '=']);
        (is_name && whole(position).is_some()).then_some((name, position))
    };
    let pairs: Vec<(&str, &str)> =
        text.split([',', ';']).take(MOST_KEYS + 1).map(pair).collect::<Option<_>>()?;
    let is_repeated = |at: usize| pairs[..at].iter().any(|it| it.0 == pairs[at].0);
    let written = pairs.iter().map(|(name, position)| format!("{name}:{position}"));
    (pairs.len() > 1 && !(0..pairs.len()).any(is_repeated)).then(|| joined(written, ", "))
}

fn whole(text: &str) -> Option<i64> {
    text.parse().ok()
}

fn are_numbers(keys: &[Key]) -> bool {
    keys.iter().all(|(name, position)| position.is_none() && whole(name).is_some())
}

/// Numbers stand at their remainders, also among names.
fn table_line(keys: &[Key], positions: Positions) -> String {
    if are_numbers(keys) {
        return format!("table {TABLE} 'key:N' hash=mod");
    }
    let remainder = |name| Some(whole(name)?.rem_euclid(positions.count().into()) as u32);
    let placed = keys
        .iter()
        .filter_map(|(name, position)| Some(format!("{name}:{}", position.or(remainder(name))?)));
    format!("table {TABLE} key{}", argument("at", &joined(placed, " ")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::opening;

    fn with_keys(keys: &str) -> Result<String> {
        Ok(Exercise { keys: keys.into(), ..Exercise::example() }.commands()?[1..].join("; "))
    }

    #[test]
    fn keys_are_read_as_people_write_them() {
        for keys in ["5 130 -2", "5, 130, -2", " 5;130\n-2 ", "5, 130 -2"] {
            let commands = "table Keys 'key:N' hash=mod; put Keys 5; put Keys 130; put Keys '-2'";
            assert_eq!(with_keys(keys).unwrap(), commands);
        }
        assert_eq!(
            with_keys("New York = 3, it's, 130").unwrap(),
            r"table Keys key at='New York:3 130:30'; put Keys 'New York'; put Keys 'it\'s'; put Keys 130"
        );
        assert_eq!(with_keys("apple 17°, pear 80"), with_keys("apple:17 pear:80"));
        assert!(with_keys("Flight 47, Flight 48").unwrap().starts_with("table Keys key; "));
        for (keys, cause) in [
            ("a:100", "0 to 99"),
            ("a:b", "a:b is not a key"),
            ("5 5", "twice"),
            ("1,000 2,500", "write 1,000 without separators"),
        ] {
            assert!(with_keys(keys).unwrap_err().message.contains(cause), "{keys}");
        }
    }

    #[test]
    fn positions_can_be_a_range_or_degrees() {
        let counts =
            ["100", "0-99", "0..359", "0 to 7", "360°"].map(|it| positions_in(it).unwrap().count());
        assert_eq!(counts, [100, 100, 360, 8, 360]);
    }

    #[test]
    fn nodes_can_have_positions_or_only_names() {
        for (text, argument) in [
            ("A at 8°, B@30", " tokens='A:8 B:30'"),
            ("a, b, C", " nodes=3"),
            ("7", " nodes=7"),
            ("", ""),
        ] {
            assert_eq!(nodes_argument(text).unwrap(), argument);
        }
    }

    #[test]
    fn a_run_gives_its_exercise_back() {
        for keys in ["5 30 50", "apple:17 pear:80", "New York:3, Rome:50"] {
            let [keys, n, zones] = [keys, "2", "A,B C"].map(str::to_owned);
            let exercise = Exercise { keys, n, zones, ..Exercise::example() };
            let mut session = opening::session();
            let changes = ["add D at=55 zone=2".to_owned(), "crash zone=1".to_owned()];
            for command in exercise.commands().unwrap().iter().chain(&changes) {
                session.act_and_wait(command).unwrap();
            }
            assert_eq!(Exercise::of_run(session.world()), Some((exercise, changes.to_vec())));
            session.act_and_wait("set r=1").unwrap();
            assert_eq!(Exercise::of_run(session.world()), None);
        }
    }
}
