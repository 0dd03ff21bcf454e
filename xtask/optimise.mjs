// Makes wasm files smaller, in place: `node optimise.mjs FILE…`, as src/page/mod.rs starts it.
//
// One process takes all files, because starting `wasm-opt` in Node takes longer than most of them need.

/// <reference types="node" />

import binaryen from "binaryen";
import { readFileSync, writeFileSync } from "node:fs";
import { argv } from "node:process";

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

// The passes of `-Oz` that still gain something after LLVM. All of them would take six times as long, and save
// less than 1% of the compressed bytes.
const PASSES = [
  "duplicate-function-elimination",
  "remove-unused-module-elements",
  "memory-packing",
  "inlining",
  "remove-unused-names",
  "optimize-added-constants",
  "optimize-instructions",
  "remove-unused-brs",
  "simplify-locals",
  "vacuum",
  "coalesce-locals",
  "reorder-locals",
  "merge-blocks",
  "code-folding",
  "vacuum",
  "duplicate-function-elimination",
  "merge-similar-functions",
  // Functions compress better beside similar ones.
  "reorder-functions-by-name",
];

binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(2);
binaryen.setGenerateStackIR(true);
binaryen.setOptimizeStackIR(true);
// The lowest memory is the far end of the stack, where no address is ever used, so offsets may be folded into
// instructions.
binaryen.setLowMemoryUnused(true);

for (const file of argv.slice(2)) {
  const module = binaryen.readBinary(readFileSync(file));
  module.setFeatures(FEATURES);
  module.runPasses(PASSES);
  // If one library enables SIMD, link-time optimisation uses it everywhere. WebKitGTK 2.50 cannot run that
  // without its JIT compiler, which it needs to have switched off: docs/hosting.md.
  if (!module.validate()) throw new Error("the code needs more than FEATURES: bytecount, for example, has SIMD after 0.6.4");
  writeFileSync(file, module.emitBinary());
  module.dispose();
}
