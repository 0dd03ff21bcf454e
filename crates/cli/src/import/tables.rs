//! `--tables`: the tables with which each cluster of a server begins.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Once, OnceLock};

use clap::Args;

use super::source::Source;
use super::table::{Cluster, Request, Table};
use super::target::{Change, Target};
use super::template::{Parameters, Templates};
use super::{Import, Importer};
use ringscope_engine::base::{Duration, Error, Result};
use ringscope_engine::data::TableSchema;
use ringscope_engine::protocol::{Modes, Switch};
use ringscope_engine::sim::{Command, World};
use ringscope_files::Content;

/// The time in which the last item reaches its indexes and the other regions.
const SPREADING: Duration = Duration::from_ms(2_000);

/// The files with the tables. They are read once for all clones.
#[derive(Args, Clone, Default)]
pub struct Tables {
    /// Begin each cluster with the tables of these files or folders, also after a reset: templates
    /// of CloudFormation, SAM or CDK, and all else that `ringscope import` reads. TABLE=FILE names the table of a file.
    #[arg(long = "tables", num_args = 1.., value_name = "FILE")]
    table_files: Vec<PathBuf>,
    /// In these files, read CSV columns that have only numbers as numbers, or else the named ones.
    #[arg(long, requires = "table_files", num_args = 0..=1, require_equals = true, value_delimiter = ',', value_name = "COLUMNS")]
    numbers: Option<Vec<String>>,
    #[command(flatten)]
    parameters: Parameters,
    #[arg(skip)]
    read: Arc<OnceLock<Result<Contents>>>,
    /// If the tables get no replicas: the notice about that.
    #[arg(skip)]
    lacks_replicas: Option<&'static Once>,
}

/// Each table with the requests that write its items, and their places in the files.
#[derive(Default)]
struct Contents(Vec<(Table, Vec<(String, Request)>)>);

impl Tables {
    /// Reads the files and prints the notices about them, unless that has happened.
    ///
    /// # Errors
    /// If a file, a table or an item cannot be imported.
    pub fn read(&self) -> Result<()> {
        self.contents().map(drop)
    }

    pub fn is_empty(&self) -> bool {
        self.table_files.is_empty()
    }

    /// Takes the files from another folder than the current one.
    pub fn relative_to(mut self, folder: &Path) -> Self {
        for path in &mut self.table_files {
            let named = path.to_str().and_then(|it| it.split_once('='));
            *path = match named.filter(|_| !folder.join(&path).exists()) {
                Some((table, file)) => format!("{table}={}", folder.join(file).display()).into(),
                None => folder.join(&path),
            };
        }
        self
    }

    /// Chooses whether global tables get their replicas.
    pub fn with_replicas(self, has_replicas: bool) -> Self {
        static NOTICE: Once = Once::new();
        Self { lacks_replicas: (!has_replicas).then_some(&NOTICE), ..self }
    }

    /// Adds the tables that a world does not have, with their items.
    ///
    /// # Errors
    /// As for [`Tables::read`], or if the cluster refuses a request.
    pub fn add_to(&self, world: World) -> Result<World> {
        self.contents()?.add_to(Cluster(world), self.lacks_replicas)
    }

    fn contents(&self) -> Result<&Contents> {
        self.read.get_or_init(|| self.read_files()).as_ref().map_err(Clone::clone)
    }

    /// Imports the templates, and then each other file or folder by itself.
    fn read_files(&self) -> Result<Contents> {
        let groups = self.table_files.iter().map(|path| Source::all_in(path));
        let mut groups: Vec<Vec<Source>> = groups.collect::<Result<_>>()?;
        let templates = Templates::take_from(&mut groups, &self.parameters)?;
        // Definitions come before the items that may be for their tables.
        groups.sort_by_key(|files| files.iter().any(|it| it.content != Content::Manifest));
        let mut contents = Contents::default();
        if self.is_empty() {
            return Ok(contents);
        }
        let mut refused = templates.create(None, groups.is_empty(), &mut contents)?;
        let options = Import { numbers: self.numbers.clone(), ..Import::default() };
        let mut importer = Importer::new(&options, &mut contents, &templates);
        for files in groups {
            refused += importer.import_files(files)?;
        }
        if refused + importer.skipped > 0 {
            return Err(Error::invalid("--tables cannot import all tables and items of its files"));
        }
        contents.add_to(Cluster::for_checks()?, None)?;
        Ok(contents)
    }
}

impl Contents {
    fn add_to(&self, mut cluster: Cluster, lacks_replicas: Option<&Once>) -> Result<World> {
        let modes = cluster.0.config().modes;
        for (table, items) in &self.0 {
            let name = &table.schema.name;
            if cluster.0.table(name).is_some() {
                continue;
            }
            for request in [table.creation()].iter().chain(&table.settings) {
                match request.home.and(lacks_replicas) {
                    Some(notice) => notice.call_once(|| {
                        notice!(
                            "left out: the replicas of global tables, because of --regions apart"
                        );
                    }),
                    None => {
                        cluster.send(request).map_err(|it| it.about(format!("table {name}")))?
                    }
                }
            }
            if !items.is_empty() {
                // These writes use no capacity.
                cluster.0.apply(Command::SetModes(Modes { throttling: Switch::Off, ..modes }))?;
                for (place, request) in items {
                    cluster.send(request).map_err(|error| error.about(place))?;
                }
                cluster.0.run_for(SPREADING);
                cluster.0.apply(Command::SetModes(modes))?;
            }
        }
        Ok(cluster.0)
    }
}

impl Target for Contents {
    fn existing(&mut self, table: &str) -> Result<Option<TableSchema>> {
        Ok(self.0.iter().map(|(it, _)| &it.schema).find(|it| it.name.as_str() == table).cloned())
    }

    fn create(&mut self, table: &Table) -> Result<()> {
        self.0.push((table.clone(), Vec::new()));
        Ok(())
    }

    fn write(&mut self, schema: &TableSchema, change: Change) -> Result<()> {
        let (operation, member) =
            if change.is_deleted { ("DeleteItem", "Key") } else { ("PutItem", "Item") };
        let (name, item) = (&schema.name, change.item.to_dynamodb_json());
        let body = format!(r#"{{"TableName":"{name}","{member}":{item}}}"#);
        let table = self.0.iter_mut().find(|(it, _)| it.schema.name == *name);
        let (_, items) = table.expect("a table is created before its items");
        items.push((change.place, Request::new(operation, body)));
        Ok(())
    }
}
