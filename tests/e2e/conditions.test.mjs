// Conditional writes from the page: one round of consensus decides, and the later writer gets an error.

import assert from "node:assert/strict";
import { disclose, editItem, endsWith, newest, openLoaded, put } from "./page.mjs";
import { browser } from "./suite.mjs";
import { newPage, test } from "./support.mjs";

/** Puts an item on a condition, for a client. */
async function putIf(page, condition, fields, client = "0") {
  await editItem(page);
  await disclose(page, "item-options");
  await page.selectOption("#condition", condition);
  await page.selectOption("#client", client);
  await put(page, fields);
}

test.main("conditional writes: only if the item is absent, and only if it is the version that was read last", async () => {
  const page = await newPage(browser);
  await openLoaded(page);
  await putIf(page, "absent", { key: "XYZ", item: '{"city": "Nowhere"}' });
  await endsWith(page, /^Write succeeded \(.*\)\. 2 of 2 votes/);
  // The view Consensus, which loads on first use, has both phases of the round.
  const trace = await page.locator(".time-pane", { hasNotText: "Loading …" }).last().textContent();
  for (const half of ["prepare", "promise", "accept"]) assert.match(trace, new RegExp(half));

  await putIf(page, "absent", { key: "XYZ", item: '{"city": "Elsewhere"}' }, "1");
  await endsWith(page, /^Condition failed: the item already exists/);
  assert.match(await newest(page), /Nowhere[\s\S]*Condition failed/, "the error contains the present version");
  assert.equal(await page.inputValue("#item"), '{"city": "Elsewhere"}', "the input stays");

  // The error contained the present version, so the second client can write; then the first client is behind.
  await putIf(page, "last", { key: "XYZ", item: '{"city": "Elsewhere"}' }, "1");
  await endsWith(page, /^Write succeeded/);
  await putIf(page, "last", { key: "XYZ", item: '{"city": "Nowhere"}' });
  await endsWith(page, /^Condition failed: the stored item does not match/);

  await page.check("#consistent");
  await page.click("#get");
  await endsWith(page, /^Read succeeded/);
  assert.match(await newest(page), /"Elsewhere"/);
  assert.deepEqual(page.complaints, []);
});
