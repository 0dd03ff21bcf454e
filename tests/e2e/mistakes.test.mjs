// Mistakes of the user or of the page: each gets a clear message next to where it was made. Those about
// snapshots are in snapshots.test.mjs.

import assert from "node:assert/strict";
import { browser, loaded } from "./suite.mjs";
import { newPage, sharedPage, test } from "./support.mjs";
import { command, digests, newTable, openLoaded, problem, put, refused } from "./page.mjs";

test.full("invalid input is reported beside its field, and stays there", async () => {
  const page = await loaded();
  const before = (await digests(page)).state;
  const cases = [
    [{ key: "" }, /empty/],
    [{ key: "k".repeat(2049) }, /2,?049 bytes.*2,?048/],
    [{ item: "{not json" }, /line 1/],
    [{ item: "[1, 2]" }, /object/],
    [{ item: '{"iata": 5}' }, /"iata" is 5 in the item but/],
    [{ item: `{"n": ${"1".repeat(39)}}` }, /38/],
  ];
  for (const [wrong, pattern] of cases) {
    await put(page, wrong);
    await problem(page, pattern);
    if (wrong.item) assert.equal(await page.inputValue("#item"), wrong.item);
  }
  const lines = [
    ["fly DEN", /no command "fly"/],
    ["crash Q", /no node Q/],
    ["put Airports DEN {}", /quotes/],
    ["put Airports DEN '{}' w=4", /W = 4.*N = 3/],
    ["set r=9", /R = 9.*N = 3/],
    ["put 'air ports' DEN '{}'", /air ports/],
    ["restore 'no such'", /no snapshot/],
  ];
  for (const [line, pattern] of lines) {
    await command(page, line);
    await refused(page, "command-problem", pattern);
    assert.equal(await page.inputValue("#command"), line);
  }
  await page.click("#cluster-chip > summary");
  await page.locator("#cluster-chip").getByText("More options").click();
  for (const [field, value, pattern] of [
    ["new-nodes", "2", /N = 3 needs 3 nodes/],
    ["new-w", "5", /W = 5 needs 5 replicas, but N = 3/],
    ["new-r", "0", /at least 1/],
    ["new-vnodes", "many", /Vnodes per node: enter a whole number/],
  ]) {
    const good = await page.inputValue(`#${field}`);
    await page.fill(`#${field}`, value);
    await page.click("#new-cluster");
    await refused(page, "new-problem", pattern);
    await page.fill(`#${field}`, good);
  }
  assert.equal((await digests(page)).state, before);
  assert.deepEqual(page.complaints, []);
});

test("if the page crashes, it says so and offers the session log", async () => {
  const page = await loaded();
  await command(page, "crash B");
  await page.evaluate(() => {
    try {
      window.wasmBindings.fail_on_purpose();
    } catch {
      // A panic ends in a trap, after the page has been notified.
    }
  });
  assert.match(await page.locator(".failure h1").textContent(), /has stopped working/);
  const log = await page.inputValue(".failure textarea");
  assert.match(log, /^cluster nodes=5/);
  assert.match(log, /put Airports DEN/);
  assert.match(log, /crash B\s*$/);
});

test("without WebAssembly, the page explains why it cannot start", async () => {
  const page = await newPage(browser);
  await page.route("**/*.wasm*", (route) => route.abort());
  await page.goto((await import("./support.mjs")).address());
  await page.waitForFunction(() => document.documentElement.dataset.failed === "true");
  assert.match(await page.locator("#loading-words").textContent(), /could not be loaded/);
});

test("if the sample data cannot be fetched, the page says so, and the user can try again", async () => {
  const page = await newPage(browser);
  let denied = true;
  await page.route("**/airports.json", (route) => (denied ? route.abort() : route.fallback()));
  await openLoaded(page);
  await newTable(page);
  await page.click("#load");
  await page.waitForSelector(".sample .problem");
  assert.match(await page.locator(".sample .problem").textContent(), /could not be loaded/);
  await page.unroute("**/airports.json");
  await page.route("**/airports.json", (route) =>
    denied ? route.fulfill({ body: "<html>not found</html>" }) : route.fallback(),
  );
  await page.click(".sample button");
  await page.waitForFunction(() =>
    /cannot be read/.test(document.querySelector(".sample .problem")?.textContent),
  );
  denied = false;
  await page.click(".sample button");
  await page.waitForSelector("#sample-loaded", { state: "attached" });
});

test("a question in an error message gets no full stop after it", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page, "?scenario=carsh%20B");
  assert.match(await page.textContent("#address-mistakes"), /Did you mean crash\? The commands/);
});
