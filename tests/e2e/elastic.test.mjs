// A cluster that grows and shrinks: plans, stages, and how the ring shows them.

import assert from "node:assert/strict";
import { command, countFrames, newest, node, openLoaded, rests, show } from "./page.mjs";
import { browser, loaded } from "./suite.mjs";
import { newPage, test } from "./support.mjs";

/** Waits until the last change is done, and returns the page's report on it. */
async function outcome(page, pattern) {
  await page.waitForFunction(
    (source) =>
      new RegExp(source).test(document.querySelector(".elastic-outcome")?.textContent ?? ""),
    pattern.source,
  );
  return page.locator(".elastic-outcome").textContent();
}

test.main("a node joins in stages and gets its share of the data, and another one leaves", async () => {
  const page = await loaded();
  await show(page, "nodes");
  await page.click("#add-node");
  const plan = await page.locator(".elastic-plan p").textContent();
  const [, moves, all, even] = /^Would move (\d+) of (\d+) copies.*; an even share would be (\d+)/.exec(plan);
  assert.ok(moves / all >= 0.05 && even / all > 0.1, plan);
  assert.equal(await page.locator(".ring .node").count(), 5, "nothing has changed yet");

  // Records every stage that is shown from now on. The speed is low, so that each stage has its frames.
  await page.selectOption("#speed", "4×");
  await page.evaluate(() => {
    window.stages_seen = new Set();
    new MutationObserver(() => {
      const now = document.querySelector(".stages .is-now");
      if (now) window.stages_seen.add(now.textContent);
      if (document.querySelector(".handover .has-got")) window.stages_seen.add("drawn");
    }).observe(document.querySelector(".page"), { subtree: true, childList: true, attributes: true });
  });
  await page.click("#do-change");
  assert.equal(await page.locator(".ring .node").count(), 6);
  const done = await outcome(page, /^Adding node F: complete/);
  assert.equal(done, `Adding node F: complete. Moved ${moves} of ${all} copies; an even share would be ${even}.`);
  const seen = await page.evaluate(() => [...window.stages_seen]);
  for (const stage of ["stream", "drawn"]) assert.ok(seen.includes(stage), `${stage} of ${seen}`);
  assert.match(await node(page, "F"), /^Node F, up, [\d,]+ items/);

  await page.locator('.ring [aria-label^="Node B,"]').click();
  await page.click("#remove-node");
  assert.match(await page.locator(".elastic-plan p").textContent(), /^Would move/);
  await page.click("#do-change");
  await outcome(page, /^Removing node B: complete/);
  await page.waitForFunction(() => document.querySelectorAll(".ring .node").length === 5);
  assert.equal(await page.locator('.ring [aria-label^="Node B,"]').count(), 0);
  assert.match(await page.locator("#cluster-chip > summary").textContent(), /5 nodes/);
  await show(page, "nodes");
  assert.match(await page.locator("table.nodes tr", { hasText: /^B/ }).textContent(), /removed/);
  await command(page, "topology");
  assert.match(await newest(page), /: A, C, D, E, F[\s\S]*B has left/);
  assert.deepEqual(page.complaints, []);
});

test("a disabled action explains why beside its button", async () => {
  const page = await loaded();
  await show(page, "nodes");
  await page.getByText("Remove, replace and resize").click();
  await page.fill("#vnodes", "a few");
  await page.click("#set-vnodes");
  assert.match(await page.getByRole("alert").textContent(), /enter a whole number/);
  assert.equal(await page.locator(".elastic-plan").count(), 0);
});

test("a topology change that waits for a crashed node names it, and requests no animation frames", async () => {
  const page = await newPage(browser);
  const requested = await countFrames(page);
  await openLoaded(page);
  await command(page, "set r=1");
  await command(page, "crash B");
  await command(page, "add");
  await show(page, "nodes");
  await page.selectOption("#speed", "real time");
  await page.waitForFunction(() => /while these nodes are down: B/.test(document.querySelector(".elastic-now")?.textContent));
  await rests(page);
  const before = await requested();
  await page.waitForTimeout(700);
  assert.equal(await requested(), before);
  await command(page, "restart B");
  await outcome(page, /^Adding node F: complete/);
  assert.deepEqual(page.complaints, []);
});
