// Games: each is played to three stars by clicks in its picture, and some also by keyboard and on a phone.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { CHALLENGES, choice, choose, deliverAll, file, fix, press, stars, status, win } from "./game.mjs";
import { openLoaded } from "./page.mjs";
import { browser } from "./suite.mjs";
import { NARROW, newPage, open, sharedPage, test } from "./support.mjs";

const GAMES = CHALLENGES.filter((name) => file(`${name}.md`).includes("```clients"));
const LAPTOP = { width: 1280, height: 720 };

// In the page: whether nothing hides the centre of an element.
function isSeen(element) {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}

for (const [at, name] of GAMES.entries()) {
  (at % 7 === 6 ? test.full : test.long)(`${name} is played to three stars`, async () => {
    const page = await sharedPage(browser);
    await open(page, `?challenge=${name}&speed=16`);
    await win(page, name);
    await fix(page, name);
    assert.deepEqual(page.complaints, []);
  });
}

test("on a phone, a challenge from far down the map opens at its story, and each menu is on the screen", async () => {
  const page = await newPage(browser, { viewport: NARROW, hasTouch: true });
  await open(page, "?speed=16#panel=challenges");
  await choose(page, "time-bomb", (it) => it.tap());
  await choice(page, "next").tap();
  await status(page, "Turn 2: your move");
  assert.equal(await page.locator("#panel-challenges").evaluate((panel) => panel.scrollTop), 0);
  const subjects = await page.locator(".challenge-moves rect, .ring .node").all();
  assert.equal(subjects.length, 5);
  for (const subject of subjects) {
    await subject.tap();
    for (const button of await page.locator(".message-menu button").all()) assert.ok(await button.evaluate(isSeen));
    await page.tap(".message-menu .quiet");
  }
});

test.main("the map leads to the first game, whose fix is shown before and after, with the next challenge in view", async () => {
  const page = await newPage(browser, { viewport: LAPTOP });
  await open(page, "?speed=16#panel=challenges");
  for (const name of CHALLENGES) assert.ok(await page.locator(`details:has(#play-${name}) > summary`).evaluate(isSeen), name);
  await page.click("#play-next");
  assert.equal(await page.textContent("#challenge-goal"), "Make a read return the old value.");
  await win(page, "yesterdays-news");
  assert.equal(await page.locator('[role="tab"]:visible, .playback').count(), 0);
  await fix(page, "yesterdays-news");
  assert.match(await page.textContent(".challenge-before"), /stale read: ?7/);
  assert.match(await page.textContent(".ring-scene"), /Bobread: ?12/);
  assert.ok(await page.locator("#next-challenge").evaluate(isSeen));
  assert.deepEqual(page.complaints, []);
});

test("the keyboard alone makes a move, which stays on a visit to the playground", async () => {
  const page = await newPage(browser);
  await open(page, "?challenge=yesterdays-news&speed=16");
  await page.keyboard.press(".");
  await status(page, "Turn 2: your move");
  const message = page.locator(':focus[aria-label="write from A to C"]');
  for (let tabs = 0; tabs < 12 && (await message.count()) === 0; tabs += 1) await page.keyboard.press("Tab");
  for (const id of ["2 delay write A C", "next"]) {
    await page.keyboard.press("Enter");
    await page.locator(`:focus[data-choice="${id}"]`).waitFor();
  }
  await page.getByRole("button", { name: "Open in the playground" }).click();
  await page.click("#back");
  await status(page, "Viewing an earlier time");
  await page.getByRole("button", { name: "Back to the challenge" }).click();
  await deliverAll(page, press);
  await page.locator("#challenge-reward:focus").waitFor();
  await stars(page, 2);
});

test.long("four games are played by keyboard at 390 px, and their stars are kept and exported", async () => {
  const page = await newPage(browser, { viewport: NARROW, reducedMotion: "reduce" });
  for (const name of GAMES.slice(0, 4)) {
    // In the course, puzzles lie between the games.
    await open(page, `?challenge=${name}&speed=16`);
    await win(page, name, press);
    await fix(page, name, press);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
    await page.locator("#challenge-reward:focus").waitFor();
    assert.ok(await page.locator("#next-challenge").evaluate(isSeen), name);
    await press(page.locator("#next-challenge"));
    await stars(page, 0);
  }
  await page.reload();
  await page.click("#all-challenges");
  await page.getByText(`12 of ${3 * CHALLENGES.length} stars`).waitFor();
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("#export-stars")]);
  const rows = CHALLENGES.map((name) => `${name},${GAMES.slice(0, 4).includes(name) ? "1,1,1" : "0,0,0"}\n`);
  assert.equal(readFileSync(await download.path(), "utf8"), `challenge,broken,par,fixed\n${rows.join("")}`);
});

test("a node has its moves in a menu on the ring, and Back returns to the player's own cluster", async () => {
  const page = await newPage(browser);
  await openLoaded(page, "?nodes=7");
  await page.click("#open-challenges");
  await choose(page, "two-is-enough");
  await status(page, "Turn 1");
  const canvas = await page.locator(".ring-messages").elementHandle();
  await page.locator('.ring [aria-label^="Node C"]').click();
  await page.locator(".message-menu").waitFor();
  assert.ok(await canvas.evaluate((element) => element.isConnected), "the messages stay visible");
  await page.click('.message-menu [data-choice="1 crash C"]');
  await page.locator('.ring [aria-label^="Node C"][aria-label*=", down"]').waitFor();
  await deliverAll(page);
  await status(page, "Ann was told “saved”. The goal was “Ann’s last attempt fails”.");
  await page.goBack();
  await page.click("#to-lessons");
  await page.click("#open-playground");
  await page.locator("#cluster-chip > summary", { hasText: "7 nodes" }).waitFor();
  assert.deepEqual(page.complaints, []);
});

test.full("the attack on a fix can be watched, own settings are judged, and a shared solution wins no star", async () => {
  const page = await newPage(browser);
  await open(page, "?challenge=yesterdays-news&speed=16");
  await win(page, "yesterdays-news");
  await page.getByRole("button", { name: "(R = 2)" }).click();
  await status(page, "This attack fails, but another works");
  await choice(page, "adversary").click();
  await status(page, "The fix does not hold");
  await stars(page, 2);
  await page.click("#own-fix summary");
  for (const [name, value] of Object.entries({ r: "2", w: "2", timestamps: "quorum" })) {
    await page.selectOption(`#fix-${name}`, value);
  }
  await page.click("#test-settings");
  await page.getByText("Too slow").waitFor();
  await page.selectOption("#fix-timestamps", "hlc");
  await page.click("#test-settings");
  await stars(page, 3);
  const { search } = new URL(await page.inputValue("#solution-link"));
  assert.equal(search, "?challenge=yesterdays-news&moves=2.delay.write.A.C");

  const reader = await newPage(browser);
  await open(reader, `${search}&lang=de`);
  await status(reader, "Geknackt in 1 Zug");
  assert.equal(await reader.textContent("#challenge-title"), "Nachricht von gestern");
  await stars(reader, 0);
  assert.deepEqual([...page.complaints, ...reader.complaints], []);
});

test("a lecturer's file opens with its text as text, or its mistake is named", async () => {
  const page = await sharedPage(browser);
  await open(page, "?challenge=unknown");
  await page.getByText("There is no challenge “unknown”.").waitFor();
  const choose = (right, other) => {
    const buffer = Buffer.from(file("one-copy.md").replace(right, other));
    return page.setInputFiles("#choose-challenge", { name: "own.md", mimeType: "text/markdown", buffer });
  };
  await choose("limit: 5", "limit: many");
  await page.getByText(/^line \d+: give a number/).waitFor();
  await choose("her thesis", "<b>her thesis</b>");
  await page.getByText("<b>her thesis</b>").waitFor();
  await win(page, "one-copy");
});

test("a dropped file opens, and the editor checks what it claims", async () => {
  const page = await sharedPage(browser);
  await openLoaded(page, "");
  const text = file("yesterdays-news.md").replace("set: r=2 w=2", "set: w=2");
  const dataTransfer = await page.evaluateHandle((text) => {
    const transfer = new DataTransfer();
    transfer.items.add(new File([text], "own.md"));
    return transfer;
  }, text);
  for (const event of ["dragenter", "drop"]) await page.dispatchEvent("body", event, { dataTransfer });
  await choice(page, "next").click();
  await status(page, "Turn 2");
  await page.click("#more > summary");
  await page.click("#edit-challenge");
  await page.getByText("✓ par 1: no shorter run wins").waitFor();
  await page.getByText(/^✗ Two replicas for both.*broken by/).waitFor();
  await page.click("#try-draft");
  await status(page, "Turn 1");
  assert.deepEqual(page.complaints, []);
});
