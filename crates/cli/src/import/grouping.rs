//! Decides which files have the items of which table.

use std::collections::BTreeMap;

use super::Importer;
use super::items::{MAX_LISTED, list};
use super::source::Source;
use ringscope_engine::base::{Error, Result};
use ringscope_files::{
    About, Content, Description, Manifest, Model, ReadOptions, Survey, data_files, is_aside,
    table_name,
};

/// Limit on the bytes of a manifest or a data model, which is read as a whole.
const LARGEST_WHOLE: usize = 1 << 30;

impl Importer<'_> {
    /// Imports files other than templates. Returns the number of refused items.
    pub(super) fn import_files(&mut self, mut files: Vec<Source>) -> Result<usize> {
        let (mut sources, mut manifests, is_alone) = (Vec::new(), Vec::new(), files.len() == 1);
        let is_one = is_alone && !self.has_templates;
        // The refused items of defined tables and of data models, if there are any of these.
        let mut of_models = self.import_seeds(&mut files)?.or(self.has_templates.then_some(0));
        for source in files {
            match &source.content {
                // Data Pipeline writes a file for each segment, even if it has no items.
                Content::Other(_) if source.is_empty && !is_one => {}
                Content::Items if is_aside(&source.name) => {
                    let name = source.name;
                    notice!("skipped: {name} is named like a hidden or auxiliary file: rename it");
                    self.skipped += 1;
                    continue;
                }
                Content::Items => {}
                Content::Manifest => {
                    let text = source.text(LARGEST_WHOLE)?;
                    if let (true, Err(why)) = (text.contains("KeySchema"), Description::read(&text))
                    {
                        notice!("skipped: the table in {}: {why}", source.name);
                        self.skipped += 1;
                    }
                    manifests.push((sources.len(), Manifest::read(&text)));
                }
                Content::Model => {
                    let refused = self.import_model(&source)?;
                    of_models = Some(of_models.unwrap_or(0) + refused);
                    continue;
                }
                _ if is_one => return Err(wrong_content(&source)),
                _ => {
                    notice!("skipped: {}", wrong_content(&source));
                    // A folder can have anything beside its data, and a pattern such as `seed/*` can match notes.
                    self.skipped += usize::from(
                        (is_alone || source.table.is_some())
                            && matches!(source.content, Content::Other(Some(_))),
                    );
                    continue;
                }
            }
            sources.push(source);
        }
        let dumps = manifests.iter();
        let dumps = dumps.filter_map(|(at, it)| Some((&sources[*at], it.description.as_ref()?)));
        let dumps: Vec<(&Source, &Description)> = dumps.collect();
        if !dumps.is_empty() {
            return Ok(of_models.unwrap_or(0) + self.import_dumps(&dumps, &sources)?);
        }
        let names: Vec<&str> = sources.iter().map(|source| &*source.name).collect();
        let chosen = data_files(&names, &manifests);
        let sources: Vec<&Source> = chosen.files.iter().map(|at| &sources[*at]).collect();
        self.skipped += chosen.missing;
        if chosen.missing > 0 {
            notice!("{} data files of the export are missing", chosen.missing);
        }
        if chosen.foreign > 0 {
            notice!("skipped {} files that no manifest lists", chosen.foreign);
        }
        let Some(first) = sources.first() else {
            let why = "there are no items: name the data files of the table";
            return of_models.ok_or_else(|| Error::invalid(why));
        };
        let named = chosen.table.as_deref().map_or_else(|| table_name(&first.name), str::to_owned);
        let kind = |it: &Source| table_name(&it.name).replace(char::is_numeric, "");
        if let Some(other) = sources
            .iter()
            .find(|it| kind(it) != kind(first))
            .filter(|_| manifests.is_empty() && self.options.table.is_none())
        {
            notice!(
                "{} and {} are read as one table, unless they name theirs. TABLE=FILE keeps them apart",
                first.name,
                other.name
            );
        }
        Ok(of_models.unwrap_or(0) + self.import_tables(&sources, &named)?)
    }

    /// Imports the files whose table is chosen or defined, and removes them from the list. Returns the
    /// number of refused items, if there are such files.
    fn import_seeds(&mut self, files: &mut Vec<Source>) -> Result<Option<usize>> {
        // An export or a dump says itself which files it has.
        let is_loose = files.iter().all(|it| it.content != Content::Manifest);
        let mut seeds: BTreeMap<String, Vec<Source>> = BTreeMap::new();
        let mut doubts = Vec::new();
        for file in std::mem::take(files) {
            match self.table_of(&file, is_loose, &mut doubts)? {
                Some(table) => seeds.entry(table).or_default().push(file),
                None => files.push(file),
            }
        }
        if let Some(doubt) = doubts.into_iter().next() {
            // Several files would be merged. A single one that is meant as a new table loses nothing.
            if files.iter().filter(|it| it.content == Content::Items).count() > 1 {
                return Err(doubt);
            }
            notice!("{doubt}. It becomes a new table");
        }
        let (mut refused, wanted) = (None, self.options.table.as_ref());
        for (table, own) in &seeds {
            let is_wanted = wanted.is_none_or(|it| it == table);
            *refused.get_or_insert(0) +=
                if is_wanted { self.import_tables(&Vec::from_iter(own), table)? } else { 0 };
        }
        Ok(refused)
    }

    /// Adds to `doubts` if the file names no table, but may be meant for one.
    fn table_of(
        &self,
        file: &Source,
        is_loose: bool,
        doubts: &mut Vec<Error>,
    ) -> Result<Option<String>> {
        match &file.table {
            _ if file.content != Content::Items || is_aside(&file.name) => return Ok(None),
            Some(table) => return Ok(is_loose.then(|| table.clone())),
            None if self.defined.0.is_empty() || self.options.table.is_some() => return Ok(None),
            None => {}
        }
        let table = self.defined.of_file(file, is_loose);
        if table.is_some() || !is_loose {
            return Ok(table);
        }
        let (survey, abouts) = survey_of(&[file], &self.options.read_options())?;
        if let Some((table, _)) = abouts[0].tables.first() {
            return Ok(Some(table.to_string()));
        }
        if abouts[0].description.is_none() {
            doubts.extend(self.defined.check_unrelated(&file.name, &survey)?);
        }
        Ok(None)
    }

    /// Imports described tables. If there are several, each has the files in the folder of its
    /// description; or, if they share that folder, the files that are named like the table.
    fn import_dumps(
        &mut self,
        dumps: &[(&Source, &Description)],
        sources: &[Source],
    ) -> Result<usize> {
        let name_of = |(file, it): &(&Source, &Description)| match it.is_named {
            true => it.schema.name.to_string(),
            false => table_name(&file.path.parent().unwrap_or(&file.path).to_string_lossy()),
        };
        let names: Vec<String> = dumps.iter().map(name_of).collect();
        let mut files = vec![Vec::new(); dumps.len()];
        for file in sources.iter().filter(|file| file.content != Content::Manifest) {
            let is_beside = |at: &usize| {
                let folder = dumps[*at].0.path.parent();
                dumps.len() == 1 || folder.is_some_and(|it| file.path.starts_with(it))
            };
            let beside: Vec<usize> = (0..dumps.len()).filter(is_beside).collect();
            let is_named = |at: usize| names[at].eq_ignore_ascii_case(&table_name(&file.name));
            let found = beside.iter().copied().find(|at| beside.len() == 1 || is_named(*at));
            let Some(at) = found.or_else(|| (0..dumps.len()).find(|at| is_named(*at))) else {
                notice!("skipped: {} is in the folder of no single table", file.name);
                self.skipped += 1;
                continue;
            };
            files[at].push(file);
        }
        let mut refused = None;
        for (((source, description), name), files) in dumps.iter().zip(&names).zip(files) {
            let table = self
                .options
                .table
                .as_ref()
                .or(source.table.as_ref().filter(|_| dumps.len() == 1))
                .unwrap_or(name)
                .as_str();
            if files.is_empty() && description.is_named {
                self.defined.0.push((description.schema.clone(), table_name(&source.name)));
            }
            if dumps.len() == 1 || table == name {
                let options = self.options.read_options();
                let (survey, _) = survey_of(&files, &options)?;
                let described = (table, Some(*description));
                *refused.get_or_insert(0) +=
                    self.import_table(&files, described, options, &survey)?;
            }
        }
        refused
            .ok_or_else(|| Error::not_found(format!("--table must be one of {}", names.join(", "))))
    }

    fn import_model(&mut self, source: &Source) -> Result<usize> {
        let mut model = Model::read(&source.text(LARGEST_WHOLE)?, self.options.table.as_deref())
            .map_err(|error| error.about(&source.name))?;
        let refused = self.out.model(&model)?;
        model.refused.extend(refused);
        let complaints = model.refused.iter().map(|why| format!("{}: {why}", source.name));
        list(&Vec::from_iter(complaints.take(MAX_LISTED)), model.refused.len());
        let (tables, items) = (model.tables.len(), model.items);
        notice!("{}: data model of NoSQL Workbench, tables: {tables}, items: {items}", source.name);
        Ok(model.refused.len())
    }

    /// Imports the tables whose items the files have. Returns the number of refused items.
    fn import_tables(&mut self, sources: &[&Source], named: &str) -> Result<usize> {
        let options = self.options.read_options();
        let (survey, abouts) = survey_of(sources, &options)?;
        let mut tables: Vec<&str> = Vec::new();
        for (table, _) in abouts.iter().flat_map(|about| &about.tables) {
            if !tables.contains(&&**table) {
                tables.push(table);
            }
        }
        for (source, about) in sources.iter().zip(&abouts).filter(|(_, about)| !about.is_usual()) {
            notice!("{}: {about}", source.name);
        }
        if let [_, _, ..] = tables[..] {
            let wanted = match &self.options.table {
                Some(table) if !tables.contains(&&**table) => {
                    return Err(Error::not_found(format!(
                        "the files have items of the tables {}, and none of {table}",
                        tables.join(", ")
                    )));
                }
                Some(table) => vec![&**table],
                None => tables,
            };
            let mut refused = 0;
            for table in wanted {
                let options = ReadOptions { table: Some(table.into()), ..options.clone() };
                let (survey, _) = survey_of(sources, &options)?;
                let table = self.defined.named(table).unwrap_or(table.to_owned());
                refused += self.import_table(sources, (&table, None), options, &survey)?;
            }
            return Ok(refused);
        }
        let described = abouts.iter().find_map(|about| about.description.as_deref());
        let own = described.filter(|it| it.is_named).map(|it| it.schema.name.as_str());
        let in_files = tables.first().map(|it| self.defined.named(it).unwrap_or(it.to_string()));
        let chosen = self.options.table.as_deref().or(sources[0].table.as_deref());
        let table = chosen.or(own).or(in_files.as_deref()).unwrap_or(named);
        self.import_table(sources, (table, described), options, &survey)
    }
}

/// Looks through all files. An incomplete file is an error only if no file has an item.
fn survey_of(sources: &[&Source], options: &ReadOptions) -> Result<(Survey, Vec<About>)> {
    let (mut survey, mut abouts, mut first_fault) = (Survey::default(), Vec::new(), None);
    for source in sources {
        let (about, fault) = source.rows(options, |about, batch| {
            survey.add(about, &batch.rows);
            Ok(())
        })?;
        abouts.push(about);
        first_fault = first_fault.or(fault);
    }
    first_fault.filter(|_| survey.items == 0).map_or(Ok((survey, abouts)), Err)
}

/// Explains why a file cannot be imported.
fn wrong_content(Source { name, content, .. }: &Source) -> Error {
    Error::invalid(match content {
        Content::Scenario => format!("{name} is a scenario: ringscope run {name}"),
        Content::Lesson => format!("{name} is a lesson: ringscope lesson {name}"),
        Content::Snapshot => format!(
            "{name} is a snapshot of a cluster: open it in the page, or by ringscope play {name}"
        ),
        Content::Other(Some(why)) => format!("{name}: {why}"),
        _ => format!("{name} has no items: it is neither JSON nor CSV"),
    })
}
