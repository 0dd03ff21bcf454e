// The tab Compare: configurations side by side.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { refused, show } from "./page.mjs";
import { browser, loaded } from "./suite.mjs";
import { NARROW, newPage, open, test } from "./support.mjs";
import { saved } from "./views.mjs";

const summary = (page) => page.locator("#compare-summary").textContent();

/** Returns the row of figures with this label. */
const figures = (page, label) =>
  page.locator("#compare-figures tr", { has: page.locator("th", { hasText: label }) }).locator("td").allTextContents();

const SLOW_DISKS = "workload 2s rate=1000 reads=80 items=5\ncluster r=1 w=1 network=lnkd-disk\ncluster r=2 w=2 network=lnkd-disk\n";

test.main("a comparison shows that a smaller quorum is faster, and opens its first stale read on the ring", async () => {
  const page = await loaded();
  await show(page, "compare");
  assert.equal(await page.inputValue("#compare-r-1"), "1");
  assert.equal(await page.inputValue("#compare-w-2"), "2");
  for (const column of [1, 2]) await page.selectOption(`#compare-network-${column}`, "lnkd-disk");
  await page.click("#compare-run");
  await page.locator("#compare-summary").waitFor();
  const text = await summary(page);
  assert.match(text, /^Reads are [\d.]+ times as fast with r=1 w=1 as with r=2 w=2, and writes [\d.]+ times\. /);
  assert.match(text, /1 read in \d+ is stale with r=1 w=1, none with r=2 w=2\.$/);
  const [one, two] = await figures(page, "Stale reads");
  assert.ok(parseFloat(one) > 0 && two === "0", `${one}, ${two}`);
  assert.deepEqual(await figures(page, "Lost writes"), ["0", "0"]);
  assert.equal(await page.locator(".comparison-charts .chart > svg:visible").count(), 3);

  const [file] = await Promise.all([page.waitForEvent("download"), page.click("#compare-csv")]);
  const rows = (await readFile(await file.path(), "utf8")).trim().split("\n");
  assert.ok(rows.length === 3 && rows[1].startsWith('"r=1 w=1",'), rows.join("\n"));
  const [picture] = await Promise.all([page.waitForEvent("download"), page.click("#compare-svg")]);
  const svg = await readFile(await picture.path(), "utf8");
  assert.ok(svg.startsWith("<svg xmlns=") && !svg.includes("var(--") && svg.includes('fill="#'), svg.slice(0, 400));
  assert.match(await saved(page, "freshness"), /r=1 w=1[^]*100%/);

  await page.click("#compare-open-1");
  await page.locator("#inspector").getByText(/A newer version had already been acknowledged/).waitFor();
  await page.getByText("This example has its own cluster.").waitFor();
  assert.deepEqual(page.complaints, []);
});

test.full("a link reopens a comparison, on a phone too", async () => {
  const page = await newPage(browser, { viewport: NARROW });
  await open(page, `#panel=compare&compare=${encodeURIComponent(SLOW_DISKS)}`);
  await page.locator("#compare-summary").waitFor();
  const before = await summary(page);
  assert.equal(await page.inputValue("#compare-network-1"), "lnkd-disk");
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(width <= NARROW.width, `the page is ${width} px wide`);
  const cut = await page.locator(".comparison select").evaluateAll((lists) =>
    lists.filter((list) => {
      const whole = list.parentNode.appendChild(list.cloneNode(true));
      whole.style = "position: absolute; width: max-content";
      const isCut = whole.offsetWidth > list.offsetWidth;
      whole.remove();
      return isCut;
    }).map((list) => list.id),
  );
  assert.deepEqual(cut, [], "each list has room for its longest choice");
  await page.click("#compare-run");
  await page.locator("#compare-summary").waitFor();
  assert.equal(await summary(page), before, "the same comparison has the same result");
  assert.deepEqual(page.complaints, []);
});

test("a comparison can be cancelled, and errors are explained", async () => {
  const page = await loaded();
  await show(page, "compare");
  await page.locator("#panel-compare summary").first().click();
  await page.fill("#compare-lines", "workload 900s rate=1000");
  await page.click("#compare-run");
  await page.click("#compare-cancel");
  assert.equal(await page.locator("#compare-progress").count(), 0);
  await page.fill("#compare-lines", "workload 1s\nfly B");
  await page.click("#compare-run");
  await refused(page, "compare-problem", /line 2: there is no command "fly"/);
  await page.selectOption("#compare-workload", "0");
  await page.selectOption("#compare-faults", "1");
  assert.equal(await page.inputValue("#compare-lines"), "workload 10s rate=1000 reads=80 items=20 keys=zipf\nfly B\nat 3s 'crash B'\nat 7s 'restart B'");
});
