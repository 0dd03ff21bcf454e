// Which code loads when: src/ui/shell/parts.rs and xtask/src/page/groups.rs.

import assert from "node:assert/strict";
import { after, afterEach, before } from "node:test";
import { doStep, predict, until } from "./lesson.mjs";
import { command, endsWith, newest, openLoaded, rests, says, show } from "./page.mjs";
import { PARTS, address, closePages, launch, launchFirefox, newPage, open, test } from "./support.mjs";

const browsers = {};
before(async () => {
  browsers.chromium = await launch();
  browsers.firefox = await launchFirefox();
});
after(() => Promise.all(Object.values(browsers).map((browser) => browser.close())));
afterEach(closePages);

const PART = /_cluster\.wasm/;
const BESIDE_LESSON = /_(?!(bg|basics|entrances|scripts|tasks|lessons)\.)\w+\.wasm/;
const panel = (page) => page.locator("#panel-faults");
const fields = (page) => panel(page).locator("#fault-node");

for (const name of ["chromium", "firefox"]) {
  test(`${name}: the part loads without being asked for`, async () => {
    const page = await newPage(browsers[name]);
    await open(page);
    await fields(page).waitFor({ state: "attached" });
    assert.ok(await panel(page).isHidden());
    assert.deepEqual(page.complaints, []);
  });

  test(`${name}: a panel says that it is loading until its part has loaded`, async () => {
    const page = await newPage(browsers[name]);
    const deliver = await hold(page, PART);
    await open(page, "#panel=faults");
    await panel(page).getByText("Loading …").waitFor();
    await command(page, "crash B");
    assert.match(await newest(page), /./, "the rest of the page works meanwhile");
    await show(page, "faults");
    deliver();
    await fields(page).waitFor();
    assert.equal(await panel(page).getByText("Loading …").count(), 0);
    assert.deepEqual(page.complaints, []);
  });

  test(`${name}: the inspector shows what was selected before its part has loaded`, async () => {
    const page = await newPage(browsers[name]);
    // The run is paused, and the part of the open tab does not arrive, so nothing else redraws the page.
    const deliver = await hold(page, PARTS);
    await hold(page, /_data\.wasm/);
    await open(page, "?autoplay=false#panel=query");
    await page.locator('.ring [aria-label^="Node B,"]').click();
    const inspector = page.locator("#inspector");
    await inspector.getByText("Loading …").waitFor();
    deliver();
    await inspector.getByText("Loading …").waitFor({ state: "detached" });
    assert.match(await inspector.textContent(), /Node B.*token range/s);
    assert.deepEqual(page.complaints, []);
  });

  test(`${name}: a part that cannot be fetched can be tried again`, async () => {
    const page = await newPage(browsers[name]);
    await failUntilClick(page, (route) => route.abort());
    await open(page, "#panel=faults");
    const alert = panel(page).getByRole("alert");
    await alert.waitFor();
    assert.match(await alert.textContent(), /could not be loaded/);
    await alert.getByRole("button", { name: "Try again" }).click();
    await fields(page).waitFor();
  });

  test(`${name}: a part whose first request fails is fetched again by itself`, async () => {
    const page = await newPage(browsers[name]);
    let requests = 0;
    await page.route(PART, (route) => (requests++ === 0 ? route.fulfill({ status: 503 }) : route.continue()));
    await open(page, "#panel=faults");
    await fields(page).waitFor();
    assert.equal(requests, 2);
  });

  test(`${name}: the bare page is usable with its main file alone`, async () => {
    const page = await newPage(browsers[name]);
    await hold(page, PARTS);
    await open(page, "#panel=item");
    await rests(page);
    await page.click('[data-step="w"]');
    await endsWith(page, /^Write succeeded/);
    await page.click('[data-step="c"]');
    await page.locator('.ring [aria-label*="down"]').first().waitFor();
    assert.deepEqual(page.complaints, []);
  });
}

test("a page instead of a part is a failure, not a broken part", async () => {
  const page = await newPage(browsers.chromium);
  await failUntilClick(page, (route) => route.fulfill({ body: "<!doctype html>" }));
  await open(page, "#panel=faults");
  await panel(page).getByRole("button", { name: "Try again" }).click();
  await fields(page).waitFor();
});

test("a script is usable with the files of its entrance", async () => {
  const page = await newPage(browsers.chromium);
  await hold(page, /_(?!(bg|basics|drawings|entrances|scripts|replays|run)\.)\w+\.wasm/);
  await open(page, `?scenario=${encodeURIComponent("cluster nodes=4\nput Cities rome '{}'\nget Cities rome")}`);
  await says(page, /^Read succeeded/);
  assert.deepEqual(page.complaints, []);
});

test("a lesson is usable with the files of its entrance, and no other cluster is shown before", async () => {
  const page = await newPage(browsers.chromium);
  await hold(page, BESIDE_LESSON);
  await open(page, "?lesson=05-stale-read");
  const shown = await page.evaluate(() => ["#lesson-title", "#status"].map((it) => document.querySelector(it).textContent));
  assert.match(shown[0], /Stale reads/);
  assert.match(shown[1], /The replicas of Flight 47 agree/);
  assert.deepEqual(page.complaints, []);
});

test("a lesson keeps its run with the files of its entrance alone", async () => {
  const page = await newPage(browsers.chromium);
  const deliver = await hold(page, BESIDE_LESSON);
  await open(page, "?lesson=05-stale-read");
  await until(page, "#question-1");
  await predict(page);
  await doStep(page);
  await page.waitForSelector("#goal-1.is-reached");
  await page.goto(address("icon.svg"));
  deliver();
  await open(page, "?lesson=05-stale-read");
  await page.locator("#goal-1 .event").first().click();
  await page.locator("#status", { hasText: "Write succeeded" }).waitFor();
  assert.equal(await page.locator("#lesson-lost").count(), 0);
});

test("a challenge is usable without the code of scripts, lessons and panels", async () => {
  const page = await newPage(browsers.chromium);
  await hold(page, /_(scripts|lessons|run|figure|views|shared)\.wasm/);
  await open(page, "?challenge=find-the-replicas");
  await page.click('.ring [data-node="2"]');
  await page.waitForSelector(".walk-key");
  assert.deepEqual(page.complaints, []);
});

test("DynamoDB's API, files and the lab load when they are first used", async () => {
  const page = await newPage(browsers.chromium);
  const fetched = [];
  page.on("request", (request) => fetched.push(...(request.url().match(/(?<=_)(api|files|encodings|compare|lab|editor)(?=\.wasm)/g) ?? [])));
  await open(page);
  await command(page, "get Airports DEN");
  await page.locator('html[data-parts="loaded"]').waitFor({ state: "attached" });
  assert.deepEqual(fetched, []);
  await command(page, "call ListTables");
  await page.locator("#commands").getByText(/TableNames.*Airports/).waitFor();
  assert.deepEqual(fetched, ["api"]);
});

test("typed commands keep their order while the code of one loads", async () => {
  const page = await newPage(browsers.chromium);
  const deliver = await hold(page, /_api\.wasm/);
  await open(page);
  await command(page, "call ListTables");
  await command(page, "crash B");
  deliver();
  await page.locator("#commands").getByText("crash B").waitFor();
  assert.match(await page.locator("#commands .transcript").textContent(), /crash B.*call ListTables/s);
});

test("a command can be typed before the code of the command bar has loaded", async () => {
  const page = await newPage(browsers.chromium);
  const deliver = await hold(page, PARTS);
  await open(page, "?autoplay=false");
  await page.keyboard.press("/");
  await page.locator("#command:focus").waitFor();
  await page.keyboard.type("put Airports k '{}'\n");
  deliver();
  await page.locator("#commands .transcript").getByText("put Airports k '{}'").waitFor();
  assert.equal(await page.locator("html[data-projector]").count(), 0, "the p was no shortcut");
});

test.full("a query says that the API is loading, and then that this has failed", async () => {
  const page = await newPage(browsers.chromium);
  const deliver = await hold(page, /_api\.wasm/, (route) => route.abort());
  await open(page, "#panel=query");
  await page.click("#find-items");
  await page.locator("#panel-item").getByText("Loading …").waitFor();
  deliver();
  await page.locator("#call-problem", { hasText: "could not be loaded" }).waitFor();
  await page.unroute(/_api\.wasm/);
  await page.click("#find-items");
  await page.locator("#panel-item table").waitFor();
});

test("a tab keeps its work when it reloads because its parts are gone", async () => {
  const page = await newPage(browsers.chromium);
  await openLoaded(page);
  await command(page, "crash B");
  await page.route(/_compare\.wasm/, (route) => route.fulfill({ status: 404 }));
  await show(page, "compare");
  await page.locator("#panel-compare").getByRole("alert").waitFor();
  await page.unroute(/_compare\.wasm/);
  await page.reload();
  await page.locator('.ring [aria-label^="Node B,"][aria-label*="down"]').waitFor();
});

test("a script that calls DynamoDB's API waits for its code", async () => {
  const page = await newPage(browsers.chromium);
  const script = `cluster\ntable Cities\ncall PutItem '{"TableName":"Cities","Item":{"id":{"S":"rome"}}}'\nget Cities rome`;
  await open(page, `?scenario=${encodeURIComponent(script)}`);
  await says(page, /^Read succeeded/);
  assert.equal(await page.locator("#address-mistakes").count(), 0);
});

/** Lets each request for the part fail until the first click. An attempt that was under way must not end the failure. */
async function failUntilClick(page, fail) {
  await page.addInitScript(() => addEventListener("click", () => (window.hasClicked = true), true));
  await page.route(PART, async (route) => ((await page.evaluate(() => window.hasClicked)) ? route.continue() : fail(route)));
}

/** Holds back files until the returned function is called. */
async function hold(page, files, answer = (route) => route.continue()) {
  let deliver;
  const delivered = new Promise((resolve) => (deliver = resolve));
  await page.route(files, async (route) => {
    await delivered;
    await answer(route);
  });
  return deliver;
}
