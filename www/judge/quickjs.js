// One instance of QuickJS in WebAssembly, which reaches nothing but its `Host`.
//
// This calls the exports of the package quickjs-wasi directly. Its own class restores a memory only into a new instance,
// and only asynchronously, whereas an attack starts over 10,000 nodes from within the simulator's steps.

/**
 * @typedef {number} Handle the address of a value in the interpreter
 * @typedef {{ size: number, start: number, bytes: Uint8Array }} Image the used part of a memory of this size
 * @typedef {object} Host
 * @property {() => number} clockMs
 * @property {() => boolean} interrupts is asked after every 10,000 calls and jumps
 * @property {(text: string) => string} call the one function of the host
 * @property {(promise: Handle, error: Handle, isHandled: boolean) => void} onRejection
 */

const PAGE_BYTES = 65_536;
/** Free memory in an image. A program that needs more gets a new instance at each start, which is slower. */
const SPARE_BYTES = 1 << 20;
/** WASI's error for a function that is not supported. */
const UNSUPPORTED = 52;

const [encoder, decoder] = [new TextEncoder(), new TextDecoder()];

/** An exception that has left the interpreter. Its `stack` is the interpreter's. */
export class GuestError extends Error {}

export class QuickJs {
  /**
   * @param {WebAssembly.Module} module
   * @param {Host} host
   */
  constructor(module, host) {
    /** @type {Record<string, (...args: number[]) => unknown>} */
    const own = {
      host_get_timezone_offset: () => 0,
      host_interrupt: () => Number(host.interrupts()),
      host_call: (_name, _length, _this, _count, args) => this.string(host.call(this.text(this.#words()[args >> 2]))),
      host_promise_rejection: (promise, error, isHandled) => {
        host.onRejection(promise, error, isHandled !== 0);
        this.free(promise, error);
      },
      clock_time_get: (_clock, _precision, result) => {
        new DataView(this.memory.buffer).setBigUint64(result, BigInt(host.clockMs()) * 1_000_000n, true);
        return 0;
      },
      // The interpreter's seeds are fixed, so that a program runs alike each time. guest.js has a program's random numbers.
      random_get: (start, length) => {
        this.#bytes().fill(1, start, start + length);
        return 0;
      },
    };
    /** @type {WebAssembly.Imports} */
    const imports = {};
    for (const { module: group, name } of WebAssembly.Module.imports(module)) {
      (imports[group] ??= {})[name] = own[name] ?? (() => (group === "env" ? 0 : UNSUPPORTED));
    }
    const { exports } = new WebAssembly.Instance(module, imports);
    this.c = /** @type {Record<string, (...args: number[]) => number>} */ (exports);
    this.memory = /** @type {WebAssembly.Memory} */ (exports.memory);
    this.stackTop = /** @type {WebAssembly.Global} */ (exports.__stack_pointer).value;
  }

  /** @param {{ memoryBytes: number, stackBytes: number }} limits */
  initialise({ memoryBytes, stackBytes }) {
    this.c._initialize();
    this.c.qjs_init();
    this.c.qjs_set_memory_limit(memoryBytes);
    this.c.qjs_set_max_stack_size(stackBytes);
    this.c.qjs_set_interrupt_handler(1);
  }

  /**
   * Copies the static data and the heap. The stack lies below them, and is empty between calls.
   * @returns {Image}
   */
  image() {
    // A block that is larger than any gap comes from the end of the heap, where the allocator keeps a header.
    const end = this.c.malloc(this.memory.buffer.byteLength - this.stackTop + SPARE_BYTES);
    this.c.free(end);
    return { size: this.memory.buffer.byteLength, start: this.stackTop, bytes: this.#bytes().slice(this.stackTop, end + 64) };
  }

  /**
   * Returns false if the memory has outgrown the image, whose allocator would never use the extra pages.
   * @param {Image} image
   */
  restore({ size, start, bytes }) {
    const missing = size - this.memory.buffer.byteLength;
    if (missing > 0) this.memory.grow(missing / PAGE_BYTES);
    if (missing >= 0) this.#bytes().set(bytes, start);
    return missing >= 0;
  }

  /**
   * Returns the address and the length of a script's bytecode.
   * @param {string} source
   * @param {string} file
   */
  compile(source, file) {
    const length = this.c.malloc(4);
    const address = this.#withText(source, (text, size) => this.#withText(file, (name) => this.c.qjs_compile(text, size, name, 0, 0, length)));
    if (address === 0) throw this.#exception();
    return [address, this.#words()[length >> 2]];
  }

  /** @param {number[]} bytecode */
  run(bytecode) {
    return this.#checked(this.c.qjs_eval_bytecode(...bytecode));
  }

  /**
   * @param {Handle} callee
   * @param {Handle[]} args
   */
  call(callee, ...args) {
    const list = this.c.malloc(8);
    this.#words().set(args, list >> 2);
    const result = this.c.qjs_call(callee, callee, args.length, list);
    this.c.free(list);
    return this.#checked(result);
  }

  /** Runs the next reaction to a promise. Returns false if there is none. */
  runJob() {
    const result = this.c.qjs_execute_pending_job();
    if (result < 0) throw this.#exception();
    return result > 0;
  }

  reportRejections() {
    this.c.qjs_set_promise_rejection_handler(1);
  }

  hostFunction() {
    return this.#withText("host", (name, size) => this.c.qjs_new_host_function(name, size, 1));
  }

  /**
   * @param {Handle} object
   * @param {string} name
   */
  property(object, name) {
    return this.#withText(name, (text) => this.c.qjs_get_prop_string(object, text));
  }

  /** @param {string} text */
  string(text) {
    return this.#checked(this.#withText(text, this.c.qjs_new_string));
  }

  /** @param {Handle} value */
  text(value) {
    const length = this.c.malloc(4);
    const start = this.c.qjs_get_string_len(value, length);
    const text = start ? decoder.decode(this.#bytes().subarray(start, start + this.#words()[length >> 2])) : "";
    this.c.qjs_free_cstring(start);
    this.c.free(length);
    return text;
  }

  /** @param {Handle[]} values */
  free(...values) {
    for (const value of values) this.c.qjs_free_value(value);
  }

  #views = { bytes: new Uint8Array(), words: new Uint32Array() };

  /** A view is empty once the memory has grown. */
  #bytes() {
    if (this.#views.bytes.length === 0) {
      this.#views = { bytes: new Uint8Array(this.memory.buffer), words: new Uint32Array(this.memory.buffer) };
    }
    return this.#views.bytes;
  }

  #words() {
    this.#bytes();
    return this.#views.words;
  }

  /**
   * @param {string} text
   * @param {(address: number, size: number) => number} use gets the text as a string of C
   */
  #withText(text, use) {
    const address = this.c.malloc(3 * text.length + 1);
    const { written } = encoder.encodeInto(text, this.#bytes().subarray(address, address + 3 * text.length));
    this.#bytes()[address + written] = 0;
    const result = use(address, written);
    this.c.free(address);
    return result;
  }

  /** @param {Handle} value */
  #checked(value) {
    if (this.c.qjs_is_exception(value)) throw this.#exception();
    return value;
  }

  #exception() {
    const error = this.c.qjs_get_exception();
    // A full memory would have no room for the text of the error.
    this.c.qjs_set_memory_limit(this.memory.buffer.byteLength + SPARE_BYTES);
    return Object.assign(new GuestError(this.text(error)), { stack: this.text(this.property(error, "stack")) });
  }
}
