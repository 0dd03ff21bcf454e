// Programs for the levels of Build. Each is a list of edits of its level's solution, as pairs of an old and a new text.

export const WRONG = {
  // Ignores the key.
  "disk/one-slot": [
    ["disk.set(key, value);", 'disk.set("key", value);'],
    ["return disk.get(key);", 'return disk.get("key");'],
  ],
  // Never answers a get.
  "disk/silent": [
    ["return disk.get(key);", "await new Promise(() => {});"],
  ],
  // Answers before it writes.
  "disk/write-behind": [
    ["", "const items = new Map();\n\n"],
    ["disk.set(key, value);", "items.set(key, value);\n  sleep(10).then(() => disk.set(key, value));"],
    ["return disk.get(key);", "return items.get(key) ?? disk.get(key);"],
  ],
  // Caches what it has read.
  "ring/cache": [
    ["", "const cache = {};\n\n"],
    ['return ask(replicas(key)[0], "load", key);', 'return cache[key] ??= await ask(replicas(key)[0], "load", key);'],
  ],
  // Copies to all nodes.
  "ring/everywhere": [
    [
      'await ask(replicas(key)[0], "store", key, value);',
      `await ask(replicas(key)[0], "store", key, value);
  for (const node of ring(key).slice(1)) ask(node, "store", key, value);`,
    ],
  ],
  // Does not wait for the owner.
  "ring/no-await": [
    ['await ask(replicas(key)[0], "store", key, value);', 'ask(replicas(key)[0], "store", key, value);'],
  ],
  // Keeps every key on one node.
  "ring/one-server": [
    ['await ask(replicas(key)[0], "store", key, value);', 'await ask(nodes[0], "store", key, value);'],
    ['return ask(replicas(key)[0], "load", key);', 'return ask(nodes[0], "load", key);'],
  ],
  // Uses a majority of all nodes.
  "copies/everywhere": [
    [
      "return atLeast(2, replicas(key).map(node => ask(node, name, key, item)));",
      "return atLeast(3, nodes.map(node => ask(node, name, key, item)));",
    ],
  ],
  // Believes the first reply.
  "copies/r1": [
    [
      'const values = await quorum("load", key);',
      'const values = await atLeast(1, replicas(key).map(node => ask(node, "load", key)));',
    ],
  ],
  // Waits for one copy.
  "copies/w1": [
    ['await quorum("store", key, value);', 'await atLeast(1, replicas(key).map(node => ask(node, "store", key, value)));'],
  ],
  // Waits for all replicas.
  "copies/wait-all": [
    [
      "return atLeast(2, replicas(key).map(node => ask(node, name, key, item)));",
      "return atLeast(3, replicas(key).map(node => ask(node, name, key, item)));",
    ],
  ],
  // The replica stamps a value when it arrives.
  "versions/arrival-time": [
    ["if (isNewer(item, load(key))) disk.set(key, item);", "disk.set(key, { ...item, version: now() });"],
  ],
  // A replica stores whatever comes last.
  "versions/overwrite": [
    ["if (isNewer(item, load(key))) disk.set(key, item);", "disk.set(key, item);"],
  ],
  // Each coordinator counts for itself.
  "versions/own-counter": [
    ["", "let counter = 0;\n\n"],
    ['await quorum("store", key, { value, version: now() });', 'await quorum("store", key, { value, version: ++counter });'],
  ],
  // Each replica counts its writes.
  "versions/replica-counts": [
    ["if (isNewer(item, load(key))) disk.set(key, item);", "disk.set(key, { ...item, version: load(key).version + 1 });"],
  ],
  // Takes the version of the first reply.
  "clocks/ask-one": [
    [
      "const version = (await newest(key)).version + 1;",
      'const version = (await atLeast(1, replicas(key).map(node => ask(node, "load", key))))[0].version + 1;',
    ],
  ],
  // Looks only at its own copy.
  "clocks/local-version": [
    ["const version = (await newest(key)).version + 1;", "const version = Math.max(now(), load(key).version + 1);"],
  ],
  // Does not break ties.
  "clocks/no-tie": [
    ['await quorum("store", key, { value, version, id: Math.random() });', 'await quorum("store", key, { value, version });'],
    ["return a.version > b.version || (a.version === b.version && a.id > b.id);", "return a.version > b.version;"],
  ],
  // Two puts through one node get the same version.
  "clocks/tie-by-node": [
    [
      'await quorum("store", key, { value, version, id: Math.random() });',
      'await quorum("store", key, { value, version, id: me });',
    ],
  ],
  // Does not wait for the repair.
  "repair/background": [
    ['await quorum("store", key, item);', 'quorum("store", key, item);'],
  ],
  // Repairs with a new version.
  "repair/new-version": [
    ['await quorum("store", key, item);', "await put(key, item.value);"],
  ],
  // Waits for one repair.
  "repair/repair-one": [
    ['await quorum("store", key, item);', 'await atLeast(1, replicas(key).map(node => ask(node, "store", key, item)));'],
  ],
  // A restarted coordinator uses an id again.
  "repair/reused-id": [
    ["", "let counter = 0;\n\n"],
    [
      'await quorum("store", key, { value, version, id: Math.random() });',
      'await quorum("store", key, { value, version, id: me + ++counter });',
    ],
  ],
  // Deletes from all three disks.
  "remove/erase-all": [
    ["await put(key, undefined);", 'await atLeast(3, replicas(key).map(node => ask(node, "erase", key)));'],
    [
      "return disk.get(key) ?? { version: 0 };\n}",
      "return disk.get(key) ?? { version: 0 };\n}\n\nfunction erase(key) {\n  disk.delete(key);\n}",
    ],
  ],
  // Deletes from the disks.
  "remove/erase": [
    ["await put(key, undefined);", 'await quorum("erase", key);'],
    [
      "return disk.get(key) ?? { version: 0 };\n}",
      "return disk.get(key) ?? { version: 0 };\n}\n\nfunction erase(key) {\n  disk.delete(key);\n}",
    ],
  ],
  // Forgets a tombstone after a second.
  "remove/expire": [
    [
      "if (isNewer(item, load(key))) disk.set(key, item);",
      `if (isNewer(item, load(key))) disk.set(key, item);
  sleep(1000).then(() => load(key).value === undefined && disk.delete(key));`,
    ],
  ],
  // Does not repair tombstones.
  "remove/unrepaired": [
    ['await quorum("store", key, item);', 'if (item.value !== undefined) await quorum("store", key, item);'],
  ],
  // Votes while it rebuilds.
  "wipe/answers-early": [
    ['  if (disk.get("#rebuilding")) throw new Error("rebuilding");\n', ""],
  ],
  // Forgets at a crash that it was rebuilding.
  "wipe/flag-in-memory": [
    ["", "let rebuilding = false;\n\n"],
    ['if (disk.get("#rebuilding")) throw new Error("rebuilding");', 'if (rebuilding) throw new Error("rebuilding");'],
    [
      'if (wiped) disk.set("#rebuilding", true);\n  while (disk.get("#rebuilding")) {',
      "if (wiped) rebuilding = true;\n  while (rebuilding) {",
    ],
    ['disk.delete("#rebuilding");', "rebuilding = false;"],
  ],
  // Never votes again.
  "wipe/never-returns": [
    ['disk.delete("#rebuilding");', "return;"],
  ],
  // Rebuilds while a put still counts its lost acknowledgement.
  "wipe/no-wait": [
    ["    await sleep(500); // A put may still count what the old disk has acknowledged.\n", ""],
    ["} catch {}", "} catch { await sleep(500); }"],
  ],
  // Dotted vectors, but a version travels without its siblings.
  "carts/dot-gap": [
    [
      `async function put(key, value, context = []) {
  await quorum("store", key, [{ value, id: Math.random(), seen: context }]);`,
      `async function put(key, value, context = {}) {
  const count = (disk.get("#") ?? 0) + 1;
  disk.set("#", count);
  const version = { value, id: me + count, node: me, count, seen: context };
  await quorum("store", key, [version]);`,
    ],
    [
      "const context = [...new Set(versions.flatMap(v => [v.id, ...v.seen]))];",
      `const context = {};
  for (const [node, count] of versions.flatMap(v => [...Object.entries(v.seen), [v.node, v.count]])) {
    context[node] = Math.max(context[node] ?? 0, count);
  }`,
    ],
    [
      "return distinct.filter(v => !distinct.some(other => other.seen.includes(v.id)));",
      "return distinct.filter(v => !distinct.some(other => other.seen[v.node] >= v.count));",
    ],
  ],
  // Never replaces a value.
  "carts/keep-all": [
    [
      'await quorum("store", key, [{ value, id: Math.random(), seen: context }]);',
      'await quorum("store", key, [{ value, id: Math.random(), seen: [] }]);',
    ],
  ],
  // Remembers only the direct parents.
  "carts/parents-only": [
    [
      "const context = [...new Set(versions.flatMap(v => [v.id, ...v.seen]))];",
      "const context = [...new Set(versions.flatMap(v => [v.id]))];",
    ],
  ],
  // Vector clocks by coordinator: of two puts through one node, one is lost.
  "carts/textbook-vector": [
    [
      `async function put(key, value, context = []) {
  await quorum("store", key, [{ value, id: Math.random(), seen: context }]);`,
      `async function put(key, value, context = {}) {
  const count = (disk.get("#") ?? 0) + 1;
  disk.set("#", count);
  await quorum("store", key, [{ value, id: me + count, clock: { ...context, [me]: count } }]);`,
    ],
    [
      "const context = [...new Set(versions.flatMap(v => [v.id, ...v.seen]))];",
      `const context = {};
  for (const [node, count] of versions.flatMap(v => Object.entries(v.clock))) {
    context[node] = Math.max(context[node] ?? 0, count);
  }`,
    ],
    [
      "return distinct.filter(v => !distinct.some(other => other.seen.includes(v.id)));",
      "return distinct.filter(v => !distinct.some(other => other !== v && covers(other.clock, v.clock)));",
    ],
    [
      "return disk.get(key) ?? [];\n}",
      `return disk.get(key) ?? [];
}

function covers(a, b) {
  return Object.keys(b).every(node => (a[node] ?? 0) >= b[node]);
}`,
    ],
  ],
  // Deletes a hint that came during the handoff.
  "hints/delete-race": [
    ["if (JSON.stringify(load(key)) === JSON.stringify(versions)) disk.delete(key);", "disk.delete(key);"],
  ],
  // Sends everything to all nodes.
  "hints/everywhere": [
    [
      `const spares = ring(key).slice(3);
  const reach = node => ask(node, name, key, item).catch(error => {
    if (spares.length === 0) throw error;
    return reach(spares.shift());
  });
  return atLeast(2, replicas(key).map(reach));`,
      "return atLeast(2, nodes.map(node => ask(node, name, key, item)));",
    ],
  ],
  // Deletes a hint that has not arrived.
  "hints/forgets-hint": [
    [
      'await Promise.all(replicas(key).map(node => ask(node, "store", key, versions)));',
      'await Promise.allSettled(replicas(key).map(node => ask(node, "store", key, versions)));',
    ],
  ],
  // Stand-ins keep what they get.
  "hints/no-handoff": [
    [
      `
async function start() {
  while (true) {
    await sleep(500);
    const hints = disk.keys().filter(key => !replicas(key).includes(me));
    await Promise.allSettled(hints.map(handOff));
  }
}

async function handOff(key) {
  const versions = load(key);
  await Promise.all(replicas(key).map(node => ask(node, "store", key, versions)));
  if (JSON.stringify(load(key)) === JSON.stringify(versions)) disk.delete(key);
}
`,
      "",
    ],
  ],
  // Hands off only in its first seconds.
  "hints/gives-up": [
    ["while (true)", "for (let round = 0; round < 10; round++)"],
  ],
  // Counts one stand-in twice.
  "hints/same-spare": [
    [
      `const spares = ring(key).slice(3);
  const reach = node => ask(node, name, key, item).catch(error => {
    if (spares.length === 0) throw error;
    return reach(spares.shift());`,
      `const reach = ([node, ...rest]) => ask(node, name, key, item).catch(error => {
    if (rest.length === 0) throw error;
    return reach(rest);`,
    ],
    [
      "return atLeast(2, replicas(key).map(reach));",
      "return atLeast(2, replicas(key).map(node => reach([node, ...ring(key).slice(3)])));",
    ],
  ],
};

export const RIGHT = {
  // Counts its ids on the disk.
  "repair/disk-counter": [
    [
      'await quorum("store", key, { value, version, id: Math.random() });',
      'disk.set("#", (disk.get("#") ?? 0) + 1);\n  await quorum("store", key, { value, version, id: me + disk.get("#") });',
    ],
  ],
  // Dotted version vectors. The coordinator keeps a copy, and sends all its siblings.
  "carts/dotted": [
    [
      `async function put(key, value, context = []) {
  await quorum("store", key, [{ value, id: Math.random(), seen: context }]);`,
      `async function put(key, value, context = {}) {
  const count = (disk.get("#") ?? 0) + 1;
  disk.set("#", count);
  const version = { value, id: me + count, node: me, count, seen: context };
  store(key, [version]);
  await quorum("store", key, load(key));`,
    ],
    [
      "const context = [...new Set(versions.flatMap(v => [v.id, ...v.seen]))];",
      `const context = {};
  for (const [node, count] of versions.flatMap(v => [...Object.entries(v.seen), [v.node, v.count]])) {
    context[node] = Math.max(context[node] ?? 0, count);
  }`,
    ],
    [
      "return distinct.filter(v => !distinct.some(other => other.seen.includes(v.id)));",
      "return distinct.filter(v => !distinct.some(other => other.seen[v.node] >= v.count));",
    ],
  ],
};
