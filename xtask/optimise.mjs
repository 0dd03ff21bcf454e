// Makes wasm files smaller, in place: `node optimise.mjs KEPT FILE…`, as src/page/mod.rs starts it.
//
// One process takes all files, because starting `wasm-opt` in Node takes longer than most of them need. The results of
// the last build stay in the folder KEPT, so the next build optimises only the files that have changed.

/// <reference types="node" />

import binaryen from "binaryen";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { argv } from "node:process";

const [kept, ...files] = argv.slice(2);

// Exactly the features that Rust's wasm32-unknown-unknown uses. With all features, Binaryen writes imports that
// browsers reject.
const { Features } = binaryen;
const FEATURES =
  Features.BulkMemory |
  Features.BulkMemoryOpt |
  Features.NontrappingFPToInt |
  Features.ReferenceTypes |
  Features.Multivalue |
  Features.MutableGlobals |
  Features.SignExt |
  Features.CallIndirectOverlong;

// `-Oz`.
binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(2);
binaryen.setGenerateStackIR(true);
binaryen.setOptimizeStackIR(true);
// The lowest memory is the far end of the stack, where no address is ever used, so offsets may be folded into
// instructions.
binaryen.setLowMemoryUnused(true);

/** @param {Uint8Array} input */
function optimised(input) {
  const module = binaryen.readBinary(input);
  module.setFeatures(FEATURES);
  module.optimize();
  // If one library enables SIMD, link-time optimisation uses it everywhere. WebKitGTK 2.50 cannot run that
  // without its JIT compiler, which it needs to have switched off: docs/hosting.md.
  if (!module.validate()) throw new Error("the code needs more than FEATURES: bytecount, for example, has SIMD after 0.6.4");
  // Functions compress better beside similar ones.
  module.runPasses(["reorder-functions-by-name"]);
  const output = module.emitBinary();
  module.dispose();
  return output;
}

// The lock file stands for the version of Binaryen, and this script for its options.
const version = createHash("sha256");
for (const file of ["../package-lock.json", "optimise.mjs"]) version.update(readFileSync(new URL(file, import.meta.url)));

mkdirSync(kept, { recursive: true });
const unused = new Set(readdirSync(kept).map((name) => join(kept, name)));
for (const file of files) {
  const input = readFileSync(file);
  const result = join(kept, version.copy().update(input).digest("hex"));
  if (!existsSync(result)) {
    // Under another name first, so that an interrupted build keeps no half of a file.
    writeFileSync(`${result}.unfinished`, optimised(input));
    renameSync(`${result}.unfinished`, result);
  }
  writeFileSync(file, readFileSync(result));
  unused.delete(result);
}
for (const file of unused) rmSync(file, { force: true });
