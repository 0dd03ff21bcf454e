// A lesson as its reader uses it.

import { readFile } from "node:fs/promises";

const INDEX = await readFile(new URL("../../lessons/index.txt", import.meta.url), "utf8");

/** The name and the title of each bundled lesson, in the order of the course. */
export const LESSONS = [...INDEX.matchAll(/^([\w-]+)\.md\t([^\t]+)/gm)].map(([, name, title]) => ({ name, title }));

/** Returns a lesson of version 0.1 after the changelog's upgrade step for version 0.7. */
export const upgraded = (text) => text.replace("} owner {", "} replica {");

/** Returns a card on the map of the course, after opening its chapter. */
export async function card(page, id) {
  const chapter = page.locator(".chapter:visible", { has: page.locator(`#${id}`) });
  if ((await chapter.getAttribute("open")) === null) await chapter.locator("summary").click();
  return chapter.locator(`#${id}`);
}

/** Opens a lesson from the map of the course. */
export async function choose(page, name) {
  await (await card(page, `lesson-${name}`)).click();
  await page.waitForSelector("#lesson-step");
}

/** Waits until the button below the step does one of these: see src/ui/lessons/foot.rs. */
export const offers = (page, ...kinds) => page.locator(kinds.map((kind) => `.lesson-foot [data-does=${kind}]`).join()).waitFor();

/** Chooses an answer to the step's question, and gives it. */
export async function predict(page, at = 0) {
  await page.locator(".answer input").nth(at).check();
  await page.click("#step-next");
  await page.locator(".said").waitFor();
}

/** Uses all buttons of a step, without waiting for their animations. */
export async function doStep(page) {
  await page.waitForSelector(".tries");
  await page.evaluate(async () => {
    const due = "#step-next:is([data-does=skip], [data-does=run], [data-does=turn]), .tries .is-next button";
    for (let button; (button = [...document.querySelectorAll(due)].at(-1)); ) {
      button.click();
      await new Promise((later) => setTimeout(later));
    }
  });
}

// In the page: presses the button below the step, with any answer, and waits until the page has followed. Returns false at
// the end of the lesson. It presses nothing if an element that is waited for has appeared meanwhile.
export async function pressOnward(_step, wanted) {
  const find = (selector) => document.querySelector(selector);
  if (wanted && find(wanted)?.checkVisibility()) return true;
  const until = async (holds) => {
    while (!holds()) await new Promise((later) => setTimeout(later));
  };
  const shown = () => find(".lesson").innerHTML + find(".lesson-foot").innerHTML;
  if (find("#step-next")?.disabled) {
    find(".number-answer")?.setRangeText("1");
    find(".number-answer")?.dispatchEvent(new InputEvent("input", { bubbles: true }));
    find(".answer input")?.click();
    await until(() => !find("#step-next").disabled);
  }
  const [button, before] = [find("#step-next"), shown()];
  button?.click();
  if (button) await until(() => shown() !== before);
  return button !== null;
}

/** Goes on in a lesson until an element is visible. */
export async function until(page, selector) {
  await page.locator("#lesson-step").waitFor();
  while (!(await page.locator(selector).first().isVisible())) {
    if (!(await page.locator("#lesson-step").evaluate(pressOnward, selector))) return page.locator(selector).first().waitFor();
  }
}

/** Opens the menu of a message on the network with the keyboard. `way` is its sender and receiver, as in "A → C". */
export async function openMessage(page, way) {
  const menu = page.locator(".message-menu:focus-within");
  const nameOf = async () => ((await menu.count()) ? menu.locator(".message-name").textContent() : "");
  if (!(await menu.count())) await page.locator(".ring [data-node][tabindex='0']").focus();
  for (let shown; !(shown = await nameOf()).includes(way); ) {
    await page.keyboard.press("m");
    await menu.filter(shown ? { hasNotText: shown } : {}).waitFor();
  }
  return menu;
}

/** Clicks an entry of the menu "More". */
export async function fromMenu(page, selector) {
  await page.click("#more > summary");
  await page.click(`#more ${selector}`);
}

export async function openInPlayground(page) {
  await page.locator(".switch-screen").first().dispatchEvent("click");
  await page.locator(".places").waitFor();
}
