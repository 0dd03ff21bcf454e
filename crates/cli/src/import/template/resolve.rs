//! Evaluates the intrinsic functions and conditions of a template (CloudFormation Template
//! Reference, "Intrinsic function reference").

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use serde_json::{Map, Value};

use super::super::region_of_environment;
use super::budget::Budget;
use super::dotenv::Environment;
use super::properties::{LEFT_OUT, OPTIONAL, typed};
use super::stack::Stack;
use super::variables;
use ringscope_dynamodb::REGION;
use ringscope_engine::base::{Error, Result};

/// DynamoDB refuses a shorter name for a table.
const SHORTEST_NAME: usize = 3;

pub struct Resolver<'a> {
    pub stack: &'a Stack,
    /// The whole file, or the `resources` of a `serverless.yml`.
    pub template: &'a Value,
    given: &'a [(String, String)],
    /// The names of the tables of earlier stacks.
    taken: Vec<String>,
    /// The names whose values were looked for in `given`.
    asked: BTreeSet<String>,
    pub(super) budget: Budget,
    pub(super) depth: usize,
    /// The files that a `serverless.yml` has named.
    pub included: BTreeMap<PathBuf, &'a Value>,
    /// The variables of its `.env` files, once one was needed.
    pub(super) environment: Option<Environment>,
    /// The properties that are not imported.
    pub left_out: BTreeSet<String>,
}

impl<'a> Resolver<'a> {
    pub fn new(stack: &'a Stack, given: &'a [(String, String)], taken: Vec<String>) -> Self {
        let (asked, budget, included, left_out) = Default::default();
        Self {
            stack,
            template: &stack.file,
            given,
            taken,
            asked,
            budget,
            depth: 0,
            included,
            environment: None,
            left_out,
        }
    }

    /// Returns each resource with its logical ID.
    pub fn resources(&self) -> impl Iterator<Item = (&'a String, &'a Value)> + use<'a> {
        self.template["Resources"].as_object().into_iter().flatten()
    }

    /// Whether a name has a meaning in this template.
    pub fn knows(&self, name: &str) -> bool {
        self.asked.contains(name) || self.template["Parameters"].get(name).is_some()
    }

    /// Returns the value that `--parameter` gives a name, in this stack or in all.
    pub fn given(&mut self, name: &str) -> Result<Value> {
        let names = [format!("{}/{name}", self.stack.name), name.to_owned()];
        let given = names.iter().find_map(|name| self.given.iter().rfind(|(it, _)| it == name));
        self.asked.extend(names);
        given.map(|(_, value)| value.as_str().into()).ok_or_else(|| {
            Error::not_found(format!("{name} cannot be resolved: add --parameter '{name}=VALUE'"))
        })
    }

    /// Whether the condition of a resource is true, or it has none.
    pub fn exists(&mut self, resource: &Value) -> Result<bool> {
        resource["Condition"].as_str().map_or(Ok(true), |name| self.condition(name))
    }

    /// Returns a value without functions. `AWS::NoValue` is null, and removes a member or an element.
    pub fn value(&mut self, value: &Value) -> Result<Value> {
        self.budget.spend(0, self.depth)?;
        self.depth += 1;
        let resolved = match value {
            Value::Object(members) => self.object(members),
            Value::Array(all) => {
                let all = all.iter().map(|it| self.value(it));
                all.filter(|it| !matches!(it, Ok(Value::Null))).collect()
            }
            Value::String(text) if text.contains("{{resolve:") => self.given(text),
            Value::String(text) => self.substitute(text, None),
            scalar => Ok(scalar.clone()),
        };
        self.depth -= 1;
        resolved
    }

    pub fn text(&mut self, value: &Value) -> Result<String> {
        text_of(self.value(value)?)
    }

    fn object(&mut self, members: &Map<String, Value>) -> Result<Value> {
        let mut resolved = Map::new();
        for (name, value) in members {
            self.budget.spend(name.len(), self.depth)?;
            if name == "Ref"
                || name.starts_with("Fn::")
                || name == "Condition" && members.len() == 1
            {
                return self.function(name, value);
            }
            if LEFT_OUT.contains(&&**name) {
                self.left_out.insert(name.clone());
                continue;
            }
            match self.value(value) {
                Ok(Value::Null) => {}
                Ok(Value::Array(none)) if none.is_empty() => {}
                Ok(value) => drop(resolved.insert(name.clone(), typed(name, value))),
                Err(why) if OPTIONAL.contains(&&**name) => {
                    self.left_out.insert(format!("{name} ({why})"));
                }
                Err(why) => return Err(why),
            }
        }
        Ok(resolved.into())
    }

    fn function(&mut self, name: &str, argument: &Value) -> Result<Value> {
        let arguments = argument.as_array().map_or(std::slice::from_ref(argument), Vec::as_slice);
        let wrong = || Error::invalid(format!("{name} has invalid arguments"));
        let list = |value: Value| if let Value::Array(it) = value { Ok(it) } else { Err(wrong()) };
        Ok(match (name.trim_start_matches("Fn::"), arguments) {
            ("Ref", [name]) => self.text(name).and_then(|name| self.reference(&name))?,
            ("Sub", [Value::String(text)]) => self.substitute(text, Some(&Value::Null))?,
            ("Sub", [Value::String(text), variables]) => self.substitute(text, Some(variables))?,
            ("Join", [separator, parts]) => {
                let (separator, parts) = (self.text(separator)?, list(self.value(parts)?)?);
                self.budget.spend(separator.len().saturating_mul(parts.len()), self.depth)?;
                parts.into_iter().map(text_of).collect::<Result<Vec<_>>>()?.join(&separator).into()
            }
            ("Split", [separator, text]) => {
                let (separator, text) = (self.text(separator)?, self.text(text)?);
                self.split(&text, &separator)?
            }
            ("Select", [index, all]) => {
                let index: usize = self.text(index)?.parse().map_err(|_| wrong())?;
                list(self.value(all)?)?.into_iter().nth(index).ok_or_else(wrong)?
            }
            ("FindInMap", [map, first, second, more @ ..]) => {
                let keys = [self.text(map)?, self.text(first)?, self.text(second)?];
                let found = keys.iter().try_fold(&self.template["Mappings"], |it, key| it.get(key));
                let found = found.or_else(|| more.first()?.get("DefaultValue"));
                let missing = || Error::not_found(format!("Mappings has no {}", keys.join(".")));
                self.value(found.ok_or_else(missing)?)?
            }
            ("If", [Value::String(condition), then, otherwise]) => {
                let chosen = if self.condition(condition)? { then } else { otherwise };
                self.value(chosen)?
            }
            ("Condition", [Value::String(name)]) => self.condition(name)?.into(),
            ("Equals", [one, other]) => (self.text(one)? == self.text(other)?).into(),
            ("Not", [condition]) => (self.text(condition)? != "true").into(),
            (operator @ ("And" | "Or"), conditions) => {
                let decisive = operator == "Or";
                for condition in conditions {
                    if (self.text(condition)? == "true") == decisive {
                        return Ok(decisive.into());
                    }
                }
                (!decisive).into()
            }
            // Only a deployed stack has these values.
            ("GetAtt" | "ImportValue", parts) => {
                let parts: Result<Vec<_>> = parts.iter().map(|it| self.text(it)).collect();
                self.given(&parts?.join("."))?
            }
            _ => {
                return Err(Error::invalid(format!(
                    "{name} is not supported, or has invalid arguments"
                )));
            }
        })
    }

    fn condition(&mut self, name: &str) -> Result<bool> {
        let missing = || Error::not_found(format!("Conditions has no {name}"));
        Ok(self.text(self.template["Conditions"].get(name).ok_or_else(missing)?)? == "true")
    }

    /// Returns the value of a parameter, or the name of a table.
    pub fn reference(&mut self, name: &str) -> Result<Value> {
        let (parameter, resource) =
            (&self.template["Parameters"][name], &self.template["Resources"][name]);
        let kind = parameter["Type"].as_str().unwrap_or_default();
        let value = match (self.given(name), name) {
            (Ok(value), _) => value,
            (_, "AWS::NoValue") => Value::Null,
            (_, "AWS::Region") => self.region(),
            (_, "AWS::AccountId") => "000000000000".into(),
            (_, "AWS::Partition") => "aws".into(),
            (_, "AWS::URLSuffix") => "amazonaws.com".into(),
            _ if resource["Type"].as_str().is_some_and(|it| super::TABLES.contains(&it)) => {
                let own = self.value(&resource["Properties"]["TableName"])?;
                if own.is_null() { self.default_name(name).into() } else { own }
            }
            // The default of a parameter from Systems Manager is not its value, but its path.
            (missing, _) if parameter["Default"].is_null() || kind.starts_with("AWS::SSM::") => {
                missing?
            }
            _ => self.value(&parameter["Default"])?,
        };
        self.budget.spend(value.as_str().map_or(0, str::len), self.depth)?;
        match value.as_str().filter(|_| kind.contains("List")) {
            Some(list) => {
                self.split(&list.split(',').map(str::trim).collect::<Vec<_>>().join(","), ",")
            }
            None => Ok(value),
        }
    }

    /// Returns the name of a table that has none: its logical ID, if necessary after the name of its stack.
    pub fn default_name(&self, id: &str) -> String {
        match id.len() < SHORTEST_NAME || self.taken.iter().any(|it| it == id) {
            true => format!("{}-{id}", self.stack.name),
            false => id.to_owned(),
        }
    }

    fn region(&mut self) -> Value {
        let outside = self.given("opt:region").ok().or(region_of_environment().map(Value::from));
        let known = outside.or_else(|| self.own("provider.region").ok()?.map(Cow::into_owned));
        known.unwrap_or(self.stack.region.as_deref().unwrap_or(REGION).into())
    }

    fn split(&mut self, text: &str, separator: &str) -> Result<Value> {
        text.split(separator)
            .map(|it| self.budget.spend(it.len(), self.depth).map(|()| it))
            .collect()
    }

    fn substitute(&mut self, text: &str, variables: Option<&Value>) -> Result<Value> {
        match self.expand(text, variables)? {
            Cow::Borrowed(written) => self.value(written),
            Cow::Owned(resolved) => Ok(resolved),
        }
    }

    /// Replaces each `${…}`: the variables of the Serverless Framework, and with `own`, those of
    /// `Fn::Sub`. A borrowed result is a part of a file that has not been evaluated.
    pub(super) fn expand(&mut self, text: &str, own: Option<&Value>) -> Result<Cow<'a, Value>> {
        self.budget.spend(text.len(), self.depth)?;
        let (mut done, mut rest) = (String::new(), text);
        while let Some((before, inside)) = rest.split_once("${")
            && let Some((variable, after)) = variables::split(inside)
        {
            self.depth += 1;
            let value = self.replacement(variable, own);
            self.depth -= 1;
            if variable.len() + "${}".len() == text.len() {
                return value;
            }
            let value = self.text_of_found(value?)?;
            self.budget.spend(value.len(), self.depth)?;
            done.extend([before, &value]);
            rest = after;
        }
        Ok(Cow::Owned((done + rest).into()))
    }

    /// Returns the value of `${variable}`, or that text itself if it is no variable here.
    fn replacement(&mut self, variable: &str, own: Option<&Value>) -> Result<Cow<'a, Value>> {
        if let Some(literal) = variable.strip_prefix('!').filter(|_| own.is_some()) {
            let literal = self.expanded_text(literal, None)?;
            return Ok(Cow::Owned(format!("${{{literal}}}").into()));
        }
        if variables::is_serverless(variable) {
            return self.first_of(variable, own);
        }
        let name = self.expanded_text(variable, own)?;
        Ok(Cow::Owned(match own {
            Some(own) if own.get(&name).is_some() => self.value(&own[&name])?,
            Some(_) => self.reference(name.trim())?,
            None => format!("${{{name}}}").into(),
        }))
    }

    pub(super) fn expanded_text(&mut self, text: &str, own: Option<&Value>) -> Result<String> {
        self.expand(text, own).and_then(|found| self.text_of_found(found))
    }

    fn text_of_found(&mut self, found: Cow<'a, Value>) -> Result<String> {
        match found {
            Cow::Borrowed(written) => self.text(written),
            Cow::Owned(resolved) => text_of(resolved),
        }
    }
}

fn text_of(value: Value) -> Result<String> {
    match value {
        Value::String(text) => Ok(text),
        Value::Bool(_) | Value::Number(_) => Ok(value.to_string()),
        _ => {
            Err(Error::invalid("a function needs a string, but gets a list, a mapping or no value"))
        }
    }
}
