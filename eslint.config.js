// ESLint's recommended rules, for `cargo xtask test --only lint`. Files that are older than these rules are exempt:
// tests are listed here, and the others under `exclude` in tsconfig.lint.json. Add no file to either list.
//
// All scripts and style sheets of the page must also work in the browsers of www/browsers.json.

import css from "@eslint/css";
import js from "@eslint/js";
import { getCompatibleVersions } from "baseline-browser-mapping";
import baseline from "eslint-plugin-baseline-js";
import globals from "globals";
import types from "./tsconfig.lint.json" with { type: "json" };
import browsers from "./www/browsers.json" with { type: "json" };

/**
 * Whether our oldest browsers have all features of a year's Baseline (https://web.dev/baseline).
 * @param {number} targetYear
 */
const hasBaseline = (targetYear) =>
  Object.entries(browsers).every(([name, version]) =>
    getCompatibleVersions({ targetYear, suppressWarnings: true }).some(
      (it) => it.browser === name.toLowerCase() && it.version.localeCompare(version, "en", { numeric: true }) <= 0,
    ),
  );

let year = new Date().getFullYear() - 1;
while (!hasBaseline(year)) year -= 1;

/** CSS that is not in that Baseline. Add only what our oldest browsers have, or what the page works without. */
const BEYOND_BASELINE = {
  // They have these, except that an iPhone has no full screen.
  allowFunctions: ["fit-content", "round"],
  allowSelectors: ["fullscreen"],
  // A browser that ignores these shows all content, and all controls work.
  allowProperties: [
    "accent-color",
    "content-visibility",
    "field-sizing",
    "forced-color-adjust",
    "overflow-anchor",
    "print-color-adjust",
    "resize",
    "scrollbar-gutter",
    "scrollbar-width",
    "text-wrap",
    "user-select",
  ],
  allowPropertyValues: { "align-content": ["safe"], "align-items": ["safe"], "break-after": ["avoid"] },
};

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
  { ignores: ["**/target", "dist", "**/*.d.ts", ...EXEMPT_TESTS] },
  { ...js.configs.recommended, files: ["**/*.{js,mjs,cjs}"], ignores: types.exclude.filter((path) => path !== "tests") },
  { plugins: { "baseline-js": baseline, css } },
  {
    files: ["{www,crates}/**/*.js"],
    rules: {
      "baseline-js/use-baseline": [
        "error",
        // Top-level await fails in Safari only in a module that several others import.
        { available: year, includeWebApis: { preset: "auto" }, includeJsBuiltins: { preset: "auto" }, ignoreFeatures: ["top-level-await"] },
      ],
    },
  },
  { files: ["www/**/*.css"], language: "css/css", rules: { "css/use-baseline": ["error", { available: year, ...BEYOND_BASELINE }] } },
  { files: ["{www,src,crates}/**/*.js"], languageOptions: { globals: globals.browser } },
  { files: ["xtask/**"], languageOptions: { globals: globals.nodeBuiltin } },
  { files: ["packages/npm/**", "crates/cli/src/shake/hooks/**"], languageOptions: { globals: globals.node } },
  // Programs for Build are scripts with its API.
  {
    files: ["tests/e2e/build/{styles,written}/**", "tests/compatibility/**/*.wrong.js"],
    languageOptions: { sourceType: "script", globals: Object.fromEntries(BUILD_API.map((name) => [name, "readonly"])) },
  },
  // Tests run in Node, and pass callbacks to a browser.
  { files: ["tests/**"], languageOptions: { globals: { ...globals.nodeBuiltin, ...globals.browser } } },
];
