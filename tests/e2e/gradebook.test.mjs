// A class of 30, from the download of Moodle or Canvas to the sheet that is uploaded there.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { after } from "node:test";
import { pathToFileURL } from "node:url";
import { startSite } from "./site.mjs";
import { browser } from "./suite.mjs";
import { fromXtask, newPage, ready, test } from "./support.mjs";

const site = await startSite();
after(site.close);
const read = (name) => readFileSync(site.path(name), "utf8");
const question = "```predict\nWhich?\n(x) This.\n( ) That.\nwhy: So.\n```\n\n";
const text = `# Quiz\nSource: notes\n\n\`\`\`setup\ncluster\n\`\`\`\n\n${question.repeat(4)}`;
const file = (kind, content) => JSON.stringify({ kind: `ringscope-${kind}`, format: 1, content });
await site.add("week.json", file("assignment", { title: "Week 3", tasks: [{ name: "quiz", text }] }));
const work = (student, score) => file("submission", { assignment: "Week 3", student, score, tasks: [{ name: "quiz", answers: Array(score).fill("0"), proofs: [] }] });

const CLASS = [
  { first: "Samantha", last: "O'Neil", files: [work("sam", 3)], points: 3, isLate: true },
  { first: "Eve", last: "Copier", files: [work("sam", 3)], points: 3 },
  { first: "Zoë", last: "Müller", files: [work("Zoë Müller", 1), work("Zoë Müller", 4)], points: 4 },
  { first: "Dan", last: "Damaged", files: [work("Dan", 4).slice(0, 90)] },
  ...Array.from({ length: 26 }, (_, at) => ({ first: "伟", last: `Nguyễn${at}`, files: [work(`伟 Nguyễn${at}`, at % 5)], points: at % 5 })),
].map((it, at) => ({ ...it, id: 1000 + at }));

const SYSTEMS = {
  moodle: {
    path: ({ first, last, id }) => `${first} ${last.replace("'", "")}_${id}_assignsubmission_file/`.normalize("NFD"),
    head: "Identifier,Full name,Grade,Maximum grade,Grade can be changed,Last modified (grade)",
    line: ({ first, last, id }, grade) => `Participant ${id},${first} ${last},${grade},10.00,Yes,-`,
  },
  canvas: {
    path: ({ first, last, id, isLate }) => `${(last + first).replace("'", "").toLowerCase()}_${isLate ? "LATE_" : ""}${id}_88${id}_`,
    head: 'Student,ID,SIS Login ID,Section,Week 2 (7),Week 3 (8)\n"    Points Possible",,,,5.00,10.00',
    line: ({ first, last, id }, grade) => `"${last}, ${first}",${id},s${id},A,4.00,${grade}`,
  },
};

/** Drops files and folders as the operating system does. */
async function drop(page, names) {
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: names.map(site.path), dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"]) await session.send("Input.dispatchDragEvent", { type, x: 300, y: 300, data });
}

for (const [system, { path, head, line }] of Object.entries(SYSTEMS)) {
  for (const student of CLASS) {
    for (const [at, text] of student.files.entries()) {
      const name = site.path(`${system}/${path(student)}week-${at}.json`);
      mkdirSync(dirname(name), { recursive: true });
      writeFileSync(name, text);
    }
  }
  const cwd = site.path(system);
  execFileSync(fromXtask("PYTHON"), ["-m", "zipfile", "--create", `../${system}.zip`, ...readdirSync(cwd)], { cwd });
  const sheet = (grade) => `\uFEFF${head}\n${CLASS.map((it) => `${line(it, grade(it))}\n`).join("")}`;
  writeFileSync(site.path(`${system}.csv`), sheet(() => ""));
  const filled = sheet(({ points }) => (points === undefined ? "" : (points * 2.5).toFixed(2)));
  // Canvas gets no byte order mark, and no other assignment's column.
  const expected = system === "canvas" ? filled.slice(1).replace(/,(Week 2 \(7\)|[45]\.00),/g, ",") : filled;

  for (const download of [`${system}.zip`, system]) {
    test.main(`the program, the site and the page on a disk fill in the sheet from ${download}`, async () => {
      const words = ["grade", "week.json", download, "--sheet", `${system}.csv`, "--out", `${download}.out`];
      const { status, stderr } = spawnSync(fromXtask("RINGSCOPE"), words, { cwd: site.path(""), encoding: "utf8" });
      assert.match(stderr, /incomplete or damaged.*29 of 30.*unchanged: (Dan )?Damaged/s);
      assert.deepEqual([status, read(`${download}.out`)], [1, expected]);
      for (const home of [`${site.url}ringscope/`, pathToFileURL(site.path("ringscope/ringscope.html")).href]) {
        const page = await newPage(browser, { home });
        await page.goto(home);
        await ready(page);
        await drop(page, [download, "week.json", `${system}.csv`]);
        const [saved] = await Promise.all([page.waitForEvent("download"), page.click("#save-sheet")]);
        assert.equal(readFileSync(await saved.path(), "utf8"), expected);
        const notes = (await page.locator("#grades th:has(small)").allTextContents()).join("\n");
        for (const note of [/Eve.*Same work as.*O'Neil/, /O'Neil.*Typed name: sam.*Same work as/, /Müller.*Another attempt/]) assert.match(notes, note);
        assert.deepEqual([notes.split("\n").length, notes.includes("Late."), page.complaints], [3, system === "canvas", []]);
      }
    });
  }
}

test.full("each sheet replaces the earlier one, even if it is refused, and the lecturer can start again", async () => {
  const page = await newPage(browser, { home: site.url });
  await page.goto(`${site.url}ringscope/#panel=grade`);
  await site.add("renamed.csv", read("canvas.csv").replace("Week 3", "Quorums"));
  await site.add("roster.csv", "name,mail\nAda,a@example.org\n");
  await page.setInputFiles("#choose-submissions", ["week.json", "renamed.csv"].map(site.path));
  await page.setInputFiles("#choose-class", site.path("canvas"));
  await page.selectOption("#sheet-column", "Quorums (8)");
  await page.getByText("29 of 30").waitFor();
  for (const name of ["canvas.csv", "renamed.csv", "canvas.csv"]) {
    await page.setInputFiles("#choose-sheet", site.path(name));
    await page.locator("#grade-sheet h4", { hasText: name }).waitFor();
  }
  await page.setInputFiles("#choose-sheet", site.path("roster.csv"));
  await page.getByText("roster.csv: this is not a sheet of grades").waitFor();
  assert.equal(await page.locator("#save-sheet").count(), 0);
  await page.click("#clear-grades");
  await page.locator("#grades").waitFor({ state: "detached" });
});
