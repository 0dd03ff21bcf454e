// Build in the page: write a node, watch it break, mend it, share it, and hand it in.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { pathToFileURL } from "node:url";
import axe from "axe-core";
import { LEVELS, named, ringscope, solution, start } from "./build/programs.mjs";
import { attackWith, codeOf, type, verdict } from "./build/screen.mjs";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { NARROW, address, launchFirefox, newPage, open, test } from "./support.mjs";
import { launchWebKit } from "./webdriver.mjs";

const site = await startSite();
after(site.close);
const ON_DISK = `${pathToFileURL(site.path("ringscope/ringscope.html"))}?build=disk`;
const OWN = `// Mine\n${solution("disk")}`;

async function opened(rest, options) {
  const page = await newPage(browser, options);
  await open(page, rest);
  return page;
}

const titled = (page, hasText) => page.locator("#build-title", { hasText }).waitFor();
const turn = (page, hasText) => page.locator("#build-story button", { hasText }).first().click();

test.main("from the door, level 1 is lost and won, and level 2 begins with the student's code", async () => {
  const page = await opened("", { isNew: true });
  await page.click("#door-build");
  await page.click("#level-disk");
  await page.click("#attack");
  await verdict(page, /Broken in 1 move.*Bob read undefined/);
  await type(page, OWN);
  await page.keyboard.press("Control+Enter");
  await verdict(page, /survived/);
  assert.deepEqual(await page.locator("#build-runs button").allTextContents(), ["✗ Last attack, old code", "✓ Last attack, new code"]);
  await page.reload();
  await verdict(page, /You have won/);
  await page.click("#next-level");
  await titled(page, "Build 2 of 10: Ring");
  assert.equal(await codeOf(page), OWN);
  await type(page, "// A draft");
  await page.reload();
  for (let tip = 0; tip < 5; tip++) await page.click("#build-tip");
  assert.equal(await page.textContent("#build-solution"), solution("ring"));
  assert.equal(await codeOf(page), "// A draft");
  await page.goBack();
  await titled(page, "Disk");
  await open(page, "?chapter=build");
  await page.locator("#write-build-disk .is-done").waitFor();
  await page.click("#write-build-ring");
  await titled(page, "Ring");
  await page.goBack();
  await page.locator("#panel-course #course-title").waitFor();
  assert.deepEqual(page.complaints, []);
});

for (const level of LEVELS) {
  test.long(`the level ${level} is lost and won`, async () => {
    const page = await opened(`?build=${level}`);
    await attackWith(page, start(level), /Broken/);
    await attackWith(page, solution(level), /survived/);
    if (level !== "disk") assert.match(await page.textContent("#build-costs"), /(\d) for a put, and (\d) for a get.* takes \1 and \2/);
    assert.equal(await page.locator(".build-range").count(), level === "hints" ? 5 : 0);
    assert.deepEqual(page.complaints, []);
  });
}

test("the story shows that each node counts by itself", async () => {
  const page = await opened("?build=versions");
  await attackWith(page, `let count = 0;\n${solution("versions").replace("now()", "++count")}`, /Broken/);
  await turn(page, "variable count is now 1");
  await page.locator(".build-stage", { hasText: "count = 1" }).waitFor();
  await turn(page, /On . and .*leaves the disk as it is/);
  await page.locator(".build-stage", { hasText: "disk unchanged" }).waitFor();
});

test("a turn shows its messages, disks, logs and lines, and users' text stays text", async () => {
  const page = await opened("?build=versions");
  await attackWith(page, start("versions").replace("disk.set(", 'console.log("<b>hi</b>"), disk.set('), /Broken in 1 move/);
  await turn(page, "The network delays");
  await page.locator(".build-chip", { hasText: "store(price, $12), delayed" }).waitFor();
  assert.match(await page.textContent(".build-node[data-node=A]"), /price: \$7/);
  assert.match(await page.textContent(".build-node[data-node=B]"), /price: \$12<b>hi<\/b>/);
  assert.match((await page.locator(".pce-line[data-mark]").allTextContents()).join(), /ask\(node[^]*disk\.set/);
  await page.keyboard.press(",");
  await page.locator(".build-node[data-node=B]", { hasText: "$7" }).waitFor();
  await page.click("#build-view");
  assert.equal(await page.locator("#build-story .build-way.is-warning").count(), 1);
  await attackWith(page, "\nfunction put() {\n\n", /Syntax error in line 2/);
  assert.match(await page.textContent(".pce-line[data-mark=error]"), /function put/);
  await type(page, "");
  await page.keyboard.type("atL");
  await page.getByRole("option", { name: /atLeast/ }).waitFor();
  await page.keyboard.press("Enter");
  assert.equal(await codeOf(page), "atLeast");
  assert.deepEqual(page.complaints, []);
});

test("the outline says which write a replica has ignored, and ends with the wrong result", async () => {
  const page = await opened("?build=clocks", { reducedMotion: "reduce" });
  await attackWith(page, start("clocks"), /Broken/);
  const outline = await page.locator("#build-story button").allTextContents();
  assert.match(outline.join(), /Disk of .*leaves the disk as it is.*atLeast gives what load had returned on . and .: \[/);
  assert.match(outline.at(-1), /reads/);
});

test("a student's own move breaks the code, and a link shows it without replacing the reader's code", async () => {
  const page = await opened("?build=copies");
  await page.click("#run-calm");
  await verdict(page, /keeps all promises/);
  await turn(page, "Ann calls put");
  await page.click("#next-turn");
  await page.locator(".build-chip", { hasText: "store(" }).press("Enter");
  await page.press("[data-move=drop]", "Enter");
  await verdict(page, /Broken in 1 move/);
  await page.getByRole("button", { name: "Share" }).click();
  const link = await page.inputValue("#build-link");
  await page.press("#build-link", "Escape");
  await page.click("#undo-move");
  await verdict(page, /keeps all promises/);

  await type(page, OWN);
  await page.goto(link);
  await verdict(page, /Broken in 1 move/);
  assert.equal(await codeOf(page), start("copies"));
  await type(page, "// An edit of the link's code");
  await page.click("#own-code");
  await page.locator("#linked-code").waitFor({ state: "detached" });
  assert.equal(await codeOf(page), OWN);
  assert.deepEqual(page.complaints, []);
});

test.full("an endless loop leaves the page usable, and a slow one can be stopped", async () => {
  const page = await opened("?build=disk");
  await attackWith(page, "function put() { while (true); }", /endless loop/);
  await type(page, "function put() { for (const all = Array(2e5).fill(1); ; ) all.indexOf(2); }");
  await page.click("#attack");
  await Promise.all([page.workers()[0].waitForEvent("close"), page.click("#stop-attack")]);
  await verdict(page, /You stopped the attack/);
  await attackWith(page, "function put(key) { disk.put(key); }", /put failed: “TypeError/);
  assert.match(await page.textContent("#build-advice"), /Line 1 The disk has no “put”/);
  await attackWith(page, start("disk"), /Broken in 1 move/);
  assert.deepEqual(page.complaints, []);
});

test("a second tab follows the code, and the replaced code can be brought back", async () => {
  const page = await opened("?build=disk");
  await type(page, OWN);
  const other = await page.context().newPage();
  await open(other, "?build=disk");
  await type(other, "// Other");
  await page.click("#restore-code");
  assert.equal(await codeOf(page), OWN);
});

test("the README's node returns a stale value, and on a phone the result leads to the next step", async () => {
  const [, code] = /```js\n(.*?)```/s.exec(readFileSync(new URL("../../README.md", import.meta.url), "utf8"));
  const page = await opened("?build=versions", { viewport: NARROW });
  await type(page, code);
  await page.getByRole("button", { name: "Run without faults" }).click();
  await page.getByRole("region", { name: "Result" }).getByRole("button", { name: "Attack my code" }).click();
  await verdict(page, /Broken in .* after .* was saved/);
  await page.getByRole("button", { name: "Edit my code" }).click();
  await page.locator("#attack").waitFor();
});

test.full("the manual's level passes its check, and opens by its address in a course page, and as a file", async () => {
  const level = readFileSync(new URL("../../docs/build.md", import.meta.url), "utf8").split(/````\w*\n/)[1];
  assert.equal((await ringscope(["lesson", "own.md"], { "own.md": level })).status, 0);
  await site.add("own.md", level);
  const page = await newPage(browser, { home: site.url });
  await page.goto(await site.add("host.html", '<!doctype html><script src="ringscope/ring-scope.js"></script><ring-scope build="own.md"></ring-scope>'));
  await page.frameLocator("iframe").locator("#attack").click();
  await verdict(page.frameLocator("iframe"), /Broken without a fault/);
  await page.goto(await site.add("level.html", '<!doctype html><script src="ringscope/ring-scope.js"></script><ring-scope level="own.md"></ring-scope>'));
  await page.frameLocator("iframe").locator("#attack").waitFor();
  await page.goto(`${site.url}ringscope/?build=none`);
  assert.match(await page.textContent("#build-problem"), /no level “none”/);
  await page.setInputFiles("#choose-level", site.path("own.md"));
  await page.getByRole("button", { name: "Share" }).click();
  const reader = await newPage(browser, { home: site.url });
  await reader.goto(await page.inputValue("#build-link"));
  await titled(reader, "Everywhere");
});

test.full("both themes and languages pass axe, and on a phone code and picture take turns", async () => {
  for (const [rest, viewport] of [["", { width: 1280, height: 720 }], ["&theme=dark&lang=de", NARROW]]) {
    const page = await opened(`?build=versions${rest}`, { viewport, reducedMotion: "reduce" });
    await page.evaluate(axe.source);
    const check = async () => {
      const { violations } = await page.evaluate(() => window.axe.run());
      assert.deepEqual(violations.flatMap(({ id, nodes }) => nodes.map((it) => `${id}: ${it.html}`)), []);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), viewport.width);
    };
    await codeOf(page);
    await check();
    await page.click("#attack");
    await verdict(page, /in 1/);
    await turn(page, /50\sms/);
    assert.equal(await page.isVisible("#attack"), viewport !== NARROW);
    await check();
  }
});

test.full("Build loads only when it is opened, and then works offline", async () => {
  const page = await newPage(browser, { serviceWorkers: "allow" });
  const fetched = [];
  page.on("request", (request) => fetched.push(request.url()));
  await open(page);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  assert.deepEqual(fetched.filter((url) => /judge|quickjs|_build\./.test(url)), []);
  await page.context().setOffline(true);
  await open(page, "?build=disk");
  await attackWith(page, start("disk"), /Broken in 1 move/);
});

test("an attack waits for the judge that is already loading", async () => {
  const [page, held] = [await newPage(browser), []];
  await page.route(/judge-\w+\.wasm/, (route) => held.push(route));
  await Promise.all([page.waitForRequest(/judge-\w+\.wasm/), open(page, "?build=disk")]);
  await page.click("#attack");
  await page.locator("#stop-attack").waitFor();
  await held[0].continue();
  await verdict(page, /Broken in 1 move/);
  assert.equal(held.length, 1);
});

test("where workers are denied, Build says so", async () => {
  const page = await newPage(browser);
  await page.route(address("?build=disk"), async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), "content-security-policy": "worker-src 'none'" } });
  });
  await open(page, "?build=disk");
  assert.match(await page.textContent("#build-problem"), /web worker/);
});

test.full("the page in one file runs Build from a disk in Chromium and Firefox, and Code too", async () => {
  const firefox = await launchFirefox();
  try {
    for (const within of [firefox, browser]) {
      const page = await newPage(within, { home: "file:" });
      await page.goto(ON_DISK);
      await attackWith(page, start("disk"), /Broken in 1 move/);
      await attackWith(page, OWN, /survived/);
      await page.goto(ON_DISK.replace("build=disk", "speed=16#panel=code"));
      await page.click("#code-run");
      await page.locator(".code-output li:not(.bad)").first().waitFor();
      assert.deepEqual(page.complaints, []);
    }
  } finally {
    await firefox.close();
  }
});

test.full("in WebKit, a level is lost and won from a disk", async () => {
  const webkit = await launchWebKit();
  try {
    await webkit.goto(ON_DISK);
    await webkit.waitFor(() => Boolean(document.querySelector(".build .pce-textarea")));
    for (const [code, status] of [[start("disk"), "Broken in 1 move"], [OWN, "survived"]]) {
      await webkit.evaluate((value) => {
        Object.assign(document.getElementById("build-code"), { value }).dispatchEvent(new Event("input", { bubbles: true }));
      }, code);
      await webkit.click("#attack");
      await webkit.waitFor((status) => document.getElementById("build-status").textContent.includes(status), status);
    }
  } finally {
    await webkit.close();
  }
});

test.full("a level is homework in a course system, and grading attacks the code again", async () => {
  const week = (await ringscope(["assign", "build-disk", "build-ring", "--html", site.path("week.html")])).out;
  const system = `<!doctype html><script>
    const values = { "cmi.core.student_name": "Ada", "cmi.core.student_id": "1" }, yes = () => "true";
    window.API = { LMSInitialize: yes, LMSCommit: yes, LMSFinish: yes, LMSGetValue: (it) => values[it] ?? "", LMSSetValue: (it, to) => yes(values[it] = to) };
  </script><iframe src="week.html" width="1200" height="800"></iframe>`;
  const page = await newPage(browser, { home: site.url });
  await page.goto(await site.add("system.html", system));
  const frame = page.frameLocator("iframe");
  await frame.locator("#task-1").click();
  await attackWith(frame, OWN, /survived/);
  assert.equal(await frame.getByRole("button", { name: /solution|Share/ }).count(), 0);
  assert.equal(await page.evaluate('values["cmi.core.score.raw"]'), "50");
  await frame.locator("#next-level").click();
  await frame.locator("#task-2").click();
  assert.equal(await codeOf(frame), OWN);
  await page.evaluate(() => history.back());
  const [file] = await Promise.all([page.waitForEvent("download"), frame.locator("#save-submission").click()]);
  const ada = readFileSync(await file.path(), "utf8");
  const eve = JSON.parse(ada);
  eve.content.student = "Eve";
  eve.content.tasks.push({ name: "build-ring", answers: [], proofs: ["0.5.0\nfunction put() { for (;;); }"] });
  const files = { "week.json": week, "ada.json": ada, "eve.json": JSON.stringify(eve) };

  const grade = ["grade", ...Object.keys(files), "--csv"];
  assert.match((await ringscope(grade, files)).out, /\nAda \(1\),1,0,1,2,.*\s+Eve,1,0,1,2,.*endless loop/);
  const refused = await ringscope(grade, files, { PATH: "" });
  assert.deepEqual([refused.status, refused.out, /need Node/.test(refused.err)], [1, "", true]);

  const lecturer = await opened("#panel=grade");
  await lecturer.setInputFiles("#choose-submissions", Object.entries(files).map(([name, text]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) })));
  await lecturer.locator("#graded-attack").waitFor();
  assert.match(await lecturer.textContent("#grades"), /Ada \(1\)1\s\/\s2.*Eve.*endless loop.*1\s\/\s2/);
  await lecturer.click("#grades button.is-lost");
  await verdict(lecturer, /endless loop/);
  assert.deepEqual(lecturer.complaints, []);
});

test("a level adds a shell, folds its task after an attack, and leads to the cause", async () => {
  const page = await newPage(browser);
  await open(page, "?build=remove");
  assert.match(await codeOf(page), /async function remove\(key\) \{\n\}\n$/);
  const isOpen = () => page.locator(".build-brief").evaluate((it) => it.open);
  assert.equal(await isOpen(), true);
  await attackWith(page, named("remove/expire").code, "Broken");
  assert.deepEqual([await isOpen(), await page.locator(".build-node").count()], [false, 5]);
  await page.locator("#build-cause button").click();
  await page.locator("#build-story .is-cause[aria-current]", { hasText: "deletes the remove" }).waitFor();
  assert.match(await page.locator(".build [data-mark=error]").textContent(), /disk\.delete/);
});

test("the caret lands where one clicks, also after a wrapped line", async () => {
  const page = await newPage(browser);
  await open(page, "?build=repair");
  const word = page.locator(".build .pce-line .token", { hasText: /^await$/ }).first();
  const { x, y, height } = await word.boundingBox();
  await page.mouse.click(x + 1, y + height / 2);
  assert.equal(await page.locator(".build .pce-textarea").evaluate((it) => it.selectionStart), start("repair").indexOf("await"));
});
