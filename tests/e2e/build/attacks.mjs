// Long attacks on the programs of Build, without a browser: `cargo xtask test --only attacks`. The judge has its own time limits.

import assert from "node:assert/strict";
import { availableParallelism } from "node:os";
import { describe, test } from "node:test";
import { STILL_RIGHT, mutants } from "./mutants.mjs";
import { attack, levelText, named, passes, rewritten, right, written } from "./programs.mjs";

const HARD = [
  "versions/overwrite", "clocks/tie-by-node", "repair/background", "repair/reused-id", "remove/unrepaired",
  "wipe/flag-in-memory", "wipe/no-wait", "carts/dot-gap", "carts/parents-only", "hints/delete-race",
];

async function isBroken(program) {
  assert.equal((await attack(program)).verdict, "broken", program.name);
}

describe("attacks", { concurrency: availableParallelism() }, () => {
  for (const program of written) {
    if (program.name.includes(".right-")) test(`${program.name} passes`, () => passes(program, "2000"));
    else test(`${program.name} is broken by the search alone`, () => isBroken({ ...program, text: withoutAttacks(program) }));
  }
  for (const program of HARD.map(named)) {
    test(`${program.name} is broken under other names, and in another order`, () => isBroken({ ...program, code: rewritten(program.code) }));
  }
  for (const program of mutants) {
    if (STILL_RIGHT.includes(program.name)) test(`mutant ${program.name} passes`, () => passes(program, "2000"));
    else test(`mutant ${program.name} is broken`, () => isBroken(program));
  }
  for (const program of right) test(`${program.name} survives 20,000 runs`, () => passes(program, "20000"));
});

function withoutAttacks({ level }) {
  return levelText(level).replace(/```attack\n[^]*?```\n/g, "");
}
