// Workloads: automatic requests, and what the page shows of them.

import assert from "node:assert/strict";
import { inView, press } from "./in-view.mjs";
import { command, rests, show } from "./page.mjs";
import { loaded } from "./suite.mjs";
import { NARROW, test } from "./support.mjs";

/** Returns the figures of the last second: sent, completed, failed. */
const tiles = (page) =>
  page.locator("#of-late dd").evaluateAll((all) => all.map((one) => Number(one.textContent.replace(",", ""))));

/** Waits until this many requests have been sent. */
async function asked(page, count) {
  await page.waitForFunction(
    (count) => {
      const words = document.querySelector("#workloads li span")?.textContent ?? "";
      return Number(/Requests sent: ([\d,]+)/.exec(words)?.[1].replace(",", "")) >= count;
    },
    count,
    { polling: 100 },
  );
}

test.main("a skewed workload puts more load on some nodes, until it is stopped", async () => {
  const page = await loaded();
  await show(page, "workload");
  assert.equal(await page.locator("#of-late").count(), 0, "no figures before the first request");
  await page.getByRole("button", { name: "Hot key" }).click();
  assert.equal(await page.inputValue("#load-hot"), "80/0");
  await page.click("#start-workload");
  // The speed increases by itself, so that there is something to see.
  assert.equal(await page.inputValue("#speed"), "100×");
  await page.selectOption("#speed", "real time");
  await asked(page, 1_000);
  await page.click("#play");
  await page.locator("#result", { hasText: /^Paused:/ }).waitFor();

  const [rate, done, failed] = await tiles(page);
  assert.ok(rate > 400 && rate < 600, `${rate} requests a second`);
  assert.ok(Math.abs(rate - done) < 30 && failed === 0, `${done} done, ${failed} failed`);
  const shares = await page.locator("#load tbody td:last-child").allTextContents();
  const [least, , middle, , most] = shares.map(parseFloat).sort((a, b) => a - b);
  assert.ok(most > 25 && least < 10 && middle > 20, `the three owners serve most: ${shares}`);
  assert.match(await page.locator("#hottest tr").first().textContent(), /^Load\/k0001(7|8)/);
  const beside = await page.locator(".ring .load-count").allTextContents();
  assert.ok(beside.every((text) => /^[\d,]+\/s$/.test(text)), `beside the nodes: ${beside}`);

  await page.click("#play");
  assert.equal(await page.getByRole("button", { name: /^Stop/ }).count(), 1);
  await page.click("#stop-load");
  assert.equal(await page.locator("#workloads li").count(), 0);
  await rests(page);
  assert.equal(await page.locator(".ring .load-count").count(), 0, "shown only while there is load");
  assert.deepEqual(page.complaints, []);
});

test("failed requests are counted, and screen readers do not announce each of them", async () => {
  const page = await loaded();
  await command(page, "set w=3");
  await command(page, "crash B");
  await command(page, "workload rate=300 reads=0");
  await page.selectOption("#speed", "real time");
  await show(page, "workload");
  await asked(page, 400);
  const aloud = await page.locator("#announcement").textContent();
  assert.ok(!/^#\d+|w1\.\d/.test(aloud), aloud);
  const [, done, failed] = await tiles(page);
  assert.ok(failed > 50 && done > 20, `${done} done, ${failed} failed`);
  await command(page, "workload stop");
});

test("errors are shown beside the form, and the input stays", async () => {
  const page = await loaded({ viewport: NARROW });
  await show(page, "workload");
  await page.fill("#load-rate", "a lot");
  await page.keyboard.press("Enter");
  assert.match(await page.locator("#result").textContent(), /Requests\/s: "a lot" is not valid\. Average number of requests/);
  await page.fill("#load-rate", "1000000");
  await page.keyboard.press("Enter");
  assert.match(await page.locator("#result").textContent(), /use 1 to 100000/);
  assert.equal(await page.inputValue("#load-rate"), "1000000");
  await page.fill("#load-rate", "50");
  await page.keyboard.press("Enter");
  assert.match(await page.locator("#result").textContent(), /^Running:/);
  await page.waitForSelector("#stop-load");
});

test.main("on a phone, one click overloads a node, and the balancer evens out the load", async () => {
  const page = await loaded({ viewport: NARROW });
  await show(page, "workload");
  await press(page, "#verdict button");
  await page.locator("#verdict", { hasText: "Balanced, down from" }).waitFor();
  await inView(page, "#verdict");
  assert.deepEqual(page.complaints, []);
});
