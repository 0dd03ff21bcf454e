//! Runs that must have the same digests everywhere, and the digests that they have had so far.
//!
//! A change of the engine that alters events, or how they are encoded, changes these digests. Then
//! take the new ones from the failing test, and say why in the commit.

use ringscope::scenario::Session;

/// A scenario, and the digests of its trace and its state at the end.
pub struct Run {
    pub name: &'static str,
    script: &'static str,
    pub trace: &'static str,
    pub state: &'static str,
}

pub const RUNS: [Run; 10] = [
    Run {
        name: "lan",
        script: include_str!("lan"),
        trace: "a43f00242b4fe94b3fb3de8773022278",
        state: "9ecb8f2888e8859efab6bbb77b8ee38d",
    },
    Run {
        name: "wan",
        script: include_str!("wan"),
        trace: "77159f8b9094e29db6bffda0349c3d40",
        state: "07c5815dd55e82272042da01130fdcf2",
    },
    Run {
        name: "ideal",
        script: include_str!("ideal"),
        trace: "5580d234606b5bf50bab33ca4611ae9d",
        state: "f0ad4c852def2740e5dadce8fe895ebf",
    },
    Run {
        name: "faults",
        script: include_str!("faults"),
        trace: "4edffb6e90042e264f7736a6b5487a04",
        state: "f95402a1c1ea25ac803b12eaf0768832",
    },
    Run {
        name: "repair",
        script: include_str!("repair"),
        trace: "47a58a55305b0ee1a496fb3de1558f1c",
        state: "0ee037273ea1b33c4692667a3124e747",
    },
    Run {
        name: "workload",
        script: include_str!("workload"),
        trace: "31563c5c2afbdefec9ca2da76c58f5f7",
        state: "aedbbad9d645cebc6dc30734aa3db26b",
    },
    Run {
        name: "elastic",
        script: include_str!("elastic"),
        trace: "3ad25d565b8f5cf6e658a93e6b95e2a8",
        state: "2177663182b0a8ccb63eda8bd71a15a2",
    },
    Run {
        name: "rounds",
        script: include_str!("rounds"),
        trace: "b3451feeaa9b2465fb72ffd83352a9e5",
        state: "b2f183612ffe781dad1b46d89b2ae34c",
    },
    Run {
        name: "backups",
        script: include_str!("backups"),
        trace: "60ceefb7865f75444fcfa028c35f82e6",
        state: "8aede64239ea35b9ef5c7678df7e5192",
    },
    Run {
        name: "regions",
        script: include_str!("regions"),
        trace: "659a161781577606b9fd25b60df7c006",
        state: "2abc4bcceb48c8b380bb4df409060d38",
    },
];

impl Run {
    /// Runs the scenario, and returns the digests of its trace and its state.
    pub fn digests(&self) -> (String, String) {
        let mut session = Session::default();
        let script = format!("{}---\n", self.script);
        session.run_script(&script).expect("the scenario runs");
        let world = session.world().expect("the scenario makes a world");
        (world.trace().digest().to_string(), world.state_digest().to_string())
    }

    /// Returns the digests that the run must have.
    pub fn expected(&self) -> (String, String) {
        (self.trace.to_owned(), self.state.to_owned())
    }
}
