// The minimum: the built page loads from a folder of a static host, becomes usable, and neither the page nor
// the browser reports an error.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { browser } from "./suite.mjs";
import { fromXtask, newPage, open, test } from "./support.mjs";

test.main("the page loads without errors", async () => {
  const page = await newPage(browser);
  await open(page);
  assert.match(await page.title(), /Ringscope/);
  assert.notEqual((await page.locator("h1").first().textContent()).trim(), "");
  assert.deepEqual(page.complaints, []);
});

test.main("the sample data is served with the page", async () => {
  const page = await newPage(browser, { sample: "whole" });
  await open(page);
  const airports = await page.evaluate(async () => (await fetch("data/airports.json")).json());
  assert.equal(airports.rows.length, 3376);
  assert.equal(airports.rows[0].length, airports.columns.length);
  assert.deepEqual(page.complaints, []);
});

test.main("the engine comes without the names of its functions", () => {
  const folder = fromXtask("RINGSCOPE_DIST");
  const main = readdirSync(folder).find((name) => name.endsWith("_bg.wasm"));
  const [names] = WebAssembly.Module.customSections(new WebAssembly.Module(readFileSync(join(folder, main))), "name");
  // wasm-bindgen names the few functions that it adds.
  assert.ok((names?.byteLength ?? 0) < 10_000, `${names?.byteLength} bytes of names`);
});
