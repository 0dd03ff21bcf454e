// What the published page of commit d1764a16 has stored, saved and shared opens in every later version. Its snapshot and
// its links to runs and solutions need no browser: tests/compatibility/d1764a16/page.rs.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { ringscope } from "./build/programs.mjs";
import { codeOf } from "./build/screen.mjs";
import { stars } from "./game.mjs";
import { command, newest } from "./page.mjs";
import { follow, savedClusters, store, usable } from "./saving.mjs";
import { browser } from "./suite.mjs";
import { address, newPage, open, test } from "./support.mjs";

const kept = (name) => readFileSync(new URL(`../compatibility/d1764a16/${name}`, import.meta.url), "utf8");
const [expected, storage, links, { databases }] = ["expected", "storage", "links", "indexeddb"].map((name) => JSON.parse(kept(`page/${name}.json`)));

/** Returns a tab of the browser that has both storages. */
async function returningReader() {
  const page = await newPage(browser, { isNew: true });
  await page.goto(address("icon.svg"));
  const records = (name) => databases[0].stores.find((it) => it.name === name).records;
  for (const { key: id, value: summary } of records("summaries")) {
    const pieces = records("pieces").filter(({ key }) => key[0] === id);
    await store(page, { id, summary, pieces: pieces.map(({ key, value }) => [key[1], value.base64]) });
  }
  await page.evaluate((storage) => void Object.assign(localStorage, storage), storage);
  return page;
}

async function assertShowsCluster(page, { down, items }) {
  await command(page, "nodes");
  assert.deepEqual((await newest(page)).match(/^[A-Z](?= down)/gm) ?? [], down);
  for (const [table, byKey] of Object.entries(items)) {
    for (const [key, { note }] of Object.entries(byKey)) {
      await command(page, `replicas ${table} ${key}`);
      assert.ok((await newest(page)).includes(`"note":"${note}"`), `${key} in ${table}`);
    }
  }
}

async function assertHasProgress(page, { lesson, challenge, build }) {
  await open(page, lesson.open);
  for (const text of lesson.shows) await page.getByText(text).first().waitFor();
  await open(page, challenge.open);
  await stars(page, parseInt(challenge.shows[0]));
  await open(page, build.open);
  assert.equal(await codeOf(page), build.code);
  assert.deepEqual(page.complaints, []);
}

test.main("a browser of commit d1764a16 keeps both of its clusters, and its progress", async () => {
  const [page, { clusters, currentCluster }] = [await returningReader(), expected.browser];
  await open(page, "#panel=item");
  await usable(page);
  await assertShowsCluster(page, clusters[currentCluster]);
  await follow(page, (await savedClusters(page)).getByRole("button", { name: "Open Week 3" }));
  await assertShowsCluster(page, clusters["Week 3"]);
  await assertHasProgress(page, expected.browser);
});

test.main("saved progress of commit d1764a16 loads, and its link to a program opens", async () => {
  const page = await newPage(browser);
  await open(page, "#panel=course");
  await page.setInputFiles("#load-progress", { name: "mine.json", mimeType: "", buffer: Buffer.from(kept(`page/${expected.progress.file}`)) });
  await page.locator("#progress-outcome", { hasText: "was added" }).waitFor();
  await assertHasProgress(page, expected.progress);

  const other = await newPage(browser);
  await open(other, links.build);
  assert.equal(await codeOf(other), expected.links.build.code);
});

test.main("an assignment of commit d1764a16 opens with its ten levels", async () => {
  const page = await newPage(browser);
  await page.route("**/assignment.json", (route) => route.fulfill({ body: kept("homework/assignment.json") }));
  await open(page, "?assignment=assignment.json");
  await page.fill("#student", "Zoë D’Arcy");
  await page.click("#begin-homework");
  await page.locator("#homework-score", { hasText: "0 of 10 points" }).waitFor();
  assert.deepEqual(page.complaints, []);
});

test.long("a submission of commit d1764a16 keeps its point for each level", async () => {
  const files = Object.fromEntries(["assignment.json", "submission.json"].map((name) => [name, kept(`homework/${name}`)]));
  const { out } = await ringscope(["grade", ...Object.keys(files), "--csv"], files);
  assert.equal(out, kept("homework/grades.csv"));
});
