// Runs the code that the reader writes in the tab Code, in a worker: provides the AWS SDK, a connection to the
// page's cluster, and a console. `cargo xtask` bundles this file with the SDK (xtask/src/page/sdk.rs). The page puts
// the reader's code before it, as the function `written` (crates/page/src/data/code/mod.rs).
//
//   message to the page                              answer
//   [id, "request", operation, body]                 [id, status, body]
//   [id, "act", line]                                [id, 200, output], or [id, 400, error message]
//   [id, "time"]                                     [id, 200, virtual time in milliseconds]
//   [0, "say", "log" or "error", text]               none: a line of output
//   [0, "fail", text, line in the code or 0]         none: an uncaught error
//   [0, "end"]                                       none: the program has ended
//
// The worker has no origin, so it cannot read anything that the browser has stored for any site.

import * as client from "@aws-sdk/client-dynamodb";
import * as lib from "@aws-sdk/lib-dynamodb";
import * as util from "@aws-sdk/util-dynamodb";
import { RingscopeHandler } from "./handler.js";
import { line } from "./shown.js";

const MOST_LINES = 2_000;
const MOST_CHARACTERS = 20_000;

// Copies, because the reader's code may replace the global functions.
const setTimer = setTimeout;
const post = postMessage.bind(globalThis);

/** Messages that wait for an answer, by id. */
const pending = new Map();
let count = 0;

function ask(...message) {
  return new Promise((resolve, reject) => {
    count += 1;
    pending.set(count, { resolve, reject });
    post([count, ...message]);
  });
}

addEventListener("message", ({ data: [id, status, body] }) => {
  const { resolve, reject } = pending.get(id);
  pending.delete(id);
  // Status 0 means no response: the page has switched to another branch, or its server has not responded.
  if (status === 0) reject(new Error(body));
  else resolve({ status, body });
  endIfIdle();
});

const cluster = { request: (operation, body) => ask("request", operation, body) };

/** Returns a client class of the SDK that needs no region and no credentials, and sends its requests to the page. */
const withCluster = (Client) =>
  class extends Client {
    constructor(config = {}) {
      const credentials = { accessKeyId: "any", secretAccessKey: "any" };
      super({ region: "us-east-1", credentials, ...config, requestHandler: new RingscopeHandler(cluster) });
    }
  };

const packages = {
  "@aws-sdk/client-dynamodb": {
    ...client,
    DynamoDBClient: withCluster(client.DynamoDBClient),
    DynamoDB: withCluster(client.DynamoDB),
  },
  "@aws-sdk/util-dynamodb": util,
  "@aws-sdk/lib-dynamodb": lib,
};

/** The page replaces `import … from` in the reader's code with calls of this function. */
const require = (name) => {
  if (Object.hasOwn(packages, name)) return packages[name];
  throw new Error(`There is no package ${name} here, only ${Object.keys(packages).join(", ")}.`);
};

const ringscope = {
  /** Runs a line of the scenario language, and resolves with its output once its request has completed. */
  async act(text) {
    const { status, body } = await ask("act", String(text));
    if (status !== 200) throw new Error(body);
    return body;
  },
  /** Virtual time, in milliseconds. */
  time: async () => Number((await ask("time")).body),
};

let lines = 0;
const say = (kind) => (...values) => {
  lines += 1;
  if (lines <= MOST_LINES) post([0, "say", kind, line(values).slice(0, MOST_CHARACTERS)]);
  if (lines === MOST_LINES) post([0, "say", "error", `Nothing is shown after ${MOST_LINES} lines.`]);
};
for (const name of ["log", "info", "debug"]) console[name] = say("log");
for (const name of ["warn", "error"]) console[name] = say("error");

/**
 * Returns the line of the reader's code that caused an error, or 0. The reader's code is at the top of the script, so
 * only its entries in the stack trace have a line number up to its length.
 */
function lineOf(error) {
  const places = String(error?.stack).matchAll(/:(\d+):\d+\)?$/gm);
  const own = [...places].map(([, number]) => Number(number)).find((number) => number <= written.lines);
  return own ?? sentFrom.get(error) ?? 0;
}

// In some browsers, the stack trace of a failed request does not contain the code that awaits it. So each request's line
// is stored when it is sent.
const sentFrom = new WeakMap();
const everyClient = Object.getPrototypeOf(client.DynamoDBClient.prototype);
const { send } = everyClient;
everyClient.send = function (...given) {
  const line = lineOf(new Error());
  const sent = send.apply(this, given);
  sent?.catch((error) => sentFrom.set(error, line));
  return sent;
};

const fail = (error) => post([0, "fail", error instanceof Error ? line([error]) : `Thrown: ${line([error])}`, lineOf(error)]);

// As in Node, the program ends when its code has returned, and neither requests nor timers are pending.
let hasReturned = false;
const timers = new Set();

const endIfIdle = () => {
  const isIdle = () => hasReturned && pending.size + timers.size === 0;
  // Checked again later, because code that waited for the last answer may send another request.
  if (isIdle()) setTimer(() => isIdle() && post([0, "end"]));
};

for (const [set, clear, repeats] of [["setTimeout", "clearTimeout"], ["setInterval", "clearInterval", true]]) {
  const [begin, end] = [globalThis[set], globalThis[clear]];
  globalThis[set] = (work, ms, ...given) => {
    const run = () => {
      if (!repeats) timers.delete(id);
      try {
        work(...given);
      } finally {
        endIfIdle();
      }
    };
    const id = begin(run, ms);
    timers.add(id);
    return id;
  };
  globalThis[clear] = (id) => {
    timers.delete(id);
    end(id);
    endIfIdle();
  };
}

addEventListener("unhandledrejection", (event) => {
  event.preventDefault();
  fail(event.reason);
});
addEventListener("error", (event) => {
  event.preventDefault();
  fail(event.error ?? event.message);
});

Error.stackTraceLimit = 100;
Object.assign(globalThis, ...Object.values(packages), { require, ringscope });
written()
  .catch(fail)
  .finally(() => {
    hasReturned = true;
    endIfIdle();
  });
