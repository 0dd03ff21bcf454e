//! Global tables: whatever fails, all regions end with the same items; the last writer wins; and a
//! strongly consistent table is linearizable.

use crate::sweep::Sweep;
use ringscope::base::{Duration, RandomStream, Region};
use ringscope::data::TableName;
use ringscope::scenario::{Session, check_run, item_key, parse, session_log};
use ringscope::sim::{Command, World};

const REGIONS: [&str; 4] = ["us-east-1", "eu-west-1", "us-west-2", "ap-southeast-2"];
const NODES: [&str; 5] = ["A", "B", "C", "D", "E"];
const KEYS: [&str; 4] = ["a", "b", "c", "d"];
/// Longer than a failed write can stay in doubt.
const SETTLING: Duration = Duration::from_ms(90_000);

struct Run {
    session: Session,
    random: RandomStream,
    /// Each write has its own value.
    value: u32,
}

impl Run {
    fn new(seed: u64, regions: &str) -> Self {
        let random = RandomStream::new(seed, "regions");
        let mut run = Self { session: Session::default(), random, value: 0 };
        let cluster = format!("cluster seed={seed} anti_entropy=2s");
        for line in [&cluster, "trace off", "table Tab id", &format!("replicate Tab {regions}")] {
            run.say(line).unwrap();
        }
        run
    }

    /// Runs a line. A random one may be impossible just now.
    fn say(&mut self, text: &str) -> Option<String> {
        let (line, client) = parse(text).unwrap_or_else(|error| panic!("{text}: {error}"));
        self.session.execute(&line, client).ok()
    }

    fn pick<'a>(&mut self, choices: &[&'a str]) -> &'a str {
        choices[self.random.below(choices.len() as u64) as usize]
    }

    fn world(&self) -> &World {
        self.session.world().unwrap()
    }

    fn request(&mut self) -> String {
        self.value += 1;
        let (region, key, value) = (self.pick(&REGIONS), self.pick(&KEYS), self.value);
        let request = match self.random.below(8) {
            0..=2 => format!("put Tab {key} '{{\"n\":{value}}}'"),
            3 => format!("put Tab {key} '{{\"n\":{value}}}' if=absent"),
            4 => format!("update Tab {key} 'SET n = {value}'"),
            5 => format!("delete Tab {key}"),
            _ => format!("get Tab {key} consistent=true"),
        };
        format!("{region}: {request} wait=false")
    }

    fn transaction(&mut self) -> String {
        self.value += 1;
        let (region, value) = (self.pick(&REGIONS), self.value);
        let item = |key| format!(r#"{{"id":{{"S":"{key}"}},"n":{{"N":"{value}"}}}}"#);
        let put = |key| format!(r#"{{"Put":{{"TableName":"Tab","Item":{}}}}}"#, item(key));
        let parts = [put(self.pick(&KEYS[..2])), put(self.pick(&KEYS[2..]))].join(",");
        format!(r#"{region}: call TransactWriteItems '{{"TransactItems":[{parts}]}}'"#)
    }

    fn region_fault(&mut self) -> String {
        let region = self.pick(&REGIONS);
        match self.random.below(4) {
            0 => format!("isolate {region}"),
            1 => format!("lag {region} {}", self.pick(&["0ms", "30ms", "2s"])),
            _ => "heal".to_owned(),
        }
    }

    fn node_fault(&mut self) -> String {
        let verb =
            self.pick(&["crash", "restart", "restart", "pause", "resume", "resume", "split"]);
        match self.random.below(8) {
            0 => "link loss=30".to_owned(),
            _ => format!("{verb} {}", self.pick(&NODES)),
        }
    }

    fn pause(&mut self) -> String {
        format!("run {}", self.pick(&["200us", "1ms", "1ms", "20ms", "40ms", "150ms", "1200ms"]))
    }

    fn with_faults(&mut self, other: fn(&mut Self) -> String) {
        for _ in 0..150 {
            let line = match self.random.below(20) {
                0..=8 => self.request(),
                9..=14 => self.pause(),
                15 | 16 => self.node_fault(),
                17 => self.region_fault(),
                _ => other(self),
            };
            self.say(&line);
        }
    }
}

/// Ends all faults, and lets replication finish.
fn settle(world: &mut World) {
    let nodes = NODES.map(|node| node.parse().unwrap());
    let ends = nodes.into_iter().flat_map(|node| [Command::Restart(node), Command::Resume(node)]);
    ends.chain([Command::Heal]).for_each(|command| drop(world.apply(command)));
    world.run_for(SETTLING);
}

/// Returns the item of each key, on which every replica in every region must agree.
fn agreed(world: &World, seed: u64) -> [Option<String>; 4] {
    let name = TableName::new("Tab").unwrap();
    let global = world.global_table(&name).unwrap();
    assert_eq!(world.replication().unwrap().pending(&name), 0, "seed {seed}");
    assert!(global.replicas.iter().all(|replica| replica.is_filled), "seed {seed}");
    KEYS.map(|key| {
        let key = item_key(world, "Tab", key).unwrap();
        let of_region = |region: Region| {
            let replicas = world.replicas(&global.key_in(&key, region)).into_iter();
            replicas.map(move |it| (region, it.held.and_then(|held| held.newest().item.clone())))
        };
        let all: Vec<_> = global.replicas.iter().flat_map(|it| of_region(it.region)).collect();
        assert!(all.iter().all(|(_, item)| *item == all[0].1), "seed {seed}, {key}: {all:?}");
        all[0].1.as_ref().map(|item| item.to_json())
    })
}

fn regions_converge(seed: u64) {
    let mut run = Run::new(seed, "us-east-1 eu-west-1 us-west-2");
    run.with_faults(|run| match run.random.below(4) {
        0 => {
            let regions: Vec<_> = REGIONS.into_iter().filter(|_| run.random.below(4) > 0).collect();
            if regions.len() > 1 {
                format!("replicate Tab {}", regions.join(" "))
            } else {
                run.pause()
            }
        }
        _ => run.transaction(),
    });
    let mut replayed = Session::default();
    replayed.run_script(&format!("{}---\n", session_log(run.world()))).unwrap();
    assert_eq!(replayed.world().unwrap().state_digest(), run.world().state_digest(), "seed {seed}");

    let snapshot = run.world().snapshot();
    let (opened, mut world) = (World::open(&snapshot).unwrap(), run.session.end().unwrap());
    assert!(opened.is_exact, "seed {seed}");
    let mut restored = opened.world;
    settle(&mut world);
    settle(&mut restored);
    agreed(&world, seed);
    assert_eq!(restored.state_digest(), world.state_digest(), "seed {seed}");
}

/// Also in an engine that restores only the data of a snapshot.
fn the_last_writer_wins(seed: u64) {
    let mut run = Run::new(seed, &REGIONS.join(" "));
    let mut expected = [const { None }; 4];
    for value in 0..60 {
        let (region, at) = (run.pick(&REGIONS), run.random.below(4) as usize);
        let key = KEYS[at];
        expected[at] =
            (run.random.below(4) > 0).then(|| format!(r#"{{"id":"{key}","n":{value}}}"#));
        let write = match &expected[at] {
            Some(item) => format!("put Tab {key} '{item}'"),
            None => format!("delete Tab {key}"),
        };
        let response = run.say(&format!("{region}: {write}")).unwrap();
        assert!(response.contains("written as"), "seed {seed}: {response}");
        let next = if run.random.below(3) == 0 { run.region_fault() } else { run.pause() };
        run.say(&next);
    }
    let at_rest = World::open_at_rest(&run.world().snapshot()).unwrap().world;
    for mut world in [run.session.end().unwrap(), at_rest] {
        settle(&mut world);
        assert_eq!(agreed(&world, seed), expected, "seed {seed}");
    }
}

fn strong_tables_are_linearizable(seed: u64) {
    let mut run = Run::new(seed, "us-east-1 eu-west-1 us-west-2 consistency=strong");
    run.with_faults(Run::pause);
    let check = check_run(run.session.history().unwrap(), None, None).unwrap();
    assert!(check.requests > 0 && check.conflicts.is_empty(), "seed {seed}: {check}");
    let mut world = run.session.end().unwrap();
    settle(&mut world);
    agreed(&world, seed);
}

#[test]
fn all_regions_end_with_the_same_items() {
    (0..Sweep::Small.count(30)).for_each(regions_converge);
}

#[test]
fn the_last_write_in_any_region_stays() {
    (0..Sweep::Small.count(20)).for_each(the_last_writer_wins);
}

#[test]
fn a_strongly_consistent_table_behaves_like_one_copy() {
    (0..Sweep::Small.count(30)).for_each(strong_tables_are_linearizable);
}

/// The tombstone of a failed delete is collected before replication can read the item.
#[test]
fn a_failed_delete_that_leaves_no_version_is_replicated() {
    strong_tables_are_linearizable(360);
}

#[test]
#[ignore = "in the step native-long"]
fn all_of_it_holds_for_many_seeds() {
    for seed in 100..1_100 {
        regions_converge(seed);
        the_last_writer_wins(seed);
        strong_tables_are_linearizable(seed);
    }
}
