// Long attacks on the programs of Build, without a browser: `cargo xtask test --only attacks`.

import assert from "node:assert/strict";
import { test } from "../support.mjs";
import { attack, named, passes, rewritten, right } from "./programs.mjs";

for (const program of right) test(`${program.name} survives 20,000 runs`, () => passes(program, "20000"));

const HARD = [
  "versions/overwrite", "clocks/tie-by-node", "repair/background", "repair/reused-id", "remove/unrepaired",
  "wipe/flag-in-memory", "wipe/no-wait", "carts/dot-gap", "carts/parents-only", "hints/delete-race",
];

test("hard mistakes are caught under other names, and in another order", async () => {
  for (const { name, level, code } of HARD.map(named)) {
    assert.equal((await attack({ level, code: rewritten(code) })).verdict, "broken", name);
  }
});
