// The rows of bench.mjs about the page at full speed: five minutes of a workload, with its charts open.

import { inputWatcher } from "./measure.mjs";
import { command, openLoaded, show } from "./page.mjs";
import { launch, newPage } from "./support.mjs";

const MINUTES = 5;

const measured = new Map();

export const ROWS_AT_FULL_SPEED = {
  // The engine's memory, which never shrinks. The spread is that after the first minute and at the end.
  "page.memory_mb": () => figure(watch, "megabytes", "MB"),
  // The longest time for which the page could not take input. The spread is that of the best and the worst minute.
  "page.stall_ms": () => figure(watch, "stallMs", "ms"),
  // The processor time of the longest task. It leaves out the time that the host gives to other virtual machines.
  "page.stall_cpu_ms": () => figure(trace, "taskMs", "ms"),
};

async function figure(observe, name, unit) {
  if (!measured.has(observe)) measured.set(observe, await measure(observe));
  const values = measured.get(observe).map((minute) => minute[name]);
  const value = Math.max(...values);
  return { value, unit, spread: [Math.min(...values), value] };
}

async function measure(observe) {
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
  while (minutes.length < MINUTES) minutes.push(await observe(page, browser));
  await browser.close();
  return minutes;
}

const watch = async (page) => page.evaluate(watchForAMinute, await inputWatcher(page));

async function trace(page, browser) {
  await browser.startTracing(page, { categories: ["devtools.timeline", "disabled-by-default-devtools.timeline"] });
  await page.waitForTimeout(60_000);
  const events = JSON.parse(await browser.stopTracing()).traceEvents;
  const { pid, tid } = events.find(({ name }) => name === "Layout");
  const tasks = events.filter((it) => it.name === "RunTask" && it.pid === pid && it.tid === tid);
  return { taskMs: tasks.reduce((most, { tdur = 0 }) => Math.max(most, tdur), 0) / 1_000 };
}

// In the page.
async function watchForAMinute(watchInput) {
  const { stallMs } = await watchInput((ms) => ms >= 60_000);
  return { stallMs, megabytes: window.engineMemory.buffer.byteLength / 1e6 };
}
