// Plays a game as a person does: by moves in its picture.

import { readFileSync } from "node:fs";

export const file = (name) => readFileSync(new URL(`../../lessons/challenges/${name}`, import.meta.url), "utf8");
export const CHALLENGES = file("../index.txt").match(/(?<=^challenges\/)[\w-]+/gm);

export const choice = (page, id) => page.locator(`[data-choice="${id}"]`).first();
export const node = (page, name) => page.locator(`.ring [aria-label^="Node ${name}"]`);
export const status = (page, text) => page.locator("#status", { hasText: text }).waitFor();
export const stars = (page, count) => page.locator(`.head .stars[aria-label^="${count} "]`).waitFor();
export const click = (target) => target.click();
export const press = (target) => target.press("Enter");

/** Opens a challenge from the map, whose chapters are folded. */
export async function choose(page, name, use = click) {
  await use(page.locator(`details:has(#play-${name}) > summary`));
  await use(page.locator(`#play-${name}`));
}

/** Delivers the messages until the game is over. */
export async function deliverAll(page, use = click) {
  const rest = page.locator("#status b", { hasText: /your move|Broken|Goal not/ });
  for (let title = await rest.textContent(); title.endsWith("your move"); ) {
    await use(choice(page, "run"));
    title = await rest.filter({ hasNotText: title }).textContent();
  }
}

/** Makes the moves of a game's solution, such as "2 delay write A C", "3 crash B" or "4 heal". */
export async function win(page, name, use = click) {
  const moves = /```solution\n(.*)/.exec(file(`${name}.md`))[1].split(", ");
  let turn = 1;
  for (const move of moves) {
    const [at, , subject, from, to] = move.split(" ");
    for (; turn < Number(at); turn += 1) await use(choice(page, "next"));
    await status(page, `Turn ${turn}: your move`);
    if (to) await use(page.locator(`.challenge-moves rect[aria-label$="${subject} from ${from} to ${to}"]`).first());
    else if (subject) await use(node(page, subject));
    await use(choice(page, move));
  }
  await deliverAll(page, use);
  await status(page, `Broken in ${moves.length} move`);
  await stars(page, 2);
}

export async function fix(page, name, use = click) {
  const holds = file(`${name}.md`).match(/^(holds|fails)(?=:)/gm).indexOf("holds");
  await use(page.locator(".challenge-fix").nth(holds));
  await status(page, "The attack no longer works");
  await page.getByText("The fix holds: it survived 2,000 attacks").waitFor();
  await stars(page, 3);
}
