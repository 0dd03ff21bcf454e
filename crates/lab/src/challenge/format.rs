//! The blocks of a challenge with an adversary.

use super::file::{Format, ReadLine, Texts, field, goal, missing, push};
use super::program::{Retry, Step};
use super::{Challenge, Condition, Fix, Program, attack_of};
use crate::adversary::MoveKind;
use ringscope_engine::base::{Duration, Error, NodeId, Result};
use ringscope_scenario::parse;

const MOST_CLIENTS: usize = 3;
const MOST_STEPS: usize = 20;
const MOST_MOVES: u8 = 12;
const LONGEST_WAIT: Duration = Duration::from_ms(60_000);

impl Format for Challenge {
    fn texts(&mut self) -> &mut Texts {
        &mut self.texts
    }

    fn block(&mut self, kind: &str) -> Result<ReadLine<Self>> {
        Ok(match kind {
            "setup" => |it, line| parse(line).and_then(|_| push(&mut it.setup, line)),
            "clients" => |it, line| match it.fixes.last_mut() {
                Some(fix) => fix.program.get_or_insert_default().read(line),
                None => it.program.read(line),
            },
            "rules" => Self::read_rule,
            "goal" => |it, line| goal(line).map(|goal| it.goals.push(goal)),
            "tips" => |it, line| push(&mut it.tips, line),
            "solution" => {
                |it, line| attack_of(line, &it.program.clients).map(|more| it.solution.extend(more))
            }
            "fix" => {
                self.fixes.push(Fix::default());
                Self::read_fix
            }
            other => {
                let kinds = "setup, clients, rules, goal, tips, solution or fix";
                return Err(Error::invalid(format!("unknown block {other:?}: choose {kinds}")));
            }
        })
    }

    fn gaps(&self) -> Vec<String> {
        let mut gaps = missing(&[
            (self.setup.is_empty(), "a block ```setup"),
            (self.program.steps.is_empty(), "a block ```clients before the fixes"),
            (self.goals.is_empty(), "a block ```goal"),
            (!self.fixes.iter().any(|fix| fix.holds), "a block ```fix with holds:"),
            (self.fixes.iter().any(|fix| fix.why.is_empty()), "holds: or fails: in each fix"),
        ]);
        for program in self.fixes.iter().flat_map(|fix| &fix.program).chain([&self.program]) {
            let silent = program.steps.iter().filter(|step| step.command.is_empty());
            gaps.extend(silent.map(|step| format!("the step {:?} has no request", step.words)));
            let named = self.goals.iter().flat_map(|(_, goal)| goal.subjects());
            let unknown = named.filter(|it| !it.contains('/') && program.named(it).is_none());
            gaps.extend(unknown.map(|it| format!("the goal needs a step {it:?} in each program")));
            if program.clients != self.program.clients {
                gaps.push("all programs need the same clients, in the same order".to_owned());
            }
        }
        gaps
    }
}

impl Challenge {
    fn read_rule(&mut self, line: &str) -> Result<()> {
        let (name, value) = field(line);
        match name.as_str() {
            "moves" => {
                let kinds =
                    value.split(',').map(|it| it.parse::<MoveKind>().map_err(Error::invalid));
                self.rules.kinds = kinds.collect::<Result<_>>()?;
            }
            "limit" => self.rules.moves = count(value)?,
            "tolerate" => self.tolerated = attack_of(value, &self.program.clients)?,
            "within" => self.within = Some(value.parse()?),
            _ => {
                return Err(Error::invalid(
                    "a rule begins with moves:, limit:, tolerate: or within:",
                ));
            }
        }
        Ok(())
    }

    fn read_fix(&mut self, line: &str) -> Result<()> {
        let fix = self.fixes.last_mut().expect("its block has added it");
        let (name, value) = field(line);
        match name.as_str() {
            _ if fix.label.is_empty() => line.clone_into(&mut fix.label),
            "set" => {
                parse(&format!("cluster {value}")).map(|_| value.clone_into(&mut fix.settings))?
            }
            "attack" => fix.attack = attack_of(value, &self.program.clients)?,
            "holds" | "fails" => (fix.holds, fix.why) = (name == "holds", value.to_owned()),
            _ if !fix.why.is_empty() => fix.why.extend([" ", line]),
            _ => {
                return Err(Error::invalid(
                    "below its name, a fix has set:, attack:, holds: or fails:",
                ));
            }
        }
        Ok(())
    }
}

impl Program {
    fn read(&mut self, line: &str) -> Result<()> {
        let is_word = |it: &str| !it.is_empty() && it.chars().all(char::is_alphanumeric);
        if let Some((name, command)) = line.split_once('=').filter(|it| is_word(it.0.trim())) {
            if self.named(name.trim()).is_some() || !self.last()?.command.is_empty() {
                return Err(Error::invalid("each step has one request, with a name of its own"));
            }
            let step = self.last()?;
            (step.name, step.command) = (name.trim().to_owned(), command.trim().to_owned());
            return Ok(());
        }
        let (name, value) = field(line);
        match name.as_str() {
            "after" => self.last()?.after = Some(self.known(value)?),
            "wait" if value.parse::<Duration>()? > LONGEST_WAIT => {
                return Err(Error::invalid(format!("a step can wait for up to {LONGEST_WAIT}")));
            }
            "wait" => self.last()?.wait = value.parse()?,
            "and" => self.last()?.command.extend(["\n", value]),
            "if" => self.last()?.only_if = self.condition(value)?,
            "retry" => self.last()?.retry = Some(self.retry(value)?),
            _ if is_word(&name) => self.add_step(&line[..name.len()], value)?,
            _ => {
                return Err(Error::invalid(
                    "write a step as Ann: Read the cart, and below it cart = get …",
                ));
            }
        }
        Ok(())
    }

    fn add_step(&mut self, name: &str, words: &str) -> Result<()> {
        let client = self.clients.iter().position(|it| it == name).unwrap_or(self.clients.len());
        if client >= MOST_CLIENTS || self.steps.len() >= MOST_STEPS {
            return Err(Error::invalid(format!(
                "a program can have {MOST_CLIENTS} clients and {MOST_STEPS} steps"
            )));
        }
        if name.len() == 1 && name.parse::<NodeId>().is_ok() {
            return Err(Error::invalid(format!("{name} is the name of a node: choose another")));
        }
        self.clients.extend((client == self.clients.len()).then(|| name.to_owned()));
        self.steps.push(Step { client, words: words.to_owned(), ..Step::default() });
        Ok(())
    }

    fn last(&mut self) -> Result<&mut Step> {
        self.steps
            .last_mut()
            .ok_or_else(|| Error::invalid("begin with a step, such as Ann: Read the cart"))
    }

    fn known(&self, name: &str) -> Result<usize> {
        self.named(name).ok_or_else(|| Error::invalid(format!("no step above is named {name:?}")))
    }

    fn condition(&self, text: &str) -> Result<Condition> {
        let condition = Condition::parse(text)?;
        condition.subjects().try_for_each(|name| self.known(name).map(drop))?;
        Ok(condition)
    }

    fn retry(&self, text: &str) -> Result<Retry> {
        match text.splitn(5, ' ').collect::<Vec<_>>()[..] {
            [times, "from", step, "if", condition] => Ok(Retry {
                times: count(times)?,
                from: self.known(step)?,
                only_if: self.condition(condition)?,
            }),
            _ => Err(Error::invalid("write it as in retry: 3 from cart if save is refused")),
        }
    }
}

fn count(text: &str) -> Result<u8> {
    let count = text.parse().ok().filter(|count| (1..=MOST_MOVES).contains(count));
    count.ok_or_else(|| Error::invalid(format!("give a number from 1 to {MOST_MOVES}")))
}
