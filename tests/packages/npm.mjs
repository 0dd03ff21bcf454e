// The npm package in an application: a copy of `app` in RINGSCOPE_DIST, which is served as it is at RINGSCOPE_URL.
// Its modules are the examples of docs/javascript.md.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, afterEach, before } from "node:test";
import { run } from "../clients/server.mjs";
import { address, closePages, fromXtask, launch, newPage, test } from "../e2e/support.mjs";
import { VERSION, example } from "./manual.mjs";

const APP = fromXtask("RINGSCOPE_DIST");
const VITE = join(APP, "node_modules/vite/bin/vite.js");
// Otherwise Vite prints its address with colour codes in CI.
process.env.NO_COLOR = "1";

/** What each example prints. */
const PRINTS = {
  "cluster.js": /crash B.*ConditionalCheckFailedException\n1 item imported/s,
  "sdk.js": /Seattle\nInternalServerError/,
  "element.js": /^done$/m,
};

let browser;
before(async () => {
  for (const file of Object.keys(PRINTS)) writeFileSync(join(APP, file), example("javascript.md", `// ${file}\n`));
  writeFileSync(join(APP, "plain.html"), example("javascript.md", "importmap"));
  browser = await launch();
});
after(() => browser?.close());
afterEach(closePages);

/** Runs Node in the application, and returns its output. */
function node(...options) {
  const { status, stdout, stderr } = spawnSync(process.execPath, options, { cwd: APP, encoding: "utf8" });
  assert.equal(status, 0, stdout + stderr);
  return stdout;
}

/** Opens a page, and returns it with its console output as soon as that matches `last`. */
async function visit(url, last) {
  const page = await newPage(browser, { home: new URL("/", url).href });
  await page.route("**/favicon.ico", (route) => route.fulfill({ status: 204 }));
  const lines = [];
  const isLast = (message) => lines.push(message.text()) && last.test(lines.join("\n"));
  const printed = page.waitForEvent("console", isLast).catch(() => assert.fail([...lines, ...page.complaints].join("\n")));
  await page.goto(url);
  await printed;
  return { page, output: lines.join("\n") };
}

async function runsExamples(server) {
  const { page, output } = await visit(server.endpoint, /^tables of the element: .*Airports/m);
  for (const expected of Object.values(PRINTS)) assert.match(output, expected);
  assert.ok(output.includes(`version ${VERSION}`), output);
  await page.frameLocator("ring-scope iframe").locator('.ring .node[aria-label*="down"]').waitFor();
  assert.deepEqual(page.complaints, []);
  await closePages();
  await server.end();
}

test("the package has its licences, and neither sources nor dependencies", () => {
  const files = readdirSync(join(APP, "node_modules/ringscope")).sort();
  assert.deepEqual(files, ["LICENSE-APACHE", "LICENSE-MIT", "README.md", "dist", "package.json", "packages"]);
});

test("Node runs a cluster, and the AWS SDK against it", () => {
  assert.match(node("cluster.js"), PRINTS["cluster.js"]);
  assert.match(node("sdk.js"), PRINTS["sdk.js"]);
});

test("a module script runs a cluster without a bundler", async () => {
  const { page } = await visit(address("plain.html"), PRINTS["cluster.js"]);
  assert.deepEqual(page.complaints, []);
});

test("Vite's development server runs the cluster, the AWS SDK and the element", async () => {
  await runsExamples(await run(process.execPath, [VITE, APP, "--host", "127.0.0.1"]));
});

test("Vite's build runs them below another path", async () => {
  const base = "--base=/some/app/";
  node(VITE, "build", base);
  await runsExamples(await run(process.execPath, [VITE, "preview", APP, base, "--host", "127.0.0.1"]));
});

test("TypeScript finds the types, as a bundler and as Node resolves them", () => {
  const tsc = ["node_modules/typescript/bin/tsc", "types.ts", "--noEmit", "--strict", "--target", "es2022"];
  // The types of AWS's SDK need those of Node.
  assert.equal(node(...tsc, "--types", "node", "--module", "esnext", "--moduleResolution", "bundler"), "");
  assert.equal(node(...tsc, "--types", "node", "--module", "nodenext"), "");
  writeFileSync(join(APP, "jest.ts"), 'import { startServer } from "ringscope/server"; startServer("--log");');
  assert.equal(node(...tsc.with(1, "jest.ts"), "--module", "commonjs"), "");
});
