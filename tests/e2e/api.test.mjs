// The JavaScript API in `api/ringscope.js`. Only the last test needs a browser.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { address, fromXtask, launch, newPage, test } from "./support.mjs";

const imported = (file) => import(pathToFileURL(join(fromXtask("RINGSCOPE_DIST"), "api", file)));
const api = await imported("node.js");

/** Returns the properties of an error. */
const refused = async (work) => {
  try {
    await work();
  } catch (error) {
    const { name, message, kind, Item, $fault, $metadata } = error;
    const status = $metadata?.httpStatusCode;
    return { name, message, kind, Item, $fault, status, isError: error instanceof Error };
  }
  return "it was taken";
};

const MUSIC = {
  TableName: "Music",
  BillingMode: "PAY_PER_REQUEST",
  AttributeDefinitions: ["artist", "song", "year", "label"].map((name) => ({
    AttributeName: name,
    AttributeType: name === "year" ? "N" : "S",
  })),
  KeySchema: [
    { AttributeName: "artist", KeyType: "HASH" },
    { AttributeName: "song", KeyType: "RANGE" },
  ],
  GlobalSecondaryIndexes: [
    {
      IndexName: "by-label",
      KeySchema: [
        { AttributeName: "label", KeyType: "HASH" },
        { AttributeName: "year", KeyType: "RANGE" },
      ],
      Projection: { ProjectionType: "ALL" },
    },
    {
      IndexName: "by-year",
      KeySchema: [{ AttributeName: "year", KeyType: "HASH" }],
      Projection: { ProjectionType: "KEYS_ONLY" },
    },
  ],
};

const song = (artist, song, year, label, more = {}) => ({
  TableName: "Music",
  Item: { artist: { S: artist }, song: { S: song }, year: { N: String(year) }, label: { S: label }, ...more },
});

const fresh = async (config) => {
  const cluster = await api.Cluster.new({ seed: 7, ...config });
  await cluster.send("CreateTable", MUSIC);
  return cluster;
};

for (const record of [true, false]) {
  test.main(`tables, items, conditions and indexes, ${record ? "with" : "without"} a record`, async () => {
    const cluster = await fresh({ record });
    const bytes = new Uint8Array([0, 127, 255]);
    await cluster.send("PutItem", song("Acme", "One", 1999, "Blue", { cover: { B: bytes }, tags: { SS: ["b", "a"] } }));
    await cluster.send("PutItem", song("Acme", "Two", 2001, "Blue", { cover: { B: "AH//" } }));
    await cluster.send("PutItem", song("Zeta", "Three", 2001, "Red"));
    const before = cluster.now;
    const changed = await cluster.send("UpdateItem", {
      TableName: "Music",
      Key: { artist: { S: "Acme" }, song: { S: "One" } },
      UpdateExpression: "SET plays = if_not_exists(plays, :zero) + :one, stars = :one",
      ConditionExpression: "attribute_exists(artist)",
      ExpressionAttributeValues: { ":zero": { N: "0" }, ":one": { N: "1" } },
      ReturnValues: "UPDATED_NEW",
    });
    const condition = await refused(() =>
      cluster.send("PutItem", {
        ...song("Acme", "One", 1, "Green"),
        ConditionExpression: "plays > :many",
        ExpressionAttributeValues: { ":many": { N: "10" } },
        ReturnValuesOnConditionCheckFailure: "ALL_OLD",
      }),
    );
    cluster.advance(1000);
    const cancelled = await cluster
      .send("TransactWriteItems", {
        TransactItems: [{ Put: song("Acme", "Three", 2003, "Blue") }, { Put: { ...song("Acme", "One", 1, "Green"), ConditionExpression: "attribute_not_exists(artist)" } }],
      })
      .catch((error) => [error.name, ...error.CancellationReasons.map((reason) => reason.Code)]);
    const query = await cluster.send("Query", {
      TableName: "Music",
      IndexName: "by-label",
      KeyConditionExpression: "label = :l AND #y > :y",
      ExpressionAttributeNames: { "#y": "year" },
      ExpressionAttributeValues: { ":l": { S: "Blue" }, ":y": { N: "2000" } },
      ReturnConsumedCapacity: "TOTAL",
    });
    const got = cluster.sendSync("GetItem", {
      TableName: "Music",
      Key: { artist: { S: "Acme" }, song: { S: "One" } },
      ConsistentRead: true,
    });
    const { Table } = await cluster.send("DescribeTable", { TableName: "Music" });
    const names = await cluster.send("ListTables");
    const seen = {
      advanced: cluster.now - before,
      attributes: changed.Attributes,
      condition: { ...condition, Item: condition.Item.plays },
      query: { songs: query.Items.map((item) => item.song.S), count: query.Count, units: query.ConsumedCapacity.CapacityUnits },
      cover: got.Item.cover.B instanceof Uint8Array && [...got.Item.cover.B],
      tags: got.Item.tags,
      coverOfText: [...query.Items[0].cover.B],
      table: [Table.TableStatus, Table.GlobalSecondaryIndexes.map((index) => index.IndexName), typeof Table.CreationDateTime],
      names,
      cancelled,
      isOfClass: await cluster.send("Nothing").catch((error) => error instanceof api.DynamoDBServiceException && error.name),
    };
    assert.ok(seen.advanced > 1000, "requests and advance let time pass");
    assert.deepEqual(seen.attributes, { plays: { N: "1" }, stars: { N: "1" } });
    assert.deepEqual(seen.condition, {
      name: "ConditionalCheckFailedException",
      message: "The conditional request failed",
      Item: { N: "1" },
      $fault: "client",
      status: 400,
      kind: undefined,
      isError: true,
    });
    assert.deepEqual(seen.query, { songs: ["Two"], count: 1, units: 0.5 });
    assert.deepEqual(seen.cover, [0, 127, 255]);
    assert.deepEqual(seen.coverOfText, [0, 127, 255]);
    assert.deepEqual(seen.tags, { SS: ["a", "b"] });
    assert.deepEqual(seen.table, ["ACTIVE", ["by-label", "by-year"], "number"]);
    assert.deepEqual(seen.names, { TableNames: ["Music"] });
    assert.deepEqual(seen.cancelled, ["TransactionCanceledException", "None", "ConditionalCheckFailed"]);
    assert.equal(seen.isOfClass, "UnknownOperationException");
  });

  test.main(`faults and events, ${record ? "with" : "without"} a record`, async () => {
    const cluster = await fresh({ record });
    const events = [];
    const end = cluster.subscribe((event) => events.push(event));
    cluster.command("# a comment\n\ncrash B\n  crash C D E");
    const failed = await refused(() => cluster.send("PutItem", song("Acme", "One", 1, "Blue")));
    cluster.command("restart B C D E");
    cluster.advance(2000);
    await cluster.send("PutItem", song("Acme", "One", 1, "Blue"));
    const count = events.length;
    end();
    end();
    await cluster.send("PutItem", song("Acme", "Two", 1, "Blue"));
    const types = [...new Set(events.map((event) => event.type))];
    const crash = events.find((event) => event.type === "crashed");
    const last = events.findLast((event) => event.type === "answered");
    const seen = {
      failed,
      types,
      crash: [crash.node, typeof crash.seq, typeof crash.at, /^B crashed/.test(crash.text), crash.routine],
      inOrder: events.every((event, at) => at === 0 || (event.seq > events[at - 1].seq && event.at >= events[at - 1].at)),
      last: [last.answer, last.client, /^#\d+$/.test(last.request), last.took > 0],
      message: events.find((event) => event.type === "delivered" && event.kind === "write"),
      after: events.length - count,
      nodes: cluster.command("nodes").split("\n").length,
    };
    assert.match(seen.failed.name, /^(InternalServerError|ServiceUnavailableException)$/);
    assert.equal(seen.failed.$fault, "server");
    for (const type of ["commanded", "crashed", "restarted", "asked", "noted", "answered"]) {
      assert.ok(seen.types.includes(type), `${type} is not among ${seen.types}`);
    }
    assert.deepEqual(seen.crash, ["B", "number", "number", true, false]);
    assert.ok(seen.inOrder);
    assert.deepEqual(seen.last, ["written", "client", true, true]);
    assert.equal(seen.after, 0, "no events after unsubscribing");
    assert.equal(seen.nodes, 6);
    if (record) {
      assert.ok(seen.types.includes("synced"));
      const { message } = seen;
      assert.match(message.message, /^m\d+$/);
      assert.match(message.from, /^[A-E]$/);
      assert.ok(message.took > 0);
    }
  });

  test.main(`a restored snapshot continues exactly, ${record ? "with" : "without"} a record`, async () => {
    const cluster = await fresh({ record });
    // In progress when the snapshot is taken: responses of late replicas, and a hint.
    cluster.command("set quorum=sloppy\ncrash C");
    for (let at = 0; at < 20; at += 1) cluster.sendSync("PutItem", song("Acme", `S${at}`, at, "Blue"));
    const bytes = cluster.snapshot();
    const goOn = async (cluster) => {
      cluster.command("restart C");
      await cluster.send("PutItem", song("Acme", "Later", 3, "Red"));
      cluster.advance(3000);
      const { Items } = await cluster.send("Query", {
        TableName: "Music",
        KeyConditionExpression: "artist = :a",
        ExpressionAttributeValues: { ":a": { S: "Acme" } },
      });
      return [Items.length, cluster.now, cluster.command("digest").split("\n").slice(record ? 0 : 1)];
    };
    const another = await api.Cluster.new({ record });
    another.restore(bytes.buffer);
    another.restore(bytes);
    const [one, other] = [await goOn(cluster), await goOn(another)];
    assert.equal(one[0], 21);
    assert.deepEqual(other.slice(0, 2), one.slice(0, 2));
    if (record) assert.deepEqual(other[2], one[2], "digests of trace and state");
  });
}

test.main("requests sent at the same time conflict, and later ones do not", async () => {
  const cluster = await fresh();
  const key = { artist: { S: "Acme" }, song: { S: "One" } };
  const claim = (who) => [
    "PutItem",
    {
      TableName: "Music",
      Item: { ...key, who: { S: who } },
      ConditionExpression: "attribute_not_exists(artist)",
    },
  ];
  const begin = cluster.now;
  const settled = await Promise.allSettled(["a", "b", "c"].map((who) => cluster.send(...claim(who))));
  const asked = [];
  const end = cluster.subscribe(({ type, at }) => type === "asked" && asked.push(at));
  const all = cluster.sendAll([claim("d"), ["GetItem", { TableName: "Music", Key: key, ConsistentRead: true }], ["PutItem", () => 1], ["ListTables"]]);
  end();
  const table = { ...MUSIC, TableName: "Other" };
  const tables = cluster.sendAll([["CreateTable", table], ["CreateTable", table], ["PutItem", { ...song("x", "y", 1, "z"), TableName: "Other" }]]);
  const seen = {
    passed: cluster.now > begin,
    settled: settled.map(({ status, reason }) => reason?.name ?? status).sort(),
    atOnce: new Set(asked).size,
    all: all.map(({ status, reason, value }) => reason?.name ?? Object.keys(value)[0] ?? status),
    tables: tables.map(({ status, reason }) => reason?.name ?? status),
  };
  assert.ok(seen.passed);
  assert.deepEqual(seen.settled, ["ConditionalCheckFailedException", "ConditionalCheckFailedException", "fulfilled"]);
  assert.equal(seen.atOnce, 1);
  assert.deepEqual(seen.all, ["ConditionalCheckFailedException", "Item", "TypeError", "TableNames"]);
  assert.deepEqual(seen.tables, ["fulfilled", "ResourceInUseException", "fulfilled"]);
});

test.main("errors have the right type, and change nothing", async () => {
  const { Cluster } = api;
  const cluster = await fresh();
  const before = cluster.command("digest");
  const put = (input) => refused(() => cluster.send("PutItem", input));
  const deep = (levels) => (levels === 0 ? { S: "x" } : { L: [deep(levels - 1)] });
  const circle = {};
  circle.M = circle;
  circle.L = [circle, circle];
  const at = { artist: { S: "a" }, song: { S: "b" } };
  const errors = {
    missing: await put({}),
    nothing: await put(undefined),
    aText: await put("{}"),
    number: await put({ TableName: "Music", Item: { ...at, n: { N: 5 } } }),
    nan: await put({ TableName: "Music", Item: at, Limit: NaN }),
    aFunction: await put({ TableName: "Music", Item: { ...at, list: { L: [{ S: () => 1 }] } } }),
    aMap: await put({ TableName: "Music", Item: new Map() }),
    aDate: await put({ TableName: "Music", Item: { ...at, d: { S: new Date() } } }),
    bytes: await put({ TableName: "Music", Item: { ...at, d: { S: new Uint8Array(3) } } }),
    base64: await put({ TableName: "Music", Item: { ...at, d: { B: "a" } } }),
    deep: await put({ TableName: "Music", Item: { ...at, d: deep(32) } }),
    deeper: await put({ TableName: "Music", Item: { ...at, d: deep(1000) } }),
    circle: await put({ TableName: "Music", Item: { ...at, d: circle } }),
    elsewhere: await put({ ...song("a", "b", 1, "c"), TableName: "Nowhere" }),
    throws: await put({ get TableName() { throw new Error("mine"); } }),
    operation: await refused(() => cluster.send(5, {})),
    requests: await refused(() => cluster.sendAll("PutItem")),
    line: await refused(() => cluster.command("fly SEA")),
    lines: await refused(() => cluster.command("nodes\ncrash Z")),
    noText: await refused(() => cluster.command()),
    time: await refused(() => cluster.advance(-1)),
    noTime: await refused(() => cluster.advance("5")),
    end: await refused(() => cluster.advance(1e300)),
    listener: await refused(() => cluster.subscribe()),
    snapshot: await refused(() => cluster.restore(new Uint8Array(100))),
    noSnapshot: await refused(() => cluster.restore("bytes")),
    config: await refused(() => Cluster.new({ nodes: 2 })),
    unknown: await refused(() => Cluster.new({ nods: 2 })),
    wrong: await refused(() => Cluster.new({ nodes: "many" })),
    noConfig: await refused(() => Cluster.new(5)),
    constructor: await refused(() => new Cluster({})),
  };
  const changed = cluster.command("digest") !== before;
  await cluster.send("PutItem", { ...song("a", "b", 1, "c", { ["__proto__"]: { S: "x" }, none: undefined, d: deep(31) }) });
  const { Item } = await cluster.send("GetItem", { TableName: "Music", Key: at, ConsistentRead: true });
  cluster.free();
  const seen = {
    changed,
    names: Object.keys(Item).sort(),
    prototype: Object.getPrototypeOf(Item) === Object.prototype,
    freed: await refused(() => cluster.send("ListTables")),
  };
  const is = (name, pattern, error) => {
    assert.equal(error.name, name, error.message);
    assert.ok(error.isError);
    assert.match(error.message, pattern);
  };
  is("ValidationException", /'TableName' is required|tableName/, errors.missing);
  is("ValidationException", /./, errors.nothing);
  is("SerializationException", /^/, errors.aText);
  is("SerializationException", /NUMBER_VALUE cannot be converted to String/, errors.number);
  is("TypeError", /the input\.Limit: NaN/, errors.nan);
  is("TypeError", /the input\.Item\.list\.L\[0\]\.S: a function/, errors.aFunction);
  is("TypeError", /the input\.Item: a Map/, errors.aMap);
  is("TypeError", /the input\.Item\.d\.S: a Date/, errors.aDate);
  is("SerializationException", /structure or map/, errors.bytes);
  is("SerializationException", /Base64/, errors.base64);
  is("ValidationException", /Nesting Levels/, errors.deep);
  is("ValidationException", /Nesting Levels/, errors.deeper);
  is("ValidationException", /Nesting Levels/, errors.circle);
  is("ResourceNotFoundException", /not found/, errors.elsewhere);
  is("Error", /^mine$/, errors.throws);
  is("TypeError", /operation must be a string/, errors.operation);
  is("TypeError", /an array/, errors.requests);
  is("RingscopeError", /no command/, errors.line);
  assert.equal(errors.line.kind, "invalid");
  is("RingscopeError", /^line 2: /, errors.lines);
  is("TypeError", /the command must be a string/, errors.noText);
  is("TypeError", /0 or more/, errors.time);
  is("TypeError", /a number of milliseconds/, errors.noTime);
  is("RingscopeError", /end of virtual time/, errors.end);
  is("TypeError", /takes a function/, errors.listener);
  is("RingscopeError", /not a Ringscope snapshot/, errors.snapshot);
  assert.equal(errors.snapshot.kind, "damaged");
  is("TypeError", /Uint8Array/, errors.noSnapshot);
  is("RingscopeError", /lower N/, errors.config);
  is("TypeError", /nods/, errors.unknown);
  is("TypeError", /many/, errors.wrong);
  is("TypeError", /must be an object/, errors.noConfig);
  is("TypeError", /await Cluster\.new/, errors.constructor);
  assert.equal(seen.changed, false);
  assert.deepEqual(seen.names, ["__proto__", "artist", "d", "label", "song", "year"]);
  assert.ok(seen.prototype);
  is("TypeError", /was freed/, seen.freed);
});

test.main("files are imported as text and as bytes", async () => {
  const cluster = await fresh();
  const text = "id;price\na;1,5\nb;2\n;3\n";
  const report = cluster.import(text, { table: "Prices", key: "id", numbers: true });
  const { buffer } = new TextEncoder().encode('{"Item":{"id":{"S":"c"},"price":{"N":"4"}}}\n');
  const again = cluster.import(buffer, { table: "Prices" });
  const { Items } = cluster.sendSync("Scan", { TableName: "Prices", ConsistentRead: true });
  const seen = {
    report: [report.table, report.keys, report.imported, report.rejected, report.errors[0].line],
    again: again.imported,
    prices: Items.map((item) => item.price.N).sort(),
    unknown: (await refused(() => cluster.import(text, { tabel: "Prices" }))).name,
    empty: (await refused(() => cluster.import(""))).name,
    number: (await refused(() => cluster.import(5))).name,
  };
  assert.deepEqual(seen, {
    report: ["Prices", ["id"], 2, 1, 4],
    again: 1,
    prices: ["1.5", "2", "4"],
    unknown: "TypeError",
    empty: "RingscopeError",
    number: "TypeError",
  });
});

test.main("lines go back in a run that has a record", async () => {
  const cluster = await fresh();
  await cluster.send("PutItem", song("Acme", "One", 1, "Blue"));
  const key = { TableName: "Music", Key: { artist: { S: "Acme" }, song: { S: "One" } }, ConsistentRead: true };
  const there = await cluster.send("GetItem", key);
  cluster.command("undo\nundo");
  const gone = await cluster.send("GetItem", key);
  const bare = await fresh({ record: false });
  await bare.send("PutItem", song("Acme", "One", 1, "Blue"));
  const nowhere = await refused(() => bare.command("undo"));
  const kept = await bare.send("GetItem", key);
  const seen = { there: "Item" in there, gone: "Item" in gone, nowhere: nowhere.name, kept: "Item" in kept };
  assert.deepEqual(seen, { there: true, gone: false, nowhere: "RingscopeError", kept: true });
});

test.main("a broken invariant is reported, and other clusters still work", async () => {
  const { Engine } = await imported("engine.js");
  const [cluster, other] = [await fresh(), await fresh()];
  const { command } = Engine.prototype;
  // No caller of ours sends such bytes.
  Engine.prototype.command = function () {
    return this.send(new Uint8Array([1, 0, 0, 0, 65, 9]));
  };
  const first = await refused(() => cluster.command("nodes"));
  Engine.prototype.command = command;
  const seen = {
    first,
    then: await refused(() => cluster.send("ListTables")),
    other: await other.send("ListTables"),
  };
  assert.equal(seen.first.name, "BrokenInvariantError");
  assert.match(seen.first.message, /read\.rs.*a bug/s);
  assert.equal(seen.then.name, "BrokenInvariantError");
  assert.deepEqual(seen.other, { TableNames: ["Music"] });
});

test.main("a request in JSON text follows earlier requests, and gets the status and body of HTTP", async () => {
  const cluster = await fresh();
  cluster.send("PutItem", song("Nina", "Sinnerman", 1965, "Philips"));
  const [found, missing, wrong] = [
    await cluster.request("Scan", '{"TableName":"Music","ConsistentRead":true}'),
    await cluster.request("Scan", '{"TableName":"Films"}'),
    await refused(() => cluster.request("Scan", { TableName: "Music" })),
  ];
  assert.deepEqual([found.status, JSON.parse(found.body).Count], [200, 1]);
  assert.equal(missing.status, 400);
  assert.match(JSON.parse(missing.body).__type, /#ResourceNotFoundException$/);
  assert.equal(wrong.name, "TypeError");
});

test.main("in Node, an error in a listener is uncaught, and the other listeners get the event", () => {
  const program = `
    import { Cluster } from "./api/node.js";
    const cluster = await Cluster.new();
    process.on("uncaughtException", ({ message }) => console.log(message));
    const end = cluster.subscribe(() => { end(); throw new Error("thrown"); });
    cluster.subscribe(({ type }) => type === "commanded" && console.log(type));
    cluster.command("crash B");`;
  const options = { cwd: fromXtask("RINGSCOPE_DIST"), encoding: "utf8" };
  assert.equal(execFileSync(process.execPath, ["--input-type=module", "--eval", program], options), "commanded\nthrown\n");
});

test.main("in a page, importing mounts nothing, and listeners may call the cluster, and may throw", async (t) => {
  const browser = await launch();
  t.after(() => browser.close());
  const page = await newPage(browser);
  const url = address("blank.html");
  await page.route(url, (route) => route.fulfill({ contentType: "text/html", body: "<title>blank</title>" }));
  await page.goto(url);
  const seen = await page.evaluate(async ([module, table, put]) => {
    const cluster = await (await import(module)).Cluster.new({ seed: 7 });
    await cluster.send("CreateTable", table);
    const received = [];
    const uncaught = [];
    addEventListener("error", (event) => {
      uncaught.push(event.error.message);
      event.preventDefault();
    });
    cluster.subscribe(({ type }) => {
      if (type === "crashed") throw new Error("mine");
    });
    cluster.subscribe(({ type, seq }) => {
      received.push(seq);
      if (type === "crashed") cluster.sendSync("PutItem", put);
    });
    cluster.command("crash E\nslow A 1ms");
    return { uncaught, received, mounted: document.body.children.length };
  }, [address("api/ringscope.js"), MUSIC, song("Acme", "One", 1, "Blue")]);
  const { uncaught, received, mounted } = seen;
  assert.deepEqual(uncaught, ["mine"]);
  assert.ok(received.length > 20 && received.every((seq, at) => at === 0 || seq === received[at - 1] + 1));
  assert.equal(mounted, 0);
  assert.deepEqual(page.complaints, []);
});
