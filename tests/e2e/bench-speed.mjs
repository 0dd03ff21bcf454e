// The rows of bench.mjs about the page at full speed: five minutes of a workload, with its charts open.

import { command, openLoaded, show } from "./page.mjs";
import { launch, newPage } from "./support.mjs";

const MINUTES = 5;

let measured;

export const ROWS_AT_FULL_SPEED = {
  // The engine's memory, which never shrinks. The spread is that after the first minute and at the end.
  "page.memory_mb": () => figure("megabytes", "MB"),
  // The longest time for which the page could not take input. The spread is that of the best and the worst minute.
  "page.stall_ms": () => figure("stallMs", "ms"),
};

async function figure(name, unit) {
  measured ??= await measure();
  const values = measured.map((minute) => minute[name]);
  const value = Math.max(...values);
  return { value, unit, spread: [Math.min(...values), value] };
}

async function measure() {
  const browser = await launch();
  const page = await newPage(browser);
  await page.addInitScript(() => {
    addEventListener("engine-started", ({ detail }) => {
      window.engineMemory = detail.wasm.memory;
    });
  });
  await openLoaded(page);
  await command(page, "workload rate=1000 reads=50");
  await show(page, "workload");
  await page.selectOption("#speed", { index: (await page.locator("#speed option").count()) - 1 });
  const minutes = [];
  while (minutes.length < MINUTES) minutes.push(await page.evaluate(watchForAMinute));
  await browser.close();
  return minutes;
}

// In the page. A task with the priority of input waits for nothing but the one that is running.
async function watchForAMinute() {
  const begin = performance.now();
  let [last, stallMs] = [begin, 0];
  while (last - begin < 60_000) {
    const now = await window.scheduler.postTask(() => performance.now(), { priority: "user-blocking", delay: 1 });
    [last, stallMs] = [now, Math.max(stallMs, now - last)];
  }
  return { stallMs, megabytes: window.engineMemory.buffer.byteLength / 1e6 };
}
