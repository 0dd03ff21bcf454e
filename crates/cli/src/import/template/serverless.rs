//! A `serverless.yml`: its variables, the files that it includes, and the section `seed` of the plugin
//! serverless-dynamodb. No code of the project runs.

use std::borrow::Cow;
use std::path::PathBuf;

use serde_json::{Map, Value, json};

use super::super::source::Source;
use super::budget::MAX_BYTES;
use super::dotenv::Environment;
use super::resolve::Resolver;
use super::variables;
use ringscope_engine::base::{Error, Result};

/// A value whose members can still have variables. `None` if it is not defined.
type Found<'a> = Result<Option<Cow<'a, Value>>>;

/// The sections of a template that tables can depend on.
const SECTIONS: [&str; 4] = ["Resources", "Parameters", "Conditions", "Mappings"];

/// A file of items that serverless-dynamodb would load.
pub struct Seed {
    pub table: String,
    pub file: PathBuf,
    /// Whether it is in plain JSON, where a `Buffer` of JavaScript stands for a binary value.
    pub has_buffers: bool,
}

impl<'a> Resolver<'a> {
    /// Returns the template that `resources` stands for, which can be a list of templates.
    pub fn merged_resources(&mut self) -> Result<Value> {
        let mut template = json!({});
        let resources = self.own("resources")?.unwrap_or_default();
        for part in resources.as_array().map_or(std::slice::from_ref(&*resources), Vec::as_slice) {
            let part = self.opened(Cow::Borrowed(part))?;
            for section in SECTIONS {
                for (id, written) in
                    self.opened(Cow::Borrowed(&part[section]))?.as_object().into_iter().flatten()
                {
                    let mut entry = self.opened(Cow::Borrowed(written))?.into_owned();
                    if entry["Type"].as_str().is_some_and(|it| super::TABLES.contains(&it)) {
                        entry["Properties"] =
                            self.opened(Cow::Owned(entry["Properties"].take()))?.into_owned();
                    }
                    overlay(&mut template[section][id], self.budget.copy(&entry, 0)?);
                }
            }
        }
        Ok(template)
    }

    /// Returns each file of the chosen categories of seeds.
    pub fn seeds(&mut self) -> Result<Vec<Seed>> {
        let mut seeds = Vec::new();
        for plugin in ["custom.serverless-dynamodb", "custom.dynamodb"] {
            // `custom` as a whole can come from code, and tables need not depend on it.
            let Some(categories) =
                self.own("custom").map_or(Ok(None), |_| self.own(&format!("{plugin}.seed")))?
            else {
                continue;
            };
            let chosen = self.variable(&format!("opt:seed, self:{plugin}.start.seed, 'true'"))?;
            let chosen = chosen.as_str().filter(|it| !["true", "false"].contains(it));
            for (name, category) in categories.as_object().into_iter().flatten() {
                if chosen.is_some_and(|all| all.split(',').all(|it| it.trim() != name)) {
                    self.left_out.insert(format!(
                        "the seeds of {name} (--parameter opt:seed={name} chooses them)"
                    ));
                    continue;
                }
                let category = self.value(category)?;
                seeds.extend(self.seeds_of(&category).ok_or_else(|| {
                    Error::invalid(format!(
                        "the seeds of {name} must have the form {{sources: [{{table: NAME, sources: [FILE]}}]}}. --parameter opt:seed=none loads no seeds"
                    ))
                })?);
            }
            break;
        }
        Ok(seeds)
    }

    /// Returns `None` if the category has another form than the plugin takes.
    fn seeds_of(&self, category: &Value) -> Option<Vec<Seed>> {
        // An empty list has been removed.
        fn list<'v>(of: &'v Value, name: &str) -> Option<&'v [Value]> {
            of.get(name).map_or(Some(&[]), |it| it.as_array().map(Vec::as_slice))
        }
        let is_empty = category.is_null() || category.as_object().is_some_and(Map::is_empty);
        let mut seeds = Vec::new();
        for source in list(category, "sources").filter(|it| is_empty || !it.is_empty())? {
            let table = source["table"].as_str()?;
            for (name, has_buffers) in [("sources", true), ("rawsources", false)] {
                for file in list(source, name)? {
                    let file = self.stack.beside(file.as_str()?);
                    seeds.push(Seed { table: table.to_owned(), file, has_buffers });
                }
            }
        }
        Some(seeds)
    }

    fn variable(&mut self, alternatives: &str) -> Result<Cow<'a, Value>> {
        self.first_of(alternatives, None)
    }

    /// Returns the first of the alternatives that has a value: `opt:stage, self:provider.stage, 'dev'`.
    /// The later ones are not evaluated. `own` is that of [`Resolver::expand`].
    pub(super) fn first_of(
        &mut self,
        alternatives: &str,
        own: Option<&Value>,
    ) -> Result<Cow<'a, Value>> {
        let mut first = None;
        for written in variables::in_order(alternatives) {
            if written == "null" {
                return Ok(Cow::Owned(Value::Null));
            }
            let quoted =
                ['\'', '"'].iter().find_map(|it| written.strip_prefix(*it)?.strip_suffix(*it));
            if quoted.is_some() || !variables::is_serverless(written) {
                return self.expand(quoted.unwrap_or(written), own);
            }
            let name = self.expanded_text(written, own)?;
            self.depth += 1;
            let found =
                self.given(&name).map(|it| Some(Cow::Owned(it))).or_else(|_| self.look_up(&name));
            self.depth -= 1;
            if let Some(value) = found? {
                return Ok(value);
            }
            first.get_or_insert(name);
        }
        let name = first.unwrap_or_default();
        if name.starts_with("file(") {
            return Err(Error::not_found(format!(
                "{name} is missing, or is code, which is not run. Import the output of `serverless print`, or add --parameter '{name}=VALUE'"
            )));
        }
        self.given(&name).map(Cow::Owned)
    }

    fn look_up(&mut self, name: &str) -> Found<'a> {
        if let Some((file, path)) = name.strip_prefix("file(").and_then(|it| it.split_once(')')) {
            let file = self.include(file.trim().trim_matches(['\'', '"']))?;
            return file.map_or(Ok(None), |it| self.member(it, path.trim_start_matches(':')));
        }
        let (source, key) =
            name.split_once(':').map_or((name, ""), |it| (it.0.trim(), it.1.trim()));
        match (source, key) {
            ("self", "service" | "service.name") => self.first_own(&["service.name", "service"]),
            ("self", "provider.stage") if self.own(key)?.is_none() => {
                self.variable("opt:stage, 'dev'").map(Some)
            }
            ("self", "provider.region") if self.own(key)?.is_none() => {
                Ok(Some(Cow::Owned(self.reference("AWS::Region")?)))
            }
            ("self", _) => self.own(key),
            ("sls", "stage") => self.variable("opt:stage, self:provider.stage").map(Some),
            ("aws", "region") => self.variable("opt:region, self:provider.region").map(Some),
            ("aws", "accountId") => Ok(Some(Cow::Owned(self.reference("AWS::AccountId")?))),
            ("param", _) => {
                let stage = self.text(&"${sls:stage}".into())?;
                let paths = [&stage, "default"]
                    .map(|it| [format!("stages.{it}.params.{key}"), format!("params.{it}.{key}")]);
                self.first_own(paths.as_flattened())
            }
            ("env", _) => Ok(self.environment()?.get(key).map(|it| Cow::Owned(it.into()))),
            ("opt", _) => Ok(None),
            _ => {
                self.left_out.insert(format!("{name} (its fallback is used)"));
                Ok(None)
            }
        }
    }

    fn environment(&mut self) -> Result<&Environment> {
        if self.environment.is_none() {
            // The stage chooses the files, and can itself come from a variable of the other files.
            self.environment = Some(Environment::default());
            self.environment = Some(self.read_environment(None)?);
            let stage = self.text(&"${sls:stage}".into())?;
            self.environment = Some(self.read_environment(Some(&stage))?);
        }
        Ok(self.environment.get_or_insert_default())
    }

    /// Reads the `.env` files beside `serverless.yml`, and then those of `useDotenv`. The first one that has
    /// a variable counts: `resolvers/env.js` in version 4 of the Serverless Framework.
    fn read_environment(&mut self, stage: Option<&str>) -> Result<Environment> {
        let (mut environment, mut places) = (Environment::default(), vec![self.stack.beside(".")]);
        match self.value(&self.stack.file["useDotenv"])? {
            Value::Array(all) => {
                places.extend(all.iter().filter_map(Value::as_str).map(|it| self.stack.beside(it)));
            }
            off if off == "false" || off == false => return Ok(environment),
            Value::String(one) if one != "true" => places.push(self.stack.beside(&one)),
            _ => {}
        }
        let names = || stage.map(|it| format!(".env.{it}")).into_iter().chain([".env".to_owned()]);
        for place in places {
            let files = names().map(|name| place.join(name)).chain([place.clone()]);
            for file in files.filter(|it| it.is_file()) {
                let text = Source::open(&file)?.text(MAX_BYTES)?;
                environment.add(&text, &mut self.budget).map_err(|it| it.about(file.display()))?;
            }
        }
        Ok(environment)
    }

    pub(super) fn own(&mut self, path: &str) -> Found<'a> {
        self.member(&self.stack.file, path)
    }

    fn first_own(&mut self, paths: &[impl AsRef<str>]) -> Found<'a> {
        paths.iter().find_map(|it| self.own(it.as_ref()).transpose()).transpose()
    }

    /// Follows a path such as `custom.tables.0`, also through the variables on its way.
    fn member(&mut self, root: &'a Value, path: &str) -> Found<'a> {
        let mut value = Cow::Borrowed(root);
        for key in path.split('.').filter(|it| !it.is_empty()) {
            let Cow::Borrowed(outer) = value else { return Ok(None) };
            let Some(inner) = outer.get(key).or_else(|| outer.get(key.parse::<usize>().ok()?))
            else {
                return Ok(None);
            };
            value = self.opened(Cow::Borrowed(inner))?;
        }
        Ok(Some(value).filter(|it| !it.is_null()))
    }

    /// Replaces the variables of a string, but not those inside the mapping or list that it may stand for.
    fn opened<'v>(&mut self, value: Cow<'v, Value>) -> Result<Cow<'v, Value>>
    where
        'a: 'v,
    {
        match value.as_str() {
            Some(text) => self.expand(text, None),
            None => Ok(value),
        }
    }

    /// Reads a file of YAML or JSON. Its path is relative to `serverless.yml`, also in another included file.
    fn include(&mut self, name: &str) -> Result<Option<&'a Value>> {
        let is_data = [".yml", ".yaml", ".json"].iter().any(|it| name.to_lowercase().ends_with(it));
        let Some(path) =
            self.stack.beside(name).canonicalize().ok().filter(|it| is_data && it.is_file())
        else {
            self.left_out.insert(format!("{name} (its fallback is used)"));
            return Ok(None);
        };
        if !self.included.contains_key(&path) {
            // A process reads its templates once, and values refer into this one from everywhere.
            self.included
                .insert(path.clone(), Box::leak(Box::new(super::parse(&Source::open(&path)?)?)));
        }
        Ok(Some(self.included[&path]))
    }
}

/// Merges mappings at every level, as the Serverless Framework does with the parts of `resources`.
fn overlay(below: &mut Value, above: Value) {
    match above {
        Value::Object(members) if below.is_object() => {
            members.into_iter().for_each(|(name, it)| overlay(&mut below[name], it))
        }
        above => *below = above,
    }
}
