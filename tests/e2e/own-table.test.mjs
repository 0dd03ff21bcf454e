// The reader's own table: made-up items, their cost, and their traffic.

import assert from "node:assert/strict";
import { LAPTOP, inView, press } from "./in-view.mjs";
import { commands, openDialog, says, show } from "./page.mjs";
import { loaded } from "./suite.mjs";
import { NARROW, ready, test } from "./support.mjs";

async function tableWithItems(page, [name, partition, sort], fields = {}) {
  await page.click("#new-table");
  await page.fill("#table-name", name);
  await page.fill("#table-partition", partition);
  if (sort) await page.fill("#table-sort", sort);
  await page.click("#create-table");
  await page.click("#make-up");
  for (const [id, text] of Object.entries(fields)) await page.fill(`#made-up-${id}`, text);
  await page.click("#fill");
  await says(page, new RegExp(`^Added to ${name}: 2,000 items`));
}

const found = (page, text) => page.locator("#find-plan", { hasText: text }).waitFor();
const hottest = (page, text) => page.locator("#traffic-hottest", { hasText: text }).waitFor();

test.main("two designs of a chat show the cost of the latest messages, and their hot room", async () => {
  const page = await loaded({ viewport: LAPTOP }, "#explore");
  await tableWithItems(page, ["Rooms", "room", "sent"], { count: "2,000", "popular-1": "60" });
  await page.click("#open-find");
  await page.fill("#find-value-1", "room-1");
  await page.check("#find-newest");
  await page.click("#find-items");
  await found(page, /20 items so far.*Query on Rooms · 0\.5 read units/);

  await tableWithItems(page, ["Ids", "id"]);
  await show(page, "indexes");
  await page.selectOption("#index-partition", "room");
  await page.selectOption("#index-sort", "sent");
  await page.click("#add-index");
  await page.click(".find-by");
  await page.click("#find-items");
  await page.click("#find-again");
  await found(page, /20 items so far.*Query on by-room · 0\.5 read units/);

  await show(page, "workload");
  await page.click("#start-writes");
  await hottest(page, /of the index by-room: room-1, with [4-7]\d% of its updates/);
  await page.locator(".ring", { hasText: /by-room: room-1/ }).first().waitFor();
  await inView(page, "#traffic-hottest", "#traffic-table", "#traffic-requests");
  await page.locator("#traffic-table button", { hasText: "Rooms" }).click();
  await hottest(page, /^Hottest partition key of Rooms: room-1, with [4-7]\d% of the requests/);
  await page.click("#traffic-stop");
  await page.locator("#ended-workloads", { hasText: /Rooms, from .*Ids, from .*100% of them writes\. None failed/ }).waitFor();
  await page.click("#remove-capacity");
  await page.locator("#remove-capacity").waitFor({ state: "detached" });
  assert.deepEqual(page.complaints, []);
});

test("a link opens the sender's tab and table, which can then be deleted", async () => {
  const page = await loaded({ viewport: LAPTOP }, "#explore");
  await commands(page, "table Chat id", "fill Chat 300", "table Other id");
  await show(page, "indexes");
  await page.selectOption("#table", "Chat");
  await openDialog(page, "share");
  const link = await page.inputValue("#share-link");
  assert.ok(link.length < 1500, link);
  await page.goto("about:blank");
  await page.goto(link);
  await ready(page);
  await page.locator("#indexes", { hasText: "Chat" }).waitFor();

  await page.click("#delete-table");
  await page.click("#keep-table");
  assert.equal(await page.inputValue("#table"), "Chat");
  await page.click("#delete-table");
  await page.click("#really-delete-table");
  await says(page, /^Table Chat deleted/);
  await page.click("#import-items");
  await page.getByRole("dialog").waitFor();
  assert.deepEqual(page.complaints, []);
});

test("on a phone, the slider and the charts of traffic are in view together", async () => {
  const page = await loaded({ viewport: NARROW }, "#explore");
  await press(page, "#send-traffic");
  await page.locator("#traffic-charts").waitFor();
  await inView(page, "#traffic-rate", "#traffic-charts");
});
