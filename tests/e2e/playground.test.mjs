// The playground as Explore opens it: few controls, a large ring, one story, and snapshots in the header.
import assert from "node:assert/strict";

import { LAPTOP, inView, misplaced } from "./in-view.mjs";
import { chooseInMenu, chooseSpeed, commands, findItems, openLoaded, rests, show } from "./page.mjs";
import { browser, loaded } from "./suite.mjs";
import { NARROW, address, newPage, open, ready, test } from "./support.mjs";

const explored = (viewport = LAPTOP) => loaded({ viewport }, "#explore");
const table = (page) => page.inputValue("#table");

// In the page: returns the controls outside the ring and the grid. A term is a word of a text.
function controls() {
  const all = document.querySelectorAll("a, button, input, select, summary, [role=button]");
  const counts = (it) => it.checkVisibility() && !it.closest(".ring, .item-grid, .term, .skip-link");
  return [...all].filter(counts).map((it) => it.id || it.textContent);
}

test.main("Explore continues the door with at most 28 controls, and explains the place of its flight", async () => {
  const page = await newPage(browser, { isNew: true, viewport: LAPTOP });
  await open(page);
  await page.click("#door-explore");
  await page.locator('html[data-parts="loaded"]').waitFor({ state: "attached" });
  await chooseSpeed(page, "max");
  await rests(page);
  await page.locator("#why-these", { hasText: "Flight 47 hashes to 14% of the ring. Clockwise from there come B at 20%" }).waitFor();
  const shown = await page.evaluate(controls);
  assert.ok(shown.includes("snapshot-now") && shown.length <= 28, shown.join(", "));
  assert.doesNotMatch(await page.locator("#app").innerText(), /router|iata|zipf|unset|md5|\{\}/i);
  assert.deepEqual(await page.evaluate(misplaced), []);
  await page.click("#why-these .term >> nth=0");
  await inView(page, "#term-meaning");
  assert.deepEqual(page.complaints, []);
});

test("the flights stay across tabs, Reset, a reload and a later visit, and other addresses keep the airports", async () => {
  const page = await newPage(browser, { isNew: true });
  await open(page, "#panel=item");
  assert.equal(await table(page), "Airports");
  await page.click("#logo");
  await page.click("#door-explore");
  await page.locator("#item-rows", { hasText: "Flight 47" }).waitFor();
  await show(page, "indexes");
  const returns = [() => chooseInMenu(page, "more-reset"), () => page.reload(), () => page.goto(address("icon.svg")).then(() => open(page))];
  for (const comeBack of returns) {
    await comeBack();
    await page.waitForSelector("#add-index");
    assert.equal(await table(page), "Flights");
  }
  await open(page, "?seed=7#explore");
  assert.equal(await table(page), "Airports");
});

test("a view is a click away, stays as it was left, and opens by itself for the query of an index", async () => {
  const page = await explored();
  assert.equal(await page.locator(".time-pane").count(), 0);
  await page.click("#show-timeline");
  await page.reload();
  await inView(page, "#view-request", ".ring");
  await page.click("#hide-timeline");
  await openLoaded(page, "?name=again#explore");
  await commands(page, "index Flights by-to to", "run 2s");
  assert.equal(await page.locator(".time-pane").count(), 0);
  await show(page, "item");
  assert.match(await findItems(page, ["to", "=", "Lyon"]), /^3 items · Query on by-to/);
  await inView(page, "#view-index");
  assert.deepEqual(page.complaints, []);
});

for (const [viewport, take] of [[LAPTOP, ["#snapshot-now"]], [NARROW, ["#latest-snapshots > summary", "#snapshot-here"]]]) {
  test(`at ${viewport.width} px, the header takes a snapshot and restores it after a reload in two clicks`, async () => {
    const page = await explored(viewport);
    for (const button of take) await page.click(button);
    await commands(page, "put Flights Mine '{}'", "delete Flights 'Flight 12'");
    await page.waitForSelector('#saved[data-state="saved"]', { state: "attached" });
    await page.reload();
    await ready(page);
    await page.click("#latest-snapshots > summary");
    await page.getByRole("button", { name: "Restore Snapshot 1" }).click();
    const said = "Snapshot “Snapshot 1” restored. Back as in the snapshot: Flight 12. Not in the snapshot, so set aside: Mine.";
    assert.equal(await page.textContent("#restore-notice p"), `${said} History keeps the previous cluster as the branch “Flights”.`);
    await inView(page, "#restore-notice");
    await page.click("#bring-back");
    await show(page, "branches");
    assert.deepEqual(await page.locator(".branch b").allTextContents(), ["Flights", "Snapshot 1"]);
    assert.match(await page.textContent(".branch.is-present"), /^Flights/);
    assert.deepEqual(page.complaints, []);
  });
}

test("a first table with three items, an index and a query by two conditions takes at most 20 clicks", async () => {
  const page = await explored();
  await chooseSpeed(page, "max");
  // Each click, with the field that then has the focus, and what is typed there.
  const clicks = [
    ["#new-table", "#table-name", "Songs"],
    ["#table-partition", "#table-partition", "artist"],
    ["#table-sort", "#table-sort", "year"],
    ["#create-table", "#key", "Muse"],
    ["#sort-key", "#sort-key", "2006"],
    ["#item-name-1", "#item-name-1", "genre"],
    ["#item-value-1", "#item-value-1", "rock"],
    ...[["Queen", "1975", "rock"], ["Adele", "2011", "pop"]].flatMap(([artist, year, genre]) => [
      ["#new-item", "#key", artist],
      ["#sort-key", "#sort-key", year],
      ["#item-value-1", "#item-value-1", genre],
    ]),
    ["#put"],
    ["#tab-indexes"],
    ["#add-index"],
    [".find-by", "#find-value-1", "rock"],
    ["#find-value-2", "#find-value-2", "2006"],
    ["#find-items"],
  ];
  for (const [target, focus, text = ""] of clicks) {
    await rests(page);
    await page.click(target);
    if (focus) await page.waitForSelector(`${focus}:focus`);
    await page.keyboard.type(text);
  }
  assert.ok(clicks.length <= 20);
  assert.match(await page.textContent("#find-plan"), /^1 item · Query on by-genre.*2 read, 1 returned/);
  assert.deepEqual(page.complaints, []);
});

test("a new item is in view above its form, with the way to its reason, and a note moves no cover over a column", async () => {
  const page = await explored();
  await chooseSpeed(page, "max");
  await page.click("#new-item");
  await page.fill("#key", "Flight 99");
  await page.fill("#item-value-1", "Paris");
  await page.fill("#item-value-2", "6");
  await page.click("#put");
  await rests(page);
  await page.click("#enable-ttl");
  await page.selectOption("#item-ttl", "5");
  await page.click("#put");
  await rests(page);
  const isWhole = (row) => row.getBoundingClientRect().bottom <= row.closest(".item-grid").getBoundingClientRect().bottom + 1;
  await page.waitForFunction(`(${isWhole})(document.querySelector("#item-rows [aria-current]"))`);
  await inView(page, "#item-rows thead .is-key", "#item-rows [aria-current] .item-key");
  const isCut = (it) => it.scrollWidth > it.clientWidth;
  assert.deepEqual([await page.$eval("#item-name-1", isCut), await page.$eval("#item-value-1", isCut)], [false, false]);
  await page.click("#ask-why");
  await page.locator("#inspector", { hasText: "Flight 99 hashes to" }).waitFor();
  await page.keyboard.press("Escape");
  await commands(page, "delete Flights 'Flight 99'");
  await page.waitForFunction(() => {
    const grid = document.querySelector("#item-rows");
    const edge = grid.querySelector("thead .item-replicas").getBoundingClientRect().left - parseFloat(grid.style.getPropertyValue("--sliver"));
    return [...grid.querySelectorAll("thead th[lang]")].map((it) => it.getBoundingClientRect()).every((it) => edge - it.left < 1 || edge - it.left >= 63 || it.right <= edge + 7);
  });
});

test("an empty table gets an index, whose key the first item is asked for", async () => {
  const page = await explored();
  await commands(page, "table Songs artist");
  await show(page, "indexes");
  await page.fill("#index-partition", "year");
  await page.click("#add-index");
  await page.locator(".table-indexes li", { hasText: "By year (Number)" }).waitFor();
  await show(page, "item");
  await page.click("#new-item");
  assert.equal(await page.inputValue("#item-name-1"), "year");
});

test("a click on an arc selects its node, and answers a puzzle", async () => {
  const page = await explored();
  const clickRing = async (turn) => {
    const { x, y, width } = await page.locator(".ring .band").boundingBox();
    const [angle, far] = [2 * Math.PI * turn, width / 2 - 6];
    await page.mouse.click(x + width / 2 + far * Math.sin(angle), y + width / 2 - far * Math.cos(angle));
  };
  await clickRing(0.7);
  await page.locator("#inspector h3", { hasText: "Node E" }).waitFor();

  await open(page, "?challenge=find-the-replicas");
  await page.waitForSelector("#score");
  const letter = page.locator(".ring .arc-letter").first();
  const before = await page.textContent("#status");
  await letter.click({ force: true });
  await page.waitForFunction((before) => document.querySelector("#status").textContent !== before, before);
  assert.deepEqual(page.complaints, []);
});

test("the replicas of a grid leave no sliver of a column", async () => {
  const page = await loaded({ viewport: LAPTOP }, "#panel=item");
  const left = await page.locator("#item-rows").evaluate(async (grid) => {
    const widths = [];
    for (let x = 1; x < 120; x += 12) {
      await new Promise((scrolled) => grid.addEventListener("scroll", () => setTimeout(scrolled), { once: true }, grid.scrollTo(x, 0)));
      const edge = grid.querySelector("thead .item-replicas").getBoundingClientRect().left - parseFloat(grid.style.getPropertyValue("--sliver"));
      const titles = [...grid.querySelectorAll("thead th[lang]")].map((it) => it.getBoundingClientRect());
      widths.push(edge - (titles.find((it) => it.right > edge + 7)?.left ?? edge));
    }
    return widths;
  });
  assert.deepEqual([left.some((width) => Math.abs(width) < 1), left.filter((width) => width >= 1 && width < 63)], [true, []]);
});

test("Settings leads to N, in a form that begins with the running cluster", async () => {
  const page = await explored(NARROW);
  for (const [line, n] of [["cluster nodes=4 n=2", "2"], ["cluster nodes=6 n=5", "5"]]) {
    await commands(page, line);
    await show(page, "settings");
    await page.click("#other-n");
    await page.waitForSelector("#new-n:focus");
    assert.equal(await page.inputValue("#new-n"), n);
    await page.keyboard.press("Escape");
  }
  assert.deepEqual(page.complaints, []);
});
