// Addresses, links, course pages and JavaScript programs from commit e3afa22 work in every later version.
// docs/compatibility.md lists the promises; tests/compatibility has the files that were made with that commit.
//
// The tests read the cluster's state through <ring-scope> and the scenario language, so a new design of the page does
// not break them.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { after, afterEach, before } from "node:test";
import { build } from "esbuild";
import { address, closePages, launch, newPage, open, test } from "./support.mjs";
import { attackWith, codeOf, verdict } from "./build/screen.mjs";
import { upgraded } from "./lesson.mjs";
import { command, newest, show as showTab } from "./page.mjs";
import { has, store, usable } from "./saving.mjs";

const kept = (name, encoding) => readFile(new URL(`../compatibility/${name}`, import.meta.url), encoding);

const COURSE = `<!doctype html>
<title>A course page</title>
<link rel="icon" href="data:,">
<script src="${address("ring-scope.js")}" defer></script>
<main></main>`;

let browser, server, site;

before(async () => {
  browser = await launch();
  const sdk = await build({
    stdin: { contents: 'export * from "@aws-sdk/client-dynamodb";', resolveDir: import.meta.dirname },
    bundle: true,
    write: false,
    format: "esm",
  });
  const files = {
    "/": ["text/html", COURSE],
    "/lesson.md": ["text/markdown", upgraded(await kept("lesson.md", "utf8"))],
    "/lecture.txt": ["text/plain", "cluster nodes=4 seed=9\nput T k '{\"n\":1}'\ncrash B\n"],
    "/sdk.js": ["text/javascript", sdk.outputFiles[0].text],
    "/handler.js": ["text/javascript", await (await fetch(address("sdk/handler.js"))).text()],
  };
  server = createServer(({ url }, response) => {
    const [type, text] = files[url];
    const headers = { "content-type": `${type}; charset=utf-8`, "access-control-allow-origin": "*" };
    response.writeHead(200, headers).end(text);
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  site = `http://127.0.0.1:${server.address().port}/`;
});
after(async () => {
  await browser?.close();
  server?.close();
});
afterEach(closePages);

/** A page of another site, in which `show(attributes)` puts one cluster, and resolves when that is ready. */
async function course() {
  const page = await newPage(browser);
  await page.goto(site);
  await page.evaluate(async () => {
    await customElements.whenDefined("ring-scope");
    window.received = [];
    for (const type of ["ready", "resize", "state", "goal"]) {
      document.addEventListener(type, ({ detail }) => received.push(detail), true);
    }
    window.show = (attributes) => {
      window.scope = document.createElement("ring-scope");
      for (const [name, value] of Object.entries(attributes)) scope.setAttribute(name, value);
      received.length = 0;
      document.querySelector("main").replaceChildren(scope);
    };
  });
  const receives = (type) => page.waitForFunction((type) => received.findLast((it) => it.type === type), type);
  const line = (text) =>
    page.evaluate((text) => scope.command(text).then((it) => `${it.outcome}: ${it.text}`, String), text);
  return {
    page,
    receives: async (type) => (await receives(type)).jsonValue(),
    show: async (attributes) => {
      await page.evaluate((attributes) => show(attributes), attributes);
      await receives("ready");
      return page.frames().find((frame) => frame.url().startsWith(address()));
    },
    /** Returns the output of a line. */
    line,
    /** Returns the nodes that are up. */
    up: async () => [...(await line("nodes")).matchAll(/^(?:done: )?([A-Z]) up/gm)].map(([, node]) => node),
  };
}

/** Returns the parameters that the page reports as wrong, in any language. */
const mistakes = async (frame) =>
  (await frame.locator("body").innerText()).match(/\b(show|hide|theme|motion|lang|projector|speed|autoplay|panel|seed)=\w+/g) ?? [];

test.main("<ring-scope> reads its attributes and sends its messages, and the page reads its URL parameters", async () => {
  const { page, receives, show, line } = await course();
  const cluster = { nodes: "7", n: "3", r: "1", w: "3", seed: "42" };
  const look = { show: "console,faults", hide: "trace", theme: "dark", motion: "reduce", lang: "de", projector: "true" };
  const frame = await show({ ...cluster, ...look, speed: "max", autoplay: "true", panel: "faults", title: "Seven", height: "300" });
  assert.match((await receives("ready")).version, /^\d+\.\d+/);
  assert.ok((await receives("resize")).height > 0);
  assert.deepEqual(await mistakes(frame), []);
  assert.equal(await frame.evaluate(() => document.documentElement.lang), "de");
  assert.equal(await page.evaluate(() => scope.shadowRoot.querySelector("iframe").title), "Seven");
  const dark = await frame.evaluate(() => getComputedStyle(document.body).backgroundColor.match(/\d+/g).slice(0, 3));
  assert.ok(dark.every((part) => part < 100), `the background is rgb(${dark})`);

  // N = 3, W = 3 and R = 1: without one replica no write succeeds, and every read does.
  const owners = [...(await line("replicas Airports DEN")).matchAll(/^(?:done: )?([A-G]) replica \d/gm)].map(([, node]) => node);
  assert.equal(owners.length, 3);
  assert.match(await line(`crash ${owners[0]}`), /^done/);
  assert.match(await line("put Airports DEN '{}'"), /^failed/);
  assert.match(await line("get Airports DEN"), /^done: .*"DEN"/s);
  await page.waitForFunction(() => received.findLast(({ type }) => type === "state")?.down.length === 1);
  const state = await receives("state");
  assert.deepEqual([...state.up, ...state.down].sort(), ["A", "B", "C", "D", "E", "F", "G"]);
  assert.deepEqual(["now", "playing", "running", "answer"].map((name) => typeof state[name]), ["number", "boolean", "number", "string"]);
  assert.match(await line("explode B"), /^Error: .*explode/);
});

test.main("a URL can set a scenario (as text or as a file), a seed, and a lecturer's own lesson", async () => {
  const { receives, show, line, up } = await course();
  for (const scenario of [`${site}lecture.txt`, "cluster nodes=4 seed=9\nput T k '{\"n\":1}'\ncrash B"]) {
    await show({ scenario, speed: "max" });
    assert.deepEqual(await up(), ["A", "C", "D"]);
    assert.match(await line("replicas T k"), /"n":1/);
  }

  assert.deepEqual(await mistakes(await show({ theme: "blue", speed: "max" })), ["theme=blue"]);
  const digests = [];
  for (const seed of ["5", "5", "6"]) {
    const frame = await show({ seed, autoplay: "false" });
    assert.deepEqual(await mistakes(frame), []);
    digests.push(await line("digest"));
  }
  assert.equal(digests[0], digests[1]);
  assert.notEqual(digests[0], digests[2]);

  const frame = await show({ lesson: `${site}lesson.md`, speed: "max" });
  await frame.getByText("One replica is down").first().waitFor();
  const goal_words = frame.getByText(/A client writes with W=3/).first();
  while (!(await goal_words.isVisible())) await frame.click("#step-next");
  assert.deepEqual(await up(), ["A", "B"]);
  assert.match(await line("put Cities rome '{\"hills\":8}' w=3"), /^failed/);
  assert.match(await line("put Cities rome '{\"hills\":8}'"), /^done/);
  const { goal, goals, reached } = await receives("goal");
  assert.deepEqual({ goal, goals, reached }, { goal: 1, goals: 1, reached: true });
});

test.main("links open the run that was shared", async () => {
  const { show, line, up } = await course();
  const links = JSON.parse(await kept("links.json", "utf8"));
  for (const name of ["stale", "sample-data"]) {
    const link = links.find((link) => link.name === name);
    await show({ run: link.fragment.slice("run=".length) });
    assert.deepEqual(await up(), link.up, name);
  }
  // After all airports had been loaded, this one was written again.
  assert.match(await line("replicas Airports DEN"), /"visits":2/);
});

test.main("the AWS SDK sends requests to a cluster in the page through its handler", async () => {
  const { page, show } = await course();
  await show({ speed: "max" });
  const [city, error] = await page.evaluate(async () => {
    const [{ DynamoDBClient, GetItemCommand }, { RingscopeHandler }] = await Promise.all([import("/sdk.js"), import("/handler.js")]);
    const client = new DynamoDBClient({
      region: "us-east-1",
      credentials: { accessKeyId: "any", secretAccessKey: "any" },
      requestHandler: new RingscopeHandler(document.querySelector("ring-scope")),
    });
    const get = (TableName) => client.send(new GetItemCommand({ TableName, Key: { iata: { S: "DEN" } } }));
    const { Item } = await get("Airports");
    return [Item.city.S, await get("Nowhere").catch(({ name }) => name)];
  });
  assert.deepEqual([city, error], ["Denver", "ResourceNotFoundException"]);
});

test.main("snapshots stored by an earlier version are listed and restored", async () => {
  const page = await newPage(browser);
  const storage = JSON.parse(await kept("storage.json", "utf8"));
  await page.addInitScript((storage) => {
    for (const [key, text] of Object.entries(storage)) localStorage.setItem(key, text);
  }, storage);
  await open(page);
  assert.equal(await page.evaluate(() => document.documentElement.lang), "de", "the chosen language");
  await command(page, "restore 'before the lecture'");
  await command(page, "replicas Music Acme/A1");
  assert.match(await newest(page), /"year":1999/);
  assert.deepEqual(page.complaints, []);
});

test.main("the JavaScript API has every member, and restores its snapshots", async () => {
  const page = await newPage(browser);
  const url = address("blank.html");
  await page.route(url, (route) => route.fulfill({ contentType: "text/html", body: "<title>blank</title>" }));
  await page.goto(url);
  const snapshot = (await kept("api.snapshot")).toString("base64");
  const seen = await page.evaluate(async ([module, snapshot]) => {
    const { Cluster, DynamoDBServiceException, RingscopeError, load } = await import(module);
    await load();
    const spans = { timeout: "1s", gossip: "1s", anti_entropy: "5s" };
    const modes = { quorum: "strict", handoff: "on", repair: "async", timestamps: "wall", collection: "on", throttling: "on", balancer: "off" };
    const shape = { nodes: 5, vnodes: 8, placement: "random", n: 3, r: 2, w: 2, seed: 7n, network: "lan", routing: "round-robin" };
    const cluster = await Cluster.new({ ...shape, ...modes, ...spans, record: true });
    const notice = cluster.restore(Uint8Array.from(atob(snapshot), (letter) => letter.charCodeAt(0)));
    const events = [];
    const end = cluster.subscribe(({ type }) => events.push(type));
    cluster.command("restart B");
    cluster.advance(10_000);
    const read = { TableName: "Music", ConsistentRead: true };
    const { Items } = await cluster.send("Scan", read);
    const { Count } = cluster.sendSync("Scan", read);
    const [first, second] = cluster.sendAll([["Scan", read], ["Scan", { TableName: "Nowhere" }]]);
    end();
    const refused = (work) => {
      try {
        return work();
      } catch (error) {
        return error;
      }
    };
    const again = await Cluster.new({ record: false });
    again.restore(cluster.snapshot().buffer);
    const seen = {
      notice: typeof notice,
      songs: Items.map(({ song }) => song.S).sort(),
      cover: Items.flatMap(({ cover }) => (cover ? [...cover.B] : [])),
      counts: [Count, first.value.Count, again.sendSync("Scan", read).Count],
      isOfClass: [second.reason instanceof DynamoDBServiceException, refused(() => cluster.command("fly")) instanceof RingscopeError],
      events: ["restarted", "asked", "answered"].filter((type) => events.includes(type)),
      now: cluster.now > 10_000,
    };
    // Since version 0.2.0.
    const { imported } = cluster.import("id;city\nSEA;Seattle\n", { table: "Cities", key: "id" });
    const { status, body } = await cluster.request("Scan", '{"TableName":"Cities"}');
    seen.added = [imported, status, JSON.parse(body).Count];
    cluster.free();
    return seen;
  }, [address("api/ringscope.js"), snapshot]);
  assert.ok(["undefined", "string"].includes(seen.notice));
  assert.deepEqual(seen.songs.slice(0, 3), ["A1", "B1", "C1"]);
  assert.deepEqual(seen.cover, [0, 1, 255]);
  assert.equal(new Set(seen.counts).size, 1);
  assert.deepEqual(seen.isOfClass, [true, true]);
  assert.deepEqual(seen.events, ["restarted", "asked", "answered"]);
  assert.ok(seen.now);
  assert.deepEqual(seen.added, [1, 200, 1]);
  assert.deepEqual(page.complaints, []);
});

test.main("the JavaScript API takes the settings of version 0.3.0", async () => {
  const page = await newPage(browser);
  await page.goto(address("lecturers/"));
  const leases = { lease: "1s", margin: 2, ask_peers: "off", heartbeat: "100ms", log_entries: 8 };
  const partitions = { partitions: 2, partition_writes: 500, partition_kb: 100, split_after: "2s" };
  for (const settings of [
    { routing: "healthy", timestamps: "arrival", collection: "grace", grace: "10s" },
    { replication: "leader", ...leases, ...partitions },
  ]) {
    const replicas = await page.evaluate(async ([module, settings]) => {
      const cluster = await (await import(module)).Cluster.new(settings);
      await cluster.command(`put Seats 1A '{"name":"Ann"}'`);
      return cluster.command("replicas Seats 1A");
    }, [address("api/ringscope.js"), settings]);
    assert.match(replicas, settings.replication ? /leader, up: .*Ann/ : /replica \d, up: .*Ann/);
  }
});

test.main("a link of version 0.3.0 opens two configurations side by side", async () => {
  const page = await newPage(browser);
  await open(page, (await kept("0.3.0/sides.txt", "utf8")).trim());
  await page.locator("dialog[open]", { hasText: /Dynamo \(2007\).*DynamoDB \(2022\)/s }).waitFor();
  assert.deepEqual(page.complaints, []);
});

for (const [commit, names, configurations, points] of [
  ["77c48607", /r=1 w=1.*DynamoDB \(2022\)/s, ["Configuration 1", "Configuration 3"], "6 of 6 points"],
  // This link has only two configurations, so the dialog offers no choice.
  ["08ea4a00", /Dynamo \(2007\).*DynamoDB \(2022\)/s, [], "5 of 5 points"],
]) {
  test.main(`links of commit ${commit} show a solution, and two configurations side by side`, async () => {
    const [, , solution, sides] = JSON.parse(await kept(`${commit}/page/links.json`, "utf8"));
    const page = await newPage(browser);
    await open(page, solution.address);
    await page.locator("#status", { hasText: solution.status }).waitFor();
    await open(page, sides.address);
    await page.locator("dialog[open]", { hasText: names }).waitFor();
    assert.deepEqual(await page.locator("dialog[open] option:checked").allTextContents(), configurations);
    assert.deepEqual(page.complaints, []);
  });

  test.main(`homework that commit ${commit} has stored keeps its points`, async () => {
    const page = await newPage(browser);
    await page.route("**/assignment.json", async (route) => route.fulfill({ body: await kept(`${commit}/homework/assignment.json`) }));
    const storage = JSON.parse(await kept(`${commit}/homework/storage.json`, "utf8"));
    await open(page);
    await page.evaluate((storage) => Object.assign(localStorage, storage), storage);
    await open(page, "?assignment=assignment.json");
    await page.locator("#homework-score", { hasText: points }).waitFor();
    assert.deepEqual(page.complaints, []);
  });
}

/** Returns a tab with both storages as commit 08ea4a00 left them, and what they must give. */
async function returningReader() {
  const files = ["storage", "session-storage", "storage-expected"].map((name) => kept(`08ea4a00/page/${name}.json`, "utf8"));
  const [local, session, expected] = (await Promise.all(files)).map((text) => JSON.parse(text));
  const page = await newPage(browser, { isNew: true });
  await page.goto(address("lecturers/"));
  await page.evaluate(([local, session, path]) => {
    Object.assign(localStorage, local);
    // These keys name the path of the page, which was "/".
    for (const [key, text] of Object.entries(session)) sessionStorage.setItem(key.replace(/(?<=tab|place)\//, path), text);
  }, [local, session, new URL(address()).pathname]);
  return { page, expected };
}

test.main("a tab of commit 08ea4a00 keeps its cluster, and its lesson opens", async () => {
  const { page, expected } = await returningReader();
  const { down, tables } = expected.session["#panel=item"];
  await open(page, "#panel=item");
  await page.locator("#item-rows", { hasText: "cora" }).waitFor();
  await command(page, "nodes");
  assert.deepEqual((await newest(page)).match(/^[A-Z](?= down)/gm), down);
  for (const { id, port, v } of tables.Ferries) {
    await command(page, `replicas Ferries ${id.S}`);
    assert.match(await newest(page), new RegExp(`"port":"${port.S}","v":${v.N}`));
  }
  assert.match(await page.textContent("#item-rows"), /baltic\s*deleted/);

  // The step is not promised, because a lesson can be rewritten.
  await open(page, "?lesson=05-stale-read");
  await page.waitForSelector("#lesson-title");
  assert.deepEqual(page.complaints, []);
});

test.main("a browser of commit 08ea4a00 keeps its theme and its drafts", async () => {
  const { page, expected } = await returningReader();
  const { code, lesson, assignment } = expected.drafts;
  await open(page, "#panel=code");
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).colorScheme), expected.theme);
  assert.equal(await page.inputValue("#code-text.pce-textarea"), code);
  await showTab(page, "lessons");
  await page.click("#write-lesson");
  assert.equal(await page.inputValue("#lesson-text.pce-textarea"), lesson);
  await page.click("#close-dialog");
  await page.click("#open-assign");
  await page.locator("#assigned li", { hasText: assignment.tasks[0] }).waitFor();
  assert.equal(await page.inputValue("#assignment-title"), assignment.title);
  assert.deepEqual(page.complaints, []);
});

test.main("a place of format 1 continues its lesson, with its answer and its run", async () => {
  const page = await newPage(browser);
  const [stored, body] = [JSON.parse(await kept("place-1/storage.json", "utf8")), upgraded(await kept("lesson.md", "utf8"))];
  await page.route("**/course/lesson.md", (route) => route.fulfill({ body, contentType: "text/plain" }));
  await page.goto(address("icon.svg"));
  await page.evaluate((stored) => void Object.assign(localStorage, stored), stored);
  await open(page, "?lesson=course/lesson.md");
  await page.locator("#goal-1.is-reached").waitFor();
  assert.match(await page.textContent(".said"), /The write waits until C is back/);
  assert.match(await page.getAttribute('.ring [data-node="0"]', "aria-label"), /hills 8/);
  assert.deepEqual([await page.locator("#lesson-lost").count(), page.complaints], [0, []]);
});

test.main("a saved cluster of format 1 opens with the items of its checkpoint and of its log", async () => {
  const page = await newPage(browser);
  await page.goto(address("icon.svg"));
  await store(page, JSON.parse(await kept("cluster-1/database.json", "utf8")));
  await open(page);
  await usable(page);
  assert.deepEqual([await has(page, "Ferries", "cora"), await has(page, "Ferries", "baltic"), await has(page, "Ports", "kiel")], [true, false, true]);
  assert.deepEqual(page.complaints, []);
});

test.main("a browser and the links of version 0.5.0 keep their code and their lesson", async () => {
  const { storage, code, lesson } = JSON.parse(await kept("0.5.0/page.json", "utf8"));
  const page = await newPage(browser);
  await page.goto(address("icon.svg"));
  await page.evaluate((storage) => void Object.assign(localStorage, storage), storage);
  await open(page, "?build=disk");
  await verdict(page, /You have won/);
  assert.match(await codeOf(page), /^\/\/ Zoë's draft/);
  await open(page, "?seed=1#panel=code");
  assert.equal(await page.inputValue("#code-text.pce-textarea"), "// Zoë's sample");
  await open(page, code);
  assert.match(await codeOf(page), /^\/\/ Zoë's link/);
  await open(page, lesson);
  await page.locator("#lesson-title", { hasText: "Zoë" }).waitFor();
  assert.deepEqual(page.complaints, []);
});

test.main("a level of version 0.5.0 opens, and its solution passes", async () => {
  const [page, body] = [await newPage(browser), await kept("0.5.0/level.md", "utf8")];
  await page.route("**/course/level.md", (route) => route.fulfill({ body, contentType: "text/plain" }));
  await open(page, "?build=course/level.md");
  await attackWith(page, /```js solution\n(.*?)```/s.exec(body)[1], /survived/);
});

test.main("<ring-scope> shows a level by both attributes of version 0.5.0", async () => {
  const { show } = await course();
  for (const attribute of ["build", "level"]) {
    const frame = await show({ [attribute]: "disk" });
    await frame.getByRole("button", { name: "Attack my code" }).waitFor();
  }
});

test.main("a level of version 0.6.0 begins with its shell, and its solution passes", async () => {
  const [page, body] = [await newPage(browser), await kept("0.6.0/level.md", "utf8")];
  await page.route("**/course/level.md", (route) => route.fulfill({ body, contentType: "text/plain" }));
  await open(page, "?build=course/level.md");
  await page.waitForSelector("#attack");
  assert.match(await codeOf(page), /^const put.*function get\(key\) \{/s);
  await attackWith(page, /```js solution\n(.*?)```/s.exec(body)[1], /survived/);
});

test.main("the JavaScript API takes the settings of version 0.6.0, and reports the load", async () => {
  const page = await newPage(browser);
  await page.goto(address("lecturers/"));
  const { queues, requests } = await page.evaluate(async (module) => {
    const settings = { placement: "even", capacity: 10, service: "fixed", queue: 2, late: "drop" };
    const cluster = await (await import(module)).Cluster.new(settings);
    for (const line of ["workload 1s rate=200 reads=100 retries=1", "run 5s"]) await cluster.command(line);
    return cluster.load();
  }, address("api/ringscope.js"));
  for (const member of ["node", "capacity", "waiting", "busy", "refused", "skipped"]) assert.ok(member in queues[0], member);
  assert.ok(queues[0].capacity === 10 && queues[0].refused > 0, JSON.stringify(queues));
  assert.ok(requests.failed > 0 && requests.retries > 0 && requests.failedAttempts.overloaded > 0, JSON.stringify(requests));
});

test.main("a figure of version 0.6.0 draws an exercise from its attributes", async () => {
  const page = await newPage(browser);
  await page.goto(site);
  await page.addScriptTag({ url: address("ring-figure.js") });
  await page.evaluate((html) => void (document.querySelector("main").innerHTML = html), await kept("0.6.0/figure.html", "utf8"));
  const figure = page.frameLocator("iframe");
  await figure.getByRole("button", { name: "Add E at 55" }).click();
  await figure.getByRole("button", { name: /answer/ }).click();
  await figure.locator("#view-keys figcaption", { hasText: "1 of 3 keys has moved" }).waitFor();
  await figure.getByRole("button", { name: /SVG/ }).waitFor();
});
