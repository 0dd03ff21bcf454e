// The manual on the site and in the page in one file.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { after } from "node:test";
import { pathToFileURL } from "node:url";
import axe from "axe-core";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { newPage, test } from "./support.mjs";

const policy = /^Content-Security-Policy: (.*)$/m.exec(readFileSync("docs/hosting.md", "utf8"))[1];
const site = await startSite({ "content-security-policy": policy });
after(site.close);
const home = `${site.url}ringscope/`;
const PAGES = ["lecturers/", ...readdirSync(site.path("ringscope/manual")).filter((it) => it.endsWith(".html")).map((it) => `manual/${it}`)];

test.main("no link of the manual is broken or depends on the site's path, nor any link to it", async () => {
  const page = await newPage(browser, { home });
  const help = readFileSync("crates/page/src/help.rs", "utf8").matchAll(/=>? "([\w-]+)(#[\w-]+)?"/g);
  const links = new Set([...help].map(([, name, anchor = ""]) => `${home}manual/${name}.html${anchor}`));
  assert.ok(links.size > 15 && PAGES.length > 25);
  for (const path of PAGES) {
    await page.goto(home + path);
    for (const link of await page.$$eval("[href], [src]", (all) => all.map((it) => it.getAttribute("href") ?? it.getAttribute("src")))) {
      if (!link.startsWith("https://")) links.add(new URL(link, page.url()).href);
    }
  }
  for (const link of links) {
    assert.ok(link.startsWith(home), link);
    const { pathname, hash } = new URL(link);
    const text = readFileSync(site.path(pathname.replace(/\/$/, "/index.html")), "utf8");
    assert.ok(!hash || pathname === "/ringscope/" || text.includes(`id="${hash.slice(1)}"`), link);
  }
  assert.deepEqual(page.complaints, []);
});

test("the search forgives a typo, works by keyboard, and examples have the site's address", async () => {
  const page = await newPage(browser, { home });
  await page.goto(`${home}manual/`);
  await page.fill("#search-words", "<qqq (");
  await page.getByText("Nothing found").waitFor();
  await page.fill("#search-words", "how do I embed a lesson in Moodle");
  assert.match(await page.locator("#search-results a").first().getAttribute("href"), /^embed\.html/);
  for (const term of ["hinted handoff", "replication factor"]) {
    await page.fill("#search-words", term);
    assert.match(await page.locator("#search-results a").first().getAttribute("href"), /^model\.html#(hinted-handoff|replicas)/, term);
  }
  for (const term of ["consistent hashing", "load balancer", "secondary index", "virtual node", "time to live"]) {
    await page.fill("#search-words", term);
    assert.match(await page.locator("#search-results a").first().getAttribute("href"), /^(systems|glossary|model)\.html/, term);
  }
  for (const [term, anchor] of [["time to live", "ttl"], ["virtual node", "vnode"]]) {
    await page.fill("#search-words", term);
    assert.equal(await page.locator('#search-results a[href^="glossary"]').first().getAttribute("href"), `glossary.html#${anchor}`);
  }
  await page.fill("#search-words", "hostng");
  await page.getByText("No section has “hostng”").waitFor();
  for (const key of ["ArrowDown", "Enter"]) await page.keyboard.press(key);
  await page.waitForURL(/hosting\.html/);
  await page.getByRole("link", { name: "Course pages", exact: true }).click();
  await page.locator("pre", { hasText: `<script src="${home}ring-scope.js"` }).first().waitFor();
  assert.deepEqual(page.complaints, []);
});

test("the page in one file has the manual's pictures, and its links stay in the file", async () => {
  const file = pathToFileURL(site.path("ringscope/ringscope.html")).href;
  const page = await newPage(browser, { home: file });
  await page.goto(`${file}?manual`);
  await page.locator("main").getByText("Prepare a week").click();
  await page.getByAltText("Present mode").evaluate((it) => it.decode());
  await page.getByRole("link", { name: "Hosting", exact: true }).click();
  await page.waitForSelector("#hosting");
  const links = await page.$$eval("a", (all) => all.map((it) => it.href));
  assert.deepEqual(links.filter((it) => !it.startsWith(file) && !it.startsWith("https://")), []);
  await page.click(".brand");
  await page.waitForSelector("#door-learn");
  assert.deepEqual(page.complaints, []);
});

test("a system's section leads to its lesson and its exercise, on the site and in the one file", async () => {
  const file = pathToFileURL(site.path("ringscope/ringscope.html")).href;
  for (const [start, systems] of [[home, `${home}manual/systems.html`], [file, `${file}?manual=systems`]]) {
    const page = await newPage(browser, { home: start });
    for (const [name, card] of [["Stale reads", ".lesson"], ["Keys that move", ".exercise"]]) {
      await page.goto(systems);
      await page.getByRole("link", { name, exact: true }).click();
      await page.locator(card).first().waitFor();
      await page.getByRole("heading", { name }).first().waitFor();
    }
    assert.deepEqual(page.complaints, []);
  }
});

test("on a phone the search and the way back stay in view, above the heading that a link leads to", async () => {
  const page = await newPage(browser, { home, viewport: { width: 320, height: 720 } });
  await page.goto(`${home}manual/page.html#present`);
  const [brand, search, heading] = await Promise.all([".brand", "#search-words", "#present"].map((it) => page.locator(it).boundingBox()));
  assert.ok(brand.y >= 0 && search.y >= 0 && search.width > 120 && heading.y >= search.y + search.height, JSON.stringify({ brand, search, heading }));
});

for (const [sized, width, colorScheme] of [[test, 320, "dark"], [test.long, 1280, "light"]]) {
  sized(`axe finds no problems in the manual, which fits ${width} pixels`, async () => {
    const page = await newPage(browser, { home, colorScheme, viewport: { width, height: 720 } });
    for (const path of PAGES) {
      await page.goto(home + path);
      await page.evaluate(axe.source);
      const { violations } = await page.evaluate(() => window.axe.run({ resultTypes: ["violations"], rules: { "target-size": { enabled: true } } }));
      assert.deepEqual(violations.map((it) => `${it.id}: ${it.nodes[0].html}`), [], path);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width, path);
    }
  });
}
