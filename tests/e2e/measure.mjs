// Measurements that several rows of bench.mjs share.

export const REPEATS = 7;

/** Returns a row's figure: the median of the values, with the lowest and the highest. */
export function summary(values, unit) {
  const sorted = values.map((value) => Math.round(value * 10) / 10).sort((a, b) => a - b);
  const value = sorted[Math.floor(sorted.length / 2)];
  return { value, unit, spread: [sorted[0], sorted.at(-1)] };
}

/** Measures several times, one after the other, and returns the results. */
export async function repeated(count, measure) {
  const results = [];
  while (results.length < count) results.push(await measure());
  return results;
}

/**
 * Returns rows that share one measurement. It gives a list of results, and `rows` maps the name of each row to its field
 * of a result and its unit.
 */
export function rowsOf(measure, rows) {
  let results;
  const row = ([field, unit]) => async () => summary((results ??= await measure()).map((it) => it[field]), unit);
  return Object.fromEntries(Object.entries(rows).map(([name, figure]) => [name, row(figure)]));
}

/** In the page: returns the frames per second, measured for this many milliseconds. */
export async function framesPerSecond(ms) {
  const frame = () => new Promise(requestAnimationFrame);
  const begin = await frame();
  let [end, count] = [begin, 0];
  while (end - begin < ms) {
    end = await frame();
    count += 1;
  }
  return (count * 1000) / (end - begin);
}

/**
 * Returns a function in the page, which runs until the condition that it is given holds. Its result has the time that this
 * took, and the longest time meanwhile for which the page could not take input.
 */
export function inputWatcher(page) {
  return page.evaluateHandle(() => async (isDone) => {
    const begin = performance.now();
    let [last, stallMs] = [begin, 0];
    while (!isDone(last - begin)) {
      // A task with the priority of input waits only for the one that is running.
      const now = await window.scheduler.postTask(() => performance.now(), { priority: "user-blocking", delay: 1 });
      [last, stallMs] = [now, Math.max(stallMs, now - last)];
    }
    return { ms: last - begin, stallMs };
  });
}

/**
 * Raises the traffic that is playing to 1,000 requests a second. Returns the frames per second of some intervals of five
 * seconds, and the cluster's time in percent of real time.
 */
export async function watchTraffic(page) {
  await page.locator("#traffic-rate").fill("1000");
  await page.locator("#clock", { hasText: /^[\d.]+\ss$/ }).waitFor();
  const clocks = () => [parseFloat(document.querySelector("#clock").textContent) * 1000, performance.now()];
  return repeated(REPEATS, async () => {
    const before = await page.evaluate(clocks);
    const frames = await page.evaluate(framesPerSecond, 5000);
    const after = await page.evaluate(clocks);
    return { frames, pace: (100 * (after[0] - before[0])) / (after[1] - before[1]) };
  });
}
