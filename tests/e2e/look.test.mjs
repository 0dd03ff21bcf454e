// The look of the page: its typeface, the colours of states, and what has to stay in view.

import assert from "node:assert/strict";
import { LAPTOP, inView } from "./in-view.mjs";
import { command, endsWith, openLoaded, show } from "./page.mjs";
import { browser } from "./suite.mjs";
import { address, newPage, open, ready, test } from "./support.mjs";

test("a typeface that arrives late moves neither the ring nor a control, and its signs are its own", async () => {
  const page = await newPage(browser, { viewport: LAPTOP });
  const { promise, resolve: deliver } = Promise.withResolvers();
  await page.route("**/figtree.woff2", (route) => promise.then(() => route.continue()));
  await page.goto(address("#start"), { waitUntil: "commit" });
  await ready(page);
  await page.locator('.door[data-plays="false"]').waitFor();
  const parts = [".ring .band", ".node-stores .node-rim >> nth=0", "#door-write", "#door-add", "#door-learn", "#door-explore"];
  const places = () => Promise.all(parts.map((it) => page.locator(it).boundingBox()));
  const before = await places();
  deliver();
  await page.waitForFunction(() => [...document.fonts].some((face) => face.status === "loaded"));
  assert.deepEqual(await places(), before);
  const widths = await page.evaluate(() => {
    const context = document.createElement("canvas").getContext("2d");
    context.font = '100px "Ringscope Figtree", monospace';
    return [..."→←✓✕✗≠≤≥▸◂▾⋯○★☆"].map((sign) => Math.round(context.measureText(sign).width));
  });
  assert.deepEqual([[...new Set(widths)], page.complaints], [[76], []]);
});

test.main("each box has the colour of its state on a large ring, and the time axis names what happened", async () => {
  const page = await newPage(browser, { viewport: LAPTOP });
  await openLoaded(page, "#explore");
  assert.ok((await page.locator(".ring .band").boundingBox()).width >= 400);
  for (const line of ["set handoff=off", "crash D", `put Flights 'Flight 47' '{"gate":30}'`]) await command(page, line);
  await endsWith(page, /^Write succeeded/);
  for (const line of ["restart D", "crash C"]) await command(page, line);
  const fills = await page.locator(".node-rim").evaluateAll((all) => all.map((it) => it.getAttribute("fill")));
  assert.deepEqual(fills, ["surface", "good-soft", "surface-2", "warn-soft", "surface"].map((name) => `var(--${name})`));
  assert.equal(await page.locator(".walk-owner, .item-name").count(), 0);
  assert.match(await page.textContent(".ticks span"), /C crashes$/);
  assert.deepEqual(page.complaints, []);
});

test("beside a view no button is cut off, the panel keeps its width, and an error of Compare is in view", async () => {
  const page = await newPage(browser, { viewport: { width: 1440, height: 900 } });
  await openLoaded(page, "?view=item");
  assert.equal(await page.$eval(".steps", (steps) => steps.scrollWidth - steps.clientWidth), 0);
  await page.click("#send-traffic");
  await page.waitForSelector("#traffic-charts");
  await page.click("#play");
  const widths = new Set();
  for (const tab of ["workload", "results", "find", "item", "nodes", "snapshots"]) {
    await show(page, tab);
    widths.add((await page.locator("#panels").boundingBox()).width);
  }
  assert.equal(widths.size, 1);
  await page.evaluate(() => (location.hash = "#panel=compare&compare=nonsense"));
  await inView(page, "#compare-problem");
  assert.deepEqual(page.complaints, []);
});

test("clocks can be typed into their boxes, and Enter leads from box to box", async () => {
  const page = await newPage(browser, { viewport: LAPTOP });
  await open(page, "?practice=clocks");
  await page.click(".exercise-field >> nth=0");
  await page.keyboard.type("1 0\n[2,0]");
  const typed = await page.locator(".exercise-row input").evaluateAll((all) => all.map((it) => it.value));
  assert.deepEqual([typed, page.complaints], [["1 0", "[2,0]", ""], []]);
});

test("a figure takes the background of its page, unless it has the other theme", async () => {
  const page = await newPage(browser);
  await page.goto(address("essay/"));
  await page.waitForSelector("#one .ring");
  const colours = () =>
    page.$eval("#one .embedded", (figure) => [getComputedStyle(figure).backgroundColor, getComputedStyle(figure.querySelector(".ring-client text")).fill]);
  await page.evaluate(() => (document.body.style.background = "rgb(255, 240, 200)"));
  await page.waitForFunction(() => document.querySelector("#one").shadowRoot.querySelector('[style*="255, 240, 200"]'));
  assert.deepEqual(await colours(), ["rgba(0, 0, 0, 0)", "rgb(23, 28, 46)"]);
  await page.$eval("#one", (figure) => figure.setAttribute("theme", "dark"));
  await page.waitForSelector("#one .ring");
  assert.deepEqual([await colours(), page.complaints], [["rgb(25, 28, 37)", "rgb(236, 238, 243)"], []]);
});
