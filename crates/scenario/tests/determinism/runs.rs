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

pub const RUNS: [Run; 14] = [
    Run {
        name: "lan",
        script: include_str!("lan"),
        trace: "ee209e0ab532b70da049d933f982243e",
        state: "b6813cf8e3876ab9de5e37101ea96c33",
    },
    Run {
        name: "wan",
        script: include_str!("wan"),
        trace: "e2d5e8d20bd3bbf5822151991de1ee79",
        state: "fb19fbfd0c0abb4e499f1995897d73a1",
    },
    Run {
        name: "ideal",
        script: include_str!("ideal"),
        trace: "b549167b7191054ea365389d7395ba5c",
        state: "4cd7bc5921575a2d43bd409656e6ec21",
    },
    Run {
        name: "faults",
        script: include_str!("faults"),
        trace: "27ae21e33106da927dc0446ebf04145b",
        state: "5fb299a7fa10234902fc6751c9ae65ad",
    },
    Run {
        name: "repair",
        script: include_str!("repair"),
        trace: "fe6d854c479ef9218362cb469cef4328",
        state: "ef8e6a36f77ddee6f79584c44b24d48f",
    },
    Run {
        name: "workload",
        script: include_str!("workload"),
        trace: "db1950f6f7fa4433f1674f2ccad3713d",
        state: "65d6bb12b1213aa11ab4001b5122cb92",
    },
    Run {
        name: "elastic",
        script: include_str!("elastic"),
        trace: "7352f90f4c55fbb873e3697ddad6c79b",
        state: "840b64ab8bc5cf101cce5dae290e11ea",
    },
    Run {
        name: "rounds",
        script: include_str!("rounds"),
        trace: "6eefa6a531948a293ca9c8d4f045a5ad",
        state: "85092aa5ae5d6b2d46b30babd2fba42f",
    },
    Run {
        name: "backups",
        script: include_str!("backups"),
        trace: "221627fbe30beabcd0620093c6d08d4f",
        state: "1c6562a8e768237567b742e478738341",
    },
    Run {
        name: "regions",
        script: include_str!("regions"),
        trace: "12af8c575eb89f447f7a40b1f45d808a",
        state: "89c831496e7d2f791289baea06eed525",
    },
    Run {
        name: "leaders",
        script: include_str!("leaders"),
        trace: "c0acaf0bea830d970043d72cb89e0f86",
        state: "d46a16822fc1367552f57bf82826d432",
    },
    Run {
        name: "overload",
        script: include_str!("overload"),
        trace: "a843c499ce812c50e5ecbc7cd7ea8883",
        state: "e863ff0c06dc37c82d4abdc27784f8a5",
    },
    Run {
        name: "numbered",
        script: include_str!("numbered"),
        trace: "b819600e1cb318a6decffa0f320e4816",
        state: "0f642d5d0fe9009d05d938e9e2bb3628",
    },
    Run {
        name: "own_table",
        script: include_str!("own_table"),
        trace: "0779301a336a123347c82db20fb1fe33",
        state: "543449d57730763bd2a49f940d84e554",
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
