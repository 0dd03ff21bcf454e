// Everything at once, for thirty rounds: a million items beside a busy table with an index, a stream and
// expiring items, while nodes fail and the process is killed in each round. `cargo xtask test --only soak`;
// SOAK_MINUTES=2 makes it shorter.

import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { CreateTableCommand, DynamoDBClient, UpdateTimeToLiveCommand } from "@aws-sdk/client-dynamodb";
import { BatchWriteCommand, DynamoDBDocumentClient, GetCommand, PutCommand, QueryCommand, UpdateCommand } from "@aws-sdk/lib-dynamodb";

import { settings, start } from "./server.mjs";

const MINUTES = Number(process.env.SOAK_MINUTES ?? 30);
const ITEMS = Math.min(1_000_000, 50_000 * MINUTES);
const WRITERS = 8;
const NODES = ["A", "B", "C", "D", "E"];
const FILLER = "x".repeat(980);

const folder = await mkdtemp(join(tmpdir(), "ringscope-soak-"));
const state = join(folder, "cluster.state");
const now = () => Math.floor(Date.now() / 1000);

async function serve() {
  const begun = performance.now();
  const server = await start("--state", state);
  const client = new DynamoDBClient({ ...settings(server.endpoint), maxAttempts: 1 });
  return { server, client: DynamoDBDocumentClient.from(client), startedIn: performance.now() - begun };
}

/** Sends a request to the service for streams. */
async function ask(server, operation, input) {
  const headers = {
    "content-type": "application/x-amz-json-1.0",
    "x-amz-target": `DynamoDBStreams_20120810.${operation}`,
    "x-amz-date": "any",
    authorization: "AWS4-HMAC-SHA256 Credential=any/20260101/us-east-1/dynamodb/aws4_request, SignedHeaders=host, Signature=any",
  };
  const response = await fetch(server.endpoint, { method: "POST", headers, body: JSON.stringify(input) });
  const output = await response.json();
  assert.ok(response.ok, JSON.stringify(output));
  return output;
}

const key = (name) => ({ AttributeName: name, KeyType: "HASH" });
const text = (name) => ({ AttributeName: name, AttributeType: "S" });

async function create(client) {
  const billing = { BillingMode: "PAY_PER_REQUEST" };
  await client.send(new CreateTableCommand({ TableName: "Stock", KeySchema: [key("id")], AttributeDefinitions: [text("id")], ...billing }));
  const { TableDescription } = await client.send(
    new CreateTableCommand({
      TableName: "Busy",
      KeySchema: [key("id")],
      AttributeDefinitions: [text("id"), text("kind")],
      GlobalSecondaryIndexes: [{ IndexName: "by-kind", KeySchema: [key("kind")], Projection: { ProjectionType: "ALL" } }],
      StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_IMAGE" },
      ...billing,
    }),
  );
  const TimeToLiveSpecification = { Enabled: true, AttributeName: "gone" };
  await client.send(new UpdateTimeToLiveCommand({ TableName: "Busy", TimeToLiveSpecification }));
  return TableDescription.LatestStreamArn;
}

async function fill(client) {
  let next = 0;
  const load = async () => {
    while (next < ITEMS) {
      const ids = Array.from({ length: Math.min(25, ITEMS - next) }, () => next++);
      const Stock = ids.map((id) => ({ PutRequest: { Item: { id: String(id), filler: FILLER } } }));
      await client.send(new BatchWriteCommand({ RequestItems: { Stock } }));
    }
  };
  await Promise.all(Array.from({ length: 8 }, load));
}

// For each writer: the newest acknowledged count, and the newest that was sent.
const writers = Array.from({ length: WRITERS }, (_, id) => ({ id: `w${id}`, acknowledged: 0, sent: 0 }));
const latencies = [];

async function write(client, writer) {
  for (;;) {
    const begun = performance.now();
    writer.sent += 1;
    try {
      const { Attributes } = await client.send(
        new UpdateCommand({
          TableName: "Busy",
          Key: { id: writer.id },
          UpdateExpression: "SET kind = :kind ADD n :one",
          ExpressionAttributeValues: { ":kind": "counter", ":one": 1 },
          ReturnValues: "ALL_NEW",
        }),
      );
      writer.acknowledged = Attributes.n;
      latencies.push(performance.now() - begun);
      const Item = { id: `${writer.id}/${writer.sent}`, kind: "passing", gone: now() + 2 };
      await client.send(new PutCommand({ TableName: "Busy", Item }));
    } catch (error) {
      // Without a response, the process is gone. A failed write may still have taken effect.
      if (!error.$metadata?.httpStatusCode) return;
    }
  }
}

/** Returns the milliseconds that the server has computed, which other programs on the machine hardly change. */
async function processorTime(server) {
  const fields = (await readFile(`/proc/${server.child.pid}/stat`, "utf8").catch(() => "")).split(" ");
  // User and system time, in hundredths of a second: proc(5).
  return (Number(fields[13]) + Number(fields[14])) * 10;
}

/** Makes one node at a time fail, in different ways. */
async function fail(server, signal) {
  for (let turn = 0; !signal.aborted; turn += 1) {
    const node = NODES[turn % NODES.length];
    const [begin, end] = [["crash", "restart"], ["pause", "resume"], ["split", "heal"]][turn % 3];
    try {
      await server.tell(`${begin} ${node}`);
      await sleep(1_500);
      await server.tell(end === "heal" ? end : `${end} ${node}`);
      await sleep(1_000);
    } catch {
      return;
    }
  }
}

/** Ends all faults that were active when the process ended. Commands that do not apply are refused. */
async function endFaults(server) {
  for (const line of [...NODES.flatMap((node) => [`restart ${node}`, `resume ${node}`]), "heal"]) {
    await server.tell(line).catch(() => {});
  }
}

/** Reads the new records of the stream, and checks that each count comes exactly once. */
const followed = { after: undefined, counts: new Map(writers.map(({ id }) => [id, 0])) };
async function follow(server, StreamArn) {
  const { StreamDescription } = await ask(server, "DescribeStream", { StreamArn });
  const { ShardId } = StreamDescription.Shards[0];
  const from = followed.after
    ? { ShardIteratorType: "AFTER_SEQUENCE_NUMBER", SequenceNumber: followed.after }
    : { ShardIteratorType: "TRIM_HORIZON" };
  let { ShardIterator } = await ask(server, "GetShardIterator", { StreamArn, ShardId, ...from });
  const isBehind = () => writers.some(({ id, acknowledged }) => followed.counts.get(id) < acknowledged);
  for (let empty = 0; empty < 50; ) {
    const { Records, NextShardIterator } = await ask(server, "GetRecords", { ShardIterator });
    if (Records.length === 0) {
      if (!isBehind()) return;
      // A very recent write may come only with the next read.
      empty += 1;
      await sleep(100);
    }
    for (const { dynamodb } of Records) {
      followed.after = dynamodb.SequenceNumber;
      const [id, n] = [dynamodb.Keys.id.S, Number(dynamodb.NewImage?.n?.N)];
      if (!followed.counts.has(id)) continue;
      assert.equal(n, followed.counts.get(id) + 1, `${id} in the stream`);
      followed.counts.set(id, n);
    }
    ShardIterator = NextShardIterator;
  }
}

async function check({ server, client }, stream, round) {
  for (const writer of writers) {
    const { Item } = await client.send(new GetCommand({ TableName: "Busy", Key: { id: writer.id }, ConsistentRead: true }));
    const count = Item?.n ?? 0;
    assert.ok(writer.acknowledged <= count && count <= writer.sent, `round ${round}: ${JSON.stringify(writer)}, not ${count}`);
    writer.acknowledged = count;
  }
  for (let probe = 0; probe < 100; probe += 1) {
    const id = String((probe * 7919 * round) % ITEMS);
    const { Item } = await client.send(new GetCommand({ TableName: "Stock", Key: { id }, ConsistentRead: true }));
    assert.equal(Item?.filler.length, FILLER.length, `round ${round}: item ${id} of ${ITEMS}`);
  }
  await follow(server, stream);
  for (const { id, acknowledged } of writers) {
    assert.ok(followed.counts.get(id) >= acknowledged, `${id}: ${acknowledged} counts, ${followed.counts.get(id)} in the stream`);
  }
  const entries = async (kind) => {
    const wanted = { KeyConditionExpression: "kind = :kind", ExpressionAttributeValues: { ":kind": kind }, Limit: 1_000 };
    return (await client.send(new QueryCommand({ TableName: "Busy", IndexName: "by-kind", ...wanted }))).Items;
  };
  if (round > 1) assert.equal((await entries("counter")).length, WRITERS, "the index has every counter exactly once");
}

// As a test, so that a server which is still running after a failure is ended.
test("nothing acknowledged is lost, and memory stays flat", async () => {
  const first = await serve();
  const stream = await create(first.client);
  const begun = performance.now();
  await fill(first.client);
  console.log(`${ITEMS} items of 1 KB in ${((performance.now() - begun) / 1000).toFixed(0)} s`);
  await first.server.end("SIGTERM");

  const memory = [];
  for (let round = 1; round <= MINUTES; round += 1) {
    const served = await serve();
    await endFaults(served.server);
    await check(served, stream, round);
    const end = new AbortController();
    const before = await processorTime(served.server);
    const failing = fail(served.server, end.signal);
    const writing = writers.map((writer) => write(served.client, writer));
    await sleep(50_000);
    const status = await readFile(`/proc/${served.server.child.pid}/status`, "utf8").catch(() => "");
    memory.push(Number(/VmRSS:\s+(\d+)/.exec(status)?.[1] ?? 0) / 1024);
    const spent = (await processorTime(served.server)) - before;
    end.abort();
    await served.server.end("SIGKILL");
    await Promise.all([...writing, failing]);
    const sorted = latencies.splice(0).sort((one, other) => one - other);
    const at = (share) => sorted[Math.floor(sorted.length * share)]?.toFixed(1);
    const { size } = await stat(state);
    console.log(
      `minute ${round}: ${sorted.length} updates, ${at(0.5)} ms at the median, ${at(0.99)} at the 99th percentile, ` +
        `${(spent / sorted.length).toFixed(2)} ms of the server's processor time each; ` +
        `${memory.at(-1).toFixed(0)} MB of memory, ${(size / 2 ** 20).toFixed(0)} MB of state, started in ${served.startedIn.toFixed(0)} ms`,
    );
  }
  const last = await serve();
  await endFaults(last.server);
  await check(last, stream, MINUTES + 1);
  await last.server.end();
  // Memory may grow in the first rounds, which fill caches and the history of the stream.
  const [early, late] = [Math.max(...memory.slice(0, Math.ceil(MINUTES / 3))), Math.max(...memory.slice(-Math.ceil(MINUTES / 3)))];
  assert.ok(late < 2 * early, `memory grew from ${early} to ${late} MB`);
  await rm(folder, { recursive: true });
});
