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
        state: "de9ea6f8d105acb60840a01a4ec8193f",
    },
    Run {
        name: "wan",
        script: include_str!("wan"),
        trace: "58e894283185f523c4d871417783ecf5",
        state: "22f8fb8f6bdbe394124b01e4c6bc3622",
    },
    Run {
        name: "ideal",
        script: include_str!("ideal"),
        trace: "15d4de6625388f3afa0e76bdcce62011",
        state: "a73e222e76df4a197617a1e8950f1dcc",
    },
    Run {
        name: "faults",
        script: include_str!("faults"),
        trace: "48d69e78b2abcdf9c455123a005a647d",
        state: "90578fe4652a528b7151a4dbc901bf39",
    },
    Run {
        name: "repair",
        script: include_str!("repair"),
        trace: "56aadfa3142bdcb811e1c0ba0ad780a1",
        state: "d2c7898922fcde482cc70973c438e6e4",
    },
    Run {
        name: "workload",
        script: include_str!("workload"),
        trace: "a554990faee8cec8f61ba75aff31e353",
        state: "d5f70ee6d84f16a50c234c1813842b54",
    },
    Run {
        name: "elastic",
        script: include_str!("elastic"),
        trace: "5c31056c1f12be5c412ff3cbe764186d",
        state: "50db5962f2468c38f3dd8394a5b611d8",
    },
    Run {
        name: "rounds",
        script: include_str!("rounds"),
        trace: "1eb99a508be53b979e0b35cd7d2661e6",
        state: "2fa047632d2289e2f45f175a60bcc96e",
    },
    Run {
        name: "backups",
        script: include_str!("backups"),
        trace: "9f9fdf3095930650106c68ad645ae425",
        state: "2dd0b9d282ab03af858cf0927c6709c7",
    },
    Run {
        name: "regions",
        script: include_str!("regions"),
        trace: "7acda9835bf7b8d272299980f3d26a0f",
        state: "b370bee41cef61a68cb786f4d865d578",
    },
    Run {
        name: "leaders",
        script: include_str!("leaders"),
        trace: "896baaab4609004e36ad896d59c2e550",
        state: "4f5ae0c82ce081e0fb95520625657ae6",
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
