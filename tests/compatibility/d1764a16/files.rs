//! Files that `ringscope serve` of commit d1764a16 wrote, with quorums and with leaders.
//!
//! Each cluster has all that those of commit 08ea4a00 have, in files of the same names. It also has
//! what only a state file of format 3 records:
//!
//! - The table `Docks` had TTL on for ten seconds, which deleted three items. One of them was written
//!   again after its tombstone was collected. `overdue` has expired later, and stays.
//! - A global table lost its second region directly after a write there, which its home has.
//!
//! `closed-past.json` and `killed-past.json` have the items of four restores to earlier times.

use serde_json::json;

use super::cluster::{Cluster, HOME, sorted};
use super::files_08ea4a00::{assert_recording_opens, assert_state_file_opens, expected};

const EXACT_TAG_OF_FILES: u32 = 20;

fn assert_opens_with_its_past(folder: &str, ending: &str) {
    let tokens = format!("{ending}-tokens");
    let server = assert_state_file_opens(folder, ending, &tokens, EXACT_TAG_OF_FILES);
    let mut cluster = Cluster::Served(&server, "any");
    let points = expected(folder, &format!("{ending}-past"));
    for (number, point) in points.as_array().expect("a list").iter().enumerate() {
        let (time, target) = (&point["time"], format!("Past{number}"));
        let restore = json!({
            "SourceTableName": point["table"],
            "TargetTableName": target,
            "RestoreDateTime": time,
        });
        cluster.send("RestoreTableToPointInTime", &restore);
        cluster.run("run 5s");
        let items = sorted(&point["items"]);
        assert_eq!(cluster.scan(HOME, &target), items, "{folder}/{ending}.state at {time}");
    }
}

#[test]
fn the_state_files_with_quorums_keep_items_records_tokens_and_history() {
    assert_opens_with_its_past("d1764a16/quorum", "closed");
    assert_opens_with_its_past("d1764a16/quorum", "killed");
}

#[test]
fn the_state_files_with_leaders_keep_items_records_tokens_and_history() {
    assert_opens_with_its_past("d1764a16/leader", "closed");
    assert_opens_with_its_past("d1764a16/leader", "killed");
}

#[test]
fn the_recordings_open_whole_with_their_streams() {
    assert_recording_opens("d1764a16/quorum");
    assert_recording_opens("d1764a16/leader");
}
