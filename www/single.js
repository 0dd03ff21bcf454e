// Starts the single-file version of the page. Elements of the page contain the engine and all files that the page would
// otherwise fetch. `cargo xtask dist` puts wasm-bindgen's module before this: see xtask/src/hosts/single.rs.

{
  // The essay replaces the body.
  const { body } = document;
  const textOf = (id) => body.querySelector(`[id="${id}"]`).textContent;

  /** Returns a response with the engine or one of its parts. `id`: the element that contains it. */
  const wasm = (id) => {
    const packed = Uint8Array.from(atob(textOf(id)), (character) => character.charCodeAt(0));
    const stream = new Blob([packed]).stream();
    // The quick build has gzip, which begins with the byte 0x1f, and the published one xz.
    const bytes = packed[0] === 0x1f ? stream.pipeThrough(new DecompressionStream("gzip")) : new DECODER(stream);
    return new Response(bytes, { headers: { "content-type": "application/wasm" } });
  };

  /** Returns the HTML of the elements that hold the engine, the files and this script. */
  const engineElements = () =>
    [...body.querySelectorAll(':scope > script:is([type="text/plain"], #files, [type="module"])')].map((it) => it.outerHTML).join("");

  const files = JSON.parse(textOf("files"));
  const originalFetch = window.fetch;
  window.fetch = async (wanted, ...options) => {
    const name = String(wanted).replace(/^\.\//, "");
    if (name === "ringscope.html") return new Response(files["page/before"] + engineElements() + files["page/after"]);
    if (name in files) return new Response(files[name]);
    if (/^[^/]+\.wasm$/.test(name)) return wasm(name);
    return originalFetch(wanted, ...options);
  };

  /** Replaces the page by the essay, whose links then lead into this file. */
  const showEssay = () => {
    const essay = new DOMParser().parseFromString(files["essay/index.html"], "text/html");
    for (const outside of essay.querySelectorAll("link, script, noscript, .needs-site")) outside.remove();
    for (const link of essay.querySelectorAll('a[href^="../"]')) link.href = location.pathname + link.getAttribute("href").slice(3);
    const style = Object.assign(document.createElement("style"), { textContent: files["essay/essay.css"] });
    essay.head.append(style, document.querySelector("link[rel=icon]"));
    essay.documentElement.dataset.oneFile = "";
    document.documentElement.replaceWith(essay.documentElement);
    for (const name of ["essay/theme.js", "essay/terms.js"]) {
      document.head.append(Object.assign(document.createElement("script"), { textContent: files[name] }));
    }
  };

  /** Lets the figures use the engine of this file: see www/figure/loader.js. */
  const startFigures = () => {
    const css = files[Object.keys(files).find((name) => name.startsWith("embedded-"))];
    const script = Object.assign(document.createElement("script"), { textContent: files["ring-figure.js"] });
    document.head.append(Object.assign(script, { engine: { mount: MOUNT, css } }));
    document.getElementById(location.hash.slice(1))?.scrollIntoView();
  };

  try {
    const isEssay = new URLSearchParams(location.search).has("essay");
    if (isEssay) showEssay();
    await START({ module_or_path: wasm("engine") });
    if (isEssay) startFigures();
  } catch (error) {
    window.cannotLoad(error);
  }
}
