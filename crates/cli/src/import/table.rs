//! A table as requests of DynamoDB's API, and a cluster that carries them out at once.

use ringscope_dynamodb::{Call, create_request, exchange};
use ringscope_engine::base::{ClientId, Error, Region, Result};
use ringscope_engine::data::TableSchema;
use ringscope_engine::sim::{ClusterConfig, TraceMode, World};

#[derive(Clone)]
pub struct Request {
    pub operation: &'static str,
    pub body: String,
    /// For a request that adds replicas: the region that sends it, and so becomes the table's home.
    pub home: Option<Region>,
}

impl Request {
    pub fn new(operation: &'static str, body: impl ToString) -> Self {
        Self { operation, body: body.to_string(), home: None }
    }
}

#[derive(Clone)]
pub struct Table {
    pub schema: TableSchema,
    /// The requests for what CreateTable cannot set: TTL, point-in-time recovery and replicas.
    pub settings: Vec<Request>,
}

impl From<TableSchema> for Table {
    fn from(schema: TableSchema) -> Self {
        Self { schema, settings: Vec::new() }
    }
}

impl Table {
    pub fn creation(&self) -> Request {
        Request::new("CreateTable", create_request(&self.schema).to_json())
    }
}

/// A cluster without other clients.
pub struct Cluster(pub World);

impl Cluster {
    /// Begins a cluster that only shows whether requests are valid.
    pub fn for_checks() -> Result<Self> {
        World::with_trace(ClusterConfig::default().for_endpoint(), TraceMode::Answers).map(Self)
    }

    /// Sends a request, and lets time pass until it has its response.
    pub fn send(&mut self, request: &Request) -> Result<()> {
        let client = request.home.map_or(ClientId(0), ClientId::of_region);
        let call = |world: &World| Call::parse_for(client, request.operation, &request.body, world);
        let response = exchange(&mut self.0, client, [call]).remove(0);
        response.map(drop).map_err(|error| Error::invalid(error.message))
    }
}
