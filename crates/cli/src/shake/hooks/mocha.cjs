// Runs the chosen tests of Mocha, and reports their results to `ringscope shake`.

const { types } = require("node:util");
const { append, end, readRun, scopeOf } = require("./shared.cjs");

/** @typedef {{type: string, title: string, file?: string, parent?: Runnable}} Runnable A test, a hook or a suite. */
/** @typedef {{tests: Runnable[], suites: Suite[], bail(isOn: boolean): void}} Suite */
/** @typedef {{suite: Suite, on(event: string, listener: (it: Runnable, error: Error) => void): void}} Runner */

/** @type {{scope: string[], is_teardown: boolean} | undefined} */
let sender;

/** @type {(it: Runnable) => string[]} */
const titles = ({ parent, title }) => (parent ? [...titles(parent), title] : []);

/** @param {Runnable} it */
function scopeOfRunnable(it) {
  const file = it.file ?? it.parent?.file;
  return file ? scopeOf(file, it.type === "test" ? titles(it) : []) : [];
}

/**
 * @param {Suite} suite
 * @param {string[][]} scopes
 */
function choose(suite, scopes) {
  suite.bail(false);
  suite.tests = suite.tests.filter((test) => scopes.some((scope) => scope.every((part, at) => part === scopeOfRunnable(test)[at])));
  for (const inner of suite.suites) choose(inner, scopes);
}

/** @param {Runner} runner */
function follow(runner) {
  /** @type {NonNullable<typeof sender>} */
  const current = (sender = { scope: [], is_teardown: false });
  choose(runner.suite, readRun().scopes);
  runner.on("test", (test) => {
    current.scope = scopeOfRunnable(test);
    append("results", { scope: current.scope, state: "running" });
  });
  runner.on("hook", (hook) => {
    current.is_teardown = hook.title.startsWith('"after');
    if (/^"\w+ all"/.test(hook.title)) current.scope = scopeOfRunnable(hook);
  });
  for (const event of ["hook end", "test"]) runner.on(event, () => (current.is_teardown = false));
  for (const event of ["pass", "pending", "retry", "fail"]) {
    runner.on(event, (it, error) => end(it.type === "test" ? scopeOfRunnable(it) : current.scope, error));
  }
}

/** @param {{prototype: {run: Function}}} Runner Mocha's class */
function observeMocha({ prototype }) {
  if (types.isProxy(prototype.run)) return;
  prototype.run = new Proxy(prototype.run, {
    apply(run, runner, parameters) {
      follow(runner);
      return Reflect.apply(run, runner, parameters);
    },
  });
}

module.exports = { mochaSender: () => sender, observeMocha };
