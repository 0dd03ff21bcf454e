// The wheel and npm's packages in the folder RINGSCOPE_PACKAGES, installed into new projects without Rust on PATH.
// It needs only Node and Python, so that a release can run it on each system.

import assert from "node:assert/strict";
import { exec, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { createInterface } from "node:readline";
import test, { after } from "node:test";
import { promisify } from "node:util";
import { VERSION } from "./manual.mjs";

const IS_WINDOWS = process.platform === "win32";
const PACKAGES = resolve(process.env.RINGSCOPE_PACKAGES);
const WHEEL = join(PACKAGES, readdirSync(PACKAGES).find((name) => name.endsWith(".whl")));
const npmPackage = (name) => join(PACKAGES, `${name}-${VERSION}.tgz`);

const cwd = mkdtempSync(join(tmpdir(), "ringscope-suites-"));
after(() => rmSync(cwd, { recursive: true, maxRetries: 5 }));
cpSync(new URL("suite", import.meta.url), cwd, { recursive: true });
writeFileSync(join(cwd, "package.json"), '{"private": true}');

const hasRust = (folder) => ["cargo", "cargo.exe", "rustc"].some((name) => existsSync(join(folder, name)));
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(AWS_|RINGSCOPE|NODE_TEST|PATH$)/i.test(name)));
env.PATH = process.env.PATH.split(delimiter).filter((folder) => !hasRust(folder)).join(delimiter);
env.NO_COLOR = "1";
const venv = (name) => join(cwd, "venv", IS_WINDOWS ? "Scripts" : "bin", name);

/** Runs a command in the project, and returns all that it prints. */
function run(program, ...options) {
  const shell = IS_WINDOWS && ["npm", "npx"].includes(program);
  const { status, stdout, stderr, error } = spawnSync(program, options, { cwd, env, shell, encoding: "utf8" });
  assert.equal(status, 0, `${program} ${options.join(" ")}: ${error ?? stdout + stderr}`);
  return stdout + stderr;
}

/** Starts `serve`, sends a request, fetches the page, and reports the time since `began`. */
async function serves(t, began, program, ...options) {
  const server = spawn(program, [...options, "serve", "--port=0", "--until-input-ends"], { cwd, env });
  t.after(() => server.stdin.end());
  const [line] = await once(createInterface({ input: server.stdout }), "line");
  const [url] = line.match(/http:\S+/);
  const headers = {
    "x-amz-target": "DynamoDB_20120810.ListTables",
    "content-type": "application/x-amz-json-1.0",
    "x-amz-date": "0",
    authorization: "AWS4-HMAC-SHA256 Credential=a, SignedHeaders=b, Signature=c",
  };
  assert.deepEqual(await (await fetch(url, { method: "POST", headers, body: "{}" })).json(), { TableNames: [] });
  t.diagnostic(`first response ${((performance.now() - began) / 1000).toFixed(1)} s after the installation began`);
  const body = (html) => html.slice(html.indexOf("</head>"));
  const page = await (await fetch(`${url}/ringscope/`)).text();
  assert.ok(body(page) === body(readFileSync(join(PACKAGES, "ringscope.html"), "utf8")), "it serves the release's page");
  server.stdin.end();
  assert.deepEqual(await once(server, "exit"), [0, null]);
}

/** Checks that the requests of a suite reach the server of shake. The suites read only the first page of a scan. */
function shakes(program, ...command) {
  const output = run(...program, "shake", "--json", "--without", "short-page", "--", ...command);
  assert.match(output, /"result": ?"passed"/);
}

test("the wheel serves its page", async (t) => {
  run(IS_WINDOWS ? "python" : "python3", "-m", "venv", "venv");
  const began = performance.now();
  run(venv("pip"), "install", "--no-index", WHEEL);
  await serves(t, began, venv("ringscope"));
});

test("pytest runs a suite by the fixture: alone, with two workers, and under shake", () => {
  run(venv("pip"), "install", "boto3==1.45.5", "pytest==8.4.2", "pytest-xdist==3.9.0", "mypy==2.5.0");
  assert.match(run(venv("pytest")), /7 passed/);
  assert.match(run(venv("pytest"), "-n", "2"), /7 passed/);
  shakes([venv("ringscope")], venv("pytest"));
  run(venv("mypy"), "--strict", "-c", "import ringscope.plugin; output: str = ringscope.Server().tell('nodes')");
});

test("npm's packages serve their page", async (t) => {
  const began = performance.now();
  run("npm", "install", "--no-audit", "--save-dev", npmPackage("ringscope"));
  run("npm", "install", "--no-audit", "--save-optional", npmPackage(`ringscope-${process.platform}-${process.arch}`));
  await serves(t, began, process.execPath, "node_modules/ringscope/packages/npm/bin.cjs");
  run("npm", "ci", "--no-audit");
  assert.equal(run("npx", "--no", "--", "ringscope", "--version").trim(), `ringscope ${VERSION}`);
});

test("from a registry, npm takes the package of this platform by itself", async (t) => {
  const registry = createServer((request, response) => {
    const [, name, isFile] = decodeURIComponent(request.url).match(/^\/(.*?)(\.tgz)?$/);
    const [, os, cpu] = name.match(/^@ringscope\/(\w+)-(\w+)$/) ?? [];
    const file = npmPackage(os ? `ringscope-${os}-${cpu}` : "registry/ringscope");
    if (isFile) return response.end(readFileSync(file));
    const about = os ? { name, version: VERSION, os: [os], cpu: [cpu] } : manifest;
    const versions = { [VERSION]: { ...about, dist: { tarball: `${url}/${name}.tgz` } } };
    response.end(JSON.stringify({ name, versions, "dist-tags": { latest: VERSION } }));
  });
  await once(registry.listen(0, "127.0.0.1"), "listening");
  t.after(() => registry.close());
  const url = `http://127.0.0.1:${registry.address().port}`;
  // From standard input, because GNU tar takes the C: of a path on Windows for a host.
  const input = readFileSync(npmPackage("registry/ringscope"));
  const manifest = JSON.parse(spawnSync("tar", ["-xzOf", "-", "package/package.json"], { input }).stdout);

  const project = { cwd: join(cwd, "from-registry"), env: { ...env, npm_config_cache: join(cwd, "cache") } };
  mkdirSync(project.cwd);
  writeFileSync(join(project.cwd, "package.json"), "{}");
  const options = `--no-audit --no-update-notifier --registry=${url}`;
  const script = `npm install ringscope ${options} && npm ci ${options} && npx --no -- ringscope --version`;
  assert.ok((await promisify(exec)(script, project)).stdout.endsWith(`ringscope ${VERSION}\n`));
});

const IMPORTS = 'import { startServer } from "ringscope/server"; import suite from "./orders.cjs";';
const FRAMEWORKS = {
  vitest: ["mjs", `${IMPORTS} import * as hooks from "vitest"; suite(startServer, hooks);`, /6 passed/],
  jest: ["cjs", 'require("./orders.cjs")(require("ringscope/server").startServer, globalThis);', /6 passed/],
  node: [
    "mjs",
    `${IMPORTS} import * as t from "node:test"; suite(startServer, { ...t, beforeAll: t.before, afterAll: t.after });`,
    /pass 6/,
  ],
};

for (const [name, [ending, source, passed]] of Object.entries(FRAMEWORKS)) {
  test(`${name} runs two files by startServer: with one worker, with two, and under shake`, () => {
    if (name === "vitest") run("npm", "install", "--no-audit", "@aws-sdk/client-dynamodb@3.1189.0", "vitest@5", "jest@30");
    const files = ["one", "two"].map((file) => `${name}-${file}.test.${ending}`);
    files.forEach((file) => writeFileSync(join(cwd, file), source));
    const command = (workers) =>
      ({
        vitest: ["npx", "vitest", "run", `--maxWorkers=${workers}`],
        jest: ["npx", "jest", `--maxWorkers=${workers}`],
        node: ["node", "--test", `--test-concurrency=${workers}`],
      })[name].concat(files);
    for (const workers of [1, 2]) assert.match(run(...command(workers)), passed);
    shakes(["npx", "ringscope"], ...command(2));
  });
}
