// Homework, the whole way: a lesson is written and assigned, students solve it, and the lecturer grades it. The tests
// use the files of those before them.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { pathToFileURL } from "node:url";
import { answer, reachGoal } from "./homework.mjs";
import { startSite } from "./site.mjs";
import { fix, win } from "./game.mjs";
import { inView } from "./in-view.mjs";
import { browser } from "./suite.mjs";
import { fromXtask, launchFirefox, newPage, test } from "./support.mjs";

const site = await startSite();
after(site.close);

const source = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const read = (name) => readFileSync(site.path(name), "utf8");
const LESSON = source("tests/compatibility/homework-1/quorum.md");
const ringscope = (...words) => spawnSync(fromXtask("RINGSCOPE"), words, { cwd: site.path(""), encoding: "utf8" });
const hasScore = (page, score) => page.locator("#homework-score", { hasText: `${score} of 7 points` }).waitFor();

async function visit(path, within = browser) {
  const page = await newPage(within, { home: site.url });
  await page.goto(new URL(path, site.url).href);
  return page;
}

async function download(page, button, name, frame = page) {
  const [file] = await Promise.all([page.waitForEvent("download"), frame.click(button)]);
  await file.saveAs(site.path(name));
}

async function drop(page, names) {
  await page.waitForSelector("html[data-ready]");
  await page.evaluate(
    (files) => {
      const dataTransfer = new DataTransfer();
      for (const [name, text] of files) dataTransfer.items.add(new File([text], name));
      dispatchEvent(new DragEvent("drop", { dataTransfer }));
    },
    names.map((name) => [name, read(name)]),
  );
}

async function begin(page, name) {
  await page.fill("#student", name);
  await page.click("#begin-homework");
  await hasScore(page, 0);
}

async function winChallenge(page) {
  await page.click("#task-2");
  await win(page, "missing-eggs");
  await fix(page, "missing-eggs");
  assert.equal(await page.locator("#edit-challenge, #solution-link").count(), 0);
  await page.click("#all-challenges");
}

test.main("a lecturer writes a lesson with a table and a formula, and assigns it with a challenge", async () => {
  const page = await visit("ringscope/");
  await page.click("#write-lesson");
  await page.waitForSelector("#dialog .prism-code-editor");
  await page.fill("#lesson-text", LESSON);
  await page.waitForSelector("#lesson-preview mfrac");
  assert.deepEqual(await page.locator("#lesson-preview th").allTextContents(), ["R", "W", "overlap"]);
  await page.click("#close-dialog");
  await page.click("#open-assign");
  await page.fill("#assignment-title", "Week 3 <&>");
  await page.click("#add-draft");
  await page.selectOption("#add-task", "missing-eggs");
  await page.locator("#assigned li").nth(1).waitFor();
  await page.reload();
  for (const ending of ["json", "html", "zip"]) await download(page, `#save-assignment-${ending}`, `week.${ending}`);
  assert.deepEqual(page.complaints, []);
});

test("the command line makes the same files", async () => {
  await site.add("quorums-of-your-own.md", LESSON);
  const options = ["--title", "Week 3 <&>", "--page", "ringscope/ringscope.html", "--html", "own.html", "--scorm", "own.zip"];
  const { stdout, stderr } = ringscope("assign", "quorums-of-your-own.md", "missing-eggs", ...options);
  assert.equal(stdout.trim(), read("week.json"), stderr);
  assert.ok(read("own.html") === read("week.html") && read("own.zip") === read("week.zip"));
  assert.match(ringscope("assign", "no-eggs", ...options).stderr, /no-eggs: there is no such/);
});

test.full("the page in one file makes the same files from a disk", async () => {
  const page = await visit(pathToFileURL(site.path("ringscope/ringscope.html")) + "#panel=assign");
  await page.setInputFiles("#add-task-files", site.path("week.json"));
  await page.locator("#assigned li").nth(1).waitFor();
  for (const ending of ["html", "zip"]) {
    await download(page, `#save-assignment-${ending}`, `disk.${ending}`);
    assert.ok(read(`disk.${ending}`) === read(`week.${ending}`), ending);
  }
  await page.goto(pathToFileURL(site.path("ringscope/ringscope.html")) + "#panel=nodes");
  await page.click("#share");
  await page.locator("#dialog .local-links").waitFor();
});

test.main("Ada drops the assignment onto the page, and solves all of it", async () => {
  const page = await visit("ringscope/");
  await drop(page, ["week.json"]);
  await begin(page, "Ada");
  await page.click("#task-1");
  await reachGoal(page, await answer(page, true));
  await page.reload();
  await hasScore(page, 4);
  await winChallenge(page);
  await hasScore(page, 7);
  await download(page, "#save-submission", "ada.json");
  assert.deepEqual(page.complaints, []);

  const elsewhere = await visit("week.html");
  await elsewhere.setInputFiles("#choose-work", site.path("ada.json"));
  await hasScore(elsewhere, 7);
});

test.full("Bob follows a link in Firefox, answers wrongly, and hands in a link", async () => {
  const firefox = await launchFirefox();
  try {
    const page = await visit("ringscope/?assignment=../week.json", firefox);
    await begin(page, "Bob");
    await page.click("#task-1");
    await reachGoal(page, await answer(page, false));
    await hasScore(page, 1);
    await site.add("bob.txt", `My homework: ${await page.inputValue("#submission-link")}`);
  } finally {
    await firefox.close();
  }
});

test.full("Eve opens the web page from her disk, and forges her score with Ada's run", async () => {
  const page = await visit(pathToFileURL(site.path("week.html")));
  await begin(page, "=Eve<i>");
  await page.click("#task-1");
  assert.notEqual(await answer(page, false), "lima", "that is Ada's key");
  await page.click("#all-lessons");
  await download(page, "#save-submission", "eve.json");
  const [eve, ada] = ["eve.json", "ada.json"].map((name) => JSON.parse(read(name)));
  eve.content.score = 7;
  eve.content.tasks[0].proofs = ada.content.tasks[0].proofs;
  await site.add("eve.json", JSON.stringify(eve));
});

test.full("the page and the command line give the same grades, and name a damaged file", async () => {
  await site.add("cut.json", read("ada.json").slice(0, 200));
  const files = ["week.json", "ada.json", "cut.json", "bob.txt", "eve.json"];
  const page = await visit("ringscope/");
  await drop(page, files);
  await page.waitForSelector("#grades");
  assert.deepEqual(await page.locator("#grades bdi").allTextContents(), ["=Eve<i>", "Ada", "Bob"]);
  assert.match(await page.textContent("#not-graded"), /cut\.json: this is incomplete/);
  assert.match(await page.textContent("#wrong-answers li"), /2 × 0\.5$/);
  await download(page, "#save-grades", "grades.csv");
  const { stdout, stderr, status } = ringscope("grade", ...files, "--csv");
  assert.equal(read("grades.csv"), `\uFEFF${stdout}`);
  assert.deepEqual(stdout.trim().split("\n"), [
    "student,quorums-of-your-own,missing-eggs,points,possible,file,notes",
    `'=Eve<i>,0,0,0,7,eve.json,"Stated score: 7. quorums-of-your-own, Goal 1: the replay does not reach it."`,
    "Ada,4,3,7,7,ada.json,",
    "Bob,1,0,1,7,bob.txt,",
  ]);
  assert.deepEqual([status, stderr.split(":")[0]], [1, "cut.json"]);

  const ada = page.locator("#grades tr", { hasText: "Ada" });
  await ada.getByTitle("Goal 1").click();
  await page.locator("#status b", { hasText: "Read failed" }).waitFor();
  await ada.getByTitle("Star 1").click();
  assert.equal(await page.textContent("#graded-student"), "Ada");
  await page.click("#all-challenges");
  await ada.waitFor();
  assert.deepEqual(page.complaints, []);
});

test("a lecturer grades a single submission in the assignment's web page", async () => {
  const page = await visit("week.html");
  await page.click("#to-grades");
  await page.waitForSelector("#choose-submissions", { state: "attached" });
  await drop(page, ["ada.json"]);
  await page.locator("#grades tr", { hasText: "Ada" }).waitFor();
});

test("the SCORM package unpacks, and its manifest is valid", () => {
  execFileSync("tar", ["-xzf", fromXtask("SCORM_SCHEMAS"), "-C", site.path("")]);
  const program = `
import os, xmlschema, zipfile
zipfile.ZipFile("week.zip").extractall("unpacked")
folder = os.path.abspath("package/lib/schemas/definitionFiles/scorm12edition") + "/"
# It binds a reserved name, which parsers refuse. The validator knows the namespace xml by itself.
os.remove(folder + "ims_xml.xsd")
schema = xmlschema.XMLSchema([folder + "imscp_rootv1p1p2.xsd", folder + "adlcp_rootv1p2.xsd"], allow="local")
manifest = open("unpacked/imsmanifest.xml").read()
schema.validate(manifest)
assert not schema.is_valid(manifest.replace('"sco"', '"other"'))`;
  execFileSync(fromXtask("PYTHON"), ["-c", program], { cwd: site.path("") });
  assert.ok(read("unpacked/index.html") === read("week.html"));
});

// Only what was committed survives a reload: the browser's own storage is emptied, as on another computer.
const COURSE_SYSTEM = `<!doctype html>
<script src="npm/scorm-again/dist/scorm12.js"></script>
<script>
  localStorage.clear();
  window.API = new Scorm12API({});
  API.loadFromJSON(JSON.parse(sessionStorage.record ?? '{"cmi":{"core":{"student_id":"s17","student_name":"Hopper, Grace"}}}'));
  API.on("LMSCommit", () => (sessionStorage.record = API.renderCMIToJSONString()));
  API.on("LMSFinish", () => (sessionStorage.finished = true));
</script>
<iframe name="content" src="unpacked/index.html" width="1400" height="860"></iframe>`;

test.full("a course system gets score and completion, and the work resumes after a reload", async () => {
  const page = await visit(await site.add("course.html", COURSE_SYSTEM));
  const record = async () => {
    const { core, suspend_data } = await page.evaluate(() => JSON.parse(sessionStorage.record).cmi);
    assert.match(suspend_data, /^[\w-]{1,4096}$/);
    return [core.score.raw, core.lesson_status, core.exit];
  };
  let frame = page.frame("content");
  await frame.click("#task-1");
  const city = await answer(frame, true);
  assert.deepEqual(await record(), ["43", "incomplete", "suspend"]);

  await page.reload();
  frame = page.frame("content");
  await hasScore(frame, 3);
  assert.equal(await page.evaluate(() => sessionStorage.finished), "true");
  await frame.click("#task-1");
  for (let step = 0; step < 3; step += 1) await frame.click("#step-next");
  await reachGoal(frame, city);
  await frame.click("#finish-homework");
  await frame.getByText("Handed in").waitFor();
  assert.deepEqual(await record(), ["57", "completed", "suspend"]);
  await winChallenge(frame);
  assert.deepEqual(await record(), ["100", "completed", "suspend"]);
  await download(page, "#save-submission", "grace.json", frame);
  assert.match(ringscope("grade", "week.html", "grace.json").stdout, /Hopper, Grace \(s17\) +4 +3 +7 +7/);
  assert.deepEqual(page.complaints, []);
});

test("with Moodle's player, a failed commit is shown and sent again, and a review changes nothing", async () => {
  await site.add("moodle.js", source("tests/e2e/moodle.js"));
  const html = `<!doctype html><script src="moodle.js"></script>
    <iframe name="content" src="unpacked/index.html" width="1000" height="450"></iframe>`;
  const page = await visit(await site.add("moodle.html", html));
  const record = () => page.evaluate(() => ["score.raw", "lesson_status"].map((name) => sessionStorage[`cmi.core.${name}`]));
  const says = (words) => page.frame("content").locator("#hand-in-state", { hasText: words }).waitFor();
  let frame = page.frame("content");
  assert.ok(await frame.locator("#finish-homework").isDisabled(), "there is nothing to hand in yet");
  await frame.click("#task-1");
  await page.evaluate(() => void (window.isDown = true));
  await answer(frame, true);
  await page.evaluate(() => history.back());
  await says("has not confirmed your work");
  assert.deepEqual(await record(), ["0", "incomplete"]);
  await page.evaluate(() => void (window.isDown = false));
  for (const width of [1000, 360]) {
    await page.locator("iframe").evaluate((it, width) => void (it.width = width), width);
    await inView(frame, "#finish-homework");
  }
  await frame.getByRole("button", { name: "Send again" }).click();
  await frame.getByRole("button", { name: "Hand in" }).click();
  await says("Handed in: 3 of 7 points sent");
  assert.deepEqual(await record(), ["43", "completed"]);

  await page.goto(new URL("moodle.html?again", site.url).href);
  await says("Review only: your score in the course system stays at 43%");
  assert.deepEqual(await record(), ["43", "completed"]);
  assert.deepEqual(page.complaints, []);
});

test("Back leads from a task to the list of tasks", async () => {
  const page = await visit("week.html");
  await begin(page, "Ada");
  for (const [task, shown] of [["#task-1", "#lesson-step"], ["#task-2", "#all-challenges"]]) {
    await page.click(task);
    await page.waitForSelector(shown);
    await page.goBack();
    await hasScore(page, 0);
  }
  const entries = await page.evaluate(() => history.length);
  for (let time = 0; time < 2; time += 1) {
    await page.click("#task-1");
    await page.click("#all-lessons");
  }
  assert.equal(await page.evaluate(() => history.length), entries, "all tasks share one entry");
  assert.deepEqual(page.complaints, []);
});

test("a name in decomposed Unicode is composed, unless the browser has work under it", async () => {
  const [composed, decomposed] = ["Zo\u00eb", "Zoe\u0308"];
  const page = await visit("week.html");
  await begin(page, decomposed);
  assert.equal(await page.textContent("#student-name"), composed);
  await page.click("#leave-homework");
  const earlier = JSON.parse(read("ada.json"));
  Object.assign(earlier.content, { student: decomposed, tasks: [] });
  await site.add("zoe.json", JSON.stringify(earlier));
  await page.setInputFiles("#choose-work", site.path("zoe.json"));
  await page.click("#leave-homework");
  await begin(page, decomposed);
  assert.equal(await page.textContent("#student-name"), decomposed);
});

test.full("a lecturer adds a lesson's image, and gives the point for any prediction", async () => {
  await site.add("pictured.md", LESSON.replace("```predict\n", "```predict\n![The ring](figures/my%20ring.svg)\n"));
  await site.add("my ring.svg", '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="40"/>');
  const page = await visit("ringscope/#panel=assign");
  await page.setInputFiles("#add-task-files", site.path("pictured.md"));
  await page.getByText("The image figures/my%20ring.svg is missing").waitFor();
  await page.setInputFiles("#add-task-files", site.path("my ring.svg"));
  await page.waitForSelector("#assigned .missing", { state: "detached" });
  await page.check("#any-answer");
  await download(page, "#save-assignment-html", "pictured.html");

  const student = await visit(pathToFileURL(site.path("pictured.html")));
  await student.fill("#student", "Bob");
  await student.click("#begin-homework");
  await student.click("#task-1");
  assert.equal(await student.getByAltText("The ring").evaluate((image) => image.decode().then(() => image.naturalWidth)), 40);
  await answer(student, false);
  await student.click("#all-lessons");
  assert.equal(await student.textContent("#homework-score"), "3 of 4 points");
  assert.deepEqual(page.complaints, []);
});
