// Runs a program on the nodes of a cluster: the trait `Interpreter` of crates/judge.
//
// Each node has its own instance of QuickJS. A start copies an image into its memory, which has the API and the program's
// bytecode. So nothing survives a crash, and the limits are reached at the same point on every machine.

import { guest } from "./guest.js";
import { GuestError, QuickJs } from "./quickjs.js";

/** @import { Handle, Host, Image } from "./quickjs.js" */

const LIMITS = { memoryBytes: 12_000_000, stackBytes: 128 * 1024 };
/** A turn may take a million steps. */
const MOST_INTERRUPTS = 100;
const FILE = "node.js";
/** The variables that the story shows. They decide no verdict. */
const VARIABLES = /(?<=^(?:let|var) )[\w$]+/gm;

export class Nodes {
  /** @type {QuickJs[]} */
  #instances = [];
  /** @type {{ image: Image, bytecode: number[], api: Record<string, Handle> } | undefined} */
  #program;
  #turn = { node: 0, clockMs: 0, interrupts: 0, stack: "" };

  /**
   * @param {WebAssembly.Module} module
   * @param {string} code
   * @param {(key: string) => string} ring
   */
  constructor(module, code, ring) {
    /** @type {Host} */
    const host = {
      clockMs: () => this.#turn.clockMs,
      interrupts: () => ++this.#turn.interrupts > MOST_INTERRUPTS,
      call: ring,
      onRejection: (promise, error, isHandled) => {
        const instance = this.#instances[this.#turn.node];
        if (this.#turn.interrupts > MOST_INTERRUPTS) this.#turn.stack += instance.text(instance.property(error, "stack"));
        instance.free(instance.call(this.#prepared().api[isHandled ? "handled" : "rejected"], promise, error));
      },
    };
    this.code = code;
    this.instantiate = () => new QuickJs(module, host);
  }

  /**
   * @param {number} node
   * @param {number} clockMs
   * @param {string} input
   */
  turn(node, clockMs, input) {
    this.#turn = { node, clockMs, interrupts: 0, stack: "" };
    try {
      return `{"Ok":${this.#actions(node, input)}}`;
    } catch (error) {
      // The interpreter may have been left in the middle of a function.
      delete this.#instances[node];
      const line = error instanceof GuestError && /node\.js:(\d+)/.exec(error.stack + this.#turn.stack)?.[1];
      return JSON.stringify({ Err: [this.#stop(error), Number(line || 0)] });
    }
  }

  #prepared() {
    if (!this.#program) {
      const instance = this.instantiate();
      instance.initialise(LIMITS);
      const functions = instance.call(instance.run(instance.compile(`(${guest})`, "api")), instance.hostFunction());
      const api = Object.fromEntries(["take", "give", "rejected", "handled"].map((name) => [name, instance.property(functions, name)]));
      this.#program = { api, bytecode: instance.compile(this.code, FILE), image: instance.image() };
    }
    return this.#program;
  }

  /**
   * @param {number} node
   * @param {string} input
   */
  #actions(node, input) {
    const { image, bytecode, api } = this.#prepared();
    const starts = input.startsWith('{"Start"');
    while (starts && !this.#instances[node]?.restore(image)) this.#instances[node] = this.instantiate();
    const instance = this.#instances[node];
    const isTold = starts && JSON.parse(input).Start.lines;
    if (isTold) instance.reportRejections();
    const shown = isTold ? `,"shown":${JSON.stringify(this.code.match(VARIABLES)?.slice(0, 8) ?? [])},"diskLine":${this.#diskLine()}` : "";
    const text = instance.string(`{"node":${node},"input":${input}${shown}}`);
    instance.free(instance.call(api.take, text), text);
    if (starts) instance.free(instance.run(bytecode));
    do {
      // Some built-in functions turn an interrupt into a rejected promise.
      if (this.#turn.interrupts > MOST_INTERRUPTS) throw new GuestError();
    } while (instance.runJob());
    const result = instance.call(api.give);
    const actions = instance.text(result);
    instance.free(result);
    return actions;
  }

  /** Returns the line in which the program declares its own `disk`, or 0. */
  #diskLine() {
    return this.code.split("\n").findIndex((line) => /^\s*(const|let|var) disk\s*=(?!\s*globalThis)/.test(line)) + 1;
  }

  /**
   * @param {unknown} error
   * @returns {import("./wire.js").Stop}
   */
  #stop(error) {
    if (this.#turn.interrupts > MOST_INTERRUPTS) return "Steps";
    // The browser's own stack can run out too.
    if (/call stack size|too much recursion|stack overflow/i.test(String(error))) return "Recursion";
    if (!(error instanceof GuestError)) throw error;
    if (/out of memory/.test(error.message)) return "Memory";
    return this.#program ? { Threw: error.message.slice(0, 500) } : { Syntax: error.message.replace(/^SyntaxError: /, "") };
  }
}
