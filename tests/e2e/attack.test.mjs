// The judge of Build with real programs: in Node by `ringscope attack`, and in Chromium.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { LEVELS, attack, levelText, named, passes, right, ringscope, solution, start, wrong } from "./build/programs.mjs";
import { judgeInBrowser } from "./build/worker.mjs";
import { fromXtask, launch, sweep, test } from "./support.mjs";

const inPut = (text) => ({ level: "ring", code: solution("ring").replace("\n", () => `\n  ${text}\n`) });

const CAUSES = [
  ["versions/overwrite", /overwrites "\$\d+" on its disk/, "disk.set"],
  ["repair/start", /get succeeds while "\$\d+" is only on \w\. The later get hears only from/, "newest(key)"],
  ["remove/expire", /deletes the remove from its disk/, "disk.delete"],
  ["carts/keep-all", /keeps "\w+" beside "\w+"/, "disk.set"],
];

test.main("a counterexample is told with its lines, and a pass claims no proof", async () => {
  const broken = await ringscope(["attack", "a.js", "--level", "Versions"], { "a.js": start("versions") });
  assert.equal(broken.status, 1);
  assert.match(broken.out, /^Broken in 1 move\. Bob read "\$7" after "\$12" was saved\./);
  assert.match(broken.out, /B asks A, B and C: store\("price", "\$12"\)\. +\(line 2\)[^]*delays store from B to A/);
  const windows = Buffer.from(`\ufeff${solution("disk").replaceAll("\n", "\r\n")}`, "utf16le");
  const passed = await ringscope(["attack", "a.js", "--level", "disk"], { "a.js": windows });
  assert.equal(passed.status, 0);
  assert.match(passed.out, /survived 2,0\d\d attacks.*no proof/);
});

test("each wrong program is caught, nine in ten with at most four moves", async () => {
  let long = 0;
  for (const program of sweep(wrong)) {
    const { verdict, moves } = await attack(program);
    assert.equal(verdict, "broken", program.name);
    long += !(moves <= 4);
  }
  assert.ok(long <= wrong.length / 10, `${long} of ${wrong.length}`);
});

test("each right program survives the stored attacks and some random ones", async () => {
  for (const program of sweep(right)) await passes(program, "50");
});

test.full("each limit ends a program with a message and its line", async () => {
  for (const [text, message] of [
    ["while (now()) try { for (;;); } catch {}", /million steps/],
    ["await new Promise(() => { for (;;); });", /million steps/],
    ["for (const all = []; ; ) all.push('x'.repeat(1e5) + all.length);", /12 MB of memory/],
    ["(function deep() { deep(); })();", /nested too deeply/],
    ["nodes.forEach((node) => ask(node, 'put', key, value));", /200 calls of ask/],
    ["for (let at = 0; at < 30000; at++) { console.log(at); if (at % 100 === 0) await sleep(1); }", /20,000 messages/],
    ["disk.set(key, 'x'.repeat(1e5));", /100 kB/],
  ]) {
    const report = await attack(inPut(text));
    assert.match(report.message + report.advice?.[0]?.text, message, text);
    assert.deepEqual([report.status, report.advice[0]?.line], [1, 2], text);
  }
});

test("a loop that awaits plain values ends too, between two of its lines", async () => {
  const { status, message } = await attack(inPut("while (true) await 0;"));
  assert.equal(status, 1);
  assert.match(message, /million steps/);
});

test("a program that is only slow is undecided", async () => {
  const { status, verdict } = await attack(inPut("for (const all = Array(2e5).fill(1); ; ) all.indexOf(2);"), "--timeout", "2");
  assert.deepEqual([status, verdict], [2, "undecided"]);
});

test.full("a beginner's mistakes get advice", async () => {
  for (const [text, advice] of [
    ["await ask('A', 'stroe');", /no function stroe/],
    ["await ask(replicas(key), 'store');", /name of one node/],
    ["value = ask('A', 'load', key).value;", /await missing/],
    ["return (disk[key] = value);", /call disk\.set/],
    ["disk.put(key, value);", /disk has no “put”/],
    ["key.push(value);", /TypeError/],
    ["new TextEncoder();", /TextEncoder exists in browsers or in Node, but not here/],
    ["return disk.set(key, new Set([value]));", /a Set becomes \{\}/],
    ["const disk = new Map(); return disk.set(key, value);", /hides the node’s disk/],
    ["return atLeast(1, nodes.map(() => {}));", /lack its return/],
  ]) {
    const report = await attack(inPut(text));
    assert.match(report.advice[0].text, advice);
    assert.equal(report.advice[0].line, 2, text);
  }
  const silent = await attack({ level: "ring", code: solution("ring").replace("return disk.get", "disk.get") });
  assert.deepEqual(silent.advice, [{ line: 13, text: "load has no return, so its result is undefined." }]);
  assert.match((await attack(named("ring/no-await"))).advice[0].text, /without waiting for store/);
  for (const [text, advice] of [["nodes.map((it) => await ask(it));", /begins with async/], ["ask(key;", /bracket/]]) {
    const { status, verdict, line, message } = await attack(inPut(text));
    assert.deepEqual([status, verdict, line], [2, "invalid", 2]);
    assert.match(message, advice);
  }
});

test("a program has the API, a simulated clock, and nothing else", async () => {
  const names = ["fetch", "require", "process", "WebAssembly", "localStorage", "postMessage", "std", "os"];
  const code = `const put = async () => {
    await new Promise((resolve) => setTimeout(resolve, 7));
    console.log(${names.map((name) => `typeof ${name}`)}, await import("node:fs").catch(() => "none"));
    console.log(new Date().toISOString(), now(), me, ring("lunch").join(""), "\u001b[2J");
    throw 0;
  };`;
  const { out } = await ringscope(["attack", "a.js", "--level", "ring"], { "a.js": code });
  assert.match(out, /logs: (undefined ){8}none/);
  assert.match(out, /logs: 1970-01-01T00:00:10\.008Z 10008 B ABCDE {2}\[2J/);
  const types = (await ringscope(["attack", "--print", "types"])).out;
  const declared = [...types.matchAll(/^declare \w+ (\w+)/gm)].map((it) => it[1]);
  assert.equal(declared.length, 9);
  await passes(inPut(`[${declared}];`), "0");
});

test("crypto is seeded, and structuredClone copies collections and cycles", async () => {
  const code = `const own = { all: new Map([[1, new Set([new Date(5)])]]) };
    own.self = own;
    const copy = structuredClone(own);
    const put = () => {
      console.log(copy !== own && copy.self === copy, +[...copy.all.get(1)][0], crypto.randomUUID(), ...crypto.getRandomValues(new Uint32Array(2)));
      throw 0;
    };`;
  const logged = async () => (await attack({ level: "disk", code })).story.find((it) => it.text.includes("logs")).text;
  assert.match(await logged(), /logs: true 5 [\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12} \d{4,} \d{4,}$/);
  assert.equal(await logged(), await logged());
});

test("a verdict names the event that has lost the promise, with its line", async () => {
  for (const [name, text, code] of CAUSES) {
    const { cause } = await attack(named(name));
    assert.match(cause.text, text, name);
    assert.ok(named(name).code.split("\n")[cause.line - 1].includes(code), `${name}: line ${cause.line}`);
  }
});

test("no variable survives a reboot, even in a memory that has grown", async () => {
  const code = `const ballast = new ArrayBuffer(4e6);\n${start("disk").replace("new Map()", "Object.kept ??= new Map()")}`;
  assert.match((await attack({ level: "disk", code })).attack, /reboot A/);
});

test("Chromium gives the same verdicts as Node", async () => {
  const browser = await launch();
  try {
    const judge = await judgeInBrowser(browser);
    const depth = inPut("let n = 0; try { (function deep() { n++; deep(); })(); } catch {} throw `depth ${n} ${Math.sin(Math.random())}`;");
    for (const program of [depth, ...["copies/w1", "clocks/ask-one", "hints/same-spare"].map(named)]) {
      const [{ Run: run }, report] = [await judge(program), await attack(program)];
      assert.equal(run.case, report.attack);
      const thrown = (it) => JSON.stringify(it).match(/depth \d+ 0\.\d+/)[0];
      if (program === depth) assert.equal(thrown(run), thrown(report));
    }
    assert.equal((await judge(right[5], 50)).Passed.runs, (await attack(right[5], "--runs", "50")).runs);
  } finally {
    await browser.close();
  }
});

test.full("a lecturer's level is checked, and an earlier attack runs first", async () => {
  const files = { "own.md": levelText("disk"), "easy.md": levelText("disk").replace("=> fresh", "=> at most 1 copy").replace("repeat: yes\n", "") };
  const checked = await ringscope(["lesson", "own.md", "easy.md"], files);
  assert.equal(checked.status, 1);
  assert.match(checked.out, /own\.md: Disk\nok .*\nok .*\neasy\.md: Disk\nWRONG the adversary breaks/);
  const earlier = "Bob put dinner curry via A\nreboot A\nAnn get dinner via A\n";
  Object.assign(files, { "a.js": start("disk"), "last.json": JSON.stringify({ verdict: "broken", attack: earlier }) });
  const { out } = await ringscope(["attack", "a.js", "--level", "own.md", "--first", "last.json", "--json"], files);
  assert.equal(JSON.parse(out).attack, earlier);
});

test("the command says what is missing", async () => {
  const bare = readFileSync(join(fromXtask("RINGSCOPE_DIST"), "ringscope.html"), "utf8").replace(/id="quickjs-\w+\.wasm"/, "");
  const files = { "a.js": "", "long.js": " ".repeat(70_000), "bare.html": bare };
  for (const [args, message, env] of [
    [["a.js", "--level", "disk"], /need Node 26 or later/, { PATH: "" }],
    [["a.js", "--level", "disk", "--page", "bare.html"], /installed without npm/],
    [["a.js", "--level", "risk"], new RegExp(LEVELS.toSorted().join(", "))],
    [["b.js", "--level", "disk"], /cannot read b\.js/],
    [["long.js", "--level", "disk"], /64 kB/],
  ]) {
    const { status, err } = await ringscope(["attack", ...args], files, env);
    assert.equal(status, 2);
    assert.match(err, message);
  }
});
