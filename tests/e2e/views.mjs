// Each view at work: the buttons that fill it, and the title that it then has.

import { chooseSpeed, openLoaded, rests } from "./page.mjs";

export const MECHANISMS = {
  movement: [["Add node"], /Adding node F: complete/],
  load: [["Turn balancer on", "Start workload", "Play"], /Busiest node/],
  index: [["Show an index"], /Index by-city is out of date/],
  history: [["Show a bad deploy"], /Prices now/],
  merkle: [["Let a replica miss", "Wait for"], /compared trees/],
  versions: [["Show two", "Merge"], /cart: one current version/],
  consensus: [["Let clients race"], /12A: ballot \d+ chose/],
  transaction: [["Transfer"], /Transaction committed/],
  regions: [["Write in two"], /the regions agree/],
  gossip: [["Pause"], /is suspected by 4 of 4/],
  log: [["Create a cluster", "Crash leader"], /is elected leader/],
};

/** Clicks a button below the view, and waits until its commands have been played. */
export async function take(page, title) {
  await page.locator(".figure-offers button", { hasText: title }).click();
  await page.locator('.figure-offers[aria-busy="false"]').waitFor();
  await rests(page);
}

/** Fills the view that is shown: by its buttons in `MECHANISMS`, or else by its first one. */
export async function fill(page, name) {
  const [buttons, title] = MECHANISMS[name] ?? [[await page.locator(".figure-offers button").first().innerText()], /\S/];
  for (const button of buttons) await take(page, button);
  await page.locator(`#view-${name} figcaption b`, { hasText: title }).waitFor();
}

export async function openView(page, name) {
  await openLoaded(page, `?view=${name}`);
  await chooseSpeed(page, "max");
  await fill(page, name);
}
