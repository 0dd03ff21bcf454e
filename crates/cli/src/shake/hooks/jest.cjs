// Runs the chosen tests of Jest, and reports their results to `ringscope shake`.

const { createRequire } = require("node:module");
const { append, end, readRun, scopeOf } = require("./shared.cjs");

/** @typedef {{name: string, parent?: Block}} Block */
/** @typedef {Block & {mode?: string, errors: unknown[]}} Test */
/** @typedef {{name: string, test: Test, hook: {type: string}}} Event */
/** @typedef {{global: typeof globalThis, handleTestEvent?: (event: Event, state: unknown) => unknown}} Environment */
/** @typedef {{testExecError?: Error}} FileResult */
/** @typedef {(global: object, project: object, environment: Environment, runtime: object, path: string, send: unknown) => Promise<FileResult>} Runner */

/** @type {{scope: string[], is_teardown: boolean} | undefined} */
let sender;
/**
 * The global object that the running file sees.
 * @type {typeof globalThis | undefined}
 */
let globals;

/**
 * Wraps the function by which Jest runs a file.
 * @param {Runner} runner
 * @param {string} runnerPath
 * @returns {Runner}
 */
const observed = (runner, runnerPath) => async (global, project, environment, runtime, path, send) => {
  const file = scopeOf(path);
  const scopes = readRun().scopes.filter((scope) => scope.length === 0 || scope[0] === file[0]);
  if (scopes.length === 0) return skipped(path, runnerPath);
  const handle = environment.handleTestEvent?.bind(environment);
  environment.handleTestEvent = (event, state) => {
    follow(event, path, scopes);
    return handle?.(event, state);
  };
  sender = { scope: file, is_teardown: false };
  globals = environment.global;
  try {
    const result = await runner(global, project, environment, runtime, path, send);
    if (result.testExecError) end(file, result.testExecError);
    return result;
  } finally {
    sender = globals = undefined;
  }
};

/**
 * @param {Event} event
 * @param {string} path
 * @param {string[][]} scopes
 */
function follow({ name, test, hook }, path, scopes) {
  if (!sender) return;
  const isChosen = () => scopes.some((scope) => scope.length < 2 || scope[1] === sender?.scope[1]);
  if (name.startsWith("hook_")) sender.is_teardown = name === "hook_start" && hook.type.startsWith("after");
  if (name === "test_start") {
    const names = [];
    for (let it = /** @type {Block} */ (test); it.parent; it = it.parent) names.unshift(it.name);
    sender.scope = scopeOf(path, names);
    if (isChosen()) append("results", { scope: sender.scope, state: "running" });
    else test.mode = "skip";
  } else if (["test_done", "test_skip", "test_todo"].includes(name)) {
    // An error can be a pair: what was thrown, and where the test was declared.
    if (isChosen()) end(sender.scope, /** @type {Error | undefined} */ (test.errors.flat().find(Boolean)));
    sender.scope = scopeOf(path);
  }
}

/**
 * Returns the result of a file that is not run. Jest refuses one without a test.
 * @param {string} testFilePath
 * @param {string} runnerPath
 * @returns {FileResult}
 */
function skipped(testFilePath, runnerPath) {
  const { createEmptyTestResult } = createRequire(runnerPath)("@jest/test-result");
  const test = { title: "not chosen", fullName: "not chosen", status: "pending", ancestorTitles: [], failureMessages: [] };
  return { ...createEmptyTestResult(), testFilePath, numPendingTests: 1, testResults: [test] };
}

module.exports = { jestGlobals: () => globals, jestSender: () => sender, observed };
