// Why?: from a result to its causes, into a replay and back.
import assert from "node:assert/strict";

import { BETWEEN_BARS, LAPTOP, inView } from "./in-view.mjs";
import { clock, command, commands, newest, says } from "./page.mjs";
import { loaded } from "./suite.mjs";
import { NARROW, test } from "./support.mjs";
import { STALE_READ } from "./why.mjs";

async function afterStaleRead(options, rest) {
  const page = await loaded(options, rest);
  await commands(page, ...STALE_READ);
  await page.click("#close-drawer");
  return page;
}

const asks = (page, question) => page.locator("#why-question", { hasText: question }).waitFor();
const replayed = (page) => page.locator("#what-if[aria-busy=false]").waitFor();

test.main("one click names the reader's own fault, and a replay opens as a branch with a way back", async () => {
  const page = await afterStaleRead({ viewport: LAPTOP });
  const end = await clock(page);
  await page.click("#why");
  await asks(page, "Why gate 16?");
  assert.equal(await page.locator("#why-steps b").nth(2).textContent(), "You had isolated B.");
  await page.hover("#why-steps li >> nth=2");
  await page.locator("#view-item .why-mark.is-pointed", { hasText: "3" }).waitFor();
  await page.click("#why-steps button >> nth=2");
  await page.locator(`#clock:not([title="${end}"])`).waitFor();
  await replayed(page);
  assert.match(await page.locator("#what-if tr").first().textContent(), /B had not been isolatedit reads gate 18/);
  await page.click("#what-if button >> nth=0");
  await asks(page, "Why gate 18?");
  await page.click("#why-back");
  await asks(page, "Why gate 16?");
  await page.click("#close-drawer");
  await says(page, /^Read succeeded/);
  assert.equal(await clock(page), end);
  assert.deepEqual(page.complaints, []);
});

test("on a phone, What if is one tap away, and a replay keeps its way back without the panel", async () => {
  const page = await afterStaleRead({ viewport: BETWEEN_BARS });
  await page.click("#why");
  await replayed(page);
  await page.click("#to-what-if");
  await inView(page, "#what-if button");
  await page.click("#what-if button >> nth=0");
  await asks(page, "Why gate 18?");
  await page.keyboard.press("Escape");
  assert.match(await page.textContent("#replay-notice"), /B had not been isolated/);
  await inView(page, "#leave-replay", "#why");
  await page.click("#leave-replay");
  await page.locator("#replay-notice").waitFor({ state: "detached" });
  assert.deepEqual(page.complaints, []);
});

test("on a phone, the keyboard opens and closes an explanation in German", async () => {
  const page = await afterStaleRead({ viewport: NARROW, colorScheme: "dark" }, "?lang=de");
  await page.focus("#why");
  await page.keyboard.press("Enter");
  await asks(page, "Warum gate 16?");
  await page.locator("#why-question:focus").waitFor();
  await page.keyboard.press("Tab");
  await page.locator("#to-what-if:focus").waitFor();
  await page.keyboard.press("Tab");
  await page.locator("#view-item .why-mark.is-pointed", { hasText: "1" }).waitFor();
  await inView(page, "#why-steps li");
  await page.keyboard.press("Escape");
  await page.locator("#why:focus").waitFor();
  assert.deepEqual(page.complaints, []);
});

test("a result in the view Item, the command and the lesson's link lead to the same matter", async () => {
  const page = await afterStaleRead();
  await command(page, "why");
  await page.locator(".transcript li pre", { hasText: "What if" }).waitFor();
  assert.match(await newest(page), /You had isolated B\. \[split B\]/);
  await page.locator("#view-item .figure-spots .selects", { hasText: "Why?" }).first().click();
  await asks(page, "Why gate 16?");
  await page.click("#why-lesson");
  await page.locator("h1", { hasText: "Quorum overlap" }).waitFor();
  assert.deepEqual(page.complaints, []);
});
