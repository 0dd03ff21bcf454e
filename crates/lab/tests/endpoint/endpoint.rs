//! A cluster as `ringscope serve` runs it, without sockets and without the computer's clock.

use ringscope_dynamodb::{ApiError, Call, WorldAccess, enter};
use ringscope_engine::base::{
    ClientId, Date, Duration, NodeId, RandomStream, Region, RequestId, Result, UNIX_EPOCH_S,
    VirtualTime,
};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{ClusterConfig, Command, EventKind, TraceMode, World};
use ringscope_engine::travel::{Goal, Wait};
use serde_json::Value;

pub const HOME: &str = "us-east-1";
pub const SECOND: u64 = 1_000_000;

/// A time as clients know it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment {
    /// Counts requests and responses.
    pub order: u64,
    /// In microseconds since 1970.
    pub date: u64,
}

/// A request, and its response once there is one.
pub struct Exchange {
    pub operation: &'static str,
    pub began: Moment,
    pub ended: Option<Moment>,
    pub response: Option<std::result::Result<Value, ApiError>>,
    /// Whether the cluster had no fault in the meantime.
    pub is_healthy: bool,
    /// Whether a fault may have held it back, so that it goes on after its response.
    pub is_delayed: bool,
}

impl Exchange {
    pub fn output(&self) -> Option<&Value> {
        self.response.as_ref()?.as_ref().ok()
    }

    pub fn error(&self) -> Option<&ApiError> {
        self.response.as_ref()?.as_ref().err()
    }
}

struct Waiting {
    exchange: usize,
    call: Call,
    requests: Vec<RequestId>,
    answers: Vec<Option<Answer>>,
}

pub struct Endpoint {
    world: World,
    pub random: RandomStream,
    /// As with `--time fast`, the date stands still while requests wait.
    pub is_fast: bool,
    /// Whether every request must be served.
    is_healthy: bool,
    pub exchanges: Vec<Exchange>,
    waiting: Vec<Waiting>,
    order: u64,
    /// Whether it prints all that it does.
    is_loud: bool,
}

impl WorldAccess for Endpoint {
    fn world(&self) -> &World {
        &self.world
    }

    fn apply(&mut self, command: Command) -> Result<Option<RequestId>> {
        self.world.apply(command)
    }
}

impl Endpoint {
    pub fn new(config: ClusterConfig, mut random: RandomStream, is_loud: bool) -> Self {
        let mode = if is_loud { TraceMode::Full } else { TraceMode::Answers };
        let mut world = World::with_trace(config, mode).expect("a valid cluster");
        let date = Date((300 + random.below(3_000)) * 86_400 * SECOND + random.below(SECOND));
        world.apply(Command::SetDate { date, stands: true }).expect("a date");
        let (is_fast, exchanges, waiting) = (random.below(4) > 0, Vec::new(), Vec::new());
        Self { world, random, is_fast, is_healthy: true, exchanges, waiting, order: 0, is_loud }
    }

    pub fn chance(&mut self, one_in: u64) -> bool {
        self.random.below(one_in) == 0
    }

    pub fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.random.below(all.len() as u64) as usize]
    }

    /// Returns a span below `most`, of any order of magnitude.
    pub fn span(&mut self, most: u64) -> u64 {
        let magnitude = self.random.below(most.ilog2().into());
        self.random.below(most >> magnitude)
    }

    pub fn now(&mut self) -> Moment {
        self.order += 1;
        Moment { order: self.order, date: UNIX_EPOCH_S * SECOND + self.world.date().0 }
    }

    fn say(&self, text: impl FnOnce() -> String) {
        if self.is_loud {
            println!("{} {}", self.world.now(), text());
        }
    }

    /// Gives a command. Returns whether it was possible.
    pub fn tell(&mut self, command: Command) -> bool {
        let is_possible = self.world.apply(command).is_ok();
        let is_delaying = self.is_delaying();
        self.waiting.iter().for_each(|it| self.exchanges[it.exchange].is_delayed |= is_delaying);
        is_possible
    }

    /// Whether a node is paused or slow, or a link is slower than usual.
    fn is_delaying(&self) -> bool {
        let faults = self.world.faults();
        let mut links = faults.links().map(|(_, _, fault)| fault).chain([faults.everywhere()]);
        let mut nodes = (0..self.world.config().nodes).map(NodeId);
        links.any(|fault| fault.latency > Duration(0))
            || nodes.any(|node| faults.is_paused(node) || faults.slow_by(node) > Duration(0))
    }

    pub fn set_healthy(&mut self, is_healthy: bool) {
        self.say(|| format!("healthy: {is_healthy}"));
        self.is_healthy = is_healthy;
        self.waiting.iter().for_each(|it| self.exchanges[it.exchange].is_healthy &= is_healthy);
    }

    /// Sends a request, and returns its number.
    pub fn send(&mut self, region: &str, operation: &'static str, input: &Value) -> usize {
        if self.waiting.is_empty() && self.chance(2) {
            let date = self.world.date() + Duration(self.random.below(1_000));
            self.tell(Command::SetDate { date, stands: self.is_fast });
        }
        let (exchange, began, is_healthy) = (self.exchanges.len(), self.now(), self.is_healthy);
        self.say(|| format!("request {exchange} at {}: {region} {operation} {input}", began.date));
        let (ended, response, is_delayed) = (None, None, self.is_delaying());
        self.exchanges.push(Exchange { operation, began, ended, response, is_healthy, is_delayed });
        let client = ClientId::of_region(region.parse::<Region>().expect("a region"));
        let mut requests = Vec::new();
        let call = Call::parse_for(client, operation, &input.to_string(), &self.world);
        match call.and_then(|call| enter(self, call, client, &mut requests)) {
            Ok(call) => {
                let answers = vec![None; requests.len()];
                self.waiting.push(Waiting { exchange, call, requests, answers });
            }
            Err(error) => self.respond(exchange, Err(error)),
        }
        self.collect();
        exchange
    }

    /// Sends a request, and waits for its response.
    pub fn call(&mut self, region: &str, operation: &'static str, input: &Value) -> &Exchange {
        let exchange = self.send(region, operation, input);
        while self.exchanges[exchange].ended.is_none() {
            self.step();
        }
        &self.exchanges[exchange]
    }

    /// The same for a request that must succeed.
    pub fn demand(&mut self, region: &str, operation: &'static str, input: &Value) -> Value {
        let exchange = self.call(region, operation, input);
        let output = exchange.output().cloned();
        output.unwrap_or_else(|| panic!("progress: {operation} {input}: {:?}", exchange.error()))
    }

    fn step(&mut self) {
        assert!(self.world.step(), "progress: a request gets no response");
        self.collect();
    }

    /// Waits for all responses.
    pub fn settle(&mut self) {
        while !self.waiting.is_empty() {
            self.step();
        }
    }

    /// Lets microseconds pass as they do while other requests are served.
    pub fn proceed(&mut self, span: u64) {
        let end = self.world.now() + Duration(span);
        while self.world.next_at().is_some_and(|at| at <= end) {
            self.step();
        }
        self.world.run_until(end);
    }

    /// Lets microseconds pass as `tell 'run …'` does, with the date.
    pub fn run(&mut self, span: u64) {
        let end = self.world.now() + Duration(span);
        self.wait(Goal::Time(end), end);
    }

    /// Lets time pass as `tell run` does.
    pub fn run_until_idle(&mut self) {
        self.wait(Goal::Idle, VirtualTime(u64::MAX));
    }

    fn wait(&mut self, goal: Goal, end: VirtualTime) {
        self.tell(Command::SetDate { date: self.world.date(), stands: false });
        while !self.waiting.is_empty() && self.world.next_at().is_some_and(|at| at <= end) {
            self.step();
        }
        let stopped = Wait::new(goal, &self.world).in_a_hurry().finish(&mut self.world);
        assert_eq!(stopped, None, "progress: the cluster does not come to rest");
        self.collect();
        self.tell(Command::SetDate { date: self.world.date(), stands: self.is_fast });
    }

    fn collect(&mut self) {
        for event in self.world.take_events(Vec::new()) {
            if self.is_loud {
                println!("    {event}");
            }
            let EventKind::Answered { request, answer, .. } = event.kind else { continue };
            for waiting in &mut self.waiting {
                if let Ok(at) = waiting.requests.binary_search(&request) {
                    waiting.answers[at] = Some(answer.clone());
                }
            }
        }
        let is_over = |it: &mut Waiting| it.answers.iter().all(Option::is_some);
        for over in self.waiting.extract_if(.., is_over).collect::<Vec<_>>() {
            let answers: Vec<Answer> = over.answers.into_iter().flatten().collect();
            let output = over.call.finish(&answers, &self.world);
            let json = output.map(|it| serde_json::from_str(&it.to_json()).expect("JSON"));
            self.respond(over.exchange, json);
        }
    }

    fn respond(&mut self, exchange: usize, response: std::result::Result<Value, ApiError>) {
        self.say(|| match &response {
            Ok(output) => format!("response {exchange}: {output}"),
            Err(error) => format!("response {exchange}: {}", error.to_json()),
        });
        let ended = Some(self.now());
        let Exchange { operation, is_healthy, .. } = self.exchanges[exchange];
        if let Err(error) = &response {
            assert!(
                !is_healthy || error.name.status() < 500,
                "progress: {operation} {exchange} failed without a fault: {}",
                error.message
            );
        }
        (self.exchanges[exchange].ended, self.exchanges[exchange].response) =
            (ended, Some(response));
    }
}
