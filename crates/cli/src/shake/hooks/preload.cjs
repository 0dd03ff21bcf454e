// Node loads this into each process under `ringscope shake`. It labels requests with their test, and attaches to Jest, Mocha and Vitest.

const { subscribe } = require("node:diagnostics_channel");
const http = require("node:http");
const Module = require("node:module");
const { join } = require("node:path");
const { randomUUID } = require("node:crypto");
const { isMainThread } = require("node:worker_threads");
const { callers, followCallers } = require("./callers.cjs");
const { jestGlobals, jestSender, observed } = require("./jest.cjs");
const { mochaSender, observeMocha } = require("./mocha.cjs");
const { append, scopeOfTask } = require("./shared.cjs");

const HEADER = "x-ringscope-label";

/** @returns {import("./shared.cjs").Task | undefined} */
const vitestTask = () => Reflect.get(globalThis, "__vitest_worker__")?.current;

function vitestSender() {
  const task = vitestTask();
  const { state = "run", hooks = {} } = task?.result ?? {};
  // A test has its result before its fixtures are torn down.
  return task && { scope: scopeOfTask(task), is_teardown: ["pass", "fail"].includes(state) || hooks.afterEach === "run" || hooks.afterAll === "run" };
}

followCallers(() => vitestTask() ?? jestSender() ?? mochaSender());

/** Returns the label for a request that is sent now, if a test framework runs. */
function label() {
  const sender = vitestSender() ?? jestSender() ?? mochaSender();
  if (!sender) return undefined;
  const label = randomUUID();
  const { setTimeout } = jestGlobals() ?? globalThis;
  const has_fake_timers = "clock" in setTimeout || "_isMockFunction" in setTimeout;
  const { stack, isTest } = callers(sender.scope[0]);
  append("senders", { label, scope: sender.scope, is_teardown: sender.is_teardown, is_test: isTest, stack, has_fake_timers });
  return label;
}

http.request = new Proxy(http.request, {
  apply(original, self, parameters) {
    /** @type {import("node:http").ClientRequest} */
    const request = Reflect.apply(original, self, parameters);
    const value = String(request.getHeader("x-amz-target")).startsWith("DynamoDB") && !request.headersSent && label();
    return value ? request.setHeader(HEADER, value) : request;
  },
});
Module.syncBuiltinESMExports();

// For clients that use `fetch`.
subscribe("undici:request:create", (message) => {
  const { request } = /** @type {{request: {headers: unknown, addHeader(name: string, value: string): void}}} */ (message);
  const value = String(request.headers).includes("DynamoDB_") && label();
  if (value) request.addHeader(HEADER, value);
});

// An option would replace the project's own set-up files or runner.
const load = Reflect.get(Module, "_load");
Reflect.set(Module, "_load", (/** @type {string} */ name, /** @type {unknown[]} */ ...rest) => {
  const loaded = load.call(Module, name, ...rest);
  if (/^\.\/runner(\.c?js)?$/.test(name) && (loaded.Runner ?? loaded).prototype?.grepTotal) observeMocha(loaded.Runner ?? loaded);
  return /jest-circus[\\/](build[\\/])?runner\.js$/.test(name) ? observed(loaded.default ?? loaded, name) : loaded;
});

if (isMainThread && /[\\/]vitest(\.mjs)?$/.test(process.argv[1] ?? "")) {
  process.argv.push("--reporter=default", `--reporter=${join(__dirname, "vitest.mjs")}`);
}
