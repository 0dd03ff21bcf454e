// Actions on the ring itself: clicking a message, dragging a network partition, saving the picture.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { browser, loaded } from "./suite.mjs";
import { newPage, sharedPage, test } from "./support.mjs";
import { pauseWhen } from "./moments.mjs";
import { command, endsWith, newest, openShareOptions, openLoaded, put, says, show } from "./page.mjs";

/** Returns a page with a paused write that has one of its votes. */
async function standing(options) {
  const page = await (options ? newPage(browser, options) : sharedPage(browser));
  await openLoaded(page);
  await page.selectOption("#speed", "¼×");
  await pauseWhen(page, /acknowledged by 1 of 2/, () => put(page, { item: '{"city": "Denver"}' }));
  await page.locator(".ring").scrollIntoViewIfNeeded();
  return page;
}

/**
 * Sweeps the pointer over the ring and clicks messages, until one is of this kind. Owners send messages to
 * indexes at the same time.
 */
async function clickMessage(page, kind) {
  const { x, y, width, height } = await page.locator(".ring").boundingBox();
  const menu = page.locator(".message-menu");
  for (let down = 60; down < height - 60; down += 9) {
    for (let right = 60; right < width - 60; right += 9) {
      await page.mouse.move(x + right, y + down);
      if ((await page.locator(".ring[data-over-message]").count()) > 0) {
        await page.mouse.click(x + right, y + down);
        if (kind.test(await menu.textContent())) {
          return { clientX: x + right, clientY: y + down };
        }
        await page.keyboard.press("Escape");
        await menu.waitFor({ state: "detached" });
      }
    }
  }
  assert.fail(`there is no message on the ring that says ${kind}`);
}

test.full("a click on a message does not select the item below it", async () => {
  const page = await standing();
  const place = await clickMessage(page, /write [A-E] → [A-E]Store this version/);
  await page.keyboard.press("Escape");
  const selected = page.locator(".ring .walk-key");
  const dot = page.locator(".ring [data-item]").first();
  await dot.dispatchEvent("click", place);
  await page.locator(".message-menu").waitFor();
  assert.match(await selected.textContent(), /DEN/);
  await dot.dispatchEvent("click");
  await selected.filter({ hasNotText: "DEN" }).waitFor();
});

test.long("a message can be dropped by a click, and an error is shown beside it", async () => {
  const page = await standing();
  await clickMessage(page, /write [A-E] → [A-E]Store this version/);
  const menu = page.locator(".message-menu");
  await menu.locator("input").fill("20s");
  await menu.getByText("Delay by").click();
  assert.match(await menu.locator(".problem").textContent(), /messages expire after 10s/);
  await menu.getByText("Drop").click();
  await menu.waitFor({ state: "detached" });
  await show(page, "item");
  await command(page, "messages");
  assert.doesNotMatch(await newest(page), /write.*\n.*write/);
  assert.deepEqual(page.complaints, []);
});

test.full("by keyboard, m opens a message and Escape closes it", async () => {
  const page = await standing();
  await page.locator('[data-node="0"]').focus();
  await page.keyboard.press("m");
  const menu = page.locator(".message-menu");
  await menu.getByText("Duplicate").click();
  await menu.waitFor({ state: "detached" });
  await page.locator('[data-node="0"]').focus();
  await page.keyboard.press("m");
  await menu.waitFor();
  await page.keyboard.press("Escape");
  await menu.waitFor({ state: "detached" });
  assert.deepEqual(page.complaints, []);
});

test.main("dragging a line across the ring partitions the network; Escape and a short line do not", async () => {
  const page = await standing();
  const { x, y, width, height } = await page.locator(".ring").boundingBox();
  const place = ([right, down]) => [x + width * right, y + height * down];
  const drag = async (from, to) => {
    await page.mouse.move(...place(from));
    await page.mouse.down();
    await page.mouse.move(...place([(from[0] + to[0]) / 2, (from[1] + to[1]) / 2]));
    await page.mouse.move(...place(to));
  };
  const message = page.locator(".ring-told");
  await drag([0.6, 0.04], [0.3, 0.9]);
  assert.match(await message.textContent(), /Release to partition A, C from B, D, E/);
  await page.keyboard.press("Escape");
  await message.waitFor({ state: "detached" });
  await page.mouse.up();
  await drag([0.3, 0.04], [0.33, 0.07]);
  await page.mouse.up();
  assert.equal(await page.locator(".cut").count(), 0);
  await drag([0.6, 0.04], [0.3, 0.9]);
  await page.mouse.up();
  await page.locator(".cut").waitFor({ state: "attached" });
  await show(page, "nodes");
  assert.match(await page.locator("#result").textContent(), /A and C|A, C/);
  assert.deepEqual(page.complaints, []);
});

async function saved(page, kind) {
  if (kind === "svg") await openShareOptions(page);
  const [download] = await Promise.all([page.waitForEvent("download"), page.click(`#save-${kind}`)]);
  return readFile(await download.path());
}

const flawOf = (page, svg) =>
  page.evaluate((text) => new DOMParser().parseFromString(text, "image/svg+xml").querySelector("parsererror")?.textContent, svg);

test.main("the saved picture of a stale read is well-formed, and has no patterns that the page hides", async () => {
  const page = await loaded({ acceptDownloads: true });
  await page.getByRole("button", { name: "Cause a stale read" }).click();
  await endsWith(page, /^Read succeeded/);
  const svg = (await saved(page, "svg")).toString();
  assert.equal(await flawOf(page, svg), undefined);
  assert.ok(svg.includes("R\u00a0=\u00a01") && !svg.includes("<pattern"));
  assert.equal((await saved(page, "png")).readUInt32BE(16), 2000);
  await page.keyboard.press("Escape");
  assert.equal((await saved(page, "ring")).toString(), svg);
});

test.full("the current picture is saved as SVG and as PNG", async () => {
  const page = await standing({ acceptDownloads: true });
  const svg = (await saved(page, "svg")).toString();
  assert.ok(svg.startsWith("<svg xmlns=") && svg.includes("put Airports/DEN"));
  assert.ok(!svg.includes("var(") && !svg.includes("class="), "the picture needs an external style sheet");
  assert.equal(await flawOf(page, svg), undefined);
  const png = await saved(page, "png");
  assert.deepEqual([...png.subarray(1, 4)], [...Buffer.from("PNG")]);
  assert.equal(png.readUInt32BE(16), 2000);
  assert.deepEqual(page.complaints, []);
});
