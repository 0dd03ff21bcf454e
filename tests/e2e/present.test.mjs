// Present mode on a projector: lessons and challenges by the keys of a clicker, and text that the last row can read.

import assert from "node:assert/strict";
import { openLoaded } from "./page.mjs";
import { status } from "./game.mjs";
import { predict, until } from "./lesson.mjs";
import { browser } from "./suite.mjs";
import { newPage, open, test } from "./support.mjs";

const projector = () => newPage(browser, { viewport: { width: 1920, height: 1080 } });

async function assertLegible(page) {
  const small = await page.evaluate(() => {
    const app = document.getElementById("app");
    const hasText = (it) => [...it.childNodes].some((node) => node instanceof Text && node.data.trim());
    const shown = [...app.querySelectorAll("*")].filter((it) => hasText(it) && it.checkVisibility() && !it.closest(".aloud"));
    const scale = (it) => {
      const matrix = it.getScreenCTM?.() ?? new DOMMatrix(getComputedStyle(app).transform);
      return Math.hypot(matrix.a, matrix.b);
    };
    const sizes = shown.map((it) => [Number.parseFloat(getComputedStyle(it).fontSize) * scale(it), it.outerHTML.slice(0, 120)]);
    return sizes.filter(([size]) => size < 20);
  });
  assert.deepEqual(small, []);
}

test.main("one key leads through a lesson: its answers, its commands and its steps", async () => {
  const page = await projector();
  await open(page, "?lesson=05-stale-read");
  await until(page, "#question-1");
  await predict(page);
  await page.keyboard.press("p");
  await page.waitForSelector(".said", { state: "detached" });
  assert.equal(await page.locator(".answer :checked").count(), 0, "the lecturer's own answer is hidden");
  assert.equal(await page.textContent("#quorums"), "N 3 · R 1 · W 1");
  await page.keyboard.press("a");
  assert.match(await page.textContent(".answer.is-right"), /message is slow/);
  assert.match(await page.textContent(".why"), /^The right answer: A message is slow/, "the choices can scroll away");
  for (let presses = 0; !(await page.locator("#next-lesson").isVisible()); presses += 1) {
    assert.ok(presses < 30);
    await assertLegible(page);
    await page.keyboard.press(presses % 2 ? "PageDown" : "ArrowRight");
  }
  assert.equal(await page.textContent("#lesson-goals"), "All goals reached.");
  // The lesson ends two steps after its last command. The third press takes that command back.
  for (let presses = 0; presses < 3; presses += 1) await page.keyboard.press("PageUp");
  await page.locator("#status b", { hasText: "Stale read" }).waitFor();
  await page.waitForSelector("#try-2 li:last-child.is-next");
  for (let presses = 0; presses < 3; presses += 1) await page.keyboard.press("PageUp");
  await page.waitForSelector("#try-1 li:last-child.is-next");
  assert.deepEqual(page.complaints, []);
});

test("the command bar takes letters, nodes can be clicked, and views are legible", async () => {
  const page = await projector();
  await openLoaded(page, "?projector=true");
  await assertLegible(page);
  await page.keyboard.press("/");
  await page.waitForSelector("#command:focus");
  await page.keyboard.type("scan Airports\n");
  await page.locator("#commands .transcript", { hasText: "scan Airports" }).waitFor();
  assert.equal(await page.locator(".ring .node-down").count(), 0);
  await assertLegible(page);
  await page.keyboard.press("Escape");
  await page.click('.ring [aria-label^="Node B"]');
  await page.locator("#inspector").getByRole("button", { name: "Crash" }).click();
  await page.waitForSelector(".ring .node-down");
  await assertLegible(page);
  await page.keyboard.press("Escape");
  for (const view of ["movement", "gossip"]) {
    await page.selectOption("#choose-view", view);
    await page.waitForSelector(`#view-${view}`);
    await assertLegible(page);
  }
});

test("traffic is presented with its charts and all its choices, and the view returns after it", async () => {
  const page = await projector();
  await openLoaded(page, "?projector=true");
  await page.click("#send-traffic");
  await page.waitForSelector("#traffic-charts");
  await page.getByRole("button", { name: "At most 20" }).click();
  await page.getByRole("button", { name: "At most 20", pressed: true }).waitFor();
  for (const box of ["#panel-workload", ".traffic-bar"]) {
    assert.ok(await page.locator(box).evaluate((it) => it.scrollHeight <= it.clientHeight && it.scrollWidth <= it.clientWidth), box);
  }
  await assertLegible(page);
  await page.click("#traffic-stop");
  await page.waitForSelector("#choose-view");
});

test("the example of the balancer starts in Present mode, whose status names a move", async () => {
  const page = await projector();
  await openLoaded(page, "?projector=true");
  await page.click("#present-overload");
  await page.waitForSelector("#traffic-charts");
  const [notice, bar] = await Promise.all(["#new-cluster-notice", ".traffic-bar"].map((it) => page.locator(it).boundingBox()));
  assert.ok(notice.x >= bar.x + bar.width, "the notice is beside the ring's card");
  await page.getByText("has moved a token range from D").first().waitFor();
  assert.deepEqual(page.complaints, []);
});

test.full("a key shows the solution of a challenge and its fixes, which win no star", async () => {
  const page = await projector();
  await open(page, "?challenge=missing-eggs&projector=true&speed=16");
  await page.keyboard.press("PageDown");
  await page.waitForSelector('[data-choice="undo"]:enabled');
  await assertLegible(page);
  await page.keyboard.press("a");
  await status(page, /Broken in 1 move.*Delayed: write from A to C/);
  for (const result of ["but another works", "no longer works"]) {
    await page.keyboard.press("PageDown");
    await status(page, result);
  }
  await assertLegible(page);
  assert.equal(await page.textContent(".head .stars"), "☆☆☆");
});

test("a level is presented from its menu: a clicker steps through the run, and the editor takes letters", async () => {
  const page = await projector();
  await open(page, "?build=versions");
  await page.click("#more summary");
  await page.click("#more-present");
  await page.click("#attack");
  await page.getByRole("button", { name: "Pause" }).click();
  const turn = page.locator('button[aria-current="step"]');
  await page.keyboard.press("PageUp");
  const before = await turn.textContent();
  await page.keyboard.press("PageDown");
  await turn.filter({ hasNotText: before }).waitFor();
  await page.focus(".build .pce-textarea");
  await page.keyboard.type("// a plan");
  assert.match(await page.inputValue(".build .pce-textarea"), /\/\/ a plan/);
  await page.click("#leave-projector");
  await page.waitForSelector("html:not([data-projector])");
  assert.deepEqual(page.complaints, []);
});
