// Figures in other pages: the element, the frame, the essay, and the recipes of docs/embed.md.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { after } from "node:test";
import { command, openLoaded } from "./page.mjs";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { NARROW, fromXtask, launchFirefox, newPage, test } from "./support.mjs";

const site = await startSite();
after(site.close);

const MANUAL = readFileSync(new URL("../../docs/embed.md", import.meta.url), "utf8");
const SCRIPT = '<!doctype html><script src="/ringscope/ring-figure.js" defer></script>';

/** Returns the blocks of code below a heading of the manual. */
const recipe = (heading) =>
  [...MANUAL.split(`# ${heading}\n`)[1].matchAll(/```\w+\n([^]*?)```/g)].map(([, code]) => code.replaceAll("https://example.org/", site.url));

const says = (figure, words) => figure.locator(".embedded-caption p", { hasText: words }).waitFor();
const twoFrames = (page) => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));

async function visit(html, options, within = browser) {
  const page = await newPage(within, { home: site.url, ...options });
  await page.goto(await site.add("page.html", html));
  return page;
}

async function useFirstExample(within) {
  const page = await visit(`<!doctype html>${recipe("Figures")[0]}`, {}, within);
  await says(page, "SEA is written to 3");
  await page.fill("[name=key]", "<b>it's");
  await page.locator("[name=nodes]").press("Home");
  await says(page, "<b>it's is written to 1");
  assert.equal(await page.locator(".node").count(), 1);
  await page.getByRole("button", { name: "Crash" }).click();
  await says(page, "Read failed");
  assert.deepEqual([page.frames().length, page.complaints], [1, []]);
}

test.main("the manual's figure follows its controls", () => useFirstExample(browser));

test.long("so it does in Firefox", async () => {
  const firefox = await launchFirefox();
  await useFirstExample(firefox).finally(() => firefox.close());
});

test("each view fits into 280 × 200 without controls, and all share one engine", async () => {
  const views = "ring nodes quorum request item movement load index history merkle versions consensus transaction regions gossip events";
  const figure = (view) => `<ring-figure view="${view}" play="off" height="200" style="width: 280px; float: left">put Airports SEA '{"a":1}'</ring-figure>`;
  const page = await visit(`${SCRIPT}<div id="app">Host</div>${views.split(" ").map(figure).join("")}`);
  await page.locator(".embedded").nth(15).waitFor();
  for (const it of await page.locator(".embedded").all()) {
    assert.deepEqual(await it.evaluate((it) => [it.scrollWidth, it.scrollHeight]), [280, 200]);
  }
  assert.equal(await page.locator("button:not(.trace-head):visible, input:visible, [role=alert]").count(), 0);
  const fetched = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  assert.equal(fetched.filter((name) => name.includes("_bg.wasm")).length, 1);
  assert.deepEqual(fetched.filter((name) => /_(lessons|run|shared)\./.test(name)), []);
  assert.equal(await page.textContent("#app"), "Host");
  await page.evaluate(() => document.querySelectorAll("ring-figure").forEach((it, at) => (at ? it.remove() : it.setAttribute("view", "rign"))));
  assert.match(await page.textContent("[role=alert]"), /view="rign": choose among/);
  assert.deepEqual(page.complaints, []);
});

test("a figure plays only in view, and follows the theme of its page", async () => {
  await site.add("read.txt", "# From a file\nget Airports SEA");
  const page = await visit(`${SCRIPT}<p style="height: 1200px"></p><ring-figure src="read.txt" controls="time" play="loop"></ring-figure>`);
  const time = () => twoFrames(page).then(() => page.inputValue("[name=time]"));
  const rests = async () => {
    await time();
    const first = await time();
    for (let frames = 0; frames < 10; frames += 1) assert.equal(await time(), first);
  };
  await says(page, "From a file");
  await rests();
  await page.locator("ring-figure").scrollIntoViewIfNeeded();
  while ((await time()) === "0");
  await page.evaluate(() => scrollTo(0, 0));
  await rests();
  const colour = () => page.locator(".embedded").evaluate((it) => getComputedStyle(it).color);
  await page.emulateMedia({ colorScheme: "dark" });
  assert.equal(await colour(), "rgb(23, 28, 46)");
  await page.evaluate(() => (document.body.style.color = "oklch(95% 0 0)"));
  assert.equal(await colour(), "rgb(236, 238, 243)");
});

test("on another site, a figure is a frame unless the engine's host allows more", async () => {
  for (const [headers, frames] of [[{}, 2], [{ "access-control-allow-origin": "*" }, 1]]) {
    const other = await startSite(headers);
    const page = await visit(`<script src="${other.url}ringscope/ring-figure.js"></script><ring-figure># Hello</ring-figure>`);
    await says(frames > 1 ? page.frameLocator("iframe") : page, "Hello").finally(other.close);
    assert.equal(page.frames().length, frames);
  }
});

/** Shows the manual's exercise from another site on a phone. Returns the page, and the frame that the figure becomes. */
async function exerciseOnPhone(context, attributes) {
  const other = await startSite();
  context.after(other.close);
  const exercise = recipe("Exercises")[0].replace("<ring-figure", `<ring-figure ${attributes}`);
  const head = `<!doctype html><meta name="viewport" content="width=device-width"><script src="${other.url}ringscope/ring-figure.js"></script>`;
  const page = await visit(`${head}<body style="margin: 24px">${exercise}`, { viewport: { width: 360, height: 640 }, isMobile: true, hasTouch: true });
  return { page, frame: page.frameLocator("iframe") };
}

test.main("on a phone, an exercise with many keys and buttons shows its whole table", async (context) => {
  const { frame } = await exerciseOnPhone(context, 'keys="a:5 b:12 c:30 d:33 e:50 f:60 g:80 h:90" controls="answer save" changes="add D at=55; remove B"');
  await frame.getByRole("button", { name: "Show answer" }).click();
  await frame.getByRole("button", { name: "Add D" }).click();
  await frame.getByText("1 of 8 keys has moved").waitFor();
  const hidden = await frame.locator(".figure-room").evaluate((room) => room.scrollHeight - room.clientHeight);
  assert.ok(hidden <= 1, `${hidden} px are out of view`);
});

test.main("the dialog after Save as SVG has the figure's style, and keeps its text selected", async (context) => {
  const { page, frame } = await exerciseOnPhone(context, 'controls="save" theme="dark"');
  await frame.getByRole("button", { name: "Save as SVG" }).click();
  const dialog = frame.getByRole("dialog", { name: /was saved/ });
  const look = (it) => ["--surface", "color", "font-family", "border-radius"].map((name) => getComputedStyle(it).getPropertyValue(name));
  assert.deepEqual(await dialog.evaluate(look), await frame.locator(".embedded").evaluate(look));
  await dialog.getByRole("button", { name: "Copy" }).click();
  await dialog.getByRole("button", { name: /^(Copied|Selected)/ }).waitFor();
  await twoFrames(page);
  assert.match(await dialog.locator("textarea:focus").evaluate((it) => it.value.slice(it.selectionStart, it.selectionEnd)), /<svg[^]*<\/svg>/);
  await page.keyboard.press("Escape");
  await frame.locator("dialog").waitFor({ state: "detached" });
});

test.main("the page in one file offers no HTML that needs the site", async () => {
  for (const [file, copies] of [["index.html", 2], ["ringscope.html", 0]]) {
    const page = await newPage(browser, { home: site.url });
    await page.goto(`${site.url}ringscope/${file}#panel=own-ring`);
    await page.click("#create-ring");
    await page.waitForSelector("#save-answer");
    const texts = await page.locator("textarea").evaluateAll((all) => all.map((it) => it.value));
    assert.equal(texts.filter((it) => /ring-figure\.js|figure\.html/.test(it)).length, copies, file);
  }
});

test("a frame tells Canvas its height", async () => {
  const page = await visit(`<script>onmessage = ({ data }) => (window.told = data)</script>${recipe("As a frame")[0]}`);
  await says(page.frameLocator("iframe"), "Every read sees the write");
  assert.deepEqual(await page.evaluate(() => window.told), { subject: "lti.frameResize", height: 320 });
});

test("<ring-scope> finds a file beside its page, or else beside the simulator", async () => {
  await site.add("own.txt", "crash B");
  const scopes = '<ring-scope scenario="own.txt"></ring-scope><ring-scope lesson="lessons/cap.txt"></ring-scope>';
  const page = await visit(`<script src="ringscope/ring-scope.js"></script>${scopes}`);
  await page.frameLocator("[scenario] iframe").locator(".ring .node-down").waitFor();
  await page.frameLocator("[lesson] iframe").locator("#lesson-step").waitFor();
});

test.full("Share makes a figure of the screen, with a preview", async () => {
  const page = await newPage(browser, { permissions: ["clipboard-read", "clipboard-write"] });
  await openLoaded(page);
  for (const line of ["crash A", "get Airports SEA r=3", "run"]) await command(page, line);
  await page.click("#share");
  await page.click("#open-figure");
  await page.selectOption("#figure-play", "off");
  await page.check("#figure-controls [value=w]");
  await page.frameLocator("#figure-preview").locator("[name=w]").waitFor();
  for (const button of ["#open-share", "#open-figure"]) await page.click(button);
  await page.frameLocator("#figure-preview").locator("[name=w]").waitFor();
  await says(page.frameLocator("#figure-preview"), "Read failed");
  const [element, frame] = await Promise.all(["element", "frame"].map((it) => page.inputValue(`#figure-${it}`)));
  await page.click("#figure-frame-copy");
  await page.getByText("Copied.").waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), frame);
  await page.click("#open-share");
  await page.evaluate(() => Object.defineProperty(navigator, "clipboard", { value: undefined }));
  await page.click("#share-link-copy");
  await page.getByText("The text is selected").waitFor();
  await page.waitForSelector("#share-link:focus");
  const host = await visit(SCRIPT + element.replace(/<script.*/, "") + frame);
  await Promise.all([host, host.frameLocator("iframe")].map((it) => says(it, "Read failed")));
  assert.deepEqual(page.complaints, []);
});

async function present(slides) {
  const page = await visit(`<!doctype html>
    <link rel="stylesheet" href="npm/reveal.js/dist/reveal.css">
    <div class="reveal"><div class="slides">${slides}</div></div>
    <script src="npm/reveal.js/dist/reveal.js"></script><script>Reveal.initialize({ transition: "none" })</script>`);
  return { page, isAt: (slide) => page.waitForFunction((slide) => window.Reveal.getIndices().h === slide, slide) };
}

test("in reveal.js, <ring-scope> fits its slide, and hands on the keys of a clicker", async () => {
  const { page, isAt } = await present(`${recipe("On a slide")[0].replace("<h3>", '<h3 style="height: 200px">')}<section>Next</section><section>End</section>`);
  const frame = page.frameLocator("iframe");
  await frame.locator(".ring .node-down").click();
  const [slide, scope] = await Promise.all([".slides", "iframe"].map((it) => page.locator(it).boundingBox()));
  assert.ok(scope.height > slide.height * 0.6 && scope.y + scope.height <= slide.y + slide.height + 1);
  await page.keyboard.press("PageDown");
  await isAt(1);
  await page.keyboard.press("ArrowRight");
  await isAt(2);
});

test("in reveal.js, a figure fits its slide, and the clicker works after a click in it", async () => {
  const { page, isAt } = await present(`${recipe("reveal.js")[0]}<section>${recipe("As a frame")[0]}</section><section>End</section>`);
  await page.click("[name=key]");
  await page.keyboard.type("n f");
  assert.equal(await page.inputValue("[name=key]"), "n f");
  const [slide, figure] = await Promise.all([".slides", ".embedded"].map((it) => page.locator(it).boundingBox()));
  assert.ok(figure.height > slide.height * 0.7 && figure.y + figure.height <= slide.y + slide.height + 1);
  await page.click("[name=w]");
  await page.waitForFunction(() => document.activeElement === document.body);
  await page.keyboard.press("ArrowRight");
  await isAt(1);
  await page.frameLocator("iframe").locator("[name=r]").click();
  await page.waitForFunction(() => document.activeElement === document.body);
  await page.keyboard.press("PageDown");
  await isAt(2);
});

test("attributes whose values a minifier removes have a second name", async () => {
  const page = await visit(`${SCRIPT}<script src="ringscope/ring-scope.js"></script>
    <ring-figure controls data-controls="key nodes"></ring-figure><ring-scope autoplay data-autoplay="false"></ring-scope>`);
  await page.locator("[name=nodes]").waitFor();
  await page.locator("ring-figure").evaluate((it) => (it.dataset.controls = "w"));
  await page.locator("[name=w]").waitFor();
  assert.match(await page.getAttribute("ring-scope iframe", "src"), /\?embed=true&autoplay=false$/);
});

test("in MkDocs, a figure keeps its script", async () => {
  const [text] = recipe("Markdown");
  mkdirSync(site.path("docs"));
  await site.add("docs/index.md", text);
  await site.add("mkdocs.yml", `site_name: Notes\ntheme: { name: mkdocs, highlightjs: false }\n`);
  execFileSync(fromXtask("PYTHON"), ["-m", "mkdocs", "build", "--quiet"], { cwd: site.path("") });
  const page = await newPage(browser, { home: site.url });
  await page.goto(`${site.url}site/`);
  await says(page, "One replica is down.");
  await says(page, "The other two are a quorum.");
  assert.deepEqual(page.complaints, []);
});

test("the essay shows its figures and the playground on a phone, under a strict policy", async () => {
  const strict = await startSite({ "content-security-policy": "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'" });
  const page = await newPage(browser, { home: strict.url, viewport: NARROW });
  await page.goto(`${strict.url}ringscope/essay/`);
  for (const figure of await page.locator("ring-figure").all()) {
    await figure.scrollIntoViewIfNeeded();
    await figure.locator(".embedded-controls > *").first().waitFor();
  }
  await page.locator("ring-scope").scrollIntoViewIfNeeded();
  await page.frameLocator("ring-scope iframe").locator("html[data-ready]").waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), NARROW.width);
  assert.deepEqual([await page.locator("[role=alert]").count(), page.complaints], [0, []]);
  await strict.close();
});

test("the essay tells a result once the reader has acted, and prints it anyway", async () => {
  const page = await newPage(browser, { home: site.url });
  await page.goto(`${site.url}ringscope/essay/`);
  const isShown = (id) => page.locator(`#${id} ~ .result p`).first().evaluate((it) => it.checkVisibility());
  const slider = page.locator("#stale input[name=r]");
  await page.locator("#stale").scrollIntoViewIfNeeded();
  await slider.waitFor();
  assert.equal(await isShown("stale"), false);
  await slider.fill("2");
  assert.deepEqual([await isShown("stale"), await isShown("votes")], [true, false]);
  await page.locator("#votes + .try-first button").click();
  assert.deepEqual([await isShown("votes"), await isShown("hot")], [true, false]);
  await page.emulateMedia({ media: "print" });
  assert.equal(await isShown("hot"), true);
});

test.main("a figure far below the window is drawn, so that it can be printed", async () => {
  const page = await visit(`${SCRIPT}<div style="height: 9000px"></div><ring-figure tokens="A:20 B:60" keys="15 70"></ring-figure>`);
  await page.getByText("2 keys on 2 nodes").waitFor();
  assert.equal(await page.evaluate(() => scrollY), 0);
});

test.main("in a right-to-left page, a figure's heading keeps its order", async () => {
  const page = await visit(`${SCRIPT}<html dir="rtl"><ring-figure tokens="A:10 B:45 C:72" keys="5 30 50 60"></ring-figure>`);
  const heading = page.getByText("4 keys on 3 nodes");
  const [first, last] = await heading.evaluate(({ firstChild: text }) =>
    [0, text.length - 1].map((at) => {
      const range = new Range();
      range.setStart(text, at);
      range.setEnd(text, at + 1);
      return range.getBoundingClientRect().x;
    }),
  );
  assert.ok(first < last);
});
