// Whether the run is linearizable: the verdict in History, and the way to the requests that it names.

import assert from "node:assert/strict";
import { browser, loaded } from "./suite.mjs";
import { sharedPage, test } from "./support.mjs";
import { openLoaded, says, show } from "./page.mjs";

// A write that has reached one replica of three: one read returns it, and the next one does not.
const STALE = `cluster nodes=3 vnodes=4 n=3 r=2 w=2 seed=7 network=ideal repair=async timestamps=quorum handoff=off
put Airports SEA '{"gates":100}'
client2: get Airports SEA
client3: get Airports SEA
client3: get Airports SEA
run
get Airports SEA
get Airports SEA
put Airports SEA '{"gates":110}' wait=false
run 2500us
link A B loss=100 oneway=true
link A C loss=100 oneway=true
run 1ms
heal
link A C latency=20ms
link B C latency=20ms
client2: get Airports SEA
heal
link A C latency=20ms
client3: get Airports SEA`;

test("a run with one write is linearizable", async () => {
  const page = await loaded();
  await show(page, "events");
  await page.click("#check-run");
  assert.match(await page.locator("#verdict").textContent(), /^Linearizable/);
  assert.deepEqual(page.complaints, []);
});

test.main("a stale read is reported, and a click opens it", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page, `?scenario=${encodeURIComponent(STALE)}`);
  await show(page, "events");
  await page.click("#check-run");
  assert.match(await page.locator("#verdict").textContent(), /^Not linearizable/);
  const why = await page.locator("#linearizable .why").textContent();
  assert.match(why, /^Read #8 returned the old value after read #7 had returned the new one\.$/);
  const clock = () => page.getAttribute("#clock", "title");
  const end = await clock();
  await page.getByRole("button", { name: /: #7 get/ }).click();
  assert.notEqual(await clock(), end);
  await says(page, /^Read succeeded.* votes: A, B\./);
  assert.deepEqual(page.complaints, []);
});
