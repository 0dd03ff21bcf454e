//! The place Load: workloads and their results, comparisons of configurations, and the search for an
//! anomaly.

pub mod activity;
pub mod background;
pub mod balancer;
pub mod comparison;
pub mod defence;
pub mod find;
pub mod hottest;
pub mod knobs;
pub mod traffic;

use crate::address::{Panel, Place, Tab};
use crate::later;

pub const WORKLOAD: Tab = Tab::new("workload", later!("Workload"), &[Panel::Workload]);
pub const RESULTS: Tab = Tab::new("results", later!("Results"), &[Panel::Charts]);
pub const COMPARE: Tab = Tab::new("compare", later!("Compare"), &[Panel::Workload]).wide();
pub const FIND: Tab = Tab::new("find", later!("Find"), &[Panel::Workload]);

pub const PLACE: Place =
    Place { id: "load", label: later!("Load"), tabs: &[WORKLOAD, RESULTS, COMPARE, FIND] };
