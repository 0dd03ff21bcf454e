// The API of a node in Ringscope's Build. For an editor, begin your program with:
// /// <reference path="build.d.ts" />
//
// `console.log`, `Date`, `Math.random`, `crypto.randomUUID`, `crypto.getRandomValues`, `setTimeout` and `setInterval` work
// too, and are simulated. So does `structuredClone`.

/** The name of this node, such as "A". */
declare const me: string;

/** The names of all nodes, this one included. */
declare const nodes: string[];

/** Returns all nodes, in the order in which they follow a key on the ring. */
declare function ring(key: string): string[];

/** Returns the first three nodes of `ring(key)`. */
declare function replicas(key: string): string[];

/**
 * Calls a top-level function on a node, which may be this one. Arguments and result are copied as JSON.
 * Rejects if that function throws, or if no answer arrives within 200 ms.
 */
declare function ask(node: string, name: string, ...args: unknown[]): Promise<any>;

/** Gives the first `count` results, in the order of their arrival. Rejects once too many promises have failed. */
declare function atLeast<T>(count: number, promises: Iterable<T | PromiseLike<T>>): Promise<T[]>;

/** This node's disk, which survives a crash. Values are copied as JSON. */
declare const disk: {
  /** Returns `undefined` for a key that has no value. */
  get(key: string): any;
  set(key: string, value: unknown): void;
  delete(key: string): void;
  keys(): string[];
};

/** Returns this node's clock, in whole milliseconds. */
declare function now(): number;

/** Waits for simulated time to pass: at least 1 ms. */
declare function sleep(ms: number): Promise<void>;
