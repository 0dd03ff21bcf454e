//! Runs that must have the same digests everywhere, and the digests that they have had so far.
//!
//! A change of the engine that alters events, or how they are encoded, changes these digests. Then
//! take the new ones from the failing test, and say why in the commit.

use ringscope_scenario::Session;

/// A scenario, and the digests of its trace and its state at the end.
pub struct Run {
    pub name: &'static str,
    script: &'static str,
    pub trace: &'static str,
    pub state: &'static str,
}

pub const RUNS: [Run; 11] = [
    Run {
        name: "lan",
        script: include_str!("lan"),
        trace: "d00bd05ab5bf056dbc67ed509ff97e42",
        state: "c3ae48b14ca9cbc0ccbb3a322e3cab3d",
    },
    Run {
        name: "wan",
        script: include_str!("wan"),
        trace: "58e894283185f523c4d871417783ecf5",
        state: "7efd8ec7c820e0941faeb7351d137a58",
    },
    Run {
        name: "ideal",
        script: include_str!("ideal"),
        trace: "15d4de6625388f3afa0e76bdcce62011",
        state: "14d93d29d1982a55553b5e49abceea66",
    },
    Run {
        name: "faults",
        script: include_str!("faults"),
        trace: "48d69e78b2abcdf9c455123a005a647d",
        state: "cac4cbefdcf86a037843433d74f79d98",
    },
    Run {
        name: "repair",
        script: include_str!("repair"),
        trace: "56aadfa3142bdcb811e1c0ba0ad780a1",
        state: "75a2de38c790267605115f83704dd55f",
    },
    Run {
        name: "workload",
        script: include_str!("workload"),
        trace: "a554990faee8cec8f61ba75aff31e353",
        state: "4fafa342777063caf2c60b52d785f6a3",
    },
    Run {
        name: "elastic",
        script: include_str!("elastic"),
        trace: "b0c087055b17cbfa9bd63ad074bb6190",
        state: "654720e69b15b8c186125e1f0318fe77",
    },
    Run {
        name: "rounds",
        script: include_str!("rounds"),
        trace: "acd776358612e73df5a5c3d24d9eb8e4",
        state: "284a2cc9581b88128852d8f78d88b123",
    },
    Run {
        name: "backups",
        script: include_str!("backups"),
        trace: "2ab05ee9de3b58014f85ff4193595616",
        state: "34684eab35ec72a1d4890315a6f3f416",
    },
    Run {
        name: "regions",
        script: include_str!("regions"),
        trace: "f3d867b1d3b04df636235525fb1d2eb9",
        state: "a406a0ac6aa04e4e55504a662310f7ba",
    },
    Run {
        name: "leaders",
        script: include_str!("leaders"),
        trace: "896baaab4609004e36ad896d59c2e550",
        state: "5867f6cecf4d87c5f2cd734a86c377ff",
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
