// Panels whose code loads after the page can be used: src/ui/parts.rs.

import assert from "node:assert/strict";
import { after, afterEach, before } from "node:test";
import { command, newest, rests, says, show } from "./page.mjs";
import { PARTS, closePages, launch, launchFirefox, newPage, open, test } from "./support.mjs";

const browsers = {};
before(async () => {
  browsers.chromium = await launch();
  browsers.firefox = await launchFirefox();
});
after(() => Promise.all(Object.values(browsers).map((browser) => browser.close())));
afterEach(closePages);

const PART = /_cluster\.wasm$/;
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
    // The run is paused and no other part arrives, so nothing else redraws the page.
    await hold(page, PARTS);
    const deliver = await hold(page, /_(inspect|late|shared)\.wasm$/);
    await open(page, "?autoplay=false");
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
    let isDown = true;
    await page.route(PART, (route) => (isDown ? route.abort() : route.continue()));
    await open(page, "#panel=faults");
    const alert = panel(page).getByRole("alert");
    await alert.waitFor();
    assert.match(await alert.textContent(), /could not be loaded/);
    isDown = false;
    await alert.getByRole("button", { name: "Try again" }).click();
    await fields(page).waitFor();
  });

  test(`${name}: a first visit needs none of the functions that load later`, async () => {
    const page = await newPage(browsers[name]);
    await holdRare(page);
    await useItems(page);
    // target/parts/rare.txt names them, and `cargo xtask profile` records anew what a first visit needs.
    assert.deepEqual(await early(page), []);
    assert.deepEqual(page.complaints, []);
  });

  test(`${name}: a function that is needed before its file has loaded is fetched at once`, async () => {
    const page = await newPage(browsers[name]);
    await holdRare(page);
    await useItems(page);
    await page.fill("#item", "{");
    await page.click("#put");
    await page.locator('#result[role="alert"]').waitFor();
    assert.equal((await early(page)).length, 1);
    assert.deepEqual(page.complaints, []);
  });
}

/** Holds back files until the returned function is called. */
async function hold(page, files) {
  let deliver;
  const delivered = new Promise((resolve) => (deliver = resolve));
  await page.route(files, async (route) => {
    await delivered;
    await route.continue();
  });
  return deliver;
}

/** Holds back the file of rare functions, unless the engine waits for it. */
const holdRare = (page) =>
  page.route(/_rare\.wasm$/, (route) => (route.request().resourceType() === "xhr" ? route.continue() : undefined));

/** Returns the rare functions that the engine had to wait for. */
const early = (page) =>
  page.evaluate(() => {
    const marks = performance.getEntriesByType("mark").map((mark) => mark.name);
    return marks.filter((name) => name.startsWith("rare function"));
  });

async function useItems(page) {
  await open(page);
  await rests(page);
  await show(page, "item");
  await page.fill("#key", "K");
  await page.fill("#item", "{}");
  for (const [button, words] of [["put", /^Write succeeded/], ["get", /^Read succeeded/]]) {
    await page.click(`#${button}`);
    await says(page, words);
    await rests(page);
  }
}
