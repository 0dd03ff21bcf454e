// The screen of a level. Each function takes a page or a frame.

/** Replaces the code, once the editor has loaded. */
export const type = (page, code) => page.locator(".build .pce-textarea").fill(code);
export const codeOf = (page) => page.locator(".build .pce-textarea").inputValue();

/** Waits until the judge has ended, with such a status. */
export const verdict = (page, hasText) => page.locator("#build-status[aria-busy=false]", { hasText }).waitFor({ timeout: 400_000 });

export async function attackWith(page, code, expected) {
  await type(page, code);
  await page.locator("#attack").click();
  await verdict(page, expected);
}
