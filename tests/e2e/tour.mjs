// One tour through all that each form of the page has: the site, the page in one file, `play` and `serve`.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { start } from "./build/programs.mjs";
import { attackWith } from "./build/screen.mjs";
import { chooseSpeed, openShareOptions, show } from "./page.mjs";
import { ready } from "./support.mjs";

const { version } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url)));
const CODE = 'import { DynamoDB } from "@aws-sdk/client-dynamodb";\nconsole.log(Object.keys(await new DynamoDB().listTables({})));';

/** Only a form that `isSite` has files beside the page, and may offer them. */
export async function tour(page, home, isSite) {
  await page.goto(home);
  await ready(page);
  await chooseSpeed(page, "max");
  await show(page, "code");
  await page.locator("#code-text.pce-textarea").fill(CODE);
  await page.click("#code-run");
  await page.locator("#code-output", { hasText: "TableNames" }).waitFor();

  await page.click("#more > summary");
  assert.equal(await page.textContent("#version"), `Ringscope ${version}`);
  const offered = await page.locator("#more .links a").evaluateAll((all) => all.map((it) => it.href));
  const [manual] = await Promise.all([page.context().waitForEvent("page"), page.getByRole("link", { name: "Help" }).click()]);
  await manual.waitForFunction(() => Math.abs(document.querySelector("h2#data")?.getBoundingClientRect().top) < 120);
  await manual.fill("#search-words", "grading worksheet");
  await manual.keyboard.press("Enter");
  await manual.waitForSelector("#moodle-and-canvas");
  await manual.close();

  await openShareOptions(page);
  await page.locator("#dialog .local-links").waitFor();
  assert.equal(await page.locator("#share-element, #open-figure").count(), isSite ? 2 : 0);
  if (isSite) {
    const [, script] = /src="(.+?)"/.exec(await page.inputValue("#share-element"));
    assert.match(await page.evaluate(async (it) => (await fetch(it)).text(), script), /customElements/);
    await page.click("#open-figure");
    await page.frameLocator("#figure-preview").locator(".embedded").waitFor();
  }
  for (const [rest, selector] of [["?lesson=01-ring", "#lesson-step"], ["?challenge=missing-eggs", "#challenge-title"], ["?build=disk", "#attack"]]) {
    await page.goto(home + rest);
    await page.waitForSelector(selector);
  }
  await attackWith(page, start("disk"), /Broken in 1 move/);
  assert.equal(offered.length, isSite ? 3 : 1);
  for (const address of offered) {
    assert.ok((await page.goto(address)).ok(), address);
    await page.waitForSelector("h1");
  }
  assert.deepEqual(page.complaints, []);
}
