// ESLint's recommended rules, for `cargo xtask test --only lint`. Files that are older than this check are exempt:
// tests are listed here, and the others under `exclude` in tsconfig.lint.json. Add no file to either list.

import js from "@eslint/js";
import globals from "globals";
import types from "./tsconfig.lint.json" with { type: "json" };

const EXEMPT_TESTS = [
  "tests/clients/dynalite.test.mjs",
  "tests/clients/handler.test.mjs",
  "tests/clients/kills.mjs",
  "tests/clients/peer.mjs",
  "tests/clients/prepare.test.mjs",
  "tests/clients/requests.mjs",
  "tests/clients/sdk.test.mjs",
  "tests/clients/server.mjs",
  "tests/clients/soak.mjs",
  "tests/clients/types.test.mjs",
  "tests/e2e/access.test.mjs",
  "tests/e2e/api.test.mjs",
  "tests/e2e/backups.test.mjs",
  "tests/e2e/bench.mjs",
  "tests/e2e/check.test.mjs",
  "tests/e2e/code.test.mjs",
  "tests/e2e/compare.test.mjs",
  "tests/e2e/compatibility.test.mjs",
  "tests/e2e/conditions.test.mjs",
  "tests/e2e/elastic.test.mjs",
  "tests/e2e/embed.test.mjs",
  "tests/e2e/failure.test.mjs",
  "tests/e2e/files.test.mjs",
  "tests/e2e/find.test.mjs",
  "tests/e2e/firefox.test.mjs",
  "tests/e2e/hosts.test.mjs",
  "tests/e2e/keyboard.test.mjs",
  "tests/e2e/languages.test.mjs",
  "tests/e2e/lessons.test.mjs",
  "tests/e2e/live.test.mjs",
  "tests/e2e/mistakes.test.mjs",
  "tests/e2e/opening.test.mjs",
  "tests/e2e/page.mjs",
  "tests/e2e/panels.test.mjs",
  "tests/e2e/parts.test.mjs",
  "tests/e2e/ring.test.mjs",
  "tests/e2e/share.test.mjs",
  "tests/e2e/shots.mjs",
  "tests/e2e/smoke.test.mjs",
  "tests/e2e/snapshots.test.mjs",
  "tests/e2e/stranger.mjs",
  "tests/e2e/stranger.test.mjs",
  "tests/e2e/support.mjs",
  "tests/e2e/tables.test.mjs",
  "tests/e2e/trace.test.mjs",
  "tests/e2e/travel.test.mjs",
  "tests/e2e/walk.test.mjs",
  "tests/e2e/workload.test.mjs",
  "tests/packages/app/main.js",
  "tests/packages/archive.mjs",
  "tests/packages/docker.mjs",
  "tests/packages/manual.mjs",
  "tests/packages/npm.mjs",
  "tests/packages/program.mjs",
  "tests/packages/site.mjs",
];

const BUILD_API = ["ask", "atLeast", "crypto", "disk", "me", "nodes", "now", "replicas", "ring", "sleep", "structuredClone"];

export default [
  { ignores: [...types.exclude.filter((path) => path !== "tests"), ...EXEMPT_TESTS] },
  js.configs.recommended,
  { files: ["www/**", "src/**", "crates/**"], languageOptions: { globals: globals.browser } },
  { files: ["xtask/**"], languageOptions: { globals: globals.nodeBuiltin } },
  { files: ["packages/npm/**", "src/cli/shake/hooks/**"], languageOptions: { globals: globals.node } },
  // Programs for Build are scripts with its API.
  {
    files: ["tests/e2e/build/{styles,written}/**", "tests/compatibility/**/*.wrong.js"],
    languageOptions: { sourceType: "script", globals: Object.fromEntries(BUILD_API.map((name) => [name, "readonly"])) },
  },
  // Tests run in Node, and pass callbacks to a browser.
  { files: ["tests/**"], languageOptions: { globals: { ...globals.nodeBuiltin, ...globals.browser } } },
];
