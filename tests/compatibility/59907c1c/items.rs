//! The public items of the library crates in commit 59907c1c that the earlier lists lack. This file
//! compiles only while all of them exist.

#![allow(unused_imports, reason = "only the paths matter")]

use ringscope::lab::compare::{
    Compared as _, Comparing as _, Configuration as _, Freshness as _, FreshnessTest as _,
    MOST_CONFIGURATIONS as _, Operation as _, Outage as _, Remark as _, Results as _, Trial as _,
    configurations as _, csv as _, factor as _, figures as _, one_in as _, percent as _,
    remarks as _, usual_workload as _,
};
use ringscope::linearizability::files::{Mistake as _, read as _};
use ringscope::linearizability::history::{
    Action as _, Call as _, KeyConflict as _, Report as _, Value as _, check as _,
};
use ringscope::travel::feed::{
    Content as _, Entry as _, FeedReader as _, Message as _, RECORDING as _,
};
use ringscope::vector::floats::{component as _, rounded as _, to_list as _};
use ringscope::vector::{
    Distance as _, Element as _, Ranking as _, Vector as _, VectorField as _, VectorSearch as _,
};

#[test]
fn a_line_of_an_export_is_read() {
    use ringscope::data::Item;
    let item = Item::from_json(r#"{"id":"a"}"#).expect("it is valid");
    for line in [r#"{"Item":{"id":{"S":"a"}}}"#, r#"{"id":{"S":"a"}}"#, r#"{"id":"a"}"#] {
        assert_eq!(Item::of_export(line).expect(line), item);
    }
}

#[test]
fn a_forest_gives_the_trees_of_shared_ranges() {
    use ringscope::sim::{ClusterConfig, World};
    use ringscope::{anti_entropy::Forest, base::NodeId};
    let world = World::new(ClusterConfig::default()).expect("a cluster");
    let (lists, own, other) = (world.preference_lists(), NodeId(0), NodeId(1));
    let mut forest = Forest::new(own, lists);
    let ranges: Vec<u32> = forest.trees_shared_with(lists, other).map(|(range, _)| range).collect();
    assert!(!ranges.is_empty() && ranges.len() < forest.owned().len());
    assert_eq!(ranges, forest.shared_with(lists, other));
}
