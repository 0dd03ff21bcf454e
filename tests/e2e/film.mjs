// Records the README's moving picture from the page: `cargo xtask shots film`.

import { writeFile } from "node:fs/promises";
import UPNG from "upng-js";
import { chooseSpeed, openLoaded, rests } from "./page.mjs";
import { newPage } from "./support.mjs";

const FRAME_MS = 80;
const RESULT_MS = 4_000;
const COLOURS = 256;

/** Writes an animated PNG of "Cause a stale read". It begins with the result, for viewers that show one frame. */
export async function film(browser, file) {
  const page = await newPage(browser, { viewport: { width: 1440, height: 720 }, colorScheme: "light" });
  await page.clock.install();
  await openLoaded(page);
  await page.click('.steps [data-step="w"]');
  await rests(page);
  await chooseSpeed(page, "1×");
  const [status, steps, places] = await Promise.all(
    ["#status", ".steps", "#place-learn"].map((part) => page.locator(part).boundingBox()),
  );
  const clip = { x: 0, y: status.y - 12, width: Math.floor(places.x), height: Math.floor(steps.y - status.y + 12) };

  // The page's clock stands still during each screenshot, so a slow machine records the same film.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 10_000);
  await page.dispatchEvent('.steps [data-step="s"]', "click");
  const shots = [];
  do {
    await page.clock.runFor(FRAME_MS);
    const png = await page.screenshot({ clip, animations: "disabled" });
    if (shots.at(-1)?.png.equals(png)) shots.at(-1).ms += FRAME_MS;
    else shots.push({ png, ms: FRAME_MS });
  } while ((await page.getAttribute("#play", "data-plays")) === "true");
  await page.context().close();

  shots.at(-1).ms = RESULT_MS / 2;
  shots.unshift(shots.at(-1));
  const frames = shots.map(({ png }) => UPNG.toRGBA8(UPNG.decode(png))[0]);
  const delays = shots.map(({ ms }) => ms);
  await writeFile(file, Buffer.from(UPNG.encode(frames, clip.width, clip.height, COLOURS, delays)));
}
