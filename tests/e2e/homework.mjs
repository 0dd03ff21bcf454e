// A student's way through tests/compatibility/homework-1/quorum.md, as a task of an assignment.

import assert from "node:assert/strict";
import { command } from "./page.mjs";

/** Answers the three questions of the open lesson, and returns the student's own key. */
export async function answer(page, isRight) {
  const submit = async () => {
    await page.click("#step-next");
    assert.match(await page.textContent(".why"), isRight ? /^Correct/ : /^Incorrect/);
    assert.equal(await page.locator(".question input").count(), 0, "the first answer stays");
    await page.click("#step-next");
  };
  await page.waitForSelector("#lesson-step mfrac");
  assert.equal(await page.locator("#show-solution, #edit-lesson").count(), 0);
  await page.fill(".number-answer", isRight ? "0,33" : "0.5");
  await submit();
  const [, city] = /store (\w+)\?/.exec(await page.textContent(".question legend"));
  for (const node of await page.locator(isRight ? ".ring .node-stores" : ".ring .node:not(.node-stores)").all()) await node.click();
  await submit();
  for (const at of isRight ? [2, 0] : [0]) await page.locator(".answer").nth(at).click();
  await submit();
  return city;
}

export async function reachGoal(page, city) {
  for (const line of ["crash A B C D", `get Cities ${city}`, "run"]) await command(page, line);
  await page.click("#close-drawer");
  await page.waitForSelector(".goal.is-reached");
  await page.click("#task-done");
}
