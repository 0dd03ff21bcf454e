// Loads and starts the engine, and shows the progress. If that fails, www/failure.js shows why.
// The build replaces the names of the engine's files and ENGINE_BYTES: see xtask/src/page/assets.rs.

import { fetchMainFile } from "./engine-file.js";
import start, * as bindings from "./engine.js";
import { surviveTranslation } from "./translated.js";

// For the browser's console and for benchmarks.
window.wasmBindings = bindings;

function showProgress(bytes) {
  // Looked up each time: an error message removes the bar, and the opening animation replaces it.
  const bar = document.getElementById("loading-bar");
  if (bar) bar.value = Math.min(1, bytes / ENGINE_BYTES);
}

surviveTranslation(document.body);

try {
  const wasm = await start({ module_or_path: fetchMainFile(bindings, import.meta.url, showProgress) });
  dispatchEvent(new CustomEvent("engine-started", { detail: { wasm } }));
} catch (error) {
  window.cannotLoad(error);
}
