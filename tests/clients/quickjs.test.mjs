// The interpreter of Build, without the judge around it.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";
import { QuickJs } from "../../www/judge/quickjs.js";

const module = new WebAssembly.Module(readFileSync(new URL("../../node_modules/quickjs-wasi/quickjs.wasm", import.meta.url)));

/** Returns the first random number of an interpreter that starts at this time. */
function firstRandom(clockMs) {
  const instance = new QuickJs(module, { clockMs: () => clockMs, interrupts: () => false });
  instance.initialise({ memoryBytes: 1e7, stackBytes: 1e5 });
  return Number(instance.text(instance.run(instance.compile("Math.random()", "test.js"))));
}

test("the interpreter's seeds are the same at each start", () => {
  const first = firstRandom(1000);
  assert.ok(first > 0 && first < 1, String(first));
  assert.equal(firstRandom(2000), first);
});
