// Starts the single-file version of the page. Elements of the page contain the engine and all files that the page would
// otherwise fetch. `cargo xtask dist` puts wasm-bindgen's module before this: see xtask/src/hosts/single.rs.

{
  const textOf = (id) => document.getElementById(id).textContent;

  /** Returns a response with the engine or one of its parts. `id`: the element that contains it. */
  const wasm = (id) => {
    const packed = Uint8Array.from(atob(textOf(id)), (character) => character.charCodeAt(0));
    const bytes = new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"));
    return new Response(bytes, { headers: { "content-type": "application/wasm" } });
  };

  const files = JSON.parse(textOf("files"));
  const originalFetch = window.fetch;
  window.fetch = async (wanted, ...options) => {
    const name = String(wanted).replace(/^\.\//, "");
    if (name in files) return new Response(files[name]);
    if (/^[^/]+\.wasm$/.test(name)) return wasm(name);
    return originalFetch(wanted, ...options);
  };

  try {
    await START({ module_or_path: wasm("engine") });
  } catch (error) {
    window.cannotLoad(error);
  }
}
