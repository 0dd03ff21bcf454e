// Finds the functions of the project through which a test sends a request.
//
// An SDK sends a request long after it was called, and V8's asynchronous stack traces lack each function that returns a
// promise without `await`. So each promise and callback keeps the stack of its creation, and a link to the one before.

const { createHook, executionAsyncResource } = require("node:async_hooks");
const { readFileSync } = require("node:fs");
const { isAbsolute } = require("node:path");
const { fileURLToPath } = require("node:url");
const { scopeOf } = require("./shared.cjs");

/** @typedef {{path: string, file: string, name?: string, site: NodeJS.CallSite}} Frame */
/** @typedef {{frames?: Frame[], error?: Error, before?: Origin, length: number}} Origin Without `frames`, it is not read yet. */

const TEST_CODE = /(^|\/)(tests?|specs?|__tests__|__mocks__)\/|[._-](test|spec)\.\w+$/;
/** The functions into which TypeScript, Babel and esbuild compile `await`. */
const GENERATED = /^(__\w+|_next|_?async(GeneratorStep|ToGenerator)|adopt|eval|fulfilled|rejected|step)$/;
/** Reading a stack costs much more than keeping it, but a long loop must not keep all. */
const MOST_UNREAD = 200;

/** @type {WeakMap<object, Origin>} */
const origins = new WeakMap();

/** @returns {Origin} */
function here() {
  const [before, limit] = [origins.get(executionAsyncResource()), Error.stackTraceLimit];
  if (before && before.length > MOST_UNREAD) framesOf(before);
  // Version 2 of the SDK recurses through all the steps of a request.
  Error.stackTraceLimit = Infinity;
  const error = new Error();
  Error.stackTraceLimit = limit;
  return { error, before, length: (before?.length ?? 0) + 1 };
}

/** @param {() => unknown} isWanted */
function followCallers(isWanted) {
  createHook({ init: (_id, _type, _trigger, resource) => isWanted() && origins.set(resource, here()) }).enable();
}

/**
 * Returns the project's frames, the innermost first, and each function once.
 * @param {Origin} origin
 * @returns {Frame[]}
 */
function framesOf(origin) {
  if (origin.frames) return origin.frames;
  const { prepareStackTrace } = Error;
  Error.prepareStackTrace = (_, sites) => sites;
  const sites = /** @type {unknown} */ (origin.error?.stack);
  Error.prepareStackTrace = prepareStackTrace;
  const all = [...(Array.isArray(sites) ? sites.flatMap(frameOf) : []), ...(origin.before ? framesOf(origin.before) : [])];
  const frames = all.filter((it, at) => all.findIndex(({ file, name }) => file === it.file && name === it.name) === at);
  Object.assign(origin, { frames, error: undefined, before: undefined, length: 0 });
  return frames;
}

/**
 * @param {NodeJS.CallSite} site
 * @returns {Frame[]}
 */
function frameOf(site) {
  const given = site.getFileName() ?? "";
  if (/[\\/](node_modules|\.yarn)[\\/]/.test(given) || given.startsWith(__dirname) || Reflect.get(site, "isAsync").call(site)) return [];
  const path = given.startsWith("file:") ? fileURLToPath(given) : given;
  if (!isAbsolute(path)) return [];
  const name = site.getFunctionName()?.match(/[\p{ID_Continue}$]+$/u)?.[0];
  return [{ path, file: scopeOf(path)[0], name: GENERATED.test(name ?? "") ? undefined : name, site }];
}

/**
 * Returns a frame's line in the source, by the test framework's source maps.
 * @param {Frame} frame
 */
function lineOf({ site }) {
  return Number(/:(\d+):\d+\)?$/.exec(String(Error.prepareStackTrace?.(new Error(), [site])))?.[1] ?? site.getLineNumber());
}

/**
 * Names an anonymous function after the route above it, as in `router.post("/pay", …)`.
 * @param {Frame} frame
 */
function routeOf(frame) {
  try {
    const above = readFileSync(frame.path, "utf8").split("\n", lineOf(frame)).join("\n");
    return [...above.matchAll(/\.(all|delete|get|patch|post|put)\(\s*["'`](\/[^"'`]*)/g)].at(-1)?.slice(1).join(" ");
  } catch {
    // Generated code has no file.
    return undefined;
  }
}

/**
 * Returns the application's functions that lead to this point, the innermost first. If the test itself sends the
 * request, it returns the test's function.
 * @param {string} testFile
 */
function callers(testFile) {
  const all = framesOf(here());
  const end = all.findIndex(({ file }) => file === testFile || TEST_CODE.test(file));
  const own = end < 0 ? all : all.slice(0, end || 1);
  // An anonymous function is a part of the named one around it.
  const named = own.filter((it, at) => it.name || !own.slice(at).some(({ file, name }) => name && file === it.file));
  const stack = named.map((it) => ({
    function: [it.file.replace(/\.\w+$/, ""), it.name ?? routeOf(it)].filter(Boolean).join("."),
    line: `${it.file}:${lineOf(it)}`,
  }));
  return { stack, isTest: end === 0 };
}

module.exports = { callers, followCallers };
