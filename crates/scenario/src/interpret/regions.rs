//! The lines about global tables and their regions.

use ringscope_engine::base::Result;
use ringscope_engine::data::TableName;
use ringscope_engine::global::{RegionFault, Regions};
use ringscope_engine::sim::Command;
use ringscope_syntax::Line;

/// Returns the engine's commands for a line about regions; none for any other line.
pub(super) fn region_commands(line: &Line) -> Result<Vec<Command>> {
    Ok(vec![match line {
        Line::Replicate { table, regions, consistency, witness } => {
            let (replicas, consistency) = (regions.clone(), consistency.unwrap_or_default());
            let regions = Regions { replicas, consistency, witness: *witness };
            Command::Replicate(TableName::new(table)?, regions)
        }
        Line::Isolate(region) => Command::SetRegionFault(*region, RegionFault::Isolated),
        Line::Lag { region, by } => Command::SetRegionFault(*region, RegionFault::Lag(*by)),
        _ => return Ok(Vec::new()),
    }])
}
