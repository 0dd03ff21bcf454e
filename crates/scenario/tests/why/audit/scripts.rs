//! Random scenarios with every kind of command. Each write has its own value of the attribute `v`.

use ringscope_engine::base::RandomStream;
use ringscope_engine::sim::World;

#[derive(Clone, Copy, PartialEq)]
enum Table {
    Plain,
    Siblings,
    Indexed,
    Expiring,
    Global,
}

pub struct Script {
    stream: RandomStream,
    has_leaders: bool,
    table: Table,
    /// Whether it has conditions, updates and transactions, which turn all later writes into rounds.
    has_rounds: bool,
    value: u32,
}

/// Chooses one of several texts, and formats only that one.
macro_rules! one_of {
    ($script:expr, $($text:expr),+ $(,)?) => {{
        let (chosen, mut number) = ($script.below([$(stringify!($text)),+].len()), 0..);
        None$(.or_else(|| (number.next() == Some(chosen)).then(|| $text.to_string())))+.unwrap()
    }};
}

impl Script {
    pub fn new(seed: u64) -> Self {
        use Table::{Expiring, Global, Indexed, Plain, Siblings};
        let mut stream = RandomStream::new(seed, "audit");
        let has_leaders = stream.below(4) == 0;
        let tables = [Plain, Plain, Plain, Plain, Indexed, Expiring, Global, Siblings];
        let table = tables[stream.below(if has_leaders { 7 } else { 8 }) as usize];
        let has_rounds = table != Siblings && stream.below(3) == 0;
        Self { stream, has_leaders, table, has_rounds, value: 0 }
    }

    fn below(&mut self, count: usize) -> usize {
        self.stream.below(count as u64) as usize
    }

    /// Returns the text in one of so many calls.
    fn rarely(&mut self, one_in: usize, text: impl Into<String>) -> String {
        if self.below(one_in) == 0 { text.into() } else { String::new() }
    }

    pub fn opening(&mut self, seed: u64) -> Vec<String> {
        let nodes = 3 + self.below(4);
        let network = one_of!(self, "ideal", "ideal", "lan", "lan", "lnkd-disk", "wan");
        let mut cluster = format!("cluster nodes={nodes} seed={seed} network={network}");
        cluster += &self.rarely(6, " zones=3");
        cluster += &self.rarely(12, " capacity=40");
        if self.has_leaders {
            cluster += " replication=leader partitions=1";
            cluster += &self.rarely(5, " lease=off");
        } else {
            cluster += " vnodes=2";
            cluster += &one_of!(self, " r=1 w=1", " r=1 w=2", " r=2 w=1", "", " r=1 w=3", " r=3");
            cluster += &one_of!(self, "", "", "", "", " quorum=sloppy", " handoff=off");
            cluster += &self.rarely(6, " repair=blocking");
            cluster += &self.rarely(8, " coordinator=any");
            cluster += &one_of!(
                self,
                "",
                "",
                "",
                " timestamps=hlc",
                " timestamps=quorum",
                " collection=grace grace=2s anti_entropy=2s"
            );
        }
        let table = match self.table {
            Table::Plain => "table T id",
            Table::Siblings => "table T id resolve=siblings",
            Table::Indexed => "table T id;index T by-g g;run 1s",
            Table::Expiring => "table T id;expire T until",
            Table::Global => "table T id;replicate T us-east-1 eu-west-1",
        };
        let lines = format!("{cluster};{table};put T k '{{\"v\":0,\"g\":\"a\"}}';run 1s");
        lines.split(';').map(str::to_owned).collect()
    }

    /// Returns the next lines. The cluster may refuse them.
    pub fn next(&mut self, world: &World) -> Vec<String> {
        let lines = match self.below(20) {
            0..5 => self.write(world),
            5..10 => self.read(world),
            10..14 => self.fault(world),
            14..17 => self.mend(world),
            17 => self.change(world),
            _ => one_of!(self, "run 2ms", "run 10ms", "run 300ms", "run 3s", "run 12s"),
        };
        lines.split(';').map(str::to_owned).collect()
    }

    fn node(&mut self, world: &World) -> char {
        (b'A' + self.below(world.config().nodes.into()) as u8).into()
    }

    fn client(&mut self) -> String {
        match self.table {
            Table::Global => self.rarely(2, "eu-west-1: "),
            _ => self.rarely(4, "client2: "),
        }
    }

    fn via(&mut self, world: &World) -> String {
        let node = self.node(world);
        self.rarely(2, format!(" via={node}"))
    }

    fn write(&mut self, world: &World) -> String {
        self.value += 1;
        let (client, via, v) = (self.client(), self.via(world), self.value);
        let (key, g) = (one_of!(self, "k", "k", "k", "j"), one_of!(self, "a", "b"));
        let until = match self.table {
            Table::Expiring => self.rarely(2, ",\"until\":1767225604"),
            _ => String::new(),
        };
        let put = format!("put T {key} '{{\"v\":{v},\"g\":\"{g}\"{until}}}'");
        let own = match self.table {
            Table::Siblings => self.rarely(2, " context=last"),
            _ if self.has_leaders => String::new(),
            _ => one_of!(self, "", "", "", "", "", " w=1", " w=3"),
        };
        let request = match self.below(if self.has_rounds { 10 } else { 6 }) {
            0..5 => put + &own,
            5 => format!("delete T {key}{own}"),
            6 => put + " if=absent",
            7 => format!("{put} if='v = {}'", v - 1),
            8 => format!("update T {key} 'SET v = {v}'"),
            _ => {
                let part = |key| {
                    let item = format!(r#"{{"id":{{"S":"{key}"}},"v":{{"N":"{v}"}}}}"#);
                    format!(r#"{{"Put":{{"TableName":"T","Item":{item}}}}}"#)
                };
                let parts = [part("k"), part("j")].join(",");
                return format!(
                    "{client}call TransactWriteItems '{{\"TransactItems\":[{parts}]}}'"
                );
            }
        };
        let wait = one_of!(self, " wait=false;run 1ms", " wait=false;run 3500us");
        format!("{client}{request}{via}{}", self.rarely(8, wait))
    }

    fn read(&mut self, world: &World) -> String {
        let (client, via) = (self.client(), self.via(world));
        let (key, consistent) =
            (one_of!(self, "k", "k", "k", "j"), self.rarely(4, " consistent=true"));
        let request = match self.below(10) {
            0..4 if self.table == Table::Indexed => {
                format!("query T 'g = \"{}\"' index=by-g", one_of!(self, "a", "b"))
            }
            0..6 => format!("get T {key}{consistent}{via}"),
            6 => format!("get T {key} r={}{via}", 1 + self.below(3)),
            7 => format!("query T 'id = \"{key}\"'{consistent}"),
            _ => format!("scan T{consistent}{}", self.rarely(4, " limit=1")),
        };
        client + &request
    }

    fn fault(&mut self, world: &World) -> String {
        let (node, other) = (self.node(world), self.node(world));
        let flights = Vec::from_iter(world.flights().filter(|it| it.request.is_some()));
        if !flights.is_empty() && self.below(3) == 0 {
            let message = flights[self.below(flights.len())].message;
            return one_of!(self, format!("drop {message}"), format!("delay {message} 1500ms"));
        }
        if self.table == Table::Global && self.below(3) == 0 {
            return one_of!(self, "isolate eu-west-1", "lag us-east-1 2s");
        }
        one_of!(
            self,
            format!("crash {node}"),
            format!("crash {node}"),
            format!("in 5ms 'crash {node}'"),
            format!("split {node}"),
            format!("split {node}"),
            format!("split {node} {other}"),
            format!("split {node} oneway=true"),
            format!("pause {node}"),
            format!("slow {node} {}", one_of!(self, "20ms", "700ms", "2s")),
            format!("clock {node} {}", one_of!(self, "skew=5s", "skew='-5s'", "drift='-600000'")),
            format!("link {node} {other} {}", one_of!(self, "loss=100", "latency=1500ms")),
            format!("link {}", one_of!(self, "loss=1", "loss=40", "duplicate=30")),
            format!("wipe {node}{}", self.rarely(2, format!(";restart {node}"))),
            one_of!(self, "fail any T as=error times=1", "stale T", "abandon"),
        )
    }

    fn mend(&mut self, world: &World) -> String {
        let nodes = (b'A'..).take(world.config().nodes.into()).map(char::from);
        let all = |line: &str| {
            Vec::from_iter(nodes.clone().map(|it| line.replace('_', &it.to_string()))).join(";")
        };
        one_of!(
            self,
            "heal",
            "heal",
            all("restart _"),
            all("restart _;resume _"),
            all("slow _ 0ms;clock _ skew=0s drift=0")
        )
    }

    fn change(&mut self, world: &World) -> String {
        let node = self.node(world);
        let setting = match self.has_leaders {
            true => format!("handover {node}"),
            false => format!("set r={} w={}", 1 + self.below(3), 1 + self.below(3)),
        };
        one_of!(
            self,
            "add",
            format!("remove {node}"),
            format!("crash {node};replace {node}"),
            "snapshot s;restore s",
            setting
        )
    }
}
