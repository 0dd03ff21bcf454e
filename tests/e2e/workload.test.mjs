// Workloads: automatic requests, and what the page shows of them.

import assert from "node:assert/strict";
import { LAPTOP, inView, misplaced, press } from "./in-view.mjs";
import { command, pass, rests, says, show } from "./page.mjs";
import { loaded } from "./suite.mjs";
import { NARROW, test } from "./support.mjs";

/** Returns the figures of the last second in the result strip: sent, completed, failed. */
async function rates(page) {
  const [, ...figures] = /([\d,]+) requests\/s sent, ([\d,]+) completed(?:, ([\d,]+) failed)?/.exec(await page.textContent("#result"));
  return figures.map((it) => Number((it ?? "0").replace(",", "")));
}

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

test.main("the slider overloads the nodes, new nodes relieve them, and Stop returns to the item", async () => {
  const page = await loaded({ viewport: LAPTOP }, "#explore");
  await page.click("#send-traffic");
  await says(page, /^All requests succeed.* capacity of 100 operations/);
  await inView(page, "#traffic-charts", "#traffic-keys", "#traffic-queues", "#traffic-rate", "#traffic-stop");
  assert.deepEqual([await page.locator(".ring .queue").count(), await page.evaluate(misplaced)], [5, []]);
  // A new node in each frame would restyle the whole page.
  const clock = await page.evaluateHandle(() => document.querySelector("#clock").firstChild);
  // The charts mark only what happens after their first sample.
  await page.locator("#clock", { hasText: /^([2-9]|\d\d+)\.\d+\ss$/ }).waitFor();
  for (let presses = 0; presses < 10; presses++) await page.keyboard.press("ArrowRight");
  await page.locator('#traffic-rate[aria-valuetext="200 requests/s"]').waitFor();
  await pass(page, "10s");
  await says(page, /^No request succeeds\. Each node gets about 1\d0 operations/);
  assert.equal(await page.locator(".ring .node-overloaded").count(), 5);
  for (let added = 0; added < 3; added++) await page.click("#traffic-add");
  await pass(page, "10s");
  await pass(page, "10s");
  await says(page, /^All requests succeed/);
  assert.match(await page.textContent("#traffic-charts"), /200\/s/);
  assert.ok(await clock.evaluate((text) => text.isConnected), "the clock keeps its text node");
  await page.click("#traffic-stop");
  await page.waitForFunction(() => document.activeElement.id === "send-traffic");
  assert.deepEqual(page.complaints, []);
});

test("on a phone, a retry storm outlives its rush until the queues are limited", async () => {
  const page = await loaded({ viewport: NARROW }, "#explore");
  await press(page, "#send-traffic");
  await page.getByRole("button", { name: "3 times" }).click();
  await press(page, "#traffic-rush");
  await pass(page, "10s");
  await says(page, /The rush is over, but retries keep the queues full/);
  await page.getByRole("button", { name: "At most 20" }).click();
  await pass(page, "10s");
  await says(page, /^All requests succeed/);
  assert.deepEqual(page.complaints, []);
});

test("a skewed workload puts more load on some nodes, until it is stopped", async () => {
  const page = await loaded();
  await show(page, "workload");
  assert.equal(await page.locator("#traffic-charts").count(), 0, "no charts before the first request");
  await page.click("#new-workload");
  await page.getByRole("button", { name: "Hot key" }).click();
  assert.equal(await page.inputValue("#load-hot"), "80/0");
  await page.click("#start-workload");
  // The speed increases by itself, so that there is something to see.
  assert.equal(await page.inputValue("#speed"), "100×");
  await page.selectOption("#speed", "real time");
  await asked(page, 1_000);
  await page.click("#play");
  await page.locator("#result", { hasText: /^Paused:/ }).waitFor();

  const [rate, done, failed] = await rates(page);
  assert.ok(rate > 400 && rate < 600, `${rate} requests a second`);
  assert.ok(Math.abs(rate - done) < 30 && failed === 0, `${done} done, ${failed} failed`);
  const beside = await page.locator(".ring .load-count").allTextContents();
  assert.ok(beside.every((text) => /^[\d,]+\/s$/.test(text)), `beside the nodes: ${beside}`);
  const [least, , middle] = beside.map(parseFloat).sort((a, b) => a - b);
  assert.ok(least < 150 && middle > 300, `the three replicas serve most: ${beside}`);
  assert.match(await page.textContent("#panel-workload .without-capacity"), /^Load does not affect latency/);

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
  const [, done, failed] = await rates(page);
  assert.ok(failed > 50 && done > 20, `${done} done, ${failed} failed`);
  await command(page, "workload stop");
});

test("errors are shown beside the form, and the input stays", async () => {
  const page = await loaded({ viewport: NARROW });
  await show(page, "workload");
  await page.click("#new-workload");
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

test("on a phone, one click overloads a node, and requests fail until the balancer has acted", async () => {
  const page = await loaded({ viewport: NARROW });
  await show(page, "workload");
  await press(page, "#overload-a-node");
  await says(page, /of the requests fail/);
  await pass(page, "10s");
  await pass(page, "10s");
  await says(page, /^All requests succeed/);
  assert.match(await page.textContent("#traffic-charts"), /range D → [A-E]/);
  assert.deepEqual(page.complaints, []);
});
