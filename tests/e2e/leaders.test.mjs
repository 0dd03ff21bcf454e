// Clusters with leaders: the cluster chip, a reload, and both protocols side by side.

import assert from "node:assert/strict";
import { chooseSpeed, commands, openLoaded, show } from "./page.mjs";
import { browser, loaded } from "./suite.mjs";
import { newPage, open, ready, test } from "./support.mjs";
import { saved } from "./views.mjs";

test.main("the cluster chip creates a cluster with leaders, whose log shows a write", async () => {
  const page = await newPage(browser);
  await openLoaded(page);
  await chooseSpeed(page, "max");
  await page.click("#cluster-chip > summary");
  await page.selectOption("#new-replication", "leader");
  await page.click("#new-cluster");
  await page.locator("#cluster-chip > summary", { hasText: "Leaders" }).waitFor();
  await page.locator(".ring .arc-letter", { hasText: "P1" }).waitFor();
  await commands(page, `put Seats 12A '{"name":"Ann"}'`);
  await page.selectOption("#choose-view", "log");
  await page.locator("#view-log", { hasText: "Ann" }).waitFor();
  assert.equal(await page.locator(".ring .arc-letter", { hasText: /^P\d+$/ }).count(), 4);
  assert.deepEqual(page.complaints, []);
});

test.full("the suggested crash of a leader plays the election, and then the write that waits", async () => {
  const page = await loaded({ viewport: { width: 1280, height: 720 } });
  await chooseSpeed(page, "max");
  await commands(page, "cluster replication=leader", `put Seats 12A '{"name":"Ann"}'`);
  await chooseSpeed(page, "2×");
  await page.locator(".steps button", { hasText: "Cause a failover" }).click();
  for (const text of ["timer", "vote for me?", "1 waiting", "✓ served"]) {
    await page.locator("#view-log svg", { hasText: text }).waitFor();
  }
  assert.deepEqual(page.complaints, []);
});

test.full("a wrong clock loses writes without a leader, and after a crash they wait for the lease with one", async () => {
  const page = await loaded({ permissions: ["clipboard-read", "clipboard-write"] });
  await show(page, "compare");
  await page.click("#both-protocols");
  const [dynamo, dynamodb] = [0, 1].map((side) => page.locator(".sides section").nth(side));
  assert.match(await dynamo.textContent(), /Acknowledged writes are lost.*Lost writes[1-9].*Writes that waited0/);
  assert.match(await dynamodb.textContent(), /Lost writes0.*Writes that waited[1-9]/);
  await dynamodb.locator("dl div", { hasText: "Writes that waited" }).getByRole("button").click();
  await dynamodb.getByText(/old lease: /).first().waitFor();
  assert.match(await dynamo.textContent(), /2 of 3 replicas are up/);
  assert.match(await saved(page, "sides"), /2 of 3 replicas are up[^]*Writes[^]*Writes/);
  await page.locator(".side-by-side input").press("End");
  await dynamodb.getByText(/leads P\d/).first().waitFor();
  assert.deepEqual(page.complaints, []);

  await page.click("#side-by-side-link");
  await page.getByText("Copied.").waitFor();
  const other = await newPage(browser);
  await other.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await ready(other);
  await other.locator(".side-by-side[open]").getByText("Acknowledged writes are lost").first().waitFor();
  await other.keyboard.press("Escape");
  await other.locator(".side-by-side[open]").waitFor({ state: "detached" });
  assert.equal(await other.locator("#compare-progress, #compare-results").count(), 0, "nothing runs behind the dialog");

  await other.evaluate(() => (location.hash = location.hash.replace("sides=1,2", "sides=1,3")));
  await other.locator("#compare-results").waitFor();
  assert.match(await other.textContent("#compare-problem"), /sides=1,3: choose two numbers from 1 to 2/);
  assert.deepEqual(other.complaints, []);
});

test("a lesson opens both protocols side by side, and goes on when they are closed", async () => {
  const page = await newPage(browser);
  await open(page, "?lesson=dynamo-and-dynamodb&projector=true&speed=16");
  const link = page.getByRole("button", { name: "Open Dynamo beside DynamoDB" });
  const step = page.locator("#lesson-step", { hasText: "Side by side" });
  for (let presses = 0; !(await step.isVisible()); presses += 1) {
    assert.ok(presses < 40);
    await page.keyboard.press("PageDown");
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
  await link.click();
  await page.locator(".side-by-side[open]").getByText("Acknowledged writes are lost").first().waitFor();
  await page.locator(".side-by-side").getByRole("button", { name: "Close" }).click();
  await page.locator(".side-by-side[open]").waitFor({ state: "detached" });
  assert.ok(await link.evaluate((it) => it === document.activeElement));
  assert.deepEqual(page.complaints, []);
});
