// A lesson in the Markdown that lecturers write.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before } from "node:test";
import { startSite } from "./site.mjs";
import { launch, newPage, test } from "./support.mjs";

let browser, site;
before(async () => {
  [browser, site] = await Promise.all([launch(), startSite()]);
});
after(() => Promise.all([browser?.close(), site?.close()]));

const UNSAFE = '<img src=x onerror="alert(1)"> [a](javascript:alert(1)) ![b](file:///c)';

test.main("formulas, tables, images, quotes and code show as written, and HTML as text", async () => {
  const lesson = readFileSync(new URL("markdown-lesson.md", import.meta.url), "utf8");
  await site.add("cap.md", lesson.replace("```setup", () => `${UNSAFE} $\\nothing$\n\n\`\`\`python\n# a\n\nb = 1\n\`\`\`\n\n\`\`\`setup`));
  await site.add("triangle.svg", '<svg xmlns="http://www.w3.org/2000/svg" width="90" height="60"/>');
  const page = await newPage(browser, { home: site.url });
  await page.goto(`${site.url}ringscope/?lesson=../cap.md`);
  const step = page.locator("#lesson-step");
  await step.locator("math").nth(3).waitFor();
  const expected = {
    "math[display=block] mfrac": ["N2"],
    th: ["choice", "minority side", "majority side"],
    h5: ["A third-level heading"],
    blockquote: ["Of three properties, you can have at most two."],
    em: ["both"],
    "ol ul li": ["nested point"],
    pre: ["# a\n\nb = 1\n"],
    "p:has(code)": [`${UNSAFE} \\nothing`],
  };
  for (const [selector, texts] of Object.entries(expected)) assert.deepEqual(await step.locator(selector).allTextContents(), texts);
  assert.equal(await step.locator("a").evaluate((link) => link.href), `${site.url}slides.pdf`);
  assert.equal(await step.locator("img").evaluate((image) => image.decode().then(() => image.naturalWidth)), 90);
  assert.deepEqual(page.complaints, []);
});
