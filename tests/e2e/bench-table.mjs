// The rows of bench.mjs about the reader's own table: made-up items, and traffic on them.

import { REPEATS, inputWatcher, repeated, rowsOf, watchTraffic } from "./measure.mjs";
import { commands, openLoaded, show } from "./page.mjs";
import { launch, newPage } from "./support.mjs";

export const ROWS_OF_OWN_TABLE = {
  // From the click until the status reports 10,000 items, and the longest time meanwhile for which the page could not take input.
  ...rowsOf(() => repeated(REPEATS, makeUp), { "table.make_up_ms": ["ms", "ms"], "table.make_up_stall_ms": ["stallMs", "ms"] }),
  // As `page.frames.traffic` and `page.traffic_pace`, with writes of 10,000 made-up items that have a global index.
  ...rowsOf(traffic, { "table.traffic_frames": ["frames", "frames/s"], "table.traffic_pace": ["pace", "%"] }),
};

async function makeUp() {
  const browser = await launch();
  const page = await newPage(browser);
  await openLoaded(page);
  await show(page, "item");
  await page.click("#new-table");
  await page.fill("#table-name", "Chat");
  await page.fill("#table-partition", "room");
  await page.fill("#table-sort", "sent");
  await page.click("#create-table");
  await page.click("#make-up");
  await page.fill("#made-up-count", "10000");
  const result = await page.evaluate(timeFill, await inputWatcher(page));
  await browser.close();
  return result;
}

// In the page. The watch starts first, so that it counts the click's own work.
function timeFill(watchInput) {
  const watched = watchInput(() => document.querySelector("#status .told")?.title.startsWith("Added to Chat: 10,000 items"));
  document.getElementById("fill").click();
  return watched;
}

async function traffic() {
  const browser = await launch();
  const page = await newPage(browser);
  await openLoaded(page);
  await commands(page, "cluster nodes=10 placement=equal capacity=2000", "table Chat id", "index Chat by-room room");
  await commands(page, "fill Chat 10000 'room=choice 200, sent=time'");
  await show(page, "workload");
  await page.click("#start-writes");
  const intervals = await watchTraffic(page);
  await browser.close();
  return intervals;
}
