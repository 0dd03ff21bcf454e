// The views beside the ring, in a browser. crates/page/src/views/tests compares their content with the world.

import assert from "node:assert/strict";
import axe from "axe-core";
import { LAPTOP, inView, misplaced } from "./in-view.mjs";
import { chooseSpeed, command, commands, newest, openLoaded } from "./page.mjs";
import { browser, loaded } from "./suite.mjs";
import { NARROW, newPage, test } from "./support.mjs";
import { MECHANISMS, fill, openView, saved, take } from "./views.mjs";

for (const [viewport, colorScheme, sized] of [[LAPTOP, "light", test.main], [NARROW, "dark", test]]) {
  sized(`at ${viewport.width} px each view fills by its own buttons, and is whole and accessible`, async () => {
    const page = await loaded({ viewport, colorScheme }, "?view=gossip");
    await page.evaluate(axe.source);
    const offered = await page.locator("#choose-view option").evaluateAll((all) => all.map((it) => it.value));
    const names = new Set([...Object.keys(MECHANISMS), ...offered.filter((name) => !["", "auto", "events"].includes(name))]);
    for (const name of names) {
      await command(page, "cluster data=airports vnodes=8 seed=7");
      await page.click("#close-drawer");
      await chooseSpeed(page, "max");
      await page.selectOption("#choose-view", name);
      await fill(page, name);
      assert.deepEqual(await page.evaluate(misplaced, ".figure text"), [], name);
      await inView(page, ".figure-offers");
      const hidden = await page.locator(".figure-room").evaluate((room) => room.scrollHeight - room.clientHeight);
      assert.ok(hidden <= 1, `${hidden} px of ${name} are out of view`);
      await saved(page, name);
      const { violations } = await page.evaluate(() => window.axe.run(".time-pane"));
      assert.deepEqual(violations.map(({ id }) => id), [], name);
    }
    assert.deepEqual(page.complaints, []);
  });
}

test("a view loads when it is first shown, and follows what happens until one is chosen", async () => {
  const page = await newPage(browser);
  const fetched = [];
  page.on("request", (request) => fetched.push(request.url()));
  await openLoaded(page, "?view=tree");
  await page.getByText(/choose among request, item/).waitFor();
  assert.doesNotMatch(fetched.join(), /_view_others/);
  await command(page, "put Airports NEW '{}' if=absent");
  await page.locator("#view-consensus").waitFor();
  assert.match(fetched.join(), /_view_others/);
  await page.selectOption("#choose-view", "versions");
  await commands(page, "add");
  await page.locator("#view-versions").waitFor();
  await page.selectOption("#choose-view", "auto");
  await page.locator("#view-movement").waitFor();
});

test("the cursor of a table's history is dragged and restores; the view is a table and a file too", async () => {
  const page = await newPage(browser, { viewport: LAPTOP });
  await openView(page, "history");
  const { x, y, width, height } = await page.locator("#view-cursor").boundingBox();
  await page.mouse.move(x + width - 8, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 8, y + height / 2, { steps: 4 });
  await page.mouse.up();
  const title = () => page.locator(".figure b").textContent();
  const dragged = await title();
  assert.match(dragged, /^Prices at .*: 3 items/);
  await page.keyboard.press("ArrowLeft");
  assert.notEqual(await title(), dragged);
  await take(page, "Restore to");
  await command(page, "replicas Prices2 tea");
  assert.match(await newest(page), /"price":3/);

  assert.match(await saved(page, "history"), /^\s*Prices at[^]*backup daily/);
  await page.click("#show-facts");
  assert.deepEqual(await page.locator(".figure tbody tr").first().locator("td").allTextContents(), ["jam", "price 5", "deleted"]);
  assert.deepEqual(page.complaints, []);
});
