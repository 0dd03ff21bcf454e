// The files through which Jest, Mocha and Vitest tell `ringscope shake` about their tests: see ../hooks.rs.

const { appendFileSync, readFileSync } = require("node:fs");
const { join, relative, sep } = require("node:path");
const { stripVTControlCharacters } = require("node:util");

/** @typedef {{name: string, type: string, suite?: Task, file?: Task, filepath?: string, result?: TaskResult}} Task */
/** @typedef {{state: string, errors?: Error[], retryCount?: number, hooks?: Record<string, string>}} TaskResult */

/** @returns {{root: string, scopes: string[][], tests: string[][]}} */
const readRun = () => JSON.parse(readFileSync(join(__dirname, "run.json"), "utf8"));

/** @type {string | undefined} */
let root;

/**
 * Returns the scope of a file, or of the test with these nested names.
 * @param {string} path
 * @param {string[]} names
 */
function scopeOf(path, names = []) {
  const file = relative((root ??= readRun().root), path).replaceAll(sep, "/");
  return names.length > 0 ? [file, names.join(" > ")] : [file];
}

/**
 * Returns the scope of a task of Vitest.
 * @param {Task} task
 */
function scopeOfTask(task) {
  const names = [];
  for (let it = task.type === "suite" ? undefined : task; it && !it.filepath; it = it.suite) names.unshift(it.name);
  return scopeOf(String((task.file ?? task).filepath), names.filter(Boolean));
}

/**
 * @param {"senders" | "results"} file
 * @param {object} line
 */
const append = (file, line) => appendFileSync(join(__dirname, file), `${JSON.stringify(line)}\n`);

/**
 * Reports the end of a test or a file.
 * @param {string[]} scope
 * @param {Partial<Error>} [error]
 */
function end(scope, error) {
  const line = String(error?.stack).replaceAll("\\", "/").split(`${scope[0]}:`)[1]?.match(/^\d+/);
  const failed = (line ? `${scope[0]}:${line}: ` : "") + stripVTControlCharacters(String(error?.message ?? error));
  append("results", { scope, state: error ? { failed } : "passed" });
}

module.exports = { append, end, readRun, scopeOf, scopeOfTask };
