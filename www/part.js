
// Loads the parts of the engine, instead of the loader of wasm-split: many hosts neither compress wasm nor send its MIME
// type, and our files have several pieces each. xtask/src/page/parts.rs appends a call of `loaderOf` for each part.

import { XzReadableStream } from "xz-decompress";
import { initSync } from "./engine.js";

// Returns the function that the engine calls for a part. It reports to a callback in the engine's table.
const loaderOf = (files) => async (callback, data) => {
  const results = await Promise.allSettled(files.map(instance));
  const failure = results.find(({ status }) => status === "rejected");
  if (failure) console.error(failure.reason);
  initSync().__indirect_function_table.get(callback)(data, !failure);
};

// If a page is left while WebKit compiles for it in the background, the result can arrive in the next page, in place of
// another module (bugs.webkit.org, 309590 and 314671). So WebKit, which is also in all browsers on iOS, compiles at once.
const IS_WEBKIT = /AppleWebKit(?!.*Chrome\/)/.test(globalThis.navigator?.userAgent);

function instantiate(bytes) {
  // A module puts its functions into the table of the main file, and its data into that memory.
  const imports = { main: initSync(), __wasm_split: initSync() };
  return IS_WEBKIT ? new WebAssembly.Instance(new WebAssembly.Module(bytes), imports) : WebAssembly.instantiate(bytes, imports);
}

// Delays before the second and the third attempt to fetch a file.
const RETRY_MS = [400, 1_600];
const instances = new Map();

function instance(file) {
  if (!instances.has(file)) {
    let content = fetchWasm(file);
    for (const ms of RETRY_MS) {
      content = content.catch(() => new Promise((resolve) => setTimeout(resolve, ms)).then(() => fetchWasm(file)));
    }
    content = content.then(instantiate);
    content.catch(() => {
      // The next call fetches the file again. www/offline.js checks whether a new version has replaced it.
      instances.delete(file);
      dispatchEvent(new Event("part-failed"));
    });
    instances.set(file, content);
  }
  return instances.get(file);
}

async function fetchWasm(file) {
  // The single-file version decompresses its files itself: www/single.js.
  const isInPage = globalThis.document?.documentElement.hasAttribute("data-one-file");
  // A page with figures is in another folder than the engine.
  const address = isInPage ? file : new URL(file, import.meta.url);
  const packed = isInPage ? undefined : await fetch(`${address}.xz`);
  // Some hosts serve only the types of files that they know.
  const response = !packed || [403, 404].includes(packed.status) ? await fetch(address) : packed;
  if (!response.ok) throw new Error(`${file}: HTTP status ${response.status}`);
  // The decoder takes one file at a time, so it gets only those that have arrived.
  let bytes = new Uint8Array(await response.arrayBuffer());
  if (response === packed) {
    bytes = new Uint8Array(await new Response(new XzReadableStream(new Response(bytes).body)).arrayBuffer());
  }
  // Some hosts answer a request for a missing file with a page.
  if (String.fromCharCode(...bytes.subarray(0, 4)) !== "\0asm") throw new Error(`${file} is not WebAssembly`);
  return bytes;
}
