// A reporter for Vitest. It chooses the tests to run, and reports their results to `ringscope shake`.

import { createRequire } from "node:module";
import { posix, relative, resolve, sep } from "node:path";

/** @type {typeof import("./shared.cjs")} */
const { end, readRun, scopeOf, scopeOfTask } = createRequire(import.meta.url)("./shared.cjs");

/** @typedef {import("./shared.cjs").Task} Task */
/** @typedef {{root: string, dir?: string, exclude: string[], bail?: number, testNamePattern?: RegExp}} Config */
/** @typedef {{idMap: Map<string, Task>, getUnhandledErrors(): (Error & {VITEST_TEST_PATH?: string})[]}} State */
/** @typedef {{config: Config, projects: {config: Config}[], state: State}} Vitest */

/** @param {string} text */
const literal = (text) => text.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&");

export default class Reporter {
  /** @type {State | undefined} */
  state;

  /** @param {Vitest} vitest */
  onInit(vitest) {
    this.state = vitest.state;
    const { root, scopes, tests } = readRun();
    const chosen = tests.filter((test) => scopes.some((scope) => scope.every((part, at) => part === test[at])));
    const others = new Set(tests.map(([file]) => file));
    chosen.forEach(([file]) => others.delete(file));
    // Versions differ in how they join the names of a test and its suites.
    const names = chosen.map(([, name]) => literal(name).replaceAll(" > ", "( > | )"));
    for (const { config } of [vitest, ...vitest.projects]) {
      const pattern = (/** @type {string} */ file) => relative(config.dir ?? config.root, resolve(root, file));
      config.exclude = [...config.exclude, ...[...others].map((file) => literal(pattern(file).replaceAll(sep, posix.sep)).replaceAll("\\.", "."))];
      config.bail = 0;
      if (scopes.some((scope) => scope.length === 2)) config.testNamePattern = new RegExp(`^ ?(${names.join("|")})$`);
    }
  }

  /** @param {[string, import("./shared.cjs").TaskResult | undefined][]} updates */
  onTaskUpdate(updates) {
    for (const [id, result] of updates) {
      const task = this.state?.idMap.get(id);
      // A suite has errors of its own only from its hooks.
      const hasEnded = task?.type === "suite" ? result?.errors?.length : ["pass", "fail"].includes(result?.state ?? "");
      if (task && result?.state === "pass" && result.retryCount) end(scopeOfTask(task), result.errors?.[0] ?? {});
      if (task && hasEnded) end(scopeOfTask(task), result?.state === "fail" ? (result.errors?.[0] ?? {}) : undefined);
    }
  }

  onTestRunEnd() {
    for (const error of this.state?.getUnhandledErrors() ?? []) {
      end(error.VITEST_TEST_PATH ? scopeOf(error.VITEST_TEST_PATH) : [], error);
    }
  }

  /** The same before Vitest 3. */
  onFinished() {
    this.onTestRunEnd();
  }
}
