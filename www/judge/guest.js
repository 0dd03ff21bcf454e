// The API of a node, as build.d.ts declares it.

/** @import { Action, Call, Input, Outcome, Start, Value } from "./wire.js" */

/**
 * Defines the API, and returns the functions by which the host drives a program.
 *
 * The text of this function runs inside the interpreter, so it can use nothing from outside its body. It has no more
 * rights than the program: the judge checks each action.
 * @param {(key: string) => string} ringOf returns the letters of the nodes, in a key's order
 */
export function guest(ringOf) {
  // A program may give its own functions these names.
  const { Array, Error, Map, Math, Object, Promise, Set, String, eval: evaluate } = globalThis;
  const { parse, stringify } = JSON;

  /** @type {[Action, number][]} */
  let actions = [];
  /** @type {Map<number, { resolve(value: unknown): void, reject(error: Error): void }>} */
  const waits = new Map();
  /** @type {Map<string, string>} */
  let stored = new Map();
  /** @type {string[]} */
  let names = [];
  /** The rejected promises of this turn that have no handler, with their errors. */
  const unhandled = new Map();
  /** For the story: the node and the function of each ask's promise, and the last value of each top-level variable. */
  const [asked, variables] = [new WeakMap(), new Map()];
  let [lastId, wantsLines] = [0, false];

  /** Networks fail, so this error is not reported if the program ignores it. */
  class AskError extends Error {}

  /** @param {unknown} value */
  const pack = (value) => stringify(value, wantsLines ? noticeCollection : undefined) ?? null;
  /** @type {(key: string, value: unknown) => unknown} */
  const noticeCollection = (_, value) => {
    if (value instanceof Map || value instanceof Set) act({ Advise: { Collection: value instanceof Map ? "Map" : "Set" } });
    return value;
  };
  /** @param {Value | undefined} json */
  const unpack = (json) => (json ? parse(json) : undefined);
  /** @param {unknown} value */
  const textOf = (value) => /** @type {string} */ (/** @type {any} */ (String(value)).toWellFormed());
  /** @param {any} error */
  const lineOf = (error) => (wantsLines ? +(/node\.js:(\d+)/.exec(error?.stack)?.[1] ?? 0) : 0);
  /** @param {Action} action */
  const act = (action, line = wantsLines ? lineOf(new Error()) : 0) => void actions.push([action, line]);

  /** @param {unknown} value */
  function shown(value) {
    try {
      if (value instanceof Error) return textOf(value.name === "Error" ? value.message : value);
      if (value instanceof Map || value instanceof Set) return stringify([...value]);
      return typeof value === "object" && !(value instanceof Promise) ? stringify(value) : textOf(value);
    } catch {
      return "[object]";
    }
  }

  /** @type {Map<string, () => unknown>} */
  const lookups = new Map();

  /**
   * Returns a top-level value of the program. One that `let` or `const` declares is no property of the global object.
   * @param {string} name
   */
  function lookUp(name) {
    try {
      if (!lookups.has(name)) lookups.set(name, evaluate(`() => ${name}`));
      return lookups.get(name)?.();
    } catch {
      return undefined;
    }
  }

  /** @param {string} name that of a function */
  function find(name) {
    let found = /** @type {any} */ (globalThis)[name];
    if ((!found || builtIns.has(found)) && /^[\p{ID_Continue}$]+$/u.test(name)) found = lookUp(name);
    return typeof found === "function" && !builtIns.has(found) ? found : undefined;
  }

  /**
   * @param {number} id
   * @param {Call} call
   */
  async function answer(id, { name, args }) {
    try {
      const handler = find(name);
      if (!handler) act({ Advise: { UnknownFunction: name } });
      if (!handler) throw new Error(`there is no function ${name}`);
      const result = handler(...args.map(unpack));
      // A synchronous result is copied before other code can change it.
      const value = pack(result?.then ? await result : result);
      if (wantsLines && value === null && lacksReturn(name, String(handler))) act({ Advise: { NoReturn: name } }, handler.lineNumber ?? 0);
      act({ Return: { id, outcome: { Ok: value } } }, 0);
    } catch (error) {
      act({ Return: { id, outcome: { Err: shown(error) } } }, lineOf(error));
    }
  }

  /**
   * Whether a function in braces has no `return`, although it is a get or only reads the disk.
   * @param {string} name
   * @param {string} source
   */
  function lacksReturn(name, source) {
    const onlyReads = source.includes("disk.get") && !/disk\.(set|delete)|\bif\b/.test(source);
    return (name === "get" || onlyReads) && /^(async\s+)?function|^[^{]*=>\s*\{/.test(source) && !/\breturn\b|\[native code\]/.test(source);
  }

  /** Waits for the answer to the latest ask or sleep. */
  const wait = () => new Promise((resolve, reject) => waits.set(lastId, { resolve, reject }));

  /**
   * @param {number} id
   * @param {Outcome} outcome
   */
  function resume(id, outcome) {
    if ("Ok" in outcome) waits.get(id)?.resolve(unpack(outcome.Ok));
    else waits.get(id)?.reject(new AskError(outcome.Err));
    waits.delete(id);
  }

  /**
   * @param {string} node
   * @param {string | Function} what
   * @param {unknown[]} args
   */
  function ask(node, what, ...args) {
    const to = names.indexOf(node);
    if (to < 0) {
      act({ Advise: { UnknownNode: shown(node) } });
      return Promise.reject(new Error(`there is no node ${shown(node)}`));
    }
    const call = { name: textOf(typeof what === "function" ? what.name : what), args: args.map(pack) };
    if (wantsLines && !find(call.name)) act({ Advise: { UnknownFunction: call.name } });
    act({ Ask: { id: ++lastId, to, call } });
    const promise = wait();
    if (wantsLines) asked.set(promise, { from: to, name: call.name });
    return promise;
  }

  /**
   * Shows the first answers to some asks, before the program gets them.
   * @param {number} count
   * @param {Promise<unknown>[]} all
   */
  function showGathered(count, all) {
    /** @type {[number, Value][]} */
    const answers = [];
    // The outermost line is the one that uses the answers, and not that of a helper.
    const line = Number(new Error().stack?.match(/(?<=node\.js:)\d+/g)?.at(-1) ?? 0);
    for (const promise of all) {
      const { from, name } = asked.get(promise);
      promise.then((it) => answers.push([from, pack(it)]) === count && act({ Show: { Gathered: [name, [...answers]] } }, line), () => {});
    }
  }

  /** Shows the numbers and texts that have changed since the last turn, before the turn's messages. */
  function showVariables() {
    for (const [name, before] of variables) {
      const value = lookUp(name);
      const json = value === Object(value) || typeof value === "bigint" ? null : pack(value);
      const place = actions.findLastIndex(([it]) => "Show" in it) + 1;
      if (before !== undefined && json && json !== before) actions.splice(place, 0, [{ Show: { Variable: [name, json] } }, 0]);
      variables.set(name, json);
    }
  }

  /** @type {typeof globalThis.atLeast} */
  function atLeast(count, promises) {
    if (typeof count !== "number" || !promises?.[Symbol.iterator]) {
      throw new TypeError("atLeast takes a number and an array of promises");
    }
    const all = [...promises];
    if (wantsLines && all.some((it) => it === undefined)) act({ Advise: { NoReturn: "" } });
    if (all.length < count) return Promise.reject(new Error(`atLeast needs ${count} results, but has ${all.length} promises`));
    if (wantsLines && all.every((it) => asked.has(Object(it)))) showGathered(count, /** @type {Promise<unknown>[]} */ (all));
    return new Promise((resolve, reject) => {
      /** @type {any[]} */
      const results = [];
      let spare = all.length - count;
      const succeed = (/** @type {unknown} */ result) => results.length < count && results.push(result) >= count && resolve([...results]);
      const fail = (/** @type {unknown} */ error) => --spare < 0 && reject(error);
      if (count <= 0) resolve([]);
      for (const promise of all) Promise.resolve(promise).then(succeed, fail);
    });
  }

  /** @type {typeof globalThis.sleep} */
  function sleep(ms) {
    act({ Sleep: { id: ++lastId, ms: Math.min(Math.max(Math.ceil(ms) || 0, 0), 1e9) } });
    return wait();
  }

  const timers = new Set();
  /** @type {(repeats: boolean) => (callback: Function, ms: number, ...args: unknown[]) => number} */
  const timer = (repeats) => (callback, ms, ...args) => {
    const id = ++lastId;
    const ring = () => {
      if (!timers.has(id)) return;
      if (repeats) sleep(ms).then(ring);
      callback(...args);
    };
    timers.add(id);
    sleep(ms).then(ring);
    return id;
  };
  const clearTimer = (/** @type {number} */ id) => void timers.delete(id);

  /** @type {typeof disk.set} */
  function write(name, content) {
    const key = textOf(name);
    const value = pack(content);
    if (value === null) stored.delete(key);
    else stored.set(key, value);
    act({ Write: { key, value } });
  }

  /** @type {typeof disk.get} */
  function read(name) {
    const key = textOf(name);
    // Only the story needs reads, and it has no room for those of a loop.
    if (wantsLines && actions.length < 8) act({ Show: { Read: key } });
    return unpack(stored.get(key));
  }

  /** @type {typeof disk} */
  const ownDisk = {
    get: read,
    set: write,
    delete: (key) => write(key, undefined),
    keys: () => [...stored.keys()].sort(),
  };

  /**
   * Returns a generator of the kind sfc32, which gives 53 bits at a time.
   * @param {[number, number]} seed
   */
  function randomFrom([a, b]) {
    let [c, counter] = [Math.imul(a ^ b, 0x9e3779b1), 1];
    const next = () => {
      const sum = (a + b + counter++) | 0;
      a = b ^ (b >>> 9);
      b = (c + (c << 3)) | 0;
      c = (((c << 21) | (c >>> 11)) + sum) | 0;
      return sum;
    };
    return () => ((next() >>> 0) * 2 ** 21 + (next() >>> 11)) / 2 ** 53;
  }

  let random = Math.random;

  const crypto = {
    randomUUID: () =>
      "xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx".replace(/[xy]/g, (it) => Math.floor(it === "x" ? random() * 16 : 8 + random() * 4).toString(16)),
    /** @param {ArrayBufferView} array */
    getRandomValues(array) {
      new Uint8Array(array.buffer, array.byteOffset, array.byteLength).forEach((_, at, bytes) => (bytes[at] = random() * 256));
      return array;
    },
  };

  /**
   * @param {any} value
   * @param {Map<unknown, unknown>} copies of the objects so far, so that cycles end
   * @returns {any}
   */
  function clone(value, copies) {
    if (typeof value === "function" || value instanceof Promise) throw new TypeError("structuredClone cannot copy a function or a promise");
    if (value !== Object(value)) return value;
    if (copies.has(value)) return copies.get(value);
    if (value instanceof ArrayBuffer) return value.slice(0);
    if (value instanceof Date || value instanceof RegExp || ArrayBuffer.isView(value)) return new (/** @type {any} */ (value).constructor)(value);
    const inner = (/** @type {unknown} */ it) => clone(it, copies);
    const copy = value instanceof Map ? new Map() : value instanceof Set ? new Set() : Array.isArray(value) ? Array(value.length) : {};
    copies.set(value, copy);
    if (copy instanceof Map) for (const [key, it] of value) copy.set(inner(key), inner(it));
    else if (copy instanceof Set) for (const it of value) copy.add(inner(it));
    else Object.assign(copy, Object.fromEntries(Object.entries(value).map(([key, it]) => [key, inner(it)])));
    return copy;
  }

  /**
   * The host runs the program's own text after this, and then the pending jobs.
   * @param {Start} start
   * @param {number} node
   */
  function begin(start, node) {
    names = Array.from({ length: start.nodes }, (_, at) => String.fromCharCode(65 + at));
    stored = new Map(Object.entries(start.disk));
    wantsLines = start.lines;
    random = Math.random = randomFrom(start.seed);
    Object.assign(globalThis, { me: names[node], nodes: [...names] });
    Promise.resolve().then(() => find("start")?.(start.wiped));
  }
  // Each start needs this one, so it is compiled before the host copies the memory.
  lookups.set("start", evaluate(`() => typeof start === "function" && start`));

  const log = (/** @type {unknown[]} */ ...values) => act({ Log: values.map(shown).join(" ") });
  Object.assign(globalThis, {
    ask,
    atLeast,
    sleep,
    now: Date.now,
    ring: (/** @type {string} */ key) => ringOf(textOf(key)).split(""),
    replicas: (/** @type {string} */ key) => ringOf(textOf(key)).split("", 3),
    disk: ownDisk,
    console: { log, info: log, debug: log, warn: log, error: log },
    setTimeout: timer(false),
    setInterval: timer(true),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    crypto,
    structuredClone: (/** @type {unknown} */ value) => clone(value, new Map()),
  });
  const builtIns = new Set(Object.getOwnPropertyNames(globalThis).map((name) => /** @type {any} */ (globalThis)[name]));

  // A forgotten `await` shows when a promise is asked for a property that promises lack: `value`, `length`, `toJSON`.
  /** @type {ProxyHandler<any>} */
  const watcher = {
    get(target, name) {
      if (wantsLines && !(name in target)) act({ Advise: "PromiseAsValue" });
      return target[name];
    },
  };
  Object.setPrototypeOf(Promise.prototype, new Proxy({}, watcher));
  /** @type {ProxyHandler<any>} */
  const diskWatcher = {
    get(target, name) {
      if (wantsLines && typeof name === "string" && name !== "toJSON" && !(name in target)) act({ Advise: { UnknownOfDisk: name } });
      return target[name];
    },
    set: (...access) => (act({ Advise: "PropertyOfDisk" }), Reflect.set(...access)),
  };
  Object.setPrototypeOf(ownDisk, new Proxy({}, diskWatcher));

  return {
    /** @param {string} json the node's number, its input, the variables to show, and the line that declares a `disk` */
    take(json) {
      /** @type {{ node: number, input: Input, shown?: string[], diskLine?: number }} */
      const { node, input, shown, diskLine } = parse(json);
      if (diskLine) act({ Advise: "ShadowedDisk" }, diskLine);
      shown?.forEach((name) => variables.set(name, undefined));
      if ("Call" in input) answer(input.Call.id, input.Call.call);
      else if ("Resume" in input) resume(input.Resume.id, input.Resume.outcome);
      else begin(input.Start, node);
    },

    /** Returns the actions of the turn. */
    give() {
      if (unhandled.size > 0) unhandled.forEach((error) => act({ Uncaught: shown(error) }, lineOf(error)));
      unhandled.clear();
      if (wantsLines) showVariables();
      const json = stringify(actions);
      actions = [];
      return json;
    },

    /**
     * Is called when a promise rejects without a handler. `handled` follows if it gets one.
     * @param {Promise<unknown>} promise
     * @param {unknown} error
     */
    rejected(promise, error) {
      if (!(error instanceof AskError)) unhandled.set(promise, error);
    },
    handled: (/** @type {Promise<unknown>} */ promise) => unhandled.delete(promise),
  };
}
