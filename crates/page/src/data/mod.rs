//! The place Data: the items, indexes and backups of the current table, and SDK code.

pub mod backups;
pub mod code;
pub mod find;
pub mod items;
pub mod lag;
pub mod made_up;
pub mod recovery;
pub mod table;
pub mod tables;

use crate::address::{Panel, Place, Tab};
use crate::later;

pub const ITEM: Tab = Tab::new("item", later!("Items"), &[Panel::Console, Panel::Tables]);
pub const INDEXES: Tab = Tab::new("indexes", later!("Indexes"), &[Panel::Tables]);
pub const BACKUPS: Tab = Tab::new("backups", later!("Backups"), &[Panel::Tables, Panel::Backups]);
pub const CODE: Tab = Tab::new("code", later!("Code"), &[Panel::Code]);

pub const PLACE: Place =
    Place { id: "data", label: later!("Data"), tabs: &[ITEM, INDEXES, BACKUPS, CODE] };
