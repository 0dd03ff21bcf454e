// Loads and starts the engine, and shows the progress. If that fails, www/failure.js shows why.
// The build replaces the names of the engine's files and ENGINE_BYTES: see xtask/src/page/assets.rs.

import start, * as bindings from "./engine.js";

// For the browser's console and for benchmarks.
window.wasmBindings = bindings;

/** Returns a response with the engine's main file, which updates the progress bar as it arrives. */
async function fetchEngine() {
  // Firefox has this since version 113.
  const canDecompress = typeof DecompressionStream === "function";
  const response = await fetch(canDecompress ? "./engine.wasm.gz" : "./engine.wasm");
  let received = 0;
  const count = new TransformStream({
    transform(piece, rest) {
      received += piece.byteLength;
      // Looked up each time: an error message removes the bar, and the opening animation replaces it.
      const bar = document.getElementById("loading-bar");
      if (bar) bar.value = Math.min(1, received / ENGINE_BYTES);
      rest.enqueue(piece);
    },
  });
  const bytes = response.body.pipeThrough(count);
  const { status, statusText } = response;
  const headers = { "content-type": "application/wasm" };
  return new Response(response.ok ? await decompressed(bytes) : bytes, { status, statusText, headers });
}

/**
 * Decompresses a stream, unless the browser has done so: some hosts send the file with `Content-Encoding: gzip`. A
 * compressed file begins with the byte 0x1f.
 */
async function decompressed(bytes) {
  const [start, whole] = bytes.tee();
  const reader = start.getReader();
  const { value } = await reader.read();
  reader.cancel();
  return value?.[0] === 0x1f ? whole.pipeThrough(new DecompressionStream("gzip")) : whole;
}

try {
  const wasm = await start({ module_or_path: fetchEngine() });
  dispatchEvent(new CustomEvent("engine-started", { detail: { wasm } }));
} catch (error) {
  window.cannotLoad(error);
}
