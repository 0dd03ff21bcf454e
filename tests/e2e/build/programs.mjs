// Programs for the levels of Build, and the command that attacks them.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fromXtask } from "../support.mjs";
import { RIGHT, WRONG } from "./edits.mjs";

const COURSE = readFileSync(new URL("../../../lessons/index.txt", import.meta.url), "utf8");
export const LEVELS = COURSE.match(/(?<=^levels\/build-)[\w-]+/gm);

export const levelText = (level) => readFileSync(new URL(`../../../lessons/levels/build-${level}.md`, import.meta.url), "utf8");
const block = (level, kind) => levelText(level).split(new RegExp(`\`\`\`js ${kind}.*\n`))[1].split("```")[0];
export const solution = (level) => block(level, "solution");
export const start = (level) => block(level, "start");

function edited([name, edits]) {
  const [level] = name.split("/");
  const apply = (code, [old, text]) => {
    assert.ok(code.includes(old), `the solution for ${name} has no ${old}`);
    return code.replace(old, () => text);
  };
  return { name, level, code: edits.reduce(apply, solution(level)) };
}

const ofLevels = (code) => LEVELS.map((level) => ({ name: `${level}/${code.name}`, level, code: code(level) }));

/** Returns the programs in a folder. The name of each begins with its level. */
function filesIn(folder) {
  const read = (name) => readFileSync(new URL(name, import.meta.url), "utf8");
  const files = readdirSync(new URL(folder, import.meta.url));
  return files.map((file) => ({ name: `${folder}/${file}`, level: file.split(".")[0], code: read(`${folder}/${file}`) }));
}

/** Programs with `.right-` or `.wrong-` in their names. No level has a stored attack for the wrong ones. */
export const written = filesIn("written");
export const right = [...ofLevels(solution), ...Object.entries(RIGHT).map(edited), ...filesIn("styles")];
export const wrong = [...ofLevels(start), ...Object.entries(WRONG).map(edited)];
export const named = (name) => wrong.find((it) => it.name === name);

/** Returns a program with the same mistakes, but other names, another order of replicas and other times. */
export function rewritten(code) {
  const names = { store: "keep", load: "fetchCopy", quorum: "majority", version: "stamp", newest: "latest" };
  const renamed = code.replace(/\b(store|load|quorum|version|newest)\b/g, (name) => names[name]);
  return renamed.replaceAll("replicas(key).map", "replicas(key).reverse().map").replaceAll("sleep(500)", "sleep(730)");
}

/** Runs the program in a new folder with these files. */
export async function ringscope(args, files = {}, env = process.env) {
  const cwd = mkdtempSync(join(tmpdir(), "ringscope-build-"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const page = ["--page", join(fromXtask("RINGSCOPE_DIST"), "ringscope.html")];
  const result = await new Promise((resolve) => {
    const all = args.includes("--page") ? args : [...args, ...page];
    execFile(fromXtask("RINGSCOPE"), all, { cwd, env, maxBuffer: 1 << 26 }, (error, out, err) => resolve({ status: error?.code ?? 0, out, err }));
  });
  rmSync(cwd, { recursive: true });
  return result;
}

/** Returns the verdict as JSON, with the exit status. `text` takes the place of the level's file. */
export async function attack({ level, code, text }, ...options) {
  const files = { "node.js": code, "level.md": text ?? "" };
  const { status, out } = await ringscope(["attack", "node.js", "--level", text ? "level.md" : level, "--json", ...options], files);
  return { status, ...JSON.parse(out) };
}

export async function passes(program, runs) {
  const { verdict, message, attack: moves } = await attack(program, "--runs", runs, "--timeout", "3600");
  assert.equal(verdict, "passed", `${program.name}: ${message}\n${moves}`);
}
