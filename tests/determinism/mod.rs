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
        trace: "5758cf32159b43e958fed12176bc9f6e",
        state: "982c37a2f19d03d13993fa952c2e8e26",
    },
    Run {
        name: "wan",
        script: include_str!("wan"),
        trace: "d1ffe770685177772e622affcac780ec",
        state: "e0c8d3ddc8e2c65ab42d1ede6d967bd3",
    },
    Run {
        name: "ideal",
        script: include_str!("ideal"),
        trace: "f680d74da43b49e2ec84999342e103cf",
        state: "56b2d295e756590bd04ad234eb728105",
    },
    Run {
        name: "faults",
        script: include_str!("faults"),
        trace: "07a6167ea1b2504719bda36f4fde4a5b",
        state: "aec64b8205d0bdab549a766b9246e32b",
    },
    Run {
        name: "repair",
        script: include_str!("repair"),
        trace: "13afc93decb46798ae21ff718159c951",
        state: "0bbc5c9997ab186ce4c4ce4ef295cd80",
    },
    Run {
        name: "workload",
        script: include_str!("workload"),
        trace: "c5005882c3c2905ba1518de5e7834f9f",
        state: "6cafe087edba0ddf502febeceda83ff4",
    },
    Run {
        name: "elastic",
        script: include_str!("elastic"),
        trace: "1a7d3d495674130b69fa4824e3440eb8",
        state: "41741e09e00a87dbe3b89b07670a9328",
    },
    Run {
        name: "rounds",
        script: include_str!("rounds"),
        trace: "747df81289e460086736c8a62ccae6ad",
        state: "8253567b99372f27798c3c3507af0d50",
    },
    Run {
        name: "backups",
        script: include_str!("backups"),
        trace: "63e40c3d6ddbe23c7465065b2a89e5cd",
        state: "196ff468df47faa5ab71ee9d03068871",
    },
    Run {
        name: "regions",
        script: include_str!("regions"),
        trace: "53e389d8b9150baac96fc5218ea1f458",
        state: "cc3594bb823102338df9ba67f21d59e2",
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
