// The data on the ring: items, the values at their replicas, what the pointer lights up, and the first minute.

import assert from "node:assert/strict";
import { browser } from "./suite.mjs";
import { NARROW, WIDE, newPage, open, test } from "./support.mjs";
import { LAPTOP, inView, misplaced } from "./in-view.mjs";
import { chooseSpeed, commands, loadAirports, openLoaded, rests, says } from "./page.mjs";

async function loaded(options, rest) {
  const page = await newPage(browser, { viewport: LAPTOP, ...options });
  await openLoaded(page, rest);
  if (!options) await page.click("#show-timeline");
  return page;
}

const texts = (page, selector) => page.locator(selector).allTextContents();
const title = (page) => page.locator("#status b").textContent();

const dot = (page, name) => page.locator(".ring .item", { hasText: `/${name}:` });
const litItems = async (page) => (await texts(page, ".ring .item.is-lit")).map((it) => /\/(\w+):/.exec(it)[1]);

/** Returns the point of the page on the ring's band, at an angle in turns. */
async function onRing(page, turn) {
  const { x, y, width } = await page.locator(".ring .band").boundingBox();
  const [angle, far] = [2 * Math.PI * turn, width / 2 - 3];
  return [x + width / 2 + far * Math.sin(angle), y + width / 2 - far * Math.cos(angle)];
}

async function misplacedAtEverySize(page) {
  const found = [];
  for (const viewport of [NARROW, { width: 800, height: 640 }, WIDE, LAPTOP]) {
    await page.setViewportSize(viewport);
    await page.evaluate(async () => {
      for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
      await Promise.allSettled(document.getAnimations().map((animation) => animation.finished));
    });
    const cards = await page.locator(".ring .value-card").count();
    if (cards !== 3) found.push(`${viewport.width}: ${cards} cards`);
    found.push(...(await page.evaluate(misplaced)).map((fault) => `${viewport.width}: ${fault}`));
  }
  return found;
}

for (const nodes of [3, 5, 12, 100]) {
  test.long(`no two labels overlap with ${nodes} nodes and 1, 40 and 3,376 items`, async () => {
    const page = await loaded({ sample: "whole" });
    await chooseSpeed(page, "max");
    // Not by the address, with which a phone would show the view in the place of the ring.
    for (const button of ["#show-timeline", "#choose-item"]) await page.click(button);
    const put = (key, runways) => `put Airports ${key} '{"runways":${runways}}'`;
    await commands(page, `cluster nodes=${nodes} vnodes=8`, put("SEA", 3));
    assert.deepEqual(await misplacedAtEverySize(page), [], "1 item");
    await commands(page, `cluster nodes=${nodes} vnodes=8 data=airports`, "crash B", put("DEN", 7), "get Airports DEN");
    assert.equal(await page.locator(".ring .item").count(), 40);
    assert.deepEqual(await misplacedAtEverySize(page), [], "40 items");
    await commands(page, "restart B");
    await loadAirports(page);
    await commands(page, put("JFK", 4));
    assert.equal(await page.locator(".ring .item-density").count(), 1);
    assert.deepEqual(await misplacedAtEverySize(page), [], "3,376 items");
    assert.deepEqual(page.complaints, []);
  });
}

test.main("the buttons below the ring play a stale read in captioned steps", async () => {
  const page = await loaded();
  await inView(page, ".steps", ".ring", "#view-request");
  for (const name of ["Update DEN", "Crash replica B"]) {
    await page.getByRole("button", { name }).click();
    await rests(page);
  }
  await page.evaluate(() => {
    window.titles = new Set();
    const status = document.querySelector("#status b");
    new MutationObserver(() => window.titles.add(status.textContent)).observe(status, { subtree: true, characterData: true, childList: true });
  });
  await page.getByRole("button", { name: "Cause a stale read" }).click();
  await rests(page);
  assert.deepEqual(await page.evaluate(() => [...window.titles]), [
    "1/4 End the faults",
    "2/4 Crash replica E",
    "3/4 Write with W = 2",
    "4/4 Read with R = 1",
    "Stale read: runways 7",
  ]);
  assert.deepEqual(await texts(page, ".ring .value-card.is-good"), ["v4 runways 8", "v4 runways 8"]);
  assert.deepEqual(await texts(page, ".ring .value-card.is-warning"), ["v3 runways 7"]);
  assert.ok((await texts(page, ".ring .row-note")).includes("stale read: 7"));
  assert.ok((await texts(page, "#view-item .figure-pill")).includes("stale: 7"));
  await page.getByRole("button", { name: "Read with R = 2" }).click();
  await rests(page);
  assert.ok((await texts(page, ".ring .row-note")).includes("read: 8"));
  assert.deepEqual(page.complaints, []);
});

// The checks in crates/page/src/ring/flaws.rs rely on these rooms, and on estimated widths of text.
test.main("texts stay inside their boxes, on a ring with a little more room than the layout's tests assume", async () => {
  const page = await loaded();
  await commands(page, `put Airports DEN '{"WOMBAT":"Übergröße"}'`, "pause A", "crash C");
  for (const [viewport, room] of [[LAPTOP, "500.0 500.0"], [NARROW, "360.0 240.0"]]) {
    await page.setViewportSize(viewport);
    await page.locator(`.ring-scene[viewBox$="${room}"]`).waitFor();
    const outside = await page.locator(".node-box text").evaluateAll((all) =>
      all.flatMap((text) => {
        const [own, box] = [text, text.closest(".node-box").querySelector(".node-rim")].map((it) => it.getBBox());
        return own.x < box.x || own.x + own.width > box.x + box.width ? [text.textContent] : [];
      }),
    );
    assert.deepEqual([...outside, ...(await page.evaluate(misplaced))], []);
  }
});

test("a click on an item shows its values, and the last request leaves the ring", async () => {
  const page = await loaded();
  await dot(page, "SAN").click();
  assert.equal(await title(page), "Airports/SAN");
  assert.deepEqual(await texts(page, ".ring .value-card"), Array(3).fill("v1 state CA"));
  assert.equal(await page.locator(".ring .vote").count(), 0);
  await page.locator("#view-item", { hasText: "Airports/SAN" }).waitFor();
  await page.locator('[data-node="0"]').focus();
  await page.keyboard.press("PageDown");
  assert.equal(await title(page), "Airports/DEN");
  await commands(page, "delete Airports DEN");
  await page.click("#hide-timeline");
  assert.match(await title(page), /^Delete succeeded/);
  await page.locator(".ring .is-tombstone", { hasText: "DEN" }).first().waitFor();
  assert.deepEqual(await texts(page, ".ring .is-tombstone"), Array(3).fill("v3 deleted DEN"));
});

test("a node and an arc light up their items under the pointer", async () => {
  const page = await loaded();
  await page.locator('.ring [aria-label^="Node A,"]').hover();
  const [, count] = /^A stores (\d+) items/.exec(await page.locator(".ring-told").textContent());
  assert.equal(await page.locator(".ring .item.is-lit").count(), Number(count));
  await page.mouse.move(...(await onRing(page, 0.32)));
  assert.equal(await page.locator(".ring-told").textContent(), "Token range of D: 1 item (TUS)");
  assert.deepEqual(await texts(page, ".ring .item-name"), ["TUS"]);
});

test("a dragged token moves the items that light up; the keyboard can take one as well", async () => {
  const page = await loaded();
  const replicasOfAnc = async () => {
    await dot(page, "ANC").click();
    return page.locator("#status .told > span").textContent();
  };
  await page.locator('[data-node="0"]').focus();
  for (const key of ["t", "ArrowLeft"]) await page.keyboard.press(key);
  assert.match(await page.locator(".ring-told").textContent(), /^Release to move the token/);
  await page.keyboard.press("Escape");
  await page.locator(".ring-told").waitFor({ state: "detached" });
  // The token of B before ANC and FAR.
  await page.mouse.move(...(await onRing(page, 0.1115)));
  assert.match(await page.locator(".ring-told").textContent(), /^A token of B/);
  await page.mouse.down();
  await page.mouse.move(...(await onRing(page, 0.16)), { steps: 3 });
  assert.deepEqual(await litItems(page), ["ANC", "FAR"]);
  await page.mouse.up();
  await says(page, /^Moving part of a token range to node B: complete/);
  assert.match(await replicasOfAnc(), /^The replicas of ANC agree: B, /);
  assert.equal(await page.locator(".cut").count(), 0, "the drag has partitioned the network");
  assert.deepEqual(page.complaints, []);
});

test("two clicks move a token without a drag, and Escape closes the caption under the pointer", async () => {
  const page = await loaded();
  await page.mouse.move(...(await onRing(page, 0.1115)));
  await page.locator(".ring-told").waitFor();
  await page.keyboard.press("Escape");
  await page.locator(".ring-told").waitFor({ state: "detached" });
  await page.mouse.click(...(await onRing(page, 0.1115)));
  await page.locator(".ring-told").waitFor();
  await page.mouse.click(...(await onRing(page, 0.16)));
  await says(page, /^Moving part of a token range to node B: complete/);
  assert.deepEqual(page.complaints, []);
});

test("in German, the reason of a failure and the arrows are German", async () => {
  const page = await loaded({ viewport: WIDE }, "?lang=de");
  await commands(page, "crash D", "put Airports DEN '{}' w=3");
  assert.match(await page.locator("#status").textContent(), /von 3 Stimmen; zu wenige Replikate sind verfügbar/);
  const arrows = await texts(page, ".timeline-arrow title");
  assert.ok(arrows.some((arrow) => arrow.startsWith("Schreiben")), String(arrows));
  assert.ok(arrows.every((arrow) => !/^(request|forward|write|ack|reply)/.test(arrow)), String(arrows));
});

test("on a phone the status is whole, and the switch is beside it", async () => {
  const page = await loaded({ viewport: NARROW, hasTouch: true });
  await page.evaluate(() => {
    window.cut = new Set();
    const status = document.querySelector("#status .told");
    const isCut = (it) => it.scrollWidth > it.clientWidth || it.scrollHeight > it.clientHeight + 2;
    const look = () => [status, ...status.children].filter(isCut).forEach((it) => window.cut.add(it.textContent));
    new MutationObserver(look).observe(status, { subtree: true, characterData: true, childList: true });
  });
  for (const key of ["w", "c", "s"]) {
    await page.click(`.steps [data-step="${key}"]`);
    await rests(page);
  }
  assert.match(await title(page), /^Stale read/);
  assert.deepEqual(await page.evaluate(() => [...window.cut]), []);
  const [button, ring] = await Promise.all(["#show-timeline", ".ring-room"].map((it) => page.locator(it).boundingBox()));
  assert.ok(button.y + button.height <= ring.y);
});

test("on a phone a long title of the status takes two lines", async () => {
  const page = await newPage(browser, { viewport: NARROW });
  await open(page, `?scenario=${encodeURIComponent("cluster nodes=3\nput Departures_of_the_coming_week Flight_47 '{}' wait=false")}`);
  const fits = await page.locator("#status b", { hasText: /^Writing Departures/ }).evaluate((title) => {
    const [own, room] = [title, title.closest("#status")].map((it) => it.getBoundingClientRect());
    return { lines: Math.round(own.height / Number.parseFloat(getComputedStyle(title).lineHeight)), isInside: own.top >= room.top && own.bottom <= room.bottom };
  });
  assert.deepEqual(fits, { lines: 2, isInside: true });
});

test("a script that waits for Play says so", async () => {
  const page = await newPage(browser);
  await open(page, `?scenario=${encodeURIComponent("cluster nodes=3\nput T k '{}' wait=false")}`);
  await page.locator('html[data-parts="loaded"]').waitFor({ state: "attached" });
  assert.match(await page.locator("#status").textContent(), /Writing T\/kPaused\. /);
});
