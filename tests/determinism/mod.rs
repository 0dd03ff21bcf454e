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
        trace: "cf60b49c33df2a296f2f551620c3c7d9",
        state: "75a4f94157d9aff1fb9d48e522d2b801",
    },
    Run {
        name: "wan",
        script: include_str!("wan"),
        trace: "da3e352f537f0608f396f5b0a0a6c059",
        state: "0d19db059f92d3c00c1fe62a3343de59",
    },
    Run {
        name: "ideal",
        script: include_str!("ideal"),
        trace: "5726a92446e6e49215fd9b0392c7653d",
        state: "e1442964e5bb12cd1c890779912a2974",
    },
    Run {
        name: "faults",
        script: include_str!("faults"),
        trace: "e9a4c641f3633fcb63b797207a118906",
        state: "c55fe41b6ed6fe1c1ecc8a125000c973",
    },
    Run {
        name: "repair",
        script: include_str!("repair"),
        trace: "d4315a27b386491208abde7986440607",
        state: "62c14c6dd6016834d7ac504565e16ec1",
    },
    Run {
        name: "workload",
        script: include_str!("workload"),
        trace: "0e4e06d02a9c11d3acc3ad9806abc492",
        state: "38e66c05bc7add48c19274bf1fd5bbf9",
    },
    Run {
        name: "elastic",
        script: include_str!("elastic"),
        trace: "4b6f214e65341564c0795b32c23f7761",
        state: "e7caa45965d38c7075706fad25e92662",
    },
    Run {
        name: "rounds",
        script: include_str!("rounds"),
        trace: "d2ab972dc28e81a33d47855cb615a01f",
        state: "e4c257864b9f2f7c13f5922168bd8519",
    },
    Run {
        name: "backups",
        script: include_str!("backups"),
        trace: "82718a861053f72871fe370d3fbcf128",
        state: "cd440e78ff49d6891ba1c7e2fd7a91db",
    },
    Run {
        name: "regions",
        script: include_str!("regions"),
        trace: "c53802f539899b85e271e33df8e8fe5a",
        state: "26048fd4261aff56884d78403e0dd40a",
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
