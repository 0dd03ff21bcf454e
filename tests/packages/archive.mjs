// The release archive in RINGSCOPE_ARCHIVE, installed and uninstalled as the manual says, in an empty home folder.

import assert from "node:assert/strict";
import { copyFileSync, mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import test, { after } from "node:test";
import { run } from "../clients/server.mjs";
import { fromXtask } from "../e2e/support.mjs";
import { COMPLETE, VERSION, example, shell } from "./manual.mjs";

const ARCHIVE = fromXtask("RINGSCOPE_ARCHIVE");
const home = mkdtempSync(join(tmpdir(), "ringscope-home-"));
after(() => rmSync(home, { recursive: true }));
const type = (script) => shell(script, home, join(home, ".local/bin"));

test("the archive installs the program with its man pages and completions, and uninstalling leaves no file", () => {
  copyFileSync(ARCHIVE, join(home, basename(ARCHIVE)));
  type(example("command-line.md", "tar -xzf"));
  const contents = type(`LC_ALL=C ls ${basename(ARCHIVE, ".tar.gz")}`).trim().split("\n");
  assert.deepEqual(contents, ["LICENSE-APACHE", "LICENSE-MIT", "README.md", "bin", "docs", "share", "site"]);

  assert.equal(type("~/.local/bin/ringscope --version"), `ringscope ${VERSION}\n`);
  assert.equal(type(COMPLETE), "--allow-host --allow-origin\n");
  assert.match(type("cat ~/.local/share/zsh/site-functions/_ringscope"), /^#compdef ringscope/);
  assert.match(type("cat ~/.local/share/fish/vendor_completions.d/ringscope.fish"), /complete -c ringscope/);
  assert.match(type("cat ~/.local/share/man/man1/ringscope-serve.1"), /^\.TH ringscope-serve 1/m);

  type(example("command-line.md", "rm -f"));
  assert.equal(type("find ~/.local -type f"), "");
});

test("play serves each file of the site", async () => {
  const root = join(home, basename(ARCHIVE, ".tar.gz"));
  const server = await run(join(root, "bin/ringscope"), ["play", "--port=0"]);
  const names = readdirSync(join(root, "site"), { recursive: true }).filter((it) => it.includes("."));
  // The page takes the compressed copy of each module, and a local server has no offline copy.
  for (const name of names.filter((it) => !names.includes(`${it}.xz`) && it !== "sw.js")) {
    const served = await (await fetch(server.endpoint + name)).arrayBuffer();
    assert.ok(readFileSync(join(root, "site", name)).equals(Buffer.from(served)), name);
  }
  await server.end();
});
