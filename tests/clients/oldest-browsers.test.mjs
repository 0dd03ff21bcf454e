// The tools that hold the page to the browsers of www/browsers.json. xtask/src/oldest_browsers.rs tests esbuild's options.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "node:test";
import { fileURLToPath } from "node:url";
import binaryen from "binaryen";
import { ESLint } from "eslint";

const cwd = fileURLToPath(new URL("../..", import.meta.url));

test("the lint refuses newer features, also in files that are exempt from other rules", async () => {
  const eslint = new ESLint({ cwd });
  const broken = async (filePath, text) => (await eslint.lintText(text, { filePath }))[0].messages.map(({ ruleId }) => ruleId);
  for (const script of ["www/judge/nodes.js", "www/ring-scope.js"]) {
    assert.deepEqual(await broken(script, "Promise.withResolvers();"), ["baseline-js/use-baseline"]);
    assert.deepEqual(await broken(script, "URL.parse('a');"), ["baseline-js/use-baseline"]);
    assert.deepEqual(await broken(script, "/(?<=a)b/.test('ab');"), []);
  }
  assert.deepEqual(await broken("www/style/base.css", "a { color: light-dark(red, blue) }"), ["css/use-baseline"]);
  assert.deepEqual(await broken("www/style/base.css", "a { b:has(i) { width: round(100%, 2px) } }"), []);
});

test("the published build refuses SIMD, which WebKitGTK cannot run without its JIT compiler", (context) => {
  const folder = mkdtempSync(join(tmpdir(), "ringscope-optimise-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const [file, lanes] = [join(folder, "a.wasm"), "(i8x16.splat (local.get 0))"];
  const optimised = (body) => {
    writeFileSync(file, binaryen.parseText(`(module (func (export "run") (param i32) (result i32) ${body}))`).emitBinary());
    execFileSync(process.execPath, ["xtask/optimise.mjs", file], { cwd, stdio: "pipe" });
    return new WebAssembly.Instance(new WebAssembly.Module(readFileSync(file))).exports;
  };
  assert.equal(optimised("(i32.add (local.get 0) (local.get 0))").run(21), 42);
  assert.throws(() => optimised(`(i8x16.extract_lane_u 0 (i8x16.add ${lanes} ${lanes}))`), /the code needs more than FEATURES/);
});
