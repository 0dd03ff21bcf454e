//! The state files that version 0.7.0 wrote with made-up items and a workload on them. Their commands are in
//! `written-by.txt`. `tests/e2e/compatibility-0.7.test.mjs` opens the folder `page`.

use super::cluster::{Cluster, HOME, sorted};
use super::serve::Server;
use super::{kept, own, read};

#[test]
fn the_state_files_open_with_their_made_up_items() {
    let items = sorted(&serde_json::from_str(&read("0.7.0/items.json")).expect("it is JSON"));
    assert_eq!(items.len(), 30);
    for name in ["closed.state", "killed.state"] {
        let file = own(&format!("0.7.0-{name}"));
        std::fs::copy(kept(&format!("0.7.0/{name}")), &file).expect("the folder can be written");
        let server = Server::with_state(&file);
        assert_eq!(Cluster::Served(&server, "any").scan(HOME, "Chat"), items, "{name}");
    }
}
